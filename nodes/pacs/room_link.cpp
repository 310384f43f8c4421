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
  Worklists lists{LogIndex{reply.at("as_of").get<std::uint64_t>()}, {}};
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
    if (at != lists.hospitals.end()) add_exam(row, at->second);
  }
  return lists;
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
      ask(QueryKind::directory, parts_.argument(), &RoomLink::take_directory_part);
    } else if (directory_ && now >= worklists_due_) {
      worklists_due_ = now + interval_;
      ask(QueryKind::studies, R"({"gateway":true})", &RoomLink::take_studies);
    }
  }
  if (const auto polled = client_->poll(timeout); !polled) return polled;
  if (lost_) return *lost_;
  return {};
}

void RoomLink::ask(QueryKind kind, std::string argument,
                   void (RoomLink::*take)(const std::string&)) {
  is_asking_ = true;
  client_->query(kind, std::move(argument), [this, kind, take](const QueryReply& reply) {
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
  // A centre without a leader replies from its old state, and could commit no note.
  if (!client_->news().has_leader) return;
  worklists_ = worklists_in(reply, *directory_, client_->welcome().person);
}

std::optional<Worklists> RoomLink::take_worklists() { return std::exchange(worklists_, {}); }

void RoomLink::send(const std::string& hospital, const imaging::StudyNote& note,
                    client::Done done) {
  const Establishment* place = directory_->establishment_named(hospital);
  if (!place) return done(refuse(Error{Errc::unknown_establishment, hospital}));
  NoteStudy command = note.command;
  command.establishment = place->id;
  command.patient =
      hospital::patient_key(directory_->federation, place->legal_entity, note.patient_number);
  session_->send(std::move(command), std::move(done));
}

void RoomLink::log_problem(std::string_view event, const std::string& why) {
  if (log_limit_.pass(why, client_->now())) telemetry::log_warning(event, {{"why", why}});
}

}  // namespace vigie::pacs
