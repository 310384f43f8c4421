// Replies to QueryKind::directory (messages/README.md, Queries). A client fetches a large directory
// in about a hundred parts, so each version is encoded once.
#pragma once

#include <cstdint>
#include <string>

#include "actors/core/views/queries.hpp"
#include "messages/types/directory.hpp"

namespace vigie::actors {

class DirectoryQuery {
 public:
  /// @param argument A byte offset, `unless=CONTENT` or `key=HEX`.
  /// @errors not_found: no directory yet, or no such key. bad_value: any other argument.
  Result<views::Json> reply(const Directory& directory, const std::string& argument);

 private:
  void encode(const Directory& directory);

  std::uint32_t version_ = 0;
  std::string bytes_;
  std::string content_;  ///< checksum of everything but the version and the keys
};

}  // namespace vigie::actors
