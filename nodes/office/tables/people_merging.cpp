// A row is the person with its RPPS number. A row without one is the person of that name.
#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <utility>

#include "config/settings/values.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/node/identities.hpp"
#include "messages/workflow/extension.hpp"
#include "nodes/office/tables/cells/table_row.hpp"
#include "nodes/office/tables/columns/name_index.hpp"
#include "nodes/office/tables/columns/terms.hpp"
#include "nodes/office/tables/merging.hpp"

namespace vigie::tables {
namespace {

std::uint16_t home_hours_in(const TableRow& row) {
  const std::string& text = row.text(Column::home_hours);
  std::uint16_t hours = 0;
  const char* end = std::from_chars(text.data(), text.data() + text.size(), hours).ptr;
  const bool is_whole = !*end || is_listed(end, "h| h|,0|.0|,00|.00");
  if (!text.empty() && (!is_whole || hours < 1 || hours > 168)) {
    row.refuse(Column::home_hours, "\"{}\" is not a whole number of hours from 1 to 168",
               "« {} » n'est pas un nombre entier d'heures de 1 à 168");
  }
  return hours;
}

void read_qualification(const TableRow& row, Column column, Person& person) {
  const Qualification* latest = latest_qualification(person);
  Qualification& qualification =
      latest
          ? person.qualifications[static_cast<std::size_t>(latest - person.qualifications.data())]
          : person.qualifications.emplace_back(Qualification{Role::regulator});
  if (column == Column::qualified_from) qualification.from = date_in(row, column);
  if (column == Column::qualified_by) {
    check_text(row, column, qualification.by = row.text(column), limits::name_bytes);
  }
  if (column == Column::qualified_until) qualification.until = date_in(row, column);
}

void check_qualifications(const TableRow& row, const Person& person) {
  const auto is_dated = [](const Qualification& q) { return q.from && q.from < q.until; };
  const bool is_missing = person.roles.contains(Role::regulator) && person.qualifications.empty();
  if (!is_missing && std::ranges::all_of(person.qualifications, is_dated)) return;
  row.refuse(Column::qualified_until,
             "a regulator needs a qualification, with its first day and a later expiry date",
             "un régulateur doit avoir une qualification, avec son premier jour et une date "
             "d'expiration postérieure");
}

void warn_of_earlier_ends(const TableRow& row, const Person& known, const Person& edited) {
  for (const auto& end : presentation::earlier_ends(known, edited)) {
    row.warn(Column::name,
             bilingual("this row shortens a right of {} from {} to {}, which may undo an extension",
                       "cette ligne avance une échéance de {} du {} au {}, ce qui peut annuler une "
                       "prolongation",
                       known.name, settings::date_text(end.was), settings::date_text(end.is)));
  }
}

class PeopleMerger {
 public:
  PeopleMerger(const ImportOptions& options, ImportPlan& plan)
      : options_(options),
        plan_(plan),
        d_(plan.directory),
        centres_(centre_index(d_)),
        hospitals_(hospital_index(d_)),
        areas_(index_of(d_.areas, {"area", "territoire"})),
        people_(index_of(without_retired(d_).people, {"person", "personne"})) {
    for (const Person& person : d_.people) {
      if (person.is_retired()) {
        if (!person.rpps.empty()) by_rpps_.emplace(person.rpps, person.id);
        continue;
      }
      if (!person.rpps.empty()) by_rpps_[person.rpps] = person.id;
      by_words_.emplace(name_words(person.name), person.id);
    }
    for (const Shift& shift : d_.roster) on_roster_.insert(shift.person);
  }

