// Takes out of a message what must not overwrite the order, before the two are merged. It stays
// visible, and if it would have stopped someone, Sealed::unapplied sends it to a person, once.
#pragma once

#include <string_view>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/assessment.hpp"
#include "messages/types/directory.hpp"

namespace vigie::hl7 {

/// Adds `item`, which describes what was not applied, unless it is there.
void note_unapplied(Sealed& sealed, Concerns concerns, const ContextItem& item, Digest sender = 0);

/// Sets aside whatever in the late message `said` would overwrite `base`.
void set_outdated_aside(const Sealed& base, Lateness late, const Protocol* protocol,
                        Sealed& incoming);

/// Sets aside the procedure of an echo, and the procedure and question of a notice (a status, hold
/// or cancellation), which may only fill in what the order left open.
void set_contradiction_aside(const Order& order, const Sealed& base, const Protocol* protocol,
                             Sealed& incoming);

/// A late new order can show that another system's change was only an echo of its first side.
void note_undone_side(const Order& order, const Sealed& incoming, Sealed& merged);

/// An order has been merged into the notice that overtook it. Notes where that contradicts it.
void note_earlier_notice(const Sealed& notice, Sealed& merged);

/// Ends the dispute of a sender that now states the order's side.
void settle_side(const Order& order, const Sealed& incoming, Sealed& merged);

/// If clinical text of `said` will not fit into `sealed`, notes a digest of that text, by which a
/// repeat is distinguished from new text.
void note_cut_text(const Sealed& incoming, Sealed& sealed);
/// Such a note, which asks for an acknowledgement and not for a review.
inline bool is_cut_text(const Unapplied& one) { return one.concern == Concern::question; }

/// Notes each hazard that will not fit into the payload.
void note_cut_hazards(Sealed& sealed);

}  // namespace vigie::hl7
