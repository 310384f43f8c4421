#include "nodes/vigie/admin/demo_history.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "actors/core/replica/members.hpp"
#include "actors/core/room/room.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "messages/types/base/limits.hpp"
#include "nodes/vigie/admin/hl7_file.hpp"
#include "storage/files/files.hpp"
#include "storage/rocks/rocks_journal.hpp"

namespace vigie::cli {
namespace {

/// Plays the people and hospitals of a script. The room decides who reads each exam, and when.
class HistoryPlayer {
 public:
  explicit HistoryPlayer(room::Room& room) : room_(room) {}

  void add_shift(const Json& shift) {
    const PersonId person{shift.at("person")};
    at({shift.at("from")}, [this, person] { log_in(person); });
    at({shift.at("until")}, [this, person] {
      logins_[person].is_leaving = true;
      leave_if_done(person);
    });
  }

  /// @param exam Outlives the player.
  void add_exam(const Json& exam, const Submit& submit) {
    at({exam.at("at")}, [this, &exam, submit] { order(exam, submit); });
  }

  /// @errors The first command that the room refused.
  Result<void> play(FedTime until) {
    at(until, [] {});
    while (!agenda_.empty() && outcome_) {
      const FedTime due = room_.next_due();
      const bool is_timeout = due && due < agenda_.begin()->first;
      now_ = std::max(now_, is_timeout ? due : agenda_.begin()->first);
      if (is_timeout) {
        send_as_node(room_.directory().sites.front().id, Tick{});
      } else {
        agenda_.extract(agenda_.begin()).mapped()();
      }
    }
    return outcome_;
  }

  const std::vector<storage::ArchiveRecord>& archive() const { return archive_; }

 private:
  struct Login {
    SessionId session;
    Incarnation incarnation;
    RequestNo request = {};
    bool is_leaving = false;
    int exams_held = 0;
  };

  void at(FedTime when, std::function<void()> work) { agenda_.emplace(when, std::move(work)); }
  /// @param step The key of a duration in the exam's script.
  void after(ExamId exam, const char* step, std::function<void()> work) {
    at(now_ + Millis{scripts_.at(exam)->at(step)}, std::move(work));
  }

  Answer apply(const Proposal& proposal) {
    room::Effects effects;
    Answer answer = room_.apply(next(room_.applied()), now_, proposal, effects);
    if (answer.code != Errc::ok && outcome_) {
      outcome_ = Error{answer.code, std::string(name_of(proposal.command)) + ": " + answer.text};
    }
    for (room::ArchivedExam& closed : effects.archive) {
      archive_.push_back({closed.index, closed.exam, std::move(closed.bytes)});
    }
    for (const Event& event : effects.events) {
      if (event.kind != EventKind::read_offered) continue;
      ++logins_[event.by].exams_held;
      at(now_ + 5_s, [this, event] { read(event.by, event.exam, event.epoch); });
    }
    return answer;
  }

  template <class Owner>
  KeyId key_of(Owner Key::* member, Owner owner) const {
    const auto key = std::ranges::find(room_.directory().keys, owner, member);
    return key == room_.directory().keys.end() ? KeyId{} : key->id;
  }

  Answer send_as_node(SiteId site, Command command) {
    return apply({key_of(&Key::node, site), site, 0, {}, {}, {}, 0, std::move(command)});
  }

  void send(PersonId person, Command command) {
    Login& login = logins_[person];
    login.request = next(login.request);
    apply({key_of(&Key::person, person), room_.directory().sites.front().id, 0, login.session,
           login.incarnation, login.request, 0, std::move(command)});
  }

  void log_in(PersonId id) {
    const Person* person = room_.directory().person(id);
    if (!person) return void(outcome_ = bad_value("a shift names an unknown person"));
    const Role role = person->roles.contains(Role::reader) ? Role::reader : Role::regulator;
    const Attach attach{{room_.applied().value}, {1}, {}, role, person->site, {}};
    const Answer answer = apply({key_of(&Key::person, id), person->site, 0, {}, {}, {}, 0, attach});
    logins_[id] = {answer.session, answer.incarnation};
    if (role == Role::reader) return send(id, SetReader{});
    regulator_ = id;
  }

