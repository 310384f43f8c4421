#include "messages/workflow/expiries.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <span>
#include <utility>

#include "messages/support/text.hpp"
#include "messages/types/invitation.hpp"
#include "messages/workflow/key_expiry.hpp"
#include "messages/workflow/problems.hpp"

namespace vigie::presentation {
namespace {

using replies::ExpiryKind;

/// Short, because a monthly roster always ends within a month.
constexpr Millis roster_notice = 24_h * 7;
/// A right, an agreement or a roster may have ended on purpose, so its alert stops after this time.
constexpr Millis alert_after_end = 24_h * 7;

struct ExpiryTerms {
  Millis notice;
  const char *english, *french;
};

const ExpiryTerms& expiry_terms(ExpiryKind kind) {
  static constexpr ExpiryTerms by_kind[] = {
      {{}, "{0}", "{0}"},
      {key_expiry_notice, "the account of {0} (key {1})", "le compte de {0} (clé {1})"},
      {key_expiry_notice, "the last key of {0} (key {1})", "la dernière clé de {0} (clé {1})"},
      {key_expiry_notice, "the token of {0} (key {1})", "le jeton de {0} (clé {1})"},
      {24_h * 30, "the regulator qualification of {0}", "la qualification de régulateur de {0}"},
      {24_h * 30, "the privilege of {0} ({1})", "l’habilitation de {0} ({1})"},
      {24_h * 30, "the agreement {0}", "la convention {0}"},
      {certificate_notice, "a certificate of {0} ({1})", "un certificat de {0} ({1})"},
      {24_h * 60, "the calendar {0}", "le calendrier {0}"},
      {roster_notice, "the roster", "le tableau de garde"}};
  static_assert(std::size(by_kind) == static_cast<std::size_t>(ExpiryKind::roster) + 1);
  return by_kind[static_cast<std::size_t>(kind)];
}

/// An empty set stands for all values.
template <class Enum>
bool spans(Set<Enum> wide, Set<Enum> narrow) {
  return wide.empty() || (!narrow.empty() && (narrow.bits & ~wide.bits) == 0);
}

std::string modality_codes(Set<Modality> modalities) {
  std::vector<std::string> codes;
  for (unsigned bit = 0; bit < 16; ++bit) {
    const auto modality = static_cast<Modality>(bit);
    if (modalities.contains(modality)) codes.emplace_back(name_of(modality));
  }
  return support::join(codes, ", ");
}

/// A long gap ends the roster too, so a shift that was planned far ahead hides nothing.
UtcTime end_of_roster(const std::vector<Shift>& roster, UtcTime now) {
  UtcTime end;
  for (const Shift& shift : roster) {
    if (end && shift.from > std::max(end, now) + roster_notice) break;
    end = std::max(end, shift.until);
  }
  return end;
}

struct ExpirySearch {
  const ExpiryFacts& facts;
  Millis ahead;
  const Directory& directory = facts.directory;
  UtcTime now = facts.now;
  UtcTime roster_end = end_of_roster(directory.roster, now);
  std::map<PersonId, UtcTime> last_shifts = {};  ///< of the people who still have one
  std::vector<replies::Expiry> found = {};

  bool is_near(ExpiryKind kind, UtcTime until) const {
    return until <= now + expiry_terms(kind).notice;
  }
  bool is_listed(ExpiryKind kind, UtcTime until) const {
    return until && (is_near(kind, until) || until <= now + ahead);
  }
  /// Whether a period takes over from one that ends at `end`, with no gap still to come.
  bool continues(UtcTime end, UtcTime from, UtcTime until) const {
    return from <= std::max(end, now) && (!until || until > end);
  }

  /// With hundreds of people, something always ends. Only what the service would miss alerts.
  bool would_be_missed(const Person& person, ExpiryKind kind, UtcTime until) const {
    if (kind == ExpiryKind::token) return true;  // a program reads no warning
    const auto shift = last_shifts.find(person.id);
    if (shift != last_shifts.end() && shift->second > until) return true;
    if (until + alert_after_end <= now) return false;  // they have probably left
    if (person.establishment) return false;            // a colleague or the phone stands in
    const bool only_reads = person.roles == Set<Role>::of(Role::reader);
    return !only_reads || roster_end <= now;  // a current roster says which readers are needed
  }

