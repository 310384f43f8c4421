#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "config/settings/pacs/pacs_file.hpp"

namespace vigie::settings {

TEST(PacsProxy, PlainHttpNeverLeavesTheMachine) {
  const auto is_refused = [](const std::string& proxy, const std::string& line) {
    const std::string path = testing::TempDir() + "pacs-proxy-" + std::to_string(::getpid());
    std::ofstream(path) << "[[pacs]]\nproxy = '" << proxy << "'\n" << line;
    const std::string problems = load_gateway(path).error().what;
    std::filesystem::remove(path);
    return problems.find("pacs[1].proxy") != std::string::npos;
  };
  EXPECT_TRUE(is_refused("proxy.example:3128", "url = 'http://127.0.0.1/qido'"));
  EXPECT_TRUE(is_refused("proxy.example:3128", "token_url = 'http://127.0.0.1/token'"));
  EXPECT_FALSE(is_refused("proxy.example:3128", "url = 'https://pacs.example/qido'"));
  EXPECT_FALSE(is_refused("127.0.0.1:3128", "url = 'http://127.0.0.1/qido'"));
}

}  // namespace vigie::settings
