// Lets a console name a query by the struct of its reply.
#pragma once

#include <functional>
#include <string>
#include <utility>

#include "messages/replies/exam.hpp"
#include "messages/replies/incidents.hpp"
#include "messages/replies/kept.hpp"
#include "messages/replies/local.hpp"
#include "messages/replies/roster.hpp"
#include "messages/replies/status.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::cli {

using Json = replies::Json;

template <class Reply>
using OnReply = std::function<void(const Reply&)>;

constexpr QueryKind query_for(const replies::ExamDetail*) { return QueryKind::exam; }
constexpr QueryKind query_for(const replies::ExamList*) { return QueryKind::exams; }
constexpr QueryKind query_for(const replies::KeptReports*) { return QueryKind::kept; }
constexpr QueryKind query_for(const replies::LocalRoom*) { return QueryKind::local; }
constexpr QueryKind query_for(const replies::ReaderList*) { return QueryKind::readers; }
constexpr QueryKind query_for(const replies::ShiftList*) { return QueryKind::roster; }
constexpr QueryKind query_for(const replies::Status*) { return QueryKind::status; }
constexpr QueryKind query_for(const replies::Incidents*) { return QueryKind::incidents; }
constexpr QueryKind query_for(const replies::StudyList*) { return QueryKind::studies; }

template <class Reply>
inline constexpr QueryKind query_kind = query_for(static_cast<const Reply*>(nullptr));

/// Reads the JSON of a reply, and passes the struct on.
template <class Reply>
OnReply<Json> read_then(OnReply<Reply> then) {
  return [then = std::move(then)](const Json& json) { then(replies::read<Reply>(json)); };
}

/// A part of a reply for --json, with one more key that says where it belongs.
template <class Part>
Json json_with(const Part& part, const char* key, const std::string& value) {
  Json json = replies::to_json(part);
  json[key] = value;
  return json;
}

}  // namespace vigie::cli
