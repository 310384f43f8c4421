// vigie duty, lead and handover: one console for the people who organise the on-call service.
#include <fmt/core.h>

#include <CLI/CLI.hpp>
#include <algorithm>

#include "messages/support/timestamps.hpp"
#include "nodes/vigie/common/exam_list.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/console/desk.hpp"
#include "nodes/vigie/console/words.hpp"
#include "nodes/vigie/text/offer.hpp"
#include "nodes/vigie/text/protocol_choice.hpp"
#include "nodes/vigie/text/rings.hpp"
#include "nodes/vigie/text/sayings.hpp"
#include "nodes/vigie/text/service_notices.hpp"
#include "nodes/vigie/text/shifts.hpp"

namespace vigie::cli {
namespace {

/// What a desk is there for.
struct Plan {
  Role role = Role::duty_head;
  bool takes_free_duty = false;
  bool shows_sheet = false;              ///< of what is open, first of all
  bool hands_over = false;               ///< by itself, then it ends
  std::vector<std::string> orders = {};  ///< what was said on the command line; then it ends
  bool takes_desk = false;               ///< even where this person sits at a desk already
};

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
    if (const auto found = need_directory("names"); !found) return found;
    directory_updates_.poll(*client_, place_);
    client_->poll_until([this] { return !directory_updates_.is_downloading(); },
                        1_s * globals_.patience_s);
    const auto& orders = plan_.orders;
    const auto is_query = [this](const std::string& line) {
      return std::ranges::contains(queries(), line, &TableRow::usage);
    };
    const bool only_looks =
        !plan_.hands_over && !orders.empty() && std::ranges::all_of(orders, is_query);
    if (!only_looks) {
      if (is_short() && !plan_.takes_desk) {
        const auto free = check_no_desk(globals_, *client_, place_, plan_.role);
        if (!free) return free;
      }
      warn_of_missing_role();
      session_ = &client_->open(wish(plan_.role, Desk::none), handler());
      // The session may resume as available, and this console shows no offers.
      if (plan_.role == Role::reader) session_->send(SetReader{ReaderMode::away});
    }
    if (is_short()) return {};
    watch_waits(plan_.role);
    client_->subscribe(Desk::all, {}, [this](bool gap, LogIndex, const std::vector<Event>& events) {
      if (gap) directory_updates_.expire();
      if (gap && heads()) list_messages(plan_.role, false);
      if (gap) return;
      for (const Event& event : events) {
        if (event.kind == EventKind::directory_applied) directory_updates_.expire();
        if (take_message_event(event, plan_.role)) continue;
        const Alert alert = with_waits(event, alerts_.take(event));
        if (alert != Alert::none) ring(event, alert);
      }
    });
    emit_commands();
    return {};
  }

  /// The commands that need no session.
  CommandTable queries() {
    return {
        {"taches", "ce que quelqu'un doit faire", [this] { list("tasks"); }},
        {"attendent", "ce qui attend un lecteur",
         [this] { list(std::string(name_of(ExamState::ready))); }},
        {"feuille", "tout ce qui n'a pas de compte rendu", [this] { list("open"); }},
        {"tableau", "qui est de garde",
         [this] { ask_roster(1, [this](auto& shifts) { show_roster(shifts), end_step(true); }); }},
        {"garde", "qui est chef de garde",
         [this] { ask_duty([this](auto& duty) { show_duty(duty), end_step(true); }); }},
        {"renvois", "ce que les hôpitaux doivent renvoyer après la perte d'un centre",
         [this] { list_resends(); }},
        {"centres", "quels centres sont en service", [this] { list_centres(); }}};
  }

  CommandTable duty_commands() {
    if (!heads()) return {};
    return {{"messages", messages_help,
             [this] { list_messages(plan_.role, true), end_after_replies(); }},
            {"etudes", studies_help, [this] { list_studies(), end_after_replies(); }},
            step_command(ActionName::adopt_late,
                         [this](auto& line) { settle_late(line.rest, true, step_ender()); }),
            step_command(ActionName::keep_late,
                         [this](auto& line) { settle_late(line.rest, false, step_ender()); }),
            {"renvoi-fait HOPITAL", "l'hôpital a tout renvoyé",
             [this](auto& line) { confirm_resend(line.rest); }},
            {"prendre", "la garde qui est libre, ou qui vous est proposée",
             [this] { ask_duty([this](auto& duty) { take(duty); }); }},
            {"passer PERSONNE", "proposer la garde",
             [this](auto& line) { change_duty(line.rest, true); }},
            {"adjoint PERSONNE", "qui la prend si vous êtes injoignable",
             [this](auto& line) { change_duty(line.rest, false); }}};
  }

