// What AI engines say: kept beside the report, raising an exam up to the finding's ceiling, never
// lowering it, and not more often than its engine may (rules A1 to A3).
#include <algorithm>
#include <optional>
#include <utility>

#include "actors/core/room/imaging.hpp"

namespace vigie::room {
namespace {

/// Counts one raise of this hour. @return false: the engine has had its share.
bool may_raise(Context& ctx, const Engine& engine) {
  auto& counts = ctx.state.edit_scalars().engine_counts;
  std::erase_if(counts, [&](const EngineCount& c) { return c.since + 1_h <= ctx.at; });
  auto at = std::find_if(counts.begin(), counts.end(),
                         [&](const EngineCount& c) { return c.engine == engine.name; });
  if (at == counts.end()) at = counts.insert(counts.end(), {engine.name, ctx.at, 0});
  if (at->raised >= engine.raises_per_hour) return false;
  ++at->raised;
  return true;
}

bool raise(Context& ctx, Exam& exam, const Engine& engine, const std::string& finding) {
  const Ceiling* ceiling = engine.ceiling(finding);
  if (!ceiling || !is_open(exam)) return false;
  if (ceiling->urgency >= exam.urgency) return false;
  if (!may_raise(ctx, engine)) return false;
  change_urgency(ctx, exam, ceiling->urgency);
  return true;
}

/// A regulator may have linked a study whose patient is written differently from the order's.
bool is_result_of(const Exam& exam, const Study& named) {
  if (is_patient_of(exam.request.sealed, named.sealed)) return true;
  const Study* study = linked_study(exam, named.uid);
  return study && study->linked_by && study->second.empty() &&
         is_patient_of(study->sealed, named.sealed);
}

/// A result on a study that does not fit waits until a regulator links that study.
bool is_of_misfit(const State& state, const Exam& exam, const std::string& uid) {
  const Unmatched* record = state.unmatched().find(study_key(exam.request.establishment, uid));
  return record && is_candidate(*record) && !misfit_of(state, exam, record->study).empty();
}

struct ResultMatch {
  std::vector<ExamId> exams;
  bool has_other_patient = false;  ///< another patient's exam has its number
};

ResultMatch match_result(const State& state, const Unmatched& result) {
  ResultMatch match;
  const Study& named = result.study;
  for (const ExamId id : state.exams_numbered(result.hospital, named.accession, named.uid)) {
    const Exam& exam = *state.exams().find(id);
    const std::vector<std::string>& rejected = exam.imaging.rejected;
    const bool is_rejected = std::ranges::find(rejected, named.uid) != rejected.end();
    if (is_rejected || is_ended_unread(exam.state)) continue;
    if (!is_result_of(exam, named)) {
      match.has_other_patient = true;
    } else if (!is_of_misfit(state, exam, named.uid)) {
      match.exams.push_back(id);
    }
  }
  return match;
}

std::string summary_of(const Finding& finding) {
  const std::string subject = finding.subject.empty() ? "" : finding.subject + " ";
  switch (finding.verdict) {
    case Verdict::doubt:
      return finding.engine + ": " + subject + "?";
    case Verdict::unknown:
      return finding.engine + ": " + subject + std::string(unrecognised_finding);
    default:
      return finding.engine + ": " + (finding.code.empty() ? "-" : finding.code);
  }
}

/// In a full list, a result that found nothing gives way to one that may have.
Answer add_result(Context& ctx, const Exam& found, Finding finding) {
  const bool is_again = std::ranges::any_of(found.findings, [&](const Finding& f) {
    return f.engine == finding.engine && f.version == finding.version &&
           f.subject == finding.subject && f.verdict == finding.verdict &&
           (f.verdict != Verdict::unknown || f.value == finding.value);
  });
  if (is_again) return done_again(found);
  const auto negative = std::ranges::find(found.findings, Verdict::negative, verdict_of);
  const bool is_full = found.findings.size() >= limits::findings_count;
  if (is_full && (negative == found.findings.end() || finding.verdict == Verdict::negative)) {
    return refuse(Errc::limit_reached);
  }
  Exam& exam = ctx.state.edit_exam(found.id);
  if (is_full) exam.findings.erase(negative);
  const Engine* engine = ctx.directory().engine(finding.engine);
  const bool may_be_found =
      finding.verdict == Verdict::positive || finding.verdict == Verdict::doubt;
  finding.raised = engine && may_be_found && raise(ctx, exam, *engine, finding.code);
  Event& event = record(ctx, exam, EventKind::ai_received, summary_of(finding));
  event.session = responsible_reader(ctx.state, exam);
  event.card = card_of(exam);
  exam.findings.push_back(std::move(finding));
  return done(exam);
}

std::optional<Answer> why_no_result(const Context& ctx, const NoteFinding& c) {
  if (!ctx.directory().establishment(c.establishment)) return refuse(Errc::unknown_establishment);
  if (!may_speak_for(ctx, c.establishment)) return refuse(Errc::unauthorised);
  if (!ctx.directory().engine(c.engine)) return refuse(Errc::bad_value, Why::engine_unknown);
  const std::size_t longest = std::max(
      {c.version.size(), c.finding.size(), c.value.size(), c.accession.size(), c.study.size()});
  if (c.version.empty() || longest > limits::name_bytes) {
    return refuse(Errc::bad_value, Why::finding_size);
  }
  const auto bad = [](const char* field) {
    return refuse(Errc::bad_value, Why::field_bad, {field});
  };
  if (c.verdict == Verdict::none) return bad("verdict");
  const bool needs_code = c.verdict == Verdict::positive || c.verdict == Verdict::doubt;
  if (needs_code && c.finding.empty()) return bad("finding");
  if (c.accession.empty() && c.study.empty()) return bad("accession");
  const bool has_patient = !patient_number_in(c.sealed).empty();
  if (!has_patient || c.sealed.size() > limits::identity_bytes) return bad("patient");
  return std::nullopt;
}

Unmatched result_of(const Context& ctx, const NoteFinding& c) {
  Unmatched result{{}, c.establishment, UnmatchedStatus::result};
  result.study.uid = c.study;
  result.study.accession = c.accession;
  result.study.sealed = c.sealed;
  result.finding = {c.engine, c.version, c.finding, false, {}, c.verdict, c.finding, c.value};
  if (c.verdict == Verdict::negative) result.finding.code.clear();
  if (c.verdict == Verdict::unknown) result.finding.code = unrecognised_finding;
  result.key = hash_canonical(result);
  result.finding.at = result.since = ctx.at;
  return result;
}

}  // namespace

void place_result(Context& ctx, Unmatched result) {
  const std::vector<ExamId> exams = match_result(ctx.state, result).exams;
  for (const ExamId id : exams) (void)add_result(ctx, *ctx.state.exams().find(id), result.finding);
  if (!exams.empty()) drop_unmatched(ctx, result.key);
}

/// A stored result does not name its study. With several, "nothing found" may be about another one.
void share_results(Context& ctx, const Exam& exam, const std::string& uid) {
  if (!levels::shares_studies(ctx.level())) return;
  for (const ExamId id : exams_linked_to(ctx.state, exam.request.establishment, uid)) {
    const Exam& owner = *ctx.state.exams().find(id);
    if (is_another(owner.request.patient_key, exam.request.patient_key)) continue;
    for (const Finding& finding : owner.findings) {
      const bool may_mislead =
          finding.verdict == Verdict::negative && owner.imaging.studies.size() > 1;
      if (finding.verdict != Verdict::none && !may_mislead) (void)add_result(ctx, exam, finding);
    }
  }
}

Answer on_note_finding(Context& ctx, const NoteFinding& command) {
  if (const auto refusal = why_no_result(ctx, command)) return *refusal;
  Unmatched result = result_of(ctx, command);
  const ResultMatch match = match_result(ctx.state, result);
  Answer answer;
  for (const ExamId id : match.exams) {
    Answer one = add_result(ctx, *ctx.state.exams().find(id), result.finding);
    if (id == match.exams.front()) answer = std::move(one);
  }
  if (!match.exams.empty()) return answer;
  if (match.has_other_patient) return refuse(Errc::other_patient);
  answer.duplicate = ctx.state.unmatched().find(result.key) != nullptr;
  if (answer.duplicate) return answer;
  const bool is_full =
      ctx.state.unmatched().size() >= limits::unmatched_total_count ||
      count_unmatched(ctx.state, result.hospital, result.status) >= limits::unmatched_count;
  if (is_full) return refuse(Errc::limit_reached, Why::unmatched_full);
  store_unmatched(ctx, std::move(result));
  return answer;
}

Answer on_add_finding(Context& ctx, const AddFinding& command) {
  const Exam* found = find_exam(ctx.state, command.exam);
  if (!found) return refuse(Errc::unknown_key_order);
  if (!may_speak_for(ctx, found->request.establishment)) return refuse(Errc::unauthorised);
  const Engine* engine = ctx.directory().engine(command.engine);
  if (!engine) return refuse(Errc::bad_value, Why::engine_unknown);
  if (command.version.empty() || command.version.size() > limits::name_bytes ||
      command.finding.size() > limits::name_bytes) {
    return refuse(Errc::bad_value, Why::finding_size);
  }
  const bool over = found->state == ExamState::refused || found->state == ExamState::cancelled;
  if (over || found->parent) return wrong_state(*found);
  const bool again =
      std::any_of(found->findings.begin(), found->findings.end(), [&](const Finding& f) {
        return f.engine == command.engine && f.version == command.version &&
               f.code == command.finding;
      });
  if (again) return done_again(*found);
  if (found->findings.size() >= limits::findings_count) return refuse(Errc::limit_reached);
  Exam& exam = ctx.state.edit_exam(found->id);
  const bool raised = raise(ctx, exam, *engine, command.finding);
  exam.findings.push_back({command.engine, command.version, command.finding, raised, ctx.at});
  Event& event = record(ctx, exam, EventKind::ai_received,
                        command.engine + ": " + (command.finding.empty() ? "-" : command.finding));
  event.session = in_hand_of(exam);
  event.card = card_of(exam);
  return done(exam);
}

}  // namespace vigie::room
