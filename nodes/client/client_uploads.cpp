// How a Client sends a request that is too large for one frame.
#include <algorithm>

#include "messages/codec/client_codec.hpp"
#include "nodes/client/client.hpp"

namespace vigie::client {

UploadPart Client::resume_upload(const ClientRequest& request) {
  auto at = uploads_.find(request.session);
  const bool is_retry = at != uploads_.end() && at->second.incarnation == request.incarnation &&
                        at->second.request == request.request;
  if (!is_retry) {
    Uploading fresh{request.incarnation, request.request,
                    Upload(draw_id(), codec::encode_client({request}))};
    at = uploads_.insert_or_assign(request.session, std::move(fresh)).first;
  }
  return at->second.upload.resume();
}

void Client::pack_uploads() {
  for (auto& [id, uploading] : uploads_) {
    while (auto part = uploading.upload.next()) {
      frames_.push_back(codec::encode_client({std::move(*part)}));
    }
  }
}

void Client::handle(UploadAck& ack) {
  const auto at = std::ranges::find_if(uploads_, [&](const auto& entry) {
    return entry.second.upload.id() == ack.upload && !entry.second.upload.is_paused();
  });
  if (at == uploads_.end()) return;
  if (ack.code != Errc::ok) return refuse_upload(at->first, ack.code);
  at->second.upload.acknowledge(ack.received);
  if (Session* s = session(at->first)) s->on_upload_progress();
}

/// The session treats it as the node's answer: it retries a temporary refusal, and reports any
/// other.
void Client::refuse_upload(SessionId id, Errc code) {
  Uploading& uploading = uploads_.at(id);
  uploading.upload.pause();
  ClientAnswer refused{id, uploading.incarnation, {}};
  refused.answer.code = code;
  refused.answer.request = uploading.request;
  handle(refused);
}

void Client::end_upload(const ClientAnswer& answer) {
  const auto at = uploads_.find(answer.session);
  const bool is_last = at != uploads_.end() && at->second.incarnation == answer.incarnation &&
                       at->second.request == answer.answer.request &&
                       !is_temporary(answer.answer.code);
  if (is_last) uploads_.erase(at);
}

}  // namespace vigie::client
