// The opaque field of an exam: identity, what an answer must echo, clinical context (design D11).
//
// Only doors and entitled clients open it. A compact text of `key=value` lines, at most
// limits::sealed_bytes; equal contents give equal bytes. The room reads only the identity.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/payload/context_item.hpp"
#include "messages/identity/identity.hpp"
#include "messages/types/assessment.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hl7 {

/// A document that came with the request. `content` is empty when it did not fit.
struct Attachment {
  std::string label;             ///< OBX-3 text
  std::string type;              ///< "application^PDF", "TEXT^XML"
  std::uint64_t size_bytes = 0;  ///< decoded
  std::string sha256;            ///< hexadecimal, of the decoded bytes
  std::string content;           ///< as sent (Base64)
  bool operator==(const Attachment&) const = default;
};

/// Names it among the context.
ContextItem document_item(const Attachment& attachment);

/// The remarks that Sealed::proposed goes with.
inline bool asks_about_identity(const ContextItem& item) {
  return item.remark == Remark::doubtful_patient || item.remark == Remark::doubtful_merge;
}

using identity::has_name, identity::has_real_name, identity::Identity, identity::is_unnamed;

/// A person of XCN: the requester, a reader.
struct Clinician {
  std::string rpps;  ///< 11 digits, or empty
  std::string family, given;
  bool operator==(const Clinician&) const = default;
};

/// When a message was written: HL7 timestamps as sent. Either may be empty.
struct MessageTime {
  std::string event;  ///< ORC-9, or EVN-2 of an ADT message
  std::string sent;   ///< MSH-7
  explicit operator bool() const { return !event.empty() || !sent.empty(); }
  bool operator==(const MessageTime&) const = default;
};

/// Where an order's side comes from, the weakest first. Numbers are stored.
enum class SideOrigin : std::uint8_t { none, table, wording, field };

/// What the hospital said last of the attributes that the room also holds. The room's values may
/// differ: a regulator sets the modality, a protocol the region.
struct OrderVersion {
  Side side = Side::none;
  SideOrigin side_origin = SideOrigin::none;
  Modality modality = Modality::unknown;
  Region region = Region::unknown;
  bool operator==(const OrderVersion&) const = default;
};

/// What only the report's document needs. A member can have several lines.
struct ImagingFacts {
  std::string accession_issuers;  ///< lines of "OID ACCESSION", from IPC-1
  std::string regions;            ///< lines of "SNOMED-CODE words"
  std::string retention;          ///< of the images: "730 jours"
  std::string dose;               ///< lines of "PDL : 850 mGy.cm"
  bool operator==(const ImagingFacts&) const = default;
};

/// A short hash by which a sender, a message or a value is recognised within one exam.
using Digest = std::uint32_t;

/// Something that a message asked for, that was not applied, and that a person must look at.
struct Unapplied {
  Concern concern = Concern::other;
  Digest text = 0;    ///< of the context item that describes it
  Digest sender = 0;  ///< that disputes the side; else 0
  bool operator==(const Unapplied&) const = default;
};

/// Which of the hospital's systems has said what about an exam: see merge/provenance.hpp.
struct Provenance {
  struct Sender {
    Digest name = 0;
    MessageTime order_time = {}, record_time = {}, facts_time = {};  ///< as in Sealed
    bool operator==(const Sender&) const = default;
  };
  struct FormerValue {
    Digest topic = 0, value = 0;
    std::uint32_t known_to = 0;  ///< bit N: senders[N] has stated the value that replaced it
    bool operator==(const FormerValue&) const = default;
  };
  std::vector<Sender> senders;
  std::vector<FormerValue> former;
  std::vector<Digest> messages;  ///< the last ones that were merged
  bool operator==(const Provenance&) const = default;
};

