// The wording of problems: the table of kinds, and the next steps that they share.
#include <fmt/core.h>

#include <algorithm>
#include <iterator>

#include "messages/support/text.hpp"
#include "messages/workflow/problems.hpp"

namespace vigie::presentation {
namespace {

struct ProblemText {
  const char *english, *french;
  const char* in(Language language) const {
    return language == Language::french ? french : english;
  }
};

namespace next_step {
constexpr ProblemText restore{
    "Have the hospitals phone their requests. Start the stopped nodes; wipe and restore nothing.",
    "Faites téléphoner les demandes. Démarrez les nœuds arrêtés, sans rien effacer ni restaurer."};
constexpr ProblemText start{
    "Phone the centre. If its node has stopped, read `journalctl -u vigied` and start it.",
    "Appelez le centre. Si son nœud est arrêté, lisez `journalctl -u vigied` et démarrez-le."};
constexpr ProblemText network{
    "If the other nodes run, have the link to them repaired.",
    "Si les autres nœuds fonctionnent, faites réparer la liaison avec eux."};
constexpr ProblemText rejoin{
    "Rejoin the node, but only while the other centres are in service.",
    "Réintégrez le nœud, mais seulement si les autres centres sont en service."};
constexpr ProblemText log{"Read `journalctl -u vigied` at the centre, then follow the runbook.",
                          "Lisez `journalctl -u vigied` au centre, puis suivez la procédure."};
constexpr ProblemText disk{
    "Free space or correct the permissions. Delete no Vigie file, and do not restart the node.",
    "Libérez de la place ou corrigez les droits, sans supprimer de fichier Vigie ni redémarrer le "
    "nœud."};
constexpr ProblemText clocks{
    "Check `timedatectl` at each centre, then run `vigie clock`. Do not reboot.",
    "Vérifiez `timedatectl` dans chaque centre, puis lancez `vigie clock`. Ne redémarrez pas."};
constexpr ProblemText alone{
    "Phone the centre: it must have confirmed that it works alone, and have a reader logged in.",
    "Appelez le centre : l’autonomie doit y être confirmée, et un radiologue connecté."};
constexpr ProblemText hand_over{
    "Ask its readers to sign or release their local exams.",
    "Demandez à ses radiologues de signer ou de rendre leurs examens locaux."};
constexpr ProblemText board{
    "Send its users to another board. Read `journalctl -u vigie-board`, and start it.",
    "Orientez ses utilisateurs vers un autre tableau. Lisez `journalctl -u vigie-board` et "
    "démarrez-le."};
constexpr ProblemText renew{"Have the certificate's files replaced. Vigie needs no restart.",
                            "Faites remplacer les fichiers du certificat, sans redémarrer Vigie."};
constexpr ProblemText extend{
    "Have an administrator extend or remove it, in Administration > Expiries.",
    "Demandez la prolongation ou le retrait à un administrateur (Administration > Échéances)."};
constexpr ProblemText roster{"Import the next roster.", "Importez le prochain tableau de garde."};
constexpr ProblemText images{
    "Read `journalctl -u vigie-pacs`. Meanwhile a technologist can mark the images complete.",
    "Lisez `journalctl -u vigie-pacs`. En attendant, un manipulateur peut déclarer les images "
    "complètes."};
constexpr ProblemText result{"Phone the result to the hospital now.",
                             "Téléphonez le résultat à l’hôpital maintenant."};
constexpr ProblemText link{
    "Run `vigie incidents`, and call the hospital's IT department unless it blames a centre.",
    "Lancez `vigie incidents` et, si aucun centre n’est en cause, appelez l’informatique de "
    "l’hôpital."};
constexpr ProblemText phone{"Phone the hospital. The duty screen has the details.",
                            "Appelez l’hôpital. Le détail figure sur l’écran de garde."};
constexpr ProblemText staff{"Phone the staff on the roster, or call in others.",
                            "Appelez les médecins du planning, ou des renforts."};
constexpr ProblemText reader{"Phone its reader, or take the exam over on the duty screen.",
                             "Appelez son lecteur, ou retirez-lui l’examen sur l’écran de garde."};
constexpr ProblemText decide{"Open the duty screen: the exam's row offers the action.",
                             "Ouvrez l’écran de garde : la ligne de l’examen propose l’action."};
constexpr ProblemText duty{"Have another duty head take the duty.",
                           "Faites prendre la garde par un autre chef de garde."};
constexpr ProblemText monitoring{
    "Check Prometheus and Alertmanager at the centre, then run `vigie test-page` there as root.",
    "Vérifiez Prometheus et Alertmanager au centre, puis lancez-y `vigie test-page` en root."};
constexpr ProblemText runbook{"Follow the runbook.", "Suivez la procédure."};
}  // namespace next_step

enum class SeenBy : bool { all, centre };

struct ProblemRow {
  std::string_view kind;
  replies::Severity severity;
  replies::Responder role;
  SeenBy seen_by;
  ProblemText step;
  std::string_view runbook;
  ProblemText what;
};

using replies::Responder, replies::Severity;
// clang-format off
constexpr ProblemRow problem_rows[] = {
#define PROBLEM(kind, severity, role, by, step, page, ...) \
  {#kind, Severity::severity, Responder::role, SeenBy::by, next_step::step, page, {__VA_ARGS__}},
#include "messages/workflow/problem_kinds.inc"
#undef PROBLEM
};
// clang-format on

ProblemKind find_problem_row(std::string_view ProblemRow::* column, std::string_view value) {
  const auto* row = std::ranges::find(problem_rows, value, column);
  return row == std::end(problem_rows) ? ProblemKind::unrecognised
                                       : static_cast<ProblemKind>(row - problem_rows);
}

}  // namespace

ProblemKind problem_kind(std::string_view name) {
  return find_problem_row(&ProblemRow::kind, name);
}

std::optional<ProblemKind> prometheus_only_kind(std::string_view alert) {
  if (alert == "VigiePrometheusDown") return ProblemKind::not_watched;
  const ProblemKind kind = find_problem_row(&ProblemRow::runbook, support::lower_case(alert));
  return kind > ProblemKind::unrecognised ? std::optional(kind) : std::nullopt;
}

replies::Problem describe_problem(ProblemKind kind, const std::string& subject,
                                  const std::string& centre, const std::string& detail,
                                  Language language) {
  const ProblemRow& row = problem_rows[static_cast<std::size_t>(kind)];
  replies::Problem problem;
  problem.kind = row.kind;
  problem.severity = row.severity;
  problem.role = row.role;
  problem.subject = subject;
  problem.centre = centre;
  problem.scope = row.seen_by == SeenBy::centre && !centre.empty() ? centre : "federation";
  problem.what = fmt::format(fmt::runtime(row.what.in(language)), subject, detail);
  problem.step = row.step.in(language);
  problem.runbook = row.runbook.ends_with(".md") ? "ops/docs/" : "ops/docs/runbook-alerts.md#";
  problem.runbook += row.runbook;
  return problem;
}

}  // namespace vigie::presentation
