#include "messages/workflow/protocols.hpp"

#include <algorithm>
#include <set>

#include "messages/clinical/lexicon.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/context_items.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/workflow/risks.hpp"
#include "messages/workflow/vital_words.hpp"

namespace vigie::presentation {
namespace {

constexpr std::size_t suggestions_max = 7;
/// Words are compared by their first letters, so that "crânien" matches "crâne".
constexpr std::size_t stem_letters = 4;

using Stems = std::set<std::string>;

Stems stems_of(std::string_view text) {
  Stems stems;
  const std::string words = hl7::capitals(text);
  for (std::size_t at = 0; at < words.size();) {
    const std::size_t end = std::min(words.find(' ', at), words.size());
    stems.insert(words.substr(at, std::min(end - at, stem_letters)));
    at = end + 1;
  }
  return stems;
}

/// "EP" of "EP-TDM v2".
std::string keyword_of(const Protocol& protocol) {
  const std::string words = hl7::capitals(protocol.code);
  return words.substr(0, std::min(words.find(' '), stem_letters));
}

/// Without a region of its own, a request has the parts that its wording or CCAM code names.
clinical::Procedure asked_procedure(const ExamCard& request) {
  clinical::Procedure asked = hl7::typed_procedure(request.procedure);
  asked.modality = request.modality;
  if (request.region == Region::unknown) return asked;
  clinical::Procedure stated = clinical::completed(
      {{}, {}, request.modality, request.region, request.side, asked.injection});
  stated.code = std::move(asked.code);
  stated.wording = std::move(asked.wording);
  return stated;
}

/// A stroke protocol includes the arteries of the neck.
bool includes_asked_neck(const Protocol& protocol, const clinical::Procedure& asked) {
  return protocol.vital && protocol.region == Region::head && asked.region == Region::neck &&
         !clinical::are_different(protocol.modality, asked.modality);
}

/// "Scanner AVC + TSA", but not the later work-up "Angioscanner TSA, bilan d'AVC".
bool names_emergency(const clinical::Procedure& asked) {
  const auto words = clinical::tokens_of(asked.wording);
  const auto has = [&](clinical::ListName list) { return clinical::has_phrase(list, words); };
  return has("pathway") && (!has("pathway work-up") || has("pathway acute"));
}

bool suits(const Protocol& protocol, const clinical::Procedure& asked) {
  if (includes_asked_neck(protocol, asked) && names_emergency(asked)) return true;
  return !clinical::are_different(protocol.modality, asked.modality) &&
         !clinical::is_outside(asked, protocol.region);
}

bool scans_more_than_asked(const Protocol& protocol, const clinical::Procedure& asked) {
  return protocol.region == Region::whole_body && asked.region != Region::unknown &&
         asked.region != Region::whole_body;
}

bool is_same_region(const Protocol& protocol, const clinical::Procedure& asked) {
  if (asked.region == Region::unknown) return suits(protocol, asked);
  return protocol.region == Region::unknown || protocol.region == asked.region;
}

/// The procedure is exactly the protocol's name or code.
bool is_named(const Protocol& protocol, const ExamCard& request) {
  const std::string_view whole = request.procedure;
  for (const auto part : {hl7::procedure_text(whole), whole.substr(0, whole.find('^'))}) {
    const std::string words = hl7::capitals(part);
    if (words.empty()) continue;
    if (words == hl7::capitals(protocol.name) || words == hl7::capitals(protocol.code)) return true;
  }
  return false;
}

struct RequestWords {
  clinical::Procedure asked;
  std::string question = {}, context = {};
  /// A later label that is less precise about the anatomy, or one that is too long for its field.
  std::vector<std::string> other_wordings = {};
};

RequestWords words_of_request(const ExamCard& request) {
  RequestWords words{asked_procedure(request)};
  for (const hl7::ContextItem& item : hl7::unsealed(request.sealed).context) {
    words.context += ' ' + stored_text(item);
    if (item.label == hl7::other_wording_label || item.code == "procedure")
      words.other_wordings.push_back(item.text);
    if (item.code == "question") words.question += stored_text(item) + '\n';
  }
  return words;
}

VitalMention vital_mention(const Protocol& protocol, const Directory& directory,
                           const ExamCard& request, const RequestWords& words) {
  if (!protocol.vital) return VitalMention::none;
  if (!suits(protocol, words.asked)) {
    if (!includes_asked_neck(protocol, words.asked)) return VitalMention::none;
    // The request moves up, but keeps the protocol of its own region.
    return std::min(mention_of(protocol, directory, words.asked, words.question),
                    VitalMention::past);
  }
  if (is_named(protocol, request)) return VitalMention::procedure;
  VitalMention strongest = mention_of(protocol, directory, words.asked, words.question);
  for (const std::string& wording : words.other_wordings) {
    clinical::Procedure other = words.asked;
    other.wording = wording;
    strongest = std::max(strongest, mention_of(protocol, directory, other, words.question));
  }
  return strongest;
}

/// Why a protocol is suggested, in ascending order of strength.
enum class Ground : std::uint8_t {
  none,
  region,
  name,  ///< a RIS may use the same label for every exam of the kind, also for a stroke
  vital_question,
  vital_procedure,
  chosen  ///< from the list of protocols, by the person who took the call
};

Ground ground_of(const Protocol& protocol, const Directory& directory, const ExamCard& request,
                 const RequestWords& words) {
  const bool has_name = is_named(protocol, request);
  const bool is_phoned = has(request.flags, ExamFlag::phoned);
  const bool is_vital = request.vital_cue == VitalCue::procedure;
  if (has_name && is_phoned && (protocol.vital || !is_vital)) return Ground::chosen;
  const VitalMention mention = vital_mention(protocol, directory, request, words);
  if (mention == VitalMention::procedure) return Ground::vital_procedure;
  if (mention == VitalMention::question)  // "Polytraumatisé hier" may ask for a knee
    return scans_more_than_asked(protocol, words.asked) ? Ground::region : Ground::vital_question;
  // A written order has replaced the caller's words.
  if (protocol.vital && is_vital && protocol.region == words.asked.region)
    return Ground::vital_question;
  if (has_name && suits(protocol, words.asked)) return Ground::name;
  return is_same_region(protocol, words.asked) ? Ground::region : Ground::none;
}

struct Ranked {
  const Protocol* protocol = nullptr;
  Ground ground = Ground::none;
  int score = 0;
  bool is_suggested() const { return ground != Ground::none; }
};

int score_of(const Protocol& protocol, const ExamCard& request, const RequestWords& words,
             const Stems& procedure, const Stems& context) {
  int score = 0;
  if (protocol.vital) {
    score -= 4;
  } else {
    const std::string keyword = keyword_of(protocol);
    if (procedure.contains(keyword)) score += 3;
    if (context.contains(keyword)) score += 3;
  }
  for (const std::string& stem : stems_of(protocol.name)) {
    if (stem.size() > 2 && procedure.contains(stem)) score += 2;
  }
  const Injection injection = clinical::injection_of(protocol);
  if (injection != Injection::unknown && words.asked.injection != Injection::unknown) {
    score += injection == words.asked.injection ? 2 : -4;
  }
  const bool is_child =
      request.age_class == AgeClass::child || request.age_class == AgeClass::infant;
  if (protocol.skill == Skill::paediatric) score += is_child ? 6 : -12;
  return score;
}

/// The protocols of the request's modality, best first; equal ones in the directory's order.
std::vector<Ranked> ranking(const Directory& directory, const ExamCard& request) {
  const RequestWords words = words_of_request(request);
  const Stems procedure = stems_of(request.procedure), context = stems_of(words.context);
  std::vector<Ranked> all;
  for (const Protocol& protocol : directory.protocols) {
    if (clinical::are_different(protocol.modality, request.modality)) continue;
    all.push_back({&protocol, ground_of(protocol, directory, request, words),
                   score_of(protocol, request, words, procedure, context)});
  }
  std::stable_sort(all.begin(), all.end(), [](const Ranked& a, const Ranked& b) {
    return std::pair(a.ground, a.score) > std::pair(b.ground, b.score);
  });
  return all;
}

}  // namespace

bool fits(const Protocol& protocol, const ExamCard& request) {
  return suits(protocol, asked_procedure(request));
}

std::vector<const Protocol*> suggested_protocols(const Directory& directory,
                                                 const ExamCard& request) {
  std::vector<const Protocol*> suggested;
  for (const Ranked& one : ranking(directory, request)) {
    if (one.is_suggested() && suggested.size() < suggestions_max) suggested.push_back(one.protocol);
  }
  return suggested;
}

const Protocol* best_protocol(const Directory& directory, const ExamCard& request) {
  for (const Ranked& one : ranking(directory, request)) {
    if (one.is_suggested() || !one.protocol->vital) return one.protocol;
  }
  return nullptr;
}

Urgency proposed_urgency(const ExamCard& request) {
  const bool is_vital_call =
      has(request.flags, ExamFlag::phoned) && has(request.flags, ExamFlag::urgency_lowered);
  return is_vital_call || request.vital_cue == VitalCue::procedure ? Urgency::p0 : request.urgency;
}

VitalCue vital_cue_of(const Directory& directory, const Request& order) {
  const Protocol* standing = directory.protocol(order.protocol);
  if (standing && standing->vital) return VitalCue::procedure;
  ExamCard request;
  request.modality = order.modality;
  request.region = order.region;
  request.procedure = order.procedure;
  request.sealed = order.sealed;
  const RequestWords words = words_of_request(request);
  VitalMention strongest = VitalMention::none;
  for (const Protocol& protocol : directory.protocols)
    strongest = std::max(strongest, vital_mention(protocol, directory, request, words));
  if (strongest == VitalMention::none) return VitalCue::none;
  return strongest == VitalMention::procedure ? VitalCue::procedure : VitalCue::question;
}

replies::ProtocolAdvice protocol_advice(const Directory& directory, const ExamCard& request,
                                        const std::vector<replies::Risk>& risks) {
  replies::ProtocolAdvice advice;
  for (const Protocol* one : suggested_protocols(directory, request)) {
    advice.suggested.push_back(one->code);
  }
  const clinical::Procedure asked = asked_procedure(request);
  for (const Protocol& one : directory.protocols) {
    if (suits(one, asked)) advice.fitting.push_back(one.code);
    std::vector<replies::Risk> relevant = risks_for(one, risks);
    if (relevant.empty()) continue;
    advice.risks[one.code] = std::move(relevant);
    if (may_use_contrast(one)) advice.contrast.push_back(one.code);
  }
  return advice;
}

ExamCard request_of_exam(const replies::ExamDetail& exam) {
  ExamCard request;
  request.modality = exam.modality;
  // An order without a region has taken that of its protocol, which a revision may correct.
  const hl7::OrderVersion stated = hl7::unsealed(exam.sealed).version;
  const bool is_from_protocol = !exam.protocol.empty() && stated.modality != Modality::unknown &&
                                stated.region == Region::unknown;
  request.region = is_from_protocol ? hl7::typed_procedure(exam.procedure).region : exam.region;
  if (exam.has(ExamFlag::phoned)) request.flags = ExamFlag::phoned;
  if (std::ranges::contains(exam.flags, flag_name(VitalCue::procedure)))
    request.vital_cue = VitalCue::procedure;
  request.age_class = exam.age_class;
  request.procedure = exam.procedure;
  request.sealed = exam.sealed;
  return request;
}

}  // namespace vigie::presentation
