#include "actors/core/views/exam_list.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "actors/core/room/idle.hpp"
#include "actors/core/room/listing.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/visibility.hpp"
#include "actors/core/views/exam_actions.hpp"
#include "actors/core/views/exam_view.hpp"
#include "actors/core/views/waits_view.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::views {
namespace {

/// A reviewer has changed their text.
bool has_edited_draft(const Exam& e, PersonId author) {
  return std::ranges::any_of(e.countersignatures, [&](const Countersignature& one) {
    const auto report = std::ranges::find(e.reports, one.report, &Report::id);
    return one.draft.author == author && report != e.reports.end() &&
           (report->text != one.draft.text || report->critical != one.draft.critical);
  });
}

/// A late text of theirs waits, something came after their report, or a second opinion was given.
bool has_news_for(const View& v, const Exam& e, PersonId author) {
  const bool waits = std::any_of(e.reports.begin(), e.reports.end(), [&](const Report& r) {
    return r.author == author && r.kind == ReportKind::late && !r.settled;
  });
  const bool is_author =
      std::ranges::contains(e.reports, author, &Report::author) || room::is_author(e, author);
  const bool is_marker = std::ranges::contains(e.critical_marks, author, &CriticalMark::author);
  const bool has_left_it = is_author && (e.submission.since || e.reader != author);
  if ((is_marker || has_left_it) && has(e.flags, ExamFlag::critical)) return true;
  if (is_author && e.answer_for == Role::reader && room::has_task(e, TaskKind::unread_answer))
    return true;
  if (has_edited_draft(e, author)) return true;
  const bool has_region = std::ranges::any_of(
      e.regions, [&](const RegionText& one) { return one.text.author == author; });
  const bool must_check =
      room::has_task(e, TaskKind::ack_change) || room::has_task(e, TaskKind::unconfirmed_side);
  if ((is_author || has_region) && must_check) return true;
  if (is_author && room::has_task(e, TaskKind::images_after_report)) return true;
  if (is_author && room::has_task(e, TaskKind::ai_result)) return true;
  if (is_author && room::has_task(e, TaskKind::unsent_revision)) return true;
  if (is_author && room::has_task(e, TaskKind::phone_preliminary)) return true;
  if ((is_author || e.last_reader == author) && has(e.flags, ExamFlag::read_twice)) return true;
  if ((is_author || e.reader == author) && has_unread_message(e, Role::reader)) return true;
  const bool awaits_acknowledgement =
      is_author && is_final(e.state) && has(e.flags, ExamFlag::unacked_change | ExamFlag::critical);
  return waits || awaits_acknowledgement ||
         (e.reader == author && std::any_of(e.children.begin(), e.children.end(), [&](ExamId id) {
            const Exam* child = v.state.exams().find(id);
            return child && child->purpose == Purpose::second_opinion && is_final(child->state);
          }));
}

/// The reader lost the exam without choosing to, and it is still open.
bool was_left_by(PersonId reader, const Exam& e) {
  if (!reader || e.last_reader != reader || !is_open(e)) return false;
  if (e.reader == reader) return false;                         // still held
  if (std::ranges::contains(e.excluded, reader)) return false;  // by the reader or the duty head
  if (e.state == ExamState::held || e.reserved_for == reader) return false;  // sent back
  return std::ranges::none_of(e.reports, [&](const Report& r) {
    return r.author == reader && r.kind != ReportKind::preliminary;
  });
}

bool is_reader_of(const Exam& e, PersonId person) {
  return e.reader == person || std::ranges::contains(e.reports, person, &Report::author);
}

bool has_message_for(const Viewer& viewer, const Exam& e) {
  for (int i = 1; i < role_count; ++i) {
    const Role role = static_cast<Role>(i), addressee = addressee_of(role);
    const bool reads = viewer.roles.contains(role) && addressee != Role::none &&
                       (role != Role::reader || is_reader_of(e, viewer.person));
    if (reads && has_unread_message(e, addressee)) return true;
  }
  return false;
}

using room::ExamBrief;
using Choice = std::function<bool(const ExamBrief& exam)>;

const Exam& whole(const View& v, const ExamBrief& brief) { return *v.state.exams().find(brief.id); }

/// By what is written of an exam: its state, its urgency, its hospital, its own number or its
/// order's, which has a digit.
Choice with_words(const View& v, const std::string& words) {
  ExamState state = ExamState::none;
  for (int s = 1; s < exam_state_count; ++s) {
    if (words == name_of(static_cast<ExamState>(s))) state = static_cast<ExamState>(s);
  }
  const Establishment* named = v.directory.establishment_named(words);
  const EstablishmentId hospital = named ? named->id : EstablishmentId{};
  const auto typed = parse_exam_number(v.directory, words);
  const ExamId exam =
      typed && exam_number(v.directory, *typed) == words ? v.state.resolve(*typed) : ExamId{};
  const bool has_digit = words.find_first_of("0123456789") != std::string::npos;
  if (state == ExamState::none && !hospital && !has_digit) return {};
  Urgency urgency = Urgency::p2;
  const bool is_urgency = urgency_of(words, urgency);
  return [=, &v, order = room::order_number_hash(words)](const ExamBrief& e) {
    return (state != ExamState::none && e.state == state) || (is_urgency && e.urgency == urgency) ||
           (e.order_hash == order && whole(v, e).request.key.number == words) ||
           (hospital && e.hospital == hospital) || (exam && e.id == exam);
  };
}

/// "tasks": exams with an open task, "open": what has no report yet, "late": and should have one,
/// "left", "mine": what the viewer wrote of and something came of since, "messages": what has one
/// unread for them. Null: `filter` names nothing that there is or could be.
Choice choice_of(const View& v, const std::string& filter, const Viewer& viewer) {
  const PersonId asker = viewer.person;
  if (filter.empty()) return [](const ExamBrief&) { return true; };
  if (filter == "left") {
    return [&v, asker](const ExamBrief& e) {
      return e.has_had_reader && e.is_open && was_left_by(asker, whole(v, e));
    };
  }
  if (filter == "mine") {
    return [&v, asker](const ExamBrief& e) {
      return asker && e.has_had_reader && has_news_for(v, whole(v, e), asker);
    };
  }
  if (filter == "messages") {
    return [&v, &viewer](const ExamBrief& e) {
      return e.has_message && has_message_for(viewer, whole(v, e)) &&
             room::disclosure_of(viewer, whole(v, e), v.state) == Disclosure::clinical;
    };
  }
  if (filter == "open") return [](const ExamBrief& e) { return e.awaits_report; };
  if (filter == "late") return room::late_filter(v.state, v.directory, v.now);
  if (filter == "idle")
    return
        [&v](const ExamBrief& e) { return static_cast<bool>(room::idle_since(v.state, e, v.now)); };
  if (filter == "due") return due_filter(v, viewer);
  if (filter == "tasks") return [](const ExamBrief& e) { return e.has_task || e.is_cancel_asked; };
  return with_words(v, filter);
}

/// False if the list has none.
bool drop_idle_row(const View& v, ExamList& list) {
  const auto row = std::find_if(list.rows.rbegin(), list.rows.rend(), [&](const ListedExam& one) {
    return static_cast<bool>(room::idle_since(v.state, v.directory, one.exam, v.now));
  });
  if (row == list.rows.rend()) return false;
  list.rows.erase(std::next(row).base());
  return true;
}

/// By urgency, then by state; states without an exam are left out.
void add_counts(const ExamCounts& counts, replies::ExamList& reply) {
  for (std::size_t urgency = 0; urgency < urgency_count; ++urgency) {
    auto& by_state = reply.counts[static_cast<Urgency>(urgency)];
    for (std::size_t state = 0; state < counts.size(); ++state) {
      const std::uint32_t count = counts[state][urgency];
      if (count > 0) by_state[static_cast<ExamState>(state)] = count;
    }
  }
}

}  // namespace

