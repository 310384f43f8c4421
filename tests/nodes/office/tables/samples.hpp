// The sample spreadsheets, and imports of files given as text.
#pragma once

#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

#include "config/settings/directory_file.hpp"
#include "nodes/office/tables/import.hpp"

namespace vigie::tables {

using Texts = std::vector<std::string>;

inline constexpr UtcTime new_year_2027{1'798'761'600'000};
inline const ImportOptions into_directory{Subject::directory, new_year_2027};
inline const ImportOptions into_roster{Subject::roster, new_year_2027};

inline std::string sample(const std::string& name) {
  std::ostringstream bytes;
  bytes << std::ifstream("config/samples/spreadsheets/" + name).rdbuf();
  return bytes.str();
}

inline ImportPlan plan_of(const Directory& directory, const std::string& file,
                          const ImportOptions& options) {
  return plan_import(directory, {{"file", file}}, options);
}

/// "B3: cause", in English.
inline Texts texts_of(const std::vector<sheets::Problem>& problems) {
  Texts texts;
  for (const sheets::Problem& problem : problems) {
    EXPECT_NE(problem.cause.french, problem.cause.english);
    texts.push_back(sheets::column_letters(problem.column) + std::to_string(problem.row) + ": " +
                    problem.cause.english);
  }
  return texts;
}

inline void expect_beginnings(const std::vector<sheets::Problem>& problems,
                              const Texts& beginnings) {
  Texts found = texts_of(problems);
  for (std::size_t i = 0; i < std::min(found.size(), beginnings.size()); ++i) {
    if (found[i].starts_with(beginnings[i])) found[i] = beginnings[i];
  }
  EXPECT_EQ(found, beginnings);
}

/// Each problem begins as expected, and nothing would change.
inline void expect_problems(const ImportPlan& plan, const Texts& beginnings) {
  expect_beginnings(plan.problems, beginnings);
  EXPECT_FALSE(plan.has_effect());
}

/// Each warning begins as expected, and there is no problem.
inline void expect_warnings(const ImportPlan& plan, const Texts& beginnings) {
  EXPECT_EQ(texts_of(plan.problems), Texts{});
  expect_beginnings(plan.warnings, beginnings);
}

inline Directory imported(const Directory& directory, const std::string& file,
                          const ImportOptions& options) {
  const ImportPlan plan = plan_of(directory, file, options);
  EXPECT_EQ(texts_of(plan.problems), Texts{});
  return plan.has_effect() ? plan.directory : directory;
}

inline const Directory& centres_only() {
  static const Directory directory =
      *settings::load_directory("config/samples/spreadsheets/directory.toml");
  return directory;
}

/// People 1 to 4 are readers, and 3 and 4 share a name.
inline const Directory& staffed() {
  static const Directory directory =
      imported(imported(centres_only(), sample("hospitals.csv"), into_directory),
               sample("people.csv"), into_directory);
  return directory;
}

}  // namespace vigie::tables
