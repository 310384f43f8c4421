// A demonstration federation on one machine: keys, settings and directory, all in one folder. A
// real centre draws its own key (`vigie key new`) and is given the others' public halves.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "config/settings/values.hpp"
#include "messages/types/base/result.hpp"

namespace vigie::cli {

struct DemoSite {
  std::string name;
  std::string host;        ///< empty: loopback, ports by position
  std::uint16_t port = 0;  ///< its client port; peers + 1, HTTP + 2, board + 3
  bool is_learner = false;
  bool is_overseas = false;  ///< its hospitals keep the time and holidays of La Réunion
};

struct DemoWish {
  std::filesystem::path folder;
  std::vector<DemoSite> sites;  ///< an odd number of them vote
  std::uint16_t base_port = 7400;
  settings::Endpoint reports;  ///< where every hospital listens for reports
  int extra_readers = 0;       ///< of each centre, without keys of their own: for load
  std::string profile = "lan";
  bool training = false;       ///< test messages are accepted
  bool second_factor = false;  ///< the boards require one
};

struct DemoMade {
  std::filesystem::path client_file;
  std::filesystem::path requester_file, auditor_file;  ///< of the first person with that role
  std::vector<std::filesystem::path> site_files;
  std::size_t people = 0, feeds = 0;
};

/// Ports of `base`: centre i has clients at base + 10 i, peers + 1, HTTP + 2, its board + 3 (from
/// the eleventh centre on, 50 ports into the block of hospital ports that belongs to centre i -
/// 10); hospital number h of centre i's door speaks HL7 to base + 100 (i + 1) + h.
/// @errors bad_value: the wish cannot be. locked: there is one in the folder. io_error.
Result<DemoMade> make_demonstration(const DemoWish& wish);

/// config/samples/federation-3/directory.toml, as it was when this was built.
std::string_view sample_directory();

}  // namespace vigie::cli
