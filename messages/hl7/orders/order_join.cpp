#include "messages/hl7/orders/order_join.hpp"

#include <algorithm>
#include <functional>
#include <string>
#include <utility>

#include "messages/hl7/orders/context_items.hpp"
#include "messages/hl7/orders/imaging_facts.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/terms/side_words.hpp"
#include "messages/types/base/assert.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::hl7 {
namespace {

void add_missing(std::vector<std::string>& into, const std::vector<std::string>& from,
                 std::size_t count_max) {
  for (const std::string& one : from) {
    if (into.size() < count_max && !std::ranges::contains(into, one)) {
      into.push_back(one);
    }
  }
}

/// A procedure that both name has the words of the one that says them.
void take_fuller(std::string& into, const std::string& next) {
  if (next.size() > into.size()) {
    into = next;
  }
}

/// What `next` tells the reader beyond `into`: its texts and its documents.
void join_context(Request& into, const Request& next) {
  auto sealed = unseal(into.sealed);
  auto other = unseal(next.sealed);
  VIGIE_ASSERT(sealed && other);
  take_fuller(sealed->procedure, other->procedure);
  take_fuller(sealed->obr4, other->obr4);
  join_imaging_facts(sealed->imaging, other->imaging);
  const auto add_new = [](auto& all, auto& more, const auto& is_same) {
    for (auto& one : more) {
      if (std::none_of(all.begin(), all.end(),
                       [&](const auto& old) { return is_same(old, one); })) {
        all.push_back(std::move(one));
      }
    }
  };
  add_new(sealed->context, other->context, std::equal_to<>{});
  add_new(sealed->attachments, other->attachments,
          [](const Attachment& a, const Attachment& b) { return a.sha256 == b.sha256; });
  sort_by_importance(sealed->context);
  into.side = sealed->version.side = united(into.side, next.side);
  sealed->version.side_origin = std::max(sealed->version.side_origin, other->version.side_origin);
  into.sealed = seal_or(*std::move(sealed), into.sealed);
}

/// Several studies of one procedure: the haste of the more urgent one counts.
void join(Order& order, const Order& next) {
  Request& request = order.request;
  add_missing(request.accessions, next.request.accessions, limits::accessions_count);
  add_missing(request.studies, next.request.studies, limits::studies_count);
  join_context(request, next.request);
  take_fuller(request.procedure, next.request.procedure);
  order.reason = order.reason.empty() ? next.reason : order.reason;
  request.asked = std::min(request.asked, next.request.asked);
  if (has(next.request.flags, ExamFlag::asked_stat)) {
    request.flags = request.flags | ExamFlag::asked_stat;
  }
  order.content_hash.high ^= next.content_hash.high * 3;
  order.content_hash.low ^= next.content_hash.low * 3;
}

void name_replaced(Order& replacement, const std::string& number) {
  Sealed sealed = unsealed(replacement.request.sealed);
  sealed.context.push_back({"other", number, std::string(replacement_label)});
  replacement.request.sealed = seal_or(std::move(sealed), replacement.request.sealed);
}

}  // namespace

void add_order(std::vector<Order>& orders, Order next) {
  std::vector<const Request*> beside;
  bool has_filler = false;
  for (Order& order : orders) {
    if (order.action != next.action || !is_under(order.request.key, next.request.key)) {
      continue;
    }
    const bool is_same_filler = order.filler == next.filler;
    const bool are_filled = !order.filler.number.empty() && !next.filler.number.empty();
    if ((is_same_filler || !are_filled) && !are_two(order.request, next.request)) {
      return join(order, next);
    }
    beside.push_back(&order.request);
    has_filler = has_filler || is_same_filler;
  }
  if (!beside.empty()) {
    next.request.key = key_beside(beside, next.request.key, next.request);
    // One filler number for both says nothing of the second.
    next.filler = has_filler ? OrderKey{} : next.filler;
  }
  orders.push_back(std::move(next));
}

void pair_replacements(std::vector<Order>& orders) {
  const auto has_number = [](const Order& one, const Order& other) {
    return is_under(one.request.key, other.request.key) &&
           (one.filler == other.filler || one.filler.number.empty() || other.filler.number.empty());
  };
  std::vector<bool> is_change(orders.size());
  for (std::size_t i = 0; i < orders.size(); ++i) {
    Order& old = orders[i];
    if (!old.is_replaced) continue;
    for (Order& next : orders) {
      if (!next.is_replacement) continue;
      if (has_number(old, next) && next.action == Action::submit && !is_change[i]) {
        is_change[i] = true;
        next.action = Action::amend;
      } else if (!has_number(old, next)) {
        name_replaced(next, old.request.key.number);
        const std::string reason = "remplacée par " + next.request.key.number;
        if (old.reason.empty()) old.reason = shortened(reason, limits::name_bytes);
      }
    }
  }
  for (std::size_t i = orders.size(); i-- > 0;) {
    if (is_change[i]) orders.erase(orders.begin() + static_cast<std::ptrdiff_t>(i));
  }
}

}  // namespace vigie::hl7
