#include "nodes/hospital/plan/patient_updates.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/identity.hpp"
#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/orders/unapplied.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/patient_facts.hpp"
#include "nodes/hospital/plan/patient_match.hpp"

namespace vigie::hospital {
namespace {

/// A change named another patient than its order's exam has, and a regulator was to judge: now the
/// hospital has said that they are one.
const Exam* first_of(const Exam& exam, const std::vector<Exam>& theirs) {
  const auto is_first = [&](const Exam& other) {
    return other.id != exam.id && !hl7::is_over(other.state) &&
           hl7::has_number_of(exam.request.key, hl7::order_of_part(other.request.key));
  };
  const auto at = std::find_if(theirs.begin(), theirs.end(), is_first);
  return has(exam.flags, ExamFlag::other_patient) && at != theirs.end() ? &*at : nullptr;
}

bool shares_account(const identity::Stay& one, const identity::Stay& other) {
  return !one.account.empty() && one.account == other.account;
}

/// The patients of an exam and of an ADT message that found it, with what the lookup has shown.
std::pair<identity::Patient, identity::Patient> patients_of(const Exam& exam,
                                                            const hl7::Order& order) {
  identity::Patient known = patient_of(exam.request), incoming = patient_of(order.request);
  if (exam.request.patient_key && known.who.ipp.empty()) known.who.ipp = incoming.who.ipp;
  if (is_known_by_stay(exam, order)) {
    incoming.who.visit = known.who.visit;
    if (order.moved || shares_account(known.stay, incoming.stay)) incoming.stay = known.stay;
  }
  // A message that identifies a patient may list their temporary number beside the new one.
  const bool identifies = !hl7::has_real_name(known.who) && hl7::has_real_name(incoming.who);
  incoming.former_numbers = hl7::patient_numbers(order.prior);
  for (const hl7::PatientNumber& id : incoming.numbers) {
    const auto issued =
        std::ranges::count(known.numbers, id.authority, &hl7::PatientNumber::authority);
    if (identifies && issued > 0) incoming.former_numbers.push_back(id);
  }
  if (known.hospital == incoming.hospital) return {known, incoming};
  // Two hospitals of one legal entity share the numbers whose issuer they name.
  for (identity::Patient* one : {&known, &incoming}) {
    for (auto* list : {&one->numbers, &one->former_numbers}) {
      for (hl7::PatientNumber& id : *list) {
        if (id.authority.empty()) id.authority = std::to_string(one->hospital.value);
      }
    }
    one->hospital = {};
  }
  return {known, incoming};
}

class PatientUpdate {
 public:
  PatientUpdate(const hl7::Order& order, const Exam& exam, const Surroundings& around)
      : order_(order),
        exam_(exam),
        around_(around),
        known_(hl7::unsealed(exam.request.sealed)),
        record_(hl7::unsealed(order.request.sealed)),
        late_(lateness_of(order, exam.request, around.time)),
        request_(restated(exam, exam.request)) {
    auto [known, incoming] = patients_of(exam, order);
    prior_ = match_prior(order, exam);
    leaves_ = order.request.patient_key
                  ? key_in_record(order, exam, around.federation) != exam.request.patient_key
                  : known.ins != incoming.ins;
    if (prior_ == identity::Match::same && !known.ins.empty()) incoming.ins = known.ins;
    match_ = identity::compare(known, incoming);
    numbers_ = compare_numbers(known, incoming);
    names_conflict_ = compare_names(known, incoming) == identity::Names::conflicting;
  }

