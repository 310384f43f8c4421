// Converts single fields of the schema to and from JSON. Only schema_json.cpp includes this header.
#pragma once

#include <capnp/compat/json.h>
#include <capnp/message.h>

#include <cstdint>
#include <functional>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/schema/vigie.capnp.h"
#include "messages/support/text.hpp"
#include "nodes/board/json/patient_json.hpp"
#include "nodes/board/json/schema_json.hpp"
#include "nodes/board/json/schema_parts.hpp"

namespace vigie::board::handlers {

namespace s = schema;
using capnp::JsonCodec;
using JsonText = capnp::JsonValue;

/// Refuses what was written, unless it is good; `what` is wrong with it.
inline void want(bool is_good, const char* what, const std::string& text) {
  KJ_REQUIRE(is_good, what, text.c_str());
}

/// Whoever writes JSON may write a number as text or as a number.
inline std::string text_in(JsonText::Reader value) {
  if (value.isString()) return std::string(view(value.getString()));
  if (value.isNumber()) return std::to_string(static_cast<std::int64_t>(value.getNumber()));
  KJ_REQUIRE(value.isNull(), "must be a string or a number");
  return {};
}

template <class T>
T number_in(const std::string& text, const char* what) {
  if (text.empty()) return {};
  const auto number = support::parse_number<T>(text);
  want(number.has_value(), what, text);
  return number.value_or(T{});
}

// Its handlers are never deleted through their base, which has no virtual destructor.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wnon-virtual-dtor"

/// An enumerator's name as the other replies have it.
class EnumHandler final : public JsonCodec::Handler<capnp::DynamicEnum> {
 public:
  explicit EnumHandler(capnp::EnumSchema schema)
      : schema_(schema), words_(board::words_of(schema)) {}

  void encode(const JsonCodec&, capnp::DynamicEnum input, JsonText::Builder output) const override {
    output.setString(input.getRaw() < words_.size() ? words_[input.getRaw()].c_str() : "");
  }
  capnp::DynamicEnum decode(const JsonCodec&, JsonText::Reader input) const override {
    std::string wanted = plain(text_in(input));
    // Exam rows have DICOM's name for this modality, and ack_change repeats what a row shows.
    if (wanted == "ot" && short_name(schema_) == "Modality") wanted = "other";
    for (std::size_t i = 0; i < words_.size(); ++i) {
      if (plain(words_[i]) == wanted) return {schema_, static_cast<std::uint16_t>(i)};
    }
    std::string all;
    for (const std::string& word : words_) all += (all.empty() || word.empty() ? "" : ", ") + word;
    KJ_FAIL_REQUIRE("must be one of", all.c_str());
  }

 private:
  static std::string plain(std::string_view word) {
    std::string out;
    for (const char c : word) {
      if (c != '_') out += c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c;
    }
    return out;
  }
  capnp::EnumSchema schema_;
  std::vector<std::string> words_;
};

/// A number that people know by a text.
template <class T>
class Named final : public JsonCodec::Handler<T> {
 public:
  using To = std::function<std::string(T)>;
  using From = std::function<T(const std::string&)>;
  Named(To to, From from) : to_(std::move(to)), from_(std::move(from)) {}
  void encode(const JsonCodec&, T input, JsonText::Builder output) const override {
    output.setString(to_(input).c_str());
  }
  T decode(const JsonCodec&, JsonText::Reader input) const override {
    return from_(text_in(input));
  }
  const To to_;
  const From from_;
};

class NamedList final : public JsonCodec::Handler<capnp::List<std::uint64_t>> {
 public:
  explicit NamedList(const Named<std::uint64_t>& one) : one_(one) {}
  void encode(const JsonCodec&, capnp::List<std::uint64_t>::Reader input,
              JsonText::Builder output) const override {
    auto list = output.initArray(input.size());
    for (unsigned i = 0; i < input.size(); ++i) list[i].setString(one_.to_(input[i]).c_str());
  }
  capnp::Orphan<capnp::List<std::uint64_t>> decode(const JsonCodec&, JsonText::Reader input,
                                                   capnp::Orphanage orphanage) const override {
    KJ_REQUIRE(input.isArray(), "must be a list");
    const auto from = input.getArray();
    auto list = orphanage.newOrphan<capnp::List<std::uint64_t>>(from.size());
    for (unsigned i = 0; i < from.size(); ++i) list.get().set(i, one_.from_(text_in(from[i])));
    return list;
  }

