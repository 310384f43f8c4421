// The reader's console between the order and the signature: the side, the hospital's changes and
// their acknowledgement, and the read-back of every text.
#include <algorithm>
#include <string>
#include <utility>

#include "messages/hl7/text/spelling.hpp"
#include "messages/replies/exam.hpp"
#include "messages/types/base/holds.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/protocol/event.hpp"
#include "messages/workflow/exam_name.hpp"
#include "messages/workflow/order_view.hpp"
#include "messages/workflow/report_view.hpp"
#include "nodes/vigie/console/reader_console.hpp"
#include "nodes/vigie/terminal/text_entry.hpp"
#include "nodes/vigie/text/exam_text.hpp"
#include "nodes/vigie/text/offer.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {
namespace {

KnownOrder order_in(const ExamCard& card) {
  return {card.sealed,
          presentation::exam_name(card),
          presentation::order_view(card).stop,
          card.modality,
          card.side,
          card.procedure,
          has(card.flags, ExamFlag::unacked_change),
          has(card.flags, ExamFlag::local),
          has(card.flags, ExamFlag::goes_preliminary),
          card.callback_phone,
          card.revision};
}

KnownOrder order_in(const replies::ExamDetail& exam) {
  return {exam.sealed,
          presentation::exam_name(exam),
          presentation::order_view(exam).stop,
          exam.modality,
          exam.side,
          exam.procedure,
          exam.has(ExamFlag::unacked_change),
          exam.has(ExamFlag::local),
          exam.has(ExamFlag::goes_preliminary) || exam.has(ExamFlag::moved),
          exam.callback_phone,
          exam.revision};
}

/// The values that an acknowledgement covers are equal.
bool is_same_order(const KnownOrder& a, const KnownOrder& b) {
  if (a.revision > 1 || b.revision > 1) return a.revision == b.revision;
  return a.modality == b.modality && a.side == b.side && a.procedure == b.procedure;
}

/// "CÔTÉ GAUCHE"; empty for Side::none.
std::string side_banner(Side side) {
  if (side == Side::none) return {};
  return (side == Side::both ? "" : "CÔTÉ ") + in_french(Group::side, name_of(side));
}

/// The changes that the hospital made, and the order as it is now, on several lines.
std::string change_text(const KnownOrder& order) {
  std::string text = "EXAMEN MODIFIÉ par l'hôpital après le protocole";
  for (const std::string& line : order.stop) text += "\n  " + line;
  text += "\n  demande actuelle : " + order.name;
  return text + ", " + (order.side == Side::none ? "côté non précisé" : side_banner(order.side));
}

Review review_of(const KnownOrder& order, presentation::ReportFile file, const std::string& text,
                 bool is_correction = false) {
  Review review;
  file.side = order.side;
  file.sealed = order.sealed;
  const auto read = presentation::review_report(file, text, is_correction);
  if (!read) {
    review.refusal = text_of(read.error().reason, Language::french);
    return review;
  }
  review.text = read->text;
  review.is_respelled = read->text != hl7::spelled(text, hl7::Repertoire::unicode);
  if (order.side != Side::none)
    review.notes.push_back("examen demandé : " + side_banner(order.side));
  for (const auto& [code, question] : read->questions) {
    review.doubts.push_back({std::string(code), question.french});
  }
  return review;
}

bool is_critical_lost(const Review::Doubt& doubt) {
  return doubt.code == presentation::critical_lost;
}

/// Adds what only concerns a correction, which replaces all of `current`.
void review_correction(const std::string& current, const std::string& text, Review& review) {
  if (current.empty() || !review.refusal.empty()) return;
  review.notes.emplace_back(text == current ? "c'est le compte rendu actuel ; modifier : l'ouvrir "
                                              "dans votre éditeur ; retaper : en écrire un autre"
                                            : "ce texte REMPLACE tout le compte rendu actuel");
  if (text == current) {
    review.doubts.push_back({"unchanged", "rien n'y est encore changé"});
  } else if (text.size() < current.size() / 2) {
    review.doubts.push_back(
        {"shorter", "ce texte est bien plus court que celui qu'il remplace (completer y ajoute)"});
  }
}

void review_countersignature(const replies::CountersignDraft& draft, const std::string& text,
                             Review& review) {
  if (text == draft.text) {
    return review.notes.push_back(
        "c'est le texte de " + draft.author +
        ", inchangé ; modifier : l'ouvrir dans votre éditeur ; retaper : en écrire un autre");
  }
  replies::ReportRow edited;
  edited.text = text;
  edited.draft = draft.text;
  review.notes.push_back("ce texte part à l'hôpital À LA PLACE de celui de " + draft.author +
                         changes_text(presentation::draft_changes(edited), Language::french));
}

/// The preliminary report of a split exam also has the colleagues' regions, so it is not used.
Draft returned_text(const replies::ExamDetail& exam, PersonId reader) {
  if (!std::ranges::contains(exam.timeline, EventKind::report_returned,
                             &replies::TimelineRow::event))
    return {};
  for (const replies::RegionRow& one : exam.regions) {
    if (one.region == Region::unknown && one.author_id == reader)
      return {{}, one.text, one.critical, {}};
  }
  for (const replies::ReportRow& one : exam.reports) {
    const bool is_own = one.kind == ReportKind::preliminary && one.author_id == reader;
    if (is_own && exam.regions.empty()) return {{}, one.text, one.critical, {}};
  }
  return {};
}

}  // namespace

