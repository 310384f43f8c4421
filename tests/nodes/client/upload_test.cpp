#include "nodes/client/upload.hpp"

#include <gtest/gtest.h>

#include <deque>
#include <random>

namespace vigie::client {
namespace {

// The node holds a prefix of the frame. A lost connection drops all that is in flight, and at times
// the next node holds nothing.
TEST(Upload, DeliversTheFrameWithinItsWindowWhateverIsInterrupted) {
  for (unsigned seed = 0; seed < 20; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random(seed);
    std::string frame(1 + random() % (40 * limits::upload_part_bytes), 'x');
    for (std::size_t at = 0; at < frame.size(); at += 101) frame[at] = static_cast<char>(random());
    Upload upload(7, frame);
    EXPECT_FALSE(upload.next());
    std::string held;
    std::deque<UploadPart> in_flight{upload.resume()};
    while (held != frame) {
      ASSERT_FALSE(in_flight.empty());
      const UploadPart part = in_flight.front();
      in_flight.pop_front();
      if (!part.bytes.empty()) {
        ASSERT_EQ(part.offset, held.size()) << "nothing is skipped or sent twice";
      }
      held += part.bytes;
      upload.acknowledge(held.size());
      while (auto more = upload.next()) in_flight.push_back(std::move(*more));
      ASSERT_LE(in_flight.size() * limits::upload_part_bytes, Upload::window_bytes);
      if (random() % 16 != 0 || held == frame) continue;
      upload.pause();
      if (random() % 4 == 0) held.clear();
      in_flight = {upload.resume()};
    }
  }
}

}  // namespace
}  // namespace vigie::client
