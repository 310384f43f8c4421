#include "messages/types/protocol/event.hpp"

namespace vigie {

std::string_view name_of(EventKind kind) {
  switch (kind) {
    case EventKind::none:
      return "None";
#define EVENT(number, name, Name, french) \
  case EventKind::name:                   \
    return #Name;
#include "messages/types/protocol/events.inc"
#undef EVENT
  }
  return "Unknown";
}

std::string_view french_of(EventKind kind) {
  switch (kind) {
    case EventKind::none:
      break;
#define EVENT(number, name, Name, french) \
  case EventKind::name:                   \
    return french;
#include "messages/types/protocol/events.inc"
#undef EVENT
  }
  return {};
}

}  // namespace vigie
