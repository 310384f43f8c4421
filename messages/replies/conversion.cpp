#include "messages/replies/conversion.hpp"

#include <algorithm>
#include <charconv>

#include "messages/support/timestamps.hpp"

namespace vigie::replies {
namespace {

Json::object_t& items_of(Json& object) { return object.get_ref<Json::object_t&>(); }

/// A growing ordered_json copies its values, and compares each new key with all the others. So
/// objects get their capacity first, and their items by emplace_back().
Json object_for(std::size_t size) {
  Json object = Json::object();
  items_of(object).reserve(size);
  return object;
}

template <class Integer>
bool read_digits(const Json& json, Integer& value) {
  if (!json.is_string()) return false;
  const auto& digits = json.get_ref<const std::string&>();
  const char* end = digits.data() + digits.size();
  Integer number = 0;
  const auto result = std::from_chars(digits.data(), end, number);
  if (result.ec != std::errc{} || result.ptr != end) return false;
  value = number;
  return true;
}

}  // namespace

std::string json_text(const Json& json) {
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

bool Extras::lacks(std::string_view key) const {
  return !layout_.is_null() && !layout_.contains(std::string(key));
}

void Extras::keep(const char* key) {
  if (lacks(key)) layout_[key] = nullptr;
}

std::string Extras::text_or(std::string_view key, std::string_view known) const {
  if (lacks(key)) return {};
  const auto item = layout_.find(std::string(key));
  const bool is_unknown = item != layout_.end() && item->is_array() && item->front().is_string();
  return is_unknown ? item->front().get<std::string>() : std::string(known);
}

Extras only_keys(std::initializer_list<const char*> keys) {
  Extras extras;
  extras.layout_ = object_for(keys.size() + 1);  // one for keep()
  for (const char* key : keys) items_of(extras.layout_).emplace_back(key, Json());
  return extras;
}

Json json_of(UtcTime value) { return support::iso_utc(value); }

Json json_of(const Epoch& value) {
  ObjectWriter out(2);
  out.always("origin", value.origin);
  out.always("index", value.index);
  return out.finish();
}

bool read_name(const std::string& name, std::string& value) {
  value = name;
  return true;
}

bool read_into(const Json& json, UtcTime& value) {
  if (!json.is_string()) return false;
  const auto time = support::parse_timestamp(json.get_ref<const std::string&>());
  if (time) value = *time;
  return time.has_value();
}

bool read_into(const Json& json, Epoch& value) {
  if (!json.is_object()) return false;
  ObjectReader in(json);
  in.always("origin", value.origin);
  in.always("index", value.index);
  return json.size() == 2;
}

bool read_into(const Json& json, std::string& value) {
  if (json.is_string()) value = json.get_ref<const std::string&>();
  return json.is_string();
}

bool read_into(const Json& json, bool& value) {
  if (json.is_boolean()) value = json.get<bool>();
  return json.is_boolean();
}

bool read_into(const Json& json, double& value) {
  if (json.is_number()) value = json.get<double>();
  return json.is_number();
}

bool read_into(const Json& json, Json& value) {
  value = json;
  return true;
}

bool read_decimal(const Json& json, std::uint64_t& value) { return read_digits(json, value); }
bool read_decimal(const Json& json, std::int64_t& value) { return read_digits(json, value); }

ObjectWriter::ObjectWriter(std::size_t members) : object_(object_for(members)) {}

void ObjectWriter::add(const char* key, Json&& value) {
  items_of(object_).emplace_back(key, std::move(value));
}

void ObjectWriter::add_unless_empty(const char* key, Json&& value) {
  if (value != Json(value.type())) add(key, std::move(value));
}

/// The keys of `layout`, then the other members that no longer have their `initial` value.
Json ObjectWriter::arranged(const Json& layout, const Json& initial) {
  ObjectWriter out(layout.size() + object_.size());
  for (const auto& [key, unread] : layout.get_ref<const Json::object_t&>()) {
    if (unread.is_array()) {
      out.add(key.c_str(), Json(unread.front()));
    } else if (const auto member = object_.find(key); member != object_.end()) {
      out.add(key.c_str(), std::move(*member));
    }
  }
  for (auto& [key, value] : items_of(object_)) {
    if (layout.contains(key)) continue;
    const auto unset = initial.find(key);
    if (unset == initial.end() || *unset != value) out.add(key.c_str(), std::move(value));
  }
  return out.finish();
}

ObjectReader::ObjectReader(const Json& object)
    : items_(object.get_ref<const Json::object_t&>()), is_read_(items_.size()) {}

/// Starts after the previous key, where a node of the same release puts this one.
const Json* ObjectReader::find(std::string_view key) {
  for (std::size_t skipped = 0; skipped < items_.size(); ++skipped) {
    const std::size_t at = (next_ + skipped) % items_.size();
    const auto& [name, value] = items_.data()[at];
    if (name != key) continue;
    if (at != next_) is_as_declared_ = false;
    next_ = at + 1;
    return &value;
  }
  return nullptr;
}

const Json* ObjectReader::require(std::string_view key) {
  const Json* value = find(key);
  if (!value) is_as_declared_ = false;
  return value;
}

void ObjectReader::finish(Extras& extras) const {
  if (is_as_declared_ && !std::ranges::contains(is_read_, false)) return;
  ObjectWriter layout(items_.size());
  std::size_t at = 0;
  for (const auto& [key, value] : items_) {
    layout.always(key.c_str(), is_read_[at++] ? Json() : Json::array({value}));
  }
  extras.layout_ = layout.finish();
}

}  // namespace vigie::replies
