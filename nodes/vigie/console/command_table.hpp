// A console's commands are one table, which gives their dispatch, their help and their completion.
#pragma once

#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace vigie::cli {

/// A line of input, split at its first space.
struct TypedLine {
  explicit TypedLine(std::string line)
      : text(std::move(line)),
        word(text.substr(0, text.find(' '))),
        rest(word == text ? std::string() : text.substr(word.size() + 1)) {}

  std::string text, word, rest;
};

using LineHandler = std::function<void(const TypedLine&)>;

struct TableRow {
  std::string usage;         ///< The name, then the arguments: "prendre N".
  std::string_view meaning;  ///< If empty, the command works but is not listed.
  /// A handler without a parameter does not match a line with arguments.
  std::variant<std::function<void()>, LineHandler> handler = {};
  bool takes_text = false;  ///< A report of many lines may follow.

  std::string name() const { return TypedLine(usage).word; }
};

using CommandTable = std::vector<TableRow>;

inline CommandTable concatenated(std::initializer_list<CommandTable> parts) {
  CommandTable table;
  for (const CommandTable& part : parts) table.insert(table.end(), part.begin(), part.end());
  return table;
}

/// The rows that help and completion show.
inline CommandTable listed(CommandTable table) {
  std::erase_if(table, [](const TableRow& row) { return row.meaning.empty(); });
  return table;
}

/// Runs the first row that matches. Returns false if there is none.
inline bool dispatch(const CommandTable& table, const TypedLine& line) {
  for (const TableRow& row : table) {
    const auto* handler = std::get_if<LineHandler>(&row.handler);
    if (row.name() != (handler ? line.word : line.text)) continue;
    handler ? (*handler)(line) : std::get<0>(row.handler)();
    return true;
  }
  return false;
}

}  // namespace vigie::cli
