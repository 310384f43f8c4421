// The board offers an action exactly when the room accepts it. Exams go from the node's views
// through JSON to the board, and commands return as a browser posts them.
#include "messages/workflow/actions.hpp"

#include <fmt/core.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <set>

#include "actors/core/room/visibility.hpp"
#include "actors/core/views/exam_list.hpp"
#include "actors/core/views/exam_view.hpp"
#include "nodes/board/exams/annotations.hpp"
#include "tests/actors/core/room/random_night.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

using presentation::ActionDefinition;
using replies::Action;
using replies::ActionName;
using replies::Json;
using Names = std::vector<std::string>;

struct User {
  PersonId person;
  Role role;
};

Viewer viewer_for(const Room& room, User user) {
  const Person& who = *room.directory().person(user.person);
  return viewer_of(room.directory(), who, who.roles, room.state().utc());
}

board::ExamAnnotator annotator_for(const Room& room, User user) {
  return {room.directory(), room.directory().person(user.person)->name, set_of(user.role),
          user.role, room.state().local_room() != 0};
}

/// As GET exams/NUMBER gives it. An exam of another hospital is shown too, to check its actions.
replies::ExamDetail details_for(const Room& room, const Exam& exam, User user,
                                bool is_older_node = false) {
  const Viewer viewer = viewer_for(room, user);
  const Disclosure disclosure =
      std::max(disclosure_of(viewer, exam, room.state(), "reason"), Disclosure::tracking);
  replies::ExamDetail sent =
      views::exam_detail({room.state(), room.directory(), room.now()}, exam, viewer, disclosure);
  if (!room.state().exams().find(exam.id)) sent.archived = true;
  if (is_older_node) sent.facts.reset();
  auto details = replies::read<replies::ExamDetail>(to_json(sent));
  annotator_for(room, user).annotate(details);
  return details;
}

/// As GET exams gives it; nothing if the user's list lacks the exam.
std::optional<replies::ExamRow> row_for(const Room& room, const std::string& number, User user) {
  const views::View view{room.state(), room.directory(), room.now()};
  const Viewer viewer = viewer_for(room, user);
  auto selected = *views::select_exams(view, "", viewer);
  std::erase_if(selected.rows, [&](const views::ListedExam& one) {
    return exam_number(room.directory(), one.exam.id) != number;
  });
  auto list = replies::read<replies::ExamList>(views::exam_list_json(view, selected, viewer));
  if (list.exams.empty()) return std::nullopt;
  annotator_for(room, user).annotate(list.exams[0]);
  return list.exams[0];
}

const Action* find_action(const replies::ExamRow& exam, ActionName name) {
  const auto at = std::ranges::find(*exam.actions, name, &Action::name);
  return at == exam.actions->end() ? nullptr : &*at;
}

/// One way to fill in an action's choices.
using Choices = std::map<std::string, std::string>;

/// Valid and invalid ones. They do not come from the table, so that a missing choice is found.
std::vector<Choices> choices_to_try(ActionName name, const Exam& exam) {
  std::vector<Choices> all;
  const auto add = [&](const char* key, const Names& values, Choices others = {}) {
    for (const std::string& value : values) {
      others[key] = value;
      all.push_back(others);
    }
  };
  const Names readers = {"anne", "bruno", "lea", "luc", "mia", "pia", "post0"};
  switch (name) {
    case ActionName::accept:
    case ActionName::set_urgency:
      add("urgency", {"p0", "p1", "p2", "p3"});
      break;
    case ActionName::post_message:
      add("to", {"requester", "technologist", "regulator", "assistant", "reader", "duty_head"});
      break;
    case ActionName::decline_offer:
      add("reason", {"images", "skill", "conflict", "other"});
      break;
    case ActionName::revise_report:
      add("kind", {"addendum", "correction", "withdrawal", "preliminary"});
      break;
    case ActionName::direct:
      add("reader", readers);
      break;
    case ActionName::close_task:
      add("task", {"find_patient"});
      for (const Task& task : exam.tasks) add("task", {std::string(name_of(task.kind))});
      break;
    case ActionName::adopt_late:
    case ActionName::keep_late:
      add("report", {"9"});
      for (const Report& report : exam.reports) add("report", {std::to_string(report.id.value)});
      break;
    case ActionName::unlink_study:
      add("study", {"1.9"});
      for (const Study& study : exam.imaging.studies) add("study", {study.uid});
      break;
    case ActionName::ask_read:
      add("purpose", {"opinion", "second_opinion", "supervision", "replacement"});
      add("skill", {"neuro", "chest", "body", "msk", "paediatric", "general"},
          {{"purpose", "recourse"}});
      add("region", {"head", "neck", "chest", "abdomen_pelvis", "spine", "limb", "whole_body"},
          {{"purpose", "region"}});
      add("reader", readers, {{"purpose", is_open(exam) ? "opinion" : "second_opinion"}});
      break;
    default:
      all.emplace_back();
  }
  return all;
}

