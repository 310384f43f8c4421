#include "nodes/office/tables/columns/terms.hpp"

#include <algorithm>
#include <map>

#include "messages/support/text.hpp"
#include "messages/workflow/labels.hpp"

namespace vigie::tables {
namespace {

using presentation::Group;

constexpr std::size_t privileges_max = 16;
constexpr std::string_view conjunctions = "et|and|&";

/// The words for the values of one enumeration: the screens' labels, and synonyms.
class Vocabulary {
 public:
  /// @param first, last The values that a directory may have.
  template <class Enum>
  Vocabulary(Group group, Enum first, Enum last) {
    for (auto bit = static_cast<unsigned>(first); bit <= static_cast<unsigned>(last); ++bit) {
      const std::string_view name = vigie::name_of(static_cast<Enum>(bit));
      labels_[bit] = {presentation::label(group, name, Language::english),
                      presentation::label(group, name, Language::french)};
      add(static_cast<Enum>(bit),
          std::string(name) + '|' + labels_[bit].english + '|' + labels_[bit].french);
    }
  }

  template <class Enum>
  void add(Enum value, std::string_view words) {
    for (const std::string& word : split(words, "|")) {
      bits_[folded(word)] |= Set<Enum>::of(value).bits;
    }
  }
  template <class Enum>
  void write_as(Enum value, Message label) {
    labels_[static_cast<unsigned>(value)] = std::move(label);
  }
  template <class Enum>
  void remove(Enum value) {
    labels_.erase(static_cast<unsigned>(value));
    std::erase_if(bits_,
                  [&](const auto& word) { return word.second == Set<Enum>::of(value).bits; });
  }

  /// Adds what `word` means to `bits`. @return False: it is no such word.
  bool read(const std::string& word, std::uint16_t& bits) const {
    const auto at = bits_.find(folded(word));
    if (at != bits_.end()) bits |= at->second;
    return at != bits_.end();
  }
  std::string text(std::uint16_t bits, Language language) const {
    std::vector<std::string> words;
    for (const auto& [bit, label] : labels_) {
      if ((bits >> bit) & 1) words.push_back(label.in(language));
    }
    return support::join_filled(words, ", ");
  }
  /// Says that `word` is unknown, and which ones are not.
  Message unknown(const std::string& word) const {
    return {"\"" + excerpt(word) + "\" is not one of: " + text(0xffff, Language::english),
            "« " + excerpt(word) + " » n'est pas parmi : " + text(0xffff, Language::french)};
  }

 private:
  std::map<unsigned, Message> labels_;
  std::map<std::string, std::uint16_t> bits_;
};

struct Vocabularies {
  Vocabulary roles{Group::role, Role::requester, Role::board};
  Vocabulary skills{Group::skill, Skill::general, Skill::paediatric};
  Vocabulary modalities{Group::modality, Modality::ct, Modality::other};
  Vocabulary regions{Group::region, Region::head, Region::whole_body};
  Vocabulary ages{Group::age, AgeClass::adult, AgeClass::infant};

