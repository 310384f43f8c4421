#include "messages/types/protocol/access.hpp"

#include <algorithm>

namespace vigie {
namespace access_table {
namespace {

enum class Scope : std::uint8_t {
  none,
  tracking,
  observed,
  hospital,
  caseload,
  qualified,
  posted,
  all
};
using Queries = QueryKinds;

struct Row {
  Role role;
  Scope exams, exams_before;
  bool follows;
  Queries queries;
};

using enum QueryKind;
constexpr Queries waiting_room =
    Queries::of(status, exams, exam, why, readers, directory, roster, incidents, aggregates, kept,
                search, federation, local, fault);
static_assert(static_cast<int>(query_kind_last) < 32 && role_count <= 16, "too many for a Set");

template <class... Kinds>
constexpr Queries queries_of(Queries some, Kinds... others) {
  return {some.bits | Queries::of(others...).bits};
}
template <class... Kinds>
constexpr Queries queries_of(QueryKind first, Kinds... others) {
  return Queries::of(first, others...);
}

constexpr Row rows[] = {
#define ACCESS(role, scope, before, follows, queries) \
  {Role::role, Scope::scope, Scope::before, follows, queries_of queries},
#include "messages/types/protocol/access.inc"
#undef ACCESS
};

struct Grant {
  Disclosure of_hospital = Disclosure::hidden, of_others = Disclosure::hidden;
};

Grant grant_of(const Row& row, const Person& person, bool need_to_know, UtcTime now) {
  using enum Disclosure;
  const auto everywhere = [](Disclosure level) { return Grant{level, level}; };
  switch (need_to_know ? row.exams : row.exams_before) {
    case Scope::none:
      break;
    case Scope::tracking:
      return everywhere(tracking);
    case Scope::observed:
      return person.establishment ? Grant{tracking, hidden} : everywhere(tracking);
    case Scope::hospital:
      if (person.establishment) return {clinical, hidden};
      return everywhere(need_to_know ? tracking : clinical);
    case Scope::caseload:
      return everywhere(reason_required);
    case Scope::qualified:
      return everywhere(person.is_qualified(row.role, now) ? clinical : tracking);
    case Scope::posted:
      return person.establishment ? Grant{clinical, hidden} : everywhere(clinical);
    case Scope::all:
      return everywhere(clinical);
  }
  return {};
}

void add_grant(Viewer& viewer, const Row& row, const Grant& grant) {
  const bool opens_caseload = grant.of_others == Disclosure::reason_required;
  const bool shows_more = opens_caseload || grant.of_hospital == Disclosure::clinical;
  const bool shows_clinical = viewer.has_caseload || viewer.of_hospital == Disclosure::clinical;
  if (viewer.role == Role::none || (shows_more && !shows_clinical)) viewer.role = row.role;
  viewer.roles.add(row.role);
  viewer.queries.bits |= row.queries.bits;
  viewer.follows |= row.follows;
  viewer.of_hospital = std::max(viewer.of_hospital, grant.of_hospital);
  viewer.of_others = std::max(viewer.of_others, grant.of_others);
  viewer.has_caseload |= opens_caseload;
}

}  // namespace
}  // namespace access_table

Viewer viewer_of(const Directory& directory, const Person& person, Set<Role> roles, UtcTime now) {
  const bool need_to_know = directory.rules.need_to_know;
  Viewer viewer;
  viewer.person = person.id;
  viewer.hospital = person.establishment;
  bool has_first = false;
  for (const access_table::Row& row : access_table::rows) {
    const bool adds_to_others = need_to_know || row.role > Role::agency;
    if (!roles.contains(row.role) || (!adds_to_others && has_first)) continue;
    has_first |= row.exams != access_table::Scope::posted || !person.establishment;
    access_table::add_grant(viewer, row, access_table::grant_of(row, person, need_to_know, now));
  }
  if (viewer.of_others == Disclosure::clinical) viewer.has_caseload = false;
  if (viewer.only_hospital()) viewer.queries.bits &= ~QueryKinds::of(QueryKind::workload).bits;
  return viewer;
}

Result<Viewer> viewer_of(const Directory& directory, const PublicKey& bytes, UtcTime now,
                         PersonId on_behalf) {
  const Key* key = directory.key_with(bytes);
  const bool is_founded = directory.version != 0;  // before that, there is no key and no exam
  if (is_founded && (!key || !key->is_good(now))) return Error{Errc::unknown_key, {}};
  const Person* owner = key ? directory.person(key->person) : nullptr;
  if (is_founded && !owner && !key->node) return Error{Errc::unknown_key, {}};
  const bool asks_for_another = owner && key->concentrator && on_behalf && on_behalf != owner->id;
  const Person* person = asks_for_another ? directory.person(on_behalf) : owner;
  if (asks_for_another && (!person || person->site != owner->site)) {
    if (directory.rules.need_to_know) return Error{Errc::unauthorised, {}};
    person = owner;
  }
  Viewer viewer;
  if (!owner) {
    viewer = viewer_of(directory, Person{}, Set<Role>::of(Role::node), now);
  } else if (person == owner || !directory.rules.need_to_know) {
    viewer = viewer_of(directory, *owner, roles_through(*key, *owner), now);
    viewer.person = person->id;
  } else {
    viewer = viewer_of(directory, *person, roles_through(*key, *person), now);
  }
  if (key) viewer.key = key->id;
  return viewer;
}

std::string_view delivery_code(std::string_view detail) {
  const std::string_view first = detail.substr(0, detail.find(' '));
  for (const std::string_view code : {"AA", "AE", "AR", "CA", "CE", "CR"}) {
    if (first == code) return first;
  }
  // What the node itself notes when it has no answer: a timeout, or the name of an Errc.
  const bool is_own = detail == unanswered_detail ||
                      detail.find_first_not_of("abcdefghijklmnopqrstuvwxyz_") == detail.npos;
  return is_own ? detail : std::string_view();
}

}  // namespace vigie
