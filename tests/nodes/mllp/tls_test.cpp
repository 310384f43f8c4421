// Mutual TLS, both ways: with the right certificate, with another, with none.
#include <fcntl.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <filesystem>
#include <fstream>

#include "config/settings/named_files.hpp"
#include "nodes/mllp/stream.hpp"
#include "tests/nodes/mllp/door_fixture.hpp"

namespace vigie::door {
namespace {

/// Writes a key and a certificate for 127.0.0.1 that is signed by itself.
/// @param ends_in In seconds. @param usage What it is for alone, as OpenSSL names it; empty: all.
void write_certificate(const std::filesystem::path& key_file,
                       const std::filesystem::path& cert_file, long ends_in = 3600,
                       const std::string& usage = {}) {
  EVP_PKEY* key = EVP_EC_gen("P-256");
  X509* cert = X509_new();
  X509_set_version(cert, 2);
  ASN1_INTEGER_set(X509_get_serialNumber(cert), 1);
  X509_gmtime_adj(X509_getm_notBefore(cert), -3600);
  X509_gmtime_adj(X509_getm_notAfter(cert), ends_in);
  X509_set_pubkey(cert, key);
  X509_NAME* name = X509_get_subject_name(cert);
  X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC,
                             reinterpret_cast<const unsigned char*>("vigie test"), -1, -1, 0);
  X509_set_issuer_name(cert, name);
  X509_EXTENSION* address =
      X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, "IP:127.0.0.1");
  X509_add_ext(cert, address, -1);
  X509_EXTENSION_free(address);
  if (!usage.empty()) {
    X509_EXTENSION* only = X509V3_EXT_conf_nid(nullptr, nullptr, NID_ext_key_usage, usage.c_str());
    X509_add_ext(cert, only, -1);
    X509_EXTENSION_free(only);
  }
  EXPECT_NE(X509_sign(cert, key, EVP_sha256()), 0);
  FILE* out = std::fopen(key_file.c_str(), "wb");
  PEM_write_PrivateKey(out, key, nullptr, nullptr, 0, nullptr, nullptr);
  std::fclose(out);
  using std::filesystem::perms;
  std::filesystem::permissions(key_file, perms::owner_read | perms::owner_write);
  out = std::fopen(cert_file.c_str(), "wb");
  PEM_write_X509(out, cert);
  std::fclose(out);
  X509_free(cert);
  EVP_PKEY_free(key);
}

/// What both ends say of a certificate that nobody vouches for.
const std::string stranger =
    "server: unknown issuer: self-signed certificate; client: the peer refuses our certificate: "
    "unknown issuer";

class TlsTest : public ::testing::Test {
 protected:
  TlsTest() {
    std::string folder = ::testing::TempDir() + "vigie-tls-XXXXXX";
    folder_ = ::mkdtemp(folder.data());
    write_certificate(folder_ / "own.key", folder_ / "own.pem");
    write_certificate(folder_ / "other.key", folder_ / "other.pem");
  }
  ~TlsTest() override { std::filesystem::remove_all(folder_); }

