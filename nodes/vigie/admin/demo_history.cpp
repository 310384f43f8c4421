#include "nodes/vigie/admin/demo_history.hpp"

#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

#include "actors/core/replica/members.hpp"
#include "actors/core/room/room.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "nodes/history/player.hpp"
#include "nodes/history/stopped_federation.hpp"
#include "nodes/vigie/admin/hl7_file.hpp"
#include "storage/files/files.hpp"

namespace vigie::cli {
namespace {

/// The room of a journal that holds nothing but the federation's founding, dated `at`.
Result<room::Room> founded_room(const storage::Journal& journal, FedTime at) {
  const Error used{Errc::locked, "only a new, unused federation can be given a generated history"};
  const auto entries = journal.read({1}, journal.last_index(), SIZE_MAX);
  if (journal.snapshot() || !entries) return used;
  room::Room room;
  room::Effects ignored;
  for (const LogEntry& entry : *entries) {
    if (entry.kind == EntryKind::noop) {
      room.skip(entry.index);
    } else if (entry.kind == EntryKind::configuration) {
      auto members = replica::decode_members(entry.payload.bytes());
      if (!members) return members.error();
      room.apply_members(entry.index, std::move(*members));
    } else {
      const auto payload = codec::split_entry_payload(entry.payload.bytes());
      const auto proposal = payload ? codec::decode_proposal(payload->proposal) : payload.error();
      if (!proposal) return proposal.error();
      (void)room.apply(entry.index, at, *proposal, ignored);
    }
    if (room.state().exams().size() > 0 || room.directory().version > 1) return used;
  }
  if (room.directory().sites.empty()) return used;
  return room;
}

Result<void> add_scripted_exams(history::Player& player, const Place& place, const Json& exams,
                                const std::vector<std::string>& orders) {
  const auto feeds = feeds_for(place, {});
  if (!feeds) return feeds.error();
  std::map<std::string, std::vector<hl7::Feed>> by_name;
  for (const hl7::Feed& feed : *feeds) by_name[feed.name] = {feed};
  for (std::size_t i = 0; i < orders.size(); ++i) {
    const auto feed = by_name.find(exams.at(i).at("feed"));
    if (feed == by_name.end()) return bad_value("an exam names an unknown feed");
    const auto order = understand(orders[i], feed->second, place.client.federation);
    if (!order) return order.error();
    const Json& exam = exams.at(i);
    player.at({exam.at("at")}, [&, submit = order->submit] { player.order(exam, submit); });
  }
  return {};
}

Result<LogIndex> play_history(Place place, const Json& script,
                              const std::vector<std::string>& orders) {
  history::StoppedFederation federation;
  const FedTime founded{script.at("from")};
  const auto read_room = [&](const auto& journal) { return founded_room(journal, founded); };
  for (const settings::Centre& centre : place.client.centres) {
    const auto added = federation.add_node(place.folder() / centre.site / "data", read_room);
    if (!added) return added.error();
  }
  place.directory = federation.room().directory();
  history::Player player(federation.room());
  for (const Json& shift : script.at("shifts")) player.add_shift(shift);
  Result<void> done = add_scripted_exams(player, place, script.at("exams"), orders);
  if (done) done = player.play({script.at("until")});
  if (done) done = federation.archive(player.take_archive());
  if (!done) return done.error();
  const auto snapshot = federation.install_room();
  if (!snapshot) return snapshot.error();
  return snapshot->index;
}

}  // namespace

Result<LogIndex> write_demo_history(const Place& place, const std::filesystem::path& script) {
  const auto orders = read_hl7_file(script / "orders.mllp");
  if (!orders) return orders.error();
  const std::filesystem::path file = script / "script.json";
  try {
    return play_history(place, Json::parse(files::read(file).value_or("")), orders->messages);
  } catch (const Json::exception& wrong) {
    return bad_value(file.string() + ": " + wrong.what());
  }
}

}  // namespace vigie::cli
