#include "messages/hl7/payload/sealed.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <utility>

#include "messages/hl7/payload/item_layout.hpp"
#include "messages/hl7/payload/sealed_fields.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::string_view first_line = "vigie-sealed 1\n";
constexpr std::size_t attachments_max = 16;
constexpr std::size_t label_bytes = 80;
constexpr std::size_t cut_bytes_min = 64;  ///< a shorter start of a text says nothing
constexpr std::string_view layouts_key = "sent.items";

constexpr std::size_t time_bytes = 24;  ///< YYYYMMDDHHMMSS.SSSS+ZZZZ
constexpr std::size_t charset_bytes = 16;
/// Always reserved, so that where a text is cut does not depend on the trailer.
constexpr std::size_t trailer_bytes = 272;
constexpr std::pair<std::string_view, MessageTime Sealed::*> time_fields[] = {
    {"sent.order", &Sealed::order_time},
    {"sent.record", &Sealed::record_time},
    {"sent.facts", &Sealed::facts_time}};

constexpr std::pair<std::string_view, std::string ImagingFacts::*> imaging_fields[] = {
    {"sent.dose", &ImagingFacts::dose},
    {"sent.issuers", &ImagingFacts::accession_issuers},
    {"sent.retention", &ImagingFacts::retention},
    {"sent.regions", &ImagingFacts::regions}};

struct IdentityField {
  std::string_view key;
  std::string Identity::* member;
};
constexpr IdentityField identity_fields[] = {
    {"id.birth_name", &Identity::birth_name},
    {"id.usual_name", &Identity::usual_name},
    {"id.given", &Identity::given},
    {"id.birth_date", &Identity::birth_date},
    {"id.sex", &Identity::sex},
    {"id.ipp", &Identity::ipp},
    {"id.ins", &Identity::ins},
    {"id.status", &Identity::status},
    {"id.visit", &Identity::visit},
};

struct ClinicianField {
  std::string_view key;
  std::string Clinician::* member;
};
constexpr ClinicianField requester_fields[] = {{"by.rpps", &Clinician::rpps},
                                               {"by.family", &Clinician::family},
                                               {"by.given", &Clinician::given}};

/// A value on one line: '\' and line ends are escaped.
std::string on_one_line(std::string_view text) {
  const auto lacks = [text](char c) { return !text.contains(c); };
  if (lacks('\\') && lacks('\n') && lacks('\r')) return std::string(text);
  std::string out;
  out.reserve(text.size());
  for (const char c : text) {
    if (c == '\\') {
      out += "\\\\";
    } else if (c == '\n') {
      out += "\\n";
    } else if (c != '\r') {
      out.push_back(c);
    }
  }
  return out;
}

std::string from_one_line(std::string_view line) {
  if (!line.contains('\\')) return std::string(line);
  std::string out;
  out.reserve(line.size());
  for (std::size_t i = 0; i < line.size(); ++i) {
    if (line[i] != '\\' || i + 1 == line.size()) {
      out.push_back(line[i]);
    } else {
      out.push_back(line[++i] == 'n' ? '\n' : line[i]);
    }
  }
  return out;
}

/// The start of an escaped line that fits, not cut inside an escape.
std::string_view start_of_line(std::string_view line, std::size_t bytes_max) {
  line = truncate(line, bytes_max);
  std::size_t slashes = 0;
  while (slashes < line.size() && line[line.size() - 1 - slashes] == '\\') {
    ++slashes;
  }
  return line.substr(0, line.size() - slashes % 2);
}

void put(std::string& out, std::string_view key, std::string_view value) {
  if (!value.empty()) {
    out.append(key).append("=").append(on_one_line(value)).append("\n");
  }
}

std::string without_tabs(std::string_view text) {
  std::string out(truncate(text, label_bytes));
  std::replace(out.begin(), out.end(), '\t', ' ');
  return out;
}

std::string attachment_note(const Attachment& a) {
  return without_tabs(a.label) + '\t' + without_tabs(a.type) + '\t' + std::to_string(a.size_bytes) +
         '\t' + without_tabs(a.sha256) + '\t';
}

std::string three_numbers(std::uint32_t a, std::uint32_t b, std::uint32_t c) {
  return std::to_string(a) + '|' + std::to_string(b) + '|' + std::to_string(c);
}

std::string time_text(const MessageTime& time) {
  return time.event.substr(0, time_bytes) + '|' + time.sent.substr(0, time_bytes);
}

