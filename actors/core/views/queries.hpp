// The viewer of a query, the exam that it names, and the replies about one exam or one author.
// actors/host/queries checks the access and chooses the view.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/core/views/view.hpp"
#include "messages/replies/kept.hpp"
#include "messages/types/protocol/access.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::views {

/// What the audit trail records of a query. Valid until the room changes.
struct Concerned {
  /// The exam that the query names, even if it is refused.
  std::vector<AuditedExam> exams;
  bool is_withheld = false;  ///< the named exam is shown without patient data
};

/// Who asks, if their key is valid now. @errors as viewer_of().
Result<Viewer> viewer_of(const View& view, const Query& query, const PublicKey& key);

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
