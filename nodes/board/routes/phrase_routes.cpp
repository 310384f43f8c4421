// GET and PUT phrases, and their exchange with the waiting room. Both routes work on this board's
// copy, so they need no quorum.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "messages/support/text.hpp"
#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/routes/route.hpp"
#include "nodes/board/store/phrase_files.hpp"
#include "nodes/board/store/phrase_merge.hpp"
#include "nodes/board/store/phrases.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::board {
namespace {

constexpr Millis phrase_exchange_timeout{2'000}, phrase_retry_interval{30'000};

class PhraseSync {
 public:
  explicit PhraseSync(Services& board) : board_(board), files_(board.settings.data / "phrases") {
    for (const PublicKey& key : board.logins.accounts().keys()) unchecked_[key] = {};
  }

  /// For the disk thread.
  PhraseFiles& files() { return files_; }

  /// Makes the copy and the waiting room equal. `then` runs afterwards, or after a timeout.
  void exchange(const link::KeyPair& reader, std::function<void()> then) {
    UserConnection* node = connection();
    unchecked_[reader.public_key] =
        node ? client::boot_now() + phrase_exchange_timeout : BootTime{};
    if (!node) return then();
    const std::uint64_t number = next_number_++;
    const auto done = [this, number] {
      if (const auto ended = waiting_.extract(number)) ended.mapped().first();
    };
    waiting_[number] = {std::move(then), board_.loop.after(phrase_exchange_timeout, done)};
    const std::string known = settled_[reader.public_key];
    const Json argument = {{"phrases", support::to_hex(reader.public_key)}, {"keys_digest", known}};
    node->ask(QueryKind::accounts, dumped(argument),
              [this, reader, known, done](const QueryReply& reply) {
                const auto room = replies::parse<replies::AccountChanges>(reply.json);
                reply.code == Errc::ok && room && room->keys_digest != known
                    ? merge(reader, *room, done)
                    : done();
              });
  }

  void note_change(const PublicKey& owner) { settled_.erase(owner); }

  /// Once a second: uploads the copies that were saved while the room could not take them.
  void sweep() {
    if (!can_upload()) return;
    std::erase_if(unchecked_, [this](const auto& entry) {
      const PublicKey owner = entry.first;
      if (client::boot_now() < entry.second || uploads_.contains(owner)) return false;
      board_.disk.ask<std::optional<PhraseUpload>>(
          [this, owner] { return files_.pending_upload(owner); },
          [this](std::optional<PhraseUpload> pending) {
            if (pending && !uploads_.contains(pending->owner)) upload(std::move(*pending), [] {});
          });
      return true;
    });
  }

 private:
  struct Upload {
    PhraseUpload plan;
    std::function<void()> done;
  };

  UserConnection* connection() const { return board_.logins.sync().phrases_connection(); }
  bool can_upload() const { return connection() && connection()->client()->news().has_leader; }

  void merge(const link::KeyPair& reader, const replies::AccountChanges& room,
             const std::function<void()>& done) {
    board_.disk.ask<Result<PhraseUpload>>(
        [this, reader, pieces = room.accounts] { return files_.merge(reader, pieces, utc_now()); },
        [this, done, owner = reader.public_key,
         digest = room.keys_digest](Result<PhraseUpload> plan) {
          settled_[owner] = plan && plan->commands.empty() ? digest : "";
          if (!plan) log_failure(plan.error().code);
          plan && !plan->file_hash.empty() ? upload(std::move(*plan), done) : done();
        });
  }

  /// Replaces the owner's running upload, whose content it includes.
  void upload(PhraseUpload plan, std::function<void()> done) {
    const PublicKey owner = plan.owner;
    uploads_[owner] = std::make_shared<Upload>(Upload{std::move(plan), std::move(done)});
    if (!can_upload() || uploads_[owner]->plan.commands.empty()) finish(owner, {});
    send_next();
  }

  /// One command at a time, so that the accounts' own commands do not wait. Short uploads go first.
  void send_next() {
    while (!uploads_.empty() && !can_upload()) finish(uploads_.begin()->first, {});
    if (uploads_.empty() || std::exchange(is_sending_, true)) return;
    const auto left = [](const auto& entry) { return entry.second->plan.commands.size(); };
    const std::weak_ptr<Upload> next = std::ranges::min_element(uploads_, {}, left)->second;
    connection()->send(Role::board, next.lock()->plan.commands.front(),
                       [this, next](const Answer& answer) {
                         // Posted: a session that has just been lost cannot send.
                         board_.loop.post([this, next, code = answer.code] {
                           is_sending_ = false;
                           if (const auto running = next.lock()) take_answer(running->plan, code);
                           send_next();
                         });
                       });
  }

