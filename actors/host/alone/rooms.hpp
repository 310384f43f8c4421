// The shared waiting room and, while the centre works alone, the local one: two Hosts on one
// thread.
//
// Rooms routes each input to its Host, opens and closes the local room as LocalMode decides, and
// keeps an order from being read as final in both. While the centre is in service and has no local
// room, it only forwards. Like Host, it owns no thread, socket or clock.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "actors/host/alone/local_mode.hpp"
#include "actors/host/alone/local_ports.hpp"
#include "actors/host/alone/local_record.hpp"
#include "actors/host/alone/second_readings.hpp"
#include "actors/host/host.hpp"

namespace vigie::actors {

class LocalOpening;

class Rooms {
 public:
  using Done = std::function<void(const Answer&)>;
  /// Then a reader may confirm: a lead's unattended screen must not keep a stroke waiting.
  static constexpr Millis confirmer_timeout = 2_min;
  /// A resumed room may be a restored copy. It takes no order and sends no report until the centre
  /// is in service, or its peers have had this long to refuse it.
  static constexpr Millis probation = 5_s;

  /// @param shared Must outlive it. A local room of an earlier process is resumed by pump().
  Rooms(Host& shared, LocalRoomSetup setup, Now now);
  ~Rooms();
  Rooms(const Rooms&) = delete;
  Rooms& operator=(const Rooms&) = delete;

  // Inputs. Call pump() after a batch of them. Peers and disks talk to their Host directly.
  /// Goes to the room that the connection's Hello named.
  void on_client(Now now, ClientInput input);
  void on_client_gone(Connection connection);
  /// As this node. A new order is refused while the local room is open (no_leader), or while only
  /// the local room has that order (busy).
  void propose_shared(Now now, Command command, Done done);
  /// As this node; no_leader without a local room. It marks new exams as final or preliminary, and
  /// completes a ReadHere from the shared copy.
  void propose_local(Now now, Command command, Done done);
  void on_time(Now now);
  /// As Host::pump(), for both rooms.
  bool pump(Now now);
  void stop();
  BootTime next_deadline(Now now) const;

  Host& shared() { return shared_; }
  /// Null while there is none. Valid until the next pump().
  Host* local();
  /// As clients were told.
  const LocalStatus& status() const { return shared_.local_room().status; }

 private:
  // rooms.cpp: opening and closing
  Local to_shared();
  void work(Now now);
  void follow_quarantine(Now now);
  void exchange(Now now);
  bool is_frozen() const;
  bool is_local_stuck() const;
  void follow_readings(Now now);
  LocalMode::Facts facts() const;
  std::string_view obstacle() const;
  void follow_mode(Now now);
  void open_journal(Now now);
  void report_unusable(const Error& error, BootTime retry_at);
  void resume(Now now, const LocalRecord& record);
  void stop_shared_orders();
  void store_record(Now now);
  void close(Now now);
  void settle_doubts(Now now);
  LocalState state_to_announce() const;
  void announce(Now now);
  void record_change(const LocalRoomView& view);

  // rooms_routing.cpp: what enters each room
  Host* host_of(Connection connection);
  void choose_room(Connection connection, std::uint64_t room);
  Errc admit_shared(const Command& command) const;
  void prepare_local(Command& command) const;
  bool may_be_final(const Request& request) const;
  void copy_exams_of_arrived_studies(Now now);

  // rooms_query.cpp: QueryKind::local
  void list_local_exams(codec::LocalSummary& summary);
  void answer_local_query(Now now, Host& host, AskedQuery asked);
  void reply_to_local_query(Now now, const AskedQuery& asked);

  Host& shared_;
  const LocalRoomSetup setup_;
  LocalMode mode_;
  LocalState followed_ = LocalState::closed;  ///< the last state of mode_ that was acted upon
  OrdersInDoubt doubts_;
  LogIndex studies_searched_;  ///< the local room's index at the last search for arrived studies
  std::set<ExamId> uncopied_;  ///< the exams that it found
  LocalClaims claims_{to_shared()};
  LateReopenings reopenings_{to_shared()};
  std::unique_ptr<LocalOpening> opening_;
  /// The room that each connection named, except those of the shared room.
  std::map<Connection, std::uint64_t> local_connections_;
  std::vector<AskedQuery> confirmations_;           ///< answered once the room is open
  BootTime probation_ends_;                         ///< 0: it is over
  std::vector<std::pair<Command, Done>> deferred_;  ///< by propose_local(), until then
  PersonId confirmed_by_;
  std::uint64_t last_room_ = 0;  ///< the newest id that this process has used
  UtcTime served_until_;         ///< the last time in service; 0: unknown
  bool has_leftover_ = false;    ///< an earlier process left a journal that is not open yet
  Errc journal_error_ = Errc::ok;
  BootTime open_at_, probe_at_;  ///< after a failure, these are not tried again before
  bool is_probing_ = false;      ///< a proposal that will settle the doubts is under way
  bool is_idle_ = false;         ///< work() has nothing to do until the time or the service changes
  bool needs_pump_ = false;      ///< work() gave a Host something to do
};

}  // namespace vigie::actors
