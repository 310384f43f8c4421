#include "actors/core/delivery/report_printing.hpp"

#include <algorithm>
#include <string>

#include "actors/core/delivery/printed_report.hpp"
#include "actors/core/delivery/printed_status.hpp"
#include "actors/core/delivery/report_message.hpp"
#include "actors/core/delivery/report_versions.hpp"
#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/reports/cda.hpp"
#include "messages/hl7/reports/report.hpp"
#include "messages/hl7/reports/report_changes.hpp"
#include "messages/hl7/reports/report_order.hpp"
#include "messages/hl7/reports/report_sections.hpp"
#include "messages/hl7/reports/split_report.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/side_words.hpp"
#include "messages/hl7/text/spelling.hpp"
#include "messages/support/text.hpp"
#include "messages/types/exam.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/identities.hpp"
#include "messages/workflow/exam_name.hpp"
#include "messages/workflow/labels.hpp"

namespace vigie::delivery {
namespace {

using support::join_filled;

using Printed = PrintedPart;

std::string prefixed(const char* prefix, const std::string& text) {
  return text.empty() ? text : prefix + text;
}

/// "29/02/1980"; anything but a whole HL7 date stays as it is.
std::string french_date(const std::string& ts) {
  if (ts.size() < 8 || ts.find_first_not_of("0123456789") < 8) return ts;
  return ts.substr(6, 2) + "/" + ts.substr(4, 2) + "/" + ts.substr(0, 4);
}
std::string french_time(hl7::LocalTime time) {
  const std::string ts = hl7::timestamp(time);
  return ts.empty() ? ts : french_date(ts) + " à " + ts.substr(8, 2) + ":" + ts.substr(10, 2);
}

/// The board makes up a number for a request that has none.
bool has_hospital_number(const OrderKey& key) {
  return key.authority != "board" && key.authority != "phone";
}

/// At most two empty lines in a row, so that a held Enter key does not print blank pages.
std::string with_short_gaps(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c != '\n' || !out.ends_with("\n\n\n")) out += c;
  }
  return out;
}

std::string modality_label(Modality modality) {
  return modality == Modality::other
             ? ""
             : presentation::label(presentation::Group::modality, name_of(modality));
}

/// Builds one report. Lives as long as its inputs.
class Printer {
 public:
  Printer(const DeliveryJob& job, const Report& report, const hl7::Sealed& sealed,
          const Directory& directory, const LocalClock& clock, DerivedByNode derived)
      : job_(job),
        exam_(job.record),
        report_(report),
        payload_(sealed),
        directory_(directory),
        clock_(clock),
        derived_(std::move(derived)) {}

  PrintedReport print(const PrintedStatus& status) && {
    add(Printed::metadata, hl7::timestamp(signed_at(report_)), "Compte rendu " + job_.exam_number);
    add(Printed::status, status.label, status.watermark, status.tone);
    add(Printed::page_footer, {},
        join_filled({"Examen " + job_.exam_number, prefixed("IPP ", payload_.identity.ipp),
                     status.label, "Confidentiel : secret médical"},
                    "  ·  "));
    letterhead();
    title();
    patient();
    exam();
    if (!status.headline.empty())
      add(Printed::notice, status.headline, status.explanation, status.tone);
    if (report_.kind == ReportKind::withdrawal) {
      add(Printed::section, "Motif du retrait", text_of(report_));
      signature(report_);
    } else if (!is_suspended()) {
      warnings();
      region_notices();
      changed_passages();
      texts();
      details();
    }
    return std::move(out_);
  }

 private:
  void add(Printed part, std::string_view label, std::string_view text,
           PrintedTone tone = PrintedTone::plain) {
    out_.items.push_back({part, hl7::spelled(label, hl7::Repertoire::unicode),
                          with_short_gaps(hl7::spelled(text, hl7::Repertoire::unicode)), tone});
  }
  void field(Printed part, std::string_view label, const std::string& text) {
    if (!text.empty()) add(part, label, text);
  }
  hl7::LocalTime signed_at(const Report& report) const {
    return clock_.at(job_.dates.utc(report.at));
  }

