#include "messages/clinical/measurements.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>

namespace vigie::clinical {
namespace {

struct Quantity {
  std::int64_t value = 0;  ///< in thousandths
  const LexiconRow* unit = nullptr;
  Sense comparator = Sense::other;
  bool may_be_thousands = false;  ///< "1.500"
};

Quantity quantity_at(Terms terms, std::size_t at) {
  const std::string& number = terms[at].word;
  const Term& next = term_at(terms, at + 1);
  return {thousandths_of(number), next.is(Sense::unit) ? next.row : nullptr,
          term_at(terms, at - 1).sense,
          number.size() > 4 && number[number.size() - 4] == '.' && number[0] != '0'};
}

const LexiconRow& limit_row(ListName name) { return *lexicon().row_of(name); }

const LexiconRow& creatinine_limit(Patient patient) {
  const LexiconRow& by_age = *lexicon().row_of("limit of creatinine", patient.age_years);
  return by_age.under_years == 0 && patient.is_female ? limit_row("limit of creatinine in women")
                                                      : by_age;
}

/// Grades the ratio of two values. A bound decides only if all that it allows is on one side.
Measured graded_ratio(std::int64_t value, std::int64_t limit, bool may_be_worse,
                      bool may_be_better) {
  const auto percent = static_cast<int>(std::min<std::int64_t>(value * 100 / limit, 10'000));
  const auto exceeds = [&](std::int64_t threshold) {
    return value * 100 + (may_be_worse ? 1 : 0) > limit * threshold;
  };
  if (!exceeds(100)) return {may_be_worse ? Grade::possible : Grade::absent, percent};
  if (may_be_better) return {Grade::unclear};
  const LexiconRow& severity = limit_row("limit of severity");
  if (exceeds(severity.value / whole)) return {Grade::severe, percent, {severity.line}};
  return {Grade::present, percent};
}

/// In µmol/L. Without a unit, the first in which the value is usual is tried, and proves nothing.
std::int64_t micromoles_of(const Quantity& stated, std::int64_t limit) {
  if (stated.unit == nullptr && stated.value >= limit / 3) return stated.value;
  const char* likely = stated.value >= 5 * whole ? "mg/L" : "mg/dL";
  const LexiconRow* unit = stated.unit != nullptr ? stated.unit : terms_of(likely).front().row;
  return unit == nullptr ? 0 : stated.value * unit->value / whole;
}

Measured graded_creatinine(const Quantity& stated, Patient patient) {
  const LexiconRow &limit = creatinine_limit(patient), &low = limit_row("limit of low creatinine"),
                   &high = limit_row("limit of high creatinine");
  const std::int64_t value = micromoles_of(stated, limit.value);
  if (value < low.value || value > high.value) return {Grade::possible, 0, {low.line, high.line}};
  Measured out = graded_ratio(value, limit.value, stated.comparator == Sense::above,
                              stated.comparator == Sense::below);
  if (stated.unit == nullptr && stated.value <= limit.value) {
    out.grade = std::clamp(out.grade, Grade::unclear, Grade::possible);
    out.rules.insert(limit_row("limit of unitless creatinine").line);
  }
  out.rules.insert(limit.line);
  return out;
}

Measured graded_filtration(const Quantity& stated) {
  const LexiconRow &limit = limit_row("limit of filtration"),
                   &high = limit_row("limit of high filtration");
  if (stated.value > high.value) return {Grade::possible, 0, {high.line}};
  Measured out = graded_ratio(limit.value, std::max(stated.value, whole),
                              stated.comparator == Sense::below, stated.comparator == Sense::above);
  out.rules.insert(limit.line);
  return out;
}

Measured graded_hcg(const Quantity& stated) {
  const LexiconRow &negative = limit_row("limit of negative hCG"),
                   &positive = limit_row("limit of positive hCG");
  const bool is_readable = !stated.may_be_thousands && (!stated.unit || stated.unit->name == "hcg");
  Grade grade = stated.value >= positive.value ? Grade::present : Grade::possible;
  if (stated.comparator == Sense::below) grade = Grade::unclear;
  if (stated.value <= negative.value && stated.comparator != Sense::above && is_readable)
    grade = Grade::absent;
  return {grade, 0, {negative.line, positive.line}};
}

std::optional<Measured> graded_number(std::string_view measure, const Quantity& stated,
                                      Patient patient) {
  if (lexicon().rows().empty()) return Measured{Grade::possible};
  if (measure == "hcg") return graded_hcg(stated);
  const bool is_year = !stated.unit && stated.value >= 2000 * whole && stated.value < 2100 * whole;
  if (is_year) return std::nullopt;
  if (stated.unit != nullptr) measure = stated.unit->name;
  if (measure == "filtration") return graded_filtration(stated);
  return measure == "creatinine" ? graded_creatinine(stated, patient) : Measured{Grade::possible};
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
    if (!worst) worst.emplace();
    worst->grade = std::max(worst->grade, one->grade);
    worst->renal_percent = std::max(worst->renal_percent, one->renal_percent);
    worst->rules.insert(one->rules.begin(), one->rules.end());
  }
  return worst;
}

}  // namespace vigie::clinical
