#include "nodes/client/room_choice.hpp"

#include "messages/types/base/holds.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/client/merged_lists.hpp"

namespace vigie::client {

RoomKind RoomChoice::active() const {
  const bool is_preferred = !has_service || (is_home && is_reachable);
  return status.state == LocalState::open && is_preferred ? RoomKind::local : RoomKind::shared;
}

Route RoomChoice::route(const Command& command, Role role) const {
  if (!has_room() || !works_locally(role)) return Route::shared;
  if (holds_any<ReadHere>(command)) return Route::local;
  if (const ExamId exam = exam_of(command)) {
    return is_local_exam(exam) ? Route::local_first : Route::shared;
  }
  // By order number: during the return, a reader may still hold that exam locally.
  if (is_reachable && is_home && holds_any<Amend, Cancel>(command)) return Route::local_first;
  return active() == RoomKind::local ? Route::local_first : Route::shared;
}

Route RoomChoice::route(const Query& query) const {
  if (!has_room()) return Route::shared;
  const bool is_local = active() == RoomKind::local;
  switch (query.kind) {
    case QueryKind::exam:
    case QueryKind::why:
      return Route::local_first;
    case QueryKind::exams:
      return is_local ? Route::local : Route::both;
    case QueryKind::search:
      return is_first_search_page(query.argument) ? Route::both : Route::shared;
    case QueryKind::incidents:  // with an argument it is about the node's feeds
      return is_local && query.argument.empty() ? Route::local : Route::shared;
    case QueryKind::fault:
    case QueryKind::reader:
    case QueryKind::readers:
    case QueryKind::roster:
    case QueryKind::studies:
      return is_local ? Route::local : Route::shared;
    default:
      return Route::shared;
  }
}

bool works_locally(Role role) {
  return role != Role::administrator && role != Role::auditor && role != Role::board;
}

bool follows_its_exam(const Command& command) {
  if (holds_any<ReadHere>(command)) return false;
  if (holds_any<NoteStudy>(command)) return false;  // it carries a local log index
  return exam_of(command) || holds_any<Submit, Amend, Cancel>(command);
}

}  // namespace vigie::client
