// What another node sends: Raft messages, snapshot chunks, forwarded proposals, archive pieces.
// What decodes must encode to what decodes to the same, within the bounds that batching counts
// with.
#include "messages/codec/peer_codec.hpp"
#include "tests/fuzz/input.hpp"

namespace vigie::fuzz {
namespace {

void frame(std::string_view bytes) {
  const auto frame = codec::decode_peer(bytes);
  if (!frame) return;
  const std::string once = codec::encode_peer(*frame);
  check(once.size() <= codec::peer_bytes(*frame), "a frame is within its bounds");
  const auto again = codec::decode_peer(once);
  if (!again && again.error().code == Errc::too_large) return;  // its pointers shared a target
  check(again && *again == *frame, "a round trip changes nothing");
}

}  // namespace
}  // namespace vigie::fuzz

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  vigie::fuzz::frame({reinterpret_cast<const char*>(data), size});
  return 0;
}
