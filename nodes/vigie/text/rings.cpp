#include "nodes/vigie/text/rings.hpp"

#include <charconv>

#include "messages/support/timestamps.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/text/sayings.hpp"
#include "nodes/vigie/text/shifts.hpp"

namespace vigie::cli {
namespace {

/// "attendu à lyon depuis 2026-11-23 18:00", and the same for programs.
std::string missed(const Event& event, const Place& place,
                   const std::vector<replies::ShiftRow>& shifts, Json& row) {
  std::string text = " n'est pas venu : attendu à " + place.site(event.site);
  for (const auto& shift_row : shifts) {
    const Shift shift = shift_in(shift_row);
    const bool his = shift.person == event.by && shift.site == event.site;
    if (!his || shift_row.state != replies::Attendance::absent) continue;
    row["since"] = support::iso_utc(shift_row.from);
    text += " depuis " + clock_text(shift.from, zone_of(place, shift));
    break;
  }
  return text;
}

/// Whoever fetches a reader must know how much it hurries, and for whom.
std::string whose(const Event& event, const Place& place) {
  const std::string urgency = ' ' + std::string(name_of(event.urgency));
  const bool is_known = event.card && place.directory;
  const Establishment* from =
      is_known ? place.directory->establishment(event.card->establishment) : nullptr;
  return urgency + (from ? ", " + from->name : std::string()) +
         (event.card ? ", rappel " + event.card->callback_phone : std::string()) + ',';
}

/// The event says it by number.
std::string offered_to(const Event& event, const Place& place) {
  std::uint32_t number = 0;
  std::from_chars(event.text.data(), event.text.data() + event.text.size(), number);
  return number == 0 ? "personne" : place.person(PersonId{number});
}

}  // namespace

Ring ring_of(const Event& event, Alert alert, const Place& place, Role hearer,
             const std::vector<replies::ShiftRow>& shifts) {
  Ring ring;
  ring.row = {{"event", name_of(event.kind)},
              {"exam", event.exam ? place.exam(event.exam) : std::string()},
              {"urgency", name_of(event.urgency)},
              {"by", place.person(event.by)},
              {"site", place.site(event.site)},
              {"text", event.text},
              {"alert", name_of(alert)}};
  ring.text = bell_for(alert) + said(event, hearer) + ' ';
  if (event.kind == EventKind::shift_missed) {
    ring.text += place.person(event.by) + missed(event, place, shifts, ring.row);
    return ring;
  }
  const bool is_of_duty = event.kind == EventKind::duty_taken || event.kind == EventKind::duty_lost;
  if (event.kind == EventKind::duty_offered) {
    ring.text += offered_to(event, place);
    return ring;
  }
  if (is_of_duty) {
    ring.text += place.person(event.by);
    if (!event.text.empty()) ring.text += " (" + noted(event) + ')';
    return ring;
  }
  if (event.exam) {
    ring.text += place.exam(event.exam);
    if (event.kind == EventKind::exam_without_reader) ring.text += whose(event, place);
  } else if (event.site) {
    ring.text += place.site(event.site) +
                 (event.kind == EventKind::shift_set ? ' ' + place.person(event.by) : "");
  } else {
    ring.text += place.person(event.by);
  }
  const std::string note = noted(event);
  if (!note.empty()) ring.text += ' ' + note;
  if (event.kind == EventKind::exam_without_reader) {
    ring.text += " ; pourquoi " + place.exam(event.exam) + " : ce qui retient chacun";
  }
  const std::string next = typed_next(event, hearer, place.exam(event.exam));
  if (!next.empty()) ring.text += " ; " + next;
  return ring;
}

Ring pair_ring_of(const Event& event, Alert alert, const Place& place, Role hearer) {
  const std::string exam = place.exam(event.exam), next = typed_next(event, hearer, exam);
  const bool is_overdue = event.kind == EventKind::info_overdue && event.card;
  const std::string phone = is_overdue ? event.card->callback_phone : "";
  Ring ring;
  ring.row = {{"event", name_of(event.kind)}, {"exam", exam}, {"alert", name_of(alert)}};
  ring.text = bell_for(alert) + said(event, hearer) + ' ' + exam + ' ' + noted(event) +
              (phone.empty() ? "" : " ; téléphonez au " + phone) +
              (next.empty() ? "" : " ; " + next);
  return ring;
}

}  // namespace vigie::cli
