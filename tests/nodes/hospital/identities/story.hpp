// A story is a handful of messages about one fictitious patient, and about a second one who is
// easily taken for the first. It knows who each message is about, and uses none of Vigie's code.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace vigie::identities {

/// What one message says of its patient. Any text may be empty.
struct Mention {
  std::string number, ins, family, given, born, sex, stay;
  bool is_elsewhere = false;  ///< at the second hospital
  std::string account = {};   ///< PID-18; `stay` is PV1-19
};

enum class Route : std::uint8_t {
  // These create the exams that are checked.
  hl7_order,
  client_order,
  call,
  // These say who the patient is.
  admission,
  correction,
  merge,
  // These bring a fact.
  allergy_by_adt,
  allergy_by_order,
  allergy_by_client,
  allergy_by_call,
  high_creatinine,
  normal_creatinine,
  positive_result,
  negative_result,
  study,
  prior
};
constexpr bool is_order(Route route) { return route <= Route::call; }
constexpr bool is_fact(Route route) { return route >= Route::allergy_by_adt; }
constexpr bool is_imaging(Route route) { return route >= Route::positive_result; }
constexpr bool is_reassuring(Route route) {
  return route == Route::normal_creatinine || route == Route::negative_result;
}

/// The number by which a study or an AI result names its exam.
enum class Reference : std::uint8_t { none, accession, uid, placer, filler };

/// The orders of a story's two patients.
inline constexpr int own_order = 1, other_order = 2;

struct Message {
  Route route = Route::hl7_order;
  Mention patient;
  int order = 0;  ///< that it creates or refers to; all the exam's numbers derive from this
  Reference reference = Reference::none;
  int minute = 0;               ///< when it was written; less than 60
  std::string merged = {};      ///< the number that a merge retires
  bool has_event = false;       ///< EVN, in an ADT message
  bool has_bare_visit = false;  ///< a PV1 even without a stay
};

enum class Progress : std::uint8_t { requested, protocolled, reported };

struct Story {
  std::string title;
  std::vector<Message> messages;  ///< exactly one is a fact, and it is about the first patient
  Progress progress = Progress::requested;  ///< how far that patient's exam gets on arrival

  const Message& fact() const;
  /// nullptr: the story has no such order.
  const Message* order(int number) const;
};

/// Consecutive seeds go through every pair of a patient's history and a fact's route.
Story generate_story(std::uint64_t seed);
/// One of a town with few names, and so with many twins and namesakes. `index` gives the numbers.
Mention generate_patient(std::uint64_t seed, int index);
/// As a scanner has it: in capitals without accents, and with neither INS nor stay.
Mention as_in_dicom(Mention patient);
std::string describe(const Message& message);

}  // namespace vigie::identities
