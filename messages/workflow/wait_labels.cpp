// The wording of waits (actors/core/views/waits.inc), and of instructions to a hospital.
#include "messages/workflow/labels.hpp"

namespace vigie::presentation {
namespace {

constexpr Label wait_label_rows[] = {
    {Group::wait, "order", "examen annoncé, demande attendue", "announced, order awaited"},
    {Group::wait, "regulator", "demande sans régulateur", "request without a regulator"},
    {Group::wait, "protocol", "demande prise, protocole attendu",
     "request claimed, protocol awaited"},
    {Group::wait, "answer", "question sans réponse de l'hôpital",
     "question not answered by the hospital"},
    {Group::wait, "scan", "examen non commencé", "scan not started"},
    {Group::wait, "images", "examen commencé, images attendues", "scan started, images awaited"},
    {Group::wait, "more_images", "images complémentaires attendues", "further images awaited"},
    {Group::wait, "hold", "mise en attente à lever", "hold to be lifted"},
    {Group::wait, "transfer", "transfert vers la salle commune inachevé",
     "transfer to the shared room not finished"},
    {Group::wait, "reader", "examen sans lecteur", "exam without a reader"},
    {Group::wait, "report", "compte rendu attendu", "report awaited"},
    {Group::wait, "final_report", "compte rendu définitif attendu", "final report awaited"},
    {Group::wait, "colleague", "compte rendu signé, lecture d'un confrère attendue",
     "report signed, a colleague's reading awaited"},
    {Group::wait, "delivery", "compte rendu non reçu par l'hôpital",
     "report not received by the hospital"},
    {Group::wait, "filing", "compte rendu non intégré au dossier", "report not filed in the chart"},
    {Group::wait, "revision", "examen rouvert, nouvelle version attendue",
     "reopened, new version awaited"},
    {Group::wait, "instruction", "consigne non reçue par l'hôpital",
     "instruction not received by the hospital"},
    {Group::wait, "message", "message non lu", "unread message"},
    {Group::wait, "cancellation", "demande d'annulation sans réponse",
     "request to cancel not answered"},
    {Group::wait, "late_report", "compte rendu tardif à arbitrer", "late report to settle"},
    {Group::instruction, "protocol", "Protocole", "Protocol"},
    {Group::instruction, "hold", "EXAMEN MIS EN ATTENTE", "EXAM PUT ON HOLD"},
    {Group::instruction, "resume", "Attente levée : l'examen peut reprendre",
     "Hold lifted: the exam can go on"},
    {Group::instruction, "question", "Question", "Question"},
    {Group::instruction, "message", "Message", "Message"},
    {Group::instruction, "more_images", "Images à compléter", "More images needed"},
    {Group::instruction, "cancellation", "EXAMEN ANNULÉ", "EXAM CANCELLED"},
    {Group::instruction, "second_opinion", "Second avis", "Second opinion"},
    {Group::instruction, "finding", "RÉSULTAT CRITIQUE, ABSENT DU COMPTE RENDU",
     "CRITICAL FINDING, NOT IN THE REPORT"},
    {Group::instruction, "report", "Résultat", "Result"},
    {Group::instruction, "correction", "COMPTE RENDU RECTIFIÉ", "CORRECTED REPORT"},
    {Group::instruction, "withdrawal", "COMPTE RENDU RETIRÉ", "WITHDRAWN REPORT"},
    {Group::receipt, "pending", "pas encore reçu par l'hôpital",
     "not yet received by the hospital"},
    {Group::receipt, "feed", "reçu par le système de l'hôpital",
     "received by the hospital's system"},
    {Group::receipt, "opened", "ouvert à l'hôpital", "opened at the hospital"},
    {Group::receipt, "acknowledged", "confirmé par l'hôpital", "confirmed by the hospital"},
    {Group::receipt, "phoned", "dit au téléphone", "given by phone"},
};

}  // namespace

std::span<const Label> wait_labels() { return wait_label_rows; }

std::string wait_label(std::string_view wait, Language language) {
  return label(has_label(Group::wait, wait) ? Group::wait : Group::task, wait, language);
}

}  // namespace vigie::presentation