  void leave_if_done(PersonId person) {
    if (logins_[person].is_leaving && logins_[person].exams_held == 0) send(person, Detach{});
  }

  const Exam& record(ExamId exam) const { return *room_.state().exams().find(exam); }
  SiteId home_of(const Request& request) const {
    return room_.directory().establishment(request.establishment)->doors.front();
  }
  void send_for_hospital(ExamId exam, Command command) {
    send_as_node(home_of(record(exam).request), std::move(command));
  }

  void order(const Json& script, const Submit& submit) {
    const ExamId exam = send_as_node(home_of(submit.requests.front()), submit).exam;
    scripts_[exam] = &script;
    after(exam, "regulation_ms", [this, exam] { regulate(exam); });
  }

  void regulate(ExamId exam) {
    if (record(exam).state == ExamState::requested) {
      const Json& script = *scripts_.at(exam);
      Accept accept{exam, "pertinent", script.at("protocol")};
      (void)urgency_of(script.at("urgency").get<std::string>(), accept.urgency);
      send(regulator_, Claim{exam});
      send(regulator_, accept);
    }
    if (record(exam).state != ExamState::protocolled) return;  // it came with its images
    after(exam, "acquisition_ms", [this, exam] {
      send_for_hospital(exam,
                        AcquisitionComplete{{exam, {}}, {}, {}, scripts_.at(exam)->at("images")});
    });
  }

  void read(PersonId reader, ExamId exam, Epoch epoch) {
    send(reader, AcceptOffer{exam, epoch});
    after(exam, "reading_ms", [this, reader, exam, epoch] {
      const Json& script = *scripts_.at(exam);
      const Sign sign{exam, epoch, {exam.value}, script.at("report"), script.at("critical")};
      send(reader, sign);
      --logins_[reader].exams_held;
      leave_if_done(reader);
      at(now_ + 1_s, [this, exam] { deliver(exam); });
      if (sign.critical.empty()) return;
      at(now_ + 2_min, [this, exam] { send_for_hospital(exam, AckCritical{{exam, {}}}); });
    });
  }

  void deliver(ExamId exam) {
    for (const Delivery& one : std::vector(record(exam).deliveries)) {
      send_as_node(one.owner,
                   DeliveryResult{exam, one.version, one.recipient, DeliveryOutcome::acked, {}});
    }
  }

