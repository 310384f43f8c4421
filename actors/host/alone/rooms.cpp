#include "actors/host/alone/rooms.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "actors/host/alone/local_opening.hpp"
#include "messages/types/node/failpoint.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {

Rooms::Rooms(Host& shared, LocalRoomSetup setup, Now now)
    : shared_(shared),
      setup_(setup),
      mode_(setup.timing, now.boot),
      has_leftover_(setup.ports && setup.ports->exists()) {
  if (!setup_.ports) return;
  shared_.proposals().watch_timeouts([this](const Command& command) { doubts_.add(command); });
  shared_.list_local_exams_with(
      [this](codec::LocalSummary& summary) { list_local_exams(summary); });
}

Rooms::~Rooms() {
  shared_.proposals().watch_timeouts({});
  shared_.list_local_exams_with({});
}

Host* Rooms::local() { return opening_ ? &opening_->host() : nullptr; }

void Rooms::on_time(Now now) {
  is_idle_ = false;
  shared_.on_time(now);
  if (opening_) opening_->host().on_time(now);
}

BootTime Rooms::next_deadline(Now now) const {
  const BootTime next = shared_.next_deadline(now);
  return opening_ ? std::min(next, opening_->host().next_deadline(now)) : next;
}

bool Rooms::pump(Now now) {
  const bool more = shared_.pump(now);
  if (!setup_.ports || (is_idle_ && shared_.is_in_service())) return more;
  work(now);
  return std::exchange(needs_pump_, false) || more;
}

void Rooms::stop() {
  for (const auto& [command, done] : std::exchange(deferred_, {}))
    done(refuse({Errc::stopping, {}}));
  if (opening_) opening_->host().stop();
  shared_.stop();
}

void Rooms::work(Now now) {
  if (has_leftover_) open_journal(now);
  if (opening_ && opening_->pump(now)) needs_pump_ = true;
  if (mode_.is_in_service()) served_until_ = shared_.utc(now);
  follow_quarantine(now);
  mode_.update(now.boot, facts());
  follow_mode(now);
  if (mode_.state() == LocalState::open && !opening_) open_journal(now);
  settle_doubts(now);
  announce(now);
  for (auto& [command, done] : std::exchange(deferred_, {})) {
    propose_local(now, std::move(command), std::move(done));
    if (!probation_ends_) needs_pump_ = true;
  }
  copy_exams_of_arrived_studies(now);
  follow_readings(now);
  exchange(now);
  is_idle_ = mode_.is_in_service() && mode_.state() == LocalState::closed;
}

bool Rooms::is_frozen() const { return opening_ && opening_->record().frozen_at; }

/// The local room is open, but can apply or store nothing.
bool Rooms::is_local_stuck() const {
  if (!opening_) return false;
  const NodeView& local = opening_->host().node();
  return local.halting.is_halted() || local.shell.syncs.is_hung();
}

/// The exams of a quarantined node may have been read and handed over by another copy of it.
void Rooms::follow_quarantine(Now now) {
  if (shared_.is_in_service() || now.boot >= probation_ends_) probation_ends_ = {};
  const bool is_quarantined = shared_.node().service.mode() == NodeMode::quarantined;
  if (!is_quarantined || !opening_ || is_frozen()) return;
  LocalRecord record = opening_->record();
  record.frozen_at = shared_.utc(now);
  telemetry::log_error("local_room_frozen",
                       {{"room", record.room}, {"advice", "see ops/docs/runbook-rejoin.md"}});
  opening_->store(std::move(record));
  setup_.ports->freeze();
  needs_pump_ = true;
}

/// Passes changed orders, hazards and exams between the two rooms.
void Rooms::exchange(Now now) {
  if (status().room == 0 || status().state != mode_.state() || probation_ends_) return;
  const bool is_returning = status().state == LocalState::returning;
  if (is_returning && !opening_->is_stored()) return;
  if (is_returning && opening_->orders().work(now)) needs_pump_ = true;
  if (opening_->hazards().work(now, is_returning)) needs_pump_ = true;
  LocalReturn& handover = opening_->handover();
  if (is_returning ? handover.work(now) : handover.take_back(now)) needs_pump_ = true;
}

Local Rooms::to_shared() {
  return [this](Now now, Command command, Done done) {
    shared_.on_local(now, std::move(command), std::move(done));
  };
}