Result<ExamList> select_exams(const View& v, const std::string& filter, const Viewer& viewer) {
  const Choice is_wanted = choice_of(v, filter, viewer);
  if (!is_wanted) return Error{Errc::bad_value, {}};
  const EstablishmentId hospital = viewer.only_hospital();
  const room::Listing listing = room::list_exams(v.state, [&](const ExamBrief& exam) {
    return (!hospital || exam.hospital == hospital) && is_wanted(exam);
  });
  ExamList list{{}, listing.matching, listing.counts};
  list.rows.reserve(listing.exams.size());
  const auto add_row = [&](const Exam& exam) {
    const Disclosure disclosure = room::disclosure_of(viewer, exam, v.state);
    list.rows.push_back({exam, disclosure, checked_actions(v, exam, viewer, disclosure)});
  };
  for (const ExamId id : listing.exams) add_row(*v.state.exams().find(id));
  if (filter != "tasks" || hospital) return list;
  for (const Exam& exam : room::closed_exams_with_task(v.state)) {
    ++list.matching;
    ++list.counts[static_cast<std::size_t>(exam.state)][static_cast<std::size_t>(exam.urgency)];
    if (list.rows.size() < limits::hand_over_count || drop_idle_row(v, list)) add_row(exam);
  }
  return list;
}

Json exam_list_json(const View& v, const ExamList& list, const Viewer& viewer) {
  replies::ExamList reply;
  reply.as_of = v.as_of();
  reply.complete = list.rows.size() == list.matching;
  reply.matching = list.matching;
  if (viewer.only_hospital()) reply.only_hospital = v.establishment(viewer.only_hospital());
  add_counts(list.counts, reply);
  reply.exams.reserve(list.rows.size());
  for (const ListedExam& row : list.rows) {
    reply.exams.push_back(exam_row(v, row.exam, viewer, row.disclosure));
    reply.exams.back().checked = row.checked;
  }
  return to_json(reply);
}

}  // namespace vigie::views
