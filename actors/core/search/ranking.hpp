// The order of a search's results, and the first rows in that order among any number of rows.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/search/row.hpp"
#include "messages/types/directory.hpp"

namespace vigie::search {

enum class Column : std::uint8_t {
  // These can be sorted from a room::ExamBrief.
  received_at,
  urgency,
  state,  ///< in the order of the lifecycle
  modality,
  // These need the whole exam.
  hospital,
  reader,
  turnaround,
  accession,
  // These are patient data.
  patient,
  birth_date,
  patient_number,
  procedure,
};

/// Rows without a value come last in both directions, and the newest comes first among equal ones.
struct Sort {
  Column column = Column::received_at;
  bool is_descending = true;
  bool operator==(const Sort&) const = default;

  bool is_in_brief() const { return column <= Column::modality; }
  bool is_patient_data() const { return column >= Column::patient; }
  /// Ranking is fastest when the first rows come first, and hospitals count their numbers up.
  bool favours_old_exams() const {
    return !is_descending && (column == Column::received_at || column == Column::accession ||
                              column == Column::patient_number);
  }
};

/// "patient", or "-patient" for descending order. @errors bad_value, with the columns' names.
Result<Sort> sort_named(std::string_view name);

struct Ranked {
  bool has_value = false;
  std::int64_t number = 0;
  std::string text;
  Position position;
  std::shared_ptr<Entry> entry;  ///< as given to Ranking::add()
};

/// Memory: twice `count` rows. Cost: constant for each row, on average.
class Ranking {
 public:
  Ranking() = default;
  /// Copies what it needs of `directory`.
  Ranking(Sort sort, std::size_t count, const Directory& directory);

  void add(const Row& row, std::shared_ptr<Entry> entry = {});
  /// True if no row that Index::scan() visits after `row` can be among the first.
  bool is_settled_at(const Row& row) const;
  /// The first `count` rows, in order. Last call.
  std::vector<Ranked> take();

 private:
  struct Name {
    std::string text;
    bool is_folded = false;
  };
  struct Key {
    bool has_value = false;
    std::int64_t number = 0;
    std::string_view text;
    Position position;
  };

  static Key key_of(const Ranked& row) {
    return {row.has_value, row.number, row.text, row.position};
  }
  Key key_of(const Row& row);
  std::string_view name_of(std::uint32_t id);
  bool is_before(const Key& a, const Key& b) const;
  void drop_surplus();

  Sort sort_;
  std::size_t count_ = 0;
  /// Of the hospitals or the people, if sorted by them. Every row looks one up, so they are in
  /// buckets by id.
  std::vector<std::map<std::uint32_t, Name>> names_;
  std::vector<Ranked> rows_;
  bool is_full_ = false;  ///< and rows_[count_ - 1] is the last of the first `count_` rows
};

}  // namespace vigie::search
