// A procedure as a value: what is examined and how, whatever the catalogue calls it. Pure
// functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/directory.hpp"
#include "messages/types/exam.hpp"

namespace vigie::clinical {

/// The parts of the body that one term can mean, as bits: one for "genou", several for "membre".
using BodyParts = std::uint32_t;

struct Procedure {
  std::string code, wording;
  Modality modality = Modality::unknown;
  Region region = Region::unknown;
  Side side = Side::none;
  Injection injection = Injection::unknown;
  std::vector<BodyParts> parts = {};  ///< finer than the region; each of them is examined
  std::string system = {};            ///< "CCAM" or "LOINC" if the code is a national one
};

/// Fills what `stated` leaves unknown, except the side, from its wording and then its CCAM code.
/// The region stays unknown if the wording names several.
/// @param anatomy What other fields call the examined part.
Procedure completed(Procedure stated, std::string_view anatomy = {});

/// Both are known, and not the same. CR and DX are one modality.
bool are_different(Modality one, Modality other);
/// Both name parts of the body, and one names a part that the other does not cover.
bool have_different_parts(const Procedure& one, const Procedure& other);
/// Both are known, and no part of the procedure is in `region`.
bool is_outside(const Procedure& procedure, Region region);

/// By the directory or, where that does not say, by the protocol's name.
Injection injection_of(const Protocol& protocol);

}  // namespace vigie::clinical