  settings::FeedSettings feed(const std::string& name = "own") const {
    auto out = alpes();
    out.transport = settings::Transport::tls;
    out.server_key = folder_ / (name + ".key");
    out.server_cert = folder_ / (name + ".pem");
    out.client_ca = folder_ / "own.pem";
    return out;
  }
  /// A hospital's end of a connection, with `name`'s certificate.
  std::unique_ptr<Stream> stream(int fd, End end, const std::string& name) const {
    ::fcntl(fd, F_SETFL, O_NONBLOCK);
    return std::make_unique<Stream>(fd, end, TlsContext::make(feed(name), end).value(),
                                    "127.0.0.1");
  }
  /// A hospital's listener that knows only `trusted`, and a feed's way to it, shake hands.
  /// @return What either says that is wrong; empty: nothing.
  static std::string shake_hands(settings::FeedSettings hospital, const settings::FeedSettings& own,
                                 const std::filesystem::path& trusted) {
    hospital.client_ca = trusted;
    std::array<int, 2> ends{};
    EXPECT_EQ(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends.data()), 0);
    Stream server(ends[0], End::server, TlsContext::make(hospital, End::server).value());
    Stream client(ends[1], End::client, TlsContext::make(own, End::client).value(), "127.0.0.1");
    std::string bytes;
    for (int i = 0; i < 5; ++i) {  // more than a handshake has flights
      if (!client.read(bytes)) return "client: " + client.failure();
      if (server.read(bytes)) continue;
      client.read(bytes);  // what it is told of that
      return "server: " + server.failure() + "; client: " + client.failure();
    }
    return client.is_ready() && server.is_ready() ? "" : "unfinished";
  }
  static int dial(std::uint16_t port) {
    const int fd = ::socket(AF_INET, SOCK_STREAM, 0);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    EXPECT_EQ(::connect(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
    return fd;
  }
  /// The next message; empty when the other side closes first or says nothing in time.
  static std::string next(Stream& stream) {
    hl7::MllpReader reader;
    std::vector<std::string> frames;
    while (frames.empty()) {
      std::string bytes;
      if (!stream.read(bytes) || !stream.flush()) return {};
      EXPECT_TRUE(reader.feed(bytes, frames));
      if (!frames.empty()) break;
      pollfd wait{stream.fd(), static_cast<short>(stream.wanted()), 0};
      const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(patience).count();
      if (::poll(&wait, 1, static_cast<int>(ms)) != 1) return {};
    }
    return frames.front();
  }

  /// Sends an order as a hospital with OpenSSL's own client does, resuming `session` if there is
  /// one, and leaves the next one there. @return Was it resumed; nothing: no AA came.
  std::optional<bool> send_resuming(std::uint16_t port, int version, SSL_SESSION*& session) const {
    SSL_CTX* context = SSL_CTX_new(TLS_client_method());
    SSL_CTX_set_min_proto_version(context, version);
    SSL_CTX_set_max_proto_version(context, version);
    SSL_CTX_use_certificate_chain_file(context, (folder_ / "own.pem").c_str());
    SSL_CTX_use_PrivateKey_file(context, (folder_ / "own.key").c_str(), SSL_FILETYPE_PEM);
    SSL* ssl = SSL_new(context);
    const Socket socket(dial(port));
    SSL_set_fd(ssl, socket.fd());
    if (session != nullptr) SSL_set_session(ssl, session);
    SSL_SESSION_free(std::exchange(session, nullptr));
    const std::string message = hl7::frame(order("M1", "A1"));
    std::array<char, 4096> answer{};
    const bool answered = SSL_connect(ssl) == 1 &&
                          SSL_write(ssl, message.data(), static_cast<int>(message.size())) > 0 &&
                          SSL_read(ssl, answer.data(), static_cast<int>(answer.size())) > 0;
    const bool resumed = SSL_session_reused(ssl) == 1;
    session = SSL_get1_session(ssl);
    SSL_shutdown(ssl);
    SSL_free(ssl);
    SSL_CTX_free(context);
    const bool taken =
        answered && std::string_view(answer.data()).find("MSA|AA|M1") != std::string_view::npos;
    return taken ? std::optional(resumed) : std::nullopt;
  }

  std::filesystem::path folder_;
};

TEST_F(TlsTest, TakesOrdersFromAKnownCertificate) {
  Bench bench({feed()});
  bench.intake.rule = [](const Command&) { return accepted(); };
  const auto ris = stream(dial(bench.door.port_of("ch-alpes-ris")), End::client, "own");
  EXPECT_TRUE(ris->write(hl7::frame(order("M1", "A1"))));
  EXPECT_EQ(field(next(*ris), "MSA", 1), "AA");
}

TEST_F(TlsTest, TakesOrdersOverResumedSessions) {
  Bench bench({feed()});
  bench.intake.rule = [](const Command&) { return accepted(); };
  for (const int version : {TLS1_2_VERSION, TLS1_3_VERSION}) {
    SSL_SESSION* session = nullptr;
    const std::uint16_t port = bench.door.port_of("ch-alpes-ris");
    EXPECT_EQ(send_resuming(port, version, session), std::optional(false)) << version;
    EXPECT_EQ(send_resuming(port, version, session), std::optional(true)) << version;
    EXPECT_EQ(send_resuming(port, version, session), std::optional(true)) << version;
    SSL_SESSION_free(session);
  }
}

TEST_F(TlsTest, TurnsAnotherCertificateAway) {
  Bench bench({feed()});
  const auto ris = stream(dial(bench.door.port_of("ch-alpes-ris")), End::client, "other");
  ris->write(hl7::frame(order("M1", "A1")));
  EXPECT_EQ(next(*ris), "");
  EXPECT_TRUE(bench.metrics.reaches("vigie_messages_rejected_total mllp unauthorised", 1));
  EXPECT_EQ(bench.intake.count(), 0u);
}

TEST_F(TlsTest, TurnsPlainTextAway) {
  Bench bench({feed()});
  Socket plain = bench.connect();
  plain.message(order("M1", "A1"));
  while (plain.next()) {
  }
  EXPECT_TRUE(bench.metrics.reaches("vigie_messages_rejected_total mllp unauthorised", 1));
  EXPECT_EQ(bench.intake.count(), 0u);
}

TEST_F(TlsTest, ClosesOnWhoeverShowsNoCertificateInTime) {
  DoorTimes times;
  times.frame_max = 30_ms;
  Bench bench({feed()}, times);
  EXPECT_TRUE(bench.connect().is_closed());
}

TEST_F(TlsTest, SaysWhatIsWrongWithACertificate) {
  write_certificate(folder_ / "old.key", folder_ / "old.pem", -60);
  write_certificate(folder_ / "web.key", folder_ / "web.pem", 3600, "serverAuth");
  const auto sent_with = [&](const std::string& name) {
    return shake_hands(feed(), feed(name), folder_ / (name + ".pem"));
  };
  EXPECT_EQ(sent_with("own"), "");
  EXPECT_EQ(sent_with("old"),
            "server: certificate has expired; client: the peer refuses our certificate: expired");
  const std::string web = sent_with("web");
  EXPECT_NE(
      web.find(
          "certificate purpose; client: the peer refuses our certificate: certificate purpose"),
      std::string::npos)
      << web;
  EXPECT_EQ(shake_hands(feed(), feed("other"), folder_ / "own.pem"), stranger);
  EXPECT_EQ(shake_hands(feed("old"), feed(), folder_ / "own.pem"),
            "client: unknown issuer: self-signed certificate");
}

TEST_F(TlsTest, ReportsMayHaveACertificateOfTheirOwn) {
  auto own = feed();
  EXPECT_EQ(shake_hands(feed(), own, folder_ / "other.pem"), stranger);
  own.client_cert = folder_ / "other.pem";
  own.client_key = folder_ / "other.key";
  EXPECT_EQ(shake_hands(feed(), own, folder_ / "other.pem"), "");
}

TEST_F(TlsTest, SendsReportsOverItWithARenewedCertificate) {
  Hospital hospital;
  auto sending = feed();
  sending.results = settings::ResultsAddress{true, {"127.0.0.1", hospital.port()}};
  DoorTimes times;
  times.backoff_min = 1_ms;
  Bench bench({sending}, times);
  write_certificate(folder_ / "own.key", folder_ / "own.pem");  // the hospital knows only this one
  bench.door.look_after_certificates(UtcTime{1}, false);
  auto job = std::make_shared<DeliveryJob>();
  job->exam = first_exam;
  job->exam_number = "MRS-7K2Q";
  job->version = ReportVersion{1};
  job->feed = "ch-alpes-ris";
  Report report;
  report.version = job->version;
  report.kind = ReportKind::final_;
  job->record.reports = {report};
  std::mutex mutex;
  std::condition_variable changed;
  std::optional<SendOutcome> outcome;
  bench.door.send(job, [&](SendOutcome o, const std::string&) {
    const std::lock_guard lock(mutex);
    outcome = o;
    changed.notify_all();
  });
  {  // a stranger at the hospital's address gets nothing
    const auto other = stream(hospital.accept().release(), End::server, "other");
    EXPECT_EQ(next(*other), "");
  }
  const auto results = stream(hospital.accept().release(), End::server, "own");
  const std::string got = next(*results);
  EXPECT_EQ(field(got, "MSH", 10).size(), 20u);
  EXPECT_TRUE(results->write(hl7::frame(ack_to(got))));
  std::unique_lock lock(mutex);
  EXPECT_TRUE(changed.wait_for(lock, patience, [&] { return outcome.has_value(); }));
  EXPECT_EQ(outcome, SendOutcome::delivered);
}

TEST_F(TlsTest, RefusesAKeyOfAnotherKind) {
  EVP_PKEY* key = EVP_RSA_gen(2048);
  FILE* out = std::fopen((folder_ / "own.key").c_str(), "wb");
  PEM_write_PrivateKey(out, key, nullptr, nullptr, 0, nullptr, nullptr);
  std::fclose(out);
  EVP_PKEY_free(key);
  const auto made = TlsContext::make(feed(), End::server);
  ASSERT_FALSE(made);
  EXPECT_NE(made.error().what.find("own.key"), std::string::npos);
}

TEST_F(TlsTest, WarnsFromThirtyDaysBeforeACertificateEndsOn) {
  const auto found = settings::certificate_in(folder_ / "own.pem");
  ASSERT_TRUE(found);
  EXPECT_EQ(expiry_warning(*found, found->ends - 24_h * 30 - 1_ms), "");
  EXPECT_NE(expiry_warning(*found, found->ends - 24_h * 30).find(" ends on "), std::string::npos);
  EXPECT_NE(expiry_warning(*found, found->ends).find(" ended on "), std::string::npos);
  EXPECT_FALSE(settings::certificate_in(folder_ / "own.key"));
}

TEST_F(TlsTest, RefusesToStartWithoutItsCertificate) {
  auto broken = feed();
  broken.server_cert = folder_ / "absent.pem";
  FakeIntake intake;
  FakeLookup lookup;
  telemetry::NodeMetrics metrics(telemetry::no_metrics(), {});
  MllpDoor door({marseille, "marseille", "essai", {}, {broken}, {}}, intake, lookup, metrics.door);
  const auto started = door.start();
  ASSERT_FALSE(started);
  EXPECT_EQ(started.error().code, Errc::bad_configuration);
  EXPECT_NE(started.error().what.find("absent.pem"), std::string::npos);
}

}  // namespace
}  // namespace vigie::door
