// Replies to QueryKind::directory (messages/README.md, Queries). A client fetches a large directory
// in about a hundred parts, so each version is encoded once.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "messages/replies/directory.hpp"
#include "messages/types/directory.hpp"

namespace vigie::actors {

class DirectoryQuery {
 public:
  /// @param argument A byte offset, `unless=CONTENT` or `key=HEX`.
  /// @errors not_found: no directory yet, or no such key. bad_value: any other argument.
  Result<replies::DirectoryPart> reply(const Directory& directory, const std::string& argument);
  /// A copy that the query thread may read. Cost: one copy for each version.
  std::shared_ptr<const Directory> shared_copy(const Directory& directory);

 private:
  void encode(const Directory& directory);

  std::uint32_t version_ = 0;
  std::string bytes_;
  std::string content_;  ///< checksum of everything but the version and the keys
  std::shared_ptr<const Directory> copy_;
};

}  // namespace vigie::actors
