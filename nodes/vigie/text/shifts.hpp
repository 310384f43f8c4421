// The roster as the query `roster` tells it, and as a desk shows it.
#pragma once

#include <string>
#include <vector>

#include "messages/replies/roster.hpp"
#include "messages/types/roster.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

Shift shift_in(const replies::ShiftRow& row);
std::vector<Shift> shifts_in(const std::vector<replies::ShiftRow>& rows);

/// The time zone of the shift's centre; empty without a directory.
std::string zone_of(const Place& place, const Shift& shift);
/// "lecteur os Lyon lyon 2026-11-23 18:00-08:00 (Europe/Paris)"; "personne" without one.
std::string shift_text(const Place& place, const Shift& shift);
/// The first that begins after `now`; null: there is none.
const Shift* next_shift(const Directory& directory, UtcTime now);

}  // namespace vigie::cli
