#include "nodes/hospital/intake/late_rejections.hpp"

#include <cstddef>
#include <vector>

#include "actors/core/delivery/message_ids.hpp"
#include "actors/core/room/state/canonical.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/hospital/refusals.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::hospital {
namespace {

constexpr std::size_t unrecorded_max = 1024;

void propose_rejection(const OrderRun::Ports& room, Command command,
                       const LateRejections::Done& done) {
  room.intake.propose(std::move(command), posted<Answer>(room.inbox, [done](const Answer& answer) {
                        done(is_not_now(answer.code) ? answer.code : Errc::ok);
                      }));
}

/// Fails the rejected delivery, or calls `otherwise` if the room does not have its exam.
void fail_delivery(const OrderRun::Ports& room, const LateRejection& rejection,
                   const LateRejections::Done& done, const std::function<void()>& otherwise) {
  using Found = std::vector<std::vector<Exam>>;
  const ExamId id = delivery::exam_in_message_id(rejection.ack.control_id);
  const auto on_found = [=](const Found& found) {
    if (!id || found.empty() || found.front().empty()) return otherwise();
    const Exam& exam = found.front().front();
    if (has(exam.flags, ExamFlag::moved)) return otherwise();
    const hl7::AckReading& ack = rejection.ack;
    const Delivery* sent = delivery::delivery_sent_as(ack.control_id, exam, *rejection.directory);
    if (!sent) return done(Errc::ok);
    const std::string detail(hl7::truncate(ack.code + ' ' + ack.text, limits::name_bytes));
    propose_rejection(room,
                      DeliveryResult{id, sent->version, sent->recipient, DeliveryOutcome::rejected,
                                     detail, std::max(exam.timeline.back().index, sent->issued)},
                      done);
  };
  room.lookup.find({{{id, {}}, {}}}, posted<Found>(room.inbox, on_found));
}

/// Without an exam there can be no task. The hospital's text may name a patient, and is left out.
NoteRefusedOrder rejection_without_exam(const LateRejection& rejection) {
  const ExamId exam = delivery::exam_in_message_id(rejection.ack.control_id);
  NoteRefusedOrder entry;
  entry.hospital = rejection.hospital;
  entry.feed = rejection.feed;
  entry.reason = exam ? "L'hôpital a rejeté le compte rendu de l'examen clos " +
                            exam_number(*rejection.directory, exam)
                      : "L'hôpital a rejeté un message de Vigie";
  entry.subject = room::hash_of(entry.reason).low;
  entry.content = room::hash_of(rejection.ack.control_id).low;
  return entry;
}

}  // namespace

void LateRejections::add(const LateRejection& rejection, const Done& done) {
  const hl7::AckReading& ack = rejection.ack;
  telemetry::log_warning("hospital_refused",
                         {{"feed", rejection.feed},
                          {"message", hl7::truncate(ack.control_id, limits::name_bytes)},
                          {"answer", ack.code}});
  record(rejection, done);
}

void LateRejections::record(const LateRejection& rejection, const Done& done) {
  const Done recorded = [this, rejection, done](Errc code) {
    if (code != Errc::ok && unrecorded_.size() < unrecorded_max) {
      unrecorded_.emplace(rejection.ack.control_id, rejection);
    }
    done(code);
  };
  const auto in_shared_room = [=, this] { record_in_shared_room(rejection, recorded); };
  local_ ? fail_delivery(*local_, rejection, recorded, in_shared_room) : in_shared_room();
}

/// The node that sent the message may be ahead of this one.
void LateRejections::record_in_shared_room(const LateRejection& rejection, const Done& done) {
  shared_.lookup.catch_up(posted<Errc>(shared_.inbox, [=, this](Errc code) {
    if (code != Errc::ok) return done(code);
    fail_delivery(shared_, rejection, done, [=, this] {
      propose_rejection(shared_, rejection_without_exam(rejection), done);
    });
  }));
}

void LateRejections::retry() {
  for (const auto& [id, rejection] : std::exchange(unrecorded_, {})) record(rejection, [](Errc) {});
}

}  // namespace vigie::hospital
