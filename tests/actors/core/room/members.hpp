// Changes each member of a record in turn. The compiler finds the members, so a test that uses this
// covers a new member without being edited.
#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace vigie::room::test {

struct AnyMember {
  template <class T>
  operator T() const;
};

/// The largest number of initialisers that the aggregate accepts.
template <class T, class... Members>
constexpr int member_count() {
  if constexpr (requires { T{Members{}..., AnyMember{}}; }) {
    return member_count<T, Members..., AnyMember>();
  } else {
    return sizeof...(Members);
  }
}

// with_members(count, record, f) calls f with all members. C++23 needs one overload for each count.
#define BIND(count, ...)                                                  \
  template <class T, class F>                                             \
  void with_members(std::integral_constant<int, count>, T& record, F f) { \
    auto& [__VA_ARGS__] = record;                                         \
    f(__VA_ARGS__);                                                       \
  }
#define NAMES_4(p) p##0, p##1, p##2, p##3
#define NAMES_16(p) NAMES_4(p##0), NAMES_4(p##1), NAMES_4(p##2), NAMES_4(p##3)
#define BIND_4(count, ...)           \
  BIND(count, __VA_ARGS__)           \
  BIND(count + 1, __VA_ARGS__, a)    \
  BIND(count + 2, __VA_ARGS__, a, b) \
  BIND(count + 3, __VA_ARGS__, a, b, c)
#define BIND_16(count, ...)                              \
  BIND_4(count, __VA_ARGS__)                             \
  BIND_4(count + 4, __VA_ARGS__, NAMES_4(a))             \
  BIND_4(count + 8, __VA_ARGS__, NAMES_4(a), NAMES_4(b)) \
  BIND_4(count + 12, __VA_ARGS__, NAMES_4(a), NAMES_4(b), NAMES_4(c))
BIND_16(1, first)
BIND_16(17, first, NAMES_16(a))
BIND_16(33, first, NAMES_16(a), NAMES_16(b))
BIND_16(49, first, NAMES_16(a), NAMES_16(b), NAMES_16(c))
BIND_16(65, first, NAMES_16(a), NAMES_16(b), NAMES_16(c), NAMES_16(d))
BIND_16(81, first, NAMES_16(a), NAMES_16(b), NAMES_16(c), NAMES_16(d), NAMES_16(e))
#undef BIND
#undef BIND_4
#undef BIND_16
#undef NAMES_4
#undef NAMES_16

using Members = std::vector<const void*>;
/// @param path Positions of members, from 1: "Exam.2.5" is Exam::request, then Request::side.
using CheckChange = std::function<void(const std::string& path)>;

/// Makes one change at a time, calls `check` and undoes the change. A list first grows by
/// `growth` items, like a text, and then by one item, whose members are changed in turn.
/// @tparam Exempt Its overloads of `of(part)` list the members that are left alone.
template <class Exempt = void, class T>
void change_each_member(T& value, const std::string& path, const CheckChange& check,
                        std::size_t growth = 1) {
  if constexpr (std::is_scalar_v<T>) {
    const T before = value;
    const auto number = static_cast<unsigned long long>(value);
    value = static_cast<T>(std::is_same_v<T, bool> ? number ^ 1 : number + 1);
    check(path);
    value = before;
  } else if constexpr (std::is_same_v<T, std::string>) {
    value.append(growth, 'x');
    check(path);
    value.resize(value.size() - growth);
  } else if constexpr (requires { value.pop_back(); }) {
    value.resize(value.size() + growth);
    check(path);
    value.resize(value.size() - growth);
    change_each_member<Exempt>(value.emplace_back(), path + "[]", check, growth);
    value.pop_back();
  } else if constexpr (requires { value.back(); }) {
    change_each_member<Exempt>(value.back(), path, check, growth);
  } else {
    Members exempt;
    if constexpr (requires { Exempt::of(value); }) exempt = Exempt::of(value);
    int position = 0;
    const auto change = [&](auto& member) {
      ++position;
      if (std::ranges::count(exempt, static_cast<const void*>(&member)) > 0) return;
      change_each_member<Exempt>(member, path + '.' + std::to_string(position), check, growth);
    };
    with_members(std::integral_constant<int, member_count<T>()>{}, value,
                 [&](auto&... members) { (change(members), ...); });
  }
}

}  // namespace vigie::room::test
