#include "nodes/pacs/tracker/notes.hpp"

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

#include "actors/core/room/rules/imaging.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/support/text.hpp"

namespace vigie::imaging {
namespace {

bool has_digits(std::string_view text, std::size_t count) {
  return text.size() == count && support::all_digits(text);
}

std::string patient_payload(const StudyRow& row) {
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

std::vector<std::string> distinct_values(const std::string& of_study,
                                         const std::vector<SeriesRow>& series,
                                         std::string SeriesRow::* member) {
  std::vector<std::string> values{of_study};
  for (const SeriesRow& row : series) {
    if (!std::ranges::contains(values, row.*member)) values.push_back(row.*member);
  }
  if (values.size() > 1) std::erase(values, "");
  return values;
}

bool admits(const std::vector<std::string>& listed, const std::vector<std::string>& found) {
  return listed.empty() || std::ranges::find_first_of(listed, found) != listed.end();
}

}  // namespace

std::vector<std::size_t> hospitals_of(const Policy& policy, const StudyRow& row,
                                      const std::vector<SeriesRow>& series) {
  const auto issuers = distinct_values(row.issuer, series, &SeriesRow::issuer);
  const auto names = distinct_values(row.institution, series, &SeriesRow::institution);
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < policy.hospitals.size(); ++i) {
    const HospitalPolicy& one = policy.hospitals[i];
    if (admits(one.issuers, issuers) && admits(one.institutions, names)) found.push_back(i);
  }
  return found;
}

bool has_other_issuer(const HospitalPolicy& hospital, const StudyRow& row,
                      const std::vector<SeriesRow>& series) {
  const auto largest = std::ranges::max_element(series, {}, [](const SeriesRow& one) {
    return std::pair(one.instances.value_or(0), one.issuer.empty());
  });
  const bool has_none = distinct_values("", series, &SeriesRow::issuer).front().empty();
  const std::string& issuer = has_none ? row.issuer : largest->issuer;
  return !issuer.empty() && !admits(hospital.issuers, {issuer});
}

Sender sender_of(const StudyRow& row, const std::vector<SeriesRow>& series) {
  return {
      support::join(distinct_values(row.issuer, series, &SeriesRow::issuer), " and "),
      support::join(distinct_values(row.institution, series, &SeriesRow::institution), " and ")};
}

std::string timestamp_of(const StudyRow& row) {
  if (!has_digits(row.date, 8)) return {};
  if (has_digits(row.time, 4)) return row.date + row.time + "00";
  return has_digits(row.time, 6) ? row.date + row.time : row.date;
}

bool may_have_modality(const StudyRow& row, Modality ordered) {
  for (const std::string& name : row.modalities) {
    const Modality found = modality_of(name);
    if (found != Modality::unknown && room::is_fitting_modality(ordered, found)) return true;
  }
  return main_modality(row) == Modality::unknown;
}

std::vector<StudyRow> rows_for(const Policy& policy, std::size_t hospital, const std::string& uid,
                               const std::vector<StudyRow>& found) {
  std::vector<StudyRow> rows;
  for (const StudyRow& row : found) {
    if (row.uid == uid) rows.push_back(row);
  }
  std::ranges::sort(rows, {}, [&](const StudyRow& row) {
    return std::tuple(hospitals_of(policy, row) != std::vector{hospital}, row.patient_number,
                      row.birth_date);
  });
  return rows;
}

StudyNote describe_study(std::size_t hospital, const std::vector<StudyRow>& rows,
                         bool lacks_hospital) {
  const StudyRow& row = rows.front();
  StudyNote note{hospital, row.patient_number, {}};
  note.command.study = row.uid;
  note.command.accession = row.accession;
  note.command.sealed = patient_payload(row);
  if (lacks_hospital) note.command.sealed += unknown_hospital_line;
  if (rows.size() > 1) note.command.second = patient_payload(rows[1]);
  note.command.modality = main_modality(row);
  note.command.date = timestamp_of(row);
  note.command.description = row.description;
  return note;
}

bool is_declined_prior(const NoteStudy& command, Errc answer) {
  return command.state == StudyState::prior &&
         (answer == Errc::other_patient || answer == Errc::wrong_state ||
          answer == Errc::unknown_exam);
}

}  // namespace vigie::imaging
