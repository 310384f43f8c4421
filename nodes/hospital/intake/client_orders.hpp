// Sends the orders of a client (the board's form, `vigie submit`). Like OrderRun for the listener,
// it looks up their exams, calls plan() and sends the commands, but through a client's queries.
//
// A failed lookup counts as "no such exam". That never holds up a new order, and is safe because
// the room refuses the Submit if the number is in use; the lookup is then repeated.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "messages/replies/fault.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/protocol/command.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::hospital {

/// Each function calls back on the caller's thread, at once or later, or never to give up.
struct ClientPorts {
  std::function<void(QueryKind, const std::string&, std::function<void(const QueryReply&)>)> ask;
  std::function<void(Command, std::function<void(const Answer&)>)> send;
};
/// Gets one answer for each request, in order.
using OrdersDone = std::function<void(const std::vector<Answer>&)>;

/// @param submit At least one request, each with its own key, and a message id.
/// @param now For comparing the orders' timestamps, which are mainland France's if without zone.
void send_orders(ClientPorts ports, const Submit& submit,
                 std::shared_ptr<const Directory> directory, UtcTime now, OrdersDone done);

/// Tells the regulators that an exception has stopped this order. @return The sender's refusal.
Error report_failed_order(const ClientPorts& ports, const replies::FaultReport& order);

}  // namespace vigie::hospital
