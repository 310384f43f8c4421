// Converts commands, events and the directory to and from JSON, driven by the protocol's schema, so
// a new field needs no code here.
//
// Keys are in snake_case, enumerators are spelled as in `vigie --json`, and 64-bit numbers are
// strings. Fields annotated with $means become exam numbers, names or ISO-8601 timestamps. On input
// a number may replace a name.
#pragma once

#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/directory.hpp"
#include "messages/types/protocol/command.hpp"
#include "messages/types/protocol/event.hpp"
#include "messages/types/protocol/reader_state.hpp"

namespace vigie::board {

using Json = nlohmann::ordered_json;

/// "placer_order" of "placerOrder".
std::string with_underscores(std::string_view name);

class SchemaJson {
 public:
  SchemaJson();
  ~SchemaJson();
  SchemaJson(const SchemaJson&) = delete;
  SchemaJson& operator=(const SchemaJson&) = delete;

  /// Names are of this one. Null: numbers alone.
  void know(std::shared_ptr<const Directory> directory);

  const Directory& known_directory() const;

  /// @param name As in messages/README.md: "accept_offer". @param fields An object.
  /// @errors unknown_command; bad_value, too_large: which field.
  Result<Command> command(std::string_view name, const Json& fields) const;
  /// In order. What is sealed is an object: `payload_json()`.
  Json events(const std::vector<Event>& events) const;
  Json reader(const ReaderState& state) const;
  /// Without its keys and calendars.
  Json directory(const Directory& directory) const;

 private:
  struct Codec;
  std::unique_ptr<Codec> codec_;
};

}  // namespace vigie::board