  CommandTable commands() override {
    const auto send_action = [this](auto&, const Result<Command>& command) {
      if (const auto* direct = command_as<Direct>(command)) return give(*direct);
      execute(*session_, command, step_ender());
    };
    const auto send_shift = [this](const TypedLine& line) {
      ask_roster(31, [this, line](auto& shifts) { change_roster(line, shifts_in(shifts)); });
    };
    return concatenated({queries(), is_short() ? CommandTable{} : CommandTable{waits_command()},
                         duty_commands(),
                         action_commands(plan_.role, place_, send_action, send_shift)});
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
      if (event.kind == EventKind::critical_raised)
        fetch_exam(event.exam,
                   [this](const auto& exam) { show_critical(exam), note_result(exam); });
      return emit_number_to_call(event, plan_.role);
    }
    ask_roster(1, [this, event, alert](const auto& shifts) {
      emit_alert(ring_of(event, alert, place_, plan_.role, shifts));
    });
  }

  void emit_alert(const Ring& ring) { emit("rings", ring.row, ring.text); }

  /// First what the desk opens with, then what was said on the command line, one after the other.
  void work(BootTime) override {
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
    if (!run_command(TypedLine(plan_.orders[next_++]))) end_step(false);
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
    ask_duty([this](const auto&) { ask_duty([this](const auto&) { end_step(true); }); });
  }

  std::function<void(bool)> step_ender() {
    return [this](bool done) { end_step(done); };
  }

  void act(Command command) { send_and_report(*session_, std::move(command), step_ender()); }

  /// Like query(), but a failure ends the step and is printed without the query's argument.
  void ask(QueryKind kind, const std::string& argument, OnReply<Json> then) {
    const std::size_t prefix = argument.size() + std::string_view(" : ").size();
    query(kind, argument, std::move(then),
          [this, prefix](const std::string& what) { wrong(what.substr(prefix)); });
  }
  template <class Reply>
  void ask(const std::string& argument, OnReply<Reply> then) {
    ask(query_kind<Reply>, argument, read_then(std::move(then)));
  }

  /// Who reads is only asked, so what became of it is told.
  void give(const Direct& command) {
    send(*session_, command, [this, command](const Answer& answer) {
      if (answer.code != Errc::ok) return refused(command, answer), end_step(false);
      const std::string number = place_.exam(command.exam);
      const auto tell = [this, command, number, index = answer.index](const auto& exam) {
        emit(std::string(name_of(Command(command))), {{"exam", number}, {"index", index.value}},
             number + " : " + directed(exam, place_.person(command.reader)));
        end_step(true);
      };
      query_exam_or_empty(number, tell);
    });
  }

  void list_centres() {
    ask<replies::Status>({}, [this](const replies::Status& status) {
      for (const auto& site : status.sites) {
        emit("centre", replies::to_json(site), centre_text(site, place_));
      }
      end_step(true);
    });
  }

  void list_resends() {
    ask<replies::Status>({}, [this](const replies::Status& status) {
      auto rows = status.outstanding;
      std::erase_if(rows, [](auto& row) { return row.kind != replies::OutstandingKind::resend; });
      for (const replies::Outstanding& row : rows) {
        emit("resend", replies::to_json(row),
             fmt::format("{0} {1} : faire renvoyer ce qui est parti vers {2} entre {3} et {4}, "
                         "puis renvoi-fait {0}",
                         row.establishment, row.phone, row.site, support::iso_utc(row.since),
                         row.until ? support::iso_utc(*row.until) : "la reprise"));
      }
      if (rows.empty()) emit("empty", {}, "rien");
      end_step(true);
    });
  }

  void confirm_resend(const std::string& name) {
    const Establishment* hospital = place_.directory->establishment_named(name);
    if (!hospital) return wrong("renvoi-fait : hôpital inconnu (renvois)");
    ask<replies::Status>({}, [this, id = hospital->id](const auto& status) {
      execute(*session_, Command(ConfirmResend{id, status.as_of}), step_ender());
    });
  }

  // The duty.

  void ask_duty(OnReply<replies::DutyStatus> then) {
    ask<replies::Status>({}, [this, then](const auto& status) {
      status.extras.lacks("duty") ? wrong("le centre ne répond pas") : then(status.duty);
    });
  }

  void show_duty(const replies::DutyStatus& duty) {
    has_duty_ = heads() && duty.head_id == place_.client.person;
    std::string text = fmt::format("garde n° {} : ", duty.number);
    text += duty.head.empty() ? "personne" : duty.head + " depuis " + support::iso_utc(duty.since);
    if (!duty.deputy.empty()) text += ", adjoint " + duty.deputy;
    if (!duty.offered_to.empty()) text += ", proposée à " + duty.offered_to;
    if (duty.lost_since) text += ", injoignable depuis " + support::iso_utc(duty.lost_since);
    emit("duty", replies::to_json(duty), text);
  }

  void look_at_duty() {
    ask_duty([this](const auto& duty) {
      show_duty(duty);
      const bool is_free = !duty.head_id;
      const bool is_offered = duty.offered_to_id == place_.client.person;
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
  void take(const replies::DutyStatus& duty) {
    const std::uint32_t number = duty.number;
    ask_exams("open", [this, number](const auto& rows) {
      TakeDuty command;
      command.number = number;
      for (const auto& row : rows) {
        show(row);
        command.seen.push_back(row.id);
      }
      send_and_report(*session_, std::move(command), [this](bool done) {
        if (!done || !plan_.hands_over) return end_step(done);
        list("open");
      });
    });
  }

  void change_duty(const std::string& name, bool is_offer) {
    const auto person = person_in(*place_.directory, name);
    if (!person) return wrong(person.error().what);
    ask_duty([this, is_offer, person](const auto& duty) {
      const std::uint32_t number = duty.number;
      if (is_offer) return act(OfferDuty{number, *person});
      act(TakeDuty{number, *person, {}});
    });
  }

  // The roster.

  void ask_roster(int days, OnReply<std::vector<replies::ShiftRow>> then) {
    ask<replies::ShiftList>(std::to_string(days), [then](const auto& list) { then(list.shifts); });
  }

  void show_roster(const std::vector<replies::ShiftRow>& shifts) {
    for (const auto& row : shifts) {
      emit("shift", replies::to_json(row),
           shift_text(place_, shift_in(row)) + ", " +
               in_french(Group::shift, row.extras.name("state", row.state)));
    }
    if (!shifts.empty()) return;
    const Shift* next = next_shift(*place_.directory, utc_now());
    emit("empty", {},
         "aucune garde dans les 24 heures : tout lecteur connecté reçoit des examens" +
             (next ? " ; prochaine garde : " + shift_text(place_, *next) : ""));
  }

  /// What the hours are taken for is shown before they are sent.
  void change_roster(const TypedLine& line, const std::vector<Shift>& roster) {
    const auto command = command_in(line, plan_.role, place_, roster);
    if (!command) return wrong(command.error().what);
    bool begins_to_bind = false;
    if (const auto* change = command_as<SetShift>(command)) {
      const std::string before = shift_text(place_, change->before);
      const std::string after = shift_text(place_, change->after);
      emit("shift", {{"before", before}, {"after", after}}, before + " -> " + after);
      const UtcTime now = utc_now();
      const auto is_on = [now](const Shift& s) { return s.from <= now && now < s.until; };
      begins_to_bind = is_on(change->after) && std::none_of(roster.begin(), roster.end(), is_on);
    }
    if (begins_to_bind && is_interactive() && std::exchange(shown_, line.text) != line.text) {
      return wrong(
          "rien n'est fait : personne n'est de garde en ce moment, donc tout lecteur connecté "
          "reçoit des examens. Avec cette "
          "garde, QUI N'EST PAS AU TABLEAU NE REÇOIT PLUS RIEN. Pour confirmer, retapez la même "
          "ligne");
    }
    send_and_report(*session_, *command, [this, begins_to_bind](bool done) {
      if (done && begins_to_bind) {
        emit("binds", {},
             "personne n'était de garde : qui n'est pas au tableau ne reçoit plus rien (renfort)");
      }
      end_step(done);
    });
  }

  // Exams.

  void ask_exams(const std::string& filter, OnReply<std::vector<replies::ExamRow>> then) {
    ask<replies::ExamList>(filter, [this, then = std::move(then)](const auto& reply) {
      then(most_urgent_first(reply));
      emit_if_truncated(reply);
    });
  }

  void list(const std::string& filter) {
    ask_exams(filter, [this](const auto& rows) {
      for (const auto& row : rows) show(row);
      if (rows.empty()) emit("empty", {}, "rien");
      if (plan_.hands_over) keep_all(rows);
      end_step(true);
    });
  }

  /// --auto: what its hospital's guard leaves unread is read here all the same.
  void keep_all(const std::vector<replies::ExamRow>& rows) {
    for (const auto& row : rows) {
      if (!row.has(TaskKind::hand_over)) continue;
      plan_.orders.push_back("garder " + row.exam + " lu par la garde");
    }
    plan_.hands_over = false;
    if (plan_.orders.empty()) quit_ = true;
  }

  void show(const replies::ExamRow& row) {
    const std::string& exam = row.exam;
    std::string text = exam_row_text(row);
    const std::string phone = phone_to_call(place_, row.establishment);
    // The desk of a site lead has no word for them.
    const Role hearer = plan_.role == Role::site_lead ? Role::site_lead : Role::duty_head;
    for (const auto& task : tasks_of(row))
      text += " | " + task_text(task, exam, phone, hearer) + call_context(row, task);
    emit("exam", replies::to_json(row), text);
    if (row.has(TaskKind::call_technologist)) note_printed(row);
    note_result(row);
    if (row.has(TaskKind::critical_result) && is_interactive()) show_critical(row.id);
  }

  std::string left_behind() const override {
    return has_duty_ && is_interactive() ? "la garde est à vous (passer PERSONNE)" : std::string();
  }

  Plan plan_;
  std::size_t next_ = 0;
  bool opened_ = false;
  bool under_way_ = false;
  bool refused_ = false;
  std::string shown_;      ///< a line whose effect was shown, done when it comes again
  bool has_duty_ = false;  ///< as was last heard
  presentation::EventAlerts alerts_;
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
  Organiser console(globals, flags, std::move(place), std::move(plan));
  catch_signals();
  const int code = console.run();
  return code == Exit::ok && is_short && console.was_refused() ? Exit::refused : code;
}

struct OrganiserWish {
  ConsoleFlags flags;
  Plan plan;
};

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

}  // namespace

void add_duty(CLI::App& app, Globals& globals, int& code) {
  add_organiser(app, globals, code, "duty",
                "Open the duty head's console: alerts, overdue exams, the duty and the roster\nIt "
                "takes the duty if that is vacant. The duty head can hold, reassign, pin or reopen "
                "an exam, send it to the readers without a protocol, and change the roster; each "
                "action needs a reason. Type `aide` for the commands.",
                {.takes_free_duty = true});
}

void add_lead(CLI::App& app, Globals& globals, int& code) {
  add_organiser(app, globals, code, "lead",
                "Open a site lead's console: workstations, readers and roster of one centre\nThe "
                "site lead can close and open workstations, declare the centre degraded, mark "
                "readers as away and change the centre's shifts. Type `aide` for the commands.",
                {.role = Role::site_lead});
}

void add_handover(CLI::App& app, Globals& globals, int& code) {
  add_organiser(app, globals, code, "handover",
                "Hand over at the end of a shift: list the exams without a report\nThe next duty "
                "head takes the duty. An exam that is unread when its hospital's on-call period "
                "ends is either kept or given to the hospital's day service; that hospital's "
                "requester can also give it. Type `aide` for the commands.",
                {.shows_sheet = true});
}

}  // namespace vigie::cli
