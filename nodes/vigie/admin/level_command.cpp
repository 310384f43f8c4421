// vigie level [N]: by which rules the room goes, and those of a newer release from now on.
#include <CLI/CLI.hpp>
#include <algorithm>

#include "messages/replies/status.hpp"
#include "messages/types/protocol/wire.hpp"
#include "nodes/vigie/common/live_directory.hpp"

namespace vigie::cli {
namespace {

int print_level(const Globals& globals, std::uint16_t level) {
  const bool is_newest = Level{level} == level_max;
  tell(globals, {{"level", level}, {"newest", level_max.value}},
       "level " + std::to_string(level) +
           (is_newest ? std::string(", the newest that this program knows")
                      : ": this program knows " + std::to_string(level_max.value)));
  return Exit::ok;
}

/// The leader raises it by itself once every member can follow. By hand, because one of them will
/// be away for long: it is upgraded before it comes back.
int raise(const Globals& globals, client::Client& client, const Place& place, std::uint16_t level) {
  const auto answer = accepted(send_as_administrator(globals, place, client, SetLevel{{level}}));
  if (!answer) return complain(answer.error());
  return print_level(globals, level);
}

int show_or_raise(const Globals& globals, int level) {
  const auto node = open_connection(globals);
  if (!node) return complain(node.error());
  if (level > 0)
    return raise(globals, *node->client, node->place, static_cast<std::uint16_t>(level));
  const auto status = ask<replies::Status>(globals, *node->client, QueryKind::status);
  if (!status) return complain(status.error());
  std::uint16_t now = 1;
  for (const replies::CentreStatus& site : status->sites) now = std::max(now, site.level.value);
  return print_level(globals, now);
}

}  // namespace

void add_level(CLI::App& app, Globals& globals, int& code) {
  auto level = std::make_shared<int>(0);
  auto* subcommand = app.add_subcommand(
      "level",
      "show or raise the federation's feature level\nRaising it needs an administrator. "
      "A node whose release does not support the new level stops.");
  subcommand->add_option("N", *level, "the new level; it can never be lowered")
      ->check(CLI::Range(1, 65535));
  subcommand->callback([&globals, &code, level] { code = show_or_raise(globals, *level); });
}

}  // namespace vigie::cli
