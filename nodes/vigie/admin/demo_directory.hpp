// Turns the sample directory of three centres into the one that `vigie init` was asked for.
#pragma once

#include <cstdint>
#include <string>

#include "messages/types/directory.hpp"
#include "nodes/vigie/admin/demonstration.hpp"

namespace vigie::cli {

/// People from this id on are the readers of DemoWish::extra_readers. They have no keys.
inline constexpr std::uint32_t first_load_reader = 10'000;

/// The sample's centres become those of `wish`: by name where the names match, otherwise in turn.
/// Each centre after the third gets a hospital and readers of its own. Adds no keys.
void adapt_directory(Directory& directory, const DemoWish& wish);

/// Makes every qualification run from a year before `now` to three years after it, so that the
/// demonstration has regulators whenever it is created. Dated privileges end then too.
void renew_qualifications(Directory& directory, UtcTime now);

/// A CSV file for `vigie roster import`: the seven nights from tomorrow on, which the readers of
/// each centre take in turn.
std::string sample_roster(const Directory& directory, UtcTime now);

}  // namespace vigie::cli
