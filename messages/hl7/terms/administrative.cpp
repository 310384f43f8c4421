#include "messages/hl7/terms/administrative.hpp"

#include <algorithm>
#include <charconv>
#include <limits>
#include <tuple>
#include <vector>

#include "messages/clinical/hazard.hpp"
#include "messages/hl7/terms/side_words.hpp"

namespace vigie::hl7 {
namespace {

constexpr AdministrativeRow administrative_table[] = {
    {"MSH-1 MSH-2 MSH-3 MSH-4 MSH-5 MSH-6 MSH-8 MSH-9 MSH-10 MSH-11 MSH-12 MSH-15 MSH-16 "
     "MSH-17 MSH-18 MSH-19 MSH-20 MSH-21 MSH-22 MSH-23 MSH-24 MSH-25 SFT UAC",
     ValueForm::any, "Sender, receiver, message type, version and character set"},
    {"EVN-1 EVN-4", ValueForm::code, "Event type and reason code"},
    {"EVN-7 PID-34 PV1-39 PV2-23 PD1-3 ORC-13 ORC-21 ORC-22 ORC-23 ORC-24 OBX-23 OBX-24 "
     "PV1-3.4 PV1-6.4",
     ValueForm::any, "Facilities, with their addresses and switchboards"},
    {"MSH-13 PID-1 PID-25 PV1-1 PV2-10 PV2-11 NK1-1 OBR-1 OBR-37 TQ1-1 OBX-1 NTE-1 AL1-1 IAM-1"
     " DG1-1 DG1-15",
     ValueForm::number, "Sequence numbers, counts and lengths of stay"},
    {"MSH-7 EVN-2 EVN-3 EVN-6 PID-33 PV1-44 PV1-45 PV2-8 PV2-9 PV2-14 PV2-26 PV2-28 PV2-29 "
     "PV2-33 PV2-46 PV2-47 PV2-48 ORC-9 ORC-15 ORC-27 ORC-7.4 ORC-7.5 OBR-6 OBR-7 OBR-8 OBR-14"
     " OBR-22 OBR-36 OBR-27.4 OBR-27.5 TQ1-7 TQ1-8 OBX-12 OBX-19 NTE-6 NTE-7 NTE-8 AL1-6 "
     "IAM-13 IAM-20 DG1-5 DG1-19",
     ValueForm::time, "When something was entered, admitted or scheduled"},
    {"PID-2 PID-3 PID-4 PID-18 PID-19 PID-20 PID-21 PV1-5 PV1-19 PV1-50 MRG", ValueForm::any,
     "Patient, account and visit numbers; former numbers and names"},
    {"PID-5.3+ PID-6 PID-23", ValueForm::any,
     "Further given names, titles, name type, mother's name, birthplace"},
    {"PID-11 PID-12 PID-13 PID-14 NK1-4", ValueForm::any,
     "The patient's address and phones; a relative's address"},
    {"PID-10 PID-16 PID-17 PID-22 PID-26 PID-27 PID-28", ValueForm::any,
     "Civil status, nationality, religion and origin"},
    {"GT1 IN1 IN2 IN3 BLG", ValueForm::any, "Guarantor, insurance and billing"},
    {"PV1-20 PV1-21 PV1-22 PV1-23 PV1-24 PV1-25 PV1-26 PV1-27 PV1-28 PV1-29 PV1-30 PV1-31 "
     "PV1-32 PV1-33 PV1-34 PV1-35 PV1-46 PV1-47 PV1-48 PV1-49 DG1-7 DG1-8 DG1-9 DG1-10 DG1-11 "
     "DG1-12 DG1-13 DG1-14 DG1-17 DG1-18 ORC-20 OBR-23",
     ValueForm::code, "Billing codes and amounts"},
    {"PV1-3 PV1-10 PV1-12 PV1-13 PV1-14 PV1-18 PV1-36 PV1-40 PV1-41"
     " PV1-51 PV2-2 PV2-7 PV2-24",
     ValueForm::code, "Ward, bed, service, and admission and discharge codes"},
    {"PV1-11 PV1-43 NK1-32 NK1-33 CTD-3 ACC-11", ValueForm::any,
     "Temporary locations and other addresses; a relative's number"},
    {"PV1-6 PV1-37 PV1-42 PV2-1 PV2-30 PV2-38", ValueForm::structured,
     "Earlier and planned locations, charges and mode of arrival"},
    {"PD1-2 PD1-5 PD1-9 PD1-10 PD1-11 PD1-13 PV2-15 PV2-16 PV2-17 PV2-18 PV2-19 PV2-20 PV2-21 "
     "PV2-27 PV2-31 PV2-32 PV2-34 PV2-35 PV2-36 PV2-37",
     ValueForm::code, "Living arrangement, and the admissions office's indicators"},
    {"NK1-5.2 NK1-5.3 NK1-5.4 NK1-6.2 NK1-6.3 NK1-6.4 NK1-8 NK1-9 NK1-14 NK1-15 NK1-16",
     ValueForm::code, "A relative's kind of phone, e-mail address, dates and civil status"},
    {"NK1-3.1 NK1-7.1 PV1-2.1 PV1-4.1 OBR-30.1 IPC-6.1", ValueForm::code_of_text,
     "The code of other information whose text is shown"},
    {"ZFD ZFV", ValueForm::any,
     "Identity documents and transfer details of the French IHE PAM profile"},
    {"ZBE ROL", ValueForm::any, "Movement and doctors' roles of the same profile"},
    {"ZFA ZFM ZFP ZFU", ValueForm::structured,
     "Shared record status, PMSI modes and occupation of the same profile"},
    {"ORC-2 ORC-3 ORC-4 ORC-8 OBR-2 OBR-3 OBR-29 IPC-1 IPC-2 IPC-3 IPC-4 IPC-7 IPC-8 IPC-9 "
     "ZDS-1",
     ValueForm::any, "Order, accession and study numbers; imaging station"},
    {"OBR-18 OBR-19 OBR-20 OBR-21 OBR-26", ValueForm::code,
     "Accession number and the systems' own references"},
    {"EVN-5 PD1-4 PV1-8 PV1-9 PV1-17 PV1-52 PV2-13 ORC-10 ORC-11 ORC-17 ORC-18 ORC-19 OBR-10 "
     "OBR-28 OBR-32 OBR-33 OBR-34 OBR-35 OBX-15 OBX-16 OBX-18 OBX-25 IAM-7 IAM-14 IAM-18 "
     "IAM-19 DG1-16 DG1-20",
     ValueForm::structured,
     "Staff other than the requester, departments, devices and record numbers"},
    {"ORC-12.1 OBR-16.1 PV1-7.1", ValueForm::code_of_text, "A doctor's number beside the name"},
    {"ORC-12.4+ OBR-16.4+ PV1-7.4+ NK1-2.4+", ValueForm::any,
     "A person's title, and who issued the number"},
    {"PV1-7", ValueForm::in_adt, "Attending doctor"},
    {"ORC-6 ORC-30 OBR-11 OBR-25 OBX-2 OBX-4 OBX-13 DG1-2 IAM-15", ValueForm::code,
     "Processing flags, value type and sub-identifier"},
    {"TQ1-6 TQ1-13", ValueForm::structured, "Service duration"},
    {"ORC-7.3 OBR-27.3", ValueForm::code, "The same in older versions"},
    {"OBR-4.1 OBR-4.4 OBR-12.1 OBR-12.4 OBR-13.1 OBR-13.4 OBR-24.1 OBR-24.4 OBR-31.1 OBR-31.4 "
     "OBR-39.1 OBR-39.4 OBR-44.1 OBR-44.4 OBR-45.1 OBR-45.4 OBR-46.1 OBR-46.4 OBR-47.1 "
     "OBR-47.4 ORC-16.1 ORC-16.4 TQ1-9.1 TQ1-9.4 IPC-5.1 IPC-5.4 PV2-3.1 PV2-3.4 OBX-3.1 "
     "OBX-3.4 OBX-5.1 OBX-5.4 AL1-3.1 AL1-3.4 AL1-5.1 AL1-5.4 IAM-3.1 IAM-3.4 DG1-3.1 DG1-3.4",
     ValueForm::code_of_text, "The code of a value whose text is shown"},
    {"OBR-4.3 OBR-4.6 OBR-12.3 OBR-12.6 OBR-13.3 OBR-13.6 OBR-24.3 OBR-24.6 OBR-31.3 OBR-31.6 "
     "OBR-39.3 OBR-39.6 OBR-44.3 OBR-44.6 OBR-45.3 OBR-45.6 OBR-46.3 OBR-46.6 OBR-47.3 "
     "OBR-47.6 ORC-16.3 ORC-16.6 TQ1-9.3 TQ1-9.6 IPC-5.3 IPC-5.6 PV2-3.3 PV2-3.6 OBX-3.3 "
     "OBX-3.6 OBX-5.3 OBX-5.6 AL1-3.3 AL1-3.6 AL1-5.3 AL1-5.6 IAM-3.3 IAM-3.6 DG1-3.3 DG1-3.6 "
     "PV1-2.3 PV1-4.3 PV1-15.3 PV2-41.3 NK1-3.3 NK1-7.3 OBR-5.3 OBR-30.3 OBX-6.3 OBX-8.3 "
     "NTE-4.3 AL1-2.3 AL1-4.3 IAM-2.3 IAM-4.3 IAM-6.3 IAM-9.3 IAM-17.3 IPC-6.3",
     ValueForm::code, "Name of a coding system"},
    {"PID-15", ValueForm::usual, "Language: French", "FR FRA FRE"},
    {"PID-24 PID-30 PID-31 PD1-12 PV1-16 PV2-22 OBR-42 OBX-8", ValueForm::usual,
     "No multiple birth, death, unknown identity, protection, escort or abnormal flag", "N"},
    {"PV1-2", ValueForm::usual, "Patient class; E and I raise a routine order to p2",
     "E I O R P N U"},
    {"PV1-4", ValueForm::usual, "Admission type: routine, elective, urgent, emergency", "R C U E"},
    {"NK1-3 NK1-7", ValueForm::usual, "Unspecified relationship or role", "UNK OTH U O"},
    {"PID-32", ValueForm::usual, "Identity received or checked", "RECD IDVER"},
    {"PV1-15", ValueForm::usual, "No functional limitation", "A0"},
    {"ORC-5", ValueForm::usual, "Order status; it decides what the message does",
     "SC IP CM CA DC HD RP NW O Ordered Scheduled Completed"},
    {"ORC-7.1 ORC-7.2 OBR-27.1 OBR-27.2 TQ1-2 TQ1-3 TQ1-14", ValueForm::usual, "To be done once",
     "1 once"},
    {"TQ1-12", ValueForm::usual, "Conjunction", "S A C"},
    {"ORC-28", ValueForm::usual, "Usual confidentiality", "N U"},
    {"ORC-29", ValueForm::usual, "Inpatient or outpatient order", "I O"},
    {"OBR-24", ValueForm::usual, "Department: radiology", "RAD IMG"},
    {"OBR-30", ValueForm::usual, "The patient walks", "WALK"},
    {"OBR-41", ValueForm::usual, "Transport is arranged, or unknown", "A U"},
    {"OBX-11", ValueForm::usual, "Final, corrected, or part of the order", "F C O U"},
    {"NTE-2", ValueForm::usual, "Source of a comment", "L P O"},
    {"NTE-4", ValueForm::usual, "Type of a comment",
     "RE GI AI PI GR 1R 2R DR FINALITE_EXAMEN MODALITE_IMAGERIE"},
    {"AL1-2 IAM-2", ValueForm::usual, "Kind of allergen", "DA FA MA EA AA PA LA"},
    {"DG1-6", ValueForm::usual, "Admitting, working or final diagnosis", "A W F"},
    {"IAM-6 DG1-21", ValueForm::usual, "Added, updated or unchanged", "A U X"},
};

/// One place of a row.
struct ListedPlace {
  std::string_view segment;
  int field = 0;  ///< 0: every field
  int component_min = 0, component_max = std::numeric_limits<int>::max();
  const AdministrativeRow* row = nullptr;
};

bool is_listed_before(const ListedPlace& a, const ListedPlace& b) {
  return std::tie(a.segment, a.field) < std::tie(b.segment, b.field);
}

ListedPlace listed_place(std::string_view place, const AdministrativeRow& row) {
  const auto number_after = [place](char sign) {
    int number = 0;
    if (const std::size_t at = place.find(sign); at != std::string_view::npos) {
      std::from_chars(place.data() + at + 1, place.data() + place.size(), number);
    }
    return number;
  };
  ListedPlace out{.segment = place.substr(0, 3), .field = number_after('-'), .row = &row};
  out.component_min = number_after('.');
  if (out.component_min > 0 && !place.ends_with('+')) {
    out.component_max = out.component_min;
  }
  return out;
}

std::vector<ListedPlace> sorted_places() {
  std::vector<ListedPlace> out;
  for (const AdministrativeRow& row : administrative_table) {
    for (const std::string_view place : split(row.places, ' ', row.places.size())) {
      out.push_back(listed_place(place, row));
    }
  }
  std::stable_sort(out.begin(), out.end(), is_listed_before);
  return out;
}

bool has_only(std::string_view text, std::string_view characters) {
  return text.find_first_not_of(characters) == std::string_view::npos;
}

bool looks_like_code(std::string_view text) {
  const bool is_word = text.size() >= 4 && has_only(text.substr(1), "abcdefghijklmnopqrstuvwxyz");
  return !is_word &&
         std::all_of(text.begin(), text.end(), [](char c) { return c > ' ' && c < 0x7F; });
}

bool looks_like_time(std::string_view text) {
  const auto digits =
      std::count_if(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
  return digits >= 8 && has_only(text, "0123456789+-.:/TZ ");
}

/// Capitals pass for a code, but "GAUCHE", "PACEMAKER" or "URGENT" alone in a field of the order
/// is none. Ward codes are not meant: "DIALYSE" is a place there.
bool is_meaningful(std::string_view segment, const FieldValue& value,
                   const AdministrativeRow& row) {
  const bool is_lone_code = (row.form == ValueForm::code || row.form == ValueForm::structured) &&
                            value.raw.size() == value.repetition.size();
  if (segment != "OBR" || !is_lone_code || value.text.size() < 4) return false;
  const bool is_word = has_only(value.text, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_-");
  return side_in_wording(value.text) != Side::none ||
         (is_word && (row.form == ValueForm::code || clinical::kind_named(value.text)));
}

bool has_form(const Message& message, const FieldValue& value, const AdministrativeRow& row) {
  switch (row.form) {
    case ValueForm::any:
      return true;
    case ValueForm::structured:
      return value.raw.size() < value.repetition.size() || looks_like_code(value.text);
    case ValueForm::code:
      return looks_like_code(value.text);
    case ValueForm::code_of_text:
      return looks_like_code(value.text) && (!message.part(value.repetition, 2, 0).empty() ||
                                             !message.part(value.repetition, 5, 0).empty());
    case ValueForm::number:
      return has_only(value.text, "0123456789");
    case ValueForm::time:
      return looks_like_time(value.text);
    case ValueForm::usual:
      return is_one_of(value.text, row.values);
    case ValueForm::in_adt:
      return message.get("MSH", 9) == "ADT";
  }
  return false;
}

}  // namespace

std::span<const AdministrativeRow> administrative_rows() { return administrative_table; }

const AdministrativeRow* administrative_row(const Message& message, std::string_view segment,
                                            int field, const FieldValue& value) {
  // A line that begins no segment ends up in the last field before it, whatever that field is.
  if (value.raw.find_first_of("\r\n") != std::string_view::npos) {
    return nullptr;
  }
  static const std::vector<ListedPlace> places = sorted_places();
  for (const int number : {field, 0}) {
    const auto [first, last] = std::equal_range(places.begin(), places.end(),
                                                ListedPlace{segment, number}, is_listed_before);
    const auto found = std::find_if(first, last, [&](const ListedPlace& place) {
      return value.component >= place.component_min && value.component <= place.component_max &&
             has_form(message, value, *place.row) && !is_meaningful(segment, value, *place.row);
    });
    if (found != last) {
      return found->row;
    }
  }
  return nullptr;
}

}  // namespace vigie::hl7
