#include "actors/core/room/rules/twins.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::room {
namespace {

/// Hospitals still phone and resend for a while after a cut.
constexpr Millis cut_aftermath = 1_h;
/// Longer than an election and the detection of a cut, with the slowest timing settings.
constexpr Millis cut_detection_max = 5_min;
/// How long after an order a call or a form may repeat it, and how long after a phoned exam has
/// closed any similar order is suspected.
constexpr Millis twin_wait = 24_h;
/// The same for a repeat on weaker evidence: without a patient number, or under a new order number.
constexpr Millis weak_twin_wait = 2_h;

bool is_near_past_cut(const State& state, FedTime received_at) {
  const FedTime ended_at = state.scalars().cut_ended_at;
  return ended_at && received_at < ended_at + cut_aftermath;
}

bool is_near_cut(const State& state, FedTime received_at) {
  return state.local_room() || !state.scalars().unreachable.empty() ||
         is_near_past_cut(state, received_at);
}

/// From the most formal.
enum class OrderWay : std::uint8_t { written, form, phone };

/// A value of 0 is unknown.
struct TwinTraits {
  OrderWay way = OrderWay::written;
  bool is_numbered = false;  ///< by its hospital
  std::uint32_t order = 0, patient = 0;
  Modality modality{};
  Region region{};
  Side side{};
  SiteId origin;
  FedTime received_at;
  bool is_reported = true, is_closed = true, is_recent = true;  // not stored

  void each_stored(const auto& visit) {
    const auto all = [&](auto&... values) { (visit(values), ...); };
    all(way, is_numbered, order, patient, modality, region, side, origin.value, received_at.value);
  }
};

TwinTraits traits_of(const Exam& exam) {
  const Request& r = exam.request;
  const OrderWay unphoned = is_entered_by_hand(exam) ? OrderWay::form : OrderWay::written;
  return {.way = has(exam.flags, ExamFlag::phoned) ? OrderWay::phone : unphoned,
          .is_numbered = has_order_number(exam) && r.key.authority != "board",
          .order = order_number_hash(r.key.number),
          .patient = static_cast<std::uint32_t>(r.patient_key.low),
          .modality = r.modality,
          .region = r.region,
          .side = r.side,
          .origin = exam.origin_site,
          .received_at = exam.received_at,
          .is_reported = is_final(exam.state),
          .is_closed = false};
}

TwinTraits traits_of(const Memo& memo, FedTime now) {
  TwinTraits traits;
  traits.is_recent = now < memo.at + twin_wait;
  const char *at = memo.text.data(), *const end = at + memo.text.size();
  traits.each_stored([&]<class T>(T& value) {
    std::int64_t number = 0;
    if (at != end) at = std::from_chars(at + 1, end, number).ptr;
    value = static_cast<T>(number);
  });
  return traits;
}

MemoKey twin_key(EstablishmentId hospital, MemoKind kind, ExamId exam) {
  return {hospital, kind, {0, exam.value}};
}

class TwinPair {
 public:
  TwinPair(const TwinTraits& added, const TwinTraits& known) : added_(added), known_(known) {}

  /// Nothing: they are not twins, whatever their payloads say.
  std::optional<Likeness> likeness(bool is_across_rooms, bool is_after_cut) const {
    if (added_.way == OrderWay::written && known_.way == OrderWay::written) {
      return is_ordered_twice(is_across_rooms) ? std::optional(Likeness::same) : std::nullopt;
    }
    if (added_.way == known_.way && !is_across_rooms) return std::nullopt;
    if (!is_across_rooms && !is_after_cut && !is_always_compared()) return std::nullopt;
    if (shares(&TwinTraits::order)) return Likeness::same;
    if (!fits(&TwinTraits::modality) || !is_within(twin_wait)) return std::nullopt;
    if (shares(&TwinTraits::patient)) {
      const bool may_be_misheard =
          known_.way == OrderWay::phone && known_.is_reported && known_.is_recent;
      if (may_be_misheard || fits(&TwinTraits::region)) return Likeness::same;
    }
    if (!known_.is_recent || are_numbered() || !fits(&TwinTraits::region)) return std::nullopt;
    const bool is_similar =
        fits(&TwinTraits::patient) && fits(&TwinTraits::side) && is_within(weak_twin_wait);
    return is_similar ? Likeness::similar : Likeness::none;
  }

