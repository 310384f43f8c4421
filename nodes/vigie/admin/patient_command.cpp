// vigie patient find|export|forget|status: the auditor's subcommands for a patient's rights and for
// a hospital that leaves (ops/docs/runbook-erasure.md).
#include <fmt/core.h>

#include <algorithm>
#include <chrono>
#include <iostream>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>
#include <string>
#include <utility>

#include "actors/core/search/research/objection.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/replies/exam.hpp"
#include "messages/replies/status.hpp"
#include "messages/support/timestamps.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/vigie/admin/patient_listing.hpp"
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/text/exam_text.hpp"
#include "nodes/vigie/text/offer.hpp"
#include "nodes/vigie/text/study_text.hpp"
#include "storage/files/files.hpp"

namespace vigie::cli {
namespace {

// Shows, for each centre, whether the latest erasure has left its files.

bool is_erasure_complete(const replies::Status& status) {
  return std::ranges::all_of(status.sites, [&](const replies::CentreStatus& site) {
    return site.erased_index >= status.erasure_index;
  });
}

void print_erasure(const Globals& globals, const replies::Status& status) {
  const bool is_complete = is_erasure_complete(status);
  std::string text = fmt::format("The latest erasure (index {}) is {}:", status.erasure_index.value,
                                 is_complete ? "complete" : "NOT complete yet");
  Json sites = Json::array();
  for (const replies::CentreStatus& site : status.sites) {
    const bool is_done = site.erased_index >= status.erasure_index;
    const std::string mode = site.extras.name("mode", site.mode);
    sites.push_back({{"site", site.site},
                     {"mode", mode},
                     {"erased_index", site.erased_index.value},
                     {"complete", is_done}});
    text += "\n  " + site.site + ": ";
    text += is_done                                       ? "complete"
            : site.mode == replies::CentreMode::connected ? "in progress"
                                                          : "pending, the centre is " + mode;
  }
  if (!status.erasure_index) text = "Nothing has been erased.";
  const std::uint32_t overdue = status.idle ? status.idle->beyond_retention : 0;
  if (overdue > 0) {
    text += fmt::format(
        "\nUnsettled exams that are KEPT BEYOND the retention period: {}. Ask the duty head to "
        "settle them: `vigie exams idle`, `vigie exams due`, ops/docs/runbook-idle-exams.md.",
        overdue);
  }
  tell(globals,
       {{"erasure_index", status.erasure_index.value},
        {"complete", is_complete},
        {"sites", sites},
        {"beyond_retention", status.idle ? Json(overdue) : Json()}},
       text);
}

/// Waits until every centre has completed it, at most `wait_s` seconds, and prints the state.
/// @return Exit::ok if all have, Exit::try_again if not.
int report_erasure(const Globals& globals, client::Client& client, int wait_s) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds{wait_s};
  while (true) {
    // A centre that is cut off does not know the latest erasure, so the query is linearizable.
    const auto status = ask<replies::Status>(globals, client, QueryKind::status, "idle", true);
    const bool is_complete = status && is_erasure_complete(*status);
    if (is_complete || is_stopped() || std::chrono::steady_clock::now() >= deadline) {
      if (!status) return complain(status.error());
      print_erasure(globals, *status);
      return is_complete ? Exit::ok : Exit::try_again;
    }
    client.poll_until(is_stopped, 250_ms);
  }
}

using replies::PatientExam;

struct PatientFlags {
  PatientSelection selection;
  std::string file;
  bool as_text = false, is_confirmed = false, withdraws = false;
  int forget_wait_s = 120, status_wait_s = 0;
};

/// Joins the pages, with one row for each exam.
/// @param wanted Rows for which it is false are not kept: a hospital can have very many.
Result<replies::PatientExams> list_patient_exams(
    const Globals& globals, Live& live, const PatientSelection& selection,
    const std::function<bool(const PatientExam&)>& wanted) {
  std::map<ExamId, std::size_t> positions;
  replies::PatientExams found;
  const auto as_of = visit_patient_exams(
      globals, live, selection, false,
      [&](PatientExam exam) {
        const ExamId id = exam.id;
        const bool is_wanted = wanted(exam);
        if (const auto known = positions.find(id); known != positions.end()) {
          found.exams[known->second] = std::move(exam);
        } else if (is_wanted) {
          positions[id] = found.exams.size();
          found.exams.push_back(std::move(exam));
        }
      },
      found);
  if (!as_of) return as_of.error();
  found.as_of = *as_of;
  return found;
}

std::string patient_table(const std::vector<PatientExam>& exams) {
  std::vector<std::vector<std::string>> rows = {
      {"EXAM", "ORDER", "RECEIVED", "STATUS", "MODALITY", "PATIENT"}};
  for (const PatientExam& exam : exams) {
    rows.push_back({exam.exam, on_one_line(exam.placer_order),
                    support::iso_utc(exam.received_at).substr(0, 10),
                    exam.extras.name("status", exam.status),
                    exam.extras.name("modality", exam.modality), patient_text(exam, "born")});
  }
  std::ostringstream out;
  write_table(out, rows);
  return out.str();
}

std::string counted_exams(std::size_t count) {
  return std::to_string(count) + (count == 1 ? " exam" : " exams");
}

std::string unmatched_text(const std::vector<replies::UnmatchedStudy>& unmatched,
                           Language language) {
  std::string text;
  for (const replies::UnmatchedStudy& row : unmatched) {
    text += study_line(row, language) +
            (row.result ? ", " + finding_text(*row.result, language) : "") + '\n';
  }
  return printable(text);
}

int find_patient(const Globals& globals, const PatientFlags& flags) {
  auto live = connect_as_auditor(globals);
  if (!live) return complain(live.error());
  const auto found =
      list_patient_exams(globals, *live, flags.selection, [](const PatientExam&) { return true; });
  if (!found) return complain(found.error());
  tell(globals,
       {{"as_of", found->as_of.value},
        {"exams", to_json(found->exams)},
        {"unmatched", to_json(found->unmatched)},
        {"memos", to_json(found->memos)}},
       memos_text(found->memos, Language::english) +
           unmatched_text(found->unmatched, Language::english) +
           (found->exams.empty()
                ? "0 exams. NUMBER is the patient's number exactly as the hospital "
                  "sends it, not a name."
                : patient_table(found->exams) + counted_exams(found->exams.size())));
  return Exit::ok;
}

// Export

/// The segment is printed whole because it also holds the address and the phone numbers.
std::string stored_identity_text(const replies::ExamDetail& exam) {
  const hl7::Sealed payload = hl7::unsealed(exam.sealed);
  std::string text;
  for (const auto& [label, value] : {std::pair{"numéro de patient", &payload.identity.ipp},
                                     {"INS", &payload.identity.ins},
                                     {"identité transmise par l'hôpital (HL7)", &payload.pid}}) {
    if (!value->empty()) text += std::string(label) + " : " + on_one_line(*value) + '\n';
  }
  return text;
}

std::string exported_text(const PatientExam& exam, const replies::ExamDetail& record) {
  if (exam.status == replies::RecordStatus::erased) {
    return exam.exam + " (" + exam.placer_order + ") : effacé\n";
  }
  std::string text = patient_text(exam, "né(e) le") + " ; demande du " +
                     support::iso_utc(exam.received_at).substr(0, 10) + " (UTC)\n" +
                     stored_identity_text(record) + exam_text(record, Language::french) + '\n';
  for (const replies::PatientLateReport& late : exam.late_reports) {
    text += fmt::format("compte rendu tardif de {}, {} :\n{}\n", late.author,
                        support::iso_utc(late.at), late.text.value_or(""));
  }
  return printable(text);
}

Error several_people(const char* outcome) {
  return {Errc::bad_value,
          std::string("this patient number was used for different people, so nothing was ") +
              outcome + ". List them with `vigie patient find`, then choose with --exam"};
}

/// A whole hospital's export mixes people by design, and with --exam the auditor has chosen.
bool must_be_one_person(const PatientSelection& selection) {
  return !selection.is_whole_hospital && selection.exams.empty();
}

int export_patient(const Globals& globals, const PatientFlags& flags) {
  catch_signals();
  auto live = connect_as_auditor(globals);
  if (!live) return complain(live.error());
  files::NewFile file;
  if (const auto begun = file.begin(flags.file); !begun) return complain(begun.error());
  std::set<ExamId> written;
  std::vector<PatientExam> identities;
  replies::PatientExams others;
  const auto as_of = visit_patient_exams(
      globals, *live, flags.selection, true,
      [&](PatientExam exam) {
        written.insert(exam.id);
        const auto record = replies::read<replies::ExamDetail>(to_json(exam));
        if (!record.extras.lacks("sealed")) exam.context = context_json(context_of(record));
        if (must_be_one_person(flags.selection)) identities.emplace_back().patient = exam.patient;
        file.out() << (flags.as_text ? exported_text(exam, record) : json_text(exam)) << '\n';
      },
      others);
  if (!as_of) return complain(as_of.error());
  for (const replies::UnmatchedStudy& row : others.unmatched) {
    file.out() << (flags.as_text ? unmatched_text({row}, Language::french) : json_text(row) + '\n');
  }
  for (const replies::PatientMemo& row : others.memos) {
    file.out() << (flags.as_text ? memos_text({row}, Language::french) : json_text(row) + '\n');
  }
  if (written.empty() && others.unmatched.empty() && others.memos.empty())
    return complain({Errc::not_found, "no exam matches; no file was written"});
  if (are_several_people(identities, others.memos)) return complain(several_people("exported"));
  if (const auto committed = file.commit(); !committed) return complain(committed.error());
  tell(globals, {{"file", flags.file}, {"exams", written.size()}, {"as_of", as_of->value}},
       flags.file + ": " + counted_exams(written.size()) +
           ". The file holds patient data and is not encrypted.");
  return Exit::ok;
}

// Forget

bool is_open_row(const PatientExam& exam) { return exam.status == replies::RecordStatus::open; }
bool has_late_reports(const PatientExam& exam) { return !exam.late_reports.empty(); }
bool is_erasable(const PatientExam& exam) {
  return exam.status != replies::RecordStatus::erased || has_late_reports(exam);
}

/// The room checks the same; this names every obstacle before the auditor is asked to confirm.
Result<void> check_erasable(const std::vector<PatientExam>& exams) {
  std::string obstacles;
  for (const PatientExam& exam : exams) {
    const std::string number = "\n  " + exam.exam;
    if (is_open_row(exam))
      obstacles += number + " is still open (" + exam.extras.name("state", exam.state) + ")";
    for (const replies::PatientLateReport& late : exam.late_reports) {
      if (!late.settled) obstacles += number + " has an unsettled late report";
    }
  }
  if (obstacles.empty()) return {};
  return Error{Errc::wrong_state, "nothing was erased:" + printable(obstacles) +
                                      "\nOnly closed exams can be erased. A delivered exam closes "
                                      "after `close_after`; the duty head settles late reports."};
}

void add_records_without_exam(const replies::PatientExams& found, EstablishmentId hospital,
                              Forget& forget) {
  const auto from_digits = [](const std::string& key) {
    return Bits128{std::stoull(key.substr(0, 16), nullptr, 16),
                   std::stoull(key.substr(16), nullptr, 16)};
  };
  for (const auto& row : found.unmatched) forget.unmatched.push_back(from_digits(row.key));
  for (const auto& row : found.memos) {
    forget.memos.push_back({hospital, static_cast<MemoKind>(row.kind), from_digits(row.subject)});
  }
}

/// Memos hold what an exam said of its patient, but are only found by the patient's number.
Result<void> add_memos_of_exams(const Globals& globals, Live& live, PatientSelection selection,
                                replies::PatientExams& found) {
  if (selection.is_whole_hospital || !selection.number.empty()) return {};
  std::set<std::string> numbers;
  for (const PatientExam& exam : found.exams) {
    if (exam.patient && !exam.patient->numbers.empty())
      numbers.insert(exam.patient->numbers.front());
  }
  for (const std::string& number : numbers) {
    selection.number = number;
    const auto more =
        list_patient_exams(globals, live, selection, [](const PatientExam&) { return false; });
    if (!more) return more.error();
    if (are_several_people(more->exams, more->memos)) continue;
    found.memos.insert(found.memos.end(), more->memos.begin(), more->memos.end());
  }
  return {};
}

/// A hospital's exams are erased by its id. The room does not know whose a late report is, so the
/// exams that have one are listed too.
Result<Forget> plan_erasure(const Globals& globals, Live& live, const PatientSelection& selection,
                            std::size_t& count) {
  std::set<ExamId> erasable;
  auto found = list_patient_exams(globals, live, selection, [&](const PatientExam& exam) {
    if (!is_erasable(exam)) return false;
    erasable.insert(exam.id);
    return !selection.is_whole_hospital || is_open_row(exam) || has_late_reports(exam);
  });
  if (!found) return found.error();
  count = erasable.size();
  if (count == 0 && found->unmatched.empty() && found->memos.empty())
    return Error{Errc::not_found, "no stored exam matches; nothing was erased"};
  if (auto fine = check_erasable(found->exams); !fine) return fine.error();
  if (must_be_one_person(selection) && are_several_people(found->exams, found->memos)) {
    return several_people("erased");
  }
  if (found->exams.size() > limits::forget_exams_count) {
    return Error{Errc::limit_reached, "more than 1024 exams match; erase some first, with --exam"};
  }
  if (auto added = add_memos_of_exams(globals, live, selection, *found); !added)
    return added.error();
  Forget forget;
  forget.as_of = found->as_of;
  forget.reason = selection.reason;
  for (const PatientExam& exam : found->exams) forget.exams.push_back(exam.id);
  const EstablishmentId hospital = selected_hospital(live, selection).value();
  if (selection.is_whole_hospital) {
    forget.hospital = hospital;
  } else {
    add_records_without_exam(*found, hospital, forget);
  }
  if (!found->unmatched.empty() || !found->memos.empty()) {
    std::cerr << "These will be erased too; they belong to no exam:\n"
              << unmatched_text(found->unmatched, Language::english)
              << memos_text(found->memos, Language::english);
  }
  std::cerr << (forget.hospital ? "Every exam of " + selection.hospital + ":\n"
                                : patient_table(found->exams))
            << counted_exams(count) << " will be erased at every centre. This cannot be undone.\n";
  return forget;
}

bool is_erasure_confirmed(std::size_t count) {
  std::cerr << "To confirm, type the number of exams: " << std::flush;
  std::string typed;
  return std::getline(std::cin, typed) && typed == std::to_string(count);
}

/// A node accepts from a hospital's auditor only what it has listed itself since it started.
Error listing_lost() {
  return {Errc::stale, "the centre restarted or was replaced after the listing. Run this again"};
}

Result<LogIndex> send_forget(const Globals& globals, Live& live, Forget forget) {
  const auto session = attach(globals, *live.client, {live.place.client.person, Role::auditor});
  if (!session) return session.error();
  const auto answer = send(globals, *live.client, **session, std::move(forget));
  if (!answer) {
    return Error{answer.error().code,
                 "no reply: the exams may have been erased. Check with `vigie patient find`"};
  }
  (void)send(globals, *live.client, **session, Detach{});
  if (answer->code == Errc::ok) return answer->index;
  if (answer->reason.why == Why::another_hospital) return listing_lost();
  if (answer->code == Errc::wrong_state || answer->code == Errc::stale) {
    const std::string exam = answer->exam ? exam_number(live.directory, answer->exam) : "an exam";
    return Error{answer->code, "nothing was erased: " + exam +
                                   " has changed since it was listed. Run this again"};
  }
  return Error{answer->code, "nothing was erased: " + std::string(errc_info(answer->code).text) +
                                 (answer->text.empty() ? "" : " (" + answer->text + ')')};
}

int forget_patient(const Globals& globals, const PatientFlags& flags) {
  auto live = connect_as_auditor(globals);
  if (!live) return complain(live.error());
  std::size_t count = 0;
  auto forget = plan_erasure(globals, *live, flags.selection, count);
  if (!forget) return complain(forget.error());
  if (!flags.is_confirmed && !is_erasure_confirmed(count)) {
    return complain({Errc::bad_value, "not confirmed; nothing was erased"});
  }
  Json numbers = Json::array();
  for (const ExamId id : forget->exams) numbers.push_back(exam_number(live->directory, id));
  const auto index = send_forget(globals, *live, std::move(*forget));
  if (!index) return complain(index.error());
  tell(globals, {{"index", index->value}, {"erased", count}, {"exams", numbers}},
       counted_exams(count) + " erased at index " + std::to_string(index->value) +
           ". Each centre now removes the data from its files.");
  catch_signals();
  return report_erasure(globals, *live->client, flags.forget_wait_s);
}

int show_erasure(const Globals& globals, const PatientFlags& flags) {
  const auto node = open_connection(globals);
  if (!node) return complain(node.error());
  return report_erasure(globals, *node->client, flags.status_wait_s);
}

// Object

/// The typed number, and the others that its exams carry.
std::set<std::string> numbers_of_patient(const std::string& typed,
                                         const std::vector<PatientExam>& exams) {
  std::set<std::string> numbers = {typed};
  for (const PatientExam& exam : exams) {
    if (exam.patient) numbers.insert(exam.patient->numbers.begin(), exam.patient->numbers.end());
  }
  return numbers;
}

Result<void> send_objections(const Globals& globals, Live& live, const PatientFlags& flags,
                             const std::set<std::string>& numbers) {
  const EstablishmentId hospital = selected_hospital(live, flags.selection).value();
  const auto session = attach(globals, *live.client, {live.place.client.person, Role::auditor});
  if (!session) return session.error();
  Result<void> sent;
  for (auto number = numbers.begin(); sent && number != numbers.end(); ++number) {
    const auto answer = send(globals, *live.client, **session,
                             SetObjection{search::objection_key(hospital, *number),
                                          !flags.withdraws, flags.selection.reason});
    if (!answer) return Error{answer.error().code, "no reply; run this again, which is harmless"};
    if (answer->code != Errc::ok) sent = Error{answer->code, answer->text};
    if (answer->reason.why == Why::another_hospital) sent = listing_lost();
  }
  (void)send(globals, *live.client, **session, Detach{});
  return sent;
}

/// A patient's older exams may carry only a former number, so an objection covers all their
/// numbers. A withdrawal covers only the typed one: another may be another patient's too.
int set_objection(const Globals& globals, const PatientFlags& flags) {
  auto live = connect_as_auditor(globals);
  if (!live) return complain(live.error());
  const auto found =
      list_patient_exams(globals, *live, flags.selection, [](const PatientExam&) { return true; });
  if (!found) return complain(found.error());
  const std::set<std::string> all = numbers_of_patient(flags.selection.number, found->exams);
  const std::set<std::string> numbers =
      flags.withdraws ? std::set<std::string>{flags.selection.number} : all;
  if (const auto sent = send_objections(globals, *live, flags, numbers); !sent)
    return complain(sent.error());
  std::string text = found->exams.empty()
                         ? "No stored exam has this patient number at this hospital: check it.\n"
                         : patient_table(found->exams);
  text += flags.withdraws ? "The objection is withdrawn for:"
                          : "Research exports now leave out the patient numbers:";
  for (const std::string& number : numbers) text += ' ' + on_one_line(number);
  if (all != numbers) text += "\nThese exams have other numbers, which may need a withdrawal too:";
  for (const std::string& number : all) {
    if (!numbers.contains(number)) text += " \"" + on_one_line(number) + '"';
  }
  tell(globals,
       {{"objects", !flags.withdraws}, {"numbers", numbers}, {"exams", found->exams.size()}}, text);
  return Exit::ok;
}

void add_objection_options(CLI::App& subcommand, PatientFlags& flags) {
  add_required(subcommand, "HOSPITAL", flags.selection.hospital,
               "the hospital's name in the directory");
  add_required(subcommand, "NUMBER", flags.selection.number,
               "the patient's number (IPP) at that hospital");
  add_required(subcommand, "--reason", flags.selection.reason,
               "the request's reference, such as DPO-2026-014, for the audit trail");
  subcommand.add_flag("--withdraw", flags.withdraws, "the patient no longer objects");
}

void add_patient_selection(CLI::App& subcommand, PatientSelection& selection) {
  add_required(subcommand, "HOSPITAL", selection.hospital, "the hospital's name in the directory");
  auto* number = subcommand.add_option(
      "NUMBER", selection.number, "the patient's number (IPP) at that hospital, current or former");
  auto* exams = subcommand
                    .add_option("--exam", selection.exams,
                                "only this exam and its child exams; may be repeated")
                    ->allow_extra_args(false);
  subcommand.add_flag("--all", selection.is_whole_hospital, "every exam of the hospital")
      ->excludes(number)
      ->excludes(exams);
  add_required(subcommand, "--reason", selection.reason,
               "the request's reference, such as DPO-2026-014, for the audit trail");
}

}  // namespace

