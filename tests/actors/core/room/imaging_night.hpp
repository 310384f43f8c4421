// A night at a hospital whose images come from a PACS.
#pragma once

#include "tests/actors/core/room/privacy_night.hpp"

namespace vigie::room::test {

inline constexpr PersonId p_pacs{17};

inline std::string payload_of(const std::string& number, const std::string& born = "19510423",
                              const std::string& more = {}) {
  return "vigie-sealed 1\n" + more + "id.birth_name=DURAND\nid.birth_date=" + born +
         "\nid.ipp=" + number + '\n';
}
inline PatientKey patient_key_of(const std::string& number) { return hash_of(number); }

/// The Timone has `images_from_pacs`, and p_pacs is the gateway of all hospitals.
inline Directory with_pacs() {
  Directory d = with_privacy();
  add_with_key(d, person(p_pacs, "pacs", Role::gateway));
  for (Establishment& e : d.establishments) e.images_from_pacs = e.id == timone;
  d.engines = {{"triage", 10, {{"bleed", Urgency::p1}}}};
  return d;
}

class ImagingNight : public Night {
 public:
  explicit ImagingNight(Directory directory = with_pacs(), Level level = level_max)
      : Night(std::move(directory), level) {}

  Request order_of(const std::string& accession, const std::string& patient,
                   EstablishmentId hospital = timone) const {
    Request r = request(hospital, "O-" + accession);
    r.accessions = {accession};
    r.sealed = payload_of(patient);
    r.patient_key = patient_key_of(patient);
    return r;
  }
  ExamId ordered(const Request& r) {
    const Answer answer = submit(marseille, r, "M-" + r.key.number);
    EXPECT_EQ(answer.code, Errc::ok) << answer.text;
    return answer.exam;
  }
  /// It has its protocol, and waits for images.
  ExamId awaiting(const std::string& accession, const std::string& patient) {
    return accepted(ordered(order_of(accession, patient)));
  }

  /// As a gateway sees it that is up to date.
  NoteStudy study(const std::string& uid, const std::string& accession, const std::string& patient,
                  StudyState state = StudyState::quiet, std::uint32_t images = 24) const {
    NoteStudy c{timone, uid, accession, payload_of(patient)};
    c.patient = patient_key_of(patient);
    c.state = state;
    c.images = images;
    c.seen = room.applied();
    return c;
  }
  NoteFinding result(const std::string& accession, const std::string& patient,
                     Verdict verdict = Verdict::positive) const {
    return {timone, accession, {}, payload_of(patient), "triage", "1", "bleed", verdict, "X"};
  }
  Answer report(const NoteStudy& c) { return actor(p_pacs, Role::gateway, lyon).say(c); }
  Answer settle(ExamId exam, const std::string& uid, StudyAction action) {
    return regulator().say(SettleStudy{exam, timone, uid, action, "checked by phone"});
  }

  const Unmatched* record(const std::string& uid, EstablishmentId hospital = timone) const {
    return room.state().unmatched().find(study_key(hospital, uid));
  }
  /// "none" if the study has no record.
  std::string_view status(const std::string& uid) const {
    return record(uid) ? name_of(record(uid)->status) : "none";
  }
  std::size_t tasks_opened(TaskKind kind) const {
    return static_cast<std::size_t>(std::ranges::count_if(events, [&](const Event& e) {
      return e.kind == EventKind::task_opened && e.text == name_of(kind);
    }));
  }
};

}  // namespace vigie::room::test