bool offers(const Action* action, const Choices& choices) {
  return action && std::ranges::all_of(choices, [&](const auto& choice) {
           const auto field =
               std::ranges::find(action->fields, choice.first, &replies::ActionField::key);
           return field != action->fields.end() &&
                  std::ranges::count(*field->options, choice.second) > 0;
         });
}

/// A repetition that changes nothing does not count. Two actions succeed through a refusal.
bool took_effect(ActionName name, const Answer& answer, bool has_changed) {
  if (name == ActionName::ask_cancel) return answer.reason.why == Why::cancel_asked && has_changed;
  if (name == ActionName::sign && answer.reason.why == Why::kept_preliminary) return true;
  return answer.code == Errc::ok && (!answer.duplicate || has_changed);
}

struct Attempt {
  const Exam &before, &after;
  const Choices& choices;
  Role role;
};

struct Omission {
  std::set<ActionName> names;
  const char* reason;
  bool (*applies)(const Attempt&);
};

/// Everything that the room accepts and the table does not offer.
const Omission accepted_but_not_offered[] = {
    {{ActionName::pin, ActionName::unpin},
     "no-op: the exam is already pinned, or unpinned",
     [](const Attempt& a) {
       return has(a.before.flags, ExamFlag::pinned) == has(a.after.flags, ExamFlag::pinned);
     }},
    {{ActionName::read_messages},
     "no-op: a colleague has read them",
     [](const Attempt& a) { return !has_unread_message(a.before, addressee_of(a.role)); }},
    {{ActionName::acquisition_complete, ActionName::acquisition_partial},
     "no-op but for the image count: the images are already complete",
     [](const Attempt& a) { return stage_of(a.before) >= ExamState::ready; }},
    {{ActionName::record_dose},
     "no-op: the room's level does not record it",
     [](const Attempt& a) { return a.before.dose == a.after.dose; }},
    {{ActionName::acquisition_complete, ActionName::acquisition_partial},
     "safety: an exam without a protocol, or on hold, must not be performed",
     [](const Attempt& a) {
       return a.before.state < ExamState::protocolled || a.before.state == ExamState::held;
     }},
    {{ActionName::ack_protocol},
     "safety: a cancelled exam must not be performed",
     [](const Attempt& a) { return is_ended_unread(a.before.state); }},
    {{ActionName::acquisition_started},
     "safety: a changed side or procedure is acknowledged first",
     [](const Attempt& a) { return has(a.before.flags, ExamFlag::unacked_change); }},
    {{ActionName::acquisition_partial},
     "safety: a reader would get an exam without any image",
     [](const Attempt& a) { return a.before.images == 0; }},
    {{ActionName::record_dose},
     "safety: the command would also declare the images complete",
     [](const Attempt& a) { return stage_of(a.before) < ExamState::ready; }},
    {{ActionName::record_dose},
     "safety: the report would state an exposure that did not occur",
     [](const Attempt& a) {
       return a.before.parent ||
              !set_of(Modality::ct, Modality::cr).contains(a.before.request.modality);
     }},
    {{ActionName::revise_report},
     "safety: only a whole new text may follow a withdrawn report",
     [](const Attempt& a) {
       const Report newest = std::ranges::max(a.before.reports, {}, &Report::version);
       return newest.kind == ReportKind::withdrawal && a.choices.at("kind") != "correction";
     }},
    {{ActionName::read_here},
     "safety: a further reading changes rooms only with its exam",
     [](const Attempt& a) { return static_cast<bool>(a.before.parent); }}};

