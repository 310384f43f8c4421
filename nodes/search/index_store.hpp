// The search index's rows, outcomes and postings as lists in its database. Each commit() includes
// the mark, so a crash leaves an earlier consistent state, and the archive supplies the rest.
#pragma once

#include <compare>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "actors/core/search/index.hpp"
#include "messages/types/base/result.hpp"
#include "storage/search/search_database.hpp"

namespace vigie::search {

/// Change it whenever keys, rows or terms change: every node then rebuilds its index.
inline constexpr std::uint32_t index_format = 7;

/// Which archive the index is of, and how far it has followed it.
struct IndexMark {
  std::uint32_t format = index_format;
  InstanceId instance;
  Generation generation;
  LogIndex index;  ///< the next record is at or after (index, exam)
  ExamId exam;
  std::uint64_t records = 0;
  LogIndex erased;  ///< Forgotten::changed of the last erasure that has left the files
};

/// Identifies an archive record within the index, and says which list has its row.
struct Place {
  std::uint32_t day = 0;     ///< on which the exam was received
  std::uint32_t record = 0;  ///< how many records precede it in the archive
  auto operator<=>(const Place&) const = default;
};
inline constexpr Place place_max{~0u, ~0u};
Place place_of(FedTime received_at, std::uint64_t record);

class IndexStore {
 public:
  explicit IndexStore(std::unique_ptr<storage::SearchDatabase> database)
      : database_(std::move(database)) {}
  storage::SearchDatabase& database() { return *database_; }

  /// Nothing: the database is new.
  Result<std::optional<IndexMark>> mark() const;

  // These changes take effect with the next commit().
  /// Replaces what an earlier record of the exam has put.
  Result<void> put(Place place, const Entry& entry, const std::optional<kpi::Outcome>& outcome);
  /// Undoes put(). Cost: reads the postings of some thousand neighbours, once for each commit().
  void remove(Place place, ExamId exam);
  /// For a record that was never put(). remove() also leaves the order number.
  void put_erased_order(std::string_view number, const Position& at, EstablishmentId hospital);
  void put_erased(const Position& at, EstablishmentId hospital);
  Result<void> commit(const IndexMark& mark);

  // As in Index, but these know nothing of erasures.
  Result<void> scan(const Selection& selection, const std::function<bool(const Row&)>& visit) const;
  /// @param visit Also gets the index of the exam's archive record.
  Result<void> scan_outcomes(FedTime from, Position below,
                             const std::function<bool(const kpi::Outcome&, LogIndex)>& visit) const;
  Result<void> find_order(std::string_view number,
                          const std::function<bool(ExamId, EstablishmentId)>& visit) const;
  /// Those of put_erased().
  Result<void> scan_erased(EstablishmentId hospital, FedTime from, FedTime until,
                           const std::function<void(const Position&)>& visit) const;
  /// All rows, the newest day first, from the start of the list that `first` belongs to.
  Result<void> scan_rows(Place first, const std::function<bool(Place, const Row&)>& visit) const;

 private:
  Result<void> apply_removals();

  std::unique_ptr<storage::SearchDatabase> database_;
  std::vector<Place> removed_;              ///< since the last commit()
  std::set<std::string> lists_of_removed_;  ///< the keys that may have items of those
};

}  // namespace vigie::search
