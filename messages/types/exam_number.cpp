#include "messages/types/exam_number.hpp"

#include <algorithm>
#include <charconv>

namespace vigie {
namespace {

constexpr std::string_view signs = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/// Not one of the signs, so no number of the shared room can be read as a local one.
constexpr std::string_view local_mark = "U";

// Times x^4 in the field of 32 elements, modulo x^5 + x^4 + x^3 + x + 1.
unsigned times_weight(unsigned v) {
  for (int i = 0; i < 4; ++i) v = (v << 1) ^ ((v & 16u) != 0 ? 0b111011u : 0u);
  return v;
}

// Every sign is an element of the field and weighs in by its place: the weighted sum of the whole
// number, check sign included, is 0. Weights differ and none is 0, so that no single wrong sign and
// no swap of neighbours keeps the sum. (A sum modulo a prime below 32 takes Z for 0.)
char check_sign(std::string_view code, std::string_view digits) {
  unsigned sum = 0;
  for (char c : code) sum = times_weight(sum) ^ (static_cast<unsigned char>(c) & 31u);
  for (char c : digits) sum = times_weight(sum) ^ static_cast<unsigned>(signs.find(c));
  return signs[times_weight(sum)];
}

char upper(char c) { return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c; }

char canonical(char c) {
  c = upper(c);
  if (c == 'O') return '0';
  if (c == 'I' || c == 'L') return '1';
  return c;
}

/// Some hospitals number their orders with as many digits: an id's door is known, and has not had
/// so many exams.
Result<ExamId> parse_id(const Directory& directory, std::string_view digits) {
  ExamId id;
  const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), id.value);
  const bool is_whole = read.ec == std::errc{} && read.ptr == digits.data() + digits.size();
  constexpr std::uint64_t sequence_max = std::uint64_t{1} << 36;  // see skipped_sequence_max
  const bool is_in_range = is_local_exam(id) || sequence_of(id) - 1 < sequence_max;
  const bool is_id = is_whole && directory.site(door_of(id)) && is_in_range;
  return is_id ? Result<ExamId>(id) : Error{Errc::bad_value, "not an exam id"};
}

}  // namespace

std::string exam_number(std::string_view code, ExamId id) {
  std::string digits;
  for (std::uint64_t n = sequence_of(id) & ~local_sequence_bit; n != 0; n /= 32) {
    digits += signs[n % 32];
  }
  while (digits.size() < 3) digits += '0';
  std::reverse(digits.begin(), digits.end());
  const std::string mark(is_local_exam(id) ? local_mark : "");
  return std::string(code) + '-' + mark + digits + check_sign(std::string(code) + mark, digits);
}

std::string exam_number(const Directory& directory, ExamId id) {
  const Site* site = directory.site(door_of(id));
  return exam_number(site ? std::string_view(site->code) : "???", id);
}

Result<ExamId> parse_exam_number(const Directory& directory, std::string_view text) {
  const Error error{Errc::bad_value, "not an exam number"};
  const bool is_decimal = text.find_first_not_of("0123456789") == std::string_view::npos;
  if (is_decimal) return parse_id(directory, text);
  if (text.size() < 8 || text.size() > 15 || text[3] != '-') return error;
  std::string code(text.substr(0, 3));
  for (char& c : code) c = upper(c);
  const auto site = std::find_if(directory.sites.begin(), directory.sites.end(),
                                 [&](const Site& s) { return s.code == code; });
  if (site == directory.sites.end()) return Error{Errc::bad_value, "no centre has this code"};
  const bool is_local = upper(text[4]) == local_mark.front();
  if (is_local) code += local_mark;
  std::string digits(text.substr(is_local ? 5 : 4));
  if (digits.size() < 4 || digits.size() > 10) return error;
  std::uint64_t sequence = 0;
  for (char& c : digits) {
    c = canonical(c);
    if (signs.find(c) == std::string_view::npos) return error;
  }
  const char check = digits.back();
  digits.pop_back();
  for (char c : digits) sequence = sequence * 32 + signs.find(c);
  if (check != check_sign(code, digits)) return Error{Errc::bad_value, "wrong check character"};
  if (is_local && sequence >= local_sequence_bit) return error;
  return make_exam_id(site->id, is_local ? sequence | local_sequence_bit : sequence);
}

std::string as_exam_number(std::string_view typed) {
  std::string number;
  bool has_letter = false;
  for (char c : typed) {
    c = upper(c);
    const bool is_letter = c >= 'A' && c <= 'Z';
    if (is_letter || (c >= '0' && c <= '9')) number += c;
    has_letter |= is_letter;
  }
  if (has_letter && number.size() > 3) number.insert(3, 1, '-');
  return number;
}

}  // namespace vigie
