// Text that a hospital adds once a regulator has claimed the exam (T56). Before an injection or an
// MRI the technologist acknowledges it, whatever it says. If the hospital has no technologist
// logged in, the room refers the text to the regulators. It concerns no reader.
#pragma once

#include <string>
#include <vector>

#include "actors/core/room/rules/context.hpp"

namespace vigie::room {

/// Call after a change of the order. Without an assessment, any other payload counts as new text.
void add_order_text(Context& ctx, Exam& exam, const std::string& former_payload,
                    const Assessment& assessment);
/// For an answer or a requester's message.
void add_typed_text(Context& ctx, Exam& exam, const std::string& text);
/// Asks for the acknowledgement, or withdraws it, as the exam's protocol requires.
/// @param has_more An acknowledgement of what was shown so far must be refused.
void update_text_ack(Context& ctx, Exam& exam, bool has_more = false);
/// Makes the consoles of every release read the exam again, where no other event does.
void announce_unacked(Context& ctx, const Exam& exam);
/// Keeps pending what the staff of neither room have seen. @param shared `exam` before the import.
void join_late_text(Context& ctx, Exam& exam, const Exam& shared, const Exam& local);
/// Call when `LateText::refer_at` is due.
void refer_if_unattended(Context& ctx, Exam& exam);
/// True if the task is open for referred text and nothing else.
bool is_text_review(const Exam& exam, TaskKind task);
/// Call when a regulator has closed the task review_change. A command without a `revision` may not
/// have shown the text, which then stays pending for the technologist.
void ack_referred_text(Context& ctx, Exam& exam, std::uint32_t revision);
void drop_late_text(Context& ctx, Exam& exam);
/// The answers and messages among the late text.
std::vector<std::string> late_typed_texts(const Exam& exam);

}  // namespace vigie::room
