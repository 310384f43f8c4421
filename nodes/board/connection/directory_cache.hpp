// The board's copy of the federation's directory. A refresh downloads it only if it has changed.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "messages/types/directory.hpp"
#include "nodes/board/connection/user_connection.hpp"
#include "nodes/board/json/schema_json.hpp"
#include "nodes/client/directory_parts.hpp"

namespace vigie::board {

/// Passes a reply to QueryKind::directory to `parts`. @errors The node's, or those of `parts`.
Result<void> take_directory_part(client::DirectoryParts& parts, const QueryReply& reply);

class DirectoryCache {
 public:
  explicit DirectoryCache(SchemaJson& words) : schema_(words) {}

  /// Never null; empty before the first fetch().
  const std::shared_ptr<const Directory>& directory() const { return directory_; }
  /// Of nobody that it knows: none.
  Set<Role> roles_of(PersonId id) const {
    const Person* person = directory_->person(id);
    return person ? person->roles : Set<Role>{};
  }
  /// As somebody's connection tells it now; `then` is called in any case, once.
  void fetch(UserConnection& connection, std::function<void()> then);
  /// When it was fetched last. 0: never.
  BootTime fetched() const { return fetched_; }

 private:
  void ask(UserConnection& connection);
  void keep(Directory directory);
  void end();

  SchemaJson& schema_;
  std::shared_ptr<const Directory> directory_ = std::make_shared<Directory>();
  std::string content_;  ///< DirectoryParts::content() of directory_
  BootTime fetched_;
  std::shared_ptr<client::DirectoryParts> parts_;  ///< while it is being fetched
  std::vector<std::function<void()>> waiting_;
};

}  // namespace vigie::board