  void letterhead() {
    const auto hospital = identity_of(directory_, exam_.request.establishment, report_.revision);
    if (!hospital.name.empty()) {
      const std::string contact = join_filled(
          {prefixed("Tél. ", hospital.phone), prefixed("FINESS ", hospital.number)}, "  ·  ");
      add(Printed::hospital, hospital.display_name, join_filled({hospital.address, contact}, "\n"));
    }
    const auto centre = identity_of(directory_, report_.site, report_.revision);
    if (centre.name.empty()) return;
    add(Printed::service, "Garde de téléradiologie",
        join_filled({"Interprétation : " + centre.display_name, prefixed("Tél. ", centre.phone)},
                    "\n"));
  }

  bool is_suspended() const { return !message_outdated_by(report_, exam_).empty(); }

  Side ordered_side() const {
    hl7::ReportContent order;
    order.side = exam_.request.side;
    return hl7::side_to_report(payload_, order);
  }
  std::string side_label() const {
    constexpr const char* labels[] = {"", "CÔTÉ GAUCHE", "CÔTÉ DROIT", "BILATÉRAL"};
    return is_suspended() ? "" : labels[static_cast<std::size_t>(ordered_side()) % 4];
  }

  void title() {
    const Request& request = exam_.request;
    std::string asked = payload_.procedure.empty() ? request.procedure : payload_.procedure;
    if (hl7::is_side_disputed(payload_)) asked = hl7::without_side(asked);
    const std::string procedure = presentation::exam_name(request.modality, request.region, asked);
    const bool is_opinion = exam_.parent && exam_.purpose != Purpose::replacement;
    add(Printed::title, is_opinion ? "AVIS RADIOLOGIQUE" : "COMPTE RENDU D’IMAGERIE MÉDICALE",
        procedure.empty() ? "Examen d’imagerie" : procedure);
    add(Printed::side, side_label(), {});
  }

  void patient() {
    const hl7::Identity& who = payload_.identity;
    const bool has_two_names = !who.usual_name.empty() && !who.birth_name.empty() &&
                               !hl7::same_text(who.usual_name, who.birth_name);
    std::string name =
        join_filled({who.usual_name.empty() ? who.birth_name : who.usual_name, who.given}, " ");
    if (name.empty()) name = "Patient non identifié";
    const std::string birth = french_date(who.birth_date);
    add(Printed::patient_field, {}, name);
    if (has_two_names) add(Printed::patient_field, "Nom de naissance", who.birth_name);
    add(Printed::patient_field, "Date de naissance", birth.empty() ? "non transmise" : birth);
    field(Printed::patient_field, "Sexe",
          who.sex == "F"   ? "Féminin"
          : who.sex == "M" ? "Masculin"
                           : "");
    add(Printed::patient_field, "IPP", who.ipp.empty() ? "non transmis" : who.ipp);
    field(Printed::patient_field, "INS", who.ins);
    const char* born = who.sex == "F" ? "Née le " : who.sex == "M" ? "Né le " : "Né(e) le ";
    const auto& accessions = exam_.request.accessions;
    add(Printed::page_header, name,
        join_filled(
            {prefixed(born, birth), prefixed("IPP ", who.ipp), "Examen " + job_.exam_number,
             accessions.empty() ? "" : "N° d’accession " + accessions.front(), side_label()},
            "  ·  "));
  }

  void exam() {
    add(Printed::exam_field, {}, "Examen " + job_.exam_number);
    field(Printed::exam_field, "Réalisé le", french_time(exam_time(exam_, job_.dates, clock_)));
    field(Printed::exam_field, "Modalité", modality_label(exam_.request.modality));
    field(Printed::exam_field, "N° d’accession", join_filled(exam_.request.accessions, ", "));
    if (exam_.parent) {
      add(Printed::exam_field, "Examen d’origine", exam_number(directory_, exam_.parent));
    } else if (has_hospital_number(exam_.request.key)) {
      field(Printed::exam_field, "N° de demande", exam_.request.key.number);
    }
    field(Printed::exam_field, "Demandé par",
          join_filled({payload_.requester.given, payload_.requester.family}, " "));
  }

