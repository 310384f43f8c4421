// Private to the codec: the one description of each record on the wire.
//
//   RECORD(Refuse, schema::Refuse,
//     VALUE(exam, Exam)
//     NAME(reason, Reason)
//     VALUE(called_back, CalledBack))
//
// defines write(builder, const Refuse&) and read(reader, Refuse&). A row names a member and its
// field in the schema. The record does not compile unless each member has exactly one row. In a
// row's arguments, `x` is the record and `wire` the builder or reader.
//
// Add new rows at the end: their order decides where texts and lists lie in a frame, and which of
// two bad fields a refusal names.
//
// These are macros because Cap'n Proto's accessors differ only in their names. They expand to plain
// accessor calls, without the dynamic API's lookups and without a template instance for each field.
#pragma once

#include <type_traits>
#include <variant>

#include "messages/codec/fields.hpp"

// clang-format off

// Each row is (member, statement that writes it, statement that reads it).

/// A number, boolean, id, time or set, or an enumeration of which every number is valid.
#define VALUE(m, Name) \
  (m, wire.set##Name(number_for(x.m));, x.m = take_value<decltype(x.m)>(wire.get##Name(), {prefix, #Name});)
/// An enumerator that the schema does not have is read as the first one.
#define ENUM(m, Name) \
  (m, WIRE_SET_ENUM(m, Name), x.m = static_cast<decltype(x.m)>(known_or_first(wire.get##Name()));)
/// So is one after `last`.
#define ENUM_UP_TO(m, Name, last) ENUM(m, Name) ON_READ(if (x.m > last) x.m = {})
/// An enumerator that the schema does not have is refused.
#define STRICT_ENUM(m, Name) \
  REQUIRE(is_known(wire.get##Name()), bad_value, Name) \
  (m, WIRE_SET_ENUM(m, Name), x.m = static_cast<decltype(x.m)>(wire.get##Name());)

/// UTF-8 of at most `bytes`.
#define TEXT(m, Name, bytes) \
  (m, wire.set##Name(text(x.m));, x.m = take_text(wire.get##Name(), bytes, {prefix, #Name});)
#define NAME(m, Name) TEXT(m, Name, limits::name_bytes)
#define DATA(m, Name, bytes) \
  (m, wire.set##Name(data(x.m));, \
   x.m = decltype(x.m)(take_data(wire.get##Name(), bytes, {prefix, #Name}));)
/// Exactly 32 bytes.
#define KEY(m, Name) \
  (m, wire.set##Name(data(x.m));, x.m = take_key(wire.get##Name(), {prefix, #Name});)

/// Another record.
#define STRUCT(m, Name) (m, write(wire.init##Name(), x.m);, read(wire.get##Name(), x.m);)
#define GROUP(m, Name) (m, write(wire.get##Name(), x.m);, read(wire.get##Name(), x.m);)
/// A std::optional of another record.
#define OPTIONAL(m, Name) \
  (m, if (x.m) write(wire.init##Name(), *x.m);, \
   if (wire.has##Name()) read(wire.get##Name(), x.m.emplace());)
/// Another record, whose fields are in the same struct of the schema as this one's.
#define FLAT(m) (m, write(wire, x.m);, read(wire, x.m);)

/// At most `items` items. The statements write or read item `i` of `list`.
#define LIST_OF(m, Name, items, writing, reading) \
  (m, { auto list = wire.init##Name(count(x.m)); \
        for (unsigned i = 0; i < list.size(); ++i) writing; }, \
      { const auto list = wire.get##Name(); \
        const unsigned size = bounded(list.size(), items, {prefix, #Name}); \
        for (unsigned i = 0; i < size; ++i) reading; })
/// Records. The vector grows as they are read, so a false count allocates nothing.
#define LIST(m, Name, items) \
  LIST_OF(m, Name, items, write(list[i], x.m[i]), read(list[i], x.m.emplace_back()))
#define VALUES(m, Name, items) \
  (m, write_values(wire.init##Name(count(x.m)), x.m);, \
   read_values(wire.get##Name(), items, {prefix, #Name}, x.m);)
#define TEXTS(m, Name, items, bytes) \
  (m, write_texts(wire.init##Name(count(x.m)), x.m);, \
   read_texts(wire.get##Name(), items, bytes, {prefix, #Name}, x.m);)
#define NAMES(m, Name, items) TEXTS(m, Name, items, limits::name_bytes)
/// @param Item What a refusal calls an item that is too long.
#define DATA_LIST(m, Name, items, bytes, Item) \
  (m, write_data_list(wire.init##Name(count(x.m)), x.m);, \
   read_data_list(wire.get##Name(), items, bytes, {prefix, #Name}, #Item, x.m);)

#define CUSTOM(m, writing, reading) (m, { writing; }, { reading; })
#define NOT_SENT(m) (m, static_cast<void>(x.m);, )

// An absent field reads as an empty one, but gives a command another content hash. So a text or
// list that is added to a released command must be omitted while it is empty.
#define OMIT_EMPTY(row) WIRE_OMIT_EMPTY row
#define OMIT_IF(condition, row) (, if (!(condition)), ) row
/// An absent field leaves the member at its default.
#define IF_PRESENT(Name, row) (, , if (wire.has##Name())) row

#define ON_READ(statement) (, , { statement; })
#define REQUIRE(condition, code, Name) \
  ON_READ(if (!(condition)) refuse_field(Errc::code, {prefix, #Name}))
/// Refusals put this before the names of the following fields.
#define PREFIX(text) ON_READ(prefix = text)
/// A refusal in `rows` does not refuse the frame, but runs `handler`, which sees it as `refused`.
#define CATCH_REFUSAL(handler, rows) \
  (, , try {) rows (, , } catch (const Refused& refused) { handler; })

#define RECORD(Type, Schema, rows) WIRE_RECORD(static, Type, Schema::Builder, Schema::Reader, rows)
/// One that mapping.hpp declares for other sources.
#define SHARED_RECORD(Type, Schema, rows) WIRE_RECORD(, Type, Schema::Builder, Schema::Reader, rows)
/// One for every struct or group of the schema that has these fields.
#define GENERIC_RECORD(Type, rows) WIRE_RECORD(inline, Type, auto, auto, rows)

/// A std::variant, with one CASE for each alternative. Its read() returns false for any other
/// member of the union.
#define UNION(Type, Schema, cases) \
  static void write(Schema::Builder wire, const Type& x) { \
    enum class Case { first = -1 WIRE_ALL(WIRE_MEMBER_A cases), count }; \
    static_assert(static_cast<int>(Case::count) == std::variant_size_v<Type>); \
    WIRE_ALL(WIRE_WRITE_A cases) \
  } \
  [[nodiscard]] static bool read(Schema::Reader wire, Type& x) { \
    WIRE_ALL(WIRE_READ_A cases) \
    return false; \
  }
#define CASE(Type, Name) \
  (Name, if (const auto* body = std::get_if<Type>(&x)) return write(wire.init##Name(), *body);, \
   if (wire.is##Name()) { read(wire.get##Name(), x.emplace<Type>()); return true; })
#define VOID_CASE(Type, Name) \
  (Name, if (std::holds_alternative<Type>(x)) return wire.set##Name();, \
   if (wire.is##Name()) { static_assert(std::is_empty_v<Type>); x = Type{}; return true; })

// Implementation.

#define WIRE_SET_ENUM(m, Name) wire.set##Name(static_cast<decltype(wire.get##Name())>(x.m));
#define WIRE_OMIT_EMPTY(m, writing, reading) (m, if (!x.m.empty()) writing, reading)

#define WIRE_RECORD(linkage, Type, Builder, Reader, rows) \
  linkage void write([[maybe_unused]] Builder wire, [[maybe_unused]] const Type& x) { \
    WIRE_CHECK(Type WIRE_ALL(WIRE_MEMBER_A rows)) \
    WIRE_ALL(WIRE_WRITE_A rows) \
  } \
  linkage void read([[maybe_unused]] Reader wire, [[maybe_unused]] Type& x) { \
    [[maybe_unused]] const char* prefix = ""; \
    WIRE_ALL(WIRE_READ_A rows) \
  }

// A structured binding needs as many names as there are members, and no name twice.
#define WIRE_CHECK(...) WIRE_BIND(__VA_ARGS__)
#define WIRE_BIND(Type, ...) \
  static_assert(__VA_OPT__(!) std::is_empty_v<Type>); \
  __VA_OPT__({ [[maybe_unused]] const auto& [__VA_ARGS__] = x; })

// A macro cannot call itself, so two take turns to pick one column of each row. WIRE_ALL renames
// the one that is left over at the end to an empty macro.
#define WIRE_ALL(...) WIRE_FINISH(__VA_ARGS__)
#define WIRE_FINISH(...) __VA_ARGS__##_END
#define WIRE_AFTER_COMMA(...) __VA_OPT__(, __VA_ARGS__)
#define WIRE_MEMBER_A(m, writing, reading) WIRE_AFTER_COMMA(m) WIRE_MEMBER_B
#define WIRE_MEMBER_B(m, writing, reading) WIRE_AFTER_COMMA(m) WIRE_MEMBER_A
#define WIRE_WRITE_A(m, writing, reading) writing WIRE_WRITE_B
#define WIRE_WRITE_B(m, writing, reading) writing WIRE_WRITE_A
#define WIRE_READ_A(m, writing, reading) reading WIRE_READ_B
#define WIRE_READ_B(m, writing, reading) reading WIRE_READ_A
#define WIRE_MEMBER_A_END
#define WIRE_MEMBER_B_END
#define WIRE_WRITE_A_END
#define WIRE_WRITE_B_END
#define WIRE_READ_A_END
#define WIRE_READ_B_END

// clang-format on
