// Host names in ZeroMQ endpoints. ZeroMQ is only given addresses: it would look a name up in the
// I/O thread that carries every peer's heartbeats. Internal to nodes/link.
#pragma once

#include <string>

namespace vigie::link {

/// "lyon.example" of "tcp://lyon.example:7401"; empty: there is no name in it.
std::string name_in(const std::string& endpoint);
/// The endpoint with `address` in the place of its name.
std::string with_address(const std::string& endpoint, const std::string& address);

}  // namespace vigie::link
