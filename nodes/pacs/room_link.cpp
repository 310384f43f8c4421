#include "nodes/pacs/room_link.hpp"

#include <cstdlib>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

#include "messages/codec/directory_codec.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::pacs {
namespace {

using Json = nlohmann::json;
using Texts = std::vector<std::string>;

imaging::Record record_in(const Json& row) {
  const std::string state = row.at("state"), status = row.value("status", "");
  return {state == "gone"    ? StudyState::gone
          : state == "quiet" ? StudyState::quiet
                             : StudyState::growing,
          row.at("images"), status == "closed" || status == "dismissed"};
}

void add_exam(const Json& row, imaging::Worklist& worklist) {
  imaging::WantedExam& exam = worklist.exams.emplace_back();
  exam.id = ExamId{std::strtoull(row.at("id").get<std::string>().c_str(), nullptr, 10)};
  exam.is_open = !row.at("reported").get<bool>();
  exam.is_hurried = row.at("urgency") == "p0" || row.at("acquisition_reported").get<bool>();
  exam.accessions = row.at("accessions").get<Texts>();
  exam.studies = row.at("study_uids").get<Texts>();
  exam.priors = row.at("priors").get<Texts>();
  for (const Json& study : row.at("studies")) {
    exam.linked.push_back(study.at("study"));
    worklist.records[exam.linked.back()] = record_in(study);
  }
}

/// Throws Json::exception if a key is missing.
Worklists worklists_in(const Json& reply, const Directory& directory, PersonId gateway) {
  Worklists lists{0, LogIndex{reply.at("as_of").get<std::uint64_t>()}, {}, {}};
  const Person* person = directory.person(gateway);
  const EstablishmentId only = person ? person->establishment : EstablishmentId{};
  for (const Establishment& place : directory.establishments) {
    if (place.images_from_pacs && (!only || only == place.id)) {
      lists.hospitals[place.name].is_enabled = true;
    }
  }
  for (const Json& row : reply.at("studies")) {
    const auto at = lists.hospitals.find(row.at("establishment").get<std::string>());
    if (at != lists.hospitals.end()) at->second.records[row.at("study")] = record_in(row);
  }
  for (const Json& row : reply.at("exams")) {
    const auto at = lists.hospitals.find(row.at("establishment").get<std::string>());
    if (at == lists.hospitals.end()) continue;
    add_exam(row, at->second);
    if (row.value("waits", false)) lists.awaiting_images.insert(at->second.exams.back().id);
  }
  return lists;
}

/// A local room starts empty. Without this, every recent study would be reported to it as one that
/// has no order. A study is still reported if a local exam wants it, or if it grows.
void add_as_finished(const Worklists& shared, Worklists& local) {
  for (const auto& [name, worklist] : shared.hospitals) {
    const auto at = local.hospitals.find(name);
    if (at == local.hospitals.end()) continue;
    for (const auto& [study, record] : worklist.records) {
      at->second.records.try_emplace(study, imaging::Record{record.state, record.images, true});
    }
  }
}

/// The node copies such an exam into the local room when its study is reported there. Priors are
/// then sought for the copy.
void add_awaiting_images(const Worklists& shared, Worklists& local) {
  for (const auto& [name, worklist] : shared.hospitals) {
    const auto at = local.hospitals.find(name);
    if (at == local.hospitals.end()) continue;
    for (const imaging::WantedExam& exam : worklist.exams) {
      if (!shared.awaiting_images.contains(exam.id)) continue;
      at->second.exams.push_back(exam);
      at->second.exams.back().linked.clear();
    }
  }
}

std::string refusal_text(Errc code) {
  if (code == Errc::unknown_command || code == Errc::level_too_low) {
    return "the gateway needs every node at level 9 or above: see `vigie level`";
  }
  if (code == Errc::unauthorised) return "the key's person must have the role gateway";
  return std::string(errc_info(code).text);
}

}  // namespace

RoomLink::RoomLink(std::unique_ptr<client::Client> client, Millis interval)
    : client_(std::move(client)), interval_(interval) {
  client_->on_connection = [this](const client::ConnectionNews& news) {
    if (news.up) return telemetry::log_info("centre_connected", {{"centre", news.site}});
    log_problem("centre_unreachable", news.site + ": " + news.why);
  };
  client_->on_local = [this](const LocalStatus& status) {
    telemetry::log_info("centre_local_room",
                        {{"centre", client_->local_site()}, {"state", name_of(status.state)}});
  };
  client::SessionHandler handler;
  handler.lost = [this](client::Session&, const Answer& answer) {
    lost_ =
        Error{answer.code, "the waiting room refuses the session: " + refusal_text(answer.code)};
  };
  session_ = &client_->open({.role = Role::gateway}, std::move(handler));
}

