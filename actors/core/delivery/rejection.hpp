// Classifies a hospital's rejection of a message as permanent or worth retrying.
#pragma once

#include <cstdint>

#include "messages/hl7/syntax/ack.hpp"

namespace vigie::delivery {

enum class Rejection : std::uint8_t {
  permanent,    ///< the message is at fault: the same bytes can never be taken
  unexplained,  ///< AE, CE or CR without a known cause
  deferred,     ///< AR without a known cause
  temporary,    ///< the hospital's system is at fault: a locked record, an internal error
};

/// By the error code (HL7 table 0357), else by the words of the hospital's text.
/// @param ack An answer with MSA-1 AE, AR, CE or CR.
Rejection rejection_in(const hl7::AckReading& ack);

}  // namespace vigie::delivery
