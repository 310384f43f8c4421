#include "nodes/board/json/api_description.hpp"

#include <gtest/gtest.h>

#include "messages/support/misspelling.hpp"

namespace vigie::board {
namespace {

const ApiDescription& sample_description() {
  static const ApiDescription description(R"({
    "info": {},
    "paths": {
      "/api/v1/exams/{name}": {"get": {"parameters": [{"$ref": "#/components/parameters/role"}]}},
      "/api/v1/exams/{name}/report.pdf": {"get": {"parameters": [{"name": "version", "in": "query"}]}},
      "/api/v1/commands/sign": {"post": {"x-roles": [], "requestBody": {"content": {"application/json": {
        "schema": {"properties": {"critical": {}, "called_back": {},
                                  "parts": {"items": {"allOf": [{"$ref": "#/components/schemas/Part"}]}}}}}}}}}},
    "components": {"parameters": {"role": {"name": "role", "in": "query"}},
                   "schemas": {"Part": {"properties": {"side": {}}}}}})",
                                          "1");
  return description;
}

/// The names of the warnings, or "refused NAME".
std::string checked_names(const std::string& path, std::map<std::string, std::string> query,
                          Json& body) {
  const WebRequest request{body.is_null() ? "GET" : "POST", path, std::move(query), {}, {}, {}};
  const auto warnings = sample_description().check(request, path, body);
  if (!warnings) return "refused " + warnings.error().reason.about.at(0);
  std::string names;
  for (const RequestWarning& warning : *warnings) names += warning.name + ' ';
  return names;
}

TEST(Spelling, ATypingErrorIsAMisspellingAndAnotherWordIsNot) {
  const std::pair<const char*, const char*> slips[] = {{"urgancy", "urgency"},
                                                       {"Urgency", "urgency"},
                                                       {"birthDate", "birth_date"},
                                                       {"sdie", "side"},
                                                       {"sexe", "sex"},
                                                       {"allergies", "allergy"},
                                                       {"ID", "id"}};
  for (const auto& [typed, known] : slips)
    EXPECT_TRUE(support::is_misspelling(typed, known)) << typed;
  const std::pair<const char*, const char*> others[] = {{"ip", "id"},
                                                        {"date", "name"},
                                                        {"order_ref", "order"},
                                                        {"patient_class", "patient"},
                                                        {"", "side"}};
  for (const auto& [typed, known] : others)
    EXPECT_FALSE(support::is_misspelling(typed, known)) << typed;
}

TEST(ApiDescription, TheLongestPathDecidesWhichParametersAreKnown) {
  Json none;
  EXPECT_EQ(checked_names("exams/LYS-1", {{"role", ""}, {"version", ""}}, none), "version ");
  EXPECT_EQ(checked_names("exams/LYS-1/report.pdf", {{"role", ""}, {"version", ""}}, none),
            "role ");
}

TEST(ApiDescription, UnknownFieldsAreRemovedAtAnyDepth) {
  Json body =
      Json::parse(R"({"calledBack": true, "ticket": 1, "parts": [{"side": "left", "colour": 2}]})");
  EXPECT_EQ(checked_names("commands/sign", {}, body), "ticket parts.colour ");
  EXPECT_EQ(body.dump(), R"({"called_back":true,"parts":[{"side":"left"}]})");
}

TEST(ApiDescription, ACommandIsRefusedRatherThanSentWithoutAFieldThatWasMeant) {
  Json longer = {{"critical_result", "x"}}, nested = Json::parse(R"({"parts": [{"sid": "left"}]})");
  EXPECT_EQ(checked_names("commands/sign", {}, longer), "refused critical_result");
  EXPECT_EQ(checked_names("commands/sign", {}, nested), "refused parts.sid");
}

TEST(ApiDescription, WarningsAreFewAndFitInAHeader) {
  Json body = {{"a\r\nSet-Cookie: é" + std::string(500, 'x'), 1}};
  for (int i = 0; i < 50; ++i) body["field" + std::to_string(i)] = i;
  const auto warnings =
      sample_description().check({"POST", {}, {}, {}, {}, {}}, "commands/sign", body);
  ASSERT_EQ(warnings->size(), ApiDescription::warnings_max);
  EXPECT_EQ(warnings->front().name, "a??Set-Cookie:???" + std::string(47, 'x'));
  WebAnswer sent;
  with_warnings([&](WebAnswer answer) { sent = std::move(answer); },
                *warnings)(good(Json::object()));
  EXPECT_EQ(Json::parse(sent.body)["request_warnings"].size(), ApiDescription::warnings_max);
  EXPECT_EQ(sent.headers.at(0).first, "X-Vigie-Ignored");
}

}  // namespace
}  // namespace vigie::board
