// One hospital system: the part of a [[feed]] of the configuration that mapping and building need.
// Everything special to a hospital is here, never in code (interfaces §1.4).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "messages/hl7/text/charset.hpp"
#include "messages/hl7/text/spelling.hpp"
#include "messages/types/base/ids.hpp"
#include "messages/types/exam.hpp"
#include "messages/types/node/feed_engine.hpp"
#include "messages/types/node/feed_style.hpp"

namespace vigie::hl7 {

/// A hospital that this feed may speak for.
struct FeedEstablishment {
  EstablishmentId id;
  LegalEntityId legal_entity;
  std::vector<std::string> finess;   ///< 9 digits; the site's own, its legal entity's
  std::vector<std::string> aliases;  ///< as in MSH-4, PV1-3.4, ORC-17; compared without case
  std::string feed_finess = {};      ///< the first of `finess` that is not from the directory
};

/// What a local procedure code says when the message does not.
struct ProcedureRule {
  std::string code;
  Modality modality = Modality::unknown;
  Region region = Region::unknown;
  Side side = Side::none;
  std::string pathway;  ///< protocol code of a standing protocol; empty: none
};

struct Feed {
  std::string name;
  std::vector<FeedEstablishment> establishments;
  /// With one hospital only: a message is of it, whatever name it says.
  bool takes_any_name = true;
  std::string authority;  ///< of placer numbers, when ORC-2.3 and ORC-2.2 are empty
  FeedProfile profile = FeedProfile::swf;
  FeedKey key = FeedKey::placer;   ///< accession: allowed as the order number, last
  bool accession_in_obr3 = false;  ///< OBR-3.1 is the accession number
  std::optional<Charset> charset;  ///< read when MSH-18 is absent; written always
  /// The set of its last message beyond ASCII: an order that is ASCII alone is answered in it.
  std::optional<Charset> written;
  /// What its hospitals' other recipients allow. The listener raises it if there are none.
  Repertoire repertoire_max = Repertoire::common_latin;
  std::string version = "2.5.1";  ///< MSH-12 of what we send
  FeedText text = FeedText::ft;
  FeedAddendum addendum = FeedAddendum::whole;
  FeedRefusal refusal = FeedRefusal::message;
  FeedAck ack = FeedAck::aa;
  FederationMode federation = FederationMode::production;
  bool preliminary = true;  ///< wants preliminary reports
  bool sections = false;    ///< wants the report by sections
  bool cda = false;
  bool cda_pdf = false;        ///< the CDA has a PDF body and the header for national sharing
  std::string callback_phone;  ///< when the message names none
  std::string platform;        ///< raw XON for ORC-21 of profile tlr; may be empty
  std::vector<ProcedureRule> procedures;  ///< first match wins
  std::vector<std::string> doors;         ///< home door first; not used by the mapping
  std::optional<FeedEngine> engine;       ///< the feed carries this engine's results, and no orders
  std::vector<std::string> administrative_codes = {};  ///< NTE-4, OBX-3.1 or a segment's name
  std::vector<std::string> analyte_codes = {};  ///< OBX-3.1 of results that bear on no protocol
};

}  // namespace vigie::hl7
