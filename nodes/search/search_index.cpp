#include "nodes/search/search_index.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/room/state/blank.hpp"
#include "actors/core/room/state/canonical.hpp"

namespace vigie::search {
namespace {

constexpr std::size_t records_per_step = 1024, rows_per_step = 4096;

}  // namespace

SearchIndex::SearchIndex(std::filesystem::path folder, const storage::Journal& archive,
                         Report report)
    : folder_(std::move(folder)), archive_(archive), report_(std::move(report)) {
  mark_ = empty_mark();
}

IndexMark SearchIndex::empty_mark() const {
  IndexMark mark;
  mark.instance = archive_.recovered().identity.instance;
  mark.generation = archive_.recovered().identity.generation;
  return mark;
}

void SearchIndex::aim_at(IndexTarget target) { target_ = std::move(target); }

Progress SearchIndex::progress() const {
  if (!target_.forgotten) return {0, 1};
  return {std::min(mark_.records, target_.records), target_.records};
}

SearchIndex::Pace SearchIndex::step() {
  if (!target_.forgotten) return Pace::idle;
  const auto pace = try_step();
  if (pace) return *pace;
  discard(pace.error());
  return Pace::failing;
}

Result<SearchIndex::Pace> SearchIndex::try_step() {
  std::error_code unknown;
  if (!store_ && !std::filesystem::exists(folder_, unknown)) {
    mark_.erased = target_.forgotten->changed;  // there is no file that could hold anything
    if (target_.records == 0 || !target_.may_grow) return Pace::idle;
  }
  if (auto opened = open(); !opened) return opened.error();
  // A room that replays its log knows of fewer erasures for a while, and covered records may be
  // indexed meanwhile.
  if (target_.forgotten->changed < mark_.erased) mark_.erased = target_.forgotten->changed;
  const auto following = follow_archive();
  if (!following) return following;
  const auto erasing = erase();
  return erasing ? std::min(*following, *erasing) : erasing;
}

/// An index that belongs to something else is replaced at once.
Result<void> SearchIndex::open() {
  for (int attempt = 0; !store_; ++attempt) {
    auto opened = storage::SearchDatabase::open(folder_);
    if (opened) store_ = std::make_unique<IndexStore>(std::move(*opened));
    auto found = opened ? store_->mark() : opened.error();
    const IndexMark ours = empty_mark();
    if (found && *found) {
      const IndexMark& mark = **found;
      const bool is_ours = mark.format == ours.format && mark.instance == ours.instance &&
                           mark.generation == ours.generation;
      if (!is_ours) found = Error{Errc::foreign_folder, "it is of another format or journal"};
    }
    if (!found && attempt > 0) return found.error();
    if (!found) {
      discard(found.error());
    } else if (*found) {
      mark_ = **found;
    }
  }
  return {};
}

void SearchIndex::discard(const Error& cause) {
  report_("search_index_rebuilding", cause);
  store_.reset();
  erasure_.reset();
  mark_ = empty_mark();
  std::error_code failure;
  std::filesystem::remove_all(folder_, failure);
  if (failure) stall({Errc::io_error, folder_.string() + ": " + failure.message()});
}

SearchIndex::Pace SearchIndex::stall(const Error& cause) {
  if (!std::exchange(is_stalled_, true)) report_("search_index_stalled", cause);
  return Pace::failing;
}

Result<SearchIndex::Pace> SearchIndex::follow_archive() {
  if (mark_.records >= target_.records || !target_.may_grow) return Pace::idle;
  // Records beyond the room's count may have been fetched from a peer before earlier ones are
  // stored.
  const std::uint64_t first = mark_.records,
                      end = std::min(first + records_per_step, target_.records);
  Result<void> added;
  const auto read = archive_.scan_archive_from(mark_.index, mark_.exam, [&](const auto& record) {
    added = add(record);
    mark_.index = record.index;
    mark_.exam = ExamId{record.exam.value + 1};
    return ++mark_.records < end && added;
  });
  if (!added) return added.error();
  if (mark_.records == first) {  // a damaged record stalls it until the scrub has repaired that
    return stall(read ? Error{Errc::not_found, "the archive lacks records of the room"}
                      : read.error());
  }
  if (auto committed = store_->commit(mark_); !committed) return committed.error();
  is_stalled_ = false;
  return mark_.records < target_.records ? Pace::busy : Pace::idle;
}

Result<void> SearchIndex::add(const storage::ArchiveRecord& record) {
  if (room::is_blank(record.bytes)) {
    const auto trace = room::trace_of(record.bytes);
    if (!trace) return {};
    store_->put_erased_order(trace->order_number, {trace->received_at, record.exam},
                             trace->hospital);
    store_->put_erased({trace->received_at, record.exam}, trace->hospital);
    return {};
  }
  Exam exam;
  if (!room::from_canonical(record.bytes, exam) || has(exam.flags, ExamFlag::canary)) return {};
  const auto outcome = kpi::outcome_of(exam);
  const Place place = place_of(exam.received_at, mark_.records);
  const EstablishmentId hospital = exam.request.establishment;
  const Entry entry = entry_of(std::move(exam), record.index);
  if (!target_.forgotten->covers(record.index, record.exam, hospital)) {
    return store_->put(place, entry, outcome);
  }
  store_->put_erased_order(entry.exam.request.key.number, entry.position(), hospital);
  store_->put_erased(entry.position(), hospital);
  return {};
}

Result<SearchIndex::Pace> SearchIndex::erase() {
  if (!erasure_) {
    if (mark_.erased == target_.forgotten->changed) return Pace::idle;
    erasure_ = {target_.forgotten->changed, place_max};
  }
  if (erasure_->next) return remove_covered();
  const auto compacted = store_->database().finish_compaction();
  if (!compacted) return Pace::polling;
  if (!*compacted) return compacted->error();
  IndexMark done = mark_;
  done.erased = std::exchange(erasure_, std::nullopt)->changed;
  if (auto committed = store_->commit(done); !committed) return committed.error();
  if (auto flushed = store_->database().flush(); !flushed) return flushed.error();
  mark_ = done;
  return Pace::busy;  // more may have been erased meanwhile
}

Result<SearchIndex::Pace> SearchIndex::remove_covered() {
  std::size_t seen = 0;
  const Place first = *std::exchange(erasure_->next, std::nullopt);
  const auto scanned = store_->scan_rows(first, [&](Place place, const Row& row) {
    if (++seen > rows_per_step) {
      erasure_->next = place;
    } else if (target_.forgotten->covers(row.archived_at, row.exam, row.hospital)) {
      store_->remove(place, row.exam);
      store_->put_erased(row.position(), row.hospital);
    }
    return !erasure_->next;
  });
  if (!scanned) return scanned.error();
  if (auto committed = store_->commit(mark_); !committed) return committed.error();
  if (!erasure_->next) store_->database().begin_compaction();
  return Pace::busy;
}

Result<void> SearchIndex::checked(Result<void> outcome) {
  if (!outcome) discard(outcome.error());
  return outcome;
}

Result<void> SearchIndex::scan(const Selection& selection,
                               const std::function<bool(const Row&)>& visit) {
  if (!store_) return {};
  return checked(store_->scan(selection, [&](const Row& row) {
    return target_.forgotten->covers(row.archived_at, row.exam, row.hospital) || visit(row);
  }));
}

/// From the archive. A rebuild would not repair a failure here, so the index stays.
Result<Entry> SearchIndex::entry(ExamId id) {
  const auto found = archive_.archived(id);
  if (!found) return found.error();
  if (!*found) return Error{Errc::unknown_exam, {}};
  const storage::ArchiveRecord& record = **found;
  if (room::is_blank(record.bytes)) return Error{Errc::erased, {}};
  Exam exam;
  if (room::from_canonical(record.bytes, exam)) return entry_of(summary_of(exam), record.index);
  return Error{Errc::corrupt, "archive record " + std::to_string(record.index.value)};
}

Result<void> SearchIndex::scan_outcomes(FedTime from, Position below,
                                        const std::function<bool(const kpi::Outcome&)>& visit) {
  if (!store_) return {};
  return checked(store_->scan_outcomes(from, below, [&](const kpi::Outcome& one, LogIndex at) {
    return target_.forgotten->covers(at, one.exam, one.hospital) || visit(one);
  }));
}

Result<void> SearchIndex::scan_erased(EstablishmentId hospital, FedTime from, FedTime until,
                                      const std::function<void(const Position&)>& visit) {
  if (!store_) return {};
  if (auto removed = checked(store_->scan_erased(hospital, from, until, visit)); !removed) {
    return removed;
  }
  if (mark_.erased == target_.forgotten->changed) return {};
  // An erasure is under way, so some covered exams still have their outcomes.
  return checked(
      store_->scan_outcomes(from, {until, {}}, [&](const kpi::Outcome& one, LogIndex at) {
        if (one.hospital == hospital && target_.forgotten->covers(at, one.exam, hospital)) {
          visit({one.received_at, one.exam});
        }
        return true;
      }));
}

Result<void> SearchIndex::find_order(std::string_view number,
                                     const std::function<bool(ExamId, EstablishmentId)>& visit) {
  return store_ ? checked(store_->find_order(number, visit)) : Result<void>{};
}

}  // namespace vigie::search
