// A reading client. It shows each exam, and signs the text that you type for it.
//   reader CLIENT.toml [--back]
#include "nodes/client/reader.hpp"

#include <algorithm>
#include <iostream>
#include <sstream>
#include <thread>

using namespace vigie;
using client::Outcome;

static void say(const std::string& text) { std::cout << text + '\n' << std::flush; }

struct Typed {
  std::string before, word, rest;
};

/// Reads up to a line with one of the words and the exam's number. No word: the input has ended.
static Typed ask(const std::string& exam, const std::vector<std::string>& words) {
  std::string choices, before;
  for (const auto& word : words)
    choices += (choices.empty() ? "`" : " or `") + word + ' ' + exam + '`';
  say("Type " + choices);
  for (std::string line; std::getline(std::cin, line);
       before += (before.empty() ? "" : "\n") + line) {
    std::istringstream in(line);
    std::string word, number, rest;
    std::getline(in >> word >> number >> std::ws, rest);
    if (number == exam && std::ranges::count(words, word) > 0) return {before, word, rest};
  }
  return {};
}

static void read_exam(client::Assignment& exam) {
  if (const Outcome taken = exam.accept(); taken.kind != Outcome::done) return say(taken.message);
  const Outcome change = exam.check();
  const auto details = exam.details();
  if (!details) return say(details.error().what);
  say(details->summary);
  if (change.kind != Outcome::done) say(change.message);
  const auto& number = details->exam;
  const auto& draft = details->draft;
  if (change.kind == Outcome::changed && ask(number, {"seen"}).word == "seen")
    exam.acknowledge(change);
  if (change.kind != Outcome::done) return;
  if (!exam.unsent_text().empty()) say("Your earlier text:\n" + exam.unsent_text());
  // Whatever was typed before this answer is discarded: it may be another patient's.
  const bool replaces =
      (draft ? ask(number, {"countersign", "answer"}) : ask(number, {"report"})).word ==
      "countersign";
  say(std::string("Write the whole text") + (replaces ? ", or nothing to keep the draft" : "") +
      ". Name a critical finding after the number.");
  auto [text, end, critical] = ask(number, {"end"});
  if (draft && replaces && text.empty()) {
    text = draft->text;
    if (critical.empty()) critical = draft->critical;
  }
  if (end.empty()) return;
  const client::ReadBack back = exam.read_back(text, {critical, replaces});
  say(back.text);
  for (const auto& question : back.questions) say("CONFIRM: " + question.text);
  if (ask(number, {"sign", "discard"}).word != "sign") return;
  const Outcome outcome = draft && replaces ? exam.countersign(*draft, text, critical, {back})
                                            : exam.sign(text, critical, {back});
  say((outcome.kind == Outcome::done ? "Signed. " : "") + outcome.message);
}

static int fail(const Error& error) {
  std::cerr << error.what + '\n';
  return 1;
}

static int read_exams(client::Reader& reader, bool is_back) {
  if (const auto set = is_back ? reader.set_mode(ReaderMode::free) : Result<void>(); !set)
    return fail(set.error());
  while (std::cin) {
    auto exam = reader.next_exam();  // an unfinished exam comes again, also after a restart
    if (!exam) return fail(exam.error());
    read_exam(*exam);
  }
  return 0;
}

int main(int argc, char** argv) {
  auto reader = client::Reader::open(argc > 1 ? argv[1] : "client.toml");
  if (!reader) return fail(reader.error());
  const std::jthread alerts([&] {
    while (const auto notice = reader->next_notice()) {
      if (!notice->alert.empty()) say("! " + notice->exam + ' ' + notice->said);
    }
  });
  const int status = read_exams(*reader, argc > 2 && argv[2] == std::string("--back"));
  reader->close();
  return status;
}
