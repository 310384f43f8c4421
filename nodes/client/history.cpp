#include "nodes/client/history.hpp"

#include <fcntl.h>
#include <fmt/core.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <nlohmann/json.hpp>
#include <utility>

#include "nodes/client/sight.hpp"

namespace vigie::client {
namespace {

using HistoryJson = nlohmann::ordered_json;

std::string hex_id(std::uint64_t value) { return fmt::format("{:016x}", value); }
HistoryJson epoch_json(const Epoch& epoch) {
  return HistoryJson::array({epoch.origin, epoch.index});
}
HistoryJson order_json(const OrderKey& key) {
  return HistoryJson::array({key.legal_entity.value, key.authority, key.number});
}

/// What of each command is evidence; the others have a name only.
struct CommandFields {
  HistoryJson& line;

  template <class C>
  void operator()(const C& command) const {
    if constexpr (requires { command.exam.value; }) line["exam"] = command.exam.value;
    if constexpr (requires { command.exam.key; }) reference(command.exam);
    if constexpr (requires { command.epoch.index; }) line["epoch"] = epoch_json(command.epoch);
    if constexpr (requires { command.report.value; }) line["report"] = hex_id(command.report.value);
    if constexpr (requires { command.report.value; } && requires { command.text; }) {
      line["text"] = hex_id(text_hash(command.text));
    }
    if constexpr (requires { command.urgency; }) line["urgency"] = name_of(command.urgency);
  }
  void operator()(const Attach& command) const {
    line["person"] = command.person.value;
    line["role"] = name_of(command.role);
    line["site"] = command.site.value;
  }
  void operator()(const Submit& command) const {
    line["message"] = command.message_id;
    line["orders"] = HistoryJson::array();
    for (const Request& request : command.requests)
      line["orders"].push_back(order_json(request.key));
  }
  void operator()(const ApplyDirectory& command) const {
    line["version"] = command.directory.version;
  }

 private:
  void reference(const ExamRef& ref) const {
    if (ref.id) {
      line["exam"] = ref.id.value;
    } else {
      line["order"] = order_json(ref.key);
    }
  }
};

}  // namespace

/// Starts with the common keys.
class History::Line {
 public:
  Line(const History& history, BootTime t, std::string_view op)
      : json{{"t", t.value}, {"client", history.client_}, {"op", op}} {
    if (history.room_ != 0) json["room"] = hex_id(history.room_);
  }
  HistoryJson& operator[](const char* key) { return json[key]; }
  std::string text() const {
    return json.dump(-1, ' ', false, HistoryJson::error_handler_t::replace) + '\n';
  }

