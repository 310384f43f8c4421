#include "nodes/pacs/tracker/policy.hpp"

#include <algorithm>

namespace vigie::imaging {
namespace {

bool admits(const std::vector<std::string>& values, const std::string& value) {
  return values.empty() || std::ranges::count(values, value) > 0;
}

bool intersect(const std::vector<std::string>& one, const std::vector<std::string>& other) {
  return one.empty() || std::ranges::any_of(one, [&](const auto& v) { return admits(other, v); });
}

}  // namespace

std::optional<std::size_t> hospital_of(const Policy& policy, const StudyRow& row) {
  std::optional<std::size_t> found;
  for (std::size_t i = 0; i < policy.hospitals.size(); ++i) {
    const HospitalPolicy& hospital = policy.hospitals[i];
    if (!admits(hospital.issuers, row.issuer) || !admits(hospital.institutions, row.institution)) {
      continue;
    }
    if (found) return std::nullopt;
    found = i;
  }
  return found;
}

bool overlap(const HospitalPolicy& one, const HospitalPolicy& other) {
  return intersect(one.issuers, other.issuers) && intersect(one.institutions, other.institutions);
}

}  // namespace vigie::imaging
