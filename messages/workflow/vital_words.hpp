// Whether an order's words call for a vital protocol (T68). The phrases are the rows "pathway" of
// messages/clinical/lexicon.txt. Internal to the module.
#pragma once

#include <cstdint>
#include <string_view>

#include "messages/clinical/procedure.hpp"
#include "messages/types/directory.hpp"

namespace vigie::presentation {

/// In ascending order of strength.
enum class VitalMention : std::uint8_t {
  none,
  past,      ///< in the question, as a history or a follow-up: "antécédent d'AVC"
  question,  ///< "suspicion d'AVC"
  procedure
};

/// @param protocol A vital one that suits the modality and region of `asked`.
VitalMention mention_of(const Protocol& protocol, const Directory& directory,
                        const clinical::Procedure& asked, std::string_view indication);

}  // namespace vigie::presentation