  void merge(const TableRow& row) {
    const std::size_t problems = row.problem_count();
    const auto rpps = register_number_in(row, Column::rpps);
    const Person* known = rpps ? identify(row, *rpps) : nullptr;
    const bool is_identified = row.problem_count() == problems;
    Person person = known ? *known : Person{};
    if (is_identified || !known) read_name(row, person);
    read_cells(row, person);
    if (!is_identified) return;
    const bool leaves = has_left(row, d_, known, options_.now);
    if (known && (rpps->empty() || known->rpps.empty()))
      check_same_person(row, *known, person, leaves);
    if (leaves && known) rows_[known->id] = &row;
    if (leaves) return merge_departure(row, known, options_, plan_);
    if (known && known->is_retired()) {
      row.warn(Column::rpps, {"this person has left; the row reinstates them, without their keys",
                              "cette personne est partie ; la ligne la réintègre, sans ses clés"});
    }
    if (!known && !rpps->empty()) check_new_namesake(row, *rpps);
    if (!known) person.id = {new_id(d_, PartyKind::person, options_.now)};
    if (!rpps->empty() && *rpps != person.rpps) {
      warn_of_check_digit(row, Column::rpps, person.rpps = *rpps);
      by_rpps_[*rpps] = person.id;
    }
    rows_[person.id] = &row;
    if (known && *known == person) return void(++plan_.unchanged);
    if (row.problem_count() == problems) check(row, person);
    if (known) warn_of_earlier_ends(row, *known, person);
    keep(known, std::move(person));
  }

  /// The directory's file, the consoles and the board tell namesakes apart by their numbers.
  void check_namesakes() const {
    std::map<std::string_view, std::vector<const Person*>> bearers;
    for (const Person& person : d_.people) {
      if (!person.is_retired()) bearers[person.name].push_back(&person);
    }
    for (const auto& [name, people] : bearers) {
      const auto lacks_rpps = [](const Person* person) { return person->rpps.empty(); };
      if (name.empty() || people.size() < 2 || std::ranges::none_of(people, lacks_rpps)) continue;
      for (const Person* person : people) {
        if (!changed_.contains(person->id)) continue;
        rows_.at(person->id)
            ->refuse(
                Column::name, "people may share the name \"{}\" only if each has an RPPS number",
                "plusieurs personnes ne peuvent s'appeler « {} » que si chacune a un numéro RPPS");
      }
    }
  }

  /// Once all rows are merged, since a later one may add a namesake.
  void label_changes() {
    const auto labels = person_labels(d_);
    for (const auto& [id, change] : changed_) plan_.changes[change].subject = labels.at(id);
  }

 private:
  /// Null: a new person, or the row was refused.
  const Person* identify(const TableRow& row, const std::string& rpps) {
    const auto numbered = by_rpps_.find(rpps);
    const bool is_numbered = numbered != by_rpps_.end();
    const Person* known = is_numbered ? d_.person(numbered->second) : named(row, rpps);
    if (const auto earlier = known ? rows_.find(known->id) : rows_.end(); earlier != rows_.end()) {
      row.refuse(
          is_numbered ? Column::rpps : Column::name,
          bilingual("row {} is already this person", "la ligne {} décrit déjà cette personne",
                    earlier->second->number_for(row)));
    }
    return known;
  }

  /// With a new RPPS number, a person of that name who has none gets it.
  const Person* named(const TableRow& row, const std::string& rpps) const {
    const std::string name = person_name_in(row);
    const std::set<std::uint32_t>& found = people_.matches(name);
    const Person* known = found.empty() ? nullptr : d_.person({*found.begin()});
    if (!rpps.empty()) return found.size() == 1 && known->rpps.empty() ? known : nullptr;
    if (found.size() > 1 || (known && !known->rpps.empty() && row.has(Column::rpps))) {
      row.refuse(Column::rpps,
                 bilingual("the directory has \"{}\" with an RPPS number; give it in this row too",
                           "l'annuaire connaît « {} » avec un numéro RPPS ; indiquez-le aussi sur "
                           "cette ligne",
                           excerpt(name)));
    }
    return known;
  }

  /// A row that only a name identifies may mean a namesake, whose rights would go to this person.
  static void check_same_person(const TableRow& row, const Person& known, const Person& edited,
                                bool leaves) {
    const auto moves = [](auto from, auto to) { return from && to && from != to; };
    const bool has_other_job =
        edited.roles.bits != 0 && (known.roles.bits & edited.roles.bits) == 0;
    if (!has_other_job && !moves(known.establishment, edited.establishment) &&
        !moves(known.area, edited.area))
      return;
    const Message cause = bilingual(
        "the directory has {} with another hospital, area or role, and this row changes that "
        "person; if it means a namesake, make the names differ",
        "l'annuaire connaît {} avec un autre hôpital, territoire ou rôle, et cette ligne modifie "
        "cette personne ; s'il s'agit d'un homonyme, distinguez les noms",
        known.name);
    leaves ? row.refuse(Column::name, cause) : row.warn(Column::name, cause);
  }

