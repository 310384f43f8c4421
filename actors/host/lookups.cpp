#include "actors/host/lookups.hpp"

#include <sodium.h>

#include <algorithm>
#include <string>
#include <string_view>

#include "actors/core/views/hospitals_view.hpp"
#include "actors/core/views/queries.hpp"
#include "actors/host/node_status.hpp"
#include "messages/codec/directory_codec.hpp"

namespace vigie::actors {
namespace {

using views::Json;

constexpr std::size_t piece_bytes = 48 * 1024;
constexpr std::size_t directory_part_bytes = 32 * 1024;  // a piece, once it is Base64

std::string base64(std::string_view bytes) {
  constexpr int variant = sodium_base64_VARIANT_ORIGINAL;
  std::string text(sodium_base64_encoded_len(bytes.size(), variant), '\0');
  sodium_bin2base64(text.data(), text.size(), reinterpret_cast<const unsigned char*>(bytes.data()),
                    bytes.size(), variant);
  text.pop_back();  // its final zero
  return text;
}

/// A part of the directory's bytes, from `argument` on; a client asks for the next until it has
/// them all.
Result<Json> directory_part(const Directory& directory, const std::string& argument) {
  if (directory.version == 0) return Error{Errc::not_found, {}};
  const auto offset = views::number_in(argument, 0);
  const std::string bytes = codec::encode_directory(directory);
  if (!offset || *offset > bytes.size()) return Error{Errc::bad_value, {}};
  return Json{{"version", directory.version},
              {"bytes", bytes.size()},
              {"offset", *offset},
              {"part", base64(std::string_view(bytes).substr(*offset, directory_part_bytes))}};
}

std::vector<QueryReply> pieces(std::uint64_t query, LogIndex as_of, const std::string& text) {
  std::vector<QueryReply> replies;
  std::size_t at = 0;
  do {
    const std::size_t size = std::min(piece_bytes, text.size() - at);
    replies.push_back({query, Errc::ok, as_of, at + size == text.size(), text.substr(at, size)});
    at += size;
  } while (at < text.size());
  return replies;
}

}  // namespace

std::vector<QueryReply> answer_query(const Host& host, const Query& query, Now now,
                                     const PublicKey& by) {
  views::View view{host.room().state(), host.directory(), host.fed_now(now)};
  if (query.kind == QueryKind::incidents || query.kind == QueryKind::kept) {
    view.kept = host.kept_reports();
    for (const auto& [site, peer] : host.peers()) {
      if (now.boot && now.boot - peer.last_heard > 2_s) view.silent.push_back(site);
    }
  }
  Result<Json> told = views::look(view, query, by);
  if (told && query.kind == QueryKind::status) {
    told = node_status(host, now);
    (*told)["hospitals_trying"] = views::hospitals_trying(view, host.hospitals_trying(), by);
  }
  if (told && query.kind == QueryKind::directory) {
    told = directory_part(host.room().directory(), query.argument);
  }
  if (!told) return {{query.query, told.error().code, view.as_of(), true, {}}};
  return pieces(query.query, view.as_of(),
                told->dump(-1, ' ', false, Json::error_handler_t::replace));
}

}  // namespace vigie::actors