 private:
  template <class T>
  bool shares(T TwinTraits::* trait) const {
    return added_.*trait != T{} && added_.*trait == known_.*trait;
  }
  template <class T>
  bool fits(T TwinTraits::* trait) const {
    return added_.*trait == T{} || known_.*trait == T{} || shares(trait);
  }
  bool are_numbered() const { return added_.is_numbered && known_.is_numbered; }

  /// A written order may follow its call after any time.
  bool is_within(Millis wait) const {
    const bool is_later = added_.received_at >= known_.received_at;
    const TwinTraits &first = is_later ? known_ : added_, &second = is_later ? added_ : known_;
    return first.way > second.way || second.received_at - first.received_at < wait;
  }

  /// The regulator sees an open call on their list, so a mere resemblance to it needs no task.
  bool is_always_compared() const {
    const bool is_its_order =
        shares(&TwinTraits::patient) && (!known_.is_numbered || shares(&TwinTraits::order));
    return known_.way == OrderWay::phone && (known_.is_reported || is_its_order);
  }

  bool is_ordered_twice(bool is_across_rooms) const {
    if (!fits(&TwinTraits::patient) || !fits(&TwinTraits::modality) || !fits(&TwinTraits::region))
      return false;
    const bool is_rerouted = is_across_rooms && added_.origin != known_.origin;
    if (shares(&TwinTraits::order)) return is_rerouted || known_.is_closed;
    return is_rerouted && shares(&TwinTraits::patient) && fits(&TwinTraits::side) &&
           is_within(weak_twin_wait);
  }

  const TwinTraits &added_, &known_;
};

/// Away from a cut, an order costs only a few lookups.
std::set<ExamId> ids_to_compare(const State& state, const Exam& exam, bool is_across_rooms) {
  const Request& r = exam.request;
  std::set<ExamId> ids;
  const auto add_memos = [&](MemoKind kind) {
    for (const MemoKey& key : state.memo_index().keys(r.establishment, kind))
      ids.insert({key.subject.low});
  };
  add_memos(MemoKind::phoned_exam);
  for (const ExamId id : r.patient_key ? state.exams_of(r.patient_key) : std::vector<ExamId>()) {
    if (is_across_rooms || state.entered_by_hand().contains(id)) ids.insert(id);
  }
  if (!is_across_rooms &&
      !is_near_cut(state, exam.received_at - retention_of(MemoKind::closed_exam)))
    return ids;
  ids.insert(state.entered_by_hand().begin(), state.entered_by_hand().end());
  if (const OrderRecord* same = state.order_of(order_hash(r.key))) ids.insert(same->exam);
  const bool is_manual = is_entered_by_hand(exam);
  if (!is_across_rooms && !(is_manual && is_near_cut(state, exam.received_at))) return ids;
  add_memos(MemoKind::closed_exam);
  const std::uint32_t number = order_number_hash(r.key.number);
  state.briefs().each([&](const ExamBrief& brief) {
    if (brief.hospital == r.establishment && (is_manual || brief.order_hash == number))
      ids.insert(brief.id);
  });
  return ids;
}

bool can_be_twin(const Exam& exam) {
  return !exam.parent && !is_ended_unread(exam.state) && !has(exam.flags, ExamFlag::announced);
}

/// With its patient payload.
std::optional<std::pair<TwinTraits, std::string_view>> known_exam(const State& state, ExamId id,
                                                                  const Exam& added) {
  const Request& order = added.request;
  if (const Exam* exam = state.exams().find(id)) {
    const Request& r = exam->request;
    const bool is_there = r.establishment == order.establishment ||
                          (r.patient_key && r.patient_key == order.patient_key);
    if (!is_there || !can_be_twin(*exam) || r.key == order.key) return std::nullopt;
    return {{traits_of(*exam), r.sealed}};
  }
  for (const MemoKind kind : {MemoKind::phoned_exam, MemoKind::closed_exam}) {
    if (const Memo* memo = state.memos().find(twin_key(order.establishment, kind, id))) {
      return {{traits_of(*memo, added.received_at),
               memo->payloads.empty() ? std::string_view() : memo->payloads.front()}};
    }
  }
  return std::nullopt;
}

/// The task phoned_before names each twin in a note.
bool names_twin(const Note& note) {
  return note.event == static_cast<std::uint8_t>(EventKind::task_opened);
}

bool was_suspected(const Context& ctx, const Exam& exam, ExamId twin) {
  return std::ranges::contains(exam.notes, exam_number(ctx.directory(), twin), &Note::text);
}

void suspect_twin(Context& ctx, Exam& exam, ExamId twin, Likeness likeness) {
  exam.has_only_similar_twins =
      levels::grades_twins(ctx.level()) && likeness != Likeness::same && !has_likely_twin(exam);
  note(ctx, exam, EventKind::task_opened, exam_number(ctx.directory(), twin));
  open_task(ctx, exam, TaskKind::phoned_before, ctx.rules().task);
}

}  // namespace

