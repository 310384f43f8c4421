// A refused message's memo has five lines: content hash, feed, ORC-1, order number and reason. A
// dismissed one keeps the first, so that the hospital's retries do not bring it back.
#include "actors/core/room/rules/refused_orders.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/state/memos.hpp"

namespace vigie::room {
namespace {

constexpr std::size_t hospital_refusals_max = 32;

std::string take_line(std::string_view& text) {
  std::string line(text.substr(0, text.find('\n')));
  text.remove_prefix(std::min(line.size() + 1, text.size()));
  return line;
}

std::string content_line(std::string_view text) { return take_line(text); }

void announce_refusals(Context& ctx, EventKind kind, EstablishmentId id) {
  const Establishment* hospital = ctx.directory().establishment(id);
  announce(ctx, kind, hospital ? hospital->name : "").hospital = id;
}

}  // namespace

std::optional<NoteRefusedOrder> listed_refusal(const Memo& memo) {
  std::string_view text = memo.text;
  take_line(text);
  if (text.empty()) return std::nullopt;
  NoteRefusedOrder entry;
  entry.hospital = memo.key.hospital;
  for (std::string* line : {&entry.feed, &entry.control, &entry.order, &entry.reason}) {
    *line = take_line(text);
  }
  return entry;
}

bool repeats(const NoteRefusedOrder& entry, const Memo& memo) {
  return content_line(memo.text) == std::to_string(entry.content);
}

Answer on_note_refused_order(Context& ctx, const NoteRefusedOrder& command) {
  Memo memo{refusal_key(command.hospital, command.subject)};
  memo.text = std::to_string(command.content);
  for (const std::string* line :
       {&command.feed, &command.control, &command.order, &command.reason}) {
    memo.text += '\n' + *line;
  }
  if (memo.text.size() > limits::message_bytes) return refuse(Errc::too_large);
  if (command.hospital && !ctx.directory().establishment(command.hospital)) {
    return refuse(Errc::unknown_establishment);
  }
  const Memo* known = ctx.state.memos().find(memo.key);
  if (known && repeats(command, *known)) return {};
  const bool is_listed = known && listed_refusal(*known);
  put_memo(ctx, std::move(memo));
  const auto all = ctx.state.memos_of(command.hospital, MemoKind::refused_order);
  if (all.size() > hospital_refusals_max) ctx.state.erase_memo(all.front()->key);
  announce_refusals(ctx, is_listed ? EventKind::refusals_changed : EventKind::order_refused,
                    command.hospital);
  return {};
}

Answer on_clear_refused_orders(Context& ctx, const ClearRefusedOrders& command) {
  // Without `through` a person would clear nothing, and not learn why.
  if (!command.through && ctx.role != Role::node && levels::assumes_nothing_seen(ctx.level()))
    return refuse(Errc::bad_value, Why::field_bad, {"through"});
  std::vector<Memo> cleared;
  for (const Memo* memo : ctx.state.memos_of(command.hospital, MemoKind::refused_order)) {
    const bool is_shown = memo->revision <= command.through && listed_refusal(*memo);
    const bool is_meant = (!command.subject || memo->key.subject.low == command.subject) &&
                          (is_shown || ctx.role == Role::node);
    if (is_meant) cleared.push_back({memo->key, {}, content_line(memo->text)});
  }
  for (const Memo& memo : cleared) {
    ctx.role == Role::node ? ctx.state.erase_memo(memo.key) : put_memo(ctx, memo);
  }
  if (!cleared.empty()) announce_refusals(ctx, EventKind::refusals_changed, command.hospital);
  return {};
}

}  // namespace vigie::room