std::string fixed_part(const Sealed& sealed) {
  std::string out(first_line);
  for (const auto& [key, member] : header_fields) {
    put(out, key, sealed.*member);
  }
  for (const auto& [key, member] : text_fields) {
    put(out, key, sealed.*member);
  }
  for (const auto& [key, member] : identity_fields) {
    put(out, key, sealed.identity.*member);
  }
  put(out, "id.validated", sealed.identity.validated ? "1" : "");
  put(out, "id.by_record", sealed.by_record ? "1" : "");
  for (const auto& [key, member] : requester_fields) {
    put(out, key, sealed.requester.*member);
  }
  for (const auto& [concern, text, sender] : sealed.unapplied) {
    put(out, "unapplied", three_numbers(static_cast<std::uint32_t>(concern), text, sender));
  }
  return out;
}

/// Adds context while it fits, leaving `reserved` bytes. The start of each named item is served
/// first, so that one long text does not push out all that follows it.
/// @param layouts Receives that of each line.
/// @return true when something was cut.
bool put_context(std::string& out, const ContextItems& items, std::size_t reserved,
                 std::vector<std::string>& layouts) {
  constexpr std::size_t start_bytes = 512;
  std::vector<std::string> lines;
  for (const ContextItem& item : items) lines.push_back(on_one_line(stored_text(item)));
  std::vector<std::optional<std::string_view>> kept(items.size());
  std::size_t left = limits::sealed_bytes - std::min(limits::sealed_bytes, out.size() + reserved);
  for (const std::size_t bytes_max : {start_bytes, limits::sealed_bytes}) {
    for (std::size_t i = 0; i < items.size(); ++i) {
      if (bytes_max == start_bytes && (items[i].code == "other" || items[i].code == "earlier"))
        continue;
      const std::size_t overhead = items[i].code.size() + 6;
      const std::size_t room = left + (kept[i] ? overhead + kept[i]->size() : 0);
      if (room < overhead + std::min(lines[i].size(), cut_bytes_min)) continue;
      kept[i] = start_of_line(lines[i], std::min(bytes_max, room - overhead));
      left = room - overhead - kept[i]->size();
    }
  }
  bool cut = false;
  for (std::size_t i = 0; i < items.size(); ++i) {
    const bool is_whole = kept[i] && kept[i]->size() == lines[i].size();
    cut = cut || !is_whole;
    if (!kept[i]) continue;
    out.append("ctx.").append(items[i].code).append("=").append(*kept[i]) += '\n';
    const std::string line = from_one_line(*kept[i]);
    layouts.push_back(is_whole ? layout_of(items[i], line)
                               : layout_of(parse_sentence(items[i].code, line), line));
  }
  return cut;
}

/// As many as fit: no text is cut for them, and the most important items come first.
void put_layouts(std::string& out, const std::vector<std::string>& layouts) {
  std::string all;
  std::size_t bytes = out.size() + layouts_key.size() + 2;
  for (const std::string& layout : layouts) {
    if ((bytes += on_one_line(layout).size()) <= limits::sealed_bytes) all += layout;
  }
  put(out, layouts_key, all);
}

/// All or nothing, because its lines refer to each other.
void put_provenance(std::string& out, const Provenance& provenance) {
  std::string lines;
  for (const auto& [name, order, record, facts] : provenance.senders) {
    put(lines, "sent.by",
        std::to_string(name) + '|' + time_text(order) + '|' + time_text(record) + '|' +
            time_text(facts));
  }
  for (const auto& [topic, value, known_to] : provenance.former) {
    put(lines, "sent.former", three_numbers(topic, value, known_to));
  }
  for (const Digest message : provenance.messages) put(lines, "sent.id", std::to_string(message));
  if (out.size() + lines.size() <= limits::sealed_bytes) out += lines;
}

/// A person can only confirm an identity that they are shown.
void put_proposed(std::string& out, const Sealed& sealed) {
  std::string line;
  if (std::ranges::any_of(sealed.context, asks_about_identity))
    put(line, "sent.proposed", sealed.proposed);
  if (out.size() + line.size() <= limits::sealed_bytes) out += line;
}

void put_trailer(std::string& out, const Sealed& sealed) {
  for (const auto& [key, member] : time_fields) {
    if (sealed.*member) put(out, key, time_text(sealed.*member));
  }
  const OrderVersion& version = sealed.version;
  const auto number = [](auto value) { return std::to_string(static_cast<int>(value)); };
  if (version != OrderVersion{}) {
    put(out, "sent.exam",
        number(version.side) + '|' + number(version.side_origin) + '|' + number(version.modality) +
            '|' + number(version.region));
  }
  put(out, "sent.charset", truncate(sealed.feed_charset, charset_bytes));
  put(out, "sent.repertoire", truncate(sealed.repertoire, charset_bytes));
  for (const auto& [key, member] : imaging_fields) {
    std::string line;
    put(line, key, sealed.imaging.*member);
    if (out.size() + line.size() <= limits::sealed_bytes) out += line;
  }
  put_proposed(out, sealed);
  put_provenance(out, sealed.provenance);
}

