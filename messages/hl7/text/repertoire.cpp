#include "messages/hl7/text/repertoire.hpp"

namespace vigie::hl7 {

Repertoire repertoire_of(Charset charset) {
  switch (charset) {
    case Charset::ascii:
      return Repertoire::ascii;
    case Charset::utf8:
      return Repertoire::unicode;
    case Charset::latin9:
      return Repertoire::latin9;
    case Charset::latin1:
    case Charset::windows1252:  // it is sent as 8859/1
      break;
  }
  return Repertoire::latin1;
}

Repertoire repertoire_named(std::string_view stamp) {
  const auto charset = charset_of(stamp);
  return charset ? repertoire_of(*charset) : Repertoire::common_latin;
}

bool has_character(Repertoire repertoire, char32_t character) {
  switch (repertoire) {
    case Repertoire::ascii:
      return can_encode(character, Charset::ascii);
    case Repertoire::common_latin:
      return can_encode(character, Charset::latin1) && can_encode(character, Charset::latin9);
    case Repertoire::latin1:
      return can_encode(character, Charset::latin1);
    case Repertoire::latin9:
      return can_encode(character, Charset::latin9);
    case Repertoire::unicode:
      break;
  }
  return true;
}

std::string_view repertoire_stamp(std::string_view of_order, std::optional<Charset> of_feed,
                                  Repertoire limit) {
  if (limit == Repertoire::ascii) return name_of(Charset::ascii);
  const std::optional<Charset> charset = of_feed ? of_feed : charset_of(of_order);
  return charset && limit == Repertoire::unicode ? name_of(*charset) : std::string_view();
}

}  // namespace vigie::hl7