  Vocabularies() {
    roles.remove(Role::node);
    roles.add(Role::reader,
              "lectrice|radiologue|radiologist|médecin radiologue|téléradiologue|médecin "
              "téléradiologue|teleradiologist|neuroradiologue|radiologue lecteur|médecin "
              "lecteur|radiologue de garde|radiologue senior");
    roles.add(Role::regulator, "régulatrice|médecin régulateur|radiologue régulateur");
    roles.add(Role::requester,
              "demandeur|médecin demandeur|urgentiste|médecin urgentiste|emergency physician");
    roles.add(Role::duty_head, "cheffe de garde");
    roles.add(Role::administrator, "administratrice");
    roles.add(Role::technologist, "MERM|radiographer");
    for (const std::string title : {"manipulateur", "manipulatrice", "manip"}) {
      for (const char* field : {"", " radio", " en radiologie", " en électroradiologie médicale",
                                " d'électroradiologie médicale"}) {
        roles.add(Role::technologist, title + field);
      }
    }
    roles.add(Role::assistant, "assistante");
    skills.add(Skill::paediatric, "pédiatrique|pediatric|radiopédiatrie");
    modalities.remove(Modality::us);  // not read at a distance
    modalities.add(Modality::ct, "scanner|scanners|scan|tomodensitométrie|CT scan");
    ages.add(AgeClass::adult, "adultes|adults");
    ages.add(AgeClass::child, "enfants|children");
    ages.add(AgeClass::infant, "nourrissons|infants");
    for (const Modality modality : {Modality::cr, Modality::dx}) {  // one label means both
      const std::string code(vigie::name_of(modality));
      modalities.add(
          modality,
          "radio|radios|RX|radiographies|radio standard|radiographie standard|radiologie "
          "standard|radio conventionnelle|radiographie conventionnelle|radiologie conventionnelle");
      modalities.write_as(modality, {code, code});
    }
    ages.write_as(AgeClass::child, {"child", "enfant"});
    ages.write_as(AgeClass::infant, {"infant", "nourrisson"});
  }
};

const Vocabularies& vocabularies() {
  static const Vocabularies all;
  return all;
}

const std::string& text_with_lines(const sheets::Cell& cell) {
  return cell.raw.empty() || cell.text.empty() ? cell.text : cell.raw;
}

std::uint16_t bits_in(const TableRow& row, Column column, const Vocabulary& vocabulary) {
  std::uint16_t bits = 0;
  const auto read = [&](const std::string& word) { return vocabulary.read(word, bits); };
  for (const std::string& word : items_in(row, column, read)) {
    if (!read(word)) row.refuse(column, vocabulary.unknown(word));
  }
  return bits;
}

std::string privilege_text(const Privilege& privilege, Language language) {
  const Vocabularies& known = vocabularies();
  const bool is_french = language == Language::french;
  std::vector<std::string> parts = {known.modalities.text(privilege.modalities.bits, language),
                                    known.regions.text(privilege.regions.bits, language),
                                    known.ages.text(privilege.ages.bits, language)};
  if (privilege.status == PrivilegeStatus::supervised) {
    parts.emplace_back(is_french ? "supervisé" : "supervised");
  } else if (privilege.status == PrivilegeStatus::trainee) {
    parts.emplace_back(is_french ? "en formation" : "trainee");
  }
  if (privilege.until) {
    parts.push_back((is_french ? "expire le " : "expires ") +
                    day_text({privilege.until.value}, language));
  }
  return support::join_filled(parts, ", ");
}

void refuse_privilege(const TableRow& row, const Message& cause) {
  row.refuse(Column::privileges,
             {cause.english + "; put a comma between terms and a | between privileges, as in \"CT, "
                              "X-ray | MRI, child, supervised, expires 01/07/2027\"",
              cause.french +
                  " ; mettez une virgule entre les termes et un | entre les habilitations, comme "
                  "dans « TDM, radiographie | IRM, enfant, supervisé, expire le 01/07/2027 »"});
}

/// Removes an expiry from the end of `term`. @return False: it has none.
bool take_expiry(std::string& term, Privilege& privilege, std::optional<Message>& fault) {
  for (const std::string_view start : {"expire le ", "expires ", "jusqu'au ", "jusqu’au "}) {
    const std::size_t at = support::lower_case(term).find(start);
    if (at == std::string::npos) continue;
    const DateTime found = date_time_in({term.substr(at + start.size())}, 0);
    if (!found.day && !found.fault) return false;
    if (found.fault) fault = found.fault;
    const bool is_last_day = start.starts_with('j');
    if (found.day) privilege.until = UtcTime{found.day->value} + (is_last_day ? 24_h : 0_ms);
    term.resize(at);
    return true;
  }
  return false;
}

bool read_restriction(const std::string& word, Privilege& privilege) {
  const Vocabularies& known = vocabularies();
  const std::string key = folded(word);
  if (is_listed(key, "supervise|supervisee|supervises|supervised|sous supervision")) {
    privilege.status = std::max(privilege.status, PrivilegeStatus::supervised);
    return true;
  }
  if (is_listed(key, "en formation|trainee")) {
    privilege.status = PrivilegeStatus::trainee;
    return true;
  }
  return is_listed(key, "autonome|autonomous") ||
         known.regions.read(word, privilege.regions.bits) ||
         known.ages.read(word, privilege.ages.bits);
}

/// The text of one privilege.
class WrittenPrivilege {
 public:
  explicit WrittenPrivilege(const std::string& text) : text_(tidied(text)) {
    const std::vector<std::string> lines = split(text, "\r\n");
    const auto is_continued = [](const std::string& line) {
      return line.find_last_of(",;/+") == line.size() - 1;
    };
    const bool has_separate_lines =
        lines.size() > 1 && !std::all_of(lines.begin(), lines.end() - 1, is_continued);
    for (const std::string& item : split(text_, ",;+")) {
      const std::size_t first = is_modality_.size();
      for (std::string term : split(item, "()")) {
        const bool expires = take_expiry(term, privilege, unreadable_);
        for (const std::string& words : split(term, "/")) read_words(words);
        if (expires) is_modality_.push_back(false);
        // A slash alone separates terms, like a comma.
        const bool is_list = term == item && term.contains('/');
        has_attached_ |= !is_list && is_mixed_from(first);
      }
    }
    has_attached_ |= has_separate_lines && is_mixed_from(0);
  }

  std::optional<Message> fault() const {
    if (unreadable_) return unreadable_;
    if (may_be_several()) {
      return bilingual("\"{}\" may be one privilege or several",
                       "« {} » peut désigner une ou plusieurs habilitations", excerpt(text_));
    }
    if (privilege.modalities.bits != 0) return std::nullopt;
    return bilingual("the privilege \"{}\" needs a modality",
                     "l'habilitation « {} » doit citer une modalité", excerpt(text_));
  }

  Privilege privilege;

