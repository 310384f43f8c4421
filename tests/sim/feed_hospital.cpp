// A hospital that has only an HL7 feed, to one or two entry nodes. As over MLLP, it sends one
// message at a time and repeats it until it is acknowledged.
#include <deque>
#include <map>

#include "tests/sim/hospital_orders.hpp"
#include "tests/sim/listener.hpp"
#include "tests/sim/local_users.hpp"

namespace vigie::sim {
namespace {

class FeedHospital final : public Target {
 public:
  FeedHospital(Town& town, const Establishment& hospital, std::vector<Listener*> entries,
               Time pause)
      : town_(town),
        chance_(town.fork()),
        id_(hospital.id),
        entries_(std::move(entries)),
        pause_(pause) {
    town.world.join(*this);
    town.world.at(town.world.now() + 4 * second + chance_.around(pause), *this, new_order);
  }

  void on_event(std::uint32_t kind, std::uint64_t value) override {
    if (kind == send) return value == attempt_ ? send_first() : void();
    if (town_.closing) return;
    if (kind == follow_up) return enqueue(std::move(later_.extract(value).mapped()));
    if (!town_.calm) ask_for_protocols(entries_.front()->centre(), id_);
    if (queue_.size() < 4) order();
    town_.world.at(town_.world.now() + chance_.around(town_.calm ? 4 * pause_ : pause_), *this,
                   new_order);
  }

 private:
  enum Kind : std::uint32_t { new_order, follow_up, send };

  Request next_request() {
    Request r;
    r.key = {LegalEntityId{id_.value}, "H", std::to_string(++orders_)};
    r.establishment = id_;
    r.modality = chance_.percent(50) ? Modality::cr : Modality::ct;
    r.region = Region::chest;
    r.age_class = AgeClass::adult;
    r.asked = static_cast<Urgency>(1 + chance_.below(3));
    describe_order(chance_, r, orders_);
    if (r.modality == Modality::cr) r.protocol = "RX v1", r.images_complete = true, r.images = 2;
    return r;
  }

  void order() {
    Request request = next_request();
    const OrderKey key = request.key;
    enqueue({key, Submit{{request}, "M" + key.number}});
    if (entries_.front()->is_cut_off() && chance_.percent(30))
      town_.calls_in_cut.push_back(call_for(request, chance_.percent(50)));
    plan_changes(request);
    const Time after = 1 + chance_.around(18 * second);
    if (chance_.percent(12)) return plan(after, {key, Cancel{{{}, key}, "no longer"}});
    if (request.images_complete) return;
    plan(after, {key, AcquisitionComplete{{{}, key}, {"A" + key.number}, {}, 120, false}});
  }

  /// Before the images, or while the exam is read and its report is sent. The listener assesses.
  void plan_changes(Request request) {
    for (Time after = 0; chance_.percent(35);) {
      after += 1 + chance_.around(chance_.percent(40) ? 8 * second : 30 * second);
      request = changed_order(chance_, std::move(request));
      plan(after, {request.key, Amend{request, "X" + request.key.number, true}});
    }
  }

  void plan(Time after, StoredCommand message) {
    later_.emplace(++planned_, std::move(message));
    town_.world.at(town_.world.now() + after, *this, follow_up, planned_);
  }

  void enqueue(StoredCommand message) {
    queue_.push_back(std::move(message));
    if (queue_.size() == 1) send_after(0);
  }

  /// Answers to earlier attempts are ignored from here on, as on a connection that was reset.
  void send_after(Time pause) {
    town_.world.at(town_.world.now() + pause, *this, send, ++attempt_);
  }

  void send_first() {
    if (queue_.empty()) return;
    if (std::exchange(is_repeat_, true) && chance_.percent(30))
      entry_ = (entry_ + 1) % entries_.size();
    send_after(5 * second);
    const StoredCommand message = queue_.front();
    entries_[entry_]->receive(message.key, message.command,
                              [this, attempt = attempt_](bool is_acknowledged) {
                                if (attempt != attempt_) return;
                                if (!is_acknowledged || (!town_.calm && chance_.percent(4)))
                                  return send_after(1 * second);
                                queue_.pop_front();
                                is_repeat_ = false;
                                if (chance_.percent(50)) entry_ = 0;
                                send_after(1 * ms);
                              });
  }

  Town& town_;
  Chance chance_;
  const EstablishmentId id_;
  const std::vector<Listener*> entries_;
  const Time pause_;
  std::deque<StoredCommand> queue_;
  std::map<std::uint64_t, StoredCommand> later_;
  std::uint64_t orders_ = 0, planned_ = 0, attempt_ = 0;
  std::size_t entry_ = 0;
  bool is_repeat_ = false;
};

}  // namespace

std::unique_ptr<Target> make_feed_hospital(Town& town, const Establishment& hospital,
                                           std::vector<Listener*> entries, Time pause) {
  return std::make_unique<FeedHospital>(town, hospital, std::move(entries), pause);
}

}  // namespace vigie::sim
