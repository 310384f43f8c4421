#include "nodes/vigie/console/organiser.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include "messages/types/exam_number.hpp"
#include "messages/workflow/service.hpp"
#include "nodes/vigie/common/exam_list.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/console/desk.hpp"
#include "nodes/vigie/console/words.hpp"
#include "nodes/vigie/text/french_terms.hpp"
#include "nodes/vigie/text/local_notices.hpp"
#include "nodes/vigie/text/offer.hpp"
#include "nodes/vigie/text/protocol_choice.hpp"
#include "nodes/vigie/text/rings.hpp"
#include "nodes/vigie/text/sayings.hpp"
#include "nodes/vigie/text/shifts.hpp"

namespace vigie::cli {
namespace {

/// A word that only looks: it needs no session.
bool looks(const std::string& line) {
  static constexpr std::string_view words[] = {"taches",  "attendent", "feuille",
                                               "tableau", "garde",     "centres"};
  return std::find(std::begin(words), std::end(words), line) != std::end(words);
}

class Organiser : public Console {
 public:
  Organiser(const Globals& globals, const ConsoleFlags& flags, Place place, Plan plan)
      : Console(globals, flags, std::move(place)),
        plan_(std::move(plan)),
        alerts_(plan_.role, place_.client.person) {
    is_typed_ = !is_short();
  }

  bool was_refused() const { return refused_; }

 private:
  Result<void> begin() override {
    if (!place_.directory) {
      return Error{Errc::not_found, "no directory.toml beside " + place_.file.string() +
                                        "; this console needs it for names"};
    }
    directory_updates_.poll(*client_, place_);
    client_->poll_until([this] { return !directory_updates_.is_downloading(); },
                        1_s * globals_.patience_s);
    const auto& orders = plan_.orders;
    const bool only_looks =
        !plan_.hands_over && !orders.empty() && std::all_of(orders.begin(), orders.end(), looks);
    if (!only_looks) {
      if (is_short() && !plan_.takes_desk) {
        const auto free = check_no_desk(globals_, *client_, place_, plan_.role);
        if (!free) return free;
      }
      warn_of_missing_role();
      session_ = &client_->open(wish(plan_.role, Desk::none), handler());
    }
    if (is_short()) return {};
    client_->subscribe(Desk::all, {}, [this](bool gap, LogIndex, const std::vector<Event>& events) {
      if (gap) directory_updates_.expire();
      if (gap && heads()) list_messages(plan_.role, false);
      if (gap) return look_at_late();  // also at first
      for (const Event& event : events) {
        if (event.kind == EventKind::directory_applied) directory_updates_.expire();
        if (take_message_event(event, plan_.role)) continue;
        if (const Alert alert = alerts_.take(event); alert != Alert::none) ring(event, alert);
      }
    });
    emit_commands();
    return {};
  }

  std::vector<Help> help() const override {
    std::vector<Help> all = {{"taches", "ce que quelqu'un doit faire"},
                             {"attendent", "ce qui attend un lecteur"},
                             {"feuille", "tout ce qui n'a pas de compte rendu"},
                             {"tableau", "qui est de garde"},
                             {"garde", "qui est chef de garde"},
                             {"centres", "quels centres sont en service"}};
    if (heads()) {
      all.push_back({"messages", "les messages non lus qui vous sont adressés"});
      all.push_back({"etudes", "les images du PACS qui ne sont rattachées à aucun examen"});
      all.push_back({"adopter N", "le compte rendu tardif devient le bon"});
      all.push_back({"ecarter N", "le compte rendu tardif est gardé à côté"});
      all.push_back({"prendre", "la garde qui est libre, ou qui vous est proposée"});
      all.push_back({"passer PERSONNE", "proposer la garde"});
      all.push_back({"adjoint PERSONNE", "qui la prend si vous êtes injoignable"});
    }
    for (Help& word : words_of(plan_.role)) all.push_back(std::move(word));
    return all;
  }

