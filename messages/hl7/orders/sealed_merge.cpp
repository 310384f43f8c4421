// A later message laid over an exam's sealed payload: echo fields and identity. The clinical part
// is in changes.cpp.
#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <string>
#include <utility>

#include "messages/clinical/laboratory.hpp"
#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/context_items.hpp"
#include "messages/hl7/orders/imaging_facts.hpp"
#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/orders/unapplied.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/payload/sealed_fields.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

/// "A1" after "A1^DPI": a number without who gave it, a code without its words.
bool is_start_of(std::string_view text, std::string_view known) {
  return known.size() > text.size() && known.starts_with(text) && known[text.size()] == '^';
}

/// A form writes the separators and the coding system of a field that was left blank.
bool is_blank_field(std::string_view text) {
  return text.find_first_not_of('^') == std::string_view::npos || text == "^^L";
}

/// Typed on a form, on the command line or during a phone call.
bool is_typed(const Sealed& sealed) { return sealed.sending_application == "VIGIE"; }

template <class Fields>
void take_fields(const Fields& fields, const Sealed& newer, Sealed& out) {
  for (const auto& [key, member] : fields) {
    if (!is_blank_field(newer.*member) && !is_start_of(newer.*member, out.*member)) {
      out.*member = newer.*member;
    }
  }
}

bool omits_any(const Identity& incoming, const Identity& known,
               std::initializer_list<std::string Identity::*> parts) {
  return std::ranges::any_of(
      parts, [&](auto part) { return (incoming.*part).empty() && !(known.*part).empty(); });
}

bool has_same_numbers(const Sealed& newer, const Sealed& base) {
  const std::string &incoming = newer.identity.ipp, &known = base.identity.ipp;
  if (!incoming.empty() && incoming != known) return false;
  return !known.empty() || ins_number(newer) == ins_number(base);
}

bool abridges_identity(const Identity& incoming, const Identity& known) {
  if (!is_name_unchanged(incoming, known)) return false;
  if (omits_any(incoming, known, {&Identity::ins, &Identity::birth_name})) return true;
  return incoming.given.size() < known.given.size() || is_other_given(incoming.given, known);
}

/// `newer` leaves out what is known of the patient, as a PACS tells less than who ordered; or it is
/// an order, and the hospital's record has said who they are.
bool keeps_patient(const Sealed& newer, const Sealed& base) {
  const Identity &incoming = newer.identity, &known = base.identity;
  if (!has_name(known)) return false;
  if (!has_name(incoming)) return true;
  // The patient record (ADT) outranks an order, and a name outranks a placeholder.
  if (base.by_record && !newer.by_record) return true;
  if (is_unnamed(incoming) && !is_unnamed(known)) return true;
  const bool is_short =
      omits_any(incoming, known, {&Identity::birth_date, &Identity::sex, &Identity::status});
  // A record replaces the identity, unless it only repeats it in short.
  if (newer.by_record)
    return is_short && is_name_unchanged(incoming, known) && has_same_numbers(newer, base);
  // An order with a number outranks what a person typed.
  const bool is_identified = !incoming.ipp.empty() || !incoming.ins.empty();
  const bool follows_typed = is_typed(base) && !is_typed(newer);
  if (follows_typed && is_identified) return false;
  if (is_unnamed(known)) return false;
  // Between two orders, the fuller identity stays.
  if (is_short || abridges_identity(incoming, known)) return true;
  return omits_any(incoming, known, {&Identity::ipp, &Identity::given});
}

/// By whose header the order was made, or nobody's yet.
bool is_who_ordered(const Sealed& speaker, const Sealed& order) {
  const bool is_nobodys = order.sending_application.empty() && order.sending_facility.empty();
  return is_nobodys || is_typed(order) ||
         (speaker.sending_application == order.sending_application &&
          speaker.sending_facility == order.sending_facility);
}

constexpr std::size_t account_number = 18;  // PID-18

