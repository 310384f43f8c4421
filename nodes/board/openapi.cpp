#include "nodes/board/openapi.hpp"

#include <capnp/schema.capnp.h>
#include <capnp/serialize.h>

#include <cstring>
#include <map>
#include <string>

#include "messages/types/command.hpp"
#include "nodes/board/json/schema_parts.hpp"
#include "nodes/board/login_routes.hpp"
#include "nodes/board/pages.hpp"
#include "ops/telemetry/version.hpp"

namespace vigie::board {
namespace {

/// The schema's comments, which a program's own copy of it does not have.
class Comments {
 public:
  Comments() {
    const std::string_view bytes = page("/vigie.schema")->body;
    schema_ = kj::heapArray<capnp::word>(bytes.size() / sizeof(capnp::word));
    std::memcpy(schema_.begin(), bytes.data(), schema_.size() * sizeof(capnp::word));
    message_.emplace(schema_);
    for (const auto one :
         message_->getRoot<capnp::schema::CodeGeneratorRequest>().getSourceInfo()) {
      all_.emplace(one.getId(), one);
    }
  }
  std::string of(capnp::Schema schema) const {
    const auto at = all_.find(schema.getProto().getId());
    return at == all_.end() ? std::string() : line(at->second.getDocComment());
  }
  std::string of(capnp::Schema schema, unsigned member) const {
    const auto at = all_.find(schema.getProto().getId());
    const bool is_there = at != all_.end() && member < at->second.getMembers().size();
    return is_there ? line(at->second.getMembers()[member].getDocComment()) : std::string();
  }

