#include "actors/host/clients/auditing.hpp"

#include <fmt/core.h>

#include <utility>
#include <vector>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/local_room.hpp"
#include "actors/host/clients/rights_audit.hpp"
#include "messages/support/text.hpp"
#include "messages/support/timestamps.hpp"
#include "messages/types/base/holds.hpp"
#include "messages/types/protocol/batch.hpp"

namespace vigie::actors {
namespace {

template <class Type, class... Types>
constexpr bool is_one_of = (std::is_same_v<Type, Types> || ...);

/// What the trail needs to know of a command. The pointers refer to it.
struct CommandFacts {
  bool is_recorded = false;
  ExamId exam;
  const OrderKey* order = nullptr;  ///< names the exam if `exam` is 0
};

/// Commands on exams are recognised by their members, so that a new one is recorded too. The result
/// of a delivery is recorded where it happens, with or without a quorum.
CommandFacts audit_facts(const Command& command) {
  return std::visit(
      []<class C>(const C& c) {
        CommandFacts facts;
        facts.is_recorded =
            is_one_of<C, Attach, Submit, FileReport, Forget, WitnessAudit, NoteFinding,
                      ApplyDirectory, ChangeKey, RotateKey, ChangeSite, SetLevel, SetObjection,
                      RetirePerson, ImportExams, AcceptInvitation>;
        if constexpr (requires { c.exam.key; }) {
          facts = {true, c.exam.id, &c.exam.key};
        } else if constexpr (requires { ExamId{c.exam}; }) {
          facts = {!std::is_same_v<C, DeliveryResult>, c.exam, nullptr};
        } else if constexpr (std::is_same_v<C, Amend>) {
          facts = {true, {}, &c.request.key};
        } else if constexpr (std::is_same_v<C, FileReport>) {
          facts.exam = exam_of(c);
        }
        return facts;
      },
      command);
}

bool is_synthetic_order(const Command& command) {
  const auto* submit = std::get_if<Submit>(&command);
  return submit && submit->requests.size() == 1 && has(submit->requests[0].flags, ExamFlag::canary);
}

/// The exams of a command that can have several; otherwise none.
std::vector<AuditedExam> listed_exams(const Command& command, const Answer& answer) {
  std::vector<AuditedExam> exams;
  if (const auto* submit = std::get_if<Submit>(&command)) {
    for (const Request& request : submit->requests) {
      const std::size_t i = exams.size();
      const ExamId first = i == 0 ? answer.exam : ExamId{};
      exams.push_back({i < answer.exams.size() ? answer.exams[i] : first, request.establishment,
                       request.key.number});
    }
  } else if (const auto* forget = std::get_if<Forget>(&command)) {
    for (const ExamId exam : forget->exams) exams.push_back({exam, forget->listed_under});
    if (forget->hospital) exams.push_back({{}, forget->hospital});
  } else if (const auto* objection = std::get_if<SetObjection>(&command)) {
    exams.push_back({{}, objection->listed_under});
  } else if (const auto* import = std::get_if<ImportExams>(&command)) {
    for (const std::string& record : import->records) {
      const auto transfer = room::read_transfer(record);
      if (!transfer || transfer->exams.empty()) continue;
      exams.push_back({transfer->exams.front().id, transfer->exams.front().request.establishment});
    }
  }
  return exams;
}

/// Each item ends with a space.
std::string command_detail(const Command& command, const Answer& answer) {
  std::string detail;
  if (answer.duplicate) detail += "repeated=true ";
  const auto* attach = std::get_if<Attach>(&command);
  if (attach && attach->person && answer.code != Errc::ok) {
    detail += "as=" + std::to_string(attach->person.value) + ' ';
  }
  if (const auto* change = std::get_if<ChangeKey>(&command)) {
    detail +=
        change->revoke ? "revoke=true " : "person=" + std::to_string(change->person.value) + ' ';
  }
  if (const auto* objection = std::get_if<SetObjection>(&command);
      objection && !objection->objects) {
    detail += "withdrawn=true ";
  }
  if (holds_any<ReadHere>(command) && answer.code == Errc::ok) {
    detail += "local_exam=" + std::to_string(answer.exam.value) + ' ';
  }
  if (const auto* forget = std::get_if<Forget>(&command); forget && forget->through) {
    detail += "keep_days=" + std::to_string(forget->keep_days) + ' ';
  }
  return detail;
}

}  // namespace

const std::string* auditors_reason(const Command& command) {
  if (const auto* forget = std::get_if<Forget>(&command)) return &forget->reason;
  const auto* objection = std::get_if<SetObjection>(&command);
  return objection ? &objection->reason : nullptr;
}

Auditing::Auditing(Shell& shell, Local local)
    : Part(shell), local_(std::move(local)), recorded_(shell.audit.last_entry()) {
  follow_directory();
}

void Auditing::follow_directory() {
  const std::uint32_t version = room_.directory().version;
  if (std::exchange(directory_version_, version) != version)
    shell_.audit.set_directory(directory());
}

/// Such an entry cannot have a line yet, even if the log was restored to an earlier index.
bool Auditing::is_of_this_process(const Proposal& proposal) const {
  constexpr std::uint64_t numbers_of_a_process = std::uint64_t{1} << 40;
  return proposal.door == settings_.self &&
         proposal.correlation - shell_.first_number() < numbers_of_a_process;
}

std::optional<Auditing::Subject> Auditing::before(LogIndex index, const Proposal& proposal) const {
  const bool is_own = proposal.door == settings_.self;
  if (!is_own && !holds_any<WitnessAudit>(proposal.command)) return std::nullopt;
  if (index <= recorded_ && !is_of_this_process(proposal)) return std::nullopt;
  if (const auto* batch = std::get_if<Batch>(&proposal.command)) {
    Subject all;
    for (const BatchStep& step : batch->steps) all.steps.push_back(subject_of(command_of(step)));
    return all;
  }
  if (!audit_facts(proposal.command).is_recorded) return std::nullopt;
  if (!proposal.session && is_synthetic_order(proposal.command)) return std::nullopt;
  return subject_of(proposal.command);
}

Auditing::Subject Auditing::subject_of(const Command& command) const {
  const CommandFacts facts = audit_facts(command);
  Subject subject{facts.exam, {}};
  const bool is_founded = room_.directory().version != 0;
  if (is_founded &&
      holds_any<ApplyDirectory, ChangeKey, RotateKey, ChangeSite, RetirePerson, AcceptInvitation>(
          command)) {
    subject.directory = std::make_shared<const Directory>(room_.directory());
  }
  const room::State& state = room_.state();
  const Exam* exam = facts.exam || !facts.order ? state.exams().find(state.resolve(facts.exam))
                                                : room::find_exam(state, {{}, *facts.order});
  if (exam)
    subject = {facts.exam ? facts.exam : exam->id, exam->request.establishment,
               exam->request.key.number};
  return subject;
}

/// A proposal can name any session, so the session counts only if it belongs to the sender's key.
Accessor Auditing::sender_of(const Proposal& proposal) const {
  const room::Session* session = room_.state().sessions().find(proposal.session);
  if (session && session->key == proposal.key) {
    return {session->person, proposal.key, session->role, session->post};
  }
  if (const auto* stored = std::get_if<FileReport>(&proposal.command);
      stored && !proposal.session) {
    return {stored->author, proposal.key, Role::reader};
  }
  const Key* key = directory().key(proposal.key);
  return {key ? key->person : PersonId{}, proposal.key, key && key->node ? Role::node : Role::none};
}

void Auditing::applied(const Proposal& proposal, const Answer& answer, Subject subject) {
  const Command& command = proposal.command;
  if (answer.code == Errc::retry_from) return;  // it was not looked at, and is sent again
  if (holds_any<Batch>(command)) {
    return record_batch(proposal, answer, std::move(subject.steps));
  }
  const auto* head = std::get_if<WitnessAudit>(&command);
  if (head && answer.code != Errc::ok) return;
  recorded_ = room_.applied();
  if (head) return record_witness(*head);

  const CommandFacts facts = audit_facts(command);
  const Exam* entered = subject.hospital ? nullptr : room_.state().exams().find(answer.exam);
  if (entered) subject.hospital = entered->request.establishment;
  const AuditedExam single{
      subject.exam, subject.hospital,
      facts.order && !facts.order->number.empty() ? facts.order->number : subject.order};
  const std::string* reason = auditors_reason(command);
  const std::vector<AuditedExam> listed = listed_exams(command, answer);
  std::string detail = command_detail(command, answer);
  if (!is_of_this_process(proposal)) {
    detail += "committed=" + support::iso_utc(room_.state().utc()) + ' ';
  }
  if (!detail.empty()) detail.pop_back();

  Accessor who = sender_of(proposal);
  const auto* attach = std::get_if<Attach>(&command);
  if (attach) {  // it may have taken over a session with another id
    const bool is_named = attach->person && answer.code == Errc::ok;
    who = {is_named ? attach->person : who.person, who.key, attach->role, attach->post};
  }
  shell_.audit.record(who, {.kind = attach ? AuditKind::attach : AuditKind::command,
                            .what = name_of(command),
                            .exams = listed.empty() ? std::span(&single, 1) : std::span(listed),
                            .outcome = answer.code,
                            .reason = reason ? std::string_view(*reason) : "",
                            .detail = detail,
                            .entry = recorded_});
  if (subject.directory) record_rights(shell_.audit, who, *subject.directory, room_.directory());
  // Replies to clients are preceded by a flush; a hospital's acknowledgement leaves at once.
  if (!proposal.session) shell_.audit.flush();
}

/// One line for each command. Of a refused batch, only the command that ended it has one.
void Auditing::record_batch(const Proposal& proposal, const Answer& answer,
                            std::vector<Subject> subjects) {
  const auto& steps = std::get<Batch>(proposal.command).steps;
  Proposal one = proposal;
  for (std::size_t i = 0; i < answer.steps.size(); ++i) {
    if (answer.code != Errc::ok && i + 1 < answer.steps.size()) continue;
    one.command = command_of(steps[i]);
    if (!subjects[i].exam) subjects[i].exam = answer.steps[i].exam;  // an earlier step created it
    applied(one, answer.steps[i], std::move(subjects[i]));
  }
}

void Auditing::record_witness(const WitnessAudit& head) {
  const std::string detail = fmt::format("site={} trail={} sequence={} hash={}", head.site.value,
                                         head.trail, head.sequence, support::to_hex(head.hash));
  shell_.audit.record({}, {.kind = AuditKind::witness,
                           .what = head.site == settings_.self ? "own" : "other",
                           .detail = detail,
                           .entry = recorded_});
  shell_.audit.flush();
}

void Auditing::skipped(LogIndex from) {
  follow_directory();
  const std::string detail =
      "entries=" + std::to_string(from.value + 1) + '-' + std::to_string(room_.applied().value);
  shell_.audit.record({}, {.kind = AuditKind::trail, .what = "snapshot", .detail = detail});
}

void Auditing::witness(Now now) {
  if (is_proposing_ || !replica_.leader()) return;
  const std::optional<AuditHead> head = shell_.audit.synced_head();
  if (!head || head == witnessed_) return;
  is_proposing_ = true;
  local_(now, WitnessAudit{settings_.self, head->sequence, head->hash, head->trail},
         [this, head](const Answer& answer) {
           is_proposing_ = false;
           if (answer.index) witnessed_ = head;  // the room would refuse it again
         });
}

}  // namespace vigie::actors
