// HL7 v2 messages of a file, understood as a centre's door understands a hospital's: the same
// feeds, the same mapping (messages/hl7). Knows no federation: what to send is the caller's.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "messages/hl7/orders/describe.hpp"
#include "messages/hl7/orders/map.hpp"
#include "messages/hl7/syntax/batch.hpp"
#include "messages/hl7/syntax/feed.hpp"
#include "messages/types/protocol/command.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// Files beyond are refused.
inline constexpr std::size_t hl7_file_bytes_max = 64 * 1024 * 1024;

/// The messages that a centre's door would find in these bytes.
/// @errors not_found: no such file; too_large; malformed: no message in it.
Result<hl7::MessageFile> read_hl7_file(const std::filesystem::path& path);

/// Which feed the messages came over, as far as the command line says.
struct FeedWish {
  std::filesystem::path site_file;  ///< its [[feed]]s; empty: the one beside the client file
  std::string feed;                 ///< only this one
  const Establishment* establishment = nullptr;  ///< only this hospital
};
/// The feeds that may be meant. Without any site's file: one for each hospital of the directory,
/// known by its name and FINESS number, with all else at its default.
/// @errors not_found: the file, or no such feed in it; bad_configuration.
Result<std::vector<hl7::Feed>> feeds_for(const Place& place, const FeedWish& wish);

/// A message's new requests, as one command: all or none.
struct Hl7Request {
  std::string feed;
  Submit submit;
};
/// @errors malformed, bad_value (with the place in the message); unknown_establishment: no feed
/// speaks for the hospital; bad_value: several may, or the message changes requests instead;
/// too_large: more than a client may send.
Result<Hl7Request> understand(const std::string& message, const std::vector<hl7::Feed>& feeds,
                              const std::string& federation);
/// What each field of a message became, and which field of the message said so, over the feed that
/// would take it. Nothing is sent.
struct Explained {
  std::string feed;
  std::vector<hl7::Described> fields;
  std::vector<hl7::ExplainedField> outcomes;  ///< of each populated field
};
/// @param feeds Not empty.
Explained explain(const std::string& message, const std::vector<hl7::Feed>& feeds);
/// MSH-10, as far as it can be read.
std::string message_id_of(const std::string& message);

}  // namespace vigie::cli
