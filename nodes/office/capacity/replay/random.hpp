// Random numbers for simulations. A seed gives the same numbers on every machine: the standard
// fixes the generator, but not its distributions, so those are written here.
#pragma once

#include <cmath>
#include <cstddef>
#include <cstdint>
#include <numbers>
#include <random>

namespace vigie::capacity {

class Random {
 public:
  explicit Random(std::uint64_t seed) : engine_(seed) {}

  /// In [0, 1).
  double uniform() { return static_cast<double>(engine_() >> 11) * 0x1.0p-53; }
  double exponential(double mean) { return -mean * std::log1p(-uniform()); }
  double normal() {
    const double radius = std::sqrt(-2 * std::log1p(-uniform()));
    return radius * std::cos(2 * std::numbers::pi * uniform());
  }
  /// @param variation The standard deviation divided by the mean.
  double lognormal(double mean, double variation) {
    const double variance = std::log1p(variation * variation);
    return mean * std::exp(std::sqrt(variance) * normal() - variance / 2);
  }
  /// Both bounds are included.
  std::int64_t between(std::int64_t low, std::int64_t high) {
    return low + static_cast<std::int64_t>(uniform() * static_cast<double>(high - low + 1));
  }
  /// @param items Not empty.
  template <class Items>
  const auto& one_of(const Items& items) {
    return items[static_cast<std::size_t>(uniform() * static_cast<double>(items.size()))];
  }
  /// A position below `count`, each with the probability `share(position)`.
  template <class Share>
  std::size_t pick(std::size_t count, const Share& share) {
    double left = uniform();
    for (std::size_t i = 0; i + 1 < count; ++i) {
      left -= share(i);
      if (left < 0) return i;
    }
    return count - 1;
  }

 private:
  std::mt19937_64 engine_;
};

}  // namespace vigie::capacity
