#include "nodes/office/tables/layout/blocks.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace vigie::tables {
namespace {

/// How far below a header its first reader may be.
constexpr std::size_t lookahead_rows = 12;

std::set<Column> columns_in(const std::vector<Source>& cells, TableKind kind) {
  std::set<Column> columns;
  for (const Source& cell : cells) {
    if (const auto column = column_named(kind, cell.text())) columns.insert(*column);
  }
  return columns;
}

/// The tables share many headings, so a few that only one has decide first.
std::size_t header_score(const std::vector<Source>& cells, TableKind kind, bool expects_shifts) {
  const std::set<Column> columns = columns_in(cells, kind);
  const auto has = [&](Column column) { return columns.contains(column); };
  const auto ranked = [&](std::size_t rank) { return rank * sheets::columns_max + columns.size(); };
  if (columns.size() < 2) return 0;
  if (kind == TableKind::hospitals) {
    const bool is_numbered = has(Column::finess) || has(Column::code) || has(Column::entity);
    const bool names_people = columns_in(cells, TableKind::people).contains(Column::name);
    return is_numbered || (has(Column::hospital_name) && !names_people) ? ranked(0) : 0;
  }
  if (!has(Column::name) && !has(Column::rpps)) return 0;
  if (kind == TableKind::shifts) {
    const bool is_dated = expects_shifts && (has(Column::date) || has(Column::day));
    return is_dated || has(Column::start) || has(Column::hours) || has(Column::end) ? ranked(2) : 0;
  }
  // A list of people may have a start and an end too, such as those of a contract.
  if (has(Column::privileges) && !expects_shifts) return ranked(3);
  return ranked(has(Column::rpps) || has(Column::roles) ? 1 : 0);
}

/// Cuts a sheet at its headers, from top to bottom.
class PartFinder {
 public:
  PartFinder(SheetRows rows, RosterWords& words, bool expects_shifts)
      : rows_(rows), words_(words), expects_shifts_(expects_shifts) {}

  std::vector<BlockPart> find() {
    for (std::size_t at = 0; at < rows_.size(); at = std::max(at + 1, body_)) {
      if (expects_shifts_ && is_row_of_days(at)) {
        const bool has_two = count_days(at + 1) > 0 && !has_reader(at + 1) &&
                             (count_days(at, true) > 0) != (count_days(at + 1, true) > 0);
        begin({TableKind::shifts, true}, at, at + (has_two ? 2 : 1));
      } else if (const auto kind = list_kind(at);
                 kind && (kind != TableKind::shifts || !expects_shifts_)) {
        begin({*kind}, at, at + 1);
      } else if (expects_shifts_ && (kind || is_grid_header(at))) {
        begin_days_down(at, kind.has_value());
      } else if (expects_shifts_ && changes_subject(at)) {
        const BlockPart above = parts_.back();
        begin(above, at + 1, at + 1);
        parts_.back().header = above.header;
        parts_.back().borrows_header = true;
      }
    }
    if (!parts_.empty()) parts_.back().body = rows_.subspan(body_);
    return std::move(parts_);
  }

 private:
  std::vector<Source> cells(std::size_t at) const {
    return at < rows_.size() ? BlockPart{}.cells_in(rows_.subspan(at, 1)) : std::vector<Source>{};
  }
  const Label& label(std::size_t at) { return words_.label(joined_text(cells(at))); }
  bool follows_gap(std::size_t at) const {
    return at == 0 || rows_[at - 1].number + 1 < rows_[at].number;
  }
  bool is_across() const { return !parts_.empty() && parts_.back().has_days_across; }
  bool has_reader(std::size_t at) {
    return std::ranges::any_of(cells(at),
                               [&](const Source& one) { return words_.is_surely_reader(one); });
  }
  std::ptrdiff_t count_days(std::size_t at, bool only_weekdays = false) {
    return std::ranges::count_if(cells(at), [&](const Source& one) {
      const WrittenDay& day = words_.day(one);
      return only_weekdays ? day && !day.day : bool(day);
    });
  }

