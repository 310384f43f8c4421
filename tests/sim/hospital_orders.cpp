#include "tests/sim/hospital_orders.hpp"

#include <charconv>
#include <format>

#include "actors/core/room/state/canonical.hpp"
#include "messages/hl7/payload/sealed.hpp"

namespace vigie::sim {
namespace {

/// The persons between whom an order moves differ in their last digit.
constexpr std::uint64_t persons_per_order = 3;

struct PatientRecord {
  std::uint64_t person = 0, number = 0;
  bool is_misspelt = false;
  bool operator==(const PatientRecord&) const = default;
};

PatientRecord record_numbered(std::string_view text) {
  PatientRecord record;
  const char* const end = text.data() + text.size();
  const char* const dash = std::from_chars(text.data(), end, record.person).ptr;
  if (dash == end || *dash != '-') return {};
  std::from_chars(dash + 1, end, record.number);
  return record;
}

PatientRecord record_in(std::string_view payload) {
  constexpr std::string_view label = "\nid.ipp=";
  const std::size_t at = payload.find(label);
  if (at == payload.npos) return {};
  PatientRecord record = record_numbered(payload.substr(at + label.size()));
  record.is_misspelt = payload.contains("JEHAN");
  return record;
}

/// I20 searches the logs for "CANARY".
std::string family_name_of(std::uint64_t person) {
  std::string name = "CANARY";
  for (Chance letters(person); name.size() < 16;)
    name += static_cast<char>('A' + letters.below(26));
  return name;
}

/// Also writes the order's number and procedure into the payload.
void set_record(Request& order, const PatientRecord& record) {
  const bool is_identified = record.number > 0;
  hl7::Sealed sealed;
  hl7::Identity& who = sealed.identity;
  who.ipp = std::format("{}-{}", record.person, record.number);
  who.birth_name = is_identified ? family_name_of(record.person) : "INCONNU";
  who.given = !is_identified ? "X" : record.is_misspelt ? "JEHAN" : "JEAN";
  if (is_identified) who.birth_date = std::format("19{}0423", 10 + record.person % 89);
  sealed.pid = std::format("PID|1||{}^^^H^PI||{}^{}||{}", who.ipp, who.birth_name, who.given,
                           who.birth_date);
  for (std::uint64_t merged = 0; merged < record.number; ++merged)
    sealed.former += std::format("{}{}-{}^^^H^PI", merged ? "~" : "", record.person, merged);
  sealed.orc2 = std::format("{}^CANARY{}", order.key.number, order.establishment.value);
  sealed.procedure = order.procedure;
  order.sealed = hl7::seal(std::move(sealed)).value();
  order.patient_key = {record.number + 1, record.person};
}

std::string procedure_code(char examination, char code) {
  return std::format("{0}{1}^Examen {0}^L", examination, code);
}

}  // namespace

Ordered ordered_in(std::string_view patient_number, Side side, std::string_view procedure) {
  return {record_numbered(patient_number).person, side, procedure.empty() ? '-' : procedure[0]};
}

Ordered ordered_in(const Request& request) {
  Ordered order = ordered_in({}, request.side, request.procedure);
  order.person = person_in(request.sealed);
  return order;
}

std::uint64_t person_in(std::string_view payload) { return record_in(payload).person; }

std::string to_string(const Ordered& order) {
  return std::format("{}/{}/{}", order.person, name_of(order.side), order.examination);
}

void describe_order(Chance& chance, Request& order, std::uint64_t patient) {
  order.side = static_cast<Side>(chance.below(3));
  order.procedure = procedure_code('A', '1');
  const std::uint64_t person = order.establishment.value * std::uint64_t{1'000'000} + patient * 10;
  set_record(order, {person, chance.percent(15) ? 0u : 1u});
}

Request with_changed_patient(Chance& chance, Request order) {
  PatientRecord record = record_in(order.sealed);
  const std::uint64_t roll = chance.below(100);
  if (roll < 55 && order.patient_key) {
    const std::uint64_t other = record.person % 10 + 1 + chance.below(persons_per_order - 1);
    record = {record.person / 10 * 10 + other % persons_per_order, 1};
  } else if (roll < 85 || record.number == 0) {
    ++record.number;
  } else {
    record.is_misspelt = !record.is_misspelt;
  }
  set_record(order, record);
  return order;
}

Request changed_order(Chance& chance, Request order) {
  const std::uint64_t roll = chance.below(100);
  const char examination = order.procedure.at(0), code = order.procedure.at(1);
  if (roll < 50) return with_changed_patient(chance, std::move(order));
  if (roll < 75) {
    order.side = order.side == Side::left ? Side::right : Side::left;
  } else if (roll < 88) {
    order.procedure = procedure_code(examination == 'A' ? 'B' : 'A', code);
  } else {
    order.procedure = procedure_code(examination, code == '1' ? '2' : '1');
  }
  set_record(order, record_in(order.sealed));
  return order;
}

Request without_patient_and_procedure(Request order) {
  order.patient_key = {};
  order.sealed.clear();
  order.procedure.clear();
  order.flags = ExamFlag::none;
  return order;
}

Amend assessed_change(const Request& wanted, const Exam& exam) {
  Amend change{wanted, "XO", true, room::hash_of(exam.request.sealed).low, {Impact::quiet}};
  change.request.flags = ExamFlag::none;
  const Ordered before = ordered_in(exam.request), after = ordered_in(wanted);
  Assessment& assessment = change.assessment;
  assessment.changes_filing = record_in(wanted.sealed) != record_in(exam.request.sealed);
  if (after.person != before.person) assessment.add(Impact::stop, Concern::patient);
  if (after.side != before.side && after.side != Side::none)
    assessment.add(Impact::stop, Concern::side);
  if (after.examination != before.examination) assessment.add(Impact::stop, Concern::procedure);
  return change;
}

}  // namespace vigie::sim