  /// The federation's refusal does not name the role.
  void warn_of_missing_role() const {
    const Person* person = place_.directory->person(place_.client.person);
    if (!person || person->roles.contains(plan_.role)) return;
    emit_usage("cette console demande le rôle « " +
               in_french(Group::role, std::string(name_of(plan_.role))) + " »");
  }

  bool is_short() const { return plan_.hands_over || !plan_.orders.empty(); }
  bool heads() const { return plan_.role == Role::duty_head; }

  void ring(const Event& event, Alert alert) {
    const bool has_duty = event.by == place_.client.person;
    if (event.kind == EventKind::duty_taken && std::exchange(has_duty_, has_duty) && !has_duty) {
      emit_usage("\aLA GARDE N'EST PLUS À VOUS");
    }
    if (event.kind != EventKind::shift_missed) {
      emit_alert(ring_of(event, alert, place_, plan_.role));
      return emit_number_to_call(event, plan_.role);
    }
    ask_roster(1, [this, event, alert](const Json& shifts) {
      emit_alert(ring_of(event, alert, place_, plan_.role, shifts));
    });
  }

  /// What rang once may have been missed. In a cut it would be of before.
  void look_at_late() {
    look_at_late_ = client_->now() + 60_s;
    if (is_cut_off() || !client_->is_connected()) return;
    query_quietly(QueryKind::exams, "late", [this](const Json& reply) {
      for (const Ring& one : late_.take(reply.value("exams", Json::array()), plan_.role)) {
        emit("late", one.row, one.text);
      }
    });
  }

  void emit_alert(const Ring& ring) { emit("rings", ring.row, ring.text); }

  /// First what the desk opens with, then what was said on the command line, one after the other.
  void work(BootTime now) override {
    if (look_at_late_ && now >= look_at_late_) look_at_late();
    const bool waits = session_ && session_->state() != client::Session::State::live;
    if (waits || under_way_) return;
    if (!opened_) {
      opened_ = true;
      under_way_ = static_cast<bool>(session_);
      if (session_) return look_at_duty();
    }
    if (!is_short()) return;
    if (next_ == plan_.orders.size()) return void(quit_ = true);
    under_way_ = true;
    typed(plan_.orders[next_++]);
  }

  void typed(const std::string& line) override {
    const std::string word = line.substr(0, line.find(' '));
    const std::string rest = word.size() < line.size() ? line.substr(word.size() + 1) : "";
    if (line == "taches" || line == "attendent" || line == "feuille") {
      list(line == "taches" ? "tasks" : line == "attendent" ? "READY" : "open");
    } else if (heads() && (line == "messages" || line == "etudes")) {
      line == "etudes" ? list_studies() : list_messages(plan_.role, true);
      end_after_replies();
    } else if (line == "garde") {
      ask_duty([this](const Json& duty) { show_duty(duty), end_step(true); });
    } else if (line == "centres") {
      ask(QueryKind::status, {}, nullptr,
          [this](const Json& status) { show_centres(status), end_step(true); });
    } else if (line == "tableau") {
      ask_roster(1, [this](const Json& shifts) { show_roster(shifts), end_step(true); });
    } else if (heads() && (word == "adopter" || word == "ecarter")) {
      settle_late(*session_, rest, word == "adopter", [this](bool done) { end_step(done); });
    } else if (heads() && line == "prendre") {
      ask_duty([this](const Json& duty) { take(duty); });
    } else if (heads() && (word == "passer" || word == "adjoint")) {
      change_duty(word, rest);
    } else if (is_of_roster(line, plan_.role)) {
      ask_roster(31, [this, line](const Json& shifts) { change_roster(line, shifts_in(shifts)); });
    } else if (auto command = command_in(line, plan_.role, place_)) {
      const auto* direct = *command ? std::get_if<Direct>(&**command) : nullptr;
      if (direct) return give(*direct);
      execute(*session_, std::move(*command), [this](bool done) { end_step(done); });
    } else {
      end_step(false);
      emit_commands(line);
    }
  }

