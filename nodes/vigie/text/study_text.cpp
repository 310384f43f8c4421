#include "nodes/vigie/text/study_text.hpp"

#include <fmt/core.h>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/support/text.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {
namespace {

std::string in_language(Language language, const char* english, const char* french) {
  return language == Language::french ? french : english;
}

using support::join_filled;

/// 2026-03-01, of 20260301 and whatever follows it.
std::string dashed_date(const std::string& digits) {
  if (digits.size() < 8) return digits;
  return digits.substr(0, 4) + '-' + digits.substr(4, 2) + '-' + digits.substr(6, 2);
}

std::string study_title(const auto& study, Language language) {
  return join_filled({presentation::label(Group::modality,
                                          study.extras.name("modality", study.modality), language),
                      study.description, dashed_date(study.date)},
                     " ");
}

/// Names the patient in the PACS, unless the room has linked the study by itself.
std::string study_summary(const replies::StudyRow& study, const std::string& status,
                          const std::string& linked_by, Language language) {
  std::string text = join_filled(
      {study.study, presentation::label(Group::study, status, language),
       study_title(study, language),
       study.accession.empty()
           ? ""
           : in_language(language, "accession ", "n° d'accès ") + study.accession,
       fmt::format("{} images", study.images),
       presentation::label(Group::study, study.extras.name("state", study.state), language),
       linked_by.empty() ? "" : in_language(language, "linked by ", "rattachée par ") + linked_by},
      ", ");
  if (status.empty() && linked_by.empty()) return on_one_line(text);
  for (const auto& patient : study.patients) {
    text += in_language(language, "; in the PACS: ", " ; dans le PACS : ") +
            identity_text(patient.sealed, language);
  }
  return on_one_line(text);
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

std::string study_line(const replies::UnmatchedStudy& study, Language language) {
  const auto label = [&](std::string_view name) {
    return presentation::label(Group::study, name, language);
  };
  return on_one_line(
      join_filled({study_summary(study, study.extras.name("status", study.status), {}, language),
                   study.misfit ? label(*study.misfit) : "",
                   study.shared_with ? label("shared") + ' ' + *study.shared_with : ""},
                  in_language(language, "; ", " ; ")));
}

std::string study_commands(const replies::UnmatchedStudy& study) {
  const std::string exam = study.exam, uid = study.study;
  const std::string link = "rattacher " + (exam.empty() ? "N" : exam) + ' ' + uid + " MOTIF";
  if (study.status == replies::StudyStatus::dismissed) return on_one_line(link);
  if (study.shared_with) return on_one_line(link + " ou fait " + exam + " etude MOTIF");
  return on_one_line(link + " ou ecarter-etude " + study.establishment + ' ' + uid + " MOTIF");
}

std::vector<std::string> study_lines(const replies::ExamDetail& exam, Language language) {
  std::vector<std::string> lines;
  const std::string heading = in_language(language, "study ", "étude ");
  for (const auto& study : exam.linked_studies) {
    lines.push_back(heading + study_summary(study, {}, study.linked_by, language));
  }
  for (const auto& study : exam.candidate_studies) {
    lines.push_back(heading + study_line(study, language) +
                    in_language(language, "; in the order: ", " ; dans la demande : ") +
                    identity_text(exam.sealed, language));
  }
  for (const auto& uid : exam.priors) {
    std::string line = in_language(language, "compare with ", "à comparer avec ") + uid;
    for (const auto& prior : exam.prior_studies) {
      if (prior.study == uid) line += ", " + study_title(prior, language);
    }
    lines.push_back(on_one_line(line));
  }
  for (const auto& prior : exam.possible_priors) {
    lines.push_back(on_one_line(in_language(language, "possible prior ", "antériorité possible ") +
                                prior.study + ", " + study_title(prior, language) + ", " +
                                presentation::label(Group::study, "possible_patient", language)));
  }
  return lines;
}

std::string finding_text(const replies::FindingRow& finding, Language language) {
  if (finding.verdict == Verdict::doubt || finding.verdict == Verdict::unknown) {
    const std::string verdict =
        presentation::label(Group::verdict, name_of(finding.verdict), language);
    return on_one_line(join_filled({finding.subject, verdict, finding.value}, ", "));
  }
  if (!finding.finding.empty()) return printable(finding.finding);
  return join_filled(
      {printable(finding.subject), in_language(language, "nothing found", "rien trouvé")}, ", ");
}

}  // namespace vigie::cli
