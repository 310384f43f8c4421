// Sequences of HL7 messages and forms, through the listener's intake and the planner into a room.
//
// An input is a text of steps with a blank line between them. The first byte says what a step is:
//
//   M  an HL7 message on the listener that two hospitals share (the M of MSH)
//   E  then an AI engine's message
//   F  then the members of hl7::OrderForm, separated by |
//   P  then an order number, a new line, and a payload as a program may send it
//   A  then an order number, |, and the answer to a regulator's question
//   L  then two order numbers separated by |, which an assistant links
//   W  then bytes for WorkflowProposals; blanks take an exam through its life
//   T  then a byte: so many times 5 minutes pass
//   O  then a byte of feed options; as the first step, a second byte chooses the level
#include <sys/eventfd.h>
#include <unistd.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/core/delivery/jobs.hpp"
#include "actors/core/delivery/report_message.hpp"
#include "messages/hl7/orders/form_order.hpp"
#include "messages/hl7/orders/match.hpp"
#include "messages/types/base/holds.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/intake/feed_intake.hpp"
#include "nodes/hospital/intake/order_completion.hpp"
#include "nodes/hospital/intake/trial_room.hpp"
#include "nodes/hospital/memory/twin_verdicts.hpp"
#include "ops/telemetry/exception_boundary.hpp"
#include "ops/telemetry/log.hpp"
#include "tests/fuzz/script_mutator.hpp"
#include "tests/fuzz/workflow_proposals.hpp"

namespace vigie::fuzz {
namespace {

constexpr std::size_t script_steps_max = 40;
constexpr std::size_t rounds_max = 2000;  // of the inbox, for one message
constexpr SiteId entry_site{1};
constexpr EstablishmentId form_hospital{1};

Directory directory_for_feeds() {
  Directory directory = world();
  directory.rules.close_after = 1_h;
  directory.calendars.clear();
  directory.establishments.front().calendar = {};
  return directory;
}

/// The entry node's room, as the listener and the clients reach it.
class EntryNode final : public Intake, public ExamLookup, public hospital::ArchiveReader {
 public:
  explicit EntryNode(Level level) {
    pair.apply(from_node(entry_site, ApplyDirectory{directory_for_feeds()}), now);
    check(pair.apply(from_node(entry_site, SetLevel{level}), now) == Errc::ok, "the level is set");
    log_in_everyone(pair, {}, now);
  }

  void propose(Command command, std::function<void(const Answer&)> done) override {
    hospital::compare_with_twins(pair.state(), nullptr, command);
    done(apply(from_node(entry_site, std::move(command))));
  }
  void find(std::vector<ExamQuery> queries,
            std::function<void(std::vector<std::vector<Exam>>)> done) override {
    done(room::look_up(pair.state(), queries));
  }
  void recall(std::vector<MemoKey> keys, std::function<void(std::vector<Memo>)> done) override {
    done(room::recall(pair.state(), keys));
  }
  void catch_up(std::function<void(Errc)> done) override { done(Errc::ok); }
  void read_closed(std::vector<ExamId> ids, std::function<void(std::vector<Exam>)> done) override {
    std::vector<Exam> found;
    for (const room::ArchivedExam& closed : pair.archive()) {
      if (std::ranges::count(ids, closed.exam) == 0) continue;
      check(room::from_canonical(closed.bytes, found.emplace_back()), "an archived exam decodes");
    }
    done(std::move(found));
  }

  /// Completes it as actors::Serving does.
  void from_client(Proposal proposal) {
    if (!codec::decode_proposal(codec::encode_proposal(proposal))) return;
    if (holds_any<Submit, Amend, LinkOrder, ProvideInfo, PostMessage>(proposal.command)) {
      hospital::complete_order(pair.state(), nullptr, pair.state().utc(), proposal);
      hospital::compare_with_twins(pair.state(), nullptr, proposal.command);
      if (!proposal.follow_up.steps.empty()) proposal.node_key = {proposal.door.value};
    }
    apply(proposal);
  }
  void from_role(Role role, Command command) {
    for (const auto& [id, slot] : pair.state().sessions().slots()) {
      if (slot.record.live && slot.record.role == role)
        return from_client(from_session(slot.record, std::move(command)));
    }
  }

  RoomPair pair;
  FedTime now{1'773'518'400'000};  // 2026-03-14 21:00 in Paris

