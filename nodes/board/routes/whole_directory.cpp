#include "nodes/board/routes/whole_directory.hpp"

#include <utility>

#include "messages/codec/directory_codec.hpp"

namespace vigie::board {

void WholeDirectory::fetch(const Call& call, const Handler& then) {
  ask(call, std::make_shared<client::DirectoryParts>(content_), then);
}

void WholeDirectory::ask(const Call& call, const std::shared_ptr<client::DirectoryParts>& parts,
                         const Handler& then) {
  const auto take = [this, parts, then](const Call& resumed, const QueryReply& reply) {
    if (const auto taken = take_directory_part(*parts, reply); !taken) {
      return resumed.refuse(taken.error());
    }
    if (parts->is_unchanged()) {
      if (parts->version() == directory_->version) return then(resumed, directory_);
      *parts = {};
    }
    if (!parts->is_whole()) return ask(resumed, parts, then);
    auto read = codec::decode_directory(parts->bytes());
    if (!read) return resumed.refuse(read.error());
    read->version = parts->version();
    directory_ = std::make_shared<const Directory>(std::move(*read));
    content_ = parts->content();
    then(resumed, directory_);
  };
  call.ask_raw({0, QueryKind::directory, parts->argument(), {}}, take);
}

}  // namespace vigie::board
