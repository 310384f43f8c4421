// What an order about one site (ChangeSite) makes of the directory. The directory says what is
// wanted; the leader makes the members of the federation follow it, one at a time (design D2).
#pragma once

#include <string>

#include "messages/types/base/result.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/protocol/command.hpp"

namespace vigie {

/// Sites that are to vote, by the directory.
std::size_t wanted_voters(const Directory& directory);

/// Carries `change` out: version + 1.
/// @return What people should know, such as that the voters are now even in number; may be empty.
/// @errors Errc::bad_value, Errc::limit_reached, Errc::not_found: in words; nothing is changed.
Result<std::string> change_site(Directory& directory, const ChangeSite& change);

/// Takes the removed centres off every hospital's list (D21). A hospital that had no other centre
/// `before` either stays as it is, so that it blocks no unrelated change.
/// @errors Errc::bad_value: names the hospitals that would have no centre; discard `directory`.
Result<void> unlist_removed_centres(const Directory& before, Directory& directory);

/// Sets the address of a site. If it differs from the current one, the version grows by one.
/// @errors Errc::not_found, Errc::bad_value: nothing is changed.
Result<void> move_site(Directory& directory, const MoveSite& move);

/// The directory that an administrator wants in place of `now`: what only change_site() gives a
/// site (its membership, generation, priority, address and key) stays as it is, and a site that
/// once was removed stays known. normalise() has not looked at it.
/// @errors Errc::bad_value: a site of the federation is missing, or a node's key is none of its
/// own.
Result<Directory> replace_directory(const Directory& now, Directory wanted);

}  // namespace vigie
