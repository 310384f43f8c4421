// The commands of the radiologist's console.
#include <map>
#include <set>
#include <utility>

#include "messages/types/exam_number.hpp"
#include "nodes/vigie/console/reader_console.hpp"
#include "nodes/vigie/console/words.hpp"
#include "nodes/vigie/text/french_terms.hpp"

namespace vigie::cli {

std::vector<Help> ReaderConsole::help() const {
  std::vector<Help> all = {
      {"accepter [N]", "l'examen proposé"},
      {"decliner images|competence|conflit|autre", "l'examen proposé va à un autre"},
      {"preliminaire TEXTE", "un premier compte rendu ; l'examen reste en main", true},
      {"signer TEXTE", "le compte rendu final", true},
      {"critique [CODE] TEXTE",
       "le compte rendu final, que l'hôpital doit accuser ; CODE : AVC, EP, HSA, I60.9...", true},
      {"preliminaire-critique [CODE] TEXTE", "un préliminaire que l'hôpital doit accuser", true},
      {"completer-critique N [CODE] TEXTE", "un addendum que l'hôpital doit accuser", true},
      {"rectifier-critique N [CODE] TEXTE", "une rectification que l'hôpital doit accuser", true},
      {"vu [N]", "vous avez pris connaissance de la modification de la demande"},
      {"tardif N TEXTE", "d'un examen qui était à vous et ne l'est plus", true},
      {"renoncer MOTIF", "l'examen retourne à la file, un autre le lit"},
      {"aparte", "le mettre de côté : un p0 attend"},
      {"manque MOTIF", "des images manquent : l'hôpital les complète, l'examen vous revient"},
      {"adopter N", "le compte rendu tardif d'un autre devient le bon"},
      {"ecarter N", "le compte rendu tardif d'un autre est gardé à côté"},
      {"taches", "ce que vous avez à faire"},
      {"messages", "les messages non lus qui vous sont adressés"},
      {"libre", "proposez-moi un examen"},
      {"absent", "plus d'offre, je ne suis pas là"},
      {"pause", "plus d'offre, je me repose"}};
  for (Help& word : words_of(Role::reader)) all.push_back(std::move(word));
  return all;
}

void ReaderConsole::typed(const std::string& line) {
  const auto blank = line.find(' ');
  const std::string verb = line.substr(0, blank);
  const std::string rest = blank == std::string::npos ? std::string() : line.substr(blank + 1);
  const bool is_critical = verb == "completer-critique" || verb == "rectifier-critique";
  auto told = command_in(is_critical ? verb.substr(0, verb.find('-')) + ' ' + rest : line,
                         Role::reader, place_);
  if (auto* revision = told && *told ? std::get_if<ReviseReport>(&**told) : nullptr) {
    mark_critical(*revision, is_critical);
  }
  if (verb == "vu")
    type_seen(rest);
  else if (verb == "libre")
    set_mode(ReaderMode::free);
  else if (verb == "absent")
    set_mode(ReaderMode::away);
  else if (verb == "pause")
    set_mode(ReaderMode::rest);
  else if (verb == "taches")
    news_.list_tasks();
  else if (verb == "messages")
    list_messages(Role::reader, true);
  else if (verb == "tardif")
    write_late(rest.substr(0, rest.find(' ')),
               rest.find(' ') == std::string::npos ? "" : rest.substr(rest.find(' ') + 1), {});
  else if (verb == "adopter" || verb == "ecarter")
    settle_late(*session_, rest, verb == "adopter");
  else if (told)
    ask(std::move(*told));
  else if (!is_of_hand(verb))
    emit_commands(line);
  else if (!hand_)
    without_hand(verb, line);
  else
    of_hand(verb, rest);
}

void ReaderConsole::without_hand(const std::string& verb, const std::string& line) {
  const bool is_text = verb == "signer" || verb == "critique" || verb.starts_with("preliminaire");
  const bool is_in = session_->state() == client::Session::State::live;
  const std::string held = is_in ? std::string() : news_.only_held();
  if (is_text && !held.empty()) {
    const std::string text = verb == line ? std::string() : line.substr(verb.size() + 1);
    if (verb.starts_with("preliminaire")) {
      return write_preliminary(held_now(held), text, verb != "preliminaire");
    }
    const Critical typed =
        verb == "signer" ? Critical{{}, text} : critical_in(text, is_interactive());
    return write_late(held, typed.text, typed.code);
  }
  // Nobody waits until the desk knows what is in hand.
  const bool is_early = is_text && !has_view_ && verb != line;
  if (is_early && (early_until_ == BootTime{} || client_->now() < early_until_)) {
    if (early_until_ == BootTime{}) early_until_ = client_->now() + 10_s;
    return early_.push_back(line);
  }
  if (is_text && !is_interactive()) exit_code_ = Exit::refused;
  emit("nothing", {}, verb + " : aucun examen en main");
}

void ReaderConsole::ask(Result<Command> typed) {
  const auto* read = typed ? std::get_if<AskRead>(&*typed) : nullptr;
  const ExamId exam = read ? read->exam : ExamId{};
  execute(*session_, std::move(typed), [this, exam](bool done) {
    if (done && exam) news_.asked(place_.exam(exam));
  });
}

bool ReaderConsole::is_of_hand(const std::string& verb) {
  static const std::set<std::string> all = {
      "accepter", "decliner", "preliminaire", "signer", "critique",
      "renoncer", "rendre",   "aparte",       "manque", "preliminaire-critique"};
  return all.contains(verb);
}

void ReaderConsole::of_hand(const std::string& verb, const std::string& rest) {
  const bool needs_more = verb == "decliner" || verb == "manque";
  if (rest.empty() && needs_more) return emit_usage(verb + " : il manque ce qui suit (aide)");
  if (hand_->signing) return emit_usage(verb + " : la signature est en route");
  const bool is_wanted = wanted_ && wanted_ != hand_->exam && hand_->accepted &&
                         (rest.empty() || as_exam_number(rest) == place_.exam(wanted_));
  if (verb == "accepter" && is_wanted) {
    return emit_usage("accepter : aparte d'abord, le vôtre attend alors");
  }
  if (verb == "accepter" && hand_->accepted && rest.empty()) {
    return emit_usage(place_.exam(hand_->exam) + " est déjà en lecture");
  }
  const std::string doubt = doubt_about(verb, rest, place_.exam(hand_->exam));
  const bool names_another =  // whoever pipes words in may name an exam, too
      verb == "accepter" && place_.directory && typed_exam_number(*place_.directory, rest);
  if (!doubt.empty() && (is_interactive() || names_another)) return emit_usage(doubt);
  if (verb == "accepter") return accept();
  if (verb == "decliner") return decline(rest);
  if (verb == "aparte") return send_and_report(*session_, Suspend{hand_->exam, hand_->epoch});
  if (!hand_->accepted) return emit_usage(verb + " : acceptez-le d'abord (accepter)");
  if (verb == "renoncer" || verb == "rendre") {
    return leave(Release{hand_->exam, hand_->epoch, rest.empty() ? "rendu" : rest});
  }
  if (verb == "manque") {
    return send_and_report(*session_, WantImages{hand_->exam, hand_->epoch, rest});
  }
  if (verb.starts_with("preliminaire"))
    return write_preliminary(*hand_, rest, verb != "preliminaire");
  if (verb == "signer" && rest.empty() && !flags_.report.empty()) return sign_file();
  if (verb == "signer") return write_final(rest, {});
  const Critical typed = critical_in(rest, is_interactive());
  write_final(typed.text, typed.code);
}

std::string ReaderConsole::critical_mark(const std::string& critical, const std::string& end) {
  return critical.empty() ? std::string() : ", " + critical_said(critical) + end;
}

ReaderConsole::Hand ReaderConsole::still(const Hand& begun) const {
  return hand_ && hand_->exam == begun.exam && hand_->accepted ? *hand_ : begun;
}

ReaderConsole::Hand ReaderConsole::held_now(const std::string& number) const {
  const auto exam = typed_exam_number(*place_.directory, number);
  return {exam ? *exam : ExamId{},
          news_.held(number),
          nullptr,
          true,
          false,
          ReportId{client::draw_id()},
          true};
}

std::string ReaderConsole::critical_of(const std::string& number, const std::string& begun,
                                       const std::string& code_typed) const {
  const std::string kept = begun.empty() ? kept_critical(number) : std::string();
  const bool names_code = !code_typed.empty() && code_typed != "CRITIQUE";
  return names_code || kept.empty() ? code_typed : kept;
}

void ReaderConsole::mark_critical(ReviseReport& revision, bool is_critical) const {
  if (revision.kind == ReportKind::withdrawal) return;
  const Critical typed =
      is_critical ? critical_in(revision.text, is_interactive()) : Critical{{}, revision.text};
  revision.text = typed.text;
  revision.critical = critical_of(place_.exam(revision.exam), typed.text, typed.code);
}

void ReaderConsole::write_preliminary(const Hand& begun_in, const std::string& begun,
                                      bool is_critical) {
  const std::string number = place_.exam(begun_in.exam);
  const Critical typed = is_critical ? critical_in(begun, is_interactive()) : Critical{{}, begun};
  const std::string critical = critical_of(number, typed.text, typed.code);
  const auto send = [this, hand = begun_in, critical](const std::string& text, auto told) {
    const Hand now = still(hand);
    const ReportId report{client::draw_id()};
    send_and_report(*session_, Preliminary{now.exam, now.epoch, report, text, critical}, told);
  };
  const std::string what = "compte rendu préliminaire" + critical_mark(critical) + " de " + number;
  write({number, what, send, critical, "preliminaire"}, typed.text);
}

void ReaderConsole::write_final(const std::string& begun, const std::string& code_typed) {
  const std::string number = place_.exam(hand_->exam);
  const std::string critical = critical_of(number, begun, code_typed);
  const auto send = [this, hand = *hand_, critical](const std::string& text, auto told) {
    sign(still(hand), text, critical, told);
  };
  std::string mark = critical_mark(critical);
  if (news_.awaits(number)) mark += " SANS LA LECTURE QUE VOUS AVEZ DEMANDÉE";
  write({number, "compte rendu final" + mark + " de " + number, send, critical, "signer"}, begun);
}

void ReaderConsole::sign_file() {
  const auto text = text_in_file(flags_.report);
  if (text && *text == last_signed_.text && last_signed_.exam != hand_->exam) {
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
  const auto send = [this, exam = *exam, critical](const std::string& text, auto told) {
    sign(held_now(place_.exam(exam)), text, critical, told);
  };
  const std::string what = "compte rendu tardif" + critical_mark(critical) + " de ";
  const std::string word = "tardif " + place_.exam(*exam);
  write({place_.exam(*exam), what + place_.exam(*exam), send, critical, word}, begun);
}

void ReaderConsole::decline(const std::string& why) {
  static const std::map<std::string, DeclineReason> reasons = {{"images", DeclineReason::images},
                                                               {"competence", DeclineReason::skill},
                                                               {"conflit", DeclineReason::conflict},
                                                               {"autre", DeclineReason::other}};
  const auto at = reasons.find(why);
  if (at == reasons.end()) {
    return emit_usage("decliner " + why + " : images, competence, conflit ou autre");
  }
  if (hand_->accepted) return emit_usage("decliner : vous le lisez ; renoncer MOTIF");
  leave(DeclineOffer{hand_->exam, hand_->epoch, at->second});
}

void ReaderConsole::leave(const Command& command) {
  send_and_report(*session_, command, [this, epoch = hand_->epoch](bool done) {
    if (done && hand_ && hand_->epoch == epoch) hand_.reset();
  });
}

void ReaderConsole::set_mode(ReaderMode mode) {
  static constexpr const char* codes[] = {"off", "free", "away", "rest"};
  static constexpr const char* names[] = {"fermé", "libre", "absent", "en pause"};  // for --json
  mode_ = mode;
  send(*session_, SetReader{mode_, accept_mode()}, [this, mode](const Answer& answer) {
    if (answer.code != Errc::ok) return refused(SetReader{mode, accept_mode()}, answer);
    const std::string off = answer.text.empty() ? "" : " ; hors du tableau de garde : aucune offre";
    news_.know_roster(!off.empty());
    const char* name = names[static_cast<std::size_t>(mode)];
    const bool is_busy = mode == ReaderMode::free && hand_ && hand_->accepted && !hand_->lost;
    const std::string then =
        is_busy ? ", mais " + place_.exam(hand_->exam) + " est encore en main (signer ou renoncer)"
                : std::string();
    emit("mode", {{"mode", name}, {"text", answer.text}},
         "vous êtes " + in_french(Group::mode, codes[static_cast<std::size_t>(mode)]) + then + off);
  });
}

}  // namespace vigie::cli
