// One-line French descriptions of exams and events, for requesters, technologists and regulators.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "messages/replies/exam.hpp"
#include "messages/types/protocol/event.hpp"

namespace vigie::cli {

/// An exam that is given to its hospital's day service ends in the same entry. To who hears of it
/// that is no cancellation: the examination is done all the same.
class DayService {
 public:
  /// To be asked of each event, in order: does an exam end because it was given?
  bool took(const Event& event);

 private:
  LogIndex given_;
};

/// Stands for the event of a question that was asked before the console subscribed.
Event question_event(ExamId exam);
/// A warning to append to a line if the exam's report misses a change of the order; else empty.
std::string change_note(const replies::ExamRow& exam);
/// Why it is so, for what is done with a reason: of the event itself, or as the exam has it now. As
/// the room writes it: a code is one.
std::string event_reason(const Event& event, const replies::ExamDetail& exam);
std::string hospital_text(const Event& event, const replies::ExamDetail& exam);
/// To who makes its images: "à réaliser : GAP-7K2Q p2 ENFANT CRANE-TDM v2, Scanner crâne".
std::string to_acquire_text(const replies::ExamDetail& exam);
/// To a regulator: "GAP-7K2Q p2 ENFANT TDM tête Scanner crâne, ch-gap, rappel 0492001122".
/// @param exam Its number. @param hospital Its name.
std::string request_text(const std::string& exam, const ExamCard& card,
                         const std::string& hospital);
/// How a request that waits for a regulator is told of after `event`: as one that is new, or what
/// became of it. Empty: whoever waits for requests need not hear of it.
std::string request_heading(const Event& event);
/// A request is none any more by it, whoever regulates it.
bool ends_regulation(const Event& event);
/// Why: "annulé : patient transféré".
/// @param is_given As DayService has it.
std::string ending_text(const Event& event, bool is_given);
/// To who makes its images, once its day service has it.
/// @param exam Empty: nothing is known of it.
std::string given_text(const std::string& number, const replies::ExamDetail& exam);
/// What people said of it, in order: its notes, and among them the hospital's answers, as notes of
/// the event that brought them.
std::vector<replies::NoteRow> notes_of(const replies::ExamDetail& exam);
/// Was this version of its report taken back by a later one?
/// @param report One of its `reports`.
bool is_withdrawn(const replies::ExamDetail& exam, const replies::ReportRow& report);
/// How the hospital names the order: "ordre A100", or that it began on the phone; empty: it has
/// none, as a reading once more.
std::string order_text(const replies::ExamRow& exam);
/// "GAP-7K2Q TDM Scanner crâne, ch-gap, à réguler": enough to tell it from another.
std::string exam_line(const replies::ExamDetail& exam);
/// Hospitals number their orders each for itself: the one of `hospitals` (their names) that is
/// neither cancelled nor refused; null: none is.
/// @param reply Of QueryKind::exams, about an order's number.
const replies::ExamRow* wanted_of(const replies::ExamList& reply,
                                  const std::set<std::string>& hospitals);

}  // namespace vigie::cli
