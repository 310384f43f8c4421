// What became of each populated field of a message; for `vigie submit --hl7 FILE --explain`.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/syntax/feed.hpp"
#include "messages/hl7/syntax/message.hpp"

namespace vigie::hl7 {

/// Values are the hospital's own text: for the operator who holds the file, never for a log.
struct ExplainedField {
  std::string place;         ///< "OBR-30", "OBX[2]-5"
  std::string_view outcome;  ///< "mapped", "administrative" or "other"
  std::string target;        ///< the named place, the kind of administrative field, or the label
  std::string value;         ///< its start, if it is long
};
/// In the order of the message; none for a message that is refused.
std::vector<ExplainedField> explain_fields(const Message& message, const Feed& feed, Day today);

}  // namespace vigie::hl7