Result<void> RoomLink::poll(Millis timeout) {
  const BootTime now = client_->now();
  if (!is_asking_ && client_->is_connected()) {
    if (now >= directory_due_) {
      ask(client::RoomKind::shared, QueryKind::directory, parts_.argument(),
          &RoomLink::take_directory_part);
    } else if (directory_ && now >= worklists_due_) {
      worklists_due_ = now + interval_;
      ask_for_worklists();
    }
  }
  if (const auto polled = client_->poll(timeout); !polled) return polled;
  if (lost_) return *lost_;
  return {};
}

std::uint64_t RoomLink::active_room() const {
  return client_->works_alone() ? client_->local().room : 0;
}

void RoomLink::ask_for_worklists() {
  const std::string argument = R"({"gateway":true})";
  // After a start during a cut, the outdated shared lists come first, once.
  const bool is_first = std::exchange(asked_room_, active_room()) == 0 && !shared_;
  if (asked_room_ == 0 || is_first) {
    return ask(client::RoomKind::shared, QueryKind::studies, argument, &RoomLink::take_studies);
  }
  ask(client::RoomKind::local, QueryKind::studies, argument, &RoomLink::take_local_studies);
}

void RoomLink::ask(client::RoomKind room, QueryKind kind, std::string argument,
                   void (RoomLink::*take)(const std::string&)) {
  is_asking_ = true;
  const Query query{0, kind, std::move(argument), {}};
  client_->send_query_to(room, query, [this, kind, take](const QueryReply& reply) {
    is_asking_ = false;
    std::string why = reply.code == Errc::ok ? "" : refusal_text(reply.code);
    try {
      if (why.empty()) (this->*take)(reply.json);
    } catch (const Json::exception&) {
      why = "the node's reply is not understood: is it of a newer release?";
    }
    if (why.empty()) return;
    log_problem("worklist_refused", why);
    if (kind != QueryKind::directory) return;
    parts_ = client::DirectoryParts(directory_content_);
    directory_due_ = client_->now() + interval_;
  });
}

void RoomLink::take_directory_part(const std::string& json) {
  const Json part = Json::parse(json);
  const auto taken = parts_.take({part.value("version", 0u), part.value("bytes", std::size_t{0}),
                                  part.value("offset", std::size_t{0}), part.value("part", ""),
                                  part.value("content", "")});
  if (taken && !parts_.is_whole() && !parts_.is_unchanged()) return;
  if (taken && parts_.is_whole()) {
    if (auto directory = codec::decode_directory(parts_.bytes())) {
      directory_ = std::move(*directory);
      directory_content_ = parts_.content();
    } else {
      log_problem("worklist_refused", "the directory cannot be read: " + directory.error().what);
    }
  }
  parts_ = client::DirectoryParts(directory_content_);
  directory_due_ = client_->now() + interval_ * 10;
}

void RoomLink::take_studies(const std::string& json) {
  const Json reply = Json::parse(json);
  if (reply.at("level").get<unsigned>() < 9) {
    return log_problem("worklist_refused", refusal_text(Errc::level_too_low));
  }
  shared_ = worklists_in(reply, *directory_, client_->welcome().person);
  // A centre without a leader replies from its old state, and could commit no note.
  if (client_->news().has_leader) worklists_ = shared_;
}

void RoomLink::take_local_studies(const std::string& json) {
  if (asked_room_ != active_room()) return;  // the room has closed, and the shared one has replied
  worklists_ = worklists_in(Json::parse(json), *directory_, client_->welcome().person);
  worklists_->room = asked_room_;
  if (!shared_) return;
  add_as_finished(*shared_, *worklists_);
  add_awaiting_images(*shared_, *worklists_);
}

std::optional<Worklists> RoomLink::take_worklists() { return std::exchange(worklists_, {}); }

void RoomLink::send(std::uint64_t room, const std::string& hospital, const imaging::StudyNote& note,
                    client::Done done) {
  const Establishment* place = directory_->establishment_named(hospital);
  if (!place) return done(refuse(Error{Errc::unknown_establishment, hospital}));
  NoteStudy command = note.command;
  command.establishment = place->id;
  command.patient =
      hospital::patient_key(directory_->federation, place->legal_entity, note.patient_number);
  const auto kind = room == 0 ? client::RoomKind::shared : client::RoomKind::local;
  session_->send_to(kind, std::move(command), std::move(done));
}

void RoomLink::log_problem(std::string_view event, const std::string& why) {
  if (log_limit_.pass(why, client_->now())) telemetry::log_warning(event, {{"why", why}});
}

}  // namespace vigie::pacs
