// The settings of a feed that carries an AI engine's results.
#pragma once

#include <string>
#include <vector>

namespace vigie {

/// What the values (OBX-5) of one of the engine's codes (OBX-3) say about one finding.
struct FindingRule {
  std::string code;
  std::string finding;  ///< as the engine's ceilings in the directory name it
  std::vector<std::string> positive, doubt, negative;
  bool operator==(const FindingRule&) const = default;
};

struct FeedEngine {
  std::string name;                        ///< in the directory
  std::string version = "-";               ///< for messages without SFT-2
  std::vector<std::string> ignored_codes;  ///< observations that are not results
  std::vector<FindingRule> findings;
  bool operator==(const FeedEngine&) const = default;
};

}  // namespace vigie
