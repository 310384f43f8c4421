// The directory with its keys, which the board's other copy lacks. The node checks the user's
// access for each request, and sends the directory only when its version has changed.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "nodes/board/routes/route.hpp"

namespace vigie::board {

class WholeDirectory {
 public:
  using Handler = std::function<void(const Call&, const std::shared_ptr<const Directory>&)>;

  /// Refuses the call if the directory cannot be had.
  void fetch(const Call& call, const Handler& then);

 private:
  void ask(const Call& call, const std::shared_ptr<client::DirectoryParts>& parts,
           const Handler& then);

  std::shared_ptr<const Directory> directory_ = std::make_shared<Directory>();
  std::string content_;
};

}  // namespace vigie::board
