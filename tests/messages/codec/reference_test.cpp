// messages/README.md is what somebody writes a client from: it must name every code and command
// that there is. Run from the project's root (ctest does).
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <iterator>

#include "messages/types/base/limits.hpp"
#include "messages/types/protocol/command.hpp"
#include "tests/messages/codec/samples.hpp"

namespace vigie {
namespace {

std::string reference() {
  std::ifstream file("messages/README.md");
  return {std::istreambuf_iterator<char>(file), {}};
}

TEST(MessagesReadme, HasEveryErrorCodeWithItsNumberAndName) {
  const std::string text = reference();
  ASSERT_FALSE(text.empty()) << "run from the project's root";
  int found = 0;
  for (std::uint16_t number = 0; number < 1000; ++number) {
    const ErrcInfo info = errc_info(static_cast<Errc>(number));
    if (info.name == "unknown_code") continue;
    ++found;
    const std::string row = "| " + std::to_string(number) + " | `" + std::string(info.name) + "` |";
    EXPECT_NE(text.find(row), std::string::npos) << row;
  }
  EXPECT_GT(found, 40);
}

TEST(MessagesReadme, HasEveryReasonThatANodeGivesAsTheCatalogueWordsIt) {
  const std::string text = reference();
  int found = 0;
  for (std::uint16_t number = 1; number < static_cast<std::uint16_t>(Why::no_answer); ++number) {
    const Reason reason{static_cast<Why>(number), {"%1", "%2"}};
    const std::string row = "| " + std::to_string(number) + " | `" +
                            std::string(name_of(reason.why)) + "` | " +
                            text_of(reason, Language::english) + " |";
    EXPECT_NE(text.find(row), std::string::npos) << row;
    ++found;
  }
  EXPECT_GT(found, 80);
}

/// "regulator, duty head"
std::string who_may(const CommandInfo& command) {
  if (command.roles == for_everyone) return "everyone";
  std::string all;
  for (int number = 1; number < role_count; ++number) {
    const Role role = static_cast<Role>(number);
    if (!command.is_for(role)) continue;
    all += (all.empty() ? "" : ", ") + std::string(name_of(role)) + (role == Role::node ? "s" : "");
  }
  std::replace(all.begin(), all.end(), '_', ' ');
  return all;
}

TEST(MessagesReadme, HasARowForEveryCommandAsItsTableSaysIt) {
  const std::string text = reference();
  for (std::size_t number = 1; number < std::variant_size_v<Command>; ++number) {
    const CommandInfo& command = command_info(number);
    const std::string row = "| " + std::to_string(number) + " | `" + std::string(command.name) +
                            "` | " + who_may(command) + " | " + std::string(command.does) + " |";
    EXPECT_NE(text.find(row), std::string::npos) << row;
  }
}

TEST(MessagesReadme, StatesTheLimitsThatAreEnforced) {
  const std::string text = reference();
  for (const std::size_t limit : {limits::client_frame_bytes, limits::name_bytes,
                                  limits::sealed_bytes, limits::report_bytes}) {
    EXPECT_NE(text.find(std::to_string(limit)), std::string::npos) << limit;
  }
}

}  // namespace
}  // namespace vigie
