#include "nodes/pacs/cfind/association.hpp"

#include <dcmtk/dcmdata/dcdatset.h>
#include <dcmtk/dcmdata/dcdeftag.h>
#include <dcmtk/dcmdata/dcuid.h>
#include <dcmtk/dcmnet/dcmtrans.h>
#include <dcmtk/dcmnet/dimse.h>
#include <dcmtk/oflog/oflog.h>
#include <dcmtk/ofstd/ofstd.h>
#include <fmt/format.h>

#include <string>
#include <utility>

#include "messages/types/base/assert.hpp"
#include "nodes/pacs/cfind/identifier.hpp"

namespace vigie::pacs {
namespace {

constexpr T_ASC_PresentationContextID find_context = 1;
constexpr const char* study_root = UID_FINDStudyRootQueryRetrieveInformationModel;
constexpr std::size_t rows_max = 50'000;

OFCondition create_parameters(T_ASC_Parameters** parameters) {
#if OFFIS_DCMTK_VERSION_NUMBER >= 368
  return ASC_createAssociationParameters(parameters, ASC_DEFAULTMAXPDU, dcmConnectionTimeout.get());
#else
  return ASC_createAssociationParameters(parameters, ASC_DEFAULTMAXPDU);
#endif
}

T_ASC_Parameters* parameters_for(const settings::DicomPeer& peer) {
  T_ASC_Parameters* parameters = nullptr;
  const char* syntax = UID_LittleEndianImplicitTransferSyntax;  // every PACS must accept it
  const bool is_set =
      create_parameters(&parameters).good() &&
      ASC_setAPTitles(parameters, peer.calling_ae.c_str(), peer.called_ae.c_str(), nullptr)
          .good() &&
      ASC_setPresentationAddresses(parameters, "", text_of(peer.address).c_str()).good() &&
      ASC_setTransportLayerType(parameters, peer.has_tls).good() &&
      ASC_addPresentationContext(parameters, find_context, study_root, &syntax, 1).good();
  VIGIE_ASSERT(is_set);
  return parameters;
}

std::string rejection_text(T_ASC_Parameters* parameters) {
  T_ASC_RejectParameters rejection{};
  ASC_getRejectParameters(parameters, &rejection);
  if (rejection.result == ASC_RESULT_REJECTEDTRANSIENT)
    return "it is busy, or has too many associations";
  // Servers do not reliably say which of the titles they mean.
  return "check `called_ae`, and that the PACS knows `calling_ae` with this machine's address";
}

std::string connection_text(const OFCondition& condition, T_ASC_Parameters* parameters) {
  if (condition == DUL_ASSOCIATIONREJECTED) {
    return "the PACS rejects the association: " + rejection_text(parameters);
  }
  std::string text = condition.text();
  text.erase(0, text.rfind('\n') + 1);  // the innermost cause
  if (text.contains("certificate verify failed")) {
    return "the certificate is not trusted, has expired or names another host: check `ca_file` and "
           "`address`";
  }
  return "no association (" + text +
         "): check `address`, `tls` and, if the PACS wants one, `certificate_file`";
}

/// The PACS's own comment is left out, because it may quote a patient number.
Error status_error(Uint16 status) {
  const std::string text = fmt::format("C-FIND status {:04X}: ", status);
  if (status == STATUS_FIND_Cancel_MatchingTerminatedDueToCancelRequest || status >> 8 == 0xA7 ||
      status >> 12 == 0xB) {
    return {Errc::too_large, text + "the PACS is overloaded, or its limit on results is too low"};
  }
  const bool is_query_refused = status >> 8 == 0xA9 || status >> 12 == 0xC;
  return {is_query_refused ? Errc::bad_value : Errc::unreachable,
          text + "the PACS refuses the search: read its own log"};
}

struct Responses {
  T_ASC_Association* association;
  const imaging::PageQuery& query;
  FindProgress& progress;
  imaging::Page page = {};

  bool is_full() const { return page.size >= (query.is_sample ? query.limit : rows_max); }

  static void take(void* context, T_DIMSE_C_FindRQ* request, int number, T_DIMSE_C_FindRSP*,
                   DcmDataset* row) {
    Responses& self = *static_cast<Responses*>(context);
    if (!self.is_full()) {
      self.page.add_row(self.query.kind, [&](imaging::Tag tag) { return values_in(*row, tag); });
    }
    // A short remainder is discarded, because a PACS logs an error for a cancel that comes too
    // late.
    constexpr std::size_t discarded_max = 1000;
    const std::size_t discarded = static_cast<std::size_t>(number) - self.page.size;
    if (discarded < discarded_max) ++self.progress.rows;
    if (discarded == discarded_max)
      DIMSE_sendCancelRequest(self.association, find_context, request->MessageID);
  }

