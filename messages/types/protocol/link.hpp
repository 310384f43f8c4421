// What one centre knows of one HL7 feed (level 11). It holds no patient data.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/time.hpp"

namespace vigie {

/// Numbers are stored. The label group `link` describes each.
enum class LinkFault : std::uint8_t {
  none,
  certificate_expired,
  certificate_refused,
  own_certificate_refused,
  tls_failed,
  address_refused,
  bad_framing,
  not_accepted,
  unreachable,
  unanswered,
  refusing,
  silent
};
constexpr std::string_view name_of(LinkFault fault) {
  constexpr std::array names = {"",
                                "certificate_expired",
                                "certificate_refused",
                                "own_certificate_refused",
                                "tls_failed",
                                "address_refused",
                                "bad_framing",
                                "not_accepted",
                                "unreachable",
                                "unanswered",
                                "refusing",
                                "silent"};
  return fault <= LinkFault::silent ? names[static_cast<std::size_t>(fault)] : "?";
}

struct LinkDirection {
  FedTime message_at = {};        ///< the last that got through; later ones may not be recorded yet
  UtcTime certificate_ends = {};  ///< the hospital's, as of that message; 0: no TLS
  LinkFault fault = LinkFault::none;  ///< of the last failure
  FedTime failing_since = {};         ///< 0: the failures have ended
  bool is_down = false;               ///< they are an incident
  bool operator==(const LinkDirection&) const = default;
};

struct LinkRecord {
  std::string feed;
  std::vector<EstablishmentId> hospitals = {};  ///< empty: the centre no longer has the feed
  bool takes_protocols = false;
  LinkDirection inbound = {}, outbound = {};
  bool operator==(const LinkRecord&) const = default;
};

inline constexpr std::size_t noted_links_max = 256;

/// Replaces these records of the proposing centre.
struct NoteLinks {
  std::vector<LinkRecord> links;  ///< at most noted_links_max
  bool is_stopping = false;       ///< its node is about to stop, as its operator has asked
  bool operator==(const NoteLinks&) const = default;
};

}  // namespace vigie
