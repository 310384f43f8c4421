// A row is the hospital with its FINESS number, else with its code, else with its name.
#include <algorithm>
#include <map>

#include "config/settings/values.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"
#include "nodes/office/tables/cells/table_row.hpp"
#include "nodes/office/tables/columns/name_index.hpp"
#include "nodes/office/tables/columns/terms.hpp"
#include "nodes/office/tables/merging.hpp"

namespace vigie::tables {
namespace {

constexpr std::size_t code_bytes_max = 32, recipients_max = 8;

/// "ch-saint-eloi" for "CH Saint-Éloi".
std::string code_for(const std::string& name) {
  std::string code = folded(name);
  std::erase_if(code, [](char c) { return (c & 0x80) != 0; });
  return support::join_filled(split(code.substr(0, code_bytes_max), " "), "-");
}

/// Shortens a name that is too long for a code. Its place is usually the first or the last word
/// that is not common to many hospitals, so those two are kept longest.
std::string code_from_name(const std::string& name) {
  if (folded(name).size() <= code_bytes_max) return code_for(name);
  constexpr std::string_view kinds =
      "centre|groupe|groupement|hospitalier|hospitalo|hopital|hopitaux|universitaire|"
      "universitaires|"
      "regional|intercommunal|departemental|general|specialise|prive|public|etablissement|sante|"
      "clinique|polyclinique|assistance|publique|instruction|armees";
  std::string initials;
  std::vector<std::string> words;
  for (const std::string& word : split(folded(name), " ")) {
    if (is_listed(word, "d|de|des|du|l|la|le|les|et|site")) continue;
    if (is_listed(word, kinds)) {
      if (words.empty() && initials.size() < 5) initials += word.front();
    } else if (initials.empty() && words.empty() && place_words(word).empty()) {
      initials = word;  // such as CHU
    } else {
      words.push_back(word);
    }
  }
  const auto joined = [&] { return initials + ' ' + support::join_filled(words, " "); };
  while (words.size() > 2 && joined().size() > code_bytes_max) {
    const auto common = std::ranges::find_if(
        words, [](const std::string& word) { return is_listed(word, "saint|sainte|sur|sous|en"); });
    words.erase(common == words.end() ? words.begin() + 1 : common);
  }
  return code_for(joined());
}

/// As a number, a French phone number has lost its leading zero.
std::string phone_in(const TableRow& row) {
  const std::string& phone = row.text(Column::phone);
  const bool is_short = phone.size() == 9 && phone.front() != '0' && support::all_digits(phone);
  return is_short ? '0' + phone : phone;
}

std::vector<std::string> recipients_in(const TableRow& row) {
  std::vector<std::string> feeds = items_in(row, Column::recipients, settings::is_name);
  if (feeds.size() > recipients_max || !std::ranges::all_of(feeds, settings::is_name)) {
    row.refuse(Column::recipients, "\"{}\" is not a list of up to 8 feed names (a-z, 0-9 and -)",
               "« {} » n'est pas une liste d'au plus 8 noms de flux (a-z, 0-9 et -)");
  }
  return feeds;
}

class HospitalMerger {
 public:
  HospitalMerger(const ImportOptions& options, ImportPlan& plan)
      : options_(options),
        plan_(plan),
        d_(plan.directory),
        centres_(centre_index(d_)),
        hospitals_(hospital_index(d_)),
        entities_(index_of(d_.entities, {"legal entity", "entité juridique"})),
        areas_(index_of(d_.areas, {"area", "territoire"})),
        calendars_(index_of(d_.calendars, {"calendar", "calendrier"})) {
    for (const Establishment& hospital : d_.establishments) {
      remember(hospital);
      by_words_.emplace(place_words(display_name_of(hospital)), hospital.id);
    }
  }

  void merge(const TableRow& row) {
    const std::size_t problems = row.problem_count();
    const auto finess = register_number_in(row, Column::finess);
    const Establishment* known = finess ? identify(row, *finess) : nullptr;
    const bool is_identified = row.problem_count() == problems;
    Establishment hospital = known ? *known : new_hospital(row);
    for (const Column column : hospital_columns) {
      if (is_edited(d_, hospital, row, column)) read(row, column, hospital);
    }
    if (!is_identified) return;
    known ? check_identity(row, *known, hospital, *finess) : warn_of_namesake(row, hospital);
    const bool has_default = !known && !hospital.calendar && d_.calendars.size() == 1;
    if (has_default) hospital.calendar = d_.calendars.front().id;
    if (row.has(Column::finess) && *finess != hospital.finess) {
      warn_of_check_digit(row, Column::finess, *finess);
      hospital.finess = *finess;
    }
    check(row, hospital, known, row.problem_count() == problems);
    if (!hospital.legal_entity) hospital.legal_entity = entity_named(row, hospital.name);
    keep(row, known, std::move(hospital));
  }