  void wrong(const std::string& what) {
    end_step(false);
    emit_usage(what);
  }

  void end_step(bool done) {
    under_way_ = false;
    refused_ |= !done;
  }

  /// A node answers queries in order, and a list of messages takes two rounds of them.
  void end_after_replies() {
    ask_duty([this](const Json&) { ask_duty([this](const Json&) { end_step(true); }); });
  }

  void act(Command command) {
    send_and_report(*session_, std::move(command), [this](bool done) { end_step(done); });
  }

  /// `then` hears what the reply has under `key`; nullptr: the whole reply.
  void ask(QueryKind kind, const std::string& argument, const char* key,
           std::function<void(const Json&)> then) {
    const auto take = [this, key, then](const Json& reply) {
      if (!key) return then(reply);
      if (!reply.contains(key)) return wrong("le centre ne répond pas");
      then(reply[key]);
    };
    const std::size_t asked = argument.size() + std::string_view(" : ").size();
    query(kind, argument, take, [this, asked](const std::string& what) {
      wrong(what.substr(asked));  // that is a word of programs
    });
  }

  /// Who reads is only asked, so what became of it is told.
  void give(const Direct& command) {
    send(*session_, command, [this, command](const Answer& answer) {
      if (answer.code != Errc::ok) return refused(command, answer), end_step(false);
      const std::string number = place_.exam(command.exam);
      const auto tell = [this, command, number, index = answer.index](const Json& exam) {
        emit(std::string(name_of(Command(command))), {{"exam", number}, {"index", index.value}},
             number + " : " + directed(exam, place_.person(command.reader)));
        end_step(true);
      };
      query(QueryKind::exam, number, tell, [tell](const std::string&) { tell(Json::object()); });
    });
  }

  void show_centres(Json status) {
    presentation::add_missing_service_keys(status);
    for (const Json& site : status.value("sites", Json::array())) {
      emit("centre", site, centre_text(site, place_));
    }
  }

  // The duty.

  void ask_duty(std::function<void(const Json&)> then) {
    ask(QueryKind::status, {}, "duty", std::move(then));
  }

  void show_duty(const Json& duty) {
    const std::string head = duty.value("head", ""), deputy = duty.value("deputy", "");
    const std::string offered = duty.value("offered_to", "");
    std::string text = "garde n° " + std::to_string(duty.value("number", 0u)) + " : ";
    text += head.empty() ? "personne" : head + " depuis " + duty.value("since", "");
    has_duty_ = heads() && duty.value("head_id", 0u) == place_.client.person.value;
    if (!deputy.empty()) text += ", adjoint " + deputy;
    if (!offered.empty()) text += ", proposée à " + offered;
    const std::string lost = duty.value("lost_since", "");
    if (!lost.empty()) text += ", injoignable depuis " + lost;
    emit("duty", duty, text);
  }

  void look_at_duty() {
    ask_duty([this](const Json& duty) {
      show_duty(duty);
      const bool is_free = duty.value("head_id", 0u) == 0;
      const bool is_offered = duty.value("offered_to_id", 0u) == place_.client.person.value;
      const bool takes = (plan_.takes_free_duty && is_free) || (plan_.hands_over && is_offered);
      if (heads() && takes) return take(duty);
      show_sheet();
    });
  }

  void show_sheet() {
    if (plan_.shows_sheet || plan_.hands_over) return list("open");
    end_step(true);
  }

  /// With all that is open seen: it is shown first.
  void take(const Json& duty) {
    const std::uint32_t number = duty.value("number", 0u);
    ask_exams("open", [this, number](const Json& rows) {
      TakeDuty command;
      command.number = number;
      for (const Json& row : rows) {
        show(row);
        const auto id = parse_exam_number(*place_.directory, row.value("exam", ""));
        if (id) command.seen.push_back(*id);
      }
      send_and_report(*session_, std::move(command), [this](bool done) {
        if (!done || !plan_.hands_over) return end_step(done);
        list("open");
      });
    });
  }

