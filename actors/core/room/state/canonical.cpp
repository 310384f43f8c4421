#include "actors/core/room/state/canonical.hpp"

#define XXH_INLINE_ALL
#include <xxhash.h>

#include <algorithm>

#include "messages/types/node/basis.hpp"

namespace vigie::room {

static_assert(sizeof(ExamFlag) == 4,
              "ExamFlag is full: see ops/docs/decisions/0015-how-stored-records-grow.md");
static_assert(sizeof(Person::roles) == 2 && role_count == 16 && last_of(Role{}) == Role{15},
              "Role is full: see ops/docs/decisions/0015-how-stored-records-grow.md");

template <class F, Is<ReadMark> T>
void fields(F&& f, T& x) {
  f(x.by, x.at);
}
template <class F, Is<ExamMessage> T>
void fields(F&& f, T& x) {
  f(x.id, x.from, x.role, x.to, x.at, x.text, x.read, x.is_escalated);
}
template <class F, Is<Prior> T>
void fields(F&& f, T& x) {
  f(x.uid, x.patient_number, x.modality, x.date, x.description);
}
template <class F, Is<Imaging> T>
void fields(F&& f, T& x) {
  f(x.studies, x.rejected, x.priors, x.reported_at, x.is_complete);
}
template <class F, Is<ScanProgress> T>
void fields(F&& f, T& x) {
  f(x.is_running, x.has_paused);
}
template <class F, Is<LocalFacts> T>
void fields(F&& f, T& x) {
  f(x.room, x.shared, x.shared_order, x.was_held, x.final_through, x.numbers);
}
template <class F, Is<Stops> T>
void fields(F&& f, T& x) {
  f(x.count, x.all.bits, x.unacked.bits, x.unreviewed.bits);
}
template <class F, Is<LateText> T>
void fields(F&& f, T& x) {
  f(x.is_in_order, x.former_payload, x.hashes, x.is_only_change, x.is_ack_requested, x.refer_at,
    x.is_referred);
}
template <class F, Is<Checklist> T>
void fields(F&& f, T& x) {
  f(x.allergy, x.renal, x.implant, x.pregnancy);
}
template <class F, Is<UnlistedResult> T>
void fields(F&& f, T& x) {
  f(x.is_set, x.order, x.is_in_former_chart);
}
template <class F, Is<Instruction> T>
void fields(F&& f, T& x) {
  f(x.kind, x.to, x.text, x.needs_person, x.message, x.number, x.by, x.at, x.via, x.received_by,
    x.received_at, x.told);
}
template <class F, Is<Deferral> T>
void fields(F&& f, T& x) {
  f(x.wait, x.urgency, x.by, x.at, x.until, x.reason);
}
template <class F, Is<RegionText> T>
void fields(F&& f, T& x) {
  f(x.reading, x.region, x.text, x.text.revision, x.edited_by, x.awaits_review);
}
template <class F, Is<Submission> T>
void fields(F&& f, T& x) {
  f(x.since, x.author_step);
}
template <class F, Is<Countersignature> T>
void fields(F&& f, T& x) {
  f(x.report, x.draft, x.draft.revision);
}
template <class F, Is<CriticalMark> T>
void fields(F&& f, T& x) {
  f(x.finding, x.text, x.author, x.purpose, x.index, x.at, x.revision, x.is_settled);
}
template <class F, Is<OrderRevision> T>
void fields(F&& f, T& x) {
  f(x.revision, x.order);
}
template <class F, Is<ShownOrder> T>
void fields(F&& f, T& x) {
  f(x.reader, x.order);
}
template <class F, Is<KnownRevisions> T>
void fields(F&& f, T& x) {
  f(x.claimed, x.first_unreviewed, x.first_unacked, x.last_stop, x.offered);
}
template <class F, Is<PartyIdentity> T>
void fields(F&& f, T& x) {
  f(x.kind, x.id, x.name, x.number, x.display_name, x.phone, x.address, x.zone, x.feed);
}
template <class F, Is<RosterSwap> T>
void fields(F&& f, T& x) {
  f(x.before, x.after);
}

namespace {

// A directory's tails list only the items that use the newer fields. Each take function copies a
// tail into the directory, and fails unless the directory would be written with the same tail.

DirectoryTail tail_of(const Directory& directory) {
  DirectoryTail tail;
  for (const Key& k : directory.keys) {
    if (k.from || k.until) tail.keys.push_back({k.id, k.from, k.until});
  }
  for (const Establishment& e : directory.establishments) {
    const bool has_any = !e.viewer.empty() || !e.wado_root.empty() || !e.ae_title.empty();
    if (has_any) tail.images.push_back({e.id, e.viewer, e.wado_root, e.ae_title});
  }
  return tail;
}

bool take_tail(const DirectoryTail& tail, Directory& directory) {
  auto key = directory.keys.begin();  // both are in one order
  for (const KeyDates& dates : tail.keys) {
    key = std::ranges::find(key, directory.keys.end(), dates.key, &Key::id);
    if (key == directory.keys.end()) return false;
    key->from = dates.from;
    key->until = dates.until;
  }
  auto place = directory.establishments.begin();
  for (const ImagePlaces& images : tail.images) {
    place = std::ranges::find(place, directory.establishments.end(), images.establishment,
                              &Establishment::id);
    if (place == directory.establishments.end()) return false;
    place->viewer = images.viewer;
    place->wado_root = images.wado_root;
    place->ae_title = images.ae_title;
  }
  return tail_of(directory) == tail;
}

struct KeyRole {
  KeyId key;
  Role role = Role::none;
  bool operator==(const KeyRole&) const = default;
};
/// A directory's fields of level 9.
struct PrivacyTail {
  bool need_to_know = false, second_factor = false;
  std::uint32_t keep_closed = 0;
  std::vector<KeyRole> keys = {};
  bool operator==(const PrivacyTail&) const = default;
};
template <class F, Is<KeyRole> T>
void fields(F&& f, T& x) {
  f(x.key, x.role);
}
template <class F, Is<PrivacyTail> T>
void fields(F&& f, T& x) {
  f(x.need_to_know, x.second_factor, x.keep_closed, x.keys);
}

PrivacyTail privacy_tail_of(const Directory& directory) {
  const Rules& rules = directory.rules;
  PrivacyTail tail{rules.need_to_know, rules.second_factor, rules.keep_closed};
  for (const Key& k : directory.keys) {
    if (k.role != Role::none) tail.keys.push_back({k.id, k.role});
  }
  return tail;
}

bool take_privacy_tail(const PrivacyTail& tail, Directory& directory) {
  directory.rules.need_to_know = tail.need_to_know;
  directory.rules.second_factor = tail.second_factor;
  directory.rules.keep_closed = tail.keep_closed;
  auto key = directory.keys.begin();  // both are in one order
  for (const KeyRole& limited : tail.keys) {
    key = std::ranges::find(key, directory.keys.end(), limited.key, &Key::id);
    if (key == directory.keys.end()) return false;
    key->role = limited.role;
  }
  return privacy_tail_of(directory) == tail;
}

struct SiteName {
  SiteId site;
  std::string display_name;
  bool operator==(const SiteName&) const = default;
};
struct HospitalDetails {
  EstablishmentId hospital;
  std::string display_name, address;
  bool images_from_pacs = false;
  bool operator==(const HospitalDetails&) const = default;
};
/// The fields of level 9 of those sites and hospitals that have any. It follows the PrivacyTail.
struct PlacesTail {
  std::vector<SiteName> sites;
  std::vector<HospitalDetails> hospitals;
  bool operator==(const PlacesTail&) const = default;
};
template <class F, Is<SiteName> T>
void fields(F&& f, T& x) {
  f(x.site, x.display_name);
}
template <class F, Is<HospitalDetails> T>
void fields(F&& f, T& x) {
  f(x.hospital, x.display_name, x.address, x.images_from_pacs);
}
template <class F, Is<PlacesTail> T>
void fields(F&& f, T& x) {
  f(x.sites, x.hospitals);
}

PlacesTail places_tail_of(const Directory& directory) {
  PlacesTail tail;
  for (const Site& site : directory.sites) {
    if (!site.display_name.empty()) tail.sites.push_back({site.id, site.display_name});
  }
  for (const Establishment& e : directory.establishments) {
    const bool has_any = !e.display_name.empty() || !e.address.empty() || e.images_from_pacs;
    if (has_any) tail.hospitals.push_back({e.id, e.display_name, e.address, e.images_from_pacs});
  }
  return tail;
}

bool take_places_tail(const PlacesTail& tail, Directory& directory) {
  for (const SiteName& named : tail.sites) {
    const auto site = std::ranges::find(directory.sites, named.site, &Site::id);
    if (site == directory.sites.end()) return false;
    site->display_name = named.display_name;
  }
  auto hospital = directory.establishments.begin();  // both are in one order
  for (const HospitalDetails& details : tail.hospitals) {
    hospital = std::ranges::find(hospital, directory.establishments.end(), details.hospital,
                                 &Establishment::id);
    if (hospital == directory.establishments.end()) return false;
    hospital->display_name = details.display_name;
    hospital->address = details.address;
    hospital->images_from_pacs = details.images_from_pacs;
  }
  return places_tail_of(directory) == tail;
}

/// It follows the PlacesTail.
struct GuardTail {
  std::vector<SiteId> automatic;  ///< the sites with WorksAlone::automatic
  std::vector<RosterSwap> swaps;
  bool operator==(const GuardTail&) const = default;
};
template <class F, Is<GuardTail> T>
void fields(F&& f, T& x) {
  f(x.automatic, x.swaps);
}

GuardTail guard_tail_of(const Directory& directory) {
  GuardTail tail{{}, directory.swaps};
  for (const Site& site : directory.sites) {
    if (site.works_alone == WorksAlone::automatic) tail.automatic.push_back(site.id);
  }
  return tail;
}

bool take_guard_tail(const GuardTail& tail, Directory& directory) {
  for (Site& site : directory.sites) {
    if (std::ranges::contains(tail.automatic, site.id)) site.works_alone = WorksAlone::automatic;
  }
  directory.swaps = tail.swaps;
  return guard_tail_of(directory) == tail;
}

/// One for each protocol, or none if no protocol states it. They follow the GuardTail.
std::vector<Injection> injections_of(const Directory& directory) {
  std::vector<Injection> tail;
  if (!needs_level_10(directory)) return tail;
  for (const Protocol& protocol : directory.protocols) tail.push_back(protocol.injection);
  return tail;
}

bool take_injections(const std::vector<Injection>& tail, Directory& directory) {
  for (std::size_t i = 0; i < std::min(tail.size(), directory.protocols.size()); ++i) {
    directory.protocols[i].injection = tail[i];
  }
  return injections_of(directory) == tail;
}

template <Is<Directory> T>
struct CodesTail {
  T& directory;

