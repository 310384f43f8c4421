// Calls one method of the C++ Reader for each line of input, and prints the result in brackets.
// probe.py does the same for the Python package.
#include <array>
#include <iostream>
#include <thread>

#include "nodes/client/reader.hpp"

namespace {

using namespace vigie;
using client::Outcome;

constexpr std::array modes{"off", "free", "away", "rest"};
constexpr std::array kinds{"done", "stored", "changed", "awaits_review", "taken_away", "refused"};

class Probe {
 public:
  explicit Probe(client::Reader& reader) : reader_(reader) {}

  std::string call(const std::string& subcommand, const std::string& text) {
    if (subcommand == "next")
      return next(text.empty() ? client::no_timeout : Millis{std::stoi(text)});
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
    if (subcommand == "preliminary") return show(exam.send_preliminary(text));
    if (subcommand == "sign") return show(exam.sign(text));
    if (subcommand == "check") return show(exam.check());
    if (subcommand == "unsent") return exam.unsent_text();
    if (subcommand == "patient") return client::payload_values(exam.request(), "id.given").at(0);
    if (subcommand == "question")
      return client::payload_values(exam.request(), "ctx.question").at(0);
    if (subcommand == "addendum") {
      const ReviseReport addendum{exam.request().exam, ReportId{client::draw_id()},
                                  ReportKind::addendum, text};
      return reader_.send(addendum).code == Errc::ok ? "done" : "refused";
    }
    if (subcommand != "acknowledge") return "unknown verb";
    exam.acknowledge(last_);
    return std::string(name_of(exam.request().side));
  }

  std::string show(Outcome outcome) {
    last_ = std::move(outcome);
    return kinds.at(last_.kind);
  }

  std::string next(Millis timeout) {
    const auto exam = reader_.next_offer(timeout);
    if (!exam) return std::string(errc_name(exam.error().code));
    exam_ = *exam;
    return (exam->is_offer() ? "offer " : "held ") + exam->request().placer_order;
  }

  std::string event(const std::string& kind) {
    while (const auto one = reader_.next_event()) {
      if (name_of(one->kind) == kind) return "done";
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
