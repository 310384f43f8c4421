// RocksDB's work grows with the number of keys, so a key holds a list with the items of many exams.
// An item is a Place, a length and some bytes. A commit appends to each list once, and RocksDB
// joins the parts when it writes a file. The lists are thus the same for batches of any size.
//
//   r DAY RECORD/64             rows
//   s DAY RECORD/64             StoredOutcome
//   e EXAM/64                   exam ids, to find the earlier record of an exam that closes again
//   t FIELD BUCKET RECORD/4096  terms (the postings); a lookup reads all lists of its bucket
//   o FIELD BUCKET RECORD/4096  StoredOrder
//
// Three kinds of keys hold no list:
//
//   m                           IndexMark
//   x HOSPITAL TIME EXAM        an erased exam. Its blank in the archive has the same facts.
//   y TERM 0 TIME EXAM          its order number, with the hospital as the value. These stay for
//                               ever, so in a list they would make lookups slower every year.
//
// Numbers in keys are big-endian and inverted, so the newest sorts first.
#include "nodes/search/index_store.hpp"

#include <algorithm>
#include <cstring>
#include <iterator>
#include <map>
#include <utility>
#include <vector>

#include "actors/core/kpi/outcome.hpp"
#include "actors/core/room/state/canonical.hpp"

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

struct StoredOrder {
  Position at;
  EstablishmentId hospital;
  Term term;
};
template <class F, room::Is<StoredOrder> T>
void fields(F&& f, T& x) {
  f(x.at.received_at, x.at.exam, x.hospital, x.term);
}

