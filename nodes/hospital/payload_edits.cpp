#include "nodes/hospital/payload_edits.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/orders/provenance.hpp"
#include "messages/hl7/orders/unapplied.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/terms/side_words.hpp"

namespace vigie::hospital {
namespace {

/// `sealed` with what `edit` makes of it.
template <class Edit>
std::string edited(const std::string& sealed, const Edit& edit) {
  auto opened = hl7::unseal(sealed);
  if (!opened) return sealed;
  edit(*opened);
  return hl7::seal_or(std::move(*opened), sealed);
}

/// A full payload drops the same texts each time they are sent. What remains keeps its order, so
/// that a repetition is no change.
Result<std::string> encode_revised_payload(const hl7::Sealed& before, const hl7::Sealed& after) {
  auto bytes = hl7::seal(after);
  if (!bytes || !before.cut) return bytes;
  hl7::Sealed stored = hl7::unsealed(*bytes);
  if (!std::ranges::is_permutation(stored.context, before.context)) return bytes;
  stored.context = before.context;
  return hl7::seal(std::move(stored));
}

}  // namespace

std::string noted(const std::string& sealed, const hl7::ContextItem& note) {
  return edited(sealed, [&](hl7::Sealed& opened) {
    std::erase_if(opened.context, [&](const auto& item) {
      return item.code == note.code && !hl7::is_hazard_caveat(item);
    });
    opened.context.insert(opened.context.begin(), note);
  });
}

std::string with_proposed(const std::string& sealed, const std::string& identity) {
  return edited(sealed, [&](hl7::Sealed& opened) { opened.proposed = identity; });
}

std::string without_nulls(const std::string& sealed) {
  return edited(sealed, [](hl7::Sealed& opened) {
    std::erase_if(opened.context, [](const hl7::ContextItem& item) {
      return hl7::is_emptied(item) || item.remark == hl7::Remark::released;
    });
  });
}

std::string identity_only(const std::string& sealed) {
  return edited(sealed, [](hl7::Sealed& opened) {
    hl7::Sealed out;
    out.pid = opened.pid;
    out.identity = opened.identity;
    out.identity.visit.clear();
    out.former = opened.former;
    out.former_names = opened.former_names;
    opened = std::move(out);
  });
}

std::string context_only(const std::string& sealed) {
  return edited(sealed, [](hl7::Sealed& opened) {
    hl7::Sealed out;
    out.context = std::move(opened.context);
    out.attachments = std::move(opened.attachments);
    out.cut = opened.cut;
    std::erase_if(out.context, hl7::is_about_procedure);
    opened = std::move(out);
  });
}

std::string with_safety_of(const std::string& known, const std::string& newer) {
  std::vector<hl7::ContextItem> items = hl7::unsealed(known).context;
  std::erase_if(items, [](const hl7::ContextItem& item) {
    return !hl7::is_safety(item.code) || hl7::is_about_procedure(item);
  });
  return edited(newer, [&](hl7::Sealed& opened) {
    hl7::merge_items(items, opened.context);
    opened.context = items;
  });
}

hl7::ContextItem remaining_side_item(Side cancelled) {
  const std::string side(hl7::side_in_french(cancelled == Side::left ? Side::right : Side::left));
  return hl7::remark_item(hl7::Remark::side_remaining, side);
}

std::string one_side_left(const std::string& cancel, Side cancelled) {
  return edited(context_only(cancel), [&](hl7::Sealed& opened) {
    opened.version.side = cancelled == Side::left ? Side::right : Side::left;
    opened.version.side_origin = hl7::SideOrigin::field;
    opened.context.push_back(remaining_side_item(cancelled));
  });
}

std::string without_sender(const std::string& sealed) {
  return edited(sealed, [](hl7::Sealed& opened) {
    using hl7::Sealed;
    opened.provenance = hl7::provenance_of(opened);
    for (const auto part :
         {&Sealed::sending_application, &Sealed::sending_facility, &Sealed::receiving_application,
          &Sealed::receiving_facility, &Sealed::processing_id, &Sealed::profile, &Sealed::charset,
          &Sealed::feed_charset, &Sealed::repertoire}) {
      (opened.*part).clear();
    }
  });
}

std::string set_aside(const std::string& sealed, Concern concern, const hl7::ContextItem& remark) {
  constexpr std::size_t text_bytes_max = 500;
  return edited(sealed, [&](hl7::Sealed& opened) {
    hl7::note_unapplied(opened, Concerns::of(concern), hl7::shortened_item(remark, text_bytes_max));
    hl7::bound_history(opened.context);
    hl7::sort_by_importance(opened.context);
  });
}

std::string of_patient(const std::string& known, const std::string& newer) {
  const auto exam = hl7::unseal(known);
  if (!exam) return newer;
  return edited(newer, [&](hl7::Sealed& change) {
    change.pid = exam->pid;
    change.identity = exam->identity;
    change.former = exam->former;
    if (!exam->former_names.empty()) change.former_names = exam->former_names;
    change.by_record = exam->by_record;
  });
}

std::string patient_in(const std::string& sealed) {
  const auto opened = hl7::unseal(sealed);
  const std::string name = opened ? hl7::name_and_birth(opened->identity) : std::string();
  return name.empty() ? "sans identité" : name;
}

hl7::Lateness lateness_of(const hl7::Order& order, const Request& known,
                          const hl7::TimeReference& time) {
  return hl7::lateness_of(order, hl7::unsealed(known.sealed), time);
}

/// Payloads of earlier releases, and of other clients, leave to the room what the order is.
hl7::Sealed with_version(const Request& known) {
  hl7::Sealed sealed = hl7::unsealed(known.sealed);
  hl7::OrderVersion& version = sealed.version;
  if (version.side_origin == hl7::SideOrigin::none && known.side != Side::none) {
    const bool is_assumed =
        std::ranges::contains(sealed.context, hl7::Remark::side_by_code, &hl7::ContextItem::remark);
    version.side = known.side;
    version.side_origin = is_assumed ? hl7::SideOrigin::table : hl7::SideOrigin::field;
  }
  if (version.modality == Modality::unknown) version.modality = known.modality;
  if (version.region == Region::unknown) version.region = known.region;
  if (sealed.procedure.empty()) sealed.procedure = known.procedure;
  return sealed;
}

Request revised(const Request& known, Request incoming, hl7::Lateness late) {
  const hl7::Sealed after = hl7::merge(with_version(known), hl7::unsealed(incoming.sealed), late);
  return with_merged(known, std::move(incoming), after, late);
}

Request with_merged(const Request& known, Request incoming, const hl7::Sealed& after,
                    hl7::Lateness late) {
  const hl7::Sealed before = with_version(known);
  const hl7::OrderVersion &old = before.version, &now = after.version;
  incoming.side = now.side;
  incoming.modality = now.modality != old.modality ? now.modality : known.modality;
  incoming.region = now.region != old.region ? now.region : known.region;
  const bool is_other = hl7::is_reworded(known.procedure, after.procedure);
  incoming.procedure = is_other ? after.procedure : known.procedure;
  if (late.order && !known.callback_phone.empty()) incoming.callback_phone = known.callback_phone;
  if (late.order && known.age_class != AgeClass::unknown) incoming.age_class = known.age_class;
  auto bytes = encode_revised_payload(before, after);
  incoming.sealed =
      bytes ? std::move(bytes).value()
            : set_aside(known.sealed, Concern::other, hl7::remark_item(hl7::Remark::long_change));
  return incoming;
}

Request restated(const Exam& exam, Request known) {
  // What the room made of it is not the hospital's to say.
  known.flags = has(exam.flags, ExamFlag::announced) ? ExamFlag::announced : ExamFlag::none;
  known.asked = Urgency::p3;
  return known;
}

}  // namespace vigie::hospital