std::vector<TwinCandidate> twin_candidates(const State& state, const Exam& exam) {
  if (!levels::finds_twins(state.scalars().level) || !can_be_twin(exam)) return {};
  const bool is_across_rooms = exam.local.room != state.local_room();
  std::vector<TwinCandidate> found;
  for (const ExamId id : ids_to_compare(state, exam, is_across_rooms)) {
    const ImportRecord* imported = state.imports().find(id);
    const bool were_compared = exam.id && imported && imported->room == exam.local.room;
    const auto known = were_compared ? std::nullopt : known_exam(state, id, exam);
    if (!known) continue;
    const bool is_after_cut = is_near_cut(state, known->first.received_at);
    if (const auto likeness =
            TwinPair(traits_of(exam), known->first).likeness(is_across_rooms, is_after_cut)) {
      found.push_back({id, *likeness, std::string(known->second)});
    }
  }
  return found;
}

std::vector<TwinCandidate> twins_of(const State& state, const Exam& exam,
                                    std::span<const Twin> stated, std::size_t position) {
  if (!levels::finds_twins(state.scalars().level)) return {};
  std::vector<TwinCandidate> found = twin_candidates(state, exam);
  for (const Twin& verdict : stated) {
    if (verdict.position != position) continue;
    std::erase_if(found, [&](const TwinCandidate& one) { return one.exam == verdict.exam; });
    found.push_back({verdict.exam, verdict.likeness});
  }
  Likeness best = Likeness::similar;
  for (const TwinCandidate& one : found) best = std::max(best, one.likeness);
  std::erase_if(found, [&](const TwinCandidate& one) { return one.likeness < best; });
  std::ranges::reverse(found);
  return found;
}

bool report_twins(Context& ctx, Exam& exam, const std::vector<TwinCandidate>& twins) {
  for (const TwinCandidate& twin : twins) {
    if (was_suspected(ctx, exam, twin.exam)) continue;  // by its local room, or before a cut
    const Exam* other = ctx.state.exams().find(twin.exam);
    if (is_open(exam)) {
      suspect_twin(ctx, exam, twin.exam, twin.likeness);
    } else if (other && is_open(*other)) {
      suspect_twin(ctx, ctx.state.edit_exam(twin.exam), exam.id, twin.likeness);
    } else {
      open_conflict(ctx, exam,
                    "peut-être le même examen que " + exam_number(ctx.directory(), twin.exam) +
                        " : comparer les deux comptes rendus et appeler l'hôpital");
    }
  }
  return !twins.empty() && twins.front().likeness == Likeness::same;
}