  void add(ExpiryKind kind, const Person& person, std::string detail, UtcTime until,
           std::string id) {
    found.push_back({kind, person.name, std::move(detail), until, std::move(id), person.id,
                     is_near(kind, until) && would_be_missed(person, kind, until)});
  }

  void add_shared(ExpiryKind kind, const std::string& name, UtcTime until, std::string id = {}) {
    const bool alerts = is_near(kind, until) && now < until + alert_after_end;
    found.push_back({kind, name, {}, until, std::move(id), {}, alerts});
  }

  /// A reading client's token belongs to its radiologist, who is warned.
  ExpiryKind kind_of(const Key& key, const Person& owner) const {
    if (facts.is_account(key)) return ExpiryKind::account;
    if (key.concentrator) return ExpiryKind::token;
    if (owner.roles.contains(Role::gateway) || owner.roles.contains(Role::board))
      return ExpiryKind::token;
    return key.role == Role::none || key.role == Role::reader ? ExpiryKind::key : ExpiryKind::token;
  }

  void check_keys(const Person& person) {
    const auto& sorted = directory.index.keys_by_person;
    const auto owner = [&](std::uint32_t at) { return directory.keys[at].person; };
    const std::span own(std::ranges::lower_bound(sorted, person.id, {}, owner),
                        std::ranges::upper_bound(sorted, person.id, {}, owner));
    const auto counts = [](const Key& key) { return !key.revoked && !is_invitation(key); };
    for (const std::uint32_t at : own) {
      const Key& key = directory.keys[at];
      if (!counts(key) || !is_listed(ExpiryKind::key, key.until)) continue;
      const ExpiryKind kind = kind_of(key, person);
      const bool is_replaced = std::ranges::any_of(own, [&](std::uint32_t other) {
        const Key& next = directory.keys[other];
        const bool is_alike = next.role == key.role && next.concentrator == key.concentrator &&
                              kind_of(next, person) == kind;
        return counts(next) && is_alike && continues(key.until, next.from, next.until);
      });
      if (!is_replaced) add(kind, person, std::to_string(key.id.value), key.until, expiry_id(key));
    }
  }

  void check_qualifications(const Person& person) {
    for (const Qualification& own : person.qualifications) {
      if (!person.roles.contains(own.role) || !is_listed(ExpiryKind::qualification, own.until))
        continue;
      const auto replaces = [&](const Qualification& next) {
        return next.role == own.role && continues(own.until, next.from, next.until);
      };
      if (std::ranges::none_of(person.qualifications, replaces))
        add(ExpiryKind::qualification, person, {}, own.until, expiry_id(person, own));
    }
  }

  void check_privileges(const Person& person) {
    for (const Privilege& own : person.privileges) {
      if (!is_listed(ExpiryKind::privilege, own.until)) continue;
      Set<Modality> lost = own.modalities;
      for (const Privilege& next : person.privileges) {
        const bool allows_as_much = next.status <= own.status && spans(next.regions, own.regions) &&
                                    spans(next.ages, own.ages);
        if (allows_as_much && continues(own.until, {}, next.until))
          lost.bits &= static_cast<std::uint16_t>(~next.modalities.bits);
      }
      if (!lost.empty())
        add(ExpiryKind::privilege, person, modality_codes(lost), own.until, expiry_id(person, own));
    }
  }

  void check_person(const Person& person) {
    check_keys(person);
    check_qualifications(person);
    check_privileges(person);
  }

  /// Several agreements may share the succession.
  bool is_replaced_at(const Agreement& own, const Place& place, Modality modality) const {
    Set<Band> hours;
    for (const Agreement& next : directory.agreements) {
      const bool follows = next.is_signed() && continues(own.until, next.from, next.until);
      if (!follows || !next.covers(place, modality)) continue;
      hours.bits |= next.bands.bits;
      if (next.bands.empty() || spans(hours, own.bands)) return true;
    }
    return false;
  }

