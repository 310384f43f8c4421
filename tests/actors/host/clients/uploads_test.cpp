#include "actors/host/clients/uploads.hpp"

#include "messages/codec/client_codec.hpp"
#include "messages/types/base/limits.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::actors {
namespace {

class UploadBuffers : public ::testing::Test {
 protected:
  static Directory normalised(Directory directory) {
    EXPECT_TRUE(directory.normalise());
    return directory;
  }

  UploadPart part(std::size_t offset, std::size_t size, std::uint64_t id = 1) const {
    return {id, static_cast<std::uint32_t>(frame_.size()), static_cast<std::uint32_t>(offset),
            frame_.substr(offset, size)};
  }
  Uploads::Outcome take(const UploadPart& sent, PersonId by = room::test::p_admin) {
    return uploads_.take(now_, directory_, directory_.key(room::test::key_of(by)), sent);
  }

  Directory directory_ = normalised(room::test::three_centres());
  std::string frame_ =
      codec::encode_client({ClientRequest{{5}, {1}, {3}, {}, ApplyDirectory{directory_}}});
  Uploads uploads_;
  BootTime now_{1000};
};

TEST_F(UploadBuffers, HandOverTheRequestOnceForEachAttempt) {
  EXPECT_EQ(take(part(0, 0)).ack, (UploadAck{1, Errc::ok, 0}));
  EXPECT_FALSE(take(part(0, 100)).request);
  EXPECT_EQ(take(part(0, 0)).ack.received, 100u) << "a client that reconnects continues";
  const auto whole = take(part(60, frame_.size()));
  ASSERT_TRUE(whole.request);
  EXPECT_EQ(whole.request->request, RequestNo{3});
  EXPECT_EQ(whole.request->command, Command(ApplyDirectory{directory_}));
  EXPECT_FALSE(take(part(60, frame_.size())).request) << "a repeated part is not a retry";
  EXPECT_EQ(take(part(0, 0)).request, whole.request);
}

TEST_F(UploadBuffers, AreOnlyForAdministrators) {
  EXPECT_EQ(take(part(0, 0), room::test::p_anne).ack.code, Errc::unauthorised);
  EXPECT_EQ(take(part(0, 0), PersonId{999}).ack.code, Errc::unknown_key);
}

TEST_F(UploadBuffers, RefusePartsThatDoNotFit) {
  EXPECT_EQ(take({1, limits::upload_bytes + 1, 0, {}}).ack.code, Errc::too_large);
  EXPECT_EQ(take(part(0, 8)).ack.code, Errc::busy) << "not started";
  take(part(0, 0));
  EXPECT_EQ(take(part(8, 8)).ack.code, Errc::busy) << "a part is missing";
  EXPECT_EQ(take({1, 4, 0, "12345678"}).ack.code, Errc::bad_value);
  EXPECT_EQ(take({1, 16, 0, "12345678"}).ack.code, Errc::bad_value) << "another size";
}

TEST_F(UploadBuffers, CarryNothingButADirectory) {
  frame_ = codec::encode_client({ClientRequest{{5}, {1}, {3}, {}, Claim{}}});
  take(part(0, 0));
  const auto outcome = take(part(0, frame_.size()));
  EXPECT_NE(outcome.ack.code, Errc::ok);
  EXPECT_FALSE(outcome.request);
}

TEST_F(UploadBuffers, AreFewAndAreFreedWhenIdle) {
  for (std::uint64_t id = 1; id <= Uploads::count_max; ++id) take(part(0, 0, id));
  take(part(0, 8, 2));
  EXPECT_EQ(take(part(0, 0, 99)).ack.code, Errc::busy);
  now_ = now_ + 1_min;
  EXPECT_EQ(take(part(0, 0, 99)).ack.code, Errc::ok);
  now_ = now_ + Uploads::idle_max;
  uploads_.expire(now_);
  EXPECT_EQ(take(part(0, 0, 2)).ack.received, 0u);
}

}  // namespace
}  // namespace vigie::actors
