#include "nodes/hospital/intake/received.hpp"

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "messages/types/exam_number.hpp"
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
    case Errc::level_too_low:
    case Errc::unknown_command:
      return hl7::Refusal{ErrorCode::message_type,
                          {"MSH", 1, 9},
                          "Les résultats d'IA demandent le niveau 9 de la fédération"};
    default:
      if (is_not_now(code)) return std::nullopt;
      if (is_engine_listed) return refusal_of(code);
      return hl7::Refusal{
          ErrorCode::unknown_key, {"MSH", 1, 3}, "Logiciel d'IA absent de l'annuaire"};
  }
}

struct ResultRun : std::enable_shared_from_this<ResultRun> {
  ResultRun(OrderRun::Ports given_ports, std::shared_ptr<const Directory> given_directory,
            std::vector<NoteFinding> given_results, std::function<void(Verdict)> given_done)
      : ports(std::move(given_ports)),
        directory(std::move(given_directory)),
        results(std::move(given_results)),
        done(std::move(given_done)) {}

  void propose_next() {
    if (next == results.size())
      return done({refusal ? hl7::Answer(*refusal) : hl7::Answer(taken), {}});
    ports.intake.propose(results[next], [self = shared_from_this()](const Answer& answer) {
      self->ports.inbox->post([self, answer] { self->on_answer(answer); });
    });
  }

  void on_answer(const Answer& answer) {
    const bool is_listed = directory->engine(results[next++].engine) != nullptr;
    if (answer.code == Errc::ok) {
      note(answer);
    } else if (auto refused = refusal_of_result(answer.code, is_listed)) {
      if (!refusal) refusal = std::move(refused);
    } else {
      return done({answer.code, {}});
    }
    propose_next();
  }

  void note(const Answer& answer) {
    if (!answer.duplicate) taken.stored = hl7::Stored::replicated;
    if (!answer.exam) return;
    std::string number = exam_number(*directory, answer.exam);
    if (std::ranges::count(taken.exams, number) == 0) taken.exams.push_back(std::move(number));
  }

  OrderRun::Ports ports;
  std::shared_ptr<const Directory> directory;
  std::vector<NoteFinding> results;
  std::function<void(Verdict)> done;
  std::size_t next = 0;
  hl7::Taken taken{{}, hl7::Stored::duplicate};
  std::optional<hl7::Refusal> refusal;  ///< the first
};

/// @param done Called once, on the listener's thread, unless that thread ends before.
void run_results(OrderRun::Ports ports, std::shared_ptr<const Directory> directory,
                 std::vector<NoteFinding> results, std::function<void(Verdict)> done) {
  std::make_shared<ResultRun>(std::move(ports), std::move(directory), std::move(results),
                              std::move(done))
      ->propose_next();
}

}  // namespace

void run_in(const OrderRun::Ports& room, Received message, std::function<void(Verdict)> done) {
  if (message.orders.empty()) {
    return run_results(room, message.context.directory, std::move(message.results),
                       std::move(done));
  }
  std::make_shared<OrderRun>(room, std::move(message.context), std::move(message.orders))
      ->start(std::move(done));
}

}  // namespace vigie::hospital
