#include "actors/core/views/why_view.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "actors/core/room/rules/local_room.hpp"
#include "actors/core/routing/readers.hpp"
#include "messages/support/text.hpp"
#include "messages/support/timestamps.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/protocol/assignment_events.hpp"

namespace vigie::views {
namespace {

/// Readers by the first filter that keeps each from an exam.
using KeptFrom = std::map<Filter, std::vector<std::string>>;

/// Of those at a desk, now.
KeptFrom kept_from(const View& v, const Exam& e) {
  KeptFrom found;
  for (const auto& [id, slot] : v.state.sessions().slots()) {
    const room::Session& s = slot.record;
    if (!s.live || s.role != Role::reader) continue;
    routing::ReaderView reader = v.state.view_of(s);
    const bool is_free = std::exchange(reader.free, true);  // first what will still be so then
    const Filter filter = routing::filter_for(v.directory, e, reader);
    const bool is_busy = filter == Filter::eligible && !is_free;
    found[is_busy ? Filter::not_free : filter].push_back(v.person(s.person));
  }
  return found;
}

/// In whose hand `exam` was at `index`; nobody: 0.
PersonId holder_at(const Exam& exam, LogIndex index) {
  PersonId holder;
  for (const TimelineItem& item : exam.timeline) {
    if (item.index >= index) break;
    const auto kind = static_cast<EventKind>(item.event);
    if (is_given(kind)) holder = item.by;
    if (is_taken_away(kind)) holder = {};
  }
  return holder;
}

/// Who read something else when it was decided: as far as those exams are in the room still.
std::vector<std::string> busy_then(const View& v, const Decision& d) {
  std::set<PersonId> busy;
  v.state.briefs().each([&](const room::ExamBrief& exam) {
    if (!exam.has_had_reader) return;
    const PersonId holder = holder_at(*v.state.exams().find(exam.id), d.index);
    if (holder && holder != d.reader) busy.insert(holder);
  });
  std::vector<std::string> names;
  for (const PersonId reader : busy) names.push_back(v.person(reader));
  return names;
}

/// As it was decided: those who are named in it, and those who were not free.
KeptFrom kept_from(const View& v, const Decision& d) {
  KeptFrom found;
  for (const Removal& removal : d.removals) {
    found[removal.filter].push_back(v.person(removal.reader));
  }
  constexpr auto not_free = static_cast<std::size_t>(Filter::not_free);
  const std::size_t count = not_free < d.removed.size() ? d.removed[not_free] : 0;
  if (count == 0) return found;
  std::vector<std::string>& names = found[Filter::not_free];
  if (names.size() >= count) return found;
  for (std::string& name : busy_then(v, d)) {
    const bool is_named = std::ranges::contains(names, name);
    if (!is_named && names.size() < count) names.push_back(std::move(name));
  }
  if (names.empty()) found.erase(Filter::not_free);
  return found;
}

replies::ReadersByFilter names_of(const KeptFrom& kept) {
  replies::ReadersByFilter readers;
  for (const auto& [filter, names] : kept) readers.emplace_back(name_of(filter), names);
  return readers;
}

std::string listed(const KeptFrom& kept) {
  std::string text;
  for (const auto& [filter, names] : kept) {
    text += (text.empty() ? "" : "; ") + std::string(name_of(filter)) + ": ";
    text += support::join(names, ", ");
  }
  return text;
}

replies::RoutingDecision decision_row(const View& v, const Decision& d) {
  replies::Pairs<std::string, std::uint32_t> removed;
  for (std::size_t f = 1; f < d.removed.size(); ++f) {
    if (d.removed[f] > 0) removed.emplace_back(name_of(static_cast<Filter>(f)), d.removed[f]);
  }
  std::vector<replies::RoutingCandidate> candidates;
  for (const Candidate& c : d.candidates) {
    candidates.push_back({.reader = v.person(c.reader),
                          .site = v.site(c.site),
                          .total = c.total(),
                          .idle = c.idle,
                          .skill = c.skill,
                          .territory = c.territory,
                          .continuity = c.continuity,
                          .fairness = c.fairness,
                          .fatigue = c.fatigue,
                          .balance = c.balance});
  }
  return {.index = d.index,
          .reader = v.person(d.reader),
          .directory_version = d.directory_version,
          .relax_step = d.relax_step,
          .trigger = d.by_reader ? "a reader became free" : "the exam became ready",
          .by_reader = d.by_reader,
          .waiting = d.waiting,
          .removed = std::move(removed),
          .readers = names_of(kept_from(v, d)),
          .candidates = std::move(candidates)};
}

/// Who was removed, by what; of a filter that removed more than are named, how many more.
std::string removed_text(const View& v, const Decision& d) {
  KeptFrom kept = kept_from(v, d);
  for (std::size_t f = 1; f < d.removed.size(); ++f) {
    if (d.removed[f] == 0) continue;
    std::vector<std::string>& names = kept[static_cast<Filter>(f)];
    const std::size_t more = d.removed[f] - names.size();
    if (more > 0) names.push_back(std::to_string(more) + (names.empty() ? "" : " more"));
  }
  return kept.empty() ? std::string() : "; removed: " + listed(kept);
}

/// One sentence that a tired person understands.
std::string because(const View& v, const Exam& e, const Decision& d) {
  std::string text = exam_number(v.directory, e.id) + " went to " + v.person(d.reader);
  if (!d.candidates.empty()) text += " (" + v.site(d.candidates.front().site) + ")";
  if (d.by_reader) {
    return text + ": the reader became free, and this was the first eligible exam of " +
           std::to_string(d.waiting) + " waiting" + removed_text(v, d);
  }
  text += ": best of " + std::to_string(d.candidates.size()) + " eligible";
  text += removed_text(v, d);
  if (!d.candidates.empty()) {
    const Candidate& c = d.candidates.front();
    std::string terms;
    const auto term = [&](const char* name, std::int32_t value) {
      if (value != 0)
        terms += std::string(terms.empty() ? "" : ", ") + name + " " + std::to_string(value);
    };
    term("idle", c.idle);
    term("skill", c.skill);
    term("territory", c.territory);
    term("continuity", c.continuity);
    term("fairness", c.fairness);
    term("fatigue", c.fatigue);
    term("balance", c.balance);
    if (!terms.empty()) text += "; score " + std::to_string(c.total()) + " (" + terms + ")";
  }
  return text;
}

/// The duty head's word, where it gave the exam to its reader: it was kept from all others.
const Note* direction_of(const Exam& e) {
  const Decision& last = e.decisions.back();
  const auto reserved = static_cast<std::size_t>(Filter::reserved);
  const bool was_kept = reserved < last.removed.size() && last.removed[reserved] > 0;
  if (!was_kept && last.candidates.size() != 1) return nullptr;
  const auto at = std::find_if(e.notes.rbegin(), e.notes.rend(), [](const Note& n) {
    return n.event == static_cast<std::uint8_t>(EventKind::exam_directed);
  });
  return at == e.notes.rend() ? nullptr : &*at;
}

bool is_unread(const Exam& e) {
  const bool ended = e.state == ExamState::refused || e.state == ExamState::cancelled;
  return e.decisions.empty() || ended || e.state < ExamState::ready || e.state == ExamState::held;
}

/// Of what it waits for before it can be read, or why it never will be.
/// @param said The reason, where the asker may know it.
std::string before_reading(const View& v, const Exam& e, const std::string& said) {
  const std::string reason = said.empty() ? said : ": " + said;
  switch (e.state) {
    case ExamState::requested:
      return "has been waiting for a regulator since " + support::iso_utc(v.utc(e.state_since));
    case ExamState::in_regulation:
      return "has been with a regulator since " + support::iso_utc(v.utc(e.state_since));
    case ExamState::needs_info:
      return "is waiting for the hospital's answer" + reason;
    case ExamState::protocolled:
      return "has its protocol and is waiting for the acquisition to start";
    case ExamState::acquiring:
      return "is waiting for its images";
    case ExamState::held:
      return has(e.flags, ExamFlag::moved) ? "is being moved to the shared room" : "is on hold";
    case ExamState::refused:
      return "was refused" + reason;
    case ExamState::cancelled:
      return "was cancelled" + reason;
    default:
      return "was not assigned";
  }
}

}  // namespace

replies::Explanation why(const View& v, const Exam& e, bool clinical) {
  replies::Explanation row;
  row.exam = exam_number(v.directory, e.id);
  row.state = room::shown_state(e);
  row.urgency = e.urgency;
  row.origin_site = v.site(e.origin_site);
  row.reading_site = v.site(e.reading_site);
  row.reader = v.person(e.reader);
  row.agreement = e.agreement;
  row.directory_version = v.directory.version;
  for (const Decision& d : e.decisions) row.decisions.push_back(decision_row(v, d));
  std::string text = exam_number(v.directory, e.id) + ' ';
  if (e.state == ExamState::ready) {
    const KeptFrom kept = kept_from(v, e);
    const bool is_claimed = room::is_claimed_locally(e);
    row.waits =
        replies::RoutingWait{.since = v.utc(e.ready_at),
                             .relax_step = e.relax_step,
                             .reserved_for = is_claimed ? "salle locale" : v.person(e.reserved_for),
                             .readers = names_of(kept)};
    text += "has been waiting since " + support::iso_utc(v.utc(e.ready_at)) + ", relax step " +
            std::to_string(e.relax_step);
    if (is_claimed) {
      text += ", claimed by a local room until " + support::iso_utc(v.utc(e.reserved_until));
    } else if (e.reserved_for) {
      text += ", reserved for " + v.person(e.reserved_for);
    }
    text += ". " + (kept.empty() ? "no reader has a session open" : listed(kept));
  } else if (is_unread(e)) {
    const std::string reason = clinical ? reason_of(e, v.directory) : std::string();
    row.since = v.utc(e.state_since);
    row.reason = reason;
    text += before_reading(v, e, reason);
  } else {
    text = because(v, e, e.decisions.back());
    if (const Note* directed = direction_of(e)) {
      const std::string reason = clinical ? directed->text : std::string();
      row.directed = replies::RoutingDirection{.by = v.person(directed->by), .reason = reason};
      text += "; directed by " + v.person(directed->by) + (clinical ? ": " + reason : "");
    }
  }
  if (has(e.flags, ExamFlag::goes_preliminary)) {
    text += ". Its report goes out as preliminary, because another centre may read it too";
  } else if (has(e.flags, ExamFlag::local) && !e.local.room) {
    text += ". It was in a centre's local room";
  }
  row.text = std::move(text);
  return row;
}

}  // namespace vigie::views
