// Nothing is dropped by default: a marker in any field or component of an accepted message is in
// what screens show of the exam, or its place is on the list of administrative fields.
#include <functional>
#include <map>
#include <random>

#include "messages/hl7/terms/administrative.hpp"
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace markers {

struct Marker {
  std::size_t line;  ///< of the message, from 0
  int field, component, subcomponent = 1, repetition = 1;
  std::string text = {};
};

struct Kind {
  std::string type, control;  ///< MSH-9, and ORC-1 unless it is an ADT
  std::string status = {};    ///< ORC-5
};
const Kind new_order{"ORM^O01", "NW"}, change{"ORM^O01", "XO"}, update{"ADT^A08", ""};

/// One of each segment that has a named place, some twice, and some that have none.
std::vector<std::string> lines_of(const Kind& kind, int number) {
  std::vector<std::string> out = {"MSH|^~\\&|RIS|TIMONE|VIGIE|GARDE|20260314210000||" + kind.type +
                                      "|K" + std::to_string(number) + "|P|2.5.1",
                                  "EVN||20260314210000",
                                  "PID|1||1001^^^TIMONE^PI||AUBIN^Léa^^^^^L||19800229|F",
                                  "PD1|",
                                  "NK1|1",
                                  "NK1|2",
                                  "PV1|1|E|URG",
                                  "PV2|",
                                  "AL1|1|DA|LTX^Latex^L|MO|urticaire",
                                  "IAM|1|DA|^Codéine|MI|nausée|A",
                                  "DG1|1||R51^Céphalée^CIM10",
                                  "IN1|1",
                                  "ZBE|1",
                                  "ZAB|1",
                                  "QQ9|1"};
  if (!kind.control.empty()) {
    out.insert(out.end(),
               {"ORC|" + kind.control + "|A1|||" + kind.status + "|||||||1^VIDAL^Jean||0491000001",
                "TQ1|1||||||||R",
                "OBR|1|A1||TDM^Scanner du crâne^L|||||||||chute|||1^VIDAL^Jean||||||||CT",
                "IPC|ACC1||1.2.3.4||CT", "ZDS|1.2.3.4",
                "OBX|1|CE|MODALITE_IMAGERIE^Modalité^TLR_OBSERVATION||CT^Scanner^DCM",
                "OBX|2|CE|REGION_ANATOMIQUE^Région^TLR_OBSERVATION|1.1|69536005^tête^SCT",
                "OBX|3|CE|PRODUIT_ADMINISTRE^^TLR_OBSERVATION|1.1|V08^^ATC", "PV1|2"});
  }
  out.insert(out.end(), {"OBX|4|NM|2160-0^Créatinine^LN||80|umol/L|||||F",
                         "OBX|5|TX|HIS^Histoire^L||vertiges", "OBX|6|SN|DD^D-dimères^L||>^500",
                         "OBX|7|CWE|RIS^Risques^L||1^Diabète^L", "NTE|1||à jeun"});
  if (!kind.control.empty()) out.push_back("PID|2");
  return out;
}

/// Past the last field that HL7 defines for the segment.
int fields_of(const std::string& line) {
  static const std::map<std::string, int> counts = {
      {"MSH", 27}, {"PID", 42}, {"PV1", 55}, {"PV2", 51}, {"ORC", 34}, {"OBR", 53},
      {"OBX", 27}, {"IAM", 22}, {"DG1", 23}, {"TQ1", 16}, {"PD1", 16}};
  const auto known = counts.find(line.substr(0, 3));
  return known == counts.end() ? 11 : known->second;
}

std::string with_piece(std::string_view text, char separator, int index,
                       const std::function<std::string(std::string_view)>& replace) {
  auto pieces = hl7::split(text, separator, 1000);
  pieces.resize(std::max(pieces.size(), static_cast<std::size_t>(index)));
  std::string out;
  for (int i = 1; const std::string_view piece : pieces) {
    out += (i == 1 ? "" : std::string(1, separator)) +
           (i == index ? replace(piece) : std::string(piece));
    ++i;
  }
  return out;
}

std::string marked(std::vector<std::string> lines, const std::vector<Marker>& markers) {
  for (const Marker& m : markers) {
    lines[m.line] =
        with_piece(lines[m.line], '|', m.field + (m.line == 0 ? 0 : 1), [&](auto field) {
          return with_piece(field, '~', m.repetition, [&](auto repetition) {
            return with_piece(repetition, '^', m.component, [&](auto component) {
              return with_piece(component, '&', m.subcomponent, [&](auto) { return m.text; });
            });
          });
        });
  }
  std::string out;
  for (const std::string& line : lines) out += line + '\r';
  return out;
}

/// A marker of two words meets no condition of the list but those that take any text.
bool is_listed(const std::string& segment, const Marker& m) {
  const std::string field = segment + '-' + std::to_string(m.field);
  for (const hl7::AdministrativeRow& row : hl7::administrative_rows()) {
    const bool is_code =
        row.form == hl7::ValueForm::code || row.form == hl7::ValueForm::code_of_text;
    const bool takes_text = row.form == hl7::ValueForm::any || row.form == hl7::ValueForm::in_adt ||
                            row.form == hl7::ValueForm::structured;
    if (!takes_text && !(is_code && m.text.find(' ') == std::string::npos)) continue;
    const auto has = [&](const std::string& place) { return hl7::is_one_of(place, row.places); };
    bool is_there = has(segment) || has(field) || has(field + '.' + std::to_string(m.component));
    for (int from = 1; from <= m.component && !is_there; ++from) {
      is_there = has(field + '.' + std::to_string(from) + '+');
    }
    if (is_there) return true;
  }
  return false;
}

/// The parts of the payload that consoles and browser screens display.
std::string on_screen(const Request& request) {
  const hl7::Sealed sealed = hl7::unsealed(request.sealed);
  const hl7::Identity& who = sealed.identity;
  const std::string_view words = hl7::piece(request.procedure, '^', 2);
  std::string out(words.empty() ? hl7::piece(request.procedure, '^', 1) : words);
  for (const std::string& text :
       {who.birth_name, who.usual_name, who.given, who.birth_date, who.sex, who.ipp,
        sealed.requester.family, sealed.requester.given, request.callback_phone}) {
    out += '\n' + text;
  }
  for (const hl7::ContextItem& item : sealed.context) out += '\n' + stored_text(item);
  return out;
}

void expect_shown(const std::vector<std::string>& lines, const std::vector<Marker>& markers,
                  const std::string& screen, const std::string& where) {
  for (const Marker& m : markers) {
    if (screen.find(m.text) != std::string::npos) continue;
    EXPECT_TRUE(is_listed(lines[m.line].substr(0, 3), m))
        << where << ": lost '" << m.text << "' in field " << m.field << ", repetition "
        << m.repetition << ", component " << m.component << '.' << m.subcomponent << " of "
        << lines[m.line];
  }
}

/// Fields that say which message, order and patient this is: the test needs them as they are.
bool selects_exam(const std::string& line, int field) {
  return hl7::is_one_of(line.substr(0, 3) + '-' + std::to_string(field),
                        "MSH-1 MSH-2 MSH-4 MSH-9 MSH-11 MSH-12 ORC-1 ORC-2 ORC-21 OBR-2 PID-3");
}

/// Marks the place `at` in every segment at once.
void expect_mapped(const hl7::Feed& feed, const Kind& kind, const Marker& at) {
  const std::vector<std::string> lines = lines_of(kind, 1);
  std::vector<Marker> markers;
  for (Marker m = at; m.line < lines.size(); ++m.line) {
    m.text = at.text + std::to_string(m.line) + 'X';
    if (m.field <= fields_of(lines[m.line]) && !selects_exam(lines[m.line], m.field))
      markers.push_back(m);
  }
  const auto message = hl7::Message::parse(marked(lines, markers), {});
  ASSERT_TRUE(message);
  const auto orders = hl7::map_message(*message, feed, {2026, 3, 14});
  ASSERT_TRUE(orders) << orders.refusal().text << ", field " << at.field;
  expect_shown(lines, markers, on_screen(orders->front().request), kind.type);
}

TEST(Markers, EachPlaceOfAMessageIsShownOrListed) {
  const Hospital h;
  for (const Kind& kind : {new_order, update}) {
    for (int field = 1; field <= fields_of("PV1"); ++field) {
      for (const std::string text : {"MK", "mot MK"}) {
        for (const int component : {1, 2, 3, 4, 5, 6 + field % 7}) {
          expect_mapped(h.feed, kind, {0, field, component, 1, 1, text});
        }
        expect_mapped(h.feed, kind, {0, field, 1, 2, 1, text});
        expect_mapped(h.feed, kind, {0, field, 2, 1, 2, text});
      }
    }
  }
}

/// Brings the hospital's only exam into `state`.
void advance(Night& night, ExamId exam, ExamState state) {
  const auto is_reached = [&] { return night.state(exam) == state; };
  room::test::Actor& anne = night.read(room::test::p_anne);
  if (state == ExamState::held) night.regulator().say(Hold{exam, "patient au bloc"});
  if (!is_reached()) night.regulator().claim(exam);
  if (state == ExamState::needs_info) night.regulator().say(AskInfo{exam, "créatinine ?"});
  if (!is_reached()) night.regulator().accept(exam);
  if (!is_reached()) night.node(room::test::marseille, AcquisitionStarted{{exam, {}}});
  if (!is_reached()) night.complete(exam);
  if (!is_reached()) anne.free();
  if (!is_reached()) anne.accept_offer(exam);
  if (!is_reached()) anne.sign(exam, 1);
  if (!is_reached()) night.acknowledge(exam);
  ASSERT_TRUE(is_reached()) << name_of(state) << ", not " << name_of(night.state(exam));
}

std::vector<Marker> random_markers(const std::vector<std::string>& lines, std::mt19937& random,
                                   int& serial) {
  const auto up_to = [&](int last) {
    return 1 + static_cast<int>(random() % static_cast<unsigned>(last));
  };
  std::map<std::pair<std::size_t, int>, Marker> by_field;
  for (int i = 0; i < 60; ++i) {
    const std::size_t line = random() % lines.size();
    const int field = up_to(fields_of(lines[line]));
    const std::string text = (up_to(2) == 1 ? "mot MK" : "MK") + std::to_string(++serial) + 'X';
    if (selects_exam(lines[line], field)) continue;
    by_field[{line, field}] = {line, field, up_to(up_to(9)), up_to(up_to(2)), up_to(up_to(2)),
                               text};
  }
  std::vector<Marker> out;
  for (const auto& [place, marker] : by_field) out.push_back(marker);
  return out;
}

TEST(Markers, EachMarkerOfALaterMessageReachesTheExamInEveryState) {
  using enum ExamState;
  const std::vector<Kind> later = {
      change, update, new_order, {"ADT^A02", ""}, {"ORM^O01", "SC"}, {"ADT^A60", ""}};
  for (const ExamState state : {requested, held, in_regulation, needs_info, protocolled, acquiring,
                                ready, offered, reading, validated, delivered}) {
    for (unsigned seed = 0; seed < 18; ++seed) {
      std::mt19937 random(seed * 100 + static_cast<unsigned>(state));
      int serial = 0;
      Hospital h;
      ASSERT_TRUE(is_taken(h.take(marked(lines_of(new_order, 1), {}))));
      advance(h.night, h.exams().front().id, state);
      const Kind& kind = later[seed % later.size()];
      const auto lines = lines_of(kind, 2);
      const auto markers = random_markers(lines, random, serial);
      const std::string where =
          kind.type + " in " + std::string(name_of(state)) + ", seed " + std::to_string(seed);
      ASSERT_TRUE(is_taken(h.take(marked(lines, markers)))) << where;
      std::string screen;
      for (const Exam& exam : h.exams()) screen += on_screen(exam.request);
      expect_shown(lines, markers, screen, where);
      EXPECT_NE(on_screen(h.exams().front().request).find("Latex"), std::string::npos) << where;
    }
  }
}

TEST(Markers, AThirdMessageOfAnyTypeLosesNothingOfItselfOrOfTheSecond) {
  const std::vector<Kind> kinds = {change,
                                   update,
                                   new_order,
                                   {"ADT^A03", ""},
                                   {"ORM^O01", "HD"},
                                   {"ORM^O01", "RL"},
                                   {"ORM^O01", "CA"},
                                   {"OMG^O19", "SC", "IP"},
                                   {"OMI^O23", "SC", "CM"},
                                   {"ORM^O01", "XO", "CM"}};
  for (std::size_t seed = 0; seed < kinds.size() * kinds.size(); ++seed) {
    std::mt19937 random(static_cast<unsigned>(seed));
    int serial = 0;
    Hospital h;
    h.take(marked(lines_of(new_order, 1), {}));
    advance(h.night, h.exams().front().id, ExamState::reading);
    std::vector<std::pair<std::vector<std::string>, std::vector<Marker>>> sent;
    for (const Kind& kind : {kinds[seed / kinds.size()], kinds[seed % kinds.size()]}) {
      auto lines = lines_of(kind, 2 + serial);
      if (random() % 3 == 0) lines[0].replace(lines[0].find("210000"), 2, "20");  // it comes late
      auto markers = random_markers(lines, random, serial);
      // Another birth date is shown as a day, which is shorter than a marker.
      std::erase_if(markers, [](const Marker& m) { return m.line == 2 && m.field == 7; });
      if (is_taken(h.take(marked(lines, markers)))) sent.emplace_back(lines, markers);
    }
    std::string screen;
    for (const Exam& exam : h.exams()) screen += on_screen(exam.request);
    for (const auto& [lines, markers] : sent)
      expect_shown(lines, markers, screen, "seed " + std::to_string(seed) + ", " + lines[0]);
  }
}

}  // namespace markers
}  // namespace vigie::orders
