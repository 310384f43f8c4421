// The commands of the radiologist's console.
#include <map>
#include <utility>

#include "messages/types/exam_number.hpp"
#include "nodes/vigie/console/reader_console.hpp"
#include "nodes/vigie/console/words.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {

CommandTable ReaderConsole::commands() {
  const auto report = [this](ReportKind kind, bool is_critical) -> LineHandler {
    const LineHandler begin = [=, this](auto& line) { begin_report(line, kind, is_critical); };
    return [this, begin](auto& line) { begin_text(line, begin); };
  };
  const auto revise_critically = [this](const TypedLine& line) {
    const TypedLine ordinary(line.word.substr(0, line.word.find('-')) + ' ' + line.rest);
    send_action(command_in(ordinary, Role::reader, place_), true);
  };
  const auto correct_unmarked = [this](const TypedLine& line) {
    auto command = command_in(TypedLine("rectifier " + line.rest), Role::reader, place_);
    if (command) std::get<ReviseReport>(*command).drops_critical = true;
    execute(*session_, std::move(command));
  };
  const auto report_late = [this](const TypedLine& line) {
    const TypedLine arguments(line.rest);
    write_late(arguments.word, arguments.rest, {});
  };
  const auto release = [this](const TypedLine& line) {
    if (!check_reading(line)) return;
    leave(Release{current_exam_->exam, current_exam_->epoch,
                  line.rest.empty() ? "rendu" : line.rest});
  };
  const auto suspend = [this](const TypedLine& line) {
    if (!check_exam(line)) return;
    note_finished(current_exam_->exam);
    send_and_report(*session_, Suspend{current_exam_->exam, current_exam_->epoch});
  };
  const auto want_images = [this](const TypedLine& line) {
    if (!check_reading(line, true)) return;
    note_finished(current_exam_->exam);
    send_and_report(*session_, WantImages{current_exam_->exam, current_exam_->epoch, line.rest});
  };
  const auto countersign = [this](Mark mark) -> LineHandler {
    const LineHandler begin = [=, this](auto& line) { begin_countersign(line, mark); };
    return [this, begin](auto& line) { begin_text(line, begin); };
  };
  const auto adopt_late = [this](const TypedLine& line) {
    if (const auto exam = typed_exam_number(*place_.directory, line.rest)) note_finished(*exam);
    settle_late(line.rest, true);
  };
  TableRow confirm_side_row =
      step_command(ActionName::sign, [this](auto& line) { confirm_side(line); }, "side");
  confirm_side_row.takes_text = false;
  const CommandTable own = {
      step_command(ActionName::accept_offer, [this](auto& line) { accept_offer(line); }),
      step_command(ActionName::decline_offer, [this](auto& line) { decline(line); }),
      step_command(ActionName::preliminary, report(ReportKind::preliminary, false)),
      step_command(ActionName::sign, countersign(Mark::kept), "countersign"),
      step_command(ActionName::sign, report(ReportKind::final_, false)),
      step_command(ActionName::sign, report(ReportKind::final_, true), "critical"),
      step_command(ActionName::preliminary, report(ReportKind::preliminary, true), "critical"),
      step_command(ActionName::sign, countersign(Mark::added), "countersign_critical"),
      step_command(ActionName::sign, countersign(Mark::removed), "countersign_unmarked"),
      step_command(ActionName::revise_report, revise_critically, "addendum"),
      step_command(ActionName::revise_report, revise_critically, "correction"),
      step_command(ActionName::revise_report, correct_unmarked, "unmarked"),
      step_command(ActionName::ack_change, [this](auto& line) { type_seen(line.rest); }),
      step_command(ActionName::sign, report_late, "late"),
      confirm_side_row,
      step_command(ActionName::release, release),
      {"rendre", "", release},
      step_command(ActionName::suspend, suspend),
      step_command(ActionName::want_images, want_images),
      step_command(ActionName::adopt_late, adopt_late, "reader"),
      step_command(
          ActionName::keep_late, [this](auto& line) { settle_late(line.rest, false); }, "reader"),
      {"taches", "ce que vous avez à faire", [this](auto&) { news_.list_tasks(); }},
      waits_command(),
      {"messages", messages_help, [this](auto&) { list_messages(Role::reader, true); }},
      {"libre", "proposez-moi un examen", [this](auto&) { set_mode(ReaderMode::free); }},
      {"absent", "plus d'offre, je ne suis pas là", [this](auto&) { set_mode(ReaderMode::away); }},
      {"pause", "plus d'offre, je me repose", [this](auto&) { set_mode(ReaderMode::rest); }}};
  const auto act = [this](auto&, const Result<Command>& command) { send_action(command); };
  return concatenated({own, action_commands(Role::reader, place_, act)});
}

