// The part of Rooms that decides which room an input enters, and on what terms.
#include <set>
#include <utility>

#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/state/patient_keys.hpp"
#include "actors/host/alone/local_opening.hpp"
#include "actors/host/alone/rooms.hpp"
#include "messages/types/protocol/batch.hpp"

namespace vigie::actors {
namespace {

/// A request by phone has no order number yet, so it may be this very order.
bool has_phoned_exam(const room::State& state, const PatientKey& patient) {
  if (!patient) return false;
  for (const ExamId id : state.exams_of(room::stored_patient_key(state, patient))) {
    const Exam& exam = *state.exams().find(id);
    if (has(exam.flags, ExamFlag::phoned) && is_open(exam)) return true;
  }
  return false;
}

void refuse_with(const Rooms::Done& done, Errc code) { done(refuse(Error{code, {}})); }

bool awaits_images_uncopied(const Exam& exam, const room::State& local) {
  return is_open(exam) && !exam.parent && stage_of(exam) < ExamState::ready &&
         !local.order_of(room::order_hash(exam.request.key));
}

/// Those that have the study's number; failing that, those of its patient, to which the room would
/// offer it.
void add_exams_of_study(const room::Unmatched& record, const room::State& shared,
                        const room::State& local, std::set<ExamId>& exams) {
  const Study& study = record.study;
  std::vector<ExamId> ids = shared.exams_numbered(record.hospital, study.accession, study.uid);
  const bool is_numbered = !ids.empty();
  if (!is_numbered && study.patient) ids = shared.exams_of(study.patient);
  for (const ExamId id : ids) {
    const Exam* exam = shared.exams().find(id);
    if (!exam || exam->request.establishment != record.hospital) continue;
    if (!is_numbered && has(exam->flags, ExamFlag::announced)) continue;
    if (awaits_images_uncopied(*exam, local)) exams.insert(id);
  }
}

}  // namespace

/// Null: the connection named a local room that is not the current one.
Host* Rooms::host_of(Connection connection) {
  const auto named = local_connections_.find(connection);
  if (named == local_connections_.end()) return &shared_;
  return named->second == status().room ? local() : nullptr;
}

void Rooms::choose_room(Connection connection, std::uint64_t room) {
  const auto named = local_connections_.find(connection);
  if (room == (named == local_connections_.end() ? 0 : named->second)) return;
  on_client_gone(connection);
  if (room != 0) local_connections_[connection] = room;
}

void Rooms::on_client(Now now, ClientInput in) {
  if (const auto* hello = std::get_if<Hello>(&in.message)) choose_room(in.connection, hello->room);
  Host* const host = host_of(in.connection);
  if (!host) {
    return shared_.tell(in.connection, Complaint{Errc::wrong_state, "that local room is not open"});
  }
  if (!host->is_greeted(in.connection)) return host->on_client(now, std::move(in));
  if (auto* query = std::get_if<Query>(&in.message); query && query->kind == QueryKind::local) {
    return answer_local_query(now, *host, {in.connection, in.key, std::move(*query)});
  }
  if (auto* request = std::get_if<ClientRequest>(&in.message)) {
    if (host != &shared_) prepare_local(request->command);
    if (host != &shared_ && shared_.node().halting.is_repeated_by(request->command)) {
      // It is refused through the log, like an unreadable one, so that its number is used.
      request->command = UnknownCommand{static_cast<std::uint16_t>(request->command.index())};
      request->refused = Errc::program_fault;
    }
    Errc code = host == &shared_ ? admit_shared(request->command) : Errc::ok;
    if (probation_ends_ && has_submit(request->command)) code = Errc::busy;
    if (code != Errc::ok) {
      ClientAnswer refused{request->session, request->incarnation, refuse(Error{code, {}})};
      refused.answer.request = request->request;
      return shared_.tell(in.connection, std::move(refused));
    }
  }
  host->on_client(now, std::move(in));
}

void Rooms::on_client_gone(Connection connection) {
  Host* const host = host_of(connection);
  if (host) host->on_client_gone(connection);
  if (host && host != &shared_) setup_.ports->forget(connection);
  local_connections_.erase(connection);
  std::erase_if(confirmations_, [&](const auto& asked) { return asked.connection == connection; });
}

void Rooms::propose_shared(Now now, Command command, Done done) {
  if (const Errc code = admit_shared(command); code != Errc::ok) return refuse_with(done, code);
  shared_.on_local(now, std::move(command), std::move(done));
}

void Rooms::propose_local(Now now, Command command, Done done) {
  if (status().room == 0) return refuse_with(done, Errc::no_leader);
  if (shared_.node().halting.is_repeated_by(command)) return refuse_with(done, Errc::program_fault);
  if (probation_ends_) return deferred_.push_back({std::move(command), std::move(done)});
  prepare_local(command);
  opening_->host().on_local(now, std::move(command), std::move(done));
}

/// A local report is final on the strength of this: no order reaches the shared room from here
/// while the local room may have it, or may get it without knowing.
Errc Rooms::admit_shared(const Command& command) const {
  if (!mode_.has_opened()) return Errc::ok;
  const std::vector<OrderKey> keys = new_order_keys(command);
  if (keys.empty()) return Errc::ok;
  const bool is_returning = mode_.state() == LocalState::returning && opening_->is_stored() &&
                            opening_->host().is_in_service();
  if (!is_returning) return Errc::no_leader;
  const room::State& local = opening_->host().room().state();
  for (const OrderKey& key : keys) {
    const Bits128 hash = room::order_hash(key);
    if (local.order_of(hash) && !shared_.room().state().order_of(hash)) return Errc::busy;
  }
  return Errc::ok;
}

void Rooms::prepare_local(Command& command) const {
  const auto mark = [this](Submit* submit) {
    if (!submit) return;
    constexpr auto bit = static_cast<std::uint32_t>(ExamFlag::goes_preliminary);
    for (Request& request : submit->requests) {
      const std::uint32_t others = static_cast<std::uint32_t>(request.flags) & ~bit;
      request.flags = static_cast<ExamFlag>(may_be_final(request) ? others : others | bit);
    }
  };
  mark(std::get_if<Submit>(&command));
  if (auto* batch = std::get_if<Batch>(&command)) {
    for (BatchStep& step : batch->steps) mark(std::get_if<Submit>(&step.command));
  }
  if (auto* read_here = std::get_if<ReadHere>(&command)) {
    read_here->record = room::record_for_local(shared_.room().state(), read_here->exam);
  }
}

/// While a centre works alone, the PACS gateway reports every study to the local room. A study
/// whose exam waits for images in the shared copy has no exam there. The node then copies that
/// exam, as it does for an HL7 "images complete", and the local room links the study to the copy.
void Rooms::copy_exams_of_arrived_studies(Now now) {
  if (status().state != LocalState::open || !opening_ || !opening_->host().is_in_service()) return;
  const auto& local = opening_->host().room();
  if (std::exchange(studies_searched_, local.applied()) == local.applied()) return;
  std::set<ExamId> found;
  for (const auto& [key, slot] : local.state().unmatched().slots()) {
    const room::Unmatched& record = slot.record;
    const bool has_no_exam =
        record.status == room::UnmatchedStatus::unrequested || room::is_candidate(record);
    if (has_no_exam) add_exams_of_study(record, shared_.room().state(), local.state(), found);
  }
  const std::set<ExamId> tried = std::exchange(uncopied_, found);
  for (const ExamId exam : found) {
    if (tried.contains(exam)) continue;  // a refused copy is not proposed again
    propose_local(now, ReadHere{exam, {}}, [](const Answer&) {});
    needs_pump_ = true;
  }
}

bool Rooms::may_be_final(const Request& request) const {
  const room::State& shared = shared_.room().state();
  return mode_.state() == LocalState::open && !doubts_.contains(request.key) &&
         !has(request.flags, ExamFlag::phoned) && !has_phoned_exam(shared, request.patient_key) &&
         room::may_go_final(shared, shared_.settings().self, request);
}

}  // namespace vigie::actors
