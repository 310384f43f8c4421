// What the text of a cell can mean in a roster, wherever it stands: a day, readers, or a label.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "nodes/office/tables/columns/name_index.hpp"
#include "nodes/office/tables/columns/reader_index.hpp"

namespace vigie::tables {

enum class Term : std::uint8_t {
  night,
  daytime,
  evening,
  deep_night,
  whole_day,
  vague_hours,  ///< "matin", or a single time
  weekend,
  week,
  utc,
  guard,
  reader,
  absence,
  old_version,
  total,
  other_subject,  ///< a column of remarks, or of people who do not read
  unfilled,       ///< the whole text stands for nobody
  neutral
};

/// A title, a heading or a sheet's name, such as "Lyon, nuit (20h-8h)" or "Congés de janvier 2027".
struct Label {
  std::set<Term> terms;
  std::set<SiteId> centres;
  std::vector<ClockHours> hours;
  int year = 0, month = 0, day = 0;  ///< with which its period begins; 0: not stated
  int last_month = 0;
  std::vector<std::string> unknown_words;

  bool has(Term term) const { return terms.contains(term); }
  bool is_understood() const { return unknown_words.empty(); }
  bool has_hours() const {
    return !hours.empty() || (!terms.empty() && *terms.begin() <= Term::vague_hours);
  }
  bool mentions_time() const { return !hours.empty() || has(Term::vague_hours); }
  bool is_line() const { return has_hours() || !centres.empty(); }
  /// Takes the centre and the hours that it lacks from a label further away.
  void complete_from(const Label& outer);
};

/// Remembers its answers, because a roster repeats few texts many times.
class RosterWords {
 public:
  explicit RosterWords(const Directory& directory)
      : readers(directory), centres(centre_index(directory)) {}

  const Label& label(const std::string& text);
  /// Whether the cell names at least one reader.
  bool has_reader(const Source& source);
  /// The same, unless it may also be a heading, as "Nancy" may.
  bool is_surely_reader(const Source& source);
  const WrittenDay& day(const Source& source);

  const ReaderIndex readers;
  const NameIndex centres;

 private:
  std::unordered_map<std::string, Label> labels_;
  std::unordered_map<std::string, bool> has_reader_;
  std::unordered_map<std::string, WrittenDay> days_;
};

}  // namespace vigie::tables
