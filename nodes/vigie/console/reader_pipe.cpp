// The reader's console when a program types. It cannot answer a read-back, and it may not have
// noticed that its exam was taken away, so its texts are checked here before they are sent.
#include <fmt/core.h>

#include <utility>

#include "messages/types/exam_number.hpp"
#include "messages/workflow/side_check.hpp"
#include "nodes/vigie/common/text_input.hpp"
#include "nodes/vigie/console/reader_console.hpp"

namespace vigie::cli {

// Which exam a text is for.

void ReaderConsole::begin_text(const TypedLine& line, const LineHandler& begin) {
  const TypedLine option(line.rest);
  if (option.word != "--examen") return begin(line);
  const TypedLine named(option.rest);
  const auto exam = typed_exam_number(*place_.directory, named.word);
  if (!exam) return refuse_line(line.word + " --examen N : de quel examen ?");
  const TypedLine plain(named.rest.empty() ? line.word : line.word + ' ' + named.rest);
  if (current_exam_ && current_exam_->exam == *exam && current_exam_->accepted) {
    current_exam_->is_chosen = true;
    lost_unsigned_ = {};
    return begin(plain);
  }
  if (line.word == "signer") return write_late(named.word, named.rest, {});
  if (line.word == "critique") {
    const Critical typed = critical_in(named.rest, is_interactive());
    return write_late(named.word, typed.text, typed.code);
  }
  refuse_line(fmt::format("{} : {} n'est pas en main", line.word, place_.exam(*exam)));
}

void ReaderConsole::refuse_line(const std::string& why) {
  if (!is_interactive()) exit_code_ = Exit::refused;
  emit("nothing", {}, why);
}

void ReaderConsole::note_reading(const std::shared_ptr<const ExamCard>& card) {
  if (unsigned_ && !is_same_request(*unsigned_, *card)) lost_unsigned_ = unsigned_;
  unsigned_ = card;
}

/// An exam that moves out of a local room comes back under another number.
bool ReaderConsole::is_same_request(const ExamCard& one, const ExamCard& other) {
  const bool has_moved = is_local_exam(one.exam) != is_local_exam(other.exam) && !one.parent &&
                         !other.parent && one.establishment == other.establishment &&
                         !one.placer_order.empty() && one.placer_order == other.placer_order;
  return one.exam == other.exam || has_moved;
}

void ReaderConsole::note_finished(ExamId exam) {
  if (unsigned_ && unsigned_->exam == exam) unsigned_ = {};
  if (lost_unsigned_ && lost_unsigned_->exam == exam) lost_unsigned_ = {};
}

std::string ReaderConsole::lost_before(const Errand& errand) const {
  if (errand.word.contains(' ')) return {};  // such as "tardif N", which names its exam
  for (const auto& card : {lost_unsigned_, unsigned_}) {
    const bool is_former_order = card && unsigned_ && card->revision != unsigned_->revision;
    if (is_former_order || (card && place_.exam(card->exam) != errand.exam))
      return place_.exam(card->exam);
  }
  return {};
}

void ReaderConsole::refuse_misdirected(const Errand& errand, const std::string& lost,
                                       const std::string& text) {
  exit_code_ = Exit::refused;
  const std::string why = fmt::format(
      "{0} vous a été retiré avant sa signature, et ce texte ne dit pas de quel examen il est ; "
      "tardif {0} TEXTE, ou {1} --examen {2} TEXTE",
      lost, errand.word, errand.exam);
  emit("refused",
       {{"exam", errand.exam},
        {"code", errc_name(Errc::bad_value)},
        {"text", why},
        {"why", "exam_not_named"},
        {"about", Json::array({lost})}},
       fmt::format("{} : REFUSÉ, {}. Ce texte n'est gardé nulle part :\n{}", errand.exam, why,
                   text));
}

// The question about the side (T77).

SideCheck ReaderConsole::side_check_of(ExamId exam, const std::string& text) {
  const Watched& watched = orders_[place_.exam(exam)];
  // At a terminal, a text is sent only once the questions of its read-back are confirmed.
  return {is_interactive() ? presentation::confirmation_token(watched.order.side, text)
                           : watched.confirmed};
}

void ReaderConsole::ask_about_side(const Command& held) {
  const std::string number = place_.exam(exam_of(held));
  if (!is_interactive()) {
    orders_[number].unconfirmed = held;
    emit_usage(
        fmt::format("{0} : si ce côté est le bon, confirmer-cote {0} envoie ce texte", number));
  }
  fetch_order(number, [] {});  // the console may not have known the side
}

void ReaderConsole::confirm_side(const TypedLine& line) {
  const auto exam = typed_exam_number(*place_.directory, line.rest);
  if (!exam) return emit_usage("confirmer-cote N : de quel examen ?");
  Watched& watched = orders_[place_.exam(*exam)];
  auto held = std::exchange(watched.unconfirmed, std::nullopt);
  if (!held) return refuse_line(place_.exam(*exam) + " : aucun texte n'attend cette confirmation");
  const auto token_of = [&](const std::string& text) {
    return watched.confirmed = presentation::confirmation_token(watched.order.side, text);
  };
  if (const auto* text = std::get_if<Sign>(&*held)) {
    token_of(text->text);
    watched.revision = text->revision;
    return sign(still({text->exam, text->epoch}), text->text, text->critical, {},
                text->countersigns);
  }
  if (auto* text = std::get_if<Preliminary>(&*held)) text->side_check = {token_of(text->text)};
  if (auto* text = std::get_if<ReviseReport>(&*held)) text->side_check = {token_of(text->text)};
  send_and_report(*session_, std::move(*held));
}

}  // namespace vigie::cli
