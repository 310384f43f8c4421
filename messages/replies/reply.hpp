// Converts the structs of this folder to and from JSON. README.md describes how they are declared.
// The function templates without a body here are instantiated by the generated sources.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace vigie::replies {

using Json = nlohmann::ordered_json;

/// Written as null if it has no value.
template <class T>
using Nullable = std::optional<T>;
/// Written as "" if it has no value.
template <class T>
using Blank = std::optional<T>;
/// An object whose keys keep their order.
template <class Key, class Value>
using Pairs = std::vector<std::pair<Key, Value>>;

using ExamNumber = std::string;     ///< @ref ExamNumber
using DirectoryName = std::string;  ///< @ref DirectoryName

/// How an object that was read differs from its struct, so that it can be written as it came.
class Extras {
 public:
  /// True if the object lacked this key of a member that is not optional.
  bool lacks(std::string_view key) const;
  /// For display: the name of an enum member as it was read, even if this release does not know it.
  template <class Enum>
  std::string name(std::string_view key, Enum member) const {
    return text_or(key, name_of(member));
  }
  /// Writes `key` although it was missing or withheld.
  void keep(const char* key);

  bool operator==(const Extras&) const = default;

 private:
  friend class ObjectReader;
  friend class ObjectWriter;
  friend Extras only_keys(std::initializer_list<const char*> keys);

  std::string text_or(std::string_view key, std::string_view known) const;

  /// Null if nothing differs. Otherwise the keys in their order: with null if a member has the
  /// value, else with an array that holds it.
  Json layout_;
};

template <class Reply>
Json to_json(const Reply& reply);

template <class Reply>
Json to_json(const std::vector<Reply>& list) {
  Json array = Json::array();
  for (const Reply& item : list) array.push_back(replies::to_json(item));
  return array;
}

/// One line of JSON. Bytes that are not UTF-8 become U+FFFD.
std::string json_text(const Json& json);

template <class Reply>
std::string json_text(const Reply& reply) {
  return json_text(replies::to_json(reply));
}

/// Never fails: a member that cannot be read keeps its initial value.
template <class Reply>
Reply read(const Json& json);

/// Returns nothing unless `text` is a JSON object.
template <class Reply>
std::optional<Reply> parse(const std::string& text) {
  const Json json = Json::parse(text, nullptr, false);
  if (!json.is_object()) return std::nullopt;
  return replies::read<Reply>(json);
}

enum class WithheldKeys : bool { emptied, omitted };

/// Resets every member that is not marked as tracked, also in nested structs.
template <class Reply>
void withhold(Reply& reply, WithheldKeys keys);

}  // namespace vigie::replies
