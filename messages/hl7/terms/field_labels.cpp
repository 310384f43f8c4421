#include "messages/hl7/terms/field_labels.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/field_values.hpp"
#include "messages/hl7/terms/side_words.hpp"

namespace vigie::hl7 {
namespace {

using PlaceLabel = std::pair<std::string_view, std::string_view>;

// Labels are merge keys in stored payloads: a changed label no longer replaces the old item.
constexpr PlaceLabel labels_of_fields[] = {{"MSH-7", "Date du message"},
                                           {"MSH-14", "Suite d'un autre message"},
                                           {"EVN-4", "Motif de l'événement"},
                                           {"PID-5", "Autre nom du patient"},
                                           {"PID-7", "Date de naissance"},
                                           {"PID-8", "Sexe"},
                                           {"PID-9", "Alias du patient"},
                                           {"PID-15", "Langue du patient"},
                                           {"PID-24", "Naissance multiple"},
                                           {"PID-29", "Date du décès"},
                                           {"PID-30", "Patient décédé"},
                                           {"PID-31", "Identité inconnue"},
                                           {"PID-32", "Statut de l'identité"},
                                           {"PID-35", "Espèce"},
                                           {"PID-36", "Race de l'animal"},
                                           {"PD1-1", "Dépendance"},
                                           {"PD1-2", "Mode de vie"},
                                           {"PD1-6", "Handicap"},
                                           {"PD1-7", "Directives anticipées"},
                                           {"PD1-8", "Don d'organes"},
                                           {"PD1-12", "Patient protégé"},
                                           {"PD1-15", "Directives anticipées"},
                                           {"NK1-2", "Personne à contacter"},
                                           {"NK1-3", "Lien avec le patient"},
                                           {"NK1-5", "Téléphone du contact"},
                                           {"NK1-6", "Téléphone professionnel du contact"},
                                           {"NK1-7", "Rôle du contact"},
                                           {"PV1-2", "Catégorie de patient"},
                                           {"PV1-3", "Localisation du patient"},
                                           {"PV1-4", "Type d'admission"},
                                           {"PV1-6", "Localisation précédente"},
                                           {"PV1-7", "Médecin responsable"},
                                           {"PV1-10", "Service"},
                                           {"PV1-14", "Provenance"},
                                           {"PV1-15", "État du patient"},
                                           {"PV1-16", "Patient protégé"},
                                           {"PV1-36", "Mode de sortie"},
                                           {"PV1-38", "Régime"},
                                           {"PV2-3", "Motif de la venue"},
                                           {"PV2-4", "Motif du transfert"},
                                           {"PV2-5", "Objets de valeur"},
                                           {"PV2-12", "Description de la venue"},
                                           {"PV2-25", "Priorité de la venue"},
                                           {"PV2-38", "Mode d'arrivée"},
                                           {"PV2-39", "Consommation de toxiques"},
                                           {"PV2-40", "Niveau de soins"},
                                           {"PV2-41", "Précaution"},
                                           {"PV2-42", "État clinique"},
                                           {"PV2-43", "Directives anticipées"},
                                           {"PV2-45", "Directives anticipées"},
                                           {"ORC-5", "État de la demande"},
                                           {"ORC-7", "Planification"},
                                           {"ORC-12", "Prescripteur"},
                                           {"ORC-14", "Autre numéro de rappel"},
                                           {"ORC-16", "Motif"},
                                           {"ORC-25", "Précision sur l'état de la demande"},
                                           {"ORC-28", "Confidentialité"},
                                           {"ORC-31", "Examen parent"},
                                           {"OBR-4", "Examen demandé"},
                                           {"OBR-5", "Priorité"},
                                           {"OBR-9", "Volume"},
                                           {"OBR-12", "Risque signalé"},
                                           {"OBR-13", "Renseignements cliniques"},
                                           {"OBR-15", "Site anatomique"},
                                           {"OBR-16", "Prescripteur"},
                                           {"OBR-17", "Autre numéro de rappel"},
                                           {"OBR-24", "Modalité ou service"},
                                           {"OBR-27", "Planification"},
                                           {"OBR-30", "Mode de transport"},
                                           {"OBR-31", "Indication"},
                                           {"OBR-38", "Logistique du transport"},
                                           {"OBR-39", "Commentaire"},
                                           {"OBR-40", "Responsable du transport"},
                                           {"OBR-41", "Transport organisé"},
                                           {"OBR-42", "Accompagnement"},
                                           {"OBR-43", "Commentaire sur le transport"},
                                           {"OBR-44", "Acte"},
                                           {"OBR-45", "Précision sur l'acte"},
                                           {"OBR-46", "Précision du demandeur"},
                                           {"OBR-47", "Précision du service d'imagerie"},
                                           {"OBR-48", "Motif de répétition de l'acte"},
                                           {"OBR-49", "Remise du résultat"},
                                           {"OBR-50", "Examen parent"},
                                           {"TQ1-2", "Quantité"},
                                           {"TQ1-3", "Répétition"},
                                           {"TQ1-4", "Heure"},
                                           {"TQ1-5", "Délai"},
                                           {"TQ1-7", "Début souhaité"},
                                           {"TQ1-8", "Fin souhaitée"},
                                           {"TQ1-9", "Priorité"},
                                           {"TQ1-10", "Condition"},
                                           {"TQ1-13", "Durée"},
                                           {"TQ1-14", "Nombre de répétitions"},
                                           {"IPC-5", "Modalité"},
                                           {"IPC-6", "Protocole prévu"},
                                           {"OBX-3", "Intitulé"},
                                           {"OBX-5", "Valeur"},
                                           {"OBX-6", "Unité"},
                                           {"OBX-7", "Valeurs de référence"},
                                           {"OBX-8", "Interprétation"},
                                           {"OBX-9", "Probabilité"},
                                           {"OBX-11", "Statut"},
                                           {"OBX-14", "Date"},
                                           {"OBX-17", "Méthode"},
                                           {"OBX-20", "Site anatomique"},
                                           {"NTE-4", "Type de commentaire"},
                                           {"NTE-5", "Auteur du commentaire"},
                                           {"AL1-3", "Allergène"},
                                           {"AL1-4", "Sévérité"},
                                           {"AL1-5", "Réaction"},
                                           {"IAM-3", "Allergène"},
                                           {"IAM-4", "Sévérité"},
                                           {"IAM-5", "Réaction"},
                                           {"IAM-11", "Date de début"},
                                           {"IAM-12", "Début"},
                                           {"DG1-3", "Diagnostic"},
                                           {"ACC-1", "Date de l'accident"},
                                           {"ACC-2", "Type d'accident"},
                                           {"ACC-3", "Lieu de l'accident"},
                                           {"PR1-3", "Intervention"},
                                           {"PR1-4", "Intervention"},
                                           {"PR1-5", "Date de l'intervention"}};

constexpr PlaceLabel labels_of_segments[] = {{"MSH", "En-tête du message"},
                                             {"EVN", "Événement"},
                                             {"PID", "Patient"},
                                             {"PD1", "Patient"},
                                             {"NK1", "Personne à contacter"},
                                             {"PV1", "Séjour"},
                                             {"PV2", "Séjour"},
                                             {"ORC", "Demande"},
                                             {"OBR", "Examen"},
                                             {"TQ1", "Planification"},
                                             {"TQ2", "Planification"},
                                             {"IPC", "Examen"},
                                             {"OBX", "Observation"},
                                             {"NTE", "Commentaire"},
                                             {"AL1", "Allergie"},
                                             {"IAM", "Allergie"},
                                             {"DG1", "Diagnostic"},
                                             {"ACC", "Accident"},
                                             {"DB1", "Handicap"},
                                             {"PR1", "Intervention"},
                                             {"CTD", "Contact"},
                                             {"RXO", "Médicament"},
                                             {"RXE", "Médicament"},
                                             {"RXA", "Médicament"},
                                             {"RXR", "Voie d'administration"},
                                             {"SPM", "Prélèvement"},
                                             {"ADD", "Suite d'un autre message"},
                                             {"DSC", "Suite dans un autre message"}};

struct CodeInFrench {
  std::string_view place, code, words;
};
constexpr CodeInFrench codes_in_french[] = {
    {"OBR-30", "CART", "brancard"},
    {"OBR-30", "WHLC", "fauteuil roulant"},
    {"OBR-30", "PORT", "au lit du patient"},
    {"OBR-41", "N", "non"},
    {"NK1-3", "SPO", "conjoint"},
    {"NK1-3", "DOM", "concubin"},
    {"NK1-3", "CHD", "enfant"},
    {"NK1-3", "MTH", "mère"},
    {"NK1-3", "FTH", "père"},
    {"NK1-3", "PAR", "parent"},
    {"NK1-3", "BRO", "frère"},
    {"NK1-3", "SIS", "sœur"},
    {"NK1-3", "SIB", "frère ou sœur"},
    {"NK1-3", "GRD", "tuteur"},
    {"NK1-3", "GRP", "grand-parent"},
    {"NK1-3", "GCH", "petit-enfant"},
    {"NK1-3", "EXF", "famille"},
    {"NK1-3", "FND", "ami"},
    {"NK1-3", "EMC", "contact d'urgence"},
    {"NK1-7", "K", "personne de confiance"},
    {"NK1-7", "C", "personne à prévenir"},
    {"NK1-7", "N", "proche parent"},
    {"NK1-7", "E", "employeur"},
    {"PID-32", "DOUB", "doublon"},
    {"PID-32", "DPOT", "doublon possible"},
    {"PID-32", "COLP", "collision possible"},
    {"PID-32", "COLV", "collision avérée"},
    {"PID-32", "DESA", "désactivée"},
    {"PID-32", "CACH", "confidentielle"},
    {"PV2-25", "1", "urgence"},
    {"PV2-25", "2", "urgente"},
    {"PV2-25", "3", "programmée"},
    {"PV2-22", "Y", "oui"},
    {"OBX-5", "Y", "oui"},
    {"OBX-5", "N", "non"},
    {"OBX-5", "UNK", "inconnu"},
    {"OBX-5", "ASKU", "inconnu"},
    {"OBX-5", "NI", "non renseigné"},
    {"OBX-5", "NASK", "non demandé"},
    {"OBX-5", "373066001", "oui"},
    {"OBX-5", "373067005", "non"},
    {"OBX-5", "261665006", "inconnu"},
    {"OBX-5", "77386006", "enceinte"},
    {"OBX-5", "60001007", "non enceinte"},
    {"OBX-5", "10828004", "positif"},
    {"OBX-5", "260385009", "négatif"},
    {"OBR-42", "R", "nécessaire"},
    {"PID-24", "Y", "oui"},
    {"PID-32", "DOUT", "douteuse"},
    {"PID-32", "FICT", "fictive"},
    {"PID-32", "ANOM", "anonyme"},
    {"PID-32", "HOMD", "homonyme détecté"},
    {"PID-32", "HOMA", "homonyme avéré"},
    {"PID-32", "USUR", "usurpée"},
    {"PID-30", "Y", "oui"},
    {"PID-31", "Y", "oui"},
    {"PD1-12", "Y", "oui"},
    {"PV1-16", "Y", "oui"},
    {"PV1-2", "B", "obstétrique"},
    {"PV1-4", "A", "accident"},
    {"PV1-4", "L", "accouchement"},
    {"PV1-4", "N", "nouveau-né"},
    {"PV1-15", "A1", "marche avec une aide"},
    {"PV1-15", "A2", "en fauteuil ou sur brancard"},
    {"PV1-15", "A3", "comateux"},
    {"PV1-15", "A4", "désorienté"},
    {"PV1-15", "A5", "malvoyant"},
    {"PV1-15", "A6", "malentendant"},
    {"PV1-15", "A7", "trouble de la parole"},
    {"PV1-15", "A8", "barrière de la langue"},
    {"PV1-15", "A9", "autonomie inconnue"},
    {"PV1-15", "B1", "sous oxygène"},
    {"PV1-15", "B2", "appareillé (sondes, perfusions, cathéters)"},
    {"PV1-15", "B3", "amputé"},
    {"PV1-15", "B4", "mastectomie"},
    {"PV1-15", "B5", "paraplégique"},
    {"PV1-15", "B6", "enceinte"},
    {"PV2-41", "A", "agressif"},
    {"PV2-41", "B", "aveugle"},
    {"PV2-41", "C", "confus"},
    {"PV2-41", "D", "sourd"},
    {"PV2-41", "I", "perfusé"},
    {"PV2-41", "N", "ne pas réanimer"},
    {"PV2-41", "P", "paraplégique"},
    {"ORC-5", "HD", "suspendue"},
    {"ORC-7", "R", "routine"},
    {"OBR-5", "R", "routine"},
    {"OBR-27", "R", "routine"},
    {"TQ1-9", "R", "routine"},
    {"ORC-7", "A", "dès que possible"},
    {"OBR-5", "A", "dès que possible"},
    {"OBR-27", "A", "dès que possible"},
    {"TQ1-9", "A", "dès que possible"},
    {"ORC-14", "FX", "fax"},
    {"OBR-17", "FX", "fax"},
    {"OBX-8", "H", "élevé"},
    {"OBX-8", "HH", "TRÈS ÉLEVÉ"},
    {"OBX-8", "L", "bas"},
    {"OBX-8", "LL", "TRÈS BAS"},
    {"OBX-8", "A", "anormal"},
    {"OBX-8", "AA", "TRÈS ANORMAL"},
    {"OBX-8", ">", "au-dessus de la plage de mesure"},
    {"OBX-8", "<", "au-dessous de la plage de mesure"},
    {"OBX-11", "P", "provisoire"},
    {"OBX-11", "R", "non validé"},
    {"OBX-11", "S", "partiel"},
    {"OBX-11", "I", "en attente"},
    {"OBX-11", "X", "non obtenu"},
    {"OBX-11", "N", "non recherché"},
    {"AL1-2", "MC", "contre-indication"},
    {"IAM-2", "MC", "contre-indication"},
    {"IAM-9", "AD", "effet indésirable"},
    {"IAM-9", "AL", "allergie"},
    {"IAM-9", "CT", "contre-indication"},
    {"IAM-9", "IN", "intolérance"},
    {"IAM-17", "C", "confirmée"},
    {"IAM-17", "U", "non confirmée"},
    {"IAM-17", "P", "en cours de vérification"},
    {"IAM-17", "S", "suspectée"},
    {"IAM-17", "D", "douteuse"},
    {"IAM-17", "I", "inactive"},
    {"IAM-17", "E", "erronée"}};

constexpr std::string_view standard_label_words =
    "ACCES ACTE ADMINISTRE ANATOMIQUE ANNULATION ANTECEDENT ANTECEDENTS APPAREIL BODY CADRE CODE "
    "COMPLEMENT CORPOREL CREA CREAT CREATININE CREATININEMIE DANS DE DEMANDE DICOM DRIMBOX DU "
    "EXAMEN "
    "EXAMINEE GENERAL GROSSESSE HEALTH HEIGHT HISTORY IMAGERIE IN INFORMATION INSTANCE LA LE "
    "LOCALISATION LORS MASS MEDICAUX MODALITE MOLES NARRATIVE OF OR OU PARTIELLE PATIENT PLASMA "
    "POIDS POST POUR PREGNANCY PREVUE PRODUIT REALISEE REALISER REGION SERUM STATUS STATUT STUDY "
    "TAILLE TRANSMISSION UID UN UNE URL UTILISE UTILISEE VISIONNEUSE VOLUME WEIGHT";

}  // namespace

std::string place_name(std::string_view segment, int field, int occurrence) {
  const std::string index = occurrence > 1 ? "[" + std::to_string(occurrence) + "]" : "";
  return std::string(segment) + index + "-" + std::to_string(field);
}

std::string_view field_label(std::string_view segment, int field) {
  const std::string place = place_name(segment, field);
  for (const auto& [known, label] : labels_of_fields) {
    if (known == place) {
      return label;
    }
  }
  return {};
}

std::string_view segment_label(std::string_view segment) {
  for (const auto& [known, label] : labels_of_segments) {
    if (known == segment) {
      return label;
    }
  }
  return "Information de l'établissement";
}

std::string code_in_french(std::string_view segment, int field, std::string_view code) {
  const std::string place = place_name(segment, field);
  for (const CodeInFrench& known : codes_in_french) {
    if (known.code == code && known.place == place) {
      return std::string(known.words);
    }
  }
  return std::string(code);
}

bool is_standard_label(std::string_view label) {
  constexpr std::size_t examined_bytes_max = 512;
  if (label.size() > examined_bytes_max) {
    return false;
  }
  const std::string text = capitals(label);
  const auto words = split(text, ' ', examined_bytes_max);
  // "D" and "L" are French articles; a last single letter may be a side.
  return std::all_of(words.begin(), words.end(), [&](const std::string_view& word) {
    return is_one_of(word, standard_label_words) ||
           (word.size() == 1 && words.size() == 1 && side_alone(word) == Side::none) ||
           (is_one_of(word, "A D L") && &word != &words.back());
  });
}

}  // namespace vigie::hl7