bool has_likely_twin(const Exam& exam) {
  return has_task(exam, TaskKind::phoned_before) && !exam.has_only_similar_twins;
}

std::vector<std::string> suspected_twins(const Exam& exam) {
  std::vector<std::string> numbers;
  for (const Note& one : exam.notes) {
    if (names_twin(one)) numbers.push_back(one.text);
  }
  return numbers;
}

void remember_for_twins(Context& ctx, const Exam& exam) {
  if (!levels::finds_twins(ctx.level()) || !is_final(exam.state) || exam.parent) return;
  const bool closes_near_cut =
      exam.state == ExamState::closed && is_near_cut(ctx.state, exam.received_at);
  if (!awaits_order(exam) && !closes_near_cut) return;
  const MemoKind kind = is_entered_by_hand(exam) ? MemoKind::phoned_exam : MemoKind::closed_exam;
  Memo memo{.key = twin_key(exam.request.establishment, kind, exam.id), .exam = exam.id};
  TwinTraits traits = traits_of(exam);
  if (!traits.is_numbered && !traits.patient) memo.payloads = {exam.request.sealed};
  traits.each_stored(
      [&](auto value) { memo.text += ' ' + std::to_string(static_cast<std::int64_t>(value)); });
  put_memo(ctx, std::move(memo));
}

void forget_twins(Context& ctx, const Exam& exam) {
  const EstablishmentId hospital = exam.request.establishment;
  ctx.state.erase_memo(twin_key(hospital, MemoKind::phoned_exam, exam.id));
  std::vector<ExamId> with_task;
  ctx.state.briefs().each([&](const ExamBrief& brief) {
    if (brief.has_task && brief.hospital == hospital) with_task.push_back(brief.id);
  });
  const auto is_settled = [&](const Note& note) {
    if (!names_twin(note)) return false;
    const auto id = parse_exam_number(ctx.directory(), note.text);
    const Exam* twin = id ? ctx.state.exams().find(ctx.state.resolve(*id)) : nullptr;
    return twin && (twin->id == exam.id || is_ended_unread(twin->state));
  };
  for (const ExamId id : with_task) {
    const Exam& found = *ctx.state.exams().find(id);
    if (!has_task(found, TaskKind::phoned_before) || std::ranges::none_of(found.notes, is_settled))
      continue;
    Exam& other = ctx.state.edit_exam(id);
    std::erase_if(other.notes, is_settled);
    if (std::ranges::none_of(other.notes, names_twin))
      close_task(ctx, other, TaskKind::phoned_before);
  }
}

void note_start_of_cut(Context& ctx) {
  if (!levels::finds_twins_before_cut(ctx.level()) || ctx.state.local_room()) return;
  for (const ExamId id : std::set(ctx.state.entered_by_hand())) {
    const Exam& exam = *ctx.state.exams().find(id);
    const bool was_compared = is_local_exam(id) || is_near_past_cut(ctx.state, exam.received_at);
    if (was_compared || ctx.at - exam.received_at > cut_detection_max) continue;
    std::vector<TwinCandidate> twins = twins_of(ctx.state, exam);
    std::erase_if(twins, [&](const TwinCandidate& twin) {
      const Exam* other = ctx.state.exams().find(twin.exam);
      return other && was_suspected(ctx, *other, id);
    });
    if (!twins.empty()) report_twins(ctx, ctx.state.edit_exam(id), twins);
  }
}

void note_end_of_cut(Context& ctx) {
  if (levels::finds_twins(ctx.level())) ctx.state.edit_scalars().cut_ended_at = ctx.at;
}

}  // namespace vigie::room
