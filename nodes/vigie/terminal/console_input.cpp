#include "nodes/vigie/terminal/console_input.hpp"

#include <spawn.h>
#include <sys/stat.h>
#include <sys/types.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "messages/support/text.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "storage/files/files.hpp"

namespace vigie::cli {

/// Runs the user's editor on a text while the console keeps running.
class Editor {
 public:
  /// Opens $VISUAL, or $EDITOR, or the machine's, with `text`, in a file that only they can read.
  /// @errors io_error: there is no place for the file, or nothing can be started.
  static Result<std::unique_ptr<Editor>> open(const std::string& text);
  /// Ends it if it is still there, and removes the file.
  ~Editor();
  Editor(const Editor&) = delete;
  Editor& operator=(const Editor&) = delete;

  /// What it leaves once it is closed; until then nothing.
  /// @errors not_found: there is no editor. io_error: it failed, the text is what it was.
  std::optional<Result<std::string>> closed();

 private:
  Editor() = default;

  std::string file_;
  pid_t process_ = 0;
  struct sigaction interrupt_{};  ///< what Ctrl-C did before
};

namespace {

constexpr const char* opens_editor = R"(exec ${VISUAL:-${EDITOR:-editor}} "$1")";

/// As a shell starts it: Ctrl-C and a closed pipe do what they do by default.
int start_editor(pid_t& process, const std::string& file) {
  sigset_t defaults;
  ::sigemptyset(&defaults);
  ::sigaddset(&defaults, SIGINT);
  ::sigaddset(&defaults, SIGPIPE);
  posix_spawnattr_t how;
  ::posix_spawnattr_init(&how);
  ::posix_spawnattr_setsigdefault(&how, &defaults);
  ::posix_spawnattr_setflags(&how, POSIX_SPAWN_SETSIGDEF);
  std::string words[] = {"sh", "-c", opens_editor, "sh", file};
  char* argv[] = {words[0].data(), words[1].data(), words[2].data(),
                  words[3].data(), words[4].data(), nullptr};
  const int failed = ::posix_spawn(&process, "/bin/sh", nullptr, &how, argv, environ);
  ::posix_spawnattr_destroy(&how);
  return failed;
}

/// A console that is killed while its editor is open leaves the report's file behind.
void remove_old_editor_files(const std::string& folder) {
  constexpr std::time_t week = 7 * 24 * 3600;
  constexpr std::string_view pattern = "vigie-XXXXXX.txt";
  std::error_code failed;
  for (std::filesystem::directory_iterator file{folder, failed}, end; !failed && file != end;
       file.increment(failed)) {
    const std::string name = file->path().filename();
    struct stat info{};
    const bool is_ours = name.size() == pattern.size() && name.starts_with("vigie-") &&
                         name.ends_with(".txt") && ::lstat(file->path().c_str(), &info) == 0 &&
                         info.st_uid == ::getuid() && info.st_mode == (S_IFREG | 0600);
    if (is_ours && std::time(nullptr) - info.st_mtime > week) ::unlink(file->path().c_str());
  }
}

}  // namespace

Result<std::unique_ptr<Editor>> Editor::open(const std::string& text) {
  std::unique_ptr<Editor> editor(new Editor);
  struct sigaction ignore{};
  ignore.sa_handler = SIG_IGN;  // it is the editor's
  ::sigaction(SIGINT, &ignore, &editor->interrupt_);
  const char* own = std::getenv("XDG_RUNTIME_DIR");  // in memory, mostly
  const std::string folder = own && *own ? own : "/tmp";
  remove_old_editor_files(folder);
  std::string name = folder + "/vigie-XXXXXX.txt";
  const int file = ::mkstemps(name.data(), 4);
  if (file < 0) return Error{Errc::io_error, name + " : " + std::strerror(errno)};
  editor->file_ = name;
  ::close(file);
  std::ofstream(name, std::ios::binary) << text;
  if (const int failed = start_editor(editor->process_, name); failed != 0) {
    return Error{Errc::io_error, std::string("l'éditeur : ") + std::strerror(failed)};
  }
  return editor;
}

Editor::~Editor() {
  if (process_ > 0) {
    ::kill(process_, SIGTERM);
    ::waitpid(process_, nullptr, 0);
  }
  if (!file_.empty()) ::unlink(file_.c_str());
  ::sigaction(SIGINT, &interrupt_, nullptr);
}

std::optional<Result<std::string>> Editor::closed() {
  int status = 0;
  if (::waitpid(process_, &status, WNOHANG) == 0) return std::nullopt;
  process_ = 0;
  const int code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  if (code == 127) return Error{Errc::not_found, "pas d'éditeur : EDITOR ou VISUAL le nomme"};
  if (code != 0) return Error{Errc::io_error, "l'éditeur a échoué : le texte est ce qu'il était"};
  return files::read(file_).value_or("");
}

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

ConsoleInput::ConsoleInput(bool may_edit, Callbacks callbacks)
    : callbacks_(std::move(callbacks)),
      terminal_(may_edit ? Terminal::open([this](const std::string& before) {
        return complete(before, callbacks_.words(), numbers_);
      })
                         : nullptr),
      is_interactive_(terminal_ != nullptr),
      drafts_(callbacks_.texts),
      writing_(is_interactive_ ? TextEntry(true, callbacks_.print, drafts_.read(),
                                           [this](const Drafts& all) { return drafts_.write(all); })
                               : TextEntry(false, callbacks_.print)) {
  if (!terminal_) return;
  show_through([this](const std::string& text) { terminal_->print(text); });
  ask();
}

void ConsoleInput::ask() {
  const bool is_text = writing_.is_open();
  terminal_->ask(is_text ? writing_.prompt() : callbacks_.name + " > ", is_text);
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
  if (editor_) return poll_editor();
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
      return writing_.is_open() ? writing_.put_aside() : callbacks_.word("quitter");
    case Typed::Kind::foreign:
      is_spoiled_ = !writing_.is_open();
      return callbacks_.print("votre terminal n'écrit pas en UTF-8 : ce signe n'est pas pris");
    case Typed::Kind::gone:
      has_ended_ = true;
  }
}

