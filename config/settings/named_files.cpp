#include "config/settings/named_files.hpp"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <ctime>
#include <memory>

#include "config/settings/values.hpp"

namespace vigie::settings {
namespace {

constexpr Millis warned_before = 24_h * 30;

UtcTime end_of(const X509* certificate) {
  std::tm ends{};
  ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &ends);
  return {static_cast<std::int64_t>(::timegm(&ends)) * 1000};
}

std::string subject_of(const X509* certificate) {
  std::array<char, 256> text{};
  X509_NAME_oneline(X509_get_subject_name(certificate), text.data(), text.size());
  return text.data();
}

}  // namespace

std::string file_fault(const std::filesystem::path& file, FileKind kind) {
  struct stat status{};
  if (::stat(file.c_str(), &status) != 0) return std::strerror(errno);
  if (!S_ISREG(status.st_mode)) return "not a file";
  if (::access(file.c_str(), R_OK) != 0) return std::strerror(errno);
  const bool is_open = (status.st_mode & (S_IRWXG | S_IRWXO)) != 0;
  return kind == FileKind::secret && is_open ? "accessible to group or others" : "";
}

std::string state_of(const std::vector<std::filesystem::path>& files) {
  std::string out;
  for (const std::filesystem::path& file : files) {
    struct stat status{};
    if (::stat(file.c_str(), &status) != 0) status = {};
    for (const auto part :
         {static_cast<std::int64_t>(status.st_dev), static_cast<std::int64_t>(status.st_ino),
          status.st_ctim.tv_sec, status.st_ctim.tv_nsec}) {
      out += std::to_string(part) + ' ';
    }
  }
  return out;
}

std::optional<Certificate> certificate_in(const std::filesystem::path& file) {
  const std::unique_ptr<BIO, decltype(&BIO_free)> in(BIO_new_file(file.c_str(), "r"), BIO_free);
  std::optional<Certificate> first;
  while (in) {
    const std::unique_ptr<X509, decltype(&X509_free)> next(
        PEM_read_bio_X509(in.get(), nullptr, nullptr, nullptr), X509_free);
    if (!next) break;
    const UtcTime ends = end_of(next.get());
    if (!first || ends < first->ends) first = {file, subject_of(next.get()), ends};
  }
  ERR_clear_error();
  return first;
}

std::string expiry_warning(const Certificate& certificate, UtcTime now) {
  if (certificate.ends - now > warned_before) return {};
  return certificate.file.string() + ": its certificate " + certificate.subject +
         (certificate.ends <= now ? " ended on " : " ends on ") + date_text(certificate.ends) +
         ": renew it";
}

}  // namespace vigie::settings