  bool is_replaced(const Agreement& own) const {
    for (const Establishment& hospital : directory.establishments) {
      const Place place = directory.place(hospital.id);
      for (unsigned bit = 0; own.modalities.bits >> bit != 0; ++bit) {
        const auto modality = static_cast<Modality>(bit);
        if (own.covers(place, modality) && !is_replaced_at(own, place, modality)) return false;
      }
    }
    return true;
  }

  void check_certificates() {
    const auto add_one = [&](const std::string& subject, const std::string& where, UtcTime until) {
      constexpr auto kind = ExpiryKind::certificate;
      if (until && !is_listed(kind, until)) return;
      found.push_back({kind, subject, where, until, {}, {}, is_near(kind, until)});
    };
    for (const replies::HealthFinding& row : facts.findings) {
      const UtcTime until = row.until.value_or(UtcTime{});
      if (row.kind.starts_with("certificate_")) add_one(row.subject, row.centre, until);
      if (row.kind.starts_with("board_certificate_")) add_one("vigie-board", row.subject, until);
    }
    for (const replies::LinkIncident& row : facts.links) {
      if (row.cause == "certificate_ending" || row.cause == "certificate_expired")
        add_one(row.establishment, row.feed, row.certificate_ends_at);
    }
  }

  void check_roster() {
    if (is_listed(ExpiryKind::roster, roster_end)) add_shared(ExpiryKind::roster, {}, roster_end);
  }

  void check_all() {
    for (const Person& person : directory.people) check_person(person);
    for (const Agreement& own : directory.agreements) {
      if (own.is_signed() && is_listed(ExpiryKind::agreement, own.until) && !is_replaced(own))
        add_shared(ExpiryKind::agreement, own.name, own.until, expiry_id(directory, own));
    }
    for (const Calendar& own : directory.calendars) {
      if (is_listed(ExpiryKind::calendar, own.until))
        add_shared(ExpiryKind::calendar, own.name, own.until);
    }
    check_certificates();
    check_roster();
  }
};

}  // namespace

std::vector<replies::Expiry> expiries(const ExpiryFacts& facts, Millis ahead, PersonId only) {
  ExpirySearch search{facts, ahead};
  for (const Shift& shift : facts.directory.roster) {
    if (shift.until > facts.now && (!only || shift.person == only))
      search.last_shifts[shift.person] = shift.until;
  }
  if (!only) search.check_all();
  if (const Person* person = facts.directory.person(only)) {
    search.check_person(*person);
    if (person->roles.contains(Role::duty_head)) search.check_roster();
  }
  std::ranges::stable_sort(search.found, {}, &replies::Expiry::until);
  return std::move(search.found);
}

std::string expiry_id(const Key& key) { return fmt::format("key:{}", key.id.value); }

std::string expiry_id(const Person& person, const Qualification& own) {
  return fmt::format("qualification:{}:{}:{}", person.id.value,
                     &own - person.qualifications.data() + 1, own.until.value / (24_h).value);
}

std::string expiry_id(const Person& person, const Privilege& own) {
  return fmt::format("privilege:{}:{}:{}:{}", person.id.value, &own - person.privileges.data() + 1,
                     own.modalities.bits, own.until.value / (24_h).value);
}

std::string expiry_id(const Directory& directory, const Agreement& own) {
  return fmt::format("agreement:{}:{}", own.name, &own - directory.agreements.data() + 1);
}

std::string expiry_text(const replies::Expiry& row, UtcTime now, Language language) {
  const bool is_french = language == Language::french;
  const ExpiryTerms& terms = expiry_terms(row.kind);
  const std::string what =
      fmt::format(fmt::runtime(is_french ? terms.french : terms.english), row.subject, row.detail);
  if (!row.until) return what + (is_french ? " est à renouveler" : " must be renewed");
  if (row.until <= now) return what + (is_french ? " a expiré" : " has expired");
  const Millis left = row.until - now;
  if (!is_french) return what + " expires in " + duration_text(left);
  return what + " expire dans " +
         (left < 48_h ? duration_text(left) : fmt::format("{} jours", left.value / (24_h).value));
}

}  // namespace vigie::presentation
