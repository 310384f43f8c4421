// When each wait of waits.inc escalates. With the default rules, a P0 pages within 28 minutes of
// its last step and a P1 within 58, which leaves Prometheus two minutes to deliver the page.
#pragma once

#include <algorithm>

#include "messages/types/directory.hpp"

namespace vigie::views::schedules {

struct Facts {
  const Rules& rules;
  Urgency urgency = Urgency::p2;
  FedTime since;
  FedTime deadline;       ///< one that the room keeps: of the report, a task or a call
  bool is_local = false;  ///< in a local room

  Millis by_urgency(Millis p0, Millis p1, Millis others) const {
    return urgency == Urgency::p0 ? p0 : urgency == Urgency::p1 ? p1 : others;
  }
  Millis silence_max() const { return urgency == Urgency::p0 ? 28_min : 58_min; }
  /// How long each person has before the next one is alerted.
  Millis step() const { return by_urgency({rules.task.value / 2}, rules.task, rules.task * 2); }
};

struct Schedule {
  FedTime owner, duty_head, pager;
};

inline Schedule from(const Facts& f, FedTime due) {
  return {due, due + f.step(), due + f.step() * 2};
}

/// A setting that suits ordinary exams is too long for urgent ones.
inline Schedule within(const Facts& f, Millis setting) {
  return from(f, f.since + std::min(setting, f.by_urgency(18_min, 38_min, setting)));
}

inline Schedule by_deadline(const Facts& f) { return from(f, f.deadline); }
inline Schedule until_closing(const Facts& f) { return from(f, f.since + f.rules.close_after); }

inline Schedule question(const Facts& f) { return within(f, f.rules.info_reminder); }
inline Schedule scanning(const Facts& f) { return within(f, f.rules.no_images); }
inline Schedule on_hold(const Facts& f) { return within(f, f.rules.hold_reminder); }
inline Schedule finishing(const Facts& f) { return within(f, f.rules.preliminary_reminder); }

inline Schedule unclaimed(const Facts& f) {
  return {f.since + f.by_urgency(30_s, 2_min, 2_min), f.since + f.by_urgency(2_min, 5_min, 5_min),
          f.since + f.by_urgency(5_min, 10_min, 10_min)};
}

/// Here Facts::deadline is when the request joined the queue, so new claims cannot delay the page.
inline Schedule claimed(const Facts& f) {
  Schedule times = from(f, f.since + f.by_urgency(5_min, 10_min, 10_min));
  times.pager = std::min(times.pager, f.deadline + f.silence_max());
  return times;
}

/// No reader has the exam, so the duty head is the first to be alerted.
inline Schedule queued(const Facts& f) {
  const Millis p1_max = f.is_local ? 10_min : 15_min;
  FedTime due = f.deadline;
  if (f.urgency == Urgency::p0) due = std::min(due, f.since + f.rules.relax_any);
  if (f.urgency == Urgency::p1) due = std::min(due, f.since + p1_max - 5_min);
  // A long scan can use up the target before any reader has had the offer.
  due = std::max(
      due, f.since + f.by_urgency(f.rules.offer_timeout_p0, f.rules.relax_any, f.rules.relax_any));
  return {due, due, f.since + f.by_urgency(5_min, p1_max, p1_max)};
}

/// For an exam that was accepted after its target, the stages count from then. An agreement's
/// longer target does not delay the page.
inline Schedule reading(const Facts& f) {
  const FedTime due = std::max(f.deadline, f.since);
  const FedTime duty_head = f.urgency == Urgency::p0 ? due : due + f.step() * 2;
  const FedTime pager = std::min(due + f.step() * 3, f.since + f.silence_max());
  return {due, duty_head, pager};
}

inline Schedule delivering(const Facts& f) {
  return from(f, f.deadline ? f.deadline : f.since + f.rules.undelivered_call);
}

inline Schedule task(const Facts& f) { return {f.since, f.deadline, f.deadline + f.step()}; }

}  // namespace vigie::views::schedules
