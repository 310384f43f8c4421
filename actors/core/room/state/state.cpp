#include "actors/core/room/state/state.hpp"

#include <algorithm>
#include <numeric>

#include "actors/core/room/state/savepoint.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/ledger_rows.hpp"
#include "messages/types/node/report_timeline.hpp"
#include "messages/types/node/sealed_marks.hpp"

namespace vigie::room {
namespace {

bool is_waiting(const Exam& exam) { return exam.state == ExamState::ready; }

bool is_reported(ExamState state) {
  return state == ExamState::validated || state == ExamState::delivered;
}

bool is_open_reader(const Session& s) {
  return s.live && s.role == Role::reader && s.mode == ReaderMode::free && !s.exam;
}

/// `view` with the fields that depend on the session alone.
routing::ReaderView with_session(routing::ReaderView view, const Session& s) {
  view.person = s.person;
  view.session = s.id;
  view.site = s.site;
  view.door = s.door;
  view.free = is_open_reader(s);
  view.only_vital = static_cast<bool>(s.suspended);
  view.submitted = s.submitted;
  view.idle_since = s.idle_since;
  view.shift_start = s.shift_start;
  view.units = s.units;
  return view;
}

}  // namespace

Millis oldest(const State::ByAge& by_age, Urgency urgency, FedTime now) {
  const auto at = by_age.lower_bound({urgency, FedTime{}, ExamId{}});
  const bool is_one = at != by_age.end() && std::get<0>(*at) == urgency;
  return is_one ? std::max(now - std::get<1>(*at), Millis{}) : Millis{};
}

FedTime owed_since(const Exam& exam, const Delivery& delivery) {
  if (delivery.is_notice()) return delivery.issued_at;
  const Report* preliminary =
      delivery.version == preliminary_version ? preliminary_of(exam) : nullptr;
  if (preliminary) return preliminary->at;
  for (const Report& report : exam.reports) {
    if (delivery.version && report.version == delivery.version) return report.at;
  }
  return delivery.version ? delivery.since : exam.state_since;
}

Millis oldest_owed(const State& state, SiteId owner, FedTime now) {
  Millis oldest = 0_ms;
  for (const auto& [site, id] : state.owed()) {
    if (owner && site != owner) continue;
    const Exam& exam = *state.exams().find(id);
    for (const Delivery& d : exam.deliveries) {
      const bool is_owed = d.state == DeliveryState::pending && d.owner == site && is_awaited(d);
      if (is_owed) oldest = std::max(oldest, now - owed_since(exam, d));
    }
  }
  return oldest;
}

bool is_late(const Exam& exam, const Directory& directory, FedTime now) {
  if (!is_open(exam)) return false;
  if (exam.deadline) return exam.deadline < now;
  return exam.state == ExamState::requested && exam.received_at + directory.target(exam) < now;
}

Exam& State::edit_exam(ExamId id) {
  if (savepoint_) savepoint_->save_exam(id);
  Exam& exam = tables_.exams.edit(id);
  const auto [at, is_first] = changed_.try_emplace(id);
  if (is_first) at->second = place_of(exam);
  return exam;
}

Exam& State::insert_exam(Exam exam) {
  const ExamId id = exam.id;
  if (savepoint_) savepoint_->save_exam(id);
  changed_.try_emplace(id);
  if (exam.request.patient_key) by_patient_.insert(exam.request.patient_key, id);
  return tables_.exams.insert(id, std::move(exam));
}

void State::load_exam(Exam&& exam, std::string_view bytes, const Bits128& hash) {
  const ExamId id = exam.id;
  if (exam.request.patient_key) by_patient_.insert(exam.request.patient_key, id);
  move_place(id, {}, place_of(exam));
  briefs_.put(brief_of(exam));
  const bool can_wait = waits_for_long(exam);
  tables_.exams.load(id, std::move(exam), bytes, hash, can_wait);
}

bool State::has_long_queue(ExamState state) const {
  const auto& by_urgency = counts_[static_cast<std::size_t>(state)];
  return std::reduce(by_urgency.begin(), by_urgency.end()) > short_queue;
}

bool State::waits_for_long(const Exam& exam) const {
  const bool is_queued = is_waiting(exam) || exam.state == ExamState::requested ||
                         exam.state == ExamState::held || exam.state == ExamState::protocolled;
  return is_queued && has_long_queue(exam.state);
}

void State::erase_exam(ExamId id) {
  VIGIE_ASSERT(!savepoint_ && "no command of a batch removes an exam");
  const Exam* exam = tables_.exams.find(id);
  VIGIE_ASSERT(exam != nullptr);
  const auto changed = changed_.extract(id);
  move_place(id, changed ? changed.mapped() : place_of(*exam), {});
  if (exam->request.patient_key) by_patient_.erase(exam->request.patient_key, id);
  briefs_.erase(id);
  tables_.exams.erase(id);
}

const ExamBriefs& State::briefs() const {
  for (const ExamId id : tables_.exams.edited()) {
    if (const Exam* exam = tables_.exams.find(id)) briefs_.put(brief_of(*exam));
  }
  return briefs_;
}

Session& State::edit_session(SessionId id) {
  if (savepoint_) savepoint_->save_session(id);
  return tables_.sessions.edit(id);
}

Session& State::insert_session(Session session) {
  const SessionId id = session.id;
  by_person_[{session.person, session.role}] = id;
  return tables_.sessions.insert(id, std::move(session));
}

void State::erase_session(SessionId id) {
  const Session* session = tables_.sessions.find(id);
  VIGIE_ASSERT(session != nullptr);
  const auto at = by_person_.find({session->person, session->role});
  if (at != by_person_.end() && at->second == id) by_person_.erase(at);
  tables_.sessions.erase(id);
  index_session(id);
}

OrderRecord& State::insert_order(OrderRecord record) {
  const ExamId exam = record.exam;
  if (savepoint_) savepoint_->save_order(exam);
  by_order_.insert(record.key, exam);
  return tables_.orders.insert(exam, std::move(record));  // settle() lists it if it is closed
}

void State::load_order(OrderRecord record, std::string_view bytes, const Bits128& hash) {
  const ExamId exam = record.exam;
  by_order_.insert(record.key, exam);
  if (record.closed_at) closed_orders_.emplace(record.closed_at, exam);
  tables_.orders.load(exam, std::move(record), bytes, hash);
}

void State::erase_order(ExamId exam) {
  if (savepoint_) savepoint_->save_order(exam);
  const OrderRecord* record = tables_.orders.find(exam);
  VIGIE_ASSERT(record != nullptr);
  if (record->closed_at) closed_orders_.erase({record->closed_at, exam});
  by_order_.erase(record->key, exam);
  tables_.orders.erase(exam);
}

const OrderRecord* State::order_of(const Bits128& key) const {
  const OrderRecord* found = nullptr;
  by_order_.each(key, [&](ExamId exam) {
    const OrderRecord* record = tables_.orders.find(exam);
    if (record && record->key == key) found = record;
  });
  return found;
}

void State::prune_orders(FedTime now) {
  constexpr Millis retention = 24_h * limits::closed_keys_days;
  for (std::size_t n = 0; n < limits::deadlines_per_entry && !closed_orders_.empty(); ++n) {
    const auto [closed_at, exam] = *closed_orders_.begin();
    if (closed_orders_.size() <= limits::closed_keys_count && closed_at + retention > now) return;
    erase_order(exam);
  }
}

void State::insert_parked(ParkedReport report) {
  report.report.is_partial = false;  // not stored: only a current report has this remark
  const ReportId id = report.id;
  if (!tables_.parked.find(id)) tables_.parked.insert(id, std::move(report));
}

void State::insert_account(StoredAccount account) {
  const PublicKey key = account.key;
  tables_.accounts.insert(key, std::move(account));
}

void State::put_import(ImportRecord record) {
  const ExamId local = record.local;
  if (tables_.imports.find(local)) {
    tables_.imports.edit(local) = std::move(record);
  } else {
    tables_.imports.insert(local, std::move(record));
  }
}

ExamId State::resolve(ExamId id) const {
  const ImportRecord* record = is_local_exam(id) ? tables_.imports.find(id) : nullptr;
  return record && !tables_.exams.find(id) && !tables_.orders.find(id) ? record->exam : id;
}

void State::set_forgotten(Forgotten forgotten) {
  forgotten_ = std::move(forgotten);
  forgotten_hash_ = forgotten_ == Forgotten{} ? Bits128{} : hash_canonical(forgotten_);
}

OrderRecord& State::edit_order(ExamId exam) {
  if (savepoint_) savepoint_->save_order(exam);
  const OrderRecord* record = tables_.orders.find(exam);
  if (record && record->closed_at) closed_orders_.erase({record->closed_at, exam});
  return tables_.orders.edit(exam);  // settle() lists it again if it is still closed
}

void State::set_directory(Directory directory) {
  const bool other_times =
      directory.rules != directory_.rules || directory.protocols != directory_.protocols;
  directory_ = std::move(directory);
  directory_hash_ = hash_of(canonical_bytes(directory_));
  auto& groups = groups_with_overflow_;
  groups.clear();
  for (const Agreement& a : directory_.agreements) {
    if (a.overflow) groups.push_back(a.group);
  }
  std::sort(groups.begin(), groups.end());
  groups.erase(std::unique(groups.begin(), groups.end()), groups.end());
  // Views of readers come from the directory, and look into it.
  free_.clear();
  load_.clear();
  indexed_readers_.clear();
  for (const auto& [id, slot] : tables_.sessions.slots()) index_session(id);
  index_pacs_exams();
  if (!other_times) return;
  due_.clear();  // deadlines moved
  for (const auto& [id, slot] : tables_.exams.slots()) {
    index_exam(slot.record);
    if (const FedTime due = next_due(slot.record, directory_)) due_.emplace(due, id);
  }
}

void State::set_patient(ExamId id, const PatientKey& patient) {
  Exam& exam = edit_exam(id);
  if (exam.request.patient_key == patient) return;
  if (exam.request.patient_key) by_patient_.erase(exam.request.patient_key, id);
  exam.request.patient_key = patient;
  if (patient) by_patient_.insert(patient, id);
}

void State::settle() {
  const std::vector<ExamId> left_before = std::exchange(to_evict_, {});
  for (ExamId id : tables_.exams.edited()) {
    const Exam* exam = tables_.exams.find(id);
    if (!exam) continue;
    index_exam(*exam);
    briefs_.put(brief_of(*exam));
    if (waits_for_long(*exam)) to_evict_.push_back(id);
  }
  changed_.clear();
  for (SessionId id : tables_.sessions.edited()) index_session(id);
  for (ExamId exam : tables_.orders.edited()) {
    const OrderRecord* record = tables_.orders.find(exam);
    if (record && record->closed_at) closed_orders_.emplace(record->closed_at, exam);
  }
  Tables::each(tables_, [](auto& table) { table.settle(); });
  for (ExamId id : left_before) tables_.exams.evict(id);
}

State::Indexed State::place_of(const Exam& exam) const {
  Indexed place;
  place.is_counted = true;
  place.state = exam.state;
  place.urgency = exam.urgency;
  place.is_by_hand = is_entered_by_hand(exam);
  place.is_renumbered = has_former_numbers(exam.request.sealed);
  place.is_of_pacs = is_of_pacs(exam);
  place.numbers = number_hashes(exam);
  if (is_waiting(exam)) place.waiting = {routing::queue_key_of(exam), routing::rank_of(exam)};
  place.due = next_due(exam, directory_);
  if (is_waiting(exam) || exam.state == ExamState::offered) place.age = exam.ready_at;
  if (exam.state == ExamState::requested) place.untouched = exam.received_at;
  if (exam.state == ExamState::in_regulation) place.claimed = exam.regulator_session;
  for (const Delivery& d : exam.deliveries) {
    const auto& owed = place.owed;
    const bool listed = std::ranges::contains(owed, d.owner);
    if (d.state == DeliveryState::pending && !listed) place.owed.push_back(d.owner);
  }
  return place;
}

/// Touches only the indexes in which the two places differ.
void State::move_place(ExamId id, const Indexed& from, const Indexed& to) {
  const auto move = [&](auto& index, const auto& key_of) {
    const auto before = key_of(from), after = key_of(to);
    if (before == after) return;
    if (before) index.erase(*before);
    if (after) index.insert(index.end(), *after);  // a new key is mostly the last
  };
  const auto key = [](const auto& is_listed, const auto& value) {
    return is_listed ? std::optional(value) : std::nullopt;
  };
  using Place = const Indexed&;
  move(due_, [&](Place p) { return key(p.due, std::pair{p.due, id}); });
  move(by_age_, [&](Place p) { return key(p.age, std::tuple{p.urgency, p.age, id}); });
  move(untouched_,
       [&](Place p) { return key(p.untouched, std::tuple{p.urgency, p.untouched, id}); });
  move(claimed_, [&](Place p) { return key(p.claimed, std::pair{p.claimed, id}); });
  move(reported_, [&](Place p) { return key(is_reported(p.state), id); });
  move(entered_by_hand_, [&](Place p) { return key(p.is_by_hand, id); });
  move(renumbered_, [&](Place p) { return key(p.is_renumbered, id); });
  move(urgent_without_images_,
       [&](Place p) { return key(is_urgent_without_images(p.state, p.urgency), id); });
  // Not by difference: `from` may date from before the directory changed the hospital's setting.
  to.is_of_pacs ? void(pacs_exams_.insert(id)) : void(pacs_exams_.erase(id));
  if (from.waiting != to.waiting) {
    if (from.waiting) waiting_.erase(from.waiting->first, from.waiting->second);
    if (to.waiting) waiting_.insert(to.waiting->first, to.waiting->second);
  }
  if (from.numbers != to.numbers) {
    for (const std::uint64_t number : from.numbers) by_number_.erase({number, id});
    for (const std::uint64_t number : to.numbers) by_number_.emplace(number, id);
  }
  for (const SiteId owner : from.owed) owed_.erase({owner, id});
  for (const SiteId owner : to.owed) owed_.emplace(owner, id);
  const auto count = [&](Place p) -> std::uint32_t& {
    return counts_[static_cast<std::size_t>(p.state)][static_cast<std::size_t>(p.urgency)];
  };
  if (from.is_counted) --count(from);
  if (to.is_counted) ++count(to);
}

void State::index_exam(const Exam& exam) {
  const auto at = changed_.find(exam.id);
  if (at == changed_.end()) return;
  Indexed place = place_of(exam);
  move_place(exam.id, at->second, place);
  at->second = std::move(place);
}

void State::index_session(SessionId id) {
  const Session* session = tables_.sessions.find(id);
  const auto at = indexed_readers_.find(id);
  const bool known = at != indexed_readers_.end();
  std::optional<IndexedReader> now;
  if (session && session->live && session->role == Role::reader) {
    // set_directory() empties this index, so the fields from the directory are still valid.
    const bool can_reuse =
        known && at->second.view.person == session->person && at->second.view.site == session->site;
    now = {can_reuse ? with_session(at->second.view, *session) : indexed_view_of(*session),
           static_cast<bool>(session->exam)};
  }
  if (known ? now == at->second : !now) return;
  if (known) {
    const IndexedReader& was = at->second;
    if (was.view.free) free_.erase({was.view.idle_since, id});
    SiteLoad& load = load_[was.view.site];
    --load.readers;
    if (was.busy) --load.busy;
  }
  if (!now) {
    indexed_readers_.erase(at);
    return;
  }
  const IndexedReader& kept =
      known ? at->second = *now : indexed_readers_.emplace(id, *now).first->second;
  if (kept.view.free) free_.emplace(std::pair{kept.view.idle_since, id}, &kept.view);
  SiteLoad& load = load_[kept.view.site];
  ++load.readers;
  if (kept.busy) ++load.busy;
}

SiteWork State::work_of(SiteId site) const {
  const auto& all = scalars_.site_work;
  const auto at =
      std::find_if(all.begin(), all.end(), [&](const SiteWork& work) { return work.site == site; });
  return at == all.end() ? SiteWork{site} : *at;
}

bool State::is_reachable(SiteId door) const {
  if (local_room()) return door == scalars_.local.site;
  const auto& lost = scalars_.unreachable;
  if (std::ranges::contains(lost, door)) return false;
  const Site* site = directory_.site(door);
  return site && !site->draining && site->membership != Membership::removed;
}

routing::ReaderView State::indexed_view_of(const Session& s) const {
  routing::ReaderView view;
  if (const Site* site = directory_.site(s.site)) view.areas = directory_.path_of(site->area);
  if (const Person* person = directory_.person(s.person)) {
    view.privileges = &person->privileges;
    view.skills = person->skills;
    view.institution = person->institution;
  }
  return with_session(view, s);
}

State::SiteNow State::now_of(SiteId site) const {
  SiteNow now{site, is_reachable(site), false, 0};
  now.is_degraded = !scalars_.site_work.empty() && work_of(site).degraded;
  if (const auto at = load_.find(site); at != load_.end() && at->second.readers > 0) {
    now.busy_percent = static_cast<std::uint16_t>(100 * at->second.busy / at->second.readers);
  }
  return now;
}

void State::bring_up_to_date(routing::ReaderView& view, const SiteNow& door,
                             const SiteNow& site) const {
  view.reachable = door.is_reachable;
  view.may_read_children = scalars_.level >= routing::level_of_paediatric_preference;
  view.utc = utc();
  view.site_busy_percent = site.busy_percent;
  view.site_degraded = site.is_degraded;
  if (directory_.roster.empty()) return;
  const OnRoster roster = on_roster(directory_.roster, view.person, view.utc);
  view.off_roster = roster.anybody && !roster.own && !local_room();
  view.shift_until = roster.own ? roster.own->until : UtcTime{};
}

routing::ReaderView State::current(const routing::ReaderView& indexed) const {
  routing::ReaderView view = indexed;
  bring_up_to_date(view, now_of(view.door), now_of(view.site));
  return view;
}

std::vector<routing::ReaderView> State::free_now(std::size_t most) const {
  std::vector<routing::ReaderView> readers;
  readers.reserve(std::min(free_.size(), most));
  std::vector<SiteNow> sites;  // many readers sit at few centres
  sites.reserve(directory_.sites.size() + 2);
  const auto known = [&](SiteId site) -> const SiteNow& {
    const auto at = std::ranges::find(sites, site, &SiteNow::site);
    return at != sites.end() ? *at : sites.emplace_back(now_of(site));
  };
  for (const auto& [place, view] : free_) {
    if (readers.size() == most) break;
    readers.push_back(*view);
    const SiteNow door = known(view->door);
    bring_up_to_date(readers.back(), door, known(view->site));
  }
  return readers;
}

std::size_t State::reading_count() const {
  std::size_t count = 0;
  for (const auto& [site, load] : load_) count += load.busy;
  return count;
}

std::vector<PersonId> State::busy_readers(std::size_t most, bool and_reading) const {
  std::vector<PersonId> found;
  if (most == 0) return found;
  found.reserve(most);
  for (const auto& [id, reader] : indexed_readers_) {
    if (found.size() == most) break;
    const bool counts = !reader.view.free && (and_reading || !reader.busy);
    if (counts) found.push_back(reader.view.person);
  }
  return found;
}

std::size_t State::readers_of(GroupId group) const {
  return static_cast<std::size_t>(
      std::count_if(indexed_readers_.begin(), indexed_readers_.end(), [&](const auto& reader) {
        const routing::ReaderView& view = reader.second.view;
        return (view.free || reader.second.busy) && routing::in_group(directory_, group, view);
      }));
}

routing::ReaderView State::view_of(const Session& s) const { return current(indexed_view_of(s)); }

std::vector<ExamId> State::exams_of(const PatientKey& patient) const {
  std::vector<ExamId> found;
  by_patient_.each(patient, [&](ExamId id) {
    const Exam* exam = tables_.exams.find(id);
    if (exam && exam->request.patient_key == patient) found.push_back(id);
  });
  std::sort(found.begin(), found.end());
  return found;
}

const Session* State::session_of(PersonId person, Role role) const {
  const auto at = by_person_.find({person, role});
  return at == by_person_.end() ? nullptr : tables_.sessions.find(at->second);
}

/// The state of level 9 adds 0 while it is empty, so digests below that level are unchanged.
Bits128 State::singles_digest() const {
  const Bits128 secret = patient_secret_ ? hash_canonical(patient_secret_) : Bits128{};
  return plus(plus(hash_canonical(scalars_), directory_hash_), plus(forgotten_hash_, secret));
}

Bits128 State::digest() const {
  Bits128 sum = singles_digest();
  Tables::each(tables_, [&](const auto& table) { sum = plus(sum, table.digest()); });
  return sum;
}

Bits128 State::recomputed_digest() const {
  Bits128 sum = singles_digest();
  Tables::each(tables_, [&](const auto& table) { sum = plus(sum, table.recomputed_digest()); });
  return sum;
}

}  // namespace vigie::room