  void warnings() {
    const bool inherits = report_.kind == ReportKind::addendum && report_.critical.empty();
    const std::string critical = inherits ? critical_before(exam_, report_) : report_.critical;
    if (!critical.empty()) {
      add(Printed::critical, hl7::critical_finding_text(critical), {});
      add(Printed::notice, hl7::critical_finding_text(critical),
          "À communiquer sans délai au médecin qui prend en charge le patient.",
          PrintedTone::danger);
    }
    if (hl7::is_side_disputed(payload_)) {
      add(Printed::notice, "CÔTÉ À VÉRIFIER", std::string(hl7::disputed_side_warning),
          PrintedTone::danger);
    }
    if (report_.is_partial) {
      add(Printed::notice, "IMAGES NON LUES",
          hl7::unread_images_warning(report_.basis.images.count), PrintedTone::danger);
    }
    if (!is_version(report_.kind)) return;
    for (const std::string& finding : preliminary_findings(exam_, report_)) {
      add(Printed::notice, "LE COMPTE RENDU PRÉLIMINAIRE SIGNALAIT UN RÉSULTAT CRITIQUE", finding,
          PrintedTone::caution);
    }
  }

  /// The first page may show only one region, with a normal conclusion.
  void region_notices() {
    std::string text = text_of(report_);
    for (const Report* one : before(exam_, report_)) {
      if (report_.kind == ReportKind::addendum && one->kind != report_.kind) text = text_of(*one);
    }
    if (const std::string_view line = hl7::incomplete_line(text); !line.empty()) {
      const std::size_t stop = line.find(". ");
      add(Printed::notice, line.substr(0, stop), line.substr(stop + 2), PrintedTone::danger);
    }
    std::vector<std::string> titles;
    for (const RegionBlock& block : region_blocks(text)) {
      if (!block.heading.empty()) titles.emplace_back(block.title());
    }
    if (titles.size() < 2) return;
    add(Printed::notice, "COMPTE RENDU EN " + std::to_string(titles.size()) + " PARTIES",
        support::join(titles, ", ") + ". Chaque conclusion ne vaut que pour sa partie.");
  }

  std::vector<hl7::ChangedPassage> corrected_passages() const {
    std::vector<hl7::VersionText> earlier;
    for (const Report* one : before(exam_, report_)) {
      // An outdated text may be another patient's, like a withdrawn one.
      const bool is_void = !message_outdated_by(*one, exam_).empty();
      earlier.push_back({is_void ? ReportKind::withdrawal : one->kind, text_of(*one)});
    }
    return hl7::changed_passages(earlier, text_of(report_));
  }

  void changed_passages() {
    const bool is_correction = report_.kind == ReportKind::correction;
    std::vector<hl7::ChangedPassage> passages;
    if (is_correction) passages = corrected_passages();
    for (PreliminaryChange& one : preliminary_changes(exam_, report_)) {
      if (one.is_by_reviewer) passages.push_back(std::move(one.passage));
    }
    passages.append_range(derived_.dropped_passages ? *derived_.dropped_passages
                                                    : dropped_passages(exam_, report_));
    if (passages.empty()) return;
    add(Printed::divider,
        is_correction ? "CE QUI A CHANGÉ" : "CE QUI A CHANGÉ DEPUIS LE PRÉLIMINAIRE", {});
    for (const hl7::ChangedPassage& passage : passages) {
      add(Printed::section, passage.heading, {});
      change(!is_correction          ? "Préliminaire"
             : passage.after.empty() ? "Supprimé"
                                     : "Avant",
             passage.before, PrintedTone::plain);
      change(passage.before.empty() ? "Ajouté" : "Après", passage.after, PrintedTone::caution);
    }
    add(Printed::divider, is_correction ? "COMPTE RENDU RECTIFIÉ" : "COMPTE RENDU DÉFINITIF", {});
  }
  void change(const char* label, const std::vector<hl7::TextRun>& runs, PrintedTone tone) {
    if (runs.empty()) return;
    out_.items.push_back({Printed::change, label, {}, tone});
    for (const hl7::TextRun& run : runs) {
      const std::string mark(run.is_changed ? 1 : 0, printed_highlight);
      out_.items.back().text += mark + hl7::spelled(run.text, hl7::Repertoire::unicode) + mark;
    }
  }

  /// A correction from a console keeps an earlier addendum without its date.
  std::string heading_of(const hl7::TypedSection& section) const {
    if (section.heading != "ADDENDUM") return section.heading;
    for (const Report* one : before(exam_, report_)) {
      if (one->kind == ReportKind::addendum && section.text.starts_with(support::trim(one->text))) {
        return "ADDENDUM DU " + french_time(signed_at(*one));
      }
    }
    return section.heading;
  }