 private:
  const Named<std::uint64_t>& one_;
};

inline capnp::Data::Reader bytes(const std::string& text) {
  return {reinterpret_cast<const kj::byte*>(text.data()), text.size()};
}
inline std::string text_of(capnp::Data::Reader data) {
  return {reinterpret_cast<const char*>(data.begin()), data.size()};
}
class TextHandler final : public JsonCodec::Handler<capnp::Data> {
 public:
  void encode(const JsonCodec&, capnp::Data::Reader input, JsonText::Builder out) const override {
    out.setString(clean(text_of(input)).c_str());
  }
  capnp::Orphan<capnp::Data> decode(const JsonCodec&, JsonText::Reader input,
                                    capnp::Orphanage orphanage) const override {
    return orphanage.newOrphanCopy(bytes(text_in(input)));
  }
};

class TextListHandler final : public JsonCodec::Handler<capnp::List<capnp::Data>> {
 public:
  void encode(const JsonCodec&, capnp::List<capnp::Data>::Reader input,
              JsonText::Builder output) const override {
    auto list = output.initArray(input.size());
    for (unsigned i = 0; i < input.size(); ++i) list[i].setString(clean(text_of(input[i])).c_str());
  }
  capnp::Orphan<capnp::List<capnp::Data>> decode(const JsonCodec&, JsonText::Reader input,
                                                 capnp::Orphanage orphanage) const override {
    KJ_REQUIRE(input.isArray(), "must be a list");
    const auto from = input.getArray();
    auto list = orphanage.newOrphan<capnp::List<capnp::Data>>(from.size());
    for (unsigned i = 0; i < from.size(); ++i) list.get().set(i, bytes(text_in(from[i])));
    return list;
  }
};

/// What is sealed goes out opened, as text that events() puts in its place. It does not come in:
/// who asks for an exam says it in a form.
class PayloadHandler final : public JsonCodec::Handler<capnp::Data> {
 public:
  void encode(const JsonCodec&, capnp::Data::Reader input, JsonText::Builder out) const override {
    out.setString(clean(text_of(input)).c_str());
  }
  capnp::Orphan<capnp::Data> decode(const JsonCodec&, JsonText::Reader,
                                    capnp::Orphanage) const override {
    KJ_FAIL_REQUIRE("the board builds the patient payload: use POST /api/v1/requests");
  }
};

/// Bytes that mean nothing to people: keys, records.
class Bare final : public JsonCodec::Handler<capnp::Data> {
 public:
  void encode(const JsonCodec&, capnp::Data::Reader, JsonText::Builder out) const override {
    out.setString("");
  }
  capnp::Orphan<capnp::Data> decode(const JsonCodec&, JsonText::Reader input,
                                    capnp::Orphanage orphanage) const override {
    KJ_REQUIRE(text_in(input).empty(), "this field must be omitted");
    return orphanage.newOrphan<capnp::Data>(0);
  }
};

/// An exam's number; or {legal_entity, authority, number} of its hospital's order.
template <class Ref>
class ExamRefHandler final : public JsonCodec::Handler<Ref> {
 public:
  explicit ExamRefHandler(const Named<std::uint64_t>& exam) : exam_(exam) {}
  void encode(const JsonCodec&, typename Ref::Reader input, JsonText::Builder out) const override {
    out.setString(exam_.to_(input.getId()).c_str());
  }
  void decode(const JsonCodec&, JsonText::Reader input,
              typename Ref::Builder output) const override {
    if (!input.isObject()) return output.setId(exam_.from_(text_in(input)));
    auto key = output.initKey();
    for (const auto field : input.getObject()) {
      const std::string text = text_in(field.getValue());
      if (field.getName() == "legalEntity") {
        key.setLegalEntity(number_in<std::uint32_t>(text, "not a number"));
      } else if (field.getName() == "authority") {
        key.setAuthority(text.c_str());
      } else {
        want(field.getName() == "number",
             "an order has the keys legal_entity, authority and number", text);
        key.setNumber(text.c_str());
      }
    }
  }

 private:
  const Named<std::uint64_t>& exam_;
};

#pragma GCC diagnostic pop

}  // namespace vigie::board::handlers
