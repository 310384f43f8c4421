// Acknowledgements: what Vigie answers to a message, and what it reads from a hospital's answer to
// a report (interfaces §1.4). Says AE for what can never be taken; never AR. For what cannot be
// taken now the door says nothing and resets the connection: there is no answer to build.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "messages/hl7/syntax/feed.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/syntax/refusal.hpp"

namespace vigie::hl7 {

/// How durable an accepted request is.
enum class Stored : std::uint8_t { replicated, local, duplicate, nothing };

/// Durably stored, as far as there was anything to store.
struct Taken {
  std::vector<std::string> exams;  ///< exam numbers, "MRS-7K2Q"; empty for ADT
  Stored stored = Stored::replicated;
};
using Answer = std::variant<Taken, Refusal>;

/// The frame's content to send back, or nothing where the sender wants no answer. Never more than
/// one: a sender that reads one answer a message would take a second for the next message's. It is
/// the application's, AA or AE; the commit answer, CA or CE, stands in only where MSH-15 asks for
/// one and MSH-16 does not. Bytes are in the feed's character set.
/// @param header Of the message answered; its control id goes to MSA-2 verbatim.
/// @param id MSH-10 of the answer.
/// @param time MSH-7, see timestamp().
std::vector<std::string> build_ack(const Header& header, const Feed& feed, const Answer& answer,
                                   std::string_view id, std::string_view time);

/// The refusal of an examination that is not done here, for feeds with refusal = "ae".
Refusal clinical_refusal(std::string text);

/// What a hospital's answer to one of our messages means.
enum class AckClass : std::uint8_t {
  delivered,    ///< AA
  waiting,      ///< CA: it is kept; the application may still refuse it
  failed,       ///< AE, CE, CR, or AA or CA with an error: see delivery::rejection_in()
  retry_later,  ///< AR: back off, the same MSH-10
  mismatch,     ///< another MSA-2, or not an answer: close, reconnect, send again
};
struct AckReading {
  AckClass meaning = AckClass::mismatch;
  std::string control_id;  ///< MSA-2
  std::string code;        ///< MSA-1
  std::string error;       ///< ERR-3 or ERR-1, its number alone: digits, or nothing
  std::string text;        ///< MSA-3, ERR-8 or ERR-3; at most limits::name_bytes

  bool has_positive_code() const { return code == "AA" || code == "CA"; }
  bool is_rejection() const {
    return meaning == AckClass::failed || meaning == AckClass::retry_later;
  }
};
/// @param expected_id What MSA-2 must be. Empty: whatever it is.
AckReading parse_ack(std::string_view frame, std::string_view expected_id, const Feed& feed);

}  // namespace vigie::hl7
