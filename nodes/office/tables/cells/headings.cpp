#include "nodes/office/tables/cells/headings.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "messages/support/text.hpp"
#include "messages/types/base/set.hpp"
#include "nodes/office/tables/cells/words.hpp"

namespace vigie::tables {
namespace {

struct Heading {
  Column column;
  Set<TableKind> tables;
  std::string_view english, french, synonyms;
};

constexpr auto of_people = Set<TableKind>::of(TableKind::people);
constexpr auto of_hospitals = Set<TableKind>::of(TableKind::hospitals);
constexpr auto of_shifts = Set<TableKind>::of(TableKind::shifts);
constexpr auto of_readers = Set<TableKind>::of(TableKind::people, TableKind::shifts);

constexpr Heading headings[] = {
    {Column::name, of_readers, "Name", "Nom",
     "nom complet|nom de famille|nom d'exercice|nom prénom|nom et prénom|prénom nom|personne|"
     "lecteur|radiologue|médecin|praticien|full name|last name|family name|surname|person|reader|"
     "radiologist|doctor"},
    {Column::given_name, of_readers, "First name", "Prénom", "prénom d'exercice|given name"},
    {Column::rpps, of_readers, "RPPS", "RPPS", "identifiant RPPS|identifiant PP|code RPPS"},
    {Column::centre, of_readers, "Centre", "Centre", "centre de garde|site|center|guard centre"},
    {Column::roles, of_people, "Roles", "Rôles", "fonction"},
    {Column::privileges, of_people, "Privileges", "Habilitations", "modalités|modalities|modality"},
    {Column::skills, of_people, "Skills", "Compétences",
     "spécialités|surspécialités|specialty|specialties|speciality|specialities"},
    {Column::institution, of_people, "Institution", "Établissement de rattachement",
     "rattachement|home hospital"},
    {Column::home_hours, of_people, "Weekly hours", "Heures hebdomadaires",
     "heures par semaine|home hours"},
    {Column::hospital, of_people, "Hospital", "Hôpital", "établissement|establishment"},
    {Column::area, Set<TableKind>::of(TableKind::people, TableKind::hospitals), "Area",
     "Territoire", "GHT|territory"},
    {Column::qualified_from, of_people, "Qualified from", "Qualification depuis le", ""},
    {Column::qualified_until, of_people, "Qualification expires", "Qualification expire le", ""},
    {Column::qualified_by, of_people, "Qualified by", "Qualification attestée par", ""},
    {Column::left, of_people, "Left", "Parti",
     "partie|parti le|départ|date de départ|date de sortie|a quitté|has left|left on|leaving date"},
    {Column::hospital_name, of_hospitals, "Hospital", "Hôpital",
     "nom|établissement|nom de l'établissement|nom de l'hôpital|raison sociale|name|establishment|"
     "hospital name|display name"},
    {Column::finess, of_hospitals, "FINESS", "FINESS", "FINESS ET|FINESS géographique|code FINESS"},
    {Column::code, of_hospitals, "Code", "Code", "nom court|short name"},
    {Column::entity, of_hospitals, "Legal entity", "Entité juridique", "entité|entity"},
    {Column::centres, of_hospitals, "Centres", "Centres",
     "centres de garde|centre de rattachement|sites|centers|doors"},
    {Column::calendar, of_hospitals, "Calendar", "Calendrier", ""},
    {Column::phone, of_hospitals, "Phone", "Téléphone", "tél"},
    {Column::address, of_hospitals, "Address", "Adresse", ""},
    {Column::authorised, of_hospitals, "Authorised modalities", "Modalités autorisées",
     "modalités|autorisations|modalities|authorised"},
    {Column::recipients, of_hospitals, "Report feeds", "Flux des comptes rendus",
     "flux|destinataires|feeds|recipients"},
    {Column::date, of_shifts, "Date", "Date", "date de début|date début|date de garde|start date"},
    {Column::day, of_shifts, "Day", "Jour", "jour de la semaine|weekday"},
    {Column::start, of_shifts, "Start", "Début",
     "heure de début|heure début|début de garde|de|du|start time|begin|from"},
    {Column::end, of_shifts, "End", "Fin",
     "heure de fin|heure fin|fin de garde|à|au|end time|until|to"},
    {Column::end_date, of_shifts, "End date", "Date de fin", "date fin"},
    {Column::hours, of_shifts, "Hours", "Horaires", "créneau|plage|plage horaire"},
};

/// Without what varies: a remark in brackets, "n°" and plurals.
std::string heading_key(std::string_view heading) {
  std::vector<std::string> words = split(folded(heading.substr(0, heading.find('('))), " ");
  std::erase_if(words, [](const std::string& one) { return is_listed(one, "n|no|numero|number"); });
  for (std::string& word : words) {
    if (word.size() > 3 && word.back() == 's') word.pop_back();
  }
  return support::join_filled(words, "");
}

const std::multimap<std::string, const Heading*>& headings_by_key() {
  static const auto all = [] {
    std::multimap<std::string, const Heading*> keys;
    for (const Heading& heading : headings) {
      keys.emplace(heading_key(heading.english), &heading);
      keys.emplace(heading_key(heading.french), &heading);
      for (const auto& one : split(heading.synonyms, "|")) keys.emplace(heading_key(one), &heading);
    }
    return keys;
  }();
  return all;
}

}  // namespace

std::string_view name_of(TableKind kind) {
  constexpr std::array names = {"people", "hospitals", "shifts"};
  return names.at(static_cast<std::size_t>(kind));
}

std::string title_of(TableKind kind, Language language) {
  constexpr std::array english = {"People", "Hospitals", "Shifts"};
  constexpr std::array french = {"Personnes", "Hôpitaux", "Gardes"};
  return (language == Language::french ? french : english).at(static_cast<std::size_t>(kind));
}

sheets::Message heading_of(Column column) {
  const Heading& heading = *std::ranges::find(headings, column, &Heading::column);
  return bilingual(heading.english, heading.french);
}

std::optional<Column> column_named(TableKind kind, std::string_view heading) {
  const auto [first, last] = headings_by_key().equal_range(heading_key(heading));
  for (auto at = first; at != last; ++at) {
    if (at->second->tables.contains(kind)) return at->second->column;
  }
  return std::nullopt;
}

bool is_heading(std::string_view text) { return headings_by_key().contains(heading_key(text)); }

}  // namespace vigie::tables