/// Empty: the accepted action must be offered.
std::string_view why_not_offered(ActionName name, const Attempt& attempt) {
  for (const Omission& one : accepted_but_not_offered) {
    if (one.names.contains(name) && one.applies(attempt)) return one.reason;
  }
  return {};
}

constexpr User users[] = {{p_requester, Role::requester},
                          {p_technologist, Role::technologist},
                          {p_regulator, Role::regulator},
                          {p_regulator_2, Role::regulator},
                          {p_assistant, Role::assistant},
                          {p_head, Role::duty_head},
                          {p_head_2, Role::duty_head},
                          {p_lead, Role::site_lead},
                          {p_support, Role::support},
                          {p_admin, Role::administrator},
                          {p_observer, Role::observer},
                          {p_anne, Role::reader},
                          {p_bruno, Role::reader},
                          {p_lea, Role::reader},
                          {p_luc, Role::reader},
                          {p_mia, Role::reader},
                          {p_pia, Role::reader},
                          // Only a local room lends these roles.
                          {p_mia, Role::regulator},
                          {p_mia, Role::duty_head}};

/// Hospitals acknowledge protocols, and two readers are supervised.
Directory with_options(Directory directory) {
  for (Establishment& one : directory.establishments) one.protocol_ack = true;
  for (Person& person : directory.people) {
    if (person.id != p_anne && person.id != p_pia) continue;
    for (Privilege& one : person.privileges) one.status = PrivilegeStatus::supervised;
  }
  return directory;
}

class ActionNights : public ::testing::Test {
 protected:
  void run_night(std::uint64_t seed) {
    SCOPED_TRACE(fmt::format(
        "replay: VIGIE_NIGHTS={} nodes_board_test --gtest_filter='ActionNights.*'", seed));
    random_.seed(seed);
    room_ =
        std::move(Night(with_options(busy_centres()), seed % 5 == 0 ? Level{8} : level_max).room);
    const bool is_local = seed % 4 == 2;
    if (is_local)
      room_ = std::move(Night(local_founding(room_.state(), marseille, 1), room_.now()).room);
    schema_.know(std::make_shared<Directory>(room_.directory()));
    Driver driver(seed, room_);
    for (int step = 0; step < 400 && !HasFailure(); ++step) {
      Stamped entry = driver.draw();
      if (auto* change = std::get_if<ApplyDirectory>(&entry.proposal.command)) {
        change->directory = with_options(change->directory);
      }
      if (is_local) entry.proposal.door = marseille;
      if (step >= 390) entry.at = room_.now() + 13_h;  // so that exams close
      Effects effects;
      (void)room_.apply(next(room_.applied()), entry.at, entry.proposal, effects);
      driver.saw(effects);
      prepare_users();
      for (const ArchivedExam& closed : effects.archive) {
        Exam exam;
        ASSERT_TRUE(from_canonical(closed.bytes, exam));
        if (!room_.state().exams().find(exam.id)) check_exam(exam);
      }
      if (step % 50 == 0)
        submit(room_, timone, step % 100 ? ExamFlag::phoned : ExamFlag::other_patient);
      take_random_action();
      if (is_local && step % 10 == 0) move_random_exam();
      (void)apply(room_, {});  // any entry first fires the deadlines that are due
      for (const auto& [id, slot] : room_.state().exams().slots()) check_exam(Exam(slot.record));
    }
  }

