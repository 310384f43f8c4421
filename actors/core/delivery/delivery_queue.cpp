#include "actors/core/delivery/delivery_queue.hpp"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "messages/hl7/syntax/ack.hpp"
#include "messages/types/protocol/access.hpp"

namespace vigie::delivery {
namespace {

constexpr int doublings_max = 20;
constexpr BootTime never{std::numeric_limits<std::int64_t>::max()};

std::string answer_of(const hl7::AckReading& ack) {
  return ack.code + (ack.error.empty() ? "" : " " + ack.error);
}
std::string detail_of(const hl7::AckReading& ack) {
  return ack.code + (ack.text.empty() ? "" : " " + ack.text);
}

/// "Try again": AR, or a locked record or an internal error (HL7 table 0357).
bool asks_for_retry(const hl7::AckReading& ack) {
  return ack.meaning == hl7::AckClass::retry_later || ack.error == "206" || ack.error == "207";
}

}  // namespace

BootTime DeliveryQueue::Trouble::again_at(BootTime now, const DeliveryTimeouts& timeouts,
                                          Millis later_max) {
  if (times == 0) since = now;
  const bool early = now - since < timeouts.trouble_first;
  const Millis ceiling = early ? timeouts.backoff_first_max : later_max;
  const Millis wanted = timeouts.backoff_min * (std::int64_t{1} << std::min(times, doublings_max));
  ++times;
  return now + std::min(wanted, ceiling);
}

DeliveryQueue::Place DeliveryQueue::find(std::string_view id) {
  return std::find_if(reports_.begin(), reports_.end(),
                      [&](const Report& r) { return r.id == id; });
}

void DeliveryQueue::add(std::string id, ExamId exam, BootTime now, Steps& out) {
  if (const Place known = find(id); known != reports_.end()) {
    known->is_withdrawn = false;
  } else {
    Report& report = reports_.emplace_back();
    report.id = std::move(id);
    report.exam = exam;
    report.due = now;
  }
  go_on(now, out);
}

bool DeliveryQueue::withdraw(std::string_view id) {
  const Place report = find(id);
  if (report == reports_.end()) return false;
  report->is_withdrawn = true;
  if (report->stage != Stage::waiting) return false;
  reports_.erase(report);
  return true;
}

/// Of each exam the oldest report, where it waits to be sent; and what came behind one that is not
/// answered: a preliminary report does not keep the signed one.
std::vector<const DeliveryQueue::Report*> DeliveryQueue::sendable() const {
  std::vector<const Report*> out;
  std::set<ExamId> seen;
  for (const Report& report : reports_) {
    if (seen.contains(report.exam)) continue;
    if (report.stage == Stage::waiting) out.push_back(&report);
    const bool is_given_up = report.gives_way && report.stage == Stage::waiting;
    if (!is_given_up) seen.insert(report.exam);
  }
  return out;
}

/// From when on the open connection has room for another report.
BootTime DeliveryQueue::room_from() const {
  const auto is_there = [](const Report& r) { return r.stage != Stage::waiting; };
  const auto is_unanswered = [](const Report& r) { return r.stage == Stage::sent; };
  const auto there = std::count_if(reports_.begin(), reports_.end(), is_there);
  if (there >= (one_each_ ? 1 : on_its_way_max)) return never;
  if (std::none_of(reports_.begin(), reports_.end(), is_unanswered)) return {};
  return std::max(last_answer_at_, sent_at_) + timeouts_.slow_after;
}

/// A report that waits for its retry, or for a quorum, does not keep the connection.
BootTime DeliveryQueue::idle_due() const {
  const auto is_waiting = [](const Report& r) { return r.stage == Stage::waiting; };
  const bool is_idle = line_ == Line::open && std::ranges::all_of(reports_, is_waiting);
  return is_idle ? used_at_ + timeouts_.idle_max : never;
}

/// Another centre may have sent a newer version meanwhile, which a retry would overwrite.
void DeliveryQueue::drop_withdrawn(Steps& out) {
  std::erase_if(reports_, [&](const Report& report) {
    const bool is_over = report.is_withdrawn && report.stage == Stage::waiting;
    if (is_over) out.emplace_back(Settle{report.id, SendOutcome::withdrawn, {}, {}});
    return is_over;
  });
}

void DeliveryQueue::not_sent(std::string_view id, BootTime now, Steps& out) {
  const Place report = find(id);
  if (report != reports_.end() && report->stage == Stage::sent) {
    report->stage = Stage::waiting;
    report->due = now + timeouts_.backoff_min;
  }
  go_on(now, out);
}

void DeliveryQueue::go_on(BootTime now, Steps& out) {
  drop_withdrawn(out);
  if (line_ == Line::opening || now < reachable_from_) return;
  const Report* next = nullptr;
  for (const Report* report : sendable()) {  // what had no trouble does not wait for what had
    const bool better = next == nullptr || report->trouble.times < next->trouble.times;
    if (report->due <= now && better) next = report;
  }
  if (next == nullptr) return;
  if (line_ == Line::closed) {
    line_ = Line::opening;
    opening_due_ = now + timeouts_.answer_max;
    out.emplace_back(Connect{});
  } else if (room_from() <= now) {
    const std::string id = next->id;
    drop_before(id, out);
    Report& report = *find(id);
    report.stage = Stage::sent;
    report.due = now + timeouts_.answer_max;
    report.sent_at = sent_at_ = now;
    out.emplace_back(Transmit{report.id});
  }
}

/// What has had no answer goes no more once its successor goes: it would be the last word.
void DeliveryQueue::drop_before(const std::string& id, Steps& out) {
  const ExamId exam = find(id)->exam;
  for (Place report = reports_.begin(); report->id != id;) {
    if (report->exam != exam) {
      ++report;
    } else {
      const bool was_rejected = !report->rejection.empty();
      settle(report, SendOutcome::failed, was_rejected ? "superseded" : "none",
             was_rejected ? report->rejection : std::string(unanswered_detail), out);
      report = reports_.begin();
    }
  }
}

void DeliveryQueue::opened(BootTime now, Steps& out) {
  line_ = Line::open;
  last_answer_at_ = used_at_ = now;
  unreachable_ = {};
  go_on(now, out);
}

void DeliveryQueue::answered(const hl7::AckReading& ack, BootTime now, Steps& out) {
  const auto on_its_way = std::find_if(reports_.begin(), reports_.end(),
                                       [](const Report& r) { return r.stage != Stage::waiting; });
  if (ack.meaning == hl7::AckClass::mismatch) {
    if (on_its_way != reports_.end())
      hang_up({"the reply is not an HL7 acknowledgement"}, now, out);
  } else if (const Place named = one_each_ ? on_its_way : find(ack.control_id);
             named != reports_.end()) {
    last_answer_at_ = used_at_ = now;
    take_answer(named, ack, now, out);
  } else if (std::erase(settled_, ack.control_id) == 0 && on_its_way != reports_.end()) {
    misnamed(now, out);
  }
  go_on(now, out);
}

void DeliveryQueue::take_answer(Place report, const hl7::AckReading& ack, BootTime now,
                                Steps& out) {
  const bool is_late = report->stage == Stage::waiting;  // it was given up, and will go again
  for (Report& other : reports_) {  // whoever answers in order comes to those behind it only now
    const bool is_behind = other.stage == Stage::sent && other.sent_at > report->sent_at;
    if (is_behind) other.due = now + timeouts_.answer_max;
  }
  switch (ack.meaning) {
    case hl7::AckClass::delivered:
      settle(report, SendOutcome::delivered, answer_of(ack), detail_of(ack), out);
      break;
    case hl7::AckClass::waiting:
      if (report->stage == Stage::sent) report->due = now + timeouts_.application_max;
      if (!is_late) report->stage = Stage::committed;
      return;
    case hl7::AckClass::failed:
    case hl7::AckClass::retry_later:
      if (is_late && !ack.has_positive_code()) return;
      take_rejection(report, ack, now, out);
      break;
    case hl7::AckClass::mismatch:
      return;
  }
  if (one_each_) hang_up({}, now, out);
}

void DeliveryQueue::take_rejection(Place report, const hl7::AckReading& ack, BootTime now,
                                   Steps& out) {
  // A hospital that has accepted this MSH-10 could acknowledge a retry as a duplicate.
  if (ack.has_positive_code())
    return settle(report, SendOutcome::failed, answer_of(ack), detail_of(ack), out);
  if (report->stage == Stage::committed && !asks_for_retry(ack))
    return settle(report, SendOutcome::refused_after_commit, answer_of(ack), detail_of(ack), out);
  report->rejection = detail_of(ack);
  set_aside(*report, {answer_of(ack)}, now, out);
}

/// Whose answer it was cannot be known here. All go again at once, each alone on its connection.
void DeliveryQueue::misnamed(BootTime now, Steps& out) {
  one_each_ = true;
  for (Report& report : reports_) {
    if (report.stage == Stage::waiting) continue;  // a committed one too may be what was refused
    report.stage = Stage::waiting;
    report.due = now;
  }
  hang_up({}, now, out);
}

void DeliveryQueue::lost(std::string why, BootTime now, Steps& out) {
  if (line_ == Line::open) {
    end_line({why}, now, out);
  } else {
    line_ = Line::closed;
    if (unreachable_.times == 0) out.emplace_back(Unreachable{std::move(why)});
    // To knock costs a hospital nothing, and what waits goes as soon as it is back.
    reachable_from_ = unreachable_.again_at(now, timeouts_, timeouts_.backoff_first_max);
  }
  go_on(now, out);
}

void DeliveryQueue::passed(BootTime now, Steps& out) {
  if (line_ == Line::opening && opening_due_ <= now) {
    out.emplace_back(HangUp{});
    return lost("no connection in time", now, out);
  }
  if (line_ == Line::open) give_up_waiting(now, out);
  go_on(now, out);
  if (now < idle_due()) return;
  end_line({}, now, out);
  out.emplace_back(HangUp{.is_idle = true});
}

void DeliveryQueue::give_up_waiting(BootTime now, Steps& out) {
  const auto is_over = [now](const Report& r) { return r.stage != Stage::waiting && r.due <= now; };
  for (Place report = reports_.begin(); report != reports_.end();) {
    report = std::find_if(report, reports_.end(), is_over);
    if (report == reports_.end()) return;
    used_at_ = now;
    const Failure silence{std::string(unanswered_detail), true};
    if (report->stage == Stage::committed) {
      settle(report, SendOutcome::delivered, "CA", "CA", out);
      if (one_each_) return hang_up({}, now, out);
      report = reports_.begin();
    } else if (one_each_ || last_answer_at_ <= report->sent_at) {
      return hang_up(silence, now, out);  // to this one, or to any
    } else {
      set_aside(*report, silence, now, out);
    }
  }
}

std::optional<BootTime> DeliveryQueue::next_due() const {
  if (line_ == Line::opening) return opening_due_;
  BootTime first = idle_due();
  for (const Report& report : reports_) {
    if (report.stage != Stage::waiting) first = std::min(first, report.due);
  }
  const BootTime room = line_ == Line::open ? room_from() : BootTime{};
  for (const Report* report : sendable()) {
    first = std::min(first, std::max({report->due, reachable_from_, room}));
  }
  return first == never ? std::nullopt : std::optional(first);
}

void DeliveryQueue::settle(Place report, SendOutcome outcome, std::string answer,
                           std::string detail, Steps& out) {
  out.emplace_back(Settle{report->id, outcome, std::move(answer), std::move(detail)});
  settled_.push_back(std::move(report->id));
  if (std::ssize(settled_) > on_its_way_max) settled_.pop_front();
  reports_.erase(report);
}

void DeliveryQueue::set_aside(Report& report, const Failure& why, BootTime now, Steps& out) {
  report.stage = Stage::waiting;
  report.due = report.trouble.again_at(now, timeouts_, timeouts_.backoff_max);
  report.gives_way |= why.is_silence || report.trouble.times >= tries_before_fault;
  out.emplace_back(SetAside{report.id, why.detail, report.gives_way, report.rejection});
}

/// @param why Of what has no answer yet.
void DeliveryQueue::hang_up(const Failure& why, BootTime now, Steps& out) {
  end_line(why, now, out);
  out.emplace_back(HangUp{});
}

/// After a commit answer the end of the connection is silence: a delivery.
void DeliveryQueue::end_line(const Failure& why, BootTime now, Steps& out) {
  line_ = Line::closed;
  for (std::size_t i = 0; i < reports_.size();) {
    Report& report = reports_[i];
    if (report.stage == Stage::sent) set_aside(report, why, now, out);
    if (report.stage == Stage::committed) {
      settle(reports_.begin() + static_cast<std::ptrdiff_t>(i), SendOutcome::delivered, "CA", "CA",
             out);
    } else {
      ++i;
    }
  }
  settled_.clear();
}

}  // namespace vigie::delivery
