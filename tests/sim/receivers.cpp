#include "tests/sim/receivers.hpp"

#include "actors/core/delivery/jobs.hpp"

namespace vigie::sim {

Reception Receivers::receive(const DeliveryJob& job) {
  if (script_) return script_(job);
  Reception r;
  r.after = 20 * ms + chance_.around(200 * ms);
  const std::uint64_t roll = calm_ ? 99 : chance_.below(100);
  if (silent_) {
    r.silent = true;
    r.after = 60 * second + chance_.around(120 * second);
  } else if (roll < 3) {
    r.outcome = SendOutcome::failed;
  } else if (roll < 5) {
    r.outcome = SendOutcome::unknown_feed;
  } else if (roll < 10) {  // nobody at home
    r.silent = true;
    r.after = 10 * second + chance_.around(60 * second);
  } else if (roll < 20) {
    r.after += chance_.around(10 * second);
  } else if (roll < 29) {
    r.outcome = roll < 25   ? SendOutcome::refused
                : roll < 28 ? SendOutcome::unanswered
                            : SendOutcome::refused_after_commit;
  }
  return r;
}

void Receivers::send(std::shared_ptr<const DeliveryJob> job,
                     std::function<void(SendOutcome, std::string)> done) {
  const Key key{job->exam, job->version, job->recipient};
  expected_.erase(key);
  in_hand_[key] = ++last_;
  const Reception r = receive(*job);
  waiting_.emplace(last_, Waiting{std::move(job), std::move(done)});
  try_after(0, last_, r);
}

void Receivers::withdraw(ExamId exam, ReportVersion version, std::uint8_t recipient) {
  for (auto& [number, w] : waiting_) {
    const DeliveryJob& job = *w.job;
    if (job.exam != exam || job.version != version || job.recipient != recipient) continue;
    w.is_withdrawn = true;
    if (!w.is_sent) end_unsent(number, SendOutcome::withdrawn);
  }
}

void Receivers::expect(const AppliedBatch& batch, BootTime now) {
  for (const auto& job : batch.owed) {
    const Key key{job->exam, job->version, job->recipient};
    // A node that starts may send what its log says, and a moment later take over a snapshot that
    // says the same: the hospital has yet to answer.
    if (!in_hand_.contains(key)) expected_[key] = now + 5_s;
  }
}

void Receivers::look(const room::State& state, BootTime now) {
  for (auto at = expected_.begin(); at != expected_.end();) {
    const auto& [key, due] = *at;
    const auto& [id, version, recipient] = key;
    if (due > now) {
      ++at;
      continue;
    }
    const Exam* exam = state.exams().find(id);
    for (std::size_t i = 0; exam && i < exam->deliveries.size(); ++i) {
      const Delivery& d = exam->deliveries[i];
      const bool owed = d.version == version && d.recipient == recipient && d.owner == door_ &&
                        d.state == DeliveryState::pending;
      if (owed) watch_.not_sent(door_, id);
    }
    at = expected_.erase(at);
  }
}

void Receivers::calm() {
  calm_ = true;
  silent_ = false;
  for (auto& [number, w] : waiting_) step_after(chance_.around(2 * second), number);
}

void Receivers::try_after(Time pause, std::uint64_t number, Reception reception) {
  if (reception.silent) pause += std::exchange(reception.after, 0);
  Waiting& w = waiting_.at(number);
  w.reception = reception;
  w.is_sent = false;
  pause > 0 ? step_after(pause, number) : check_and_transmit(number);
}

void Receivers::step_after(Time pause, std::uint64_t number) {
  ground_.later(world_.now() + pause, [this, number, timer = ++waiting_.at(number).timer] {
    const auto at = waiting_.find(number);
    if (at == waiting_.end() || at->second.timer != timer) return;
    at->second.is_sent ? answer(number) : check_and_transmit(number);
  });
}

void Receivers::check_and_transmit(std::uint64_t number) {
  const Time began = world_.now();
  if (script_) return transmit(number, began);
  const Waiting& w = waiting_.at(number);
  lookup_(!w.job->is_sole_sender, [this, number, began, timer = w.timer](const room::State* state) {
    const auto at = waiting_.find(number);
    if (at == waiting_.end() || at->second.timer != timer) return;
    if (!state) return step_after(second, number);
    const DeliveryJob& job = *at->second.job;
    const Exam* exam = state->exams().find(job.exam);
    exam&& delivery::is_current(job, *exam) ? transmit(number, began)
                                            : end_unsent(number, SendOutcome::outdated);
  });
}

void Receivers::transmit(std::uint64_t number, Time cleared_at) {
  Waiting& w = waiting_.at(number);
  w.is_sent = true;
  const SendOutcome outcome = w.reception.outcome;
  w.is_unanswered = outcome == SendOutcome::unanswered;
  if (outcome == SendOutcome::delivered || w.is_unanswered) watch_.arrived(*w.job, cleared_at);
  w.reception.silent ? answer(number) : step_after(w.reception.after, number);
}

void Receivers::end_unsent(std::uint64_t number, SendOutcome outcome) {
  Waiting& w = waiting_.at(number);
  w.is_sent = true;
  w.reception.outcome = outcome;
  step_after(0, number);
}

void Receivers::answer(std::uint64_t number) {
  const Waiting w = waiting_.at(number);
  const SendOutcome outcome = w.reception.outcome;
  if (is_last(outcome)) {
    waiting_.erase(number);
  } else if (w.is_withdrawn) {
    end_unsent(number, SendOutcome::withdrawn);
  } else {
    const Reception again = !calm_ && chance_.percent(70) ? w.reception : receive(*w.job);
    try_after(second + chance_.around(4 * second), number, again);
  }
  if (outcome == SendOutcome::delivered) {
    room_ == Room::local ? watch_.delivered_locally(door_, *w.job)
                         : watch_.delivered(door_, *w.job);
  }
  if (outcome == SendOutcome::unknown_feed || outcome == SendOutcome::withdrawn ||
      outcome == SendOutcome::outdated) {
    std::erase_if(in_hand_, [number](const auto& held) { return held.second == number; });
  }
  if (w.is_unanswered && is_last(outcome)) w.done(SendOutcome::abandoned, {});
  w.done(outcome, outcome == SendOutcome::delivered ? "AA" : "AR");
}

}  // namespace vigie::sim