namespace {

namespace index_key {

constexpr const char *mark = "m", *rows = "r", *outcomes = "s", *postings = "t", *orders = "o";
constexpr std::uint32_t records_per_block = 64, records_per_segment = 4096, buckets = 16;
constexpr std::size_t position_bytes = 16;
constexpr std::uint64_t sign_bit = std::uint64_t{1} << 63;

template <std::unsigned_integral Number>
std::string descending(Number number) {
  char bytes[sizeof number];
  for (std::size_t i = sizeof number; i-- > 0; number >>= 8) bytes[i] = static_cast<char>(~number);
  return {bytes, sizeof bytes};
}

/// The reverse, of the first 8 bytes.
std::uint64_t number_in(std::string_view bytes) {
  std::uint64_t inverted = 0;
  for (const char byte : bytes.substr(0, 8)) {
    inverted = inverted << 8 | static_cast<std::uint8_t>(byte);
  }
  return ~inverted;
}

std::string ids(ExamId exam) { return 'e' + descending(exam.value / records_per_block); }

std::string position(const Position& at) {
  return descending(static_cast<std::uint64_t>(at.received_at.value) ^ sign_bit) +
         descending(at.exam.value);
}

/// Of a key that ends with a position.
Position position_in(std::string_view key) {
  const std::string_view bytes = key.substr(key.size() - position_bytes);
  return {{static_cast<std::int64_t>(number_in(bytes) ^ sign_bit)}, {number_in(bytes.substr(8))}};
}

std::string block(const char* kind, Place place) {
  return kind + descending(place.day) + descending(place.record / records_per_block);
}

/// What the keys of a hospital's erased exams start with.
std::string erased(EstablishmentId hospital) { return 'x' + descending(hospital.value); }
std::string erased_orders(const Term& term) { return 'y' + term + '\0'; }

/// How much of a term chooses its bucket. Names are searched by their first letters, and birth
/// dates by their year.
std::size_t stem_bytes(char field) {
  if (field == 'n') return 1 + 3;
  return field == 'b' ? 1 + 4 : std::string::npos;
}

/// What the keys of the lists that may have `term` start with.
std::string bucket(const char* kind, std::string_view term) {
  const Bits128 hash = room::hash_of(term.substr(0, stem_bytes(term[0])));
  return {*kind, term[0], static_cast<char>(hash.low % buckets)};
}
/// The same for all terms that start with `prefix`.
std::string buckets_starting(const Term& prefix) {
  if (prefix.size() >= stem_bytes(prefix[0])) return bucket(postings, prefix);
  return {*postings, prefix[0]};
}
std::string segment(Place place) { return descending(place.record / records_per_segment); }

}  // namespace index_key

using Cursor = storage::SearchDatabase::Cursor;
using Places = std::vector<Place>;  ///< ascending, without duplicates
using VisitRow = std::function<bool(const Row&)>;

Error undecodable(const std::string& what) { return {Errc::corrupt, what + " cannot be decoded"}; }

struct Item {
  Place place;
  std::string_view bytes;  ///< under 1 kB: terms and the texts of a row are cut
};
constexpr std::size_t item_header_bytes = sizeof(Place) + sizeof(std::uint16_t);

void append_item(std::string& list, const Item& item) {
  const auto size = static_cast<std::uint16_t>(item.bytes.size());
  char header[item_header_bytes];
  std::memcpy(header, &item.place, sizeof(Place));
  std::memcpy(header + sizeof(Place), &size, sizeof size);
  list.append(header, sizeof header).append(item.bytes);
}

/// Moves the first item out of `list`. False: it is empty or damaged.
bool take_item(std::string_view& list, Item& item) {
  std::uint16_t size = 0;
  if (list.size() < item_header_bytes) return false;
  std::memcpy(&item.place, list.data(), sizeof(Place));
  std::memcpy(&size, list.data() + sizeof(Place), sizeof size);
  if (list.size() < item_header_bytes + size) return false;
  item.bytes = {list.data() + item_header_bytes, size};
  list.remove_prefix(item_header_bytes + size);
  return true;
}

enum class Visited : std::uint8_t { more, done, damaged };

/// Visits the items of the lists whose key starts with `prefix`, from the key `first` on.
template <class Visit>
Result<void> scan_items(Cursor& it, std::string_view prefix, std::string_view first, Visit visit,
                        bool is_backwards = false) {
  is_backwards ? it.seek_back(first) : it.seek(first);
  for (; it.key().starts_with(prefix); is_backwards ? it.previous() : it.next()) {
    Item item;
    for (std::string_view list = it.value(); !list.empty();) {
      const Visited visited = take_item(list, item) ? visit(item) : Visited::damaged;
      if (visited == Visited::damaged) return undecodable("a list");
      if (visited == Visited::done) return {};
    }
  }
  return it.status();
}

Place least_place(const Selection& selection) { return place_of(selection.from, 0); }
Place greatest_place(const Selection& selection) {
  return selection.below ? place_of(selection.below->received_at, place_max.record) : place_max;
}

Result<Places> places_of(Cursor& it, const Clause& clause, const Selection& selection) {
  std::map<std::string, Clause> by_bucket;
  for (const Term& term : clause.terms) {
    by_bucket[index_key::bucket(index_key::postings, term)].terms.push_back(term);
  }
  for (const Term& prefix : clause.prefixes) {
    by_bucket[index_key::buckets_starting(prefix)].prefixes.push_back(prefix);
  }
  const Place least = least_place(selection), greatest = greatest_place(selection);
  Places places;
  for (const auto& [bucket, part] : by_bucket) {
    const auto read = scan_items(it, bucket, bucket, [&, &wanted = part](const Item& item) {
      const auto starts = [&](const Term& prefix) { return item.bytes.starts_with(prefix); };
      const bool matches = std::ranges::contains(wanted.terms, item.bytes) ||
                           std::ranges::any_of(wanted.prefixes, starts);
      if (matches && least <= item.place && item.place <= greatest) places.push_back(item.place);
      return Visited::more;
    });
    if (!read) return read.error();
  }
  std::stable_sort(places.begin(), places.end());  // faster than sort() on ascending runs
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

Result<void> scan_days(Cursor& it, const Selection& selection, const VisitRow& visit) {
  const Place least = least_place(selection), greatest = greatest_place(selection);
  Row row;
  const auto visit_item = [&](Item& item) {
    if (item.place.day < least.day || item.place.day > greatest.day) return Visited::done;
    if (!decode_row(item.bytes, row)) return Visited::damaged;
    return !selection.admits(row) || visit(row) ? Visited::more : Visited::done;
  };
  const bool is_backwards = selection.prefers_oldest_first;
  const std::string first = index_key::block(index_key::rows, is_backwards ? least : greatest);
  return scan_items(it, index_key::rows, first, visit_item, is_backwards);
}

Result<void> scan_places(Cursor& it, const Places& places, const Selection& selection,
                         const VisitRow& visit) {
  for (auto end = places.end(); end != places.begin();) {
    Place start = *(end - 1);
    start.record -= start.record % index_key::records_per_block;
    const std::string key = index_key::block(index_key::rows, start);
    if (it.key() != key) it.seek(key);
    if (const auto status = it.status(); !status) return status;
    std::string_view list = it.key() == key ? it.value() : "";
    const auto first = std::lower_bound(places.begin(), end, start);
    for (auto place = first; place != end; ++place) {
      Item item;
      do {
        if (!take_item(list, item)) return Error{Errc::corrupt, "a posting has no row"};
      } while (item.place != *place);
      Row row;
      if (!decode_row(item.bytes, row)) return undecodable("a row");
      if (selection.admits(row) && !visit(row)) return {};
    }
    end = first;
    const bool is_next_wanted =
        end != places.begin() && (end - 1)->record + index_key::records_per_block >= start.record;
    if (is_next_wanted) it.next();  // cheaper than a seek
  }
  return {};
}

void keep_erased(storage::SearchDatabase& database, const StoredOrder& order) {
  database.put(index_key::erased_orders(order.term) + index_key::position(order.at),
               room::canonical_bytes(order.hospital));
}

}  // namespace

Place place_of(FedTime received_at, std::uint64_t record) {
  const std::int64_t day = received_at.value / scan_disorder_max.value;
  return {static_cast<std::uint32_t>(std::clamp<std::int64_t>(day, 0, place_max.day)),
          static_cast<std::uint32_t>(record)};
}

Result<std::optional<IndexMark>> IndexStore::mark() const {
  const auto bytes = database_->get(index_key::mark);
  if (!bytes) return bytes.error();
  if (bytes->empty()) return std::optional<IndexMark>{};
  IndexMark mark;
  if (!room::from_canonical(*bytes, mark)) return undecodable("the mark");
  return std::optional{mark};
}

Result<void> IndexStore::put(Place place, const Entry& entry,
                             const std::optional<kpi::Outcome>& outcome) {
  const Exam& exam = entry.exam;
  const std::string ids_key = index_key::ids(exam.id), id = index_key::descending(exam.id.value);
  const auto ids = database_->edit(ids_key);
  if (!ids) return ids.error();
  Item earlier;
  for (std::string_view list = **ids; take_item(list, earlier);) {
    if (earlier.bytes == id) remove(earlier.place, exam.id);
  }
  append_item(**ids, {place, id});
  if (kpi::first_of(exam, EventKind::exam_reopened)) {  // its earlier record may be erased
    database_->put(
        index_key::erased(exam.request.establishment) + index_key::position(entry.position()), {});
  }
  const auto append = [&](const std::string& key, std::string_view bytes) {
    append_item(database_->tail(key), {place, bytes});
  };
  const std::string segment = index_key::segment(place);
  for (const Term& term : terms_of(entry)) {
    append(index_key::bucket(index_key::postings, term) + segment, term);
  }
  const StoredOrder order{entry.position(), exam.request.establishment,
                          order_term(exam.request.key.number)};
  append(index_key::bucket(index_key::orders, order.term) + segment, room::canonical_bytes(order));
  append(index_key::block(index_key::rows, place), encode_row(entry));
  if (outcome) {
    append(index_key::block(index_key::outcomes, place),
           room::canonical_bytes(StoredOutcome{*outcome, entry.archived_at}));
  }
  return {};
}

// The record may be a blank by now, so its terms are unknown and every bucket is searched.
void IndexStore::remove(Place place, ExamId exam) {
  removed_.push_back(place);
  lists_of_removed_.insert({index_key::ids(exam), index_key::block(index_key::outcomes, place)});
  const bool is_first_of_block =
      lists_of_removed_.insert(index_key::block(index_key::rows, place)).second;
  if (!is_first_of_block) return;
  const auto add_buckets = [&](const char* kind, char field) {
    for (char bucket = 0; bucket < char{index_key::buckets}; ++bucket) {
      lists_of_removed_.insert(std::string{*kind, field, bucket} + index_key::segment(place));
    }
  };
  for (const char field : term_fields) add_buckets(index_key::postings, field);
  add_buckets(index_key::orders, order_term({}).front());
}

Result<void> IndexStore::apply_removals() {
  std::ranges::sort(removed_);
  for (const std::string& key : std::exchange(lists_of_removed_, {})) {
    const auto stored = database_->get(key);
    if (!stored) return stored.error();
    std::string kept;
    Item item;
    for (std::string_view list = *stored; !list.empty();) {
      if (!take_item(list, item)) return undecodable("a list");
      if (!std::ranges::binary_search(removed_, item.place)) {
        append_item(kept, item);
      } else if (key.starts_with(index_key::orders)) {
        StoredOrder order;
        if (!room::from_canonical(item.bytes, order)) return undecodable("an order");
        keep_erased(*database_, order);
      }
    }
    if (kept.size() < stored->size()) database_->put(key, std::move(kept));
  }
  removed_.clear();
  return {};
}

void IndexStore::put_erased_order(std::string_view number, const Position& at,
                                  EstablishmentId hospital) {
  keep_erased(*database_, {at, hospital, order_term(number)});
}

void IndexStore::put_erased(const Position& at, EstablishmentId hospital) {
  database_->put(index_key::erased(hospital) + index_key::position(at), "erased");
}

Result<void> IndexStore::commit(const IndexMark& mark) {
  if (auto applied = apply_removals(); !applied) return applied;
  database_->put(index_key::mark, room::canonical_bytes(mark));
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
  std::vector<StoredOutcome> of_day;  // in the order of the archive
  const auto position = [](const StoredOutcome& one) {
    return Position{one.outcome.received_at, one.outcome.exam};
  };
  const auto visit_day = [&] {
    std::ranges::sort(of_day, std::greater{}, position);
    return std::ranges::all_of(std::exchange(of_day, {}), [&](const StoredOutcome& one) {
      return visit(one.outcome, one.archived_at);
    });
  };
  Place last = place_of(below.received_at, place_max.record);
  const std::string first = index_key::block(index_key::outcomes, last);
  const auto read = scan_items(it, index_key::outcomes, first, [&](const Item& item) {
    if (item.place < place_of(from, 0)) return Visited::done;
    if (std::exchange(last, item.place).day != item.place.day && !visit_day()) return Visited::done;
    StoredOutcome one;
    if (!room::from_canonical(item.bytes, one)) return Visited::damaged;
    if (one.outcome.received_at >= from && position(one) < below) of_day.push_back(one);
    return Visited::more;
  });
  if (read) visit_day();
  return read;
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
  const Term term = order_term(number);
  const std::string bucket = index_key::bucket(index_key::orders, term);
  std::map<Position, EstablishmentId, std::greater<>> found;
  Cursor it(*database_);
  const std::string erased = index_key::erased_orders(term);
  for (it.seek(erased); it.key().starts_with(erased); it.next()) {
    if (!room::from_canonical(it.value(), found[index_key::position_in(it.key())]))
      return undecodable("an order");
  }
  if (auto status = it.status(); !status) return status;
  const auto read = scan_items(it, bucket, bucket, [&](const Item& item) {
    StoredOrder order;
    if (!room::from_canonical(item.bytes, order)) return Visited::damaged;
    if (order.term == term) found[order.at] = order.hospital;
    return Visited::more;
  });
  if (!read) return read;
  for (const auto& [at, hospital] : found) {
    if (!visit(at.exam, hospital)) break;
  }
  return {};
}

Result<void> IndexStore::scan_rows(Place first,
                                   const std::function<bool(Place, const Row&)>& visit) const {
  Cursor it(*database_);
  Row row;
  return scan_items(it, index_key::rows, index_key::block(index_key::rows, first), [&](Item& item) {
    if (!decode_row(item.bytes, row)) return Visited::damaged;
    return visit(item.place, row) ? Visited::more : Visited::done;
  });
}

}  // namespace vigie::search
