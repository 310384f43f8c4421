#include "nodes/audit/repeats.hpp"

#include "tests/nodes/audit/trail_rig.hpp"

namespace vigie::audit::test {
namespace {

void show_list(const Rig& rig, std::uint64_t rows, const Accessor& who = anne) {
  std::vector<AuditedExam> exams;
  for (std::uint64_t exam = 1; exam <= rows; ++exam) exams.push_back({ExamId{exam}, {3}, "A1"});
  rig.trail->record(who, {.what = "exams", .exams = exams, .is_worklist = true});
  rig.trail->flush();
}

TEST(Repeats, AnOpenScreenWritesEachExamOnceADay) {
  Rig rig;
  rig.start();
  for (int minute = 0; minute < 36 * 60; minute += 5, rig.now = rig.now + 5_min) {
    rig.read(7);
    if (minute % 180 < 30) show_list(rig, 500);
  }
  EXPECT_EQ(rig.count("|read|"), 2 * 501U);
  EXPECT_LT(std::filesystem::file_size(rig.path(1)), 100'000U);
  rig.now = rig.now + 1_h;
  show_list(rig, 1);
  rig.now = rig.now + Repeats::worklist_pause;
  show_list(rig, 1);
  EXPECT_EQ(rig.count("|read|"), 2 * 501U + 2);
}

TEST(Repeats, AListIsRecordedAgainWhenItsPersonComesBack) {
  Rig rig;
  rig.start();
  show_list(rig, 1);
  const auto lines_after = [&](const Accessor& who, const Access& event) {
    rig.trail->record(who, event);
    show_list(rig, 1);
    return rig.count("|read|");
  };
  constexpr AuditKind login = AuditKind::login;
  EXPECT_EQ(lines_after({{105}, anne.key}, {.kind = AuditKind::attach}), 1U);
  EXPECT_EQ(lines_after(anne, {.kind = login, .what = "login", .outcome_text = "wrong_code"}), 1U);
  EXPECT_EQ(lines_after(anne, {.kind = login, .what = "lock", .outcome_text = "ok"}), 1U);
  EXPECT_EQ(lines_after(anne, {.kind = login, .what = "unlock", .outcome_text = "ok"}), 2U);
  EXPECT_EQ(lines_after(anne, {.kind = login, .what = "login", .outcome_text = "ok"}), 3U);
  EXPECT_EQ(lines_after(anne, {.kind = AuditKind::attach}), 4U);
  show_list(rig, 1, {{105}, anne.key, anne.role, anne.post});
  EXPECT_EQ(rig.count("|read|"), 5U) << "the next person at the same workstation";
}

TEST(Repeats, FiftyFullListsFitAndAnOverflowHidesNoRead) {
  Repeats repeats;
  UtcTime now{1'795'435'200'000};
  const auto lines_of = [&](std::uint32_t first, std::uint32_t people) {
    std::size_t lines = 0;
    for (std::uint32_t person = first; person < first + people; ++person, now = now + 1_s) {
      const auto read = repeats.read_of({{person}, {person}}, {.is_worklist = true});
      for (std::uint64_t exam = 1; exam <= 1000; ++exam)
        lines += repeats.is_repeat(now, read, {ExamId{exam}}) ? 0U : 1U;
    }
    return lines;
  };
  EXPECT_EQ(lines_of(100, 200), 200'000U);
  EXPECT_EQ(lines_of(1, 50), 50'000U);
  EXPECT_EQ(lines_of(1, 50), 0U);
}

}  // namespace
}  // namespace vigie::audit::test
