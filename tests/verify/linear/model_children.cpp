// What child exams and their parents do to each other.
#include <algorithm>

#include "tests/verify/linear/model.hpp"

namespace vigie::linear {
namespace {

bool is_limited(const Person& person) {
  return std::ranges::any_of(person.privileges, [](const Privilege& one) {
    return one.status != PrivilegeStatus::autonomous;
  });
}

/// The members that matter here, of any command with a report's text.
Sign as_signature(const Command& command) {
  Sign text;
  const auto read = [&](const auto& one) {
    if constexpr (requires { one.critical; }) text = {one.exam, {}, one.report, {}, one.critical};
    if constexpr (requires { one.countersigns; }) text.countersigns = one.countersigns;
  };
  const auto* filed = std::get_if<FileReport>(&command);
  filed ? std::visit(read, filed->report) : std::visit(read, command);
  return text;
}

}  // namespace

/// From level 9 on a withdrawal may start a child exam, whose number no answer names. That child's
/// report becomes the parent's, so the parent's state is unknown from here on.
void Model::expect_replacement(const Proposal& p) {
  const auto* closed = std::get_if<CloseTask>(&p.command);
  if (level_ >= Level{11} && closed && closed->task == TaskKind::new_report) ++doors_[p.door].maybe;
  const auto* filed = std::get_if<FileReport>(&p.command);
  const auto* revision =
      filed ? std::get_if<ReviseReport>(&filed->report) : std::get_if<ReviseReport>(&p.command);
  if (level_ < Level{9} || !revision || revision->kind != ReportKind::withdrawal) return;
  ++doors_[p.door].maybe;
  if (Exam* parent = find(revision->exam)) blur(revision->exam, *parent);
}

/// R13: a supervised reader's text may start a review, whose number no answer names. The model does
/// not compare texts, so it stops following that exam.
void Model::expect_review(const Proposal& p, const Answer* seen) {
  const auto* filed = std::get_if<FileReport>(&p.command);
  const auto* settled = std::get_if<SettleLate>(&p.command);
  if (!filed && !(settled && settled->adopt) && !is_report(p.command)) return;
  const auto session = sessions_.find(p.session);
  const bool is_reader = session != sessions_.end() && session->second.role == Role::reader;
  const Person* signer = directory_.person(filed       ? filed->author
                                           : is_reader ? session->second.person
                                                       : PersonId{});
  const ExamId id = filed ? exam_of(*filed) : exam_of(p.command);
  Exam* exam = std::ranges::any_of(directory_.people, is_limited) ? find(id) : nullptr;
  if (!exam || std::holds_alternative<Preliminary>(p.command)) return;
  // It may be a review, whose end starts the next one.
  if (exam->blurred && level_ >= Level{11}) ++doors_[p.door].maybe;
  if (signer && !is_limited(*signer)) return;
  if (filed || !seen || seen->code != Errc::ok) ++doors_[p.door].maybe;
  blur(id, *exam);
}

/// T49: they follow their parent, unless a person has set them.
void Model::doubt_child_urgencies(const Exam& parent) {
  if (level_ < Level{11}) return;
  for (const ExamId id : parent.children) {
    Exam& child = exams_[id];
    if (child.blurred || is_over(id)) continue;
    set_urgency(id, child, std::min(child.urgency, parent.urgency), false);
  }
}

/// T59 to T61: a child's text may give its parent a mark and an author. What follows from a
/// countersignature or a supervised reader's region depends on texts, which the model ignores.
void Model::share_text(const Proposal& p) {
  const Sign text = as_signature(p.command);
  Exam* reading = level_ >= Level{12} && text.exam ? find(text.exam) : nullptr;
  if (!reading) return;
  reading->critical_maybe |= !text.critical.empty();
  const auto* filed = std::get_if<FileReport>(&p.command);
  const auto session = sessions_.find(p.session);
  const Person* author = directory_.person(filed                        ? filed->author
                                           : session != sessions_.end() ? session->second.person
                                                                        : PersonId{});
  const auto share_with = [&](ExamId id, Exam& parent) {
    if (text.countersigns || !author || (parent.is_split && is_limited(*author)))
      return blur(id, parent);
    parent.critical_maybe |= !text.critical.empty();
    if (parent.is_split || !text.critical.empty()) parent.authors[text.report] = author->id;
  };
  if (reading->parent) {
    share_with(reading->parent, exams_[reading->parent]);
  } else if (!reading->request.establishment) {  // no reply has said whose child it is
    for (auto& [id, exam] : exams_) {
      if (exam.children_maybe) share_with(id, exam);
    }
  }
  if (!text.countersigns) return;
  blur(text.exam, *reading);
  for (auto& [id, one] : sessions_) {  // the author's next exam is an offer
    if (one.accept == AcceptMode::automatic) one.accept.reset();
  }
}

void Model::submit_report(ExamId id, Exam& exam) {
  if (level_ < Level{12}) return;
  if (!exam.is(ExamState::preliminary) || !exam.holder) return blur(id, exam);
  // A reader who accepts exams automatically is freed only by their next SetReader.
  if (sessions_[exam.holder].accept != AcceptMode::manual) return blur(id, exam);
  sessions_[exam.holder].hand.erase(id);
  submitted_.insert(id);
}

/// A submitted exam stays PRELIMINARY while a mandatory reading is open. Its texts then decide
/// whether it becomes final or returns to its author.
void Model::follow_submissions() {
  std::erase_if(submitted_, [&](ExamId id) {
    Exam& exam = exams_[id];
    if (!exam.holder) return true;
    const auto is_open = [&](ExamId child) { return !may_be_over(child); };
    if (!exam.blurred && std::ranges::any_of(exam.mandatory, is_open)) return false;
    blur(id, exam);
    sessions_[exam.holder].hand.insert(id);
    return true;
  });
}

}  // namespace vigie::linear
