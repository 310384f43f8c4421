#include "actors/core/search/research/columns.hpp"

#include <algorithm>
#include <array>

#include "actors/core/kpi/outcome.hpp"
#include "messages/calendar/civil.hpp"
#include "messages/support/text.hpp"
#include "messages/types/node/ledger_rows.hpp"

namespace vigie::search {
namespace research_table {
namespace {

using Source = const ResearchSource&;
using Codes = std::vector<std::string>;
using Type = ResearchColumn::Type;

/// Stands for any code that the directory does not list.
constexpr std::string_view unlisted = "other";

template <class Id>
std::string pseudonym_of(Source row, char kind, Id id) {
  return id ? row.key.pseudonym(kind, std::to_string(id.value)) : std::string();
}

std::string patient_pseudonym(Source row) {
  const PatientKey& patient = row.exam.request.patient_key;
  return patient ? row.key.pseudonym('P', to_hex(patient)) : std::string();
}

/// ISO 8601: a week belongs to the year of its Thursday. 1 January 1970 was a Thursday.
std::string iso_week(UtcTime at) {
  const std::int64_t day = std::max(at, UtcTime{}).value / (24_h).value;
  const std::int64_t thursday = (day + 3) / 7 * 7;
  const int year = calendar::civil_time(UtcTime{} + 24_h * thursday).year;
  const std::int64_t new_year = calendar::day_number(year, 1, 1).value_or(thursday);
  return std::to_string(year) + "-W" + calendar::digits((thursday - new_year) / 7 + 1, 2);
}

std::string seconds_text(Millis span) { return std::to_string(std::max(span, 0_ms).value / 1000); }

std::string seconds_between(FedTime from, FedTime to) {
  return from && to ? seconds_text(to - from) : std::string();
}

std::string yes_or_no(bool is_true) { return is_true ? "yes" : "no"; }
Codes yes_and_no(const KnownCodes&) { return {"yes", "no"}; }

template <auto First, auto Last>
Codes names_between(const KnownCodes&) {
  Codes names;
  for (auto i = static_cast<int>(First); i <= static_cast<int>(Last); ++i) {
    const std::string_view name = name_of(static_cast<decltype(First)>(i));
    if (!name.empty()) names.emplace_back(name);
  }
  return names;
}

std::string listed_code(const std::set<std::string, std::less<>>& known, const std::string& code) {
  return code.empty() || known.contains(code) ? code : std::string(unlisted);
}

Codes with_unlisted(const std::set<std::string, std::less<>>& known) {
  Codes codes(known.begin(), known.end());
  if (!known.contains(unlisted)) codes.emplace_back(unlisted);
  return codes;
}

std::string joined(const std::set<std::string>& codes) {
  return support::join_filled({codes.begin(), codes.end()}, code_separator);
}

std::string positive_findings(Source row) {
  std::set<std::string> codes;
  for (const Finding& finding : row.exam.findings) {
    if (verdict_of(finding) != Verdict::positive || finding.code.empty()) continue;
    codes.insert(listed_code(row.codes.findings, finding.code));
  }
  return joined(codes);
}

std::string incident_names(Source row) {
  std::set<std::string> names;
  for (std::size_t i = 0; i < kpi::incident_count; ++i) {
    const auto incident = static_cast<kpi::Incident>(i);
    if (row.outcome.incidents.contains(incident)) names.emplace(name_of(incident));
  }
  return joined(names);
}

bool is_signed(Source row) { return row.outcome.end == kpi::Outcome::End::signed_; }

std::string end_name(Source row) {
  if (is_signed(row)) return "signed";
  return row.outcome.end == kpi::Outcome::End::refused ? "refused" : "cancelled";
}

std::string within_target(Source row) {
  if (!is_signed(row) || !row.outcome.deadline) return {};
  return yes_or_no(row.outcome.signed_at <= row.outcome.deadline);
}

std::string critical_wait(Source row) {
  const kpi::CriticalResult& result = row.outcome.critical;
  return result.state == kpi::CriticalResult::State::acknowledged ? seconds_text(result.wait) : "";
}

std::string report_count(Source row, ReportKind kind) {
  return std::to_string(std::ranges::count(row.exam.reports, kind, &Report::kind));
}

constexpr ResearchColumn columns[] = {
    {"exam", Type::pseudonym, "The exam.",
     [](Source row) { return pseudonym_of(row, 'E', row.exam.id); }},
    {"patient", Type::pseudonym,
     "The patient, within one legal entity. Empty if the order had no patient number.",
     patient_pseudonym},
    {"hospital", Type::pseudonym, "The requesting hospital.",
     [](Source row) { return pseudonym_of(row, 'H', row.outcome.hospital); }},
    {"reader", Type::pseudonym, "The radiologist who signed. Empty without a report.",
     [](Source row) {
       return pseudonym_of(row, 'R', is_signed(row) ? row.exam.reader : PersonId{});
     }},
    {"week", Type::week, "The ISO 8601 week of the request, in UTC, such as 2027-W01.",
     [](Source row) { return iso_week(row.received_at); }},
    {"modality", Type::code, "The DICOM modality. Empty if unknown.",
     [](Source row) { return std::string(name_of(row.exam.request.modality)); },
     names_between<Modality::unknown, Modality::other>},
    {"region", Type::code, "The body region. Empty if unknown.",
     [](Source row) { return std::string(name_of(row.exam.request.region)); },
     names_between<Region::unknown, Region::whole_body>},
    {"protocol", Type::code,
     "The last protocol; other if the directory does not list it. Empty without a protocol.",
     [](Source row) { return listed_code(row.codes.protocols, row.exam.protocol); },
     [](const KnownCodes& codes) { return with_unlisted(codes.protocols); }},
    {"age_class", Type::code, "The patient's age class. Empty if unknown.",
     [](Source row) { return std::string(name_of(row.exam.request.age_class)); },
     names_between<AgeClass::unknown, AgeClass::infant>},
    {"urgency_asked", Type::code, "The urgency that the hospital asked for.",
     [](Source row) { return std::string(name_of(row.exam.request.asked)); },
     names_between<Urgency::p0, Urgency::p3>},
    {"urgency", Type::code, "The last urgency; p0 is the most urgent.",
     [](Source row) { return std::string(name_of(row.exam.urgency)); },
     names_between<Urgency::p0, Urgency::p3>},
    {"outcome", Type::code, "How the exam ended.", end_name,
     [](const KnownCodes&) { return Codes{"signed", "refused", "cancelled"}; }},
    {"request_to_protocol_s", Type::seconds, "From the request to its first protocol.",
     [](Source row) {
       return seconds_between(row.exam.received_at,
                              kpi::first_time_of(row.exam, EventKind::protocol_assigned));
     }},
    {"request_to_first_image_s", Type::seconds, "From the request to the first image.",
     [](Source row) { return seconds_between(row.exam.received_at, row.exam.first_image_at); }},
    {"first_image_to_signed_s", Type::seconds,
     "From the first image to the signature: the turnaround.",
     [](Source row) { return seconds_between(row.exam.first_image_at, row.exam.signed_at); }},
    {"ready_to_signed_s", Type::seconds, "From the complete images to the signature.",
     [](Source row) { return seconds_between(row.exam.ready_at, row.exam.signed_at); }},
    {"reading_to_signed_s", Type::seconds,
     "From the start of the first reading to the signature, interruptions included.",
     [](Source row) {
       return seconds_between(kpi::first_time_of(row.exam, EventKind::read_accepted),
                              row.exam.signed_at);
     }},
    {"signed_to_delivered_s", Type::seconds,
     "From the signature until every recipient had acknowledged the report. Empty without a "
     "recipient.",
     [](Source row) {
       const bool was_sent = has_result_row(row.exam);
       return seconds_between(row.exam.signed_at, was_sent ? row.outcome.delivered_at : FedTime{});
     }},
    {"target_s", Type::seconds, "The target for the turnaround, from the agreement or the rules.",
     [](Source row) { return seconds_between(row.exam.first_image_at, row.exam.deadline); }},
    {"within_target", Type::code, "Whether the report was signed in time. Empty without a report.",
     within_target, yes_and_no},
    {"critical_result", Type::code,
     "What became of the last critical result. Closed: a person closed its task, without an "
     "acknowledgement by the hospital.",
     [](Source row) { return std::string(name_of(row.outcome.critical.state)); },
     names_between<kpi::CriticalResult::State::none, kpi::CriticalResult::State::closed>},
    {"critical_to_acknowledged_s", Type::seconds,
     "From the first critical result to its acknowledgement.", critical_wait},
    {"ai_results", Type::count, "Results received from AI engines, positive or not.",
     [](Source row) { return std::to_string(row.exam.findings.size()); }},
    {"ai_findings", Type::codes,
     "The engines' positive findings; other for those that the directory does not list.",
     positive_findings, [](const KnownCodes& codes) { return with_unlisted(codes.findings); }},
    {"ai_raised_urgency", Type::code, "Whether an engine's finding raised the urgency.",
     [](Source row) { return yes_or_no(std::ranges::any_of(row.exam.findings, &Finding::raised)); },
     yes_and_no},
    {"additional_readings", Type::count, "Opinions, supervisions and other additional readings.",
     [](Source row) { return std::to_string(row.exam.children.size()); }},
    {"addenda", Type::count, "Addenda to the signed report.",
     [](Source row) { return report_count(row, ReportKind::addendum); }},
    {"incidents", Type::codes, "What went wrong, as in the monthly service report.", incident_names,
     names_between<kpi::Incident{}, static_cast<kpi::Incident>(kpi::incident_count - 1)>},
};

}  // namespace
}  // namespace research_table

KnownCodes::KnownCodes(const Directory& directory) {
  for (const Protocol& protocol : directory.protocols) protocols.insert(protocol.code);
  for (const Engine& engine : directory.engines) {
    for (const Ceiling& ceiling : engine.ceilings) findings.insert(ceiling.finding);
  }
}

std::string_view name_of(ResearchColumn::Type type) {
  constexpr std::array<std::string_view, 6> names = {"pseudonym", "code",    "codes",
                                                     "week",      "seconds", "count"};
  return names[static_cast<std::size_t>(type)];
}

std::span<const ResearchColumn> research_columns() { return research_table::columns; }

}  // namespace vigie::search
