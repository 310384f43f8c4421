// vigie demo: Vigie's main job with real nodes, from the installed programs alone. A hospital sends
// an HL7 order to Marseille, a radiologist reads it in Bordeaux, and the hospital gets the report.
#include <fcntl.h>
#include <fmt/core.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <csignal>
#include <cstdint>
#include <filesystem>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <random>
#include <string>
#include <vector>

#include "config/settings/settings.hpp"
#include "messages/encoding/encoding.hpp"
#include "messages/hl7/syntax/ack.hpp"
#include "messages/hl7/syntax/mllp.hpp"
#include "messages/replies/exam.hpp"
#include "messages/replies/status.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/result.hpp"
#include "nodes/mllp/stream.hpp"
#include "nodes/vigie/admin/demo_history.hpp"
#include "nodes/vigie/admin/demo_processes.hpp"
#include "nodes/vigie/admin/demonstration.hpp"
#include "nodes/vigie/common/options.hpp"

namespace vigie::cli {
namespace {

// The hospital's system in `vigie demo`: it sends one HL7 order over MLLP, and receives and
// acknowledges reports. Loopback only, and no call blocks for long.

class DemoHospital {
 public:
  DemoHospital() = default;
  ~DemoHospital();
  DemoHospital(const DemoHospital&) = delete;
  DemoHospital& operator=(const DemoHospital&) = delete;

  /// @return The free port on which it now listens for reports.
  Result<std::uint16_t> listen();
  /// Call it until it returns the acknowledgement. Like a real sender, it sends `message` again
  /// whenever the connection fails.
  std::optional<std::string> send(std::uint16_t port, const std::string& message);
  /// @return A report that has arrived; it is acknowledged.
  std::optional<std::string> receive();

 private:
  struct Connection {
    std::unique_ptr<door::Stream> stream;  ///< null once it has closed
    hl7::MllpReader reader;

    std::optional<std::string> next_message();
  };