  bool is_empty() const { return !needs_level_11(directory); }
};
template <class F, class T>
void fields(F&& f, CodesTail<T> tail) {
  for (auto& protocol : tail.directory.protocols) f(protocol.procedure_codes);
}

/// The members that level 9 added to an exam and to its findings. Their list is closed.
template <Is<Exam> T>
struct Level9Tail {
  T& exam;

  bool is_empty() const {
    const auto has_verdict = [](const Finding& f) { return f.verdict != Verdict::none; };
    return exam.instructions.empty() && exam.dose.empty() && exam.messages.empty() &&
           exam.imaging == Imaging{} && std::ranges::none_of(exam.findings, has_verdict);
  }
};
template <class F, class T>
void fields(F&& f, Level9Tail<T> tail) {
  T& x = tail.exam;
  f(x.instructions, x.dose, x.messages, x.imaging);
  for (auto& finding : x.findings) f(finding.verdict, finding.subject, finding.value);
}

template <Is<Exam> T>
struct RevisionsTail {
  T& exam;

  bool is_empty() const {
    return std::ranges::all_of(exam.reports, [](const Report& r) { return r.revision == 0; });
  }
};
template <class F, class T>
void fields(F&& f, RevisionsTail<T> tail) {
  for (auto& report : tail.exam.reports) f(report.revision);
}

template <Is<Exam> T>
struct HeldTail {
  T& exam;

