// QueryKind::patient: one page of a patient's or a hospital's exams for each query.
//
// The room comes first and the archive second, so an exam that closes between two pages is listed
// twice rather than never. The client keeps the later row.
#include <algorithm>
#include <deque>
#include <utility>

#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/state/blank.hpp"
#include "actors/core/room/visibility.hpp"
#include "actors/core/search/entry.hpp"
#include "actors/core/search/research/objection.hpp"
#include "actors/core/search/words.hpp"
#include "actors/core/views/exam_view.hpp"
#include "actors/core/views/studies_view.hpp"
#include "actors/host/queries/listed_patients.hpp"
#include "actors/host/queries/node_view.hpp"
#include "actors/host/queries/patient_scan.hpp"
#include "actors/host/queries/query_call.hpp"
#include "messages/identity/identity.hpp"
#include "messages/replies/patient.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/sealed_marks.hpp"

namespace vigie::actors {
namespace {

constexpr std::size_t patient_scan_bytes = 4 * 1024 * 1024;
constexpr std::size_t open_exams_per_page = 256;  ///< examined, on the dispatch thread
constexpr std::size_t listed_memos_max = 64;

replies::PatientIdentity listed_identity(const Exam& exam) {
  const search::Patient who = search::entry_of(search::summary_of(exam), {}).patient;
  return {who.birth_name, who.usual_name, who.given, who.birth_date, who.sex, who.numbers};
}

replies::PatientIdentity listed_identity(const std::string& payload) {
  Exam holder;
  holder.request.sealed = payload;
  return listed_identity(holder);
}

/// The rows of one page, and the exams that they disclose.
class PatientListing {
 public:
  PatientListing(const QueryCall& call, const PatientRequest& request)
      : call_(call), view_(call.view), request_(request) {}

  QueryAnswer list_open() {
    if (!request_.from.exam && request_.exams.empty()) {
      reply_.unmatched =
          views::unmatched_of_patient(view_, request_.hospital, request_.number, shown_);
    }
    if (!request_.from.exam) list_memos();
    std::size_t examined = 0;
    for (const auto& [id, slot] : view_.state.exams().slots()) {
      if (id < request_.from.exam || slot.record.request.establishment != request_.hospital)
        continue;
      if (examined++ == open_exams_per_page || reply_.exams.size() == request_.page_size()) {
        return finish(PatientCursor{{}, id});
      }
      if (request_.matches(slot.record)) add(slot.record, replies::RecordStatus::open);
    }
    return finish(PatientCursor{LogIndex{1}, {}});
  }

  QueryAnswer list_closed(const PatientPage& page) {
    const room::State& state = view_.state;
    for (const auto& [index, id, bytes] : page.records) {
      if (const Exam* reopened = state.exams().find(id)) {
        if (request_.matches(*reopened)) add(*reopened, replies::RecordStatus::open);
      } else if (room::is_blank(bytes) || room::is_covered(state.forgotten(), index, id, bytes)) {
        const auto trace = room::trace_of(bytes);
        if (trace && request_.matches_erased(id, trace->hospital)) add_erased(id, *trace);
      } else if (Exam exam; room::from_canonical(bytes, exam)) {
        add(std::move(exam), replies::RecordStatus::closed);
      }
    }
    return finish(page.next);
  }

 private:
  /// A hospital is erased by its id, and its export holds exams only.
  void list_memos() {
    if (request_.number.empty() && (request_.is_export || !request_.exams.empty())) return;
    const auto memos = view_.state.memos().slots();
    for (auto at = memos.lower_bound({request_.hospital, {}, {}});
         at != memos.end() && at->first.hospital == request_.hospital; ++at) {
      const Memo& memo = at->second.record;
      if (memo.key.kind == MemoKind::unlinked_studies) continue;  // it names no patient
      for (const std::string& payload : memo.payloads) {
        if (reply_.memos.size() == listed_memos_max) return;
        if (payload.contains(request_.number)) add_memo(memo, payload);
      }
    }
  }

  /// A patient without a hospital number is found by the INS, which is then alone in PID-3.
  void add_memo(const Memo& memo, const std::string& payload) {
    const std::string& number = request_.number;
    const replies::PatientIdentity who = listed_identity(payload);
    const bool has_ins = payload.contains("\npid=PID|||" + number + '^');
    if (!number.empty() && !has_ins && !std::ranges::contains(who.numbers, number)) return;
    append_memo(memo, payload, who);
  }

  /// The hazards of an order without a number are stored under its patient's name.
  void add_memos_by_name(const Exam& exam) {
    if (request_.number.empty() && request_.exams.empty()) return;
    const identity::Patient patient = identity::patient_of({}, exam.request.sealed);
    for (const Memo* memo : view_.state.memos_of(request_.hospital, MemoKind::patient)) {
      for (const std::string& payload : memo->payloads) {
        if (!room::patient_number_in(payload).empty() || has_former_numbers(payload)) continue;
        const bool is_listed = std::ranges::contains(reply_.memos, to_hex(memo->key.subject),
                                                     &replies::PatientMemo::subject);
        if (is_listed || reply_.memos.size() == listed_memos_max) continue;
        const identity::Patient named = identity::patient_of({}, payload);
        // A similar name may be a twin's, whose data is neither exported nor erased.
        if (identity::compare(patient, named) != identity::Match::other &&
            compare_names(patient, named) == identity::Names::equal)
          append_memo(*memo, payload, listed_identity(payload));
      }
    }
  }

