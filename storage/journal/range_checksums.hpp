// The CRC-32C of many parts of the same bytes, which are read once for all of them.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace vigie::storage {

class RangeChecksums {
 public:
  /// `bytes` must outlive it.
  explicit RangeChecksums(std::string_view bytes);

  /// What crc32c(bytes.substr(from, length), before) is, in about a microsecond however long the
  /// part. @pre It ends within the bytes.
  std::uint32_t of(std::size_t from, std::size_t length, std::uint32_t before) const;

 private:
  std::uint32_t up_to(std::size_t end) const;

  std::string_view bytes_;
  std::vector<std::uint32_t> marks_;  ///< the sums of all bytes before each stride
};

}  // namespace vigie::storage
