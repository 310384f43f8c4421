// The headers that nearly every unit includes, compiled once (ops/cmake/VigieCompile.cmake).
// Sources must still include what they use; `ops/check units` compiles them without this file.
#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <charconv>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iomanip>
#include <iostream>
#include <map>
#include <memory>
#include <mutex>
#include <nlohmann/json.hpp>
#include <numeric>
#include <optional>
#include <random>
#include <set>
#include <span>
#include <sstream>
#include <string>
#include <thread>
#include <variant>
#include <vector>

#include "messages/types/base/result.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/protocol/wire.hpp"

// The functions below are never called. They instantiate the largest templates, so that units
// find the instances ready. GCC would instantiate them again in every unit.
#ifdef __clang__
namespace vigie::precompiled {

template <typename Value>
bool use_value(Value& first, Value& second) {
  Value copy = first;
  first = second;
  second = std::move(copy);
  std::vector<Value> list;
  list.push_back(first);
  list.push_back(Value{});
  const Result<Value> result{std::move(second)};
  return std::optional<Value>{first}.has_value() && result;
}

template <typename... Values>
bool use_values(Values&... values) {
  return (use_value(values, values) && ...);
}

inline bool use_messages(Command& command, Proposal& proposal, Event& event, Exam& exam,
                         Directory& directory, ClientMessage& request, NodeMessage& reply,
                         std::string& text) {
  return use_values(command, proposal, event, exam, directory, request, reply, text) &&
         Command{command} == command;
}

template <typename Key>
bool use_key(Key key) {
  std::vector<Key> list{key};
  std::vector<Key> copy = list;
  list = copy;
  copy = std::move(list);
  std::set<Key> set{key};
  set.insert(key);
  set.insert(Key{});
  set.erase(key);
  std::optional<Key> some = key;
  some = Key{};
  some = key;
  some.reset();
  return use_value(key, key) && set.contains(some.value_or(key)) && key < *some &&
         std::ranges::contains(copy, key);
}

inline bool use_keys() {
  return use_key(ExamId{}) && use_key(SiteId{}) && use_key(PersonId{}) && use_key(SessionId{}) &&
         use_key(EstablishmentId{}) && use_key(LogIndex{}) && use_key(std::string{}) &&
         use_key(std::string_view{}) && use_key(std::size_t{}) && use_key(std::int64_t{});
}

inline bool use_records(Answer& answer, Report& report, Memo& memo, BootTime& boot, FedTime& time,
                        UtcTime& utc, Millis& duration, Urgency& urgency, Role& role) {
  return use_values(answer, report, memo, boot, time, utc, duration, urgency, role);
}

template <typename Json>
std::string use_json(const std::string& text) {
  Json json = Json::parse(text, nullptr, false);
  json[text] = {{"text", text}, {"number", 1}, {"count", text.size()}, {"flag", true}};
  json["list"] = Json::array();
  json["list"].push_back(Json::object());
  json["texts"] = std::vector<std::string>{};
  json["name"] = std::string_view{text};
  json.erase(text);
  for (const auto& item : json.items()) json[item.key()] = item.value().at(0) == json.at("list");
  if (json.contains("flag") && json.value("flag", false)) return json.value("text", "");
  json["number"] = json.value("number", 0) + json["count"].template get<std::int64_t>();
  json["count"] = json["count"].template get<std::uint64_t>();
  return json.dump() + json.template get<std::string>();
}

inline std::string use_json_types(const std::string& text) {
  return use_json<nlohmann::json>(text) + use_json<nlohmann::ordered_json>(text);
}

}  // namespace vigie::precompiled
#endif
