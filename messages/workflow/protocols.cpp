#include "messages/workflow/protocols.hpp"

#include <algorithm>
#include <set>

#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/workflow/risks.hpp"

namespace vigie::presentation {
namespace {

constexpr std::size_t suggestions_max = 7;
/// Words are compared by their first letters, so that "crânien" matches "crâne". A vital protocol
/// needs more of them: "polype" is not "POLYTRAUMA".
constexpr std::size_t stem_letters = 4, vital_stem_letters = 8;

using Stems = std::set<std::string>;

Stems stems_of(std::string_view text, std::size_t letters) {
  Stems stems;
  const std::string words = hl7::capitals(text);
  for (std::size_t at = 0; at < words.size();) {
    const std::size_t end = std::min(words.find(' ', at), words.size());
    stems.insert(words.substr(at, std::min(end - at, letters)));
    at = end + 1;
  }
  return stems;
}

/// "AVC" of "AVC-TDM v3".
std::string keyword_of(const Protocol& protocol, std::size_t letters) {
  const std::string words = hl7::capitals(protocol.code);
  return words.substr(0, std::min(words.find(' '), letters));
}

bool is_one_part(Region region) {
  return region != Region::unknown && region != Region::whole_body;
}

/// Without a region of its own, a request has the parts that its wording or CCAM code names.
clinical::Procedure asked_procedure(const ExamCard& request) {
  clinical::Procedure asked = hl7::typed_procedure(request.procedure);
  asked.modality = request.modality;
  if (request.region == Region::unknown) return asked;
  return clinical::completed(
      {{}, {}, request.modality, request.region, request.side, asked.injection});
}

bool suits(const Protocol& protocol, const clinical::Procedure& asked) {
  return !clinical::are_different(protocol.modality, asked.modality) &&
         !clinical::is_outside(asked, protocol.region);
}

bool is_same_region(const Protocol& protocol, const clinical::Procedure& asked) {
  if (asked.region == Region::unknown) return suits(protocol, asked);
  return protocol.region == Region::unknown || protocol.region == asked.region;
}

struct RequestWords {
  clinical::Procedure asked;
  Stems procedure, context;
  Stems indication;  ///< of the procedure and the question, not of the history: "AVC en 2019"
};

RequestWords words_of_request(const ExamCard& request) {
  std::string context, indication = request.procedure;
  for (const hl7::ContextItem& item : hl7::unsealed(request.sealed).context) {
    context += ' ' + stored_text(item);
    if (item.code == "question") indication += ' ' + stored_text(item);
  }
  RequestWords words{asked_procedure(request), stems_of(request.procedure, stem_letters),
                     stems_of(context, stem_letters), stems_of(indication, vital_stem_letters)};
  if (words.indication.contains("STROKE")) words.indication.insert("AVC");
  // A head injury is not a polytrauma.
  if (!is_one_part(words.asked.region) && words.procedure.contains("TRAU")) {
    words.indication.insert("POLYTRAU");
  }
  return words;
}

struct Ranked {
  const Protocol* protocol = nullptr;
  bool is_suggested = false;
  int score = 0;
};

Ranked scored(const Protocol& protocol, const ExamCard& request, const RequestWords& words) {
  const bool is_called_for = protocol.vital && suits(protocol, words.asked) &&
                             words.indication.contains(keyword_of(protocol, vital_stem_letters));
  int score = 0;
  if (protocol.vital) {
    score += is_called_for ? 16 : -4;
  } else {
    const std::string keyword = keyword_of(protocol, stem_letters);
    if (words.procedure.contains(keyword)) score += 3;
    if (words.context.contains(keyword)) score += 3;
  }
  for (const std::string& stem : stems_of(protocol.name, stem_letters)) {
    if (stem.size() > 2 && words.procedure.contains(stem)) score += 2;
  }
  const Injection injection = clinical::injection_of(protocol);
  if (injection != Injection::unknown && words.asked.injection != Injection::unknown) {
    score += injection == words.asked.injection ? 2 : -4;
  }
  const bool is_child =
      request.age_class == AgeClass::child || request.age_class == AgeClass::infant;
  if (protocol.skill == Skill::paediatric) score += is_child ? 6 : -12;
  return {&protocol, is_called_for || is_same_region(protocol, words.asked), score};
}

/// The protocols of the request's modality, best first; equal ones in the directory's order.
std::vector<Ranked> ranking(const Directory& directory, const ExamCard& request) {
  const RequestWords words = words_of_request(request);
  std::vector<Ranked> all;
  for (const Protocol& protocol : directory.protocols) {
    if (!clinical::are_different(protocol.modality, request.modality))
      all.push_back(scored(protocol, request, words));
  }
  std::stable_sort(all.begin(), all.end(), [](const Ranked& a, const Ranked& b) {
    return std::pair(a.is_suggested, a.score) > std::pair(b.is_suggested, b.score);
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
    if (one.is_suggested && suggested.size() < suggestions_max) suggested.push_back(one.protocol);
  }
  return suggested;
}

const Protocol* best_protocol(const Directory& directory, const ExamCard& request) {
  for (const Ranked& one : ranking(directory, request)) {
    if (one.is_suggested || !one.protocol->vital) return one.protocol;
  }
  return nullptr;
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
  request.age_class = exam.age_class;
  request.procedure = exam.procedure;
  request.sealed = exam.sealed;
  return request;
}

}  // namespace vigie::presentation