 private:
  void remember(const Establishment& hospital) {
    if (!hospital.finess.empty()) by_finess_[hospital.finess] = hospital.id;
    by_code_[hospital.name] = hospital.id;
  }

  /// Null: a new one, or the row was refused.
  const Establishment* identify(const TableRow& row, const std::string& finess) {
    const Establishment* known = nullptr;
    const std::string& code = row.text(Column::code);
    if (const auto at = by_finess_.find(finess); at != by_finess_.end()) {
      known = d_.establishment(at->second);
    } else if (!code.empty()) {
      const auto coded = by_code_.find(code_for(code));
      if (coded != by_code_.end()) known = d_.establishment(coded->second);
    } else if (const auto& name = row.text(Column::hospital_name);
               !hospitals_.matches(name).empty()) {
      known = d_.establishment(hospitals_.find<EstablishmentId>(row, Column::hospital_name));
      if (known && !finess.empty() && !known->finess.empty()) {
        refuse_other_finess(row, *known);
        return nullptr;
      }
    }
    if (const auto earlier = known ? rows_.find(known->id) : rows_.end(); earlier != rows_.end()) {
      row.refuse(known->finess == finess && !finess.empty() ? Column::finess
                 : code.empty()                             ? Column::hospital_name
                                                            : Column::code,
                 bilingual("row {} is already this hospital", "la ligne {} décrit déjà cet hôpital",
                           earlier->second->number_for(row)));
    }
    return known;
  }

  static void refuse_other_finess(const TableRow& row, const Establishment& known) {
    row.refuse(
        Column::finess,
        bilingual(
            "the directory has {} with the FINESS number {}; correct this row, or give it a Code: "
            "{} to change that number, or a new one for another hospital",
            "l'annuaire connaît déjà {} sous le numéro FINESS {} ; corrigez cette ligne, ou "
            "donnez-lui un Code : {} pour changer ce numéro, ou un nouveau pour un autre hôpital",
            display_name_of(known), known.finess, known.name));
  }

  /// A wrong digit can also give another hospital's number.
  void check_identity(const TableRow& row, const Establishment& known, const Establishment& edited,
                      const std::string& finess) const {
    if (!known.finess.empty() && !finess.empty() && finess != known.finess) {
      row.warn(Column::finess, bilingual("the FINESS number of {} changes from {} to {}",
                                         "le numéro FINESS de {} passe de {} à {}",
                                         display_name_of(known), known.finess, finess));
    }
    const bool is_renamed =
        !edited.display_name.empty() && edited.display_name != known.display_name;
    if (!is_renamed || options_.allows_renames || finess.empty() || !row.text(Column::code).empty())
      return;
    const NameWords written = place_words(edited.display_name),
                    before = place_words(display_name_of(known));
    if (written == before || share_a_word(written, before)) return;
    row.refuse(Column::hospital_name,
               wholly_different_name(finess, display_name_of(known), edited.display_name));
  }

  void warn_of_namesake(const TableRow& row, const Establishment& added) const {
    const auto similar = by_words_.find(place_words(display_name_of(added)));
    if (similar == by_words_.end() || similar->first.empty()) return;
    const Establishment& other = *d_.establishment(similar->second);
    row.warn(
        Column::hospital_name,
        bilingual(
            "the directory has {} (code {}); this row adds a second hospital with a similar name",
            "l'annuaire connaît déjà {} (code {}) ; cette ligne ajoute un deuxième hôpital au nom "
            "voisin",
            display_name_of(other), other.name));
  }

  Establishment new_hospital(const TableRow& row) const {
    Establishment hospital;
    hospital.id = {new_id(d_, PartyKind::hospital, options_.now)};
    const std::string& code = row.text(Column::code);
    hospital.name = code.empty() ? code_from_name(row.text(Column::hospital_name)) : code_for(code);
    return hospital;
  }

  void read(const TableRow& row, Column column, Establishment& hospital) {
    const std::string& text = row.text(column);
    switch (column) {
      case Column::hospital_name:
        if (check_text(row, column, text, limits::name_bytes)) hospital.display_name = text;
        break;
      case Column::entity:
        if (!text.empty()) hospital.legal_entity = entity_named(row, text);
        break;
      case Column::centres:
        hospital.doors = centres_in(row);
        break;
      case Column::area:
        hospital.area = areas_.find<AreaId>(row, column);
        break;
      case Column::calendar:
        hospital.calendar = calendars_.find<CalendarId>(row, column);
        break;
      case Column::phone:
        if (check_text(row, column, text, limits::name_bytes)) hospital.phone = phone_in(row);
        break;
      case Column::address:
        if (check_text(row, column, text, limits::address_bytes)) hospital.address = text;
        break;
      case Column::authorised:
        hospital.authorised = authorised_in(row);
        break;
      case Column::recipients:
        hospital.recipients = recipients_in(row);
        break;
      default:  // the code and the FINESS number identify it
        break;
    }
  }

