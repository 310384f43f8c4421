#include "nodes/board/json/api_description.hpp"

#include <algorithm>
#include <utility>

#include "messages/support/misspelling.hpp"
#include "messages/support/text.hpp"

namespace vigie::board {
namespace {

constexpr std::string_view path_prefix = "/api/v1/";
constexpr std::size_t name_bytes_shown = 64;
/// Each is compared with the spelling of every known field.
constexpr std::size_t unknown_fields_max = 4096;
constexpr std::size_t undescribed_body_bytes = 256 * 1024;

/// An empty object if `object` lacks the key.
const Json& member_of(const Json& object, std::string_view key) {
  static const Json none = Json::object();
  const auto at = object.find(key);
  return at == object.end() ? none : *at;
}

/// Follows a `$ref`, also one that `allOf` wraps to give it a description.
const Json& resolved(const Json& document, const Json& node) {
  if (const Json& parts = member_of(node, "allOf"); !parts.empty())
    return resolved(document, parts[0]);
  const Json& target = member_of(node, "$ref");
  if (!target.is_string()) return node;
  return resolved(document, document.at(Json::json_pointer(target.get<std::string>().substr(1))));
}

/// Names come from the client, and go back in a header.
std::string printable_name(std::string_view name) {
  std::string out(name.substr(0, name_bytes_shown));
  for (char& c : out) c = c > ' ' && c <= '~' && c != ',' ? c : '?';
  return out;
}

class RequestCheck {
 public:
  RequestCheck(const Json& document, const Json& operation, Language language)
      : document_(document),
        is_command_(operation.contains("x-roles")),
        is_french_(language == Language::french) {}

  void check_query(const Json& parameters, const std::map<std::string, std::string>& query) {
    for (const auto& entry : query) {
      if (warnings.size() >= ApiDescription::warnings_max) return;
      const bool is_known = std::ranges::any_of(parameters, [&](const Json& parameter) {
        const Json& one = resolved(document_, parameter);
        return one.at("in") == "query" && one.at("name") == entry.first;
      });
      if (is_known || entry.first.empty()) continue;
      warn("unknown_parameter", entry.first,
           is_french_ ? "paramètre inconnu, ignoré" : "unknown parameter, ignored");
    }
  }

  /// @param prefix "patient." within that object.
  Result<void> check_value(const Json& described, Json& value, const std::string& prefix) {
    if (!value.is_structured()) return {};
    const Json& schema = resolved(document_, described);
    if (value.is_object()) return check_fields(schema, value, prefix);
    if (!schema.contains("items")) return {};
    for (Json& item : value) {
      if (auto checked = check_value(schema["items"], item, prefix); !checked) return checked;
    }
    return {};
  }

  RequestWarnings warnings;

 private:
  Result<void> check_fields(const Json& schema, Json& object, const std::string& prefix) {
    if (!schema.contains("properties") || schema.contains("additionalProperties")) return {};
    const Json& fields = schema["properties"];
    Json known = Json::object();
    known.get_ref<Json::object_t&>().reserve(object.size());  // growing would copy the values
    for (auto at = object.begin(); at != object.end(); ++at) {
      // Commands also take the protocol's own spelling, such as calledBack.
      const std::string key = is_command_ ? with_underscores(at.key()) : at.key();
      if (fields.contains(key)) {
        if (auto checked = check_value(fields[key], *at, prefix + key + '.'); !checked)
          return checked;
        known[key] = std::move(*at);
      } else if (++unknown_fields_ > unknown_fields_max) {
        return bad_value(is_french_ ? "trop de champs inconnus" : "too many unknown fields");
      } else if (const std::string meant = field_meant(fields, key); !meant.empty()) {
        return misspelling(prefix + printable_name(at.key()), meant);
      } else {
        warn("unknown_field", prefix + at.key(),
             is_french_ ? "champ inconnu, ignoré" : "unknown field, ignored");
      }
    }
    object = std::move(known);
    return {};
  }

  /// Commands are stricter: ignoring `critical_result` would send a report without its alert.
  std::string field_meant(const Json& fields, const std::string& key) const {
    for (const auto& field : fields.items()) {
      if (support::is_misspelling(key, field.key())) return field.key();
      if (is_command_ && key.starts_with(field.key() + '_')) return field.key();
    }
    return {};
  }