  std::optional<Request> run(const std::vector<Exam>& theirs) {
    const bool states_identity = order_.action == hl7::Action::amend_identity && !order_.moved;
    const Moves moves = order_.moved ? moves_with(*order_.moved, known_) : Moves::perhaps;
    if (prior_ == identity::Match::possibly && moves != Moves::yes)
      return moves == Moves::no ? std::nullopt : std::optional(doubt(hl7::Remark::by_chart));
    if (prior_ == identity::Match::other && !may_replace_identity()) {
      const bool asks =
          match_ == identity::Match::possibly && order_.action == hl7::Action::amend_identity;
      return asks ? doubt() : add_context(false);
    }
    const bool is_older = late_.record;
    if (order_.moved && leaves_) {
      if (moves == Moves::no) return std::nullopt;
      return moves == Moves::yes && !is_older ? move() : doubt(hl7::Remark::by_stay);
    }
    if (is_older && !is_new_merge()) return add_context(true);
    const bool names_unknown =
        !hl7::has_real_name(known_.identity) && hl7::has_real_name(record_.identity);
    if (is_for_another_unidentified(theirs)) {
      const auto is_meant = [&](const Exam& one) {
        const PatientUpdate other(order_, one, around_);
        // The survivor's own exam does not show whom a merge is about.
        const bool was_merged =
            other.prior_ == identity::Match::same || !other.known_.former_names.empty();
        return other.match_ == identity::Match::same &&
               (was_merged || prior_ != identity::Match::same);
      };
      const bool matters = names_unknown || has_hazard(record_.context, record_);
      return matters && std::ranges::none_of(theirs, is_meant) ? std::optional(doubt())
                                                               : std::nullopt;
    }
    // A number that was given by phone may be mistyped.
    if (states_identity && names_conflict_ && exam_.request.key.authority == "phone" &&
        !known_.by_record)
      return doubt();
    return states_identity || names_unknown ? correct(theirs) : add_context(false);
  }

  /// Applies the identity that doubt() proposed.
  Request confirm(bool is_move) {
    Request request = is_move ? move() : correct({});
    request.flags = restated(exam_, {}).flags;  // the person who confirms is not asked again
    return request;
  }

  /// @param is_outdated The identity that it gives has been corrected since.
  std::optional<Request> add_context(bool is_outdated) {
    if (!hl7::unseal(exam_.request.sealed)) return std::nullopt;  // not ours to overwrite
    if (match_ == identity::Match::other) return std::nullopt;
    if (!is_outdated && names_conflict_) {
      const bool is_normal = (order_.is_result || !facts_in(record_).empty()) &&
                             !has_hazard(facts_in(record_), record_) &&
                             !has_hazard(record_.context, record_);
      return is_normal ? std::nullopt : std::optional(doubt());
    }
    hl7::Sealed incoming;
    incoming.context = record_.context;
    if (match_ == identity::Match::possibly && !is_outdated) {
      std::erase_if(incoming.context, [](const auto& item) { return hl7::is_safety(item.code); });
      for (auto& fact :
           facts_for(known_, {}, possible_facts(facts_in(record_), record_, patient_of(known_))))
        incoming.context.push_back(std::move(fact));
    }
    incoming.attachments = record_.attachments;
    incoming.facts_time = record_.facts_time;
    incoming.cut = record_.cut;
    const std::string name = hl7::other_identity(known_.identity, record_.identity);
    if (is_outdated && is_other_person(known_, record_)) {
      hl7::note_unapplied(incoming, Concerns::of(Concern::patient),
                          hl7::outdated_item("Patient", name));
    } else if (is_outdated && identity::is_name_unchanged(known_.identity, record_.identity)) {
      hl7::keep_earlier(incoming, "Patient", name);
    } else if (!name.empty()) {
      incoming.context.push_back(
          is_outdated ? hl7::outdated_item("Patient", name)
                      : hl7::ContextItem{"other", name, "Identité selon le dernier mouvement"});
    }
    return with(std::move(incoming));
  }

