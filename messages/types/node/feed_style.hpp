// How a hospital's feed speaks HL7: what its settings say, and its messages follow.
#pragma once

#include <cstdint>

namespace vigie {

/// swf: IHE. tlr: French teleradiology (CISIS_TLR_HL7_V2). custom: by this feed's tables.
enum class FeedProfile : std::uint8_t { swf, tlr, custom };
/// Where an order's number is.
enum class FeedKey : std::uint8_t { placer, accession };
/// A report's text: one FT, or one TX a line.
enum class FeedText : std::uint8_t { ft, tx };
enum class FeedAddendum : std::uint8_t { whole, append };
/// A refused request: AA and a message, or AE.
enum class FeedRefusal : std::uint8_t { message, ae };
/// What the hospital answers to a report; either is understood.
enum class FeedAck : std::uint8_t { aa, ca };
/// Of a training federation every message says so.
enum class FederationMode : std::uint8_t { production, training };

}  // namespace vigie
