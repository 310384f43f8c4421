#include "nodes/vigie/console/desk.hpp"

#include <algorithm>
#include <iostream>

#include "actors/core/room/visibility.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/limits.hpp"
#include "nodes/link/curve.hpp"
#include "nodes/vigie/common/exam_list.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/text/exam_text.hpp"
#include "nodes/vigie/text/french_terms.hpp"
#include "nodes/vigie/text/hospital_text.hpp"
#include "nodes/vigie/text/offer.hpp"
#include "nodes/vigie/text/sayings.hpp"
#include "nodes/vigie/text/why_text.hpp"

namespace vigie::cli {
namespace {

std::string bare_word(const std::string& line) { return line.substr(0, line.find(' ')); }

/// What revises a report so.
std::string word_of(ReportKind kind) {
  if (kind == ReportKind::withdrawal) return "retracter";
  return kind == ReportKind::correction ? "rectifier" : "completer";
}

std::string text_in(const Command& command) {
  return std::visit(
      [](const auto& c) -> std::string {
        if constexpr (requires { std::string{c.text}; }) return c.text;
        return {};
      },
      command);
}

/// A centre that is there keeps a text sooner.
constexpr Millis patience_for_texts{3000};

}  // namespace

int Console::run() {
  if (const auto up = connect(); !up) return complain(up.error());
  if (is_typed_) open_input();
  if (const auto begun = begin(); !begun) {
    if (typing_) typing_->close();
    return complain(begun.error());
  }
  const auto is_editing = [&] { return typing_ && typing_->is_editing(); };
  Result<void> polled;
  while (polled && !is_over() && !quit_ && (!lost_ || is_editing())) {
    refused_.clear();
    polled = client_->poll(20_ms);
    if (kept_.any() && client_->now() >= look_at_kept_) look_at_kept();
    tell_of_waiting();
    if (is_typed_) directory_updates_.poll(*client_, place_);
    if (is_typed_) report_outage();
    if (is_typed_) ask_about_confirmation(false);
    work(client_->now());
    if (typing_) typing_->poll();
    leaves_when_safe_ |= typing_ && typing_->has_ended();
    quit_ |= leaves_when_safe_ && unsafe_.empty() && !is_waiting_to_type();
  }
  if (typing_) typing_->take_last();
  const bool is_unsent = typing_ && typing_->is_writing();
  // Who sits down again goes on with what was in hand when their terminal died.
  const bool is_hung_up = is_interactive() && typing_->has_ended();
  if (typing_) typing_->close();
  if (!polled) return give_back_texts(complain(polled.error()));
  const bool has_time = !lost_ && is_typed_;
  if (has_time) client_->poll_until([this] { return unsafe_.empty(); }, patience_for_texts);
  if (!lost_ && !is_hung_up) end();
  return give_back_texts(lost_ ? lost_code_ : is_unsent ? try_again : exit_code_);
}

Result<void> Console::open_within(Console& host) {
  if (host_ && !lost_) return {};
  if (client::Session* ended = main_session()) client_->forget(*ended);
  host_ = &host;
  client_ = host.client_;
  lost_ = false;
  return begin();
}

void Console::type_within(const std::string& line) {
  if (line != "aide") return typed(line);
  for (const Help& h : help()) emit("help", {{"word", h.word}}, h.word + " : " + h.meaning);
}

/// Who wrote what no centre has needs it. @return the exit code
int Console::give_back_texts(int code) const {
  if (!is_typed_ || unsafe_.empty()) return code;
  for (const auto& [report, text] : unsafe_) {
    std::cerr << "vigie: " << text.text << " : aucun centre ne dit avoir ce texte, gardez-le :\n"
              << printable(text.report) << '\n';
  }
  return code == Exit::ok ? try_again : code;
}

void Console::at_connection(const client::ConnectionNews& news) {
  if (news.up) look_at_kept();

  Worker::at_connection(news);
}

void Console::report_outage() {
  const BootTime now = client_->now();
  if (const std::string text = service_.on_tick(now); !text.empty()) emit("no_centre", {}, text);
  if (!is_cut_off() || service_.is_at_hospital() || is_asking_status_ || now < ask_status_at_)
    return;
  is_asking_status_ = true;
  client_->query(QueryKind::status, {}, [this](const QueryReply& reply) {
    is_asking_status_ = false;
    ask_status_at_ = client_->now() + 2_s;
    const Json status = json_in(reply);
    if (!status.is_object()) return;
    for (const auto& [row, text] : service_.on_status(status)) emit("hospital_trying", row, text);
  });
}

void Console::emit_number_to_call(const Event& event, Role role) const {
  if (event.kind != EventKind::task_opened || event.text != name_of(TaskKind::phone_hospital))
    return;
  query_quietly(QueryKind::exam, place_.exam(event.exam), [this, role](Json exam) {
    name_phone(exam, place_);
    for (Json task : exam.value("tasks", Json::array())) {
      if (task.value("task", "") != name_of(TaskKind::phone_hospital)) continue;
      const std::string number = exam.value("exam", "");
      task["exam"] = number;
      emit("task", task,
           "  " + exam_line(exam) + " : " +
               task_text(task, number, exam.value("callback_phone", ""), role));
    }
  });
}

void Console::tell_of_waiting() {
  if (!is_interactive()) return;
  for (auto& [number, waiting] : waiting_) {
    if (waiting.is_told || client_->now() - waiting.since < 3_s) continue;
    waiting.is_told = true;
    emit_usage(waiting.text + " : PAS ENCORE FAIT, ce le sera dès que possible si vous restez");
  }
  for (auto& [report, text] : unsafe_) {
    if (text.is_told || client_->now() - text.since < 6_s) continue;
    text.is_told = true;
    emit_usage(text.text +
               " : VOTRE TEXTE N'EST ENCORE GARDÉ NULLE PART, restez ; c'est urgent ? "
               "Téléphonez" +
               (text.phone.empty() ? "" : " au " + text.phone));
  }
}

Console::Waiting Console::written(const Command& command) const {
  const ExamId exam = exam_of(command);
  return {place_.exam(exam), client_->now(), false, text_in(command), phone_of(exam)};
}

void Console::sent_text(const Command& command) const {
  if (is_report(command)) unsafe_[report_in(command)] = written(command);
}

void Console::text_is_safe(const Command& command) const { unsafe_.erase(report_in(command)); }

std::string Console::unsafe_texts() const {
  std::string all;
  for (const auto& [report, text] : unsafe_) {
    all += (all.empty() ? "" : " ; ") + text.text +
           " : son texte n'est encore gardé nulle part, attendez";
  }
  return all;
}

void Console::look_at_kept() {
  look_at_kept_ = client_->now() + 5_s;
  const std::string person =
      place_.client.person ? std::to_string(place_.client.person.value) : std::string();
  const auto tell_all = [this](const Json& reply) {
    for (const Json& row : reply.value("kept", Json::array())) {
      unsafe_.erase(ReportId{std::stoull(row.value("report", "0"))});
    }
    const std::string site = client_->welcome().site_name;
    if (client_->news().has_leader) look_elsewhere(site);
    Json named = reply;
    for (Json& row : named["kept"]) name_phone(row, place_);
    for (const auto& [op, row, text] : kept_.take(site, named, client_->works_alone())) {
      if (op == "filed") {
        look_at_filed(row);
      } else {
        emit(op, row, text);
      }
    }
  };
  query_quietly(QueryKind::kept, person, tell_all);  // an older node does not know it
}

/// Another centre kept them: whether they are in the room this one knows too.
void Console::look_elsewhere(const std::string& site) {
  for (const Json& row : kept_.elsewhere(site)) {
    query_quietly(QueryKind::exam, row.value("exam", ""), [this, row](const Json& exam) {
      if (!has_report(exam, row.value("report", "")) || !kept_.forget(row)) return;
      tell_filed(row, exam);
    });
  }
}

void Console::look_at_filed(const Json& row) {
  const auto tell = [this, row](const Json& exam) { tell_filed(row, exam); };
  query(QueryKind::exam, row.value("exam", ""), tell,
        [tell](const std::string&) { tell(Json::object()); });
}

void Console::tell_filed(const Json& row, const Json& exam) {
  emit("filed", row, filed_text(row, exam, client_->local().room != 0));
  if (is_interactive()) look_at_text(exam, row.value("exam", ""));
}

void Console::look_at_texts() {
  for (const auto& [number, draft] : typing_->kept()) {
    client_->query(QueryKind::exam, number, [this, number = number](const QueryReply& reply) {
      const Json exam = json_in(reply);
      look_at_text(exam.is_object() ? exam : Json::object(), number);
    });
  }
}

void Console::look_at_text(const Json& exam, const std::string& number) {
  const auto draft = typing_->kept().find(number);
  if (draft == typing_->kept().end()) return;
  if (has_text(exam, place_.name, draft->second)) {
    const std::string text = draft->second.text;
    return typing_->taken(number, text);
  }
  if (!is_kept(number)) typing_->tell_kept(number);  // else it is looked at once that is filed
}

/// One for each desk of a person in a federation: another one may be of the same name.
std::string Console::texts_file() const {
  const auto key = link::read_public_key_file(place_.client.key_file.string());
  std::uint64_t start = 0;
  for (std::size_t i = 0; key && i < 8; ++i) start = start << 8 | (*key)[i];
  return place_.client.federation + '-' + std::to_string(place_.client.person.value) + '-' +
         std::string(name_of(place_.client.role)) + '-' + to_hex({0, start}).substr(16);
}

void Console::open_input() {
  ConsoleInput::Desk desk;
  desk.name = place_.name;
  desk.word = [this](const std::string& line) { execute_line(line); };
  desk.print = [this](const std::string& text) { emit("writing", {{"text", text}}, text); };
  desk.takes_text = [this](const std::string& word) {
    const auto all = help();
    return std::any_of(all.begin(), all.end(),
                       [&](const Help& h) { return h.takes_text && bare_word(h.word) == word; });
  };
  desk.words = [this] {
    std::set<std::string> words = {"aide", "voir", "pourquoi", "quitter"};
    for (const Help& h : help()) words.insert(bare_word(h.word));
    for (const Help& h : local_help()) words.insert(bare_word(h.word));
    return words;
  };
  desk.texts = texts_file();
  // Several people in one program have no line each; programs want what they had.
  typing_ =
      std::make_unique<ConsoleInput>(!globals_.json && flags_.people.size() < 2, std::move(desk));
  look_at_texts();
}

void Console::execute_line(const std::string& line) {
  if (handle_common_command(line)) return;
  const std::string word = bare_word(line);
  const auto all = help();
  const bool goes_alone =
      std::any_of(all.begin(), all.end(), [&](const Help& h) { return h.word == word; });
  if (!is_interactive() || word == line || !goes_alone) return typed(line);
  emit_usage(word + " : cette commande se tape seule, rien n'est fait");
}

void Console::write(Errand errand, const std::string& begun) {
  static constexpr std::string_view of_file = "--report ";
  if (begun + ' ' == of_file) return emit_usage("--report FICHIER : de quel fichier ?");
  if (!begun.starts_with(of_file)) return typing_->write(std::move(errand), begun);
  const auto text = text_in_file(begun.substr(of_file.size()));
  if (!text) return emit_usage(text.error().what);
  typing_->write_whole(std::move(errand), *text);
}

void Console::leave() {
  const bool is_busy = !unsafe_.empty() || is_waiting_to_type();
  if (!is_interactive() && is_busy) return void(leaves_when_safe_ = true);
  std::string left = unsafe_texts();
  if (left.empty() && !waiting_.empty() && is_interactive()) {
    left = waiting_.begin()->second.text + " : pas encore fait, perdu si vous partez";
  }
  if (left.empty()) left = left_behind();
  if (left.empty() || is_leaving_) {
    quit_ = true;
    return;
  }
  is_leaving_ = true;
  emit_usage(left + " (quitter encore : vous partez quand même)");
}

bool Console::handle_common_command(const std::string& line) {
  const std::string word = line.substr(0, line.find(' '));
  const std::string rest = word.size() < line.size() ? line.substr(word.size() + 1) : "";
  if (word == "quitter") return leave(), true;
  is_leaving_ = false;
  if (word == "aide" || word == "help") return emit_help(), true;
  if (handle_local_command(word, rest)) return true;
  if (word != "voir" && word != "pourquoi") return word.empty();
  if (rest.empty()) return emit_usage(word + " N : de quel examen ?"), true;
  look_up(word == "voir" ? QueryKind::exam : QueryKind::why, rest);
  return true;
}

void Console::look_up(QueryKind kind, const std::string& typed) {
  static constexpr std::string_view flag = " --reason";
  const std::size_t at = typed.find(flag);
  Query query{0, kind, typed.substr(0, at), {}};
  if (at != std::string::npos) {
    query.reason = typed.substr(std::min(at + flag.size() + 1, typed.size()));
    if (!room::states_reason(query.reason) || query.reason.size() > limits::query_reason_bytes) {
      return emit_usage("--reason MOTIF : un motif de " +
                        std::to_string(limits::query_reason_bytes) +
                        " octets au plus, sans nom de patient");
    }
  }
  query_open_or_closed(query, [this, query](const Json& reply) {
    if (query.kind == QueryKind::exam) return show_with_stored_changes(reply);
    Query of_exam = query;
    of_exam.kind = QueryKind::exam;
    of_exam.argument = reply.value("exam", "");
    query_open_or_closed(std::move(of_exam), [this, reply](const Json& exam) {
      emit("seen", reply, why_text(reply, exam));
    });
  });
}

void Console::query_open_or_closed(Query query, std::function<void(const Json&)> then) {
  const bool is_why = query.kind == QueryKind::why;
  const auto tell = [this, is_why, exam = query.argument, then](const QueryReply& reply) {
    const Json json = json_in(reply);
    if (json.is_object()) return emit_staleness(), then(json);
    const std::string how =
        (is_why ? " ; pourquoi " : " ; voir ") + exam + " --reason MOTIF (il est enregistré)";
    emit_usage(exam + " : " + std::string(errc_info(reply.code).french) +
               (reply.code == Errc::reason_required ? how : ""));
  };
  send_query(query, [this, query, is_why, tell](const QueryReply& reply) {
    if (reply.code != Errc::unknown_exam) return tell(reply);
    Query closed = query;
    closed.kind = QueryKind::search;
    closed.argument = Json{{is_why ? "why" : "exam", query.argument}}.dump(
        -1, ' ', false, Json::error_handler_t::replace);
    send_query(std::move(closed), [reply, tell](const QueryReply& archived) {
      tell(archived.code == Errc::unknown_command ? reply : archived);  // an older node
    });
  });
}

void Console::emit_if_truncated(const Json& reply) const {
  const std::string note = cut_list_note(reply, Language::french);
  if (!note.empty()) emit("cut", {{"matching", reply.value("matching", Json())}}, note);
}

void Console::show(const Json& exam) {
  const auto id = place_.directory ? parse_exam_number(*place_.directory, exam.value("exam", ""))
                                   : Result<ExamId>(ExamId{});
  if (client_->works_alone() && id && !is_local_exam(*id)) emit_shared_age();
  const std::string told = id ? told_of(*id) : std::string();
  emit("seen", exam, exam_text(exam, Language::french) + (told.empty() ? "" : '\n' + told));
}

void Console::emit_help() const {
  std::vector<Help> all = help();
  const bool any_text =
      std::any_of(all.begin(), all.end(), [](const Help& h) { return h.takes_text; });
  if (any_text) {
    all.push_back({"TEXTE d'un compte rendu",
                   "autant de lignes qu'il faut, une ligne « . » seule le termine ; --report "
                   "FICHIER : celui d'un fichier"});
  }
  for (Help& word : local_help()) all.push_back(std::move(word));
  all.push_back({"voir N",
                 "tout ce qui est su d'un examen, ses comptes rendus ; voir N --reason MOTIF "
                 "pour un examen qui n'est pas le vôtre"});
  all.push_back({"pourquoi N", "qui le lit et pourquoi, ou ce qu'il attend"});
  all.push_back({"quitter", "fermer la console ; deux fois, si un examen est en cours"});
  for (const Help& h : all) emit("help", {{"word", h.word}}, h.word + " : " + h.meaning);
}

void Console::emit_commands(const std::string& line) const {
  std::string names;
  for (const Help& h : help()) names += (names.empty() ? "" : " ") + bare_word(h.word);
  if (host_ && line.empty()) return;
  for (const Help& h : host_ ? std::vector<Help>() : local_help()) names += ' ' + bare_word(h.word);
  const std::string known =
      "commandes : " + names + " voir pourquoi quitter (aide : leur description)";
  const std::string word = line.substr(0, line.find(' '));
  const std::string text = word.empty() ? known : "commande inconnue : " + word + ". " + known;
  emit_usage(text);
}

void Console::settle_late(client::Session& session, const std::string& number, bool adopt,
                          std::function<void(bool)> then) {
  const auto wrong = [this, then](const std::string& text) {
    emit_usage(text);
    if (then) then(false);
  };
  if (number.empty()) return wrong("de quel examen ?");
  const auto settle = [this, &session, number, adopt, then, wrong](const Json& row) {
    const auto id = parse_exam_number(*place_.directory, row.value("exam", ""));
    for (const Json& report : row.value("reports", Json::array())) {
      if (!id || report.value("kind", "") != "late" || report.value("settled", true)) continue;
      const ReportId late{std::stoull(report.value("report", "0"))};
      return send_and_report(session, SettleLate{*id, late, adopt}, then);
    }
    wrong(number + " : aucun compte rendu tardif n'attend");
  };
  query(QueryKind::exam, number, settle, wrong);
}

void Console::emit_staleness() const {
  if (!is_cut_off() || !is_typed_) return;
  emit("old", {{"since", service_.cut_off_since()}}, "ceci date de " + service_.cut_off_since());
}

void Console::tell_questions(const Json& exam) const {
  for (const Json& note : exam.value("notes", Json::array())) {
    if (note.value("event", "") != name_of(EventKind::info_requested)) continue;
    const std::string text = note.value("text", ""), number = exam.value("exam", "");
    emit("question", {{"exam", number}, {"parent", ""}, {"purpose", ""}, {"text", text}},
         number + " : demandé à l'hôpital : " + text);
  }
}

void Console::query(QueryKind kind, const std::string& argument,
                    std::function<void(const Json&)> then,
                    std::function<void(const std::string&)> otherwise) {
  send_query({0, kind, argument, {}}, [this, argument, then, otherwise](const QueryReply& reply) {
    const Json json = json_in(reply);
    if (json.is_object()) emit_staleness();
    if (json.is_object()) return then(json);
    const std::string text = argument + " : " + std::string(errc_info(reply.code).french);
    if (otherwise) return otherwise(text);
    emit_usage(text);
  });
}

void Console::emit(const std::string& op, Json more, const std::string& text) const {
  if (host_) return host_->emit(op, std::move(more), "régulation : " + text);
  Json row = {{"op", op}, {"who", place_.name}, {"t", client::boot_now().value}};
  if (more.is_object()) row.update(more);
  if (typing_) typing_->note(field(row, "exam"));
  // Who types at a terminal has their name before them.
  tell(globals_, row, is_interactive() ? text : place_.name + " : " + text);
}

void Console::refused(const Command& command, const Answer& answer) const {
  if (is_report(command) && answer.code != Errc::kept) {
    refused_[report_in(command)] = written(command);
  }
  Worker::refused(command, answer);
}

void Console::send(client::Session& session, Command command, client::Done done) const {
  sent_text(command);
  const ExamId about = exam_of(command);
  const std::uint64_t typed = ++last_command_;
  if (!is_report(command)) {
    waiting_[typed] = {(about ? place_.exam(about) + " : " : "") + said(command), client_->now()};
  }
  const Command told = command;
  session.send(std::move(command), [this, typed, told, done](const Answer& answer) {
    text_is_safe(told);
    waiting_.erase(typed);
    if (done) done(answer);
  });
}

void Console::send_and_report(client::Session& session, Command command,
                              std::function<void(bool)> then) const {
  const Command told = command;
  const Role role = session.wish().role;
  send(session, std::move(command), [this, told, then, role](const Answer& answer) {
    if (answer.code == Errc::ok) {
      tell_done(told, answer, role);
    } else {
      refused(told, answer);
    }
    if (then) then(answer.code == Errc::ok || answer.code == Errc::kept);
  });
}

void Console::tell_done(const Command& command, const Answer& answer, Role role) const {
  const ExamId exam = answer.exam ? answer.exam : exam_of(command);
  const std::string number = exam ? place_.exam(exam) : std::string();
  const std::string start = number.empty() ? "" : number + " : ";
  const auto* submit = std::get_if<Submit>(&command);
  const bool is_ultrasound =
      submit && submit->requests.front().modality == Modality::us && !answer.text.empty();
  if (is_ultrasound) {  // whoever called is told at once, and where to go
    return emit("refused_by_rule", {{"exam", number}, {"text", answer.text}},
                number + " REFUSÉ, une échographie ne se lit pas à distance : " + answer.text);
  }
  const std::string more = text_of(answer.reason, Language::french);
  if (answer.reason.why == Why::highest_of_hospital) {
    return emit(std::string(name_of(command)), {{"exam", number}, {"index", answer.index.value}},
                start + more + " ; votre demande leur est transmise");
  }
  if (std::holds_alternative<TellResult>(command) && is_interactive()) {
    remind_of_critical(number, role);
  }
  const auto* urgency = std::get_if<SetUrgency>(&command);
  const bool is_same = urgency && answer.duplicate;
  const auto* revised = std::get_if<ReviseReport>(&command);
  const bool withdraws = revised && revised->kind == ReportKind::withdrawal;
  emit(std::string(name_of(command)), {{"exam", number}, {"index", answer.index.value}},
       start + (is_same ? "c'est déjà son urgence, rien n'est changé" : said(command)) +
           (more.empty() ? "" : " ; " + more) +
           (withdraws ? " ; son auteur en écrit un nouveau : rectifier " + number + " TEXTE" : ""));
}

/// What was said on the phone is a note; whoever said it knows whether the task is done by it.
void Console::remind_of_critical(const std::string& exam, Role role) const {
  query_quietly(QueryKind::exam, exam, [this, exam, role](const Json& row) {
    if (!has_task(row, TaskKind::critical_result)) return;
    const bool may = presentation::may_close(role, name_of(owner_of(TaskKind::critical_result)));
    emit_usage(exam + " : la tâche « " + in_french(Group::task, "critical_result") + " » reste ; " +
               (may ? task_typed("critical_result", exam) + " : c'est fait"
                    : "la régulation la clôt, ou l'hôpital qui l'accuse"));
  });
}

void Console::execute(client::Session& session, Result<Command> typed,
                      std::function<void(bool)> then) {
  const auto* revision = typed ? std::get_if<ReviseReport>(&*typed) : nullptr;
  if (typed && revision && typing_) {
    Errand errand{place_.exam(revision->exam), said(*typed) + " de " + place_.exam(revision->exam),
                  [this, &session, command = *revision, then](const std::string& text, auto told) {
                    ReviseReport written = command;
                    written.text = text;
                    const auto tell = [told, then](bool done) {
                      told(done);
                      if (then) then(done);
                    };
                    const bool adds = written.kind == ReportKind::addendum && is_interactive();
                    adds ? add_to_report(session, written, tell)
                         : send_and_report(session, written, tell);
                  }};
    errand.word = word_of(revision->kind) + ' ' + errand.exam;
    errand.critical = revision->critical;
    return write(std::move(errand), revision->text);
  }
  if (typed && !(revision && revision->text.empty())) {
    return send_and_report(session, std::move(*typed), std::move(then));
  }
  emit_usage(typed ? "il manque le texte" : typed.error().what);
  if (then) then(false);
}

void Console::add_to_report(client::Session& session, const ReviseReport& addendum,
                            const std::function<void(bool)>& then) {
  const std::string number = place_.exam(addendum.exam);
  const auto send = [this, &session, addendum, then] { send_and_report(session, addendum, then); };
  sent_text(addendum);  // it is nowhere yet
  const auto look = [this, number, then, send, addendum](const Json& exam) {
    if (!has_task(exam, TaskKind::new_report)) return send();
    text_is_safe(addendum);
    emit_usage(number +
               " : REFUSÉ, son compte rendu est retiré, il n'y a rien à compléter ; "
               "rectifier " +
               number + " en écrit un nouveau");
    typing_->is_resumed_by(number, "rectifier " + number);
    then(false);
  };
  query(QueryKind::exam, number, look, [send](const std::string&) { send(); });
}

client::SessionHandler Console::handler() {
  if (host_) {
    client::SessionHandler hosted;
    hosted.lost = [this](client::Session&, const Answer& answer) {
      lost_ = true;
      if (answer.reason.why != Why::no_local_room)
        emit_usage("session perdue : " + why_not(answer));
    };
    return hosted;
  }
  client::SessionHandler handler = Worker::handler();
  handler.attached = [this](client::Session& session, const Answer& answer) {
    const bool was_cut = !client_->works_alone() && service_.on_attached();
    const std::string exam = answer.exam ? place_.exam(answer.exam) : std::string();
    const std::string& site = client_->site_of(answer.exam);
    tell_attached(session, answer,
                  (was_cut ? "la liaison est revenue, " : "") + ("session ouverte par " + site) +
                      (exam.empty() || is_kept(exam) ? "" : ", " + exam + " est devant vous"));
  };
  handler.kept = [this](client::Session&, const Command& command) {
    text_is_safe(command);
    if (const auto* sign = std::get_if<Sign>(&command)) {
      kept_.was_signed(std::to_string(sign->report.value), !sign->critical.empty());
    }
    if (typing_) typing_->taken(place_.exam(exam_of(command)), text_in(command));
    look_at_kept();
  };
  handler.lost = [this, end = handler.lost](client::Session& session, const Answer& answer) {
    unsafe_.merge(refused_);  // what was refused with it
    end(session, answer);
  };
  return handler;
}

}  // namespace vigie::cli