  bool is_empty() const { return exam.held_texts.empty(); }
};
template <class F, class T>
void fields(F&& f, HeldTail<T> tail) {
  f(tail.exam.held_texts);
  for (auto& text : tail.exam.held_texts) f(text.revision);
}

template <Is<Exam> T>
struct LedgerTail {
  T& exam;

  bool is_empty() const {
    return exam.former_charts.empty() && !exam.dated_from && !exam.open_by &&
           std::ranges::none_of(exam.deliveries, [](const auto& row) {
             return row.issued || row.fault != DeliveryFault::none;
           });
  }
};
template <class F, class T>
void fields(F&& f, LedgerTail<T> tail) {
  f(tail.exam.former_charts, tail.exam.dated_from, tail.exam.open_by);
  for (auto& x : tail.exam.deliveries)
    f(x.issued, x.issued_at, x.chart, x.fault, x.is_escalated, x.id_count, x.feed);
}

template <Is<Exam> T>
struct PriorsTail {
  T& exam;

  bool is_empty() const {
    return std::ranges::all_of(exam.imaging.priors, [](const Prior& p) { return p.doubt.empty(); });
  }
};
template <class F, class T>
void fields(F&& f, PriorsTail<T> tail) {
  for (auto& prior : tail.exam.imaging.priors) f(prior.doubt);
}

template <Is<Exam> T>
struct FindingsTail {
  T& exam;

