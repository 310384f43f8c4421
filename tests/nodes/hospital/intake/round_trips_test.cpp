// One HL7 message costs one log entry, and a read barrier only before an order is called unknown.
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

struct Cost {
  std::uint64_t entries = 0;
  int barriers = 0;
  bool operator==(const Cost&) const = default;
};

Cost cost_of(Hospital& h, const std::string& segments, const std::string& type = "ORM^O01") {
  const Cost before{h.night.room.applied().value, h.barriers};
  h.send(type, segments);
  return {h.night.room.applied().value - before.entries, h.barriers - before.barriers};
}

const std::string allergy_segment = "AL1|1|DA|IODE^Iode\r";
constexpr Cost one_entry{1, 0};

TEST(RoundTrips, EveryKindOfMessageIsOneEntry) {
  Hospital h;
  h.unknown_status = settings::FeedUnknownStatus::request;
  EXPECT_EQ(cost_of(h, lea + orc("NW", "A1")), one_entry);
  EXPECT_EQ(cost_of(h, lea + orc("SC^CM", "A2")), one_entry) << "images of an unknown order";
  EXPECT_EQ(cost_of(h, lea + orc("XO", "A3")), one_entry) << "a change of an unknown order";
  EXPECT_EQ(cost_of(h, lea + allergy_segment + orc("NW", "A4")), one_entry) << "for four exams";
  EXPECT_EQ(cost_of(h, lea + orc("SC^CM", "A1", "F1", "TDM^TDM^L", "N1")), one_entry);
  EXPECT_EQ(cost_of(h, lea + orc("CA", "A3") + orc("NW", "A5")), one_entry);
  EXPECT_EQ(cost_of(h, pid("1001", "Léa", "MARTIN"), "ADT^A08"), one_entry);
  ASSERT_EQ(h.exams().size(), 5u);
  EXPECT_TRUE(shows(h.exams()[0], {}, "Iode"));
  EXPECT_EQ(h.exams()[2].state, ExamState::cancelled);
}

TEST(RoundTrips, ANodeThatLagsRetriesAndCreatesNoSecondExam) {
  Hospital h;
  h.unknown_status = settings::FeedUnknownStatus::request;
  h.order(lea + allergy_segment + orc("NW", "A1"));
  bring_to(h, ExamState::protocolled);
  h.behind = true;
  EXPECT_EQ(cost_of(h, lea + orc("SC^CM", "A1")), (Cost{2, 0}));
  ASSERT_EQ(h.exams().size(), 1u);
  EXPECT_EQ(h.exams()[0].state, ExamState::ready);
  EXPECT_TRUE(shows(h.exams()[0], {}, "Iode"));
}

TEST(RoundTrips, ANodeThatMissesTheSignatureDoesNotWarnOfTheDischarge) {
  for (const bool is_signed : {false, true}) {
    Hospital h;
    h.order(lea + orc("NW", "A1"));
    bring_to(h, ExamState::reading);
    const ExamId exam = h.exams().at(0).id;
    if (is_signed) h.meanwhile = [&] { h.night.read(room::test::p_anne).sign(exam, exam.value); };
    EXPECT_TRUE(is_taken(h.send("ADT^A03", lea)));
    EXPECT_EQ(shows(h.exams()[0], "stay", "sorti"), !is_signed);
    EXPECT_TRUE(shows(h.exams()[0], {}, "sorti"));
  }
}

TEST(RoundTrips, AnOrderIsCalledUnknownOnlyAfterABarrier) {
  Hospital h;
  EXPECT_EQ(cost_of(h, orc("XO", "A1")), (Cost{0, 1}));
  EXPECT_EQ(cost_of(h, lea + orc("CA", "A1")), (Cost{1, 0})) << "the entry that remembers it";
}

}  // namespace
}  // namespace vigie::orders
