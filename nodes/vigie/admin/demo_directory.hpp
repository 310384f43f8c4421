// Turns the sample directory of three centres into the one that `vigie init` was asked for.
#pragma once

#include <cstdint>

#include "messages/types/directory.hpp"
#include "nodes/vigie/admin/demonstration.hpp"

namespace vigie::cli {

/// People from this id on are the readers of DemoWish::extra_readers. They have no keys.
inline constexpr std::uint32_t first_load_reader = 10'000;

/// The sample's centres become those of `wish`: by name where the names match, otherwise in turn.
/// Each centre after the third gets a hospital and readers of its own. Adds no keys.
void adapt_directory(Directory& directory, const DemoWish& wish);

}  // namespace vigie::cli