  /// Two doctors may share a name, but one wrong digit always breaks the check digit.
  void check_new_namesake(const TableRow& row, const std::string& rpps) const {
    const auto namesake = by_words_.find(name_words(person_name_in(row)));
    if (namesake == by_words_.end() || namesake->first.empty()) return;
    const Person& other = *d_.person(namesake->second);
    const std::string its_rpps = other.rpps.empty() ? "–" : other.rpps;
    if (!settings::has_check_digit(rpps)) {
      return row.refuse(Column::rpps,
                        bilingual("the directory has {} (RPPS {}), and the check digit "
                                  "of {} is wrong; correct the number",
                                  "l'annuaire connaît déjà {} (RPPS {}), et la clé de "
                                  "contrôle de {} est fausse ; corrigez le numéro",
                                  other.name, its_rpps, rpps));
    }
    row.warn(
        Column::rpps,
        bilingual(
            "the directory has {} (RPPS {}), so the number {} adds a second person of that name",
            "l'annuaire connaît déjà {} (RPPS {}) : le numéro {} ajoute une deuxième personne de "
            "ce nom",
            other.name, its_rpps, rpps));
  }

  void read_name(const TableRow& row, Person& person) {
    const std::string name = person_name_in(row);
    if (name.empty() || name == tidied(person.name)) return;
    if (person.name.empty() || is_accepted_rename(row, person, name)) {
      check_text(row, Column::name, person.name = name, limits::name_bytes);
    }
  }

  bool is_accepted_rename(const TableRow& row, const Person& person, const std::string& name) {
    const NameWords written = name_words(name), known = name_words(person.name);
    if (is_part_of_name(known, written)) return true;  // respelled or completed
    if (is_part_of_name(written, known)) {
      if (std::exchange(has_kept_name_, true)) return false;
      row.warn(
          Column::name,
          bilingual(
              "\"{}\" is only a part of {}; here and in such rows below, the full name stays",
              "« {} » n'est qu'une partie de {} ; ici et aux lignes semblables, le nom complet "
              "est conservé",
              excerpt(name), person.name));
      return false;
    }
    if (!options_.allows_renames && !share_a_word(written, known)) {
      row.refuse(Column::name, wholly_different_name(person.rpps, person.name, name));
      return false;
    }
    row.warn(
        Column::name,
        bilingual("{} (RPPS {}) is renamed \"{}\"; check that it is the same person",
                  "{} (RPPS {}) prend le nom « {} » ; vérifiez qu'il s'agit de la même personne",
                  person.name, person.rpps, excerpt(name)));
    return true;
  }

  void read_cells(const TableRow& row, Person& person) const {
    const Person before = person;
    for (const Column column : person_columns) {
      if (is_edited(d_, before, row, column)) read(row, column, person);
    }
    std::erase(person.qualifications, Qualification{Role::regulator});
    // A list of radiologists needs no column of roles.
    if (person.roles.bits == 0 && !row.has(Column::roles)) person.roles.add(Role::reader);
    // In such a list, a radiologist's hospital is where they are employed.
    const bool is_employer = person.roles == Set<Role>::of(Role::reader) && !before.establishment &&
                             row.has(Column::hospital) && !row.has(Column::institution);
    if (is_employer) person.institution = std::exchange(person.establishment, {});
  }

  void read(const TableRow& row, Column column, Person& person) const {
    switch (column) {
      case Column::roles:
        person.roles = roles_in(row);
        break;
      case Column::centre:
        person.site = centres_.find<SiteId>(row, column);
        break;
      case Column::privileges:
        person.privileges = privileges_in(row);
        break;
      case Column::skills:
        person.skills = skills_in(row);
        break;
      case Column::institution:
        person.institution = hospitals_.find<EstablishmentId>(row, column);
        break;
      case Column::home_hours:
        person.home_hours = home_hours_in(row);
        break;
      case Column::hospital:
        person.establishment = hospitals_.find<EstablishmentId>(row, column);
        break;
      case Column::area:
        person.area = areas_.find<AreaId>(row, column);
        break;
      case Column::qualified_from:
      case Column::qualified_by:
      case Column::qualified_until:
        read_qualification(row, column, person);
        break;
      default:  // the name and the RPPS number identify the person
        break;
    }
  }

