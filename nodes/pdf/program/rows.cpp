#include "nodes/pdf/program/rows.hpp"

#include <algorithm>
#include <utility>

namespace vigie::pdf {
namespace {

using delivery::PrintedItem;
using delivery::PrintedReport;
using Part = delivery::PrintedPart;
using Tone = delivery::PrintedTone;

constexpr Colour ink{0x18212E}, muted{0x566273}, accent{0x14497A}, white{0xFFFFFF};
constexpr Colour hairline{0xC9D1DB}, panel{0xF2F5F8};
constexpr TextStyle body_style{10, false, ink}, small_style{8, false, muted};
constexpr TextStyle heading_style{9.5, true, accent}, value_style{9, false, ink};
constexpr double padding = 12;

struct Palette {
  Colour strong, light;
};
Palette palette_of(Tone tone) {
  if (tone == Tone::danger) return {Colour{0xB3201A}, Colour{0xFDEEEC}};
  if (tone == Tone::caution) return {Colour{0x8A5200}, Colour{0xFFF5DF}};
  return {accent, panel};
}

enum class Align { left, right };

class RowWriter {
 public:
  explicit RowWriter(Typesetter& type) : type_(type) {}
  Rows take() { return std::move(rows_); }

  /// A page does not end between a region's title and its text.
  void space(double height) { rows_.push_back({height, rows_.size() == region_text_begin_}); }
  void rule(double height, Colour colour) {
    rows_.push_back({height, true, {{0, text_width, colour}}});
  }

  void letterhead(const PrintedItem& hospital, const PrintedItem& service) {
    constexpr double split = text_width * 0.58;
    Rows left = column(hospital.label, {14, true, accent}, 0, split - padding);
    Rows right = column(service.label, {9.5, true, ink}, split, text_width - split, Align::right);
    side_by_side(std::move(left), std::move(right));
    side_by_side(column(hospital.text, small_style, 0, split - padding),
                 column(service.text, small_style, split, text_width - split, Align::right));
    space(9);
    rule(1.2, accent);
    space(17);
  }

  void title(const PrintedItem& title, const PrintedItem& status, const PrintedItem& side) {
    rows_.push_back({18, true, {}, {{0, type_.line(title.label, {9, true, muted}, text_width)}}});
    badge(status.label, palette_of(status.tone).strong, Align::right);
    space(3);
    append(column(title.text, {17, true, ink}, 0, text_width));
    if (!side.label.empty()) {
      space(4);
      rows_.push_back({20});
      badge(side.label, ink, Align::left, 10.5);
    }
    space(13);
  }

  void identity_panel(const PrintedReport& report) {
    constexpr double half = text_width / 2;
    const std::size_t begin = rows_.size();
    space(9);
    side_by_side(fields(report, Part::patient_field, padding, half - padding - 4, 84),
                 fields(report, Part::exam_field, half + 4, half - padding - 4, 76));
    space(9);
    fill_from(begin, {0, text_width, panel});
    space(8);
  }

  void notice(const PrintedItem& item) {
    const Palette colours = palette_of(item.tone);
    const std::size_t begin = rows_.size();
    boxed(item, {10.5, true, colours.strong}, {9.5, false, ink}, colours.strong);
    fill_from(begin, {3.5, text_width - 3.5, colours.light});
    space(8);
  }

  void divider(const PrintedItem& item) {
    space(14);
    const std::size_t begin = rows_.size();
    append(column(item.label, {8.5, true, muted}, 0, text_width));
    space(2);
    rule(0.6, hairline);
    space(4);
    keep_from(begin, rows_.size());
  }

  void region(const PrintedItem& item) {
    space(16);
    const std::size_t begin = rows_.size();
    append(column(item.label, {12, true, accent}, 0, text_width));
    append(column(item.text, value_style, 0, text_width));
    space(3);
    rule(1.2, accent);
    keep_from(begin, rows_.size());
    region_text_begin_ = rows_.size();
  }

  void section(const PrintedItem& item) {
    space(10);
    headed(item, heading_style, body_style, 0, text_width);
  }

  void conclusion(const PrintedItem& item) {
    space(12);
    boxed(item, heading_style, body_style, accent);
  }

  /// It stays with the end of the text that it signs.
  void signature(const PrintedItem& item) {
    std::size_t begin = rows_.size();
    while (begin > 0 && rows_[--begin].texts.empty()) {
    }
    space(14);
    append(column(item.label, {10, true, ink}, 0, text_width, Align::right));
    append(column(item.text, {8.5, false, muted}, 0, text_width, Align::right));
    keep_from(begin, rows_.size() - 1);
  }

  void detail(const PrintedItem& item) {
    constexpr double label_width = 118;
    const bool is_link = item.part == Part::link;
    Rows values = column(item.text, {8.5, false, is_link ? accent : ink}, label_width,
                         text_width - label_width);
    for (Row& row : values) row.link = is_link ? item.text : "";
    side_by_side(column(item.label, {8.5, false, muted}, 0, label_width - 6), std::move(values));
    space(1.5);
  }

  /// The former wording, whose tone is plain, is grey and struck through.
  void change(const PrintedItem& item) {
    constexpr double label_width = 56;
    const bool is_former = item.tone == Tone::plain;
    const TextStyle style{9.5, false, is_former ? muted : ink, is_former};
    side_by_side(column(item.label, {8.5, false, muted}, 0, label_width - 6),
                 column(item.text, style, label_width, text_width - label_width));
  }