std::uint32_t stored_number(std::string_view text, int index) {
  const std::string_view digits = piece(text, '|', index);
  std::uint32_t number = 0;
  const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  return read.ec == std::errc{} ? number : 0;
}

MessageTime stored_time(std::string_view text, int index) {
  return {std::string(piece(text, '|', index)), std::string(piece(text, '|', index + 1))};
}

/// Piece `index` of `text` as an enumerator; one that this release does not know is 0.
template <class Enum>
Enum enumerator_in(std::string_view text, int index, Enum last) {
  const std::uint32_t number = stored_number(text, index);
  return number <= static_cast<std::uint32_t>(last) ? static_cast<Enum>(number) : Enum{};
}

void read_trailer(std::string_view key, const std::string& value, Sealed& out) {
  for (const auto& [name, member] : time_fields) {
    if (name == key) out.*member = stored_time(value, 1);
  }
  for (const auto& [name, member] : imaging_fields) {
    if (name == key) out.imaging.*member = value;
  }
  if (key == "sent.exam") {
    out.version = {enumerator_in(value, 1, Side::both), enumerator_in(value, 2, SideOrigin::field),
                   enumerator_in(value, 3, Modality::other),
                   enumerator_in(value, 4, Region::whole_body)};
  } else if (key == "sent.charset") {
    out.feed_charset = value;
  } else if (key == "sent.repertoire") {
    out.repertoire = value;
  } else if (key == "sent.proposed") {
    out.proposed = value;
  } else if (key == "sent.by") {
    out.provenance.senders.push_back({stored_number(value, 1), stored_time(value, 2),
                                      stored_time(value, 4), stored_time(value, 6)});
  } else if (key == "sent.former") {
    out.provenance.former.push_back(
        {stored_number(value, 1), stored_number(value, 2), stored_number(value, 3)});
  } else if (key == "sent.id") {
    out.provenance.messages.push_back(stored_number(value, 1));
  }
}

/// What a reader must know of what they do not see: a document that came, a text that was cut. Told
/// anew each time, so that sealing again what was opened gives the same bytes.
/// @return whether text had been cut before.
bool renew_notices(Sealed& sealed) {
  const auto is = [](std::string_view code) {
    return [code](const ContextItem& item) { return item.code == code; };
  };
  const bool was_cut = std::erase_if(sealed.context, is("cut")) > 0;
  std::erase_if(sealed.context, is("document"));
  std::vector<ContextItem> documents;
  for (const Attachment& a : sealed.attachments) documents.push_back(document_item(a));
  sealed.context.insert(sealed.context.begin(), documents.begin(), documents.end());
  return was_cut;
}

bool read_attachment(std::string_view text, Attachment& out) {
  const auto part = [&text] {
    const std::size_t at = std::min(text.find('\t'), text.size());
    const std::string_view value = text.substr(0, at);
    text.remove_prefix(std::min(at + 1, text.size()));
    return value;
  };
  out.label = part();
  out.type = part();
  const std::string_view size = part();
  out.sha256 = part();
  out.content = part();
  const auto [end, error] = std::from_chars(size.data(), size.data() + size.size(), out.size_bytes);
  return error == std::errc{} && end == size.data() + size.size();
}

template <class Fields, class Record>
bool read_field(const Fields& fields, std::string_view key, const std::string& value,
                Record& record) {
  for (const auto& [name, member] : fields) {
    if (name == key) {
      record.*member = value;
      return true;
    }
  }
  return false;
}

