// A wrong match changes or cancels another exam, whereas a missed match gives a second exam or a
// refusal, which people see. So each step only removes candidates:
//
//   1. is_related() keeps the exams that share a number with the order.
//   2. divide() sets other patients' exams aside, however well their procedure fits.
//   3. meant() drops those for which the order is a further procedure, and ranks the rest. The
//      filler number outranks the wording, because hospitals recode procedures. A weak fit counts
//      only if it has no rival.
#include "messages/hl7/orders/match.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>
#include <tuple>

#include "messages/clinical/procedure.hpp"
#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/provenance.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/types/node/basis.hpp"

namespace vigie::hl7 {
namespace {

/// Exam::reason of one that its hospital only told of, once it has waited for its order in vain.
constexpr std::string_view expired_reason = "announced";

/// Of a raw EI field.
std::string_view number_of(std::string_view raw) { return raw.substr(0, raw.find('^')); }

/// What an order and an exam say of a number that each procedure has of its own.
enum class Numbers : std::uint8_t { unknown, same, others };

/// How well an order fits the procedure of an exam, the best last.
enum class Fit : std::uint8_t {
  none,      ///< they name two
  listed,    ///< likewise, under an accession or study number that both have
  reworded,  ///< one code in other words, or another code for the same act
  open,      ///< nothing that both say differs
  numbered,  ///< as the two before, under an accession or study number that both have
  whole      ///< they name the same
};

bool is_new(const Order& order) { return order.action == Action::submit; }

/// The order's own key, not that of a further procedure under it.
bool is_first(const OrderKey& key) { return key == order_of_part(key); }

/// An order as exams are compared with it.
struct Wanted {
  Wanted(const Order& incoming, const TimeReference& reference)
      : order(incoming),
        clocks(reference),
        sealed(unsealed(incoming.request.sealed)),
        patient(patient_of(sealed, incoming.request.key.number)),
        asked(asked_in(incoming.request, sealed)),
        own(key_of_patient(incoming)),
        is_anybody(lacks_patient_identity(incoming)) {}

