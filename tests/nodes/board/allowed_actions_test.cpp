// What screens offer is what the room takes: the board's rules against the table of transitions.
#include "nodes/board/exams/allowed_actions.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <set>
#include <sstream>

namespace vigie::board {
namespace {

std::vector<std::string> split(const std::string& line, char at) {
  std::vector<std::string> parts;
  std::stringstream in(line);
  for (std::string part; std::getline(in, part, at);) parts.push_back(part);
  return parts;
}

using Rights = std::map<std::pair<std::string, Role>, std::set<std::string>>;

/// The table names some commands by what they are said for.
std::string command_of(const std::string& name) {
  static const std::map<std::string, std::string> others = {
      {"grant_cancel", "answer_cancel"},    {"add_to_report", "revise_report"},
      {"withdraw_report", "revise_report"}, {"ask_opinion", "ask_read"},
      {"ask_second_opinion", "ask_read"},   {"hand_over_kept", "hand_over"},
      {"hand_over_given", "hand_over"},     {"close_phone_task", "close_task"},
      {"close_late_task", "close_task"}};
  const auto at = others.find(name);
  return at == others.end() ? name : at->second;
}

/// The table's assistant works beside a regulator: what one of a pair holds the other does, too.
bool is_taken(const std::string& cell, Role role) {
  if (role == Role::assistant && cell == "not_holder") return true;
  return cell.front() == '.' || cell.front() == '>' || cell == "+acquisition_begun";
}

/// In which states each role has a command taken, whoever of them holds the exam; of readers who
/// does.
Rights rights_in_table() {
  Rights rights;
  std::vector<std::string> states;
  std::ifstream in("tests/actors/core/room/cells.csv");
  for (std::string line; std::getline(in, line);) {
    if (line.empty() || line.front() == '#') continue;
    const auto columns = split(line, ',');
    if (columns[0] == "command") {
      states.assign(columns.begin() + 2, columns.end());
      continue;
    }
    for (std::string who : split(columns[1], ' ')) {
      if (who == "reader_else") continue;
      if (who.ends_with("_else")) who.resize(who.size() - 5);
      Role role{};
      if (!role_of(who, role)) continue;
      for (std::size_t i = 0; i < states.size(); ++i) {
        if (is_taken(columns[i + 2], role))
          rights[{command_of(columns[0]), role}].insert(states[i]);
      }
    }
  }
  return rights;
}

TEST(Allowed, ScreensOfferWhatTheRoomTakes) {
  const Rights rights = rights_in_table();
  const std::set<std::string> not_offered = {
      "submit", "amend", "file_report", "delivery_result", "add_finding", "close_task", "reopen"};
  const std::set<Role> people = {Role::requester, Role::technologist, Role::regulator,
                                 Role::assistant, Role::reader,       Role::duty_head};
  // These depend on a flag that the table's exams do not all have: see the tests below.
  const std::set<std::string> by_flag = {"ack_change", "ack_critical"};
  int compared = 0;
  for (const auto& [right, states] : rights) {
    const auto& [command, role] = right;
    if (not_offered.contains(command) || by_flag.contains(command) || !people.contains(role))
      continue;
    const auto offered = split(std::string(states_for(command, role)), ' ');
    EXPECT_EQ(std::set<std::string>(offered.begin(), offered.end()), states)
        << command << " by " << name_of(role);
    ++compared;
  }
  EXPECT_GT(compared, 30);
}

TEST(Allowed, AnExamIsItsReaders) {
  const Json exam = {{"state", "READING"}, {"reader", "Anne"}, {"flags", Json::array()}};
  const auto reader = Set<Role>::of(Role::reader);
  const auto hers = allowed(exam, reader, "Anne"), his = allowed(exam, reader, "Bruno");
  EXPECT_NE(std::find(hers.begin(), hers.end(), "sign"), hers.end());
  EXPECT_TRUE(his.empty());
}

bool offers(const Json& exam, Role role, std::string_view name, std::string_view command) {
  const auto all = allowed(exam, Set<Role>::of(role), name);
  return std::find(all.begin(), all.end(), command) != all.end();
}

TEST(Allowed, AChangeIsAcknowledgedByThePersonWhoHasTheExam) {
  const auto who = [](const char* state, bool has_images, const char* flag = "unacked_change") {
    const Json exam = {{"state", state},
                       {"reader", has_images ? "Anne" : ""},
                       {"ready_at", has_images ? Json("2026-01-01T00:00:00Z") : Json()},
                       {"flags", Json::array({flag})},
                       {"reports", Json::array({{{"kind", "correction"}, {"author", "Bruno"}},
                                                {{"kind", "late"}, {"author", "Chloé"}}})}};
    std::string all = offers(exam, Role::technologist, "Théo", "ack_change") ? "T" : "";
    for (const char* reader : {"Anne", "Bruno", "Chloé"}) {
      if (offers(exam, Role::reader, reader, "ack_change")) all += reader[0];
    }
    return all;
  };
  for (const char* state : {"PROTOCOLLED", "ACQUIRING", "HELD"}) EXPECT_EQ(who(state, false), "T");
  for (const char* state : {"READY", "OFFERED", "HELD"}) EXPECT_EQ(who(state, true), "");
  for (const char* state : {"READING", "PRELIMINARY"}) EXPECT_EQ(who(state, true), "A");
  for (const char* state : {"VALIDATED", "DELIVERED"}) EXPECT_EQ(who(state, true), "AB");
  EXPECT_EQ(who("READING", true, "amended"), "");
}

TEST(Allowed, ACriticalPreliminaryCanBeAcknowledgedWhereverTheExamGoesNext) {
  for (const char* state : {"PRELIMINARY", "READY", "SUSPENDED", "CANCELLED", "DELIVERED"}) {
    Json exam = {{"state", state}, {"flags", Json::array()}};
    EXPECT_FALSE(offers(exam, Role::requester, "Gap", "ack_critical")) << state;
    exam["flags"].push_back("critical");
    EXPECT_TRUE(offers(exam, Role::requester, "Gap", "ack_critical")) << state;
  }
}

TEST(Allowed, WhatWasNotAskedIsNotAnswered) {
  Json exam = {{"state", "READY"}, {"flags", Json::array()}, {"tasks", Json::array()}};
  const auto regulator = Set<Role>::of(Role::regulator);
  const auto has = [&](std::string_view command) {
    const auto all = allowed(exam, regulator, "Rose");
    return std::find(all.begin(), all.end(), command) != all.end();
  };
  EXPECT_FALSE(has("answer_cancel") || has("close_task"));
  exam["flags"].push_back("cancel_asked");
  exam["tasks"].push_back({{"task", "identity"}});
  EXPECT_TRUE(has("answer_cancel") && has("close_task"));
}

}  // namespace
}  // namespace vigie::board
