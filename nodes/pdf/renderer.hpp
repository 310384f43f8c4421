// Turns a printed report into a PDF by running vigie-pdf, for the node and for the board.
//
// Rendering has its own process because it runs font and layout libraries on text that users typed.
// A crash or a hang there costs one document. In a node it would recur at every restart, and at
// every centre that takes over the delivery.
#pragma once

#include <functional>
#include <string>

#include "actors/core/delivery/printed_report.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::pdf {

/// Half of the default time after which another centre takes over a delivery.
inline constexpr Millis render_timeout{15'000};

/// Runs the vigie-pdf that is installed beside this program. Blocks; any thread. Equal reports give
/// equal bytes wherever the same fonts and libraries are installed.
/// @errors Errc::timeout. Errc::io_error: the cause, without patient data.
Result<std::string> render(const delivery::PrintedReport& report);

/// The same with another program and timeout.
Result<std::string> render_with(const std::string& program, Millis timeout,
                                const delivery::PrintedReport& report);

using Renderer = std::function<Result<std::string>(const delivery::PrintedReport&)>;

}  // namespace vigie::pdf
