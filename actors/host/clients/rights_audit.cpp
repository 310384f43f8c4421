#include "actors/host/clients/rights_audit.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <string>
#include <string_view>

#include "messages/support/timestamps.hpp"

namespace vigie::actors {
namespace {

std::string validity_text(UtcTime from, UtcTime until) {
  return (from ? " from=" + support::iso_utc(from) : "") +
         (until ? " until=" + support::iso_utc(until) : "");
}

std::string key_right(const Key& key) {
  std::string text = fmt::format("key={}", key.id.value);
  if (key.role != Role::none) text += fmt::format(" only={}", name_of(key.role));
  if (key.concentrator) text += " concentrator=true";
  return text + validity_text(key.from, key.until);
}

/// Records the rights that `with` gives and `without` does not.
struct RightsDifference {
  AuditRecorder& trail;
  const Accessor& by;
  std::string_view what;
  const Directory &with, &without;

  void record_all() const {
    const Person absent_person{};
    for (const Person& person : with.people) {
      const Person* other = without.person(person.id);
      compare(person, other ? *other : absent_person);
    }
    for (const Key& key : with.keys) {
      const Key* other = without.key(key.id);
      if (key.revoked || (other && *other == key)) continue;
      if (const Person* owner = with.person(key.person)) {
        record(*owner, key_right(key));
      } else if (const Site* site = with.site(key.node)) {
        record_line({}, fmt::format("node={} {} ({})", site->id.value, key_right(key), site->name));
      }
    }
  }

  void compare(const Person& person, const Person& other) const {
    for (int number = 1; number < role_count; ++number) {
      const auto role = static_cast<Role>(number);
      if (!person.roles.contains(role) || other.roles.contains(role)) continue;
      record(person, fmt::format("role={}", name_of(role)));
    }
    const auto compare_place = [&](const char* kind, const auto* place, auto others) {
      if (place && place->id != others) record(person, kind + place->name);
    };
    compare_place("hospital=", with.establishment(person.establishment), other.establishment);
    compare_place("centre=", with.site(person.site), other.site);
    compare_place("area=", with.area(person.area), other.area);
    for (const Qualification& one : person.qualifications) {
      if (std::ranges::contains(other.qualifications, one)) continue;
      record(person, fmt::format("qualification={}{}", name_of(one.role),
                                 validity_text(one.from, one.until)));
    }
  }

  void record(const Person& person, const std::string& right) const {
    record_line({{}, person.establishment},
                fmt::format("person={} {} ({})", person.id.value, right, person.name));
  }
  void record_line(const AuditedExam& place, const std::string& detail) const {
    trail.record(
        by, {.kind = AuditKind::command, .what = what, .exams = {&place, 1}, .detail = detail});
  }
};

}  // namespace

void record_rights(AuditRecorder& trail, const Accessor& by, const Directory& before,
                   const Directory& after) {
  RightsDifference{trail, by, "right_lost", before, after}.record_all();
  RightsDifference{trail, by, "right_gained", after, before}.record_all();
  const auto compare_rule = [&](const char* name, auto was, auto is) {
    if (was == is) return;
    const std::string detail = fmt::format("{}={} was={}", name, is, was);
    trail.record(by, {.kind = AuditKind::command, .what = "rule_changed", .detail = detail});
  };
  compare_rule("need_to_know", before.rules.need_to_know, after.rules.need_to_know);
  compare_rule("keep_closed", before.rules.keep_closed, after.rules.keep_closed);
}

}  // namespace vigie::actors
