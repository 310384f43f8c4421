// The directory as JSON text. A large directory takes megabytes, and every page load asks for it,
// so each form is built once per directory.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>

#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {

Json role_names(Set<Role> roles);

enum class DirectoryForm : std::uint8_t {
  whole,
  screens,  ///< without agreements and shifts; of the people, only readers and duty heads
  without_credentials,  ///< whole, but RPPS numbers, privileges and qualifications are empty
};

class DirectoryJson {
 public:
  struct Text {
    std::string plain;
    std::string gzip;  ///< for the caller to fill in, on first use
  };

  explicit DirectoryJson(const SchemaJson& schema) : schema_(schema) {}
  /// The reference is valid until the next call.
  Text& text(const std::shared_ptr<const Directory>& directory, DirectoryForm form);

 private:
  const SchemaJson& schema_;
  std::shared_ptr<const Directory> source_;
  std::array<Text, 3> texts_;  ///< by form
};

}  // namespace vigie::board
