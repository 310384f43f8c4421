#include "nodes/board/exams/allowed_actions.hpp"

#include <algorithm>

#include "messages/workflow/alerts.hpp"

namespace vigie::board {
namespace {

using Roles = Set<Role>;

constexpr std::string_view until_signed =
    "REQUESTED IN_REGULATION NEEDS_INFO PROTOCOLLED ACQUIRING READY OFFERED READING PRELIMINARY "
    "HELD "
    "SUSPENDED";
constexpr std::string_view until_closed =
    "REQUESTED IN_REGULATION NEEDS_INFO PROTOCOLLED ACQUIRING READY OFFERED READING PRELIMINARY "
    "VALIDATED DELIVERED HELD SUSPENDED";

constexpr std::string_view in_the_room =
    "REQUESTED IN_REGULATION NEEDS_INFO PROTOCOLLED ACQUIRING READY OFFERED READING PRELIMINARY "
    "VALIDATED DELIVERED REFUSED CANCELLED HELD SUSPENDED";
constexpr std::string_view with_reader =
    "OFFERED READING PRELIMINARY VALIDATED DELIVERED SUSPENDED";
constexpr Roles correspondents = Roles::of(Role::requester, Role::technologist, Role::regulator,
                                           Role::assistant, Role::duty_head);

struct Rule {
  std::string_view command;
  Roles roles;
  std::string_view states;
};
/// As the room's transitions have it: a test compares them. By the commands' numbers.
constexpr Rule rules[] = {
    {"cancel", Roles::of(Role::requester, Role::regulator, Role::duty_head),
     "REQUESTED IN_REGULATION NEEDS_INFO PROTOCOLLED ACQUIRING READY OFFERED READING PRELIMINARY "
     "CANCELLED HELD SUSPENDED"},
    {"claim", Roles::of(Role::regulator, Role::assistant), "REQUESTED IN_REGULATION NEEDS_INFO"},
    {"release_claim", Roles::of(Role::regulator, Role::assistant), "IN_REGULATION"},
    {"ask_info", Roles::of(Role::regulator, Role::assistant), "IN_REGULATION"},
    {"provide_info", Roles::of(Role::requester, Role::technologist, Role::assistant), "NEEDS_INFO"},
    {"accept", Roles::of(Role::regulator), "IN_REGULATION"},
    {"refuse", Roles::of(Role::regulator), "IN_REGULATION"},
    {"acquisition_started", Roles::of(Role::technologist, Role::assistant),
     "PROTOCOLLED ACQUIRING READY OFFERED READING PRELIMINARY VALIDATED DELIVERED HELD SUSPENDED"},
    {"images_progress", Roles::of(Role::technologist), until_closed},
    {"acquisition_complete", Roles::of(Role::technologist, Role::regulator), until_closed},
    {"accept_offer", Roles::of(Role::reader), "OFFERED READING PRELIMINARY"},
    {"decline_offer", Roles::of(Role::reader), "OFFERED"},
    {"release", Roles::of(Role::reader), "READING PRELIMINARY"},
    {"preliminary", Roles::of(Role::reader), "READING PRELIMINARY"},
    {"sign", Roles::of(Role::reader), "OFFERED READING PRELIMINARY SUSPENDED"},
    {"revise_protocol", Roles::of(Role::regulator), "PROTOCOLLED"},
    {"ack_protocol", Roles::of(Role::technologist, Role::assistant),
     "PROTOCOLLED ACQUIRING READY OFFERED READING PRELIMINARY VALIDATED DELIVERED HELD SUSPENDED"},
    {"set_urgency",
     Roles::of(Role::requester, Role::technologist, Role::regulator, Role::duty_head),
     until_signed},
    {"hold", Roles::of(Role::regulator),
     "REQUESTED IN_REGULATION NEEDS_INFO PROTOCOLLED ACQUIRING READY OFFERED HELD"},
    {"hold", Roles::of(Role::duty_head), until_signed},
    {"resume", Roles::of(Role::regulator, Role::duty_head), "HELD"},
    {"resume", Roles::of(Role::reader), "SUSPENDED"},
    {"suspend", Roles::of(Role::reader), "READING PRELIMINARY"},
    {"want_images", Roles::of(Role::reader), "READING PRELIMINARY"},
    {"take_over", Roles::of(Role::duty_head), "OFFERED READING PRELIMINARY SUSPENDED"},
    {"direct", Roles::of(Role::duty_head), "PROTOCOLLED ACQUIRING READY OFFERED"},
    {"pin", Roles::of(Role::duty_head), until_signed},
    {"answer_cancel", Roles::of(Role::regulator), "ACQUIRING READY OFFERED HELD"},
    {"answer_cancel", Roles::of(Role::reader), "READING PRELIMINARY SUSPENDED"},
    {"answer_cancel", Roles::of(Role::duty_head),
     "ACQUIRING READY OFFERED READING PRELIMINARY HELD SUSPENDED"},
    {"tell_result", Roles::of(Role::regulator, Role::duty_head),
     "REQUESTED IN_REGULATION NEEDS_INFO PROTOCOLLED ACQUIRING READY OFFERED READING PRELIMINARY "
     "VALIDATED DELIVERED REFUSED CANCELLED HELD SUSPENDED"},
    {"tell_result", Roles::of(Role::reader),
     "OFFERED READING PRELIMINARY VALIDATED DELIVERED SUSPENDED"},
    {"revise_report", Roles::of(Role::reader, Role::duty_head), "VALIDATED DELIVERED"},
    {"ack_critical",
     Roles::of(Role::requester, Role::technologist, Role::assistant, Role::regulator),
     "READY OFFERED READING PRELIMINARY VALIDATED DELIVERED CANCELLED HELD SUSPENDED"},
    {"link_order", Roles::of(Role::assistant, Role::regulator), until_closed},
    {"ask_read", Roles::of(Role::regulator, Role::duty_head),
     "READY OFFERED READING PRELIMINARY VALIDATED DELIVERED"},
    {"ask_read", Roles::of(Role::reader), "READING PRELIMINARY VALIDATED DELIVERED"},
    {"ask_read", Roles::of(Role::requester), "VALIDATED DELIVERED"},
    {"hand_over", Roles::of(Role::regulator, Role::duty_head), until_signed},
    {"hand_over", Roles::of(Role::requester),
     "REQUESTED IN_REGULATION NEEDS_INFO PROTOCOLLED ACQUIRING READY OFFERED HELD"},
    {"bypass", Roles::of(Role::duty_head),
     "REQUESTED IN_REGULATION NEEDS_INFO PROTOCOLLED ACQUIRING"},
    {"ack_change", Roles::of(Role::technologist, Role::assistant),
     "REQUESTED IN_REGULATION NEEDS_INFO PROTOCOLLED ACQUIRING HELD"},
    {"ack_change", Roles::of(Role::reader), "READING PRELIMINARY SUSPENDED VALIDATED DELIVERED"},
    {"resend_report", Roles::of(Role::support, Role::duty_head, Role::administrator),
     "VALIDATED DELIVERED CLOSED REFUSED CANCELLED"},
    {"post_message", correspondents, in_the_room},
    {"post_message", Roles::of(Role::reader), with_reader},
    {"read_messages", correspondents, in_the_room},
    {"read_messages", Roles::of(Role::reader), with_reader},
    {"settle_study", Roles::of(Role::regulator, Role::duty_head), until_closed},
};

bool names(std::string_view list, std::string_view word) {
  for (std::size_t at = 0; at < list.size();) {
    const std::size_t end = std::min(list.find(' ', at), list.size());
    if (list.substr(at, end - at) == word) return true;
    at = end + 1;
  }
  return false;
}

bool has_flag(const Json& exam, std::string_view flag) {
  for (const Json& one : exam.value("flags", Json::array())) {
    if (one == flag) return true;
  }
  return false;
}

/// Beyond the state: what is to be answered must have been asked.
bool has_occasion(const Json& exam, std::string_view command) {
  if (command == "answer_cancel") return has_flag(exam, "cancel_asked");
  if (command == "ack_critical") return has_flag(exam, "critical");
  if (command == "ack_change") return has_flag(exam, "unacked_change");
  if (command == "resend_report" || command == "settle_study") {
    return exam.value("parent", "").empty();
  }
  if (command == "link_order") return has_flag(exam, "phoned");
  return true;
}

bool has_unread_for(const Json& exam, Roles roles) {
  for (int number = 1; number < role_count; ++number) {
    const auto role = static_cast<Role>(number);
    if (roles.contains(role) && presentation::unread_count(exam, role) > 0) return true;
  }
  return false;
}

/// Whether `name` reads the exam or has signed a version of its report.
bool is_readers(const Json& exam, std::string_view name) {
  if (exam.value("reader", "") == name) return true;
  const std::string state = exam.value("state", "");
  const auto reports = exam.find("reports");
  if (reports == exam.end() || !names("VALIDATED DELIVERED", state)) return false;
  return std::any_of(reports->begin(), reports->end(), [&](const Json& report) {
    return report.value("author", "") == name &&
           names("final addendum correction withdrawal", report.value("kind", ""));
  });
}

/// A change to an exam that was put on hold after its images were complete waits for the reader.
bool waits_for_reader(const Json& exam, std::string_view command) {
  return command == "ack_change" && exam.value("state", "") == "HELD" &&
         !exam.value("ready_at", Json()).is_null();
}

}  // namespace

std::string_view states_for(std::string_view command, Role role) {
  for (const Rule& rule : rules) {
    if (rule.command == command && rule.roles.contains(role)) return rule.states;
  }
  return {};
}

std::vector<std::string_view> allowed(const Json& exam, Set<Role> roles, std::string_view name) {
  const std::string state = exam.value("state", "");
  const bool is_in_hand = is_readers(exam, name);
  std::vector<std::string_view> out;
  for (const Rule& rule : rules) {
    const bool is_said = !out.empty() && out.back() == rule.command;
    if (is_said || !names(rule.states, state) || !has_occasion(exam, rule.command)) continue;
    if (waits_for_reader(exam, rule.command)) continue;
    Roles mine{static_cast<std::uint16_t>(roles.bits & rule.roles.bits)};
    const Roles readers = Roles::of(Role::reader);
    if (!is_in_hand) mine.bits = static_cast<std::uint16_t>(mine.bits & ~readers.bits);
    if (rule.command == "read_messages" && !has_unread_for(exam, mine)) continue;
    if (mine != Roles{}) out.push_back(rule.command);
  }
  if (!exam.value("tasks", Json::array()).empty()) out.emplace_back("close_task");
  return out;
}

}  // namespace vigie::board