  std::optional<TableKind> list_kind(std::size_t at) {
    const std::vector<Source> row = cells(at);
    const auto is_value = [&](const Source& one) {
      return expects_shifts_ ? words_.day(one).month > 0
                             : one.text().size() > 7 &&
                                   one.text().find_first_not_of("0123456789 ") == std::string::npos;
    };
    if (!parts_.empty() && std::ranges::any_of(row, is_value)) return std::nullopt;
    std::pair<std::size_t, TableKind> best{};
    for (const TableKind kind : {TableKind::hospitals, TableKind::people, TableKind::shifts}) {
      const std::size_t score = header_score(row, kind, expects_shifts_);
      if (score > best.first) best = {score, kind};
    }
    // Two values of a row, such as "Radiologue" and "Parti", may also be headings.
    const bool may_be_data =
        best.first % sheets::columns_max == 2 && row.size() > 2 && !parts_.empty() &&
        row.front().text() != BlockPart{}.cells_in(parts_.back().header).front().text() &&
        !(is_heading(row.front().text()) && (follows_gap(at) || cells(at - 1).size() == 1));
    return best.first == 0 || may_be_data ? std::nullopt : std::optional(best.second);
  }

  /// Days that ascend from left to right. The start and the end in a list's row do so too.
  bool is_row_of_days(std::size_t at) {
    const std::vector<Source> row = cells(at);
    std::size_t count = 0, dated = 0, steps = 0;
    WrittenDay last;
    for (const Source& cell : row) {
      const WrittenDay& day = words_.day(cell);
      if (!day || day.time) continue;
      ++count;
      if (day.month || (day.day && day.weekdays)) ++dated;
      if (last && (day.day ? day.day == last.day + 1 || (day.day == 1 && last.day >= 28)
                           : !last.day && day.weekdays != last.weekdays))
        ++steps;
      last = day;
    }
    const bool is_in_list = !parts_.empty() && !is_across();
    const bool is_alone = count == row.size() || is_heading(row.front().text());
    const bool is_run = steps + 1 == count &&
                        (count >= 5 || (!is_in_list && (count > 1 || (is_across() && is_alone))));
    const std::size_t dated_min = is_in_list ? 4 : is_across() ? 1 : 2;
    if (!is_run && steps < 5 && dated < dated_min) return false;
    if (has_reader(at) || words_.label(row.front().text()).has(Term::total)) return false;
    return count >= 4 || is_above_reader(at, [&](const Source& cell, std::size_t below) {
             return words_.day(cell) && below <= at + 3 && !has_day_before(below, cell.column) &&
                    !list_kind(at + 1) && !list_kind(at + 2) && count_days(at + 1) < 4;
           });
  }

  bool has_day_before(std::size_t at, std::uint32_t column) {
    return std::ranges::any_of(cells(at), [&](const Source& one) {
      return words_.day(one).month || (one.column < column && words_.day(one));
    });
  }

  bool is_above_reader(std::size_t at, const auto& counts) {
    for (const Source& cell : cells(at)) {
      for (std::size_t below = at + 1; below < std::min(rows_.size(), at + lookahead_rows);
           ++below) {
        if (words_.has_reader(source_at(rows_[below], cell.column)) && counts(cell, below))
          return true;
      }
    }
    return false;
  }

  std::ptrdiff_t count_lines(std::size_t at) {
    return std::ranges::count_if(cells(at), [&](const Source& one) {
      const Label& text = words_.label(one.text());
      return one.column > 1 && !text.month && !text.has(Term::unfilled) && !words_.day(one) &&
             (text.is_line() || text.has(Term::guard) || text.has(Term::reader));
    });
  }

