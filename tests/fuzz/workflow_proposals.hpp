// Bytes as proposals that mostly succeed: each command comes from a role that may send it, and many
// take an exam to its next state. Short inputs therefore reach reports, corrections and closure.
#pragma once

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "actors/core/room/rules/shared_readings.hpp"
#include "messages/types/node/basis.hpp"
#include "tests/fuzz/proposals.hpp"
#include "tests/fuzz/room_pair.hpp"

namespace vigie::fuzz {

inline Proposal from_node(SiteId site, Command command) {
  Proposal proposal;
  proposal.door = site;
  proposal.key = {site.value};
  proposal.command = std::move(command);
  return proposal;
}

inline Proposal from_session(const room::Session& session, Command command) {
  Proposal proposal;
  proposal.key = session.key;
  proposal.door = session.door;
  proposal.session = session.id;
  proposal.incarnation = session.incarnation;
  proposal.request = next(session.last_request);
  proposal.command = std::move(command);
  return proposal;
}

/// @param only_site The centre of a local room; 0 for the shared room.
inline void log_in_everyone(RoomPair& pair, SiteId only_site, FedTime now) {
  for (const Person& person : pair.room().directory().people) {
    for (std::size_t number = 1; number < role_count; ++number) {
      const auto role = static_cast<Role>(number);
      if (!person.roles.contains(role)) continue;
      const SiteId site = only_site ? only_site : person.site;
      const SessionId session{person.id.value * role_count + number};
      Proposal proposal = from_node(site, Attach{session, {1}, {}, role, site, ""});
      proposal.key = key_of(person.id);
      pair.apply(proposal, now);
    }
  }
}

class WorkflowProposals : private Proposals {
 public:
  /// @param only_site The centre of a local room; 0 for the shared room.
  WorkflowProposals(Input& input, const room::Room& room, SiteId only_site = {})
      : Proposals(input, room), only_site_(only_site) {}

  using Proposals::any_exam;

  Proposal generate() {
    const std::size_t kind = in_.below(100);
    const Exam* subject = any_exam();
    if (!subject || kind < 8) return from_node(entry_node(), new_order());
    if (kind < 45) return next_step(*subject);
    if (kind < 53) return from_node(entry_node(), batch());
    if (kind < 58) return from_permitted_sender(order_change(*subject));
    if (kind < 70) return from_permitted_sender(other_command(*subject));
    if (kind < 80) return from_permitted_sender(steering_command());
    if (kind < 88) return from_permitted_sender(recent_command());
    if (kind < 90) return from_node(entry_node(), forwarded_report(*subject));
    return from_permitted_sender(any_command());
  }

  Proposal from_permitted_sender(Command command) {
    const CommandInfo& info = command_info(command.index());
    std::vector<const room::Session*> senders;
    for (const auto& [id, slot] : room_.state().sessions().slots()) {
      if (slot.record.live && info.is_for(slot.record.role)) senders.push_back(&slot.record);
    }
    if (senders.empty() || (info.is_for(Role::node) && in_.chance(40))) {
      return from_node(entry_node(), std::move(command));
    }
    const Exam* subject = room_.state().exams().find(vigie::exam_of(command));
    const auto holder = std::ranges::find_if(senders, [&](const room::Session* one) {
      return subject && (one->person == subject->reader || one->id == subject->regulator_session);
    });
    const bool is_holder = holder != senders.end() && in_.chance(80);
    return from_session(is_holder ? **holder : *senders[in_.below(senders.size())],
                        std::move(command));
  }

  Proposal for_closed_exam(const room::ArchivedExam& closed) {
    const Command commands[] = {Reopen{closed.exam, "reason", closed.bytes},
                                ResendReport{closed.exam, {}, "reason", closed.bytes},
                                Forget{{}, 0, {closed.exam}, {}, {}, "reason"}};
    return from_permitted_sender(commands[in_.below(std::size(commands))]);
  }

