// 1,000 hospitals and 10,000 people with keys, through founding, upload, log, journal and queries.
#include "tests/actors/core/room/large_directory.hpp"

#include <nlohmann/json.hpp>

#include "messages/codec/client_codec.hpp"
#include "messages/codec/directory_codec.hpp"
#include "messages/types/base/limits.hpp"
#include "tests/actors/host/cluster.hpp"

namespace vigie::actors::test {
namespace {

void reach_newest_level(Cluster& c) {
  c.require(
      [&] {
        return std::ranges::all_of(
            three_sites, [&](SiteId site) { return c.host(site).room().level() == level_max; });
      },
      60_s);
}

/// Sends the administrator's next request in parts.
RequestNo upload_directory(Cluster& c, Client& admin, const Directory& wanted) {
  admin.last = next(admin.last);
  const std::string frame = codec::encode_client(
      {ClientRequest{admin.session, admin.incarnation, admin.last, {}, ApplyDirectory{wanted}}});
  const auto size = static_cast<std::uint32_t>(frame.size());
  c.say(admin.door, admin.connection, p_admin, UploadPart{1, size, 0, {}});
  for (std::size_t at = 0; at < size; at += limits::upload_part_bytes) {
    c.say(admin.door, admin.connection, p_admin,
          UploadPart{1, size, static_cast<std::uint32_t>(at),
                     frame.substr(at, limits::upload_part_bytes)});
  }
  return admin.last;
}

TEST(NationalDirectory, IsUploadedAtAFollowerAndSurvivesARestart) {
  Cluster c;
  reach_newest_level(c);
  Client admin(c, p_admin, Role::administrator);
  ASSERT_TRUE(admin.attach(c.follower()));
  Directory wanted = c.host(lyon).directory();
  ++wanted.version;
  room::test::make_national(wanted);
  const RequestNo request = upload_directory(c, admin, wanted);
  c.require([&] { return !admin.answers(request).empty(); }, 60_s);
  EXPECT_EQ(admin.answers(request).front().code, Errc::ok);
  ASSERT_TRUE(c.agrees(60_s));
  c.kill(admin.door);
  c.start(admin.door);
  ASSERT_TRUE(c.agrees(60_s));
  EXPECT_TRUE(c.host(admin.door).room().directory() == wanted);
}

TEST(NationalDirectory, FoundsAFederationInWhichOneKeyIsOneSmallEntry) {
  Options options;
  options.change_founding = room::test::make_national;
  Cluster c(options);
  reach_newest_level(c);
  Client admin(c, p_admin, Role::administrator);
  ASSERT_TRUE(admin.attach(c.follower()));
  const Answer answer = admin.ask(ChangeKey{room::test::added_key(20'000), p_anne, {}, {}});
  ASSERT_EQ(answer.code, Errc::ok) << answer.text;
  EXPECT_LT(c.host(c.leader()).replica().log().at(answer.index).payload.size(), 256u);
  ASSERT_TRUE(c.agrees());
  EXPECT_EQ(c.host(lyon).directory().key_with(room::test::added_key(20'000))->person, p_anne);
}

TEST(DirectoryReplies, SendNothingAgainWhenOnlyKeysHaveChanged) {
  Directory d = directory();
  DirectoryQuery query;
  const std::string known = "unless=" + query.reply(d, "")->content;
  ++d.version;
  d.keys.back().revoked = true;
  const auto same = query.reply(d, known);
  EXPECT_FALSE(same->part);
  EXPECT_EQ(same->version, d.version);
  ++d.version;
  d.people.back().name = "renamed";
  const auto other = query.reply(d, known);
  EXPECT_EQ(other->offset, 0u);
  EXPECT_EQ(other->bytes, codec::encode_directory(d).size());
}

TEST(DirectoryReplies, NameTheIdOfAKey) {
  Directory d = directory();
  d.keys.push_back({{9999}, PublicKey{0xab}, p_anne, {}});
  DirectoryQuery query;
  EXPECT_EQ(query.reply(d, "key=ab" + std::string(62, '0'))->id, KeyId{9999});
  EXPECT_EQ(query.reply(d, "key=ac" + std::string(62, '0')).error().code, Errc::not_found);
  EXPECT_EQ(query.reply(d, "key=ab").error().code, Errc::bad_value);
}

}  // namespace
}  // namespace vigie::actors::test
