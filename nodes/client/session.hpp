// One session of a client: one person (or system) in one role, over any number of connections and
// centres (design D6, D7, D8). Pure: it is told what arrived and what time it is, and says through
// its Lane what to send.
//
// After a reconnection:
//   settling   every request that has no answer yet is sent again *under its old incarnation and
//              number*: what was applied is answered from the room's memory, never done twice
//   attaching  once all are answered: Attach with the next incarnation, numbers from 1
//              (a report does not wait for that when nobody leads: the door keeps it, and files it
//              even when the session is lost meanwhile)
//   live       subscription from the cursor, a renewal, then what was queued meanwhile
// Only when the session itself had ended (no_session: its lease ran out) can the room not tell any
// more whether a request was applied. Such requests are sent again with new numbers after the
// attach. Nothing is done twice then either: Submit goes by its order key, Sign and Preliminary by
// the report id, everything about an assignment by its epoch (a second time is STALE), claims and
// what follows them by the claim (NOT_HOLDER, WRONG_STATE), the rest sets what is set already.
#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "messages/types/base/limits.hpp"
#include "messages/types/protocol/wire.hpp"
#include "nodes/client/cursor.hpp"
#include "nodes/client/history.hpp"

namespace vigie::client {

class Session;

/// While a centre works alone it has a local waiting room beside its copy of the shared one.
enum class RoomKind : std::uint8_t { shared, local };

/// What a session needs of its client.
class Lane {
 public:
  virtual ~Lane() = default;
  virtual void push(ClientMessage message) = 0;
  virtual BootTime now() const = 0;
  /// The highest log index that this client was shown.
  virtual LogIndex seen() const = 0;
  /// What was seen was of another log: the federation was made anew, and is at `index`.
  virtual void begin_anew(LogIndex index) = 0;
  virtual History& history() = 0;
  /// The session goes on under the id that the room named.
  virtual void renamed(SessionId from, Session& session) = 0;
};

struct SessionWish {
  PersonId person{};  ///< 0: the key's own; another only with a concentrator's key
  Role role = Role::none;
  SiteId site{};  ///< centre of the post; with 0 the node finds a reader's
  std::string post{};
  AcceptMode accept = AcceptMode::manual;
  Desk desk = Desk::none;     ///< subscribed to as long as the session lives
  SessionId id{};             ///< 0: drawn at random
  Incarnation incarnation{};  ///< last one known of `id`; 0: a new session
  /// The session exists only in a local room, as when a reader regulates there. It is lost with
  /// wrong_state when that room closes, or if there is none.
  bool is_local_only = false;
  /// For a reader whose program polls all the time: 9 s of silence, or Client::forget(), take the
  /// reader out of contact, and the client leaves a node that is silent.
  bool reports_contact = false;
  /// Declares the reader's last mode again if the room has forgotten it, after an hour out of
  /// contact. Needs ClientOptions::uses_local_room.
  bool restores_mode = false;
};

/// Called from Client::poll(). Any may be empty; all may call methods of Session and Client.
struct SessionHandler {
  std::function<void(Session&, const Answer&)> attached;  ///< at first, and after each reconnection
  std::function<void(Session&, const Event&)> event;      ///< each event once, in order
  /// Events were lost, or this is the beginning: what the desk shows now.
  std::function<void(Session&, const std::vector<Event>&)> view;
  std::function<void(Session&)> lease;  ///< holds_until() moved
  /// It is over: what is in hand may be given to somebody else. Told once, until it is renewed.
  std::function<void(Session&)> lease_over;
  /// Nobody leads now, and the centre keeps this report on its disk until somebody does: it is not
  /// lost, and with nobody yet. Told once; `Done` comes when it is in the room.
  std::function<void(Session&, const Command&)> kept;
  /// The session is over: superseded (another program goes on with it), unauthorised, site_full...
  std::function<void(Session&, const Answer&)> lost;
  /// With Desk::reader: the whole state, after each connection and each change. It follows the
  /// events of that change, and may repeat the previous one.
  std::function<void(Session&, const ReaderState&)> reader = {};
};

/// Told once. `code` is the room's; never one of "try again" (50 to 69) but `kept`: the session is
/// over before the room has this report, and the centre that keeps it hands it on all the same.
/// And `busy`: see Session::send().
using Done = std::function<void(const Answer&)>;

/// Sends a session's commands to the shared or a local room. Client gives each session one.
class SessionRouter {
 public:
  virtual ~SessionRouter() = default;
  virtual void send(Command command, Done done) = 0;
  virtual void send_to(RoomKind room, Command command, Done done) = 0;
  virtual void come_back() = 0;
  /// In the room that takes new work.
  virtual const Session& active_session() const = 0;
  /// In the room of the exam that the reader holds; otherwise the active one.
  virtual const Session& serving_session() const = 0;
  virtual ReaderMode mode() const = 0;
  virtual bool has_missed_offer() const = 0;
  virtual std::size_t unanswered_locally() const = 0;
  virtual std::optional<ReaderState> reader_state() const { return std::nullopt; }
};

class Session {
 public:
  enum class State { waiting, settling, attaching, live, lost, detached };