  /// An addendum comes with the texts that it completes, the newest first, each with its signer.
  void texts() {
    std::vector<const Report*> parts = before(exam_, report_);
    parts.push_back(&report_);
    for (auto at = parts.rbegin(); at != parts.rend() && (*at)->kind != ReportKind::withdrawal;
         ++at) {
      const Report& part = **at;
      if (report_.kind == ReportKind::addendum) {
        add(Printed::divider,
            (part.kind == ReportKind::addendum ? "ADDENDUM DU " : "COMPTE RENDU DU ") +
                french_date(hl7::timestamp(signed_at(part))) + " (VERSION " +
                std::to_string(part.version.value) + ")",
            {});
      }
      const std::string text = hl7::spelled(text_of(part), hl7::Repertoire::unicode);
      const std::string_view notice = hl7::incomplete_line(text);
      for (const RegionBlock& block : region_blocks(text)) {
        if (!block.heading.empty() || block.text != notice) region(block);
      }
      signature(part);
      if (part.kind != ReportKind::addendum) return;
    }
  }

  /// An ordinary report is one block without a heading.
  void region(const RegionBlock& block) {
    const std::string title(block.title());
    if (!title.empty())
      add(Printed::region, title, support::trim(block.heading.substr(title.size()), " -"));
    for (const hl7::TypedSection& section : hl7::typed_sections_of(block.text)) {
      if (section.is_conclusion) {
        add(Printed::conclusion, join_filled({section.heading, title}, " · "), section.text);
      } else {
        add(Printed::section, heading_of(section), section.text);
      }
    }
  }

  void signature(const Report& report) {
    const auto signer = identity_of(directory_, report.author, report.revision);
    const bool is_of_job = signer.name.empty() && &report == &report_;
    const std::string& name = is_of_job ? job_.author : signer.name;
    const std::string& rpps = is_of_job ? job_.author_rpps : signer.number;
    std::string colleagues;
    for (const hl7::RegionAuthor& one : hl7::co_authors(text_of(report), {name, rpps}))
      colleagues += "\nLecture partagée avec " + one.name;
    add(Printed::signature, name.empty() ? "Signataire absent de l’annuaire" : name,
        (rpps.empty() ? "RPPS non renseigné" : "RPPS " + rpps) + "\nSigné le " +
            french_time(signed_at(report)) + " (heure locale)" + colleagues);
  }

  void details() {
    auto all =
        hl7::exam_details(payload_, exam_.request.modality, exam_.dose, derived_.document_id);
    if (!exam_.request.studies.empty()) {
      all.push_back({"Étude DICOM", join_filled(exam_.request.studies, "\n")});
    }
    if (!all.empty()) add(Printed::divider, "INFORMATIONS TECHNIQUES", {});
    for (const hl7::ExamDetail& detail : all) {
      add(detail.is_link ? Printed::link : Printed::detail, detail.label, detail.text);
    }
  }

  const DeliveryJob& job_;
  const Exam& exam_;
  const Report& report_;
  const hl7::Sealed& payload_;
  const Directory& directory_;
  const LocalClock& clock_;
  DerivedByNode derived_;
  PrintedReport out_;
};

}  // namespace

Result<PrintedReport> printed_report(const DeliveryJob& job, const Directory& directory,
                                     const LocalClock& clock, PrintedAs copy,
                                     DerivedByNode derived) {
  const Exam& exam = job.record;
  const Report* report = delivery_kind(job.version) == DeliveryKind::chart_withdrawal
                             ? report_to_send(job)
                             : report_to_print(exam, job.version);
  if (report == nullptr) {
    return Error{Errc::not_found, "no report version " + std::to_string(job.version.value)};
  }
  const auto sealed = exam.request.sealed.empty() ? Result<hl7::Sealed>(hl7::Sealed{})
                                                  : hl7::unseal(exam.request.sealed);
  if (!sealed) return sealed.error();
  if (derived.document_id.empty() && !job.feed.empty() && report->version)
    derived.document_id = hl7::document_id(document_of(job, *report));
  return Printer(job, *report, *sealed, directory, clock, std::move(derived))
      .print(copy == PrintedAs::current_copy ? status_now(exam, *report)
                                             : status_as_signed(exam, *report));
}

}  // namespace vigie::delivery
