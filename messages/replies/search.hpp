// The reply to QueryKind::search.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "messages/replies/exam.hpp"
#include "messages/replies/reply.hpp"
#include "messages/types/exam.hpp"

namespace vigie::replies {

struct SearchPatient {
  std::string birth_name;
  std::string usual_name;
  std::string given;
  std::string birth_date;
  std::string sex;
  std::string number;
  Extras extras = {};
};

struct SearchRow {
  ExamNumber exam;                        ///< @tracked
  ExamId id;                              ///< @decimal @tracked
  bool archived = false;                  ///< @tracked
  ExamState state = ExamState::none;      ///< @tracked
  Urgency urgency = Urgency::p2;          ///< @tracked
  DirectoryName establishment;            ///< @tracked
  std::string establishment_name;         ///< The hospital's real name. @tracked
  std::string placer_order;               ///< @tracked
  std::string accession;                  ///< @tracked
  Modality modality = Modality::unknown;  ///< @tracked
  DirectoryName reader;                   ///< @tracked
  UtcTime received_at;                    ///< @tracked
  UtcTime signed_at;                      ///< @tracked
  Nullable<Millis> turnaround_ms;         ///< From the first image to the signature. @tracked
  bool late = false;  ///< It was signed after its deadline, or is still open after it. @tracked
  Blank<Purpose> purpose;  ///< @tracked @ref Purpose
  Region region = Region::unknown;
  Side side = Side::none;
  std::string procedure;
  Nullable<SearchPatient> patient;  ///< @ref Patient
  std::optional<SentAs> local;      ///< Only in a local room: how its report is sent. @tracked
  std::optional<bool> uncertain;    ///< With `priors_of`: it may be another patient's. @tracked
  std::optional<Withheld> withheld;
  std::optional<std::string> name;          ///< What every screen calls the exam. @board @optional
  std::optional<std::string> name_english;  ///< On English screens. @board @optional
  Extras extras;
};

struct SearchResults {
  LogIndex as_of;
  std::vector<SearchRow> exams;
  bool more = false;  ///< Rows follow this page.
  /// The value of `page` for the next page. Empty on the last, and beyond 10,000 rows in any order
  /// but the default.
  std::string next;
  bool sees_patients = true;  ///< False if your roles show no patient.
  bool restricted = false;    ///< A stated reason could show more.
  bool complete = true;       ///< False while the centre builds its index.
  std::size_t indexed_percent = 0;
  std::optional<std::size_t> total;  ///< With `count`, the number of exams that match.
  Extras extras;
};

}  // namespace vigie::replies
