#include "nodes/office/tables/layout/grid.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace vigie::tables {

Grid::Grid(const BlockPart& part, RosterWords& words, CellAccount& account)
    : part_(part),
      words_(words),
      account_(account),
      levels_(part.header.size()),
      records_(part.body.size()) {
  for (const SheetRows rows : {part.header, part.body}) {
    for (const sheets::Row& row : rows) {
      if (part.has_days_across && !rows_.empty() && rows_.back()->number + 1 < row.number)
        rows_.push_back(nullptr);
      rows_.push_back(&row);
      const std::size_t last = std::min<std::size_t>(row.cells.size(), part.right);
      if (last >= part.left) fields_ = std::max(fields_, last - part.left + 1);
    }
  }
  if (part.has_days_across) measure_across();
  std::vector<GridField> fields;
  std::vector<Source> inherited(levels_);
  for (std::size_t i = 0; i < fields_; ++i) fields.push_back(describe(i, inherited));
  find_known(fields);
  find_lines(fields);
}

/// The columns before the first day hold the headings.
void Grid::measure_across() {
  levels_ = fields_;
  for (const Source& one : part_.cells_in(part_.header)) {
    if (words_.day(one)) levels_ = std::min<std::size_t>(levels_, one.column - 1);
  }
  for (const Source& one : part_.cells_in(part_.body)) {
    if (one.column > 1 && words_.is_surely_reader(one))
      levels_ = std::min<std::size_t>(levels_, one.column - 1);
  }
  records_ = fields_ - levels_;
  fields_ = rows_.size();
}

Source Grid::cell(std::size_t position, std::size_t field, bool follows_merges) const {
  constexpr std::uint32_t span_max = 31;
  const sheets::Row* row = rows_[part_.has_days_across ? field : position];
  if (!row) return {};
  const auto column =
      static_cast<std::uint32_t>(part_.left + (part_.has_days_across ? position : field));
  const auto first = static_cast<std::uint32_t>(part_.left + (part_.has_days_across ? levels_ : 1));
  for (std::uint32_t back = 1; follows_merges && back < span_max && first + back <= column;
       ++back) {
    if (const Source left = source_at(*row, column - back); left.cell->span > back) return left;
  }
  return source_at(*row, column);
}

Source Grid::at(std::size_t record, Column column) const {
  const auto found = known.find(column);
  return found == known.end() ? Source{}
                              : cell(levels_ + record, found->second.index, part_.has_days_across);
}

std::vector<Source> Grid::cells(std::size_t record) const {
  std::vector<Source> all;
  for (std::size_t field = 0; field < fields_; ++field) {
    if (const Source one = cell(levels_ + record, field)) all.push_back(one);
  }
  return all;
}

bool Grid::is_adjacent(std::size_t record) const {
  return part_.has_days_across ||
         rows_[levels_ + record - 1]->number + 1 == rows_[levels_ + record]->number;
}

/// CSV keeps a merged heading only in its first cell, so an empty heading continues the one before.
GridField Grid::describe(std::size_t index, std::vector<Source>& inherited) const {
  GridField field;
  field.index = index;
  for (std::size_t record = 0; record < records_; ++record) {
    const Source one = cell(levels_ + record, index);
    const WrittenDay& day = words_.day(one);
    field.filled += bool(one);
    field.readers += words_.has_reader(at(record, field));
    if (day) ++(day.month ? field.dates : day.day ? field.day_numbers : field.weekdays);
  }
  bool has_own = false;
  for (std::size_t level = 0; level < levels_; ++level) {
    const Source own = cell(level, index);
    has_own |= bool(own);
    if (has_own) inherited[level] = own;
    if (const auto column = column_named(TableKind::shifts, own.text());
        column && field.column != Column::date)
      field.column = column;
  }
  for (const Source& one : inherited) {
    if (!one || (!has_own && field.readers == 0)) continue;
    if (!field.headings.empty() && field.headings.back().text() == one.text()) continue;
    field.headings.push_back(one);
    Label inner = words_.label(one.text());
    inner.complete_from(field.label);
    field.label = std::move(inner);
  }
  if (field.label.hours.empty() && field.headings.size() > 1) {  // a start, then an end
    field.label.hours =
        words_.label(field.headings.end()[-2].text() + " - " + field.headings.back().text()).hours;
  }
  field.heading = joined_text(field.headings);
  field.label.unknown_words = words_.label(field.heading).unknown_words;
  if (field.readers == 0 && (field.filled > 0 ? field.column || !field.label.is_line() : !has_own))
    inherited.assign(levels_, {});
  return field;
}

/// By their headings. The days are also found by their cells, since grids often give them none.
void Grid::find_known(std::vector<GridField>& fields) {
  const auto is_mostly = [](const GridField& field, std::size_t count) {
    return count > 0 && count * 2 >= field.filled;
  };
  for (GridField& field : fields) {
    const bool is_day_row = part_.has_days_across && field.index < part_.header.size();
    const bool is_daytime = field.column == Column::day &&
                            field.dates + field.day_numbers + field.weekdays == 0 &&
                            (field.readers > 0 || field.filled == 0 || known.contains(Column::day));
    if (is_day_row || is_daytime) field.column.reset();
    if ((is_day_row || field.column == Column::date || field.heading.empty()) &&
        !known.contains(Column::day) && is_mostly(field, field.weekdays))
      field.column = Column::day;
    if (!field.column) continue;
    const auto [first, is_new] = known.emplace(*field.column, field);
    if (!is_new && field.column != Column::name) {
      account_.refuse(field.headings.back(), repeated_column(cell(0, first->second.index).column));
    }
  }
  const auto start = known.find(Column::start);
  if (known.contains(Column::date) || (start != known.end() && start->second.dates > 0)) return;
  GridField* best = nullptr;
  const auto rank = [](const GridField& one) {
    return std::pair(one.column && one.dates > 0, one.dates * 2 + one.day_numbers);
  };
  for (GridField& field : fields) {
    if (field.column.value_or(Column::day) != Column::day || field.label.has(Term::total) ||
        (!part_.has_days_across && field.dates == 0 && field.label.has(Term::week)))
      continue;
    if (is_mostly(field, field.dates + field.day_numbers) && (!best || rank(field) > rank(*best)))
      best = &field;
  }
  if (!best) return;
  if (best->column) known.erase(Column::day);
  known.emplace(*(best->column = Column::date), *best);
}

