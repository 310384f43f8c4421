#include "nodes/vigie/terminal/text_entry.hpp"

#include <algorithm>
#include <sstream>

#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"
#include "nodes/vigie/common/text_input.hpp"

namespace vigie::cli {
namespace {

std::string size_of(const std::string& text) {
  const auto lines = std::count(text.begin(), text.end(), '\n') + 1;
  return std::to_string(lines) + (lines > 1 ? " lignes, " : " ligne, ") +
         std::to_string(text.size()) + " octets";
}

std::string framed(const std::string& text) {
  std::istringstream lines(text);
  std::string shown;
  for (std::string line; std::getline(lines, line);) shown += "  | " + line + '\n';
  return shown;
}

bool is_blank(const std::string& text) { return text.find_first_not_of(" \t\n") == text.npos; }

/// What was the text of a critical result stays that.
void stay_critical(const Draft& before, Draft& now) {
  if (!now.critical.empty() || before.critical.empty()) return;
  now.what = before.what;
  now.critical = before.critical;
  now.word = before.word;
}

/// Of two texts for one exam neither is lost.
Draft joined(const Draft& before, Draft now) {
  if (is_blank(now.text)) return before;
  const bool has_both = now.text.contains(before.text);
  if (!has_both) now.text = before.text + '\n' + now.text;
  if (!has_both && before.basis != now.basis) now.basis = 0;
  stay_critical(before, now);
  return now;
}

/// "signer le reprend (tardif LYS-7K2Q, si l'examen n'est plus en main)"
std::string how_to_resume(const std::string& exam, const Draft& draft) {
  const bool is_for_current_exam = !draft.word.contains(' ');
  return draft.word + " le reprend" +
         (is_for_current_exam ? " (tardif " + exam + ", si l'examen n'est plus en main)" : "");
}

void join(Drafts& all, const std::string& exam, Draft draft) {
  const auto [at, is_new] = all.try_emplace(exam, draft);
  if (!is_new) at->second = joined(at->second, std::move(draft));
}

}  // namespace

void TextEntry::print_saved_draft(const std::string& exam) const {
  const auto stored_draft = stored_.find(exam);
  if (stored_draft == stored_.end()) return;
  print_(exam + " : un texte écrit ici n'est pas confirmé (" + stored_draft->second.what + ") ; " +
         how_to_resume(exam, stored_draft->second));
}

void TextEntry::begin(Errand errand, const std::string& begun, const std::string& pasted) {
  errand_ = std::move(errand);
  basis_ = errand_.basis;
  text_ = begun + without_last_end(plain(pasted));
  has_lines_ = !begun.empty() || !pasted.empty();
  is_resumed_ = false;
  if (!confirms_ && has_lines_) return send();
  stage_ = Stage::gathering;
  if (!has_lines_ && !errand_.ignores_draft && resumes()) return prepare();
  prepare();
  if (stage_ != Stage::gathering) return;  // the errand had a text to start from
  save();
  print_(errand_.what + " : " +
         (has_lines_ ? size_of(text_) + ", continuez" : "tapez-le ou collez-le") +
         " ; une ligne « . » seule le termine" + (confirms_ ? ", Ctrl-C le met de côté" : ""));
}

bool TextEntry::resumes() {
  Draft before;
  if (const auto stored_draft = stored_.find(errand_.exam); stored_draft != stored_.end()) {
    before = stored_draft->second;
  } else {
    for (const auto& [number, sent] : sent_) {
      if (sent.exam == errand_.exam) before = sent.draft;
    }
  }
  if (before.text.empty()) return false;
  if (!confirms_ && before.basis != errand_.basis) return false;  // a pipe cannot confirm a doubt
  is_resumed_ = stored_.contains(errand_.exam);
  basis_ = before.basis;
  text_ = before.text;
  has_lines_ = true;
  finish();
  if (before.what != errand_.what) print_("ce texte était : " + before.what);
  return true;
}

void TextEntry::begin_whole(Errand errand, const std::string& text) {
  errand_ = std::move(errand);
  basis_ = errand_.basis;
  text_ = text;
  has_lines_ = true;
  is_resumed_ = false;
  prepare();
  finish();
  save();
}

void TextEntry::prepare() {
  const std::uint64_t number = ++errands_;
  if (!errand_.prepare) return;
  errand_.prepare([this, number](const std::string& start) {
    if (number == errands_) prepared(start);
  });
}

void TextEntry::prepared(const std::string& start) {
  if (stage_ == Stage::asking && review() != shown_) return show();
  if (stage_ != Stage::gathering || has_lines_ || start.empty()) return;
  text_ = start;
  finish();
}

std::string TextEntry::prompt() const {
  if (stage_ == Stage::gathering) return "« . » termine | ";
  if (!fault().empty()) return "modifier / non / jeter ? ";
  const std::string first = !shown_.change.empty()  ? "vu"
                            : shown_.doubts.empty() ? "oui"
                                                    : "confirmer";
  return first + " / non / modifier / jeter ? ";
}

bool TextEntry::take(const std::string& line) {
  if (stage_ == Stage::gathering) {
    line == "." ? finish() : add(line);
    return false;
  }
  const bool is_unwanted = std::exchange(is_unwanted_, false);
  const std::string answer = support::lower_case(line.substr(0, line.find(' ')));
  if (answer == "modifier" || answer == "m" || answer == "editeur" || answer == "éditeur") {
    return true;
  }
  const std::string wrong = fault();
  if (wrong.empty() && (answer == "oui" || answer == "o" || answer == "confirmer")) {
    confirm(answer == "confirmer");
  } else if (answer == "vu" && !shown_.change.empty()) {
    if (review().change == shown_.change) errand_.acknowledge();
    show();
  } else if (answer == "retaper") {
    start_over();
  } else if (answer == "non" || answer == "n") {
    put_aside();
  } else if (answer == "jeter") {
    throw_away(is_unwanted);
  } else {
    print_(
        (wrong.empty() ? "oui : l'envoyer" : wrong) +
        " ; non : le garder ici, sans l'envoyer ; modifier : l'ouvrir dans votre éditeur ; jeter : "
        "l'effacer");
  }
  return false;
}

void TextEntry::confirm(bool overrides_doubts) {
  if (review() != shown_) {
    print_("rien n'est envoyé : la demande a changé depuis cette relecture");
    return show();
  }
  if (!shown_.change.empty()) {
    return print_(
        "rien n'est envoyé : la demande a été modifiée ; vu : vous en avez pris connaissance");
  }
  if (!shown_.doubts.empty() && !overrides_doubts) {
    return print_("rien n'est envoyé : " + shown_.doubts.front().text +
                  " ; confirmer : l'envoyer quand même ; modifier : le corriger");
  }
  send();
}

/// Only of a text that the errand supplied: what was typed is dropped by `jeter` alone.
void TextEntry::start_over() {
  if (has_lines_) return print_("retaper : ce texte est le vôtre, modifier ou jeter");
  text_.clear();
  stage_ = Stage::gathering;
  print_(errand_.what + " : tapez-le ou collez-le ; une ligne « . » seule le termine");
}

void TextEntry::paste(const std::string& lines) {
  const std::string pasted = without_last_end(plain(lines));
  add(pasted);
  print_("collé : " + size_of(pasted));
}

void TextEntry::add(const std::string& lines) {
  text_ += (has_lines_ ? "\n" : "") + lines;
  has_lines_ = true;
  save();
}

void TextEntry::finish() {
  shown_ = {};
  const std::string wrong = fault();
  stage_ = confirms_ ? Stage::asking : Stage::none;
  is_unwanted_ = false;
  if (confirms_) return show();
  if (wrong.empty()) return send();
  print_(errand_.what + " : rien n'est envoyé, " + wrong);
}

void TextEntry::replace(const std::string& text) {
  text_ = encoding_of(text) == "UTF-8" ? without_last_end(plain(text)) : text;
  has_lines_ = true;
  save();
  finish();
}

std::string TextEntry::kept_critical(const std::string& exam) const {
  if (const auto stored_draft = stored_.find(exam); stored_draft != stored_.end())
    return stored_draft->second.critical;
  std::string critical;
  for (const auto& [number, sent] : sent_) {
    if (sent.exam == exam) critical = sent.draft.critical;
  }
  return critical;
}

Draft TextEntry::to_keep() const {
  Draft draft{errand_.what, text_, errand_.critical, errand_.word, basis_};
  const auto stored_draft = stored_.find(errand_.exam);
  if (stored_draft == stored_.end()) return draft;
  if (!is_resumed_ || is_blank(text_)) return joined(stored_draft->second, std::move(draft));
  stay_critical(stored_draft->second, draft);
  return draft;
}

void TextEntry::save() {
  if (!save_) return;
  Drafts all = stored_;
  if (is_open() && !is_blank(text_)) all[errand_.exam] = to_keep();
  for (const auto& [number, sent] : sent_) join(all, sent.exam, sent.draft);
  is_saved_ = save_(all);
}

const char* TextEntry::draft_location() const {
  return is_saved_ ? ", gardé sur cette machine" : "";
}

void TextEntry::put_aside() {
  stage_ = Stage::none;
  if (is_blank(text_)) return print_("rien n'est envoyé");
  const Draft all = to_keep();
  const bool is_another = all.text != text_;
  stored_[errand_.exam] = all;
  save();
  print_(std::string("rien n'est envoyé, ") +
         (is_another ? "ce texte est gardé à la suite de celui d'avant" : "le texte est gardé") +
         " : " + how_to_resume(errand_.exam, all) +
         (is_saved_ ? "" : ", tant que ce poste est ouvert"));
}

void TextEntry::throw_away(bool is_certain) {
  const bool is_sent = std::any_of(sent_.begin(), sent_.end(), [this](const auto& entry) {
    return entry.second.exam == errand_.exam && entry.second.draft.text == text_;
  });
  if (is_sent) return print_("jeter : rien n'est fait, ce texte est déjà en route");
  if (!is_certain) {
    is_unwanted_ = true;
    return print_("ce texte sera PERDU. jeter encore : c'est voulu");
  }
  stage_ = Stage::none;
  if (is_resumed_) stored_.erase(errand_.exam);
  save();
  print_("texte jeté, rien n'est envoyé");
}

void TextEntry::leave() {
  if (std::exchange(has_left_, true)) return;
  if (is_open()) {
    print_(errand_.what + " : RIEN N'EST ENVOYÉ" + draft_location() + '\n' +
           without_last_end(framed(text_)));
  }
  const auto print_one = [this](const std::string& exam, const std::string& text) {
    print_(exam + " : ce texte n'est pas confirmé" + draft_location() + '\n' +
           without_last_end(framed(text)));
  };
  for (const auto& [exam, draft] : stored_) {
    const bool is_shown = is_open() && is_resumed_ && exam == errand_.exam;
    if (!is_shown) print_one(exam, draft.text);
  }
  for (const auto& [number, sent] : sent_) print_one(sent.exam, sent.draft.text);
  if (is_open() && !is_blank(text_)) stored_[errand_.exam] = to_keep();
  stage_ = Stage::none;
}

std::string TextEntry::fault() const {
  if (is_blank(text_)) return "rien n'est écrit";
  const std::string_view encoding = encoding_of(text_);
  if (encoding != "UTF-8") return "ce texte est en " + std::string(encoding) + ", pas en UTF-8";
  if (text_.size() <= limits::report_bytes) return shown_.refusal;
  return size_of(text_) + " : " + std::to_string(limits::report_bytes) + " octets au plus";
}

Review TextEntry::review() const {
  Review out;
  out.text = text_;
  if (errand_.review) out = errand_.review(text_);
  if (basis_ == errand_.basis) return out;
  out.doubts.push_back(
      {"other_draft", errand_.basis == 0
                          ? "ce brouillon était à contresigner"
                          : "ce brouillon ne part peut-être pas du texte à relire actuel (pour "
                            "celui-ci : non, puis contresigner --tel-quel)"});
  return out;
}

void TextEntry::show() {
  shown_ = review();
  const std::string wrong = fault();
  if (!wrong.empty()) return print_(errand_.what + " : " + wrong);
  std::string all =
      errand_.what + " :\n" + framed(shown_.text) + errand_.what + ", " + size_of(text_);
  if (shown_.is_respelled) {
    all += "\ndes caractères sont écrits autrement pour l'hôpital : il lira le texte ci-dessus";
  }
  for (const std::string& note : shown_.notes) all += '\n' + note;
  for (const Review::Doubt& doubt : shown_.doubts) all += "\n!! ATTENTION : " + doubt.text;
  if (!shown_.change.empty()) all += "\n!! " + shown_.change;
  print_(all);
}

void TextEntry::send() {
  stage_ = Stage::none;
  const auto stored_draft = stored_.find(errand_.exam);
  const bool is_it =
      stored_draft != stored_.end() && (is_resumed_ || text_.contains(stored_draft->second.text));
  if (is_it) stored_.erase(stored_draft);  // else it is another text, which stays
  const std::uint64_t number = ++last_sent_;
  sent_[number] = {errand_.exam, {errand_.what, text_, errand_.critical, errand_.word, basis_}};
  save();
  const Errand errand = errand_;
  errand.send(text_, [this, number](bool done) { answered(number, done); });
}

void TextEntry::answered(std::uint64_t number, bool done) {
  const auto at = sent_.find(number);
  if (at == sent_.end()) return;
  const Sent sent = std::move(at->second);
  sent_.erase(at);
  if (!done) join(stored_, sent.exam, sent.draft);
  save();
  if (!done && confirms_) {
    print_("le texte est gardé : " + how_to_resume(sent.exam, stored_.at(sent.exam)));
  }
}

void TextEntry::taken(const std::string& exam, const std::string& text) {
  const auto is_it = [&](const auto& entry) {
    return entry.second.exam == exam && entry.second.draft.text == text;
  };
  const auto stored_draft = stored_.find(exam);
  const bool is_stored = stored_draft != stored_.end() && stored_draft->second.text == text;
  if (is_stored) stored_.erase(stored_draft);
  if (std::erase_if(sent_, is_it) > 0 || is_stored) save();
}

void TextEntry::is_resumed_by(const std::string& exam, const std::string& word) {
  for (auto& [number, sent] : sent_) {
    if (sent.exam == exam) sent.draft.word = word;
  }
}

}  // namespace vigie::cli
