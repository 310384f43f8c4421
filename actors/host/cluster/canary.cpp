#include "actors/host/cluster/canary.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

constexpr Millis between = 300_s;
/// The delay after a start, so that an election or a catch-up does not count as a failure.
constexpr Millis settling = 30_s;

double seconds_since(std::chrono::steady_clock::time_point then) {
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - then).count();
}

}  // namespace

/// A hospital that this centre serves first, or else any: the test is of the path.
const Establishment* Canary::hospital() const {
  const auto& all = directory().establishments;
  const auto is_ours = [&](const Establishment& e) {
    return !e.doors.empty() && e.doors.front() == settings_.self;
  };
  const auto ours = std::ranges::find_if(all, is_ours);
  if (ours != all.end()) return &*ours;
  return all.empty() ? nullptr : &all.front();
}

void Canary::work(Now now) {
  if (!due_) due_ = now.boot + settling;
  if (now.boot < due_) return;
  due_ = now.boot + between;
  if (const Establishment* from = hospital()) send(now, *from);
}

void Canary::send(Now now, const Establishment& from) {
  Request request;
  request.key = {from.legal_entity, "VIGIE", "CANARY-" + settings_.site_name};
  request.establishment = from.id;
  request.flags = ExamFlag::canary;
  Submit order;
  order.requests.push_back(std::move(request));
  const auto begun = std::chrono::steady_clock::now();
  local_(now, std::move(order), [this, begun](const Answer& answer) {
    if (answer.code == Errc::stopping) return;
    const bool is_good = answer.code == Errc::ok;
    metrics_.door.canaries.of(is_good ? "ok" : "bad").add();
    metrics_.door.canary_seconds.observe(seconds_since(begun));
    if (!is_good) telemetry::log_warning("canary_bad", {{"code", errc_name(answer.code)}});
  });
}

}  // namespace vigie::actors