/// Echo fields are raw, under the usual separators |^~\&; the others are plain text.
struct Sealed {
  std::string sending_application, sending_facility;      ///< MSH-3, 4 of the order
  std::string receiving_application, receiving_facility;  ///< MSH-5, 6
  std::string processing_id, profile;                     ///< MSH-11, 21
  /// In which the order is written, as MSH-18 names it. Empty: ASCII alone, which does not tell.
  std::string charset;
  std::string pid, pv1;  ///< whole segments, with their names
  std::string orc2, orc3, orc12, orc17, orc21;
  std::string obr2, obr3, obr4, obr16, obr18, obr19, obr24, obr31;
  Identity identity;
  std::string former;  ///< numbers that the patient had before, as PID-3 has them
  /// The hospital's record (ADT) has said who the patient is: an order does not say it anew.
  bool by_record = false;
  Clinician requester;
  std::string callback_phone;
  std::string procedure;  ///< code^text^scheme, plain
  std::string exam_time;  ///< when the examination was made, as the hospital wrote it (HL7 TS)
  std::vector<ContextItem> context;
  std::vector<Attachment> attachments;
  bool cut = false;  ///< some context did not fit: ask the hospital
  // The trailer, which is not part of the order's content: see without_trailer().
  OrderVersion version;
  MessageTime order_time;   ///< of the newest message that stated the order
  MessageTime record_time;  ///< of the newest ADT message that stated the identity
  MessageTime facts_time;   ///< of the newest ADT message that brought clinical context
  /// The character set that the feed was known to write, for an order in plain ASCII.
  std::string feed_charset;
  /// The characters that its reports may use: see repertoire_stamp(). Empty: the common Latin ones.
  std::string repertoire;
  ImagingFacts imaging;        ///< each is left out if the clinical context leaves no room for it
  Provenance provenance = {};  ///< likewise
  std::vector<Unapplied> unapplied = {};  ///< part of the content, and never cut
  std::string former_names = {};          ///< see identity::add_former_name()
  /// A payload with the identity that a remark asks about. In the trailer, while that remark stays.
  std::string proposed = {};
  bool operator==(const Sealed&) const = default;
};

/// To bytes. Context and attachments that do not fit are shortened, then left out, and `cut` is
/// set. What the reader does not see is told among the context, first: `cut` where text is missing,
/// `document` for each attachment. @errors Errc::too_large: the echo fields alone pass
/// limits::sealed_bytes.
Result<std::string> seal(Sealed sealed);
/// Likewise, but returns `fallback` instead of an error.
std::string seal_or(Sealed sealed, const std::string& fallback);
/// From bytes. @errors Errc::malformed.
Result<Sealed> unseal(std::string_view bytes);
/// Likewise; of what cannot be opened, nothing.
Sealed unsealed(std::string_view bytes);
/// For identity::compare(), within one hospital.
identity::Patient patient_of(const Sealed& sealed, std::string_view order = {});
inline identity::Stay stay_of(const Sealed& sealed) {
  return identity::stay_from(sealed.identity, sealed.pid, sealed.pv1);
}
/// For a payload that only identifies a patient: the rest of its PV1 is dropped.
void set_stay(Sealed& sealed, const identity::Stay& stay);
/// Unlike Identity::ins, it need not be qualified. Empty: none.
std::string ins_number(const Sealed& sealed);
inline std::string ins_index_entry(const std::string& ins) {
  return std::string(identity::ins_index_mark) + ins;
}

/// In which respect a message is older than its sender's earlier messages.
struct Lateness {
  bool order = false;   ///< it overwrites nothing
  bool facts = false;   ///< it overwrites no fact about the patient (creatinine, pregnancy...)
  bool record = false;  ///< it does not overwrite the identity
};

/// `newer` over `base`, of one patient: an echo field that `newer` has replaces, unless it is only
/// the start of what is known; so does an identity that tells as much, where no record has said it;
/// context is merged by merge_items(). Nothing clinical goes without a trace: see changes.hpp. Who
/// ordered stays who is answered, whoever else speaks of the order.
Sealed merge(const Sealed& base, Sealed newer, Lateness late = {});
/// The same, of bytes; `newer` where one of them cannot be opened or both are too large.
std::string merged(const std::string& base, const std::string& newer, Lateness late = {});
/// The patient numbers that `of` have, but those of the segment `pid`.
std::string former_numbers(std::initializer_list<const Sealed*> of, std::string_view pid);
/// merged() of what a patient's record (ADT) says, whose numbers so far stay theirs. The stay that
/// the order is of stays its own: a record that names none, or another, says nothing of it.
std::string corrected(const std::string& base, const std::string& record, Lateness late = {});
/// The order is another patient's (ADT^A44): the record's identity replaces the order's entirely.
std::string reassigned(const std::string& base, const std::string& record, Lateness late = {});

}  // namespace vigie::hl7
