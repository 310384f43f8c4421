// The search index of a node. It follows the archive in small steps, and rebuilds itself from the
// archive whenever its folder is missing, damaged, of another format or of another data directory.
// No failure of the index stops the node. One thread.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <optional>

#include "actors/core/room/state/forgotten.hpp"
#include "actors/core/search/index.hpp"
#include "nodes/search/index_store.hpp"
#include "storage/journal/journal.hpp"

namespace vigie::search {

/// The index's folder within a data directory.
inline constexpr const char* search_folder = "search";

/// What the room says that the index should hold.
struct IndexTarget {
  std::uint64_t records = 0;  ///< the archive has been given this many
  std::shared_ptr<const room::Forgotten> forgotten;
  bool may_grow = true;  ///< false while the disk has only its reserve left
  bool operator==(const IndexTarget&) const = default;
};

class SearchIndex final : public Index {
 public:
  /// @param event "search_index_rebuilding" or "search_index_stalled".
  using Report = std::function<void(std::string_view event, const Error& cause)>;

  SearchIndex(std::filesystem::path folder, const storage::Journal& archive, Report report);

  /// Until the first call the index finds nothing, because it does not know what is erased.
  void aim_at(IndexTarget target);

  /// When to call step() again, soonest first.
  enum class Pace : std::uint8_t {
    busy,     ///< at once
    polling,  ///< in a moment: a compaction runs
    failing,  ///< after a pause
    idle,     ///< after the next aim_at() or query
  };
  /// Does some tens of milliseconds of work.
  Pace step();
  /// Forgotten::changed of the newest erasure that has left all files of the index.
  LogIndex erased() const { return mark_.erased; }

  Result<void> scan(const Selection& selection,
                    const std::function<bool(const Row&)>& visit) override;
  Result<Entry> entry(ExamId exam) override;
  Result<void> scan_outcomes(FedTime from, Position below,
                             const std::function<bool(const kpi::Outcome&)>& visit) override;
  Result<void> find_order(std::string_view number,
                          const std::function<bool(ExamId, EstablishmentId)>& visit) override;
  Result<void> scan_erased(EstablishmentId hospital, FedTime from, FedTime until,
                           const std::function<void(const Position&)>& visit) override;
  Progress progress() const override;

 private:
  /// An erasure removes the covered exams, then compacts the files.
  struct Erasure {
    LogIndex changed;           ///< which state of Forgotten it carries out
    std::optional<Place> next;  ///< the next row to look at; nothing: the compaction runs
  };

  Result<Pace> try_step();
  Result<void> open();
  Result<Pace> follow_archive();
  Result<void> add(const storage::ArchiveRecord& record);
  Result<Pace> erase();
  Result<Pace> remove_covered();
  IndexMark empty_mark() const;
  void discard(const Error& cause);
  /// Discards the index if a query of it has failed.
  Result<void> checked(Result<void> outcome);
  Pace stall(const Error& cause);

  std::filesystem::path folder_;
  const storage::Journal& archive_;
  Report report_;
  IndexTarget target_;
  std::unique_ptr<IndexStore> store_;  ///< null until there is something to index, and after damage
  IndexMark mark_;
  std::optional<Erasure> erasure_;
  bool is_stalled_ = false;  ///< and it was reported
};

}  // namespace vigie::search
