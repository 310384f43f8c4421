// DICOM studies as a PACS gateway reports them, from level 9 on. The room holds references and
// counts, never pixels.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/time.hpp"

namespace vigie {

/// See exam.hpp.
enum class Modality : std::uint8_t;

/// Numbers are stable.
enum class StudyState : std::uint8_t {
  none,
  growing,  ///< its images are still arriving
  quiet,    ///< unchanged for the gateway's quiet time, with images or with only documents
  gone,     ///< the PACS no longer has it
  prior     ///< only in NoteStudy: an earlier study of an exam's patient
};
std::string_view name_of(StudyState state);

struct Study {
  std::string uid;  ///< StudyInstanceUID
  std::string accession;
  std::string sealed;  ///< its patient, in the format of Request::sealed
  std::string second;  ///< likewise, if the PACS has this UID under a second patient
  PatientKey patient;
  StudyState state = StudyState::none;
  std::uint32_t images = 0;
  Modality modality{};
  std::string date;  ///< YYYYMMDD or YYYYMMDDHHMMSS, by the scanner's clock
  std::string description;
  FedTime images_at;   ///< when `images` last rose
  LogIndex changed;    ///< the entry that last changed it
  PersonId linked_by;  ///< 0: its numbers and its patient matched
  bool operator==(const Study&) const = default;
};

/// From level 11 on, a gateway appends this line to a study's payload if no series names a
/// hospital. Numbers repeat between hospitals, so only a regulator links such a study.
inline constexpr std::string_view unknown_hospital_line = "hospital=unknown\n";

/// An earlier study of the same patient at the same hospital.
struct Prior {
  std::string uid;
  std::string patient_number;  ///< it is dropped when the order loses this number
  Modality modality{};
  std::string date, description;  ///< as in Study
  std::string doubt = {};         ///< its payload, while it is only possibly this patient's
  bool operator==(const Prior&) const = default;
};

/// What an exam knows from the PACS.
struct Imaging {
  std::vector<Study> studies;         ///< linked to it; at most limits::studies_count
  std::vector<std::string> rejected;  ///< UIDs that a regulator has ruled out for it
  std::vector<Prior> priors;          ///< the newest first; at most limits::priors_count
  FedTime reported_at;                ///< when HL7 said "done", if it had to wait for the PACS
  bool is_complete = false;           ///< quiet studies completed its images, not a person
  bool operator==(const Imaging&) const = default;
};

/// What the RIS has reported of the scan, from level 12 on (T67).
struct ScanProgress {
  bool is_running = false;  ///< between "started" and "done"
  bool has_paused = false;  ///< its studies became quiet meanwhile, without completing the exam
  bool operator==(const ScanProgress&) const = default;
};

}  // namespace vigie
