// Which parts of the room a key may read. rules/authorise.cpp decides which commands it may send.
#pragma once

#include "messages/types/directory.hpp"
#include "messages/types/exam.hpp"

namespace vigie::room {

/// What somebody may ask for. A hospital's people see its exams only, support no clinical text
/// (domain R10), an agency figures of its area only (domain R14), unless they have another role
/// too.
enum class Visibility : std::uint8_t { nothing, all, own, unclinical, figures };
/// Whose key has ended sees nothing either: whoever asks this looks at its dates.
/// `nothing`: no key of the directory, or revoked. Of several limited roles the narrowest counts.
Visibility sight_of(const Directory& directory, const PublicKey& key);

/// May who has this key follow events? They show requests as they are.
bool may_follow(const Directory& directory, const PublicKey& key);
/// The hospital of who has this key: of its exams alone he learns. 0: of all.
EstablishmentId hospital_of(const Directory& directory, const PublicKey& key);
/// May who works at `hospital` see it? 0: he works at none.
bool is_seen(const Exam& exam, EstablishmentId hospital);

}  // namespace vigie::room
