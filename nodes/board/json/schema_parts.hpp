// Collects the schema's structs and enums by reflection, for the JSON codec and for OpenAPI.
#pragma once

#include <capnp/schema.h>

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "messages/schema/vigie.capnp.h"

namespace vigie::board {

inline std::string_view view(kj::StringPtr text) { return {text.begin(), text.size()}; }

/// What the schema says that a field's numbers or bytes mean.
schema::Meaning meaning_of(capnp::StructSchema::Field field);
/// Without the file's: "ExamState".
std::string_view short_name(capnp::Schema schema);
/// Its enumerators as the replies have them, by number; empty: none, or unknown.
std::vector<std::string> words_of(capnp::EnumSchema schema);

/// Every struct and enum that something is made of, by id.
struct SchemaParts {
  std::map<std::uint64_t, capnp::StructSchema> structs;
  std::map<std::uint64_t, capnp::EnumSchema> enums;
  void add(capnp::StructSchema schema);
};

}  // namespace vigie::board
