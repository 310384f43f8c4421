#include "nodes/pdf/program/typesetter.hpp"

#include <fontconfig/fontconfig.h>
#include <pango/pangocairo.h>

#include <algorithm>
#include <cstdio>

#include "actors/core/delivery/printed_report.hpp"
#include "messages/encoding/encoding.hpp"

namespace vigie::pdf {
namespace {

using Layout = std::shared_ptr<PangoLayout>;

/// Colour fonts need transparency, which PDF/A-1 forbids, and Cairo cannot embed variable ones.
void exclude_unsuitable_fonts() {
  constexpr char rules[] =
      "<fontconfig><selectfont><rejectfont>"
      "<pattern><patelt name='color'><bool>true</bool></patelt></pattern>"
      "<pattern><patelt name='variable'><bool>true</bool></patelt></pattern>"
      "<glob>*.var.ttf</glob>"
      "</rejectfont></selectfont></fontconfig>";
  FcConfig* config = FcInitLoadConfig();
  FcConfigParseAndLoadFromMemory(config, reinterpret_cast<const FcChar8*>(rules), FcFalse);
  FcConfigSetCurrent(config);
  FcConfigDestroy(config);
}

Layout layout_of(void* context, const std::string& text, TextStyle style) {
  Layout layout(pango_layout_new(static_cast<PangoContext*>(context)), g_object_unref);
  PangoFontDescription* font = pango_font_description_new();
  pango_font_description_set_family(font, "Inter,Noto Sans,Noto Sans Arabic,sans-serif");
  pango_font_description_set_weight(font, style.is_bold ? PANGO_WEIGHT_BOLD : PANGO_WEIGHT_NORMAL);
  pango_font_description_set_absolute_size(font, style.size * PANGO_SCALE);
  pango_layout_set_font_description(layout.get(), font);
  pango_font_description_free(font);
  // No character is added or replaced: Inter would draw "3x4" and "->" with other signs.
  PangoAttrList* attributes = pango_attr_list_new();
  pango_attr_list_insert(attributes, pango_attr_insert_hyphens_new(FALSE));
  pango_attr_list_insert(attributes, pango_attr_font_features_new("calt=0,liga=0"));
  pango_layout_set_attributes(layout.get(), attributes);
  pango_attr_list_unref(attributes);
  pango_layout_set_auto_dir(layout.get(), FALSE);  // left to right, as in the reader's editor
  pango_layout_set_text(layout.get(), text.data(), static_cast<int>(text.size()));
  return layout;
}

/// Pasted text can join all its words with no-break spaces, and Pango would then cut inside a word.
/// Only those that typography needs are kept: "34 mm", "< 5", "foie :". The pages do the same.
std::string breakable(const std::string& text) {
  static GRegex* const between_words =
      g_regex_new("(?<![0-9«<>≤≥])[\u00A0\u2007\u202F](?![:;!?»])", {}, {}, nullptr);
  const std::shared_ptr<char> out(
      g_regex_replace_literal(between_words, text.c_str(), -1, 0, " ", {}, nullptr), g_free);
  return out ? out.get() : text;
}

/// Removes the marks from `text`, and returns where they were.
std::vector<std::size_t> take_highlights(std::string& text) {
  std::vector<std::size_t> marks;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == delivery::printed_highlight) marks.push_back(at - marks.size());
  }
  std::erase(text, delivery::printed_highlight);
  return marks;
}

/// Uses no colour, which a fax would lose. `layout` holds the bytes from `begin` to `end`.
void highlight(const Layout& layout, const std::vector<std::size_t>& marks, std::size_t begin,
               std::size_t end, TextStyle style) {
  for (std::size_t i = 0; i + 1 < marks.size() && marks[i] < end; i += 2) {
    if (marks[i + 1] <= begin) continue;
    for (PangoAttribute* attribute :
         {pango_attr_weight_new(PANGO_WEIGHT_BOLD),
          style.strikes_highlights ? pango_attr_strikethrough_new(TRUE)
                                   : pango_attr_underline_new(PANGO_UNDERLINE_SINGLE)}) {
      attribute->start_index = static_cast<guint>(std::max(marks[i], begin) - begin);
      attribute->end_index = static_cast<guint>(marks[i + 1] - begin);
      pango_attr_list_insert(pango_layout_get_attributes(layout.get()), attribute);
    }
  }
}

