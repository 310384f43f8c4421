#include "nodes/search/row_scan.hpp"

#include <rocksdb/db.h>

#include <algorithm>
#include <iterator>
#include <limits>
#include <memory>
#include <vector>

#include "nodes/search/index_keys.hpp"
#include "storage/wal/rocks_status.hpp"

namespace vigie::storage {
namespace {

using index_key::RowPlace;
using Places = std::vector<RowPlace>;  ///< ascending, without duplicates
using VisitRow = std::function<bool(const search::Row&)>;

Error damaged_block() { return {Errc::corrupt, "a block of rows is damaged or missing"}; }

Result<Places> places_of(rocksdb::Iterator& it, const search::Clause& clause,
                         const search::Selection& selection) {
  std::vector<std::string> starts;
  std::ranges::transform(clause.terms, std::back_inserter(starts), index_key::postings);
  std::ranges::transform(clause.prefixes, std::back_inserter(starts), index_key::postings_starting);
  Places places;
  for (const std::string& start : starts) {
    for (it.Seek(start); it.Valid() && it.key().starts_with(start); it.Next()) {
      const search::Position at = index_key::position_in(it.key().ToStringView());
      if (selection.covers(at)) places.push_back(index_key::place_of(at));
    }
    if (!it.status().ok()) return to_error(it.status());
  }
  std::sort(places.begin(), places.end());
  places.erase(std::unique(places.begin(), places.end()), places.end());
  return places;
}

Result<Places> places_of_all_clauses(rocksdb::Iterator& it, const search::Selection& selection) {
  Places common;
  for (const search::Clause& clause : selection.clauses) {
    auto own = places_of(it, clause, selection);
    if (!own) return own;
    if (&clause == &selection.clauses.front()) {
      common = std::move(*own);
    } else {
      Places both;
      std::set_intersection(common.begin(), common.end(), own->begin(), own->end(),
                            std::back_inserter(both));
      common = std::move(both);
    }
    if (common.empty()) break;
  }
  return common;
}

Result<void> scan_places(rocksdb::Iterator& it, const Places& places,
                         const search::Selection& selection, const VisitRow& visit) {
  RowPlace open_block;
  std::string_view rest;
  for (auto place = places.rbegin(); place != places.rend(); ++place) {
    const RowPlace block{place->day, {place->exam.value / index_key::rows_per_block}};
    if (place == places.rbegin() || block != open_block) {
      const std::string key = index_key::block(*place);
      if (place != places.rbegin()) it.Next();  // many matches are in consecutive blocks
      if (!it.Valid() || it.key() != key) it.Seek(key);
      if (!it.status().ok()) return to_error(it.status());
      if (!it.Valid() || it.key() != key) return damaged_block();
      open_block = block;
      rest = it.value().ToStringView();
    }
    search::Row row;
    do {
      if (!search::take_row(rest, row)) return damaged_block();
    } while (row.exam != place->exam);
    if (selection.admits(row) && !visit(row)) break;
  }
  return {};
}

Result<void> scan_days(rocksdb::Iterator& it, const search::Selection& selection,
                       const VisitRow& visit) {
  const FedTime last = selection.below ? selection.below->received_at
                                       : FedTime{std::numeric_limits<std::int64_t>::max()};
  const ExamId greatest{std::numeric_limits<std::uint64_t>::max()};
  const std::uint64_t first_day = index_key::place_of({selection.from, {}}).day;
  it.Seek(index_key::block(index_key::place_of({last, greatest})));
  for (; it.Valid() && it.key().starts_with(index_key::blocks); it.Next()) {
    if (index_key::day_of_block(it.key().ToStringView()) < first_day) break;
    search::Row row;
    for (std::string_view rest = it.value().ToStringView(); !rest.empty();) {
      if (!search::take_row(rest, row)) return damaged_block();
      if (selection.admits(row) && !visit(row)) return {};
    }
  }
  return to_result(it.status());
}

}  // namespace

Result<void> scan_rows(rocksdb::DB& db, const search::Selection& selection, const VisitRow& visit) {
  rocksdb::ReadOptions options;
  options.fill_cache = false;
  const std::unique_ptr<rocksdb::Iterator> it(db.NewIterator(options));
  if (selection.clauses.empty()) return scan_days(*it, selection, visit);
  const auto places = places_of_all_clauses(*it, selection);
  if (!places) return places.error();
  return scan_places(*it, *places, selection, visit);
}

}  // namespace vigie::storage
