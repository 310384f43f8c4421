#include "nodes/client/directory_parts.hpp"

#include <algorithm>

#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::client {
namespace {

constexpr std::size_t directory_bytes_max = limits::large_entry_bytes;  // as the codec

}  // namespace

std::string DirectoryParts::argument() const {
  if (!bytes_.empty()) return std::to_string(bytes_.size());
  return content_.empty() ? "" : "unless=" + content_;
}

Result<void> DirectoryParts::take(const DirectoryPart& part) {
  is_unchanged_ = bytes_.empty() && !content_.empty() && part.content == content_;
  if (is_unchanged_) {
    version_ = part.version;
    return {};
  }
  if (!bytes_.empty() && part.version != version_) return begin_anew();
  const auto more = support::from_base64(part.part);
  const bool fits = more && !more->empty() && part.offset == bytes_.size() &&
                    part.bytes <= directory_bytes_max &&
                    more->size() <= part.bytes - std::min(part.bytes, part.offset);
  if (!fits) return Error{Errc::malformed, "the node's reply is not a part of a directory"};
  version_ = part.version;
  content_ = part.content;
  bytes_ += *more;
  is_whole_ = bytes_.size() == part.bytes;
  return {};
}

Result<void> DirectoryParts::begin_anew() {
  if (tries_++ == tries_max) {
    return Error{Errc::busy, "the directory kept changing during the download: try again"};
  }
  bytes_.clear();
  content_.clear();
  is_whole_ = false;
  return {};
}

}  // namespace vigie::client
