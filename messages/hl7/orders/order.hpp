// What a message means: the output of the mapping, one Order per ORC group (or ADT patient).
//
// The door turns it into a command: it computes the patient key (keyed hash per legal entity) and
// hands `request` to the room.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/base/ids.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hl7 {

/// Table 1.1 of the interface. The room decides what a submit or a cancel becomes by the exam's
/// state (retry, amend, new generation; cancel or request to cancel).
enum class Action : std::uint8_t {
  submit,
  amend,
  cancel,
  acquisition_started,
  acquisition_complete,
  amend_identity,
  /// SC with a status that tells neither an end nor a beginning: of a known order it says nothing.
  status,
  /// An ADT event that names no patient of this feed: acknowledged, and that is all.
  nothing,
  hold,     ///< ORC-1 HD: the hospital puts its order on hold
  release,  ///< ORC-1 RL: it is wanted again
  /// An ADT event that is not about identity: its clinical context goes to the patient's exams.
  update_context,
};
std::string_view name_of(Action action);

/// A calendar day, as the caller's clock says it.
struct Day {
  int year = 0, month = 0, day = 0;
};

using identity::ins_root, identity::kind_of_number, identity::number_field, identity::NumberKind,
    identity::patient_numbers, identity::PatientNumber;
/// The current ones, then the former ones.
std::vector<PatientNumber> patient_numbers(const Sealed& sealed);

inline constexpr int infant_below_years = 2;
inline constexpr int adult_from_years = 16;

/// The stay that an ADT message moves from one patient to another (A44, A45...).
struct MovedStay {
  std::vector<std::string> accounts;  ///< MRG-3, else PID-18
  std::vector<std::string> visits;    ///< MRG-5, else PV1-19
  bool is_visit = false;              ///< a visit moves, not the whole account
};

struct Order {
  Action action = Action::submit;
  /// Key, establishment, modality, region, side, age class, asked urgency, flags, procedure,
  /// accessions, studies, phone, sealed. `patient_key` is left for the caller; for amend_identity
  /// only legal entity, establishment, age class, flags and sealed are set.
  Request request;
  /// ORC-3 or OBR-3: the number that the hospital's imaging system gave. Numbers of the two kinds
  /// may be equal and mean different orders. An empty number: the message has none.
  OrderKey filler;
  bool keyed_by_filler = false;  ///< the message names no placer number: `request.key` is `filler`
  /// What the message calls its hospital, where the feed does not know the name but speaks for one
  /// hospital alone; else empty. Support should hear of it.
  std::string new_name;
  bool is_result = false;       ///< of a laboratory, say: it concerns the patient, and no order
  bool can_be_request = false;  ///< it has PID and OBR: a change can be a request of its own
  std::string message_id;       ///< MSH-10
  std::string patient_number;   ///< IPP, input of the patient key; empty: unknown
  std::string prior_patient_number;    ///< MRG-1, of a merge; empty: none
  std::vector<PatientNumber> numbers;  ///< all of PID-3 and MRG-1, of amend_identity
  std::string ins;                     ///< only when qualified
  int age_years = -1;                  ///< -1: unknown
  std::string visit;
  Clinician requester;
  std::string pathway;      ///< standing protocol of the feed's procedure table
  std::string reason;       ///< ORC-16, of a cancel
  std::string exam_time;    ///< TQ1-7 as sent, of acquisition_complete
  bool says_phone = false;  ///< the message itself says whom to call back, or that nobody is
  bool ultrasound = false;  ///< the room refuses it; the answer is AA and an OC message
  /// First 128 bits of SHA-256 of all that the message says but MSH and EVN: "same content".
  Bits128 content_hash;
  MessageTime time;
  /// It states the order as it is now, also where it tells a status (XO with ORC-5 CM).
  bool states_order = false;
  bool is_replaced = false;     ///< a cancel by ORC-1 RP
  bool is_replacement = false;  ///< a request by ORC-1 RO
  std::optional<MovedStay> moved;
  std::string sender = {};   ///< MSH-3.1; empty for a client's order
  bool is_complete = false;  ///< a new order whose images are already made (NW with ORC-5 CM)
  Sealed prior = {};  ///< MRG as a patient with numbers and no name; no PID: it names nobody else
  bool changes_only_ins = false;  ///< an A47 that replaces or deletes an INS: patient numbers stay
};
/// It comes from an ADT message.
inline bool is_about_patient(Action action) {
  return action == Action::amend_identity || action == Action::update_context;
}

/// Code of the context item that says whether the hospital has put its order on hold.
inline constexpr std::string_view hold_code = "hold";
bool is_on_hold(const Sealed& sealed);

/// What is to be examined, for comparing: in capitals.
struct Asked {
  std::string code;           ///< of the procedure; of a long code, or of a text alone, its hash
  std::string words, region;  ///< of the procedure, and of the part of the body
  Side side = Side::none;
  bool is_side_stated = false;  ///< by a field, not by the wording or the feed's table
  explicit operator bool() const { return !code.empty() || !region.empty(); }
};
/// @param procedure code^text^scheme: that of the request, or the one that was said last.
Asked asked_in(std::string_view procedure, const Sealed& sealed);
/// Of a request as it stands, with the side that its payload or else the room has.
Asked asked_in(const Request& request, const Sealed& sealed);
/// Both name a side, and not the same.
bool are_two_sides(const Asked& one, const Asked& other);
/// They are two examinations: something that both say differs.
bool are_two(const Asked& one, const Asked& other);
/// Likewise, with what they are made with.
bool are_two(const Request& one, const Request& other);

/// Keys for a further procedure under one order number. Its number is the order's, as people know
/// it; the authority tells them apart. The same whenever the message comes again. The first is by
/// its code, or by what it is made with; the second by all that tells it from others, its own
/// numbers too.
std::array<OrderKey, 2> keys_of_part(const OrderKey& order, const Request& request);
/// The one to ask for it under, beside `others`: the second where one of them has its code, as some
/// hospitals have one code for several. None of them has it.
OrderKey key_beside(const std::vector<const Request*>& others, const OrderKey& order,
                    const Request& request);
/// The order's own key, of that of any procedure under it.
OrderKey order_of_part(const OrderKey& key);
/// Both are of one order, of whatever procedures under it.
bool is_under(const OrderKey& key, const OrderKey& order);
/// And whoever of several patients with that number has `key`: key_of_patient().
bool has_number_of(const OrderKey& key, const OrderKey& order);

/// The key of an order that has a filler number alone: it may be another order's placer number.
OrderKey key_of_filler(const OrderKey& filler);
bool is_of_filler(const OrderKey& key);
/// The key of an order whose number is another patient's exam too. The same for all that comes of
/// this patient under it, by every door.
OrderKey key_of_patient(const Order& order);

}  // namespace vigie::hl7
