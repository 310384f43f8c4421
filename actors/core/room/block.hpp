// The stored form of a record: its canonical bytes and their hash, in one immutable allocation.
// A Table builds a block once, and then uses it for digests and snapshots until the record changes.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "messages/types/ids.hpp"

namespace vigie::room {

/// Zero bytes, about half of a waiting exam, take no memory. Copies share the allocation, also
/// between threads.
class Block {
 public:
  Block() = default;
  /// @param hash What the record adds to its table's digest.
  Block(std::string_view bytes, const Bits128& hash);
  Block(const Block& other);
  Block(Block&&) noexcept = default;
  Block& operator=(const Block& other) { return *this = Block(other); }
  Block& operator=(Block&&) noexcept = default;
  ~Block() = default;

  /// False for a default or moved-from block, which has neither hash nor bytes.
  explicit operator bool() const { return data_ != nullptr; }
  Bits128 hash() const;
  void append_to(std::string& out) const;
  std::string bytes() const;

 private:
  /// The reference count is in the allocation: a shared_ptr would add 30 bytes to each waiting
  /// exam.
  struct Release {
    void operator()(char* data) const;
  };
  std::unique_ptr<char, Release> data_;
};

}  // namespace vigie::room
