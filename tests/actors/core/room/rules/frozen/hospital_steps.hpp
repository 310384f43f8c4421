// What a hospital's systems send in a frozen history (history.hpp): orders and their changes,
// studies, AI results and acknowledgements. Names and numbers come from small sets, so they
// collide.
#pragma once

#include "actors/core/room/exam_lookup.hpp"
#include "tests/actors/core/room/rules/frozen/history.hpp"

namespace vigie::room::test::frozen {

/// One of three patients, sometimes incomplete, misspelt or with a detail of another.
inline void set_any_patient(History& h, Request& order) {
  const std::uint32_t patient = h.below(3);
  order.sealed = "vigie-sealed 1\n";
  const auto line = [&](const std::string& name, std::initializer_list<const char*> values) {
    if (h.one_in(8)) return std::string();
    std::string value = h.one_in(5) ? h.one_of(values) : values.begin()[patient];
    order.sealed += "id." + name + '=' + value + '\n';
    return value;
  };
  line("birth_name", {"DURAND", "MARTIN", "DURAND", "DURANT", "Durand-Lefèvre", "INCONNU", "ANNE"});
  line("given", {"Anne", "Paul", "Annie", "Anne-Marie", "A", "X", "Durand"});
  line("birth_date", {"19510423", "19800101", "19510423", "19510424", "1951"});
  line("sex", {"F", "M", "F", "U"});
  const std::string number = line("ipp", {"700100", "700200", "700300", "700101", "0700100"});
  order.patient_key = number.empty() ? PatientKey{} : hash_of(number);
  std::string pid = "pid=PID|||" + number + h.one_of({"^^^H^PI", "^^^H^PI", "", "^^^LAB^MR"});
  if (h.one_in(3))
    pid += '~' + line("ins", {"251046912300112", "180016912300245", "251046912300378"}) + "^^^^INS";
  if (h.one_in(8)) line("usual_name", {"MARTIN", "PETIT", "LEFEVRE"});
  if (h.one_in(8)) line("status", {"VALI", "PROV", "PROV"});
  if (h.one_in(4)) line("visit", {"V1", "V2", "V1"});
  if (h.one_in(8)) line("former", {"700200", "700300", "700100"});
  if (h.one_in(8)) line("former_names", {"INCONNU^^X^^^^", "DURAND^^Anne^19510423^F^^", ""});
  if (h.one_in(8)) order.sealed += "id.by_record=1\n";
  if (!h.one_in(4)) order.sealed += pid + '\n';
}

inline Assessment any_assessment(History& h) {
  return {h.up_to(Impact::stop), Concerns::of(h.up_to(Concern::set_aside)), h.one_in(4),
          h.one_in(3)};
}

inline Request any_order(History& h) {
  using enum ExamFlag;
  Request order;
  order.establishment = h.one_in(10) ? h.one_of({edouard, polyclinique}) : timone;
  order.key = {{order.establishment.value}, h.one_in(6) ? "board" : "RIS", h.numbered("O", 12)};
  order.modality = h.one_in(3) ? h.up_to(Modality::us) : Modality::ct;
  order.region = h.up_to(Region::neck);
  order.age_class = h.one_in(10) ? AgeClass::child : AgeClass::adult;
  order.asked = h.up_to(Urgency::p3);
  order.accessions = {h.numbered("A", 8)};
  order.callback_phone = h.numbered("04 0", 2);
  order.protocol = order.modality == Modality::cr ? "RX v1" : "";
  order.images_complete = h.one_in(10);
  if (h.one_in(3))
    order.flags = h.one_of({phoned, phoned, phoned, announced, other_patient, canary});
  set_any_patient(h, order);
  return order;
}

inline Remember any_memo(History& h) {
  return {
      {timone, h.one_of({MemoKind::patient, MemoKind::alias, MemoKind::health}), {1, h.below(3)}},
      std::vector<std::string>(h.below(2), "payload"),
      h.one_of({"", "text"})};
}

/// A new order, or the exam's order again.
inline void submit_order(History& h, const Exam& e) {
  Submit submit{{e.id && h.one_in(4) ? e.request : any_order(h)}, h.numbered("M", 99)};
  Request& order = submit.requests.front();
  if (h.one_in(4)) order.sealed += h.numbered("sent.at=", 9);
  if (h.one_in(8)) submit.seen = {h.one_of({e.id, ExamId{}})};
  if (h.one_in(4)) submit.assessments = {any_assessment(h)};
  if (h.one_in(8)) submit.twins = {{0, e.id, h.up_to(Likeness::same)}};
  if (has(order.flags, ExamFlag::phoned)) {
    h.send(p_assistant, submit, Batch{{{any_memo(h)}}});
  } else {
    h.send(h.one_in(6) ? p_requester : a_node, submit);
  }
}

inline Amend any_change(History& h, const Exam& e) {
  Amend change{e.request, h.numbered("M", 99), false, 0, any_assessment(h)};
  Request& order = change.request;
  order.flags = h.one_in(12) ? ExamFlag::other_patient : ExamFlag::none;
  if (h.one_in(3)) order.side = h.up_to(Side::both);
  if (h.one_in(6)) order.modality = h.up_to(Modality::cr);
  if (h.one_in(6)) order.asked = h.up_to(Urgency::p3);
  if (h.one_in(6)) order.studies = {h.numbered("1.2.", 6)};
  if (h.one_in(2)) change.seen = hash_of(e.request.sealed).low;
  if (h.one_in(3)) {
    set_any_patient(h, order);
    change.identity = !h.one_in(4);
    change.assessment = {h.one_of({Impact::inform, Impact::stop}), Concerns::of(Concern::patient),
                         true};
  }
  if (change.assessment.has_new_text) order.sealed += h.numbered("text=", 9) + '\n';
  return change;
}

/// The room repeats a batch's lookups, so what they find is a rule too.
inline Batch any_batch(History& h, const Exam& e) {
  const ExamRef ref{
      {}, e.request.key, h.one_of<PatientKey>({{}, e.request.patient_key, hash_of("700100")})};
  Batch batch{{{any_change(h, e), h.one_in(2)},
               {h.one_of<BatchStep::Command>({any_memo(h), Cancel{ref, "reason"}, Resume{e.id},
                                              Hold{e.id, "reason"}, AcquisitionStarted{ref}}),
                false, h.one_in(2)}}};
  batch.lookups = {
      {ref, ref.patient, h.one_in(2), h.one_of({"", "700100", "\nid.birth_date=19510423"})}};
  batch.found = fingerprint(look_up(h.state(), batch.lookups));
  if (h.one_in(4)) batch.memos = {{any_memo(h).key, {}}};
  h.mix(batch.found.low);
  return batch;
}

inline void change_order(History& h, const Exam& e) {
  h.send(a_node, h.one_in(3) ? Command{any_batch(h, e)} : Command{any_change(h, e)});
}

/// A written order arrives for the exam, and an assistant links the two.
inline void link_order(History& h, const Exam& e, const std::string& record) {
  Request order = any_order(h);
  order.flags = ExamFlag::none;
  if (h.one_in(2)) order.sealed = e.request.sealed, order.patient_key = e.request.patient_key;
  const ExamId written = h.one_in(5) ? ExamId{} : h.send(a_node, Submit{{order}, "M"}).exam;
  h.send(p_assistant, LinkOrder{e.id, order.key, h.one_of({written, ExamId{}}), order.sealed,
                                any_assessment(h), record});
}

inline void report_imaging(History& h, const Exam& e, const std::string& record) {
  Request named = e.request;
  if (h.one_in(2)) set_any_patient(h, named);
  if (h.one_in(15)) named.sealed += "hospital=unknown\n";
  const std::string accession = h.one_in(3) ? h.numbered("A", 12) : h.item_of(named.accessions);
  const std::string uid = e.imaging.studies.empty() || h.one_in(3)
                              ? h.numbered("1.2.", 6)
                              : h.item_of(e.imaging.studies).uid;
  NoteStudy study{timone, uid, accession, named.sealed, {}, named.patient_key};
  study.state = h.one_in(2) ? StudyState::quiet : h.up_to(StudyState::prior);
  study.images = 10 * h.below(4);
  study.modality = h.one_in(6) ? Modality::mr : named.modality;
  study.date = h.one_of({"", "20231114", "20231114231500", "20200101"});
  study.seen = h.one_in(8) ? LogIndex{1} : h.state().scalars().index;
  if (study.state == StudyState::prior) study.exam = e.id;
  if (h.one_in(20)) study.second = any_order(h).sealed;
  const NoteFinding finding{
      timone,   accession, h.one_in(2) ? uid : "",          named.sealed,
      "triage", "1",       h.one_of({"bleed", "fracture"}), h.up_to(Verdict::unknown),
      "X",      record};
  const SettleStudy settle{e.id, timone, uid, h.up_to(StudyAction::dismiss), h.any_reason()};
  h.send_one_of({{p_gateway, study},
                 {p_gateway, study},
                 {p_gateway, study},
                 {p_gateway, finding},
                 {a_node, finding},
                 {p_regulator, settle},
                 {p_head, settle},
                 {a_node, AddFinding{{e.id, {}}, "triage", "1", h.one_of({"bleed", ""}), record}}});
}

inline void answer_delivery(History& h, const Exam& e) {
  const auto pending = std::ranges::find(e.deliveries, DeliveryState::pending, &Delivery::state);
  const Delivery row =
      pending == e.deliveries.end() || h.one_in(4) ? h.item_of(e.deliveries) : *pending;
  const DeliveryOutcome outcome =
      h.one_in(2) ? DeliveryOutcome::acked : h.up_to(DeliveryOutcome::refused_after_commit);
  h.send(a_node, DeliveryResult{e.id, row.version, row.recipient, outcome, "detail",
                                h.one_in(4) ? h.item_of(e.timeline).index : LogIndex{}});
}

inline NoteLinks any_links(History& h) {
  LinkRecord link{h.one_of({"timone-ris", "timone-ris", "timone-dpi"}), {timone}, !h.one_in(4)};
  link.outbound = {h.now, {}, h.up_to(LinkFault::silent), h.now, h.one_in(2)};
  if (h.one_in(8)) link.hospitals.clear();
  return {{link}, h.one_in(3)};
}

inline void report_feed(History& h, const Exam& e) {
  const LogIndex index = h.state().scalars().index;
  h.send_one_of(
      {{a_node, any_links(h)},
       {a_node, any_memo(h)},
       {a_node, NotifySender{e.id, h.one_of({"timone-ris", "unlisted"})}},
       {a_node, NoteRefusedMessage{e.id, h.any_reason()}},
       {a_node, NoteRefusedOrder{timone, h.below(3), h.below(3), "timone-ris", "M", "O", "x"}},
       {p_assistant, ClearRefusedOrders{timone, h.below(3), index}},
       {p_support, ConfirmResend{timone, index}},
       {p_support, ResendReport{e.id, {h.up_to<std::uint16_t>(2)}, h.any_reason()}}});
}

}  // namespace vigie::room::test::frozen