/// @param is_apart An empty field or a total separates it from the lines before.
bool Grid::is_line(const GridField& field, bool is_apart) const {
  const Label& label = field.label;
  if (field.column == Column::name && lines.empty() && !label.has(Term::absence)) return true;
  if (field.column == Column::rpps) return !known.contains(Column::name);
  if (field.column.value_or(Column::name) != Column::name || label.has(Term::absence) ||
      label.has(Term::total) || label.has(Term::other_subject) || label.has(Term::old_version))
    return false;
  if (std::ranges::any_of(field.headings,
                          [&](const Source& one) { return words_.is_surely_reader(one); }))
    return false;
  if (is_apart && !lines.empty() && !label.is_line() && !label.has(Term::guard)) return false;
  if (known.contains(Column::rpps) || known.contains(Column::given_name)) return false;
  if (known.contains(Column::name) && !label.is_line()) {
    if (field.readers == 0 || !label.is_understood() || field.headings.empty()) return false;
    const Source& heading = field.headings.back();
    const bool is_inherited = !lines.empty() && !lines.back().headings.empty() &&
                              lines.back().headings.back().cell == heading.cell;
    return !is_inherited || heading.cell->span > 1 || folded(heading.text()).ends_with('s');
  }
  if (field.readers > 0)
    return !field.heading.empty() || lines.empty() || lines.back().heading.empty();
  // Without a known name in it, it is still a line, so that its misspelt names are refused.
  return !known.contains(Column::name) &&
         (label.is_line() || label.has(Term::guard) || label.has(Term::reader)) &&
         field.day_numbers == 0 && !holds_labels(field);
}

bool Grid::holds_labels(const GridField& field) const {
  std::size_t count = 0;
  for (std::size_t record = 0; record < records_ && field.readers + field.dates == 0; ++record) {
    const Label& label = words_.label(at(record, field).text());
    count += label.is_line() || label.has(Term::guard);
  }
  return count > 0 && count * 2 >= field.filled && !field.label.has(Term::other_subject);
}

void Grid::find_lines(std::vector<GridField>& fields) {
  const bool is_complete_list = (known.contains(Column::name) || known.contains(Column::rpps)) &&
                                (known.contains(Column::start) || known.contains(Column::hours));
  bool is_apart = false;
  const GridField* section = nullptr;  // a row such as "Lyon" above the rows "Jour" and "Nuit"
  for (GridField& field : fields) {
    if (field.filled == 0 && field.headings.empty()) {
      is_apart = true;
      continue;
    }
    if (part_.has_days_across && field.filled == 0 && !field.label.has_hours() &&
        (field.label.is_line() || field.label.has(Term::absence))) {
      section = &field;
      is_apart = false;
    } else if (section && field.label.centres.empty()) {
      field.label.complete_from(section->label);
    }
    const bool heads_totals = field.column == Column::name && field.index + 1 < fields.size() &&
                              fields[field.index + 1].day_numbers > 0;
    if (heads_totals && !lines.empty() && known.at(Column::name).index == field.index)
      known.erase(Column::name);
    if (is_line(field, is_apart || heads_totals)) {
      lines.push_back(field);
      is_apart = false;
    } else if (!field.column && (!is_complete_list || field.label.has(Term::guard)) &&
               holds_labels(field)) {
      labels.push_back(field);
    } else if (field.column.value_or(Column::name) == Column::name) {
      ignore(field);
      continue;
    }
    for (std::size_t level = 0; level < levels_; ++level) use_heading(cell(level, field.index));
  }
}

void Grid::use_heading(const Source& source) {
  const bool is_known = is_heading(source.text()) || words_.label(source.text()).is_understood();
  account_.use(source, is_known
                           ? Message{"headings", "en-têtes"}
                           : bilingual("heading \"{}\"", "en-tête « {} »", excerpt(source.text())));
}

void Grid::ignore(const GridField& field) {
  if (field.headings.empty() || (part_.has_days_across && field.filled == 0)) return;
  const bool is_expected = field.label.has(Term::total) ||
                           (field.label.has(Term::week) && field.label.is_understood() &&
                            field.readers == 0 && !field.label.is_line()) ||
                           (field.label.has(Term::absence) && field.label.is_understood());
  for (std::size_t at = 0; at < levels_ + records_; ++at) {
    const Source one = cell(at, field.index);
    if (is_expected || !words_.has_reader(one)) account_.excuse(one);
    if (at < levels_ || !field.label.has(Term::other_subject) || words_.has_reader(one)) continue;
    const Label& remark = words_.label(one.text());
    if ((remark.mentions_time() && !words_.day(one)) || words_.readers.is_mentioned_in(one.text()))
      account_.warn(one, unapplied_remark(one.text()));
  }
  if (is_expected || field.readers > 0) return;
  account_.warn(field.headings.back(),
                part_.has_days_across ? Message{"unknown row: ignored", "ligne inconnue : ignorée"}
                                      : unknown_column());
}

}  // namespace vigie::tables