 private:
  /// The codec would refuse most arbitrary bytes.
  std::string text() override { return "text " + std::to_string(in_.below(4)); }
  SiteId entry_node() { return only_site_ ? only_site_ : site(); }
  /// Unique over both rooms, as the clients' random ids are.
  ReportId new_report() const {
    return {((std::uint64_t{only_site_.value} + 1) << 32) + room_.applied().value};
  }
  /// Unstated, stale or current. It reads no input, so the corpus keeps its meaning.
  std::uint32_t revision(const Exam& subject) const {
    return static_cast<std::uint32_t>(room_.applied().value % (subject.stops.revision() + 1));
  }

  /// Likewise. One text in five contradicts its side, and half of those were queued.
  SideCheck side_check() const {
    return {0, room_.applied().value % 2 == 0, room_.applied().value % 5 == 0};
  }

  /// The same for an index that a screen showed.
  LogIndex shown(LogIndex current) const {
    const std::uint64_t turn = room_.applied().value % 5;
    if (turn < 2 || !current) return {};
    return turn == 2 ? previous(current) : current;
  }
  LogIndex seen(const Exam& subject) const {
    return shown(room::result_index(room_.state(), subject));
  }
  LogIndex countersigns(const Exam& subject) const {
    const auto draft = room::draft_to_countersign(room_.state(), subject);
    return draft ? shown(draft->index) : LogIndex{};
  }
  /// For a split exam, often its whole report, cut anywhere and continued.
  std::string report_text(const Exam& subject) const {
    const Exam* parent = room_.state().exams().find(subject.parent);
    const Exam& exam = parent ? *parent : subject;
    const std::uint64_t turn = room_.applied().value;
    if (exam.regions.empty() || turn % 2 == 0) return "text";
    const std::string whole = room::whole_report(room_.state(), exam, {}).text;
    return whole.substr(0, whole.find_first_of(" \n", turn * 7 % (whole.size() + 1))) + "\nmore";
  }

  Submit new_order() {
    Request order = request();
    order.side = static_cast<Side>(in_.below(4));
    order.accessions = {"A" + order.key.number};
    order.sealed = "\nid.ipp=" + std::to_string(order.patient_key.low) + "\n";
    return {{std::move(order)}, "M" + std::to_string(in_.below(8))};
  }

  Proposal next_step(const Exam& subject) {
    for (const Delivery& line : subject.deliveries) {
      if (line.state != DeliveryState::pending) continue;
      const auto outcome =
          in_.chance(75) ? DeliveryOutcome::acked : static_cast<DeliveryOutcome>(in_.below(8));
      return from_node(line.owner,
                       DeliveryResult{subject.id, line.version, line.recipient, outcome, "AA"});
    }
    return from_permitted_sender(next_command(subject));
  }

  Command next_command(const Exam& subject) {
    const ExamId id = subject.id;
    switch (subject.state) {
      case ExamState::requested:
        return Claim{id};
      case ExamState::in_regulation:
        return Accept{id, "R1", "TDM", urgency(), Modality::ct, Region::chest};
      case ExamState::needs_info:
        return ProvideInfo{{id, {}}, "answer"};
      case ExamState::protocolled:
      case ExamState::acquiring:
        return AcquisitionComplete{{id, {}}, {}, {}, 10, false};
      case ExamState::ready:
        return SetReader{ReaderMode::free, static_cast<AcceptMode>(in_.below(2))};
      case ExamState::offered:
        return AcceptOffer{id, subject.epoch};
      case ExamState::held:
      case ExamState::suspended:
        return Resume{id};
      case ExamState::validated:
      case ExamState::delivered:
        return ReviseReport{id,
                            new_report(),
                            static_cast<ReportKind>(4 + in_.below(3)),
                            report_text(subject),
                            "",
                            false,
                            revision(subject),
                            seen(subject),
                            side_check()};
      case ExamState::refused:
      case ExamState::cancelled:
        return new_order();
      default:
        return Sign{id,
                    subject.epoch,
                    new_report(),
                    report_text(subject),
                    in_.chance(80) ? "" : "bleed",
                    revision(subject),
                    seen(subject),
                    countersigns(subject),
                    side_check()};
    }
  }