  const Order& order;
  const TimeReference& clocks;
  Sealed sealed;
  identity::Patient patient;
  Asked asked;
  OrderKey own;  ///< where another patient has the number, too
  bool is_anybody;
};

Numbers compare(const std::vector<std::string>& known, const std::vector<std::string>& incoming) {
  if (known.empty() || incoming.empty()) return Numbers::unknown;
  const bool is_shared = std::find_first_of(known.begin(), known.end(), incoming.begin(),
                                            incoming.end()) != known.end();
  return is_shared ? Numbers::same : Numbers::others;
}

/// The procedure's own (OBR-3) where both have it, else the order's too. Two systems number for
/// themselves: that theirs differ says nothing.
Numbers compare_fillers(const Sealed& known, const Wanted& wanted) {
  if (wanted.order.filler.number.empty()) return Numbers::unknown;
  const Sealed& incoming = wanted.sealed;
  const bool are_own = !number_of(known.obr3).empty() && !number_of(incoming.obr3).empty();
  const auto numbers = [&](const Sealed& of) {
    return are_own ? std::vector{of.obr3} : std::vector{of.orc3, of.obr3};
  };
  Numbers out = Numbers::unknown;
  for (const std::string& one : numbers(known)) {
    for (const std::string& other : numbers(incoming)) {
      if (number_of(one).empty() || number_of(other).empty()) continue;
      if (number_of(one) == number_of(other)) return Numbers::same;
      const std::string_view giver = piece(one, '^', 2), others = piece(other, '^', 2);
      if (giver.empty() || others.empty() || giver == others) out = Numbers::others;
    }
  }
  return out;
}

Fit compare(const Asked& known, const Asked& incoming) {
  const bool has_code = !known.code.empty() && known.code == incoming.code;
  if (are_two(known, incoming)) return has_code ? Fit::reworded : Fit::none;
  const bool is_whole =
      known && incoming && known.code == incoming.code && known.words == incoming.words;
  return is_whole ? Fit::whole : Fit::open;
}

/// What ends or is done on both sides is so on each.
Asked as_covered(Asked known, const Wanted& wanted) {
  if (wanted.asked.side == Side::both && !wanted.order.states_order) known.side = Side::none;
  return known;
}

/// The order has the wording that the exam had before it was recoded.
bool has_former_wording(const Sealed& known, const Order& order) {
  const std::string words = procedure_words(order.request.procedure);
  if (capitals(words) == capitals(procedure_words(known.procedure)))
    return !is_last_sender(order, known);
  ContextItem earlier{std::string(earlier_code), words, "Examen"};
  earlier.set(ItemStatus::earlier);
  return holds_item(known.context, earlier) ||
         holds_item(known.context, {"other", words, std::string(other_wording_label)});
}

/// What an exam of the room says of itself, and how the order fits it.
struct Known {
  Known(const Exam& about, const Wanted& wanted)
      : exam(&about),
        sealed(unsealed(about.request.sealed)),
        patient(patient_of(sealed, wanted.patient.order)),
        filler(compare_fillers(sealed, wanted)),
        accession(compare(about.request.accessions, wanted.order.request.accessions)),
        study(compare(about.request.studies, wanted.order.request.studies)) {
    // A client may send the patient's key without the number.
    if (const PatientKey& own = about.request.patient_key; own && patient.who.ipp.empty())
      patient.who.ipp = own == wanted.order.request.patient_key ? wanted.patient.who.ipp : "?";
    if (const std::string& ins = wanted.patient.ins; !ins.empty() && sealed.former.contains(ins))
      patient.ins = ins;  // it has been replaced since
    // In a record from below level 9, a change after the protocol is only in the payload.
    const std::string& first = about.request.procedure;
    const std::string& last = sealed.procedure.empty() ? first : sealed.procedure;
    Request request;
    request.side = about.request.side;
    for (const std::string& procedure : {first.empty() ? last : first, last}) {
      request.procedure = procedure;
      asked = asked_in(request, sealed);
      fit = std::max(fit, compare(as_covered(asked, wanted), wanted.asked));
    }
    if (fit == Fit::none && !is_new(wanted.order) &&
        procedure_differences(sealed, wanted.sealed, nullptr).empty()) {
      fit = Fit::reworded;
    }
    if (fit < Fit::open && is_new(wanted.order) && has_former_wording(sealed, wanted.order) &&
        procedure_differences(sealed, wanted.sealed, nullptr).empty()) {
      fit = Fit::open;
    }
    has_side = asked.side != Side::none && asked.side == wanted.asked.side;
    const OrderKey& key = about.request.key;
    if (about.state == ExamState::closed && !is_first(key)) fit = Fit::whole;
    if (is_listed() && fit < Fit::whole) fit = fit == Fit::none ? Fit::listed : Fit::numbered;
  }

  const Exam* exam;
  Sealed sealed;
  identity::Patient patient;
  Numbers filler, accession, study;
  Asked asked;
  Fit fit = Fit::none;
  bool has_side = false;  ///< the one that the order names

