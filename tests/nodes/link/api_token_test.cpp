#include "nodes/link/api_token.hpp"

#include <gtest/gtest.h>

namespace vigie::link {
namespace {

TEST(ApiToken, EachTokenHasItsOwnKey) {
  const std::string token = make_api_token();
  const auto keys = keys_of_api_token(token);
  ASSERT_TRUE(keys);
  EXPECT_EQ(keys->public_key, public_key_of(keys->secret_key));
  EXPECT_NE(keys, keys_of_api_token(make_api_token()));
}

// Tokens that were issued must go on working. The value is that of `b2sum -l 256`.
TEST(ApiToken, TheDerivationIsStable) {
  const SecretKey expected = {0x0e, 0xa0, 0xcf, 0x4c, 0x9a, 0xd0, 0x76, 0x81, 0xc9, 0x93, 0x41,
                              0x69, 0xa1, 0xd3, 0xa2, 0x03, 0xe9, 0xde, 0xd9, 0x08, 0xf3, 0x3b,
                              0xaf, 0xf3, 0xc0, 0xd8, 0x61, 0x7a, 0x03, 0x93, 0xb9, 0x74};
  EXPECT_EQ(keys_of_api_token("vigie_" + std::string(64, '0')).value().secret_key, expected);
}

TEST(ApiToken, OtherTextsHaveNoKey) {
  const std::string token = make_api_token();
  for (const std::string& text : {std::string(), token + '0', token.substr(0, 69),
                                  token.substr(0, 69) + 'G', 'V' + token.substr(1)}) {
    EXPECT_FALSE(keys_of_api_token(text)) << text;
  }
}

}  // namespace
}  // namespace vigie::link
