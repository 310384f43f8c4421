#include "nodes/pacs/room_link.hpp"

#include <utility>

#include "messages/codec/directory_codec.hpp"
#include "messages/replies/directory.hpp"
#include "messages/replies/studies.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::pacs {
namespace {

using replies::StudyStatus;

imaging::Record record_of(const replies::StudyCounts& row, bool is_finished, bool is_linked) {
  // To the tracker, `none` would mean that the room has no record.
  return {row.state == StudyState::none ? StudyState::growing : row.state, row.images, is_finished,
          row.unknown_hospital, is_linked};
}

void add_exam(const replies::GatewayExam& row, imaging::Worklist& worklist) {
  imaging::WantedExam& exam = worklist.exams.emplace_back();
  exam.id = row.id;
  exam.is_open = !row.reported;
  exam.is_hurried = row.urgency == Urgency::p0 || row.acquisition_reported;
  exam.accessions = row.accessions;
  exam.studies = row.study_uids;
  exam.modality = row.modality;
  exam.waits = row.waits;
  exam.is_overdue = row.images_overdue;
  exam.priors = row.priors;
  exam.patient_numbers = row.patient_numbers;
  for (const replies::StudyCounts& study : row.studies) {
    exam.linked.push_back(study.study);
    worklist.records[study.study] = record_of(study, false, true);
  }
}

/// A reply without its lists must not pass for "no exam waits for images".
std::optional<replies::GatewayList> parse_lists(const std::string& json) {
  const auto reply = replies::Json::parse(json, nullptr, false);
  if (!reply.contains("exams") || !reply.contains("studies")) return std::nullopt;
  return replies::read<replies::GatewayList>(reply);
}

Worklists worklists_in(const replies::GatewayList& reply, const Directory& directory,
                       PersonId gateway) {
  Worklists lists{0, reply.as_of, {}};
  const Person* person = directory.person(gateway);
  const EstablishmentId only = person ? person->establishment : EstablishmentId{};
  for (const Establishment& place : directory.establishments) {
    if (place.images_from_pacs && (!only || only == place.id)) {
      lists.hospitals[place.name].is_enabled = true;
    }
  }
  for (const replies::GatewayStudy& row : reply.studies) {
    const auto at = lists.hospitals.find(row.establishment);
    if (at == lists.hospitals.end()) continue;
    const bool is_closed = row.status == StudyStatus::closed;
    at->second.records[row.study] =
        record_of(row, is_closed || row.status == StudyStatus::dismissed, is_closed);
  }
  for (const replies::GatewayExam& row : reply.exams) {
    const auto at = lists.hospitals.find(row.establishment);
    if (at != lists.hospitals.end()) add_exam(row, at->second);
  }
  return lists;
}

/// A local room starts empty. Without this, every recent study would be reported to it as one that
/// has no order. A study is still reported if a local exam wants it, or if it grows.
void add_as_finished(const Worklists& shared, Worklists& local) {
  for (const auto& [name, worklist] : shared.hospitals) {
    const auto at = local.hospitals.find(name);
    if (at == local.hospitals.end()) continue;
    for (auto [study, record] : worklist.records) {
      record.is_finished = true;
      at->second.records.try_emplace(study, record);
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
      if (!exam.waits) continue;
      at->second.exams.push_back(exam);
      at->second.exams.back().linked.clear();
    }
  }
}

std::string refusal_text(Errc code) {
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
                   bool (RoomLink::*take)(const std::string&)) {
  is_asking_ = true;
  const Query query{0, kind, std::move(argument), {}};
  client_->send_query_to(room, query, [this, kind, take](const QueryReply& reply) {
    is_asking_ = false;
    std::string why = reply.code == Errc::ok ? "" : refusal_text(reply.code);
    if (why.empty() && !(this->*take)(reply.json)) {
      why = "the node's reply is not understood: is it of a newer release?";
    }
    if (why.empty()) return;
    log_problem("worklist_refused", why);
    if (kind != QueryKind::directory) return;
    parts_ = client::DirectoryParts(directory_content_);
    directory_due_ = client_->now() + interval_;
  });
}

bool RoomLink::take_directory_part(const std::string& json) {
  const auto part = replies::parse<replies::DirectoryPart>(json);
  if (!part) return false;
  const auto taken = parts_.take({part->version, part->bytes, part->offset.value_or(0),
                                  part->part.value_or(""), part->content});
  if (taken && !parts_.is_whole() && !parts_.is_unchanged()) return true;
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
  return true;
}

bool RoomLink::take_studies(const std::string& json) {
  const auto reply = parse_lists(json);
  if (!reply) return false;
  shared_ = worklists_in(*reply, *directory_, client_->welcome().person);
  // A centre without a leader replies from its old state, and could commit no note.
  if (client_->news().has_leader) worklists_ = shared_;
  return true;
}

bool RoomLink::take_local_studies(const std::string& json) {
  if (asked_room_ != active_room()) return true;  // it has closed, and the shared room has replied
  const auto reply = parse_lists(json);
  if (!reply) return false;
  worklists_ = worklists_in(*reply, *directory_, client_->welcome().person);
  worklists_->room = asked_room_;
  if (!shared_) return true;
  add_as_finished(*shared_, *worklists_);
  add_awaiting_images(*shared_, *worklists_);
  return true;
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

void RoomLink::report(const replies::FaultReport& health) {
  if (!shared_ || std::exchange(is_reporting_, true)) return;
  client_->query(QueryKind::fault, replies::json_text(health),
                 [this](const QueryReply&) { is_reporting_ = false; });
}

void RoomLink::log_problem(std::string_view event, const std::string& why) {
  if (log_limit_.pass(why, client_->now())) telemetry::log_warning(event, {{"why", why}});
}

}  // namespace vigie::pacs