  Session(Lane& lane, SessionWish wish, SessionHandler handler);
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;

  /// Numbers and sends `command`; until it is answered it is sent again as often as needed, here
  /// or at another centre. At most 32 are under way, the rest waits in order. `done` gets
  /// too_large at once when it fits no frame, superseded when the session is lost (kept: see Done).
  /// While over 100,000 wait, the oldest for over 2 s, it gets busy from the next poll and nothing
  /// is sent; a report is never refused so. Once its Detach is done a session stays `detached`,
  /// until something more is sent. While a centre works alone, the command goes to the room that
  /// has its exam. A report that had to wait for a centre is not held for its side: it is sent
  /// once more, with SideCheck::is_queued.
  void send(Command command, Done done = {});
  /// The same to one room. `done` gets wrong_state if there is no local room, or if it closes.
  void send_to(RoomKind room, Command command, Done done = {});
  /// After its Detach: attaches again, with nothing to send. Else does nothing.
  void come_back();

  SessionId id() const { return id_; }
  Incarnation incarnation() const { return incarnation_; }
  State state() const { return (router_ ? router_->active_session() : *this).state_; }
  const SessionWish& wish() const { return wish_; }
  /// Without an answer, or not sent yet.
  std::size_t unanswered() const {
    return unanswered_here() + (router_ ? router_->unanswered_locally() : 0);
  }
  /// Until when, on this client's CLOCK_BOOTTIME, nobody else is given what this session holds:
  /// send mark + 0.9 lease. 0: never renewed, or not since an exam was put into its hand.
  BootTime holds_until() const { return serving().holds_until_; }
  bool holds() const { return lane_.now() < holds_until(); }
  /// All events of the desk up to here were taken.
  LogIndex cursor() const { return cursor_.index(); }
  /// Of both rooms, and without an exam whose signed report a centre has stored. Nothing until a
  /// node has sent it. It is up to date already while the events of a change are handled.
  std::optional<ReaderState> reader_state() const {
    return router_ ? router_->reader_state() : reader_;
  }
  /// What the reader was offered or holds, as the desk told; 0: nothing.
  ExamId exam() const { return serving().exam_; }
  const Epoch& epoch() const { return serving().epoch_; }
  /// Of a reader, as the desk told: away, since his offer ran out for example. off: not told yet.
  ReaderMode mode() const { return router_ ? router_->mode() : mode_here(); }
  /// The reader is away because an offer expired, and has not set a mode since.
  bool has_missed_offer() const {
    return router_ ? router_->has_missed_offer() : has_missed_offer_here();
  }

  // What the client tells.
  /// unanswered(), without the local room's.
  std::size_t unanswered_here() const { return unanswered_ + backlog_.size() + refused_.size(); }
  /// Whether the node's silence is a sign of its failure.
  bool awaits_node() const {
    return unanswered_here() > 0 ||
           (wish_.reports_contact && state_ == State::live && unanswered_renewals_ > 2);
  }
  /// See Client::renew().
  void renew_early();
  void on_forgotten();
  void on_connected();
  void on_disconnected();
  void on_answer(const ClientAnswer& message);
  /// The node has acknowledged a part of the large request that is being uploaded.
  void on_upload_progress();
  void on_renewed(const RenewAck& ack);
  void on_cover(const Cover& cover);
  void on_gap(const Gap& gap);
  /// The node refused the subscription: it is asked for again a little later.
  void on_complaint();
  void on_time();
  /// When on_time() has something to do. Cheap.
  BootTime next_time() const { return next_time_; }
  std::uint32_t subscription() const { return subscription_; }
  void set_subscription(std::uint32_t number) { subscription_ = number; }

