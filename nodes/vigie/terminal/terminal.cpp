#include "nodes/vigie/terminal/terminal.hpp"

#include <histedit.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include <clocale>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <string_view>
#include <utility>

#include "messages/support/text.hpp"

namespace vigie::cli {
namespace {

constexpr std::string_view marks_pastes = "\x1b[?2004h", marks_none = "\x1b[?2004l";
constexpr wchar_t redraw_key = 0x12;            // ^R
constexpr std::size_t pasted_into_line = 1000;  ///< bytes: a longer line would fill the screen
constexpr auto silence = std::chrono::milliseconds{20};

termios terminal_before;  ///< the terminal as it was, for a signal that ends the process

void write_now(std::string_view bytes) {
  [[maybe_unused]] const auto written = ::write(STDOUT_FILENO, bytes.data(), bytes.size());
}

void leave_terminal(int signal) {
  ::tcsetattr(STDIN_FILENO, TCSANOW, &terminal_before);
  write_now(marks_none);
  std::signal(signal, SIG_DFL);
  std::raise(signal);
}

constexpr int deadly[] = {SIGQUIT, SIGABRT, SIGSEGV};

/// Keys that move or change the line; of the others some would wait for a second key.
bool is_of_editor(wchar_t key) {
  static constexpr std::wstring_view known =
      L"\x01\x02\x05\x06\x08\x0b\x0c\x0e\x10\x14\x15\x17\x19\x1c\x1d\x1f\x7f";
  return key >= 0x20 ? true : known.find(key) != std::wstring_view::npos;
}

}  // namespace

std::unique_ptr<Terminal> Terminal::open(Complete complete) {
  const char* kind = std::getenv("TERM");
  const bool can_edit = kind && *kind && std::string_view(kind) != "dumb";
  if (!can_edit || !::isatty(STDIN_FILENO) || !::isatty(STDOUT_FILENO)) return nullptr;
  if (!std::setlocale(LC_CTYPE, "C.UTF-8")) return nullptr;
  return std::unique_ptr<Terminal>(new Terminal(std::move(complete)));
}

Terminal::Terminal(Complete complete) : complete_(std::move(complete)) {
  ::tcgetattr(STDIN_FILENO, &terminal_before);
  for (const int signal : deadly) std::signal(signal, leave_terminal);
  // A terminal that is gone shows when it is read. What was signed may be nowhere else than here.
  std::signal(SIGHUP, [](int) {});
  line_ = ::el_init("vigie", stdin, stdout, stderr);
  history_ = ::history_init();
  set_up();
  ::el_set(line_, EL_UNBUFFERED, 1);
  write_now(marks_pastes);
}

void Terminal::set_up() {
  ::el_set(line_, EL_CLIENTDATA, this);
  ::el_set(line_, EL_PROMPT, &Terminal::prompt_of);
  ::el_set(line_, EL_GETCFN, &Terminal::next_key);
  ::el_set(line_, EL_EDITOR, "emacs");
  // Ctrl-C, Ctrl-S and Ctrl-Z are keys: a desk that stands still loses what is in hand. A line's
  // end comes as it is sent.
  ::el_set(line_, EL_SETTY, "-d", "-isig", "-ixon", "-icrnl", "-inlcr", nullptr);
  ::el_set(line_, EL_BIND, "^R", "ed-redisplay", nullptr);
  ::el_set(line_, EL_BIND, "^_", "ed-delete-next-char", nullptr);
  ::el_set(line_, EL_BIND, "^\\", "ed-prev-word", nullptr);
  ::el_set(line_, EL_BIND, "^]", "em-next-word", nullptr);
  HistEvent event;
  ::history(history_, &event, H_SETSIZE, 200);
  ::history(history_, &event, H_SETUNIQUE, 1);
  ::el_set(line_, EL_HIST, ::history, history_);
}

Terminal::~Terminal() {
  if (!is_lent_) lend();
  std::fwrite(above_.data(), 1, above_.size(), stdout);
  std::fflush(stdout);
  ::el_end(line_);
  ::history_end(history_);
  for (const int signal : deadly) std::signal(signal, SIG_DFL);
  std::signal(SIGHUP, SIG_DFL);
}

char* Terminal::prompt_of(editline* line) {
  Terminal* self = nullptr;
  ::el_get(line, EL_CLIENTDATA, &self);
  // The line has been cleared and is about to be drawn again: this is the place above it.
  std::fwrite(self->above_.data(), 1, self->above_.size(), stdout);
  self->above_.clear();
  return self->prompt_.data();
}

int Terminal::next_key(editline* line, wchar_t* key) {
  Terminal* self = nullptr;
  ::el_get(line, EL_CLIENTDATA, &self);
  *key = std::exchange(self->key_, 0);
  return *key == 0 ? 0 : 1;
}

void Terminal::feed(wchar_t key) {
  key_ = key;
  int bytes = 0;
  ::el_gets(line_, &bytes);
}

void Terminal::redraw() { feed(redraw_key); }

void Terminal::ask(const std::string& prompt, bool is_text) {
  is_text_ = is_text;
  if (prompt == prompt_) return;
  prompt_ = prompt;
  if (!is_lent_) redraw();
}

void Terminal::print(const std::string& text) {
  above_ += text + '\n';
  if (!is_lent_) return redraw();
  if (text.contains('\a')) write_now("\a");
}

void Terminal::lend() {
  const std::string prompt = std::exchange(prompt_, "");
  fill("");
  prompt_ = prompt;
  is_lent_ = true;
  ::el_set(line_, EL_UNBUFFERED, 0);
  write_now(marks_none);
}

void Terminal::resume() {
  is_lent_ = false;
  ::el_set(line_, EL_UNBUFFERED, 1);
  write_now(marks_pastes);
}

void Terminal::read() {
  winsize size{};
  ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size);
  if (size.ws_col != columns_ || size.ws_row != rows_) {
    const bool is_new = columns_ != 0;
    columns_ = size.ws_col;
    rows_ = size.ws_row;
    if (is_new) ::el_resize(line_), write_now("\r\x1b[J"), ::el_set(line_, EL_REFRESH);
  }
  std::string bytes;
  for (pollfd in{STDIN_FILENO, POLLIN, 0}; ::poll(&in, 1, 0) > 0;) {
    char some[4096];
    const ssize_t n = ::read(STDIN_FILENO, some, sizeof some);
    is_gone_ = n <= 0;
    if (is_gone_) break;
    bytes.append(some, static_cast<std::size_t>(n));
  }
  const auto now = std::chrono::steady_clock::now();
  if (bytes.empty() && now - last_input_at_ < silence) return;
  if (!bytes.empty()) last_input_at_ = now;
  for (Keystroke& stroke : strokes_.take(bytes)) waiting_.push_back(std::move(stroke));
}

