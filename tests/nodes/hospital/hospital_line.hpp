// A hospital's HL7 line into a room, without sockets and threads: what a message becomes in it.
#pragma once

#include <sys/eventfd.h>

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/core/room/exam_lookup.hpp"
#include "actors/core/room/state/patient_keys.hpp"
#include "messages/hl7/orders/map.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "nodes/hospital/intake/order_completion.hpp"
#include "nodes/hospital/intake/order_run.hpp"
#include "nodes/hospital/memory/twin_verdicts.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::orders {

using room::test::Night;

/// The Timone's line, taken at Marseille.
class Hospital final : public Intake, public ExamLookup, public hospital::ArchiveReader {
 public:
  explicit Hospital(Level level = level_max) : night(room::test::three_centres(), level) {
    feed.name = feed.authority = "RIS";
    feed.establishments = {
        {room::test::timone, LegalEntityId{room::test::timone.value}, {}, {"TIMONE"}}};
  }

  /// Segments after MSH, each ended by CR. @return what the hospital is answered.
  hl7::Answer send(const std::string& type, const std::string& segments) {
    const std::string message = "MSH|^~\\&|RIS|TIMONE|VIGIE|GARDE|" + sent_at + "||" + type + "|M" +
                                std::to_string(++sent_) + "|P|2.5.1\r" + segments;
    return take(message);
  }
  hl7::Answer take(const std::string& message) {
    auto parsed = hl7::Message::parse(message, {});
    EXPECT_TRUE(parsed) << message;
    auto orders = hl7::map_message(*parsed, feed, {2026, 3, 14});
    if (!orders) return orders.refusal();
    const auto directory =
        fixed_directory ? fixed_directory : std::make_shared<Directory>(night.room.directory());
    hospital::OrderRun::Context context{directory, "test", true, unknown_status};
    context.feed = "timone-ris";  // the recipient in the directory
    told.clear();
    std::optional<hospital::Verdict> verdict;
    std::make_shared<hospital::OrderRun>(hospital::OrderRun::Ports{*this, *this, inbox_, this},
                                         std::move(context), std::move(orders).value())
        ->start([&](hospital::Verdict v) { verdict = std::move(v); });
    while (!verdict) {
      for (const auto& work : inbox_->take()) work();
    }
    const auto* answer = std::get_if<hl7::Answer>(&verdict->answer);
    EXPECT_TRUE(answer) << "not now: " << errc_name(std::get<Errc>(verdict->answer)) << message;
    return answer ? *answer : hl7::Answer();
  }
  /// @param time HHMM, from now on.
  Hospital& at(const std::string& time) { return sent_at = "20260314" + time + "00", *this; }
  hl7::Answer order(const std::string& segments) { return send("ORM^O01^ORM_O01", segments); }

  /// Sends it as an entry node does for a client, who resends when asked to.
  Answer from_client(const Command& command) {
    room::test::Actor& client =
        std::holds_alternative<ProvideInfo>(command) ? night.requester() : night.regulator();
    Proposal completed = client.proposal(command);
    hospital::complete_order(night.room.state(), nullptr, night.room.state().utc(), completed);
    hospital::compare_with_twins(night.room.state(), nullptr, completed.command);
    completed.node_key = room::test::key_of(client.door);
    if (const auto first = std::exchange(meanwhile, {})) first();
    completed.request = next(client.request);
    const Answer answer = night.apply(completed);
    if (answer.code == Errc::retry_from) return from_client(command);
    client.request = completed.request;
    return answer;
  }

  void propose(Command command, std::function<void(const Answer&)> done) override {
    if (const Errc code = refusal_for ? refusal_for(command) : Errc::ok; code != Errc::ok)
      return done(vigie::refuse(Error{code, {}}));
    if (const auto first = std::exchange(meanwhile, {})) first();
    if (const auto* notice = std::get_if<NotifySender>(&command)) told.push_back(*notice);
    hospital::compare_with_twins(night.room.state(), nullptr, command);
    done(night.node(room::test::marseille, std::move(command)));
  }
  void find(std::vector<ExamQuery> queries,
            std::function<void(std::vector<std::vector<Exam>>)> done) override {
    const bool is_behind = std::exchange(behind, false);
    done(is_behind ? std::vector<std::vector<Exam>>(queries.size())
                   : room::look_up(night.room.state(), queries));
  }
  void recall(std::vector<MemoKey> keys, std::function<void(std::vector<Memo>)> done) override {
    done(room::recall(night.room.state(), keys));
  }
  void read_closed(std::vector<ExamId> ids, std::function<void(std::vector<Exam>)> done) override {
    std::vector<Exam> found;
    for (const auto& [exam, index, bytes] : night.archive) {
      if (std::ranges::count(ids, exam) == 0) continue;
      EXPECT_TRUE(room::from_canonical(bytes, found.emplace_back()));
    }
    done(std::move(found));
  }
  void find_closed(hospital::FormerPatients patients,
                   std::function<void(room::ClosedExams)> done) override {
    std::map<ExamId, room::ClosedExams::One> newest;
    for (const auto& one : night.archive) newest[one.exam] = {{}, one.bytes, one.index};
    room::ClosedExams closed;
    for (auto& [id, one] : newest) {
      if (!room::from_canonical(one.record, one.exam)) closed.is_complete = false;
      PatientKey& key = one.exam.request.patient_key;
      key = room::public_patient_key(night.room.state(), key);
      const bool has_number = std::ranges::any_of(
          patients.other_numbers, [&request = one.exam.request](const std::string& number) {
            return request.sealed.find(number) != std::string::npos;
          });
      if (one.exam.state == ExamState::closed &&
          (has_number || std::ranges::count(patients.keys, key) > 0) &&
          !night.room.state().exams().find(id))
        closed.found.push_back(one);
    }
    done(std::move(closed));
  }
  void catch_up(std::function<void(Errc)> done) override {
    ++barriers;
    done(Errc::ok);
  }