  void take_answer(PhraseUpload& plan, Errc code) {
    if (code == Errc::wrong_state) return (void)uploads_.erase(plan.owner);  // the key is revoked
    if (code != Errc::ok && code != Errc::stale) {
      log_failure(code);
      return finish(plan.owner, client::boot_now() + phrase_retry_interval);
    }
    plan.commands.pop_front();
    if (plan.commands.empty()) finish(plan.owner, {});
  }

  void finish(PublicKey owner, BootTime retry_at) {
    const std::shared_ptr<Upload> ended = uploads_.extract(owner).mapped();
    ended->done();
    if (!ended->plan.commands.empty()) return (void)unchecked_.insert_or_assign(owner, retry_at);
    board_.disk.ask<Result<void>>([this, plan = ended->plan] { return files_.mark_uploaded(plan); },
                                  [](const Result<void>& marked) {
                                    if (!marked) log_failure(marked.error().code);
                                  });
  }

  static void log_failure(Errc code) {
    telemetry::log_warning("phrases_not_replicated", {{"why", code}});
  }

  Services& board_;
  PhraseFiles files_;
  std::map<PublicKey, BootTime> unchecked_;   ///< when to look whether the copy needs an upload
  std::map<PublicKey, std::string> settled_;  ///< the room's digest, while it equals the copy
  std::map<PublicKey, std::shared_ptr<Upload>> uploads_;
  std::map<std::uint64_t, std::pair<std::function<void()>, Waiting>> waiting_;
  std::uint64_t next_number_ = 1;
  bool is_sending_ = false;
};

void reply_with_phrases(PhraseSync& sync, const Call& call, const link::KeyPair& reader) {
  const auto read = [&sync, reader] {
    const Draft stored = sync.files().get(reader);
    Json json = {{"revision", stored.revision}};
    json.update(shown_phrases(stored.content));
    return good(json);
  };
  sync.exchange(reader, [call, read] { call.board.disk.ask<WebAnswer>(read, call.reply); });
}

/// @return The refusal, if any.
std::optional<WebAnswer> save_phrases(PhraseFiles& files, const link::KeyPair& reader,
                                      const WebRequest& request, const Json& body) {
  constexpr std::size_t unreadable = std::numeric_limits<std::size_t>::max();
  const std::uint64_t revision = number_in(request.value("revision"), unreadable);
  if (revision == unreadable) {
    return refusal(request, bad_value("revision: the number that GET phrases returned"));
  }
  // Merged lists may exceed the limits, and the user shortens them one entry at a time.
  const auto fault = fault_in_phrases(body);
  if (fault && !only_deletes_phrases(files.get(reader).content, body)) {
    return refusal(request, 400, "bad_value", fault->english.c_str(), fault->french.c_str());
  }
  const Json lists = {{"phrases", body.at("phrases")}, {"templates", body.at("templates")}};
  const auto stored = files.put(reader, lists, revision, utc_now());
  if (stored) return std::nullopt;
  if (stored.error().code != Errc::stale) return refusal(request, stored.error());
  return refusal(request, 409, "stale", "your phrases were changed in another window",
                 "vos phrases ont été modifiées dans une autre fenêtre");
}

void put_phrases(PhraseSync& sync, const Call& call) {
  const bool knows_roles = call.directory().version != 0;
  if (knows_roles && !call.roles().contains(Role::reader)) {
    return call.refuse(403, "unauthorised", "only readers have phrases",
                       "seuls les radiologues ont des phrases types");
  }
  const link::KeyPair reader = call.user.keys;
  call.board.disk.ask<std::optional<WebAnswer>>(
      [&sync, reader, request = call.kept, body = call.body] {
        return save_phrases(sync.files(), reader, *request, body);
      },
      [&sync, reader, call](std::optional<WebAnswer> refused) {
        sync.note_change(reader.public_key);
        refused ? call.reply(std::move(*refused)) : reply_with_phrases(sync, call, reader);
      });
}

}  // namespace

void add_phrase_routes(Routes& routes, Services& board) {
  const auto sync = std::make_shared<PhraseSync>(board);
  routes.add("GET", "phrases",
             [sync](const Call& call) { reply_with_phrases(*sync, call, call.user.keys); });
  routes.add("PUT", "phrases", [sync](const Call& call) { put_phrases(*sync, call); });
  routes.every_second.emplace_back([sync] { sync->sweep(); });
}

}  // namespace vigie::board
