#include "actors/host/clients/uploads.hpp"

#include <algorithm>

#include "messages/codec/client_codec.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::actors {
namespace {

/// When all buffers are in use, an upload that has been idle for this long gives way to a new one.
constexpr Millis upload_evictable_after = 10_s;

Errc upload_refusal(const Directory& directory, const Key* key, const UploadPart& part) {
  if (!key) return Errc::unknown_key;
  const Person* owner = directory.person(key->person);
  if (!owner || !owner->roles.contains(Role::administrator)) return Errc::unauthorised;
  if (part.size > limits::upload_bytes) return Errc::too_large;
  return part.offset + part.bytes.size() > part.size ? Errc::bad_value : Errc::ok;
}

}  // namespace

Uploads::Outcome Uploads::take(BootTime now, const Directory& directory, const Key* key,
                               const UploadPart& part) {
  const auto refused = [&](Errc code) { return Outcome{{part.upload, code, 0}, std::nullopt}; };
  if (const Errc code = upload_refusal(directory, key, part); code != Errc::ok) {
    return refused(code);
  }
  Buffer* buffer = buffer_for(now, key->id, part);
  if (!buffer || part.offset > buffer->bytes.size()) return refused(Errc::busy);
  if (part.size != buffer->size) return refused(Errc::bad_value);
  buffer->active_at = now;
  const std::size_t repeated = buffer->bytes.size() - part.offset;
  const bool is_new = repeated < part.bytes.size();
  if (is_new) buffer->bytes.append(part.bytes, repeated);
  const UploadAck ack{part.upload, Errc::ok, static_cast<std::uint32_t>(buffer->bytes.size())};
  // A complete frame is kept, so that a retry of its request needs no second upload.
  const bool is_due = ack.received == buffer->size && (is_new || part.bytes.empty());
  if (!is_due) return {ack, std::nullopt};
  auto request = codec::decode_uploaded(buffer->bytes);
  if (!request) return refused(request.error().code);
  return {ack, std::move(*request)};
}

Uploads::Buffer* Uploads::buffer_for(BootTime now, KeyId key, const UploadPart& part) {
  const std::pair name{key, part.upload};
  if (const auto known = buffers_.find(name); known != buffers_.end()) return &known->second;
  if (!part.bytes.empty()) return nullptr;
  if (buffers_.size() == count_max) {
    const auto evictable = std::ranges::find_if(buffers_, [&](const auto& entry) {
      const Buffer& other = entry.second;
      return other.bytes.size() == other.size || now - other.active_at >= upload_evictable_after;
    });
    if (evictable == buffers_.end()) return nullptr;
    buffers_.erase(evictable);
  }
  return &buffers_.emplace(name, Buffer{part.size, {}, now}).first->second;
}

void Uploads::expire(BootTime now) {
  std::erase_if(buffers_,
                [&](const auto& entry) { return now - entry.second.active_at >= idle_max; });
}

}  // namespace vigie::actors
