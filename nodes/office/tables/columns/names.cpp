#include "nodes/office/tables/columns/names.hpp"

#include <algorithm>

#include "messages/types/person_label.hpp"
#include "nodes/office/tables/cells/words.hpp"

namespace vigie::tables {
namespace {

constexpr std::string_view particles = "d|de|des|du|l|la|le|les";

NameWords words_without(std::string_view name, std::string_view ignored) {
  NameWords words = split(folded(name), " ");
  std::erase_if(words, [&](const std::string& word) { return is_listed(word, ignored); });
  std::ranges::sort(words);
  return words;
}

}  // namespace

NameWords name_words(std::string_view name) {
  return words_without(name, "dr|dre|docteur|doctor|pr|prof|professeur|mme");
}

NameWords place_words(std::string_view name) {
  return words_without(name,
                       std::string(particles) +
                           "|ch|chi|chr|chru|chu|centre|hospitalier|hopital|hopitaux|hospital|"
                           "universitaire|regional|intercommunal");
}

bool is_part_of_name(const NameWords& part, const NameWords& whole) {
  return std::ranges::all_of(part, [&](const std::string& word) {
    const bool is_initial = word.size() == 1 && word.front() >= 'a';
    return std::ranges::any_of(whole, [&](const std::string& other) {
      return is_initial ? other.starts_with(word) : other == word;
    });
  });
}

bool share_a_word(const NameWords& one, const NameWords& other) {
  return std::ranges::any_of(one, [&](const std::string& word) {
    return word.size() > 1 && !is_listed(word, particles) && std::ranges::count(other, word) > 0;
  });
}

std::map<PersonId, std::string> person_labels(const Directory& directory) {
  std::map<std::string_view, int> bearers;
  for (const Person& person : directory.people) ++bearers[person.name];
  std::map<PersonId, std::string> labels;
  for (const Person& person : directory.people) {
    const bool is_shared = bearers[person.name] > 1 && !person.rpps.empty();
    labels.emplace(person.id, is_shared ? name_with_rpps(person) : person.name);
  }
  return labels;
}

}  // namespace vigie::tables
