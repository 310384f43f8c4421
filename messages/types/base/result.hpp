// Expected failures are values. Errc is the one catalogue: numbers are stable on the wire and never
// reused; a code exists only if whoever receives it can act on it.
#pragma once

#include <cstdint>
#include <new>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

#include "messages/types/base/assert.hpp"
#include "messages/types/base/reason.hpp"

namespace vigie {

/// Why something was refused or failed. What to do about each: errc_info().
enum class Errc : std::uint16_t {
#define ERRC(number, code, ...) code = number,
#include "messages/types/base/errors.inc"
#undef ERRC
};

/// A code's name, text and advice, for logs, the wire's documentation and people.
struct ErrcInfo {
  Errc code;
  std::string_view name;    ///< stable, for logs and JSON
  std::string_view text;    ///< what was wrong
  std::string_view advice;  ///< what the receiver does
  std::string_view french;  ///< what was wrong, for a French screen
};

/// Total: an unknown number gives a generic entry with that number.
ErrcInfo errc_info(Errc code);
inline std::string_view errc_name(Errc code) { return errc_info(code).name; }

/// A code and what it was about (place, value, expectation); never a patient's data.
struct Error {
  Errc code = Errc::ok;
  std::string what;
  Reason reason = {};  ///< where people of several languages read it: `what` in code
};

/// In words: what exactly was wrong; else what its code says, and `what` as it is.
std::string text_of(const Error& error, Language language);

/// An Error whose `what` is stored_text_of() the reason.
Error error_of(Errc code, Why why, std::vector<std::string> about = {});

/// @param what The value, and what is allowed.
inline Error bad_value(std::string what) { return {Errc::bad_value, std::move(what)}; }

/// A value or an Error. Like std::expected, which the SDK's C++20 clients lack. It is a plain
/// union because a std::variant for each T takes a twentieth of the build's time.
template <class T>
class [[nodiscard]] Result {
 public:
  Result(T value) : value_(std::move(value)), has_value_(true) {}       // NOLINT: by design
  Result(Error error) : error_(std::move(error)), has_value_(false) {}  // NOLINT
  Result(const Result& other)
    requires std::is_copy_constructible_v<T>
  {
    construct(other);
  }
  Result(Result&& other) noexcept { construct(std::move(other)); }
  Result& operator=(Result other) noexcept {
    destroy();
    construct(std::move(other));
    return *this;
  }
  ~Result() { destroy(); }

  explicit operator bool() const { return has_value_; }
  const T& value() const& { return VIGIE_ASSERT(has_value_), value_; }
  T& value() & { return VIGIE_ASSERT(has_value_), value_; }
  T&& value() && { return VIGIE_ASSERT(has_value_), std::move(value_); }
  const T& operator*() const& { return value(); }
  T& operator*() & { return value(); }
  T&& operator*() && { return std::move(*this).value(); }
  const T* operator->() const { return &value(); }
  T* operator->() { return &value(); }
  const Error& error() const { return VIGIE_ASSERT(!has_value_), error_; }

 private:
  template <class Other>
  void construct(Other&& other) {
    has_value_ = other.has_value_;
    if (has_value_) {
      new (&value_) T(std::forward<Other>(other).value_);
    } else {
      new (&error_) Error(std::forward<Other>(other).error_);
    }
  }
  void destroy() { has_value_ ? value_.~T() : error_.~Error(); }

  union {
    std::remove_const_t<T> value_;
    Error error_;
  };
  bool has_value_;
};

/// Success, or an Error.
template <>
class [[nodiscard]] Result<void> {
 public:
  Result() = default;
  Result(Error error) : error_(std::move(error)) {}  // NOLINT: by design
  explicit operator bool() const { return !error_; }
  const Error& error() const { return VIGIE_ASSERT(error_.has_value()), *error_; }

 private:
  std::optional<Error> error_;
};

}  // namespace vigie
