#include "messages/clinical/measurements.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>

namespace vigie::clinical {
namespace {

/// Values are in thousandths of their unit.
constexpr std::int64_t whole = 1000;
constexpr int limit_percent = 100, severe_percent = 200;

struct Quantity {
  std::int64_t value = 0;
  std::string_view unit;
  Sense comparator = Sense::other;
};

Quantity quantity_at(Terms terms, std::size_t at) {
  constexpr std::int64_t value_max = 1'000'000 * whole;
  const std::string& number = terms[at].word;
  const std::size_t point = std::min(number.find('.'), number.size());
  const std::string fraction = (number + "0000").substr(point + 1, 3);
  Quantity out;
  for (const char digit : number.substr(0, point) + fraction) {
    out.value = std::min(out.value * 10 + (digit - '0'), value_max);
  }
  if (at + 1 < terms.size() && terms[at + 1].is(Sense::unit)) out.unit = terms[at + 1].name;
  if (at > 0) out.comparator = terms[at - 1].sense;
  return out;
}

/// In µmol/L.
std::int64_t creatinine_limit(Patient patient) {
  constexpr std::pair<int, int> below_age[] = {{2, 45}, {6, 55}, {12, 70}, {16, 90}};
  for (const auto& [years, limit] : below_age) {
    if (patient.age_years >= 0 && patient.age_years < years) return limit;
  }
  return patient.is_female ? 110 : 120;
}

/// Grades the ratio of two values. A bound decides only if all that it allows is on one side.
Measured graded_ratio(std::int64_t value, std::int64_t limit, bool may_be_worse,
                      bool may_be_better) {
  const auto percent = static_cast<int>(std::min<std::int64_t>(value * 100 / limit, 10'000));
  const auto exceeds = [&](int threshold) {
    return value * 100 + (may_be_worse ? 1 : 0) > limit * threshold;
  };
  if (!exceeds(limit_percent)) return {may_be_worse ? Grade::possible : Grade::absent, percent};
  if (may_be_better) return {Grade::unclear};
  return {exceeds(severe_percent) ? Grade::severe : Grade::present, percent};
}

Measured graded_creatinine(const Quantity& said, Patient patient) {
  constexpr std::pair<std::string_view, std::int64_t> micromoles_in[] = {
      {"umol/L", whole}, {"mmol/L", 1000 * whole}, {"mg/L", 8'840}, {"mg/dL", 88'400}};
  // Outside these bounds the unit is probably wrong.
  constexpr std::int64_t plausible_min = 12 * whole, plausible_max = 4000 * whole;
  const std::int64_t limit = creatinine_limit(patient) * whole;
  // Without a unit, the first in which the value is usual is tried, and proves nothing.
  const std::string_view likely = said.value >= limit / 3   ? "umol/L"
                                  : said.value >= 5 * whole ? "mg/L"
                                                            : "mg/dL";
  for (const auto& [unit, factor] : micromoles_in) {
    const std::int64_t value = said.value * factor / whole;
    if (unit != (said.unit.empty() ? likely : said.unit) || value < plausible_min ||
        value > plausible_max)
      continue;
    Measured out = graded_ratio(value, limit, said.comparator == Sense::above,
                                said.comparator == Sense::below);
    if (said.unit.empty() && said.value <= limit)
      out.grade = std::clamp(out.grade, Grade::unclear, Grade::possible);
    return out;
  }
  return {Grade::possible};
}

Measured graded_filtration(const Quantity& said) {
  constexpr std::int64_t limit = 60 * whole, plausible_max = 250 * whole;
  if (said.value > plausible_max) return {Grade::possible};
  return graded_ratio(limit, std::max(said.value, whole), said.comparator == Sense::below,
                      said.comparator == Sense::above);
}

Grade graded_hcg(const Quantity& said) {
  constexpr std::int64_t negative_max = 5 * whole, positive_min = 25 * whole;
  if (said.value <= negative_max && said.comparator != Sense::above) return Grade::absent;
  if (said.comparator == Sense::below) return Grade::unclear;
  return said.value >= positive_min ? Grade::present : Grade::possible;
}

std::optional<Measured> graded_number(std::string_view measure, const Quantity& said,
                                      Patient patient) {
  if (measure == "hcg") return Measured{graded_hcg(said)};
  const bool is_year = said.unit.empty() && said.value >= 2000 * whole && said.value < 2100 * whole;
  if (is_year) return std::nullopt;
  const bool is_filtration = said.unit.empty() ? measure == "filtration" : said.unit == "mL/min";
  return is_filtration ? graded_filtration(said) : graded_creatinine(said, patient);
}

/// A result in words, or the laboratory's flag after a number.
std::optional<Measured> graded_word(std::string_view measure, const Term& term, bool has_number) {
  const auto unless_qualified = [&](Grade grade) {
    return Measured{term.stance == Stance::affirmed ? grade : Grade::possible};
  };
  if (measure == "hcg") {
    if (term.is(Sense::negative)) return unless_qualified(Grade::absent);
    if (term.is(Sense::yes, Sense::high) || term.word == "+")
      return unless_qualified(Grade::present);
    return std::nullopt;
  }
  if (term.is(Sense::normal, Sense::nothing)) return unless_qualified(Grade::absent);
  // Laboratories flag a filtration below 90, which is no hazard.
  const bool is_bad = measure == "filtration" ? !has_number && term.is(Sense::low, Sense::abnormal)
                                              : term.is(Sense::high, Sense::abnormal);
  return is_bad ? std::optional(Measured{Grade::present}) : std::nullopt;
}

}  // namespace

std::optional<Measured> worst_result(HazardKind kind, std::string_view measure, Terms terms,
                                     Patient patient) {
  std::optional<Measured> worst;
  bool has_number = false;
  for (std::size_t at = 0; at < terms.size(); ++at) {
    const Term& term = terms[at];
    if (term.is(Sense::measure) && term.kind == kind) {
      measure = term.name;
      has_number = false;
    }
    if (measure.empty()) continue;
    const auto one = term.is(Sense::number)
                         ? graded_number(measure, quantity_at(terms, at), patient)
                         : graded_word(measure, term, has_number);
    has_number = has_number || term.is(Sense::number);
    if (!one) continue;
    const Measured known = worst.value_or(Measured{});
    worst = {std::max(known.grade, one->grade), std::max(known.renal_percent, one->renal_percent)};
  }
  return worst;
}

}  // namespace vigie::clinical