/// One `key=value`. Unknown keys are skipped: a later version may add some.
bool read_line(std::string_view line, Sealed& out, std::string& layouts) {
  const std::size_t at = line.find('=');
  if (at == std::string_view::npos) {
    return false;
  }
  const std::string_view key = line.substr(0, at);
  const std::string value = from_one_line(line.substr(at + 1));
  if (key.substr(0, 4) == "ctx.") {
    out.context.push_back({std::string(key.substr(4)), value});
  } else if (key == layouts_key) {
    layouts = value;
  } else if (key.starts_with("sent.")) {
    read_trailer(key, value, out);
  } else if (key == "att") {
    return read_attachment(value, out.attachments.emplace_back());
  } else if (key == "unapplied") {
    out.unapplied.push_back({enumerator_in(value, 1, Concern::set_aside), stored_number(value, 2),
                             stored_number(value, 3)});
  } else if (key == "cut") {
    out.cut = true;
  } else if (key == "id.validated") {
    out.identity.validated = true;
  } else if (key == "id.by_record") {
    out.by_record = true;
  } else if (!read_field(header_fields, key, value, out) &&
             !read_field(text_fields, key, value, out) &&
             !read_field(identity_fields, key, value, out.identity)) {
    read_field(requester_fields, key, value, out.requester);
  }
  return true;
}

}  // namespace

ContextItem document_item(const Attachment& attachment) {
  std::string type(truncate(attachment.type, label_bytes));
  std::replace(type.begin(), type.end(), '^', '/');
  return remark_item(Remark::document, truncate(attachment.label, label_bytes), type,
                     std::to_string(attachment.size_bytes));
}

Result<std::string> seal(Sealed sealed) {
  if (sealed.attachments.size() > attachments_max) {
    sealed.attachments.resize(attachments_max);
    sealed.cut = true;
  }
  const bool was_cut = renew_notices(sealed);
  std::string out = fixed_part(sealed);
  std::vector<std::string> notes;
  std::size_t reserved = trailer_bytes + 8;  // "cut=1\n" and a spare
  for (const Attachment& attachment : sealed.attachments) {
    notes.push_back(on_one_line(attachment_note(attachment)));
    reserved += notes.back().size() + 5;
  }
  if (out.size() + reserved > limits::sealed_bytes) {
    return Error{Errc::too_large,
                 "patient payload too large: its identity and echoed fields take " +
                     std::to_string(out.size()) + " bytes"};
  }
  static const std::string notice = "ctx.cut=" + stored_text(remark_item(Remark::cut)) + "\n";
  std::vector<std::string> layouts;
  const std::size_t begin = out.size();
  const bool cut_text =
      put_context(out, sealed.context, reserved + notice.size(), layouts) || was_cut;
  if (cut_text && out.size() + reserved + notice.size() <= limits::sealed_bytes) {
    out.insert(begin, notice);
    layouts.insert(layouts.begin(), layout_of(remark_item(Remark::cut), notice));
  }
  bool cut = cut_text || sealed.cut;
  for (std::size_t i = 0; i < notes.size(); ++i) {
    out += "att=" + notes[i];
    const std::string content = on_one_line(sealed.attachments[i].content);
    reserved -= notes[i].size() + 5;
    if (out.size() + content.size() + 1 + reserved <= limits::sealed_bytes &&
        !content.contains('\t')) {
      out += content;
    } else {
      cut = true;
    }
    out += "\n";
  }
  if (cut) {
    out += "cut=1\n";
  }
  put_trailer(out, sealed);
  put_layouts(out, layouts);
  return out;
}

Result<Sealed> unseal(std::string_view bytes) {
  if (bytes.substr(0, first_line.size()) != first_line) {
    return Error{Errc::malformed, "patient payload: unknown format"};
  }
  bytes.remove_prefix(first_line.size());
  Sealed out;
  std::string layouts;
  while (!bytes.empty()) {
    const std::size_t end = std::min(bytes.find('\n'), bytes.size());
    if (!read_line(bytes.substr(0, end), out, layouts)) {
      return Error{Errc::malformed, "patient payload: a line is not key=value"};
    }
    bytes.remove_prefix(std::min(end + 1, bytes.size()));
  }
  std::string_view unread = layouts;
  for (ContextItem& item : out.context) item = read_item(item.code, item.text, unread);
  out.identity.other_given = identity::other_given_names(out.pid, out.identity.given);
  return out;
}

std::string seal_or(Sealed sealed, const std::string& fallback) {
  auto bytes = seal(std::move(sealed));
  return bytes ? std::move(bytes).value() : fallback;
}

Sealed unsealed(std::string_view bytes) {
  auto opened = unseal(bytes);
  return opened ? std::move(opened).value() : Sealed{};
}

identity::Patient patient_of(const Sealed& sealed, std::string_view order) {
  auto out = identity::patient_from(sealed.identity, sealed.pid, sealed.former, sealed.former_names,
                                    sealed.pv1);
  out.order = order;
  return out;
}

std::string ins_number(const Sealed& sealed) {
  return std::string(identity::ins_in(sealed.pid, sealed.former));
}

}  // namespace vigie::hl7
