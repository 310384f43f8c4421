#include "nodes/hospital/intake/trial_room.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/room/exam_lookup.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/protocol/wire.hpp"
#include "nodes/hospital/live_feed.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::hospital {
namespace {

constexpr std::size_t trial_exams_max = 4096;  // then it begins anew
constexpr std::size_t trial_lines_max = 256;

/// "ESS" (essai), or the next that no centre has.
std::string free_code(const Directory& directory) {
  std::string code = "ESS";
  while (std::ranges::contains(directory.sites, code, &Site::code)) {
    code[2] = code[2] == 'Z' ? 'A' : static_cast<char>(code[2] + 1);
  }
  return code;
}

}  // namespace

void TrialRoom::set_directory(const Directory& directory) {
  auto own = std::make_shared<Directory>(directory);
  own->version = 1;
  for (Site& site : own->sites) {
    if (site.id == self_) site.code = free_code(directory);
  }
  directory_ = std::move(own);
  begin();
}

void TrialRoom::begin() {
  room_ = room::Room();
  const Answer founded = apply(ApplyDirectory{*directory_});
  if (founded.code != Errc::ok) {
    telemetry::log_warning("trial_impossible", {{"code", founded.code}, {"why", founded.text}});
  }
  (void)apply(SetLevel{level_max});  // the rules that service has once all centres are up to date
}

Answer TrialRoom::apply(Command command) {
  Proposal proposal;
  proposal.door = self_;
  for (const Key& key : directory_->keys) {
    if (key.node == self_ && !key.revoked) proposal.key = key.id;
  }
  proposal.command = std::move(command);
  room::Effects ignored_effects;
  return room_.apply(next(room_.applied()), FedTime{utc_now().value}, proposal, ignored_effects);
}

void TrialRoom::propose(Command command, std::function<void(const Answer&)> done) {
  if (room_.state().exams().size() >= trial_exams_max) begin();
  done(apply(std::move(command)));
}

void TrialRoom::find(std::vector<ExamQuery> queries,
                     std::function<void(std::vector<std::vector<Exam>>)> done) {
  done(room::look_up(room_.state(), queries));
}

void TrialRoom::recall(std::vector<MemoKey> keys, std::function<void(std::vector<Memo>)> done) {
  done(room::recall(room_.state(), keys));
}

/// "ESS-0012 A1 CT p1 REQUESTED": its number, the order's, and what it is by now.
std::string TrialRoom::describe_exam(const std::string& number) const {
  const auto id = parse_exam_number(*directory_, number);
  const Exam* exam = id ? room_.state().exams().find(*id) : nullptr;
  if (exam == nullptr) return number;
  const Request& request = exam->request;
  const std::string_view modality = name_of(request.modality);
  std::string out = number + " " + request.key.number + " ";
  out.append(modality.empty() ? "?" : modality).append(" ").append(name_of(exam->urgency));
  return out.append(" ").append(name_of(exam->state));
}

void TrialRoom::note(std::string_view feed, std::string_view at, std::string_view id,
                     const hl7::Answer& answer) {
  std::string what;
  if (const auto* refusal = std::get_if<hl7::Refusal>(&answer)) {
    what = "refused: " + refusal->place.text() + " " + refusal->text;
  } else {
    for (const std::string& exam : std::get<hl7::Taken>(answer).exams) {
      what += (what.empty() ? "" : ", ") + describe_exam(exam);
    }
    if (what.empty()) what = "taken";
  }
  telemetry::log_info("trial_message", {{"feed", feed}, {"message", id}, {"became", what}});
  std::string line(at);
  line.append(" ").append(feed).append(" ").append(id).append(": ").append(what);
  std::ranges::replace_if(line, [](char c) { return c >= 0 && c < ' '; }, ' ');
  const std::lock_guard lock(mutex_);
  lines_.push_back(std::move(line));
  if (lines_.size() > trial_lines_max) lines_.pop_front();
}

std::string TrialRoom::lines() const {
  const std::lock_guard lock(mutex_);
  std::string all;
  for (const std::string& line : lines_) all += line + "\n";
  return all;
}

}  // namespace vigie::hospital
