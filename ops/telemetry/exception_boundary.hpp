// The exception boundary around the work for one message, so that a bug in a parser or in the
// planner costs only that message. Without it the node would end, and again at each resend.
#pragma once

#include <exception>
#include <string_view>
#include <typeinfo>

#include "ops/telemetry/log.hpp"

namespace vigie::telemetry {

/// For fuzz targets, which must see every exception with its stack. Set before threads start.
inline bool lets_exceptions_escape = false;

/// @param stage Names the work in the log.
/// @param work Must leave shared state consistent if it throws, and call no other message's code.
/// @return false: it threw, which is logged. The caller refuses the message.
template <class Work>
[[nodiscard]] bool completes(std::string_view stage, const Work& work) {
  if (lets_exceptions_escape) return work(), true;
  const char* type = "unknown";
  try {
    return work(), true;
  } catch (const std::exception& exception) {
    type = typeid(exception).name();  // what() may quote a patient's data
  } catch (...) {
  }
  log_error("internal_error",
            {{"stage", stage},
             {"exception", type},
             {"advice", "one message was not processed because of a bug in Vigie: report it"}});
  return false;
}

}  // namespace vigie::telemetry
