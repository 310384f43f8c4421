// Whom the words at the beginning of a line name.
#include <gtest/gtest.h>

#include "nodes/vigie/text/protocol_choice.hpp"

namespace vigie::cli {
namespace {

using Words = std::vector<std::string>;

Directory staff() {
  Directory directory;
  const std::pair<std::uint32_t, const char*> people[] = {{101, "lecteur neuro Lyon"},
                                                          {104, "lecteur neuro Bordeaux"},
                                                          {105, "lecteur abdomen Bordeaux"}};
  for (const auto& [id, name] : people) {
    Person& person = directory.people.emplace_back();
    person.id = {id};
    person.name = name;
    person.roles.add(Role::reader);
  }
  return directory;
}

TEST(PersonNamed, NamesakesAreShownAndTypedWithTheirNumbers) {
  Directory directory = staff();
  directory.people[0].name = directory.people[1].name = "Léa Exemple";
  directory.people[0].rpps = "99900070030";
  directory.people[1].rpps = "99900070048";
  EXPECT_TRUE(person_in(directory, "Léa Exemple")
                  .error()
                  .what.ends_with("101 Léa Exemple (99900070030), 104 Léa Exemple (99900070048)"));
  const Name name = name_in(directory, {"Léa", "Exemple", "(99900070048)", "malade"});
  EXPECT_EQ(name.words, 3U);
  EXPECT_EQ(*person_in(directory, name.text), PersonId{104});
}

TEST(PersonNamed, AWholeNameMayHaveSeveralWords) {
  const Directory directory = staff();
  const Name name = name_in(directory, {"lecteur", "neuro", "Bordeaux", "malade"});
  EXPECT_EQ(name.words, 3u);
  EXPECT_EQ(*person_in(directory, name.text), PersonId{104});
}

TEST(PersonNamed, WhatFollowsANumberOrAPartThatIsEnoughIsNoName) {
  const Directory directory = staff();
  EXPECT_EQ(name_in(directory, {"104", "malade"}).words, 1u);
  EXPECT_EQ(name_in(directory, {"abdomen", "Bordeaux", "déborde"}).words, 1u);
  EXPECT_EQ(name_in(directory, {"neuro", "Bordeaux", "déborde"}).words, 2u) << "Lyon has one too";
}

TEST(PersonNamed, SeveralPeopleAreShownAsFarAsTheyWereNamed) {
  const Directory directory = staff();
  const Name name = name_in(directory, {"lecteur", "neuro", "malade"});
  EXPECT_EQ(name.text, "lecteur neuro");
  const auto person = person_in(directory, name.text);
  ASSERT_FALSE(person);
  EXPECT_NE(person.error().what.find("101 lecteur neuro Lyon, 104"), std::string::npos);
  EXPECT_EQ(name_in(directory, {"zoe", "malade"}).text, "zoe");
  EXPECT_EQ(name_in(directory, {}).words, 0u);
}

TEST(PersonNamed, ATimeMayFollowAnyOfTheWords) {
  const Directory directory = staff();
  const Words shift = {"lecteur", "neuro", "Bordeaux@18:00", "malade"};
  const Name name = name_and_time_in(directory, shift);
  EXPECT_EQ(name.text, "lecteur neuro Bordeaux");
  EXPECT_EQ(name.words, 3u);
  EXPECT_EQ(name.when, "18:00");
  const Name without = name_and_time_in(directory, {"104", "dit", "a@b.fr"});
  EXPECT_EQ(without.text, "104");
  EXPECT_EQ(without.when, "");
}

}  // namespace
}  // namespace vigie::cli