/// `segment` with its field `number` as `from` has it.
std::string with_field_of(std::string_view from, std::size_t number, std::string_view segment) {
  const std::string_view value = piece(from, '|', static_cast<int>(number) + 1);
  auto fields = split(segment, '|', number + 2);
  fields.resize(std::max(fields.size(), value.empty() ? 0 : number + 1));
  if (fields.size() > number) {
    fields[number] = value;
  }
  std::string out;
  for (const std::string_view field : fields) {
    out.append(out.empty() ? "" : "|").append(field);
  }
  return out;
}

bool is_same_requester(const Clinician& known, const Clinician& incoming) {
  return capitals(known.family) == capitals(incoming.family) &&
         capitals(known.given).starts_with(capitals(incoming.given));
}

void keep_requester(const Clinician& requester, Sealed& sealed) {
  keep_earlier(sealed, "Demandeur", requester.family + ' ' + requester.given);
}

/// A system that knows the requester by a local code does not replace the national number.
void merge_contact(const Sealed& base, const Sealed& newer, Sealed& out) {
  if (is_other_phone(base.callback_phone, out.callback_phone)) {
    record_change(out, "Téléphone", base.callback_phone, out.callback_phone);
  }
  if (newer.requester == Clinician{}) return;
  const bool is_same = is_same_requester(base.requester, newer.requester);
  if (!is_same) keep_requester(base.requester, out);
  if (is_same && newer.requester.rpps.empty() && !base.requester.rpps.empty()) {
    out.orc12 = base.orc12;
    out.obr16 = base.obr16;
  } else {
    out.requester = newer.requester;
  }
}

/// A late message only fills in the fields that are still empty, and names an unnamed patient.
void keep_known_fields(const Sealed& base, Sealed& late) {
  const std::string pid = has_real_name(base.identity) ? std::string() : late.pid;
  const auto keep = [&](const auto& fields) {
    for (const auto& [key, member] : fields) {
      if (!(base.*member).empty()) (late.*member).clear();
    }
  };
  keep(text_fields);
  late.pid = pid;
  if (base.requester != Clinician{}) {
    if (!is_same_requester(base.requester, late.requester)) keep_requester(late.requester, late);
    late.requester = {};
  }
  late.order_time = {};
}

void merge_patient(const Sealed& base, const Sealed& newer, Sealed& out) {
  const bool keeps_stay = newer.identity.visit.empty() && !base.identity.visit.empty();
  if (!newer.pid.empty() && keeps_patient(newer, base)) {
    out.pid = base.pid;
  } else if (!newer.pid.empty()) {
    out.identity = newer.identity;
    out.by_record = newer.by_record;
  }
  // An entry that only indexes the INS does not replace the former numbers.
  if (!base.former.empty() && newer.former == ins_index_entry(ins_number(base)) && !newer.by_record)
    out.former = base.former;
  out.former_names = base.former_names;
  for (const Identity& former : identity::patient_from({}, {}, {}, newer.former_names).former_names)
    add_former_name(out.former_names, former, out.identity);
  add_former_name(out.former_names, base.identity, out.identity);
  const bool is_identified_anew =
      out.identity.ipp != base.identity.ipp || out.former_names != base.former_names;
  if (is_identified_anew || !newer.proposed.empty()) out.proposed = newer.proposed;
  if (keeps_stay) {
    out.identity.visit = base.identity.visit;
    out.pid = with_field_of(base.pid, account_number, out.pid);
    out.pv1 = base.pv1.empty() ? out.pv1 : base.pv1;
  } else if (out.identity.visit == base.identity.visit && stay_of(out).account.empty() &&
             !stay_of(base).account.empty()) {
    out.pid = with_field_of(base.pid, account_number, out.pid);
  }
}

