// Reports that a centre keeps on its disk until they are in the room: the journal's value `kept`.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/types/protocol/command.hpp"

namespace vigie::codec {

/// Name of the journal's value that has them, one behind the other.
inline constexpr const char* stored_reports_key = "kept";

/// Its length in digits, a colon, a Proposal: as a netstring.
std::string encode_stored_report(const FileReport& report);

struct DecodedStoredReports {
  std::vector<FileReport> reports;
  std::string unreadable;  ///< what is none, as it stands there
};
DecodedStoredReports decode_stored_reports(std::string_view value);

}  // namespace vigie::codec