  HistoryJson json;
};

std::uint64_t text_hash(std::string_view text) {
  std::uint64_t hash = 0xcbf29ce484222325ull;
  for (const char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3ull;
  return hash;
}

History::History(History&& other) noexcept { *this = std::move(other); }

History& History::operator=(History&& other) noexcept {
  std::swap(fd_, other.fd_);
  std::swap(room_, other.room_);
  std::swap(client_, other.client_);
  std::swap(lines_, other.lines_);
  return *this;
}

History::~History() {
  if (fd_ < 0) return;
  (void)flush();  // nobody is left to be told
  ::close(fd_);
}

Result<History> History::open(const std::string& path, std::string_view client) {
  History history;
  history.fd_ = ::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
  if (history.fd_ < 0) {
    return Error{Errc::io_error, path + ": cannot append: " + std::strerror(errno)};
  }
  history.client_ = client;
  return history;
}

void History::connected(BootTime t, std::string_view site, BootCount boot) {
  if (!is_on()) return;
  Line line(*this, t, "connected");
  line["site"] = site;
  line["boot"] = boot.value;
  lines_ += line.text();
}

void History::disconnected(BootTime t, std::string_view site, std::string_view why) {
  if (!is_on()) return;
  Line line(*this, t, "disconnected");
  line["site"] = site;
  line["why"] = why;
  lines_ += line.text();
}

void History::invoke(BootTime t, SessionId session, Incarnation incarnation, RequestNo request,
                     const Command& command, int attempt) {
  if (!is_on()) return;
  Line line(*this, t, "invoke");
  line["session"] = hex_id(session.value);
  line["incarnation"] = incarnation.value;
  line["request"] = request.value;
  line["command"] = name_of(command);
  if (attempt > 1) line["attempt"] = attempt;
  std::visit(CommandFields{line.json}, command);
  lines_ += line.text();
}

void History::answer(BootTime t, SessionId session, Incarnation incarnation, const Answer& answer,
                     std::string_view command) {
  if (!is_on()) return;
  Line line(*this, t, "answer");
  line["session"] = hex_id(session.value);
  line["incarnation"] = incarnation.value;
  line["request"] = answer.request.value;
  line["command"] = command;
  line["code"] = errc_name(answer.code);
  line["index"] = answer.index.value;
  if (answer.exam) line["exam"] = answer.exam.value;
  if (answer.epoch.index != 0) line["epoch"] = epoch_json(answer.epoch);
  if (answer.reason.why == Why::request_changed || answer.reason.why == Why::reviewed_text_changed)
    line["held"] = true;
  if (answer.duplicate) line["duplicate"] = true;
  if (answer.session) line["attached"] = hex_id(answer.session.value);
  if (answer.incarnation) line["as"] = answer.incarnation.value;
  if (answer.next) line["next"] = answer.next.value;
  for (const ExamId exam : answer.exams) line["exams"].push_back(exam.value);
  lines_ += line.text();
}

void History::event(BootTime t, SessionId session, const Event& event) {
  if (!is_on()) return;
  Line line(*this, t, "event");
  line["session"] = hex_id(session.value);
  line["kind"] = name_of(event.kind);
  line["index"] = event.index.value;
  line["at"] = event.at.value;
  if (event.exam) line["exam"] = event.exam.value;
  if (event.epoch.index != 0) line["epoch"] = epoch_json(event.epoch);
  line["state"] = name_of(event.state);
  if (event.session) line["whose"] = hex_id(event.session.value);
  if (event.by) line["by"] = event.by.value;
  if (event.site) line["site"] = event.site.value;
  lines_ += line.text();
}

void History::gap(BootTime t, SessionId session, LogIndex from, LogIndex to) {
  if (!is_on()) return;
  Line line(*this, t, "gap");
  line["session"] = hex_id(session.value);
  line["from"] = from.value;
  line["to"] = to.value;
  lines_ += line.text();
}

void History::lease(BootTime t, SessionId session, Incarnation incarnation, Errc code,
                    BootTime until) {
  if (!is_on()) return;
  Line line(*this, t, "lease");
  line["session"] = hex_id(session.value);
  line["incarnation"] = incarnation.value;
  line["code"] = errc_name(code);
  line["until"] = until.value;
  lines_ += line.text();
}

void History::query(BootTime t, const Query& query) {
  if (!is_on()) return;
  Line line(*this, t, "query");
  line["query"] = query.query;
  line["kind"] = client::name_of(query.kind);
  const bool may_name_patient = has_object_argument(query.kind);
  if (!query.argument.empty() && !may_name_patient) line["argument"] = query.argument;
  line["seen"] = query.seen.value;
  if (query.linearizable) line["linearizable"] = true;
  lines_ += line.text();
}

void History::reply(BootTime t, const Query& query, const QueryReply& reply) {
  if (!is_on()) return;
  const Sight sight = sight_of(query, reply);
  Line line(*this, t, "reply");
  line["query"] = query.query;
  line["code"] = errc_name(reply.code);
  line["as_of"] = reply.as_of.value;
  for (const auto& [exam, state] : sight.exams) {
    line["shown"].push_back(HistoryJson::array({exam.value, vigie::name_of(state)}));
  }
  if (sight.all) line["all"] = true;
  lines_ += line.text();
}

Result<void> History::flush() {
  std::size_t done = 0;
  while (is_on() && done < lines_.size()) {
    const ssize_t n = ::write(fd_, lines_.data() + done, lines_.size() - done);
    if (n < 0 && errno == EINTR) continue;
    if (n < 0) return Error{Errc::io_error, std::string("history: ") + std::strerror(errno)};
    done += static_cast<std::size_t>(n);
  }
  lines_.clear();
  return {};
}

}  // namespace vigie::client
