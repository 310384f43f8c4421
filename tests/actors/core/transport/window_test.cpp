#include "actors/core/transport/window.hpp"

#include <gtest/gtest.h>

namespace vigie::transport {
namespace {

constexpr BootTime first_sample_at{100'000};

/// A window whose first round trip took 20 ms.
Window measured_window() {
  Window window(250_ms);
  window.acknowledge(first_sample_at, 0, 20_ms);
  return window;
}

/// An expired base holds data back until the line is idle, so that it can be measured again.
bool has_expired_base(Window window, Millis after) {
  window.add(first_sample_at + after, 1);
  return !window.admits_at(first_sample_at + after, 1);
}

TEST(Window, TheFirstRoundTripExpiresAfterTwoSeconds) {
  EXPECT_FALSE(has_expired_base(measured_window(), 2_s));
  EXPECT_TRUE(has_expired_base(measured_window(), 2001_ms));
}

TEST(Window, OnlyASampleInTheSecondHalfConfirmsTheFirstRoundTrip) {
  Window early = measured_window(), late = measured_window(), slower = measured_window();
  early.acknowledge(first_sample_at + 999_ms, 0, 20_ms);
  late.acknowledge(first_sample_at + 1_s, 0, 20_ms);
  slower.acknowledge(first_sample_at + 1_s, 0, 600_ms);
  EXPECT_TRUE(has_expired_base(early, 2001_ms));
  EXPECT_TRUE(has_expired_base(slower, 2001_ms));
  EXPECT_FALSE(has_expired_base(late, 31_s));
  EXPECT_TRUE(has_expired_base(late, 31'001_ms));
}

TEST(Window, AnUnconfirmedRoundTripIsReplacedByALongerOne) {
  Window window = measured_window();
  window.acknowledge(first_sample_at + 2500_ms, 0, 600_ms);  // finds the line idle
  EXPECT_EQ(window.round_trip(), 20_ms);
  window.acknowledge(first_sample_at + 3_s, 0, 600_ms);
  EXPECT_EQ(window.round_trip(), 600_ms);
  EXPECT_FALSE(has_expired_base(window, 33_s));
}

TEST(Window, ANewPathStartsWithAShortLivedRoundTripAgain) {
  Window window = measured_window();
  window.acknowledge(first_sample_at + 1_s, 0, 20_ms);
  window.restart();
  window.acknowledge(first_sample_at + 5_s, 0, 300_ms);
  EXPECT_EQ(window.round_trip(), 300_ms);
  EXPECT_TRUE(has_expired_base(window, 7001_ms));
}

TEST(Window, ARoundTripAcrossAPauseDelaysDataOnlyUntilTheNextSample) {
  for (const Millis pause : {40_s, 2_min, 3_h}) {
    Window window = measured_window();
    const BootTime woken = first_sample_at + pause;
    window.acknowledge(woken, 0, pause);  // two replies have waited in the socket
    window.acknowledge(woken, 0, pause);
    window.add(woken, 4096);
    window.acknowledge(woken + 20_ms, window.sent(), 20_ms);
    EXPECT_TRUE(window.admits(woken + 40_ms, 4096)) << pause.value;
  }
}

}  // namespace
}  // namespace vigie::transport