void take_times(const Sealed& newer, Lateness late, Sealed& out) {
  if (newer.order_time) out.order_time = newer.order_time;
  if (newer.record_time) out.record_time = newer.record_time;
  if (newer.facts_time && !late.facts) out.facts_time = newer.facts_time;
}

/// The name that the exam had stays visible, unless it was a placeholder.
void record_identity(const Identity& before, Sealed& out) {
  const std::string old = name_and_birth(before), now = name_and_birth(out.identity);
  if (has_real_name(before) && !is_name_unchanged(before, out.identity)) {
    record_change(out, "Patient", old, now);
  }
  if (!before.sex.empty() && before.sex != "U" && !same_text(before.sex, out.identity.sex) &&
      !out.identity.sex.empty()) {
    record_change(out, "Sexe", before.sex, out.identity.sex);
  }
}

/// An identity that does not replace the exam's is shown beside it.
void show_other_name(const Identity& kept, Sealed& newer) {
  const std::string other =
      newer.pid.empty() ? std::string() : other_identity(kept, newer.identity);
  if (!other.empty()) newer.context.push_back({"other", other, "Identité selon un autre message"});
}

/// The facts may be the former patient's: none may reassure, and hazards stay with a caveat.
void doubt_former_facts(Sealed& moved) {
  auto hazards = hazards_of(moved);  // a normal value's note may mention one
  std::erase_if(hazards, [](const auto& one) { return one.grade < clinical::Grade::unclear; });
  const auto items = std::exchange(moved.context, {});
  for (std::size_t i = 0; i < items.size(); ++i) {
    const ContextItem& item = items[i];
    if (is_safety(item.code) && !std::ranges::contains(hazards, i, &clinical::Hazard::item)) {
      keep_earlier(moved, std::string(label_of_code(item.code)) + " sous l'ancienne identité",
                   readable_text(item));
    } else {
      moved.context.push_back(item);
    }
  }
  if (!hazards.empty()) moved.context.push_back(remark_item(Remark::hazards_moved));
}

}  // namespace

Sealed merge(const Sealed& base, Sealed newer, Lateness late) {
  return merge(base, std::move(newer), late, nullptr);
}

Sealed merge(const Sealed& base, Sealed newer, Lateness late, const Protocol* protocol) {
  Sealed out = base;
  keep_known_wording(base, newer);
  set_outdated_aside(base, late, protocol, newer);
  if (late.order) keep_known_fields(base, newer);
  if (is_who_ordered(newer, base)) {
    take_fields(header_fields, newer, out);
    if (!newer.feed_charset.empty()) out.feed_charset = newer.feed_charset;
    if (!newer.repertoire.empty()) out.repertoire = newer.repertoire;
  }
  take_fields(text_fields, newer, out);
  merge_patient(base, newer, out);
  take_times(newer, late, out);
  show_other_name(out.identity, newer);
  merge_clinical(base, newer, protocol, out);
  merge_contact(base, newer, out);
  merge_imaging_facts(out.imaging, newer.imaging, late.order);
  record_identity(base.identity, out);
  for (const Attachment& attachment : newer.attachments) {
    if (!std::ranges::contains(out.attachments, attachment)) {
      // A laboratory sends its report again with each result.
      if (attachment.content.empty() && clinical::names_routine_document(attachment.label))
        std::erase_if(out.attachments, [&](const Attachment& old) {
          return old.label == attachment.label && old.content.empty();
        });
      out.attachments.push_back(attachment);
    }
  }
  out.cut = base.cut || newer.cut;
  if (out.context != base.context) note_cut_hazards(out);
  note_cut_text(newer, out);
  return out;
}

std::string merged(const std::string& base, const std::string& newer, Lateness late) {
  const auto known = unseal(base);
  const auto change = unseal(newer);
  if (!known || !change) {
    return newer;
  }
  return seal_or(merge(*known, *change, late), newer);
}

