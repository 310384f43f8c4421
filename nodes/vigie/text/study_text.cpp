#include "nodes/vigie/text/study_text.hpp"

#include <initializer_list>
#include <nlohmann/json.hpp>

#include "messages/hl7/payload/sealed.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/text/french_terms.hpp"

namespace vigie::cli {
namespace {

std::string in_language(Language language, const char* english, const char* french) {
  return language == Language::french ? french : english;
}

std::string join_filled(std::initializer_list<std::string> parts, const char* between) {
  std::string text;
  for (const std::string& part : parts) {
    if (!part.empty()) text += (text.empty() ? "" : between) + part;
  }
  return text;
}

/// 2026-03-01, of 20260301 and whatever follows it.
std::string dashed_date(const std::string& digits) {
  if (digits.size() < 8) return digits;
  return digits.substr(0, 4) + '-' + digits.substr(4, 2) + '-' + digits.substr(6, 2);
}

std::string study_title(const Json& study, Language language) {
  return join_filled({presentation::label(Group::modality, field(study, "modality"), language),
                      field(study, "description"), dashed_date(field(study, "date"))},
                     " ");
}

}  // namespace

std::string identity_text(const std::string& sealed, Language language) {
  const hl7::Identity who = hl7::unsealed(sealed).identity;
  const std::string family = who.birth_name.empty() ? who.usual_name : who.birth_name;
  const std::string born =
      in_language(language, "born ", "né(e) le ") + dashed_date(who.birth_date);
  const std::string number = who.ipp.empty() ? in_language(language, "no number", "sans numéro")
                                             : in_language(language, "number ", "IPP ") + who.ipp;
  return on_one_line(join_filled(
      {join_filled({family, who.given}, " "), who.birth_date.empty() ? "" : born, number}, ", "));
}

std::string study_line(const Json& study, Language language) {
  const auto label = [&](const char* key) {
    return presentation::label(Group::study, field(study, key), language);
  };
  const std::string accession = field(study, "accession"), linked_by = field(study, "linked_by");
  std::string text = join_filled(
      {field(study, "study"), label("status"), study_title(study, language),
       accession.empty() ? "" : in_language(language, "accession ", "n° d'accès ") + accession,
       field(study, "images") + " images", label("state"),
       linked_by.empty() ? "" : in_language(language, "linked by ", "rattachée par ") + linked_by},
      ", ");
  if (!study.contains("status") && linked_by.empty()) return on_one_line(text);
  for (const Json& patient : study.value("patients", Json::array())) {
    text += in_language(language, "; in the PACS: ", " ; dans le PACS : ") +
            identity_text(patient.value("sealed", ""), language);
  }
  return on_one_line(text);
}

std::string study_commands(const Json& study) {
  const std::string exam = field(study, "exam"), uid = field(study, "study");
  const std::string link = "rattacher " + (exam.empty() ? "N" : exam) + ' ' + uid + " MOTIF";
  if (field(study, "status") == "dismissed") return on_one_line(link);
  return on_one_line(link + " ou ecarter-etude " + field(study, "establishment") + ' ' + uid +
                     " MOTIF");
}

std::vector<std::string> study_lines(const Json& exam, Language language) {
  std::vector<std::string> lines;
  for (const char* key : {"linked_studies", "candidate_studies"}) {
    for (const Json& study : exam.value(key, Json::array())) {
      lines.push_back(in_language(language, "study ", "étude ") + study_line(study, language));
      if (!study.contains("status")) continue;
      lines.back() += in_language(language, "; in the order: ", " ; dans la demande : ") +
                      identity_text(exam.value("sealed", ""), language);
    }
  }
  for (const Json& uid : exam.value("priors", Json::array())) {
    std::string line = in_language(language, "compare with ", "à comparer avec ") + text_of(uid);
    for (const Json& prior : exam.value("prior_studies", Json::array())) {
      if (field(prior, "study") == text_of(uid)) line += ", " + study_title(prior, language);
    }
    lines.push_back(on_one_line(line));
  }
  return lines;
}

std::string finding_text(const Json& finding, Language language) {
  const std::string verdict = field(finding, "verdict"), subject = field(finding, "subject");
  if (verdict == name_of(Verdict::doubt) || verdict == name_of(Verdict::unknown)) {
    return on_one_line(join_filled(
        {subject, presentation::label(Group::verdict, verdict, language), field(finding, "value")},
        ", "));
  }
  const std::string found = field(finding, "finding");
  if (!found.empty()) return found;
  return join_filled({subject, in_language(language, "nothing found", "rien trouvé")}, ", ");
}

}  // namespace vigie::cli