  /// Its headings are free text, so it is known by the days and the readers below it.
  bool is_grid_header(std::size_t at) {
    const std::vector<Source> row = cells(at);
    const bool may_show_month = parts_.empty() && words_.day(row.front()).day == 1;
    if (count_days(at) > int{may_show_month}) return false;
    const bool has_date = columns_in(row, TableKind::shifts).contains(Column::date);
    if ((!has_date && count_days(at + 1) + count_days(at + 2) == 0) || has_reader(at)) return false;
    if (has_date && count_days(at) == 0 && row.size() > 1 && count_lines(at) > 0) return true;
    if (list_kind(at + 1) || is_row_of_days(at + 1)) return false;
    const bool is_first = parts_.empty() || parts_.back().kind != TableKind::shifts;
    if (!has_date && !is_first &&
        (count_lines(at) < (is_list_ ? 2 : 1) || (is_list_ && !follows_gap(at))))
      return false;
    const std::size_t next = cells(at + 1).size() == 1 && count_days(at + 1) == 0 ? at + 2 : at + 1;
    return count_days(next) > 0 && is_above_reader(at, [&](const Source& cell, std::size_t below) {
             return has_day_before(below, cell.column);
           });
  }

  /// A header has several rows if centres stand above the parts of the day, or hours below lines.
  void begin_days_down(std::size_t at, bool is_list) {
    const auto is_level = [&](std::size_t row) {
      return count_lines(row) > 0 && count_days(row) == 0 && !has_reader(row) && !list_kind(row);
    };
    const auto is_upper_level = [&](std::size_t row) {
      return is_level(row) &&
             (count_lines(row) > 1 || (!is_list && label(row).is_understood() &&
                                       cells(row).back().column > cells(at).front().column));
    };
    std::size_t first = at, end = at + 1;
    while (first > body_ && at - first < 2 && !follows_gap(first) && is_upper_level(first - 1))
      --first;
    while (end - at < 3 && is_level(end) && (!is_list || count_lines(end) > 1)) ++end;
    begin({}, first, end);
    is_list_ = is_list;
  }

  /// A title such as "Congés" between the rows of one table, and the title that ends those rows.
  bool changes_subject(std::size_t at) {
    if (parts_.empty() || is_across() || parts_.back().kind != TableKind::shifts ||
        cells(at).size() > 1 || count_days(at) > 0 ||
        count_days(cells(at + 1).size() == 1 ? at + 2 : at + 1) == 0)
      return false;
    const Label& title = label(at);
    if (title.has(Term::absence) || title.has(Term::other_subject)) return title.is_understood();
    return title.has(Term::old_version) || (parts_.back().borrows_header && title.has(Term::guard));
  }

  bool is_title(std::size_t at) {
    const std::vector<Source> row = cells(at);
    if (!expects_shifts_) return row.size() == 1;
    if (has_reader(at) || label(at).has(Term::total)) return false;
    if (row.size() > 1) return is_listed(folded(row.front().text()), "periode|period|centre|mois");
    if (follows_gap(at)) return true;
    if (!is_across()) return count_days(at) == 0;
    if (label(at).month || (cells(at - 1).size() == 1 && follows_gap(at - 1))) return true;
    // A guard line that is empty all week ends its table, or comes again in the next.
    const SheetRows below = rows_.subspan(at + 1, std::min(lookahead_rows, rows_.size() - at - 1));
    return !follows_gap(at + 1) && std::ranges::none_of(below, [&](const sheets::Row& other) {
      return source_at(other, row.front().column).text() == row.front().text();
    });
  }

  void begin(BlockPart part, std::size_t header, std::size_t body) {
    std::size_t titles = parts_.empty() ? 0 : header;
    while (titles > body_ && is_title(titles - 1)) --titles;
    if (!parts_.empty()) parts_.back().body = rows_.subspan(body_, titles - body_);
    part.titles = rows_.subspan(titles, header - titles);
    part.header = rows_.subspan(header, body - header);
    parts_.push_back(part);
    body_ = body;
  }