  std::vector<Exam> exams() const {
    std::vector<Exam> all;
    for (const auto& [id, slot] : night.room.state().exams().slots()) all.push_back(slot.record);
    return all;
  }
  /// Its reader sees it as this patient's.
  static std::string patient_of(const Exam& exam) {
    const auto sealed = hl7::unseal(exam.request.sealed);
    return sealed ? sealed->identity.given : std::string();
  }

  Night night;
  hl7::Feed feed;
  std::shared_ptr<Directory> fixed_directory;       ///< spares each message a copy of the room's
  std::string sent_at = "20260314210000";           ///< MSH-7 of what is sent next
  std::function<Errc(const Command&)> refusal_for;  ///< answers in the room's place, unless ok
  int barriers = 0;
  bool behind = false;              ///< the door's node has not applied anything yet, at one look
  std::function<void()> meanwhile;  ///< happens once, between a door's look and its command
  std::vector<NotifySender> told;   ///< before the last answer
  settings::FeedUnknownStatus unknown_status = settings::FeedUnknownStatus::list;

 private:
  inline static const int wake_fd_ = ::eventfd(0, EFD_NONBLOCK);  ///< an Inbox does not close it
  std::shared_ptr<hospital::Inbox> inbox_ = std::make_shared<hospital::Inbox>(wake_fd_);
  int sent_ = 0;
};

inline std::string pid(const std::string& number, const std::string& given,
                       const std::string& family = "AUBIN") {
  return "PID|1||" + (number.empty() ? "" : number + "^^^TIMONE^PI") + "||" + family + "^" + given +
         "^^^^^L||19800229|F\r";
}
/// @param control ORC-1, and ORC-5 after a caret.
inline std::string orc(const std::string& control, const std::string& placer,
                       const std::string& filler = {}, const std::string& procedure = "TDM^TDM^L",
                       const std::string& accession = {}) {
  const auto caret = control.find('^');
  const std::string status = caret == std::string::npos ? "" : control.substr(caret + 1);
  return "ORC|" + control.substr(0, caret) + "|" + placer + "|" + filler + "||" + status + "\r" +
         "OBR|1|" + placer + "|" + filler + "|" + procedure + "||||||||||||||" + accession +
         "||||||CT\r";
}

inline const std::string lea = pid("1001", "Léa"), noe = pid("2002", "Noé", "ROUX");

inline bool is_taken(const hl7::Answer& answer) {
  return std::holds_alternative<hl7::Taken>(answer);
}
inline hl7::Stored stored(const hl7::Answer& answer) {
  const auto* taken = std::get_if<hl7::Taken>(&answer);
  EXPECT_TRUE(taken) << std::get<hl7::Refusal>(answer).text;
  return taken ? taken->stored : hl7::Stored::local;
}

inline std::string context_of(const Exam& exam, std::string_view code) {
  const auto sealed = hl7::unseal(exam.request.sealed);
  for (const auto& item : sealed ? sealed->context : std::vector<hl7::ContextItem>{}) {
    if (item.code == code) return stored_text(item);
  }
  return {};
}

/// The texts of all items with that code, or of all items; a line each.
inline std::string shown(const Exam& exam, std::string_view code = {}) {
  std::string all;
  for (const auto& item : hl7::unsealed(exam.request.sealed).context) {
    if (code.empty() || item.code == code) all += stored_text(item) + "\n";
  }
  return all;
}
inline bool shows(const Exam& exam, std::string_view code, std::string_view text) {
  return shown(exam, code).find(text) != std::string::npos;
}
inline bool has_task(const Exam& exam, TaskKind kind) {
  return std::any_of(exam.tasks.begin(), exam.tasks.end(),
                     [&](const Task& task) { return task.kind == kind; });
}

/// Order A1, of a limb. @param side OBR-46.
inline std::string limb(const std::string& control, const std::string& side,
                        const std::string& words = "Cheville", const std::string& question = {}) {
  const auto caret = control.find('^');
  const std::string status = caret == std::string::npos ? "" : control.substr(caret + 1);
  return "ORC|" + control.substr(0, caret) + "|A1|||" + status + "\rOBR|1|A1||RX^" + words + "^L" +
         std::string(9, '|') + question + std::string(11, '|') + "CT" + std::string(22, '|') +
         side + "\r";
}

/// Takes the only exam through its life, as far as `state`.
inline void bring_to(Hospital& h, ExamState state) {
  const ExamId exam = h.exams().at(0).id;
  if (state >= ExamState::protocolled) h.night.accepted(exam);
  if (state >= ExamState::ready) h.night.complete(exam);
  if (state >= ExamState::offered) {
    room::test::Actor& anne = h.night.read(room::test::p_anne);
    anne.free();
    if (state >= ExamState::reading) anne.accept_offer(exam);
    if (state >= ExamState::validated) anne.sign(exam, exam.value);
  }
  if (state >= ExamState::delivered) h.night.acknowledge(exam);
  ASSERT_EQ(h.exams()[0].state, state);
}
inline constexpr ExamState life[] = {
    ExamState::requested, ExamState::protocolled, ExamState::ready,    ExamState::offered,
    ExamState::reading,   ExamState::validated,   ExamState::delivered};

}  // namespace vigie::orders
