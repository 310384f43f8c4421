#include "nodes/board/http/connections.hpp"

#include <utility>

namespace vigie::board {

Connections::Slot::Slot(Connections& all, std::string address, std::function<void()> close)
    : all_(&all), address_(std::move(address)), close_(std::move(close)) {
  ++all.total_.count;
  ++all.by_address_[address_].count;
  set_idle(true);
}

void Connections::Slot::set_idle(bool is_idle) {
  if (!all_) return;
  const std::uint64_t before = std::exchange(idle_turn_, is_idle ? ++all_->turns_ : 0);
  for (Group* group : {&all_->total_, &all_->by_address_.at(address_)}) {
    group->idle.erase(before);
    if (is_idle) group->idle[idle_turn_] = this;
  }
}

void Connections::Slot::leave() {
  if (!all_) return;
  set_idle(false);
  --all_->total_.count;
  if (--all_->by_address_.at(address_).count == 0) all_->by_address_.erase(address_);
  all_ = nullptr;
}

std::unique_ptr<Connections::Slot> Connections::admit(const std::string& address, bool is_proxy,
                                                      std::function<void()> close) {
  const auto own = by_address_.find(address);
  const bool is_address_full =
      !is_proxy && own != by_address_.end() && own->second.count >= count_max_ / 2;
  if (is_address_full || total_.count >= count_max_) {
    const Group& full = is_address_full ? own->second : total_;
    Slot* oldest = full.idle.empty() ? nullptr : full.idle.begin()->second;
    on_limit(oldest ? oldest->address_ : address);
    if (!oldest) return nullptr;
    oldest->leave();
    oldest->close_();
  }
  return std::make_unique<Slot>(*this, address, std::move(close));
}

}  // namespace vigie::board
