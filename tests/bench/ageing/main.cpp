// vigie-age SITE.toml...: gives a stopped federation the past that tests/support/life/past.py
// writes to its standard input, and prints the size of the resulting snapshot. For tests only.
//
// Each line is a JSON object with a `step`:
//
//   traces    what retention leaves of `count` exams of the day that begins `at`
//   shift     a person works
//   message   an HL7 message of `bytes` bytes follows; an order has a `script`
//   repeat    the first `count` orders again, `days` later and for other patients
//   play      time passes `until` then
#include <sys/eventfd.h>

#include <cstdlib>
#include <deque>
#include <iostream>

#include "actors/core/room/exam_lookup.hpp"
#include "actors/core/room/state/blank.hpp"
#include "messages/hl7/orders/map.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/history/player.hpp"
#include "nodes/history/stopped_federation.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/intake/order_run.hpp"
#include "nodes/vigie/journal/journal_folder.hpp"

namespace vigie::history {
namespace {

[[noreturn]] void give_up(const std::string& why) {
  std::cerr << "vigie-age: " << why << '\n';
  std::_Exit(EXIT_FAILURE);
}

template <class Value>
Value must(Result<Value> result) {
  if (!result) give_up(std::string(errc_name(result.error().code)) + ": " + result.error().what);
  if constexpr (!std::is_void_v<Value>) return std::move(*result);
}

/// An entry node's HL7 intake, without sockets or replication.
class Listener : Intake, ExamLookup {
 public:
  Listener(const room::Room& room, Player& player) : room_(room), player_(player) {}

  void add_feeds(const settings::SiteSettings& site) {
    for (const settings::FeedSettings& feed : site.feeds)
      feeds_[feed.name] = hospital::map_feed(feed, *directory_, site.mode);
  }

  /// @return The exams that the acknowledgement names.
  std::vector<std::string> receive(const std::string& name, const std::string& text, UtcTime now) {
    const hl7::Feed& feed = feeds_.at(name);
    site_ = directory_->establishment(feed.establishments.front().id)->doors.front();
    const auto message = hl7::Message::parse(text, feed.charset);
    if (!message) give_up(message.refusal().text);
    auto orders = hl7::map_message(*message, feed, hospital::french_day(now));
    if (!orders) give_up(orders.refusal().text);
    hospital::OrderRun::Context context{directory_, directory_->federation};
    context.time.now = now;
    const auto run = std::make_shared<hospital::OrderRun>(
        hospital::OrderRun::Ports{*this, *this, inbox_}, context, std::move(orders).value());
    hl7::Answer answer;
    run->start([&](const auto& verdict) { answer = std::get<hl7::Answer>(verdict.answer); });
    for (auto posted = inbox_->take(); !posted.empty(); posted = inbox_->take()) {
      for (const auto& work : posted) work();
    }
    if (const auto* refusal = std::get_if<hl7::Refusal>(&answer)) give_up(refusal->text);
    return std::get<hl7::Taken>(answer).exams;
  }

 private:
  void propose(Command command, std::function<void(const Answer&)> done) override {
    done(player_.send_as_node(site_, std::move(command)));
  }
  void find(std::vector<ExamQuery> queries,
            std::function<void(std::vector<std::vector<Exam>>)> done) override {
    done(room::look_up(room_.state(), queries));
  }
  void recall(std::vector<MemoKey> keys, std::function<void(std::vector<Memo>)> done) override {
    done(room::recall(room_.state(), keys));
  }
  void catch_up(std::function<void(Errc)> done) override { done(Errc::ok); }

  const room::Room& room_;
  Player& player_;
  std::shared_ptr<const Directory> directory_ = std::make_shared<Directory>(room_.directory());
  std::shared_ptr<hospital::Inbox> inbox_ =
      std::make_shared<hospital::Inbox>(::eventfd(0, EFD_NONBLOCK));
  std::map<std::string, hl7::Feed> feeds_;
  SiteId site_;
};

Request for_another_patient(Request request, int days, const std::string& federation) {
  const std::string suffix = std::to_string(1000 + days);
  const std::string letters{static_cast<char>('A' + days % 26), static_cast<char>('A' + days / 26)};
  request.key.number += suffix;
  for (std::string& accession : request.accessions) accession += suffix;
  for (std::string& study : request.studies) study += suffix;
  hl7::Sealed payload = hl7::unsealed(request.sealed);
  hl7::Identity& patient = payload.identity;
  patient.ipp += std::exchange(patient.ins, {}) + suffix;
  patient.birth_name.insert(0, letters);
  if (!patient.usual_name.empty()) patient.usual_name.insert(0, letters);
  request.patient_key = hospital::patient_key(federation, request.key.legal_entity, patient.ipp);
  request.sealed = *hl7::seal(payload);
  return request;
}

class Ageing {
 public:
  Ageing(StoppedFederation& federation, const std::vector<settings::SiteSettings>& sites)
      : federation_(federation) {
    for (const settings::SiteSettings& site : sites) listener_.add_feeds(site);
  }