  std::set<ActionName> offered_, refused_;

 private:
  static Answer apply(Room& room, const Proposal& proposal) {
    Effects effects;
    return room.apply(next(room.applied()), room.now(), proposal, effects);
  }

  static Answer send(Room& room, User user, Command command) {
    const Session& s = *room.state().session_of(user.person, user.role);
    return apply(room, {s.key, s.door ? s.door : lyon, 0, s.id, s.incarnation, next(s.last_request),
                        0, std::move(command)});
  }

  /// The first regulator and the assistant share a post.
  void attach(Room& room, User user) {
    const Session* known = room.state().session_of(user.person, user.role);
    if (known && known->live && known->door) return;
    Proposal p;
    p.key = key_of(user.person);
    p.door = room.state().local_room() ? marseille : lyon;
    p.command = Attach{SessionId{++serial_},
                       {1},
                       {},
                       user.role,
                       room.directory().person(user.person)->site,
                       user.person == p_regulator || user.person == p_assistant ? "pair" : ""};
    (void)apply(room, p);
  }

  void prepare_users() {
    for (const User user : users) attach(room_, user);
    const Duty& duty = room_.state().scalars().duty;
    if (!duty.head) (void)send(room_, {p_head, Role::duty_head}, TakeDuty{duty.number, {}, {}});
  }

  bool is_connected(User user) const {
    const Session* session = room_.state().session_of(user.person, user.role);
    return session && session->live && session->door;
  }

  ExamId submit(Room& room, EstablishmentId hospital, ExamFlag flags) {
    Request request;
    request.establishment = hospital;
    request.key = {LegalEntityId{hospital.value}, "T", std::to_string(++serial_)};
    request.modality = Modality::ct;
    request.flags = flags;
    return send(room, {p_regulator, Role::regulator}, Submit{{request}, request.key.number}).exam;
  }

  /// Creates the second exam, the order or the study that some actions name.
  void add_other_subject(Room& room, ActionName name, const Exam& exam, Json& body) {
    const EstablishmentId hospital = exam.request.establishment;
    if (name == ActionName::join_exams) {
      body["exam"] = exam_number(room.directory(), submit(room, hospital, ExamFlag::none));
    } else if (name == ActionName::link_order) {
      body["key"] = {{"legal_entity", hospital.value},
                     {"authority", "T"},
                     {"number", std::to_string(++serial_)}};
    } else if (name == ActionName::link_study) {
      const User gateway{p_gateway, Role::gateway};
      NoteStudy note{hospital, fmt::format("1.2.{}", ++serial_)};
      note.state = StudyState::growing;
      note.images = 5;
      attach(room, gateway);
      (void)send(room, gateway, note);
      body["study"] = note.study;
    }
  }

  void add_ids(CommandNumber command, const replies::ExamRow& shown, Json& body) {
    using enum CommandNumber;
    if ((command >= accept_offer && command <= sign) || command == suspend ||
        command == want_images) {
      body["epoch"] = {{"origin", shown.epoch.origin}, {"index", shown.epoch.index}};
    }
    if (command == preliminary || command == sign || command == revise_report) {
      body["report"] = std::to_string(++serial_);
      if (random_() % 2) body["critical"] = "bleed";
    }
    if (command == post_message) body["message"] = std::to_string(++serial_);
  }

