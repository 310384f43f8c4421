// Makes a session in the shared room and its counterpart in a local room look like one Session.
// The program holds the shared one. Without a local room, everything passes through unchanged.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "nodes/client/reader_rooms.hpp"
#include "nodes/client/room_choice.hpp"
#include "nodes/client/session.hpp"

namespace vigie::client {

class SessionPair : public SessionRouter, public std::enable_shared_from_this<SessionPair> {
 public:
  /// @param choice Must outlive this object.
  SessionPair(const RoomChoice& choice, const SessionWish& wish, SessionHandler handler);

  /// The handler to open the session in `room` with.
  SessionHandler handler_for(RoomKind room);
  void set_shared(Session& session);
  Session& shared() const { return *shared_; }
  /// Null: none.
  Session* local() const { return local_; }
  bool is_live(RoomKind room) const;

  /// Whether a local session should be opened now.
  bool wants_local() const;
  SessionWish local_wish() const;
  void set_local(Session& session);
  /// Sends what the local session left unanswered to the shared room. The caller then forgets it.
  void release_local();
  /// The local room is gone.
  void on_room_closed();
  /// The program has forgotten the session.
  void abandon() { is_abandoned_ = true; }
  /// Follows the RoomChoice. Not from within a session's callback.
  void step();

  /// The room whose view the session shows.
  RoomKind active() const;
  /// True while a reader's events come from both rooms.
  bool is_merging() const { return reader_ && reader_->is_merging(); }
  std::vector<Event> merged_view() const {
    return as_events(reader_state().value_or(ReaderState{}));
  }
  /// Also hears the merged events and views, while is_merging().
  std::function<void(bool is_view, const std::vector<Event>&)> on_merged;

  void send(Command command, Done done) override;
  void send_to(RoomKind room, Command command, Done done) override;
  void come_back() override;
  const Session& active_session() const override;
  const Session& serving_session() const override;
  ReaderMode mode() const override;
  bool has_missed_offer() const override;
  std::size_t unanswered_locally() const override;
  std::optional<ReaderState> reader_state() const override;

 private:
  Session* session_in(RoomKind room) const { return room == RoomKind::local ? local_ : shared_; }
  RoomKind serving() const;
  void send_shared(Command command, Done done);
  void send_local_first(Command command, Done done);
  void send_mode(RoomKind room, Done done);
  void detach(Done done);
  void follow_switch();
  void keep_reader_in_one_room();
  void on_attached(RoomKind room, Answer answer);
  void on_event(RoomKind room, Event event);
  void on_view(RoomKind room, std::vector<Event> view);
  void on_lost(RoomKind room, const Answer& answer);
  void on_reader(RoomKind room);
  void on_stored_locally(const Command& command);
  void take_state(RoomKind room, bool is_view);
  void show_state(bool may_repeat);
  void show_merged_view();
  void rename(RoomKind room, Event& event) const;

  const RoomChoice& choice_;
  SessionWish wish_;
  AcceptMode accept_ = wish_.accept;  ///< for the next Attach
  SessionHandler handler_;
  Session* shared_ = nullptr;
  Session* local_ = nullptr;
  std::optional<ReaderRooms> reader_;  ///< for a session with Desk::reader
  std::optional<ReaderState> shown_;   ///< as the handler last got it
  bool is_restoring_ = false;          ///< SessionWish::restores_mode
  RoomKind followed_ = RoomKind::shared;
  bool has_left_ = false;    ///< its last command was Detach
  bool is_refused_ = false;  ///< by a local room that takes no new work
  bool is_abandoned_ = false;
};

/// A local room reports an exam that it has handed over as closed, but it goes on in the shared
/// room.
constexpr bool is_hidden(const Event& event) { return event.kind == EventKind::exam_removed; }

/// Whether a subscriber of `desk` is shown what `room` sent. A regulator's queue is one room's.
constexpr bool is_shown(Desk desk, bool is_view, RoomKind room, RoomKind active) {
  return room == active || (!is_view && desk != Desk::regulator);
}

}  // namespace vigie::client
