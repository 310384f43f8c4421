// A record stored as its canonical bytes while it is not in use, in one allocation and about a
// quarter of the memory. Table decides when to pack it.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "actors/core/room/canonical.hpp"
#include "messages/types/assert.hpp"

namespace vigie::room {

/// Without the zeros, of which canonical bytes have many. The reverse takes nothing but what
/// squeezed() gave.
using Squeezed = std::unique_ptr<char[]>;
Squeezed squeezed(std::string_view bytes);
std::string unsqueezed(const Squeezed& squeezed);

template <class Record>
class Packed {
 public:
  Packed(Record&& record) : record_(std::make_unique<Record>(std::move(record))) {}
  /// Packed, from its canonical bytes.
  Packed(std::string_view bytes) : squeezed_(squeezed(bytes)) {}

  bool is_packed() const { return !record_; }
  /// Its canonical bytes, while it is packed.
  std::string bytes() const { return unsqueezed(squeezed_); }
  /// While it is not.
  const Record& record() const { return *record_; }
  Record& open() {
    if (!record_) {
      record_ = std::make_unique<Record>(unpacked());
      squeezed_.reset();
    }
    return *record_;
  }
  Record unpacked() const {
    Record record;
    VIGIE_ASSERT(from_canonical(bytes(), record) && "what was packed here is whole");
    return record;
  }

 private:
  std::unique_ptr<Record> record_;
  Squeezed squeezed_;
};

/// What a Packed is, for records of which there are few.
template <class Record>
class Open {
 public:
  Open(Record&& record) : record_(std::move(record)) {}

  static constexpr bool is_packed() { return false; }
  static std::string bytes() { return {}; }
  const Record& record() const { return record_; }
  Record& open() { return record_; }
  Record unpacked() const { return record_; }

 private:
  Record record_;
};

}  // namespace vigie::room
