// Calls one method of the C++ Reader for each line of input, and prints the result in brackets.
// probe.py does the same for the Python package.
#include <algorithm>
#include <array>
#include <iostream>
#include <thread>

#include "nodes/client/reader.hpp"

namespace {

using namespace vigie;
using client::Outcome;

constexpr std::array modes{"off", "free", "away", "rest"};
constexpr std::array kinds{"done",       "stored",  "changed", "awaits_review",
                           "taken_away", "refused", "queued"};

class Probe {
 public:
  explicit Probe(client::Reader& reader) : reader_(reader) {}

  std::string call(const std::string& subcommand, const std::string& text) {
    const auto timeout = [&] {
      return text.empty() ? client::no_timeout : Millis{std::stoi(text)};
    };
    if (subcommand == "next") return take(reader_.next_offer(timeout()));
    if (subcommand == "loop") return take(reader_.next_exam(timeout()));
    if (subcommand == "timeout") options_.timeout = timeout();
    if (subcommand == "critical") critical_ = text;
    if (subcommand == "timeout" || subcommand == "critical") return "done";
    if (subcommand == "said")
      return notice_.alert + '|' + notice_.exam + '|' + notice_.said + '|' + notice_.report_text;
    if (subcommand == "event") return event(text);
    if (subcommand == "mode") return modes.at(static_cast<std::size_t>(reader_.state().mode));
    if (subcommand == "lease") return reader_.lease_left() > 0_ms ? "yes" : "no";
    if (subcommand == "close") return close();
    if (subcommand == "set_mode") {
      const ReaderMode mode = text == "rest" ? ReaderMode::rest : ReaderMode::free;
      return reader_.set_mode(mode) ? "done" : "refused";
    }
    return exam_ ? call(*exam_, subcommand, text) : "no exam";
  }

 private:
  std::string call(client::Assignment& exam, const std::string& subcommand,
                   const std::string& text) {
    if (subcommand == "accept") return show(exam.accept());
    if (subcommand == "decline") return show(exam.decline(DeclineReason::skill));
    if (subcommand == "release") return show(exam.release(text));
    if (subcommand == "preliminary")
      return show(exam.send_preliminary(text, {}, {options_.confirmed}));
    if (subcommand == "sign") return show(exam.sign(text, critical_, options_));
    if (subcommand == "countersign")
      return show(exam.countersign(draft_.value_or(client::Draft{}), text, critical_, options_));
    if (subcommand == "details") return details(exam);
    if (subcommand == "read_back") return read_back(exam, text);
    if (subcommand == "check") return show(exam.check());
    if (subcommand == "unsent") return exam.unsent_text();
    if (subcommand == "patient") return client::payload_values(exam.request(), "id.given").at(0);
    if (subcommand == "question")
      return client::payload_values(exam.request(), "ctx.question").at(0);
    if (subcommand == "ask_region") return ask(exam, Purpose::region, Region::abdomen_pelvis, text);
    if (subcommand == "ask_opinion") return ask(exam, Purpose::opinion, Region::unknown, text);
    if (subcommand == "addendum") {
      const ReviseReport addendum{exam.request().exam, ReportId{client::draw_id()},
                                  ReportKind::addendum, text, critical_};
      const Errc code = reader_.send(addendum, options_.timeout).code;
      if (code == Errc::timeout) return "queued";
      return code == Errc::ok ? "done" : "refused";
    }
    if (subcommand != "acknowledge") return "unknown verb";
    exam.acknowledge(last_);
    return std::string(name_of(exam.request().side));
  }

  std::string show(Outcome outcome) {
    last_ = std::move(outcome);
    return kinds.at(last_.kind);
  }

  std::string ask(const client::Assignment& exam, Purpose purpose, Region region,
                  const std::string& question) {
    const AskRead command{
        exam.request().exam, purpose, Skill::general, region, {}, false, question};
    return reader_.send(command).code == Errc::ok ? "done" : "refused";
  }

  static std::string on_one_line(std::string text) {
    std::ranges::replace(text, '\n', '|');
    return text;
  }

  std::string details(const client::Assignment& exam) {
    const auto details = exam.details(2_min);
    if (!details) return "refused";
    draft_ = details->draft;
    return on_one_line(details->summary);
  }

  std::string read_back(const client::Assignment& exam, const std::string& text) {
    options_.confirmed =
        exam.read_back(text, {critical_, draft_.has_value(), {}, options_.timeout});
    std::string all;
    for (const auto& [code, question] : options_.confirmed->questions)
      all.append(code).append("=").append(question).append("|");
    return on_one_line(all);
  }

  std::string take(const Result<client::Assignment>& exam) {
    if (!exam) return std::string(errc_name(exam.error().code));
    exam_ = *exam;
    return (exam->is_offer() ? "offer " : "held ") + exam->request().placer_order;
  }

  std::string event(const std::string& kind) {
    while (const auto one = reader_.next_notice()) {
      notice_ = *one;
      if (one->kind == kind) return "done";
    }
    return "stopping";
  }

  /// While another thread is blocked.
  std::string close() {
    std::string result;
    std::thread blocked([&] { result = event("never"); });
    reader_.close();
    blocked.join();
    return result;
  }

  client::Reader& reader_;
  std::optional<client::Assignment> exam_;
  Outcome last_;
  client::Notice notice_;
  client::SignOptions options_;
  std::string critical_;
  std::optional<client::Draft> draft_;
};

}  // namespace

int main(int argc, char** argv) {
  auto reader = client::Reader::open(argc == 2 ? argv[1] : "client.toml");
  if (!reader) {
    std::cerr << reader.error().what << '\n';
    return 1;
  }
  Probe probe(*reader);
  for (std::string subcommand, text; std::cin >> subcommand && std::getline(std::cin, text);) {
    std::cout << '[' + probe.call(subcommand, text.erase(0, 1)) + "]\n" << std::flush;
  }
}
