// A search reduced to terms and to conditions on rows. The index and the scan of open exams both
// answer a Selection, so they agree on what matches.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "actors/core/search/row.hpp"
#include "messages/types/base/set.hpp"
#include "messages/types/node/date_range.hpp"

namespace vigie::search {

/// Holds for an exam that has one of `terms`, or a term that starts with one of `prefixes`.
struct Clause {
  std::vector<Term> terms = {};
  std::vector<Term> prefixes = {};
};

struct Selection {
  template <class Enum>
  using Choices = Set<Enum, std::uint32_t>;
  static constexpr std::uint32_t any = ~std::uint32_t{0};

  std::vector<Clause> clauses = {};    ///< all must hold; none: every exam
  FedTime from = {};                   ///< received at or after
  std::optional<Position> below = {};  ///< only smaller positions: a date limit, or the next page
  EstablishmentId hospital = {};       ///< 0: any
  Choices<ExamState> states = {any};
  Choices<Urgency> urgencies = {any};
  Choices<Modality> modalities = {any};
  DateRange received = {};
  bool prefers_oldest_first = false;  ///< a scan may then visit the rows in any order

  bool covers(const Position& at) const {
    return at.received_at >= from && (!below || at < *below);
  }
  /// Everything but the clauses.
  bool admits(const RowFacts& row) const {
    return covers(row.position()) && received.contains(row.position().received_at) &&
           (!hospital || row.hospital == hospital) && states.contains(row.state) &&
           urgencies.contains(row.urgency) && modalities.contains(row.modality);
  }
};

/// The exam has its report, or ended without one. All closed exams are in one of these states.
inline constexpr auto finished_states =
    Selection::Choices<ExamState>::of(ExamState::validated, ExamState::delivered, ExamState::closed,
                                      ExamState::refused, ExamState::cancelled);

bool has_terms(const std::vector<Clause>& clauses, const Entry& entry);

}  // namespace vigie::search
