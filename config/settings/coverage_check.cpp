#include "config/settings/coverage_check.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "config/settings/directory_source.hpp"

namespace vigie::settings {
namespace {

// An exam's region or age can be unknown, and only an unrestricted privilege covers that.
constexpr unsigned modality_kinds = static_cast<unsigned>(Modality::other) + 1;
constexpr unsigned region_kinds = static_cast<unsigned>(Region::whole_body) + 1;
constexpr unsigned age_kinds = static_cast<unsigned>(AgeClass::infant) + 1;

/// The most qualified reader for a kind of exam, in ascending order.
enum class Coverage : std::uint8_t { nobody, trainee, supervised, autonomous };

/// The distinct privileges of a group's readers.
using Privileges = std::vector<Privilege>;

void add_privileges(const Directory& directory, GroupId id, Privileges& privileges) {
  const auto group = std::ranges::find(directory.groups, id, &ProviderGroup::id);
  if (group == directory.groups.end()) return;
  for (const Person& person : directory.people) {
    const bool is_member = std::ranges::contains(group->sites, person.site) ||
                           std::ranges::contains(group->establishments, person.institution);
    if (!is_member || !person.roles.contains(Role::reader)) continue;
    for (const Privilege& one : person.privileges) {
      if (!std::ranges::contains(privileges, one)) privileges.push_back(one);
    }
  }
}

Coverage coverage_of(const Privileges& privileges, UtcTime today, Modality modality, Region region,
                     AgeClass age) {
  Coverage best = Coverage::nobody;
  for (const Privilege& one : privileges) {
    if ((one.until && one.until <= today) || !one.covers(modality, region, age)) continue;
    if (one.status == PrivilegeStatus::autonomous) return Coverage::autonomous;
    best = std::max(best, one.holds(today) ? Coverage::supervised : Coverage::trainee);
  }
  return best;
}

void append_item(std::string& list, std::string_view separator, std::string_view item) {
  if (!list.empty()) list += separator;
  list += item;
}

/// "age unknown/child", or "any age".
template <class Enum>
std::string values_text(const std::string& noun, unsigned bits, unsigned count) {
  if (bits == (1u << count) - 1) return "any " + noun;
  std::string names;
  for (unsigned i = 0; i < count; ++i) {
    if (bits >> i & 1u) append_item(names, "/", i == 0 ? "unknown" : name_of(static_cast<Enum>(i)));
  }
  return noun + ' ' + names;
}

/// "region spine, age adult; any region, age child"; empty if no exam has that coverage.
std::string modality_gaps(const Privileges& privileges, UtcTime today, Modality modality,
                          Coverage coverage) {
  std::map<unsigned, unsigned> ages_by_regions;
  for (unsigned age = 0; age < age_kinds; ++age) {
    unsigned regions = 0;
    for (unsigned region = 0; region < region_kinds; ++region) {
      const Coverage found = coverage_of(privileges, today, modality, static_cast<Region>(region),
                                         static_cast<AgeClass>(age));
      if (found == coverage) regions |= 1u << region;
    }
    if (regions != 0) ages_by_regions[regions] |= 1u << age;
  }
  std::string text;
  for (const auto& [regions, ages] : ages_by_regions) {
    append_item(text, "; ",
                values_text<Region>("region", regions, region_kinds) + ", " +
                    values_text<AgeClass>("age", ages, age_kinds));
  }
  return text;
}

/// "CT/MR (any region, age infant)"
std::string agreement_gaps(const Agreement& agreement, const Privileges& privileges, UtcTime today,
                           Coverage coverage) {
  std::map<std::string, std::string> modalities_by_gaps;
  for (unsigned number = 0; number < modality_kinds; ++number) {
    const auto modality = static_cast<Modality>(number);
    const auto has_it = [&](const Privilege& one) {
      return one.status != PrivilegeStatus::trainee && one.modalities.contains(modality);
    };
    if (!agreement.modalities.contains(modality) || std::ranges::none_of(privileges, has_it))
      continue;
    const std::string gaps = modality_gaps(privileges, today, modality, coverage);
    if (!gaps.empty()) append_item(modalities_by_gaps[gaps], "/", name_of(modality));
  }
  std::string text;
  for (const auto& [gaps, modalities] : modalities_by_gaps)
    append_item(text, " and ", modalities + " (" + gaps + ')');
  return text;
}

}  // namespace

void check_coverage(const DirectorySource& source, UtcTime today, Problems& warnings) {
  static constexpr std::array<std::pair<Coverage, const char*>, 3> verdicts = {
      {{Coverage::nobody, ", which nobody in its groups may read"},
       {Coverage::trainee, ", which only trainees cover, so nobody may read it"},
       {Coverage::supervised, ", which only supervised readers cover, so nobody may review it"}}};
  const Directory& directory = source.directory;
  std::map<std::pair<GroupId, GroupId>, Privileges> by_groups;
  std::set<std::tuple<GroupId, GroupId, std::string>> reported;
  for (std::size_t i = 0; i < directory.agreements.size(); ++i) {
    const Agreement& agreement = directory.agreements[i];
    if (agreement.until && agreement.until <= today) continue;
    const auto [groups, is_new] = by_groups.try_emplace({agreement.group, agreement.overflow});
    if (is_new) {
      add_privileges(directory, agreement.group, groups->second);
      add_privileges(directory, agreement.overflow, groups->second);
    }
    for (const auto& [coverage, verdict] : verdicts) {
      const std::string gaps = agreement_gaps(agreement, groups->second, today, coverage);
      if (gaps.empty() || !reported.emplace(agreement.group, agreement.overflow, gaps).second)
        continue;
      warnings.add(source.agreements.line(i, "modalities"),
                   "agreement[" + std::to_string(i + 1) + "].modalities", gaps + verdict,
                   "exams for which a reader of its group or overflow group has a valid autonomous "
                   "privilege");
    }
  }
}

}  // namespace vigie::settings
