// The search index's entries, rows and postings as keys of its database. Each commit() includes the
// mark, so a crash leaves an earlier consistent state, and the archive supplies the rest.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "actors/core/search/index.hpp"
#include "messages/types/result.hpp"
#include "storage/search/search_database.hpp"

namespace vigie::search {

/// Change it whenever keys, entries or terms change: every node then rebuilds its index.
inline constexpr std::uint32_t index_format = 4;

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

class IndexStore {
 public:
  explicit IndexStore(std::unique_ptr<storage::SearchDatabase> database)
      : database_(std::move(database)) {}
  storage::SearchDatabase& database() { return *database_; }

  /// Nothing: the database is new.
  Result<std::optional<IndexMark>> mark() const;

  // These changes take effect with the next commit().
  /// Replaces the exam's earlier entry, if there is one.
  Result<void> put(const Entry& entry, const std::optional<kpi::Outcome>& outcome);
  Result<void> remove(const Entry& entry);
  void put_order(std::string_view number, const Position& at, EstablishmentId hospital);
  void put_erased(const Position& at, EstablishmentId hospital);
  Result<void> commit(const IndexMark& mark);

  // As in Index, but these know nothing of erasures.
  Result<void> scan(const Selection& selection, const std::function<bool(const Row&)>& visit) const;
  Result<std::optional<Entry>> entry(ExamId exam) const;
  /// @param visit Also gets the index of the exam's archive record.
  Result<void> scan_outcomes(FedTime from, Position below,
                             const std::function<bool(const kpi::Outcome&, LogIndex)>& visit) const;
  Result<void> find_order(std::string_view number,
                          const std::function<bool(ExamId, EstablishmentId)>& visit) const;
  /// Those of put_erased().
  Result<void> scan_erased(EstablishmentId hospital, FedTime from, FedTime until,
                           const std::function<void(const Position&)>& visit) const;
  /// All entries, by descending exam id, from `first` on.
  Result<void> scan_entries(ExamId first, const std::function<bool(const Entry&)>& visit) const;

 private:
  /// Replaces the row at `at` in its block. @param row Empty: removes it.
  Result<void> set_row(const Position& at, std::string_view row);

  std::unique_ptr<storage::SearchDatabase> database_;
  std::map<ExamId, std::string> entries_;      ///< changed since the last commit(); empty: removed
  std::map<std::string, std::string> blocks_;  ///< changed since the last commit(), by key
};

}  // namespace vigie::search
