// The console commands that come from the action table.
#include "nodes/vigie/console/words.hpp"

#include <gtest/gtest.h>

#include <map>

#include "messages/support/text.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/workflow/actions.hpp"

namespace vigie::cli {
namespace {

struct ActionCommands : ::testing::Test {
  ActionCommands() {
    Directory& directory = place.directory.emplace();
    directory.sites.emplace_back().id = {1};
    directory.sites.back().code = "LYS";
    directory.people.emplace_back().id = {101};
    directory.people.back().roles.add(Role::reader);
    directory.establishments.emplace_back().name = "ch-gap";
  }

  /// Replaces the help's placeholders by valid values; any other word is a valid text.
  Result<Command> parse(const std::string& usage, Role role = Role::duty_head) const {
    const std::map<std::string, std::string> values = {
        {"N", place.exam(exam)}, {"L_AUTRE", place.exam(exam)},
        {"p0..p3", "p1"},        {"A_QUI", "lecteur"},
        {"IMAGES", "12"},        {"ETABLISSEMENT", "ch-gap"},
        {"LECTEUR", "101"},      {"[@LECTEUR]", "@101"},
        {"TACHE", "critique"},   {"COMPETENCE", "neuro"},
        {"REGION", "tete"},      {"MINUTES", "10"}};
    std::vector<std::string> words = support::split(usage, " ");
    for (std::string& word : words) {
      if (values.contains(word)) word = values.at(word);
    }
    return command_in(TypedLine(support::join(words, " ")), role, place);
  }

  Place place;
  const ExamId exam = make_exam_id({1}, 7);
};

TEST_F(ActionCommands, EachIsAcceptedAsItsHelpDescribesIt) {
  for (const auto& action : presentation::action_table()) {
    for (const auto& typed : action.console) {
      for (const Role role : {Role::requester, Role::technologist, Role::regulator, Role::assistant,
                              Role::reader, Role::duty_head}) {
        if (!presentation::permits(action.name, role) || typed.except.contains(role)) continue;
        const auto command =
            parse(std::string(typed.word) + ' ' + std::string(typed.arguments), role);
        ASSERT_TRUE(command) << command.error().what;
        EXPECT_EQ(command->index(), static_cast<std::size_t>(action.command)) << typed.word;
        EXPECT_EQ(exam_of(*command), exam) << typed.word;
      }
    }
  }
}

TEST_F(ActionCommands, ARequestForP0IsDeclinedAsItsNoticeSays) {
  const auto command = parse("fait N urgence MOTIF", Role::regulator);
  ASSERT_TRUE(command) << command.error().what;
  EXPECT_EQ(std::get<CloseTask>(*command).task, TaskKind::urgency_asked);
  EXPECT_FALSE(parse("fait N annulation MOTIF", Role::regulator));
}

TEST_F(ActionCommands, TheTableFixesSomeMembersAndTheLineGivesTheOthers) {
  const std::pair<const char*, Command> cases[] = {
      {"annuler N parti", AnswerCancel{exam, true, "parti"}},
      {"maintenir N en cours", AnswerCancel{exam, false, "en cours"}},
      {"differer N debut 20 intubation", DeferWait{exam, "scan", 20, "intubation"}},
      {"transmis N M. Roux", RecordCall{exam, "M. Roux", before_first_instruction}},
      {"desepingler N erreur", Pin{exam, false, "erreur"}},
      {"garder N urgent", HandOver{{exam, {}}, true, "urgent"}},
      {"identifier N bracelet", CloseTask{exam, TaskKind::identity, "bracelet", 0, true}},
      {"autre-patient N", CloseTask{exam, TaskKind::identity, "un autre patient"}},
      {"urgence N p0 choc", SetUrgency{{exam, {}}, Urgency::p0, "choc"}},
      {"recours N @101 neuro AVC ?",
       AskRead{exam, Purpose::recourse, Skill::neuro, Region::unknown, {101}, false, "AVC ?"}},
      {"partager N cou vite",
       AskRead{exam, Purpose::region, Skill::general, Region::neck, {}, false, "vite"}}};
  for (const auto& [line, command] : cases) EXPECT_TRUE(*parse(line) == command) << line;
}

TEST_F(ActionCommands, AnIncompleteOrAmbiguousLineSendsNothing) {
  EXPECT_EQ(parse("attente N").error().what, "il manque le motif (attente N MOTIF)");
  EXPECT_TRUE(parse("annuler N non").error().what.starts_with("rien n'est fait"));
  EXPECT_FALSE(parse("retirer N absent", Role::reader));
}

}  // namespace
}  // namespace vigie::cli
