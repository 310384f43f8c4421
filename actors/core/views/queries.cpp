#include "actors/core/views/queries.hpp"

#include <algorithm>
#include <charconv>
#include <functional>
#include <utility>

#include "actors/core/room/late_reports.hpp"
#include "actors/core/room/listing.hpp"
#include "actors/core/room/visibility.hpp"
#include "actors/core/views/area_statistics.hpp"
#include "actors/core/views/exam_view.hpp"
#include "actors/core/views/incidents.hpp"
#include "actors/core/views/roster_view.hpp"
#include "actors/core/views/why_view.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/limits.hpp"

namespace vigie::views {
namespace {

using room::Visibility;

/// A text of his waits beside it, or somebody has given a second opinion of what he signed.
bool has_news_for(const View& v, const Exam& e, PersonId author) {
  const bool waits = std::any_of(e.reports.begin(), e.reports.end(), [&](const Report& r) {
    return r.author == author && r.kind == ReportKind::late && !r.settled;
  });
  const bool awaits_acknowledgement =
      is_final(e.state) && has(e.flags, ExamFlag::unacked_change | ExamFlag::critical) &&
      std::ranges::any_of(e.reports, [&](const Report& r) { return r.author == author; });
  return waits || awaits_acknowledgement ||
         (e.reader == author && std::any_of(e.children.begin(), e.children.end(), [&](ExamId id) {
            const Exam* child = v.state.exams().find(id);
            return child && child->purpose == Purpose::second_opinion && is_final(child->state);
          }));
}

/// He had it in hand, lost it without a word of his, and nobody has signed it.
bool was_left_by(PersonId reader, const Exam& e) {
  const auto& shunned = e.excluded;  // by himself, or by the duty head
  const bool has_written = std::any_of(e.reports.begin(), e.reports.end(), [&](const Report& r) {
    return r.author == reader && r.kind != ReportKind::preliminary;
  });
  return reader && e.last_reader == reader && e.reader != reader && is_open(e) && !has_written &&
         std::find(shunned.begin(), shunned.end(), reader) == shunned.end() &&
         e.state != ExamState::held && e.reserved_for != reader;  // nor sent back by himself
}

using Choice = std::function<bool(const Exam& exam)>;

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
  const ExamId exam = typed && exam_number(v.directory, *typed) == words ? *typed : ExamId{};
  const bool has_digit = words.find_first_of("0123456789") != std::string::npos;
  if (state == ExamState::none && !hospital && !has_digit) return {};
  return [=](const Exam& e) {
    return (state != ExamState::none && e.state == state) || words == name_of(e.urgency) ||
           words == e.request.key.number || (hospital && e.request.establishment == hospital) ||
           (exam && e.id == exam);
  };
}

/// "tasks": what somebody has to do, "open": what has no report yet, "late": and should have one,
/// "left", "mine": what `asker` wrote of and something came of since. Null: `filter` names nothing
/// that there is or could be.
Choice choice_of(const View& v, const std::string& filter, PersonId asker) {
  if (filter.empty()) return [](const Exam&) { return true; };
  if (filter == "left") return [asker](const Exam& e) { return was_left_by(asker, e); };
  if (filter == "mine") {
    return [&v, asker](const Exam& e) { return asker && has_news_for(v, e, asker); };
  }
  if (filter == "open") return room::awaits_report;
  if (filter == "late") {
    return [&v](const Exam& e) { return room::is_late(e, v.directory, v.now); };
  }
  if (filter == "tasks") {
    return [](const Exam& e) { return !e.tasks.empty() || has(e.flags, ExamFlag::cancel_asked); };
  }
  return with_words(v, filter);
}

/// By urgency, then by state; states without an exam are left out.
Json counts_json(const ExamCounts& counts) {
  Json by_urgency = Json::object();
  for (std::size_t urgency = 0; urgency < urgency_count; ++urgency) {
    Json by_state = Json::object();
    for (std::size_t state = 0; state < counts.size(); ++state) {
      const std::uint32_t count = counts[state][urgency];
      if (count > 0) by_state[std::string(name_of(static_cast<ExamState>(state)))] = count;
    }
    by_urgency[std::string(name_of(static_cast<Urgency>(urgency)))] = std::move(by_state);
  }
  return by_urgency;
}

/// @param closed Stand-ins for closed exams, listed after the others.
Json exams(const View& v, const Choice& is_wanted, EstablishmentId hospital, Visibility sight,
           const std::vector<Exam>& closed) {
  room::Listing listing = room::list_exams(
      v.state, [&](const Exam& exam) { return room::is_seen(exam, hospital) && is_wanted(exam); });
  Json rows = Json::array();
  const auto add_row = [&](const Exam& exam) {
    Json row = exam_row(v, exam);
    if (sight == Visibility::unclinical) {
      for (const char* clinical : {"region", "side", "procedure"}) row.erase(clinical);
    }
    rows.push_back(std::move(row));
  };
  for (const ExamId id : listing.exams) add_row(*v.state.exams().find(id));
  for (const Exam& exam : closed) {
    ++listing.matching;
    ++listing.counts[static_cast<std::size_t>(exam.state)][static_cast<std::size_t>(exam.urgency)];
    if (rows.size() < limits::hand_over_count) add_row(exam);
  }
  return {{"as_of", v.as_of().value},
          {"complete", rows.size() == listing.matching},
          {"matching", listing.matching},
          {"counts", counts_json(listing.counts)},
          {"exams", std::move(rows)}};
}

/// The exam that a person names: its number, or the hospital's order number.
const Exam* find_named(const View& v, const std::string& name, EstablishmentId hospital) {
  const auto seen = [&](const Exam* exam) {
    return exam && room::is_seen(*exam, hospital) ? exam : nullptr;
  };
  if (const auto id = parse_exam_number(v.directory, name)) {
    const Exam* exam = v.state.exams().find(*id);
    if (exam) return seen(exam);  // else an order may look like one
  }
  ExamId ordered;  // its hospital may have used the number again
  for (const auto& [id, slot] : v.state.exams().slots()) {
    const Exam& exam = slot.record;
    if (exam.request.key.number != name || !room::is_seen(exam, hospital)) continue;
    ordered = id;
    if (exam.state != ExamState::cancelled && exam.state != ExamState::refused) break;
  }
  if (ordered) return v.state.exams().find(ordered);
  const auto typed = typed_exam_number(v.directory, name);
  return typed ? seen(v.state.exams().find(*typed)) : nullptr;
}

Json one_exam(const View& v, const Exam& exam, QueryKind kind, Visibility sight) {
  const bool clinical = sight != Visibility::unclinical;
  if (kind == QueryKind::why) return why(v, exam, clinical);
  return clinical ? exam_detail(v, exam) : unclinical(exam_detail(v, exam));
}

bool has_preliminary(const Exam& e) {
  return std::any_of(e.reports.begin(), e.reports.end(),
                     [](const Report& r) { return r.kind == ReportKind::preliminary; });
}

/// What `author` has written and this node keeps, and whom to call meanwhile.
Json kept(const View& v, PersonId author) {
  Json rows = Json::array();
  for (const FileReport& report : v.kept) {
    if (report.author != author) continue;
    const Exam* exam = v.state.exams().find(exam_of(report));
    const bool is_preliminary = std::holds_alternative<Preliminary>(report.report);
    rows.push_back({{"exam", exam_number(v.directory, exam_of(report))},
                    {"report", std::to_string(report_of(report).value)},
                    {"kind", is_preliminary ? "preliminary" : "signed"},
                    {"revises", std::holds_alternative<ReviseReport>(report.report) && exam &&
                                    exam->signed_at != FedTime{}},
                    {"follows_preliminary", exam && has_preliminary(*exam)},
                    {"written_at", v.when(report.written)},
                    {"urgency", exam ? name_of(exam->urgency) : ""},
                    {"establishment", exam ? v.establishment(exam->request.establishment) : ""},
                    {"callback_phone", exam ? exam->request.callback_phone : ""}});
  }
  return {{"as_of", v.as_of().value}, {"kept", std::move(rows)}};
}

const Person* owner_of(const Directory& directory, const PublicKey& bytes) {
  const Key* key = directory.key_with(bytes);
  return key ? directory.person(key->person) : nullptr;
}

/// The area that is asked for, or the only one that the asker may see.
Result<AreaId> area_of(const Directory& directory, const PublicKey& key, const std::string& name) {
  if (room::sight_of(directory, key) == Visibility::figures) return owner_of(directory, key)->area;
  if (name.empty()) return AreaId{};
  for (const Area& area : directory.areas) {
    if (area.name == name || std::to_string(area.id.value) == name) return area.id;
  }
  return Error{Errc::not_found, {}};
}

}  // namespace