void ReaderConsole::note_order(const Event& event) {
  if (!event.card) return;
  constexpr std::size_t remembered_max = 64;
  const std::string number = place_.exam(event.exam);
  if (orders_.size() >= remembered_max && !current_exam_ && !shown_.set_aside) orders_.clear();
  Watched& watched = orders_[number];
  if (event.kind == EventKind::procedure_changed || event.card->revision > watched.order.revision)
    watched.seen.reset();
  watched.order = order_in(*event.card);
  watched.file.is_scan_in_progress = event.card->in_progress;
}

void ReaderConsole::note_texts(const replies::ExamDetail& exam) {
  Watched& watched = orders_[exam.exam];
  watched.file = presentation::report_file(exam);
  watched.parent = exam.parent;
  watched.purpose = exam.purpose.value_or(Purpose::none);
  watched.returned = returned_text(exam, place_.client.person);
}

LogIndex ReaderConsole::confirmed_answers(ExamId exam) {
  return is_interactive() ? orders_[place_.exam(exam)].file.seen : LogIndex{};
}

void ReaderConsole::fetch_order(const std::string& number, const std::function<void()>& then) {
  query_quietly<replies::ExamDetail>(number, [this, number, then](const auto& exam) {
    Watched& watched = orders_[number];
    watched.order = order_in(exam);
    watched.order.phone = phone_to_call(place_, exam.establishment, exam.callback_phone);
    note_texts(exam);
    watched.unsent = {};
    for (const replies::ReportRow& one : exam.reports) {
      if (one.held && !one.settled && one.author == place_.name) watched.unsent = one;
    }
    then();
  });
}

void ReaderConsole::print_order(const std::string& number) {
  const KnownOrder& order = orders_[number].order;
  if (order.side != Side::none) {
    emit("side", {{"exam", number}, {"side", name_of(order.side)}},
         number + " : >>> " + side_banner(order.side) + " <<<");
  }
  if (order.is_changed) print_order_change(number);
  if (!order.goes_preliminary) return;
  emit("goes_preliminary", {{"exam", number}, {"callback_phone", order.phone}},
       number + " : " + preliminary_note(order));
}

void ReaderConsole::print_order_change(const std::string& number) {
  Watched& watched = orders_[number];
  watched.shown = watched.order;
  const bool is_current_exam = current_exam_ && place_.exam(current_exam_->exam) == number;
  emit("changed",
       {{"exam", number},
        {"event", name_of(EventKind::procedure_changed)},
        {"modality", name_of(watched.order.modality)},
        {"side", name_of(watched.order.side)},
        {"procedure", watched.order.procedure}},
       "\a!! " + number + " : " + change_text(watched.order) + "\n  vu" +
           (is_current_exam ? "" : ' ' + number) + " : vous en avez pris connaissance");
}