  std::vector<SiteId> centres_in(const TableRow& row) const {
    std::vector<SiteId> centres;
    const auto is_known = [&](const std::string& name) { return !centres_.matches(name).empty(); };
    for (const std::string& name : items_in(row, Column::centres, is_known)) {
      const SiteId id{static_cast<SiteId::rep>(centres_.find(row, Column::centres, name))};
      if (id && !std::ranges::contains(centres, id)) centres.push_back(id);
    }
    return centres;
  }

  /// Adds it if there is none of that name.
  LegalEntityId entity_named(const TableRow& row, const std::string& name) {
    if (!entities_.matches(name).empty()) return {entities_.find(row, Column::entity, name)};
    if (name.empty() || !check_text(row, Column::entity, name, limits::name_bytes)) return {};
    LegalEntity entity;
    entity.id = {d_.entities.empty() ? 1 : d_.entities.back().id.value + 1};
    entity.name = name;
    entities_.add(name, entity.id.value);
    return d_.entities.emplace_back(std::move(entity)).id;
  }

  /// @param is_read No cell was refused, so an empty value is one that the row lacks.
  void check(const TableRow& row, const Establishment& hospital, const Establishment* known,
             bool is_read) const {
    const std::string& code = row.text(Column::code);
    if (known && !code.empty() && code_for(code) != code_for(known->name)) {
      row.refuse(
          Column::code,
          bilingual("this FINESS number is that of {}; an import cannot change a code, "
                    "because the centres' settings use it",
                    "ce numéro FINESS est celui de {} ; un import ne change pas un code, car "
                    "les réglages des centres s'en servent",
                    known->name));
    } else if (!known && hospital.name.empty()) {
      row.refuse(Column::hospital_name, "a new hospital needs a name or a code",
                 "un nouvel hôpital doit avoir un nom ou un code");
    } else if (!known && by_code_.contains(hospital.name)) {
      row.refuse(Column::code,
                 bilingual("another hospital has the code {}; give this row a code of its own",
                           "un autre hôpital a le code {} ; donnez un code propre à cette ligne",
                           hospital.name));
    }
    if (!is_read) return;
    if (hospital.doors.empty()) {
      row.refuse(Column::centres, "a hospital needs at least one centre",
                 "un hôpital doit avoir au moins un centre");
    }
    if (!hospital.calendar && !d_.calendars.empty() && (!known || known->calendar)) {
      row.refuse(Column::calendar, "a hospital needs a calendar, which defines its guard hours",
                 "un hôpital doit avoir un calendrier, qui définit ses heures de garde");
    }
  }

  void warn_of_new(const TableRow& row, const Establishment& hospital) const {
    const Place place = d_.place(hospital.id);
    const auto covers = [&](const Agreement& agreement) {
      for (auto bit = std::uint8_t{1}; bit <= static_cast<std::uint8_t>(Modality::other); ++bit) {
        if (agreement.covers(place, Modality{bit})) return true;
      }
      return false;
    };
    if (std::ranges::none_of(d_.agreements, covers)) {
      row.warn(Column::hospital_name,
               {"no agreement covers this hospital yet, so its requests will be refused",
                "aucune convention ne couvre encore cet hôpital : ses demandes seront refusées"});
    }
    if (hospital.recipients.empty()) {
      row.warn(Column::recipients,
               {"this hospital has no report feed, so it will get no report by HL7",
                "cet hôpital n'a pas de flux : il ne recevra aucun compte rendu par HL7"});
    }
  }

  /// Also after a problem, so that later rows that name the hospital are not refused for it.
  void keep(const TableRow& row, const Establishment* known, Establishment hospital) {
    rows_[hospital.id] = &row;
    if (known && *known == hospital) return void(++plan_.unchanged);
    plan_.changes.push_back({known ? Change::Action::changed : Change::Action::added,
                             TableKind::hospitals, display_name_of(hospital),
                             differences(d_, known, hospital, hospital_columns)});
    remember(hospital);
    if (known) {
      d_.establishments[static_cast<std::size_t>(known - d_.establishments.data())] =
          std::move(hospital);
    } else {
      warn_of_new(row, d_.establishments.emplace_back(std::move(hospital)));
    }
  }

  const ImportOptions& options_;
  ImportPlan& plan_;
  Directory& d_;
  NameIndex centres_, hospitals_, entities_, areas_, calendars_;
  std::map<std::string, EstablishmentId> by_finess_, by_code_;
  std::map<NameWords, EstablishmentId> by_words_;  ///< as before the import
  std::map<EstablishmentId, const TableRow*> rows_;
};

}  // namespace

void merge_hospitals(const std::vector<TableRow>& rows, const ImportOptions& options,
                     ImportPlan& plan) {
  HospitalMerger merger(options, plan);
  for (const TableRow& row : rows) merger.merge(row);
}

}  // namespace vigie::tables
