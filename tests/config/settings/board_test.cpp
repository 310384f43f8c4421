#include <gtest/gtest.h>

#include "config/settings/board_file.hpp"
#include "tests/config/settings/folder.hpp"

namespace vigie::settings {
namespace {

const std::string board_base =
    "federation = \"garde-sud\"\nsite = \"lyon\"\nlisten = \"127.0.0.1:7403\"\ndata = \"board\"\n"
    "[[centre]]\nsite = \"lyon\"\naddress = \"h1:7400\"\n"
    "key = \"0123456789012345678901234567890123456789\"\n";

struct BoardFile : ::testing::Test {
  BoardFile() {
    folder.write("board.pem", "certificate");
    folder.write("board.key", "secret");
  }
  std::string error_for(const std::string& text) {
    const auto board = load_board(folder.write("board.toml", text));
    if (board) return "accepted";
    return replaced(board.error().what, folder.path().string() + "/", "");
  }
  Folder folder;
};

TEST_F(BoardFile, WhatIsWrittenIsReadBack) {
  const auto first = load_board(folder.write(
      "board.toml", "certificate = \"board.pem\"\nprivate_key = \"board.key\"\n" + board_base));
  ASSERT_TRUE(first) << first.error().what;
  EXPECT_EQ(first->listen, (Endpoint{"127.0.0.1", 7403}));
  EXPECT_EQ(first->lock_after, 30_min);
  const auto again = load_board(folder.write("board.toml", write_board(*first)));
  ASSERT_TRUE(again) << again.error().what;
  EXPECT_EQ(*again, *first);
}

TEST_F(BoardFile, ThePublicUrlBecomesAnOriginAndNeedsItsProxy) {
  const auto with_url = [](const std::string& url) {
    return "public_url = \"" + url +
           "\"\ntrusted_proxies = [\"::1\", \"10.8.4.0/24\"]\nlog_format = \"json\"\n" + board_base;
  };
  for (const auto& [url, origin] :
       {std::pair("https://Garde.example.org:443/", "https://garde.example.org"),
        std::pair("https://[2001:db8::1]", "https://[2001:db8::1]"),
        std::pair("https://10.8.4.1:8443", "https://10.8.4.1:8443")}) {
    const auto board = load_board(folder.write("board.toml", with_url(url)));
    ASSERT_TRUE(board) << board.error().what;
    EXPECT_EQ(board->public_url, origin);
    const auto again = load_board(folder.write("board.toml", write_board(*board)));
    ASSERT_TRUE(again) << again.error().what;
    EXPECT_EQ(*again, *board);
  }
  for (const char* url : {"http://garde.example.org", "https://example.org/vigie", "https://"}) {
    EXPECT_NE(error_for(with_url(url)).find("public_url: got"), std::string::npos) << url;
  }
  EXPECT_NE(error_for("public_url = \"https://example.org\"\n" + board_base)
                .find("trusted_proxies: got nothing"),
            std::string::npos);
}

TEST_F(BoardFile, OtherBoardsAreOrigins) {
  const std::string head =
      board_base + "[other_boards]\nnice = \"http://127.0.0.1:7413/\"\nmetz = ";
  const auto board = load_board(folder.write("board.toml", head + "'https://Metz.example:443/'"));
  ASSERT_TRUE(board) << board.error().what;
  EXPECT_EQ(board->other_boards, (std::vector<OtherBoard>{{"nice", "http://127.0.0.1:7413"},
                                                          {"metz", "https://metz.example"}}));
  EXPECT_EQ(load_board(folder.write("board.toml", write_board(*board))).value(), *board);
  for (const char* url :
       {"'http://metz.example:80'", "'https://a.example/b'", "'https://*'", "'http://'"}) {
    EXPECT_NE(error_for(head + url).find("metz: got"), std::string::npos) << url;
  }
}

TEST_F(BoardFile, PlainHttpIsForLoopbackAlone) {
  const std::string open = replaced(board_base, "127.0.0.1:7403", "10.8.0.2:7403");
  EXPECT_EQ(error_for(open),
            "board.toml:1: certificate: got nothing; allowed: a certificate: without one a board "
            "listens on loopback only");
  EXPECT_EQ(error_for("certificate = \"board.pem\"\nprivate_key = \"board.key\"\n" + open),
            "accepted");
  EXPECT_EQ(error_for("certificate = \"board.pem\"\n" + board_base),
            "board.toml:1: private_key: got nothing; allowed: both, or neither");
  EXPECT_EQ(error_for(replaced(board_base, "site = \"lyon\"\nlisten", "site = \"nice\"\nlisten")),
            "board.toml:2: site: got \"nice\"; allowed: the site of a [[centre]]");
}

}  // namespace
}  // namespace vigie::settings
