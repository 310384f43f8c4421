// Code tables of the mapping: modality, anatomy, urgency. Values in, values out.
#pragma once

#include <string>
#include <string_view>

#include "messages/types/exam.hpp"

namespace vigie::hl7 {

/// A DICOM modality code, one of HL7 table 0074 (RUS OUS CUS VUS, NMR, NMS, RX), or the word that
/// hospitals write for it, with or without accents, in any case: "Scanner", "écho-doppler". In a
/// phrase the first known word counts. RAD says nothing: unknown. What the guard does not read is
/// `other`.
Modality modality_of_code(std::string_view code);

/// `text` names `modality` and says nothing more, as "Angioscanner" or "IRM injectée" do.
bool is_modality_name(std::string_view text, Modality modality);

/// Snomed CT concept of a body structure.
Region region_of_code(std::string_view concept_id);
/// Snomed CT laterality; Side::none when it is none.
Side side_of_code(std::string_view concept_id);

/// What a hospital's priority means (HL7 tables 0485 and 0027, and the same in words).
struct AskedUrgency {
  Urgency urgency = Urgency::p3;
  bool rings_as_p0 = false;
  bool mapped = false;  ///< the code is not of table 0485
};
/// What nobody knows is urgent.
/// @param patient_class PV1-2: E and I lift the routine ones to P2.
/// Never p0: that is for a pathway rule, the regulator or the duty head.
AskedUrgency urgency_of_code(std::string_view code, std::string_view patient_class);
/// True when `code` asks for more haste than `other`; an unknown word is more than a
/// routine and less than any urgent word, an unknown number less than all.
bool is_more_urgent(std::string_view code, std::string_view other);
/// It has a word whose haste is known.
bool is_known_priority(std::string_view code);
/// All of it is one word for a priority, without a reason or a deadline: nobody needs to read it.
bool is_urgency_word(std::string_view code);

/// Capitals without accents, all other signs as one space: "Écho-doppler " is "ECHO DOPPLER".
std::string capitals(std::string_view text);
/// A name as French papers write families: no small letter, and more than an initial.
bool is_in_capitals(std::string_view word);
/// Without case, ASCII.
bool same_text(std::string_view a, std::string_view b);

}  // namespace vigie::hl7
