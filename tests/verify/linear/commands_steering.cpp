// The commands of who organises the guard: protocol revised, urgency, hold, take over, direct, pin,
// and the two steps of a cancellation (T8, T14, T21, T22, T28).
#include <algorithm>

#include "messages/types/base/limits.hpp"
#include "tests/verify/linear/commands.hpp"

namespace vigie::linear {
namespace {

using S = ExamState;
using E = Errc;

/// Where a pause lets it go on: nobody's claim and nobody's hand outlive it.
States goes_on_from(States stages) {
  States out = stages & bits(S::requested, S::needs_info, S::protocolled, S::acquiring, S::ready);
  if ((stages & bit(S::in_regulation)) != 0) out |= bit(S::requested);
  if ((stages & (held | bit(S::offered))) != 0) out |= bit(S::ready);
  return out;
}

}  // namespace

void Commands::reasoned(std::string_view reason) {
  must(!reason.empty() && reason.size() <= limits::name_bytes, {E::bad_value});
}

void Commands::of_his_house(const Exam& exam) {
  if (!p.session) return;
  const Person* person = m.directory_.person(who());
  const bool own =
      !person || !person->establishment || person->establishment == exam.request.establishment;
  must(own, {E::unauthorised}, "wrong_answer", "it is another hospital's");
}

void Commands::out_of_regulation(ExamId id, Exam& exam) {
  const auto claimer = m.sessions_.find(exam.claimer);
  if (claimer != m.sessions_.end()) claimer->second.hand.erase(id);
  exam.claimer = {};
}

/// A parent's end is that of what was asked about it.
void Commands::cancelled(ExamId id, Exam& exam) {
  out_of_regulation(id, exam);
  m.leave_hand(id, exam);
  exam.wish = {};
  exam.wish_maybe = false;
  set(id, exam, bit(S::cancelled));
  for (const ExamId one : exam.children) {
    Exam& child = m.exams_[one];
    if (child.blurred || (child.may & ~over) == 0) continue;
    m.leave_hand(one, child);
    set(one, child, (child.may & over) | bit(S::cancelled));
  }
}

/// T21: what has begun is only asked for.
void Commands::wants_cancel(Exam& exam) {
  if (exam.parent || (seen && seen->code != E::acquisition_begun)) return;
  const bool asks_still = exam.wish && m.at_ < exam.wish + m.directory_.rules.cancel_answer;
  const bool certain = seen && (exam.stages() & over) == 0 && !exam.wish_maybe;
  if (!certain) exam.wish_maybe = true;
  if (certain && !asks_still) exam.wish = m.at_;
}

void Commands::operator()(const ReviseProtocol& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  reasoned(c.reason);
  // Also while more images are awaited, which the model does not tell from a first acquisition.
  const States revisable =
      m.level_ >= Level{12} ? bits(S::protocolled, S::acquiring) : bit(S::protocolled);
  state(*exam, revisable, {E::wrong_state});
  may((exam->may & bit(S::acquiring)) != 0, {E::wrong_state});
  const Protocol* protocol = m.directory_.protocol(c.protocol);
  must(protocol, {E::unknown_protocol});
  exam->has_late_text = false;  // the next protocol may not inject
  shown(*exam, c.revision);
  if (!done() || !protocol) return;
  exam->stopped_maybe |= m.level_ >= Level{12};  // T63: a known hazard may bear on it
  exam->protocol = *protocol;
  ++exam->protocols;
  if (protocol->vital) m.set_urgency(c.exam, *exam, Urgency::p0, true);
  set(c.exam, *exam,
      static_cast<States>((exam->may & revisable) != 0 ? exam->may & revisable : revisable));
}

void Commands::operator()(const AckProtocol& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  of_his_house(*exam);
  if (m.level_ >= Level{11})
    state(*exam, everything & ~bits(S::refused, S::cancelled), {E::wrong_state});
  must(c.version > 0 && c.version <= exam->protocols, {E::bad_value});
  may((exam->stages() & before_images) != 0, {E::bad_value});
  may((exam->may & ended) != 0, {E::unknown_exam, E::bad_value});
}

/// F3: from anywhere before the waiting room.
void Commands::operator()(const Bypass& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  reasoned(c.reason);
  state(*exam, before_images | bit(S::acquiring), {E::wrong_state});
  may(exam->request.modality == Modality::unknown, {E::bad_value});
  if (!done()) return;
  if (!exam->imaged) exam->imaged = m.at_;  // from here on it is due
  if (exam->vital_maybe) m.set_urgency(c.exam, *exam, Urgency::p0, false);
  out_of_regulation(c.exam, *exam);
  set(c.exam, *exam, m.ready_states());
}

/// What a door files is there afterwards; whether it is the exam's report is not predicted.
void Commands::operator()(const FileReport& c) {
  out.predicted = false;
  const ExamId id = std::visit([](const auto& report) { return report.exam; }, c.report);
  if (Exam* exam = m.find(id)) m.blur(id, *exam);
}

void Commands::stop_following(ExamId id) {
  out.predicted = false;
  if (seen && seen->code != E::ok) return;
  if (Exam* exam = m.find(id)) m.blur(id, *exam);
}

/// T29: from then on nothing is said of it but that it is there.
void Commands::operator()(const Reopen& c) { stop_following(c.exam); }

/// The exam is VALIDATED again. One that comes back from the archive is not followed further.
void Commands::operator()(const ResendReport& c) {
  Exam* exam = m.level_ >= Level{10} ? m.find(c.exam) : nullptr;
  if (!exam || (exam->may & ~signed_off) != 0) return stop_following(c.exam);
  out.predicted = false;
  if (seen && seen->code != E::ok) return;
  resend(c.exam, *exam, false);  // the room chooses versions and recipients
  if (seen) set(c.exam, *exam, bit(S::validated));
}

/// Changes no state of the exam. The model does not track which changes are unacknowledged.
void Commands::operator()(const AckChange& c) {
  may(m.level_ < Level{9}, {E::unknown_command});
  Exam* exam = named(c.exam);
  if (!exam) return;
  of_his_house(*exam);
  shown(*exam, c.revision);
  may(true, {E::stale, E::not_holder});
  if (seen ? seen->code == E::ok : out.must.empty()) exam->stopped = exam->has_late_text = false;
  may((exam->may & ended) != 0, {E::unknown_exam});
  if (exam->patient_changed) resend(id_, *exam, false);
}

/// T28: a hospital's goes up only, and to P1 at most.
void Commands::operator()(const SetUrgency& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  reasoned(c.reason);
  of_his_house(*exam);
  state(*exam, everything & ~over, {E::wrong_state});
  const bool steers = role() == Role::regulator || role() == Role::duty_head;
  const Urgency wanted = steers ? c.urgency : std::max(c.urgency, Urgency::p1);
  // From level 9 on, a hospital that asks for the P0 that its exam has is told that it is so.
  if (m.level_ >= Level{9} && wanted != c.urgency) {
    if (!exam->urgency_known) {
      may(true, {E::bad_value});
      if (done()) m.blur(id_, *exam);
      return;
    }
    if (exam->urgency == c.urgency) return;
  }
  must(steers || !exam->urgency_known || wanted <= exam->urgency, {E::bad_value}, "wrong_answer",
       "a hospital's urgency only rises");
  may(!steers && !exam->urgency_known, {E::bad_value});
  if (const Exam* parent = m.level_ >= Level{11} ? m.exam(exam->parent) : nullptr) {
    const bool blocks = parent->mandatory.contains(id_);
    const bool is_sure = parent->urgency_known && (parent->may & over) == 0;
    must(!blocks || !is_sure || wanted <= parent->urgency, {E::bad_value}, "wrong_answer",
         "its parent waits for it");
    may(blocks && !is_sure, {E::bad_value});
  }
  if (done()) m.set_urgency(id_, *exam, wanted, true);
}

void Commands::operator()(const Hold& c) {
  if (!p.session) return stop_following(c.exam);  // a hospital's hold, sent by its node
  Exam* exam = named(c.exam);
  if (!exam) return;
  reasoned(c.reason);
  state(*exam, everything & ~over, {E::wrong_state});
  const bool head = role() == Role::duty_head;
  must(head || (exam->may & ~his_to_read) != 0, {E::wrong_state}, "wrong_answer",
       "a reader is not interrupted by a regulator");
  may(!head && (exam->may & his_to_read) != 0, {E::wrong_state});
  if (!done()) return;
  const bool again = (exam->may & bit(S::held)) != 0;
  const States stages = exam->may & ~over & ~(head ? 0u : his_to_read);
  exam->from = goes_on_from(stages & bit(S::suspended) ? stages | bit(S::reading) : stages) |
               (again ? exam->from : 0);
  out_of_regulation(c.exam, *exam);
  m.leave_hand(c.exam, *exam);
  set(c.exam, *exam, bit(S::held));
}

void Commands::operator()(const Resume& c) {
  if (!p.session) return stop_following(c.exam);
  Exam* exam = named(c.exam);
  if (!exam) return;
  const bool reader = role() == Role::reader;
  state(*exam, bit(reader ? S::suspended : S::held), {E::wrong_state, E::not_holder});
  if (!reader) {
    if (!done()) return;
    States to = exam->from;
    exam->trail |= to;
    const bool imaged = exam->images_maybe && (to & bits(S::protocolled, S::acquiring)) != 0;
    if (imaged || (to & bit(S::ready)) != 0) to |= m.ready_states();
    return set(c.exam, *exam, to);
  }
  must(exam->holder == p.session || !m.sharp_, {E::not_holder, E::wrong_state}, "two_holders",
       "another set it aside");
  may(!m.sharp_, {E::busy_reader});
  for (const ExamId other : m.sessions_[p.session].hand) {
    const Exam& had = m.exams_[other];
    const States in_hand = held | bit(S::offered);
    if (other == c.exam || had.holder != p.session) continue;
    must((had.may & ~in_hand) != 0 || !m.sharp_, {E::busy_reader});
    may((had.may & in_hand) != 0, {E::busy_reader});
  }
  if (!done() || m.sharp_) return;  // that he has it again is shown
  exam->epoch = {0, m.index_.value};
  set(c.exam, *exam, bit(S::reading));
}

void Commands::operator()(const TakeOver& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  reasoned(c.reason);
  const States unseen = m.sharp_ ? 0 : bit(S::ready);
  state(*exam, his_to_read | bit(S::offered) | unseen, {E::wrong_state});
  if (done()) m.back_to_queue(c.exam, *exam);
}

void Commands::operator()(const Direct& c) {
  for (auto& [id, s] : m.sessions_) {
    if (s.person == c.reader) s.mode_known = false;  // a resting one is called
  }
  Exam* exam = named(c.exam);
  const bool may_be_done = !seen || seen->code == E::ok;
  if (!exam) {  // how it stands is not known, and what its reader was offered may go for it
    if (m.find(c.exam) && m.level_ >= Level{3} && may_be_done) may_withdraw(c);
    return;
  }
  reasoned(c.reason);
  must(m.directory_.person(c.reader) || m.directory_.version == 0, {E::unknown_person});
  state(*exam, waits | bits(S::protocolled, S::acquiring), {E::wrong_state});
  const bool is_vital = exam->urgency == Urgency::p0 || !exam->urgency_known;
  const bool asks = is_vital && m.level_ >= Level{3};  // who reads is asked, and nothing moves
  may(true, {E::not_eligible});
  may(asks, {E::busy_reader});
  const bool may_stay = asks || m.level_ >= Level{7};  // with him, if he is offered it already
  const bool is_done = done();
  if (may_stay && (is_done || !seen)) may_withdraw(c);
  if (!is_done) return;
  exam->reserved = true;
  if (!may_stay && (exam->may & bit(S::offered)) != 0) m.back_to_queue(c.exam, *exam);
}

/// What he or another is offered goes elsewhere, unless he reads.
void Commands::may_withdraw(const Direct& c) {
  const auto loosen = [this](ExamId id, Exam& exam) {
    if (exam.blurred || (exam.may & bit(S::offered)) == 0) return;
    m.go(id, exam, static_cast<States>(exam.may | m.ready_states()));
  };
  loosen(c.exam, m.exams_[c.exam]);
  for (const auto& [session, s] : m.sessions_) {
    if (s.person != c.reader || s.role != Role::reader) continue;
    for (const ExamId id : std::set<ExamId>(s.hand)) loosen(id, m.exams_[id]);
  }
}

void Commands::operator()(const Pin& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  reasoned(c.reason);
  state(*exam, everything & ~over, {E::wrong_state});
  if (!done()) return;
  exam->pinned = c.on;
  m.touched_.push_back(c.exam);
}

void Commands::operator()(const AnswerCancel& c) {
  Exam* exam = named(c.exam);
  if (!exam) return;
  reasoned(c.reason);
  const bool asks = exam->wish && m.at_ < exam->wish + m.directory_.rules.cancel_answer;
  must(asks || exam->wish_maybe, {E::wrong_state}, "wrong_answer", "no hospital asks for it");
  may(exam->wish_maybe, {E::wrong_state});
  may((exam->may & over) != 0, {E::wrong_state, E::unknown_exam});
  const bool read = (exam->may & ~his_to_read) == 0, maybe_read = (exam->may & his_to_read) != 0;
  const bool reader = role() == Role::reader;
  if (role() != Role::duty_head) {
    const bool his = exam->holder == p.session || !m.sharp_;
    must(reader ? maybe_read && his : !read, {E::not_holder}, "two_holders",
         "who holds it answers");
    may(reader ? !read : maybe_read, {E::not_holder});
  }
  if (!done()) return;
  exam->wish = {};
  exam->wish_maybe = false;
  if (c.granted) cancelled(c.exam, *exam);
}

}  // namespace vigie::linear