  void change_duty(const std::string& word, const std::string& name) {
    const auto person = person_in(*place_.directory, name);
    if (!person) return wrong(person.error().what);
    ask_duty([this, word, person](const Json& duty) {
      const std::uint32_t number = duty.value("number", 0u);
      if (word == "passer") return act(OfferDuty{number, *person});
      act(TakeDuty{number, *person, {}});
    });
  }

  // The roster.

  void ask_roster(int days, std::function<void(const Json&)> then) {
    ask(QueryKind::roster, std::to_string(days), "shifts", std::move(then));
  }

  void show_roster(const Json& shifts) {
    for (const Json& row : shifts) {
      emit("shift", row,
           shift_text(place_, shift_in(row)) + ", " +
               in_french(Group::shift, row.value("state", "")));
    }
    if (!shifts.empty()) return;
    const Shift* next = next_shift(*place_.directory, utc_now());
    emit("empty", {},
         "aucune garde dans les 24 heures : tout lecteur connecté reçoit des examens" +
             (next ? " ; prochaine garde : " + shift_text(place_, *next) : ""));
  }

  /// What the hours are taken for is shown before they are sent.
  void change_roster(const std::string& line, const std::vector<Shift>& roster) {
    const auto command = command_in(line, plan_.role, place_, roster);
    if (!command || !*command) return wrong(command ? command->error().what : line);
    bool begins_to_bind = false;
    if (const auto* change = std::get_if<SetShift>(&**command)) {
      const std::string before = shift_text(place_, change->before);
      const std::string after = shift_text(place_, change->after);
      emit("shift", {{"before", before}, {"after", after}}, before + " -> " + after);
      const UtcTime now = utc_now();
      const auto is_on = [now](const Shift& s) { return s.from <= now && now < s.until; };
      begins_to_bind = is_on(change->after) && std::none_of(roster.begin(), roster.end(), is_on);
    }
    if (begins_to_bind && is_interactive() && std::exchange(shown_, line) != line) {
      return wrong(
          "rien n'est fait : personne n'est de garde en ce moment, donc tout lecteur connecté "
          "reçoit des examens. Avec cette "
          "garde, QUI N'EST PAS AU TABLEAU NE REÇOIT PLUS RIEN. Pour confirmer, retapez la même "
          "ligne");
    }
    send_and_report(*session_, **command, [this, begins_to_bind](bool done) {
      if (done && begins_to_bind) {
        emit("binds", {},
             "personne n'était de garde : qui n'est pas au tableau ne reçoit plus rien (renfort)");
      }
      end_step(done);
    });
  }

  // Exams.

  void ask_exams(const std::string& filter, std::function<void(const Json&)> then) {
    ask(QueryKind::exams, filter, nullptr, [this, then = std::move(then)](const Json& reply) {
      then(most_urgent_first(reply));
      emit_if_truncated(reply);
    });
  }

  void list(const std::string& filter) {
    ask_exams(filter, [this](const Json& rows) {
      for (const Json& row : rows) show(row);
      if (rows.empty()) emit("empty", {}, "rien");
      if (plan_.hands_over) keep_all(rows);
      end_step(true);
    });
  }

  /// --auto: what its hospital's guard leaves unread is read here all the same.
  void keep_all(const Json& rows) {
    for (const Json& row : rows) {
      const auto id = parse_exam_number(*place_.directory, row.value("exam", ""));
      if (!id || !has_task(row, TaskKind::hand_over)) continue;
      plan_.orders.push_back("garder " + place_.exam(*id) + " lu par la garde");
    }
    plan_.hands_over = false;
    if (plan_.orders.empty()) quit_ = true;
  }

