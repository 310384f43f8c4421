#include "actors/core/views/roster_view.hpp"

#include <algorithm>

#include "actors/core/room/reader_sessions.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::views {
namespace {

bool is_there(const View& v, PersonId reader) {
  const room::Session* session = v.state.session_of(reader, Role::reader);
  return session && session->live;
}

replies::Attendance attendance(const View& v, const Shift& shift) {
  if (shift.from > v.state.utc()) return replies::Attendance::to_come;
  return is_there(v, shift.person) ? replies::Attendance::present : replies::Attendance::absent;
}

replies::ShiftRow shift_row(const View& v, const Shift& shift) {
  return {.reader = v.person(shift.person),
          .reader_id = shift.person,
          .site = v.site(shift.site),
          .site_id = shift.site,
          .from = shift.from,
          .until = shift.until,
          .from_ms = shift.from.value,
          .until_ms = shift.until.value,
          .state = attendance(v, shift)};
}

/// Does it hold anywhere now, by date and by hour?
bool holds(const Directory& d, const Agreement& a, UtcTime now) {
  if (!a.is_in_force(now)) return false;
  if (a.bands == Set<Band>{}) return true;
  return std::any_of(d.establishments.begin(), d.establishments.end(), [&](const auto& e) {
    const Band band = d.band(e.id, now);
    const Place place = d.place(e.id);
    const auto named = [&](Modality m) { return a.covers(place, m); };
    return band != Band::none && a.bands.contains(band) &&
           (named(Modality::ct) || named(Modality::mr) || named(Modality::cr) ||
            named(Modality::dx));
  });
}

/// How many of the group's readers are on the roster now, by their centre or their hospital.
std::size_t on_roster_of(const View& v, const ProviderGroup& group) {
  const UtcTime now = v.state.utc();
  const auto is_on = [&](const Shift& shift) {
    const Person* person = v.directory.person(shift.person);
    routing::ReaderView reader;
    reader.site = shift.site;
    if (person) reader.institution = person->institution;
    return shift.from <= now && now < shift.until &&
           routing::in_group(v.directory, group.id, reader);
  };
  const auto& roster = v.directory.roster;
  return static_cast<std::size_t>(std::count_if(roster.begin(), roster.end(), is_on));
}

/// Agreements in force whose readers are fewer than they ask for (domain O2).
std::vector<replies::UnderstaffedAgreement> understaffed(const View& v) {
  std::vector<replies::UnderstaffedAgreement> rows;
  for (const Agreement& a : v.directory.agreements) {
    const ProviderGroup* group = v.directory.group(a.group);
    if (a.readers_min == 0 || !group || !holds(v.directory, a, v.state.utc())) continue;
    const std::size_t there = on_roster_of(v, *group);
    if (there >= a.readers_min) continue;
    rows.push_back({a.name, a.readers_min, there});
  }
  return rows;
}

}  // namespace

replies::ShiftList roster(const View& v, Millis ahead) {
  const UtcTime now = v.state.utc();
  replies::ShiftList reply{v.as_of(), now, on_roster(v.directory.roster, {}, now).anybody,
                           understaffed(v)};
  for (const Shift& shift : v.directory.roster) {
    if (shift.until > now && shift.from < now + ahead) reply.shifts.push_back(shift_row(v, shift));
  }
  return reply;
}

replies::ReaderList readers(const View& v, PersonId person, EstablishmentId hospital) {
  static constexpr const char* modes[] = {"off", "free", "away", "rest"};
  replies::ReaderList reply{v.as_of()};
  for (const auto& [id, slot] : v.state.sessions().slots()) {
    const room::Session& s = slot.record;
    const bool is_meant = person ? s.person == person : s.role == Role::reader;
    if (!s.live || !is_meant) continue;
    const Exam* exam = s.exam ? v.state.exams().find(s.exam) : nullptr;
    const bool is_seen = exam && (!hospital || exam->request.establishment == hospital);
    const std::string_view state =
        exam ? name_of(exam->state) : modes[static_cast<std::size_t>(room::listed_mode(s)) & 3];
    reply.readers.push_back({.reader = v.person(s.person),
                             .role = s.role,
                             .site = v.site(s.site),
                             .door = v.site(s.door),
                             .state = std::string(state),
                             .exam = is_seen ? exam_number(v.directory, s.exam) : "",
                             .units = s.units,
                             .missed_offer = s.missed_offer});
  }
  return reply;
}

}  // namespace vigie::views
