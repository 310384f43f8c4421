#include "nodes/office/tables/columns/reader_index.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <string_view>

#include "messages/support/text.hpp"
#include "messages/types/person_label.hpp"
#include "nodes/office/tables/columns/name_index.hpp"

namespace vigie::tables {
namespace {

using Readers = ReaderIndex::Readers;

constexpr std::size_t candidates_max = 3;

std::string name_key(std::string_view name) { return support::join_filled(name_words(name), " "); }

const Readers& readers_at(const std::map<std::string, Readers>& index, const std::string& key) {
  static const Readers none;
  const auto at = index.find(key);
  return at == index.end() || key.empty() ? none : at->second;
}

std::string initials_of(std::string_view name, std::string_view separator) {
  std::string letters;
  for (const std::string& word : split(folded(name), " ")) (letters += word.front()) += separator;
  return letters;
}

bool is_in_capitals(const std::string& text) { return support::upper_case(text) == text; }

/// Pairs of neighbouring letters, most of which survive a typing error.
std::set<std::string> letter_pairs(const std::string& name) {
  const std::string text = ' ' + name_key(name) + ' ';
  std::set<std::string> pairs;
  for (std::size_t i = 0; i + 1 < text.size(); ++i) pairs.insert(text.substr(i, 2));
  return pairs;
}

/// Rosters that are put on a wall have a telephone number after each name.
std::string without_phone_number(const std::string& text) {
  const std::size_t end = text.find_last_not_of("0123456789 .()") + 1;
  std::string digits = folded(text.substr(end));
  std::erase(digits, ' ');
  return end > 0 && digits.size() == 10 && digits.starts_with('0') ? text.substr(0, end) : text;
}

NamedReader named_reader(const std::string& text) {
  NamedReader one{without_phone_number(tidied(text))};
  one.hours = take_hours(one.name);
  if (!one.hours.empty()) one.name = support::trim(one.name, " ():,");
  return one;
}

}  // namespace

ReaderIndex::ReaderIndex(const Directory& directory) {
  for (const Person& person : directory.people) {
    if (!person.roles.contains(Role::reader)) continue;
    all_.push_back(&person);
    exact_[person.rpps].push_back(&person);
    exact_[tidied(person.name)].push_back(&person);
    by_words_[name_key(person.name)].push_back(&person);
    for (const std::string& word : name_words(person.name)) by_word_[word].push_back(&person);
    add_short_forms(person);
  }
}

/// The directory does not mark the surname: it ends the name, or begins it in capitals.
void ReaderIndex::add_short_forms(const Person& person) {
  std::vector<std::string> parts = split(tidied(person.name), " ");
  std::erase_if(parts, [](const std::string& part) { return name_words(part).empty(); });
  std::rotate(parts.begin(), std::ranges::find_if_not(parts, is_in_capitals), parts.end());
  by_initials_[initials_of(support::join(parts, " "), "")].push_back(&person);
  for (auto cut = parts.begin(); cut != parts.end() && ++cut != parts.end();) {
    const std::string given = support::join({parts.begin(), cut}, " ");
    const std::string surname = support::join({cut, parts.end()}, " ");
    const std::string initials = initials_of(given, "");
    for (const std::string& start :
         {std::string(), initials, initials.substr(0, 1), initials_of(given, " ")}) {
      by_short_form_[name_key(start + ' ' + surname)].push_back(&person);
    }
    by_short_form_[name_key(given + ' ' + initials_of(surname, " "))].push_back(&person);
  }
}

Readers ReaderIndex::matches(const std::string& name_or_rpps) const {
  const Readers& exact = readers_at(exact_, name_or_rpps);
  return exact.empty() ? readers_at(by_words_, name_key(name_or_rpps)) : exact;
}

Readers ReaderIndex::meant_by(const std::string& name) const {
  if (Readers full = matches(name); !full.empty()) return full;
  std::set<const Person*> found;
  const auto add = [&](const Readers& some) { found.insert(some.begin(), some.end()); };
  add(readers_at(by_short_form_, name_key(name)));
  if (const NameWords words = name_words(name); !found.empty()) {
    // "Martin" may also be Dr Martin-Durand.
    for (const Person* other :
         readers_at(by_word_, *std::ranges::max_element(words, {}, &std::string::size))) {
      if (found.size() <= candidates_max && is_part_of_name(words, name_words(other->name)))
        found.insert(other);
    }
  }
  std::string plain = folded(name);
  // "M." is Monsieur or an initial, so both count.
  if (plain.size() > 3 && plain[3] != ' ' &&
      is_listed(plain.substr(0, plain.find(' ')), "m|mr|mrs|ms|mlle|monsieur|madame") &&
      plain.contains(' ')) {
    const std::string rest = name_key(plain.substr(plain.find(' ')));
    add(readers_at(by_words_, rest));
    add(readers_at(by_short_form_, rest));
  }
  std::erase(plain, ' ');
  if (plain.size() > 1 && is_in_capitals(name)) add(readers_at(by_initials_, plain));
  return {found.begin(), found.end()};
}

bool ReaderIndex::is_mentioned_in(const std::string& text) const {
  return std::ranges::any_of(
      name_words(text), [&](const std::string& word) { return by_short_form_.contains(word); });
}

std::vector<NamedReader> ReaderIndex::names_in(const sheets::Cell& cell) const {
  if (!matches(cell.text).empty()) return {{cell.text}};
  NamedReader whole = named_reader(cell.text);
  if (!meant_by(whole.name).empty() || folded(cell.text) == "n a") return {whole};
  std::string text = cell.raw.empty() ? cell.text : cell.raw;
  for (const std::string_view word : {" et ", " ET ", " and ", " - ", " – "}) {
    for (auto at = text.find(word); at != std::string::npos; at = text.find(word, at))
      text.replace(at, word.size(), "/");
  }
  std::vector<NamedReader> names;
  for (const std::string& part : split(text, "/+&;|\n")) {
    const bool is_one = !meant_by(named_reader(part).name).empty();  // "Aubépine, Claire"
    for (const std::string& name : split(part, is_one ? "/" : ","))
      names.push_back(named_reader(name));
  }
  const bool has_loose_hours = std::ranges::any_of(
      names, [](const NamedReader& one) { return one.name.empty() && !one.hours.empty(); });
  if (names.size() < 2 || has_loose_hours) return {{cell.text}};
  return names;
}

/// Each search reads all names, so only the first unknown names get one.
std::string ReaderIndex::nearest_to(const std::string& name) const {
  constexpr std::size_t comparisons_max = 200'000;
  if (const auto known = nearest_.find(name); known != nearest_.end()) return known->second;
  if (nearest_.size() * all_.size() > comparisons_max) return "";
  const std::set<std::string> written = letter_pairs(name);
  std::multimap<std::size_t, std::string, std::greater<>> ranked;
  for (const Person* reader : all_) {
    const std::set<std::string> known = letter_pairs(reader->name);
    std::size_t shared = 0;
    for (const std::string& pair : known) shared += written.count(pair);
    if (shared >= 3 && shared * 3 >= std::min(written.size(), known.size()))
      ranked.emplace(shared, reader->name);
  }
  std::vector<std::string> names;
  for (const auto& [shared, candidate] : ranked) {
    if (names.size() < candidates_max) names.push_back(candidate);
  }
  return nearest_[name] = support::join(names, ", ");
}

const Person* ReaderIndex::find_by_rpps(const TableRow& row, const std::string& rpps) const {
  const Readers& found = readers_at(exact_, rpps);
  if (found.empty()) {
    row.refuse(Column::rpps, bilingual("no reader in the directory has the RPPS number {}",
                                       "aucun lecteur de l'annuaire n'a le numéro RPPS {}", rpps));
    return nullptr;
  }
  const std::string name = person_name_in(row);
  const auto written = name_words(name), known = name_words(found.front()->name);
  if (is_part_of_name(written, known) || is_part_of_name(known, written) ||
      std::ranges::contains(meant_by(name), found.front()))
    return found.front();
  row.refuse(Column::name, bilingual("the RPPS number {} is that of {}, not of \"{}\"",
                                     "le numéro RPPS {} est celui de {}, pas de « {} »", rpps,
                                     found.front()->name, excerpt(name)));
  return nullptr;
}

const Person* ReaderIndex::find(const TableRow& row) const {
  const auto rpps = register_number_in(row, Column::rpps);
  if (!rpps) return nullptr;
  if (!rpps->empty()) return find_by_rpps(row, *rpps);
  const std::string name = person_name_in(row);
  const Readers found = meant_by(name);
  if (found.empty() && name.find_first_of("(>0123456789") != std::string::npos &&
      is_mentioned_in(name)) {
    row.refuse(Column::name,
               "\"{}\" is more than a name; keep only the readers on guard, as in \"Aulne 18h-23h "
               "/ Noyer 23h-8h\"",
               "« {} » contient plus qu'un nom ; ne gardez que les lecteurs de garde, comme dans « "
               "Aulne 18h-23h / Noyer 23h-8h »");
  } else if (found.empty()) {
    const std::string nearest = nearest_to(name);
    const Message advice = nearest.empty() ? Message{"give the full name or the RPPS number",
                                                     "indiquez le nom complet ou le numéro RPPS"}
                                           : bilingual("nearest: {}", "noms proches : {}", nearest);
    row.refuse(Column::name, bilingual("no reader in the directory is named \"{0}\"; {1}",
                                       "aucun lecteur de l'annuaire ne s'appelle « {0} » ; {2}",
                                       excerpt(name), advice.english, advice.french));
  } else if (found.size() > 1) {
    row.refuse(Column::name,
               bilingual("several readers are named \"{}\"; write the full name or the RPPS "
                         "number, such as {} or {}",
                         "plusieurs lecteurs s'appellent « {} » ; écrivez le nom complet ou le "
                         "numéro RPPS, par exemple {} ou {}",
                         excerpt(name), name_with_rpps(*found[0]), name_with_rpps(*found[1])));
  } else if (name.contains('?') || name.starts_with('(') ||
             is_listed(name, "CA|CP|CM|RC|RS|RG|AM|NA|NC|ND|JF|WE|RTT|ABS")) {
    row.warn(Column::name, bilingual("\"{}\" is read as a shift of {}; check it",
                                     "« {} » est lu comme une garde de {} ; vérifiez-la",
                                     excerpt(name), found.front()->name));
  }
  return found.size() == 1 ? found.front() : nullptr;
}

}  // namespace vigie::tables
