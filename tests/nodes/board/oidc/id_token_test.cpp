// Signatures are tested against a provider, in tests/e2e/privacy/oidc_test.py.
#include "nodes/board/oidc/id_token.hpp"

#include <gtest/gtest.h>

namespace vigie::board {
namespace {

struct IdToken : ::testing::Test {
  IdToken() {
    provider.issuer = "https://provider.example";
    provider.client_id = "vigie";
  }
  /// The claim that is named in the refusal, or "ok". A null in `changes` removes a claim.
  std::string verdict(const Json& changes) const {
    Json claims = {{"iss", provider.issuer}, {"aud", "vigie"},     {"nonce", "n-1"},
                   {"acr", "eidas1"},        {"exp", now_s + 120}, {"iat", now_s},
                   {"auth_time", now_s - 5}, {"sub", "f:1"}};
    claims.merge_patch(changes);
    const auto checked = check_claims(claims, provider, expected, UtcTime{now_s * 1000});
    return checked ? "ok" : checked.error().what.substr(0, checked.error().what.find(':'));
  }
  std::string verdict(const char* claim, const Json& value) const {
    Json changes = Json::object();
    changes[claim] = value;
    return verdict(changes);
  }

  static constexpr std::int64_t now_s = 1'766'500'000;
  settings::OidcSettings provider;
  ExpectedClaims expected{"n-1", UtcTime{(now_s - 30) * 1000}};
};

TEST_F(IdToken, EveryClaimMustBePresentAndOfItsType) {
  provider.scope = "openid";
  EXPECT_EQ(verdict(Json::object()), "ok");
  for (const char* claim : {"iss", "aud", "nonce", "acr", "exp", "iat", "auth_time"}) {
    for (const Json& value : {Json(), Json(""), Json("other"), Json(true), Json::array(),
                              Json::array({"other"}), Json::object()}) {
      EXPECT_EQ(verdict(claim, value), claim) << value;
    }
  }
}

TEST_F(IdToken, SeveralAudiencesNeedThisClientAsTheAuthorisedParty) {
  EXPECT_EQ(verdict("aud", Json::array({"vigie"})), "ok");
  EXPECT_EQ(verdict("aud", Json::array({"vigie", "other"})), "aud");
  EXPECT_EQ(verdict({{"aud", Json::array({"vigie", "other"})}, {"azp", "vigie"}}), "ok");
  EXPECT_EQ(verdict("azp", "other"), "aud");
}

TEST_F(IdToken, ClocksMayDifferByAMinute) {
  EXPECT_EQ(verdict("exp", now_s - 59), "ok");
  EXPECT_EQ(verdict("exp", now_s - 60), "exp");
  EXPECT_EQ(verdict("exp", -1e300), "exp");
  EXPECT_EQ(verdict("iat", now_s + 60), "ok");
  EXPECT_EQ(verdict("iat", now_s + 61), "iat");
  EXPECT_EQ(verdict("nbf", 1e300), "nbf");
  EXPECT_EQ(verdict("auth_time", now_s - 90), "ok");
  EXPECT_EQ(verdict("auth_time", now_s - 91), "auth_time");
}

TEST_F(IdToken, TheUserNameStandsForAMissingRppsClaimOnlyAtProSanteConnect) {
  Json claims = {{"preferred_username", "810000000017"}};
  EXPECT_EQ(rpps_in(claims, provider), "10000000017");
  claims["SubjectNameID"] = "810000000025";
  EXPECT_EQ(rpps_in(claims, provider), "10000000025");
  for (const Json& wrong : {Json("910000000017"), Json(""), Json(true), Json::array()}) {
    claims["SubjectNameID"] = wrong;
    EXPECT_FALSE(rpps_in(claims, provider)) << wrong;
  }
  provider.rpps_claim = "rpps";
  EXPECT_FALSE(rpps_in(claims, provider));
  claims["rpps"] = "10000000017";
  EXPECT_EQ(rpps_in(claims, provider), "10000000017");
}

TEST_F(IdToken, TheConfiguredLevelIsAMinimum) {
  for (const int minimum : {1, 2, 3}) {
    provider.acr = "eidas" + std::to_string(minimum);
    for (const int level : {1, 2, 3}) {
      EXPECT_EQ(verdict("acr", "eIDAS" + std::to_string(level)), level >= minimum ? "ok" : "acr");
    }
    EXPECT_EQ(verdict("acr", Json()), minimum == 1 ? "ok" : "acr");
  }
  provider.acr = "gold";
  EXPECT_EQ(verdict("acr", "gold"), "ok");
  EXPECT_EQ(verdict("acr", "eidas3"), "acr");
}

TEST_F(IdToken, AnEmptyAcrSettingAcceptsAnyLevel) {
  provider.acr.clear();
  EXPECT_EQ(verdict("acr", Json()), "ok");
}

TEST_F(IdToken, MalformedTokensAndKeySetsAreRefused) {
  const std::string header = "eyJhbGciOiJSUzI1NiJ9";  // {"alg":"RS256"}
  for (const char* keys : {"null", "[]", R"({"keys": 1})", R"({"keys": [1, {"kty": "RSA"}]})",
                           R"({"keys": [{"kty": "RSA", "n": "AQAB", "e": "\u00e9"}]})"}) {
    for (const std::string& token : std::vector<std::string>{
             "", "..", "a.b.c", "\xff.\xff.\xff", header + ".e30", header + ".e30.",
             header + ".e30.\xff", header + ".e30.AAAA", header + ".e30.AAAA.AAAA"}) {
      const auto claims = verified_claims(token, Json::parse(keys));
      ASSERT_FALSE(claims) << token;
      EXPECT_EQ(claims.error().code, Errc::unauthorised);
    }
  }
}

}  // namespace
}  // namespace vigie::board
