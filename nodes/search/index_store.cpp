// The keys of the search index. Numbers are big-endian and inverted, so the newest exam sorts
// first.
//
//   m                     IndexMark
//   e EXAM                Entry
//   r DAY GROUP           a block: the rows of that day's exams among 64 consecutive ids, by
//                         descending id. A scan reads blocks far faster than a key for each row.
//   s TIME EXAM           kpi::Outcome
//   t TERM 0 TIME EXAM    nothing; a posting
//   o TERM 0 TIME EXAM    the hospital; TERM is the order number. Erasure leaves these keys, as it
//                         leaves the order number in the archive.
//   x HOSPITAL TIME EXAM  nothing; an erased exam. Its blank in the archive has the same facts.
#include "nodes/search/index_store.hpp"

#include <algorithm>
#include <compare>
#include <iterator>
#include <limits>
#include <utility>
#include <vector>

#include "actors/core/kpi/outcome.hpp"
#include "actors/core/room/canonical.hpp"

namespace vigie::search {

template <class F, room::Is<IndexMark> T>
void fields(F&& f, T& x) {
  f(x.format, x.instance, x.generation, x.index, x.exam, x.records, x.erased);
}

/// With what decides whether it is erased.
struct StoredOutcome {
  kpi::Outcome outcome;
  LogIndex archived_at;
};
template <class F, room::Is<StoredOutcome> T>
void fields(F&& f, T& x) {
  f(x.outcome, x.archived_at);
}

namespace {

namespace index_key {

constexpr std::string_view mark = "m", entries = "e", blocks = "r", outcomes = "s";
constexpr std::size_t position_bytes = 16;
constexpr std::uint64_t rows_per_block = 64;
constexpr std::uint64_t sign_bit = std::uint64_t{1} << 63;

/// Where a row is. A scan visits the greatest first.
struct RowPlace {
  std::uint64_t day = 0;
  ExamId exam;
  auto operator<=>(const RowPlace&) const = default;
};

RowPlace place_of(const Position& at) {
  const std::int64_t day = std::max(at.received_at, FedTime{}).value / scan_disorder_max.value;
  return {static_cast<std::uint64_t>(day), at.exam};
}

std::string descending(std::uint64_t number) {
  std::string bytes;
  for (int shift = 56; shift >= 0; shift -= 8) bytes += static_cast<char>(~number >> shift);
  return bytes;
}

/// The reverse, of the first 8 bytes.
std::uint64_t number_in(std::string_view bytes) {
  std::uint64_t inverted = 0;
  for (const char byte : bytes.substr(0, 8)) {
    inverted = inverted << 8 | static_cast<std::uint8_t>(byte);
  }
  return ~inverted;
}

std::string entry(ExamId exam) { return std::string(entries) + descending(exam.value); }

std::string position(const Position& at) {
  return descending(static_cast<std::uint64_t>(at.received_at.value) ^ sign_bit) +
         descending(at.exam.value);
}

/// Of a key that ends with a position.
Position position_in(std::string_view key) {
  const std::string_view bytes = key.substr(key.size() - position_bytes);
  return {{static_cast<std::int64_t>(number_in(bytes) ^ sign_bit)}, {number_in(bytes.substr(8))}};
}

std::string block(const RowPlace& place) {
  return std::string(blocks) + descending(place.day) +
         descending(place.exam.value / rows_per_block);
}
std::uint64_t day_of_block(std::string_view key) { return number_in(key.substr(1)); }

std::string outcome(const Position& at) { return std::string(outcomes) + position(at); }

/// What the keys of a hospital's erased exams start with.
std::string erased(EstablishmentId hospital) { return 'x' + descending(hospital.value); }

/// What the postings of all terms that start with `prefix` start with.
std::string postings_starting(const Term& prefix) { return 't' + prefix; }
/// What the postings of `term` start with.
std::string postings(const Term& term) { return postings_starting(term) + '\0'; }
std::string orders(std::string_view number) { return 'o' + order_term(number) + '\0'; }

}  // namespace index_key

using Cursor = storage::SearchDatabase::Cursor;
using index_key::RowPlace;
using Places = std::vector<RowPlace>;  ///< ascending, without duplicates
using VisitRow = std::function<bool(const Row&)>;

Error damaged_block() { return {Errc::corrupt, "a block of rows is damaged or missing"}; }

Result<Places> places_of(Cursor& it, const Clause& clause, const Selection& selection) {
  std::vector<std::string> starts;
  std::ranges::transform(clause.terms, std::back_inserter(starts), index_key::postings);
  std::ranges::transform(clause.prefixes, std::back_inserter(starts), index_key::postings_starting);
  Places places;
  for (const std::string& start : starts) {
    for (it.seek(start); it.key().starts_with(start); it.next()) {
      const Position at = index_key::position_in(it.key());
      if (selection.covers(at)) places.push_back(index_key::place_of(at));
    }
    if (const auto status = it.status(); !status) return status.error();
  }
  std::sort(places.begin(), places.end());
  places.erase(std::unique(places.begin(), places.end()), places.end());
  return places;
}

Result<Places> places_of_all_clauses(Cursor& it, const Selection& selection) {
  Places common;
  for (const Clause& clause : selection.clauses) {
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

Result<void> scan_places(Cursor& it, const Places& places, const Selection& selection,
                         const VisitRow& visit) {
  RowPlace open_block;
  std::string_view rest;
  for (auto place = places.rbegin(); place != places.rend(); ++place) {
    const RowPlace block{place->day, {place->exam.value / index_key::rows_per_block}};
    if (place == places.rbegin() || block != open_block) {
      const std::string key = index_key::block(*place);
      if (place != places.rbegin()) it.next();  // many matches are in consecutive blocks
      if (it.key() != key) it.seek(key);
      if (const auto status = it.status(); !status) return status.error();
      if (it.key() != key) return damaged_block();
      open_block = block;
      rest = it.value();
    }
    Row row;
    do {
      if (!take_row(rest, row)) return damaged_block();
    } while (row.exam != place->exam);
    if (selection.admits(row) && !visit(row)) break;
  }
  return {};
}

Result<void> scan_days(Cursor& it, const Selection& selection, const VisitRow& visit) {
  const FedTime last = selection.below ? selection.below->received_at
                                       : FedTime{std::numeric_limits<std::int64_t>::max()};
  const ExamId greatest{std::numeric_limits<std::uint64_t>::max()};
  const std::uint64_t first_day = index_key::place_of({selection.from, {}}).day;
  it.seek(index_key::block(index_key::place_of({last, greatest})));
  for (; it.key().starts_with(index_key::blocks); it.next()) {
    if (index_key::day_of_block(it.key()) < first_day) break;
    Row row;
    for (std::string_view rest = it.value(); !rest.empty();) {
      if (!take_row(rest, row)) return damaged_block();
      if (selection.admits(row) && !visit(row)) return {};
    }
  }
  return it.status();
}

/// The keys of all postings of `entry`.
std::vector<std::string> posting_keys(const Entry& entry) {
  const std::string position = index_key::position(entry.position());
  std::vector<std::string> keys;
  for (const Term& term : terms_of(entry)) {
    keys.push_back(index_key::postings(term) + position);
  }
  return keys;
}

Error undecodable(const std::string& what) { return {Errc::corrupt, what + " cannot be decoded"}; }

}  // namespace

Result<std::optional<IndexMark>> IndexStore::mark() const {
  const auto bytes = database_->get(index_key::mark);
  if (!bytes) return bytes.error();
  if (bytes->empty()) return std::optional<IndexMark>{};
  IndexMark mark;
  if (!room::from_canonical(*bytes, mark)) return undecodable("the mark");
  return std::optional{mark};
}

Result<std::optional<Entry>> IndexStore::entry(ExamId exam) const {
  const auto changed = entries_.find(exam);
  const Result<std::string> bytes =
      changed != entries_.end() ? changed->second : database_->get(index_key::entry(exam));
  if (!bytes) return bytes.error();
  if (bytes->empty()) return std::optional<Entry>{};
  auto found = decode_entry(*bytes);
  if (!found) return undecodable("an entry");
  return found;
}

Result<void> IndexStore::put(const Entry& added, const std::optional<kpi::Outcome>& outcome) {
  const auto earlier = entry(added.exam.id);
  if (!earlier) return earlier.error();
  if (*earlier) {
    if (auto removed = remove(**earlier); !removed) return removed;
  }
  if (kpi::first_of(added.exam, EventKind::exam_reopened)) {  // its earlier record may be erased
    database_->erase(index_key::erased(added.exam.request.establishment) +
                     index_key::position(added.position()));
  }
  entries_[added.exam.id] = encode(added);
  for (std::string& key : posting_keys(added)) database_->put(std::move(key), {});
  if (outcome) {
    database_->put(index_key::outcome(added.position()),
                   room::canonical_bytes(StoredOutcome{*outcome, added.archived_at}));
  }
  return set_row(added.position(), encode_row(added));
}

Result<void> IndexStore::remove(const Entry& removed) {
  entries_[removed.exam.id].clear();
  database_->erase(index_key::outcome(removed.position()));
  for (const std::string& key : posting_keys(removed)) database_->erase(key);
  return set_row(removed.position(), {});
}

Result<void> IndexStore::set_row(const Position& at, std::string_view row) {
  const auto [changed, is_first] = blocks_.try_emplace(index_key::block(index_key::place_of(at)));
  std::string& block = changed->second;
  if (is_first) {
    auto stored = database_->get(changed->first);
    if (!stored) return stored.error();
    block = std::move(*stored);
  }
  std::size_t start = 0, replaced = 0;
  for (std::string_view rest = block; !rest.empty(); start = block.size() - rest.size()) {
    Row other;
    if (!take_row(rest, other)) return undecodable("a block of rows");
    if (other.exam == at.exam) replaced = block.size() - rest.size() - start;
    if (other.exam <= at.exam) break;
  }
  block.replace(start, replaced, row);
  return {};
}

void IndexStore::put_order(std::string_view number, const Position& at, EstablishmentId hospital) {
  database_->put(index_key::orders(number) + index_key::position(at),
                 room::canonical_bytes(hospital));
}

void IndexStore::put_erased(const Position& at, EstablishmentId hospital) {
  database_->put(index_key::erased(hospital) + index_key::position(at), {});
}

Result<void> IndexStore::commit(const IndexMark& mark) {
  const auto set = [this](std::string key, std::string& value) {
    value.empty() ? database_->erase(std::move(key))
                  : database_->put(std::move(key), std::move(value));
  };
  for (auto& [exam, bytes] : std::exchange(entries_, {})) set(index_key::entry(exam), bytes);
  for (auto& [key, block] : std::exchange(blocks_, {})) set(key, block);
  database_->put(std::string(index_key::mark), room::canonical_bytes(mark));
  return database_->commit();
}

// Without clauses, a scan reads the blocks of the selected days. With clauses it first intersects
// their postings, and reads only the blocks that those name.
Result<void> IndexStore::scan(const Selection& selection,
                              const std::function<bool(const Row&)>& visit) const {
  Cursor it(*database_);
  if (selection.clauses.empty()) return scan_days(it, selection, visit);
  const auto places = places_of_all_clauses(it, selection);
  if (!places) return places.error();
  return scan_places(it, *places, selection, visit);
}

Result<void> IndexStore::scan_outcomes(
    FedTime from, Position below,
    const std::function<bool(const kpi::Outcome&, LogIndex)>& visit) const {
  Cursor it(*database_);
  // A position followed by a zero byte sorts right after that position.
  it.seek(index_key::outcome(below) + '\0');
  for (; it.key().starts_with(index_key::outcomes); it.next()) {
    StoredOutcome stored;
    if (!room::from_canonical(it.value(), stored)) return undecodable("an outcome");
    if (stored.outcome.received_at < from || !visit(stored.outcome, stored.archived_at)) break;
  }
  return it.status();
}

Result<void> IndexStore::scan_erased(EstablishmentId hospital, FedTime from, FedTime until,
                                     const std::function<void(const Position&)>& visit) const {
  const std::string prefix = index_key::erased(hospital);
  Cursor it(*database_);
  it.seek(prefix + index_key::position({until, {}}));
  for (; it.key().starts_with(prefix); it.next()) {
    const Position at = index_key::position_in(it.key());
    if (at.received_at < from) break;
    visit(at);
  }
  return it.status();
}

Result<void> IndexStore::find_order(
    std::string_view number, const std::function<bool(ExamId, EstablishmentId)>& visit) const {
  const std::string prefix = index_key::orders(number);
  Cursor it(*database_);
  for (it.seek(prefix); it.key().starts_with(prefix); it.next()) {
    EstablishmentId hospital;
    if (!room::from_canonical(it.value(), hospital)) return undecodable("an order");
    if (!visit(index_key::position_in(it.key()).exam, hospital)) break;
  }
  return it.status();
}

Result<void> IndexStore::scan_entries(ExamId first,
                                      const std::function<bool(const Entry&)>& visit) const {
  Cursor it(*database_);
  it.seek(index_key::entry(first));
  for (; it.key().starts_with(index_key::entries); it.next()) {
    const auto found = decode_entry(it.value());
    if (!found) return undecodable("an entry");
    if (!visit(*found)) break;
  }
  return it.status();
}

}  // namespace vigie::search
