#include "nodes/hospital/intake/received.hpp"

#include <memory>
#include <utility>

#include "nodes/hospital/intake/result_run.hpp"

namespace vigie::hospital {

void run_in(const OrderRun::Ports& room, Received message, std::function<void(Verdict)> done) {
  if (message.orders.empty()) {
    return run_results(room, message.context.directory, std::move(message.results),
                       std::move(done));
  }
  std::make_shared<OrderRun>(room, std::move(message.context), std::move(message.orders))
      ->start(std::move(done));
}

}  // namespace vigie::hospital
