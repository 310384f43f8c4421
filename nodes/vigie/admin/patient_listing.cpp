#include "nodes/vigie/admin/patient_listing.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/support/timestamps.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/base/utf8.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/vigie/common/text_input.hpp"

namespace vigie::cli {
namespace {

constexpr std::size_t selected_exams_max = 128;

Result<Json> patient_argument(const Live& live, const PatientSelection& selection, bool is_export) {
  const auto hospital = selected_hospital(live, selection);
  if (!hospital) return hospital.error();
  if (!selection.is_whole_hospital && selection.number.empty() && selection.exams.empty()) {
    return Error{Errc::bad_value, "give a patient number, --exam, or --all for the whole hospital"};
  }
  if (selection.reason.size() > limits::name_bytes ||
      selection.number.size() > limits::name_bytes || !is_utf8(selection.reason) ||
      !is_utf8(selection.number)) {
    return bad_value("the patient number and --reason take at most 128 bytes of UTF-8");
  }
  if (selection.exams.size() > selected_exams_max) {
    return Error{Errc::bad_value, "--exam: at most 128 exams at a time"};
  }
  Json argument = {{"hospital", hospital->value}, {"export", is_export}};
  if (!selection.number.empty()) argument["patient"] = selection.number;
  for (const std::string& typed : selection.exams) {
    const auto exam = typed_exam_number(live.directory, typed);
    if (!exam) return Error{Errc::bad_value, "--exam: " + typed + " is not an exam number"};
    argument["exams"].push_back(exam->value);
  }
  return argument;
}

Result<replies::PatientExams> ask_for_page(const Globals& globals, client::Client& client,
                                           Query query) {
  const auto reply =
      await_reply(client, std::move(query), globals.patience_s, /*ends_on_signal=*/true);
  if (!reply) return reply.error();
  const Errc code = reply->code;
  if (code == Errc::unauthorised && reply->json.empty()) {
    return Error{code,
                 "only an auditor may run `vigie patient`: pass an auditor's client file with -C"};
  }
  if (code != Errc::ok) return Error{code, refusal_reason(*reply)};
  auto page = replies::parse<replies::PatientExams>(reply->json);
  if (page && !page->extras.lacks("exams")) return std::move(*page);
  return Error{Errc::malformed, "the reply is not a list of exams"};
}

hl7::Identity identity_in_row(const std::optional<replies::PatientIdentity>& patient) {
  const auto who = patient.value_or(replies::PatientIdentity{});
  hl7::Identity identity;
  identity.birth_name = who.birth_name;
  identity.usual_name = who.usual_name;
  identity.given = who.given;
  identity.birth_date = who.birth_date;
  return identity;
}

/// With --exam, the auditor has chosen one of the people who share a number. A placeholder name
/// does not say which.
void keep_memos_of(const replies::PatientExam& exam, std::vector<replies::PatientMemo>& memos) {
  std::erase_if(memos, [&](const replies::PatientMemo& memo) {
    const hl7::Identity chosen = identity_in_row(exam.patient), who = identity_in_row(memo.patient);
    return hl7::is_unnamed(chosen) || hl7::is_unnamed(who) ||
           compare_names(chosen, who) == identity::Names::conflicting;
  });
}

}  // namespace

Result<Live> connect_as_auditor(const Globals& globals) {
  auto own = who_acts(globals, "", Role::auditor);
  if (!own) return own.error();
  if (!*own) {  // never another person's key: the trail must name who asked
    auto here = open_place(globals);
    if (!here) return here.error();
    *own = std::move(*here);
  }
  auto client = connect(globals, **own);
  if (!client) return client.error();
  auto directory = fetch_directory(globals, **client, true);
  if (!directory) return directory.error();
  return Live{{std::move(**own), std::move(*client)}, std::move(*directory)};
}

Result<EstablishmentId> selected_hospital(const Live& live, const PatientSelection& selection) {
  const Establishment* hospital = live.directory.establishment_named(selection.hospital);
  if (hospital) return hospital->id;
  std::string hint;
  for (const Establishment& one : live.directory.establishments) {
    if (slug(display_name_of(one)) == slug(selection.hospital))
      hint = "; give its code, " + one.name;
  }
  return Error{Errc::bad_value, "the directory has no hospital named " + selection.hospital + hint};
}

Result<LogIndex> visit_patient_exams(const Globals& globals, Live& live,
                                     const PatientSelection& selection, bool is_export,
                                     const std::function<void(replies::PatientExam exam)>& visit,
                                     replies::PatientExams& others) {
  auto argument = patient_argument(live, selection, is_export);
  if (!argument) return argument.error();
  LogIndex begun_at;
  while (true) {
    Query query;
    query.kind = QueryKind::patient;
    query.argument = argument->dump();
    query.reason = selection.reason;
    query.linearizable = !begun_at;
    auto page = ask_for_page(globals, *live.client, std::move(query));
    if (!page) return page.error();
    if (!begun_at) begun_at = page->as_of;
    for (auto& row : page->unmatched) others.unmatched.push_back(std::move(row));
    for (auto& row : page->memos) others.memos.push_back(std::move(row));
    for (replies::PatientExam& exam : page->exams) {
      if (!selection.exams.empty()) keep_memos_of(exam, others.memos);
      visit(std::move(exam));
    }
    if (!page->next) return begun_at;
    (*argument)["from"] = *page->next;
  }
}

std::string patient_text(const replies::PatientExam& exam, const std::string& born) {
  const hl7::Identity who = identity_in_row(exam.patient);
  std::string text = who.birth_name.empty() ? who.usual_name : who.birth_name;
  if (!who.given.empty()) text += " " + who.given;
  if (!who.birth_date.empty()) text += ", " + born + " " + who.birth_date;
  return on_one_line(text);
}

bool are_several_people(const std::vector<replies::PatientExam>& exams,
                        const std::vector<replies::PatientMemo>& memos) {
  std::vector<hl7::Identity> seen;
  const auto is_another = [&](const auto& row) {
    const hl7::Identity who = identity_in_row(row.patient);
    if (!std::ranges::contains(seen, who)) seen.push_back(who);
    return std::ranges::any_of(seen, [&](const auto& one) {
      return compare_names(one, who) == identity::Names::conflicting;
    });
  };
  return std::ranges::any_of(exams, is_another) || std::ranges::any_of(memos, is_another);
}

std::string memos_text(const std::vector<replies::PatientMemo>& memos, Language language) {
  std::string text;
  for (const replies::PatientMemo& memo : memos) {
    text += on_one_line(hl7::name_and_birth(identity_in_row(memo.patient))) +
            (language == Language::french ? " : retenu hors examen le " : ": remembered on ") +
            support::iso_utc(memo.at).substr(0, 10) + '\n';
    const hl7::Sealed payload = hl7::unsealed(memo.sealed);
    if (!payload.pid.empty()) text += "  " + on_one_line(payload.pid) + '\n';
    for (const hl7::ContextItem& item : payload.context) {
      text += "  " + std::string(hl7::label_of_code(item.code)) + " : " +
              on_one_line(stored_text(item)) + '\n';
    }
  }
  return printable(text);
}

}  // namespace vigie::cli
