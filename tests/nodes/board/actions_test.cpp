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
          user.role};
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
    case ActionName::ask_read:  // not `supervision`, which the room requests by itself
      add("purpose", {"opinion", "second_opinion", "replacement"});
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

/// Whether the command did what the action's name says. A repetition does not count.
bool took_effect(ActionName name, const Answer& answer, const Exam& before, const Exam& after) {
  const bool is_done = answer.code == Errc::ok && (!answer.duplicate || before != after);
  switch (name) {
    case ActionName::ask_cancel:
      return answer.reason.why == Why::cancel_asked && before != after;
    case ActionName::sign:
      return is_done || answer.reason.why == Why::kept_preliminary;
    case ActionName::pin:
    case ActionName::unpin:
      return is_done && before.flags != after.flags;
    case ActionName::acquisition_complete:
    case ActionName::acquisition_partial:
      return is_done && before.state != after.state;
    case ActionName::record_dose:  // earlier, the command also declares the images complete
      return is_done && before.dose != after.dose && stage_of(before) >= ExamState::ready;
    default:
      return is_done;
  }
}

/// What the room accepts, and the table leaves out on purpose.
bool is_left_out(ActionName name, const Choices& choices, const Exam& exam, Role role) {
  switch (name) {
    case ActionName::acquisition_started:
      return has(exam.flags, ExamFlag::unacked_change);
    case ActionName::acquisition_partial:
      return exam.images == 0;
    case ActionName::record_dose:
      return exam.parent || !set_of(Modality::ct, Modality::cr).contains(exam.request.modality);
    case ActionName::revise_report:
      return std::ranges::max(exam.reports, {}, &Report::version).kind == ReportKind::withdrawal &&
             choices.at("kind") != "correction";
    case ActionName::ack_protocol:
      return is_ended_unread(exam.state);
    case ActionName::read_messages:  // a colleague has read them
      return !has_unread_message(exam, addressee_of(role));
    default:
      return false;
  }
}

constexpr User users[] = {{p_requester, Role::requester}, {p_technologist, Role::technologist},
                          {p_regulator, Role::regulator}, {p_regulator_2, Role::regulator},
                          {p_assistant, Role::assistant}, {p_head, Role::duty_head},
                          {p_head_2, Role::duty_head},    {p_lead, Role::site_lead},
                          {p_support, Role::support},     {p_admin, Role::administrator},
                          {p_observer, Role::observer},   {p_anne, Role::reader},
                          {p_bruno, Role::reader},        {p_lea, Role::reader},
                          {p_luc, Role::reader},          {p_mia, Role::reader},
                          {p_pia, Role::reader}};

Directory with_protocol_acks(Directory directory) {
  for (Establishment& one : directory.establishments) one.protocol_ack = true;
  return directory;
}

class ActionNights : public ::testing::Test {
 protected:
  void run_night(std::uint64_t seed) {
    SCOPED_TRACE(fmt::format(
        "replay: VIGIE_NIGHTS={} nodes_board_test --gtest_filter='ActionNights.*'", seed));
    random_.seed(seed);
    room_ = std::move(
        Night(with_protocol_acks(busy_centres()), seed % 5 == 0 ? Level{8} : level_max).room);
    schema_.know(std::make_shared<Directory>(room_.directory()));
    Driver driver(seed, room_);
    for (int step = 0; step < 400 && !HasFailure(); ++step) {
      Stamped entry = driver.draw();
      if (auto* change = std::get_if<ApplyDirectory>(&entry.proposal.command)) {
        change->directory = with_protocol_acks(change->directory);
      }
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
      (void)apply(room_, {});  // any entry first fires the deadlines that are due
      for (const auto& [id, slot] : room_.state().exams().slots()) check_exam(slot.record);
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
    p.door = lyon;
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

  /// The driver sends no messages and links no studies, and most of what it sends is refused.
  void take_random_action() {
    const auto& slots = room_.state().exams().slots();
    if (slots.empty()) return;
    const ExamId id = one_of(slots).first;
    if (is_in_hand(room_.state().exams().find(id)->state) && random_() % 4 == 0) {
      (void)send(room_, {p_anne, Role::reader}, Sign{id, {}, {++serial_}, "mostly late"});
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
            .insert(fmt::format("{} {} {} {} {}", trial_name, is_offered, name_of(exam.held_from),
                                !exam.parent, exam.reader == user.person))
            .second;
    if (is_offered && !is_new && random_() % 16) return;
    const Answer answer = post(trial(), user, row, choices, exam, shown);
    const Exam* found = trial().state().exams().find(exam.id);
    const Exam& after = found ? *found : exam;
    const bool is_accepted = took_effect(row.name, answer, exam, after);
    EXPECT_EQ(is_offered, is_accepted && !is_left_out(row.name, choices, exam, user.role))
        << trial_name << ", person " << user.person.value << ": " << errc_info(answer.code).name
        << ' ' << answer.text;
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
          row.name == ActionName::acquisition_partial || row.name == ActionName::unlink_study;
      if (listed && !needs_details) {
        EXPECT_EQ(!find_action(*listed, row.name), !find_action(shown, row.name))
            << name_of(row.name);
      }
      if (!info_of(row).is_for(user.role)) continue;
      for (const Choices& choices : choices_to_try(row.name, exam))
        check_action(user, row, choices, exam, shown);
    }
  }

  /// Once for each kind of exam, and of a user's relation to it.
  void check_exam(const Exam& exam) {
    using enum ExamFlag;
    const auto flags = static_cast<std::uint32_t>(exam.flags) &
                       static_cast<std::uint32_t>(phoned | pinned | critical | cancel_asked |
                                                  unacked_change | late_report | modality_unknown);
    const auto task = exam.tasks.empty() ? TaskKind::none : exam.tasks.back().kind;
    const std::string stage = fmt::format("{} {}", name_of(exam.state), name_of(exam.held_from));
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
    const Exam copy = exam;
    for (const User user : users) {
      const bool is_involved =
          user.role != Role::reader || is_own_exam(copy, user.person) || random_() % 6 == 0;
      if (is_involved && is_connected(user)) check_user(user, copy);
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
  const std::uint64_t nights = wanted ? std::strtoull(wanted, nullptr, 10) : 5;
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

}  // namespace
}  // namespace vigie::room::test
