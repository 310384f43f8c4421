// The reader's console after a signature that waits for a review or a region (T60).
//
// The author is free, so `signer` may by now mean another exam. A piped program may still wait
// for `heard ChildRead` and sign again, without naming the exam. The console therefore withholds
// that line during another exam, and recognises the repeated text.
#include <fmt/core.h>

#include <algorithm>
#include <utility>

#include "nodes/vigie/console/reader_console.hpp"

namespace vigie::cli {

bool ReaderConsole::is_submission(const Answer& answer) const {
  if (!is_interactive() && shown_.accept == AcceptMode::automatic) return false;
  return answer.reason.why == Why::kept_preliminary && answer.code != Errc::limit_reached;
}

ReaderConsole::SubmittedText* ReaderConsole::submission_of(const std::string& number) {
  const auto found = std::ranges::find(submissions_, number, &SubmittedText::number);
  return found == submissions_.end() ? nullptr : &*found;
}

void ReaderConsole::forget_submission(ExamId exam) {
  std::erase_if(submissions_, [&](const SubmittedText& one) { return one.sign.exam == exam; });
}

void ReaderConsole::on_submitted(const Sign& command, const Answer& answer) {
  constexpr std::size_t submissions_max = 64;
  const std::string number = place_.exam(command.exam);
  forget_submission(command.exam);
  if (submissions_.size() >= submissions_max) submissions_.erase(submissions_.begin());
  const bool is_latest = shown_.exam() == command.exam;
  submissions_.push_back({number, command, is_latest});
  last_signed_ = command;
  news_.asked(number);
  if (!is_interactive()) refused(command, answer);
  emit("submitted", {{"exam", number}},
       fmt::format("{0} : signé et ENVOYÉ COMME PRÉLIMINAIRE, en attendant la lecture d'un "
                   "confrère. Vous êtes libre ; d'ici là, tardif {0} TEXTE remplace votre texte",
                   number));
  if (shown_.accept == AcceptMode::automatic) session_->send(SetReader{shown_.mode, shown_.accept});
  show_exam(shown_);
  prompt_call(command);
}

void ReaderConsole::note_next_exam(const ReaderState& state, bool is_new) {
  for (SubmittedText& one : submissions_) {
    if (is_new || state.exam() != one.sign.exam) one.is_latest = false;
  }
}

void ReaderConsole::end_submission(const Event& event) {
  const std::string number = place_.exam(event.exam);
  SubmittedText* submitted = submission_of(number);
  if (!submitted) return;
  const bool is_current_exam = current_exam_ && current_exam_->exam == event.exam;
  if (event.kind != EventKind::report_validated) {
    submitted->is_latest = false;
    if (!is_current_exam) print_taken(event, ", que vous aviez signé,");
    return;
  }
  if (is_current_exam && current_exam_->signing) return;
  emit("final", {{"exam", number}},
       fmt::format("{0} : le compte rendu est devenu DÉFINITIF (voir {0})", number));
}

bool ReaderConsole::withholds_notice(const Json& row, const std::string& text) {
  SubmittedText* submitted = submission_of(row.value("exam", ""));
  if (is_interactive() || !submitted || !current_exam_) return false;
  if (submitted->is_latest && current_exam_->exam == submitted->sign.exam) return false;
  submitted->notice.emplace(row, text);
  return true;
}

void ReaderConsole::print_withheld_notices() {
  if (current_exam_ || (shown_.card && !shown_.is_submitted)) return;
  for (SubmittedText& one : submissions_) {
    if (const auto notice = std::exchange(one.notice, {}))
      emit("heard", notice->first, notice->second);
  }
}

bool ReaderConsole::sign_again(const std::string& text, const std::string& critical,
                               const std::function<void(bool)>& callback) {
  auto meant = std::ranges::find_if(submissions_, &SubmittedText::is_latest);
  const auto has_text = [&](const SubmittedText& one) { return one.sign.text == text; };
  const bool repeats = std::ranges::any_of(submissions_, has_text);
  if (repeats && (meant == submissions_.end() || !has_text(*meant)))
    meant = std::ranges::find_if(submissions_, has_text);
  if (meant == submissions_.end() || (current_exam_ && !repeats)) return false;
  sign({meant->sign.exam, meant->sign.epoch}, text, critical, callback);
  return true;
}

void ReaderConsole::write_again(const TypedLine& line, const std::string& begun,
                                const std::string& code_typed) {
  const std::string number = submissions_.back().number;
  const std::string critical = critical_of(number, begun, code_typed);
  const auto send = [this, line, critical](const std::string& text, const auto& callback) {
    if (sign_again(text, critical, callback)) return;
    callback(true);  // it is not about that exam, so it must not become its draft
    if (!current_exam_) return defer_or_refuse(line);
    emit_usage(line.word + " : acceptez-le d'abord (accepter)");
  };
  const bool is_from_file = line.text == "signer" && !flags_.report.empty();
  write({number, "compte rendu final de " + number, send, critical, "signer"},
        is_from_file ? "--report " + flags_.report : begun);
}

}  // namespace vigie::cli
