#include "nodes/vigie/common/directory_updates.hpp"

#include <utility>

#include "messages/codec/directory_codec.hpp"
#include "messages/replies/directory.hpp"

namespace vigie::cli {

void DirectoryUpdates::poll(client::Client& client, Place& place) {
  constexpr Millis interval = 30_s;  // an unchanged directory is not downloaded
  const bool can_ask = place.directory && client.is_connected() && !client.works_alone();
  if (!can_ask || is_downloading_ || client.now() < due_) return;
  due_ = client.now() + interval;
  parts_ = client::DirectoryParts(content_);
  is_downloading_ = true;
  ask(client, place);
}

void DirectoryUpdates::ask(client::Client& client, Place& place) {
  client.query(QueryKind::directory, parts_.argument(),
               [this, &client, &place](const QueryReply& reply) {
                 is_downloading_ = !client.works_alone() && take(reply, place);
                 if (is_downloading_) ask(client, place);
               });
}

bool DirectoryUpdates::take(const QueryReply& reply, Place& place) {
  const auto part = replies::parse<replies::DirectoryPart>(reply.json);
  if (reply.code != Errc::ok || !part) return false;
  const auto taken = parts_.take({part->version, part->bytes, part->offset.value_or(0),
                                  part->part.value_or(""), part->content});
  if (!taken || parts_.is_unchanged()) return false;
  if (!parts_.is_whole()) return true;
  if (auto directory = codec::decode_directory(parts_.bytes())) {
    place.directory = std::move(*directory);
    content_ = parts_.content();
  }
  parts_ = {};
  return false;
}

}  // namespace vigie::cli
