#include "nodes/vigie/data/tables/import_text.hpp"

#include <algorithm>
#include <map>
#include <ostream>
#include <set>
#include <span>

#include "messages/support/text.hpp"
#include "nodes/office/tables/cells/words.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {
namespace {

class ImportWriter {
 public:
  ImportWriter(std::ostream& out, const replies::ImportPreview& preview, Language language)
      : out_(out), preview_(preview), language_(language) {}

  void write() const {
    for (const auto& block : preview_.blocks) write_block(block);
    for (const auto& period : preview_.periods)
      line(in("replaces the shifts of ", "remplace les gardes de ") + period);
    for (const auto& change : preview_.changes)
      line(sign(change.action) + change.subject + ": " + change.detail);
    write_calendar();
    for (const auto& one : preview_.warnings)
      line(place(one) + in("warning: ", "attention : ") + one.text);
    for (const auto& one : preview_.problems) line(place(one) + one.text);
    line(summary());
    out_.flush();
  }

 private:
  using Cells = std::vector<std::string>;

  std::string in(const char* english, const char* french) const {
    return language_ == Language::french ? french : english;
  }
  void line(const std::string& text) const { out_ << on_one_line(text) << '\n'; }

  static std::string sign(const std::string& kind) {
    static const std::map<std::string, std::string> prefixes = {
        {"added", "+ "}, {"changed", "~ "}, {"removed", "- "},
        {"kept", "= "},  {"gap", "! "},     {"unchanged", "  "}};
    return prefixes.at(kind);
  }

  void write_block(const replies::ImportBlock& block) const {
    line((block.id.empty() ? "" : '[' + block.id + "] ") + block.place);
    for (const auto& text : block.used) line(in("  used: ", "  utilisé : ") + text);
    for (const auto& text : block.unused) line(in("  not used: ", "  non utilisé : ") + text);
  }

  /// Days down, and up to three centres across.
  void write_calendar() const {
    std::span days(preview_.calendar);
    while (!days.empty() && days.front().entries.empty()) days = days.subspan(1);
    while (!days.empty() && days.back().entries.empty()) days = days.first(days.size() - 1);
    std::set<std::string> centres;
    for (const auto& day : days) {
      for (const auto& entry : day.entries) centres.insert(entry.centre);
    }
    centres.erase("");
    while (!centres.empty()) {
      Cells header = {in("Day", "Jour")};
      while (header.size() <= 3 && !centres.empty())
        header.push_back(centres.extract(centres.begin()).value());
      std::vector<Cells> rows = {header};
      for (const auto& day : days) add_day(day, header, rows);
      write_table(out_ << '\n', rows);
    }
    if (!days.empty()) out_ << '\n';
  }

  static void add_day(const replies::ImportDay& day, const Cells& header,
                      std::vector<Cells>& rows) {
    const std::size_t first = rows.size();
    rows.emplace_back(header.size()).front() = day.label;
    for (std::size_t column = 1; column < header.size(); ++column) {
      std::size_t row = first;
      for (const auto& entry : day.entries) {
        if (!entry.centre.empty() && entry.centre != header[column]) continue;
        if (row == rows.size()) rows.emplace_back(header.size());
        rows[row++][column] = on_one_line(entry.hours + ' ' + sign(entry.kind) + entry.text);
      }
    }
  }

  /// "roster.xlsx, January, row 12, column C (Start): "
  std::string place(const replies::ImportProblem& problem) const {
    Cells parts = {problem.file, problem.sheet};
    if (problem.row) parts.push_back(in("row ", "ligne ") + std::to_string(problem.row));
    if (!problem.column.empty()) {
      parts.push_back(in("column ", "colonne ") + problem.column +
                      (problem.heading.empty() ? "" : " (" + problem.heading + ')'));
    }
    const std::string text = support::join_filled(parts, ", ");
    return text.empty() ? text : text + ": ";
  }

  std::string summary() const {
    if (preview_.problem_count > 0) {
      return tables::counted(preview_.problem_count, in("error", "erreur"),
                             in("errors", "erreurs")) +
             in("; nothing was imported", " ; rien n'a été importé");
    }
    const auto count = [&](const std::string& action) {
      return std::ranges::count(preview_.changes, action, &replies::ImportChange::action);
    };
    const auto if_any = [&](auto number, const char* english, const char* french) {
      return number == 0 ? "" : in(english, french) + std::to_string(number);
    };
    const sheets::Message counts =
        support::bilingual("to add: {}, to change: {}, to remove: {}, unchanged: {}",
                           "à ajouter : {}, à modifier : {}, à retirer : {}, sans changement : {}",
                           count("added"), count("changed"), count("removed"), preview_.unchanged);
    return counts.in(language_) +
           if_any(count("kept"), ", kept as swapped: ", ", échanges conservés : ") +
           if_any(preview_.warning_count, "; warnings: ", " ; points à vérifier : ") +
           if_any(preview_.removals_to_confirm,
                  "; removals to confirm: ", " ; retraits à confirmer : ");
  }

  std::ostream& out_;
  const replies::ImportPreview& preview_;
  Language language_;
};

}  // namespace

void write_import_preview(std::ostream& out, const replies::ImportPreview& preview,
                          Language language) {
  ImportWriter(out, preview, language).write();
}

}  // namespace vigie::cli