 private:
  static std::string line(kj::StringPtr comment) {
    std::string out(view(comment));
    while (!out.empty() && out.back() == '\n') out.pop_back();
    for (char& c : out) c = c == '\n' ? ' ' : c;
    return out;
  }
  kj::Array<capnp::word> schema_;
  std::optional<capnp::FlatArrayMessageReader> message_;
  std::map<std::uint64_t, capnp::schema::Node::SourceInfo::Reader> all_;
};

Json reference_to(capnp::Schema schema) {
  return {{"$ref", "#/components/schemas/" + std::string(short_name(schema))}};
}

Json type_of(capnp::Type type, schema::Meaning meaning) {
  switch (meaning) {
    case schema::Meaning::EXAM:
      if (type.isList())
        return {{"type", "array"}, {"items", type_of(capnp::schema::Type::UINT64, meaning)}};
      return {{"type", "string"}, {"example", "LYS-7K2Q"}};
    case schema::Meaning::MOMENT:
      return {{"type", "string"}, {"format", "date-time"}};
    case schema::Meaning::PERSON:
    case schema::Meaning::SITE:
    case schema::Meaning::ESTABLISHMENT:
      return {{"type", "string"}, {"description", "Name in the directory, or number."}};
    default:
      break;
  }
  if (type.isBool()) return {{"type", "boolean"}};
  if (type.isText() || type.isData()) return {{"type", "string"}};
  if (type.isEnum()) return reference_to(type.asEnum());
  if (type.isStruct()) return reference_to(type.asStruct());
  if (type.isList()) {
    return {{"type", "array"}, {"items", type_of(type.asList().getElementType(), meaning)}};
  }
  if (type.isUInt64() || type.isInt64()) return {{"type", "string"}, {"format", "int64"}};
  return {{"type", "integer"}};
}

Json described(capnp::StructSchema schema, const Comments& comments) {
  Json properties = Json::object();
  unsigned number = 0;
  for (const auto field : schema.getFields()) {
    const std::string comment = comments.of(schema, number++);
    Json one = type_of(field.getType(), meaning_of(field));
    if (!comment.empty() && one.contains("$ref")) one = {{"allOf", Json::array({one})}};
    if (!comment.empty()) one["description"] = comment;
    properties[with_underscores(view(field.getProto().getName()))] = std::move(one);
  }
  Json out = {{"type", "object"}};
  if (const std::string comment = comments.of(schema); !comment.empty()) {
    out["description"] = comment;
  }
  out["properties"] = std::move(properties);
  return out;
}

std::string roles_of(const CommandInfo& info) {
  std::string all;
  for (int i = 1; i < role_count; ++i) {
    const auto role = static_cast<Role>(i);
    if (info.is_for(role)) all += (all.empty() ? "" : ", ") + std::string(name_of(role));
  }
  return all;
}

Json answer_of(const char* text) { return {{"200", {{"description", text}}}}; }

Json query_parameter(std::string_view name) {
  static const std::map<std::string_view, const char*> meanings = {
      {"as", "Your `person` from `me`: refused if the cookie is another's. Or X-Vigie-Person."},
      {"from", "The cursor to resume after."},
      {"kind", "The kind of draft; default: report. In a list, `all` selects every kind."},
      {"of", "What to select."},
      {"page", "From 1."},
      {"reason", "Why you open an exam that is not yours; at most 200 bytes. It is recorded."},
      {"revision", "The revision that you last saw, 0 for none: 409 if another is stored."},
      {"role", "Which of your roles to act in."},
      {"size", "Rows per page."},
      {"sort", "A key of the rows; -KEY for descending order."}};
  return {{"name", name},
          {"in", "query"},
          {"description", meanings.at(name)},
          {"schema", {{"type", "string"}}}};
}

Json parameters_of(const DescribedRoute& route) {
  Json all = Json::array();
  if (route.path.find("{name}") != std::string_view::npos) {
    all.push_back(
        {{"name", "name"}, {"in", "path"}, {"required", true}, {"schema", {{"type", "string"}}}});
  }
  for (const std::string_view name : route.parameters) all.push_back(query_parameter(name));
  if (!ignores_login(route.path)) all.push_back(query_parameter("as"));
  return all;
}

/// An exam may be named where the command is about nothing else.
Json body_of(capnp::StructSchema::Field field) {
  const bool is_exam_alone =
      !field.getType().isStruct() || short_name(field.getType().asStruct()) == "ExamRef";
  const Json alone = {{"type", "object"},
                      {"properties", {{"exam", {{"type", "string"}, {"example", "LYS-7K2Q"}}}}}};
  const Json schema = is_exam_alone ? alone : reference_to(field.getType().asStruct());
  return {{"content", {{"application/json", {{"schema", schema}}}}}};
}

}  // namespace

Json reference(const std::vector<DescribedRoute>& routes) {
  const Comments comments;
  Json paths = Json::object();
  for (const DescribedRoute& route : routes) {
    const std::string path = "/api/v1/" + std::string(route.path);
    std::string method = with_underscores(route.method).substr(0, 1);
    for (const char c : route.method.substr(1)) method += static_cast<char>(c + ('a' - 'A'));
    paths[path][method] = {{"summary", route.does},
                           {"parameters", parameters_of(route)},
                           {"responses", answer_of("JSON")}};
  }
  SchemaParts parts;
  const auto commands = capnp::Schema::from<schema::Command>();
  parts.add(commands);
  parts.add(capnp::Schema::from<schema::Event>());
  for (const auto field : commands.getUnionFields()) {
    const auto number = field.getProto().getDiscriminantValue();
    if (number == 0 || number >= std::variant_size_v<Command>) continue;
    const CommandInfo& info = command_info(number);
    if (info.roles == Set<Role>::of(Role::node).bits) continue;
    paths["/api/v1/commands/" + std::string(info.name)]["post"] = {
        {"summary", info.does},
        {"description", "By: " + roles_of(info)},
        {"parameters", parameters_of({"POST", "commands", {}, {"role"}})},
        {"requestBody", body_of(field)},
        {"responses", answer_of("Success. A refusal has `code` and `text`.")}};
  }
  Json schemas = Json::object();
  for (const auto& [id, one] : parts.structs) {
    schemas[std::string(short_name(one))] = described(one, comments);
  }
  for (const auto& [id, one] : parts.enums) {
    schemas[std::string(short_name(one))] = {{"type", "string"}, {"enum", words_of(one)}};
  }
  return {{"openapi", "3.0.3"},
          {"info", {{"title", "Vigie"}, {"version", telemetry::version()}}},
          {"paths", std::move(paths)},
          {"components", {{"schemas", std::move(schemas)}}}};
}

}  // namespace vigie::board
