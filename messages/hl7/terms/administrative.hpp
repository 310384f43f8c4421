// The one list of fields that may be left off the screens. Whatever is neither here nor shown in a
// named place is shown as `other`. ops/docs/hl7-fields.md prints the list; a test keeps both equal.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "messages/hl7/terms/field_values.hpp"

namespace vigie::hl7 {

/// What a value must look like to be administrative. Text that an unescaped `|` has pushed into
/// the field does not, and is shown.
enum class ValueForm : std::uint8_t {
  any,
  structured,    ///< a code, or part of a value that has components
  code,          ///< ASCII without blanks, and not a word in small letters
  code_of_text,  ///< a code that has a text beside it
  number,
  time,
  usual,   ///< one of AdministrativeRow::values
  in_adt,  ///< anything, in an ADT message only
};

struct AdministrativeRow {
  /// Blank-separated: "GT1", "PID-11", "OBR-4.3", or "ORC-12.4+" for a component and all after it.
  std::string_view places;
  ValueForm form;
  std::string_view content;      ///< what they hold, in English
  std::string_view values = {};  ///< blank-separated, for ValueForm::usual
};

std::span<const AdministrativeRow> administrative_rows();
/// The row by which a value of that field is administrative; nullptr: none.
const AdministrativeRow* administrative_row(const Message& message, std::string_view segment,
                                            int field, const FieldValue& value);

}  // namespace vigie::hl7