 private:
  /// A hospital may give one number to all its unidentified patients.
  bool is_for_another_unidentified(const std::vector<Exam>& theirs) const {
    if (prior_ != identity::Match::same) return match_ == identity::Match::other;
    const identity::Stay own = stay_of(known_), named = stay_of(record_);
    const identity::Stays stays = compare_stays(own, named);
    if (stays == identity::Stays::other_visit) return match_ == identity::Match::other;
    if (stays == identity::Stays::same || named == identity::Stay{} ||
        !hl7::is_unnamed(known_.identity))
      return false;
    // The merge names this patient's number, but so does the exam of another stay.
    return std::ranges::any_of(theirs, [&](const Exam& exam) {
      const identity::Patient one = patient_of(exam.request);
      if (!is_other_stay(one.stay, own) || shares_account(one.stay, own)) return false;
      if (compare_numbers(one, patient_of(order_.prior)) != identity::Numbers::own) return false;
      return hl7::is_unnamed(one.who) || compare_stays(one.stay, named) == identity::Stays::same;
    });
  }

  /// The hospital corrects an identity under its number, however much the names differ.
  bool may_replace_identity() const {
    using identity::Numbers;
    if (numbers_ == Numbers::stay) return order_.moved.has_value();
    if (numbers_ != Numbers::ins)
      return numbers_ == Numbers::own || match_ == identity::Match::same;
    const bool drops_number = order_.patient_number.empty() && !known_.identity.ipp.empty();
    return !names_conflict_ && !drops_number && !order_.moved;
  }

  /// A merge holds whenever it arrives, unless a later one has undone it.
  bool is_new_merge() const {
    const auto former = hl7::patient_numbers(known_.former);
    const bool is_undone = std::any_of(former.begin(), former.end(), [&](const auto& one) {
      return one.number == order_.patient_number;
    });
    if (order_.prior_patient_number.empty() || order_.patient_number.empty() ||
        known_.identity.ipp.empty())
      return prior_ == identity::Match::same &&
             known_.former.find(chart_number(patient_of(record_))) == std::string::npos;
    return known_.identity.ipp == order_.prior_patient_number &&
           order_.patient_number != order_.prior_patient_number && !is_undone;
  }

  Request with(hl7::Sealed incoming) {
    request_.sealed = hl7::seal_or(hl7::merge(known_, std::move(incoming), late_), request_.sealed);
    return request_;
  }

  Request for_record() {
    request_.patient_key = key_in_record(order_, exam_, around_.federation);
    if (!request_.patient_key) request_.sealed = indexed_by_ins(request_.sealed);
    if (order_.request.age_class != AgeClass::unknown)
      request_.age_class = order_.request.age_class;
    return request_;
  }

  Request correct(const std::vector<Exam>& theirs) {
    request_.sealed = hl7::corrected(exam_.request.sealed, order_.request.sealed, late_);
    if (prior_ == identity::Match::same) {
      hl7::Sealed after = hl7::unsealed(request_.sealed);
      take_numbers(order_, known_, after);
      after.by_record = true;
      request_.sealed = hl7::seal_or(std::move(after), request_.sealed);
    }
    if (const Exam* first = first_of(exam_, theirs)) {
      const std::string one = exam_number(around_.directory, first->id);
      const std::string word =
          "meme-patient " + exam_number(around_.directory, exam_.id) + ' ' + one;
      request_.sealed =
          noted(request_.sealed, hl7::remark_item(hl7::Remark::same_patient, one, word));
    }
    if (is_other_person(known_, record_)) flag_sent_report();
    return for_record();
  }

  Request move() {
    request_.sealed = hl7::reassigned(exam_.request.sealed, order_.request.sealed, late_);
    flag_sent_report();
    return for_record();
  }

  /// The exam is now another person's, and its report is in the first one's record.
  void flag_sent_report() {
    if (exam_.reports.empty()) return;
    const bool is_withdrawn =
        leaves_ && std::ranges::any_of(exam_.deliveries, &Delivery::has_report);
    const auto remedy =
        hl7::remark_item(is_withdrawn ? hl7::Remark::will_withdraw : hl7::Remark::cannot_withdraw);
    request_.sealed = noted(
        request_.sealed, hl7::remark_item(hl7::Remark::misfiled, patient_in(exam_.request.sealed),
                                          chart_number(patient_of(known_)),
                                          patient_in(order_.request.sealed), remedy));
    request_.flags = request_.flags | ExamFlag::other_patient;
  }

