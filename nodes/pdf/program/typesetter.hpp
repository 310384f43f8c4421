// Breaks text into lines and draws them, with Pango. Lengths are PDF points.
#pragma once

#include <cairo.h>

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace vigie::pdf {

/// 0xRRGGBB.
enum class Colour : unsigned {};
void set_colour(cairo_t* cairo, Colour colour);

struct TextStyle {
  double size = 10;
  bool is_bold = false;
  Colour colour{};
  bool strikes_highlights = false;  ///< otherwise they are underlined
  double line_height() const { return size * 1.48; }
};

struct TextLine {
  std::shared_ptr<void> line;  ///< a PangoLayoutLine, which keeps its layout alive
  TextStyle style;
  double width = 0;

  /// Centres the line vertically between `top` and `top + height`.
  void draw(cairo_t* cairo, double left, double top, double height) const;
  /// As outlines, which text extraction and search ignore. The origin is on the baseline.
  void draw_outline(cairo_t* cairo) const;
};

class Typesetter {
 public:
  Typesetter();

  /// At least one line. A word that is wider than `width` is broken without a hyphen. A character
  /// that no installed font has is written as its code point, as in HL7 messages: "[U+1F9A0]".
  /// @param text Valid UTF-8. Words between two delivery::printed_highlight are highlighted.
  std::vector<TextLine> lines(const std::string& text, TextStyle style, double width);
  /// Ends in an ellipsis if it is wider than `width`.
  TextLine line(const std::string& text, TextStyle style, double width);

 private:
  std::string printable(const std::string& text);

  std::shared_ptr<void> context_;  ///< a PangoContext
  std::map<char32_t, bool> has_glyph_;
};

}  // namespace vigie::pdf
