// Decides which protocols are instructions, and which of them withdraw an injection (T57).
//
// The words below are part of a level, so they cannot come from the lexicon, which any release may
// change. They err on the side of a call.
#include <algorithm>
#include <initializer_list>
#include <string>
#include <string_view>

#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/local_rules.hpp"

namespace vigie::room {
namespace {

/// In lower case, with one space around each run of letters. An accented letter becomes a space.
std::string ascii_words(std::string_view text) {
  std::string words = " ";
  for (const char c : std::string(text) + ' ') {
    const auto lower = static_cast<char>(c | 0x20);
    const bool is_letter = lower >= 'a' && lower <= 'z';
    if (is_letter || words.back() != ' ') words += is_letter ? lower : ' ';
  }
  return words;
}

bool has_word_part(std::string_view text, std::initializer_list<std::string_view> parts) {
  const std::string words = ascii_words(text);
  return std::ranges::any_of(parts, [&](auto part) { return words.contains(part); });
}

bool says_plain_scan(std::string_view text) {
  for (const std::string_view sign : {"IV-", "iv-", "IV(-)", "INJ-", "inj-", "S/IV", "S/INJ"}) {
    if (text.contains(sign)) return true;
  }
  return has_word_part(text,
                       {" blanc ", " natif ", " native ", " spc ", " plain ", " unenhanced "});
}

bool mentions_injection(std::string_view text) {
  return says_plain_scan(text) ||
         has_word_part(text, {"inject", " inj ", "contrast", " iod", " gado", " iv ", " pdc ",
                              " pci ", " produit "});
}

bool has_negation(std::string_view text) {
  std::string words = ascii_words(text);
  // These do not deny the injection.
  for (const std::string_view phrase :
       {" sans attendre ", " pas attendre ", " sans d lai ", " pas d allergie ", " pas de contre ",
        " sans et ", " sans puis ", " sans avec ", " avec et sans ", " avec ou sans ",
        " without and ", " with and without "}) {
    if (const auto at = words.find(phrase); at != std::string::npos)
      words.replace(at, phrase.size(), " ");
  }
  return has_word_part(words, {" pas ", " sans ", " non", " aucun", " contre ", "viter ", " annul",
                               " interdi", " no ", " not ", " don t ", " without ", " wo ", " w o ",
                               " ss ", " avoid ", " stop"});
}

/// A negation counts only in the clause that mentions the injection.
bool has_clause_saying(std::string_view text, Injection wanted) {
  for (std::size_t start = 0; start < text.size();) {
    const std::size_t end = std::min(text.find_first_of(",.;+\n", start), text.size());
    const std::string_view clause = text.substr(start, end - start);
    const bool denies = says_plain_scan(clause) || has_negation(clause);
    if (mentions_injection(clause) && denies == (wanted == Injection::no)) return true;
    start = end + 1;
  }
  return false;
}

bool says_no_injection(std::string_view text) { return has_clause_saying(text, Injection::no); }

bool orders_injection(const Request& order) {
  if (order.modality == Modality::ct && has_word_part(order.procedure, {" angio"})) return true;
  return has_clause_saying(order.procedure, Injection::yes) ||
         has_word_part(order.procedure, {" avec inj", " avec iv ", " iv iv ", " apr s inj",
                                         " apres inj", " with contrast"});
}

Injection injection_in(const Protocol* protocol) {
  if (!protocol) return Injection::unknown;
  const bool is_named_plain =
      protocol->injection == Injection::unknown && says_no_injection(protocol->name);
  return is_named_plain ? Injection::no : protocol->injection;
}

/// A hospital that never sees this first protocol would inject, as it has ordered.
bool withdraws_ordered_injection(const Exam& exam, const Protocol* protocol) {
  if (exam.request.images_complete) return false;
  const bool is_forbidden = says_no_injection(exam.instructions);
  if (orders_injection(exam.request))
    return is_forbidden || injection_in(protocol) == Injection::no;
  return is_forbidden && !says_no_injection(exam.request.procedure);
}

bool may_withdraw_injection(const Exam& exam, const Protocol* protocol, const Protocol* before,
                            const std::string& instructions_before) {
  // The hospital has not had the withdrawal that this revision replaces.
  const Instruction* replaced = find_instruction(exam, InstructionKind::protocol);
  if (replaced && replaced->is_pending() && replaced->needs_person) return true;
  // The reader's request for more images may have added an injection.
  const bool is_extended = awaits_more_images(exam);
  const bool was_plain =
      injection_in(before) == Injection::no && !mentions_injection(instructions_before);
  if (was_plain && !is_extended) return false;
  if ((protocol != before || is_extended) && injection_in(protocol) != Injection::yes) return true;
  // Free text can withdraw it in any words.
  return exam.instructions != instructions_before &&
         (mentions_injection(exam.instructions) || mentions_injection(instructions_before));
}

void instruct_protocol(Context& ctx, Exam& exam, bool needs_person) {
  exam.protocol_acked =
      std::min(exam.protocol_acked, static_cast<std::uint16_t>(exam.protocol_version - 1));
  instruct(ctx, exam,
           {InstructionKind::protocol, Role::technologist, protocol_text(ctx.directory(), exam),
            needs_person});
}

}  // namespace

void instruct_first_protocol(Context& ctx, Exam& exam) {
  if (!levels::tracks_instructions(ctx.level())) return;
  if (withdraws_ordered_injection(exam, ctx.directory().protocol(exam.protocol)))
    instruct_protocol(ctx, exam, true);
}

void instruct_revised_protocol(Context& ctx, Exam& exam, const Protocol* before,
                               const std::string& instructions_before) {
  if (!levels::tracks_instructions(ctx.level())) return;
  const Protocol* protocol = ctx.directory().protocol(exam.protocol);
  instruct_protocol(ctx, exam, may_withdraw_injection(exam, protocol, before, instructions_before));
}

bool may_ask_injection(const std::string& instructions) {
  if (has_clause_saying(instructions, Injection::yes)) return true;
  // A negation may only be a condition: "injecter si pas de saignement".
  std::string words = ascii_words(instructions);
  for (const std::string_view denial :
       {" sans inj", " pas inj", " pas d inj", " non inj", " aucune inj", " not inj", " no inj",
        " pas faire d inj", " injection contre indiqu", " injection interdite",
        " injection annul"}) {
    for (auto at = words.find(denial); at != std::string::npos; at = words.find(denial))
      words.replace(at, denial.size(), " ");
  }
  const bool is_conditional = mentions_injection(instructions) &&
                              has_word_part(words, {" si ", " sauf ", " puis ", " if "});
  return is_conditional ||
         has_word_part(words, {"inject",   " angio",   " portal",    " puis avec ", " et avec ",
                               " bolus",   " ml ",     " art riel",  " arteri",     " iom",
                               " iop",     " ioh",     "ipaque ",    "netix ",      "vist ",
                               " optiray", " dotarem", " clariscan", " prohance",   " multihance"});
}

std::string protocol_text(const Directory& directory, const Exam& exam) {
  const Protocol* protocol = directory.protocol(exam.protocol);
  const std::string& name = protocol && !protocol->name.empty() ? protocol->name : exam.protocol;
  return exam.instructions.empty() ? name : name + ". " + exam.instructions;
}

bool is_protocol_missing(const Exam& exam) {
  if (exam.protocol.empty() || stage_of(exam) >= ExamState::ready) return false;
  // A local room may have given another protocol.
  if (has_task(exam, TaskKind::local_conflict)) return true;
  const Instruction* revision = find_instruction(exam, InstructionKind::protocol);
  if (!revision && exam.ready_at) return false;  // it has been carried out
  if (exam.protocol_acked != exam.protocol_version) return true;
  if (revision) return revision->is_pending();
  return std::ranges::any_of(exam.deliveries, [&](const Delivery& row) {
    return row.version == protocol_message && row.state != DeliveryState::acked &&
           !has_event(exam, EventKind::protocol_acked, row.issued);
  });
}

}  // namespace vigie::room
