#include "nodes/board/http/budgets.hpp"

#include <algorithm>

namespace vigie::board {
namespace {

constexpr Millis socket_credit =
    Budgets::socket_interval * static_cast<std::int64_t>(Budgets::sockets_max);
/// The longest that large messages make a sender wait for a new socket.
constexpr Millis socket_debt_max{5'000};

}  // namespace

Budgets::Ticket::Ticket(std::shared_ptr<Usage> usage, Work work)
    : usage_(std::move(usage)), work_(work) {
  ++usage_->in_progress[static_cast<std::size_t>(work_)];
}

Budgets::Ticket::~Ticket() { --usage_->in_progress[static_cast<std::size_t>(work_)]; }

void Budgets::Ticket::charge(std::size_t bytes, BootTime now) {
  const Millis cost = socket_interval * static_cast<std::int64_t>(bytes / socket_cost_bytes);
  BootTime& paid_at = usage_->sockets_paid_at;
  paid_at = std::min(std::max(paid_at, now) + cost, now + socket_credit + socket_debt_max);
}

std::unique_ptr<Budgets::Ticket> Budgets::admit(const Sender& sender, Work work, BootTime now) {
  constexpr std::string_view limits[] = {"queries", "commands", "sockets"};
  const std::shared_ptr<Usage> usage = usage_of(sender, now);
  const auto index = static_cast<std::size_t>(work);
  if (usage->in_progress[index] >= (work == Work::socket ? sockets_max : requests_max)) {
    report(sender, limits[index], now);
    return nullptr;
  }
  if (work == Work::socket) {
    const BootTime paid_at = std::max(usage->sockets_paid_at, now) + socket_interval;
    if (paid_at - now > socket_credit) {
      report(sender, "new_sockets", now);
      return nullptr;
    }
    usage->sockets_paid_at = paid_at;
  }
  return std::make_unique<Ticket>(usage, work);
}

void Budgets::report(const Sender& sender, std::string_view limit, BootTime now) {
  Usage& usage = *usage_of(sender, now);
  ++usage.unreported;
  if (usage.reported_at && now - *usage.reported_at < report_interval) return;
  usage.reported_at = now;
  on_slowed(sender, limit, std::exchange(usage.unreported, 0));
}

const std::shared_ptr<Budgets::Usage>& Budgets::usage_of(const Sender& sender, BootTime now) {
  if (now - swept_at_ >= report_interval) {
    swept_at_ = now;
    std::erase_if(usages_, [now](const auto& entry) {
      const Usage& usage = *entry.second;
      const bool is_slowed = usage.reported_at && now - *usage.reported_at < report_interval * 2;
      return entry.second.use_count() == 1 && usage.sockets_paid_at <= now && !is_slowed;
    });
  }
  auto& usage = usages_[{sender.key, sender.key ? std::string() : sender.address}];
  if (!usage) usage = std::make_shared<Usage>();
  return usage;
}

}  // namespace vigie::board
