#include "actors/host/queries/directory_query.hpp"

#include <sodium.h>

#include <string_view>

#include "actors/core/room/state/canonical.hpp"
#include "actors/core/views/queries.hpp"
#include "actors/host/queries/expiry_queries.hpp"
#include "actors/host/queries/node_view.hpp"
#include "actors/host/queries/query_call.hpp"
#include "messages/codec/directory_codec.hpp"
#include "messages/support/text.hpp"

namespace vigie::actors {
namespace {

constexpr std::size_t directory_reply_bytes = 32 * 1024;  // fits one client frame as Base64

Result<replies::DirectoryPart> key_reply(const Directory& directory, std::string_view hex) {
  PublicKey bytes{};
  if (!support::from_hex(hex, bytes)) return Error{Errc::bad_value, {}};
  const Key* key = directory.key_with(bytes);
  if (!key) return Error{Errc::not_found, {}};
  return replies::DirectoryPart{
      .version = directory.version, .id = key->id, .until_ms = key->until.value};
}

}  // namespace

Result<replies::DirectoryPart> DirectoryQuery::reply(const Directory& directory,
                                                     const std::string& argument) {
  constexpr std::string_view key = "key=", unless = "unless=";
  if (directory.version == 0) return Error{Errc::not_found, {}};
  if (argument.starts_with(key)) return key_reply(directory, argument.substr(key.size()));
  if (directory.version != version_) encode(directory);
  replies::DirectoryPart result{.version = version_, .bytes = bytes_.size(), .content = content_};
  const bool is_conditional = argument.starts_with(unless);
  if (is_conditional && argument.substr(unless.size()) == content_) return result;
  const auto offset = views::number_in(is_conditional ? std::string() : argument, 0);
  if (!offset || *offset > bytes_.size()) return Error{Errc::bad_value, {}};
  result.offset = *offset;
  result.part = support::to_base64(std::string_view(bytes_).substr(*offset, directory_reply_bytes));
  return result;
}

void DirectoryQuery::encode(const Directory& directory) {
  version_ = directory.version;
  bytes_ = codec::encode_directory(directory);
  Directory rest = directory;
  rest.version = 0;
  rest.keys.clear();
  content_ = to_hex(room::hash_of(room::canonical_bytes(rest)));
}

std::shared_ptr<const Directory> DirectoryQuery::shared_copy(const Directory& directory) {
  if (!copy_ || copy_->version != directory.version) {
    copy_ = std::make_shared<const Directory>(directory);
  }
  return copy_;
}

/// Only the replicated directory: the view has the founding one until there is any. A download
/// is the spreadsheet of all people.
QueryOutcome answer_directory(const QueryCall& call) {
  if (call.query.is_download && !call.viewer.roles.contains(Role::administrator)) {
    return call.refuse({Errc::unauthorised, {}});
  }
  const Directory& directory = call.node->shell.room.directory();
  const std::string_view argument = call.query.argument, expiries = "expiries=";
  if (argument.starts_with(expiries))
    return answer_expiries(call, argument.substr(expiries.size()));
  if (argument == "accounts") return answer_account_keys(call);
  if (argument == "key=own") {
    auto own = key_reply(directory, support::to_hex(call.key));
    if (own) own->expiries = own_rights_ending(call);
    return call.reply(own);
  }
  return call.reply(call.directory_query->reply(directory, call.query.argument));
}

}  // namespace vigie::actors
