#include "nodes/office/tables/columns/cell_texts.hpp"

#include <algorithm>

#include "messages/support/text.hpp"
#include "nodes/office/tables/columns/name_index.hpp"
#include "nodes/office/tables/columns/terms.hpp"

namespace vigie::tables {
namespace {

std::string qualification_text(const Person& person, Column column, Language language) {
  const Qualification* latest = latest_qualification(person);
  if (!latest) return {};
  if (column == Column::qualified_by) return latest->by;
  const UtcTime date = column == Column::qualified_from ? latest->from : latest->until;
  return date ? day_text({date.value}, language) : std::string();
}

std::string centres_text(const Directory& directory, const std::vector<SiteId>& centres) {
  std::vector<std::string> names;
  names.reserve(centres.size());
  for (const SiteId centre : centres) names.push_back(name_or_nothing(directory.site(centre)));
  return support::join_filled(names, ", ");
}

}  // namespace

const Qualification* latest_qualification(const Person& person) {
  const auto at = std::ranges::max_element(person.qualifications, {}, &Qualification::until);
  return at == person.qualifications.end() ? nullptr : &*at;
}

std::string cell_text(const Directory& directory, const Person& person, Column column,
                      Language language) {
  switch (column) {
    case Column::name:
      return person.name;
    case Column::rpps:
      return person.rpps;
    case Column::roles:
      return roles_text(person.roles, language);
    case Column::centre:
      return name_or_nothing(directory.site(person.site));
    case Column::privileges:
      return privileges_text(person.privileges, language);
    case Column::skills:
      return skills_text(person.skills, language);
    case Column::institution:
      return name_or_nothing(directory.establishment(person.institution));
    case Column::home_hours:
      return person.home_hours ? std::to_string(person.home_hours) : std::string();
    case Column::hospital:
      return name_or_nothing(directory.establishment(person.establishment));
    case Column::area:
      return name_or_nothing(directory.area(person.area));
    case Column::left:
      return {};
    default:
      return qualification_text(person, column, language);
  }
}

std::string cell_text(const Directory& directory, const Establishment& hospital, Column column,
                      Language language) {
  switch (column) {
    case Column::hospital_name:
      return hospital.display_name;
    case Column::finess:
      return hospital.finess;
    case Column::code:
      return hospital.name;
    case Column::entity:
      return name_or_nothing(directory.entity(hospital.legal_entity));
    case Column::centres:
      return centres_text(directory, hospital.doors);
    case Column::area:
      return name_or_nothing(directory.area(hospital.area));
    case Column::calendar:
      return name_or_nothing(directory.calendar(hospital.calendar));
    case Column::phone:
      return hospital.phone;
    case Column::address:
      return hospital.address;
    case Column::authorised:
      return modalities_text(hospital.authorised, language);
    default:
      return support::join_filled(hospital.recipients, ", ");
  }
}

}  // namespace vigie::tables