  Answer post(Room& room, User user, const ActionDefinition& row, const Choices& choices,
              const Exam& exam, const replies::ExamDetail& shown) {
    const Action* action = find_action(shown, row.name);
    Json body = action ? action->fixed : row.fixed;
    if (!action && row.shown) body.update(row.shown({shown, &shown, room.directory(), {}}));
    for (const presentation::FieldDefinition& field : row.fields) {
      const std::string key(field.key);
      if (field.options || field.is_optional) continue;
      body[key] = field.kind == replies::FieldKind::protocol ? "TDM v1" : std::to_string(++serial_);
    }
    body["exam"] = shown.exam;
    add_ids(row.command, shown, body);
    for (const auto& [key, value] : choices) body[key] = value;
    if (row.name == ActionName::accept) body["modality"] = "CT";  // the protocol's
    add_other_subject(room, row.name, exam, body);
    auto command = schema_.command(info_of(row).name, body);
    EXPECT_TRUE(command || !choices.empty()) << body << command.error().what;
    if (!command) return refuse(command.error());
    // The entry node adds the archive's record.
    if (auto* reopen = std::get_if<Reopen>(&*command)) reopen->record = canonical_bytes(exam);
    if (auto* resend = std::get_if<ResendReport>(&*command)) resend->record = canonical_bytes(exam);
    return send(room, user, std::move(*command));
  }

  static const CommandInfo& info_of(const ActionDefinition& row) {
    return command_info(static_cast<std::size_t>(row.command));
  }

  template <class Range>
  decltype(auto) one_of(const Range& all) {
    return *std::next(std::begin(all), static_cast<std::ptrdiff_t>(random_() % std::size(all)));
  }

  void move_random_exam() {
    const auto& slots = room_.state().exams().slots();
    if (slots.empty()) return;
    Proposal p;
    p.key = key_of(marseille);
    p.door = marseille;
    p.command = MoveExams{{one_of(slots).first}};
    (void)apply(room_, p);
  }

  /// The driver sends no messages and links no studies, and most of what it sends is refused.
  void take_random_action() {
    const auto& slots = room_.state().exams().slots();
    if (slots.empty()) return;
    const ExamId id = one_of(slots).first;
    if (is_in_hand(room_.state().exams().find(id)->state) && random_() % 4 == 0) {
      (void)send(room_, {random_() % 2 ? p_anne : p_luc, Role::reader},
                 Sign{id, {}, {++serial_}, "mostly late"});
    }
    const Exam exam = *room_.state().exams().find(id);
    const User user =
        exam.reader && random_() % 2 ? User{exam.reader, Role::reader} : users[random_() % 7];
    const replies::ExamDetail shown = details_for(room_, exam, user);
    if (shown.actions->empty() || !is_connected(user)) return;
    const Action& action = one_of(*shown.actions);
    if (action.dangerous && random_() % 3) return;
    const auto row =
        std::ranges::find(presentation::action_table(), action.name, &ActionDefinition::name);
    (void)post(room_, user, *row, one_of(choices_to_try(action.name, exam)), exam, shown);
  }

  /// A copy of the room, which serves until a command has changed it.
  Room& trial() {
    if (trial_) return *trial_;
    if (snapshot_.empty()) {
      room_.begin_snapshot();
      for (std::string piece; !(piece = room_.next_snapshot_piece(1 << 20)).empty();)
        snapshot_ += piece;
    }
    SnapshotLoader loader;
    EXPECT_TRUE(loader.feed(snapshot_));
    return trial_.emplace(loader.finish().value());
  }

  void check_action(User user, const ActionDefinition& row, const Choices& choices,
                    const Exam& exam, const replies::ExamDetail& shown) {
    const bool is_offered = offers(find_action(shown, row.name), choices);
    // The nights' only PACS gateway is that hospital's.
    if (row.name == ActionName::link_study && exam.request.establishment != timone) return;
    const std::string trial_name =
        fmt::format("{} {} by {} on {}", name_of(row.name), Json(choices).dump(),
                    name_of(user.role), name_of(exam.state));
    // A refusal is cheap, so all of them are checked. An acceptance costs a copy of the room.
    const bool is_new =
        tried_
            .insert(fmt::format("{} {} {} {} {} {} {}", trial_name, room_.state().local_room(),
                                has(exam.flags, ExamFlag::moved), is_offered,
                                name_of(exam.held_from), !exam.parent, exam.reader == user.person))
            .second;
    if (is_offered && !is_new && random_() % 16) return;
    const Answer answer = post(trial(), user, row, choices, exam, shown);
    const Exam* found = trial().state().exams().find(exam.id);
    const Exam& after = found ? *found : exam;
    const bool is_accepted = took_effect(row.name, answer, exam != after);
    const std::string_view omission =
        is_accepted ? why_not_offered(row.name, {exam, after, choices, user.role}) : "";
    EXPECT_EQ(is_offered, is_accepted && omission.empty())
        << trial_name << ", person " << user.person.value << ": " << errc_info(answer.code).name
        << ' ' << answer.text << omission;
    if (is_offered) offered_.insert(row.name);
    if (!is_accepted) refused_.insert(row.name);
    if (after != exam || is_accepted) trial_.reset();
  }

