#include "nodes/client/terminal.hpp"

#include <algorithm>
#include <iostream>
#include <sstream>
#include <vector>

namespace vigie::client {
namespace {

/// In one write, so that an alert does not land inside a line.
void print_line(const std::string& text) { std::cout << text + '\n' << std::flush; }

/// The input up to a line `WORD EXAM REST`. Without a word, the input has ended.
struct TypedAnswer {
  std::string before, word, rest;
};

TypedAnswer read_until(const std::string& exam, const std::vector<std::string>& words) {
  std::string choices, before;
  for (const std::string& word : words)
    choices += (choices.empty() ? "`" : " or `") + word + ' ' + exam + '`';
  print_line("Type " + choices);
  for (std::string line; std::getline(std::cin, line);) {
    std::istringstream in(line);
    std::string word, number, rest;
    std::getline(in >> word >> number >> std::ws, rest);
    if (number == exam && std::ranges::contains(words, word)) return {before, word, rest};
    before += (before.empty() ? "" : "\n") + line;
  }
  return {};
}

TypedAnswer read_text(const std::string& exam, const std::string& hint = {}) {
  print_line("Write the whole text" + hint + ". Name a critical finding after the number.");
  return read_until(exam, {"end"});
}

bool is_confirmed(const std::string& exam, const ReadBack& back) {
  print_line(back.text);
  for (const ReadBack::Question& question : back.questions) print_line("CONFIRM: " + question.text);
  return read_until(exam, {"sign", "discard"}).word == "sign";
}

void print_outcome(const Outcome& outcome, const std::string& success) {
  print_line((outcome.kind == Outcome::done ? success : "") + outcome.message);
}

void write_and_sign(Assignment& exam, const Details& shown) {
  // Whatever was typed before this answer is discarded: it may be another patient's.
  const std::string word = shown.draft ? read_until(shown.exam, {"countersign", "answer"}).word
                                       : read_until(shown.exam, {"report"}).word;
  if (word.empty()) return;
  if (word == "answer") print_line("An answer does NOT APPROVE the text.");
  const bool replaces = word == "countersign";
  auto [text, end, critical] =
      read_text(shown.exam, replaces ? ", or nothing to approve the draft" : "");
  if (end.empty()) return;
  if (replaces && text.empty()) {
    text = shown.draft->text;
    if (critical.empty()) critical = shown.draft->critical;
  }
  const ReadBack back = exam.read_back(text, {critical, replaces});
  if (!is_confirmed(shown.exam, back)) return;
  print_outcome(replaces ? exam.countersign(*shown.draft, text, critical, {back})
                         : exam.sign(text, critical, {back}),
                "Signed. ");
}

}  // namespace

Terminal::Terminal(Reader& reader) : reader_(reader), alerts_([this] { print_alerts(); }) {}

Terminal::~Terminal() {
  reader_.close();
  alerts_.join();
}

bool Terminal::is_open() const { return static_cast<bool>(std::cin); }

void Terminal::print_alerts() {
  while (const auto notice = reader_.next_notice()) {
    if (notice->event.kind == EventKind::report_outdated) may_have_outdated_ = true;
    if (!notice->alert.empty()) print_line("! " + notice->exam + ' ' + notice->said);
  }
}

Result<Assignment> Terminal::next_exam() {
  while (is_open()) {
    // An accepted exam is finished first, so that two patients are never on the screen together.
    const ReaderState state = reader_.state();
    const bool holds_exam = state.card && !state.is_offered() && !state.is_submitted;
    if (!holds_exam && may_have_outdated_.exchange(false)) settle_outdated_reports();
    if (!is_open()) break;
    auto exam = reader_.next_exam(1_s);
    if (exam || exam.error().code != Errc::timeout) return exam;
  }
  return Error{Errc::stopping, "the input has ended"};
}

void Terminal::read(Assignment& exam) {
  if (const Outcome taken = exam.accept(); taken.kind != Outcome::done)
    return print_line(taken.message);
  const Outcome change = exam.check();
  const auto details = exam.details();
  if (!details) return print_line(details.error().what);
  print_line(details->summary);
  if (change.kind != Outcome::done) {
    print_line(change.message);
    if (change.kind == Outcome::changed && read_until(details->exam, {"seen"}).word == "seen")
      exam.acknowledge(change);
    return;
  }
  if (!exam.unsent_text().empty()) print_line("Your earlier text:\n" + exam.unsent_text());
  write_and_sign(exam, *details);
}

void Terminal::settle_outdated_reports() {
  const auto reports = reader_.outdated_reports(3_s);
  if (!reports) return void(may_have_outdated_ = true);
  for (const Details& shown : *reports) {
    if (is_open() && !settle(shown)) may_have_outdated_ = true;
  }
}

bool Terminal::settle(const Details& shown) {
  print_line(shown.summary);
  const std::string word = read_until(shown.exam, {"confirm", "correct", "withdraw", "later"}).word;
  if (word == "correct") return revise(shown, ReportKind::correction);
  if (word == "withdraw") return revise(shown, ReportKind::withdrawal);
  if (word != "confirm") return true;
  if (!is_confirmed(shown.exam, reader_.read_back(shown.id, shown.outdated_text))) return false;
  const Outcome outcome = reader_.confirm_report(shown);
  print_outcome(outcome, "Confirmed. ");
  return outcome.kind == Outcome::done;
}

bool Terminal::revise(const Details& shown, ReportKind kind) {
  const bool withdraws = kind == ReportKind::withdrawal;
  const auto [text, end, critical] = read_text(shown.exam, withdraws ? " of your reason" : "");
  if (end.empty()) return false;
  const ReadBack back = withdraws ? ReadBack{shown.id, "WITHDRAWAL: " + text, {}}
                                  : reader_.read_back(shown.id, text, {critical, true});
  if (!is_confirmed(shown.exam, back)) return false;
  const Outcome outcome = reader_.revise(shown, kind, text, critical, {back});
  print_outcome(outcome, "Signed. ");
  return outcome.kind != Outcome::refused;
}

}  // namespace vigie::client
