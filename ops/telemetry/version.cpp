#include "ops/telemetry/version.hpp"

namespace vigie::telemetry {

extern const char generated_version[];

std::string version() { return generated_version; }

std::string commit() {
  const std::string whole = version();
  const auto plus = whole.find('+');
  return plus == std::string::npos ? std::string() : whole.substr(plus + 1);
}

}  // namespace vigie::telemetry