  void check_user(User user, const Exam& exam) {
    const replies::ExamDetail shown = details_for(room_, exam, user);
    const auto listed = row_for(room_, shown.exam, user);
    for (const ActionDefinition& row : presentation::action_table()) {
      const bool needs_details =
          row.command == CommandNumber::settle_late || row.name == ActionName::ack_protocol ||
          row.name == ActionName::acquisition_partial || row.name == ActionName::unlink_study ||
          row.name == ActionName::direct;
      if (listed && !needs_details) {
        EXPECT_EQ(!find_action(*listed, row.name), !find_action(shown, row.name))
            << name_of(row.name);
      }
      if (!info_of(row).is_for(user.role)) continue;
      const Action* action = find_action(shown, row.name);
      bool has_choice = false;
      for (const Choices& choices : choices_to_try(row.name, exam)) {
        check_action(user, row, choices, exam, shown);
        has_choice |= offers(action, choices);
      }
      EXPECT_EQ(action != nullptr, has_choice) << name_of(row.name);
    }
  }

  /// Once for each kind of exam, and of a user's relation to it.
  void check_exam(const Exam& exam) {
    using enum ExamFlag;
    const auto flags =
        static_cast<std::uint32_t>(exam.flags) &
        static_cast<std::uint32_t>(phoned | pinned | critical | cancel_asked | unacked_change |
                                   late_report | modality_unknown | moved);
    const auto task = exam.tasks.empty() ? TaskKind::none : exam.tasks.back().kind;
    const std::string stage = fmt::format("{} {} {}", name_of(exam.state), name_of(exam.held_from),
                                          room_.state().local_room());
    const Names traits = {
        fmt::format("flags {}", flags),
        fmt::format("task {}", name_of(task)),
        fmt::format("{} {} {}", !exam.parent, !exam.last_reader, exam.reports.empty()),
        fmt::format("{} {}", name_of(exam.urgency), exam.request.establishment == timone),
        fmt::format("level {} {}", room_.level().value, !room_.state().exams().find(exam.id)),
        fmt::format("study {} {}", exam.imaging.studies.empty(), exam.images == 0),
        fmt::format("message {} {}", exam.messages.empty(),
                    exam.protocol_acked < exam.protocol_version)};
    bool is_new = false;
    for (const std::string& trait : traits) is_new |= kinds_.insert(stage + trait).second;
    if (!is_new) return;
    snapshot_.clear();
    trial_.reset();
    for (const User user : users) {
      const bool is_involved =
          user.role != Role::reader || is_own_exam(exam, user.person) || random_() % 6 == 0;
      if (is_involved && is_connected(user)) check_user(user, exam);
    }
  }

  Room room_;
  std::string snapshot_;
  std::optional<Room> trial_;
  board::SchemaJson schema_;
  std::mt19937_64 random_;
  std::uint64_t serial_ = 2'000'000;
  std::set<std::string> kinds_, tried_;
};

