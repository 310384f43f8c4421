#include "actors/core/search/ranking.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/search/index.hpp"
#include "actors/core/search/words.hpp"

namespace vigie::search {
namespace {

constexpr std::size_t name_buckets = 512;
constexpr std::string_view column_names[] = {
    "received_at", "urgency",   "state",   "modality",   "hospital",       "reader",
    "turnaround",  "accession", "patient", "birth_date", "patient_number", "procedure"};
static_assert(std::size(column_names) == static_cast<std::size_t>(Column::procedure) + 1);

}  // namespace

Result<Sort> sort_named(std::string_view name) {
  const bool is_descending = name.starts_with('-');
  const auto* found = std::ranges::find(column_names, name.substr(is_descending ? 1 : 0));
  if (found != std::end(column_names)) {
    return Sort{static_cast<Column>(found - column_names), is_descending};
  }
  std::string text = "sort: must be one of";
  for (const std::string_view column : column_names) text += ' ' + std::string(column) + ',';
  return bad_value(text + " after a minus sign for descending order");
}

Ranking::Ranking(Sort sort, std::size_t count, const Directory& directory)
    : sort_(sort), count_(count), names_(name_buckets) {
  const auto add_name = [&](auto id, std::string text) {
    names_[id.value % name_buckets][id.value].text = std::move(text);
  };
  if (sort.column == Column::hospital) {
    for (const Establishment& one : directory.establishments)
      add_name(one.id, display_name_of(one));
  } else if (sort.column == Column::reader) {
    for (const Person& one : directory.people) add_name(one.id, one.name);
  }
}

/// Folded on first use, which is on the query thread.
std::string_view Ranking::name_of(std::uint32_t id) {
  auto& bucket = names_[id % name_buckets];
  const auto found = bucket.find(id);
  if (found == bucket.end()) return {};
  Name& name = found->second;
  if (!std::exchange(name.is_folded, true)) name.text = sort_text(name.text);
  return name.text;
}

Ranking::Key Ranking::key_of(const Row& row) {
  const auto number = [&](auto value, bool has_value = true) {
    return Key{has_value, has_value ? static_cast<std::int64_t>(value) : 0, {}, row.position()};
  };
  const auto text = [&](std::string_view value) {
    return Key{!value.empty(), 0, value, row.position()};
  };
  switch (sort_.column) {
    case Column::received_at:
      break;
    case Column::urgency:
      return number(row.urgency);
    case Column::state:
      return number(row.state);
    case Column::modality:
      return number(row.modality, row.modality != Modality::unknown);
    case Column::hospital:
      return text(name_of(row.hospital.value));
    case Column::reader:
      return text(name_of(row.reader.value));
    case Column::turnaround:
      return number(row.turnaround_ms, row.turnaround_ms != RowFacts::unsigned_exam);
    case Column::accession:
      return text(row.accession);
    case Column::patient:
      return text(row.patient);
    case Column::birth_date:
      return text(row.birth_date);
    case Column::patient_number:
      return text(row.patient_number);
    case Column::procedure:
      return text(row.procedure);
  }
  return number(row.received_at.value);
}

bool Ranking::is_before(const Key& a, const Key& b) const {
  if (a.has_value != b.has_value) return a.has_value;
  if (a.number != b.number) return (a.number > b.number) == sort_.is_descending;
  if (const int order = a.text.compare(b.text)) return (order > 0) == sort_.is_descending;
  return a.position > b.position;
}

void Ranking::add(const Row& row, std::shared_ptr<Entry> entry) {
  const Key key = key_of(row);
  if (is_full_ && !is_before(key, key_of(rows_[count_ - 1]))) return;
  rows_.push_back(
      {key.has_value, key.number, std::string(key.text), key.position, std::move(entry)});
  if (rows_.size() >= 2 * count_) drop_surplus();
}

void Ranking::drop_surplus() {
  const auto last = rows_.begin() + static_cast<std::ptrdiff_t>(count_ - 1);
  std::nth_element(rows_.begin(), last, rows_.end(), [this](const Ranked& a, const Ranked& b) {
    return is_before(key_of(a), key_of(b));
  });
  rows_.resize(count_);
  is_full_ = true;
}

bool Ranking::is_settled_at(const Row& row) const {
  return is_full_ && sort_ == Sort{} &&
         row.received_at + scan_disorder_max < rows_[count_ - 1].position.received_at;
}

std::vector<Ranked> Ranking::take() {
  std::sort(rows_.begin(), rows_.end(),
            [this](const Ranked& a, const Ranked& b) { return is_before(key_of(a), key_of(b)); });
  rows_.resize(std::min(rows_.size(), count_));
  return std::move(rows_);
}

}  // namespace vigie::search
