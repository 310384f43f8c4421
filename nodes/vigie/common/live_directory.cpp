#include "nodes/vigie/common/live_directory.hpp"

#include <nlohmann/json.hpp>

#include "config/settings/directory_check.hpp"
#include "messages/codec/directory_codec.hpp"
#include "messages/types/limits.hpp"
#include "nodes/client/directory_parts.hpp"
#include "nodes/client/session.hpp"
#include "nodes/vigie/common/hours.hpp"

namespace vigie::cli {
namespace {

Json json_of(const settings::DirectoryItem& item) {
  return {{"kind", item.kind}, {"name", item.name}};
}

/// Is `directory` small enough for a command (decision 6)?
Result<void> fits(const Directory& directory, const std::string& file) {
  static_assert(2 * limits::directory_frame_bytes <= limits::entry_bytes);  // and its calendars
  const std::size_t bytes =
      client::frame_bytes(ClientRequest{{}, {}, {}, {}, ApplyDirectory{directory}});
  if (bytes <= limits::directory_frame_bytes) return {};
  return Error{Errc::too_large, file + ": " + std::to_string(bytes) +
                                    " bytes as a command; an administrator's frame takes at most " +
                                    std::to_string(limits::directory_frame_bytes)};
}

}  // namespace

Result<Directory> fetch_directory(const Globals& globals, client::Client& client,
                                  bool linearizable) {
  client::DirectoryParts parts;
  while (!parts.is_whole()) {
    const auto reply = ask(globals, client, QueryKind::directory, parts.argument(), linearizable);
    const Errc code = reply ? Errc::ok : reply.error().code;
    if (code == Errc::not_found) {
      return Error{code, "this node has no directory yet: look at `vigie status`"};
    }
    if (!reply && code != Errc::bad_value) return reply.error();
    // Refused is an offset beyond the end of a directory that is newer, and shorter.
    const auto taken =
        reply ? parts.take({reply->value("version", 0u), reply->value("bytes", std::size_t{0}),
                            reply->value("offset", std::size_t{0}), reply->value("part", "")})
              : parts.begin_anew();
    if (!taken) return taken.error();
  }
  return codec::decode_directory(parts.bytes());
}

Result<Live> ask_for_directory(const Globals& globals, bool linearizable) {
  const auto place = open_place(globals);
  if (!place) return place.error();
  auto client = connect(globals, *place);
  if (!client) return client.error();
  auto directory = fetch_directory(globals, **client, linearizable);
  if (!directory) return directory.error();
  return Live{*place, std::move(*client), std::move(*directory)};
}

Json diff_row(const settings::DirectoryDiff& diff) {
  Json added = Json::array(), removed = Json::array(), changed = Json::array();
  for (const auto& item : diff.added) added.push_back(json_of(item));
  for (const auto& item : diff.removed) removed.push_back(json_of(item));
  for (const auto& change : diff.changed) {
    Json row = json_of(change.item);
    row["key"] = change.key;
    row["from"] = change.from;
    row["to"] = change.to;
    changed.push_back(std::move(row));
  }
  return {{"added", std::move(added)},
          {"removed", std::move(removed)},
          {"changed", std::move(changed)}};
}

std::string diff_text(const settings::DirectoryDiff& diff) {
  return diff.is_empty() ? "no difference\n" : settings::text_of(diff);
}

Result<void> may_be_sent(const Directory& wanted, const std::string& what) {
  if (settings::has_administrator(wanted, utc_now())) return fits(wanted, what);
  return Error{Errc::bad_value, what +
                                    ": no administrator has a key in it that neither is revoked "
                                    "nor ends: nobody could change the directory again"};
}

Result<Answer> send_directory(const Globals& globals, const Place& place, client::Client& client,
                              const Directory& directory) {
  client::SessionWish wish;
  wish.person = place.client.person;
  wish.role = Role::administrator;
  const auto session = attach(globals, client, wish);
  if (!session) return session.error();
  auto answer = send(globals, client, **session, ApplyDirectory{directory});
  if (!answer || answer->code == Errc::ok) return answer;
  const auto now = fetch_directory(globals, client, true);
  const bool is_in_force = now && now->version == directory.version &&
                           settings::diff_directory(*now, directory)->is_empty();
  if (is_in_force) {  // it was, and the answer was lost
    Answer done;
    done.index = answer->index;
    return done;
  }
  if (now && now->version >= directory.version) {
    return Error{Errc::busy, "somebody else applied version " + std::to_string(now->version) +
                                 " meanwhile; nothing of yours was done: look at `vigie directory "
                                 "diff`, then try again"};
  }
  return Error{answer->code, answer->text};
}

}  // namespace vigie::cli