  /// A command that fits what the exam has, other than its usual next step.
  Command other_command(const Exam& subject) {
    const ExamId id = subject.id;
    std::vector<Command> choices = {ask_read(id), Direct{id, person(), "reason"}};
    const auto add = [&](auto... commands) { (choices.emplace_back(std::move(commands)), ...); };
    if (subject.state == ExamState::in_regulation) add(AskInfo{id, "why"}, Refuse{id, "no", false});
    if (subject.state == ExamState::reading) {
      add(Suspend{id, subject.epoch}, Release{id, subject.epoch, "reason"}, TakeOver{id, "reason"},
          WantImages{id, subject.epoch, "reason"}, AnswerCancel{id, in_.chance(50), "reason"},
          Preliminary{id, subject.epoch, new_report(), "text"},
          TellResult{id, "ward", "text", seen(subject)});
    }
    for (const Task& task : subject.tasks) add(CloseTask{id, task.kind, "reason"});
    if (is_report_suspended(subject)) add(ConfirmReport{id, subject.stops.revision()});
    for (const ExamMessage& message : subject.messages) add(ReadMessages{id, message.id});
    for (const Report& report : subject.reports) {
      if (report.kind == ReportKind::late) add(SettleLate{id, report.id, in_.chance(50)});
      if (report.version) add(ResendReport{id, report.version, "reason"});
    }
    for (const Study& study : subject.imaging.studies) {
      add(SettleStudy{id, {}, study.uid, StudyAction::unlink, "reason"});
    }
    for (const Bits128& key : room_.state().unmatched_of(subject.request.establishment)) {
      const StudyAction action = in_.chance(70) ? StudyAction::link : StudyAction::dismiss;
      add(SettleStudy{id, {}, room_.state().unmatched().find(key)->study.uid, action, "reason"});
    }
    return choices[in_.below(choices.size())];
  }

  Command order_change(const Exam& subject) {
    Request order = subject.request;
    switch (in_.below(8)) {
      case 0:
        return Cancel{{subject.id, {}}, "reason"};
      case 1:
        return Hold{subject.id, "reason"};
      case 2:
        return Resume{subject.id};
      case 3:
        return AcquisitionComplete{{subject.id, {}}, {}, {study_uid()}, 10, false};
      case 4:
        return AckChange{{subject.id, {}}, order.modality, order.side, order.procedure};
      case 5:
        order.patient_key = {0, in_.below(4)};
        order.sealed = "\nid.ipp=" + std::to_string(order.patient_key.low) + "\n";
        return Amend{std::move(order), "ADT", true};
      default:
        order.patient_key = {};
        order.side = static_cast<Side>(in_.below(4));
        order.asked = urgency();
        return Amend{std::move(order), "XO"};
    }
  }

  Batch batch() {
    Batch result;
    result.found = room::fingerprint({});
    for (std::size_t left = 1 + in_.below(4); left > 0; --left) {
      auto step = batch_step(in_.chance(60)   ? order_change(*any_exam())
                             : in_.chance(50) ? Command{new_order()}
                                              : hospital_command());
      if (!step) continue;
      step->is_optional = in_.chance(10);
      step->allows_progress = in_.chance(20);
      result.steps.push_back(std::move(*step));
    }
    return result;
  }

  Command recent_command() {
    using enum CommandNumber;
    constexpr CommandNumber numbers[] = {note_study,           note_study,
                                         note_study,           settle_study,
                                         note_finding,         post_message,
                                         read_messages,        forget,
                                         publish_roster,       set_objection,
                                         note_refused_message, remember,
                                         note_refused_order,   clear_refused_orders,
                                         record_dose,          notify_sender,
                                         note_links,           amend_closed,
                                         ack_report,           ack_instructions,
                                         record_call,          defer_wait};
    return numbered_command(static_cast<std::uint16_t>(numbers[in_.below(std::size(numbers))]));
  }

  FileReport forwarded_report(const Exam& subject) {
    return {in_.chance(70) ? subject.reader : person(), room_.now(),
            Sign{subject.id,
                 epoch_of(subject.id),
                 new_report(),
                 "text",
                 {},
                 0,
                 seen(subject),
                 countersigns(subject),
                 side_check()}};
  }

  SiteId only_site_;
};

}  // namespace vigie::fuzz
