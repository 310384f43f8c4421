#include "messages/codec/fields.hpp"

#include <algorithm>

#include "messages/types/base/utf8.hpp"

namespace vigie::codec {

void write_texts(capnp::List<capnp::Text>::Builder to, const std::vector<std::string>& from) {
  for (unsigned i = 0; i < to.size(); ++i) to.set(i, text(from[i]));
}

void write_data_list(capnp::List<capnp::Data>::Builder to, const std::vector<std::string>& from) {
  for (unsigned i = 0; i < to.size(); ++i) to.set(i, data(from[i]));
}

void refuse_field(Errc code, Field field) {
  std::string name = field.accessor;
  name.front() = static_cast<char>(name.front() - 'A' + 'a');
  throw Refused{code, field.prefix + name};
}

std::string take_text(capnp::Text::Reader from, std::size_t max, Field field) {
  if (from.size() > max) refuse_field(Errc::too_large, field);
  if (!is_utf8({from.begin(), from.size()})) refuse_field(Errc::bad_value, field);
  return {from.begin(), from.size()};
}

std::string take_data(capnp::Data::Reader from, std::size_t max, Field field) {
  if (from.size() > max) refuse_field(Errc::too_large, field);
  return {reinterpret_cast<const char*>(from.begin()), from.size()};
}

PublicKey take_key(capnp::Data::Reader from, Field field) {
  PublicKey key{};
  if (from.size() != key.size()) refuse_field(Errc::bad_value, field);
  std::copy(from.begin(), from.end(), key.begin());
  return key;
}

void read_texts(capnp::List<capnp::Text>::Reader from, std::size_t items, std::size_t bytes,
                Field field, std::vector<std::string>& to) {
  to.reserve(bounded(from.size(), items, field));
  for (auto item : from) to.push_back(take_text(item, bytes, field));
}

void read_data_list(capnp::List<capnp::Data>::Reader from, std::size_t items, std::size_t bytes,
                    Field field, const char* item_name, std::vector<std::string>& to) {
  to.reserve(bounded(from.size(), items, field));
  for (auto item : from) to.push_back(take_data(item, bytes, {field.prefix, item_name}));
}

}  // namespace vigie::codec