void ReaderConsole::send_action(Result<Command> command, bool is_critical) {
  if (command_as<ReviseReport>(command))
    mark_critical(std::get<ReviseReport>(*command), is_critical);
  if (const auto* answer = command_as<AnswerCancel>(command); answer && answer->granted)
    note_finished(answer->exam);
  const ExamId awaited = command_as<AskRead>(command) ? exam_of(*command) : ExamId{};
  const ExamId told = command_as<TellResult>(command) ? exam_of(*command) : ExamId{};
  execute(*session_, std::move(command), [this, awaited, told](bool done) {
    if (done) end_call(told);
    if (done && awaited) news_.asked(place_.exam(awaited));
  });
}

bool ReaderConsole::check_exam(const TypedLine& line, bool needs_argument) {
  if (!current_exam_) {
    emit("nothing", {}, line.word + " : aucun examen en main");
    return false;
  }
  std::string problem;
  if (needs_argument && line.rest.empty()) {
    problem = line.word + " : il manque ce qui suit (aide)";
  } else if (current_exam_->signing) {
    problem = line.word + " : la signature est en route";
  } else if (is_interactive()) {
    problem = doubt_about(line.word, line.rest, place_.exam(current_exam_->exam));
  }
  if (!problem.empty()) emit_usage(problem);
  return problem.empty();
}

bool ReaderConsole::check_reading(const TypedLine& line, bool needs_argument) {
  if (!check_exam(line, needs_argument)) return false;
  if (!current_exam_->accepted) emit_usage(line.word + " : acceptez-le d'abord (accepter)");
  return current_exam_->accepted;
}

void ReaderConsole::accept_offer(const TypedLine& line) {
  if (current_exam_ && current_exam_->accepted && !current_exam_->signing) {
    const bool means_wanted =
        wanted_ && wanted_ != current_exam_->exam &&
        (line.rest.empty() || as_exam_number(line.rest) == place_.exam(wanted_));
    if (means_wanted) return emit_usage("accepter : aparte d'abord, le vôtre attend alors");
    current_exam_->is_chosen |= line.rest.empty();
    if (line.rest.empty())
      return emit_usage(place_.exam(current_exam_->exam) + " est déjà en lecture");
  }
  if (!check_exam(line)) return;
  // A program that names another exam is stopped too.
  const std::string doubt = doubt_about(line.word, line.rest, place_.exam(current_exam_->exam));
  const bool names_exam = place_.directory && typed_exam_number(*place_.directory, line.rest);
  if (names_exam && !doubt.empty()) return emit_usage(doubt);
  current_exam_->is_chosen = true;
  const AcceptOffer command{current_exam_->exam, current_exam_->epoch};
  send(*session_, command, [this, command](const Answer& answer) {
    if (answer.code != Errc::ok) refused(command, answer);
  });
}

