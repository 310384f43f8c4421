#include "messages/hl7/reports/report_order.hpp"

#include <cstddef>

#include "messages/hl7/reports/report_sides.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/free_text.hpp"

namespace vigie::hl7 {
namespace {

struct ReportedSide {
  std::string_view code, name, words;
};
/// By Side. The codes are those of HL7 table 0495.
constexpr ReportedSide reported_sides[] = {{"", "", ""},
                                           {"L", "Gauche", "Côté gauche"},
                                           {"R", "Droit", "Côté droit"},
                                           {"B", "Bilatéral", "Bilatéral"}};

const ReportedSide& reported(Side side) { return reported_sides[static_cast<std::size_t>(side)]; }

}  // namespace

std::string procedure_field(const Sealed& sealed, const ReportContent& content) {
  if (!sealed.obr4.empty()) return sealed.obr4;
  const std::string_view text = procedure_text(content.procedure);
  if (text.find('^') != std::string_view::npos) return '^' + escape(text, Separators{}) + "^L";
  std::string out;
  for (const std::string_view part : split(content.procedure, '^', 3)) {
    out += escape(part, Separators{}) + '^';
  }
  out.erase(out.find_last_not_of('^') + 1);
  return out;
}

Side side_to_report(const Sealed& sealed, const ReportContent& content) {
  if (sealed.version.side_origin != SideOrigin::none) return sealed.version.side;
  const Side worded = sides_in_report(piece(sealed.obr4, '^', 2));
  const bool is_contradicted = (worded == Side::left && content.side == Side::right) ||
                               (worded == Side::right && content.side == Side::left);
  return is_contradicted ? Side::none : content.side;
}

std::string side_field(Side side, char separator) {
  if (side == Side::none) return {};
  return std::string(reported(side).code) + separator + std::string(reported(side).name) +
         separator + "HL70495";
}

std::string_view side_words(Side side) { return reported(side).words; }

std::string critical_words(std::string_view finding) {
  return "RÉSULTAT CRITIQUE" + (finding == "CRITIQUE" ? "" : " : " + std::string(finding));
}

}  // namespace vigie::hl7
