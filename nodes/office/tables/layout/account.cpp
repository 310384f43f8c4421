#include "nodes/office/tables/layout/account.hpp"

#include <algorithm>
#include <utility>

namespace vigie::tables {

void CellRange::add(const Source& source) {
  if (top == 0) *this = {source.row, source.column, source.row, source.column};
  *this = {std::min(top, source.row), std::min(left, source.column), std::max(bottom, source.row),
           std::max(right, source.column)};
}

std::string CellRange::text() const {
  const std::string first = sheets::column_letters(left) + std::to_string(top);
  const std::string last = sheets::column_letters(right) + std::to_string(bottom);
  return first == last ? first : first + ':' + last;
}

void CellAccount::use(const Source& source, const Message& role) {
  if (!source) return;
  if (!ranges_.contains(role.english)) roles_.push_back(role);
  ranges_[role.english].add(source);
  if (!used_.insert(source.cell).second) return;
  if (source.cell->is_error ||
      is_listed(source.text(), "#N/A|#REF!|#NAME?|#NOM?|#VALUE!|#VALEUR!")) {
    refuse(source,
           {"a formula has failed or has no saved value; correct it and save the file again",
            "une formule est en erreur ou sans valeur enregistrée ; corrigez-la et réenregistrez"});
  }
  if (source.cell->is_struck && warned_.insert(std::to_string(source.row)).second) {
    warn(source,
         bilingual(
             "\"{}\" is struck through, but counts like any other text; delete what no longer "
             "applies",
             "« {} » est barré, mais compte comme tout autre texte ; effacez ce qui ne vaut plus",
             excerpt(source.text())));
  }
  if (source.is_in_hidden_row || source.cell->is_hidden) {
    warn_once(source,
              {"hidden cells such as this one are read; delete what no longer applies",
               "des cellules masquées comme celle-ci sont lues ; effacez ce qui ne vaut plus"});
  }
}

void CellAccount::warn(const Source& source, Message cause) {
  excuse(source);
  findings_.warnings.push_back(table_.problem_at(source.row, source.column, std::move(cause)));
}

void CellAccount::warn_once(const Source& source, Message cause) {
  excuse(source);
  if (warned_.insert(cause.english).second) warn(source, std::move(cause));
}

void CellAccount::refuse(const Source& source, Message cause) {
  excuse(source);
  findings_.problems.push_back(table_.problem_at(source.row, source.column, std::move(cause)));
}

std::vector<Message> CellAccount::used() const {
  std::vector<Message> lines;
  for (const Message& role : roles_) {
    lines.push_back(bilingual("{0}: {1}", "{0} : {2}", ranges_.at(role.english).text(),
                              role.english, role.french));
  }
  return lines;
}

std::vector<Message> CellAccount::report_unused(std::vector<Source> cells) {
  constexpr std::size_t quoted_max = 20;
  std::erase_if(cells, [&](const Source& one) { return used_.contains(one.cell); });
  const auto suspects =
      std::stable_partition(
          cells.begin(), cells.end(),
          [&](const Source& one) { return !excused_.contains(one.cell) && !one.cell->is_copy; }) -
      cells.begin();
  if (suspects > 0) {
    warn(cells.front(),
         bilingual("\"{}\" is not used; check the list of unused cells ({})",
                   "« {} » n'est pas utilisé ; vérifiez la liste des cellules non utilisées ({})",
                   excerpt(cells.front().text()), cells.size()));
  }
  std::vector<Message> lines;
  std::map<std::uint32_t, std::pair<CellRange, std::size_t>> further;
  for (const Source& one : cells) {
    if (lines.size() < quoted_max) {
      lines.push_back(bilingual("{}{} \"{}\"", "{}{} « {} »", sheets::column_letters(one.column),
                                one.row, excerpt(one.text())));
    } else {
      further[one.column].first.add(one);
      ++further[one.column].second;
    }
  }
  for (const auto& [column, rest] : further) {
    lines.push_back(bilingual("{}: {} more", "{} : {} de plus", rest.first.text(), rest.second));
  }
  return lines;
}

Message role_of(Column column, const std::string& heading) {
  Message name = heading_of(column);
  if (heading.empty() || heading == name.english || heading == name.french) return name;
  return bilingual("{0} (\"{2}\")", "{1} (« {2} »)", name.english, name.french, excerpt(heading));
}

Message unknown_column() { return {"unknown column: ignored", "colonne inconnue : ignorée"}; }

Message unapplied_remark(const std::string& text) {
  return bilingual("the remark \"{}\" is not applied; if it counts, correct the table",
                   "la remarque « {} » n'est pas appliquée ; si elle compte, corrigez le tableau",
                   excerpt(text));
}

Message repeated_column(std::uint32_t first) {
  return bilingual(
      "this column means the same as column {}; rename or remove one",
      "cette colonne a le même sens que la colonne {} ; renommez ou supprimez l'une des deux",
      sheets::column_letters(first));
}

}  // namespace vigie::tables
