// Edits to a request's patient payload (Request::sealed) before it is proposed. A payload that
// cannot be parsed is returned unchanged.
#pragma once

#include <string>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/payload/message_time.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hospital {

/// `sealed` with a note that its reader sees before all others.
std::string noted(const std::string& sealed, const hl7::ContextItem& note);
/// Of what is asked for now nothing was said before that could be emptied.
std::string without_nulls(const std::string& sealed);
/// `newer` about the patient that the exam is known to be of: their record was corrected since.
std::string of_patient(const std::string& known, const std::string& newer);
/// Who sent it is forgotten: it was no order, and whose order comes is answered.
std::string without_sender(const std::string& sealed);
/// Only who the patient is, without their stay.
std::string identity_only(const std::string& sealed);
/// Only the context and documents that hold for any procedure of the order.
std::string context_only(const std::string& sealed);
/// `newer` with the allergies and other safety items of the order that it takes the place of.
std::string with_safety_of(const std::string& known, const std::string& newer);
/// Shown on an exam of both sides once its side `cancelled` is.
hl7::ContextItem remaining_side_item(Side cancelled);
/// A change that leaves of an exam of both sides the one that is not `cancelled`.
std::string one_side_left(const std::string& cancel, Side cancelled);
/// `sealed` with a note, once, on a message that was not applied. Its assessment is then a stop.
std::string set_aside(const std::string& sealed, Concern concern, const hl7::ContextItem& remark);
/// "AUBIN Léa, 19400101", or that nobody knows.
std::string patient_in(const std::string& sealed);

// Merges a later version of an order into the request that the waiting room holds. The room
// replaces an exam's whole payload, so every sender of a change must merge first.

/// In which respects `order` is older than its sender's messages that `known` already holds.
hl7::Lateness lateness_of(const hl7::Order& order, const Request& known,
                          const hl7::TimeReference& time);

/// `said` merged into `known`. Side, procedure, modality and region differ from `known` only where
/// the hospital has changed them.
Request revised(const Request& known, Request incoming, hl7::Lateness late);
/// The steps of revised() before and after the merge of the two payloads.
hl7::Sealed with_version(const Request& known);
Request with_merged(const Request& known, Request incoming, const hl7::Sealed& after,
                    hl7::Lateness late);

/// `known` as an amendment that changes nothing, for the caller to edit.
Request restated(const Exam& exam, Request known);

/// Sets Sealed::proposed.
std::string with_proposed(const std::string& sealed, const std::string& identity);

}  // namespace vigie::hospital