 private:
  Answer apply(const Proposal& proposal) {
    now = now + Millis{100};
    const Errc code = pair.apply(proposal, now);
    return code == Errc::bad_value ? refuse(Error{code, {}}) : pair.answer();
  }
};

class Script {
 public:
  explicit Script(Level level) : node_(level) {
    intake_.set_directory(directory_);
    set_options(0);
  }
  ~Script() { ::close(wake_fd_); }

  void run(std::string_view step) {
    if (step.empty()) return;
    const std::string_view rest = step.substr(1);
    Input bytes(reinterpret_cast<const std::uint8_t*>(rest.data()), rest.size());
    switch (step.front()) {
      case 'E':
        return receive({&engine_}, rest);
      case 'F':
        return send_form(split(rest, "|"));
      case 'P':
        return send_payload(rest);
      case 'A':
        return answer_question(split(rest, "|"));
      case 'L':
        return link(split(rest, "|"));
      case 'W':
        return work(bytes);
      case 'T':
        node_.now = node_.now + 5_min * bytes.byte();
        return node_.propose(Tick{}, [](const Answer&) {});
      case 'O':
        return set_options(bytes.byte());
      default:
        return receive({&first_, &second_}, step);
    }
  }

  /// Whatever the messages have left in an exam must give a report, and survive a snapshot.
  void finish() {
    intake_.second_passed();
    drain();
    for (const auto& [id, slot] : node_.pair.state().exams().slots()) build_notices(slot.record);
    node_.pair.restart_second();
  }

 private:
  void set_options(std::uint8_t options) {
    settings::FeedSettings feed;
    feed.authority = "RIS";
    feed.procedures = {{"TDMCR", Modality::ct, Region::head, Side::none, "AVC"},
                       {"GEN", Modality::mr, Region::unknown, Side::left, {}}};
    if (!(options & 1)) feed.results.emplace();
    if (options & 2) feed.key = FeedKey::accession;
    if (options & 4) feed.profile = FeedProfile::tlr;
    if (options & 8) feed.unknown_status = settings::FeedUnknownStatus::request;
    feed.accession_in_obr3 = options & 16;
    activate(first_, feed, "ris", "hospital1");
    activate(second_, feed, "other", "hospital2");
    feed.engine = {"gleamer", "-", {"COMMENT"}, {{"ICH", "bleed", {"YES"}, {"MAYBE"}, {"NO"}}}};
    activate(engine_, feed, "engine", "hospital1");
  }

  void activate(hospital::LiveFeed& live, const settings::FeedSettings& feed, const char* name,
                const char* hospital) const {
    live.settings = feed;
    live.settings.name = name;
    live.settings.establishments = {hospital};
    live.feed = hospital::map_feed(live.settings, *directory_, FederationMode::production);
  }

  void receive(const std::vector<hospital::LiveFeed*>& feeds, std::string_view text) {
    hospital::Frame frame{std::string(text) + "\n"};
    std::ranges::replace(frame.content, '\n', '\r');
    std::vector<hospital::Reply> replies;
    intake_.run(intake_.prepare(feeds, frame),
                [&](hospital::Reply reply) { replies.push_back(std::move(reply)); });
    drain();
    check(replies.size() == 1, "a message is answered once");
    // The hospital would send it again for ever, and nothing after it.
    check(!replies[0].reset || has_worked_, "a room in service accepts or refuses a message");
    for (const std::string& ack : replies[0].messages)
      check(static_cast<bool>(hl7::Message::parse(ack, {})), "an acknowledgement parses");
  }

  void drain() {
    for (std::size_t round = 0; round < rounds_max; ++round) {
      const auto posted = inbox_->take();
      if (posted.empty()) return;
      for (const auto& one : posted) one();
    }
    check(false, "the work for a message ends");
  }

  void build_notices(const Exam& exam) const {
    for (const ReportVersion version : {protocol_message, not_cancelled_message, ReportVersion{}}) {
      const auto job = delivery::unrecorded_job(exam, version, "ris", *directory_);
      if (job) (void)delivery::report_message(*job, *first_.feed, {}, {});
    }
  }

  void send_form(std::vector<std::string> f) {
    f.resize(19);
    const auto side = static_cast<Side>(f[18].size() % 4);
    auto order = hl7::order_of({f[0], f[1], f[2], f[3], f[4], f[5], f[6], f[7], f[8], f[9], f[10],
                                f[11], f[12], f[13], f[14], f[15], f[16], f[17], side},
                               {2026, 3, 14});
    if (order) send_order(std::move(*order));
  }