void ReaderConsole::type_seen(const std::string& rest) {
  const auto named = typed_exam_number(*place_.directory, rest);
  if (!named && (!rest.empty() || !current_exam_)) return emit_usage("vu N : de quel examen ?");
  const std::string number = place_.exam(named ? *named : current_exam_->exam);
  if (current_exam_ && !current_exam_->accepted && place_.exam(current_exam_->exam) == number) {
    return emit_usage("vu : acceptez-le d'abord (accepter)");
  }
  if (orders_[number].shown) return acknowledge_change(number);
  fetch_order(number, [this, number] {
    if (!orders_[number].order.is_changed)
      return emit_usage(number + " : aucune modification à voir");
    print_order_change(number);
    if (!is_interactive()) acknowledge_change(number);
  });
}

/// It counts at once: a centre that is cut off cannot answer, and still keeps a signed report.
void ReaderConsole::acknowledge_change(const std::string& number) {
  Watched& watched = orders_[number];
  if (!watched.shown) return emit_usage(number + " : aucune modification à voir");
  const KnownOrder shown = *watched.shown;
  watched.seen = shown;
  watched.revision = watched.known_revision = shown.revision;
  const AckChange command{{*typed_exam_number(*place_.directory, number), {}, {}},
                          shown.modality,
                          shown.side,
                          shown.procedure,
                          shown.revision};
  send_and_report(*session_, command, [this, number, shown](bool done) {
    if (done) return;
    fetch_order(number, [this, number, shown] {
      if (!is_same_order(orders_[number].order, shown)) print_order_change(number);
    });
  });
}

Review ReaderConsole::review(const std::string& number, const std::string& word,
                             const std::string& text) {
  Watched& watched = orders_[number];
  const bool countersigns = word == "contresigner" && watched.countersign;
  Review out = review_of(watched.order, watched.file, text, word == "rectifier" || countersigns);
  if (countersigns) review_countersignature(*watched.countersign, text, out);
  if (std::string note = destination_note(number); !note.empty() && word == "signer")
    out.notes.push_back(std::move(note));
  if (word == "rectifier") review_correction(watched.file.report, text, out);
  if (text == watched.unsent.text)
    out.notes.push_back("c'est votre texte soumis à relecture" +
                        critical_mark(watched.unsent.critical, ""));
  else if (word == "completer" && watched.unsent.held_as == ReportKind::addendum &&
           !watched.unsent.critical.empty())
    out.notes.emplace_back("il reste un RÉSULTAT CRITIQUE");
  if (std::string note = preliminary_note(watched.order); !note.empty() && word != "preliminaire") {
    out.notes.push_back(std::move(note));
  }
  const bool is_seen = watched.seen && is_same_order(*watched.seen, watched.order);
  if (watched.order.is_changed && !is_seen && word != "retracter") {
    watched.shown = watched.order;
    out.change = change_text(watched.order);
  }
  return out;
}

void ReaderConsole::complete_revision(ReviseReport& revision) {
  const Watched& watched = orders_[place_.exam(revision.exam)];
  revision.revision = watched.revision;
  revision.seen = confirmed_answers(revision.exam);
  revision.side_check = side_check_of(revision.exam, revision.text);
  if (!revision.critical.empty() || revision.drops_critical || !is_interactive()) return;
  // The room would keep the mark by itself, but the console needs it to prompt for the call.
  if (revision.kind == ReportKind::correction) revision.critical = watched.file.critical;
  if (watched.unsent.held_as == revision.kind &&
      (revision.text == watched.unsent.text || !watched.unsent.critical.empty()))
    revision.critical = watched.unsent.critical;
}

void ReaderConsole::refused(const Command& command, const Answer& answer) {
  Console::refused(command, answer);
  if (answer.reason.why == Why::side_unconfirmed) ask_about_side(command);
  const bool is_waiting = answer.reason.why == Why::kept_preliminary || answer.code == Errc::kept;
  if (current_exam_ && current_exam_->accepted && current_exam_->exam == exam_of(command) &&
      !is_waiting &&
      holds_any<Sign, Release, Suspend, WantImages, AnswerCancel, SettleLate>(command))
    unsigned_ = current_exam_->card;
  if (answer.reason.why == Why::reviewed_text_changed ||
      answer.reason.why == Why::cannot_countersign)
    fetch_exam(exam_of(command), [this](const auto& exam) { print_under_review(exam); });
  if (answer.reason.why != Why::request_changed) return;
  const std::string number = place_.exam(exam_of(command));
  fetch_order(number, [this, number] { print_order_change(number); });
}