TEST_F(ActionNights, AnActionIsOfferedExactlyWhenTheRoomAcceptsIt) {
  const char* wanted = std::getenv("VIGIE_NIGHTS");
  const std::uint64_t nights = wanted ? std::strtoull(wanted, nullptr, 10) : 7;
  for (std::uint64_t seed = 1; seed <= nights && !HasFailure(); ++seed) run_night(seed);
  if (HasFailure()) return;
  for (const ActionDefinition& row : presentation::action_table()) {
    EXPECT_TRUE(offered_.contains(row.name)) << "never offered: " << name_of(row.name);
    EXPECT_TRUE(refused_.contains(row.name)) << "never refused: " << name_of(row.name);
  }
}

TEST(Actions, NoRoleHasAnActionWhoseCommandItMayNotSend) {
  for (const ActionDefinition& row : presentation::action_table()) {
    const CommandInfo& command = command_info(static_cast<std::size_t>(row.command));
    for (const presentation::Permission& permission : row.permissions) {
      EXPECT_EQ(permission.roles.bits & ~command.roles, 0) << name_of(row.name);
    }
  }
}

/// In `actions` and in `allows`, from this release's node and from an older one.
void expect_offered(const Night& night, ExamId exam, User user, ActionName name, bool is_expected) {
  for (const bool is_older_node : {false, true}) {
    const auto shown = details_for(night.room, night.exam(exam), user, is_older_node);
    EXPECT_EQ(find_action(shown, name) != nullptr, is_expected) << name_of(shown.state);
    EXPECT_EQ(std::ranges::count(*shown.allows, name_of(name)) > 0, is_expected)
        << name_of(shown.state);
  }
}

TEST(Actions, AChangeOfAHeldExamIsTheTechnologistsUntilItsImagesAreComplete) {
  Night night;
  const ExamId early = night.protocolled("1"), late = night.ready("2");
  for (const ExamId exam : {early, late}) {
    const User technologist{p_technologist, Role::technologist};
    ASSERT_EQ(night.regulator().say(Hold{exam, "unstable"}).code, Errc::ok);
    expect_offered(night, exam, technologist, ActionName::ack_change, false);
    Request changed = night.exam(exam).request;
    changed.side = Side::left;
    ASSERT_EQ(night.node(marseille, Amend{changed, "XO"}).code, Errc::ok);
    expect_offered(night, exam, technologist, ActionName::ack_change, exam == early);
  }
}

TEST(Actions, ADoseAloneNeverCompletesAnExamThatWaitsForImages) {
  Night night;
  const auto takes_dose = [&](ExamId exam) {
    const User user{p_technologist, Role::technologist};
    const auto shown = details_for(night.room, night.exam(exam), user);
    return find_action(shown, ActionName::record_dose) != nullptr;
  };
  const ExamId exam = night.being_read("1", night.read(p_anne));
  EXPECT_TRUE(takes_dose(exam));
  const WantImages more{exam, night.exam(exam).epoch, "late phase"};
  ASSERT_EQ(night.read(p_anne).say(more).code, Errc::ok);
  EXPECT_FALSE(takes_dose(exam));
  ASSERT_EQ(night.regulator().say(Hold{exam, "unstable"}).code, Errc::ok);
  EXPECT_FALSE(takes_dose(exam));
}

TEST(Actions, AChangeOfProtocolNeedsAReasonButNoInstructions) {
  Night night;
  const ExamId exam = night.protocolled("1");
  const auto shown = details_for(night.room, night.exam(exam), {p_regulator, Role::regulator});
  const Action* action = find_action(shown, ActionName::revise_protocol);
  ASSERT_TRUE(action);
  Names keys;
  for (const auto& field : action->fields) keys.push_back(field.key + (field.optional ? "?" : ""));
  EXPECT_EQ(keys, (Names{"protocol", "instructions?", "reason"}));
}

