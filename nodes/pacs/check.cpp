#include "nodes/pacs/check.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <iostream>
#include <set>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include "messages/types/exam.hpp"
#include "nodes/pacs/match_preview.hpp"
#include "nodes/pacs/tracker/notes.hpp"
#include "nodes/pacs/tracker/survey.hpp"

namespace vigie::pacs {
namespace {

Result<imaging::Survey> survey_of(const imaging::Policy& policy, imaging::Source& source,
                                  const imaging::PageQuery& first) {
  const std::chrono::milliseconds interval(1000 / policy.requests_per_second);
  std::uint64_t request = 0;
  return imaging::survey(policy, first, [&](const imaging::PageQuery& query) {
    if (request > 0) std::this_thread::sleep_for(interval);
    for (source.send(++request, query);;
         std::this_thread::sleep_for(std::chrono::milliseconds(2))) {
      if (auto replies = source.take_replies(); !replies.empty()) return std::move(replies[0].page);
    }
  });
}

void print_capabilities(const imaging::Capabilities& found) {
  const auto print = [](std::string_view name, bool is_supported, std::string_view otherwise) {
    std::cout << fmt::format("  {:<28}{}\n", name,
                             is_supported ? "yes" : "no: " + std::string(otherwise));
  };
  print("Lists of study UIDs", found.has_uid_lists, "the gateway sends one search for each study");
  print("Lists of accession numbers", found.has_accession_lists,
        "the gateway sends one search for each exam");
  print("Search by patient number", found.has_patient_search,
        "the gateway finds no priors, and may miss a study without an accession number");
  print("Complete lists", found.cap.rows() == 0,
        fmt::format("its limit on results seems to cap lists at {} rows, so the gateway can miss "
                    "priors and studies without a request",
                    found.cap.rows()));
  print("Instance counts of studies", found.has_study_counts,
        "the gateway lists the series at each poll");
  print("Instance counts of series", found.has_series_counts,
        "the gateway lists every instance, which is slower");
  print("Search for instances", found.has_instance_search,
        found.has_series_counts
            ? "the gateway judges each series as a whole, and counts files instead of frames"
            : "FAILED: the gateway cannot count images, so no exam becomes ready");
  print("Image types", found.has_image_types,
        "the gateway recognises localizers by description and size");
  print("Series descriptions", found.has_descriptions,
        "bolus tracking can make an exam ready too early, so raise `quiet`");
}

std::string sender_text(const imaging::Policy& policy, const imaging::SurveyedStudy& study) {
  return fmt::format(R"(Issuer "{}", institution "{}": {})", study.row.issuer,
                     study.row.institution,
                     study.hospital ? "hospital " + policy.hospitals[*study.hospital].name
                                    : "NO HOSPITAL fits, so such studies are never linked. "
                                      "Check `issuers` and `institutions`");
}

void print_study(const imaging::Policy& policy, const imaging::SurveyedStudy& study) {
  std::cout << fmt::format("\n  Study {}: date {}, modality {}, images {}\n    {}\n", study.row.uid,
                           study.row.date, name_of(study.modality), study.images,
                           sender_text(policy, study));
  for (const auto& [row, images] : study.series) {
    std::cout << fmt::format("    Series {} \"{}\": instances {}, images {}\n", row.modality,
                             row.description,
                             row.instances ? std::to_string(*row.instances) : "unknown", images);
  }
}

/// @return False if the waiting room gave no answer.
bool print_matches(const imaging::Policy& policy, const imaging::Survey& survey,
                   client::Client& room) {
  for (const auto& study : survey.studies) {
    print_study(policy, study);
    if (!study.hospital) continue;
    auto note = imaging::describe_study(*study.hospital, study.rows);
    note.command.images = study.images;
    note.command.modality = study.modality;
    const auto match = preview_match(room, policy.hospitals[*study.hospital].name, note);
    std::cout << fmt::format("    {}\n",
                             match ? "Match: " + *match : "FAILED: " + match.error().what);
    if (!match) return false;
  }
  return true;
}

}  // namespace

CheckResult check_pacs(const settings::PacsSettings& server, imaging::Source& source,
                       const imaging::PageQuery& query, client::Client& room) {
  const auto& dicom = server.access.dicom;
  std::cout << fmt::format(
      "{}: {}\n", server.name,
      dicom ? fmt::format("C-FIND from {} to {} at {}, {}", dicom->calling_ae, dicom->called_ae,
                          text_of(dicom->address), dicom->has_tls ? "with TLS" : "unencrypted")
            : "QIDO-RS at " + server.access.url);
  const bool has_accession = query.kind == imaging::SearchKind::accessions;
  const auto survey = survey_of(server.policy, source, query);
  if (!survey) {
    std::cout << fmt::format("  FAILED: {}\n", survey.error().what);
    return CheckResult::failed;
  }
  if (!survey->capabilities) {
    std::cout << fmt::format("  It answers, but has no study {}.\n",
                             has_accession
                                 ? "with exactly this accession number"
                                 : "of today or yesterday to try. Name one with --accession");
    return CheckResult::no_study;
  }
  print_capabilities(*survey->capabilities);
  if (!survey->capabilities->has_instance_search && !survey->capabilities->has_series_counts)
    return CheckResult::failed;
  const bool all_fit = std::ranges::all_of(
      survey->studies, [](const auto& study) { return study.hospital.has_value(); });
  const CheckResult result = all_fit ? CheckResult::passed : CheckResult::unknown_hospital;
  if (has_accession) {
    return print_matches(server.policy, *survey, room) ? result : CheckResult::failed;
  }
  std::set<std::string> senders;
  for (const auto& study : survey->studies) senders.insert(sender_text(server.policy, study));
  std::cout << fmt::format("  {}\n", fmt::join(senders, "\n  "));
  return result;
}

}  // namespace vigie::pacs
