#include "messages/codec/proposal_codec.hpp"

#include <cstdint>
#include <cstring>

#include "messages/codec/mapping.hpp"
#include "messages/codec/record.hpp"

namespace vigie::codec {
namespace {

constexpr std::size_t header_bytes = 16;
constexpr FrameLimits proposal_frame{limits::large_entry_bytes - header_bytes,
                                     limits::peer_nesting};

}  // namespace

// clang-format off
RECORD(Proposal, schema::Proposal,
  VALUE(key, Key)
  VALUE(door, Door)
  VALUE(correlation, Correlation)
  VALUE(session, Session)
  VALUE(incarnation, Incarnation)
  VALUE(request, Request)
  VALUE(content_hash, ContentHash)
  STRUCT(command, Command)
  OMIT_IF(x.follow_up == Batch{}, IF_PRESENT(FollowUp, STRUCT(follow_up, FollowUp)))
  VALUE(node_key, NodeKey))
// clang-format on

std::string encode_proposal(const Proposal& proposal) {
  return encode<schema::Proposal>([&proposal](auto root) { write(root, proposal); });
}

Result<Proposal> decode_proposal(std::string_view bytes) {
  return decode<schema::Proposal, Proposal>(bytes, proposal_frame,
                                            [](auto root, Proposal& out) { read(root, out); });
}

std::string make_entry_payload(FedTime at, std::string_view proposal) {
  std::string payload;
  payload.reserve(header_bytes + proposal.size());
  const std::int64_t header[] = {at.value, 0};
  static_assert(sizeof header == header_bytes);
  payload.append(reinterpret_cast<const char*>(header), sizeof header);
  payload.append(proposal);
  return payload;
}

Result<EntryPayload> split_entry_payload(std::string_view payload) {
  std::int64_t header[2] = {};
  if (payload.size() < sizeof header) return Error{Errc::malformed, "entry: no header"};
  std::memcpy(header, payload.data(), sizeof header);
  if (header[1] != 0) return Error{Errc::wrong_version, "entry: of a newer version"};
  return EntryPayload{FedTime{header[0]}, payload.substr(header_bytes)};
}

}  // namespace vigie::codec
