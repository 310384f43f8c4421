#include "nodes/vigie/terminal/console_input.hpp"

#include <csignal>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <utility>

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

Result<std::string> text_in_file(const std::string& file) {
  std::error_code failed;
  const auto bytes = std::filesystem::file_size(file, failed);
  if (failed) return Error{Errc::not_found, file + " : pas de tel fichier"};
  if (bytes > 1024 * 1024)
    return Error{Errc::bad_value, file + " : trop long pour un compte rendu"};
  std::ifstream in(file, std::ios::binary);
  const std::string text(std::istreambuf_iterator<char>(in), {});
  if (in.bad() || !in.is_open()) return Error{Errc::io_error, file + " : illisible"};
  const std::string_view encoding = encoding_of(text);
  if (encoding == "UTF-8") return without_last_end(plain(text));
  return Error{Errc::bad_value, file + " est en " + std::string(encoding) + ", pas en UTF-8"};
}

ConsoleInput::ConsoleInput(bool may_edit, Desk desk)
    : desk_(std::move(desk)),
      terminal_(may_edit ? Terminal::open([this](const std::string& before) {
        return complete(before, desk_.words(), numbers_);
      })
                         : nullptr),
      is_interactive_(terminal_ != nullptr),
      drafts_(desk_.texts),
      writing_(is_interactive_ ? TextEntry(true, desk_.print, drafts_.read(),
                                           [this](const Drafts& all) { return drafts_.write(all); })
                               : TextEntry(false, desk_.print)) {
  if (!terminal_) return;
  show_through([this](const std::string& text) { terminal_->print(text); });
  ask();
}

void ConsoleInput::ask() {
  const bool is_text = writing_.is_open();
  terminal_->ask(is_text ? writing_.prompt() : desk_.name + " > ", is_text);
}

ConsoleInput::~ConsoleInput() { close(); }

void ConsoleInput::close() {
  editor_.reset();  // it has the screen
  if (terminal_) show_through({});
  terminal_.reset();
  writing_.leave();
}

void ConsoleInput::note(const std::string& number) {
  if (is_interactive_ && !number.empty()) numbers_.insert(number);
}

void ConsoleInput::poll() {
  if (editor_) return look_at_editor();
  if (!terminal_) return read_pipe();
  if (writing_.is_open()) ask();  // a reply from the node may have changed what is asked
  while (!has_ended_ && !editor_) {
    const auto typed = terminal_->typed();
    if (!typed) return;
    take(*typed);
    ask();
  }
}

void ConsoleInput::read_pipe() {
  while (auto line = typed_line(has_ended_)) take_line(*line);
}

void ConsoleInput::take(const Typed& typed) {
  switch (typed.kind) {
    case Typed::Kind::line:
      return take_line(typed.line);
    case Typed::Kind::paste:
      return take_paste(typed);
    case Typed::Kind::interrupt:
      if (writing_.is_open()) return writing_.put_aside();
      return void(std::raise(SIGINT));
    case Typed::Kind::end:
      if (writing_.is_gathering()) return writing_.finish();
      return writing_.is_open() ? writing_.put_aside() : desk_.word("quitter");
    case Typed::Kind::foreign:
      is_spoiled_ = !writing_.is_open();
      return desk_.print("votre terminal n'écrit pas en UTF-8 : ce signe n'est pas pris");
    case Typed::Kind::gone:
      has_ended_ = true;
  }
}

void ConsoleInput::take_last() {
  const std::string line = terminal_ ? terminal_->line() : std::string();
  const bool begins_text = !writing_.is_open() && desk_.takes_text(line.substr(0, line.find(' ')));
  if (!line.empty() && (writing_.is_gathering() || begins_text)) take_line(line);
}

void ConsoleInput::take_line(const std::string& typed) {
  const std::string_view encoding = encoding_of(typed);
  if (encoding != "UTF-8") {
    return desk_.print("rien n'est fait : cette ligne est en " + std::string(encoding) +
                       ", pas en UTF-8");
  }
  std::string line = plain(typed);
  if (line.ends_with('\n')) line.pop_back();
  if (writing_.is_open()) {
    if (writing_.take(line)) edit();
    return;
  }
  if (std::exchange(is_spoiled_, false) && terminal_) {
    terminal_->fill(line);
    return desk_.print(
        "rien n'est fait : il manque un signe à cette ligne. Relisez-la, puis Entrée");
  }
  line.erase(0, line.find_first_not_of(" \t"));
  line.erase(line.find_last_not_of(" \t") + 1);
  desk_.word(line);
}

/// Lines that were pasted are a text. They are never words of the desk.
void ConsoleInput::take_paste(const Typed& typed) {
  if (writing_.is_gathering()) return writing_.paste(typed.line + typed.pasted);
  const std::string word = typed.line.substr(0, typed.line.find_last_not_of(' ') + 1);
  if (writing_.is_open() || !desk_.takes_text(word.substr(0, word.find(' ')))) {
    desk_.print(
        desk_.takes_text("signer")
            ? "rien n'est fait : un texte est collé. Un compte rendu ? D'abord signer, puis "
              "collez"
            : "rien n'est fait : plusieurs lignes sont venues d'un coup. Une à la fois");
    const bool is_all_pasted = typed.pasted.starts_with('\n');  // where pastes have no marks
    return terminal_->fill(is_all_pasted ? "" : typed.line);
  }
  pasted_ = typed;
  desk_.word(word);
  if (std::exchange(pasted_, {})) desk_.print("le collage n'est pas pris");
}

void ConsoleInput::write(Errand errand, const std::string& begun) {
  const auto behind = std::exchange(pasted_, {});
  if (!behind) return writing_.begin(std::move(errand), begun);
  const bool is_apart = !begun.empty() && behind->line.ends_with(' ');
  writing_.begin(std::move(errand), begun, (is_apart ? " " : "") + behind->pasted);
}

void ConsoleInput::write_whole(Errand errand, const std::string& text) {
  writing_.begin_whole(std::move(errand), text);
}

void ConsoleInput::edit() {
  terminal_->lend();
  auto opened = Editor::open(writing_.text());
  if (opened) return void(editor_ = std::move(*opened));
  terminal_->resume();
  desk_.print(opened.error().what);
}

void ConsoleInput::look_at_editor() {
  const auto left = editor_->closed();
  if (!left) return;
  editor_.reset();
  terminal_->resume();
  if (*left) {
    writing_.replace(**left);
  } else {
    desk_.print(left->error().what);
  }
  ask();
}

}  // namespace vigie::cli