  /// The rules of the directory's file, so that `vigie directory show` writes one that loads.
  void check(const TableRow& row, const Person& person) const {
    if (person.name.empty()) row.refuse(Column::name, "the name is missing", "le nom manque");
    if (person.roles.bits == 0) {
      return row.refuse(
          Column::roles,
          "the role is missing; for a person who has left, write yes in a column \"Left\"",
          "le rôle manque ; pour un départ, écrivez oui dans une colonne « Parti »");
    }
    if (person.roles.contains(Role::agency) != static_cast<bool>(person.area)) {
      row.refuse(Column::area, "a health agency needs an area, and no other role has one",
                 "une agence de santé doit avoir un territoire, et aucun autre rôle n'en a");
    }
    check_qualifications(row, person);
    person.roles.contains(Role::reader) ? check_reader(row, person) : check_other(row, person);
    const bool is_staff =
        person.roles.contains(Role::requester) || person.roles.contains(Role::technologist);
    if (is_staff && !person.establishment) {
      row.warn(Column::hospital, {"without a hospital, this person acts for all hospitals",
                                  "sans hôpital, cette personne agit pour tous les hôpitaux"});
    }
    if (person.roles.contains(Role::regulator) && !person.qualifications.empty() &&
        !person.is_qualified(Role::regulator, options_.now)) {
      row.warn(Column::qualified_until, {"this regulator has no qualification that is valid today",
                                         "ce régulateur n'a pas de qualification valide ce jour"});
    }
  }

  void check_reader(const TableRow& row, const Person& person) const {
    if (person.rpps.empty()) {
      row.refuse(Column::rpps, "a reader needs an RPPS number",
                 "un lecteur doit avoir un numéro RPPS");
    }
    if (!person.site || d_.site(person.site)->posts == 0) {
      row.refuse(Column::centre, "a reader needs a centre that has reading posts",
                 "un lecteur doit avoir un centre doté de postes de lecture");
    }
    if (person.privileges.empty()) {
      row.refuse(Column::privileges, "a reader needs privileges, such as \"CT, MRI\"",
                 "un lecteur doit avoir des habilitations, par exemple « TDM, IRM »");
    }
    const auto has_expired = [&](const Privilege& one) {
      return one.until && one.until <= options_.now;
    };
    if (std::ranges::any_of(person.privileges, has_expired)) {
      row.warn(Column::privileges,
               {"a privilege has already expired", "une habilitation a déjà expiré"});
    }
  }

  void check_other(const TableRow& row, const Person& person) const {
    if (on_roster_.contains(person.id)) {
      row.refuse(Column::roles, "this person has shifts in the roster, and so must stay a reader",
                 "cette personne figure au tableau de garde, et doit donc rester lecteur");
    } else if (!person.privileges.empty() || person.skills.bits || person.institution ||
               person.home_hours) {
      row.refuse(Column::roles,
                 "only a reader has privileges, skills, an institution or weekly hours",
                 "seul un lecteur a des habilitations, des compétences, un établissement de "
                 "rattachement ou des heures hebdomadaires");
    }
  }

  void keep(const Person* known, Person person) {
    changed_[person.id] = plan_.changes.size();
    plan_.changes.push_back({known ? Change::Action::changed : Change::Action::added,
                             TableKind::people, person.name,
                             differences(d_, known, person, person_columns)});
    if (known) {
      d_.people[static_cast<std::size_t>(known - d_.people.data())] = std::move(person);
    } else {
      d_.people.push_back(std::move(person));
    }
  }

  const ImportOptions& options_;
  ImportPlan& plan_;
  Directory& d_;
  NameIndex centres_, hospitals_, areas_;
  NameIndex people_;  ///< as before the import
  std::map<std::string, PersonId> by_rpps_;
  std::map<NameWords, PersonId> by_words_;  ///< as before the import
  std::set<PersonId> on_roster_;
  std::map<PersonId, std::size_t> changed_;  ///< positions in ImportPlan::changes
  bool has_kept_name_ = false;
  std::map<PersonId, const TableRow*> rows_;
};

}  // namespace

void merge_people(const std::vector<TableRow>& rows, const ImportOptions& options,
                  ImportPlan& plan) {
  PeopleMerger merger(options, plan);
  for (const TableRow& row : rows) merger.merge(row);
  merger.check_namesakes();
  merger.label_changes();
}

}  // namespace vigie::tables
