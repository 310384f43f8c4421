// The character set of an ORU, and how its texts and echoed fields get into it. Internal.
#pragma once

#include <string>
#include <string_view>

#include "messages/hl7/reports/report.hpp"

namespace vigie::hl7 {

/// The feed's setting, else the set in which the order came, else that of the hospital's other
/// messages, else UTF-8.
Charset charset_for(const Sealed& sealed, const Feed& feed);

/// The texts as the read-back showed them. They change further only if `charset` lacks a character
/// that the exam's repertoire has, as after a change of the feed's settings.
ReportContent with_texts_spelled(ReportContent content, const Sealed& sealed, Charset charset);

/// The bytes of a UTF-8 message with the usual separators. Each value that is not ASCII (a name, a
/// label) is spelled for `charset` and escaped again; in UTF-8 the message stays as it is.
std::string encode_message(std::string_view message, Charset charset);

}  // namespace vigie::hl7
