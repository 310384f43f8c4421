// The client SDK: one connection to one centre of the federation at a time, any number of sessions
// on it, and going on elsewhere by itself when the centre is lost.
//
//   auto client = Client::make(options);
//   Session& session = (*client)->open({.role = Role::requester}, {handlers});
//   while (running) (*client)->poll(100_ms);
//
// A reading client uses Reader (reader.hpp) instead.
//
// One thread: everything happens, and every callback is called, inside poll(). What is asked for
// between two polls goes out in as few frames as possible.
//
// While a centre works alone, the client also connects to its local waiting room. Sessions,
// subscriptions and queries then cover both rooms (ops/docs/sdk.md).
//
// A node of a release before 0.4.0 is not used: the client goes on to the next centre, and
// trouble() says that this one must be upgraded.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "config/settings/client_file.hpp"
#include "messages/types/protocol/wire.hpp"
#include "nodes/client/connection.hpp"
#include "nodes/client/session.hpp"
#include "nodes/client/upload.hpp"

namespace vigie::client {

class LocalLink;

/// CLOCK_BOOTTIME of this machine.
BootTime boot_now();

struct ClientOptions {
  std::string name = "client";  ///< in histories and in the node's log
  std::string federation;       ///< empty: any
  link::KeyPair keys;
  std::vector<Endpoint> endpoints;  ///< in failover order, at least one
  std::string history;              ///< file to append to (ops/docs/format-history.md); empty: none
  Millis probe_after{500};  ///< a node that owes something and says nothing is asked whether it is
                            ///< there
  Millis silence{1500};     ///< and left when it says nothing for so long
  /// A node that has no leader for so long is left for the next centre, if there is one: longer
  /// than an election takes.
  Millis leaderless{5000};
  Millis backoff_min{50}, backoff_max{2000};  ///< pause when no centre can be reached
  std::function<BootTime()> now = boot_now;   ///< tests bring their own
  std::shared_ptr<Carrier> carrier;  ///< shared by many clients of a program; null: its own
  PersonId person = {};  ///< for whom a concentrator key queries and subscribes; 0: its own person
  /// The client's own centre, whose local room it prefers; empty: that of the first endpoint.
  std::string home = {};
  bool uses_local_room = true;  ///< false: a centre that works alone is one without a leader
};

/// How long to wait after all centres were tried in vain `rounds` times: an eighth longer each
/// time, so that a centre that is back is found after a small part of the time that it was away.
Millis pause_after(std::size_t rounds, const ClientOptions& options);

/// Reads the key file and turns addresses into endpoints.
/// @errors as link::read_key_file().
Result<ClientOptions> options_from(const settings::ClientSettings& settings);

struct ConnectionNews {
  std::string site;
  bool up = false;
  std::string why;    ///< of a loss or a refusal, for people
  Error reason = {};  ///< the same in code: text_of() has it in their language
  /// The centre does not answer. Otherwise the client may have left it because it has no service.
  bool is_silent() const;
};

class Client : private Lane {
 public:
  /// Begins to connect with the first poll(). @errors bad_configuration: no endpoint. io_error: the
  /// history cannot be written.
  static Result<std::unique_ptr<Client>> make(ClientOptions options);
  ~Client() override;
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  /// Sends what is due, waits at most `timeout` for something to happen, and tells about it.
  /// @errors io_error: the history can no longer be written; nothing more was sent.
  Result<void> poll(Millis timeout);
  /// poll() until `done()`, at most `patience`. @return done()
  bool poll_until(const std::function<bool()>& done, Millis patience);

  // For a program that waits for other things, too: poll(0) until has_more() is false, whenever a
  // descriptor of wires() is readable, pause() has passed, or something was asked for.
  bool has_more() const;
  Wires wires() const;
  /// How long nothing is to be done unless something comes.
  Millis pause() const;

  bool is_connected() const { return welcomed_; }
  /// Of the current connection, or the last one.
  const Welcome& welcome() const { return welcome_; }
  /// Why each centre could not be reached at the last try, a line each; empty when connected.
  std::string trouble(Language language = Language::english) const;