  bool is_listed() const { return accession == Numbers::same || study == Numbers::same; }
  bool has_placer() const {
    return !number_of(sealed.orc2).empty() || !number_of(sealed.obr2).empty();
  }
  /// What is over comes after what is read, and that after all others.
  int liveness() const { return is_over(exam->state) ? 0 : is_final(exam->state) ? 1 : 2; }
  auto rank() const { return std::tuple(filler == Numbers::same, fit, has_side, liveness()); }
};

/// It came by no order, or stands for none since it is part of another exam.
bool is_apart(const Exam& exam) {
  return exam.parent || (exam.state == ExamState::cancelled && exam.reason == joined_reason);
}

/// Nobody took it up: what comes of it now begins anew.
bool is_expired(const Exam& exam) {
  return exam.state == ExamState::cancelled && has(exam.flags, ExamFlag::announced) &&
         exam.reason == expired_reason;
}

/// May one system have given both orders' numbers? Names are compared with names, OIDs with OIDs;
/// one of the two may leave it out.
bool may_be_of_one_giver(const Sealed& one, const Sealed& other) {
  bool is_named = false;
  for (const int at : {3, 2}) {
    const auto giver = [at](const Sealed& sealed) {
      return piece(sealed.orc2.empty() ? sealed.obr2 : sealed.orc2, '^', at);
    };
    const std::string_view a = giver(one), b = giver(other);
    if (!a.empty() && !b.empty()) return same_text(a, b);
    is_named = is_named || !a.empty() || !b.empty();
  }
  return is_named;
}

/// The order's number, as the room has it. In what follows an order, systems often leave out who
/// gave its number, or write it otherwise: then it is that of the patient's own exam in the same
/// hospital.
OrderKey known_number(const Wanted& wanted, const std::vector<Known>& all) {
  const Order& order = wanted.order;
  const OrderKey own = order_of_part(order.request.key);
  if (is_new(order) || order.keyed_by_filler || wanted.is_anybody) return own;
  std::optional<OrderKey> found;
  for (const Known& known : all) {
    const Request& request = known.exam->request;
    const bool is_there = request.establishment == order.request.establishment;
    if (request.key.number != own.number || !is_there) continue;
    if (!may_change_order(known.patient, wanted.patient)) continue;
    if (has_number_of(request.key, own)) return own;
    if (!known.has_placer() || !may_be_of_one_giver(known.sealed, wanted.sealed)) continue;
    if (found && *found != order_of_part(request.key)) return own;  // which of them, nobody says
    found = order_of_part(request.key);
  }
  return found.value_or(own);
}

/// By the order's number, as it is kept or as the hospital wrote it; where one of the two has no
/// placer number, by the filler number, and what is told of an examination by its accession number.
/// With placer numbers these do not count: systems give one to several orders.
bool is_related(const Known& known, const Order& order, const OrderKey& number) {
  const OrderKey& kept = known.exam->request.key;
  if (has_number_of(kept, number)) return true;
  if (known.exam->request.establishment != order.request.establishment) return false;
  const bool is_written = number_of(known.sealed.orc2) == number.number ||
                          number_of(known.sealed.obr2) == number.number;
  const bool has_other_key = is_of_filler(kept) || kept.number != number.number;
  if (!order.keyed_by_filler && has_other_key && is_written) return true;
  if (known.has_placer() && !order.keyed_by_filler) return false;
  const bool is_distinctive =
      !is_new(order) && order.action != Action::cancel && order.action != Action::amend;
  return known.filler == Numbers::same || (is_distinctive && known.accession == Numbers::same);
}

/// One that was read keeps it until it has left the room.
bool has_number(const Exam& exam) {
  return exam.state != ExamState::cancelled && exam.state != ExamState::refused;
}

/// The order asks something that the exam's did not. ORC-16 of a change says why it is changed.
bool has_new_question(const Known& known, const Wanted& wanted) {
  Sealed incoming = wanted.sealed;
  drop_echoes(wanted.order, known.sealed, incoming);
  std::erase_if(incoming.context, [&](const ContextItem& item) {
    return !is_new(wanted.order) && item.field == "ORC-16";
  });
  return asks_more(known.sealed.context, incoming.context);
}

/// A late or repeated copy of what the exam was before it was changed.
bool is_superseded(const Known& known, const Wanted& wanted) {
  const Order& order = wanted.order;
  const auto& context = known.sealed.context;
  const bool was_changed = std::any_of(context.begin(), context.end(), [](const ContextItem& item) {
    return item.code == changed_code;
  });
  const bool is_first_message = is_new(order) && order.message_id == known.exam->message_id;
  const bool is_repeated =
      is_first_message &&
      (was_changed || is_superseded_version(order, known.sealed, wanted.clocks));
  const bool may_be_version = !is_new(order) || known.fit >= Fit::reworded;
  return is_repeated || (may_be_version && lateness_of(order, known.sealed, wanted.clocks).order);
}

/// The order is for a further procedure under the exam's number. Their own numbers tell, whatever
/// is asked for; where none do, what is asked for once the exam is read: a new question, such as
/// "contrôle", is a new examination.
bool is_further(const Known& known, const Wanted& wanted) {
  const Order& order = wanted.order;
  // A phoned exam waits for this order, whose words always differ from the caller's.
  const bool is_first_order = is_new(order) && is_first(order.request.key);
  const bool awaits_order =
      has(known.exam->flags, ExamFlag::phoned) &&
      !clinical::are_different(known.exam->request.modality, order.request.modality);
  if (is_first_order && awaits_order) return false;
  if (known.filler == Numbers::others) return true;
  // The cancellation of one side must not cancel the other.
  const bool is_other_side = are_two_sides(as_covered(known.asked, wanted), wanted.asked);
  if (order.action == Action::cancel && is_other_side && known.asked.side != Side::both)
    return true;
  // Some systems have one filler number for all procedures of an order.
  const bool asks_another = is_new(order) && known.fit < Fit::open;
  const bool has_own_images = known.accession == Numbers::others || known.study == Numbers::others;
  const bool is_second_procedure = asks_another && has_own_images;
  if (known.filler == Numbers::same && !is_second_procedure) return false;
  if (known.accession == Numbers::others || is_second_procedure)
    return !known.is_listed() || known.fit == Fit::listed;
  if (is_superseded(known, wanted)) return false;
  const bool reverses_question =
      known.asked.side == Side::none &&
      are_opposite(question_side_of(known.sealed), question_side_of(wanted.sealed));
  if ((is_other_side || reverses_question) && !is_new(order)) return false;  // a corrected side
  // Nothing numbers the two apart. An exam without a report can still follow the change.
  if (!is_final(known.exam->state) || known.is_listed()) return false;
  if (asks_another) return true;
  const bool states_request = is_new(order) || order.action == Action::amend;
  return states_request && has_new_question(known, wanted);
}

using Exams = std::vector<const Known*>;

/// Another exam has its key by now.
bool is_replaced(const Known& known, const Exams& all) {
  return std::any_of(all.begin(), all.end(), [&](const Known* other) {
    return other->exam->request.key == known.exam->request.key &&
           other->exam->generation > known.exam->generation;
  });
}

/// Told of after an order: what becomes of it.
bool is_news(const Order& order) {
  return order.action == Action::acquisition_started || order.action == Action::status ||
         order.action == Action::acquisition_complete || order.action == Action::hold ||
         order.action == Action::release;
}

/// A hold or release that carries the procedure as it was ordered before a change.
bool names_former_procedure(const Known& known, const Order& order) {
  if (order.action != Action::hold && order.action != Action::release) return false;
  const std::string words = procedure_words(order.request.procedure);
  return std::ranges::any_of(known.sealed.context, [&](const ContextItem& item) {
    return changed_attribute(item) == Concern::procedure && !item.quoted.empty() &&
           item.quoted[0].text == words;
  });
}

/// By less than its procedure an order means an exam only where it can mean no other: hospitals
/// change codes and words on the way. What was done is often not quite what was ordered, but with
/// the same machine; what is cancelled is what was ordered.
bool is_alone(const Known& one, const Exams& all, const Order& order) {
  if (order.action == Action::cancel && one.fit < Fit::reworded) return false;
  const Request& request = one.exam->request;
  const bool is_other = clinical::are_different(request.modality, order.request.modality) &&
                        !names_former_procedure(one, order);
  if (is_news(order) && one.fit < Fit::listed && is_other) return false;
  const auto rivals = std::count_if(all.begin(), all.end(), [&](const Known* known) {
    return (one.fit == Fit::none || known->fit == one.fit) && !is_replaced(*known, all);
  });
  // A further procedure is not alone because its order's first has left: others may have, too.
  const bool are_known = std::any_of(all.begin(), all.end(), [](const Known* known) {
    return is_first(known->exam->request.key);
  });
  const bool may_differ = one.fit == Fit::reworded || is_first(order.request.key);
  return rivals == 1 && (one.fit == Fit::listed || (are_known && may_differ));
}

/// Of `all` under the patient's number those that the order fits best, in any order. None: it is
/// for a further procedure.
Exams meant(const Exams& all, const Wanted& wanted) {
  Exams best;
  for (const Known* known : all) {
    // What is done is done for the exam that goes on, however its order was worded at first.
    const bool is_past =
        is_news(wanted.order) && known->filler != Numbers::same && is_replaced(*known, all);
    if (is_past || is_further(*known, wanted)) continue;
    if (!best.empty() && known->rank() > best.front()->rank()) best.clear();
    if (best.empty() || known->rank() == best.front()->rank()) best.push_back(known);
  }
  if (best.empty()) return best;
  const Known& one = *best.front();
  // A cancel of one procedure that fits several ends none; but all that came of one order because
  // its patient had two numbers.
  const bool ends_one =
      wanted.order.action == Action::cancel && wanted.asked &&
      !(wanted.asked.side == Side::both && !one.has_side && one.asked.side != Side::none);
  const auto asked = std::count_if(best.begin(), best.end(), [](const Known* known) {
    return !has(known->exam->flags, ExamFlag::other_patient);
  });
  if (ends_one && asked > 1 && one.liveness() > 0) return {};
  const bool are_one_order = std::all_of(best.begin(), best.end(), [&](const Known* known) {
    return known->exam->request.key.number == one.exam->request.key.number;
  });
  const bool is_named = one.filler == Numbers::same || (one.fit >= Fit::open && are_one_order);
  return is_named || is_alone(one, all, wanted.order) ? best : Exams{};
}

/// Under a number that was merged since, it has the patient's key or came by the same message.
bool is_theirs(const Known& known, const Wanted& wanted) {
  if (may_change_order(known.patient, wanted.patient)) return true;
  const Identity &before = known.patient.who, &now = wanted.patient.who;
  if (is_under(known.exam->request.key, wanted.own))
    return compare_names(before, now) != identity::Names::conflicting;
  const std::string& message = wanted.order.message_id;
  return !message.empty() && known.exam->message_id == message && is_name_unchanged(before, now);
}

/// Whose the exams are that the order's numbers may mean.
struct Sides {
  Exams theirs, others;
};

Sides divide(const std::vector<Known>& all, const Wanted& wanted) {
  const auto is_there = [](const Known& known) { return known.liveness() > 0; };
  const bool are_there = std::any_of(all.begin(), all.end(), is_there);
  Sides out;
  for (const Known& known : all) {
    if (wanted.is_anybody && are_there && !is_there(known)) continue;
    const bool is_same =
        !wanted.is_anybody
            ? is_theirs(known, wanted)
            : out.theirs.empty() || may_change_order(out.theirs.front()->patient, known.patient);
    if (is_same || has_number(*known.exam)) (is_same ? out.theirs : out.others).push_back(&known);
  }
  // Of what has left the room only the key is known: it is whose exam goes on under that.
  std::erase_if(out.theirs, [&](const Known* known) {
    const OrderKey& key = known->exam->request.key;
    return known->exam->state == ExamState::closed &&
           std::any_of(out.others.begin(), out.others.end(),
                       [&](const Known* other) { return is_under(other->exam->request.key, key); });
  });
  return out;
}

/// Under their own key before one that may be anybody's; the order before its further procedures.
const Known& newest(const Exams& found, const Wanted& wanted) {
  const auto place = [&](const Known* known) {
    const Exam& exam = *known->exam;
    const OrderKey& key = exam.request.key;
    return std::tuple(is_under(key, wanted.own), is_first(key), exam.received_at, exam.id);
  };
  return **std::max_element(found.begin(), found.end(), [&](const Known* one, const Known* other) {
    return place(one) < place(other);
  });
}

}  // namespace

bool is_over(ExamState state) {
  return state == ExamState::refused || state == ExamState::cancelled || state == ExamState::closed;
}

// A possible match is enough where assess() shows the difference as a corrected identity.
bool may_change_order(const identity::Patient& known, const identity::Patient& incoming) {
  const identity::Match verdict = identity::compare(known, incoming);
  if (verdict != identity::Match::possibly) return verdict == identity::Match::same;
  const identity::Numbers numbers = compare_numbers(known, incoming);
  if (numbers == identity::Numbers::different) return false;
  if (numbers != identity::Numbers::none)
    return compare_names(known, incoming) != identity::Names::conflicting;
  if (!known.who.ipp.empty() && !incoming.who.ipp.empty()) return false;
  return !has_name(known.who) || !has_name(incoming.who) ||
         is_name_unchanged(known.who, incoming.who);
}

bool lacks_patient_identity(const Order& order) {
  const Identity who = unsealed(order.request.sealed).identity;
  return !order.request.patient_key && who.ipp.empty() && !has_name(who);
}

Match match(const Order& order, const std::vector<Exam>& exams, const TimeReference& time) {
  const Wanted wanted(order, time);
  std::vector<Known> all;
  for (const Exam& exam : exams) {
    if (!is_apart(exam)) all.emplace_back(exam, wanted);
  }
  const OrderKey number = known_number(wanted, all);
  std::erase_if(all, [&](const Known& known) { return !is_related(known, order, number); });
  const Sides sides = divide(all, wanted);
  const Exams found = meant(sides.theirs, wanted);
  Match out;
  // Who has the number themselves does not cancel what another has under it.
  const bool is_own = order.action == Action::cancel && !sides.theirs.empty() && found.empty();
  if (!sides.others.empty() && !is_own) out.another = sides.others.back()->exam;
  for (const Known* known : sides.theirs) {
    const bool has_own_numbers =
        known->filler == Numbers::others || known->accession == Numbers::others;
    if (found.empty() && known->liveness() > 0 && !has_own_numbers)
      out.candidates.push_back(known->exam);
  }
  // A message that names nobody does not choose between two patients.
  if (found.empty() || (wanted.is_anybody && out.another)) return out;
  const Known& best = newest(found, wanted);
  if (is_expired(*best.exam) && order.action != Action::cancel) return out;
  out.exam = best.exam;
  out.nearness = 2 * static_cast<int>(best.fit) + (best.has_side ? 1 : 0) +
                 (best.filler == Numbers::same ? 100 : 0);
  for (const Known* known : found) {
    if (known != &best) out.parts.push_back(known->exam);
  }
  return out;
}

std::string joined(const std::string& known, const std::string& newer) {
  const auto change = unseal(newer);
  auto all = unseal(merged(known, newer));
  if (!change || !all) return newer;
  const auto base = unsealed(known);
  all->former = former_numbers({&base, &*change}, all->pid);
  add_former_name(all->former_names, change->identity, all->identity);
  const auto is_cancelled = [](const ContextItem& item) {
    return item.remark == Remark::cancel_for_other;
  };
  const bool ends = std::any_of(base.context.begin(), base.context.end(), is_cancelled) ||
                    std::any_of(change->context.begin(), change->context.end(), is_cancelled);
  std::erase_if(all->context, [](const ContextItem& item) {
    return item.code == identity_note && !is_hazard_caveat(item);
  });
  if (ends) all->context.insert(all->context.begin(), remark_item(Remark::cancelled));
  return seal_or(*std::move(all), newer);
}

std::string name_and_birth(const Identity& who) {
  std::string name = who.birth_name.empty() ? who.usual_name : who.birth_name;
  if (!who.given.empty()) name += (name.empty() ? "" : " ") + who.given;
  if (!who.birth_date.empty()) name += (name.empty() ? "" : ", ") + who.birth_date.substr(0, 8);
  return name;
}

}  // namespace vigie::hl7
