// What the generated sources call: json_of() and read_into() for each type that a member can have.
// They add an overload of both for each struct. read_into() returns false if the value that it
// leaves does not represent all of the JSON.
#pragma once

#include <array>
#include <concepts>
#include <cstdint>
#include <map>
#include <type_traits>
#include <utility>

#include "messages/replies/reply.hpp"
#include "messages/types/base/ids.hpp"
#include "messages/types/base/time.hpp"
#include "messages/types/exam.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::replies {

template <class T>
concept Enumeration = std::is_enum_v<T>;

/// The highest value that name_of() accepts. Most return "?" beyond their last enumerator.
template <Enumeration T>
inline constexpr int named_max = UINT8_MAX;
template <>
inline constexpr int named_max<LocalState> = static_cast<int>(LocalState::returning);

static_assert(urgency_count == 4, "older clients read a new urgency as p2: see README.md");

template <Enumeration T>
bool read_name(const std::string& name, T& value) {
  if (name == "?") return false;
  for (int number = 0; number <= named_max<T>; ++number) {
    if (name_of(static_cast<T>(number)) != name) continue;
    value = static_cast<T>(number);
    return true;
  }
  if constexpr (requires { T::unrecognised; }) value = T::unrecognised;
  return false;
}
bool read_name(const std::string& name, std::string& value);

Json json_of(UtcTime value);
Json json_of(const Epoch& value);
bool read_into(const Json& json, UtcTime& value);
bool read_into(const Json& json, Epoch& value);
bool read_into(const Json& json, std::string& value);
bool read_into(const Json& json, bool& value);
bool read_into(const Json& json, double& value);
bool read_into(const Json& json, Json& value);
bool read_decimal(const Json& json, std::uint64_t& value);
bool read_decimal(const Json& json, std::int64_t& value);

template <class T>
concept Optional = requires(T value) { value.has_value(); };
template <class T>
concept Keyed = requires(T value) { value.begin()->second; };

template <class T>
Json json_of(const T& value) {
  if constexpr (std::is_arithmetic_v<T> || std::same_as<T, std::string> || std::same_as<T, Json>) {
    return value;
  } else if constexpr (Enumeration<T>) {
    return name_of(value);
  } else if constexpr (Optional<T>) {
    return value ? json_of(*value) : Json();
  } else if constexpr (Keyed<T>) {
    Json object = Json::object();
    for (const auto& [key, item] : value) {
      object[json_of(key).template get<std::string>()] = json_of(item);
    }
    return object;
  } else if constexpr (requires { value.begin(); }) {
    Json array = Json::array();
    for (const auto& item : value) array.push_back(json_of(item));
    return array;
  } else {
    return value.value;
  }
}

template <class T>
bool read_into(const Json& json, T& value);

template <std::integral T>
bool read_integer(const Json& json, T& value) {
  if (!json.is_number_integer()) return false;
  const bool fits = json.is_number_unsigned() ? std::in_range<T>(json.get<std::uint64_t>())
                                              : std::in_range<T>(json.get<std::int64_t>());
  if (fits) value = static_cast<T>(json.get<std::uint64_t>());
  return fits;
}

/// An enum without `unrecognised` stays unset for an unknown name.
template <class T>
bool read_present(const Json& json, std::optional<T>& value) {
  if (read_into(json, value.emplace())) return true;
  constexpr bool has_unrecognised = requires { T::unrecognised; };
  if (Enumeration<T> ? !has_unrecognised : !json.is_structured()) value.reset();
  return false;
}

/// Skips the keys that are unknown names.
template <Keyed T>
bool read_keyed(const Json& json, T& items) {
  if (!json.is_object()) return false;
  bool is_whole = true;
  for (const auto& [name, item] : json.get_ref<const Json::object_t&>()) {
    std::remove_const_t<typename T::value_type::first_type> key{};
    if (!read_name(name, key)) {
      is_whole = false;
    } else if constexpr (requires { typename T::mapped_type; }) {
      is_whole &= read_into(item, items[key]);
    } else {
      items.emplace_back().first = key;
      is_whole &= read_into(item, items.back().second);
    }
  }
  return is_whole;
}

template <class T>
bool read_list(const Json& json, T& items) {
  if (!json.is_array()) return false;
  if constexpr (requires { items.clear(); }) T(json.size()).swap(items);
  bool is_whole = items.size() == json.size();
  for (std::size_t i = 0; i < items.size() && i < json.size(); ++i) {
    is_whole &= read_into(json[i], items[i]);
  }
  return is_whole;
}

template <class T>
bool read_into(const Json& json, T& value) {
  if constexpr (std::integral<T>) {
    return read_integer(json, value);
  } else if constexpr (Enumeration<T>) {
    return json.is_string() && read_name(json.get_ref<const std::string&>(), value);
  } else if constexpr (Optional<T>) {
    return json.is_null() || read_present(json, value);
  } else if constexpr (Keyed<T>) {
    return read_keyed(json, value);
  } else if constexpr (requires { value.begin(); }) {
    return read_list(json, value);
  } else {
    return read_integer(json, value.value);
  }
}

/// Has one function for each way in which a member is written, as ObjectReader has.
class ObjectWriter {
 public:
  explicit ObjectWriter(std::size_t members);

  void always(const char* key, const auto& value) { add(key, json_of(value)); }
  void optional(const char* key, const auto& value) {
    if (value) always(key, *value);
  }
  void sparse(const char* key, const auto& value) { add_unless_empty(key, json_of(value)); }
  void blank(const char* key, const auto& value) { add(key, value ? json_of(*value) : Json("")); }
  void decimal(const char* key, const auto& id) { add(key, std::to_string(id.value)); }
  void decimal(const char* key, const Blank<FedTime>& at) { at ? decimal(key, *at) : add(key, ""); }

  Json finish() { return std::move(object_); }
  template <class Reply>
  Json finish(const Reply& reply) {
    if (reply.extras.layout_.is_null()) return finish();
    static const Json initial = json_of(Reply());
    return arranged(reply.extras.layout_, initial);
  }

 private:
  void add(const char* key, Json&& value);
  void add_unless_empty(const char* key, Json&& value);
  Json arranged(const Json& layout, const Json& initial);

  Json object_;
};

class ObjectReader {
 public:
  explicit ObjectReader(const Json& object);

  void always(const char* key, auto& value) {
    if (const Json* json = require(key)) note(read_into(*json, value));
  }
  void optional(const char* key, auto& value) {
    if (const Json* json = find(key)) note(read_present(*json, value));
  }
  void sparse(const char* key, auto& value) {
    if (const Json* json = find(key)) note(read_into(*json, value));
  }
  void blank(const char* key, auto& value) {
    if (const Json* json = require(key)) note(*json == "" || read_present(*json, value));
  }
  void decimal(const char* key, auto& id) {
    if (const Json* json = require(key)) note(read_decimal(*json, id.value));
  }
  void decimal(const char* key, Blank<FedTime>& at) {
    if (const Json* json = require(key))
      note(*json == "" || read_decimal(*json, at.emplace().value));
  }

  void finish(Extras& extras) const;

 private:
  const Json* find(std::string_view key);
  const Json* require(std::string_view key);
  void note(bool is_read) { is_read_[next_ - 1] = is_read; }

  const Json::object_t& items_;
  std::vector<bool> is_read_;
  std::size_t next_ = 0;  ///< after the item that was found last
  bool is_as_declared_ = true;
};

/// With these extras, any other member is written only if it is set.
Extras only_keys(std::initializer_list<const char*> keys);

}  // namespace vigie::replies