std::optional<std::uint32_t> number_in(const std::string& argument, std::uint32_t otherwise) {
  std::uint32_t number = otherwise;
  const char* end = argument.data() + argument.size();
  const auto read = std::from_chars(argument.data(), end, number);
  if (!argument.empty() && (read.ec != std::errc{} || read.ptr != end)) return std::nullopt;
  return number;
}

Result<Json> look(const View& v, const Query& query, const PublicKey& by) {
  const auto no = [](Errc code) { return Error{code, {}}; };
  const Visibility sight = room::sight_of(v.directory, by);
  if (sight == Visibility::nothing) return no(Errc::unknown_key);
  if (query.refused != Errc::ok) return no(query.refused);
  const EstablishmentId hospital = room::hospital_of(v.directory, by);
  const Key* key = v.directory.key_with(by);  // nobody is, before there is a directory
  if (key && !key->is_good(v.state.utc(v.now))) return no(Errc::unknown_key);
  const PersonId asker = key ? key->person : PersonId{};
  if (sight == Visibility::figures && query.kind != QueryKind::aggregates)
    return no(Errc::unauthorised);
  switch (query.kind) {
    case QueryKind::exams: {
      const Choice is_wanted = choice_of(v, query.argument, asker);
      if (!is_wanted) return no(Errc::bad_value);
      const bool lists_closed = query.argument == "tasks" && !hospital;
      return exams(v, is_wanted, hospital, sight,
                   lists_closed ? room::closed_exams_with_task(v.state) : std::vector<Exam>{});
    }
    case QueryKind::readers: {
      const auto person = number_in(query.argument, 0);
      if (!person) return no(Errc::bad_value);
      return readers(v, PersonId{*person}, hospital);
    }
    case QueryKind::exam:
    case QueryKind::why: {
      const Exam* exam = find_named(v, query.argument, hospital);
      if (exam) return one_exam(v, *exam, query.kind, sight);
      const auto id = typed_exam_number(v.directory, query.argument);
      const bool may_be_closed = id && !hospital && query.kind == QueryKind::exam;
      const auto closed = may_be_closed ? room::closed_exam_with_task(v.state, *id) : std::nullopt;
      if (!closed) return no(Errc::unknown_exam);
      return one_exam(v, *closed, query.kind, sight);
    }
    case QueryKind::roster: {
      const auto days = number_in(query.argument, 1);
      if (!days || *days > roster_days_max) return no(Errc::bad_value);
      return roster(v, 24_h * *days);
    }
    case QueryKind::incidents:
      if (hospital) return no(Errc::unauthorised);
      return incidents(v);
    case QueryKind::aggregates: {
      const auto area = area_of(v.directory, by, query.argument);
      if (!area) return area.error();
      return figures(v, *area);
    }
    case QueryKind::kept: {
      const auto person = number_in(query.argument, asker.value);
      const bool may = person && ((key && key->concentrator) || *person == asker.value);
      if (!may) return no(Errc::unauthorised);
      return kept(v, PersonId{*person});
    }
    case QueryKind::status:
    case QueryKind::directory:
      return Json();
    case QueryKind::none:
      break;
  }
  return no(Errc::unknown_command);
}

}  // namespace vigie::views
