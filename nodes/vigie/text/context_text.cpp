#include "nodes/vigie/text/context_text.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string_view>

namespace vigie::cli {
namespace {

struct ContextLabel {
  std::string_view code, french;
  bool is_warning = false;
};

constexpr ContextLabel context_labels[] = {{"identity", "IDENTITÉ", true},
                                           {"begun", "ATTENTION", true},
                                           {"cancelled", "ATTENTION", true},
                                           {"cut", "ATTENTION", true},
                                           {"document", "DOCUMENT JOINT", true},
                                           {"changed", "MODIFIÉ", true},
                                           {"hold", "MISE EN ATTENTE", true},
                                           {"outdated", "MESSAGE ANTÉRIEUR, NON APPLIQUÉ", true},
                                           {"allergy", "!! allergie", true},
                                           {"pregnancy", "!! grossesse", true},
                                           {"implant", "!! implant", true},
                                           {"precaution", "!! précaution", true},
                                           {"creatinine", "!! créatinine", true},
                                           {"answer", "réponse"},
                                           {"procedure", "examen"},
                                           {"history", "antécédents"},
                                           {"diagnosis", "diagnostic"},
                                           {"instruction", "consigne"},
                                           {"weight", "poids"},
                                           {"height", "taille"},
                                           {"product", "produit"},
                                           {"device", "appareil"},
                                           {"viewer", "visionneuse"},
                                           {"region", "région"},
                                           {"side", "côté"},
                                           {"performed", "réalisé"},
                                           {"urgency", "urgence demandée"}};

ContextLabel context_label(std::string_view code) {
  const auto* known = std::ranges::find(context_labels, code, &ContextLabel::code);
  return known == std::end(context_labels) ? ContextLabel{code, code} : *known;
}

std::vector<hl7::ContextItem> items_in(std::string_view sealed) {
  std::vector<hl7::ContextItem> context = hl7::unsealed(sealed).context;
  std::erase_if(context, [](const hl7::ContextItem& item) { return item.text.empty(); });
  return context;
}

}  // namespace

std::vector<hl7::ContextItem> context_of(const ExamCard& card) {
  std::vector<hl7::ContextItem> context = items_in(card.sealed);
  for (const std::string& answer : card.answers) context.push_back({"answer", answer});
  return context;
}

std::vector<hl7::ContextItem> context_of(const Json& exam) {
  return items_in(exam.value("sealed", ""));
}

Json context_json(const std::vector<hl7::ContextItem>& context) {
  Json rows = Json::array();
  for (const hl7::ContextItem& item : context) {
    rows.push_back({{"code", item.code}, {"text", item.text}});
  }
  return rows;
}

std::vector<std::string> context_lines(const std::vector<hl7::ContextItem>& context) {
  std::vector<std::string> lines, ordinary, other;
  for (const hl7::ContextItem& item : context) {
    if (item.code == "other") {
      other.push_back(on_one_line(item.text));
      continue;
    }
    const ContextLabel label = context_label(item.code);
    (label.is_warning ? lines : ordinary)
        .push_back(on_one_line(std::string(label.french) + " : " + item.text));
  }
  if (!other.empty()) other.front().insert(0, "Autres informations de la demande : ");
  lines.insert(lines.end(), ordinary.begin(), ordinary.end());
  lines.insert(lines.end(), other.begin(), other.end());
  return lines;
}

std::string text_of(const std::vector<hl7::ContextItem>& context) {
  std::string text;
  for (const std::string& line : context_lines(context)) text += ", " + line;
  return text;
}

}  // namespace vigie::cli
