#include "nodes/board/directory_cache.hpp"

#include <utility>

#include "messages/codec/directory_codec.hpp"

namespace vigie::board {

void DirectoryCache::fetch(UserConnection& connection, std::function<void()> then) {
  waiting_.push_back(std::move(then));
  if (parts_) return;
  parts_ = std::make_shared<client::DirectoryParts>();
  ask(connection);
}

void DirectoryCache::ask(UserConnection& connection) {
  connection.ask(
      QueryKind::directory, parts_->argument(), [this, &connection](const QueryReply& reply) {
        if (!parts_) return;
        const Json part = Json::parse(reply.json, nullptr, false);
        if (reply.code != Errc::ok && reply.code != Errc::bad_value) return end();
        const auto taken =
            reply.code == Errc::ok && part.is_object()
                ? parts_->take({part.value("version", 0u), part.value("bytes", std::size_t{0}),
                                part.value("offset", std::size_t{0}), part.value("part", "")})
                : parts_->begin_anew();
        if (!taken) return end();
        if (!parts_->is_whole()) return ask(connection);
        if (auto read = codec::decode_directory(parts_->bytes())) {
          directory_ = std::make_shared<const Directory>(std::move(*read));
          schema_.know(directory_);
          fetched_ = client::boot_now();
        }
        end();
      });
}

void DirectoryCache::end() {
  parts_.reset();
  for (const auto& then : std::exchange(waiting_, {})) then();
}

}  // namespace vigie::board
