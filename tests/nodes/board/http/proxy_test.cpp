#include "nodes/board/http/proxy.hpp"

#include <gtest/gtest.h>

namespace vigie::board {
namespace {

std::string client_of(const std::string& peer, const std::string& forwarded_for) {
  return client_address(peer, forwarded_for,
                        {*settings::parse_network("10.0.0.0/24"), *settings::parse_network("::1")});
}

TEST(Proxy, OnlyATrustedProxyNamesTheClient) {
  EXPECT_EQ(client_of("10.0.0.1", "192.0.2.7"), "192.0.2.7");
  EXPECT_EQ(client_of("10.0.1.1", "192.0.2.7"), "10.0.1.1");
  EXPECT_EQ(client_of("::1", "2001:DB8:0::7"), "2001:db8::7");
  EXPECT_EQ(client_of("::ffff:10.0.0.1", "192.0.2.7:51000"), "192.0.2.7");
}

TEST(Proxy, WhatTheClientPutIntoTheHeaderIsIgnored) {
  EXPECT_EQ(client_of("10.0.0.1", "198.51.100.1, 192.0.2.7"), "192.0.2.7");
  EXPECT_EQ(client_of("10.0.0.1", "10.0.0.9; 192.0.2.7,10.0.0.2 "), "192.0.2.7");
  for (const char* unusable : {"", " , ", "unknown", "192.0.2.7, x", "192.0.2.0/24"}) {
    EXPECT_EQ(client_of("10.0.0.1", unusable), "10.0.0.1") << unusable;
  }
}

TEST(Proxy, ThePublicUrlIsTheOnlyOrigin) {
  settings::BoardSettings board;
  const auto accepts = [&](const char* origin) {
    WebRequest request;
    request.headers = {{"host", "garde.example.org"}, {"origin", origin}};
    return is_same_origin(request, board);
  };
  EXPECT_TRUE(accepts("http://garde.example.org"));
  EXPECT_FALSE(accepts("https://garde.example.org"));
  board.public_url = "https://garde.example.org";
  EXPECT_FALSE(accepts("http://garde.example.org"));
  EXPECT_TRUE(accepts("https://garde.example.org"));
  EXPECT_TRUE(is_https(board));
}

}  // namespace
}  // namespace vigie::board