  /// The centres that have another key by now than the options say, with that: whoever keeps the
  /// file that they come from should know. A centre whose own key was good has told it, and the
  /// client goes by it.
  std::vector<Endpoint> changed_keys() const;

  /// Opens a session; it attaches as soon as there is a connection. The reference is good until
  /// forget() or the client's end.
  Session& open(SessionWish wish, SessionHandler handler);
  /// Ends a session here, without a Detach: send one before, if it is to end in the room too.
  void forget(Session& session);
  /// Renews a live session ahead of time, to learn now whether another login has taken it over.
  void renew(Session& session);

  /// Follows a desk without a session (Desk::all). `on_events(gap, events)`: with `gap`, events
  /// before were lost and `events` is the view. @param from Cursor; 0: from now.
  using OnEvents = std::function<void(bool gap, LogIndex cursor, const std::vector<Event>& events)>;
  /// @param session Whose desk, of those that are somebody's (Desk::reader); attached already.
  /// @return The subscription's number, for unsubscribe().
  std::uint32_t subscribe(Desk desk, LogIndex from, OnEvents on_events, SessionId session = {});
  void unsubscribe(std::uint32_t number);

  /// Asks about the applied state; asked again after a reconnection. `done` is called once with the
  /// whole reply; its code may be one of "not now" (50 to 69). At most 32 queries are under way,
  /// and the others wait in order. While over 10,000 wait, the oldest for over 2 s, a new one gets
  /// busy.
  void query(QueryKind kind, std::string argument, std::function<void(const QueryReply&)> done,
             bool linearizable = false);
  /// The same for a query with a reason or a person. Its `query` and `seen` are filled in here.
  void send_query(Query query, std::function<void(const QueryReply&)> done);
  /// The same to one room. Without a local room, a query to it gets wrong_state at once.
  void send_query_to(RoomKind room, Query query, std::function<void(const QueryReply&)> done);

  /// A centre that fails as it did the last time is told of again no sooner than `backoff_max`
  /// later.
  std::function<void(const ConnectionNews&)> on_connection;
  std::function<void(const Complaint&)> on_complaint;
  /// This centre has lost the majority, or is back.
  std::function<void(const CentreNews&)> on_news;
  /// As it was last told; a node that says nothing of it has one.
  const CentreNews& news() const { return news_; }
  /// local() or works_alone() has changed.
  std::function<void(const LocalStatus&)> on_local;
  /// The state of the local room at local_site(); `closed` while no centre has reported one.
  const LocalStatus& local() const;
  const std::string& local_site() const;
  /// Whether new work goes to that local room.
  bool works_alone() const;
  /// The centre that answers for this exam; without an exam, the one that takes new work.
  const std::string& site_of(ExamId exam = {}) const;

  LogIndex seen() const override { return seen_; }
  void begin_anew(LogIndex index) override { seen_ = index; }
  BootTime now() const override { return options_.now(); }

 private:
  friend class LocalLink;