void ReaderConsole::begin_report(const TypedLine& line, ReportKind kind, bool is_critical) {
  // Without a session, the report is for the exam that the reader held before the cut.
  const bool is_live = session_->state() == client::Session::State::live;
  const std::string held = is_live ? std::string() : news_.only_held();
  const Critical typed =
      is_critical ? critical_in(line.rest, is_interactive()) : Critical{{}, line.rest};
  const bool has_exam =
      current_exam_ ? current_exam_->accepted || current_exam_->is_chosen : !held.empty();
  const bool may_repeat = kind == ReportKind::final_ && !is_interactive() && !submissions_.empty();
  if (may_repeat && !has_exam) return write_again(line, typed.text, typed.code);
  if (!current_exam_ && held.empty()) return defer_or_refuse(line);
  if (current_exam_ && !check_reading(line)) return;
  if (kind == ReportKind::preliminary) {
    return write_preliminary(current_exam_ ? *current_exam_ : held_now(held), line.rest,
                             is_critical);
  }
  if (!current_exam_) return write_late(held, typed.text, typed.code);
  if (!is_critical && line.rest.empty() && !flags_.report.empty()) return sign_file();
  write_final(typed.text, typed.code);
}

void ReaderConsole::defer_or_refuse(const TypedLine& line) {
  if (!shown_.session && !line.rest.empty()) {  // piped input can arrive before the reader's exam
    if (!early_until_) early_until_ = client_->now() + 10_s;
    if (client_->now() < early_until_) return early_.push_back(line);
  }
  if (!is_interactive()) exit_code_ = Exit::refused;
  emit("nothing", {}, line.word + " : aucun examen en main");
}

std::string ReaderConsole::critical_mark(const std::string& critical, const std::string& end) {
  return critical.empty() ? std::string() : ", " + critical_said(critical) + end;
}

ReaderConsole::CurrentExam ReaderConsole::still(const CurrentExam& begun) const {
  return current_exam_ && current_exam_->exam == begun.exam && current_exam_->accepted
             ? *current_exam_
             : begun;
}

ReaderConsole::CurrentExam ReaderConsole::held_now(const std::string& number) const {
  const auto exam = typed_exam_number(*place_.directory, number);
  return {exam ? *exam : ExamId{}, news_.held(number)};
}

std::string ReaderConsole::critical_of(const std::string& number, const std::string& begun,
                                       const std::string& code_typed) const {
  const std::string draft_code = begun.empty() ? kept_critical(number) : std::string();
  const bool names_code = !code_typed.empty() && code_typed != "CRITIQUE";
  return names_code || draft_code.empty() ? code_typed : draft_code;
}

void ReaderConsole::mark_critical(ReviseReport& revision, bool is_critical) const {
  if (revision.kind == ReportKind::withdrawal) return;
  const Critical typed =
      is_critical ? critical_in(revision.text, is_interactive()) : Critical{{}, revision.text};
  revision.text = typed.text;
  revision.critical = critical_of(place_.exam(revision.exam), typed.text, typed.code);
}

void ReaderConsole::write_preliminary(const CurrentExam& begun_in, const std::string& begun,
                                      bool is_critical) {
  const std::string number = place_.exam(begun_in.exam);
  const Critical typed = is_critical ? critical_in(begun, is_interactive()) : Critical{{}, begun};
  const std::string critical = critical_of(number, typed.text, typed.code);
  const auto send = [this, hand = begun_in, critical](const std::string& text, auto callback) {
    const CurrentExam now = still(hand);
    const ReportId report{client::draw_id()};
    const auto seen = orders_[place_.exam(now.exam)].revision;
    const SideCheck check = side_check_of(now.exam, text);
    send_and_report(
        *session_, Preliminary{now.exam, now.epoch, report, text, critical, seen, check}, callback);
  };
  const std::string what = "compte rendu préliminaire" + critical_mark(critical) + " de " + number;
  write({number, what, send, critical, "preliminaire"}, typed.text);
}

void ReaderConsole::write_final(const std::string& begun, const std::string& code_typed) {
  const std::string number = place_.exam(current_exam_->exam);
  std::string critical = critical_of(number, begun, code_typed);
  if (critical.empty() && begun.empty() && is_interactive())
    critical = orders_[number].returned.critical;
  const auto send = [this, hand = *current_exam_, critical](const std::string& text,
                                                            auto callback) {
    // With --accept-at-once, a program may not have noticed that it has another exam.
    const bool may_be_unnoticed =
        !is_interactive() && !hand.is_chosen && !submission_of(place_.exam(hand.exam));
    if (may_be_unnoticed && sign_again(text, critical, [callback](bool) { callback(true); })) {
      return emit_usage(place_.exam(hand.exam) +
                        " N'EST PAS SIGNÉ : ce texte est celui d'un examen précédent. S'il vaut "
                        "aussi pour celui-ci : accepter, puis signer");
    }
    sign(still(hand), text, critical, callback);
  };
  const std::string mark = critical_mark(critical);
  write({number, "compte rendu final" + mark + " de " + number, send, critical, "signer"}, begun);
}

