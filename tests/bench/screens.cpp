#include "tests/bench/screens.hpp"

namespace vigie::bench {

Result<std::unique_ptr<Screens>> Screens::open(const Federation& federation, int node) {
  auto options = client::options_from(federation.client(node, false));
  if (!options) return options.error();
  auto client = client::Client::make(std::move(*options));
  if (!client) return client.error();
  std::unique_ptr<Screens> screens(new Screens);
  screens->client_ = std::move(*client);
  screens->thread_ = std::thread([own = screens.get()] { own->run(); });
  return screens;
}

void Screens::end() {
  is_over_ = true;
  if (thread_.joinable()) thread_.join();
}

void Screens::run() {
  client_->subscribe(Desk::all, {}, [this](bool is_view, LogIndex, const std::vector<Event>& all) {
    for (const Event& event : all) {
      const bool is_waiting = is_view && event.state == ExamState::ready;
      if (is_waiting) waiting_.push_back(std::to_string(event.exam.value));
    }
  });
  Poll polls[] = {{QueryKind::status, "", 1_s},
                  {QueryKind::exams, "open", 1500_ms},  // as a list that is cut
                  {QueryKind::readers, "", 1_s},
                  {QueryKind::roster, "7", 1_s},
                  {QueryKind::incidents, "", 1_s},
                  {QueryKind::exams, "tasks", 1_s},
                  {QueryKind::exams, "due", 5_s},
                  {QueryKind::why, "", 500_ms},
                  {QueryKind::federation, "{}", 1_s},
                  {QueryKind::search, R"({"size":50,"count":true})", 10_s}};
  while (!is_over_) {
    for (Poll& poll : polls) {
      if (!client_->is_connected() || client_->now() < poll.next_at) continue;
      poll.next_at = client_->now() + poll.every;
      poll.kind == QueryKind::why ? ask_about_waiting_exam() : ask(poll.kind, poll.argument);
    }
    (void)client_->poll(20_ms);
  }
}

void Screens::ask(QueryKind kind, const std::string& argument) {
  client_->query(kind, argument, [this, begun = nanos_now()](const QueryReply& reply) {
    latencies_.values.push_back(nanos_now() - begun);
    if (reply.code != Errc::ok) ++refused_;
  });
}

void Screens::ask_about_waiting_exam() {
  if (waiting_.empty()) return;
  // The first half of the view is backlog; its newest exams may have been read since.
  ask(QueryKind::why, waiting_[latencies_.values.size() % ((waiting_.size() + 1) / 2)]);
}

}  // namespace vigie::bench
