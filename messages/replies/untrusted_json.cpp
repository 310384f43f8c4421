#include "messages/replies/untrusted_json.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace vigie::replies {
namespace {

/// Receives the events of Json::sax_parse(). An object is built at its end, when its size is known.
struct BoundedBuilder {
  struct Container {
    Json::array_t values;
    std::vector<std::string> keys;
  };

  bool null() { return add(nullptr); }
  bool boolean(bool value) { return add(value); }
  bool number_integer(Json::number_integer_t value) { return add(value); }
  bool number_unsigned(Json::number_unsigned_t value) { return add(value); }
  bool number_float(Json::number_float_t value, const std::string&) { return add(value); }
  bool string(const std::string& value) { return add(value); }
  bool binary(const Json::binary_t&) { return false; }
  bool parse_error(std::size_t, const std::string&, const Json::exception&) { return false; }
  bool start_object(std::size_t size) { return start_array(size); }
  bool end_array() { return close(std::move(open.back().values)); }

  bool start_array(std::size_t) {
    open.emplace_back();
    return open.size() - 1 <= depth_max;
  }

  bool key(const std::string& name) {
    open.back().keys.push_back(name);
    return open.back().keys.size() <= keys_max;
  }

  bool end_object() {
    auto& [values, keys] = open.back();
    Json object = Json::object();
    auto& members = object.get_ref<Json::object_t&>();
    members.reserve(keys.size());
    std::map<std::string_view, Json*> by_key;
    for (std::size_t i = 0; i < keys.size(); ++i) {
      Json*& member = by_key[keys[i]];
      if (!member) member = &members.emplace_back(keys[i], nullptr).second;
      *member = std::move(values[i]);
    }
    return close(std::move(object));
  }

  bool close(Json container) {
    open.pop_back();
    return add(std::move(container));
  }

  bool add(Json value) {
    open.back().values.push_back(std::move(value));
    return values_left-- > 0;
  }

  std::size_t keys_max, depth_max, values_left;
  std::vector<Container> open = {Container{}};  ///< the first receives the result
};

}  // namespace

Json parse_untrusted(std::string_view text, std::size_t keys_max, std::size_t depth_max) {
  // This bounds the memory. DICOM JSON has about ten bytes per value.
  const std::size_t values_max = std::max<std::size_t>(1'000'000, text.size() / 8);
  BoundedBuilder builder{keys_max, depth_max, values_max};
  if (!Json::sax_parse(text, &builder)) return Json(Json::value_t::discarded);
  return std::move(builder.open.front().values.front());
}

}  // namespace vigie::replies