std::optional<Typed> Terminal::typed() {
  if (is_lent_) return std::nullopt;
  if (waiting_.empty()) read();
  while (!waiting_.empty()) {
    const Keystroke stroke = std::move(waiting_.front());
    waiting_.pop_front();
    if (auto done = act(stroke)) return done;
  }
  if (is_gone_) return Typed{Typed::Kind::gone};
  return std::nullopt;
}

std::optional<Typed> Terminal::act(const Keystroke& stroke) {
  if (stroke.kind == Keystroke::Kind::key) return act(stroke.key);
  if (stroke.kind == Keystroke::Kind::foreign) return Typed{Typed::Kind::foreign};
  if (stroke.kind == Keystroke::Kind::enter) return Typed{Typed::Kind::line, take_line()};
  std::string text = plain_paste(stroke.text);
  const auto end = text.find('\n');
  const bool is_one_line = end == std::string::npos || end + 1 == text.size();
  if (is_one_line && text.size() <= pasted_into_line) {  // they may go on with it
    insert(text.substr(0, end));
    return std::nullopt;
  }
  Typed typed{Typed::Kind::paste, before(), text + after()};
  fill("");
  return typed;
}

std::optional<Typed> Terminal::act(wchar_t key) {
  const bool is_empty = before().empty() && after().empty();
  if (key == control::interrupt) {
    if (is_empty) return Typed{Typed::Kind::interrupt};
    fill("");
  } else if (key == control::end) {
    if (is_empty) return Typed{Typed::Kind::end};
    feed(control::delete_next);
  } else if (key == L'\t') {
    is_text_ ? insert("\t") : complete();
  } else if (is_text_ && (key == control::up || key == control::down)) {
    return std::nullopt;
  } else if (is_of_editor(key)) {
    feed(key);
  }
  return std::nullopt;
}

void Terminal::complete() {
  const Completion found = complete_(before());
  if (!found.more.empty()) return insert(found.more);
  if (!found.choices.empty()) print(support::join(found.choices, "  "));
}

std::string Terminal::before() const {
  const LineInfo* info = ::el_line(line_);
  return {info->buffer, info->cursor};
}

std::string Terminal::after() const {
  const LineInfo* info = ::el_line(line_);
  return {info->cursor, info->lastchar};
}

void Terminal::insert(const std::string& text) {
  ::el_insertstr(line_, text.c_str());
  redraw();
}

void Terminal::fill(const std::string& line) {
  const LineInfoW* info = ::el_wline(line_);
  ::el_cursor(line_, static_cast<int>(info->lastchar - info->cursor));
  ::el_deletestr(line_, static_cast<int>(info->lastchar - info->buffer));
  insert(line);
}

std::string Terminal::take_line() {
  const std::string line = before() + after();
  feed(L'\r');
  HistEvent event;
  if (!is_text_ && !line.empty()) ::history(history_, &event, H_ENTER, line.c_str());
  ::el_set(line_, EL_UNBUFFERED, 0);  // the next line begins
  ::el_set(line_, EL_UNBUFFERED, 1);
  return line;
}

}  // namespace vigie::cli
