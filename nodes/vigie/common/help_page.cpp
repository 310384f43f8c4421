#include "nodes/vigie/common/help_page.hpp"

#include <sstream>

namespace vigie::cli {
namespace {

constexpr std::size_t columns_max = 100;
constexpr std::size_t verb_columns = 14;

/// With line ends where a line would have more than `columns`.
std::string folded(const std::string& text, std::size_t columns) {
  std::string out;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line); out += '\n') {
    std::istringstream words(line);
    std::size_t used = 0;
    for (std::string word; words >> word; used += word.size()) {
      const bool fits = used + 1 + word.size() <= columns;
      if (used > 0) out += fits ? ' ' : '\n';
      used = used > 0 && fits ? used + 1 : 0;
      out += word;
    }
  }
  if (!out.empty() && text.back() != '\n') out.pop_back();
  return out;
}

std::string help_row(const std::string& name, const std::string& meaning, std::size_t indent) {
  std::ostringstream out;
  CLI::detail::format_help(out, name, folded(meaning, columns_max - indent), indent);
  return out.str();
}

}  // namespace

std::string HelpPage::make_description(const CLI::App* verb) const {
  return folded(verb->get_description(), columns_max) + '\n';
}

std::string HelpPage::make_subcommand(const CLI::App* verb) const {
  const std::string all = verb->get_description();
  return help_row(verb->get_name(), all.substr(0, all.find('\n')), verb_columns);
}

std::string HelpPage::make_option(const CLI::Option* option, bool is_positional) const {
  return help_row(make_option_name(option, is_positional) + make_option_opts(option),
                  make_option_desc(option), get_column_width());
}

std::string HelpPage::make_footer(const CLI::App* verb) const {
  return folded(verb->get_footer(), columns_max) + '\n';
}

}  // namespace vigie::cli
