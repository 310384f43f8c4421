#include "nodes/vigie/common/live_directory.hpp"

#include <nlohmann/json.hpp>
#include <utility>

#include "config/settings/directory_check.hpp"
#include "messages/codec/directory_codec.hpp"
#include "messages/replies/directory.hpp"
#include "nodes/client/directory_parts.hpp"
#include "nodes/client/session.hpp"
#include "nodes/vigie/common/hours.hpp"

namespace vigie::cli {
namespace {

Json json_of(const settings::DirectoryItem& item) {
  return {{"kind", item.kind}, {"name", item.name}};
}

/// On a slow link the upload and the replication of a large directory take minutes.
Globals with_time_for(const Directory& directory, Globals globals) {
  constexpr std::size_t slowest_bytes_per_s = 10'000;
  globals.patience_s += static_cast<int>(request_bytes(directory) / slowest_bytes_per_s);
  return globals;
}

}  // namespace

std::size_t request_bytes(const Directory& directory) {
  return client::frame_bytes(ClientRequest{{}, {}, {}, {}, ApplyDirectory{directory}});
}

Result<Directory> fetch_directory(const Globals& globals, client::Client& client,
                                  bool linearizable) {
  client::DirectoryParts parts;
  while (!parts.is_whole()) {
    // The client's later queries are answered at or after the index of the first.
    const auto reply =
        ask<replies::DirectoryPart>(globals, client, QueryKind::directory, parts.argument(),
                                    std::exchange(linearizable, false));
    const Errc code = reply ? Errc::ok : reply.error().code;
    if (code == Errc::not_found) {
      return Error{code, "this node has no directory yet: check `vigie status`"};
    }
    if (!reply && code != Errc::bad_value) return reply.error();
    // Refused is an offset beyond the end of a directory that is newer, and shorter.
    const auto taken = reply ? parts.take({reply->version, reply->bytes, reply->offset.value_or(0),
                                           reply->part.value_or("")})
                             : parts.begin_anew();
    if (!taken) return taken.error();
  }
  return codec::decode_directory(parts.bytes());
}

Result<Live> ask_for_directory(const Globals& globals, bool linearizable) {
  auto node = open_connection(globals);
  if (!node) return node.error();
  auto directory = fetch_directory(globals, *node->client, linearizable);
  if (!directory) return directory.error();
  return Live{std::move(*node), std::move(*directory)};
}

Result<Place> open_place_with_directory(const Globals& globals) {
  if (auto place = open_place(globals); !place || place->directory) return place;
  auto node = open_connection(globals);
  if (!node) return node.error();
  Place& place = node->place;
  // Some subcommands work without it; the others report that it is missing.
  if (auto live = fetch_directory(globals, *node->client, false))
    place.directory = std::move(*live);
  if (place.client.person) place.name = place.person(place.client.person);
  return std::move(place);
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
  if (has_administrator(wanted, utc_now())) return {};
  return bad_value(what +
                   ": no administrator has a key that stays valid, so the "
                   "directory could never be changed again");
}

Result<Answer> send_as_administrator(const Globals& globals, const Place& place,
                                     client::Client& client, Command command) {
  const auto session = attach(globals, client, {place.client.person, Role::administrator});
  if (!session) return session.error();
  return send(globals, client, **session, std::move(command));
}

Result<Answer> send_directory(const Globals& globals, const Place& place, client::Client& client,
                              const Directory& directory) {
  auto answer = send_as_administrator(with_time_for(directory, globals), place, client,
                                      ApplyDirectory{directory});
  if (!answer || answer->code == Errc::ok) return answer;
  const auto now = fetch_directory(globals, client, true);
  const auto is_in_force = [&] {
    const auto difference = settings::diff_directory(*now, directory, utc_now());
    return difference && difference->is_empty();
  };
  if (now && now->version == directory.version &&
      is_in_force()) {  // it was, and the answer was lost
    Answer done;
    done.index = answer->index;
    return done;
  }
  if (now && now->version >= directory.version) {
    return Error{Errc::busy, "the directory changed to version " + std::to_string(now->version) +
                                 " in the meantime, so your change was not applied: check `vigie "
                                 "directory diff`, then try again"};
  }
  return Error{answer->code, answer->text};
}

}  // namespace vigie::cli