  void page_header(const PrintedReport& report) {
    const PrintedItem header = report.first(Part::page_header), status = report.first(Part::status);
    rows_.push_back({18});
    const double used = badge(status.label, palette_of(status.tone).strong, Align::right);
    rows_.back().texts.push_back(
        {0, type_.line(header.label, {11, true, ink}, text_width - used - padding)});
    space(3);
    Rows identifiers = column(header.text, small_style, 0, text_width);
    identifiers.resize(std::min<std::size_t>(identifiers.size(), 4));
    append(std::move(identifiers));
    append(column(report.first(Part::critical).label, {8.5, true, palette_of(Tone::danger).strong},
                  0, text_width));
    space(6);
    rule(0.6, hairline);
    space(14);
  }

  void page_footer(const PrintedItem& item, const std::string& number) {
    rule(0.6, hairline);
    space(5);
    const TextLine page = type_.line(number, {8, true, ink}, text_width);
    const TextLine left =
        type_.line(item.text, {7.5, false, muted}, text_width - page.width - padding);
    rows_.push_back({12, false, {}, {{0, left}, {text_width - page.width, page}}});
  }

 private:
  /// No rows for an empty text.
  Rows column(const std::string& text, TextStyle style, double left, double width,
              Align align = Align::left) {
    Rows out;
    if (text.empty()) return out;
    for (TextLine& line : type_.lines(text, style, width)) {
      const double at = align == Align::right ? left + width - line.width : left;
      out.push_back({style.line_height(), false, {}, {{at, std::move(line)}}});
    }
    return out;
  }

  static Rows merged(Rows left, Rows right) {
    left.resize(std::max(left.size(), right.size()));
    for (std::size_t i = 0; i < right.size(); ++i) {
      left[i].height = std::max(left[i].height, right[i].height);
      left[i].link = right[i].link;
      for (Row::Text& text : right[i].texts) left[i].texts.push_back(std::move(text));
    }
    return left;
  }
  void append(Rows rows) {
    for (Row& row : rows) rows_.push_back(std::move(row));
  }
  void side_by_side(Rows left, Rows right) { append(merged(std::move(left), std::move(right))); }

  void fill_from(std::size_t begin, Row::Fill fill) {
    for (std::size_t i = begin; i < rows_.size(); ++i) rows_[i].fills.push_back(fill);
  }
  void keep_from(std::size_t begin, std::size_t end) {
    for (std::size_t i = begin; i < std::min(end, rows_.size()); ++i)
      rows_[i].keeps_with_next = true;
  }

  /// White on `colour`, in the last row. @return Its width.
  double badge(const std::string& text, Colour colour, Align align, double size = 8.5) {
    constexpr double inset = 8;
    const TextLine line = type_.line(text, {size, true, white}, text_width * 0.6);
    const double width = line.width + 2 * inset,
                 left = align == Align::right ? text_width - width : 0;
    rows_.back().fills.push_back({left, width, colour});
    rows_.back().texts.push_back({left + inset, line});
    return width;
  }

  /// A field without a label takes the whole width, in bold.
  Rows fields(const PrintedReport& report, Part part, double left, double width, double indent) {
    Rows out;
    for (const PrintedItem& item : report.items) {
      if (item.part != part) continue;
      Rows field = item.label.empty()
                       ? column(item.text, {11.5, true, ink}, left, width)
                       : merged(column(item.label, small_style, left, indent - 2),
                                column(item.text, value_style, left + indent, width - indent));
      for (Row& row : field) out.push_back(std::move(row));
    }
    return out;
  }

  /// The heading stays with two lines of its text, and the last line is never alone on a page.
  void headed(const PrintedItem& item, TextStyle heading, TextStyle text, double left,
              double width) {
    const std::size_t begin = rows_.size();
    append(column(item.label, heading, left, width));
    if (!item.label.empty() && !item.text.empty()) space(1.5);
    const std::size_t first = rows_.size();
    append(column(item.text, text, left, width));
    if (rows_.size() == begin) return;
    keep_from(begin, std::min(first + 1, rows_.size() - 1));
    if (rows_.size() > first + 1) keep_from(rows_.size() - 2, rows_.size() - 1);
  }

  void boxed(const PrintedItem& item, TextStyle heading, TextStyle text, Colour bar) {
    const std::size_t begin = rows_.size();
    rows_.push_back({6, true});
    headed(item, heading, text, padding + 2, text_width - 2 * padding - 2);
    rows_.back().keeps_with_next = true;
    space(6);
    fill_from(begin, {0, 3.5, bar});
  }

  Typesetter& type_;
  Rows rows_;
  std::size_t region_text_begin_ = 0;
};

}  // namespace

Rows content_rows(const PrintedReport& report, Typesetter& type) {
  RowWriter out(type);
  out.letterhead(report.first(Part::hospital), report.first(Part::service));
  out.title(report.first(Part::title), report.first(Part::status), report.first(Part::side));
  out.identity_panel(report);
  for (const PrintedItem& item : report.items) {
    if (item.part == Part::notice) out.notice(item);
    if (item.part == Part::divider) out.divider(item);
    if (item.part == Part::region) out.region(item);
    if (item.part == Part::section) out.section(item);
    if (item.part == Part::conclusion) out.conclusion(item);
    if (item.part == Part::change) out.change(item);
    if (item.part == Part::signature) out.signature(item);
    if (item.part == Part::detail || item.part == Part::link) out.detail(item);
  }
  return out.take();
}

Rows header_rows(const PrintedReport& report, Typesetter& type) {
  RowWriter out(type);
  out.page_header(report);
  return out.take();
}

Rows footer_rows(const PrintedReport& report, Typesetter& type, std::size_t page,
                 std::size_t pages) {
  RowWriter out(type);
  out.page_footer(report.first(Part::page_footer),
                  "Page " + std::to_string(page) + " / " + std::to_string(pages));
  return out.take();
}

}  // namespace vigie::pdf
