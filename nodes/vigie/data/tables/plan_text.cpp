#include "nodes/vigie/data/tables/plan_text.hpp"

#include <algorithm>
#include <array>

#include "messages/support/text.hpp"
#include "nodes/office/tables/cells/words.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {
namespace {

/// "roster.xlsx, January, row 12, column C (Start): "
std::string problem_place(const sheets::Problem& problem, Language language) {
  const bool is_french = language == Language::french;
  std::vector<std::string> parts = {problem.file, problem.sheet};
  if (problem.row) parts.push_back((is_french ? "ligne " : "row ") + std::to_string(problem.row));
  if (problem.column) {
    parts.push_back((is_french ? "colonne " : "column ") + sheets::column_letters(problem.column) +
                    (problem.heading.empty() ? "" : " (" + problem.heading + ')'));
  }
  std::erase(parts, "");
  return parts.empty() ? "" : support::join_filled(parts, ", ") + ": ";
}

sheets::Message plan_summary(const tables::ImportPlan& plan) {
  using Action = tables::Change::Action;
  if (const std::size_t errors = plan.problems.size(); errors > 0) {
    return {tables::counted(errors, "error", "errors") + "; nothing was imported",
            tables::counted(errors, "erreur", "erreurs") + " ; rien n'a été importé"};
  }
  const auto count = [&](Action action) {
    return std::to_string(std::ranges::count(plan.changes, action, &tables::Change::action));
  };
  sheets::Message summary =
      tables::message("to add: {}, to change: {}, to remove: {}, unchanged: {}",
                      "à ajouter : {}, à modifier : {}, à retirer : {}, sans changement : {}",
                      {count(Action::added), count(Action::changed), count(Action::removed),
                       std::to_string(plan.unchanged)});
  const auto add = [&](const std::string& number, const char* english, const char* french) {
    if (number == "0") return;
    summary.english += english + number;
    summary.french += french + number;
  };
  add(count(Action::kept), ", kept as swapped: ", ", échanges conservés : ");
  add(std::to_string(plan.warnings.size()), "; warnings: ", " ; points à vérifier : ");
  return summary;
}

}  // namespace

std::string plan_text(const tables::ImportPlan& plan, Language language) {
  constexpr std::array signs = {"+ ", "~ ", "- ", "= "};
  const bool is_french = language == Language::french;
  std::string text;
  const auto add = [&](const std::string& line) { text += on_one_line(line) + '\n'; };
  for (const sheets::Message& period : plan.periods) {
    add((is_french ? "remplace les gardes de " : "replaces the shifts of ") + period.in(language));
  }
  for (const tables::Change& change : plan.changes) {
    add(signs.at(static_cast<std::size_t>(change.action)) + change.subject + ": " +
        change.detail.in(language));
  }
  for (const sheets::Problem& warning : plan.warnings) {
    add(problem_place(warning, language) + (is_french ? "attention : " : "warning: ") +
        warning.cause.in(language));
  }
  for (const sheets::Problem& problem : plan.problems) {
    add(problem_place(problem, language) + problem.cause.in(language));
  }
  add(plan_summary(plan).in(language));
  return text;
}

}  // namespace vigie::cli