  static constexpr Millis forever{600'000};
  struct Asked {
    Query query;
    std::string json;
    std::function<void(const QueryReply&)> done;
    BootTime since;
    bool has_moved = false;  ///< away from a stalled disk
  };
  struct Watch {
    Desk desk = Desk::none;
    Cursor cursor;
    OnEvents on_events;
    BootTime again_at;
    SessionId session;  ///< with Desk::all, any one: naming it asks for a view
  };

  struct Uploading {
    Incarnation incarnation;
    RequestNo request;
    Upload upload;
  };

  explicit Client(ClientOptions options);
  void push(ClientMessage message) override {
    if (!std::exchange(was_owed_, true)) heard_at_ = now();  // silence counts from here
    outbox_.push_back(std::move(message));
  }
  History& history() override { return history_; }
  void renamed(SessionId from, Session& session) override;

  // These concern this connection alone. LocalLink chooses between the two.
  Session& open_here(SessionWish wish, SessionHandler handler);
  void subscribe_here(std::uint32_t number, Desk desk, LogIndex from, OnEvents on_events,
                      SessionId session);
  void unsubscribe_here(std::uint32_t number);
  void refresh_view(std::uint32_t number);
  LogIndex cursor_of(std::uint32_t number) const;
  void query_here(Query query, std::function<void(const QueryReply&)> done);
  Millis pause_here(Millis timeout) const { return frames_.empty() ? time_left(timeout) : 1_ms; }
  Result<void> send_due();
  void receive(Millis timeout);

  Result<void> send_due_on_both();
  Hello hello() const;
  Result<void> flush();
  void pack(std::vector<ClientMessage>& batch);
  void connect();
  Endpoint next_endpoint() const;
  void leave(const Error& why);
  void run_timers();
  Millis time_left(Millis timeout) const;
  bool is_owed() const;
  void note_leader(Errc code);
  bool may_leave() const;
  bool moves_from_stalled_disk(Asked& asked);
  void take(std::string_view frame);
  void handle(Welcome& welcome);
  void handle(ClientAnswer& answer);
  void handle(RenewAck& ack);
  void handle(Cover& cover);
  void handle(Gap& gap);
  void handle(QueryReply& reply);
  void ask_waiting();
  void report_refused_queries();
  void handle(Complaint& complaint);
  void handle(CentreNews& news);
  void subscribe(std::uint32_t number, Watch& watch);
  void tell(std::uint32_t number, Watch& watch, Cursor::Verdict verdict,
            const std::vector<Event>& events);
  Session* session(SessionId id) const;
  // client_uploads.cpp
  UploadPart resume_upload(const ClientRequest& request);
  void pack_uploads();
  void handle(UploadAck& ack);
  void refuse_upload(SessionId id, Errc code);
  void end_upload(const ClientAnswer& answer);

  ClientOptions options_;
  History history_;
  Connection connection_;
  std::size_t endpoint_ = 0;
  Endpoint connected_;  ///< or being connected: that one, with the key that it is tried with
  std::map<std::string, std::vector<PublicKey>> centre_keys_;  ///< as a centre told, by name
  std::vector<std::size_t> tried_;  ///< by endpoint: handshakes that failed, so the next key's turn
  std::vector<Error> trouble_;      ///< by endpoint; ok: not tried yet
  std::vector<BootTime> told_at_;   ///< by endpoint: of that trouble
  std::size_t failures_ = 0;        ///< since the last Welcome
  bool connecting_ = false;
  bool was_owed_ = false;  ///< when the timers were last looked at
  bool welcomed_ = false;
  std::optional<Error> leaving_;  ///< after this round
  Welcome welcome_;
  CentreNews news_{true, {}};
  BootTime connect_at_, heard_at_, probed_at_;
  BootTime leaderless_since_;  ///< 0: the node's last answer was of a room that has a leader

  std::vector<std::unique_ptr<Session>> sessions_;
  std::vector<std::unique_ptr<Session>> forgotten_;
  std::unordered_map<SessionId, Session*> by_id_;
  std::unordered_map<std::uint32_t, Session*> by_subscription_;
  std::map<std::uint32_t, Watch> watches_;
  std::uint32_t next_subscription_ = 1;
  std::map<std::uint64_t, Asked> queries_;
  std::uint64_t next_query_ = 1;
  std::uint64_t last_query_sent_ = 0;  ///< on this connection; those after it wait
  std::size_t queries_in_flight_ = 0;
  /// Their callbacks are called by the next poll(), so that one may ask again without recursion.
  std::vector<std::pair<Errc, std::function<void(const QueryReply&)>>> refused_queries_;
  std::int64_t frames_read_ = 0;  ///< on this connection, since the last read receipt

  std::map<SessionId, Uploading> uploads_;
  std::vector<ClientMessage> outbox_;
  std::deque<std::string> frames_;  ///< ready to go
  LogIndex seen_;

  std::uint64_t room_ = 0;       ///< the local room that this connection is for; 0: the shared room
  bool has_fresh_news_ = false;  ///< news_ was set in this round
  std::unique_ptr<LocalLink> local_;
};

}  // namespace vigie::client
