#include "nodes/vigie/journal/encrypted_stream.hpp"

#include "messages/types/base/assert.hpp"

namespace vigie::cli {
namespace {

constexpr std::string_view title = "vigie-backup 1\n";
constexpr std::size_t key_bytes = crypto_secretstream_xchacha20poly1305_KEYBYTES;
constexpr std::size_t encrypted_key_bytes = key_bytes + crypto_box_SEALBYTES;
constexpr std::size_t header_bytes = crypto_secretstream_xchacha20poly1305_HEADERBYTES;
constexpr std::size_t piece_bytes = 64 * 1024;
constexpr std::size_t encrypted_piece_bytes =
    piece_bytes + crypto_secretstream_xchacha20poly1305_ABYTES;

const unsigned char* bytes_of(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}
unsigned char* bytes_of(std::string& text) { return reinterpret_cast<unsigned char*>(text.data()); }

/// `size` bytes, or fewer at the end.
std::string take_from(std::istream& in, std::size_t size) {
  std::string bytes(size, '\0');
  in.read(bytes.data(), static_cast<std::streamsize>(size));
  bytes.resize(static_cast<std::size_t>(in.gcount()));
  return bytes;
}

}  // namespace

StreamEncryptor::StreamEncryptor(std::ostream& out, const PublicKey& recipient) : out_(out) {
  VIGIE_ASSERT(::sodium_init() >= 0);
  std::array<unsigned char, key_bytes> key{};
  std::string ciphertext(encrypted_key_bytes, '\0'), header(header_bytes, '\0');
  ::crypto_secretstream_xchacha20poly1305_keygen(key.data());
  ::crypto_secretstream_xchacha20poly1305_init_push(&state_, bytes_of(header), key.data());
  const int done =
      ::crypto_box_seal(bytes_of(ciphertext), key.data(), key.size(), recipient.data());
  ::sodium_memzero(key.data(), key.size());
  if (done != 0) out_.setstate(std::ios::failbit);  // no key at all, such as one of zeros
  out_ << title << ciphertext << header;
}

void StreamEncryptor::add(std::string_view bytes) {
  waiting_ += bytes;
  while (waiting_.size() > piece_bytes) {  // the last piece is finish()'s, and may be a whole one
    put(piece_bytes, crypto_secretstream_xchacha20poly1305_TAG_MESSAGE);
  }
}

void StreamEncryptor::finish() {
  put(waiting_.size(), crypto_secretstream_xchacha20poly1305_TAG_FINAL);
}

void StreamEncryptor::put(std::size_t size, unsigned char tag) {
  std::string ciphertext(size + crypto_secretstream_xchacha20poly1305_ABYTES, '\0');
  ::crypto_secretstream_xchacha20poly1305_push(&state_, bytes_of(ciphertext), nullptr,
                                               bytes_of(std::string_view{waiting_}), size, nullptr,
                                               0, tag);
  out_ << ciphertext;
  waiting_.erase(0, size);
}

Result<void> decrypt_stream(std::istream& in, const link::KeyPair& keys,
                            const std::function<Result<void>(std::string_view)>& take) {
  VIGIE_ASSERT(::sodium_init() >= 0);
  if (take_from(in, title.size()) != title) return Error{Errc::corrupt, "not a Vigie backup"};
  const std::string ciphertext = take_from(in, encrypted_key_bytes),
                    header = take_from(in, header_bytes);
  if (header.size() < header_bytes) return Error{Errc::corrupt, "cut short"};
  std::array<unsigned char, key_bytes> key{};
  const bool is_ours =
      ::crypto_box_seal_open(key.data(), bytes_of(std::string_view{ciphertext}), ciphertext.size(),
                             keys.public_key.data(), keys.secret_key.data()) == 0;
  if (!is_ours) {
    return Error{Errc::unauthorised,
                 "made for another key; the given key is " + link::to_z85(keys.public_key)};
  }
  crypto_secretstream_xchacha20poly1305_state state{};
  const int begun = ::crypto_secretstream_xchacha20poly1305_init_pull(
      &state, bytes_of(std::string_view{header}), key.data());
  ::sodium_memzero(key.data(), key.size());
  if (begun != 0) return Error{Errc::corrupt, "damaged: invalid stream header"};
  std::string opened(piece_bytes, '\0');
  for (std::uint64_t pieces = 0; true; ++pieces) {
    const std::string piece = take_from(in, encrypted_piece_bytes);
    const std::string place =
        " at byte " + std::to_string(title.size() + encrypted_key_bytes + header_bytes +
                                     pieces * encrypted_piece_bytes);
    if (piece.empty()) return Error{Errc::corrupt, "cut short" + place};
    unsigned long long size = 0;
    unsigned char tag = 0;
    if (::crypto_secretstream_xchacha20poly1305_pull(&state, bytes_of(opened), &size, &tag,
                                                     bytes_of(std::string_view{piece}),
                                                     piece.size(), nullptr, 0) != 0) {
      return Error{Errc::corrupt, "damaged or cut short" + place};
    }
    if (auto taken = take(std::string_view{opened}.substr(0, size)); !taken) return taken;
    if (tag != crypto_secretstream_xchacha20poly1305_TAG_FINAL) continue;
    if (in.peek() == std::istream::traits_type::eof()) return {};
    return Error{Errc::corrupt, "damaged: extra bytes after the end"};
  }
}

}  // namespace vigie::cli