TEST(Actions, AQuestionCanBeAnsweredAfterTheProtocol) {
  Night night;
  const ExamId exam = night.submit("1");
  const User assistant{p_assistant, Role::assistant};
  night.regulator().claim(exam);
  night.regulator().say(AskInfo{exam, "Créatinine ?"});
  night.accepted(exam);
  expect_offered(night, exam, assistant, ActionName::provide_info, true);
  EXPECT_EQ(details_for(night.room, night.exam(exam), assistant).open_question, "Créatinine ?");
  ASSERT_EQ(night.requester().say(ProvideInfo{{exam, {}}, "80"}).code, Errc::ok);
  expect_offered(night, exam, assistant, ActionName::provide_info, false);
}

TEST(Actions, AnExamIsItsReadersAndThenOffersOnlyASecondOpinion) {
  Night night;
  const ExamId exam = night.being_read("1", night.read(p_anne));
  expect_offered(night, exam, {p_anne, Role::reader}, ActionName::sign, true);
  EXPECT_EQ(details_for(night.room, night.exam(exam), {p_bruno, Role::reader}).allows, Names{});
  night.read(p_anne).sign(exam, 1);
  expect_offered(night, exam, {p_anne, Role::reader}, ActionName::revise_report, true);
  expect_offered(night, exam, {p_bruno, Role::reader}, ActionName::revise_report, false);
  const auto shown = details_for(night.room, night.exam(exam), {p_regulator, Role::regulator});
  EXPECT_EQ(find_action(shown, ActionName::ask_read)->fields[0].options, Names{"second_opinion"});
}

TEST(Actions, AReaderWhoHasLostAnExamCanStillRecordACall) {
  Night night;
  const ExamId exam = night.being_read("1", night.read(p_anne));
  night.read(p_anne).away();
  ASSERT_EQ(night.head().say(TakeOver{exam, "unreachable"}).code, Errc::ok);
  for (const bool is_older_node : {false, true}) {
    const auto shown =
        details_for(night.room, night.exam(exam), {p_anne, Role::reader}, is_older_node);
    EXPECT_TRUE(find_action(shown, ActionName::tell_result));
  }
}

TEST(Actions, TheDutyHeadAdoptsNoLateReportOfASupervisedReader) {
  Night night(with_options(three_centres()));
  const ExamId exam = night.being_read("1", night.read(p_bruno));
  night.read(p_anne).say(Sign{exam, {}, {1}, "supervised"});
  night.read(p_luc).say(Sign{exam, {}, {2}, "autonomous"});
  Actor& head = night.head();
  const auto shown = details_for(night.room, night.exam(exam), {p_head, Role::duty_head});
  EXPECT_FALSE(offers(find_action(shown, ActionName::adopt_late), {{"report", "1"}}));
  EXPECT_TRUE(offers(find_action(shown, ActionName::adopt_late), {{"report", "2"}}));
  EXPECT_EQ(head.say(SettleLate{exam, {1}, true}).reason.why, Why::reading_open);
}

TEST(Actions, AnOpenExamOfTheSharedRoomCanBeReadInALocalRoom) {
  TwoRooms rooms;
  const Room& shared = rooms.shared.room;
  const ExamId ready = rooms.shared.ready("1"), ended = rooms.shared.submit("2");
  ASSERT_EQ(rooms.shared.requester().say(Cancel{{ended, {}}, "mistake"}).code, Errc::ok);
  rooms.open();
  const User user{p_head, Role::duty_head};  // without the duty in the shared room
  board::ExamAnnotator annotator = annotator_for(rooms.local().room, user);
  for (const ExamId exam : {ready, ended}) {
    auto shown =
        views::exam_detail({shared.state(), shared.directory(), shared.now()},
                           rooms.shared.exam(exam), viewer_for(shared, user), Disclosure::tracking);
    annotator.annotate(shown);
    const ReadHere command{exam, "stroke", record_for_local(shared.state(), exam)};
    EXPECT_EQ(find_action(shown, ActionName::read_here) != nullptr, exam == ready);
    EXPECT_EQ(rooms.local().head().say(command).code == Errc::ok, exam == ready);
  }
}

}  // namespace
}  // namespace vigie::room::test
