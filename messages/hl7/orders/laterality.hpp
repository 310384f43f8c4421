// The side of an order, from every place where a hospital may put it. Internal to the mapping.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/syntax/group.hpp"

namespace vigie::hl7 {

struct Laterality {
  Side side = Side::none;
  SideOrigin origin = SideOrigin::none;
  Found found;                 ///< what said it; the source is "feed" for the procedure table
  ContextItems contradiction;  ///< the places that disagree, or an unclear wording; else empty
};

/// `name` is the code or the text of an observation that states the side of the examination.
bool is_side_name(std::string_view name);

/// A field (OBR-15, 18 to 21, 45 to 47, OBX) > the procedure's or region's wording > the feed's
/// table. Fields that contradict each other give no side: nobody may guess it.
Laterality laterality_of(const Group& group);
/// The same rule for a form, whose side and procedure count as OBR-46 and OBR-4.
Laterality laterality_of(Side stated, const std::string& procedure);

/// Puts the `side` item, and the warning if there is one, among an order's context.
void show_side(const Laterality& laterality, std::vector<ContextItem>& context);

}  // namespace vigie::hl7
