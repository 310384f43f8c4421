#include "nodes/board/json/directory_json.hpp"

#include <gtest/gtest.h>

namespace vigie::board {
namespace {

/// One person in ten is a reader.
std::shared_ptr<Directory> directory_of_size(std::uint32_t hospitals, std::uint32_t people) {
  auto directory = std::make_shared<Directory>();
  directory->version = 1;
  for (std::uint32_t i = 1; i <= hospitals; ++i) {
    Establishment& hospital = directory->establishments.emplace_back();
    hospital.id = {i};
    hospital.name = "ch-" + std::to_string(i);
  }
  for (std::uint32_t i = 1; i <= people; ++i) {
    Person& person = directory->people.emplace_back();
    person.id = {i};
    person.name = "Dr " + std::to_string(i);
    person.roles = Set<Role>::of(i % 10 == 0 ? Role::reader : Role::requester);
  }
  return directory;
}

TEST(DirectoryJson, ALargeDirectoryIsServedWholeAndTheScreensGetOnlyTheirPart) {
  const std::shared_ptr<const Directory> directory = directory_of_size(1000, 10'000);
  SchemaJson schema;
  schema.know(directory);
  DirectoryJson json(schema);
  const Json whole = Json::parse(json.text(directory, DirectoryForm::whole).plain);
  const Json part = Json::parse(json.text(directory, DirectoryForm::screens).plain);
  ASSERT_EQ(whole["people"].size(), 10'000u);
  ASSERT_EQ(part["people"].size(), 1000u);
  EXPECT_EQ(part["establishments"].size(), 1000u);
  for (const char* key : {"id", "name", "roles"}) {
    EXPECT_EQ(part["people"][0][key], whole["people"][9][key]) << key;
  }
}

TEST(DirectoryJson, TheTextIsBuiltOncePerDirectory) {
  const SchemaJson schema;
  DirectoryJson json(schema);
  const std::shared_ptr<const Directory> first = directory_of_size(1, 1);
  json.text(first, DirectoryForm::screens).gzip = "compressed";
  EXPECT_EQ(json.text(first, DirectoryForm::screens).gzip, "compressed");
  const DirectoryJson::Text& second = json.text(directory_of_size(2, 1), DirectoryForm::screens);
  EXPECT_EQ(second.gzip, "");
  EXPECT_NE(second.plain.find("ch-2"), std::string::npos);
}

}  // namespace
}  // namespace vigie::board
