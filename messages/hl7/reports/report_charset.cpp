#include "messages/hl7/reports/report_charset.hpp"

#include <algorithm>

#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/text/spelling.hpp"

namespace vigie::hl7 {

Charset charset_for(const Sealed& sealed, const Feed& feed) {
  for (const auto& charset :
       {feed.charset, charset_of(sealed.charset), charset_of(sealed.feed_charset), feed.written}) {
    if (charset) return *charset;
  }
  return Charset::utf8;
}

ReportContent with_texts_spelled(ReportContent content, const Sealed& sealed, Charset charset) {
  const auto spell = [&](std::string& text) {
    text = spelled(spelled(text, repertoire_named(sealed.repertoire)), repertoire_of(charset));
  };
  for (std::string* text : {&content.text, &content.addendum, &content.protocol, &content.reason}) {
    spell(*text);
  }
  for (ReportSection& section : content.sections) spell(section.text);
  return content;
}

std::string encode_message(std::string_view message, Charset charset) {
  if (charset == Charset::utf8) return encode(message, charset);
  std::string out;
  out.reserve(message.size());
  while (!message.empty()) {
    const std::string_view value = message.substr(0, message.find_first_of("|^~\\&\r"));
    if (encoding::is_ascii(value)) {
      out += value;
    } else {
      out += escape(spelled(value, repertoire_of(charset)), Separators{});
    }
    out += message.substr(value.size(), 1);
    message.remove_prefix(std::min(value.size() + 1, message.size()));
  }
  return encode(out, charset);
}

}  // namespace vigie::hl7
