// What AI engines say: kept beside the report, raising an exam up to the finding's ceiling, never
// lowering it, and not more often than its engine may (rules A1 to A4).
#include <algorithm>
#include <optional>
#include <utility>

#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/omitted_arguments.hpp"
#include "actors/core/room/rules/refused_orders.hpp"
#include "actors/core/room/state/patient_keys.hpp"
#include "messages/types/node/report_timeline.hpp"
#include "messages/types/node/sealed_marks.hpp"

namespace vigie::room {
namespace {

/// A reader who is confirming a report does not see a result that arrives meanwhile.
constexpr Millis signing_time = 30_s;

bool is_alarming(const Finding& finding) { return verdict_of(finding) != Verdict::negative; }
bool is_sent_report(const Report& report) { return report.kind != ReportKind::late; }
bool has_sent_report(const Exam& exam) { return std::ranges::any_of(exam.reports, is_sent_report); }

bool are_of_two_studies(const Finding& a, const Finding& b) {
  if (!a.study.empty() && !b.study.empty()) return a.study != b.study;
  return !a.accession.empty() && !b.accession.empty() && a.accession != b.accession;
}

/// A result's `accession` may be any number of the order, and only a real one names a study.
Finding finding_for(const Context& ctx, const Exam& exam, const Unmatched& result) {
  Finding finding = result.finding;
  if (!levels::compares_identities(ctx.level())) return finding;
  finding.study = result.study.uid;
  if (has_number(exam, result.study.accession, {})) finding.accession = result.study.accession;
  return finding;
}

bool has_finding(const Exam& exam, const Finding& finding) {
  return std::ranges::any_of(exam.findings, [&](const Finding& f) {
    return f.engine == finding.engine && f.version == finding.version && f.code == finding.code &&
           !are_of_two_studies(f, finding) &&
           (finding.verdict == Verdict::none ||
            (f.subject == finding.subject && f.verdict == finding.verdict &&
             (f.verdict != Verdict::unknown || f.value == finding.value)));
  });
}

/// False also if another engine or version has found the same thing.
bool is_news_for(const Exam& exam, const Finding& finding) {
  return is_alarming(finding) && !has_finding(exam, finding) &&
         std::ranges::none_of(exam.findings, [&](const Finding& f) {
           return f.code == finding.code && verdict_of(f) == Verdict::positive &&
                  !are_of_two_studies(f, finding);
         });
}

bool shows_result(const Exam& exam, Bits128 key) {
  return std::ranges::contains(exam.possible_findings, key, &PossibleFinding::source);
}

/// Alerts again if the task is open already.
void open_result_task(Context& ctx, Exam& exam) {
  constexpr TaskKind task = TaskKind::ai_result;
  if (!levels::compares_identities(ctx.level()) || is_ended_unread(exam.state)) return;
  const auto open = std::ranges::find(exam.tasks, task, &Task::kind);
  const LogIndex newest_item = open == exam.tasks.end() ? LogIndex{} : open->newest_item;
  std::erase_if(exam.tasks, [](const Task& t) { return t.kind == task && t.is_overdue; });
  if (!has_task(exam, task))
    exam.tasks.push_back({task, false, ctx.at, ctx.at + ctx.rules().task, {}, newest_item});
  Event& event = record(ctx, exam, EventKind::task_opened, std::string(name_of(task)));
  event.card = card_of(exam);
  event.session = responsible_reader(ctx.state, exam);
}

void add_result_to_check(Context& ctx, Exam& exam) {
  add_task_item(ctx, exam, TaskKind::ai_result);
  open_result_task(ctx, exam);
}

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
identity::Match result_patient(const State& state, const Exam& exam, const Study& named) {
  const bool by_accession = named.uid.empty() && levels::compares_identities(state.scalars().level);
  for (const Study& study : exam.imaging.studies) {
    const bool is_its = by_accession ? study.accession == named.accession : study.uid == named.uid;
    if (is_its && study.linked_by && study.second.empty() &&
        match_of(state, study.sealed, named.sealed, true) == identity::Match::same)
      return identity::Match::same;
  }
  return match_of(state, exam.request.sealed, named.sealed, names_exam(named, exam));
}

/// A result on a study that does not fit waits until a regulator links that study.
bool is_of_misfit(const State& state, const Exam& exam, const std::string& uid) {
  const Unmatched* record = state.unmatched().find(study_key(exam.request.establishment, uid));
  return record && is_candidate(*record) && !misfit_of(state, exam, record->study).empty();
}

/// `first`, and the placer and filler numbers of a payload.
std::vector<std::string_view> order_numbers_in(std::string_view sealed, std::string_view first) {
  std::vector<std::string_view> numbers = {first};
  for (const std::string_view line : {"\norc2=", "\norc3=", "\nobr2=", "\nobr3="}) {
    const std::size_t at = sealed.find(line);
    if (at == std::string_view::npos) continue;
    const std::string_view rest = sealed.substr(at + line.size());
    numbers.push_back(rest.substr(0, rest.find_first_of("^\n")));
  }
  std::erase(numbers, "");
  return numbers;
}

/// A result goes to the exams that fit it best: one order can have several accession numbers.
enum class ResultFit : std::uint8_t { none, possible, by_order, by_study };

ResultFit result_fit(const State& state, const Exam& exam, const Unmatched& result) {
  using enum ResultFit;
  const Study& named = result.study;
  if (exam.parent || is_ended_unread(exam.state) ||
      std::ranges::contains(exam.imaging.rejected, named.uid))
    return none;
  const bool is_compared = levels::compares_identities(state.scalars().level);
  const bool may_ask = is_compared && is_alarming(result.finding);
  const bool has_study = has_number(exam, named.accession, named.uid);
  const bool is_named = has_study || (is_compared && names_exam(named, exam));
  if (!is_named && !may_ask) return none;
  const identity::Match patient = result_patient(state, exam, named);
  if (!is_named) return patient == identity::Match::other ? none : possible;
  const bool has_accession =
      std::ranges::count(order_numbers_in(named.sealed, named.accession), named.accession) == 1;
  // A stranger's order number can be equal by chance, above all in the archive.
  const bool is_chance = !has_study && (has_accession || exam.state == ExamState::closed);
  if (patient == identity::Match::other && is_chance) return none;
  if (patient != identity::Match::same) return may_ask || !is_compared ? possible : none;
  if (is_of_misfit(state, exam, named.uid)) return may_ask ? possible : none;
  if (has_study) return by_study;
  // "Nothing found" may be about another study of the same order.
  const bool differs = (has_accession && !exam.request.accessions.empty()) ||
                       (!named.uid.empty() && !exam.request.studies.empty());
  return differs && !may_ask ? none : by_order;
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
  if (has_finding(found, finding)) return done_again(found);
  const auto negative = std::ranges::find(found.findings, Verdict::negative, verdict_of);
  const bool is_full = found.findings.size() >= limits::findings_count;
  if (is_full && (negative == found.findings.end() || !is_alarming(finding))) {
    return refuse(Errc::limit_reached);
  }
  Exam& exam = ctx.state.edit_exam(found.id);
  if (is_full) exam.findings.erase(negative);
  const Engine* engine = ctx.directory().engine(finding.engine);
  const bool may_be_found =
      finding.verdict != Verdict::negative && finding.verdict != Verdict::unknown;
  finding.raised = engine && may_be_found && raise(ctx, exam, *engine, finding.code);
  Event& event = record(ctx, exam, EventKind::ai_received, summary_of(finding));
  event.session =
      finding.verdict == Verdict::none ? in_hand_of(exam) : responsible_reader(ctx.state, exam);
  event.card = card_of(exam);
  if (has_sent_report(exam) && is_news_for(exam, finding)) add_result_to_check(ctx, exam);
  if (levels::compares_identities(ctx.level())) finding.at = ctx.at;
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
  const bool has_patient = !patient_number_in(c.sealed).empty() ||
                           (levels::compares_identities(ctx.level()) && !c.sealed.empty());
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
  if (levels::compares_identities(ctx.level())) result.study.changed = ctx.index;
  return result;
}

/// Adds the result to the exam's possible ones, or takes it off.
void show_as_possible(Context& ctx, const Exam& found, const Unmatched& result, bool is_wanted) {
  const bool is_full = found.possible_findings.size() >= limits::findings_count;
  if (is_wanted == shows_result(found, result.key) || (is_wanted && is_full)) return;
  Exam& exam = ctx.state.edit_exam(found.id);
  if (is_wanted) {
    const bool is_same = result_patient(ctx.state, exam, result.study) == identity::Match::same;
    exam.possible_findings.push_back({result.finding, result.key, is_same});
    return add_result_to_check(ctx, exam);
  }
  std::erase_if(exam.possible_findings, [&](const auto& one) { return one.source == result.key; });
  const bool may_be_late = has_sent_report(exam) && std::ranges::any_of(exam.findings, is_alarming);
  if (exam.possible_findings.empty() && !may_be_late) close_task(ctx, exam, TaskKind::ai_result);
}

void unlist_result(Context& ctx, const Unmatched& result) {
  if (result.is_alerted)
    (void)on_clear_refused_orders(ctx, {result.hospital, result.key.low, ctx.index});
}

void drop_result(Context& ctx, const Unmatched& result) {
  drop_unmatched(ctx, result.key);
  unlist_result(ctx, result);
}

/// In a full list, a negative result gives way to any other.
Answer store_result(Context& ctx, const Unmatched& result) {
  Answer answer;
  answer.duplicate = ctx.state.unmatched().find(result.key) != nullptr;
  const bool is_full =
      ctx.state.unmatched().size() >= limits::unmatched_total_count ||
      count_unmatched(ctx.state, result.hospital, result.status) >= limits::unmatched_count;
  if (is_full && !answer.duplicate) {
    const std::vector<Bits128> keys = ctx.state.unmatched_of(result.hospital);
    const auto negative = std::ranges::find(keys, Verdict::negative, [&](const Bits128& key) {
      return ctx.state.unmatched().find(key)->finding.verdict;
    });
    if (negative == keys.end() || !is_alarming(result.finding) ||
        !levels::compares_identities(ctx.level()))
      return refuse(Errc::limit_reached, Why::unmatched_full);
    drop_unmatched(ctx, *negative);
  }
  if (!answer.duplicate || levels::compares_identities(ctx.level())) store_unmatched(ctx, result);
  if (result.exam) unlist_result(ctx, result);
  return answer;
}

/// No index has filler numbers or every form of an identity, so this may be all of the hospital's.
std::vector<ExamId> result_candidates(const Context& ctx, const Unmatched& result) {
  auto exams = ctx.state.exams_numbered(result.hospital, result.study.accession, result.study.uid);
  const bool is_ordinary = !exams.empty() && !is_alarming(result.finding);
  if (is_ordinary || !levels::compares_identities(ctx.level())) return exams;
  exams.clear();
  ctx.state.briefs().each([&](const ExamBrief& brief) {
    if (brief.hospital == result.hospital) exams.push_back(brief.id);
  });
  return exams;
}

/// Adds the result to its exams. Without a certain one it waits, and the possible ones show it.
Answer place_result(Context& ctx, Unmatched result, bool is_waiting = false) {
  std::vector<std::pair<ExamId, ResultFit>> fits;
  ResultFit best = ResultFit::none;
  for (const ExamId id : result_candidates(ctx, result)) {
    fits.emplace_back(id, result_fit(ctx.state, *ctx.state.exams().find(id), result));
    best = std::max(best, fits.back().second);
  }
  if (best == ResultFit::possible && !levels::compares_identities(ctx.level()))
    return refuse(Errc::other_patient);
  std::optional<Answer> first;
  const ExamId shown_on = std::exchange(result.exam, {});
  for (const auto& [id, fit] : fits) {
    const Exam& exam = *ctx.state.exams().find(id);
    show_as_possible(ctx, exam, result, fit == best && fit == ResultFit::possible);
    if (!result.exam && shows_result(exam, result.key)) result.exam = id;
    if (fit == best && fit > ResultFit::possible)
      first = first.value_or(add_result(ctx, exam, finding_for(ctx, exam, result)));
  }
  if (!first && shown_on && !result.exam) {
    result.since = ctx.at;
    result.is_alerted = false;
  }
  if (!first || (first->code != Errc::ok && is_stray_result(result))) {
    const Answer stored = store_result(ctx, result);
    return stored.code != Errc::ok && result.exam ? Answer{} : stored;
  }
  if (is_waiting) drop_result(ctx, result);
  return *first;
}

/// The results of a cancelled or refused exam may be those of an order that replaces it.
void release_results(Context& ctx, const Exam& exam) {
  const Request& order = exam.request;
  const std::string& number =
      order.accessions.empty() ? order.key.number : order.accessions.front();
  const bool has_one_study = order.studies.size() == 1 && order.accessions.size() <= 1;
  for (const Finding& f : exam.findings) {
    if (f.verdict == Verdict::none || !is_alarming(f)) continue;
    const NoteFinding again{order.establishment,
                            f.accession.empty() ? number : f.accession,
                            f.study.empty() && has_one_study ? order.studies.front() : f.study,
                            identity_part(order.sealed),
                            f.engine,
                            f.version,
                            f.subject,
                            f.verdict,
                            f.value};
    (void)place_result(ctx, result_of(ctx, again));
  }
}

/// The closed exam whose archive record a command carries, if the room can reopen it.
std::optional<Exam> closed_exam_in(const Context& ctx, const std::string& record) {
  Exam exam;
  const bool is_valid = levels::compares_identities(ctx.level()) && !record.empty() &&
                        from_canonical(record, exam) && read_archived(ctx, exam.id, record);
  return is_valid ? std::optional(std::move(exam)) : std::nullopt;
}

const Exam& reopen_for_result(Context& ctx, const Exam& closed) {
  Exam& exam = reopen_exam(ctx, closed, "résultat d'IA reçu après la clôture");
  delivered_if_complete(ctx, exam);
  return exam;
}

}  // namespace

bool names_exam(const Study& result, const Exam& exam) {
  const auto own = order_numbers_in(exam.request.sealed, exam.request.key.number);
  const auto is_own = [&](std::string_view number) {
    return std::ranges::contains(own, number) || has_number(exam, std::string(number), {});
  };
  return has_number(exam, {}, result.uid) ||
         std::ranges::any_of(order_numbers_in(result.sealed, result.accession), is_own);
}

void match_results(Context& ctx, const Exam& exam) {
  const bool is_compared = levels::compares_identities(ctx.level());
  if (is_compared && is_ended_unread(exam.state) && exam.state_since == ctx.at)
    release_results(ctx, exam);
  for (const Bits128& key : ctx.state.unmatched_of(exam.request.establishment)) {
    const Unmatched* result = ctx.state.unmatched().find(key);
    if (!result || result->status != UnmatchedStatus::result) continue;
    const bool is_shown = shows_result(exam, key) && result->exam;
    const bool is_concerned = is_compared
                                  ? result_fit(ctx.state, exam, *result) !=
                                        (is_shown ? ResultFit::possible : ResultFit::none)
                                  : has_number(exam, result->study.accession, result->study.uid);
    if (!is_concerned) continue;
    ctx.state.reindex(exam);
    (void)place_result(ctx, *result, true);
  }
}

/// Lists the one that has just become due. In a long list they share an entry, to displace no
/// order.
void list_stray_results(Context& ctx, EstablishmentId hospital) {
  const Unmatched* last = nullptr;
  for (const Bits128& key : ctx.state.unmatched_of(hospital)) {
    const Unmatched* one = ctx.state.unmatched().find(key);
    if (is_stray_result(*one) && one->is_alerted && (!last || one->since >= last->since))
      last = one;
  }
  if (!last) return;
  const auto is_listed = [](const Memo* memo) { return listed_refusal(*memo).has_value(); };
  const bool is_long =
      std::ranges::count_if(ctx.state.memos_of(hospital, MemoKind::refused_order), is_listed) >= 16;
  NoteRefusedOrder entry{hospital, is_long ? 1 : last->key.low, ctx.index.value, "IA"};
  entry.order = last->study.accession.empty() ? last->study.uid : last->study.accession;
  entry.reason = "RÉSULTAT D'IA À VÉRIFIER, sans examen dans Vigie";
  if (is_long) entry.reason += " (voir aussi les autres résultats en attente)";
  (void)on_note_refused_order(ctx, entry);
}

void review_results(Context& ctx, Exam& exam) {
  if (std::ranges::count_if(exam.reports, is_sent_report) != 1) return;
  // The author of a stored or adopted report may have been cut off during the whole reading.
  const bool is_live = !ctx.written && exam.reports.back().index == ctx.index;
  FedTime seen;
  for (const TimelineItem& item : exam.timeline) {
    if (is_event(item, EventKind::read_accepted) && (is_live || !seen)) seen = item.at;
  }
  if (is_live) seen = std::max(seen, ctx.at - signing_time);
  const auto is_unseen = [&](const Finding& f) { return is_alarming(f) && f.at > seen; };
  if (has_task(exam, TaskKind::ai_result) || std::ranges::any_of(exam.findings, is_unseen))
    open_result_task(ctx, exam);
}

void join_results(Context& ctx, Exam& exam, const Exam& local) {
  const auto has_missed = [](const Exam& one, const Exam& other) {
    const auto is_news = [&](const Finding& f) { return is_news_for(one, f); };
    return has_sent_report(one) && std::ranges::any_of(other.findings, is_news);
  };
  if (has_task(local, TaskKind::ai_result) || has_missed(exam, local) || has_missed(local, exam))
    add_result_to_check(ctx, exam);
  for (const PossibleFinding& one : local.possible_findings) {
    if (!shows_result(exam, one.source) && exam.possible_findings.size() < limits::findings_count)
      exam.possible_findings.push_back(one);
  }
}

Role task_owner(const Exam& exam, TaskKind kind) {
  if (kind == TaskKind::unread_answer && exam.answer_for != Role::none) return exam.answer_for;
  return kind == TaskKind::ai_result && has_sent_report(exam) ? Role::reader : owner_of(kind);
}

/// A stored result need not name its study. With several, "nothing found" may be about another one.
void share_results(Context& ctx, const Exam& exam, const std::string& uid) {
  if (!levels::shares_studies(ctx.level())) return;
  for (const ExamId id : exams_linked_to(ctx.state, exam.request.establishment, uid)) {
    const Exam& owner = *ctx.state.exams().find(id);
    const bool may_be_one =
        levels::compares_identities(ctx.level()) &&
        match_of(ctx.state, owner.request.sealed, exam.request.sealed) != identity::Match::other;
    if (is_another(owner.request.patient_key, exam.request.patient_key) && !may_be_one &&
        are_two_patients(ctx.state, owner.request, exam.request))
      continue;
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
  const auto numbered = ctx.state.exams_numbered(result.hospital, command.accession, command.study);
  const auto is_anothers = [&](ExamId id) {
    const Exam& exam = *ctx.state.exams().find(id);
    return !is_ended_unread(exam.state) &&
           result_patient(ctx.state, exam, result.study) == identity::Match::other;
  };
  if (levels::compares_identities(ctx.level()) && !is_alarming(result.finding) &&
      !numbered.empty() && std::ranges::all_of(numbered, is_anothers))
    return refuse(Errc::other_patient);
  if (const Unmatched* known = ctx.state.unmatched().find(result.key)) {
    if (levels::compares_identities(ctx.level())) result = *known;
  }
  const auto closed = closed_exam_in(ctx, command.record);
  const bool is_own = closed && closed->request.establishment == result.hospital;
  const ResultFit fit = is_own ? result_fit(ctx.state, *closed, result) : ResultFit::none;
  if (fit > ResultFit::possible && !is_news_for(*closed, finding_for(ctx, *closed, result))) {
    for (const ExamId id : result_candidates(ctx, result))
      show_as_possible(ctx, *ctx.state.exams().find(id), result, false);
    drop_result(ctx, result);
    return done_again(*closed);
  }
  if (fit != ResultFit::none && !shows_result(*closed, result.key)) reopen_for_result(ctx, *closed);
  return place_result(ctx, std::move(result), levels::compares_identities(ctx.level()));
}

Answer on_add_finding(Context& ctx, const AddFinding& command) {
  const auto closed = closed_exam_in(ctx, command.record);
  const Exam* found = closed ? &*closed : find_exam(ctx.state, command.exam);
  const bool is_anothers =
      closed &&
      is_another(closed->request.patient_key, stored_patient_key(ctx.state, command.exam.patient));
  if (!found || is_anothers) return refuse(Errc::unknown_key_order);
  if (!may_speak_for(ctx, found->request.establishment)) return refuse(Errc::unauthorised);
  const Engine* engine = ctx.directory().engine(command.engine);
  if (!engine) return refuse(Errc::bad_value, Why::engine_unknown);
  if (command.version.empty() || command.version.size() > limits::name_bytes ||
      command.finding.size() > limits::name_bytes) {
    return refuse(Errc::bad_value, Why::finding_size);
  }
  const bool over = found->state == ExamState::refused || found->state == ExamState::cancelled;
  if (over || found->parent) return wrong_state(*found);
  const Finding finding{command.engine, command.version, command.finding, false, ctx.at};
  if (has_finding(*found, finding) || (closed && !is_news_for(*closed, finding)))
    return done_again(*found);
  if (found->findings.size() >= limits::findings_count) return refuse(Errc::limit_reached);
  return add_result(ctx, closed ? reopen_for_result(ctx, *closed) : *found, finding);
}

}  // namespace vigie::room