std::vector<TextLine> lines_of(const Layout& layout, TextStyle style, double width) {
  pango_layout_set_width(layout.get(), pango_units_from_double(width));
  std::vector<TextLine> out;
  for (GSList* at = pango_layout_get_lines_readonly(layout.get()); at != nullptr; at = at->next) {
    PangoRectangle extent;
    pango_layout_line_get_extents(static_cast<PangoLayoutLine*>(at->data), nullptr, &extent);
    out.push_back({{layout, at->data}, style, pango_units_to_double(extent.width)});
  }
  return out;
}

}  // namespace

void set_colour(cairo_t* cairo, Colour colour) {
  const auto part = [&](int shift) {
    return (static_cast<unsigned>(colour) >> shift & 255) / 255.0;
  };
  cairo_set_source_rgb(cairo, part(16), part(8), part(0));
}

void TextLine::draw(cairo_t* cairo, double left, double top, double height) const {
  constexpr double capital_height = 0.727;
  set_colour(cairo, style.colour);
  cairo_move_to(cairo, left, top + (height + style.size * capital_height) / 2);
  pango_cairo_show_layout_line(cairo, static_cast<PangoLayoutLine*>(line.get()));
}

void TextLine::draw_outline(cairo_t* cairo) const {
  set_colour(cairo, style.colour);
  cairo_move_to(cairo, 0, 0);
  pango_cairo_layout_line_path(cairo, static_cast<PangoLayoutLine*>(line.get()));
  cairo_fill(cairo);
}

Typesetter::Typesetter() {
  exclude_unsuitable_fonts();
  PangoContext* context = pango_font_map_create_context(pango_cairo_font_map_get_default());
  context_ = std::shared_ptr<void>(context, g_object_unref);
  pango_context_set_language(context, pango_language_from_string("fr"));
  pango_context_set_base_dir(context, PANGO_DIRECTION_LTR);
  pango_context_set_round_glyph_positions(context, FALSE);
  cairo_font_options_t* options = cairo_font_options_create();
  cairo_font_options_set_hint_style(options, CAIRO_HINT_STYLE_NONE);
  cairo_font_options_set_hint_metrics(options, CAIRO_HINT_METRICS_OFF);
  pango_cairo_context_set_font_options(context, options);
  cairo_font_options_destroy(options);
}

std::string Typesetter::printable(const std::string& text) {
  std::string out;
  for (const char* at = text.c_str(); *at != '\0'; at = g_utf8_next_char(at)) {
    const char32_t code = g_utf8_get_char(at);
    const char* end = g_utf8_next_char(at);
    const std::string character(at, end);
    const auto [known, is_new] = has_glyph_.try_emplace(code, true);
    if (is_new && code > 0x7F) {
      const Layout alone = layout_of(context_.get(), character, {});
      known->second = pango_layout_get_unknown_glyphs_count(alone.get()) == 0;
    }
    char number[16];
    if (!known->second) std::snprintf(number, sizeof number, "[U+%04X]", unsigned{code});
    out += known->second ? character : number;
  }
  return out;
}

// Pango's time is quadratic in the length of a word, so the text is set in pieces. Each piece
// starts again at the last line of the previous one, which may have been incomplete.
std::vector<TextLine> Typesetter::lines(const std::string& text, TextStyle style, double width) {
  constexpr std::size_t piece_bytes = 640;
  std::string all = printable(breakable(text));
  const std::vector<std::size_t> marks = take_highlights(all);
  std::vector<TextLine> out;
  for (std::size_t begin = 0;;) {
    const std::size_t end =
        begin + encoding::truncate(std::string_view(all).substr(begin), piece_bytes).size();
    const Layout layout = layout_of(context_.get(), all.substr(begin, end - begin), style);
    highlight(layout, marks, begin, end, style);
    pango_layout_set_wrap(layout.get(), PANGO_WRAP_WORD_CHAR);
    const std::vector<TextLine> piece = lines_of(layout, style, width);
    out.insert(out.end(), piece.begin(), piece.end());
    if (end == all.size()) return out;
    const int last_line = static_cast<PangoLayoutLine*>(out.back().line.get())->start_index;
    if (last_line > 0) out.pop_back();
    begin = last_line > 0 ? begin + static_cast<std::size_t>(last_line) : end;
  }
}

TextLine Typesetter::line(const std::string& text, TextStyle style, double width) {
  const Layout layout = layout_of(context_.get(), printable(text), style);
  pango_layout_set_ellipsize(layout.get(), PANGO_ELLIPSIZE_END);
  return lines_of(layout, style, width).front();
}

}  // namespace vigie::pdf
