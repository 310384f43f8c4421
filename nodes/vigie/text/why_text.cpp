#include "nodes/vigie/text/why_text.hpp"

#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/text/french_terms.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {
namespace {

/// "pas libres : anne, bruno ; hors du tableau de garde : lea"
std::string kept_from(const Json& readers) {
  std::string text;
  for (const auto& [filter, names] : readers.items()) {
    std::string all;
    for (const Json& name : names) all += (all.empty() ? "" : ", ") + name.get<std::string>();
    text += (text.empty() ? "" : " ; ") + in_french(Group::filter, filter) + " : " + all;
  }
  return text;
}

std::string waiting(const Json& waits) {
  std::string text = " attend un lecteur depuis " + seconds_text(waits.value("since", ""));
  const std::string reserved = waits.value("reserved_for", "");
  if (!reserved.empty()) text += ", gardé pour " + reserved;
  const std::string readers = kept_from(waits.value("readers", Json::object()));
  return text + (readers.empty() ? ". Personne n'est à un poste de lecture" : ". " + readers);
}

/// The duty head's word goes before what any decision weighed.
std::string given_by_head(const Json& why, const Json& directed, const std::string& now) {
  const std::string by = directed.value("by", ""), reason = directed.value("reason", "");
  return " est allé à " + why.value("reader", "") + " : confié par le chef de garde" +
         (by.empty() ? "" : ", " + by) + (reason.empty() ? "" : " (" + reason + ')') +
         ". À présent : " + now;
}

std::string assigned(const Json& decision, const std::string& now) {
  std::string text = " est allé à " + decision.value("reader", "");
  const Json candidates = decision.value("candidates", Json::array());
  if (!candidates.empty()) text += " (" + candidates.front().value("site", "") + ')';
  const bool is_by_reader = decision.value("by_reader", false);
  text += is_by_reader ? " : libre, et c'était le premier à sa portée, de " +
                             std::to_string(decision.value("waiting", 0)) + " en attente"
                       : " : le mieux placé de " + std::to_string(candidates.size());
  const std::string others = kept_from(decision.value("readers", Json::object()));
  if (!others.empty()) text += ". Les autres, " + others;
  return text + ". À présent : " + now;
}

}  // namespace

std::string why_text(const Json& why, const Json& row) {
  const std::string exam = why.value("exam", "");
  const std::string now =
      row.is_null() ? in_french(Group::state, why.value("state", "")) : state_text(row);
  if (why.contains("waits")) return exam + waiting(why["waits"]);
  const Json decisions = why.value("decisions", Json::array());
  const std::string since = why.value("since", ""), reason = why.value("reason", "");
  const Json directed = why.value("directed", Json::object());
  if (since.empty() && !directed.empty()) return exam + given_by_head(why, directed, now);
  if (since.empty() && !decisions.empty()) return exam + assigned(decisions.back(), now);
  return exam + " : " + now + (since.empty() ? "" : " depuis " + seconds_text(since)) +
         (reason.empty() ? "" : " (" + noted(reason) + ')');
}

}  // namespace vigie::cli
