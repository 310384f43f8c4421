#include "actors/host/base/federation_clock.hpp"

#include <algorithm>
#include <charconv>

namespace vigie::actors {
namespace {

constexpr char separator = ' ';

/// Takes the number that `text` begins with, and what separates it from the next.
bool take_number(std::string_view& text, std::int64_t& number) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{}) return false;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  if (!text.empty() && text.front() == separator) text.remove_prefix(1);
  return true;
}

}  // namespace

std::string ClockMark::text() const {
  return std::to_string(boot.value) + separator + std::to_string(at.value) + separator +
         machine_boot + (alone_since ? '\n' + std::to_string(alone_since.value) : "");
}

std::optional<ClockMark> ClockMark::parse(std::string_view text) {
  ClockMark mark;
  if (!take_number(text, mark.boot.value) || !take_number(text, mark.at.value)) return {};
  mark.machine_boot = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(text.size(), mark.machine_boot.size() + 1));
  if (!text.empty() && !take_number(text, mark.alone_since.value)) return {};
  return mark;
}

FederationClock::FederationClock(std::string machine_boot, std::string_view text, FedTime newest,
                                 Now now)
    : machine_boot_(std::move(machine_boot)),
      newest_(newest),
      base_(newest),
      since_(now.elapsed()) {
  if (!newest_) return;
  const auto mark = ClockMark::parse(text);
  const bool ran_on = mark && !machine_boot_.empty() && mark->machine_boot == machine_boot_ &&
                      mark->boot <= now.elapsed();
  if (!ran_on) return;
  set(mark->at + (now.elapsed() - mark->boot), now);
  alone_since_ = mark->alone_since;
}

FedTime FederationClock::counted(Now now) const {
  return base_ ? base_ + (now.elapsed() - since_) : FedTime{now.utc.value};
}

FedTime FederationClock::at(Now now) const {
  return std::max(newest_, counted(now) + guessed_downtime_);
}

bool FederationClock::is_plausible(FedTime wall) const {
  return wall >= newest_ - clock_tolerance && wall <= newest_ + 24_h * 7;
}

void FederationClock::guess(FedTime wall, Now now) {
  if (!is_guess_) return;
  guessed_downtime_ = is_plausible(wall) ? std::max(wall - counted(now), 0_ms) : 0_ms;
}

void FederationClock::set(FedTime time, Now now) {
  base_ = std::max(newest_, time);
  since_ = now.elapsed();
  trust_log();
}

void FederationClock::trust_log() {
  is_guess_ = false;
  guessed_downtime_ = {};
}

void FederationClock::set_alone(FedTime time, Now now) {
  set(std::max(time, newest_ + 1_ms), now);
  alone_since_ = base_;
}

void FederationClock::heard(FedTime stamp, Now now) {
  if (stamp <= newest_) return;
  newest_ = stamp;
  if (!is_guess_ && stamp < counted(now)) return;  // a node that catches up hears old stamps
  base_ = stamp;
  since_ = now.elapsed();
  guessed_downtime_ = {};
}

ClockStep FederationClock::step_to(FedTime shared, Now now) const {
  const Millis ahead = at(now) - shared;
  if (is_within(ahead)) return {};
  FedTime since = alone_since_ ? alone_since_ : at(now);
  if (ahead > 0_ms) since = std::min(since, surely_wrong_from(shared, ahead));
  return {since, 0_ms - ahead};
}

std::string FederationClock::mark(Now now) {
  constexpr Millis interval = 1_s;
  if (is_guess_ || (marked_ && now.elapsed() - marked_ < interval)) return {};
  marked_ = now.elapsed();
  return ClockMark{machine_boot_, since_, base_, alone_since_}.text();
}

}  // namespace vigie::actors
