// Proposes the results of one message of an AI engine, in order, and decides its acknowledgement.
//
// A result that the waiting room refuses does not stop the others, which may be for another exam.
// The message is then answered AE, and sending it again repeats nothing.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "nodes/hospital/intake/order_run.hpp"

namespace vigie::hospital {

/// @param done Called once, on the listener's thread, unless that thread ends before.
void run_results(OrderRun::Ports ports, std::shared_ptr<const Directory> directory,
                 std::vector<NoteFinding> results, std::function<void(Verdict)> done);

}  // namespace vigie::hospital