/// Prevents second readings where it can, and has the readers notified of the others.
void Rooms::follow_readings(Now now) {
  if (opening_ && claims_.work(now, opening_->host().room(), shared_)) needs_pump_ = true;
  const bool leads = shared_.replica().is_leader() && mode_.is_in_service();
  if (leads && reopenings_.work(now, shared_.room().state())) needs_pump_ = true;
}

LocalMode::Facts Rooms::facts() const {
  const Site* self = shared_.directory().site(shared_.settings().self);
  return {// A centre with a stalled disk reaches the quorum, so its local room takes no new work.
          .is_in_service = shared_.is_in_service() ||
                           shared_.node().service.problem() == ServiceProblem::disk_stalled,
          .may_open = obstacle().empty(),
          .is_automatic = self && self->works_alone == WorksAlone::automatic,
          .has_room = opening_ != nullptr,
          .is_empty = status().state == LocalState::returning && opening_->handover().is_done() &&
                      opening_->hazards().is_done() && setup_.ports->stored_messages() == 0,
          .is_frozen = is_frozen()};
}

/// A node that could not hand its exams over afterwards must not take any. A halted node can, once
/// it is repaired: the local room has its own log, and the state before the halt is sound.
std::string_view Rooms::obstacle() const {
  const Site* self = shared_.room().directory().site(shared_.settings().self);
  const bool is_member = self && self->membership != Membership::removed;
  if (journal_error_ != Errc::ok || is_local_stuck()) return local_journal_unusable;
  if (!is_member || is_frozen() || shared_.node().service.mode() == NodeMode::quarantined)
    return local_out_of_federation;
  if (shared_.node().shell.syncs.is_stalled()) return local_disk_stalled;
  return shared_.room().level() < level_min ? local_level_too_low : std::string_view{};
}

void Rooms::follow_mode(Now now) {
  if (std::exchange(followed_, mode_.state()) == mode_.state()) return;
  if (followed_ == LocalState::open) stop_shared_orders();
  if (followed_ == LocalState::closed) return close(now);
  if (opening_) store_record(now);
}

/// From here on no order leaves for the shared room, so the list of those in doubt is complete.
void Rooms::stop_shared_orders() {
  const auto has_order = [](const Command& command) { return !new_order_keys(command).empty(); };
  for (const Command& sent : shared_.proposals().withdraw_unsent(has_order)) doubts_.add(sent);
  shared_.store_commit_index();
  needs_pump_ = true;
}

void Rooms::open_journal(Now now) {
  if (now.boot < open_at_) return;
  auto journal = setup_.ports->open();
  if (!journal && journal.error().code == Errc::busy) return;
  if (!journal) return report_unusable(journal.error(), now.boot + 10_s);
  const bool is_new = journal->record.empty();
  auto record = is_new ? LocalRecord{} : LocalRecord::parse(journal->record);
  if (!record) {
    return report_unusable({Errc::wrong_version, "it was written by a newer release"},
                           {std::numeric_limits<std::int64_t>::max()});
  }
  has_leftover_ = false;
  journal_error_ = Errc::ok;
  const bool is_wanted = mode_.state() == LocalState::open;
  if (is_new && !is_wanted) return setup_.ports->remove();  // it never accepted anything
  const auto utc_ms = static_cast<std::uint64_t>(shared_.utc(now).value);
  if (is_new) record->room = std::max(last_room_ + 1, utc_ms);
  last_room_ = record->room;
  opening_ =
      std::make_unique<LocalOpening>(shared_, *setup_.ports, std::move(*journal), *record, now);
  needs_pump_ = true;
  is_wanted ? store_record(now) : resume(now, *record);
}

void Rooms::report_unusable(const Error& error, BootTime retry_at) {
  open_at_ = retry_at;
  if (std::exchange(journal_error_, error.code) == error.code) return;
  telemetry::log_error("local_room_unusable",
                       {{"code", error.code},
                        {"what", error.what},
                        {"advice", "see ops/docs/runbook-alerts.md#vigielocalroomunusable"}});
}

void Rooms::resume(Now now, const LocalRecord& record) {
  confirmed_by_ = record.confirmed_by;
  mode_.resume();
  followed_ = mode_.state();
  probation_ends_ = now.boot + probation;
  if (record.frozen_at) setup_.ports->freeze();
  const bool has_copy = shared_.room().applied() >= record.copy_index;
  if (has_copy) served_until_ = std::max(served_until_, record.copy_time);
  const bool is_same_copy = has_copy && next(record.shared_boot) == shared_.settings().boot;
  if (record.doubts && is_same_copy) doubts_.restore(*record.doubts);
  stop_shared_orders();
  store_record(now);
}

