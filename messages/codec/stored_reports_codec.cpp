#include "messages/codec/stored_reports_codec.hpp"

#include <charconv>

#include "messages/codec/proposal_codec.hpp"

namespace vigie::codec {

std::string encode_stored_report(const FileReport& report) {
  Proposal proposal;
  proposal.command = report;
  const std::string bytes = encode_proposal(proposal);
  return std::to_string(bytes.size()) + ':' + bytes;
}

DecodedStoredReports decode_stored_reports(std::string_view value) {
  DecodedStoredReports out;
  while (!value.empty()) {
    std::size_t size = 0;
    const auto read = std::from_chars(value.data(), value.data() + value.size(), size);
    const auto begin = static_cast<std::size_t>(read.ptr - value.data()) + 1;
    const bool is_whole =
        read.ec == std::errc{} && begin <= value.size() && size <= value.size() - begin;
    auto proposal = is_whole ? decode_proposal(value.substr(begin, size))
                             : Result<Proposal>(Error{Errc::malformed, "kept reports"});
    auto* report = proposal ? std::get_if<FileReport>(&proposal->command) : nullptr;
    const std::size_t length = is_whole ? begin + size : value.size();
    if (report) {
      out.reports.push_back(std::move(*report));
    } else {
      out.unreadable += value.substr(0, length);
    }
    value.remove_prefix(length);
  }
  return out;
}

}  // namespace vigie::codec
