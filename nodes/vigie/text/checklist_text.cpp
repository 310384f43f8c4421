#include "nodes/vigie/text/checklist_text.hpp"

#include <algorithm>

#include "messages/support/text.hpp"
#include "messages/workflow/labels.hpp"
#include "messages/workflow/order_view.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {
namespace {

/// " reins=oui", by positions in check_items and check_answer_names.
std::string check_word(std::size_t item, std::size_t answer) {
  constexpr const char* items[] = {" allergie=", " reins=", " implant=", " grossesse="};
  constexpr const char* answers[] = {"", "non", "oui", "inconnu"};
  return std::string(items[item]) + answers[answer];
}

std::pair<std::size_t, std::size_t> check_positions(const replies::CheckAdvice& check) {
  const auto is_item = [&](const auto& item) { return item.first == check.item; };
  const auto* answer = std::ranges::find(check_answer_names, check.answer);
  return {std::ranges::find_if(check_items, is_item) - check_items,
          std::min(answer, std::end(check_answer_names) - 1) - check_answer_names};
}

}  // namespace

std::string checklist_text(const replies::ExamDetail& exam, Language language) {
  if (exam.checklist.empty()) return {};
  const auto word = [&](std::string_view name) {
    return presentation::label(Group::check, name, language);
  };
  std::vector<std::string> answers;
  const auto hazards = presentation::order_view(exam).hazards;
  bool warns = false;
  for (const auto& one : exam.checklist) {
    const bool is_disputed =
        one.answer == "no" && std::ranges::any_of(hazards, [&](const auto& hazard) {
          return hazard.kind == one.item && hazard.status == replies::HazardStatus::present;
        });
    warns |= is_disputed || one.answer == "yes";
    answers.push_back(word(one.item) + ' ' + word(is_disputed ? "disputed" : one.answer));
  }
  return (warns ? "!! " : "") + word("title") +
         (exam.checklist_outdated ? ", " + word("outdated") : "") +
         (language == Language::french ? " : " : ": ") + support::join(answers, ", ");
}

std::string checks_text(const std::vector<replies::CheckAdvice>& checks) {
  std::string text;
  for (const replies::CheckAdvice& check : checks) {
    const auto [item, answer] = check_positions(check);
    text += "\n " + check_word(item, answer);
    if (!check.texts.empty()) text += " (" + on_one_line(support::join(check.texts, " ; ")) + ')';
  }
  return text;
}

Checklist take_checklist(std::string& line) {
  Checklist typed;
  for (std::size_t item = 0; item < std::size(check_items); ++item) {
    for (std::size_t answer = 1; answer < std::size(check_answer_names); ++answer) {
      const std::string word = check_word(item, answer);
      const std::size_t at = (line + ' ').find(word + ' ');
      if (at == std::string::npos) continue;
      line.erase(at, word.size());
      typed.*check_items[item].second = static_cast<CheckAnswer>(answer);
    }
  }
  return typed;
}

void prefill(Checklist& typed, const std::vector<replies::CheckAdvice>& checks,
             const std::string& protocol) {
  for (const replies::CheckAdvice& check : checks) {
    const auto [item, answer] = check_positions(check);
    CheckAnswer& given = typed.*check_items[item].second;
    if (given == CheckAnswer::unasked && std::ranges::contains(check.protocols, protocol))
      given = static_cast<CheckAnswer>(answer);
  }
}

}  // namespace vigie::cli