void Rooms::store_record(Now now) {
  LocalRecord record = opening_->record();
  const bool is_returning = mode_.state() == LocalState::returning;
  if (!record.since || record.is_returning != is_returning) record.since = shared_.utc(now);
  record.is_returning = is_returning;
  record.confirmed_by = confirmed_by_;
  record.shared_boot = shared_.settings().boot;
  record.copy_index = shared_.room().applied();
  record.copy_time = served_until_;
  record.doubts = is_returning ? OrdersInDoubt::List() : doubts_.list();
  opening_->store(std::move(record));
  needs_pump_ = true;
}

void Rooms::close(Now now) {
  confirmed_by_ = {};
  if (!has_leftover_) journal_error_ = Errc::ok;
  if (!opening_) return;
  announce(now);
  opening_->host().stop();
  failpoint(Failpoint::local_emptied);
  opening_.reset();
  setup_.ports->remove();
}

void Rooms::settle_doubts(Now now) {
  if (doubts_.is_empty() || is_probing_ || now.boot < probe_at_) return;
  if (!mode_.is_in_service()) return;
  is_probing_ = needs_pump_ = true;
  probe_at_ = now.boot + 1_s;
  shared_.on_local(now, Tick{}, [this, revision = doubts_.revision()](const Answer& answer) {
    is_probing_ = false;
    if (answer.index) doubts_.settle(revision);
  });
}

/// The states open and returning are announced only once a crash could not undo them.
LocalState Rooms::state_to_announce() const {
  const LocalState wanted = mode_.state();
  if (!mode_.has_opened()) return wanted;
  if (is_frozen() && !mode_.is_in_service()) return LocalState::closed;
  // Its clients must not wait for a record that is never stored. Orders and exams still do.
  if (wanted == LocalState::returning && status().room != 0 && is_local_stuck()) return wanted;
  const bool is_durable =
      opening_ && opening_->is_ready() && (wanted == LocalState::open || opening_->is_stored());
  return is_durable ? wanted : status().state;
}

void Rooms::announce(Now now) {
  const LocalStatus before = status();
  LocalRoomView view{.status = before,
                     .unavailable = obstacle(),
                     .exams = opening_ ? opening_->host().room().state().exams().size() : 0,
                     .stored_messages = setup_.ports->stored_messages(),
                     .confirmed_by = confirmed_by_,
                     .is_frozen = is_frozen(),
                     .may_deliver = !is_frozen() && !probation_ends_};
  view.steady_in = mode_.steady_in(now.boot);
  LocalStatus& shown = view.status;
  shown.state = state_to_announce();
  const bool has_room = shown.state == LocalState::open || shown.state == LocalState::returning;
  shown.room = has_room ? opening_->record().room : 0;
  if (shown.state != before.state)
    shown.since = has_room ? opening_->record().since : shared_.utc(now);
  // Coarse, because a centre that only receives still applies entries, and each change is sent.
  const UtcTime copy_time = std::max(served_until_, shared_.room().state().utc());
  if (copy_time - shown.shared_as_of >= 10_s) shown.shared_as_of = copy_time;
  if (shown.state == LocalState::closed) shown.shared_as_of = {};
  if (shown.state != before.state) record_change(view);
  if (shown != before) {
    setup_.ports->status_changed(shown);
    needs_pump_ = true;
  }
  shared_.show_local_room(view);
  if (opening_) opening_->host().show_local_room(view);
  if (has_room || mode_.state() != LocalState::open || journal_error_ != Errc::ok) {
    for (const AskedQuery& asked : std::exchange(confirmations_, {})) {
      reply_to_local_query(now, asked);
      needs_pump_ = true;
    }
  }
}

/// In the log and in the audit trail.
void Rooms::record_change(const LocalRoomView& view) {
  constexpr const char* events[] = {"local_room_closed", "local_room_awaits_confirmation",
                                    "local_room_opened", "local_room_returning"};
  const char* const event = events[static_cast<std::size_t>(view.status.state)];
  const std::uint64_t room = std::max(view.status.room, status().room);
  telemetry::log_warning(
      event, {{"room", room}, {"exams", view.exams}, {"confirmed_by", view.confirmed_by}});
  if (room == 0) return;
  const std::string detail = "opening=" + std::to_string(room);
  shared_.audit().record({{}, {}, Role::node},
                         {.kind = AuditKind::command, .what = event, .detail = detail});
  shared_.audit().flush();
}

}  // namespace vigie::actors
