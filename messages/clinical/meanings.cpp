#include "messages/clinical/meanings.hpp"

#include <utility>

#include "messages/clinical/words.hpp"
#include "messages/support/text.hpp"

namespace vigie::clinical {
namespace {

// In the order of the enumerators, and of the bits.
constexpr std::string_view sense_names[] = {
    "hazard", "topic",   "hint",     "subject", "reaction", "measure", "denial", "yes",
    "no",     "without", "negative", "nothing", "blank",    "doubt",   "normal", "abnormal",
    "high",   "low",     "cleared",  "ended",   "severe",   "care",    "number", "unit",
    "above",  "below",   "either",   "also",    "except",   "ask",     "colon",  "pause",
    "stop",   "filler",  "detail",   "other"};
static_assert(std::size(sense_names) == static_cast<std::size_t>(Sense::other) + 1);
constexpr std::string_view contrast_names[] = {"optional", "denied", "stated", "without",
                                               "with",     "agent",  "implied"};
constexpr std::string_view part_names[] = {
    "brain",    "face",   "ear",    "neck",     "chest", "breast", "abdomen", "pelvis",
    "cervical", "dorsal", "lumbar", "shoulder", "arm",   "elbow",  "forearm", "wrist",
    "hand",     "hip",    "thigh",  "knee",     "leg",   "ankle",  "foot"};
constexpr std::pair<std::string_view, BodyParts> part_groups[] = {
    {"head", body::head},
    {"spine", body::spine},
    {"upper limb", body::upper_limb},
    {"lower limb", body::lower_limb},
    {"whole body", body::all},
    {"abdominal organ", body::abdomen}};

template <class Value>
bool read_position(std::span<const std::string_view> names, std::string_view name, Value& out) {
  const auto at = std::ranges::find(names, name);
  out = static_cast<Value>(at - names.begin());
  return at != names.end();
}

/// "chest + abdomen" is two parts, and "neck/cervical" one part that can be either.
bool read_parts(LexiconRow& row) {
  for (const std::string& part : support::split(row.name, "+")) {
    BodyParts& bits = row.parts.emplace_back();
    for (const std::string& name : support::split(support::trim(part), "/")) {
      const auto* group = std::ranges::find(part_groups, name, [](auto& one) { return one.first; });
      int bit = 0;
      if (group == std::end(part_groups) && !read_position(part_names, name, bit)) return false;
      bits |= group == std::end(part_groups) ? 1U << bit : group->second;
    }
  }
  return !row.parts.empty();
}

/// Removes `word` and a space from the start of `text`, if they are there.
bool take_word(std::string_view& text, std::string_view word) {
  const bool has_it = text.starts_with(std::string(word) + ' ');
  if (has_it) text.remove_prefix(word.size() + 1);
  return has_it;
}

/// "doubt", "implant topic", "ambiguous severe allergy reaction".
bool read_term(std::string_view words, LexiconRow& row) {
  row.is_ambiguous = take_word(words, "ambiguous");
  row.is_severe = take_word(words, "severe") || words == "severe";
  bool has_kind = false;
  for (int kind = 0; !has_kind && kind <= static_cast<int>(HazardKind::precaution); ++kind) {
    row.kind = static_cast<HazardKind>(kind);
    has_kind = take_word(words, name_of(row.kind));
  }
  if (!read_position(sense_names, words, row.sense) || row.sense == Sense::number) return false;
  if (row.sense == Sense::measure && row.name != "creatinine" && row.name != "filtration" &&
      row.name != "hcg")
    return false;
  return has_kind == (row.sense <= Sense::denial || row.sense == Sense::unit);
}

bool read_list_name(std::string_view list, LexiconRow& row) {
  std::string_view name = row.name;
  row.list = ListName(list);
  row.modality = modality_of(name);
  row.side = side_of(name);
  if (list == "part") return read_parts(row);
  if (list == "pathway" || list == "pathway technique") return !name.empty();
  if (list == "contrast") return read_position(contrast_names, name, row.contrast);
  if (list == "modality" || list == "modality field")
    return row.modality != Modality::unknown || name == "none";
  if (list == "side" || list == "short side" || list == "side acronym")
    return row.side != Side::none;
  if (list == "relative" || list == "describes a person") return name.empty() || name == "feminine";
  if (list == "limit of creatinine" && take_word(name, "under age"))
    row.under_years = support::parse_number<int>(name).value_or(0);
  return list != "term" && (name.empty() || row.under_years > 0);
}

/// Empty if the row takes no threshold.
std::string threshold_unit(const LexiconRow& row) {
  constexpr std::pair<std::string_view, const char*> units[] = {{"creatinine", "µmol/L"},
                                                                {"filtration", "mL/min"},
                                                                {"severity", "%"},
                                                                {"hCG", "IU/L"},
                                                                {"pregnancy", "years"}};
  if (!row.list.is_limit() && row.sense != Sense::unit) return {};
  for (const auto& [quantity, unit] : units) {
    if (row.list.is_limit() ? row.meaning.find(quantity) != row.meaning.npos
                            : row.name == "creatinine")
      return unit;
  }
  return {};
}

}  // namespace

Result<LexiconRow> row_meaning(std::string_view meaning, std::string_view threshold) {
  LexiconRow row;
  row.meaning = meaning;
  row.threshold = threshold;
  const std::string_view head = meaning.substr(0, meaning.find(':'));
  row.name = support::trim(meaning.substr(head.size()), ": ");
  const bool is_list = ListName(head).index < std::size(list_names);
  if (!(is_list ? read_list_name(head, row) : read_term(head, row)))
    return bad_value("unknown meaning \"" + row.meaning + '"');
  const std::string unit = threshold_unit(row);
  if (unit.empty() && !threshold.empty()) return bad_value("this meaning takes no threshold");
  const std::vector<Token> tokens = tokens_of(threshold);
  if (!tokens.empty() && tokens[0].is_number() &&
      normalised(threshold.substr(tokens[0].end)) == normalised(unit))
    row.value = thousandths_of(tokens[0].text);
  if (!unit.empty() && row.value == 0)
    return bad_value("the threshold must be a number above 0, in " + unit);
  return row;
}

}  // namespace vigie::clinical
