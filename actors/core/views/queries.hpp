// Authorises a client's query about the room and builds the reply.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/core/views/view.hpp"
#include "messages/replies/kept.hpp"
#include "messages/types/access.hpp"
#include "messages/types/wire.hpp"

namespace vigie::views {

/// What the audit trail records of a query. Valid until the room changes.
struct Concerned {
  /// The exam that the query names, even if it is refused; else those whose clinical data it shows.
  std::vector<AuditedExam> exams;
  bool is_withheld = false;  ///< the named exam is shown without patient data
};

/// Who asks, if their key is valid now. @errors as viewer_of().
Result<Viewer> viewer_of(const View& view, const Query& query, const PublicKey& key);

/// Cost: of a list, see exam_list.hpp.
/// @return An empty value for a query that is allowed, and that the caller answers itself (status,
/// directory, and the kinds that read a disk).
Result<Json> look(const View& view, const Query& query, const PublicKey& asker,
                  Concerned* concerned = nullptr);

/// The exam in the room with that exam number or order number.
/// @param hospital Of Viewer::only_hospital(): other hospitals' exams do not count.
const Exam* find_named(const View& view, const std::string& name, EstablishmentId hospital);
/// The reply to QueryKind::exam or QueryKind::why, also for an exam that is not in the room.
/// @errors unknown_exam, reason_required: by `disclosure`.
Result<Json> exam_reply(const View& view, const Exam& exam, QueryKind kind, const Viewer& viewer,
                        Disclosure disclosure);
/// As exam_reply(), for the exam in the room that the query names.
Result<Json> one_exam(const View& view, const Query& query, const Viewer& viewer,
                      Concerned& concerned);
/// @param argument The author's id, which only a concentrator may give; empty: the viewer.
Result<replies::KeptReports> kept(const View& view, const std::string& argument,
                                  const Viewer& viewer);

/// `argument`, or `otherwise` when it is empty; nothing: it is no number.
std::optional<std::uint32_t> number_in(const std::string& argument, std::uint32_t otherwise);

}  // namespace vigie::views