void add_patient(CLI::App& app, Globals& globals, int& code) {
  auto* patient =
      app.add_subcommand("patient",
                         "find, export or erase a patient's or a hospital's exams, or record an "
                         "objection\nFor the auditor. Every use is "
                         "recorded in the audit trail. See ops/docs/runbook-erasure.md.");
  patient->require_subcommand(1);
  auto flags = std::make_shared<PatientFlags>();
  const auto add = [&](const char* name, const char* help, auto run) {
    auto* subcommand = patient->add_subcommand(name, help);
    subcommand->callback([&globals, &code, flags, run] { code = run(globals, *flags); });
    return subcommand;
  };
  add_patient_selection(*add("find", "list the open and closed exams", find_patient),
                        flags->selection);

  auto* to_file =
      add("export",
          "write the exams and their reports to a file\nOne JSON object per line. If an "
          "exam closes during the export it has two lines, and the later one counts.",
          export_patient);
  add_patient_selection(*to_file, flags->selection);
  add_required(*to_file, "--to", flags->file, "file to create (exit 73 if it exists)");
  to_file->add_flag("--text", flags->as_text, "write French text instead, for a patient to read");

  auto* forget = add("forget",
                     "erase closed exams at every centre, for good\nShows the exams and asks for "
                     "confirmation. Erases nothing if one of them is open. Exit code 75: the exams "
                     "are erased, but a centre has not yet removed them from its files.",
                     forget_patient);
  add_patient_selection(*forget, flags->selection);
  forget->add_flag("--yes", flags->is_confirmed, "do not ask for confirmation");
  forget
      ->add_option("--wait", flags->forget_wait_s, "seconds to wait for the centres (default 120)")
      ->check(CLI::Range(0, 86'400));

  add_objection_options(*add("object",
                             "record that a patient objects to research use\n`vigie export "
                             "--pseudonymise` then leaves "
                             "out their past and future exams. See ops/docs/data-exports.md.",
                             set_objection),
                        *flags);

  add("status",
      "show which centres have completed the latest erasure\nExit code 75: not all have. Also "
      "counts the unsettled exams that have outlasted the retention period.",
      show_erasure)
      ->add_option("--wait", flags->status_wait_s, "seconds to wait for the centres (default 0)")
      ->check(CLI::Range(0, 86'400));
}

}  // namespace vigie::cli
