// One exam and three readers, of whom Bruno is supervised.
#pragma once

#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {

struct Colleagues : ::testing::Test {
  explicit Colleagues(Level level = level_max) : night(directory(), level) {}
  static Directory directory() {
    Directory d = three_centres();
    std::ranges::find(d.people, p_bruno, &Person::id)->privileges[0].status =
        PrivilegeStatus::supervised;
    return d;
  }
  static ExamId take(Actor& reader) {
    reader.next();
    reader.away();
    EXPECT_TRUE(reader.in_hand());
    return reader.in_hand();
  }
  void start(Actor& reader) {
    exam = night.ready(std::to_string(++id));
    take(reader);
  }
  ExamId ask(Actor& asker, Purpose purpose, Region region = Region::abdomen_pelvis) {
    const Answer answer = asker.say(AskRead{exam, purpose, {}, region, {}, false, "?"});
    EXPECT_EQ(answer.code, Errc::ok);
    return answer.exam;
  }
  Answer sign(Actor& reader, ExamId reading, const std::string& text, const char* critical = "",
              LogIndex seen = {}) {
    return reader.say(Sign{reading, {}, {++id}, text, critical, 0, seen});
  }
  Answer revise(Actor& reader, ReportKind kind, const std::string& text,
                const char* critical = "") {
    return reader.say(ReviseReport{exam, {++id}, kind, text, critical});
  }
  Report draft(ExamId review) const {
    return draft_to_countersign(night.room.state(), night.exam(review)).value_or(Report{});
  }
  Answer countersign(ExamId review, const std::string& text, const char* critical = "") {
    return lea.say(Sign{review, {}, {++id}, text, critical, 0, {}, draft(review).index});
  }
  void change_side() {
    Request order = night.exam(exam).request;
    order.side = Side::right;
    order.sealed += "+";
    const Amend amend{order, "XO", false, 0, {Impact::stop, Concerns::of(Concern::side)}};
    EXPECT_EQ(night.node(marseille, amend).code, Errc::ok);
  }
  const Report& newest() const { return night.exam(exam).reports.back(); }
  bool says(std::string_view words) const { return newest().text.find(words) != std::string::npos; }
  bool is_due(TaskKind task) const { return has_task(night.exam(exam), task); }
  LogIndex shown() const { return result_index(night.room.state(), night.exam(exam)); }

  Night night;
  Actor &anne = night.read(p_anne), &bruno = night.read(p_bruno), &lea = night.read(p_lea);
  ExamId exam;
  std::uint64_t id = 0;
};

/// Up to that level, a reviewer's plain answer approves the text.
struct ColleaguesAtLevel12 : Colleagues {
  ColleaguesAtLevel12() : Colleagues(Level{12}) {}
};

}  // namespace vigie::room::test