  /// The message's clinical context may be another person's, so it is shown under their name.
  Request doubt(hl7::Remark why = hl7::Remark::by_number) {
    const std::string name = patient_in(order_.request.sealed);
    const std::string whole = hl7::other_identity({}, record_.identity);
    hl7::Sealed incoming;
    incoming.context.push_back(hl7::remark_item(hl7::Remark::doubtful_patient,
                                                hl7::remark_item(why), whole.empty() ? name : whole,
                                                chart_number(patient_of(record_))));
    for (const hl7::ContextItem& item : record_.context) {
      if (!hl7::is_emptied(item)) incoming.context.push_back(hl7::under_name("other", name, item));
    }
    if (!std::ranges::contains(known_.context, incoming.context.front())) {
      request_.flags = request_.flags | ExamFlag::other_patient;
      known_.proposed = proposal();
    }
    return with(std::move(incoming));
  }

  /// The message's identity, with a remark if a stay moves. Empty: it cannot replace the exam's.
  std::string proposal() const {
    const bool drops_number = record_.identity.ipp.empty() && !known_.identity.ipp.empty();
    if (!hl7::has_real_name(record_.identity) || drops_number) return {};
    hl7::Sealed patient = hl7::unsealed(identity_only(order_.request.sealed));
    patient.record_time = record_.record_time;
    if (order_.moved) patient.context = {hl7::remark_item(hl7::Remark::hazards_moved)};
    return hl7::seal_or(std::move(patient), {});
  }

  const hl7::Order& order_;
  const Exam& exam_;
  const Surroundings& around_;
  hl7::Sealed known_, record_;
  hl7::Lateness late_;
  Request request_;
  identity::Match match_, prior_;  ///< with the patients of PID and of MRG
  bool leaves_;                    ///< PID names another chart than the exam is in
  identity::Numbers numbers_;
  bool names_conflict_;
};

}  // namespace

std::optional<Request> patient_update(const hl7::Order& order, const Exam& exam,
                                      const std::vector<Exam>& theirs, const Surroundings& around) {
  return PatientUpdate(order, exam, around).run(theirs);
}

std::optional<Request> context_update(const hl7::Order& order, const Exam& exam,
                                      const Surroundings& around) {
  return PatientUpdate(order, exam, around).add_context(false);
}

Request confirmed_identity(const Exam& exam, const Surroundings& around) {
  hl7::Sealed known = hl7::unsealed(exam.request.sealed);
  hl7::Sealed patient = hl7::unsealed(std::exchange(known.proposed, {}));
  const bool is_move = !std::exchange(patient.context, {}).empty();
  std::erase_if(known.context, hl7::asks_about_identity);
  Exam answered = exam;
  answered.request.sealed = hl7::seal_or(std::move(known), exam.request.sealed);
  hl7::Order record;
  record.action = hl7::Action::amend_identity;
  record.patient_number = patient.identity.ipp;
  record.request = exam.request;
  record.request.patient_key =
      patient_key(around.federation, exam.request.key.legal_entity, patient.identity.ipp);
  record.request.age_class =
      hl7::age_class(hl7::age_years(patient.identity.birth_date, french_day(around.time.now)));
  record.request.sealed = hl7::seal_or(std::move(patient), {});
  return PatientUpdate(record, answered, around).confirm(is_move);
}

PatientKey key_in_record(const hl7::Order& order, const Exam& exam, std::string_view federation) {
  const auto numbers = hl7::patient_numbers(hl7::unsealed(order.request.sealed));
  const bool stays = std::any_of(numbers.begin(), numbers.end(), [&](const auto& one) {
    return patient_key(federation, order.request.key.legal_entity, one.number) ==
           exam.request.patient_key;
  });
  return stays || (order.changes_only_ins && !order.request.patient_key)
             ? exam.request.patient_key
             : order.request.patient_key;
}

}  // namespace vigie::hospital