void ReaderConsole::warn_program(const Errand& errand, const std::string& text) {
  const std::string& number = errand.exam;
  Review found =
      review_of(orders_[number].order, orders_[number].file, text, errand.word == "contresigner");
  if (!errand.drops_critical) std::erase_if(found.doubts, is_critical_lost);
  const auto warn = [&](const std::string& code, const std::string& what, Json row) {
    row["exam"] = number;
    row["warning"] = code;
    emit("warning", std::move(row), number + " : ATTENTION, " + what);
  };
  if (found.is_respelled) {
    warn("altered", "l'hôpital lira :\n" + found.text, Json{{"text", found.text}});
  }
  for (const auto& [code, what] : found.doubts) warn(code, what, Json::object());
  Watched& watched = orders_[number];
  if (watched.order.is_changed && !watched.seen) {
    // Even if the exam was accepted after the change, a text about the other side predates it.
    for (const auto& [code, what] : found.doubts) {
      if (code == "opposite_side") watched.revision = 1;
    }
    warn("unacked_change", change_text(watched.order), Json::object());
  }
}

void ReaderConsole::send_from_pipe(const Errand& errand, const std::string& lost,
                                   const std::string& text,
                                   const std::function<void(bool)>& callback) {
  if (!lost.empty()) {
    refuse_misdirected(errand, lost, text);
    return callback(true);  // it must not become either exam's draft
  }
  orders_[errand.exam].unconfirmed.reset();
  const std::string number = errand.exam, refusal = review_of({}, {}, text).refusal;
  if (!refusal.empty()) {
    exit_code_ = Exit::refused;
    emit("refused",
         {{"exam", number},
          {"code", errc_name(Errc::bad_value)},
          {"text", refusal},
          {"why", name_of(Why::rich_text)}},
         number + " : REFUSÉ, " + refusal);
    return callback(false);
  }
  if (current_exam_ && place_.exam(current_exam_->exam) == number) {
    warn_program(errand, text);
  } else {
    fetch_order(number, [this, errand, text] { warn_program(errand, text); });
  }
  errand.send(text, callback);
}

void ReaderConsole::write(Errand errand, const std::string& begun) {
  const std::string number = errand.exam, word = errand.word.substr(0, errand.word.find(' '));
  const bool revises = word == "completer" || word == "rectifier";
  if (!is_interactive()) {
    // A program may have written its text before a change that the console has printed since.
    orders_[number].revision = orders_[number].known_revision;
    errand.send = [this, plain = errand, lost = lost_before(errand)](const std::string& text,
                                                                     const auto& callback) {
      send_from_pipe(plain, lost, text, callback);
    };
    return Console::write(std::move(errand), begun);
  }
  orders_[number].revision = orders_[number].order.revision;
  if (revises) errand.what += critical_mark(errand.critical, "");
  errand.review = [this, number, word, drops = errand.drops_critical](const std::string& text) {
    Review out = review(number, word, text);
    if (!drops && std::erase_if(out.doubts, is_critical_lost) > 0) {
      out.notes.push_back("il reste un RÉSULTAT CRITIQUE (sinon : " + word + "-non-critique)");
    }
    // The answer can arrive while the text is being typed.
    if (word == "signer" && news_.awaits(number) && !shown_.awaits_review && !submission_of(number))
      out.notes.push_back("vous signez SANS LA LECTURE QUE VOUS AVEZ DEMANDÉE");
    return out;
  };
  errand.acknowledge = [this, number] { acknowledge_change(number); };
  errand.prepare = [this, number, word, revises](const auto& prepared) {
    if (word == "contresigner") return prepared(orders_[number].countersign->text);
    if (current_exam_ && place_.exam(current_exam_->exam) == number)
      return prepared(word == "signer" ? orders_[number].returned.text : std::string());
    fetch_order(number, [this, number, word, revises, prepared] {
      Watched& watched = orders_[number];
      if (revises || !watched.revision) watched.revision = watched.order.revision;
      const auto kind = word == "rectifier" ? ReportKind::correction : ReportKind::addendum;
      if (revises && watched.unsent.held_as == kind) return prepared(watched.unsent.text);
      prepared(word == "rectifier" ? watched.file.report : std::string());
    });
  };
  Console::write(std::move(errand), begun);
}

}  // namespace vigie::cli