 private:
  friend class SessionPair;

  struct Asked {
    Command command;
    Done done;
    bool is_kept = false;   ///< a centre has this report on its disk
    bool is_large = false;  ///< a directory above limits::client_frame_bytes
    BootTime since{};
    bool saw_outage = false;  ///< it has waited while the session had no connection
  };
  struct Sent : Asked {
    RequestNo request;
    int attempts = 0;
    bool answered = false;
    BootTime retry_at{};
  };

  const Session& serving() const { return router_ ? router_->serving_session() : *this; }
  ReaderMode mode_here() const { return reader_ ? reader_->mode : ReaderMode::off; }
  bool has_missed_offer_here() const {
    return reader_ && reader_->off_duty == OffDuty::missed_offer;
  }
  void send_here(Command command, Done done);
  bool is_overloaded() const;
  bool resends_as_queued(Sent& sent);
  void come_back_here();
  /// Takes back the unanswered commands that match. One that was sent may still be applied.
  std::vector<Asked> withdraw(bool (*matches)(const Command&));
  /// Subscribes again, beginning with a view.
  void refresh_view();
  void send_next(Asked asked);
  void transmit(Sent& sent);
  void pump();
  bool may_send(const Asked& asked) const;
  void settle();
  void settled();
  bool hand_in();
  void attach();
  void attached(const Answer& answer);
  void answered(Sent& sent, const Answer& answer);
  Done use_up(Sent& sent);
  void refuse_unreadable();
  void try_again(Sent& sent, const Answer& answer);
  void finish(Sent& sent, const Answer& answer);
  void requeue(Sent& sent);
  void take_up_requeued();
  void drop_answered();
  void lose(const Answer& answer);
  void subscribe();
  void renew();
  void tell(Cursor::Verdict verdict, std::vector<Event> events, std::optional<ReaderState> reader);
  void take_reader(ReaderState reader, const std::vector<Event>& events);
  void claim_anew();
  void watch_lease(BootTime now);
  void due(BootTime at);

  Lane& lane_;
  SessionRouter* router_ = nullptr;
  SessionWish wish_;
  SessionHandler handler_;
  SessionId id_;
  Incarnation incarnation_;
  Incarnation asked_;  ///< highest that was ever asked for
  State state_ = State::waiting;
  std::deque<Sent> window_;  ///< consecutive numbers
  std::size_t unanswered_ = 0;
  std::deque<Asked> backlog_;
  std::vector<Asked> requeued_;
  std::vector<Done> refused_;  ///< as busy; on_time() calls them
  bool is_shut_out_ = false;   ///< nothing can be decided where it is, as it was told last
  bool has_left_ = false;      ///< its own Detach ended it
  RequestNo next_;
  BootTime attach_again_, renew_at_, subscribe_at_, next_time_;
  int attach_attempts_ = 0;
  Millis lease_;
  BootTime holds_until_, holds_mark_;
  std::uint32_t subscription_ = 0;
  Cursor cursor_;
  std::vector<Event> early_events_;  ///< of a reader's long cover, until its last part arrives
  std::optional<ReaderState> reader_;
  ExamId exam_;  ///< that the lease covers
  Epoch epoch_;
  int unanswered_renewals_ = 0;
  bool is_over_told_ = false;
};

/// Is this a "not now" (50 to 69), or of a node that applies nothing more? The same request, same
/// number, is sent again.
constexpr bool is_temporary(Errc code) {
  return (static_cast<int>(code) >= 50 && static_cast<int>(code) < 70) ||
         code == Errc::apply_halted;
}

/// About how many bytes of a frame `message` takes; never less than it does.
std::size_t frame_bytes(const ClientMessage& message);

/// A random id other than 0: for sessions and reports.
std::uint64_t draw_id();

}  // namespace vigie::client
