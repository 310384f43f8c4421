// The regulator's console: the HL7 messages that a listener has refused, and failing links.
#include <fmt/core.h>

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "messages/replies/incidents.hpp"
#include "messages/support/text.hpp"
#include "messages/workflow/labels.hpp"
#include "nodes/vigie/console/regulator_console.hpp"

namespace vigie::cli {
namespace {

std::string refused_text(const replies::RefusedMessage& row) {
  return fmt::format("MESSAGE HL7 REFUSÉ, {}{}. {} ; appeler l'hôpital{}, puis {}",
                     row.establishment.empty() ? "flux " + row.feed : row.establishment,
                     row.order.empty() ? "" : ", n° " + row.order, on_one_line(row.reason),
                     row.phone.empty() ? "" : " au " + row.phone,
                     support::join_filled({"rejets-vus", row.establishment}, " "));
}

std::string failing_link_text(const replies::LinkIncident& row) {
  return fmt::format("LIAISON HL7 {} {} ({}) : {} ; appeler l'hôpital{}",
                     row.inbound ? "depuis" : "vers", row.establishment, row.feed,
                     presentation::label(presentation::Group::link, row.cause),
                     row.phone.empty() ? "" : " au " + row.phone);
}

}  // namespace

void RegulatorConsole::list_refused(bool is_asked) {
  const auto print = [this, is_asked](const replies::Incidents& reply) {
    const std::set<std::string> before = std::exchange(refused_shown_, {});
    refused_as_of_ = reply.as_of;
    for (const replies::RefusedMessage& row : reply.refused) {
      const std::string text = refused_text(row);
      const std::string key = row.order.empty() ? text + std::to_string(row.since.value) : text;
      refused_shown_.insert(key);
      if (is_asked || !before.contains(key)) {
        emit("refused_message", replies::to_json(row), (is_asked ? "" : "\a") + text);
      }
    }
    for (const replies::LinkIncident& row : reply.links) {
      const std::string text = *refused_shown_.insert(failing_link_text(row)).first;
      if (is_asked || !before.contains(text))
        emit("link_incident", replies::to_json(row), (row.urgent && !is_asked ? "\a" : "") + text);
    }
    if (is_asked && reply.refused.empty()) emit("empty", {}, "aucun message refusé");
  };
  query<replies::Incidents>("", print, is_asked ? OnReply<std::string>() : [](const auto&) {});
}

/// Without a name, it dismisses the messages of no known hospital.
void RegulatorConsole::dismiss_refused(const std::string& hospital) {
  const Establishment* known = place_.directory->establishment_named(hospital);
  const EstablishmentId id = known ? known->id : EstablishmentId{};
  // A piped line may come before the list.
  query<replies::Incidents>("", [this, id, hospital](const auto& reply) {
    if (!std::ranges::contains(reply.refused, hospital, &replies::RefusedMessage::establishment)) {
      return emit_usage("rejets-vus : aucun message refusé sous ce nom d'hôpital (rejets)");
    }
    send_and_report(*session_, ClearRefusedOrders{id, 0, refused_as_of_});
  });
}

}  // namespace vigie::cli
