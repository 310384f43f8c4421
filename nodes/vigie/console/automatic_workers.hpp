// Simulated readers, regulators and technologists (--auto), for demonstrations, tests and load.
// They print the same lines as the interactive consoles.
#pragma once

#include <memory>
#include <vector>

#include "nodes/vigie/console/worker.hpp"

namespace vigie::cli {

using Robots = std::vector<std::unique_ptr<Worker>>;

/// They accept what they are offered, and sign it after a while.
Robots reading_robots(const Globals& globals, const ConsoleFlags& flags, std::vector<Place> people);
/// They give each request the protocol that fits it, or refuse it where none does.
Robots regulating_robots(const Globals& globals, const ConsoleFlags& flags,
                         std::vector<Place> people);
/// Each makes the images of its hospitals' exams.
Robots acquiring_robots(const Globals& globals, const ConsoleFlags& flags,
                        std::vector<Place> people);

}  // namespace vigie::cli