  int listener_ = -1;
  Connection outgoing_;
  std::vector<Connection> incoming_;
};

/// @return -1 if nothing listens there yet.
int connect_to_loopback(std::uint16_t port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(port);
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (fd < 0) return -1;
  if (::connect(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0) return fd;
  ::close(fd);
  return -1;
}

/// End::client also for accepted connections, so that they close without a reset.
std::unique_ptr<door::Stream> plain_stream(int fd) {
  ::fcntl(fd, F_SETFL, O_NONBLOCK);
  return std::make_unique<door::Stream>(fd, door::End::client, nullptr);
}

DemoHospital::~DemoHospital() {
  if (listener_ >= 0) ::close(listener_);
}

Result<std::uint16_t> DemoHospital::listen() {
  const auto fd = door::listen_on({"127.0.0.1", 0});
  if (!fd) return fd.error();
  listener_ = *fd;
  return door::port_of(listener_);
}

// Each side waits for the answer to one message before it sends the next.
std::optional<std::string> DemoHospital::Connection::next_message() {
  if (!stream) return std::nullopt;
  std::string bytes;
  std::vector<std::string> messages;
  const bool is_open = stream->flush() && stream->read(bytes);
  if (!reader.feed(bytes, messages) || !is_open) stream.reset();
  return messages.empty() ? std::nullopt : std::optional(messages.front());
}

std::optional<std::string> DemoHospital::send(std::uint16_t port, const std::string& message) {
  if (!outgoing_.stream) {
    const int fd = connect_to_loopback(port);
    if (fd < 0) return std::nullopt;
    outgoing_.stream = plain_stream(fd);
    outgoing_.reader = hl7::MllpReader();
    if (!outgoing_.stream->write(hl7::frame(message))) outgoing_.stream.reset();
  }
  return outgoing_.next_message();
}

std::optional<std::string> DemoHospital::receive() {
  const int fd = ::accept4(listener_, nullptr, nullptr, SOCK_CLOEXEC);
  if (fd >= 0) incoming_.emplace_back().stream = plain_stream(fd);
  for (Connection& connection : incoming_) {
    auto message = connection.next_message();
    if (!message || !connection.stream) continue;
    const hl7::Header header = hl7::read_header(*message, std::nullopt);
    for (const std::string& ack : hl7::build_ack(header, {}, hl7::Taken{}, "DEMO-ACK", {})) {
      connection.stream->write(hl7::frame(ack));  // if this fails, the node sends the report again
    }
    return message;
  }
  return std::nullopt;
}

/// The hospital and the people are those of config/samples/federation-3.
constexpr const char* demo_order =
    "MSH|^~\\&|RIS|CHGAP|VIGIE|GARDE|||ORM^O01|DEMO0001|P|2.5.1\r"
    "PID|||0000001^^^IPP^PI||EXEMPLE^Camille||19580315|F\r"
    "ORC|NW|DEMO-1^RIS\r"
    "OBR|1|DEMO-1^RIS||ACQK001^TDM CRANE^CCAM|S||||||||Cephalee brutale|||||||||||CT\r";
constexpr const char* demo_order_number = "DEMO-1";
constexpr const char* demo_establishment = "ch-gap";
constexpr const char* demo_entry_centre = "marseille";
constexpr const char *demo_regulator = "201", *demo_technologist = "301", *demo_reader = "104";

constexpr const char* demo_node_program = "vigied";
constexpr std::chrono::seconds demo_timeout{120};
constexpr int interrupted_exit = 130;

/// The first of the ports that `vigie init` gives three centres. Linux uses none of this range for
/// outgoing connections.
Result<std::uint16_t> free_demo_ports() {
  constexpr unsigned first = 10'000, span = 400, ranges = 50;
  const auto is_free = [](unsigned port) {
    const auto fd = door::listen_on({"127.0.0.1", static_cast<std::uint16_t>(port)});
    if (fd) ::close(*fd);
    return static_cast<bool>(fd);
  };
  const unsigned start = std::random_device{}() % ranges;
  for (unsigned tried = 0; tried < ranges; ++tried) {
    const unsigned base = first + (start + tried) % ranges * span;
    unsigned port = base;
    while (port < base + span && is_free(port)) ++port;
    if (port == base + span) return static_cast<std::uint16_t>(base);
  }
  return Error{Errc::port_in_use, "no 400 consecutive free ports on 127.0.0.1: pass --base-port"};
}

class Demo {
 public:
  Demo(const Globals& globals, std::uint16_t base_port)
      : globals_(globals), base_port_(base_port) {}

  Result<void> play() {
    for (const auto step : {&Demo::create, &Demo::start_nodes, &Demo::send_order, &Demo::work,
                            &Demo::receive_report, &Demo::finish}) {
      if (auto done = (this->*step)(); !done) return done;
    }
    return {};
  }

 private:
  Result<void> create();
  Result<void> start_nodes();
  Result<void> send_order();
  Result<void> work();
  Result<void> receive_report();
  Result<void> finish();

  Result<std::string> run_client(const std::string& name, std::vector<std::string> words);
  /// Repeats a query until `is_wanted` accepts the reply.
  template <class Reply>
  Result<Reply> query_until(const std::string& what, const std::vector<std::string>& words,
                            const std::function<bool(const Reply&)>& is_wanted);
  /// Runs an automatic console for one exam. @return Its line for the operation `op`.
  Result<Json> automatic(std::vector<std::string> words, const std::string& op);
  void print_step(const std::string& where, const std::string& text) const;
  void print_message(const std::string& message) const;

  const Globals& globals_;
  std::uint16_t base_port_;
  DemoHospital hospital_;
  DemoProcesses processes_;
  DemoMade made_;
  std::uint16_t order_port_ = 0;
  std::string report_;
};

Result<void> Demo::create() {
  if (auto begun = processes_.begin(demo_timeout); !begun) return begun;
  const auto base = base_port_ != 0 ? Result<std::uint16_t>(base_port_) : free_demo_ports();
  if (!base) return base.error();
  const auto report_port = hospital_.listen();
  if (!report_port) return report_port.error();
  DemoWish wish;
  wish.folder = processes_.folder();
  for (const char* name : {"lyon", "bordeaux", "marseille"}) wish.sites.emplace_back().name = name;
  wish.base_port = *base;
  wish.reports = {"127.0.0.1", *report_port};
  auto made = make_demonstration(wish);
  if (!made) return made.error();
  made_ = std::move(*made);
  const auto entry = settings::load_site(wish.folder / demo_entry_centre / "site.toml");
  if (!entry) return entry.error();
  for (const settings::FeedSettings& feed : entry->feeds) {
    if (feed.establishments.front() == demo_establishment) order_port_ = feed.listen.port;
  }
  return {};
}

Result<void> Demo::start_nodes() {
  for (const auto& file : made_.site_files) {
    auto started =
        processes_.start(file.parent_path().filename(), {demo_node_program, file.string()});
    if (!started) return started;
  }
  std::string leader;
  const auto status =
      query_until<replies::Status>("the three centres", {"status"}, [&](const auto& reply) {
        std::size_t in_service = 0;
        for (const replies::CentreStatus& row : reply.sites) {
          if (row.in_service) ++in_service;
          if (row.raft == replies::RaftRole::leader) leader = row.site;
        }
        return in_service == made_.site_files.size() && !leader.empty();
      });
  if (!status) return status.error();
  print_step(leader, "is elected leader of three nodes on this machine: lyon, bordeaux, marseille");
  return {};
}

Result<void> Demo::send_order() {
  print_step("hospital", std::string(demo_establishment) + " sends an HL7 order to " +
                             demo_entry_centre + " over MLLP:");
  print_message(demo_order);
  std::optional<std::string> reply;
  const auto answered = processes_.wait_for("the order's acknowledgement", [&] {
    reply = hospital_.send(order_port_, demo_order);
    return reply.has_value();
  });
  if (!answered) return answered;
  const hl7::AckReading ack = hl7::parse_ack(*reply, {}, {});
  if (ack.meaning != hl7::AckClass::delivered) {
    return bad_value("the order was refused: " + ack.code + ' ' + ack.text);
  }
  print_step(demo_entry_centre, "acknowledges once a majority has it on disk: AA " + ack.text);
  return {};
}

Result<void> Demo::work() {
  const auto accepted = automatic({"regulate", "--person", demo_regulator}, "accepted");
  if (!accepted) return accepted.error();
  const std::string exam = accepted->value("exam", "");
  print_step("lyon", "a regulator accepts " + exam + ": protocol " +
                         accepted->value("protocol", "") + ", urgency " +
                         accepted->value("urgency", ""));
  const auto imaged = automatic(
      {"acquire", "--person", demo_technologist, "--acquire-seconds", "0"}, "images_complete");
  if (!imaged) return imaged.error();
  print_step("hospital", "a technologist reports that the images are complete");
  const auto read = automatic({"read", "--person", demo_reader, "--read-seconds", "0"}, "signed");
  if (!read) return read.error();
  print_step(read->value("site", ""), "a radiologist is offered " + exam + ", reads it and signs");
  return {};
}

Result<void> Demo::receive_report() {
  const auto arrived = processes_.wait_for("the report", [&] {
    report_ = hospital_.receive().value_or("");
    return report_.contains("\rORC|RE|");
  });
  if (!arrived) return arrived;
  print_step("hospital", "receives the report as an ORU message, and acknowledges it:");
  print_message(report_);
  return {};
}

Result<void> Demo::finish() {
  const auto exam = query_until<replies::ExamDetail>(
      "the delivery", {"exam", demo_order_number}, [&](const auto& row) {
        (void)hospital_.receive();  // in case the node repeats the report
        return row.state == ExamState::delivered;
      });
  if (!exam) return exam.error();
  processes_.clean_up();
  const Json result = {{"order", demo_order},
                       {"report", report_},
                       {"exam", exam->exam},
                       {"state", name_of(exam->state)},
                       {"origin_site", exam->origin_site},
                       {"reading_site", exam->reading_site}};
  tell(globals_, result,
       exam->exam + " is DELIVERED: ordered at " + exam->origin_site + ", read at " +
           exam->reading_site +
           ".\nThe nodes are stopped and their data is deleted. To keep a federation, run `vigie "
           "init DIR`.");
  return {};
}

Result<std::string> Demo::run_client(const std::string& name, std::vector<std::string> words) {
  words.insert(words.begin(), {"vigie", "--json", "-C", made_.client_file.string()});
  return processes_.run(name, words);
}

template <class Reply>
Result<Reply> Demo::query_until(const std::string& what, const std::vector<std::string>& words,
                                const std::function<bool(const Reply&)>& is_wanted) {
  std::optional<Reply> reply;
  const auto done = processes_.wait_for(what, [&] {
    const auto printed = run_client(words.front(), words);  // fails while the nodes start
    reply = replies::parse<Reply>(printed ? *printed : std::string());
    return reply && is_wanted(*reply);
  });
  if (!done) return done.error();
  return *reply;
}

Result<Json> Demo::automatic(std::vector<std::string> words, const std::string& op) {
  words.insert(words.end(),
               {"--auto", "--count", "1", "--patience", std::to_string(demo_timeout.count())});
  const auto printed = run_client(words.front(), words);
  if (!printed) return printed.error();
  for (const std::string_view line : hl7::split(*printed, '\n', printed->size() + 1)) {
    Json row = Json::parse(std::string(line), nullptr, false);
    if (row.is_object() && row.value("op", "") == op) return row;
  }
  return Error{Errc::busy, words.front() + " did not finish its exam:\n" + *printed};
}

void Demo::print_step(const std::string& where, const std::string& text) const {
  if (!globals_.json) tell(globals_, {}, fmt::format("{:10} {}", where, text));
}

/// One line for each segment, cut to the width of a terminal.
void Demo::print_message(const std::string& message) const {
  constexpr std::size_t bytes_max = 84;
  for (const std::string& segment : support::split(message, "\r")) {
    const std::size_t size = encoding::truncate(segment, bytes_max).size();
    print_step("", "  " + segment.substr(0, size) + (size < segment.size() ? "..." : ""));
  }
}

int run_demo(const Globals& globals, std::uint16_t base_port) {
  catch_signals();
  std::signal(SIGHUP, [](int) { std::raise(SIGTERM); });  // the terminal was closed
  const auto played = Demo(globals, base_port).play();
  if (played) return Exit::ok;
  if (!is_stopped()) return complain(played.error());
  std::cerr << "vigie: interrupted. The nodes are stopped and their data is deleted.\n";
  return interrupted_exit;
}

/// Replaces this process with the browser demonstration of ops/story, which the package installs.
int run_staying_demo(std::uint16_t base_port) {
  constexpr const char* python = "/usr/bin/python3";
  std::error_code ignored;
  const auto bin = std::filesystem::read_symlink("/proc/self/exe", ignored).parent_path();
  const auto script = bin.parent_path() / "share/vigie/demo/story/stay.py";
  if (!std::filesystem::exists(script, ignored)) {
    std::cerr << "vigie: --stay needs " << script.string() << ". In a source tree, use ops/run.\n";
    return Exit::unavailable;
  }
  ::execl(python, python, "-B", script.c_str(), bin.c_str(), std::to_string(base_port).c_str(),
          nullptr);
  std::cerr << "vigie: --stay needs " << python << ": apt install python3\n";
  return Exit::unavailable;
}

int run_history_writer(const Globals& globals, const std::string& script) {
  const auto place = open_place(globals);
  const auto last = place ? write_demo_history(*place, script) : place.error();
  if (!last) return complain(last.error());
  std::cout << last->value << '\n';
  return Exit::ok;
}

struct DemoFlags {
  std::uint16_t base_port = 0;
  bool stays = false;
  std::string history;
};

int run_demo_command(const Globals& globals, const DemoFlags& flags) {
  if (!flags.history.empty()) return run_history_writer(globals, flags.history);
  return flags.stays ? run_staying_demo(flags.base_port) : run_demo(globals, flags.base_port);
}

}  // namespace

void add_demo(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand = app.add_subcommand(
      "demo",
      "show one exam from HL7 order to report, on three temporary nodes\nIt takes a few seconds, "
      "uses only 127.0.0.1 and $TMPDIR, and leaves nothing behind. It does not touch an installed "
      "centre.");
  auto* flags = set_handler(*subcommand, globals, code, run_demo_command);
  subcommand->add_option("--base-port", flags->base_port,
                         "the first of 400 ports to use (default: a free range)");
  subcommand->add_flag(
      "--stay", flags->stays,
      "instead, stay up until Ctrl-C with fictitious patients, and print a link to try "
      "each role in a browser (needs python3)");
  subcommand->add_option("--write-history", flags->history)->group("");  // only for ops/story
}

}  // namespace vigie::cli
