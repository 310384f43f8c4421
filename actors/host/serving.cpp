// What clients ask for at this node's door: who may, what is refused here already, and who answers.
#include <algorithm>

#include "actors/host/host.hpp"
#include "actors/host/lookups.hpp"
#include "messages/types/batch.hpp"
#include "messages/types/holds.hpp"

namespace vigie::actors {

void Host::on_client(Now now, ClientInput in) {
  // Version and federation come first: after a bad Hello only another Hello is looked at.
  if (!presence_.is_greeted(in.connection) && !holds_any<Hello>(in.message)) {
    return shell_.outbox.tell(in.connection,
                              Complaint{Errc::wrong_version, "send a valid Hello first"});
  }
  if (is_quarantined() && refuse_quarantined(in)) return;
  if (is_halted() && halting_.refuses(in.connection, in.message)) return;
  std::visit([&](auto& message) { handle(now, in, message); }, in.message);
}

void Host::on_client_gone(Connection connection) {
  presence_.lose(connection);
  reads_.lose(connection);
  subscriptions_.lose(connection);
  proposals_.lose(connection);
}

void Host::handle(Now, ClientInput& in, Hello& hello) {
  presence_.greet(in.connection, in.key, hello, mode());
}

NodeMode Host::mode() const {
  if (is_quarantined() || is_refused()) return NodeMode::quarantined;
  return is_halted() ? NodeMode::halted : NodeMode::connected;
}

void Host::handle(Now now, ClientInput& in, ClientRequest& request) {
  const auto good = shell_.good_key(in.key);
  const bool attach = holds_any<Attach>(request.command);
  const auto refuse_early = [&](const Error& error) {
    ClientAnswer refused{request.session, request.incarnation, refuse(error)};
    refused.answer.request = request.request;
    shell_.outbox.tell(in.connection, std::move(refused));
  };
  if (!good) return refuse_early(good.error());
  const Key* key = *good;
  Error refused;
  if (request.refused != Errc::ok) {
    refused = unreadable(request);
    refused.code = Errc::bad_value;
    if (!request.request) return refuse_early(refused);
  }
  if (!request.session || (!attach && !request.request)) {
    return refuse_early({Errc::bad_value, {}});
  }
  if (const Errc code = refused_now(now, request.command); code != Errc::ok) {
    return refuse_early({code, {}});
  }
  const auto* sits = std::get_if<Attach>(&request.command);
  if (sits && sits->site && !directory().site(sits->site)) {
    return refuse_early(error_of(Errc::bad_value, Why::centre_unknown));
  }
  // Nobody can be let in; what they signed is taken under the numbers of before.
  if (attach && service_.is_cut_off()) {
    return refuse_early({Errc::no_leader, {}});
  }
  if (const auto known = check_level(request.command, room().level()); !known) {
    return refuse_early(known.error());
  }
  if (auto* apply = std::get_if<ApplyDirectory>(&request.command)) {
    // apply() cannot refuse it: below level 9 it must do what older nodes do.
    if (const auto known = check_level(apply->directory, room().level()); !known) {
      return refuse_early(known.error());
    }
    const room::Session* session = room().state().sessions().find(request.session);
    const bool may = session && session->key == key->id && session->role == Role::administrator;
    const auto done =
        may ? leadership_.expand(apply->directory, room().state().utc()) : Result<void>{};
    if (!done) return refuse_early(done.error());
  }
  if (auto* link = std::get_if<LinkOrder>(&request.command)) join_texts(*link);
  Pending pending;
  Proposal proposal;
  proposal.key = key->id;
  proposal.session = request.session;
  proposal.incarnation = request.incarnation;
  proposal.request = request.request;
  proposal.content_hash = request.content_hash;
  proposal.command = std::move(request.command);
  if (auto* a = std::get_if<Attach>(&proposal.command)) {
    proposal.session = a->session;
    proposal.incarnation = a->incarnation;
    proposal.request = {};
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

/// Two exams that are one: the room does not read what hospitals write of them.
void Host::join_texts(LinkOrder& link) const {
  link.sealed.clear();
  const Exam* exam = room().state().exams().find(link.exam);
  const Exam* same = link.same ? room().state().exams().find(link.same) : nullptr;
  const auto& join = shell_.settings.join_texts;
  if (exam && same && join) link.sealed = join(exam->request.sealed, same->request.sealed);
}

void Host::handle(Now now, ClientInput& in, Renew& r) {
  const auto key = shell_.good_key(in.key);
  const room::Session* session = room().state().sessions().find(r.session);
  const bool own = key && (!session || session->key == (*key)->id);
  const bool is_old = session && r.incarnation < session->incarnation;
  if (!own || is_old) {  // its person sits elsewhere now
    const Errc code = own ? Errc::superseded : Errc::unauthorised;
    const RenewAck refused{r.session, r.incarnation, r.mark, 0_ms, code};
    return shell_.outbox.tell(in.connection, refused);
  }
  presence_.heard(now, r.session, r.incarnation, in.connection);
  leases_.renew(now, {r.session, r.incarnation, r.mark, shell_.settings.self}, in.connection);
}

void Host::handle(Now now, ClientInput& in, Subscribe& wish) {
  if (wish.from > room().applied()) {
    return reads_.defer(now, {in.connection, in.key, wish}, wish.from);
  }
  subscriptions_.subscribe(in.connection, in.key, wish);
}

void Host::handle(Now now, ClientInput& in, Query& query) {
  if (query.linearizable) return reads_.read_fresh(now, {in.connection, in.key, query});
  // A login is recorded locally, however far behind this node is.
  if (query.seen > room().applied() && query.kind != QueryKind::record) {
    return reads_.defer(now, {in.connection, in.key, query}, query.seen);
  }
  if (query.kind == QueryKind::exams && exam_lists_.answer(now, {in.connection, in.key, query})) {
    return;
  }
  if (!has_object_argument(query.kind) || query.kind == QueryKind::accounts ||
      query.kind == QueryKind::studies || query.kind == QueryKind::federation) {
    for (QueryReply& reply : answer_query(*this, query, now, in.key)) {
      shell_.outbox.tell(in.connection, std::move(reply));
    }
    return;
  }
  if (const Errc code = admit_query(*this, query, now, in.key); code != Errc::ok) {
    return shell_.outbox.tell(in.connection,
                              QueryReply{query.query, code, room().applied(), true, {}});
  }
  switch (query.kind) {
    case QueryKind::record:
      return auditing_.record_logins(in.connection, in.key, query);
    case QueryKind::audit:
      return auditing_.answer(in.connection, in.key, query);
    case QueryKind::patient:
      if (local_room().exams > 0 || local_room().stored_messages > 0) {
        return background_.refuse({in.connection, in.key, query}, Errc::wrong_state,
                                  R"({"error":"this centre has not handed over its local room, )"
                                  R"(so the list could be incomplete: ask after its return"})");
      }
      return patient_queries_.ask(now, {in.connection, in.key, query});
    case QueryKind::research:
      return research_queries_.answer(now, {in.connection, in.key, query});
    case QueryKind::workload:
      return workload_queries_.answer(now, {in.connection, in.key, query});
    case QueryKind::statistics:
      return statistics_queries_.answer(now, {in.connection, in.key, query});
    default:
      return archive_queries_.answer(now, {in.connection, in.key, query});
  }
}

void Host::handle(Now now, ClientInput& in, UploadPart& part) {
  const auto key = shell_.good_key(in.key);
  auto taken = uploads_.take(now.boot, directory(), room().level(), key ? *key : nullptr, part);
  shell_.outbox.tell(in.connection, taken.ack);
  if (taken.request) handle(now, in, *taken.request);
}

/// New requests stop before the disk is full; votes, reports and everything else go on (D17). The
/// level rises only to what everyone can apply (D12). A report is taken where nothing is applied,
/// too: it is kept.
Errc Host::refused_now(Now now, const Command& command) const {
  if (is_quarantined()) return Errc::quarantined;
  if (is_halted() && !(is_report(command) && store_and_forward_.may_keep()))
    return Errc::apply_halted;
  if (has_submit(command) && !shell_.ports.intake_open()) {
    return Errc::disk_full;
  }
  const auto* level = std::get_if<SetLevel>(&command);
  return level && level->level > peers_.common_level(now) ? Errc::level_too_low : Errc::ok;
}

/// A quarantined node tells its state, and does nothing else. @return true: it is refused
bool Host::refuse_quarantined(const ClientInput& in) {
  Outbox& outbox = shell_.outbox;
  if (holds_any<Hello>(in.message)) return false;
  if (const auto* query = std::get_if<Query>(&in.message)) {
    if (query->kind == QueryKind::status && !query->linearizable) return false;
    outbox.tell(in.connection,
                QueryReply{query->query, Errc::quarantined, room().applied(), true, {}});
  } else if (const auto* request = std::get_if<ClientRequest>(&in.message)) {
    ClientAnswer refused{request->session, request->incarnation, {}};
    refused.answer.code = Errc::quarantined;
    refused.answer.request = request->request;
    refused.answer.text = shell_.settings.quarantine;
    outbox.tell(in.connection, std::move(refused));
  } else if (const auto* renew = std::get_if<Renew>(&in.message)) {
    outbox.tell(in.connection,
                RenewAck{renew->session, renew->incarnation, renew->mark, 0_ms, Errc::quarantined});
  } else {
    outbox.tell(in.connection, Complaint{Errc::quarantined, shell_.settings.quarantine});
  }
  return true;
}

/// What became of what came over a connection.
void Host::answered(Pending& pending, const Answer& answer) {
  if (pending.barrier) return reads_.passed(pending, answer);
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
  shell_.outbox.tell(pending.connection, std::move(out));
}

}  // namespace vigie::actors
