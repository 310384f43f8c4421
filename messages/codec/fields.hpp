// Private to the codec: single fields, in both directions. What comes in is bounded here, by the
// limits that the schema states; what goes out is taken as it is.
#pragma once

#include <capnp/blob.h>
#include <capnp/list.h>
#include <capnp/schema.h>

#include <cstddef>
#include <cstdint>
#include <string>
#include <type_traits>
#include <vector>

#include "messages/codec/frame_view.hpp"
#include "messages/types/base/ids.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/node/entry.hpp"

namespace vigie::codec {

// Bounds of the schema that only the codec knows.
inline constexpr std::size_t details_bytes = 1024;       ///< texts for people, procedure codes
inline constexpr std::size_t messages_per_frame = 4096;  ///< of a batch, of any kind
inline constexpr std::size_t events_per_message = 4096;
inline constexpr std::size_t entries_per_append = 65'536;
inline constexpr std::size_t sites_count = 64;
inline constexpr std::size_t agreements_count = 1024;
inline constexpr std::size_t directory_items_count = 8192;
/// People and keys. Well above the stated limits, so that a room's directory always decodes.
inline constexpr std::size_t directory_people_count = 65'536;
inline constexpr std::size_t areas_count = 1024;
inline constexpr std::size_t recipients_count = 16;
inline constexpr std::size_t recourses_count = 16;
inline constexpr std::size_t posts_count = 1024;
inline constexpr std::size_t privileges_count = 16;  ///< of a person, and qualifications
/// In milliseconds: a million years. The sum of eight such times still loads from a snapshot.
inline constexpr std::int64_t client_time_max = std::int64_t{1} << 55;

// Out.

inline capnp::Text::Reader text(const std::string& s) { return {s.c_str(), s.size()}; }
inline capnp::Data::Reader data(const std::string& s) {
  return {reinterpret_cast<const capnp::byte*>(s.data()), s.size()};
}
inline capnp::Data::Reader data(const PublicKey& key) { return {key.data(), key.size()}; }
inline capnp::Data::Reader data(const Payload& payload) { return data(payload.bytes()); }
template <class Items>
unsigned count(const Items& items) {
  return static_cast<unsigned>(items.size());
}
template <class T>
auto number_for(T value) {
  if constexpr (std::is_enum_v<T>) {
    return static_cast<std::underlying_type_t<T>>(value);
  } else if constexpr (std::is_integral_v<T>) {
    return value;
  } else {
    const auto [number] = value;
    return number;
  }
}
template <class List, class T>
void write_values(List to, const std::vector<T>& from) {
  for (unsigned i = 0; i < to.size(); ++i) to.set(i, number_for(from[i]));
}
void write_texts(capnp::List<capnp::Text>::Builder to, const std::vector<std::string>& from);
void write_data_list(capnp::List<capnp::Data>::Builder to, const std::vector<std::string>& from);

// In.

/// For a refusal: {"site.", "NodeKey"} is reported as "site.nodeKey".
struct Field {
  const char* prefix;
  const char* accessor;
};
/// @throws Refused
[[noreturn]] void refuse_field(Errc code, Field field);

/// While one exists, its thread refuses times beyond client_time_max. Only a client's command is
/// read so: a log entry must decode as it did in the release that wrote it.
class BoundedTimes {
 public:
  BoundedTimes() { is_active_ = true; }
  ~BoundedTimes() { is_active_ = false; }
  BoundedTimes(const BoundedTimes&) = delete;
  BoundedTimes& operator=(const BoundedTimes&) = delete;

  /// @throws Refused bad_value.
  static void check(std::int64_t time, Field field) {
    const bool is_beyond = time < -client_time_max || time > client_time_max;
    if (is_beyond && is_active_) refuse_field(Errc::bad_value, field);
  }

 private:
  static inline thread_local bool is_active_ = false;
};

/// Every Int64 of a command is a timestamp or a duration. @throws Refused as BoundedTimes.
template <class T, class Number>
T take_value(Number number, Field field) {
  if constexpr (std::is_same_v<Number, std::int64_t>) BoundedTimes::check(number, field);
  return T{number};
}

/// @throws Refused too_large beyond `max` bytes, bad_value when it is not UTF-8.
std::string take_text(capnp::Text::Reader from, std::size_t max, Field field);
/// @throws Refused too_large beyond `max` bytes.
std::string take_data(capnp::Data::Reader from, std::size_t max, Field field);
/// @throws Refused bad_value unless it has 32 bytes.
PublicKey take_key(capnp::Data::Reader from, Field field);

/// An enumeration has the same numbers in the schema as in messages/types.
template <class SchemaEnum>
bool is_known(SchemaEnum value) {
  static const unsigned known = capnp::Schema::from<SchemaEnum>().getEnumerants().size();
  return static_cast<unsigned>(value) < known;
}
template <class SchemaEnum>
SchemaEnum known_or_first(SchemaEnum value) {
  return is_known(value) ? value : SchemaEnum{};
}

/// @return `size`. @throws Refused too_large beyond `max`.
inline unsigned bounded(unsigned size, std::size_t max, Field field) {
  if (size > max) refuse_field(Errc::too_large, field);
  return size;
}
template <class List, class T>
void read_values(List from, std::size_t items, Field field, std::vector<T>& to) {
  to.reserve(bounded(from.size(), items, field));
  for (auto item : from) to.push_back(take_value<T>(item, field));
}
void read_texts(capnp::List<capnp::Text>::Reader from, std::size_t items, std::size_t bytes,
                Field field, std::vector<std::string>& to);
void read_data_list(capnp::List<capnp::Data>::Reader from, std::size_t items, std::size_t bytes,
                    Field field, const char* item_name, std::vector<std::string>& to);

}  // namespace vigie::codec