  Result<imaging::Page> finish(Uint16 status) {
    page.is_last = true;
    const bool is_cut = page.size > 0 && status_error(status).code == Errc::too_large;
    page.has_more = is_full() ? !query.is_sample : is_cut;
    if (is_full() || is_cut || status == STATUS_Success) return std::move(page);
    // HL7 allows longer accession numbers than DICOM. A PACS that refuses one has no such study.
    const bool is_too_long = query.kind == imaging::SearchKind::accessions &&
                             query.values.size() == 1 && query.values[0].size() > 16;
    if (is_too_long && status_error(status).code == Errc::bad_value) return std::move(page);
    return status_error(status);
  }
};

}  // namespace

Association::Association(settings::PacsAccess access) : access_(std::move(access)) {
  constexpr int connect_seconds = 5;          // interrupt() cannot end this step
  constexpr int backstop_seconds = 600;       // the caller's timeout comes first
  OFLog::configure(OFLogger::OFF_LOG_LEVEL);  // its messages quote patients' attributes
  dcmConnectionTimeout.set(connect_seconds);
  dcmSocketReceiveTimeout.set(backstop_seconds);
  const bool is_set = ASC_initializeNetwork(NET_REQUESTOR, 0, backstop_seconds, &network_).good() &&
                      ASC_setTransportLayer(network_, &transport_, 0).good();
  VIGIE_ASSERT(is_set);
}

Association::~Association() {
  drop();
  ASC_dropNetwork(&network_);
}

Result<imaging::Page> Association::find(const imaging::PageQuery& query, FindProgress& progress) {
  if (is_open_) {
    auto page = exchange(query, progress);
    // A PACS may close an association between two searches, which is not a failure.
    if (is_open_ || progress.is_abandoned) return page;
    progress.is_sent = false;
  }
  if (const auto opened = open(); !opened) {
    drop();
    return opened.error();
  }
  return exchange(query, progress);
}

Result<void> Association::open() {
  if (access_.dicom->has_tls) {
    if (const auto prepared = transport_.prepare_tls(access_); !prepared) return prepared;
  }
  T_ASC_Parameters* const parameters = parameters_for(*access_.dicom);  // the association owns them
  const OFCondition condition = ASC_requestAssociation(network_, parameters, &association_);
  if (condition.bad()) return Error{Errc::unreachable, connection_text(condition, parameters)};
  if (ASC_countAcceptedPresentationContexts(parameters) == 0) {
    return Error{Errc::unauthorised, "the PACS does not offer Study Root C-FIND to `calling_ae`"};
  }
  is_open_ = true;
  return {};
}

Result<imaging::Page> Association::exchange(const imaging::PageQuery& query,
                                            FindProgress& progress) {
  DcmDataset identifier;
  if (!write_identifier(query, identifier)) {
    return Error{Errc::bad_configuration, "DCMTK's data dictionary is missing: reinstall libdcmtk"};
  }
  const bool has_issuer = asks_issuer_ && query.kind == imaging::SearchKind::series;
  if (has_issuer) identifier.insertEmptyElement(DCM_IssuerOfPatientID);
  T_DIMSE_C_FindRQ request{};
  request.MessageID = association_->nextMsgID++;
  OFStandard::strlcpy(request.AffectedSOPClassUID, study_root, sizeof request.AffectedSOPClassUID);
  Responses responses{association_, query, progress};
  T_DIMSE_C_FindRSP last{};
  DcmDataset* detail = nullptr;
  int count = 0;
  progress.is_sent = true;
  const OFCondition condition =
      DIMSE_findUser(association_, find_context, &request, &identifier, count, Responses::take,
                     &responses, DIMSE_BLOCKING, 0, &last, &detail);
  delete detail;
  if (condition.good() && has_issuer && status_error(last.DimseStatus).code == Errc::bad_value) {
    asks_issuer_ = false;
    ++progress.repeats;
    auto page = exchange(query, progress);
    asks_issuer_ = !page || has_taken_issuer_;
    return page;
  }
  has_taken_issuer_ |= condition.good() && has_issuer;
  if (condition.good()) return responses.finish(last.DimseStatus);
  drop();
  return Error{Errc::unreachable,
               "the PACS ended the association during a search: check that it lets `calling_ae` "
               "query from this machine"};
}

void Association::release() {
  if (is_open_.exchange(false)) ASC_releaseAssociation(association_);
  drop();
}

void Association::drop() {
  is_open_ = false;
  ASC_destroyAssociation(&association_);
  transport_.shut_down();
}

}  // namespace vigie::pacs