  Error misspelling(const std::string& name, const std::string& meant) const {
    const std::string cause = is_french_ ? ": champ inconnu ; vouliez-vous écrire " + meant + " ?"
                                         : ": unknown field; did you mean " + meant + '?';
    return {Errc::bad_value, name + cause, {Why::none, {name}}};
  }

  void warn(const char* code, const std::string& name, const char* text) {
    if (warnings.size() >= ApiDescription::warnings_max) return;
    const std::string shown = printable_name(name);
    warnings.push_back({code, shown, shown + ": " + text});
  }

  const Json& document_;
  bool is_command_, is_french_;
  std::size_t unknown_fields_ = 0;
};

}  // namespace

std::optional<std::string> match_path(std::string_view pattern, std::string_view path) {
  constexpr std::string_view placeholder = "{name}";
  const std::size_t at = pattern.find(placeholder);
  if (at == std::string_view::npos) {
    return path == pattern ? std::optional(std::string()) : std::nullopt;
  }
  const std::string_view tail = pattern.substr(at + placeholder.size());
  const bool fits = path.size() > at + tail.size() && path.starts_with(pattern.substr(0, at)) &&
                    path.ends_with(tail);
  if (!fits) return std::nullopt;
  return std::string(path.substr(at, path.size() - at - tail.size()));
}

ApiDescription::ApiDescription(std::string_view document, std::string_view version)
    : document_(Json::parse(document)) {
  document_["info"]["version"] = version;
  text_ = dumped(document_);
}

bool ApiDescription::describes(std::string_view method, std::string_view pattern) const {
  return pattern == "commands/{name}" || operation(method, pattern);
}

const Json* ApiDescription::operation(std::string_view method, std::string_view path) const {
  const std::string key = support::lower_case(method);
  const Json* found = nullptr;
  std::size_t longest = 0;  // exams/{name}/report.pdf comes before exams/{name}
  const Json& paths = document_["paths"];
  for (auto at = paths.begin(); at != paths.end(); ++at) {
    const std::string_view pattern = std::string_view(at.key()).substr(path_prefix.size());
    if (pattern.size() <= longest || !match_path(pattern, path) || !at->contains(key)) continue;
    found = &at->at(key);
    longest = pattern.size();
  }
  return found;
}

Result<RequestWarnings> ApiDescription::check(const WebRequest& request, std::string_view path,
                                              Json& body) const {
  const Json* described = operation(request.method, path);
  if (!described) return RequestWarnings{};
  RequestCheck check(document_, *described, language_of(request));
  check.check_query(member_of(*described, "parameters"), request.query);
  if (request.method == "GET") return std::move(check.warnings);
  static const Json no_fields = {{"properties", Json::object()}};
  const Json& content = member_of(member_of(*described, "requestBody"), "content");
  const Json& schema =
      content.empty() ? no_fields : member_of(member_of(content, "application/json"), "schema");
  if (const auto checked = check.check_value(schema, body, {}); !checked) return checked.error();
  return std::move(check.warnings);
}

std::size_t ApiDescription::body_bytes_max(std::string_view method, std::string_view path) const {
  const Json* described = operation(method, path);
  return described ? described->at("x-body-bytes").get<std::size_t>() : undescribed_body_bytes;
}

bool ApiDescription::has_warnings_member(std::string_view method, std::string_view path) const {
  const Json* node = operation(method, path);
  if (!node) return false;
  for (const char* key : {"responses", "200", "content", "application/json", "schema"})
    node = &member_of(*node, key);
  return member_of(resolved(document_, *node), "properties").contains("request_warnings");
}

Reply with_warnings(Reply reply, RequestWarnings warnings, bool has_member) {
  if (warnings.empty()) return reply;
  return [reply = std::move(reply), warnings = std::move(warnings), has_member](WebAnswer answer) {
    std::string names;
    Json rows = Json::array();
    for (const RequestWarning& warning : warnings) {
      names += (names.empty() ? "" : ", ") + warning.name;
      rows.push_back({{"code", warning.code}, {"name", warning.name}, {"text", warning.text}});
    }
    answer.headers.emplace_back("X-Vigie-Ignored", std::move(names));
    if (has_member && answer.type == "application/json" && answer.body.starts_with('{')) {
      const char* separator = answer.body == "{}" ? "" : ",";
      answer.body.insert(1, "\"request_warnings\":" + dumped(rows) + separator);
    }
    reply(std::move(answer));
  };
}

}  // namespace vigie::board
