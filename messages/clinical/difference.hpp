// Compares two versions of an order. One table, in difference.cpp, says how much each kind of
// difference matters. Pure functions.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "messages/clinical/hazard.hpp"
#include "messages/clinical/procedure.hpp"
#include "messages/types/assessment.hpp"
#include "messages/types/directory.hpp"

namespace vigie::clinical {

/// What an order says that can matter. Administrative data is not here, so it never differs.
struct Facts {
  std::vector<Hazard> hazards;
  Procedure procedure;
  std::vector<std::string> questions;
  Side question_side = Side::none;
  std::vector<std::string> information;  ///< history, diagnoses, notes, instructions, observations
};

enum class Difference : std::uint8_t {
  // Found by compare().
  new_hazard,
  worse_hazard,
  unclear_hazard,
  lifted_hazard,
  other_side,
  omitted_side,
  other_modality,
  other_region,
  other_injection,
  omitted_injection,
  unknown_procedure,
  other_question,
  new_information,
  // Found by the caller, which knows the exam and the message.
  other_patient,
  corrected_identity,
  cancellation,
  raised_urgency,
  lowered_urgency,
  contrary_status,  ///< not done
  other_status,     ///< on hold, reported by the hospital, or the patient has left
  other_contact,
  set_aside,  ///< a message was not applied, and would have stopped someone
};
/// The table.
Assessment assess(Difference difference);

/// An index of hazards, to compare many others with.
class KnownHazards {
 public:
  KnownHazards() = default;
  explicit KnownHazards(const std::vector<Hazard>& hazards);
  void add(const Hazard& hazard);

  /// The most alarming of what is known of a kind, or of one subject of it.
  Grade grade(HazardKind kind, const std::string& subject = {}) const;
  int worst_renal_percent() const { return renal_percent_; }
  bool has_text_of(const Hazard& hazard) const;

 private:
  std::map<std::pair<HazardKind, std::string>, Grade> grades_;
  std::set<std::pair<HazardKind, std::string>> texts_;
  int renal_percent_ = 0;
};

/// What `hazard` adds to those that are `known`: a kind, an allergen or a device, a higher grade,
/// or a renal result that is worse by a quarter. Nothing if it only rewords them.
std::optional<Difference> added_by(const Hazard& hazard, const KnownHazards& known);

/// Without case, accents, spacing and punctuation, but with dates, "+", "?" and other alphabets.
std::string comparable_text(std::string_view text);

/// A system may join the texts of several fields. Part of a text is new: the rest may have denied
/// it.
class KnownTexts {
 public:
  void add(std::string_view text);
  bool is_new(std::string_view text) const;

 private:
  std::multimap<std::size_t, std::string, std::greater<>> by_size_;
};

/// Two codes of the CCAM, or two of LOINC.
bool has_other_national_code(const Procedure& known, const Procedure& stated);

struct Change {
  Difference difference;
  const Hazard* hazard = nullptr;  ///< points into the compared facts
};
/// Rewording is no change, nor is an attribute of the procedure that only one version knows, except
/// the side and what contradicts `protocol`.
/// @param protocol The exam's, if it has one.
std::vector<Change> compare(const Facts& before, const Facts& after,
                            const Protocol* protocol = nullptr);
/// Quiet if there is none.
Assessment assess(const std::vector<Change>& changes);

/// A CT or MR protocol is taken to inject unless the directory or its name says that it does not.
bool may_inject(const Protocol& protocol);
HazardTopic topic_of(HazardKind kind);
/// Whether a regulator must confirm this kind of hazard before giving the protocol.
bool bears_on(HazardKind kind, const Protocol& protocol);

}  // namespace vigie::clinical