 private:
  void read_words(const std::string& text) {
    const std::size_t first = is_modality_.size();
    std::vector<std::string> words = split(folded(text), " ");
    const bool has_words = !words.empty();
    while (!words.empty() && take_term(words)) continue;
    has_attached_ |= is_mixed_from(first);
    if (unreadable_ || (has_words && words.empty())) return;
    unreadable_ = bilingual(
        "\"{}\" is not a modality, a region, an age group, \"supervised\", \"trainee\" or "
        "\"expires DATE\"",
        "« {} » n'est ni une modalité, ni une région, un âge, « supervisé », « en formation » ou « "
        "expire le DATE »",
        excerpt(text));
  }

  /// Removes the longest known term from the start of `words`.
  bool take_term(std::vector<std::string>& words) {
    constexpr std::ptrdiff_t term_words_max = 6;
    for (auto end = words.begin() + std::min(std::ssize(words), term_words_max);
         end != words.begin(); --end) {
      const std::string term = support::join_filled(std::vector(words.begin(), end), " ");
      const bool is_modality = vocabularies().modalities.read(term, privilege.modalities.bits);
      if (is_modality || read_restriction(term, privilege)) {
        is_modality_.push_back(is_modality);
      } else if (!is_listed(term, conjunctions)) {
        continue;
      }
      words.erase(words.begin(), end);
      return true;
    }
    return false;
  }

  bool is_mixed_from(std::size_t first) const {
    const auto from = is_modality_.begin() + static_cast<std::ptrdiff_t>(first);
    return std::adjacent_find(from, is_modality_.end(), std::not_equal_to()) != is_modality_.end();
  }

  /// In "CT, adult; MRI, child" or "CT, MRI (child)", a restriction may be meant for one modality.
  bool may_be_several() const {
    std::vector<bool> runs = is_modality_;
    if (!has_attached_) runs.erase(std::unique(runs.begin(), runs.end()), runs.end());
    return std::count(runs.begin(), runs.end(), true) > 1;
  }

  std::string text_;
  std::optional<Message> unreadable_;
  std::vector<bool> is_modality_;  ///< for each term; the others are restrictions
  bool has_attached_ = false;      ///< a restriction stands beside a modality, without a separator
};

/// A line break or a closing bracket ends a privilege, if the whole text is not clearly one.
void add_privileges(const TableRow& row, const std::string& text, std::vector<Privilege>& all) {
  const WrittenPrivilege whole(text);
  std::vector<WrittenPrivilege> parts;
  for (const std::string& part : split(text, ")\n")) {
    if (!folded(part).empty()) parts.emplace_back(part);
  }
  const auto is_sound = [](const WrittenPrivilege& one) { return !one.fault(); };
  if (is_sound(whole)) return all.push_back(whole.privilege);
  if (parts.size() < 2 || !std::ranges::all_of(parts, is_sound))
    return refuse_privilege(row, *whole.fault());
  for (const WrittenPrivilege& part : parts) all.push_back(part.privilege);
}

}  // namespace

std::vector<std::string> items_in(const TableRow& row, Column column,
                                  const std::function<bool(const std::string&)>& is_known) {
  std::vector<std::string> items;
  for (const std::string& part : split(text_with_lines(row.cell(column)), ",;/+")) {
    for (const std::string& line : split(part, is_known(tidied(part)) ? "" : "\n")) {
      const bool is_one = is_known(tidied(line));
      items.emplace_back();
      for (const std::string& word : split(tidied(line), " ")) {
        if (!is_one && is_listed(support::lower_case(word), conjunctions)) {
          items.emplace_back();
        } else {
          items.back() += (items.back().empty() ? "" : " ") + word;
        }
      }
    }
  }
  std::erase(items, "");
  return items;
}

std::string roles_text(Set<Role> roles, Language language) {
  return vocabularies().roles.text(roles.bits, language);
}

std::string skills_text(Set<Skill> skills, Language language) {
  return vocabularies().skills.text(skills.bits, language);
}

std::string modalities_text(Set<Modality> modalities, Language language) {
  return vocabularies().modalities.text(modalities.bits, language);
}

std::string privileges_text(const std::vector<Privilege>& privileges, Language language) {
  std::vector<std::string> texts;
  texts.reserve(privileges.size());
  for (const Privilege& privilege : privileges)
    texts.push_back(privilege_text(privilege, language));
  return support::join_filled(texts, " | ");
}

Set<Role> roles_in(const TableRow& row) {
  return {bits_in(row, Column::roles, vocabularies().roles)};
}

Set<Skill> skills_in(const TableRow& row) {
  return {bits_in(row, Column::skills, vocabularies().skills)};
}

Set<Modality> authorised_in(const TableRow& row) {
  return {bits_in(row, Column::authorised, vocabularies().modalities)};
}

std::vector<Privilege> privileges_in(const TableRow& row) {
  std::vector<Privilege> privileges;
  for (const std::string& text : split(text_with_lines(row.cell(Column::privileges)), "|")) {
    if (!tidied(text).empty()) add_privileges(row, text, privileges);
  }
  if (privileges.size() > privileges_max) {
    row.refuse(Column::privileges,
               bilingual("more than {} privileges", "plus de {} habilitations", privileges_max));
    return {};
  }
  return privileges;
}

}  // namespace vigie::tables
