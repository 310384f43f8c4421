#include "nodes/office/tables/columns/terms.hpp"

#include <algorithm>
#include <map>

#include "messages/support/text.hpp"
#include "messages/workflow/labels.hpp"

namespace vigie::tables {
namespace {

using presentation::Group;

constexpr std::size_t privileges_max = 16;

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
    roles.add(Role::reader, "lectrice|radiologue|radiologist");
    roles.add(Role::regulator, "régulatrice");
    roles.add(Role::technologist, "manipulatrice|MERM");
    roles.add(Role::assistant, "assistante");
    skills.add(Skill::paediatric, "pédiatrique|pediatric");
    modalities.remove(Modality::us);  // not read at a distance
    modalities.add(Modality::ct, "scanner");
    for (const Modality modality : {Modality::cr, Modality::dx}) {  // one label means both
      const std::string code(vigie::name_of(modality));
      modalities.add(modality, "radio|RX");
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

std::uint16_t bits_in(const TableRow& row, Column column, const Vocabulary& vocabulary) {
  std::uint16_t bits = 0;
  for (const std::string& word : split(row.text(column), list_separators)) {
    if (!vocabulary.read(word, bits)) row.refuse(column, vocabulary.unknown(word));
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

/// @return False: `term` is not about an expiry.
bool read_expiry(const TableRow& row, const std::string& term, Privilege& privilege) {
  for (const std::string_view start : {"expire le ", "Expire le ", "expires ", "Expires "}) {
    if (!term.starts_with(start)) continue;
    const DateTime found = date_time_in({term.substr(start.size())}, 0);
    if (found.fault) refuse_privilege(row, *found.fault);
    if (found.day) privilege.until = {found.day->value};
    return found.day || found.fault;
  }
  return false;
}

bool read_privilege_word(const std::string& word, Privilege& privilege) {
  const Vocabularies& known = vocabularies();
  const std::string key = folded(word);
  if (is_listed(key, "supervise|supervisee|supervised")) {
    privilege.status = std::max(privilege.status, PrivilegeStatus::supervised);
    return true;
  }
  if (is_listed(key, "en formation|trainee")) {
    privilege.status = PrivilegeStatus::trainee;
    return true;
  }
  return is_listed(key, "autonome|autonomous") ||
         known.modalities.read(word, privilege.modalities.bits) ||
         known.regions.read(word, privilege.regions.bits) ||
         known.ages.read(word, privilege.ages.bits);
}

/// In "CT, adult; MRI, child", each restriction may be meant for one modality. Reading that as one
/// privilege would also grant CT of children.
bool may_be_several_privileges(const std::string& text) {
  std::vector<bool> runs;  // of modalities (true), and of restrictions
  for (const std::string& word : split(text, ",;+/")) {
    std::uint16_t bits = 0;
    const bool is_modality = vocabularies().modalities.read(word, bits);
    if (runs.empty() || runs.back() != is_modality) runs.push_back(is_modality);
  }
  return std::count(runs.begin(), runs.end(), true) > 1;
}

Privilege privilege_in(const TableRow& row, const std::string& text) {
  const std::size_t problems = row.problem_count();
  Privilege privilege;
  for (const std::string& term : split(text, ",;+")) {  // a date has slashes
    if (read_expiry(row, term, privilege)) continue;
    for (const std::string& word : split(term, "/")) {
      if (read_privilege_word(word, privilege)) continue;
      refuse_privilege(row, bilingual("\"{}\" is not a modality, a region, an age group, "
                                      "\"supervised\", \"trainee\" or \"expires DATE\"",
                                      "« {} » n'est ni une modalité, ni une région, un âge, « "
                                      "supervisé », « en formation » ou « expire le DATE »",
                                      excerpt(word)));
    }
  }
  if (row.problem_count() > problems) return privilege;
  if (may_be_several_privileges(text)) {
    refuse_privilege(
        row, bilingual("\"{}\" may be one privilege or several",
                       "« {} » peut désigner une ou plusieurs habilitations", excerpt(text)));
  } else if (privilege.modalities.bits == 0) {
    refuse_privilege(row,
                     bilingual("the privilege \"{}\" needs a modality",
                               "l'habilitation « {} » doit citer une modalité", excerpt(text)));
  }
  return privilege;
}

}  // namespace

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
  const std::vector<std::string> texts = split(row.text(Column::privileges), "|");
  if (texts.size() > privileges_max) {
    row.refuse(Column::privileges,
               bilingual("more than {} privileges", "plus de {} habilitations", privileges_max));
    return {};
  }
  std::vector<Privilege> privileges;
  privileges.reserve(texts.size());
  for (const std::string& text : texts) privileges.push_back(privilege_in(row, text));
  return privileges;
}

}  // namespace vigie::tables
