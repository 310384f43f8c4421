// The queries that actors/core/views answers from the room's state.
#include <algorithm>
#include <memory>
#include <utility>

#include "actors/core/room/reader_sessions.hpp"
#include "actors/core/views/accounts_view.hpp"
#include "actors/core/views/area_statistics.hpp"
#include "actors/core/views/exam_list.hpp"
#include "actors/core/views/health.hpp"
#include "actors/core/views/incidents.hpp"
#include "actors/core/views/queries.hpp"
#include "actors/core/views/roster_view.hpp"
#include "actors/core/views/stored_exams.hpp"
#include "actors/core/views/studies_view.hpp"
#include "actors/host/queries/directory_query.hpp"
#include "actors/host/queries/node_view.hpp"
#include "actors/host/queries/query_call.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/protocol/session_roles.hpp"
#include "messages/workflow/expiries.hpp"

namespace vigie::actors {
namespace {

/// A shorter list takes a few milliseconds at most, and should not wait behind a search.
constexpr std::size_t rows_on_room_thread_max = 100;

views::View with_node_facts(views::View view, const NodeView* node) {
  if (!node) return view;
  view.kept = node->store_and_forward.reports();
  view.own_links = own_links(*node, view.now);
  for (const Site& site : view.directory.sites) {
    const bool is_out =
        node->is_member(site.id) && node->service.problem(site.id) != ServiceProblem::none;
    if (is_out || site.membership == Membership::removed) view.silent.push_back(site.id);
  }
  return view;
}

void add_slowed_senders(const NodeView& node, Now now, replies::Incidents& incidents) {
  const Shell& shell = node.shell;
  const views::View view = node.room_view(now);
  const auto add = [&](SiteId site, const auto& keys, const auto& hospitals) {
    const std::string centre = shell.centre_name(site);
    for (const KeyId id : keys) {
      const Key* key = view.directory.key(id);
      if (key) incidents.slowed.push_back({centre, id, view.person(key->person)});
    }
    for (const EstablishmentId id : hospitals)
      incidents.slowed_hospitals.push_back({centre, view.establishment(id)});
  };
  add(shell.settings.self, shell.slowed.keys(), shell.slowed.hospitals());
  for (const auto& [site, peer] : node.peers.all()) {
    if (peer.status && now.boot - peer.status_at <= SlowedSenders::listed_for)
      add(site, peer.status->slowed_keys, peer.status->slowed_hospitals);
  }
}

/// The room lacks this node's latest findings.
void add_findings(const NodeView& node, const views::View& view, replies::Incidents& incidents) {
  incidents.findings = views::health_findings(view, node.shell.settings.self);
  for (const replies::HealthFinding& own : node.health.own_findings()) {
    const auto is_same = [&](const replies::HealthFinding& row) {
      return row.kind == own.kind && row.subject == own.subject && row.centre == own.centre;
    };
    if (std::ranges::none_of(incidents.findings, is_same)) incidents.findings.push_back(own);
  }
  std::erase_if(incidents.findings, presentation::is_valid_certificate);
}

/// Whether a list's filter is the number of an exam or of an order.
bool is_lookup(const QueryCall& call, const std::vector<AuditedExam>& shown) {
  const std::string& filter = call.query.argument;
  const auto named = typed_exam_number(call.view.directory, filter);
  return !filter.empty() && std::ranges::any_of(shown, [&](const AuditedExam& one) {
    return one.order == filter || (named && one.exam == *named);
  });
}

}  // namespace

replies::Incidents node_incidents(const NodeView& node, Now now) {
  const views::View view = with_node_facts(node.room_view(now), &node);
  replies::Incidents incidents = views::incidents(view);
  add_slowed_senders(node, now, incidents);
  add_findings(node, view, incidents);
  return incidents;
}

/// A long list is formatted on the query thread, because a duty screen asks for it every second and
/// the room's thread also dispatches the exams.
QueryOutcome answer_exams(const QueryCall& call) {
  auto selected = views::select_exams(call.view, call.query.argument, call.viewer);
  if (!selected) return call.refuse(selected.error());
  const auto list = std::make_shared<const views::ExamList>(std::move(*selected));
  std::vector<AuditedExam> shown;
  for (const views::ListedExam& row : list->rows) {
    if (row.shows_patient()) shown.push_back(audited(row.exam));
  }
  const Access access{.exams = shown, .is_worklist = !is_lookup(call, shown)};
  if (list->rows.size() <= rows_on_room_thread_max || !call.has_query_thread) {
    return call.reply(views::exam_list_json(call.view, *list, call.viewer), access);
  }
  call.record(access);
  return QueryWork{[list, viewer = call.viewer,
                    directory = call.directory_query->shared_copy(call.view.directory),
                    scalars = call.view.state.scalars(), at = call.view.now](QuerySources&) {
    room::State state;
    state.edit_scalars() = scalars;
    const auto json = views::exam_list_json({state, *directory, at}, *list, viewer);
    return QueryAnswer{Errc::ok, replies::json_text(json), scalars.index};
  }};
}

QueryOutcome answer_exam(const QueryCall& call) {
  views::Concerned concerned;
  const auto exam = views::one_exam(call.view, call.query, call.viewer, concerned);
  return call.reply(
      exam, {.exams = concerned.exams, .detail = concerned.is_withheld ? withheld_detail : ""});
}

QueryOutcome answer_reader(const QueryCall& call) {
  const room::Session* session = call.view.state.session_of(call.viewer.person, Role::reader);
  const ReaderState state = session ? room::reader_state(call.view.state, *session) : ReaderState{};
  std::vector<AuditedExam> shown;
  if (state.card) shown.push_back(audited(*state.card));
  QueryAnswer answer = call.reply(std::string("{}"), {.exams = shown});
  answer.reader = state;
  return answer;
}

QueryOutcome answer_readers(const QueryCall& call) {
  if (Role role{}; call.query.argument.starts_with(session_key_prefix) &&
                   role_of(call.query.argument.substr(session_key_prefix.size()), role)) {
    const room::Session* own = call.view.state.session_of(call.viewer.person, role);
    return call.reply(std::to_string(own && own->live ? own->key.value : 0));
  }
  const auto person = views::number_in(call.query.argument, 0);
  if (!person) return call.refuse({Errc::bad_value, {}});
  return call.reply(views::readers(call.view, PersonId{*person}, call.viewer.only_hospital()));
}

QueryOutcome answer_roster(const QueryCall& call) {
  const auto days = views::number_in(call.query.argument, 1);
  if (!days || *days > views::roster_days_max) return call.refuse({Errc::bad_value, {}});
  return call.reply(views::roster(call.view, 24_h * *days));
}

QueryOutcome answer_incidents(const QueryCall& call) {
  std::vector<AuditedExam> shown;
  const views::View view = with_node_facts(call.view, call.node);
  auto incidents = views::incidents(view, call.viewer, call.query.argument, shown);
  if (incidents && call.node && !call.viewer.only_hospital()) {
    add_slowed_senders(*call.node, call.now, *incidents);
    add_findings(*call.node, view, *incidents);
  }
  return call.reply(incidents, {.exams = shown, .is_worklist = true});
}

QueryOutcome answer_aggregates(const QueryCall& call) {
  return call.reply(views::figures(call.view, call.viewer, call.query.argument));
}

QueryOutcome answer_unforwarded(const QueryCall& call) {
  views::View view = call.view;
  if (call.node) view.kept = call.node->store_and_forward.reports();
  const std::string& argument = call.query.argument;
  constexpr std::string_view prefix = "reports:";
  if (!argument.starts_with(prefix)) return call.reply(views::kept(view, argument, call.viewer));
  std::vector<AuditedExam> shown;
  const auto stored = views::stored_exams(view, argument.substr(prefix.size()), call.query.reason,
                                          call.viewer, shown);
  return call.reply(stored, {.exams = shown, .is_worklist = argument == prefix});
}

QueryOutcome answer_accounts(const QueryCall& call) {
  return call.reply(views::accounts(call.view, call.query.argument));
}

QueryOutcome answer_studies(const QueryCall& call) {
  std::vector<AuditedExam> shown;
  const auto studies = views::studies(call.view, call.query.argument, call.viewer, shown);
  return call.reply(studies, {.exams = shown, .is_worklist = true});
}

}  // namespace vigie::actors
