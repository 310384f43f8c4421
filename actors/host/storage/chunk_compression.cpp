#include "actors/host/storage/chunk_compression.hpp"

#include <zlib.h>

#include <string>
#include <utility>

#include "messages/types/base/limits.hpp"

namespace vigie::actors {

void compress_chunk(replica::SnapshotChunk& chunk) {
  constexpr int effort = 5;  // a few milliseconds a chunk, on the room's thread
  const std::string& plain = chunk.bytes.bytes();
  std::string packed(plain.size(), '\0');
  uLongf size = packed.size();
  if (::compress2(reinterpret_cast<Bytef*>(packed.data()), &size,
                  reinterpret_cast<const Bytef*>(plain.data()), plain.size(), effort) != Z_OK)
    return;
  packed.resize(size);
  chunk.bytes = Payload(std::move(packed));
  chunk.is_compressed = true;
}

bool expand_chunk(replica::SnapshotChunk& chunk) {
  if (!chunk.is_compressed) return true;
  const std::string& packed = chunk.bytes.bytes();
  std::string plain(limits::snapshot_chunk_bytes, '\0');
  uLongf size = plain.size();
  if (::uncompress(reinterpret_cast<Bytef*>(plain.data()), &size,
                   reinterpret_cast<const Bytef*>(packed.data()), packed.size()) != Z_OK)
    return false;
  plain.resize(size);
  chunk.bytes = Payload(std::move(plain));
  chunk.is_compressed = false;
  return true;
}

}  // namespace vigie::actors
