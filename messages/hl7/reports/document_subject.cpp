#include "messages/hl7/reports/document_subject.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>
#include <utility>

#include "messages/hl7/orders/context.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::string_view patients_oid = "1.2.250.1.213.1.4.";  ///< INS, by what follows

void read_numbers(const Message& message, const Segment* pid, const Identity& known, Bearer& out) {
  for (const std::string_view id : message.repetitions(pid, 3)) {
    const std::string number = message.part(id, 1);
    std::string oid = message.part(id, 4, 2);
    if (number == known.ins && out.ins.empty() && oid.starts_with(patients_oid)) {
      out.ins = number;
      out.ins_oid = std::move(oid);
    } else if (number == known.ipp && out.ipp.empty()) {
      out.ipp = number;
      out.ipp_oid = is_oid(oid) ? std::move(oid) : oid_of("patients of " + message.part(id, 4));
    }
  }
}

}  // namespace

bool is_oid(std::string_view text) {
  const auto arcs = split(text, '.', 64);
  return arcs.size() > 1 && text.size() <= 64 &&
         std::all_of(arcs.begin(), arcs.end(), [](std::string_view arc) {
           return support::all_digits(arc) && !arc.empty() && (arc.size() == 1 || arc[0] != '0');
         });
}

std::string oid_of(std::string_view name) {
  const std::string hash = sha256({name});
  std::array<std::uint32_t, 4> words{};
  for (std::size_t i = 0; i < 16; ++i) {
    words[i / 4] = words[i / 4] << 8 | static_cast<unsigned char>(hash[i]);
  }
  words[1] = (words[1] & 0xFFFF0FFF) | 0x8000;      // version 8: made by a rule of one's own
  words[2] = (words[2] & 0x3FFFFFFF) | 0x80000000;  // variant of RFC 9562
  std::string digits;
  while (std::any_of(words.begin(), words.end(), [](std::uint32_t word) { return word != 0; })) {
    std::uint64_t rest = 0;
    for (std::uint32_t& word : words) {
      rest = rest << 32 | word;
      word = static_cast<std::uint32_t>(rest / 10);
      rest %= 10;
    }
    digits.push_back(static_cast<char>('0' + rest));
  }
  std::reverse(digits.begin(), digits.end());
  return "2.25." + digits;
}

Bearer bearer_of(const Sealed& sealed) {
  const Identity& known = sealed.identity;
  Bearer out;
  out.birth_name = known.birth_name;
  out.usual_name = known.usual_name;
  out.given = known.given;
  out.birth_date = known.birth_date.substr(0, 8);
  if (!support::all_digits(out.birth_date)) {
    out.birth_date.clear();
  }
  const auto message = Message::parse("MSH|^~\\&|\r" + sealed.pid, Charset::utf8);
  const Segment* pid = message ? message->find("PID") : nullptr;
  if (pid == nullptr) {
    return out;
  }
  read_numbers(*message, pid, known, out);
  for (const std::string_view name : message->repetitions(pid, 5)) {
    if (message->part(name, 7) == "L") {
      out.all_given = message->part(name, 3);
    }
  }
  for (const std::string_view address : message->repetitions(pid, 11)) {
    if (message->part(address, 7) == "BDL") {
      out.birth_place = message->part(address, 9);
    }
  }
  return out;
}

}  // namespace vigie::hl7
