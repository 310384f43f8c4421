#include "nodes/pacs/tracker/notes.hpp"

#include <algorithm>
#include <functional>
#include <string_view>
#include <tuple>
#include <utility>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/support/text.hpp"
#include "messages/types/limits.hpp"

namespace vigie::imaging {
namespace {

bool has_digits(std::string_view text, std::size_t count) {
  return text.size() == count && support::all_digits(text);
}

/// YYYYMMDD, with HHMMSS if the row has at least the minute; empty without a valid date.
std::string timestamp_of(const StudyRow& row) {
  if (!has_digits(row.date, 8)) return {};
  if (has_digits(row.time, 4)) return row.date + row.time + "00";
  return has_digits(row.time, 6) ? row.date + row.time : row.date;
}

std::string sealed_patient(const StudyRow& row) {
  hl7::Sealed sealed;
  sealed.identity.birth_name = hl7::piece(row.patient_name, '^', 1);
  sealed.identity.given = hl7::piece(row.patient_name, '^', 2);
  sealed.identity.birth_date = row.birth_date;
  sealed.identity.sex = row.sex;
  sealed.identity.ipp = row.patient_number;
  return *hl7::seal(std::move(sealed));  // rows' texts are far below its limit
}

Modality main_modality(const StudyRow& row) {
  for (const std::string& name : row.modalities) {
    const Modality modality = modality_of(name);
    if (modality != Modality::unknown && modality != Modality::other) return modality;
  }
  return Modality::unknown;
}

bool admits(const std::vector<std::string>& values, const std::string& value) {
  return values.empty() || std::ranges::count(values, value) > 0;
}

}  // namespace

std::optional<std::size_t> hospital_of(const Policy& policy, const StudyRow& row) {
  std::optional<std::size_t> found;
  for (std::size_t i = 0; i < policy.hospitals.size(); ++i) {
    const HospitalPolicy& hospital = policy.hospitals[i];
    if (!admits(hospital.issuers, row.issuer) || !admits(hospital.institutions, row.institution)) {
      continue;
    }
    if (found) return std::nullopt;
    found = i;
  }
  return found;
}

bool lacks_institution(const Policy& policy, const StudyRow& row) {
  return row.institution.empty() && std::ranges::any_of(policy.hospitals, [&](const auto& one) {
           return !one.institutions.empty() && admits(one.issuers, row.issuer);
         });
}

std::string institution_in(const Policy& policy, StudyRow row,
                           const std::vector<SeriesRow>& series) {
  std::string name;
  std::optional<std::size_t> found;
  for (const SeriesRow& one : series) {
    row.institution = one.institution;
    const auto hospital = hospital_of(policy, row);
    if (found && hospital && hospital != found) return name + " and " + one.institution;
    if (found || one.institution.empty()) continue;
    name = one.institution;
    found = hospital;
  }
  return name;
}

std::vector<StudyRow> rows_for(const Policy& policy, std::size_t hospital, const std::string& uid,
                               const std::vector<StudyRow>& found) {
  std::vector<StudyRow> rows;
  for (const StudyRow& row : found) {
    if (row.uid == uid) rows.push_back(row);
  }
  std::ranges::sort(rows, {}, [&](const StudyRow& row) {
    return std::tuple(hospital_of(policy, row) != hospital, row.patient_number, row.birth_date);
  });
  if (rows.empty() || hospital_of(policy, rows.front()) != hospital) return {};
  return rows;
}

StudyNote describe_study(std::size_t hospital, const std::vector<StudyRow>& rows) {
  const StudyRow& row = rows.front();
  StudyNote note{hospital, row.patient_number, {}};
  note.command.study = row.uid;
  note.command.accession = row.accession;
  note.command.sealed = sealed_patient(row);
  if (rows.size() > 1) note.command.second = sealed_patient(rows[1]);
  note.command.modality = main_modality(row);
  note.command.date = timestamp_of(row);
  note.command.description = row.description;
  return note;
}

std::vector<StudyNote> priors_of(const Policy& policy, std::size_t hospital, const WantedExam& exam,
                                 const StudyRow& current, std::vector<StudyRow> found) {
  std::erase_if(found, [&](const StudyRow& row) {
    const bool is_same_patient = hospital_of(policy, row) == hospital &&
                                 row.patient_number == current.patient_number &&
                                 !row.birth_date.empty() && row.birth_date == current.birth_date;
    const bool is_older = !timestamp_of(row).empty() && timestamp_of(row) < timestamp_of(current);
    return !is_same_patient || !is_older || std::ranges::count(exam.studies, row.uid) ||
           std::ranges::count(exam.accessions, row.accession);
  });
  std::ranges::sort(found, std::greater{},
                    [](const StudyRow& row) { return timestamp_of(row) + ' ' + row.uid; });
  found.resize(std::min(found.size(), limits::priors_count));
  std::vector<StudyNote> notes;
  for (const StudyRow& row : found) {
    if (std::ranges::count(exam.priors, row.uid)) continue;
    NoteStudy& command = notes.emplace_back(describe_study(hospital, {row})).command;
    command.state = StudyState::prior;
    command.exam = exam.id;
  }
  return notes;
}

bool is_declined_prior(const NoteStudy& command, Errc answer) {
  return command.state == StudyState::prior &&
         (answer == Errc::other_patient || answer == Errc::wrong_state ||
          answer == Errc::unknown_exam);
}

}  // namespace vigie::imaging