std::string former_numbers(std::initializer_list<const Sealed*> of, std::string_view pid) {
  constexpr std::size_t bytes_max = 256, numbers_max = 64;
  const auto has = [](std::string_view list, std::string_view one) {
    const auto all = split(list, '~', numbers_max);
    return std::ranges::contains(all, one);
  };
  const std::string_view now = number_field(pid);
  std::string out;
  for (const Sealed* sealed : of) {
    for (const std::string_view list :
         {number_field(sealed->pid), std::string_view(sealed->former)}) {
      for (const std::string_view one : split(list, '~', numbers_max)) {
        const bool is_there = one.empty() || has(now, one) || has(out, one);
        if (is_there || out.size() + one.size() >= bytes_max) continue;
        out.append(out.empty() ? "" : "~").append(one);
      }
    }
  }
  return out;
}

void set_stay(Sealed& sealed, const identity::Stay& stay) {
  const std::string empty_fields(account_number, '|');
  sealed.identity.visit = stay.visit.empty() ? stay.account : stay.visit;
  sealed.pid = with_field_of("PID" + empty_fields + stay.account, account_number, sealed.pid);
  const bool needs_pv1 = !stay.visit.empty() && stay.visit == stay.account;
  sealed.pv1 = needs_pv1 ? "PV1|" + empty_fields + stay.visit : "";
}

std::string corrected(const std::string& base, const std::string& record, Lateness late) {
  const auto known = unseal(base);
  auto change = unseal(record);
  if (!known || !change) {
    return record;
  }
  const bool restates_stay =
      change->identity.visit == known->identity.visit &&
      compare_stays(stay_of(*change), stay_of(*known)) == identity::Stays::same;
  if (!restates_stay) {
    change->pid = with_field_of(known->pid, account_number, change->pid);
    change->pv1.clear();
    change->identity.visit.clear();
  }
  change->by_record = true;
  change->former = former_numbers({&*known, &*change}, change->pid);
  return merged(base, seal_or(*std::move(change), record), late);
}

void take_numbers(const Order& merge, const Sealed& before, Sealed& after) {
  const auto without_ins = [](std::string_view field) {
    std::vector<std::string> kept;
    for (const std::string_view id : split(field, '~', 64)) {
      if (identity::ins_in({}, id).empty()) kept.emplace_back(id);
    }
    return support::join_filled(kept, "~");
  };
  const Sealed incoming = unsealed(merge.request.sealed);
  const bool keeps_number = merge.changes_only_ins && merge.patient_number.empty();
  const std::string kept = keeps_number ? without_ins(number_field(before.pid)) : "";
  const std::string numbers =
      support::join_filled({kept, std::string(piece(incoming.pid, '|', 4))}, "~");
  after.pid = with_field_of("PID|||" + numbers, 3, after.pid);
  after.identity.ipp = (keeps_number ? before : incoming).identity.ipp;
  after.identity.ins = incoming.identity.ins;
  after.former = former_numbers({&after}, after.pid);
  if (merge.changes_only_ins && ins_number(incoming).empty())
    after.former = without_ins(after.former);
}

std::string reassigned(const std::string& base, const std::string& record, Lateness late) {
  auto known = unseal(base);
  const auto change = unseal(record);
  if (!known || !change) {
    return record;
  }
  const Identity before = std::exchange(known->identity, change->identity);
  const bool names_account = !piece(change->pid, '|', account_number + 1).empty();
  known->pid = names_account ? change->pid : with_field_of(known->pid, account_number, change->pid);
  if (change->identity.visit.empty()) known->identity.visit = before.visit;
  known->former.clear();
  known->former_names.clear();
  known->by_record = true;
  std::erase_if(known->context, [](const ContextItem& item) { return item.code == identity_note; });
  if (has_real_name(before)) doubt_former_facts(*known);
  record_change(*known, "Patient", name_and_birth(before), name_and_birth(known->identity));
  return seal_or(merge(*known, *change, late), record);
}

}  // namespace vigie::hl7
