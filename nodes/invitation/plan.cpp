#include "nodes/invitation/plan.hpp"

#include <algorithm>
#include <cctype>
#include <optional>
#include <tuple>
#include <utility>

#include "actors/core/room/rules/invitations.hpp"
#include "config/settings/values.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/base/utf8.hpp"
#include "messages/types/node/new_id.hpp"
#include "nodes/link/curve.hpp"

namespace vigie::invitation {
namespace {

constexpr Millis lifetime = 72_h;

Error wrong(const std::string& field, const std::string& cause) {
  Error error = bad_value(field + ": " + cause);
  error.reason.about = {field};
  return error;
}

/// A part of a name is not enough: the link would give access as another person.
bool is_named(const Person& person, const std::string& typed) {
  return support::lower_case(person.name) == support::lower_case(support::trim(typed)) ||
         std::to_string(person.id.value) == typed;
}

Result<Person> known_person(const Directory& directory, const Invitee& invitee) {
  const auto fits = [&](const Person& one) {
    return !one.is_retired() && is_named(one, invitee.person);
  };
  if (std::ranges::count_if(directory.people, fits) != 1) {
    return wrong(
        "person",
        settings::in_quotes(invitee.person) +
            " is not the whole name or the id of exactly one person. A new "
            "person also needs their roles, and a radiologist an RPPS number and a centre");
  }
  return *std::ranges::find_if(directory.people, fits);
}

bool has_any_role(const Person& person, auto... roles) {
  return (person.roles.contains(roles) || ...);
}

Result<void> set_roles(Person& person, const Invitee& invitee) {
  for (const std::string& name : support::split(invitee.roles, ", ")) {
    Role role = Role::none;
    if (!role_of(name, role) || Set<Role>::of(Role::none, Role::node, Role::board).contains(role)) {
      return wrong("roles",
                   "expected requester, technologist, reader, regulator, assistant, duty_head, "
                   "site_lead, administrator, auditor, support, observer, agency or gateway");
    }
    person.roles.add(role);
  }
  // A doctor's details mean a radiologist, unless a role names another profession.
  const bool has_details = !(invitee.rpps + invitee.modalities + invitee.regulator_until).empty();
  const bool has_profession =
      has_any_role(person, Role::requester, Role::technologist, Role::regulator, Role::assistant,
                   Role::agency, Role::gateway);
  if (person.roles.empty() || (has_details && !has_profession)) person.roles.add(Role::reader);
  if (!invitee.regulator_until.empty()) person.roles.add(Role::regulator);
  return {};
}

/// Without a hospital, a requester or a technologist would act for all of them.
Result<void> set_hospital(Person& person, const Invitee& invitee, const Directory& directory) {
  const bool is_staff = has_any_role(person, Role::requester, Role::technologist);
  if (!is_staff && invitee.hospital.empty()) return {};
  if (!is_staff &&
      !has_any_role(person, Role::assistant, Role::auditor, Role::observer, Role::gateway))
    return wrong("hospital",
                 "it needs a role that a hospital limits, such as requester or technologist");
  const Establishment* hospital = directory.establishment_named(invitee.hospital);
  if (!hospital) return wrong("hospital", "expected their hospital's name in the directory");
  person.establishment = hospital->id;
  return {};
}

Result<void> set_centre(Person& person, const Invitee& invitee, const Directory& directory) {
  if (invitee.centre.empty() && !has_any_role(person, Role::reader, Role::site_lead)) return {};
  const Site* site = directory.site_named(invitee.centre);
  if (!site || site->posts == 0 || site->membership == Membership::removed)
    return wrong("centre", "expected the name of a centre that has reading posts");
  person.site = site->id;
  return {};
}

Result<void> set_area(Person& person, const Invitee& invitee, const Directory& directory) {
  const bool is_agency = person.roles.contains(Role::agency);
  if (!is_agency && invitee.area.empty()) return {};
  const auto area = std::ranges::find(directory.areas, invitee.area, &Area::name);
  if (!is_agency || area == directory.areas.end())
    return wrong("area", "expected the name of an area, for the role agency only");
  person.area = area->id;
  return {};
}

Result<void> set_rpps(Person& person, const Invitee& invitee) {
  if (invitee.rpps.empty() && !person.roles.contains(Role::reader)) return {};
  person.rpps = settings::parse_rpps(invitee.rpps).value_or("");
  if (!person.rpps.empty() && settings::has_check_digit(person.rpps)) return {};
  return wrong("rpps", "expected 11 digits with a correct check digit");
}

Result<void> set_privilege(Person& person, const Invitee& invitee) {
  auto names = support::split(support::upper_case(invitee.modalities), ", ");
  if (!person.roles.contains(Role::reader)) {
    if (names.empty()) return {};
    return wrong("modalities", "they need the role reader");
  }
  Privilege& privilege = person.privileges.emplace_back();
  if (names.empty()) names = {"CT", "MR", "CR", "DX"};
  for (const std::string& name : names) {
    const Modality modality = modality_of(name);
    if (name_of(modality) != name) return wrong("modalities", "expected codes such as CT, MR");
    privilege.modalities.add(modality);
  }
  return {};
}

Result<void> set_qualification(Person& person, const Invitee& invitee, UtcTime now) {
  if (!person.roles.contains(Role::regulator)) return {};
  const auto until = settings::parse_day_or_moment(invitee.regulator_until);
  if (!until || *until <= now || settings::date_text(*until) != invitee.regulator_until) {
    return wrong("regulator_until", "expected a future date, as YYYY-MM-DD");
  }
  person.qualifications = {{Role::regulator, now - Millis{now.value % (24_h).value}, *until}};
  return {};
}

Result<Person> new_person(const Directory& directory, const Invitee& invitee, UtcTime now) {
  Person person;
  person.id = {new_live_id(directory, PartyKind::person, now)};
  person.name = support::trim(invitee.person);
  if (person.name.empty() || person.name.size() > limits::name_bytes || !is_utf8(person.name) ||
      std::ranges::any_of(person.name, [](unsigned char c) { return std::iscntrl(c) != 0; })) {
    return wrong("person", "expected a name of 1 to 128 bytes");
  }
  for (const Result<void>& step :
       {set_roles(person, invitee), set_hospital(person, invitee, directory),
        set_centre(person, invitee, directory), set_area(person, invitee, directory),
        set_rpps(person, invitee), set_privilege(person, invitee),
        set_qualification(person, invitee, now)}) {
    if (!step) return step.error();
  }
  return person;
}

/// Repeating the request for a new person finds that person. Only RPPS numbers tell namesakes
/// apart.
Result<Person> person_of(const Directory& directory, const Invitee& invitee, UtcTime now) {
  const std::string details = invitee.rpps + invitee.centre + invitee.modalities +
                              invitee.regulator_until + invitee.roles + invitee.hospital +
                              invitee.area;
  if (details.empty()) return known_person(directory, invitee);
  auto fresh = new_person(directory, invitee, now);
  if (!fresh) return fresh;
  const auto have_numbers = [&](const Person& one) {
    return !one.rpps.empty() && !fresh->rpps.empty();
  };
  const auto known = std::ranges::find_if(directory.people, [&](const Person& one) {
    return !one.is_retired() &&
           (have_numbers(one) ? one.rpps == fresh->rpps : is_named(one, invitee.person));
  });
  if (known == directory.people.end()) return fresh;
  const auto rights = [](const Person& one) {
    return std::tie(one.rpps, one.roles, one.site, one.establishment, one.area, one.privileges);
  };
  const auto is_their_key = [&](const Key& key) {
    return key.person == known->id && !is_invitation(key);
  };
  const bool may_be_namesake = known->establishment && known->rpps.empty() &&
                               std::ranges::any_of(directory.keys, is_their_key);
  if (!may_be_namesake && is_named(*known, invitee.person) && rights(*known) == rights(*fresh))
    return *known;
  const std::string cause =
      "the directory already has " + known->name + ". Invite that person by name alone";
  return have_numbers(*known) ? wrong("rpps", cause)
                              : wrong("person", cause + ", or make a namesake's name differ");
}

std::string link_path(const PublicKey& secret, const std::string& name) {
  std::string path = "/#invitation/" + support::to_hex(secret) + "?name=";
  for (const char c : name) {
    const std::string one(1, c);
    path += std::isalnum(static_cast<unsigned char>(c)) != 0 ? one : '%' + support::to_hex(one);
  }
  return path;
}

}  // namespace

Result<Plan> plan(const Directory& directory, const Invitee& invitee, UtcTime now) {
  const auto person = person_of(directory, invitee, now);
  if (!person) return person.error();
  const PublicKey secret = link::make_key_pair().public_key;
  const UtcTime until = now - Millis{now.value % (1_min).value} + lifetime;
  Plan out{{}, *person, link_path(secret, person->name), until};
  if (!directory.person(person->id)) {
    Directory next = directory;
    next.people.push_back(*person);
    ++next.version;
    if (const auto fine = next.normalise(); !fine) return fine.error();
    out.commands.emplace_back(ApplyDirectory{std::move(next)});
  }
  for (const Key& key : directory.keys) {
    if (key.person != person->id || !is_invitation(key) || key.revoked) continue;
    ChangeKey revocation;
    revocation.key = key.key;
    revocation.revoke = true;
    out.commands.emplace_back(revocation);
  }
  out.commands.emplace_back(
      ChangeKey{room::invitation_key(secret), person->id, std::nullopt, until});
  return out;
}

}  // namespace vigie::invitation
