#include "nodes/vigie/common/look.hpp"

#include <nlohmann/json.hpp>

#include "messages/replies/exam.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/client/archive_lookup.hpp"

namespace vigie::cli {
namespace {

/// Asks about one exam in the waiting room, then in the archive.
Result<Json> ask_with_archive(const Globals& globals, client::Client& client, const Query& query) {
  auto open = ask(globals, client, query);
  if (open && query.kind == QueryKind::exam && client.local().room != 0) {
    const auto local = ask<replies::LocalRoom>(globals, client, QueryKind::local, "{}");
    auto exam = replies::read<replies::ExamDetail>(*open);
    if (local) exam.stored_changes = stored_changes(*local, exam.exam);
    *open = to_json(exam);
  }
  const Errc code = open ? Errc::ok : open.error().code;
  if (!client::may_be_archived(code, open ? open->dump() : std::string())) return open;
  auto closed = ask(globals, client, client::archive_query(query));
  const Errc second = closed ? Errc::ok : closed.error().code;
  return client::is_archive_reply_better(code, second) ? closed : open;
}

}  // namespace

std::vector<std::string> stored_changes(const replies::LocalRoom& local, const std::string& exam) {
  if (!local.stored) return {};
  for (const replies::ChangedExam& row : *local.stored) {
    // Only the JSON has the names that this release does not know.
    if (row.exam == exam) return to_json(row).value("changes", std::vector<std::string>{});
  }
  return {};
}

std::string exam_number_in(const Place& place, const std::string& typed) {
  const std::string number = as_exam_number(typed);
  if (!place.directory) return number;
  const auto id = parse_exam_number(*place.directory, number);
  return id ? place.exam(*id) : number;
}

Result<Json> look_at_exam(const Globals& globals, QueryKind kind, const std::string& typed,
                          const std::string& reason) {
  const auto node = open_connection(globals);
  if (!node) return node.error();
  Query query{0, kind, typed, {}};
  query.reason = reason;
  auto found = ask_with_archive(globals, *node->client, query);
  const std::string number = exam_number_in(node->place, typed);
  if (found || found.error().code != Errc::unknown_exam || number == typed) return found;
  query.argument = number;
  auto by_number = ask_with_archive(globals, *node->client, query);
  const bool is_unknown = !by_number && by_number.error().code == Errc::unknown_exam;
  return is_unknown ? found : by_number;  // whose error names what was typed
}

Result<ExamId> exam_id_in(const Place& place, const std::string& typed) {
  if (!place.directory)
    return Error{Errc::not_found, "no directory.toml beside " + place.file.string()};
  const auto exam = typed_exam_number(*place.directory, typed);
  return exam ? exam : bad_value(typed + " is not an exam number");
}

std::string text_of(const Json& value) {
  if (value.is_string()) return printable(value.get<std::string>());
  if (value.is_null()) return "";
  return value.dump();
}

}  // namespace vigie::cli
