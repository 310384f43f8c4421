#include "actors/core/search/entry.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "actors/core/room/visibility.hpp"
#include "actors/core/search/words.hpp"
#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/support/text.hpp"
#include "messages/types/protocol/event.hpp"

namespace vigie::search {
namespace {

Term term_of(char field, std::string_view value) {
  Term term(1, field);
  term += value.substr(0, term_bytes_max);
  std::erase(term, '\0');
  return term;
}

/// Hospitals' numbers are compared without case and without the spaces around them.
Term number_term(char field, std::string_view number) {
  return term_of(field, support::upper_case(support::trim(number, " ")));
}

Patient indexed_patient(const hl7::Sealed& sealed) {
  const hl7::Identity& who = sealed.identity;
  Patient patient{
      who.birth_name, who.usual_name, who.given, who.birth_date.substr(0, 8), who.sex, {}};
  if (!who.ipp.empty()) patient.numbers.push_back(who.ipp);
  for (hl7::PatientNumber& other : hl7::patient_numbers(sealed)) {
    if (std::ranges::contains(patient.numbers, other.number)) continue;
    patient.numbers.push_back(std::move(other.number));
  }
  const std::string account(hl7::piece(hl7::piece(sealed.pid, '|', 19), '^', 1));  // PID-18
  patient.other_numbers = {hl7::ins_number(sealed), who.visit, account};
  return patient;
}

/// A name of several words is also found as one word: "Le Gall" as "legall". So is a word with
/// the particle before it: "Le Gall-D'Arc" as "darc".
void add_name(std::vector<Term>& terms, std::string_view name) {
  if (name.empty()) return;
  std::string joined, particle;
  for (Term& word : name_terms(name)) {
    if (!particle.empty()) terms.push_back(term_of('n', particle + word.substr(1)));
    particle = word.size() <= 4 ? word.substr(1) : std::string();
    joined += word.substr(1);
    terms.push_back(std::move(word));
  }
  terms.push_back(term_of('n', joined));
}

bool is_work_on_exam(EventKind kind) {
  return kind == EventKind::request_submitted || kind == EventKind::protocol_assigned ||
         kind == EventKind::exam_refused || kind == EventKind::acquisition_started ||
         kind == EventKind::exam_ready;
}

void add_people(std::vector<Term>& terms, const Exam& exam) {
  std::vector<PersonId> people = {exam.last_reader, exam.reserved_for};
  const auto add_reader = [&](PersonId reader) {
    if (reader) terms.insert(terms.end(), {reader_term(reader), worker_term(reader)});
    people.push_back(reader);
  };
  add_reader(exam.reader);
  for (const Report& report : exam.reports) {
    if (report.author != exam.reader) add_reader(report.author);
  }
  if (exam.regulator) terms.push_back(worker_term(exam.regulator));
  for (const TimelineItem& item : exam.timeline) {
    if (!item.by) continue;
    if (is_work_on_exam(static_cast<EventKind>(item.event))) terms.push_back(worker_term(item.by));
    if (!std::ranges::contains(people, item.by)) people.push_back(item.by);
  }
  for (const PersonId person : people) {
    if (room::is_own_exam(exam, person)) terms.push_back(own_term(person));
  }
}

}  // namespace

Exam summary_of(const Exam& exam) {
  Exam summary;
  summary.id = exam.id;
  summary.request = exam.request;
  summary.request.key.authority.clear();  // may be derived from the patient
  summary.request.studies.clear();
  summary.request.priors.clear();
  summary.request.callback_phone.clear();
  summary.origin_site = exam.origin_site;
  summary.state = exam.state;
  summary.flags = exam.flags;
  summary.urgency = exam.urgency;
  summary.regulator = exam.regulator;
  summary.reader = exam.reader;
  summary.last_reader = exam.last_reader;
  summary.reserved_for = exam.reserved_for;
  summary.reading_site = exam.reading_site;
  summary.received_at = exam.received_at;
  summary.first_image_at = exam.first_image_at;
  summary.deadline = exam.deadline;
  summary.signed_at = exam.signed_at;
  summary.purpose = exam.purpose;
  summary.parent = exam.parent;
  summary.children = exam.children;
  summary.timeline = exam.timeline;
  summary.local.numbers = exam.local.numbers;
  for (const Report& report : exam.reports) {
    Report& kept = summary.reports.emplace_back();
    kept.kind = report.kind;
    kept.author = report.author;
  }
  return summary;
}

Entry entry_of(Exam&& summary, LogIndex archived_at) {
  Patient patient = indexed_patient(hl7::unsealed(std::exchange(summary.request.sealed, {})));
  return {std::move(summary), std::move(patient), archived_at};
}

std::vector<Term> terms_of(const Entry& entry) { return terms_in_fields(entry, term_fields); }

std::vector<Term> terms_in_fields(const Entry& entry, std::string_view fields) {
  const auto wants = [&](char field) { return fields.contains(field); };
  const Exam& exam = entry.exam;
  const Patient& patient = entry.patient;
  std::vector<Term> terms;
  terms.reserve(2 * fields.size());
  if (wants('e')) {
    terms.push_back(exam_term(exam.id));
    std::ranges::transform(exam.local.numbers, std::back_inserter(terms), exam_term);
  }
  if (wants('h')) terms.push_back(hospital_term(exam.request.establishment));
  if (wants('o')) terms.push_back(order_term(exam.request.key.number));
  if (wants('b')) terms.push_back(birth_date_term(patient.birth_date));
  if (wants('k') && exam.request.patient_key)
    terms.push_back(patient_key_term(exam.request.patient_key));
  if (wants('x') && (exam.parent || !exam.children.empty()))
    terms.push_back(relative_term(exam.id));
  if (wants('n')) {
    add_name(terms, patient.birth_name);
    add_name(terms, patient.usual_name);
    add_name(terms, patient.given);
  }
  if (wants('p'))
    std::ranges::transform(patient.numbers, std::back_inserter(terms), patient_number_term);
  if (wants('u'))
    std::ranges::transform(patient.other_numbers, std::back_inserter(terms), other_number_term);
  if (wants('a'))
    std::ranges::transform(exam.request.accessions, std::back_inserter(terms), accession_term);
  if (wants('i') || wants('r') || wants('w')) add_people(terms, exam);
  std::erase_if(terms, [](const Term& term) { return term.size() == 1; });
  std::ranges::sort(  // most terms differ in their first byte, which saves a call of memcmp
      terms, [](const Term& a, const Term& b) { return a[0] != b[0] ? a[0] < b[0] : a < b; });
  terms.erase(std::unique(terms.begin(), terms.end()), terms.end());
  return terms;
}

std::vector<Term> name_terms(std::string_view name) {
  std::vector<Term> terms;
  for (const std::string& word : words_of(name)) terms.push_back(term_of('n', word));
  return terms;
}

Term patient_number_term(std::string_view number) { return number_term('p', number); }
Term other_number_term(std::string_view number) { return number_term('u', number); }
Term birth_date_term(std::string_view yyyymmdd) { return term_of('b', yyyymmdd); }
Term accession_term(std::string_view number) { return number_term('a', number); }
Term order_term(std::string_view number) { return number_term('o', number); }
Term hospital_term(EstablishmentId hospital) {
  return term_of('h', std::to_string(hospital.value));
}
Term reader_term(PersonId reader) { return term_of('r', std::to_string(reader.value)); }
Term own_term(PersonId reader) { return term_of('i', std::to_string(reader.value)); }
Term worker_term(PersonId person) { return term_of('w', std::to_string(person.value)); }
Term exam_term(ExamId exam) { return term_of('e', std::to_string(exam.value)); }
Term relative_term(ExamId exam) { return term_of('x', std::to_string(exam.value)); }
Term patient_key_term(const PatientKey& key) {
  return term_of('k', std::to_string(key.high) + '-' + std::to_string(key.low));
}

}  // namespace vigie::search
