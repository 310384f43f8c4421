// An AI engine's ORU, as commands.
#include "messages/hl7/engines/engine_result.hpp"

#include <gtest/gtest.h>

#include "tests/messages/hl7/samples.hpp"

namespace vigie::hl7 {
namespace {

using Segments = std::vector<std::string>;

Feed triage_feed() {
  Feed feed = gap_feed();
  feed.engine = {"triage",
                 "2.1",
                 {"COMMENT"},
                 {{"ICH", "haemorrhage", {"PRESENT"}, {"UNSURE"}, {"ABSENT"}},
                  {"CHEST", "embolism", {"PE"}, {}, {"CLEAR"}},
                  {"CHEST", "pneumothorax", {"PTX"}, {}, {"CLEAR"}}}};
  return feed;
}

Segments engine_message(const Segments& observations = {"OBX|1|ST|ICH||PRESENT||||||F"}) {
  Segments out = {"MSH|^~\\&|TRIAGE||VIGIE|CHALPES|20260314130000||ORU^R01|ACC9|P|2.5",
                  "PID||88123|||DURAND^Zoé||19800229|F|||1 rue des Lilas", "OBR|1|ACC9"};
  out.insert(out.end(), observations.begin(), observations.end());
  return out;
}

Checked<std::vector<NoteFinding>> engine_results(const Segments& message,
                                                 const Feed& feed = triage_feed()) {
  return map_engine_result(parsed(lines(message)), feed);
}

/// "finding=verdict" of each command.
std::string verdicts_of(const Segments& observations) {
  const auto results = engine_results(engine_message(observations));
  if (!results) return "refused at " + results.refusal().place.text();
  std::string out;
  for (const NoteFinding& result : *results) {
    out.append(out.empty() ? "" : " ").append(result.finding + "=").append(name_of(result.verdict));
  }
  return out;
}

TEST(EngineResult, NamesTheExamThePatientAndTheFinding) {
  const auto results = engine_results(engine_message({"OBX|1|ST|ICH^^L||PRESENT", "ZDS|1.2.3^x"}));
  ASSERT_TRUE(results && results->size() == 1);
  const NoteFinding& result = results->front();
  EXPECT_EQ(result, (NoteFinding{{11},
                                 "ACC9",
                                 "1.2.3",
                                 result.sealed,
                                 "triage",
                                 "2.1",
                                 "haemorrhage",
                                 Verdict::positive,
                                 "ICH=PRESENT"}));
  EXPECT_EQ(unsealed(result.sealed).identity.ipp, "88123");
  EXPECT_EQ(unsealed(result.sealed).identity.birth_date, "19800229");
  EXPECT_EQ(result.sealed.find("Lilas"), std::string::npos);
  EXPECT_EQ(engine_results(with(engine_message(), "OBR", 18, "B2"))->front().accession, "B2");
}

TEST(EngineResult, TheVersionIsSft2ThenTheFeeds) {
  Segments message = engine_message();
  EXPECT_EQ(engine_results(message)->front().version, "2.1");
  message.insert(message.begin() + 1, "SFT|Vendor|3.0.1");
  EXPECT_EQ(engine_results(message)->front().version, "3.0.1");
}

TEST(EngineResult, ValuesAreTranslatedIgnoringCase) {
  EXPECT_EQ(verdicts_of({"OBX|1|ST|ich||present"}), "haemorrhage=positive");
  EXPECT_EQ(verdicts_of({"OBX|1|CE|ICH||UNSURE^Not sure^L"}), "haemorrhage=doubt");
  EXPECT_EQ(verdicts_of({"OBX|1|ST|CHEST||CLEAR"}), "embolism=negative pneumothorax=negative");
  EXPECT_EQ(verdicts_of({"OBX|1|ST|ICH||ABSENT", "OBX|2|ST|CHEST||PE~PTX"}),
            "embolism=positive pneumothorax=positive haemorrhage=negative");
}

TEST(EngineResult, WhatTheTableLacksIsNeverNegative) {
  for (const char* obx : {"OBX|1|ST|ICH||ERROR", "OBX|1|ST|ICH||", "OBX|1|ST|ICH||\"\"",
                          "OBX|1|ST|ICH||ABSENT^MOSTLY", "OBX|1|ST|ICH||ABSENT||||||X",
                          "OBX|1|ST|ICH||ABSENT||||||W"}) {
    EXPECT_EQ(verdicts_of({obx}), "haemorrhage=unknown") << obx;
  }
  EXPECT_EQ(verdicts_of({"OBX|1|ST|ICH||ABSENT", "OBX|2|ST|MASS||PRESENT"}),
            "=unknown haemorrhage=negative");
  EXPECT_EQ(verdicts_of({"OBX|1|ST|ICH||ABSENT", "OBX|2|TX|COMMENT||v2"}), "haemorrhage=negative");
  EXPECT_EQ(verdicts_of({"OBX|1|TX|COMMENT||v2"}), "refused at OBX^1^5");
  EXPECT_EQ(engine_results(with(engine_message(), "OBR", 25, "X"))->front().verdict,
            Verdict::unknown);
}

TEST(EngineResult, EachObrHasItsOwnResults) {
  const auto results = engine_results(
      engine_message({"OBX|1|ST|ICH||ABSENT", "OBR|2|ACC10", "OBX|1|ST|ICH||PRESENT"}));
  ASSERT_TRUE(results && results->size() == 2);
  EXPECT_EQ(results->front().accession, "ACC10");
  EXPECT_EQ(results->back().accession, "ACC9");
  EXPECT_EQ(results->back().verdict, Verdict::negative);
}

TEST(EngineResult, OfSeveralHospitalsExactlyOneMustBeNamed) {
  Feed feed = triage_feed();
  feed.establishments.push_back({{12}, {6}, {}, {"CHPAU"}});
  EXPECT_EQ(engine_results(with(engine_message(), "MSH", 6, "CHPAU"), feed)->front().establishment,
            EstablishmentId{12});
  EXPECT_FALSE(engine_results(with(engine_message(), "MSH", 6, "OTHER"), feed));
  EXPECT_FALSE(engine_results(with(engine_message(), "MSH", 4, "CHPAU"), feed));
}

TEST(EngineResult, AMessageThatCannotBeMatchedIsRefusedAtItsField) {
  const std::pair<Segments, const char*> cases[] = {
      {plain_order(), "MSH^1^9"},
      {with(engine_message(), "MSH", 11, "T"), "MSH^1^11"},
      {with(engine_message(), "PID", 2, ""), "PID^1^3"},
      {with(engine_message(), "PID", 5, std::string(3000, 'A')), "PID^1"},
      {with(engine_message(), "OBR", 2, ""), "OBR^1^2"},
      {with(engine_message(), "OBR", 2, std::string(129, '1')), "OBR^1^2"},
      {engine_message({"PID||2", "OBX|1|ST|ICH||PRESENT"}), "PID^1"}};
  for (const auto& [message, place] : cases) {
    const auto results = engine_results(message);
    EXPECT_EQ(results ? "accepted" : results.refusal().place.text(), place);
  }
}

}  // namespace
}  // namespace vigie::hl7