  room::Room& room_;
  FedTime now_;
  Result<void> outcome_;
  std::multimap<FedTime, std::function<void()>> agenda_;
  std::map<PersonId, Login> logins_;
  PersonId regulator_;
  std::map<ExamId, const Json*> scripts_;
  std::vector<storage::ArchiveRecord> archive_;
};

/// The room of a journal that holds nothing but the federation's founding, dated `at`.
Result<room::Room> founded_room(const storage::Journal& journal, FedTime at) {
  const Error used{Errc::locked, "only a new, unused federation can be given a generated history"};
  const auto entries = journal.read({1}, journal.last_index(), SIZE_MAX);
  if (journal.snapshot() || !entries) return used;
  room::Room room;
  room::Effects ignored;
  for (const LogEntry& entry : *entries) {
    if (entry.kind == EntryKind::noop) {
      room.skip(entry.index);
    } else if (entry.kind == EntryKind::configuration) {
      auto members = replica::decode_members(entry.payload.bytes());
      if (!members) return members.error();
      room.apply_members(entry.index, std::move(*members));
    } else {
      const auto payload = codec::split_entry_payload(entry.payload.bytes());
      const auto proposal = payload ? codec::decode_proposal(payload->proposal) : payload.error();
      if (!proposal) return proposal.error();
      (void)room.apply(entry.index, at, *proposal, ignored);
    }
    if (room.state().exams().size() > 0 || room.directory().version > 1) return used;
  }
  if (room.directory().sites.empty()) return used;
  return room;
}

struct NewFederation {
  std::vector<std::unique_ptr<storage::Journal>> journals;
  room::Room room;  ///< of the longest log
  Term term;        ///< above every node's
};

Result<NewFederation> open_new_federation(const Place& place, FedTime founded) {
  NewFederation out;
  for (const settings::Centre& centre : place.client.centres) {
    const std::string folder = place.folder() / centre.site / "data";
    const auto seen = storage::open_rocks(folder, storage::OpenMode::read, {});
    if (!seen) return seen.error();
    auto room = founded_room(**seen, founded);
    if (!room) return room.error();
    if (room->applied() > out.room.applied()) out.room = std::move(*room);
    const storage::Recovered& found = (*seen)->recovered();
    out.term = std::max(out.term, next(found.hard.term));
    auto journal = storage::open_rocks(folder, storage::OpenMode::write, found.identity);
    if (!journal) return journal.error();
    out.journals.push_back(std::move(*journal));
  }
  return out;
}

/// As if a leader had sent each node this room and its archive.
Result<void> install_room(NewFederation& federation,
                          const std::vector<storage::ArchiveRecord>& archive) {
  constexpr std::size_t chunk = limits::snapshot_chunk_bytes;
  room::Room& room = federation.room;
  std::string bytes;
  room.begin_snapshot();
  for (std::string piece; !(piece = room.next_snapshot_piece(chunk)).empty();) bytes += piece;
  const SnapshotMeta meta{room.applied(), federation.term, room.digest(), bytes.size()};
  storage::WriteBatch batch;
  batch.hard = HardState{federation.term, {}};
  batch.archive = archive;
  for (const auto& journal : federation.journals) {
    Result<void> done = journal->write(batch);
    for (std::uint32_t i = 0; done && i < meta.chunks(); ++i) {
      done = journal->write_snapshot_chunk(i, bytes.substr(i * chunk, chunk));
    }
    if (done) done = journal->finish_snapshot(meta);
    if (!done) return done;
  }
  return {};
}

Result<void> add_scripted_exams(HistoryPlayer& player, const Place& place, const Json& exams,
                                const std::vector<std::string>& orders) {
  const auto feeds = feeds_for(place, {});
  if (!feeds) return feeds.error();
  std::map<std::string, std::vector<hl7::Feed>> by_name;
  for (const hl7::Feed& feed : *feeds) by_name[feed.name] = {feed};
  for (std::size_t i = 0; i < orders.size(); ++i) {
    const auto feed = by_name.find(exams.at(i).at("feed"));
    if (feed == by_name.end()) return bad_value("an exam names an unknown feed");
    const auto order = understand(orders[i], feed->second, place.client.federation);
    if (!order) return order.error();
    player.add_exam(exams.at(i), order->submit);
  }
  return {};
}

Result<LogIndex> play_history(Place place, const Json& script,
                              const std::vector<std::string>& orders) {
  auto federation = open_new_federation(place, {script.at("from")});
  if (!federation) return federation.error();
  place.directory = federation->room.directory();
  HistoryPlayer player(federation->room);
  for (const Json& shift : script.at("shifts")) player.add_shift(shift);
  Result<void> done = add_scripted_exams(player, place, script.at("exams"), orders);
  if (done) done = player.play({script.at("until")});
  if (done) done = install_room(*federation, player.archive());
  if (!done) return done.error();
  return federation->room.applied();
}

}  // namespace

Result<LogIndex> write_demo_history(const Place& place, const std::filesystem::path& script) {
  const auto orders = read_hl7_file(script / "orders.mllp");
  if (!orders) return orders.error();
  const std::filesystem::path file = script / "script.json";
  try {
    return play_history(place, Json::parse(files::read(file).value_or("")), orders->messages);
  } catch (const Json::exception& wrong) {
    return bad_value(file.string() + ": " + wrong.what());
  }
}

}  // namespace vigie::cli
