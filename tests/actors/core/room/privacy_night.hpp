// A federation with the roles and rules of level 9.
#pragma once

#include "actors/core/room/load_room.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {

inline constexpr PersonId p_auditor{15}, p_board{16};

inline void add_with_key(Directory& directory, Person added) {
  directory.keys.push_back({key_of(added.id), {}, added.id, {}});
  directory.people.push_back(std::move(added));
}

/// An auditor and a board at Bordeaux, whose concentrator is p_hub's, and 90 days of retention.
inline Directory with_privacy(Directory directory = three_centres()) {
  add_with_key(directory, person(p_auditor, "auditor", Role::auditor, bordeaux));
  add_with_key(directory, person(p_board, "board", Role::board, bordeaux));
  directory.rules.keep_closed = 90;
  return directory;
}

inline Result<Room> through_snapshot(Room& room) {
  room.begin_snapshot();
  return load_room([&](std::uint32_t) -> Result<std::string> {
    return room.next_snapshot_piece(limits::snapshot_chunk_bytes);
  });
}

inline std::string first_snapshot_chunk(Room& room) {
  room.begin_snapshot();
  std::string chunk = room.next_snapshot_piece(limits::snapshot_chunk_bytes);
  room.abandon_snapshot();
  return chunk.substr(0, limits::snapshot_chunk_bytes);
}

}  // namespace vigie::room::test
