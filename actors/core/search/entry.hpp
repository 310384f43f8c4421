// What the search knows of one exam, open or closed, and the terms under which it is found.
#pragma once

#include <compare>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/exam.hpp"

namespace vigie::search {

/// An exam's place in the default order, which lists the greatest (the newest) first.
struct Position {
  FedTime received_at;
  ExamId exam;
  auto operator<=>(const Position&) const = default;
};

struct Patient {
  std::string birth_name, usual_name, given;
  std::string birth_date;  ///< YYYYMMDD, or as much of it as the hospital sent
  std::string sex;
  std::vector<std::string> numbers;  ///< the current patient number first, then the former ones
  std::vector<std::string> other_numbers = {};  ///< INS, visit and account
  bool operator==(const Patient&) const = default;
};

struct Entry {
  Exam exam;  ///< without its patient payload and without any free text: see summary_of()
  Patient patient;
  LogIndex archived_at;  ///< index of the exam's newest archive record; 0: the exam is open
  bool operator==(const Entry&) const = default;

  Position position() const { return {exam.received_at, exam.id}; }
};

/// A copy of what a row of results shows and of what room::visibility reads. It is cheap enough for
/// the dispatch thread: it leaves out reports' texts and does not parse the patient payload.
Exam summary_of(const Exam& exam);
/// @param summary From summary_of(); or the whole exam, if only its row and terms are kept.
Entry entry_of(Exam&& summary, LogIndex archived_at);

/// One letter that names the field, then the normalised value. It contains no zero byte.
using Term = std::string;
/// The letters of all fields. Erasure looks for terms in these only.
inline constexpr std::string_view term_fields = "abehiknopruwx";
inline constexpr std::size_t term_bytes_max = 200;  ///< of the value; a longer one is cut
/// Sorted, without duplicates.
std::vector<Term> terms_of(const Entry& entry);
/// The same, but it may leave out the terms whose first letter is not in `fields`.
std::vector<Term> terms_in_fields(const Entry& entry, std::string_view fields);

/// One for each word of `name`, without case and accents.
std::vector<Term> name_terms(std::string_view name);
Term patient_number_term(std::string_view number);
Term other_number_term(std::string_view number);
Term birth_date_term(std::string_view yyyymmdd);
Term accession_term(std::string_view number);
Term order_term(std::string_view number);
Term hospital_term(EstablishmentId hospital);
/// The exam's reader, and the authors of its reports.
Term reader_term(PersonId reader);
/// The readers for whom room::is_own_exam() holds.
Term own_term(PersonId reader);
/// Those of reader_term(), and the people who requested, regulated or performed the exam.
Term worker_term(PersonId person);
/// An exam also has the terms of the local exams that were joined to it.
Term exam_term(ExamId exam);
/// Only an exam with a parent or a child has this term.
Term relative_term(ExamId exam);
Term patient_key_term(const PatientKey& key);

}  // namespace vigie::search
