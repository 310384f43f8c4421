// What one cell of a workbook shows, from its value and its style. Only this module includes it.
#pragma once

#include <cstdint>
#include <optional>
#include <pugixml.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "nodes/office/sheets/reader.hpp"

namespace vigie::sheets {

/// Some programs write a namespace prefix, such as <x:row>.
inline std::string_view local_name(std::string_view name) {
  return name.substr(name.find(':') + 1);
}

inline pugi::xml_node child_named(pugi::xml_node parent, std::string_view name) {
  return parent.find_child([&](pugi::xml_node node) { return local_name(node.name()) == name; });
}

inline std::string_view attribute_named(pugi::xml_node node, std::string_view name) {
  return node
      .find_attribute([&](pugi::xml_attribute one) { return local_name(one.name()) == name; })
      .value();
}

/// The character of an escape such as _x000A_ at the start of `text`.
std::optional<char32_t> escape_at(std::string_view text);
std::string unescaped(std::string_view text);

enum class NumberFormat : std::uint8_t {
  plain,
  date,            ///< with or without a time
  time,            ///< h:mm, which drops whole days
  elapsed,         ///< [h]:mm
  digits_as_time,  ///< 00"h"00, which shows 1830 as 18h30
  invisible        ///< ;;;
};

class XlsxCells {
 public:
  void read_styles(pugi::xml_node styles);
  void read_strings(pugi::xml_node strings);
  /// A blank cell has no text. Nothing: the cell is damaged.
  std::optional<Cell> read(pugi::xml_node node, std::int64_t serial_of_1970) const;

 private:
  struct Style {
    NumberFormat format = NumberFormat::plain;
    bool is_struck = false;
  };

  std::optional<Cell> value_of(pugi::xml_node node, NumberFormat format,
                               std::int64_t serial_of_1970) const;

  std::vector<std::pair<std::string, bool>> strings_;  ///< and whether each is struck through
  std::vector<Style> styles_;
};

}  // namespace vigie::sheets
