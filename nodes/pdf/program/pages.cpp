#include "nodes/pdf/program/pages.hpp"

#include <cairo-pdf.h>

#include <algorithm>
#include <span>

#include "nodes/pdf/program/rows.hpp"

namespace vigie::pdf {
namespace {

using RowSpan = std::span<const Row>;

constexpr double content_top = 46, content_bottom = page_height - 66, footer_top = page_height - 54;

double height_of(RowSpan rows) {
  double sum = 0;
  for (const Row& row : rows) sum += row.height;
  return sum;
}

/// How many of `rows` go on a page that has `room` left: at least one.
std::size_t rows_on_page(RowSpan rows, double room) {
  constexpr std::size_t kept_together_max = 16;
  std::size_t fitting = 1;
  room -= rows.front().height;
  while (fitting < rows.size() && (room -= rows[fitting].height) >= 0) ++fitting;
  if (fitting == rows.size()) return fitting;
  for (std::size_t end = fitting; end > 0 && fitting - end < kept_together_max; --end) {
    if (!rows[end - 1].keeps_with_next) return end;
  }
  return fitting;
}

std::vector<RowSpan> paginate(RowSpan rows, double header_height) {
  std::vector<RowSpan> pages;
  while (true) {
    const auto is_space = [](const Row& row) { return row.texts.empty() && row.fills.empty(); };
    while (!rows.empty() && is_space(rows.front())) rows = rows.subspan(1);
    if (rows.empty()) return pages;
    const double room = content_bottom - content_top - (pages.empty() ? 0 : header_height);
    pages.push_back(rows.first(rows_on_page(rows, room)));
    rows = rows.subspan(pages.back().size());
  }
}

/// Equal fills of consecutive rows are one rectangle, so that no viewer shows seams between them.
void draw_fills(cairo_t* cairo, RowSpan rows, double top) {
  for (std::size_t i = 0; i < rows.size(); top += rows[i++].height) {
    for (const Row::Fill& fill : rows[i].fills) {
      const auto has_fill = [&](const Row& row) { return std::ranges::contains(row.fills, fill); };
      if (i > 0 && has_fill(rows[i - 1])) continue;
      const RowSpan rest = rows.subspan(i);
      const RowSpan run(rest.begin(), std::ranges::find_if_not(rest, has_fill));
      set_colour(cairo, fill.colour);
      cairo_rectangle(cairo, page_margin + fill.left, top, fill.width, height_of(run));
      cairo_fill(cairo);
    }
  }
}

void draw_texts(cairo_t* cairo, RowSpan rows, double top) {
  for (const Row& row : rows) {
    for (const Row::Text& text : row.texts) {
      text.line.draw(cairo, page_margin + text.left, top, row.height);
    }
    top += row.height;
  }
}

void add_links(RowSpan rows, double top, std::size_t page, std::vector<PageLink>& links) {
  for (const Row& row : rows) {
    if (!row.link.empty()) {
      const double left = page_margin + row.texts.back().left;
      links.push_back({page, left, page_height - top - row.height,
                       left + row.texts.back().line.width, page_height - top, row.link});
    }
    top += row.height;
  }
}

/// An opaque light colour under the text, because PDF/A-1 has no transparency.
void draw_watermark(cairo_t* cairo, Typesetter& type, const delivery::PrintedItem& status) {
  if (status.text.empty()) return;
  const Colour colour{status.tone == delivery::PrintedTone::danger ? 0xF8DAD7u : 0xF9E9C6u};
  const TextLine line = type.line(status.text, {80, true, colour}, page_height);
  cairo_save(cairo);
  cairo_translate(cairo, page_width / 2, page_height * 0.56);
  cairo_rotate(cairo, -0.7);
  cairo_translate(cairo, -line.width / 2, 29);
  line.draw_outline(cairo);
  cairo_restore(cairo);
}

cairo_status_t append_to_string(void* out, const unsigned char* bytes, unsigned size) {
  static_cast<std::string*>(out)->append(reinterpret_cast<const char*>(bytes), size);
  return CAIRO_STATUS_SUCCESS;
}

}  // namespace

Result<DrawnPages> draw_pages(const delivery::PrintedReport& report) {
  Typesetter type;
  const Rows content = content_rows(report, type), header = header_rows(report, type);
  const std::vector<RowSpan> pages = paginate(content, height_of(header));
  if (pages.size() > pages_max) {
    return Error{Errc::too_large, "the report has over " + std::to_string(pages_max) + " pages"};
  }
  DrawnPages out;
  cairo_surface_t* surface =
      cairo_pdf_surface_create_for_stream(append_to_string, &out.pdf, page_width, page_height);
  cairo_pdf_surface_restrict_to_version(surface, CAIRO_PDF_VERSION_1_4);
  cairo_t* cairo = cairo_create(surface);
  for (std::size_t page = 0; page < pages.size(); ++page) {
    const RowSpan head = page == 0 ? RowSpan() : header;
    const Rows footer = footer_rows(report, type, page + 1, pages.size());
    const double top = content_top + height_of(head);
    const std::pair<RowSpan, double> areas[] = {
        {head, content_top}, {pages[page], top}, {footer, footer_top}};
    for (const auto& [rows, from] : areas) draw_fills(cairo, rows, from);
    draw_watermark(cairo, type, report.first(delivery::PrintedPart::status));
    for (const auto& [rows, from] : areas) draw_texts(cairo, rows, from);
    add_links(pages[page], top, page, out.links);
    cairo_show_page(cairo);
  }
  cairo_status_t status = cairo_status(cairo);
  cairo_destroy(cairo);
  cairo_surface_finish(surface);
  if (status == CAIRO_STATUS_SUCCESS) status = cairo_surface_status(surface);
  cairo_surface_destroy(surface);
  if (status != CAIRO_STATUS_SUCCESS) {
    return Error{Errc::io_error, std::string("Cairo: ") + cairo_status_to_string(status)};
  }
  return out;
}

}  // namespace vigie::pdf