  void show(const Json& row) {
    const std::string exam = row.value("exam", "");
    std::string text = exam_row_text(row);
    Json called = row;
    name_phone(called, place_);
    const std::string phone = called.value("callback_phone", "");
    // The desk of a site lead has no word for them.
    const Role hearer = plan_.role == Role::site_lead ? Role::site_lead : Role::duty_head;
    for (const Json& task : tasks_of(row)) text += " | " + task_text(task, exam, phone, hearer);
    emit("exam", row, text);
  }

  std::string left_behind() const override {
    return has_duty_ && is_interactive() ? "la garde est à vous (passer PERSONNE)" : std::string();
  }

  client::Session* main_session() const override { return session_; }

  void end() override {
    if (session_) detach(*session_);
  }

  Plan plan_;
  std::size_t next_ = 0;
  bool opened_ = false;
  bool under_way_ = false;
  bool refused_ = false;
  std::string shown_;      ///< a line whose effect was shown, done when it comes again
  bool has_duty_ = false;  ///< as was last heard
  presentation::EventAlerts alerts_;
  LateExams late_;
  BootTime look_at_late_;  ///< again; 0: nobody sits there
  client::Session* session_ = nullptr;
};

/// Who takes over for his hospital's day service is a requester.
Role role_of(const Place& place, const Plan& plan) {
  const Person* person = place.directory ? place.directory->person(place.client.person) : nullptr;
  if (!plan.shows_sheet || !person || person->roles.contains(plan.role)) return plan.role;
  return place.client.role;
}

/// Of the centre where the person sits, else of their own, else of the first that they connect to.
std::string console_zone(const Place& place) {
  if (!place.directory) return {};
  const Person* person = place.directory->person(place.client.person);
  SiteId centre = place.site_id(place.client.site);
  if (!centre && person) centre = person->site;
  if (!centre && !place.client.centres.empty())
    centre = place.site_id(place.client.centres.front().site);
  return zone_of_centre(*place.directory, centre);
}

int organise(const Globals& globals, const ConsoleFlags& flags, Plan plan) {
  for (const std::string& order : plan.orders) {
    const std::string encoding(encoding_of(order));
    if (encoding == "UTF-8") continue;
    return complain(
        {Errc::bad_value, "--say: the text is " + encoding + ", not UTF-8; nothing was done"});
  }
  auto people = choose_people(globals, flags, plan.role);
  if (!people) return complain(people.error());
  if (people->empty()) {
    return complain({Errc::not_found,
                     "no person in DIR/people has the role " + std::string(name_of(plan.role))});
  }
  Place place = std::move(people->front());
  plan.role = role_of(place, plan);
  use_time_zone(console_zone(place));
  const bool is_short = !plan.orders.empty() || plan.hands_over;
  auto desk = std::make_unique<Organiser>(globals, flags, std::move(place), std::move(plan));
  const Organiser& worker = *desk;
  catch_signals();
  const int code = desk->run();
  return code == Exit::ok && is_short && worker.was_refused() ? Exit::refused : code;
}

struct OrganiserWish {
  ConsoleFlags flags;
  Plan plan;
};

}  // namespace

void add_organiser(CLI::App& app, const Globals& globals, int& code, const std::string& name,
                   const std::string& help, const Plan& plan) {
  auto* verb = app.add_subcommand(name, help);
  auto options = std::make_shared<OrganiserWish>();
  options->plan = plan;
  verb->add_option("--person", options->flags.people,
                   "Id or name of the user. Default: the owner of the -C file, or else the first "
                   "suitable person");
  verb->add_option("--say", options->plan.orders,
                   "Run this console command and exit; repeatable. Exits 65 if one is refused. "
                   "Instead of voir and pourquoi, use vigie exam and vigie why");
  verb->add_flag("--take", options->plan.takes_desk,
                 "With --say or --auto: close this user's open console, if there is one");
  if (plan.shows_sheet) {
    verb->add_flag("--auto", options->plan.hands_over,
                   "Accept the duty if it was offered, keep all unread exams for the on-call "
                   "service, and exit");
  }
  verb->callback([&, options] { code = organise(globals, options->flags, options->plan); });
}

}  // namespace vigie::cli