  SheetRows rows_;
  RosterWords& words_;
  bool expects_shifts_;
  std::vector<BlockPart> parts_;
  std::size_t body_ = 0;  ///< the first row below the last header
  bool is_list_ = false;  ///< that header has a column of names
};

/// The first column of a second table to the right, which has its own days and readers; 0: none.
std::uint32_t second_table_column(const BlockPart& part, RosterWords& words) {
  std::set<std::uint32_t> filled, days, readers;
  for (const Source& cell : part.cells_in(part.header)) filled.insert(cell.column);
  for (const Source& cell :
       part.cells_in(part.body.first(std::min(part.body.size(), lookahead_rows)))) {
    filled.insert(cell.column);
    if (words.has_reader(cell)) readers.insert(cell.column);
    const std::string& heading = source_at(part.header.back(), cell.column).text();
    const auto column = column_named(TableKind::shifts, heading);
    const bool may_be_start = column ? column == Column::date || column == Column::day
                                     : heading.empty() || words.label(heading).month;
    if (may_be_start ? bool(words.day(cell)) : column == Column::start && words.day(cell).month)
      days.insert(cell.column);
  }
  if (days.empty() || readers.empty()) return 0;
  const std::uint32_t end = std::max(*days.begin(), *readers.begin());
  const auto day = days.upper_bound(end), reader = readers.upper_bound(end);
  if (day == days.end() || reader == readers.end()) return 0;
  for (std::uint32_t gap = std::min(*day, *readers.rbegin()); gap > end; --gap) {
    if (!filled.contains(gap)) return gap + 1;
  }
  const std::uint32_t cut = *day - (*days.begin() - *filled.begin());
  return cut > end && cut <= *readers.rbegin() ? cut : 0;
}

Block titled_block(const BlockPart& part, RosterWords& words) {
  Block block{{part}};
  for (const sheets::Row& row : part.titles) {
    const Label& title = words.label(joined_text(part.cells_in({&row, 1})));
    // Below "Tableau de garde", a sentence about leaves is a remark.
    const bool is_remark = !title.is_understood() && block.terms.contains(Term::guard);
    for (const Term term : title.terms) {
      if (term == Term::other_subject ? title.is_understood() && !title.has_hours() : !is_remark)
        block.terms.insert(term);
    }
    block.unknown_words.insert(title.unknown_words.begin(), title.unknown_words.end());
  }
  const Source corner = source_at(part.header.front(), part.left);
  if (words.label(corner.text()).has(Term::absence)) block.terms.insert(Term::absence);
  return block;
}

void add_part(const BlockPart& part, RosterWords& words, std::vector<Block>& blocks) {
  Block own = titled_block(part, words);
  bool is_new =
      blocks.empty() || !std::ranges::includes(blocks.back().unknown_words, own.unknown_words);
  for (const Term term :
       {Term::absence, Term::old_version, Term::other_subject, Term::guard, Term::reader}) {
    is_new |= own.terms.contains(term);
  }
  const auto shape = [](const BlockPart& one) {
    return std::pair(one.left, one.has_days_across ? "" : joined_text(one.cells_in(one.header)));
  };
  if (is_new || shape(part) != shape(blocks.back().parts.back()))
    return blocks.push_back(std::move(own));
  blocks.back().parts.push_back(part);
}

}  // namespace

std::vector<Source> BlockPart::cells_in(SheetRows rows) const {
  std::vector<Source> cells;
  for (const sheets::Row& row : rows) {
    for (std::uint32_t column = left; column <= right && column <= row.cells.size(); ++column) {
      if (const Source cell = source_at(row, column)) cells.push_back(cell);
    }
  }
  return cells;
}

std::vector<Source> BlockPart::cells() const {
  return cells_in({titles.data(), body.data() + body.size()});
}

std::vector<Block> find_blocks(SheetRows rows, RosterWords& words, bool expects_shifts) {
  std::vector<Block> blocks;
  for (BlockPart part : PartFinder(rows, words, expects_shifts).find()) {
    while (expects_shifts && part.kind == TableKind::shifts && !part.has_days_across) {
      const std::uint32_t cut = second_table_column(part, words);
      if (cut == 0) break;
      BlockPart first = part;
      first.right = cut - 1;
      part.left = cut;
      add_part(first, words, blocks);
    }
    add_part(part, words, blocks);
  }
  return blocks;
}

std::string joined_text(const std::vector<Source>& cells) {
  std::string text;
  for (const Source& cell : cells) text += (text.empty() ? "" : " ") + cell.text();
  return text;
}

}  // namespace vigie::tables
