// The gateway's connection to the waiting room: it fetches the directory and the worklists, and
// sends NoteStudy commands. The SDK fails over between centres and resends what is unanswered.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "messages/replies/fault.hpp"
#include "messages/types/directory.hpp"
#include "nodes/client/client.hpp"
#include "nodes/client/directory_parts.hpp"
#include "nodes/pacs/tracker/notes.hpp"
#include "ops/telemetry/log_limit.hpp"

namespace vigie::pacs {

struct Worklists {
  std::uint64_t room = 0;  ///< the local room that they are from; 0: the shared room
  LogIndex as_of;
  /// By name: every hospital with `images_from_pacs` that this key may report for.
  std::map<std::string, imaging::Worklist> hospitals;
};

class RoomLink {
 public:
  /// @param interval Between two requests for the worklists.
  RoomLink(std::unique_ptr<client::Client> client, Millis interval);

  /// Waits at most `timeout`. @errors The room has ended the session for good, and why.
  Result<void> poll(Millis timeout);
  /// Those that have arrived since the last call.
  std::optional<Worklists> take_worklists();
  /// @param hospital One that a Worklists has named.
  /// @param room That Worklists' room.
  void send(std::uint64_t room, const std::string& hospital, const imaging::StudyNote& note,
            client::Done done);
  /// Does nothing before the first worklists, or while the last report is unanswered.
  void report(const replies::FaultReport& health);
  /// The local room that takes new work; 0: the shared room does.
  std::uint64_t active_room() const;

 private:
  void ask(client::RoomKind room, QueryKind kind, std::string argument,
           bool (RoomLink::*take)(const std::string&));
  void ask_for_worklists();
  // These return false if the reply is not understood.
  bool take_directory_part(const std::string& json);
  bool take_studies(const std::string& json);
  bool take_local_studies(const std::string& json);
  void log_problem(std::string_view event, const std::string& why);

  std::unique_ptr<client::Client> client_;
  client::Session* session_ = nullptr;
  Millis interval_;
  bool is_asking_ = false, is_reporting_ = false;
  BootTime directory_due_, worklists_due_;
  client::DirectoryParts parts_;
  std::string directory_content_;
  std::optional<Directory> directory_;
  std::optional<Worklists> worklists_;
  std::optional<Worklists> shared_;  ///< the last ones of the shared room, even if outdated
  std::uint64_t asked_room_ = 0;
  std::optional<Error> lost_;
  telemetry::LogLimit log_limit_;
};

}  // namespace vigie::pacs
