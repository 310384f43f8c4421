#include "nodes/board/json/schema_parts.hpp"

#include "messages/support/text.hpp"
#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {
namespace {

constexpr std::uint64_t means = 0xe2b7c41d09f5a863;  // the schema's annotation

}  // namespace

schema::Meaning meaning_of(capnp::StructSchema::Field field) {
  for (const auto annotation : field.getProto().getAnnotations()) {
    if (annotation.getId() == means) return schema::Meaning(annotation.getValue().getEnum());
  }
  return schema::Meaning::NONE;
}

std::string_view short_name(capnp::Schema schema) {
  const std::string_view whole = view(schema.getProto().getDisplayName());
  return whole.substr(whole.find(':') + 1);
}

std::vector<std::string> words_of(capnp::EnumSchema schema) {
  const std::string_view name = short_name(schema);
  std::vector<std::string> words;
  for (const auto item : schema.getEnumerants()) {
    const std::string_view word = view(item.getProto().getName());
    const bool is_nothing = words.empty() && (word == "none" || word == "unknown");
    if (is_nothing) {
      words.emplace_back();
    } else if (name == "EventKind") {
      words.push_back(support::upper_case(word.substr(0, 1)) + std::string(word.substr(1)));
    } else {
      const bool is_large = name == "ExamState" || name == "Modality";
      words.push_back(is_large ? support::upper_case(with_underscores(word))
                               : with_underscores(word));
    }
  }
  return words;
}

void SchemaParts::add(capnp::StructSchema schema) {
  if (!structs.emplace(schema.getProto().getId(), schema).second) return;
  for (const auto field : schema.getFields()) {
    capnp::Type type = field.getType();
    while (type.isList()) type = type.asList().getElementType();
    if (type.isStruct()) add(type.asStruct());
    if (type.isEnum()) enums.emplace(type.asEnum().getProto().getId(), type.asEnum());
  }
}

}  // namespace vigie::board
