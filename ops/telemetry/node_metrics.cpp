#include "ops/telemetry/node_metrics.hpp"

#include <algorithm>
#include <cctype>

#include "messages/support/text.hpp"

namespace vigie::telemetry {
namespace {

using Names = std::vector<std::string>;

Labelled<Counter> reported_from(Metrics& metrics, const std::string& origin, Names centres) {
  return {std::move(centres), [=, &metrics](const std::string& reading) -> Counter& {
            return metrics.counter("vigie_exams_reported_total",
                                   "Signed exams, by receiving centre and reading centre",
                                   {{"origin", origin}, {"reading", reading}});
          }};
}

Names state_names() {
  Names names;
  for (int i = 0; i < exam_state_count; ++i) {
    names.push_back(support::lower_case(name_of(static_cast<ExamState>(i))));
  }
  return names;
}

Names with(Names names, const Names& more) {
  names.insert(names.end(), more.begin(), more.end());
  return names;
}

void set_one(const Labelled<Gauge>& set, std::size_t position) {
  for (std::size_t i = 0; i < set.size(); ++i) set.at(i).set(i == position ? 1 : 0);
}

constexpr std::pair<int, const char*> hl7_codes[] = {
    {100, "hl7_segment_sequence"}, {101, "hl7_required_field"}, {102, "hl7_data_type"},
    {103, "hl7_table_value"},      {200, "hl7_message_type"},   {201, "hl7_event_code"},
    {202, "hl7_processing_id"},    {203, "hl7_version_id"},     {204, "hl7_unknown_key"},
    {207, "hl7_application_error"}};

}  // namespace

// From 0.1 ms, a synced write on a good disk, to a minute.
const Buckets MetricGroup::short_times = {0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01,
                                          0.025,  0.05,    0.1,    0.25,  0.5,    1,     5};
const Buckets MetricGroup::canary_times = {0.005, 0.01, 0.025, 0.05, 0.1, 0.25,
                                           0.5,   1,    2.5,   5,    10,  30};
// From a second to three hours, with the four target times among them.
const Buckets MetricGroup::waiting_times = {1,   5,   15,   30,   60,   180,
                                            300, 600, 1200, 2700, 7200, 10800};

Labelled<Counter> MetricGroup::counters(const char* name, const char* help, const char* label,
                                        Names values) {
  return {std::move(values), [=, &metrics = metrics_](const std::string& value) -> Counter& {
            return metrics.counter(name, help, {{label, value}});
          }};
}
Labelled<Gauge> MetricGroup::gauges(const char* name, const char* help, const char* label,
                                    Names values) {
  return {std::move(values), [=, &metrics = metrics_](const std::string& value) -> Gauge& {
            if (value == "other") return no_metrics().gauge("", "");  // a 0 there would alarm
            return metrics.gauge(name, help, {{label, value}});
          }};
}
Labelled<Histogram> MetricGroup::histograms(const char* name, const char* help,
                                            const Buckets& buckets, const char* label,
                                            Names values) {
  return {std::move(values), [=, &metrics = metrics_](const std::string& value) -> Histogram& {
            return metrics.histogram(name, help, buckets, {{label, value}});
          }};
}
Labelled<Counter> DoorMetrics::rejected(const char* door, Names reasons) {
  return {std::move(reasons), [=, &metrics = metrics_](const std::string& reason) -> Counter& {
            return metrics.counter("vigie_messages_rejected_total",
                                   "Messages rejected before they became a command",
                                   {{"door", door}, {"reason", reason}});
          }};
}

Labelled<Gauge> DoorMetrics::certificate_ends(const char* certificate, Names feeds) {
  return {std::move(feeds), [=, &metrics = metrics_](const std::string& feed) -> Gauge& {
            if (feed == "other") return no_metrics().gauge("", "");
            return metrics.gauge("vigie_certificate_expiry_timestamp_seconds",
                                 "Expiry of a feed's certificate, in Unix time; 0 if it has none",
                                 {{"certificate", certificate}, {"feed", feed}});
          }};
}

Names MetricGroup::local_state_names() {
  using enum LocalState;
  Names names;
  for (const LocalState state : {closed, awaiting, open, returning}) {
    names.emplace_back(name_of(state));
  }
  return names;
}

Names MetricGroup::role_names() {
  Names names;
  for (int r = 1; r < role_count; ++r) {
    const auto role = static_cast<Role>(r);
    if (role != Role::node) names.emplace_back(name_of(role));
  }
  return names;
}
Names MetricGroup::mode_names() {
  Names names;
  for (int i = 0; i <= static_cast<int>(node_mode_last); ++i) {
    names.push_back(support::lower_case(name_of(static_cast<NodeMode>(i))));
  }
  return names;
}

Names MetricGroup::command_names() {
  Names names;
  for (std::size_t i = 0; i < std::variant_size_v<Command>; ++i) {
    names.emplace_back(command_info(i).name);
  }
  return names;
}
Names MetricGroup::event_names() {
  constexpr int highest = 255;
  const std::string_view unknown = name_of(static_cast<EventKind>(highest));
  Names names;
  for (int i = 1; i < highest; ++i) {
    const std::string_view name = name_of(static_cast<EventKind>(i));
    if (name != unknown && name != name_of(EventKind::none)) names.emplace_back(name);
  }
  return names;
}

std::vector<std::string> errc_names() {
  constexpr std::uint16_t beyond = 1000;  // "other" catches what a newer version adds above
  const std::string_view unknown = errc_name(static_cast<Errc>(0xffff));
  Names names;
  for (std::uint16_t i = 1; i < beyond; ++i) {
    const std::string_view name = errc_name(static_cast<Errc>(i));
    if (name != unknown) names.emplace_back(name);
  }
  return names;
}

std::vector<std::string> mllp_reasons() {
  Names names = errc_names();
  for (const auto& [code, name] : hl7_codes) names.emplace_back(name);
  return names;
}

std::string hl7_reason(int code) {
  for (const auto& [known, name] : hl7_codes) {
    if (known == code) return name;
  }
  return "hl7_application_error";
}

RaftMetrics::RaftMetrics(Metrics& m, const NodeLabels& labels) : MetricGroup(m, labels) {
  for (const char* reason : {"duplicate", "forgot", "itself"}) {
    peer_quarantined.emplace_back(labels.peers, [&m, reason](const std::string& peer) -> Gauge& {
      if (peer == "other") return no_metrics().gauge("", "");
      return m.gauge("vigie_raft_peer_quarantined", "1 while a peer is quarantined",
                     {{"peer", peer}, {"reason", reason}});
    });
  }
}

void RaftMetrics::forget_peers() {
  for (const auto* row : {&peer_lag, &peer_last_contact, &peer_up, &clock_offset}) {
    for (std::size_t i = 0; i < row->size(); ++i) row->at(i).set(0);
  }
  for (const auto& row : peer_quarantined) {
    for (std::size_t i = 0; i < row.size(); ++i) row.at(i).set(0);
  }
}

void RaftMetrics::learn_peer(const std::string& name) {
  for (auto* row : {&peer_lag, &peer_last_contact, &peer_up, &clock_offset}) row->learn(name);
  for (auto& row : peer_quarantined) row.learn(name);
}

void RaftMetrics::set_role(std::size_t position) { set_one(role, position); }

RoomMetrics::RoomMetrics(Metrics& m, const NodeLabels& labels) : MetricGroup(m, labels) {
  const Names states = state_names();
  const Names urgencies = urgency_names();
  for (std::size_t s = 0; s < states.size(); ++s) {
    for (std::size_t u = 0; u < urgencies.size(); ++u) {
      exams_[s][u] = s == 0 ? &no_metrics().gauge("", "")  // "none" is not a state to show
                            : &m.gauge("vigie_exams", "Exams in the waiting room",
                                       {{"state", states[s]}, {"urgency", urgencies[u]}});
    }
  }
}

void RoomMetrics::set_digest(LogIndex index, const Bits128& bits) {
  constexpr std::uint64_t low48 = (1ull << 48) - 1;
  digest.set(bits.low & low48);
  digest_index.set(index.value);
}

GuardMetrics::GuardMetrics(Metrics& m, const NodeLabels& labels) : MetricGroup(m, labels) {
  for (const std::string& origin : with(labels.centres, {"other"})) {
    reported_.emplace_back(origin, reported_from(m, origin, labels.centres));
  }
}

void GuardMetrics::learn_centre(const std::string& name) {
  for (auto* row : {&posts, &posts_staffed}) row->learn(name);
  for (auto* row : {&logged_seconds, &busy_seconds}) row->learn(name);
  const auto is_it = [&](const auto& cell) { return cell.first == name; };
  if (std::any_of(reported_.begin(), reported_.end(), is_it)) return;
  Names centres;
  for (auto& [origin, row] : reported_) {
    row.learn(name);
    centres.push_back(origin);
  }
  reported_.insert(reported_.end() - 1,
                   {name, reported_from(metrics_, name, with({name}, centres))});
}

Counter& GuardMetrics::reported(std::string_view origin, std::string_view reading) const {
  const auto row = std::find_if(reported_.begin(), reported_.end() - 1,
                                [&](const auto& cell) { return cell.first == origin; });
  return row->second.of(reading);
}

NodeMetrics::NodeMetrics(Metrics& m, const NodeLabels& labels) : MetricGroup(m, labels) {
  build.set(1);
}

void NodeMetrics::set_mode(NodeMode now) { set_one(mode, static_cast<std::size_t>(now)); }

}  // namespace vigie::telemetry
