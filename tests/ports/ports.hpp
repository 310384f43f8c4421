// Ports for nodes that tests and benchmarks start.
#pragma once

#include <cstdint>

namespace vigie::test {

/// A port of 127.0.0.1 that nothing listens at. Until this process ends, nobody else gets it who
/// asks here or in ops/federation/ports.py, nor Linux for an outgoing connection. Throws when all
/// are taken.
std::uint16_t take_port();

}  // namespace vigie::test
