// Shortens the list of expiries to problems that fit on one screen.
#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <optional>

#include "messages/workflow/expiries.hpp"
#include "messages/workflow/problems.hpp"

namespace vigie::presentation {
namespace {

constexpr std::size_t named_expiries_max = 5;

/// Nothing for a certificate or a calendar, whose problems come from the findings and the status.
std::optional<ProblemKind> problem_of_expiry(const replies::Expiry& row, UtcTime now) {
  using Kind = replies::ExpiryKind;
  if (row.kind == Kind::certificate || row.kind == Kind::calendar) return std::nullopt;
  if (!row.alerts) return row.until <= now ? ProblemKind::expired : ProblemKind::expiry_ahead;
  if (row.kind == Kind::roster) return ProblemKind::roster_ends;
  if (row.kind == Kind::agreement) return ProblemKind::agreement_ends;
  const bool is_right = row.kind == Kind::qualification || row.kind == Kind::privilege;
  return is_right ? ProblemKind::right_ends : ProblemKind::key_ends;
}

std::string more_expiries_text(ProblemKind kind, std::size_t count, Language language) {
  const bool is_french = language == Language::french;
  const char* what = is_french ? "échéances proches" : "expiries ahead";
  if (kind == ProblemKind::key_ends) what = is_french ? "comptes et clés" : "accounts and keys";
  if (kind == ProblemKind::right_ends)
    what = is_french ? "qualifications et habilitations" : "qualifications and privileges";
  if (kind == ProblemKind::agreement_ends) what = is_french ? "conventions" : "agreements";
  if (kind == ProblemKind::expired) what = is_french ? "échéances passées" : "past expiries";
  return is_french ? fmt::format("autres {} : {} (Administration > Échéances)", what, count)
                   : fmt::format("more {}: {} (see `vigie expiries`)", what, count);
}

}  // namespace

std::vector<replies::Problem> expiry_problems(const replies::Status& status, UtcTime now,
                                              Language language) {
  std::map<ProblemKind, std::vector<replies::Expiry>> by_kind;
  for (const replies::Expiry& row : status.expiries) {
    if (const auto kind = problem_of_expiry(row, now)) by_kind[*kind].push_back(row);
  }
  std::ranges::reverse(by_kind[ProblemKind::expired]);  // the latest matter most
  std::vector<replies::Problem> found;
  for (const auto& [kind, rows] : by_kind) {
    std::size_t count = 0;
    for (const replies::Expiry& row : rows) {
      const bool is_always_named =
          row.kind == replies::ExpiryKind::token || row.kind == replies::ExpiryKind::roster;
      if (!is_always_named && ++count > named_expiries_max) continue;
      found.push_back(
          describe_problem(kind, row.subject, {}, expiry_text(row, now, language), language));
      found.back().until = row.until;
    }
    if (count <= named_expiries_max) continue;
    const std::string more = more_expiries_text(kind, count - named_expiries_max, language);
    found.push_back(describe_problem(kind, {}, {}, more, language));
  }
  return found;
}

}  // namespace vigie::presentation