void ConsoleInput::take_last() {
  const std::string line = terminal_ ? terminal_->line() : std::string();
  const bool begins_text =
      !writing_.is_open() && callbacks_.takes_text(line.substr(0, line.find(' ')));
  if (!line.empty() && (writing_.is_gathering() || begins_text)) take_line(line);
}

void ConsoleInput::take_line(const std::string& typed) {
  const std::string_view encoding = encoding_of(typed);
  if (encoding != "UTF-8") {
    return callbacks_.print("rien n'est fait : cette ligne est en " + std::string(encoding) +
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
    return callbacks_.print(
        "rien n'est fait : il manque un signe à cette ligne. Relisez-la, puis Entrée");
  }
  callbacks_.word(std::string(support::trim(line, " \t")));
}

/// Lines that were pasted are a text. They are never words of the desk.
void ConsoleInput::take_paste(const Typed& typed) {
  if (writing_.is_gathering()) return writing_.paste(typed.line + typed.pasted);
  const std::string word = typed.line.substr(0, typed.line.find_last_not_of(' ') + 1);
  if (writing_.is_open() || !callbacks_.takes_text(word.substr(0, word.find(' ')))) {
    callbacks_.print(
        callbacks_.takes_text("signer")
            ? "rien n'est fait : un texte est collé. Un compte rendu ? D'abord signer, puis "
              "collez"
            : "rien n'est fait : plusieurs lignes sont venues d'un coup. Une à la fois");
    const bool is_all_pasted = typed.pasted.starts_with('\n');  // where pastes have no marks
    return terminal_->fill(is_all_pasted ? "" : typed.line);
  }
  pasted_ = typed;
  callbacks_.word(word);
  if (std::exchange(pasted_, {})) callbacks_.print("le collage n'est pas pris");
}

void ConsoleInput::write(Errand errand, const std::string& begun) {
  const auto behind = std::exchange(pasted_, {});
  if (!behind) return writing_.begin(std::move(errand), begun);
  const bool is_apart = !begun.empty() && behind->line.ends_with(' ');
  writing_.begin(std::move(errand), begun, (is_apart ? " " : "") + behind->pasted);
}

void ConsoleInput::edit() {
  terminal_->lend();
  auto opened = Editor::open(writing_.text());
  if (opened) return void(editor_ = std::move(*opened));
  terminal_->resume();
  callbacks_.print(opened.error().what);
}

void ConsoleInput::poll_editor() {
  const auto left = editor_->closed();
  if (!left) return;
  editor_.reset();
  terminal_->resume();
  if (*left) {
    writing_.replace(**left);
  } else {
    callbacks_.print(left->error().what);
  }
  ask();
}

}  // namespace vigie::cli
