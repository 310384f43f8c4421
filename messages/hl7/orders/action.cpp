#include "messages/hl7/orders/action.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "messages/hl7/orders/fields.hpp"
#include "messages/hl7/terms/codes.hpp"

namespace vigie::hl7 {
namespace {

/// An order of general clinical kind (OMG) says the same as the older ORM.
constexpr std::pair<std::string_view, std::string_view> order_events[] = {
    {"ORM", "O01"}, {"OMI", "O23"}, {"OMG", "O19"}};

/// ORC-5 as a code of table 0038, where a system writes the word, of an order or of an examination:
/// "Annulé", "annulée".
std::string status_of(std::string_view text) {
  constexpr std::pair<std::string_view, std::string_view> words[] = {{"CANCELLED", "CA"},
                                                                     {"CANCELED", "CA"},
                                                                     {"ANNULE", "CA"},
                                                                     {"ANNULATION", "CA"},
                                                                     {"ANNULATION DEMANDE", "CA"},
                                                                     {"NON REALISE", "DC"},
                                                                     {"NON FAIT", "DC"},
                                                                     {"NON EFFECTUE", "DC"},
                                                                     {"DISCONTINUED", "DC"},
                                                                     {"COMPLETED", "CM"},
                                                                     {"COMPLETE", "CM"},
                                                                     {"TERMINE", "CM"},
                                                                     {"REALISE", "CM"},
                                                                     {"EFFECTUE", "CM"},
                                                                     {"IN PROGRESS", "IP"},
                                                                     {"IN PROCESS", "IP"},
                                                                     {"EN COURS", "IP"},
                                                                     {"SCHEDULED", "SC"},
                                                                     {"PROGRAMME", "SC"},
                                                                     {"ON HOLD", "HD"},
                                                                     {"HOLD", "HD"},
                                                                     {"SUSPENDU", "HD"}};
  const std::string written = capitals(text);
  for (const auto& [word, code] : words) {
    if (written == word || written == std::string(word) + "E") {
      return std::string(code);
    }
  }
  return written;
}

/// Table 0119 has several codes for one act: as the placer asks for it, as the filler confirms it,
/// and as the filler does it unasked. This is the placer's.
std::string_view plain_control(std::string_view control) {
  constexpr std::pair<std::string_view, std::string_view> synonyms[] = {
      {"SN", "NW"}, {"RO", "NW"}, {"XX", "XO"}, {"XR", "XO"}, {"NA", "SC"}, {"DC", "CA"},
      {"OC", "CA"}, {"OD", "CA"}, {"CR", "CA"}, {"DR", "CA"}, {"RQ", "RP"}, {"RU", "RP"},
      {"OH", "HD"}, {"HR", "HD"}, {"OE", "RL"}, {"OR", "RL"}};
  for (const auto& [code, plain] : synonyms) {
    if (code == control) return plain;
  }
  return control;
}

/// What ORC-1 and ORC-5 say; nullopt: nothing that Vigie takes.
std::optional<Action> by_order_control(std::string_view control, std::string_view status,
                                       std::string_view type) {
  if (control == "NW" && status != "CA") {
    return Action::submit;
  }
  if (control == "HD" || (control == "SC" && status == "HD")) {
    return Action::hold;
  }
  if (control == "RL") {
    return Action::release;
  }
  if (control == "XO" || control == "SC") {
    if (status == "CM") {
      return Action::acquisition_complete;
    }
    if (status == "CA" || status == "DC" || status == "RP") {
      return Action::cancel;
    }
    const bool has_begun = control == "SC" && status == "IP";
    return has_begun         ? Action::acquisition_started
           : control == "XO" ? Action::amend
                             : Action::status;
  }
  if (control == "SR" && type == "OMI") {
    return Action::acquisition_complete;
  }
  return control == "CA" || control == "RP" ? std::optional(Action::cancel) : std::nullopt;
}

}  // namespace

std::string_view name_of(Action action) {
  constexpr std::string_view names[] = {"submit",
                                        "amend",
                                        "cancel",
                                        "acquisition_started",
                                        "acquisition_complete",
                                        "amend_identity",
                                        "status",
                                        "nothing",
                                        "hold",
                                        "release",
                                        "update_context"};
  return names[static_cast<std::size_t>(action)];
}

Checked<Kind> kind_of(const Message& message) {
  const Segment* msh = &message.msh();
  Kind out{message.text(msh, 9, 1), message.text(msh, 9, 2)};
  if (out.type.empty()) {
    return refuse(ErrorCode::required_field, {"MSH", 1, 9}, "Type de message absent (MSH-9)");
  }
  if (out.type == "ADT") {
    out.trigger = out.trigger.empty() ? message.get("EVN", 1) : out.trigger;
    const bool is_event = out.trigger.size() == 3 &&
                          (out.trigger[0] == 'A' || out.trigger[0] == 'Z') &&
                          out.trigger.find_first_not_of("0123456789", 1) == std::string::npos;
    return is_event ? Checked<Kind>(std::move(out))
                    : refuse(ErrorCode::event_code, {"MSH", 1, 9}, "Événement ADT inconnu");
  }
  for (const auto& [type, event] : order_events) {
    if (out.type == type) {
      return out.trigger.empty() || out.trigger == event
                 ? Checked<Kind>(std::move(out))
                 : refuse(ErrorCode::event_code, {"MSH", 1, 9}, "Événement non pris en charge");
    }
  }
  return refuse(ErrorCode::message_type, {"MSH", 1, 9}, "Type de message non pris en charge");
}

bool is_identity_event(std::string_view trigger) {
  constexpr std::string_view events[] = {"A08", "A18", "A30", "A31", "A34", "A36",
                                         "A39", "A40", "A43", "A46", "A47"};
  return std::find(std::begin(events), std::end(events), trigger) != std::end(events);
}

bool is_result_type(std::string_view type) {
  constexpr std::string_view types[] = {"ORU", "OUL", "OPU", "MDM", "SIU", "BAR", "DFT", "MFN",
                                        "PMU", "OML", "OMP", "OMB", "OMD", "OMN", "OMS", "RDE",
                                        "RDS", "RGV", "RAS", "VXU", "PPR", "BPS", "BTS", "SSU"};
  return std::ranges::contains(types, type);
}

bool is_move_event(std::string_view trigger) {
  constexpr std::string_view events[] = {"A35", "A41", "A42", "A44", "A45", "A49", "A50"};
  return std::find(std::begin(events), std::end(events), trigger) != std::end(events);
}

Control control_of(const Group& group, Action action) {
  const std::string written = group.text(group.orc, 1);
  const std::string_view control = plain_control(written);
  const std::string status = status_of(group.text(group.orc, 5));
  Control out;
  out.states_order = (control == "NW" || control == "XO") && action != Action::cancel &&
                     !by_procedure(group.text(group.obr, 4));
  out.is_replaced = control == "RP";
  out.is_replacement = written == "RO";
  out.goes_on = action == Action::release || action == Action::acquisition_complete ||
                action == Action::acquisition_started ||
                (action == Action::status && status == "SC");
  out.is_held = !out.goes_on && (action == Action::hold || status == "HD");
  out.is_complete = action == Action::submit && status == "CM";
  return out;
}

void add_result_status(const Group& group, Action action, std::vector<ContextItem>& context) {
  if (action == Action::submit || action == Action::cancel) return;
  const std::string status = status_of(group.text(group.obr, 25));
  if (status == "X" || status == "CA" || status == "DC") {
    context.push_back(remark_item(Remark::not_done));
  } else if (status == "F" || status == "C" || status == "P") {
    context.push_back(remark_item(Remark::reported));
  }
}

void add_end_of_stay(const Group& group, std::string_view trigger,
                     std::vector<ContextItem>& context) {
  const auto add = [&](Remark remark) { context.push_back(remark_item(remark)); };
  // ZFM-2 is the French discharge mode; PV1-36 is from HL7 table 0112.
  const std::string mode = group.message->get("ZFM", 2), disposition = group.text(group.pv1, 36);
  // Some systems fill an unused date with zeros or nines.
  const std::string indicator = group.text(group.pid, 30);
  const bool is_dead = indicator == "Y" || indicator == "O" ||
                       (indicator != "N" && group.text(group.pid, 29).starts_with("20"));
  if (is_dead || (trigger == "A03" && (mode == "9" || disposition == "20"))) {
    add(Remark::died);
  } else if (trigger == "A03") {
    const bool is_transfer =
        mode == "7" || disposition == "02" || !group.text(group.pv1, 37).empty();
    add(is_transfer ? Remark::transferred : Remark::discharged);
  } else if (trigger == "A21") {
    add(Remark::on_leave);
  } else if (trigger == "A13" || trigger == "A22" || trigger == "A52") {
    context.push_back({std::string(stay_code)});  // the patient is back, or never left
  }
}

std::optional<Action> by_procedure(std::string_view code) {
  if (code == cancel_code) {
    return Action::cancel;
  }
  return code == done_code ? std::optional(Action::acquisition_complete) : std::nullopt;
}

Checked<Action> action_of(const Group& group, const Kind& kind) {
  const std::string control(plain_control(group.text(group.orc, 1)));
  const std::string status = status_of(group.text(group.orc, 5));
  const auto said = by_order_control(control, status, kind.type);
  const auto refined = by_procedure(group.text(group.obr, 4));
  if (!refined) {
    if (said) {
      return *said;
    }
    if (control.empty()) {
      return refuse(ErrorCode::required_field, orc_place(group, 1), "ORC-1 absent");
    }
    const bool is_new = control == "NW";
    return refuse(ErrorCode::table_value, orc_place(group, is_new ? 5 : 1),
                  is_new ? "Demande nouvelle et annulée à la fois (ORC-1, ORC-5)"
                         : "Code ORC-1 non pris en charge : " + shown(control));
  }
  const bool vague =
      control.empty() || control == "SC" || control == "SR" || (said && *said == Action::amend);
  if ((said && *said == *refined) || vague) {
    return *refined;
  }
  const int occurrence = group.obr->occurrence;
  return said
             ? refuse(ErrorCode::table_value, {"OBR", occurrence, 4}, "OBR-4 contredit ORC-1")
             : refuse(ErrorCode::table_value, orc_place(group, 1), "Code ORC-1 non pris en charge");
}

}  // namespace vigie::hl7
