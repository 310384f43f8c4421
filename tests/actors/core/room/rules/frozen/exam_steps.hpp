// What people do with an exam in a frozen history (history.hpp).
#pragma once

#include "tests/actors/core/room/rules/frozen/hospital_steps.hpp"

namespace vigie::room::test::frozen {

inline std::uint32_t shown_revision(History& h, const Exam& e) {
  return h.one_in(4) ? h.below(3) : e.stops.count + 1;
}
inline PersonId likely_reader(History& h, const Exam& e) {
  return e.reader && !h.one_in(8) ? e.reader : h.any_reader();
}
inline Checklist any_checklist(History& h) {
  constexpr CheckAnswer last = CheckAnswer::unknown;
  return {h.up_to(last), h.up_to(last), h.up_to(last), h.up_to(last)};
}
inline std::string any_protocol(History& h, const Exam& e) {
  if (e.request.modality != Modality::ct && !h.one_in(4)) return "NEURO v1";
  return h.one_of({"TDM v1", "TDM v1", "TDM v1", "AVC v3", "NEURO v1"});
}
inline Sign any_signature(History& h, const Exam& e) {
  const bool is_repeated = !e.reports.empty() && h.one_in(6);
  return {e.id,
          h.one_in(10) ? Epoch{0, h.below(2)} : e.epoch,
          is_repeated ? h.item_of(e.reports).id : ReportId{1 + h.below(1'000'000)},
          h.one_in(4) ? h.one_of({"other", "other", "\xe9", "{\\rtf1 text}", ""}) : "normal",
          h.one_in(4) ? "EP" : "",
          shown_revision(h, e)};
}

inline void close_any_task(History& h, const Exam& e) {
  const PersonId sender = h.one_of({p_head, p_head, p_regulator, p_support});
  h.send(sender, CloseTask{e.id, h.item_of(e.tasks).kind, h.any_reason(), shown_revision(h, e)});
}

/// The step that ordinarily follows in the exam's state.
inline Step next_step(History& h, const Exam& e) {
  using enum ExamState;
  const ExamRef ref{e.id, {}};
  const Request& r = e.request;
  if (has(e.flags, ExamFlag::unacked_change) && h.one_in(2)) {
    return {e.reader ? e.reader : p_technologist,
            AckChange{ref, r.modality, r.side, r.procedure, shown_revision(h, e)}};
  }
  switch (e.state) {
    case requested:
      return {p_regulator, Claim{e.id}};
    case in_regulation:
      return {p_regulator,
              Accept{e.id,
                     "R",
                     any_protocol(h, e),
                     h.up_to(Urgency::p3),
                     r.modality == Modality::unknown ? Modality::ct : Modality::unknown,
                     {},
                     h.one_of({"", "fasting"}),
                     shown_revision(h, e),
                     any_checklist(h)}};
    case needs_info:
      return {a_node, ProvideInfo{ref, "answer"}};
    case protocolled:
    case acquiring:
      return {h.one_of({a_node, p_technologist}), AcquisitionComplete{ref, {}, {}, 90}};
    case ready:
      return {h.any_reader(), SetReader{ReaderMode::free, h.up_to(AcceptMode::automatic)}};
    case offered:
      return {e.reader, AcceptOffer{e.id, e.epoch}};
    case reading:
    case preliminary:
      return {e.reader, any_signature(h, e)};
    case held:
    case suspended:
      return {e.state == held ? p_regulator : e.reader, Resume{e.id}};
    default:
      return {p_requester, AckReport{ref, h.item_of(e.reports).version}};
  }
}

inline void advance_exam(History& h, const Exam& e) {
  if (!e.tasks.empty() && h.one_in(4)) return close_any_task(h, e);
  if (!is_open(e) && !e.deliveries.empty()) return answer_delivery(h, e);
  h.send_one_of({next_step(h, e)});
}

inline void regulate_or_scan(History& h, const Exam& e) {
  const ExamRef ref{e.id, {}};
  const PersonId scanner = h.one_of({p_technologist, p_technologist, p_gateway, a_node});
  const std::string reason = h.any_reason(), dose = h.one_of({"", "300 mGy.cm", "410 mGy.cm"});
  h.send_one_of(
      {{p_assistant_edouard, Claim{e.id}},
       {p_regulator, ReleaseClaim{e.id}},
       {p_regulator, AskInfo{e.id, reason}},
       {p_requester, ProvideInfo{ref, h.numbered("answer ", 3)}},
       {p_requester, PostMessage{e.id, {h.below(9)}, h.up_to(Role::reader), reason}},
       {p_regulator, Refuse{e.id, reason, h.one_in(2)}},
       {p_regulator, ReviseProtocol{e.id, any_protocol(h, e), reason, h.one_of({"", "prone"}),
                                    shown_revision(h, e), any_checklist(h)}},
       {scanner, AckProtocol{ref, e.protocol_version}},
       {scanner, AcquisitionStarted{ref}},
       {scanner, ImagesProgress{ref, h.below(20), h.below(20)}},
       {scanner, AcquisitionComplete{ref, {}, {}, h.below(2), false, dose}},
       {p_regulator, AcquisitionComplete{ref, {"A1"}, {"1.2.1"}, 5, true}},
       {scanner, RecordDose{ref, dose}},
       {p_head, Bypass{e.id, reason}}});
}

inline void steer_exam(History& h, const Exam& e) {
  const ExamRef ref{e.id, {}};
  const PersonId reader = likely_reader(h, e), staff = h.one_of({p_regulator, p_head, reader});
  const std::string reason = h.any_reason();
  h.send_one_of({{h.one_of({p_requester, a_node, p_head}), Cancel{ref, reason}},
                 {staff, AnswerCancel{e.id, h.one_in(2), reason}},
                 {p_requester, SetUrgency{ref, h.up_to(Urgency::p3), reason}},
                 {p_head, SetUrgency{ref, h.up_to(Urgency::p3), reason}},
                 {staff, Hold{e.id, reason}},
                 {p_head, TakeOver{e.id, reason}},
                 {p_head, Direct{e.id, reader, reason}},
                 {p_head, Pin{e.id, !h.one_in(3), reason}},
                 {staff, HandOver{ref, h.one_in(2), reason}},
                 {reader, DeclineOffer{e.id, e.epoch, h.up_to(DeclineReason::other)}},
                 {reader, Release{e.id, e.epoch, reason}},
                 {reader, Suspend{e.id, e.epoch}},
                 {reader, WantImages{e.id, e.epoch, reason}},
                 {staff, PostMessage{e.id, {h.below(9)}, h.up_to(Role::reader), reason}},
                 {staff, ReadMessages{e.id, {h.below(9)}}}});
}

inline void write_report(History& h, const Exam& e) {
  using enum ReportKind;
  const PersonId reader = likely_reader(h, e);
  const Sign sign = any_signature(h, e);
  const Preliminary first{e.id, sign.epoch, sign.report, sign.text, sign.critical, sign.revision};
  const ReviseReport revise{
      e.id,         sign.report,   h.one_of({addendum, correction, withdrawal}),
      sign.text,    sign.critical, h.one_in(4),
      sign.revision};
  const AskRead ask{e.id,
                    h.up_to(Purpose::replacement),
                    {},
                    Region::head,
                    h.one_in(4) ? h.any_reader() : PersonId{},
                    h.one_in(2),
                    "question"};
  h.send_one_of(
      {{h.any_reader(), sign},
       {reader, first},
       {reader, revise},
       {reader, is_open(e) ? Command{ask} : Command{revise}},
       {h.one_of({reader, p_head}), ask},
       {a_node,
        FileReport{reader, h.now, h.one_of<decltype(FileReport::report)>({sign, first, revise})}},
       {h.one_of({reader, p_head}), SettleLate{e.id, h.item_of(e.reports).id, !h.one_in(3)}},
       {reader, TellResult{e.id, "ward", std::string(h.one_of({9u, 200u}), 'x')}},
       {p_requester, AckCritical{{e.id, {}}}}});
}

/// A command for an exam that has left the room, with its record from the archive.
inline void revisit_closed_exam(History& h) {
  const ArchivedExam closed = h.item_of(h.archive);
  Exam e;
  if (!from_canonical(closed.bytes, e)) return;
  if (h.one_in(5)) return report_imaging(h, e, closed.bytes);
  if (h.one_in(5)) return write_report(h, e);
  if (h.one_in(8)) return link_order(h, e, closed.bytes);
  const AmendClosed amend{e.id, any_change(h, e), closed.bytes, closed.index};
  h.send_one_of({{p_head, Reopen{e.id, h.any_reason(), closed.bytes}},
                 {p_support, ResendReport{e.id, {}, h.any_reason(), closed.bytes}},
                 {a_node, amend},
                 {a_node, amend},
                 {a_node, Forget{closed.index, h.one_of({90u, 30u})}},
                 {p_auditor, Forget{{}, 0, {e.id}, {}, {}, h.any_reason()}}});
}

}  // namespace vigie::room::test::frozen