  void run(const Script& line) {
    const std::string step = line.at("step");
    if (step == "traces") return add_traces({line.at("at")}, line.at("count"));
    if (step == "shift") return player_.add_shift(line);
    if (step == "message") return add_message(line);
    if (step == "repeat") return repeat(line.at("count"), line.at("days"));
    must(player_.play({line.at("until")}));
    must(federation_.archive(player_.take_archive()));
  }

 private:
  struct Order {
    Script script;
    Request request;
  };

  /// No command archives a trace, so this alone edits the room's counters directly.
  void add_traces(FedTime day, std::int64_t count) {
    const Directory& directory = room_.directory();
    room_.skip(next(room_.applied()));
    room::Scalars& counters = const_cast<room::State&>(room_.state()).edit_scalars();
    if (counters.doors.empty()) counters.doors.push_back({directory.sites.front().id, 0});
    room::DoorCounter& numbers = counters.doors.front();
    room::ArchiveEnd end = room_.archive_end();
    std::vector<storage::ArchiveRecord> traces;
    Exam exam;
    for (std::int64_t i = 0; i < count; ++i, ++counters.submitted) {
      exam.id = make_exam_id(numbers.door, ++numbers.last);
      exam.request.establishment =
          directory.establishments[numbers.last % directory.establishments.size()].id;
      exam.request.key.number = std::to_string(30'000'000'000 + numbers.last);
      exam.reader = directory.people[numbers.last % directory.people.size()].id;
      exam.received_at = day + 24_h * i / count;
      exam.state_since = exam.signed_at = exam.received_at + 40_min;
      traces.push_back({room_.applied(), exam.id, room::blank_of(room::canonical_bytes(exam))});
      end.add(room_.applied(), exam.id, traces.back().bytes);
    }
    counters.archived = end.count;
    counters.archive_hash = end.hash;
    must(federation_.archive(std::move(traces)));
    const Forget forget{room_.applied(), directory.rules.keep_closed};
    const Answer answer = player_.send_as_node(numbers.door, forget);
    if (answer.code != Errc::ok) give_up("forget: " + answer.text);
  }

  void add_message(const Script& line) {
    std::string text(line.at("bytes").get<std::size_t>(), '\0');
    std::cin.read(text.data(), std::ssize(text));
    player_.at({line.at("at")}, [this, line, text = std::move(text)] {
      const auto exams = listener_.receive(line.at("feed"), text, {line.at("at")});
      if (!line.contains("script")) return;
      const ExamId exam = *parse_exam_number(room_.directory(), exams.at(0));
      orders_.push_back({line.at("script"), room_.state().exams().find(exam)->request});
      player_.follow(exam, orders_.back().script);
    });
  }

  void repeat(std::size_t count, int days) {
    for (std::size_t i = 0; i < count; ++i) {
      const Order& order = orders_.at(i);
      player_.at(FedTime{order.script.at("at")} + 24_h * days, [this, &order, days] {
        Submit submit;
        submit.requests = {for_another_patient(order.request, days, room_.directory().federation)};
        player_.order(order.script, submit);
      });
    }
  }

  StoppedFederation& federation_;
  room::Room& room_ = federation_.room();
  Player player_{room_};
  Listener listener_{room_, player_};
  std::deque<Order> orders_;
};

void age(const std::vector<std::string>& site_files) {
  StoppedFederation federation;
  std::vector<settings::SiteSettings> sites;
  for (const std::string& file : site_files) {
    sites.push_back(must(settings::load_site(file)));
    must(federation.add_node(sites.back().data_dir, [](const storage::Journal& journal) {
      return must(cli::replay_silently(journal)).room;
    }));
  }
  Ageing ageing(federation, sites);
  for (std::string line; std::getline(std::cin, line);) ageing.run(Script::parse(line));
  std::cout << must(federation.install_room()).bytes << '\n';
}

}  // namespace
}  // namespace vigie::history

int main(int argc, char** argv) {
  std::ios::sync_with_stdio(false);
  try {
    vigie::history::age({argv + 1, argv + argc});
  } catch (const std::exception& wrong) {
    vigie::history::give_up(wrong.what());
  }
}
