#include "nodes/audit/masking.hpp"

#include <algorithm>
#include <set>

#include "actors/core/search/words.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/support/text.hpp"

namespace vigie::audit {
namespace {

constexpr std::string_view mask = "***";
constexpr std::ptrdiff_t number_digits_min = 6;

bool is_in_word(char c) { return support::is_alphanumeric(c) || (c & 0x80) != 0; }

bool is_in_number(char c) {
  return support::is_digit(c) || c == '/' || c == '.' || c == '-' || c == ' ';
}

/// Passes each longest run of characters that `is_in` accepts through `replace`.
template <class Replace>
std::string with_runs(std::string_view text, bool (*is_in)(char), const Replace& replace) {
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    std::size_t end = at;
    while (end < text.size() && is_in(text[end])) ++end;
    if (end == at) {
      out += text[at++];
    } else {
      out += replace(text.substr(at, end - at), at);
      at = end;
    }
  }
  return out;
}

/// A number that is joined to a word, as in "DPO-2026-014", is a reference and stays.
std::string without_numbers(std::string_view text) {
  return with_runs(text, is_in_number, [](std::string_view run, std::size_t at) {
    const std::size_t start = at == 0 ? 0 : std::min(run.find(' '), run.size());
    const std::string_view rest = run.substr(start);
    if (std::ranges::count_if(rest, support::is_digit) < number_digits_min) return std::string(run);
    const std::size_t first = start + rest.find_first_of("0123456789");
    const std::size_t last = run.find_last_of("0123456789");
    return std::string(run.substr(0, first)).append(mask).append(run.substr(last + 1));
  });
}

std::set<std::string> private_words(const Access& access) {
  std::set<std::string> words;
  const auto add = [&](std::string_view text) {
    std::string previous;
    for (const std::string& word : search::words_of(text)) {
      if (word.size() > 1) words.insert(word);
      if (!previous.empty()) words.insert(previous + word);  // "Legall" for LE GALL
      previous = word;
    }
  };
  add(access.terms);
  for (const AuditedExam& exam : access.exams) {
    if (exam.sealed.empty()) continue;
    const hl7::Identity who = hl7::unsealed(exam.sealed).identity;
    for (const std::string* text : {&who.birth_name, &who.usual_name, &who.given, &who.birth_date,
                                    &who.ipp, &who.ins, &who.visit}) {
      add(*text);
    }
  }
  return words;
}

}  // namespace

std::string masked_reason(const Access& access) {
  const std::string reason = without_numbers(access.reason);
  const auto has_patient = [](const AuditedExam& exam) { return !exam.sealed.empty(); };
  if (access.terms.empty() && std::ranges::none_of(access.exams, has_patient)) {
    return with_runs(
        reason, [](char c) { return c != ' '; },
        [](std::string_view word, std::size_t) {
          return std::ranges::any_of(word, support::is_digit) ? word : mask;
        });
  }
  const std::set<std::string> hidden = private_words(access);
  return with_runs(reason, is_in_word, [&](std::string_view run, std::size_t) {
    const auto is_hidden = [&](const std::string& word) { return hidden.contains(word); };
    return std::ranges::any_of(search::words_of(run), is_hidden) ? mask : run;
  });
}

}  // namespace vigie::audit