  void send_payload(std::string_view text) {
    hl7::Order order;
    const std::size_t end = std::min(text.find('\n'), text.size());
    order.request.key.number = text.substr(0, end);
    order.request.sealed = std::string(text.substr(std::min(end + 1, text.size()))) + "\n";
    order.time = hl7::unsealed(order.request.sealed).order_time;
    send_order(std::move(order));
  }

  /// Plans it as hospital::send_orders() does.
  void send_order(hl7::Order order) {
    order.request.key = key_of_order(order.request.key.number);
    order.request.establishment = form_hospital;
    order.request.modality = Modality::ct;
    order.states_order = true;
    hospital::OrderCandidates candidates{&order, {}};
    if (const Exam* exam = open_exam(order.request.key.number)) candidates.exams = {*exam};
    const auto planned = hospital::plan({candidates}, {.directory = *directory_,
                                                       .federation = directory_->federation,
                                                       .is_news = true,
                                                       .time = {{}, node_.pair.state().utc()},
                                                       .source = hospital::OrderSource::client});
    if (const auto* plan = std::get_if<hospital::Plan>(&planned)) {
      for (const hospital::Step& step : plan->steps) node_.from_role(Role::assistant, step.command);
    }
  }

  void answer_question(std::vector<std::string> fields) {
    fields.resize(3);
    const Exam* exam = open_exam(fields[0]);
    if (!exam) return;
    const ExamId id = exam->id;
    node_.from_role(Role::regulator, Claim{id});
    node_.from_role(Role::regulator, AskInfo{id, fields[2].empty() ? "Allergie ?" : fields[2]});
    node_.from_role(Role::assistant, ProvideInfo{{id, {}}, fields[1]});
  }

  void link(std::vector<std::string> numbers) {
    numbers.resize(2);
    const Exam *exam = open_exam(numbers[0]), *same = open_exam(numbers[1]);
    if (!exam) return;
    node_.from_role(Role::assistant, same ? LinkOrder{exam->id, {}, same->id}
                                          : LinkOrder{exam->id, key_of_order(numbers[1])});
  }

  void work(Input& bytes) {
    has_worked_ = has_worked_ || bytes.rest().find_first_not_of(' ') != std::string_view::npos;
    for (int count = 0; count < 12 && !bytes.at_end(); ++count)
      node_.from_client(WorkflowProposals(bytes, node_.pair.room()).generate());
  }

  static OrderKey key_of_order(const std::string& number) {
    return {{form_hospital.value}, "RIS", number};
  }
  const Exam* open_exam(const std::string& number) const {
    for (const auto& [id, slot] : node_.pair.state().exams().slots()) {
      const Exam& exam = slot.record;
      if (exam.request.key == key_of_order(number) && !hl7::is_over(exam.state)) return &exam;
    }
    return nullptr;
  }

  EntryNode node_;
  bool has_worked_ = false;  ///< arbitrary commands may have revoked the node's key
  const std::shared_ptr<const Directory> directory_ =
      std::make_shared<Directory>(node_.pair.room().directory());
  const int wake_fd_ = ::eventfd(0, EFD_NONBLOCK);
  const std::shared_ptr<hospital::Inbox> inbox_ = std::make_shared<hospital::Inbox>(wake_fd_);
  hospital::LiveFeed first_, second_, engine_;
  hospital::TrialRoom trial_{entry_site};
  telemetry::DoorMetrics metrics_{telemetry::no_metrics(),
                                  {"fuzz", {}, {"ris", "other", "engine"}}};
  hospital::FeedIntake intake_{
      {node_, node_, inbox_, &node_}, trial_, directory_->federation, metrics_};
};

Level level_of(std::string_view script) {
  if (script.size() < 3 || script[0] != 'O') return level_max;
  return script[2] == '8' || script[2] == '9' ? level_min : level_max;
}

}  // namespace
}  // namespace vigie::fuzz

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace vigie::fuzz;
  vigie::telemetry::start_log(vigie::telemetry::LogLevel::error, {});
  vigie::telemetry::lets_exceptions_escape = true;
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  std::vector<std::string> steps = split(text, step_separator);
  steps.resize(std::min(steps.size(), script_steps_max));
  Script script(level_of(text));
  for (const std::string& step : steps) script.run(step);
  script.finish();
  return 0;
}

extern "C" std::size_t LLVMFuzzerCustomMutator(std::uint8_t* data, std::size_t size,
                                               std::size_t size_max, unsigned seed) {
  std::string script(data, data + size);
  for (unsigned count = 0; count <= seed % 3; ++count)
    script = vigie::fuzz::ScriptMutator(std::move(script), seed + count).mutated();
  return script.copy(reinterpret_cast<char*>(data), size_max);
}
