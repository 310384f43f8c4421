// Commands, events and the directory as JSON, by the schema alone: a new one is there at once.
//
// Keys are those of the schema with underscores (`placer_order`), enumerators as `vigie --json`
// prints them, 64-bit numbers texts. What a number means ($means in the schema) is written for
// people: exams by their speakable number, people and places by name, moments as ISO-8601. Takes
// the same back; a number does for a name, too.
#pragma once

#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/command.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/event.hpp"

namespace vigie::board {

using Json = nlohmann::ordered_json;

/// "placer_order" of "placerOrder".
std::string with_underscores(std::string_view name);

/// Gives each item of an exam's `timeline` and `notes` the key `said`, as events have it.
void add_french_labels(Json& detail);

class SchemaJson {
 public:
  SchemaJson();
  ~SchemaJson();
  SchemaJson(const SchemaJson&) = delete;
  SchemaJson& operator=(const SchemaJson&) = delete;

  /// Names are of this one. Null: numbers alone.
  void know(std::shared_ptr<const Directory> directory);

  /// @param name As in messages/README.md: "accept_offer". @param fields An object.
  /// @errors unknown_command; bad_value, too_large: which field.
  Result<Command> command(std::string_view name, const Json& fields) const;
  /// In order. What is sealed is an object: `sealed_json()`.
  Json events(const std::vector<Event>& events) const;
  /// Without its keys and calendars.
  Json directory(const Directory& directory) const;

 private:
  struct Codec;
  std::unique_ptr<Codec> codec_;
};

}  // namespace vigie::board
