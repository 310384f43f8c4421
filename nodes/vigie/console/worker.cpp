#include "nodes/vigie/console/worker.hpp"

#include <fmt/core.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <atomic>
#include <thread>
#include <utility>

#include "messages/types/exam_number.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/text/offer.hpp"
#include "nodes/vigie/text/sayings.hpp"
#include "nodes/vigie/text/service_notices.hpp"
#include "nodes/vigie/text/stored_reports.hpp"

namespace vigie::cli {
namespace {

std::atomic<int> done_count{0};
std::atomic<std::int64_t> end_at{0};

}  // namespace

Json json_in(const QueryReply& reply) {
  return reply.code == Errc::ok ? Json::parse(reply.json, nullptr, false) : Json();
}

bool brings_to_acquisition(const Event& event) {
  const EventKind kind = event.kind;
  const bool is_arrival = kind == EventKind::protocol_assigned || kind == EventKind::exam_resumed ||
                          kind == EventKind::exam_copied || kind == EventKind::exam_imported;
  return is_arrival && event.card &&
         (event.state == ExamState::protocolled || event.state == ExamState::acquiring);
}

Event assignment_in(const Place& place, const ReaderState& state) {
  Event event = with_phone(place, as_events(state).front());
  event.index = LogIndex{event.epoch.index};
  return event;
}

bool leaves_late_report(EventKind kind) {
  return kind == EventKind::lease_expired || kind == EventKind::read_taken_over ||
         kind == EventKind::read_released;
}

bool is_recorded(const Answer& answer) {
  const Why why = answer.reason.why;
  const bool is_held = why == Why::request_changed || why == Why::reviewed_text_changed;
  return answer.code == Errc::ok || (answer.code == Errc::stale && !is_held);
}

bool ends_reading(const Answer& answer) {
  const Errc code = answer.code;
  return is_recorded(answer) || code == Errc::kept || code == Errc::not_holder ||
         code == Errc::already_final || code == Errc::unknown_exam;
}

Result<void> Worker::need_directory(const std::string& use) const {
  if (place_.directory) return {};
  return Error{Errc::not_found, "no directory.toml beside " + place_.file.string() +
                                    (use.empty() ? "" : "; this console needs it for " + use)};
}

Result<void> Worker::connect() {
  auto made = make_client(globals_, place_);
  if (!made) return made.error();
  client_ = std::move(*made);
  client_->on_connection = [this](const client::ConnectionNews& news) { at_connection(news); };
  client_->on_news = [this](const CentreNews& news) { at_news(news); };
  client_->on_local =
      [this, shown = std::pair(LocalState::closed, false)](const LocalStatus& status) mutable {
        // The age of the shared copy also changes, and is no news.
        const std::pair now(status.state, client_->works_alone());
        if (std::exchange(shown, now) != now) at_local(status);
      };
  const auto up = [&] { return client_->is_connected() || is_over(); };
  if (client_->poll_until(up, Millis{1000} * globals_.patience_s)) {
    tell_of_keys(*client_, place_);
    return {};
  }
  return Error{Errc::unreachable,
               "aucun centre ne répond :\n" + client_->trouble(Language::french)};
}

void Worker::at_connection(const client::ConnectionNews& news) {
  const std::string text = service_.on_connection(news, client_->now());
  if (globals_.json || !text.empty()) {
    emit(news.up ? "connected" : "disconnected", {{"site", news.site}, {"why", news.why}}, text);
  }
  if (news.reason.reason.why != Why::key_revoked) return;
  lost_ = true;  // no centre lets this key in again
  lost_code_ = no_permission;
}

void Worker::at_news(const CentreNews& news) {
  const std::string site = client_->welcome().site_name;
  const std::string text = service_.on_centre_news(site, news);
  if (!globals_.json && text.empty()) return;
  if (news.has_leader) return emit("majority", {{"site", site}}, text);
  emit("cut_off", {{"site", site}, {"since", clock_text(news.since)}}, text);
}

void Worker::at_local(const LocalStatus& status) {
  const bool is_closed = status.state == LocalState::closed;
  // An unstable link changes the state twice a minute.
  const bool is_same_room =
      std::exchange(announced_room_, status.room) == status.room && status.room != 0;
  emit("local",
       {{"site", client_->local_site()},
        {"state", name_of(status.state)},
        {"since", is_closed ? std::string() : clock_text(status.since)}},
       bell_for(is_closed || is_same_room ? Alert::notice : Alert::chime) +
           local_state_text(client_->local_site(), status, client_->works_alone()));
}

void Worker::emit(const std::string& op, Json more, const std::string& text) const {
  Json row = {{"op", op}, {"who", place_.name}, {"t", client::boot_now().value}};
  if (more.is_object()) row.update(more);
  tell(globals_, row, place_.name + " : " + text);
}

void Worker::emit_event(ExamId exam, EventKind kind, const std::string& detail,
                        const std::string& text) const {
  emit("heard", {{"exam", place_.exam(exam)}, {"event", name_of(kind)}, {"text", detail}}, text);
}

void Worker::refused(const Command& command, const Answer& answer) {
  const ExamId exam = answer.exam ? answer.exam : exam_of(command);
  const std::string number = exam ? place_.exam(exam) : std::string();
  if (answer.code == Errc::kept) {  // its session is over, and its text goes on
    const bool is_preliminary = std::holds_alternative<Preliminary>(command);
    return emit("kept",
                {{"exam", number},
                 {"report", std::to_string(report_in(command).value)},
                 {"kind", is_preliminary ? "preliminary" : "signed"}},
                number + " : votre texte est gardé, et son centre le rend (voir " + number +
                    " dit s'il est le compte rendu)");
  }
  // It may have been taken when it was sent before, and only its answer be lost.
  const bool is_unsure = is_report(command) && answer.code == Errc::superseded;
  emit("refused",
       {{"what", name_of(command)},
        {"exam", number},
        {"code", errc_name(answer.code)},
        {"text", answer.text},
        {"why", name_of(answer.reason.why)},
        {"about", answer.reason.about}},
       (number.empty() ? "" : number + " : ") +
           (is_unsure ? why_not(answer) + " ; VOTRE TEXTE N'EST PEUT-ÊTRE PAS ARRIVÉ (voir " +
                            number + ")"
                      : "REFUSÉ, " + why_not(answer) + " ; pas fait : " + said(command)));
}

client::SessionHandler Worker::handler() {
  client::SessionHandler handler;
  handler.attached = [this](client::Session& session, const Answer& answer) {
    if (!client_->works_alone()) service_.on_attached();
    print_attached(session, answer, "session ouverte par " + client_->site_of());
  };
  handler.lost = [this](client::Session&, const Answer& answer) {
    emit("lost", {{"code", errc_name(answer.code)}, {"text", answer.text}},
         "session perdue : " + why_not(answer));
    lost_ = true;
    lost_code_ = exit_code(answer.code) == no_permission ? no_permission : try_again;
  };
  return handler;
}

void Worker::print_attached(const client::Session& session, const Answer& answer,
                            const std::string& text) const {
  emit("attached",
       {{"session", fmt::format("{:016x}", session.id().value)},
        {"incarnation", session.incarnation().value},
        {"site", client_->site_of(answer.exam)},
        {"exam", answer.exam ? place_.exam(answer.exam) : std::string()},
        {"index", answer.index.value}},
       text);
}

void Worker::print_signed(const Sign& sign, const Answer& answer) const {
  const std::string exam = place_.exam(sign.exam);
  emit("signed",
       {{"exam", exam},
        {"code", errc_name(answer.code)},
        {"index", answer.index.value},
        {"site", client_->site_of(sign.exam)},
        {"duplicate", answer.duplicate}},
       signed_text(exam, answer, client_->local().room != 0 && !is_local_exam(sign.exam)));
  ++done_count;
}

void Worker::print_reading_started(ExamId exam) const {
  const std::string number = place_.exam(exam);
  emit("reading", {{"exam", number}, {"site", client_->site_of(exam)}}, "lecture de " + number);
}

void Worker::print_taken(const Event& event, const std::string& which,
                         const std::string& advice) const {
  const std::string exam = place_.exam(event.exam), why = said(event);
  const bool is_move = event.kind == EventKind::read_released && event.text == "moved";
  const std::string what =
      is_move ? " passe dans la salle commune avec sa lecture en attente ; votre texte est conservé"
              : " n'est plus en main (" + why.substr(0, why.find(" :")) + ")";
  emit("taken_away", {{"exam", exam}, {"event", name_of(event.kind)}},
       exam + which + what + advice);
}

void Worker::print_accepted(const Accept& accept, const Answer& answer,
                            const std::string& more) const {
  const std::string exam = place_.exam(accept.exam), urgency(name_of(accept.urgency));
  emit("accepted",
       {{"exam", exam},
        {"protocol", accept.protocol},
        {"urgency", urgency},
        {"index", answer.index.value}},
       fmt::format("{} : {}, {}{}", exam, accept.protocol, urgency, more));
  ++done_count;
}

void Worker::print_complete(ExamId exam, const Answer& answer) const {
  emit("images_complete", {{"exam", place_.exam(exam)}, {"index", answer.index.value}},
       "images complètes : " + place_.exam(exam));
  ++done_count;
}

AcceptMode Worker::accept_mode() const {
  return flags_.accept_at_once ? AcceptMode::automatic : AcceptMode::manual;
}

Result<void> Worker::open_reader(client::SessionHandler session_handler) {
  auto wished = wish(Role::reader, Desk::reader);
  wished.accept = accept_mode();
  wished.reports_contact = wished.restores_mode = true;
  if (!wished.site && !place_.client.site.empty()) {
    return Error{Errc::bad_configuration,
                 place_.file.string() + ": set `site` to the name of the reader's centre"};
  }
  session_ = &client_->open(wished, std::move(session_handler));
  return {};
}

void Worker::open_technologists() {
  const bool several = place_.client.role == Role::gateway;
  const SiteId site = place_.site_id(place_.client.site);
  for (const Person& person : place_.directory->people) {
    const bool is_meant = several ? person.roles.contains(Role::technologist) && person.site == site
                                  : person.id == place_.client.person;
    if (!is_meant) continue;
    client::SessionWish wished;
    wished.person = person.id;
    wished.role = Role::technologist;
    hospital_sessions_[person.establishment] = &client_->open(wished, handler());
    const Establishment* hospital = place_.directory->establishment(person.establishment);
    if (several && hospital) technologists_[hospital->name] = person.id;
  }
  if (!hospital_sessions_.empty()) session_ = hospital_sessions_.begin()->second;
}

client::Session* Worker::session_for(EstablishmentId establishment) const {
  auto at = hospital_sessions_.find(establishment);
  if (at == hospital_sessions_.end()) at = hospital_sessions_.find(EstablishmentId{});
  return at == hospital_sessions_.end() ? nullptr : at->second;
}

void Worker::send_query(Query query, std::function<void(const QueryReply&)> done) const {
  if (technologists_.empty()) return client_->send_query(std::move(query), std::move(done));
  client_->send_query(query, [this, query, done](const QueryReply& reply) {
    const auto exam = replies::read<replies::ExamRow>(json_in(reply));
    const auto carried = technologists_.find(exam.withheld ? exam.establishment : "");
    if (carried == technologists_.end()) return done(reply);
    Query again = query;
    again.person = carried->second;
    client_->send_query(std::move(again), done);
  });
}

void Worker::query_quietly(QueryKind kind, const std::string& argument, OnReply<Json> then) const {
  send_query({0, kind, argument, {}}, [then = std::move(then)](const QueryReply& reply) {
    const Json json = json_in(reply);
    if (json.is_object()) then(json);
  });
}

void Worker::each_to_acquire(const std::function<void(ExamId, EstablishmentId)>& then) const {
  for (const ExamState state : {ExamState::protocolled, ExamState::acquiring}) {
    query_quietly<replies::ExamList>(std::string(name_of(state)), [this, then](const auto& list) {
      for (const replies::ExamRow& row : list.exams) {
        if (const auto* from = hospital_named(place_, row.establishment)) then(row.id, from->id);
      }
    });
  }
}

client::SessionWish Worker::wish(Role role, Desk desk) const {
  client::SessionWish wish;
  wish.person = place_.client.person;
  wish.role = role;
  wish.site = place_.site_id(place_.client.site);
  wish.post = flags_.post.empty() ? place_.client.post : flags_.post;
  wish.desk = desk;
  return wish;
}

void Worker::end() {
  if (!session_) return;
  auto sessions = hospital_sessions_;
  if (sessions.empty()) sessions[{}] = session_;
  using State = client::Session::State;
  for (const auto& [establishment, session] : sessions) session->send(Detach{});
  const auto have_left = [&] {
    bool all = true;
    for (const auto& [establishment, session] : sessions) {
      const State state = session->state();
      // What a handler sent meanwhile has attached it again.
      if (state == State::live && session->unanswered() == 0) session->send(Detach{});
      all &= state == State::detached || state == State::lost;
    }
    return all;
  };
  client_->poll_until(have_left, 2_s);
}

bool Worker::is_over() const {
  if (is_stopped()) return true;
  if (flags_.count > 0 && done_count >= flags_.count) return true;
  return end_at != 0 && client::boot_now().value >= end_at;
}

bool Worker::is_last_one() const { return flags_.count > 0 && done_count + 1 >= flags_.count; }

int run_all(const Globals& globals, const ConsoleFlags& flags, Role role, MakeWorker make_console) {
  auto people = choose_people(globals, flags, role);
  if (!people) return complain(people.error());
  if (role == Role::requester) people->resize(1);
  std::vector<std::unique_ptr<Worker>> workers;
  for (const Place& place : *people) {
    workers.push_back(flags.automatic ? automatic_worker(globals, flags, place, role,
                                                         workers.size(), people->size())
                                      : make_console(globals, flags, place));
  }
  catch_signals();
  if (flags.run_seconds > 0) {
    end_at = client::boot_now().value + static_cast<std::int64_t>(flags.run_seconds * 1000);
  }
  std::vector<int> codes(workers.size(), Exit::ok);
  std::vector<std::jthread> threads;
  for (std::size_t i = 1; i < workers.size(); ++i) {
    threads.emplace_back([&, i] { codes[i] = workers[i]->run(); });
  }
  if (!workers.empty()) codes[0] = workers[0]->run();
  threads.clear();
  return codes.empty() ? Exit::ok : *std::max_element(codes.begin(), codes.end());
}

Result<std::vector<Place>> choose_people(const Globals& globals, const ConsoleFlags& flags,
                                         Role role) {
  auto here = open_place_with_directory(globals);
  if (!here) return here.error();
  const bool is_personal_file = is_personal(*here);
  std::vector<Place> chosen;
  for (const std::string& who : flags.people) {
    auto place = place_of(globals, who);
    if (!place) return place.error();
    if (is_personal_file && place->client.person != here->client.person) {
      return Error{Errc::bad_configuration, here->file.string() + " belongs to " + here->name +
                                                ", but --person names " + place->name +
                                                "; give only one of them"};
    }
    chosen.push_back(std::move(*place));
  }
  if (!chosen.empty()) return chosen;
  if (is_personal_file) {
    const Person* person = here->directory ? here->directory->person(here->client.person) : nullptr;
    if (person && person->roles.contains(role)) here->client.role = role;
    return std::vector<Place>{std::move(*here)};
  }
  auto all = places_with(globals, role);
  if (!all) return all.error();
  if (!flags.automatic) all->resize(1);
  return all;
}

void add_console_flags(CLI::App& subcommand, ConsoleFlags& flags) {
  subcommand.add_option(
      "--person", flags.people,
      "Id or name of the user; repeatable. Default: the owner of the -C file or, with "
      "DIR/client.toml, the first suitable person in DIR/people (all of them with --auto)");
  subcommand.add_flag("--auto", flags.automatic,
                      "Work automatically, for demonstrations and load tests");
  subcommand.add_option("--count", flags.count, "With --auto: exit after this many exams");
  subcommand.add_option("--seconds", flags.run_seconds, "Exit after this many seconds");
  subcommand.add_option("--post", flags.post, "Name of the workstation");
}

}  // namespace vigie::cli
