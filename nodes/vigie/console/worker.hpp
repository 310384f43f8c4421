// One user of a client, running on its own thread: the base of the interactive consoles (desk.hpp)
// and of their --auto counterparts (automatic_workers.cpp).
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/text/service_notices.hpp"
#include "nodes/vigie/text/typed_query.hpp"

namespace vigie::cli {

/// How long, how many, how fast; for --auto.
struct ConsoleFlags {
  std::vector<std::string> people;
  bool automatic = false;
  double seconds = 0;  ///< of the exam's reading, acquiring, regulating
  double run_seconds = 0;
  int count = 0;  ///< done, by all together; 0: no end
  bool accept_at_once = false;
  std::string post;
  std::string report;  ///< file of the text that `signer` alone signs
};

/// No object: there is none.
Json json_in(const QueryReply& reply);

/// Whether the event's exam can be new on a technologist's list. If so, the event has a card.
bool brings_to_acquisition(const Event& event);
/// The exam of `state`, which must have one, for offer_json() and offer_line().
Event assignment_in(const Place& place, const ReaderState& state);
/// Whether a reader who loses an exam in this way can still sign it, as a late report.
bool leaves_late_report(EventKind kind);
/// Whether the exam is no longer the reader's after this answer to a signature.
bool ends_reading(const Answer& answer);
/// Whether the room has taken a signature, as the report or as a late one.
bool is_recorded(const Answer& answer);

class Worker {
 public:
  Worker(const Globals& globals, const ConsoleFlags& flags, Place place)
      : globals_(globals), flags_(flags), place_(std::move(place)) {}
  virtual ~Worker() = default;
  Worker(const Worker&) = delete;
  Worker& operator=(const Worker&) = delete;

  /// Connects, opens, works until the end; the exit code.
  virtual int run() = 0;

 protected:
  /// Opens the sessions.
  virtual Result<void> begin() = 0;
  /// Called after each poll.
  virtual void work(BootTime) {}
  /// Detaches the sessions, and waits briefly for the room to confirm it.
  virtual void end();

  /// @param use What the console needs it for.
  Result<void> need_directory(const std::string& use = {}) const;
  /// @errors unreachable: why each centre was not.
  Result<void> connect();
  virtual void at_connection(const client::ConnectionNews& news);
  /// A centre is cut off, or back in service.
  void at_news(const CentreNews& news);
  /// A centre awaits a confirmation, works alone, returns or has returned.
  virtual void at_local(const LocalStatus& status);
  /// A line: {"op": op, "who": name, ...more}.
  virtual void emit(const std::string& op, Json more, const std::string& text) const;
  /// The line "heard", about an event of an exam.
  void emit_event(ExamId exam, EventKind kind, const std::string& detail,
                  const std::string& text) const;
  virtual void refused(const Command& command, const Answer& answer);
  /// Says what becomes of the session; `lost` ends the work.
  virtual client::SessionHandler handler();
  void print_attached(const client::Session& session, const Answer& answer,
                      const std::string& text) const;
  void print_signed(const Sign& sign, const Answer& answer) const;
  void print_reading_started(ExamId exam) const;
  void print_taken(const Event& event, const std::string& which = {},
                   const std::string& advice = {}) const;
  void print_accepted(const Accept& accept, const Answer& answer,
                      const std::string& more = {}) const;
  void print_complete(ExamId exam, const Answer& answer) const;
  AcceptMode accept_mode() const;
  Result<void> open_reader(client::SessionHandler session_handler);
  /// Those whom the client file speaks for, by hospital: a centre's concentrator carries the
  /// sessions of all of them.
  void open_technologists();
  /// Null if no technologist of this client works for that hospital.
  client::Session* session_for(EstablishmentId establishment) const;
  /// Every query about exams goes through here. A concentrator that carries technologists
  /// (open_technologists()) asks again for the technologist of the exam's hospital if the node
  /// withholds the exam from the concentrator itself.
  void send_query(Query query, std::function<void(const QueryReply&)> done) const;
  /// Nothing is said of a reply that is old or does not come.
  void query_quietly(QueryKind kind, const std::string& argument, OnReply<Json> then) const;
  template <class Reply>
  void query_quietly(const std::string& argument, OnReply<Reply> then) const {
    query_quietly(query_kind<Reply>, argument, read_then(std::move(then)));
  }
  void fetch_exam(ExamId exam, OnReply<replies::ExamDetail> then) const {
    query_quietly(place_.exam(exam), std::move(then));
  }
  /// Each exam that waits for its images.
  void each_to_acquire(const std::function<void(ExamId, EstablishmentId)>& then) const;
  client::SessionWish wish(Role role, Desk desk) const;
  /// A signal, --seconds or --count ends it.
  bool is_over() const;
  /// With --count: what is under way is the last.
  bool is_last_one() const;

  const Globals& globals_;
  const ConsoleFlags& flags_;
  Place place_;
  ServiceNotices service_{place_};
  std::uint64_t announced_room_ = 0;
  std::shared_ptr<client::Client> client_;
  client::Session* session_ = nullptr;  ///< sends typed commands; null: there is none
  bool lost_ = false;
  int lost_code_ = try_again;

 private:
  std::map<EstablishmentId, client::Session*> hospital_sessions_;
  std::map<std::string, PersonId>
      technologists_;  ///< that a concentrator carries, by hospital name
};

using MakeWorker = std::unique_ptr<Worker> (*)(const Globals&, const ConsoleFlags&, Place);
template <class Kind>
std::unique_ptr<Worker> make_worker(const Globals& globals, const ConsoleFlags& flags,
                                    Place place) {
  return std::make_unique<Kind>(globals, flags, std::move(place));
}
/// One of the `count` workers of --auto.
std::unique_ptr<Worker> automatic_worker(const Globals& globals, const ConsoleFlags& flags,
                                         Place place, Role role, std::size_t index,
                                         std::size_t count);

/// Runs a console, or with --auto its counterpart, for each chosen person on a thread of its own,
/// until the flags' end or a signal. @return The worst exit code.
int run_all(const Globals& globals, const ConsoleFlags& flags, Role role, MakeWorker make_console);

/// Whom the client file is of; --person NAME...; else with --auto everybody of `role`, else the
/// first.
/// @errors bad_configuration: --person is somebody else than the client file's.
Result<std::vector<Place>> choose_people(const Globals& globals, const ConsoleFlags& flags,
                                         Role role);

/// The flags that `read`, `regulate` and `acquire` have in common.
void add_console_flags(CLI::App& subcommand, ConsoleFlags& flags);

}  // namespace vigie::cli
