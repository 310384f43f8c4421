#include "nodes/invitation/plan.hpp"

#include <algorithm>
#include <cctype>
#include <optional>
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
    return wrong("person", settings::in_quotes(invitee.person) +
                               " is not the whole name or the id of exactly one person. A new "
                               "radiologist also needs an RPPS number and a centre");
  }
  return *std::ranges::find_if(directory.people, fits);
}

Result<void> make_radiologist(Person& person, const Invitee& invitee, UtcTime now) {
  person.rpps = settings::parse_rpps(invitee.rpps).value_or("");
  if (person.rpps.empty() || !settings::has_check_digit(person.rpps)) {
    return wrong("rpps", "expected 11 digits with a correct check digit");
  }
  Privilege& privilege = person.privileges.emplace_back();
  auto names = support::split(support::upper_case(invitee.modalities), ", ");
  if (names.empty()) names = {"CT", "MR", "CR", "DX"};
  for (const std::string& name : names) {
    const Modality modality = modality_of(name);
    if (name_of(modality) != name) return wrong("modalities", "expected codes such as CT, MR");
    privilege.modalities.add(modality);
  }
  person.roles.add(Role::reader);
  if (invitee.regulator_until.empty()) return {};
  const auto until = settings::parse_day_or_moment(invitee.regulator_until);
  if (!until || *until <= now || settings::date_text(*until) != invitee.regulator_until) {
    return wrong("regulator_until", "expected a future date, as YYYY-MM-DD");
  }
  person.roles.add(Role::regulator);
  person.qualifications = {{Role::regulator, now - Millis{now.value % (24_h).value}, *until}};
  return {};
}

Result<void> add_roles(Person& person, const std::string& names) {
  constexpr auto allowed = Set<Role>::of(Role::administrator, Role::auditor, Role::duty_head,
                                         Role::site_lead, Role::support, Role::observer);
  for (const std::string& name : support::split(names, ", ")) {
    Role role = Role::none;
    if (!role_of(name, role) || !allowed.contains(role)) {
      return wrong("roles",
                   "expected administrator, auditor, duty_head, site_lead, support or observer");
    }
    person.roles.add(role);
  }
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
  if (const auto added = add_roles(person, invitee.roles); !added) return added.error();
  const bool reads = person.roles.empty() ||
                     !(invitee.rpps + invitee.modalities + invitee.regulator_until).empty();
  if (reads || !invitee.centre.empty() || person.roles.contains(Role::site_lead)) {
    const Site* site = directory.site_named(invitee.centre);
    if (!site || site->posts == 0 || site->membership == Membership::removed) {
      return wrong("centre", "expected the name of a centre that has reading posts");
    }
    person.site = site->id;
  }
  if (!reads) return person;
  if (const auto added = make_radiologist(person, invitee, now); !added) return added.error();
  return person;
}

/// Repeating the request for a new person finds that person.
Result<Person> person_of(const Directory& directory, const Invitee& invitee, UtcTime now) {
  if ((invitee.rpps + invitee.centre + invitee.modalities + invitee.regulator_until + invitee.roles)
          .empty()) {
    return known_person(directory, invitee);
  }
  auto fresh = new_person(directory, invitee, now);
  if (!fresh) return fresh;
  const auto known = std::ranges::find_if(directory.people, [&](const Person& one) {
    return one.rpps == fresh->rpps && !one.is_retired() &&
           (!one.rpps.empty() || is_named(one, invitee.person));
  });
  if (known == directory.people.end()) return fresh;
  if (is_named(*known, invitee.person) && known->roles == fresh->roles &&
      known->site == fresh->site && known->privileges == fresh->privileges) {
    return *known;
  }
  return wrong("rpps", "the directory already has " + known->name +
                           ", with other details. Invite that person by name alone");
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

Result<Plan> plan(const Directory& directory, Level level, const Invitee& invitee, UtcTime now) {
  if (level < Level{10}) {
    return Error{Errc::level_too_low,
                 "invitations need level 10: upgrade every node, then run `vigie level 10`"};
  }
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