void ReaderConsole::sign_file() {
  const auto text = text_in_file(flags_.report);
  if (text && *text == last_signed_.text && last_signed_.exam != current_exam_->exam) {
    return emit_usage(flags_.report + " est ce que vous avez signé pour " +
                      place_.exam(last_signed_.exam) + ". Le signer encore ? signer --report " +
                      flags_.report);
  }
  write_final("--report " + flags_.report, {});
}

void ReaderConsole::write_late(const std::string& number, const std::string& begun,
                               const std::string& code_typed) {
  const auto exam = typed_exam_number(*place_.directory, number);
  if (!exam) return emit_usage("tardif N TEXTE : de quel examen ?");
  if (is_interactive() && is_kept(place_.exam(*exam))) {
    return emit_usage(place_.exam(*exam) + " : signé déjà, et gardé ici ; rectifier " +
                      place_.exam(*exam) + " TEXTE le remplace");
  }
  const std::string critical = critical_of(place_.exam(*exam), begun, code_typed);
  const auto send = [this, exam = *exam, critical](const std::string& text, auto callback) {
    sign(held_now(place_.exam(exam)), text, critical, callback);
  };
  const std::string what = "compte rendu tardif" + critical_mark(critical) + " de ";
  const std::string word = "tardif " + place_.exam(*exam);
  write({place_.exam(*exam), what + place_.exam(*exam), send, critical, word}, begun);
}

void ReaderConsole::decline(const TypedLine& line) {
  if (!check_exam(line, true)) return;
  static const std::map<std::string, DeclineReason> reasons = {{"images", DeclineReason::images},
                                                               {"competence", DeclineReason::skill},
                                                               {"conflit", DeclineReason::conflict},
                                                               {"autre", DeclineReason::other}};
  const auto at = reasons.find(line.rest);
  if (at == reasons.end()) {
    return emit_usage(line.text + " : images, competence, conflit ou autre");
  }
  if (current_exam_->accepted) return emit_usage("decliner : vous le lisez ; renoncer MOTIF");
  leave(DeclineOffer{current_exam_->exam, current_exam_->epoch, at->second});
}

void ReaderConsole::leave(const Command& command) {
  note_finished(current_exam_->exam);
  send_and_report(*session_, command, [this, epoch = current_exam_->epoch](bool done) {
    if (done) finish(epoch);
  });
}

void ReaderConsole::set_mode(ReaderMode mode) {
  static constexpr const char* codes[] = {"off", "free", "away", "rest"};
  static constexpr const char* names[] = {"fermé", "libre", "absent", "en pause"};  // for --json
  announced_mode_ = mode;
  calling_about_ = {};
  send(*session_, SetReader{mode, accept_mode()}, [this, mode](const Answer& answer) {
    if (answer.code != Errc::ok) return refused(SetReader{mode, accept_mode()}, answer);
    const std::string off = answer.text.empty() ? "" : " ; hors du tableau de garde : aucune offre";
    news_.set_off_roster(!off.empty());
    const char* name = names[static_cast<std::size_t>(mode)];
    const bool is_busy = mode == ReaderMode::free && current_exam_ && current_exam_->accepted &&
                         !current_exam_->lost && !shown_.is_submitted;
    const std::string then = is_busy ? ", mais " + place_.exam(current_exam_->exam) +
                                           " est encore en main (signer ou renoncer)"
                                     : std::string();
    emit("mode", {{"mode", name}, {"text", answer.text}},
         "vous êtes " + in_french(Group::mode, codes[static_cast<std::size_t>(mode)]) + then + off);
  });
}

}  // namespace vigie::cli