  void append_memo(const Memo& memo, const std::string& payload,
                   const replies::PatientIdentity& who) {
    shown_.push_back({memo.exam, memo.key.hospital});
    reply_.memos.push_back({static_cast<std::uint32_t>(memo.key.kind), to_hex(memo.key.subject),
                            view_.utc(memo.at), who, request_.is_export ? payload : ""});
  }

  void add(Exam found, replies::RecordStatus status) {
    const Exam& exam = exams_.emplace_back(std::move(found));
    shown_.push_back(audited(exam));
    replies::PatientExam row;
    if (request_.is_export) {
      replies::Json detail = replies::to_json(views::exam_detail(view_, exam));
      for (const char* key : {"candidate_studies", "possible_findings", "possible_priors"})
        detail.erase(key);  // they may be other patients'
      for (replies::Json& delivery : detail["deliveries"]) delivery.erase("patient_id");
      row = replies::read<replies::PatientExam>(detail);
    } else {
      static_cast<replies::ExamRow&>(row) = views::exam_row(view_, exam);
    }
    row.patient = listed_identity(exam);
    add_memos_by_name(exam);
    append(std::move(row), status);
  }

  void add_erased(ExamId exam, const room::ExamTrace& trace) {
    shown_.push_back({exam, trace.hospital});
    const replies::ErasedExam erased{.exam = exam_number(view_.directory, exam),
                                     .id = exam,
                                     .establishment = view_.establishment(trace.hospital),
                                     .placer_order = trace.order_number,
                                     .reader = view_.person(trace.signer),
                                     .received_at = view_.utc(trace.received_at),
                                     .signed_at = view_.utc(trace.signed_at)};
    append(replies::read<replies::PatientExam>(replies::to_json(erased)),
           replies::RecordStatus::erased);
  }

  /// Reports that came after the exam had closed are in the room, not in its record.
  void append(replies::PatientExam row, replies::RecordStatus status) {
    row.status = status;
    for (const auto& [id, slot] : view_.state.parked().slots()) {
      if (slot.record.exam != row.id) continue;
      const Report& report = slot.record.report;
      row.late_reports.push_back({view_.signer(report), view_.utc(report.at), report.settled});
      if (request_.is_export) row.late_reports.back().text = report.text;
    }
    // A row that was read from another struct has only the keys of that struct so far.
    for (const char* key : {"patient", "status", "late_reports"}) row.extras.keep(key);
    reply_.exams.push_back(std::move(row));
  }

  /// What an erasure or an objection may name next.
  void remember_listed() const {
    const EstablishmentId hospital = request_.hospital;
    const bool is_whole = request_.number.empty() && request_.exams.empty();
    const auto add_number = [&](const std::string& number) {
      call_.listed->add(search::objection_key(hospital, number), hospital);
    };
    if (!request_.number.empty()) add_number(request_.number);
    for (const replies::PatientExam& row : reply_.exams) {
      if (!is_whole || !row.late_reports.empty()) call_.listed->add(row.id, hospital);
      if (!is_whole && row.patient) std::ranges::for_each(row.patient->numbers, add_number);
    }
  }

  QueryAnswer finish(std::optional<PatientCursor> next) {
    remember_listed();
    reply_.as_of = view_.as_of();
    if (next) reply_.next = std::array{next->index.value, next->exam.value};
    // Without exams or terms the trail keeps only a reason's references, and so no name.
    const std::string_view terms = shown_.empty() ? std::string_view() : request_.number;
    return call_.reply(reply_, {.what = request_.is_export ? "patient_export" : "patient_find",
                                .exams = shown_,
                                .terms = terms});
  }

  const QueryCall& call_;
  const views::View& view_;
  const PatientRequest& request_;
  replies::PatientExams reply_;
  std::vector<AuditedExam> shown_;
  std::deque<Exam> exams_;  ///< `shown_` points into them
};

}  // namespace

QueryOutcome answer_patient(const QueryCall& call) {
  const LocalRoomView& local = call.node->shell.local_room;
  if (local.exams > 0 || local.stored_messages > 0) {
    return QueryAnswer{Errc::wrong_state,
                       error_json("this centre has not handed over its local room, "
                                  "so the list could be incomplete: ask after its return")};
  }
  if (!room::states_reference(call.query.reason)) return call.refuse({Errc::reason_required, {}});
  const auto parsed = parse_patient_request(call.query.argument);
  if (!parsed) return call.refuse(parsed.error());
  if (call.viewer.hospital && parsed->hospital != call.viewer.hospital) {
    return call.refuse_hospital(parsed->hospital);
  }
  if (!call.node->archives.is_complete()) {
    return call.refuse({Errc::busy, "this centre is still fetching closed exams"});
  }
  if (!parsed->from.index) return PatientListing(call, *parsed).list_open();
  return QueryWork{[request = *parsed](QuerySources& sources) -> QueryStep {
    return [request, page = scan_for_patient(sources.archive, request, patient_scan_bytes)](
               const QueryCall& later) {
      return page ? PatientListing(later, request).list_closed(*page) : later.refuse(page.error());
    };
  }};
}

}  // namespace vigie::actors
