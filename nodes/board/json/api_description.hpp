// The OpenAPI document that nodes/board/api/generate.py builds, and the check of a request's
// parameter and field names against it. The routes check the values.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "nodes/board/json/refusal.hpp"

namespace vigie::board {

/// What stands for {name} if `path` fits `pattern`; empty for a pattern without one.
std::optional<std::string> match_path(std::string_view pattern, std::string_view path);

/// A part of a request that was ignored.
struct RequestWarning {
  std::string code;  ///< "unknown_field" or "unknown_parameter"
  std::string name;  ///< "patient.colour"
  std::string text;
};
using RequestWarnings = std::vector<RequestWarning>;

class ApiDescription {
 public:
  static constexpr std::size_t warnings_max = 20;

  ApiDescription(std::string_view document, std::string_view version);

  const std::string& text() const { return text_; }
  /// @param pattern A route's, below /api/v1/.
  bool describes(std::string_view method, std::string_view pattern) const;

  /// Removes the fields that the operation does not have from `body`, and lists them and the
  /// unknown query parameters. @param path Below /api/v1/.
  /// @errors bad_value: a field is a misspelling of a known one; its name is in `about`.
  Result<RequestWarnings> check(const WebRequest& request, std::string_view path, Json& body) const;
  /// False for a reply that is a map, such as the labels: a client would take the warnings for an
  /// entry.
  bool has_warnings_member(std::string_view method, std::string_view path) const;
  std::size_t body_bytes_max(std::string_view method, std::string_view path) const;

 private:
  /// Null: not described.
  const Json* operation(std::string_view method, std::string_view path) const;

  Json document_;
  std::string text_;
};

/// Adds the warnings to a reply: their names in the header X-Vigie-Ignored and, if `has_member` and
/// it is an uncompressed JSON object, the member `request_warnings`.
Reply with_warnings(Reply reply, RequestWarnings warnings, bool has_member = true);

}  // namespace vigie::board
