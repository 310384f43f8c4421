#include "nodes/vigie/query/audit_output.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "messages/support/text.hpp"
#include "nodes/audit/record.hpp"
#include "nodes/vigie/common/look.hpp"

namespace vigie::cli {
namespace {

/// A spreadsheet runs a cell that begins like a formula; an apostrophe makes it text.
std::string audit_csv_cell(const std::string& text) {
  const std::size_t first = text.find_first_not_of(" \t\n");
  const bool is_formula =
      first != std::string::npos && std::string_view("=+-@").find(text[first]) != std::string::npos;
  std::string cell = is_formula ? "\"'" : "\"";
  for (const char c : text) cell.append(c == '"' ? 2 : 1, c);
  return cell + '"';
}

struct FhirEvent {
  const char* code;  ///< of DICOM's audit event ids
  const char* display;
  const char* action;
};

FhirEvent fhir_event(const audit::Line& line) {
  if (line.kind == "login" || line.kind == "attach") return {"110114", "User Authentication", "E"};
  if (line.kind == "audit") return {"110101", "Audit Log Used", "R"};
  const bool is_export = line.what.ends_with("_export") || line.what.ends_with("_download");
  if (is_export || line.kind == "delivery") return {"110106", "Export", "R"};
  if (line.kind == "read") return {"110110", "Patient Record", "R"};
  if (line.kind != "command") return {"110100", "Application Activity", "E"};
  if (line.what == "forget") return {"110110", "Patient Record", "D"};
  if (line.what == "submit") return {"110110", "Patient Record", "C"};
  return line.exam ? FhirEvent{"110110", "Patient Record", "U"}
                   : FhirEvent{"110113", "Security Alert", "E"};
}

/// FHIR allows no string of white space, so a text that may be one is quoted.
std::string fhir_text(const std::string& text) {
  const bool is_visible = std::ranges::any_of(text, [](char c) { return c > ' ' && c < 0x7f; });
  return printable(is_visible ? text : '"' + text + '"');
}

/// A UUID of version 8, from the line's hash: the same in every export.
std::string fhir_id(const audit::Line& line) {
  const std::string hex = support::to_hex(line.hash);
  return fmt::format("{}-{}-8{}-8{}-{}", hex.substr(0, 8), hex.substr(8, 4), hex.substr(12, 3),
                     hex.substr(15, 3), hex.substr(18, 12));
}

Json fhir_reference(const std::string& system, const std::string& value) {
  return {{"identifier", {{"system", system}, {"value", value}}}};
}

Json fhir_agent(const std::string& urn, const replies::AuditRecord& row, const audit::Line& line) {
  Json agent{{"requestor", static_cast<bool>(line.person)}};
  if (!line.role.empty()) agent["role"] = Json::array({Json{{"text", row.role}}});
  agent["who"] = line.person ? fhir_reference(urn + "person", std::to_string(line.person.value))
                             : Json{{"display", line.kind == "login" ? "unknown" : row.centre}};
  if (line.key) agent["altId"] = fmt::format("key {}", line.key.value);
  if (!row.name.empty()) agent["name"] = row.name;
  if (!line.post.empty()) agent["location"] = Json{{"display", fhir_text(row.post)}};
  if (const std::string_view address = line.detail_of("address"); !address.empty()) {
    agent["network"] = {{"address", audit::unescaped(address)}, {"type", "2"}};
  }
  return agent;
}

/// The trail has no patient identifier, so the exam's number stands for one.
Json fhir_patient(const std::string& urn, const std::string& exam) {
  const std::string systems = "http://terminology.hl7.org/CodeSystem/";
  Json what = fhir_reference(urn + "patient-of-exam", exam);
  what["type"] = "Patient";
  return {{"what", what},
          {"type", {{"system", systems + "audit-entity-type"}, {"code", "1"}}},
          {"role", {{"system", systems + "object-role"}, {"code", "1"}}}};
}

/// An AuditEvent of FHIR R4. FHIR allows no empty string, list or object.
Json fhir_audit_event(const std::string& federation, const replies::AuditRecord& row,
                      const audit::Line& line) {
  const std::string urn = "urn:vigie:" + federation + ':';
  const FhirEvent event = fhir_event(line);
  Json resource{
      {"resourceType", "AuditEvent"},
      {"id", fhir_id(line)},
      {"type",
       {{"system", "http://dicom.nema.org/resources/ontology/DCM"},
        {"code", event.code},
        {"display", event.display}}},
      {"subtype",
       Json::array({Json{{"system", "urn:vigie:audit:" + row.kind}, {"code", row.what}}})},
      {"action", event.action},
      {"recorded", row.time},
      {"outcome", line.outcome == "ok" || line.outcome == "queued" ? "0" : "4"},
      {"outcomeDesc", row.outcome},
      {"agent", Json::array({fhir_agent(urn, row, line)})},
      {"source", {{"site", row.centre}, {"observer", fhir_reference(urn + "centre", row.centre)}}}};
  if (!row.reason.empty())
    resource["purposeOfEvent"] = Json::array({Json{{"text", fhir_text(row.reason)}}});
  Json entity = Json::object();
  if (line.exam) entity["what"] = fhir_reference(urn + "exam", row.exam);
  for (const auto& [name, value] : {std::pair{"sequence", std::to_string(row.sequence)},
                                    {"hospital", row.hospital},
                                    {"order", row.order},
                                    {"detail", row.detail}}) {
    if (!value.empty())
      entity["detail"].push_back(Json{{"type", name}, {"valueString", fhir_text(value)}});
  }
  resource["entity"] = Json::array({entity});
  if (line.exam) resource["entity"].push_back(fhir_patient(urn, row.exam));
  return resource;
}

}  // namespace

AuditOutput::AuditOutput(std::ostream& out, AuditFormat format, std::string federation,
                         const Directory& directory)
    : out_(out), format_(format), federation_(std::move(federation)), directory_(directory) {
  if (format_ == AuditFormat::json) out_ << R"({"records":[)";
  if (format_ == AuditFormat::fhir) out_ << R"({"resourceType":"Bundle","type":"collection")";
  if (format_ != AuditFormat::csv) return;
  const char* separator = "";
  const Json columns = to_json(replies::AuditRecord{});
  for (const auto& column : columns.items()) out_ << std::exchange(separator, ",") << column.key();
  out_ << "\r\n";
}

void AuditOutput::add_element(const Json& element) {
  if (is_empty_ && format_ == AuditFormat::fhir) out_ << R"(,"entry":[)";
  out_ << (std::exchange(is_empty_, false) ? "\n" : ",\n") << replies::json_text(element);
}

void AuditOutput::add(const std::string& centre, const audit::Line& line) {
  const replies::AuditRecord row = audit::record_of(directory_, centre, line);
  if (format_ == AuditFormat::json) return add_element(to_json(row));
  if (format_ == AuditFormat::fhir) {
    return add_element(Json{{"fullUrl", "urn:uuid:" + fhir_id(line)},
                            {"resource", fhir_audit_event(federation_, row, line)}});
  }
  if (format_ == AuditFormat::csv) {
    const char* separator = "";
    for (const Json& cell : to_json(row)) {
      out_ << std::exchange(separator, ",") << audit_csv_cell(text_of(cell));
    }
    out_ << "\r\n";
    return;
  }
  table_.push_back({row.time, row.centre, row.person ? std::to_string(row.person->value) : "",
                    row.name, row.role, row.kind, row.what, row.exam, row.outcome, row.reason,
                    row.detail});
  for (std::string& cell : table_.back()) cell = on_one_line(cell);
}

void AuditOutput::flush_table() {
  if (table_.empty()) return;
  if (!std::exchange(is_empty_, false)) out_ << '\n';
  table_.insert(table_.begin(), {"TIME (UTC)", "CENTRE", "PERSON", "NAME", "ROLE", "KIND", "WHAT",
                                 "EXAM", "OUTCOME", "REASON", "DETAIL"});
  write_table(out_, std::exchange(table_, {}));
  out_.flush();
}

void AuditOutput::finish(const std::vector<std::string>& missing, bool has_more) {
  if (format_ == AuditFormat::json) {
    out_ << R"(],"missing":)" << replies::json_text(Json(missing)) << R"(,"more":)"
         << replies::json_text(Json(has_more)) << "}\n";
  } else if (format_ == AuditFormat::fhir) {
    out_ << (is_empty_ ? "}\n" : "]}\n");
  } else if (format_ == AuditFormat::table) {
    flush_table();
    if (is_empty_) out_ << "no records\n";
  }
  out_.flush();
}

}  // namespace vigie::cli
