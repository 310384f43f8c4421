#include "nodes/vigie/terminal/editor.hpp"

#include <spawn.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <iterator>

namespace vigie::cli {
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
    struct stat info {};
    const bool is_ours = name.size() == pattern.size() && name.starts_with("vigie-") &&
                         name.ends_with(".txt") && ::lstat(file->path().c_str(), &info) == 0 &&
                         info.st_uid == ::getuid() && info.st_mode == (S_IFREG | 0600);
    if (is_ours && std::time(nullptr) - info.st_mtime > week) ::unlink(file->path().c_str());
  }
}

}  // namespace

Result<std::unique_ptr<Editor>> Editor::open(const std::string& text) {
  std::unique_ptr<Editor> editor(new Editor);
  struct sigaction ignore {};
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
  std::ifstream file(file_, std::ios::binary);
  return std::string(std::istreambuf_iterator<char>(file), {});
}

}  // namespace vigie::cli
