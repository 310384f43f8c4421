// What each text is written for (T73). The exam records each order that differs from the one
// before, and which of them each reader was shown. A text copies its author's into Report::basis,
// and messages/types/node/basis.hpp compares that with the exam. Nothing here acts below level 13.
#pragma once

#include <optional>
#include <string>

#include "actors/core/room/rules/context.hpp"
#include "messages/types/node/basis.hpp"

namespace vigie::room {

/// Equal for two requests that give the same number, names and birth date.
Bits128 person_hash(const Request& request);

/// Records a change of an exam's request. Construct it before the request changes.
class OrderChange {
 public:
  OrderChange(const Context& ctx, Exam& exam);
  /// Call once the request has its new values, and the change has raised its stop.
  void record(const Assessment& assessment);

 private:
  Exam* exam_ = nullptr;  ///< null below level 13
  Request before_;
};

/// A new exam records only what its request does not hold: the side of its clinical question.
void record_first_order(const Context& ctx, Exam& exam, const Assessment& assessment);
/// Gives `exam` the order that `source` has, from its current revision on. Construct an OrderChange
/// first, as for any change of its request.
void follow_order(const Context& ctx, Exam& exam, const Exam& source);
/// Something has questioned the order, so a text whose author has not seen that is held.
void doubt_order(const Context& ctx, Exam& exam, Concerns concerns);

/// The reader has been shown the exam's current order.
void note_shown(const Context& ctx, Exam& exam, PersonId reader);
void set_shown(Exam& exam, PersonId reader, const OrderBasis& order);
/// The sender has written a text for the exam's current order.
void note_written(const Context& ctx, Exam& exam);
/// The reader begins to read. One who gets their own exam back must still acknowledge its change.
void note_accepted(const Context& ctx, Exam& exam);
/// The order that a reader who states no revision writes for (T76).
OrderBasis order_shown_to(const Exam& exam, PersonId reader);
/// A revision that stands for that order. A node that stores a text states it for the author.
std::uint32_t revision_shown_to(const Exam& exam, PersonId reader);

/// Gives a text that has just arrived its basis, and quotes what looks like the room's own lines.
/// @param revision Of the request, as the author states it; 0: they state none.
void bind_text(const State& state, const Exam& exam, Report& text, std::uint32_t revision);
/// The same for the text of the entry that is being applied.
/// @param is_queued It has waited in its author's client, which was told of no images meanwhile.
void bind_text(const Context& ctx, const Exam& exam, Report& text, std::uint32_t revision,
               bool is_queued);

/// What has changed that the text's author did not see, as Why::request_changed.
/// @param revision As in bind_text(); only a level below 13 needs it here.
std::optional<Reason> unseen_changes(Level level, const Exam& exam, const Report& text,
                                     std::uint32_t revision = 0);
/// The names of the concerns, separated by commas.
std::string concern_names(Concerns concerns);

}  // namespace vigie::room
