#include "nodes/board/connection/directory_cache.hpp"

#include <utility>

#include "messages/codec/directory_codec.hpp"
#include "messages/replies/directory.hpp"

namespace vigie::board {

Result<void> take_directory_part(client::DirectoryParts& parts, const QueryReply& reply) {
  if (reply.code != Errc::ok && reply.code != Errc::bad_value) return Error{reply.code, {}};
  const auto part = replies::parse<replies::DirectoryPart>(reply.json);
  if (reply.code != Errc::ok || !part) return parts.begin_anew();
  return parts.take({part->version, part->bytes, part->offset.value_or(0), part->part.value_or(""),
                     part->content});
}

void DirectoryCache::fetch(UserConnection& connection, std::function<void()> then) {
  waiting_.push_back(std::move(then));
  if (parts_) return;
  parts_ = std::make_shared<client::DirectoryParts>(content_);
  ask(connection);
}

void DirectoryCache::ask(UserConnection& connection) {
  connection.ask(QueryKind::directory, parts_->argument(),
                 [this, &connection](const QueryReply& reply) {
                   if (!parts_) return;
                   if (!take_directory_part(*parts_, reply)) return end();
                   if (parts_->is_unchanged()) {
                     fetched_ = client::boot_now();
                     // With the same content, a new version has changed only keys.
                     if (parts_->version() != directory_->version) keep(*directory_);
                     return end();
                   }
                   if (!parts_->is_whole()) return ask(connection);
                   if (auto read = codec::decode_directory(parts_->bytes())) keep(std::move(*read));
                   end();
                 });
}

void DirectoryCache::keep(Directory directory) {
  directory.version = parts_->version();
  directory.keys.clear();  // the board does not use them, and does not refresh them
  directory_ = std::make_shared<const Directory>(std::move(directory));
  content_ = parts_->content();
  schema_.know(directory_);
  fetched_ = client::boot_now();
}

void DirectoryCache::end() {
  parts_.reset();
  for (const auto& then : std::exchange(waiting_, {})) then();
}

}  // namespace vigie::board
