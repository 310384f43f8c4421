#include "nodes/hospital/intake/received.hpp"

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include "actors/core/room/rules/imaging.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/intake/order_run.hpp"
#include "nodes/hospital/refusals.hpp"

namespace vigie::hospital {
namespace {

// Proposes the results of one message of an AI engine, in order, and decides its acknowledgement.
//
// A result that the waiting room refuses does not stop the others, which may be for another exam.
// The message is then answered AE, and sending it again repeats nothing.

/// nullopt: the result can be accepted later, and the connection is reset. An engine sends nothing
/// else until it has an answer, so a condition that lasts for hours is a refusal here.
std::optional<hl7::Refusal> refusal_of_result(Errc code, bool is_engine_listed) {
  using hl7::ErrorCode;
  switch (code) {
    case Errc::other_patient:
      return hl7::Refusal{ErrorCode::unknown_key, {"PID", 1, 3}, "Examen d'un autre patient"};
    case Errc::limit_reached:
      return hl7::Refusal{ErrorCode::table_value, {"OBX", 1}, "Trop de résultats déjà conservés"};
    default:
      if (is_not_now(code)) return std::nullopt;
      if (is_engine_listed) return refusal_of(code);
      return hl7::Refusal{
          ErrorCode::unknown_key, {"MSH", 1, 3}, "Logiciel d'IA absent de l'annuaire"};
  }
}

struct ResultRun : std::enable_shared_from_this<ResultRun> {
  ResultRun(OrderRun::Ports given_ports, Received message, std::function<void(Verdict)> given_done)
      : ports(std::move(given_ports)),
        directory(std::move(message.context.directory)),
        federation(std::move(message.context.federation)),
        results(std::move(message.results)),
        done(std::move(given_done)) {}

  void propose_next() {
    if (next == results.size()) return done({refusal ? hl7::Answer(*refusal) : hl7::Answer(taken)});
    ports.intake.propose(results[next], [self = shared_from_this()](const Answer& answer) {
      self->ports.inbox->post([self, answer] { self->on_answer(answer); });
    });
  }

  void on_answer(const Answer& answer) {
    const NoteFinding& result = results[next++];
    const bool is_listed = directory->engine(result.engine) != nullptr;
    if (answer.code == Errc::ok) {
      note(answer);
      if (!answer.exam && result.verdict != vigie::Verdict::negative && result.record.empty() &&
          ports.archive)
        return search_archive(result);
    } else if (auto refused = refusal_of_result(answer.code, is_listed)) {
      if (!refusal) refusal = std::move(refused);
    } else {
      return done({answer.code});
    }
    propose_next();
  }

  void search_archive(const NoteFinding& result) {
    const hl7::Sealed sealed = hl7::unsealed(result.sealed);
    FormerPatients wanted{{},
                          result.establishment,
                          {result.accession, sealed.obr2, sealed.obr3, hl7::ins_number(sealed)}};
    std::erase(wanted.other_numbers, "");
    if (const Establishment* hospital = directory->establishment(result.establishment))
      wanted.keys = {patient_key(federation, hospital->legal_entity, sealed.identity.ipp)};
    ports.archive->find_closed(
        wanted, [self = shared_from_this()](const room::ClosedExams& closed) {
          self->ports.inbox->post([self, closed] { self->on_closed(closed); });
        });
  }

  /// Proposes the result again, with the closed exam that has one of its numbers and fits best.
  void on_closed(const room::ClosedExams& closed) {
    NoteFinding& result = results[next - 1];
    Study named;
    std::tie(named.uid, named.accession, named.sealed) =
        std::tie(result.study, result.accession, result.sealed);
    const identity::Patient patient = identity::patient_of({}, result.sealed, "shared");
    std::tuple<identity::Match, bool, FedTime> best;
    for (const auto& [exam, record, index] : closed.found) {
      const std::tuple rank(
          identity::compare(identity::patient_of({}, exam.request.sealed, "shared"), patient),
          room::has_number(exam, result.accession, result.study), exam.received_at);
      if (rank < best || exam.parent || exam.request.establishment != result.establishment ||
          record.size() > limits::reopened_bytes || !room::names_exam(named, exam))
        continue;
      best = rank;
      result.record = record;
    }
    if (!result.record.empty()) --next;
    propose_next();
  }

  void note(const Answer& answer) {
    if (!answer.duplicate) taken.stored = hl7::Stored::replicated;
    if (!answer.exam) return;
    std::string number = exam_number(*directory, answer.exam);
    if (!std::ranges::contains(taken.exams, number)) taken.exams.push_back(std::move(number));
  }

  OrderRun::Ports ports;
  std::shared_ptr<const Directory> directory;
  std::string federation;
  std::vector<NoteFinding> results;
  std::function<void(Verdict)> done;
  std::size_t next = 0;
  hl7::Taken taken{{}, hl7::Stored::duplicate};
  std::optional<hl7::Refusal> refusal;  ///< the first
};

}  // namespace

void run_in(const OrderRun::Ports& room, Received message, std::function<void(Verdict)> done) {
  if (message.orders.empty()) {
    return std::make_shared<ResultRun>(room, std::move(message), std::move(done))->propose_next();
  }
  std::make_shared<OrderRun>(room, std::move(message.context), std::move(message.orders))
      ->start(std::move(done));
}

}  // namespace vigie::hospital
