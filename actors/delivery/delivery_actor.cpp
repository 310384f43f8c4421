#include "actors/delivery/delivery_actor.hpp"

#include <algorithm>
#include <caf/send.hpp>
#include <caf/typed_event_based_actor.hpp>
#include <chrono>
#include <set>
#include <utility>

#include "actors/loop/loop.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

constexpr auto before_next_try = std::chrono::seconds(1);

/// By the number that people have: an outage is explained exam by exam. What the hospital said may
/// name a patient, so it is not told here.
void log_outcome(const DeliveryJob& job, SendOutcome outcome) {
  const bool is_there = outcome == SendOutcome::delivered;
  if (!is_there && outcome != SendOutcome::failed && outcome != SendOutcome::unknown_feed &&
      outcome != SendOutcome::refused && outcome != SendOutcome::refused_after_commit)
    return;
  static constexpr const char* names[][2] = {{"report_not_delivered", "report_delivered"},
                                             {"ending_not_delivered", "ending_delivered"},
                                             {"preliminary_not_delivered", "preliminary_delivered"},
                                             {"notice_failed", "notice_delivered"}};
  const DeliveryKind kind = std::min(delivery_kind(job.version), DeliveryKind::protocol);
  const auto level = is_there ? telemetry::log_info : telemetry::log_warning;
  level(names[static_cast<std::size_t>(kind)][is_there ? 1 : 0],
        {{"exam", job.exam_number},
         {"version", kind == DeliveryKind::report ? job.version : ReportVersion{}},
         {"feed", job.feed},
         {"why", is_there                               ? "acknowledged"
                 : outcome == SendOutcome::unknown_feed ? "no such feed here"
                                                        : "refused"}});
}

class DeliveryActor final : public DeliveryHandle::base {
 public:
  DeliveryActor(caf::actor_config& config, const DeliverySetup& setup)
      : DeliveryHandle::base(config),
        intake_(*setup.intake),
        sender_(*setup.sender),
        ledger_(setup.site) {
    report_exceptions_to_monitors(*this);
  }

  const char* name() const override { return "delivery"; }

 private:
  behavior_type make_behavior() override {
    return {
        [this](const DeliverBatch& message) {
          delivery::Effects effects;
          ledger_.applied(*message.batch, effects);
          carry_out(effects);
          notify(*message.batch);
        },
        [this](const ReportSent& sent) {
          const auto& [key, job] = sent.request;
          const auto at = sending_.find(key);
          if (at != sending_.end() && is_last(sent.outcome)) sending_.erase(at);
          delivery::Effects effects;
          ledger_.sent(key, sent.outcome, sent.detail, effects, job.get());
          carry_out(effects);
        },
        [this](const ResultAnswered& answered) {
          delivery::Effects effects;
          ledger_.answered(answered.key, answered.code, effects);
          carry_out(effects);
        },
        [this](const ProposeAgain& again) { carry_out(again.proposal); },
    };
  }

  /// The next actor learns only of deliveries that are still this centre's. It could not withdraw
  /// one that has moved elsewhere, and an old version could then arrive after its correction.
  void on_exit() override {
    if (fail_state() == caf::exit_reason::user_shutdown) return;
    for (const delivery::DeliveryKey& key : sending_) carry_out(delivery::Withdraw{key});
  }

  void carry_out(const delivery::Effects& effects) {
    for (const delivery::Effect& effect : effects) {
      std::visit([this](const auto& one) { this->carry_out(one); }, effect);
    }
  }

  void carry_out(const delivery::Send& effect) {
    sending_.insert(effect.key);
    sender_.send(effect.job,
                 [self = DeliveryHandle(this), effect](SendOutcome outcome, std::string detail) {
                   log_outcome(*effect.job, outcome);
                   caf::anon_send(self, ReportSent{effect, outcome, std::move(detail)});
                 });
  }

  void carry_out(const delivery::Withdraw& effect) {
    sender_.withdraw(effect.key.exam, effect.key.version, effect.key.recipient);
  }

  void carry_out(delivery::Propose effect) {
    const DeliveryHandle self(this);
    if (std::exchange(effect.later, false)) {
      delayed_anon_send(self, before_next_try, ProposeAgain{effect});
      return;
    }
    intake_.propose(effect.result, [self, effect](const Answer& answer) {
      if (effect.needs_answer) return caf::anon_send(self, ResultAnswered{effect.key, answer.code});
      // The sender reports an abandoned message only once, and the ledger has forgotten it.
      if (effect.result.outcome == DeliveryOutcome::none && delivery::is_not_now(answer.code))
        caf::anon_send(self, ProposeAgain{{effect.key, effect.result, true, false}});
    });
  }

  void notify(const AppliedBatch& batch) {
    if (batch.fresh || !batch.live) return;
    for (const Event& event : batch.events) {
      if (event.kind == EventKind::exam_copied) sender_.exam_copied();
    }
  }

  Intake& intake_;
  ReportSender& sender_;
  delivery::Ledger ledger_;
  std::multiset<delivery::DeliveryKey> sending_;  ///< passed to the sender, without an outcome yet
};

bool concerns_hospitals(const Event& event, const DeliverySetup& setup) {
  switch (event.kind) {
    case EventKind::delivery_owed:
    case EventKind::delivery_acked:
    case EventKind::delivery_failed:
    case EventKind::exam_closed:
    case EventKind::exam_copied:
    case EventKind::exam_moved:
    case EventKind::exam_removed:
      return true;
    case EventKind::exam_delivered:
      return setup.has_feeds;
    default:
      return false;
  }
}

}  // namespace

DeliveryHandle spawn_delivery(caf::actor_system& system, const DeliverySetup& setup) {
  return system.spawn<DeliveryActor, caf::lazy_init>(setup);
}

void publish_to(const DeliveryHandle& actor, const DeliverySetup& setup,
                const AppliedBatchPtr& batch) {
  // New deliveries go to a CAF worker. Mere bookkeeping is not worth waking a thread.
  if (batch->fresh || !batch->owed.empty()) return caf::anon_send(actor, DeliverBatch{batch});
  const auto concerns = [&](const Event& event) { return concerns_hospitals(event, setup); };
  if (std::ranges::any_of(batch->events, concerns)) send(actor, DeliverBatch{batch});
}

}  // namespace vigie::actors
