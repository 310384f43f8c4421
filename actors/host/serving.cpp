#include "actors/host/serving.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "actors/core/room/reader_sessions.hpp"
#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/visibility.hpp"
#include "actors/core/views/waits.hpp"
#include "actors/host/clients/auditing.hpp"
#include "actors/host/clients/signed_texts.hpp"
#include "messages/types/base/holds.hpp"
#include "messages/types/protocol/batch.hpp"
#include "ops/telemetry/exception_boundary.hpp"

namespace vigie::actors {
namespace {

/// The order that a command is about; null: unknown.
const Request* ordered_in(const room::State& state, const Command& command) {
  if (const auto* submit = std::get_if<Submit>(&command))
    return submit->requests.empty() ? nullptr : &submit->requests.front();
  if (const auto* amend = std::get_if<Amend>(&command)) return &amend->request;
  const auto* answer = std::get_if<ProvideInfo>(&command);
  const Exam* exam = room::find_exam(state, answer ? answer->exam : ExamRef{exam_of(command), {}});
  return exam ? &exam->request : nullptr;
}

/// Of a reader whose client names none. 0: the session stays at its centre and post.
SiteId centre_for(const room::State& state, PersonId person, const std::string& post, UtcTime now) {
  const room::Session* known = state.session_of(person, Role::reader);
  const bool goes_on = known && (known->live || room::keeps_mode(*known, state.scalars().at));
  const Site* last = known ? state.directory().site(known->site) : nullptr;
  const bool has_post = last && std::ranges::contains(last->enrolled, known->post, &Post::name);
  const bool stays = post.empty() ? goes_on || has_post : goes_on && known->post == post;
  return stays ? SiteId{} : centre_of_reader(state.directory(), person, post, now);
}

/// What the room does not check. This must not depend on the room's state: an earlier attempt of
/// the request may still commit.
Result<void> check_arguments(const Command& command) {
  const std::string* reference = auditors_reason(command);
  if (reference && !reference->empty() && !room::states_reference(*reference)) {
    return error_of(Errc::bad_value, Why::reason_unclear);
  }
  const auto* deferral = std::get_if<DeferWait>(&command);
  if (deferral && !views::is_wait_name(deferral->wait))
    return error_of(Errc::not_found, Why::no_such_wait, {deferral->wait});
  return {};
}

}  // namespace

Serving::Serving(Shell& shell, const NodeView& node, Proposals& proposals, Leases& leases,
                 const Leadership& leadership, ClientPresence& presence,
                 Subscriptions& subscriptions, Reads& reads, Reopening& reopening, Uploads& uploads,
                 QueryRunner& queries, ClientFaults& faults)
    : Part(shell),
      node_(node),
      proposals_(proposals),
      leases_(leases),
      leadership_(leadership),
      presence_(presence),
      subscriptions_(subscriptions),
      reads_(reads),
      reopening_(reopening),
      uploads_(uploads),
      queries_(queries),
      faults_(faults) {}

void Serving::on_client(Now now, ClientInput& in) {
  // Version and federation come first: after a bad Hello only another Hello is looked at.
  if (!presence_.is_greeted(in.connection) && !holds_any<Hello>(in.message)) {
    return outbox_.to_client(in.connection,
                             Complaint{Errc::wrong_version, "send a valid Hello first"});
  }
  if (settings_.is_quarantined() && refuse_quarantined(in)) return;
  if (node_.halting.is_halted() && node_.halting.refuses(in.connection, in.message)) return;
  std::visit([&](auto& message) { handle(now, in, message); }, in.message);
}

void Serving::on_client_gone(Connection connection) {
  presence_.lose(connection);
  reads_.lose(connection);
  queries_.lose(connection);
  subscriptions_.lose(connection);
  proposals_.lose(connection);
}

void Serving::on_local(Now now, Command command, std::function<void(const Answer&)> done) {
  if (const Errc code = refused_now(now, command); code != Errc::ok) {
    Answer refused;
    refused.code = code;
    return done(refused);
  }
  Proposal proposal;
  proposal.key = shell_.own_key;
  proposal.command = std::move(command);
  compare_with_twins(proposal.command);
  Pending pending;
  pending.done = std::move(done);
  if (reopening_.brings_record(proposal, pending)) return;
  proposals_.propose(now, std::move(proposal), std::move(pending));
}

void Serving::on_barrier(Now now, Reads::Passed passed) {
  if (const Errc code = refused_now(now, Tick{}); code != Errc::ok) return passed(code);
  reads_.await_commit(now, std::move(passed));
}

void Serving::resume(Now now, Wish wish) {
  ClientInput in{wish.connection, wish.key, {}};
  std::visit([&](auto& what) { handle(now, in, what); }, wish.what);
}

void Serving::handle(Now, ClientInput& in, Hello& hello) {
  presence_.greet(in.connection, in.key, hello, node_.service.mode());
}

void Serving::handle(Now now, ClientInput& in, ClientRequest& request) {
  const auto good = shell_.good_key(in.key);
  const bool attach = holds_any<Attach>(request.command);
  const auto refuse_early = [&](const Error& error) {
    ClientAnswer refused{request.session, request.incarnation, refuse(error)};
    refused.answer.request = request.request;
    outbox_.to_client(in.connection, std::move(refused));
  };
  // A node that is catching up has an old directory, and another node may already have taken this
  // request. The client must send it again, and not report it as refused.
  const bool is_catching_up = !replica_.leader() || room_.applied() < replica_.commit_bound();
  const bool is_behind_client = is_catching_up && room_.applied() < request.seen;
  const auto refuse_by_state = [&](const Error& error) {
    refuse_early(is_behind_client ? Error{Errc::no_leader, {}} : error);
  };
  if (!good) return refuse_early(good.error());
  const Key* key = *good;
  Error refused;
  if (request.refused != Errc::ok) {
    refused = unreadable(request);
    refused.code = Errc::bad_value;
    if (request.refused == Errc::program_fault) refused = {request.refused, {}};
    if (!request.request) return refuse_early(refused);
  }
  if (!request.session || (!attach && !request.request)) {
    return refuse_early({Errc::bad_value, {}});
  }
  if (const Errc code = refused_now(now, request.command); code != Errc::ok) {
    return refuse_early({code, {}});
  }
  if (exceeds_share(*key, request)) {
    shell_.note_slowed(now, in.key);
    return refuse_early({Errc::busy, {}});
  }
  const auto* sits = std::get_if<Attach>(&request.command);
  if (sits && sits->site && !directory().site(sits->site)) {
    return refuse_by_state(error_of(Errc::bad_value, Why::centre_unknown));
  }
  // Nobody can be let in; what they signed is taken under the numbers of before.
  const bool awaits_level = replica_.leader() && room_.level() < level_min;
  const bool may_repair = awaits_level && may_precede_service(request.command);
  if (attach && node_.service.is_cut_off() && !may_repair) {
    return refuse_early({Errc::no_leader, {}});
  }
  if (auto* apply = std::get_if<ApplyDirectory>(&request.command)) {
    const room::Session* session = room_.state().sessions().find(request.session);
    const bool may = session && session->key == key->id && session->role == Role::administrator;
    const auto done =
        may ? leadership_.expand(apply->directory, room_.state().utc()) : Result<void>{};
    if (!done) return refuse_by_state(done.error());
  }
  if (is_report(request.command)) {
    // Without a leader the text is stored, and checked again when it is forwarded.
    const bool will_catch_up = is_behind_client && replica_.leader() && !node_.halting.is_halted();
    if (will_catch_up && lacks_order_of(room_.state(), request.command))
      return refuse_early({Errc::no_leader, {}});
    check_side(room_.state(), request.command);
  }
  queries_.listed().complete(request.command);
  if (const auto valid = check_arguments(request.command); !valid) {
    return refuse_by_state(valid.error());
  }
  Pending pending;
  Proposal proposal;
  proposal.key = key->id;
  proposal.session = request.session;
  proposal.incarnation = request.incarnation;
  proposal.request = request.request;
  proposal.content_hash = request.content_hash;
  proposal.command = std::move(request.command);
  if (const auto completed = complete_order(now, proposal); !completed) {
    return refuse_early(completed.error());
  }
  if (auto* a = std::get_if<Attach>(&proposal.command)) {
    proposal.session = a->session;
    proposal.incarnation = a->incarnation;
    proposal.request = {};
    if (a->role == Role::reader && !a->site) {
      a->site =
          centre_for(room_.state(), a->person ? a->person : key->person, a->post, shell_.utc(now));
    }
    pending.since = proposals_.forget_attaches(*a);
  }
  pending.connection = in.connection;
  pending.session = request.session;
  pending.incarnation = request.incarnation;
  pending.request = request.request;
  pending.is_report = is_report(proposal.command);
  pending.unreadable = std::move(refused);
  if (reopening_.brings_record(proposal, pending)) return;
  proposals_.propose(now, std::move(proposal), std::move(pending));
}

/// The link limits the rate of a key's commands. These two limits are for what a rate does not
/// bound: a concentrator's commands that wait for a commit, and sessions that a program leaks.
bool Serving::exceeds_share(const Key& key, const ClientRequest& request) const {
  constexpr std::size_t pending_max = 32'768;
  constexpr std::size_t sessions_per_key = 256;
  constexpr std::size_t sessions_shared = limits::sessions_count * 3 / 4;
  if (key.concentrator && proposals_.count() >= pending_max) return true;
  const auto& sessions = room_.state().sessions();
  const bool opens_session = holds_any<Attach>(request.command) && !sessions.find(request.session);
  if (!opens_session || sessions.size() < sessions_shared) return false;
  std::size_t live = 0, own = 0;
  for (const auto& [id, slot] : sessions.slots()) {
    if (slot.record.live) ++live;
    if (slot.record.live && slot.record.key == key.id) ++own;
  }
  return live >= sessions_shared && own >= sessions_per_key;
}

/// Only the entry node sets the members that are cleared here.
Result<void> Serving::complete_order(Now now, Proposal& proposal) {
  if (auto* submit = std::get_if<Submit>(&proposal.command)) {
    submit->assessments.clear();
    submit->as_sent.clear();
    submit->twins.clear();
  } else if (auto* amend = std::get_if<Amend>(&proposal.command)) {
    amend->assessment = {};
  } else if (auto* link = std::get_if<LinkOrder>(&proposal.command)) {
    link->sealed.clear();
    link->assessment = {};
  } else if (const auto* close = std::get_if<CloseTask>(&proposal.command)) {
    if (close->task != TaskKind::identity) return {};
  } else if (!holds_any<ProvideInfo, PostMessage>(proposal.command)) {
    return {};
  }
  if (!settings_.complete_order) return {};
  // An exception may leave the command empty.
  const Request* order = ordered_in(room_.state(), proposal.command);
  const EstablishmentId hospital = order ? order->establishment : EstablishmentId{};
  const std::string number = order ? order->key.number : "";
  const auto complete = [&] {
    settings_.complete_order(room_.state(), nullptr, shell_.utc(now), proposal);
  };
  if (!telemetry::completes("order_completion", complete)) {
    faults_.list_failed_order(now, hospital, number);
    return bad_value(failed_order_reason);
  }
  compare_with_twins(proposal.command);
  if (!proposal.follow_up.steps.empty()) proposal.node_key = shell_.own_key;
  return {};
}

/// After an exception the command goes on, and the room finds twins by numbers and traits alone.
/// The cause may be another exam, and a refused import would keep a centre from returning.
void Serving::compare_with_twins(Command& command) const {
  if (!settings_.compare_with_twins) return;
  (void)telemetry::completes(
      "twin_comparison", [&] { settings_.compare_with_twins(room_.state(), nullptr, command); });
}

void Serving::handle(Now now, ClientInput& in, Renew& r) {
  const auto key = shell_.good_key(in.key);
  const room::Session* session = room_.state().sessions().find(r.session);
  const bool own = key && (!session || session->key == (*key)->id);
  const bool is_old = session && r.incarnation < session->incarnation;
  if (!own || is_old) {  // its person sits elsewhere now
    const Errc code = key && is_old ? Errc::superseded : Errc::unauthorised;
    const RenewAck refused{r.session, r.incarnation, r.mark, 0_ms, code};
    return outbox_.to_client(in.connection, refused);
  }
  // The leader would renew the lease, and the client stay. Every SDK moves after a timeout.
  if (node_.service.problem() == ServiceProblem::disk_stalled) {
    return outbox_.to_client(in.connection,
                             RenewAck{r.session, r.incarnation, r.mark, 0_ms, Errc::timeout});
  }
  presence_.on_renewal(now, r, in.connection);
  leases_.renew(now, {r.session, r.incarnation, r.mark, settings_.self}, in.connection);
}

void Serving::handle(Now now, ClientInput& in, Subscribe& wish) {
  if (wish.from > room_.applied()) {
    return reads_.defer(now, {in.connection, in.key, wish}, wish.from);
  }
  // After a cut, a login can overtake its reader's stored report. A restarted client does not know
  // of that report, and would present the signed exam as unread.
  const room::Session* session = room_.state().sessions().find(wish.session);
  const bool is_first_state = wish.desk == Desk::reader && !wish.from && session;
  if (is_first_state && node_.store_and_forward.is_forwarding_signature_of(session->person)) {
    return outbox_.to_client(in.connection, Complaint{Errc::busy, "subscribe"});
  }
  subscriptions_.subscribe(now, in.connection, in.key, wish);
}

void Serving::handle(Now now, ClientInput& in, Query& query) {
  if (query.linearizable) return reads_.read_fresh(now, {in.connection, in.key, query});
  // A login or a fault is recorded however far behind this node is.
  const bool is_report = reports_to_node(query.kind);
  if (query.seen > room_.applied() && !is_report) {
    return reads_.defer(now, {in.connection, in.key, query}, query.seen);
  }
  queries_.answer(now, {in.connection, in.key, std::move(query)});
}

void Serving::handle(Now now, ClientInput& in, UploadPart& part) {
  const auto key = shell_.good_key(in.key);
  auto taken = uploads_.take(now.boot, directory(), key ? *key : nullptr, part);
  outbox_.to_client(in.connection, taken.ack);
  if (taken.request) handle(now, in, *taken.request);
}

/// New requests stop before the disk is full; votes, reports and everything else go on (D17). The
/// level rises only to what everyone can apply (D12). A report is taken where nothing is applied,
/// too: it is kept.
Errc Serving::refused_now(Now now, const Command& command) const {
  if (settings_.is_quarantined()) return Errc::quarantined;
  if (node_.halting.is_halted() && !is_report(command)) return Errc::apply_halted;
  if (has_submit(command) && !ports_.intake_open()) {
    return Errc::disk_full;
  }
  const auto* level = std::get_if<SetLevel>(&command);
  return level && level->level > node_.peers.common_level(now) ? Errc::level_too_low : Errc::ok;
}

/// A quarantined node tells its state, and does nothing else. @return true: it is refused
bool Serving::refuse_quarantined(const ClientInput& in) {
  if (holds_any<Hello>(in.message)) return false;
  if (const auto* query = std::get_if<Query>(&in.message)) {
    if (query->kind == QueryKind::status && !query->linearizable) return false;
    outbox_.to_client(in.connection,
                      QueryReply{query->query, Errc::quarantined, room_.applied(), true, {}});
  } else if (const auto* request = std::get_if<ClientRequest>(&in.message)) {
    ClientAnswer refused{request->session, request->incarnation, {}};
    refused.answer.code = Errc::quarantined;
    refused.answer.request = request->request;
    refused.answer.text = settings_.quarantine;
    outbox_.to_client(in.connection, std::move(refused));
  } else if (const auto* renew = std::get_if<Renew>(&in.message)) {
    outbox_.to_client(in.connection, RenewAck{renew->session, renew->incarnation, renew->mark, 0_ms,
                                              Errc::quarantined});
  } else {
    outbox_.to_client(in.connection, Complaint{Errc::quarantined, settings_.quarantine});
  }
  return true;
}

void Serving::answered(Pending& pending, const Answer& answer) {
  ClientAnswer out{pending.session, pending.incarnation, answer};
  out.answer.request = pending.request;
  if (pending.unreadable.code != Errc::ok && answer.code == Errc::unknown_command) {
    out.answer.code = pending.unreadable.code;
    out.answer.text = pending.unreadable.what;
    out.answer.reason = pending.unreadable.reason;
  }
  if (answer.session && answer.code == Errc::ok) {
    subscriptions_.end_of(answer.session, pending.connection);
    presence_.attached(answer.session, answer.incarnation, pending.connection, pending.is_gone);
  }
  outbox_.to_client(pending.connection, std::move(out));
}

}  // namespace vigie::actors
