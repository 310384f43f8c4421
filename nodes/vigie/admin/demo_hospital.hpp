// The hospital's system in `vigie demo`: it sends one HL7 order over MLLP, and receives and
// acknowledges reports. Loopback only, and no call blocks for long.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "messages/hl7/syntax/mllp.hpp"
#include "messages/types/result.hpp"
#include "nodes/mllp/stream.hpp"

namespace vigie::cli {

class DemoHospital {
 public:
  DemoHospital() = default;
  ~DemoHospital();
  DemoHospital(const DemoHospital&) = delete;
  DemoHospital& operator=(const DemoHospital&) = delete;

  /// @return The free port on which it now listens for reports.
  Result<std::uint16_t> listen();
  /// Call it until it returns the acknowledgement. Like a real sender, it sends `message` again
  /// whenever the connection fails.
  std::optional<std::string> send(std::uint16_t port, const std::string& message);
  /// @return A report that has arrived; it is acknowledged.
  std::optional<std::string> receive();

 private:
  struct Connection {
    std::unique_ptr<door::Stream> stream;  ///< null once it has closed
    hl7::MllpReader reader;

    std::optional<std::string> next_message();
  };

  int listener_ = -1;
  Connection outgoing_;
  std::vector<Connection> incoming_;
};

}  // namespace vigie::cli