  bool is_empty() const {
    return std::ranges::all_of(
        exam.findings, [](const Finding& x) { return x.study.empty() && x.accession.empty(); });
  }
};
template <class F, class T>
void fields(F&& f, FindingsTail<T> tail) {
  for (auto& finding : tail.exam.findings) f(finding.study, finding.accession);
}

/// The members that level 13 added to every text.
template <Is<Exam> T>
struct BasesTail {
  T& exam;
  bool is_empty() const {
    bool is_unused = true;
    for_each_text(exam, [&](const Report& text) {
      is_unused &= text.basis == Basis{} && text.sent_locally == LocalSending::none &&
                   !text.is_recalled && !text.is_partial;
    });
    return is_unused;
  }
};
template <class F, class T>
void fields(F&& f, BasesTail<T> tail) {
  for_each_text(tail.exam,
                [&](auto& x) { f(x.basis, x.sent_locally, x.is_recalled, x.is_partial); });
}

/// What an omitted `seen` or `through` does not cover, from level 13 on.
template <class T>
struct NewItemsTail {
  T& exam;
  bool is_empty() const {
    return std::ranges::all_of(exam.tasks,
                               [](const Task& one) { return !one.opened && !one.newest_item; }) &&
           std::ranges::none_of(exam.to_hospital, &Instruction::follows_pending);
  }
};
template <class F, class T>
void fields(F&& f, NewItemsTail<T> tail) {
  for (auto& task : tail.exam.tasks) f(task.opened, task.newest_item);
  for (auto& instruction : tail.exam.to_hospital) f(instruction.follows_pending);
}

template <class F, Is<Exam> T>
void fields_and_tails(F& f, T& x) {
  fields(f, x);
  Level9Tail<T> level_9{x};
  RevisionsTail<T> revisions{x};
  HeldTail<T> held{x};
  LedgerTail<T> ledger{x};
  PriorsTail<T> priors{x};
  FindingsTail<T> findings{x};
  BasesTail<T> bases{x};
  NewItemsTail<T> new_items{x};
  // Append a new member here.
  f.tails(level_9, x.local, x.stops, revisions, x.unlinked_studies, held, ledger,
          x.possible_findings, priors, findings, x.late_text, x.checklist, x.awaits_feed,
          x.instructions_issued, x.to_hospital, x.deferrals, x.lifted_hold, x.critical_marks,
          x.has_open_child, x.answer_for, x.is_answer_unread, x.submission, x.regions,
          x.countersignatures, x.hazards.bits, x.scan, x.vital_cue, x.has_only_similar_twins,
          x.interrupted_epoch, bases, x.orders, x.shown, x.revisions, x.was_result_phoned,
          new_items, x.unlisted_result, x.images_at_acceptance);
}

}  // namespace

/// In this namespace, so that argument-dependent lookup finds each fields().
struct TimestampShift {
  ClockStep step;

  void operator()(auto&... members) { (visit(members), ...); }
  void tails(auto&... members) { (visit(members), ...); }
  void visit(FedTime& at) {
    if (at && at >= step.since) at = at + step.change;
  }
  template <class T>
  void visit(std::vector<T>& list) {
    for (T& one : list) visit(one);
  }
  template <class T>
  void visit([[maybe_unused]] T& member) {
    if constexpr (requires { fields(*this, member); }) fields(*this, member);
  }
};

void shift_timestamps(Exam& exam, const ClockStep& step) {
  TimestampShift shift{step};
  fields_and_tails(shift, exam);
}

// Defined in the header, these four would make every unit instantiate the largest field lists.

void Writer::put(const Exam& x) { fields_and_tails(*this, x); }

void Reader::get(Exam& x) {
  x = {};
  fields_and_tails(*this, x);
}

void Writer::put(const Directory& x) {
  fields(*this, x);
  tails(tail_of(x), privacy_tail_of(x), places_tail_of(x), guard_tail_of(x), injections_of(x),
        x.former, CodesTail<const Directory>{x});
}

void Reader::get(Directory& x) {
  fields(*this, x);
  DirectoryTail level_6;
  PrivacyTail privacy;
  PlacesTail places;
  GuardTail guard;
  std::vector<Injection> injections;
  CodesTail<Directory> codes{x};
  tails(level_6, privacy, places, guard, injections, x.former, codes);
  ok_ = ok_ && take_tail(level_6, x) && take_privacy_tail(privacy, x) &&
        take_places_tail(places, x) && take_guard_tail(guard, x) && take_injections(injections, x);
}

Bits128 hash_of(std::string_view bytes) {
  const XXH128_hash_t h = XXH3_128bits(bytes.data(), bytes.size());
  return {h.high64, h.low64};
}

}  // namespace vigie::room
