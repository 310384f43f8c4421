// The stored form of a record: its canonical bytes and their hash, in one immutable allocation.
// A Table builds a block once, and then uses it for digests and snapshots until the record changes.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "messages/types/base/ids.hpp"

namespace vigie::room {

/// Zero bytes, about half of a waiting exam, take no memory. Copies share the allocation.
class Block {
 public:
  Block() = default;
  /// @param hash What the record adds to its table's digest.
  Block(std::string_view bytes, const Bits128& hash);

  /// False for a default or moved-from block, which has neither hash nor bytes.
  explicit operator bool() const { return data_ != nullptr; }
  Bits128 hash() const;
  void append_to(std::string& out) const;
  std::string bytes() const;

 private:
  std::shared_ptr<char[]> data_;
};

}  // namespace vigie::room
