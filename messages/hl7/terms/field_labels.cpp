#include "messages/hl7/terms/field_labels.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>

#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/field_values.hpp"
#include "messages/hl7/terms/side_words.hpp"

namespace vigie::hl7 {
namespace {

struct PlaceLabel {
  std::string_view place, words, english;
};

// Labels are merge keys in stored payloads: a changed label no longer replaces the old item.
constexpr PlaceLabel labels_of_fields[] = {
    {"MSH-7", "Date du message", "Message date"},
    {"MSH-14", "Suite d'un autre message", "Continues another message"},
    {"EVN-4", "Motif de l'événement", "Reason for the event"},
    {"PID-5", "Autre nom du patient", "Patient's other name"},
    {"PID-7", "Date de naissance", "Date of birth"},
    {"PID-8", "Sexe", "Sex"},
    {"PID-9", "Alias du patient", "Patient's alias"},
    {"PID-15", "Langue du patient", "Patient's language"},
    {"PID-24", "Naissance multiple", "Multiple birth"},
    {"PID-29", "Date du décès", "Date of death"},
    {"PID-30", "Patient décédé", "Patient has died"},
    {"PID-31", "Identité inconnue", "Identity unknown"},
    {"PID-32", "Statut de l'identité", "Identity status"},
    {"PID-35", "Espèce", "Species"},
    {"PID-36", "Race de l'animal", "Breed"},
    {"PD1-1", "Dépendance", "Dependency"},
    {"PD1-2", "Mode de vie", "Living arrangement"},
    {"PD1-6", "Handicap", "Disability"},
    {"PD1-7", "Directives anticipées", "Advance directives"},
    {"PD1-8", "Don d'organes", "Organ donor"},
    {"PD1-12", "Patient protégé", "Protected patient"},
    {"PD1-15", "Directives anticipées", "Advance directives"},
    {"NK1-2", "Personne à contacter", "Contact person"},
    {"NK1-3", "Lien avec le patient", "Relationship"},
    {"NK1-5", "Téléphone du contact", "Contact's phone"},
    {"NK1-6", "Téléphone professionnel du contact", "Contact's work phone"},
    {"NK1-7", "Rôle du contact", "Contact's role"},
    {"PV1-2", "Catégorie de patient", "Patient class"},
    {"PV1-3", "Localisation du patient", "Patient's location"},
    {"PV1-4", "Type d'admission", "Admission type"},
    {"PV1-6", "Localisation précédente", "Previous location"},
    {"PV1-7", "Médecin responsable", "Attending doctor"},
    {"PV1-10", "Service", "Department"},
    {"PV1-14", "Provenance", "Admitted from"},
    {"PV1-15", "État du patient", "Patient's condition"},
    {"PV1-16", "Patient protégé", "Protected patient"},
    {"PV1-36", "Mode de sortie", "Discharge mode"},
    {"PV1-38", "Régime", "Diet"},
    {"PV2-3", "Motif de la venue", "Reason for the visit"},
    {"PV2-4", "Motif du transfert", "Reason for the transfer"},
    {"PV2-5", "Objets de valeur", "Valuables"},
    {"PV2-12", "Description de la venue", "Visit description"},
    {"PV2-25", "Priorité de la venue", "Visit priority"},
    {"PV2-38", "Mode d'arrivée", "Mode of arrival"},
    {"PV2-39", "Consommation de toxiques", "Substance use"},
    {"PV2-40", "Niveau de soins", "Level of care"},
    {"PV2-41", "Précaution", "Precaution"},
    {"PV2-42", "État clinique", "Clinical condition"},
    {"PV2-43", "Directives anticipées", "Advance directives"},
    {"PV2-45", "Directives anticipées", "Advance directives"},
    {"ORC-5", "État de la demande", "Request status"},
    {"ORC-7", "Planification", "Scheduling"},
    {"ORC-12", "Prescripteur", "Requester"},
    {"ORC-14", "Autre numéro de rappel", "Other call-back number"},
    {"ORC-16", "Motif", "Reason"},
    {"ORC-25", "Précision sur l'état de la demande", "Status detail"},
    {"ORC-28", "Confidentialité", "Confidentiality"},
    {"ORC-31", "Examen parent", "Parent exam"},
    {"OBR-4", "Examen demandé", "Exam requested"},
    {"OBR-5", "Priorité", "Priority"},
    {"OBR-9", "Volume", "Volume"},
    {"OBR-12", "Risque signalé", "Reported danger"},
    {"OBR-13", "Renseignements cliniques", "Clinical information"},
    {"OBR-15", "Site anatomique", "Body site"},
    {"OBR-16", "Prescripteur", "Requester"},
    {"OBR-17", "Autre numéro de rappel", "Other call-back number"},
    {"OBR-24", "Modalité ou service", "Modality or department"},
    {"OBR-27", "Planification", "Scheduling"},
    {"OBR-30", "Mode de transport", "Transport mode"},
    {"OBR-31", "Indication", "Indication"},
    {"OBR-38", "Logistique du transport", "Transport logistics"},
    {"OBR-39", "Commentaire", "Comment"},
    {"OBR-40", "Responsable du transport", "Transport arranged by"},
    {"OBR-41", "Transport organisé", "Transport arranged"},
    {"OBR-42", "Accompagnement", "Escort"},
    {"OBR-43", "Commentaire sur le transport", "Transport comment"},
    {"OBR-44", "Acte", "Procedure"},
    {"OBR-45", "Précision sur l'acte", "Procedure detail"},
    {"OBR-46", "Précision du demandeur", "Requester's detail"},
    {"OBR-47", "Précision du service d'imagerie", "Imaging department's detail"},
    {"OBR-48", "Motif de répétition de l'acte", "Reason for repeating"},
    {"OBR-49", "Remise du résultat", "Result handling"},
    {"OBR-50", "Examen parent", "Parent exam"},
    {"TQ1-2", "Quantité", "Quantity"},
    {"TQ1-3", "Répétition", "Repetition"},
    {"TQ1-4", "Heure", "Time"},
    {"TQ1-5", "Délai", "Interval"},
    {"TQ1-7", "Début souhaité", "Wanted start"},
    {"TQ1-8", "Fin souhaitée", "Wanted end"},
    {"TQ1-9", "Priorité", "Priority"},
    {"TQ1-10", "Condition", "Condition"},
    {"TQ1-13", "Durée", "Duration"},
    {"TQ1-14", "Nombre de répétitions", "Repetitions"},
    {"IPC-5", "Modalité", "Modality"},
    {"IPC-6", "Protocole prévu", "Planned protocol"},
    {"OBX-3", "Intitulé", "Name"},
    {"OBX-5", "Valeur", "Value"},
    {"OBX-6", "Unité", "Unit"},
    {"OBX-7", "Valeurs de référence", "Reference range"},
    {"OBX-8", "Interprétation", "Interpretation"},
    {"OBX-9", "Probabilité", "Probability"},
    {"OBX-11", "Statut", "Status"},
    {"OBX-14", "Date", "Date"},
    {"OBX-17", "Méthode", "Method"},
    {"OBX-20", "Site anatomique", "Body site"},
    {"NTE-4", "Type de commentaire", "Comment type"},
    {"NTE-5", "Auteur du commentaire", "Comment's author"},
    {"AL1-3", "Allergène", "Allergen"},
    {"AL1-4", "Sévérité", "Severity"},
    {"AL1-5", "Réaction", "Reaction"},
    {"IAM-3", "Allergène", "Allergen"},
    {"IAM-4", "Sévérité", "Severity"},
    {"IAM-5", "Réaction", "Reaction"},
    {"IAM-11", "Date de début", "Onset date"},
    {"IAM-12", "Début", "Onset"},
    {"DG1-3", "Diagnostic", "Diagnosis"},
    {"ACC-1", "Date de l'accident", "Accident date"},
    {"ACC-2", "Type d'accident", "Accident type"},
    {"ACC-3", "Lieu de l'accident", "Accident location"},
    {"PR1-3", "Intervention", "Operation"},
    {"PR1-4", "Intervention", "Operation"},
    {"PR1-5", "Date de l'intervention", "Operation date"}};

constexpr PlaceLabel labels_of_segments[] = {
    {"MSH", "En-tête du message", "Message header"},
    {"EVN", "Événement", "Event"},
    {"PID", "Patient", "Patient"},
    {"PD1", "Patient", "Patient"},
    {"NK1", "Personne à contacter", "Contact person"},
    {"PV1", "Séjour", "Stay"},
    {"PV2", "Séjour", "Stay"},
    {"ORC", "Demande", "Request"},
    {"OBR", "Examen", "Exam"},
    {"TQ1", "Planification", "Scheduling"},
    {"TQ2", "Planification", "Scheduling"},
    {"IPC", "Examen", "Exam"},
    {"OBX", "Observation", "Observation"},
    {"NTE", "Commentaire", "Comment"},
    {"AL1", "Allergie", "Allergy"},
    {"IAM", "Allergie", "Allergy"},
    {"DG1", "Diagnostic", "Diagnosis"},
    {"ACC", "Accident", "Accident"},
    {"DB1", "Handicap", "Disability"},
    {"PR1", "Intervention", "Operation"},
    {"CTD", "Contact", "Contact"},
    {"RXO", "Médicament", "Medication"},
    {"RXE", "Médicament", "Medication"},
    {"RXA", "Médicament", "Medication"},
    {"RXR", "Voie d'administration", "Route"},
    {"SPM", "Prélèvement", "Specimen"},
    {"ADD", "Suite d'un autre message", "Continues another message"},
    {"DSC", "Suite dans un autre message", "Continued in another message"}};

struct CodeInFrench {
  std::string_view place, code, words, english;
};
constexpr CodeInFrench codes_in_french[] = {
    {"OBR-30", "CART", "brancard", "stretcher"},
    {"OBR-30", "WHLC", "fauteuil roulant", "wheelchair"},
    {"OBR-30", "PORT", "au lit du patient", "at the bedside"},
    {"OBR-41", "N", "non", "no"},
    {"NK1-3", "SPO", "conjoint", "spouse"},
    {"NK1-3", "DOM", "concubin", "partner"},
    {"NK1-3", "CHD", "enfant", "child"},
    {"NK1-3", "MTH", "mère", "mother"},
    {"NK1-3", "FTH", "père", "father"},
    {"NK1-3", "PAR", "parent", "parent"},
    {"NK1-3", "BRO", "frère", "brother"},
    {"NK1-3", "SIS", "sœur", "sister"},
    {"NK1-3", "SIB", "frère ou sœur", "sibling"},
    {"NK1-3", "GRD", "tuteur", "guardian"},
    {"NK1-3", "GRP", "grand-parent", "grandparent"},
    {"NK1-3", "GCH", "petit-enfant", "grandchild"},
    {"NK1-3", "EXF", "famille", "family"},
    {"NK1-3", "FND", "ami", "friend"},
    {"NK1-3", "EMC", "contact d'urgence", "emergency contact"},
    {"NK1-7", "K", "personne de confiance", "trusted person"},
    {"NK1-7", "C", "personne à prévenir", "person to notify"},
    {"NK1-7", "N", "proche parent", "next of kin"},
    {"NK1-7", "E", "employeur", "employer"},
    {"PID-32", "DOUB", "doublon", "duplicate"},
    {"PID-32", "DPOT", "doublon possible", "possible duplicate"},
    {"PID-32", "COLP", "collision possible", "possible collision"},
    {"PID-32", "COLV", "collision avérée", "confirmed collision"},
    {"PID-32", "DESA", "désactivée", "deactivated"},
    {"PID-32", "CACH", "confidentielle", "confidential"},
    {"PV2-25", "1", "urgence", "emergency"},
    {"PV2-25", "2", "urgente", "urgent"},
    {"PV2-25", "3", "programmée", "elective"},
    {"PV2-22", "Y", "oui", "yes"},
    {"OBX-5", "Y", "oui", "yes"},
    {"OBX-5", "N", "non", "no"},
    {"OBX-5", "UNK", "inconnu", "unknown"},
    {"OBX-5", "ASKU", "inconnu", "unknown"},
    {"OBX-5", "NI", "non renseigné", "not given"},
    {"OBX-5", "NASK", "non demandé", "not asked"},
    {"OBX-5", "373066001", "oui", "yes"},
    {"OBX-5", "373067005", "non", "no"},
    {"OBX-5", "261665006", "inconnu", "unknown"},
    {"OBX-5", "77386006", "enceinte", "pregnant"},
    {"OBX-5", "60001007", "non enceinte", "not pregnant"},
    {"OBX-5", "10828004", "positif", "positive"},
    {"OBX-5", "260385009", "négatif", "negative"},
    {"OBR-42", "R", "nécessaire", "required"},
    {"PID-24", "Y", "oui", "yes"},
    {"PID-32", "DOUT", "douteuse", "doubtful"},
    {"PID-32", "FICT", "fictive", "fictitious"},
    {"PID-32", "ANOM", "anonyme", "anonymous"},
    {"PID-32", "HOMD", "homonyme détecté", "namesake detected"},
    {"PID-32", "HOMA", "homonyme avéré", "namesake confirmed"},
    {"PID-32", "USUR", "usurpée", "stolen"},
    {"PID-30", "Y", "oui", "yes"},
    {"PID-31", "Y", "oui", "yes"},
    {"PD1-12", "Y", "oui", "yes"},
    {"PV1-16", "Y", "oui", "yes"},
    {"PV1-2", "B", "obstétrique", "obstetrics"},
    {"PV1-4", "A", "accident", "accident"},
    {"PV1-4", "L", "accouchement", "labour"},
    {"PV1-4", "N", "nouveau-né", "newborn"},
    {"PV1-15", "A1", "marche avec une aide", "walks with an aid"},
    {"PV1-15", "A2", "en fauteuil ou sur brancard", "in a wheelchair or on a stretcher"},
    {"PV1-15", "A3", "comateux", "comatose"},
    {"PV1-15", "A4", "désorienté", "disoriented"},
    {"PV1-15", "A5", "malvoyant", "sight impaired"},
    {"PV1-15", "A6", "malentendant", "hearing impaired"},
    {"PV1-15", "A7", "trouble de la parole", "speech impaired"},
    {"PV1-15", "A8", "barrière de la langue", "language barrier"},
    {"PV1-15", "A9", "autonomie inconnue", "autonomy unknown"},
    {"PV1-15", "B1", "sous oxygène", "on oxygen"},
    {"PV1-15", "B2", "appareillé (sondes, perfusions, cathéters)",
     "with tubes, drips or catheters"},
    {"PV1-15", "B3", "amputé", "amputee"},
    {"PV1-15", "B4", "mastectomie", "mastectomy"},
    {"PV1-15", "B5", "paraplégique", "paraplegic"},
    {"PV1-15", "B6", "enceinte", "pregnant"},
    {"PV2-41", "A", "agressif", "aggressive"},
    {"PV2-41", "B", "aveugle", "blind"},
    {"PV2-41", "C", "confus", "confused"},
    {"PV2-41", "D", "sourd", "deaf"},
    {"PV2-41", "I", "perfusé", "on a drip"},
    {"PV2-41", "N", "ne pas réanimer", "do not resuscitate"},
    {"PV2-41", "P", "paraplégique", "paraplegic"},
    {"ORC-5", "HD", "suspendue", "on hold"},
    {"ORC-7", "R", "routine", "routine"},
    {"OBR-5", "R", "routine", "routine"},
    {"OBR-27", "R", "routine", "routine"},
    {"TQ1-9", "R", "routine", "routine"},
    {"ORC-7", "A", "dès que possible", "as soon as possible"},
    {"OBR-5", "A", "dès que possible", "as soon as possible"},
    {"OBR-27", "A", "dès que possible", "as soon as possible"},
    {"TQ1-9", "A", "dès que possible", "as soon as possible"},
    {"ORC-14", "FX", "fax", "fax"},
    {"OBR-17", "FX", "fax", "fax"},
    {"OBX-8", "H", "élevé", "high"},
    {"OBX-8", "HH", "TRÈS ÉLEVÉ", "VERY HIGH"},
    {"OBX-8", "L", "bas", "low"},
    {"OBX-8", "LL", "TRÈS BAS", "VERY LOW"},
    {"OBX-8", "A", "anormal", "abnormal"},
    {"OBX-8", "AA", "TRÈS ANORMAL", "VERY ABNORMAL"},
    {"OBX-8", ">", "au-dessus de la plage de mesure", "above the measuring range"},
    {"OBX-8", "<", "au-dessous de la plage de mesure", "below the measuring range"},
    {"OBX-11", "P", "provisoire", "preliminary"},
    {"OBX-11", "R", "non validé", "not validated"},
    {"OBX-11", "S", "partiel", "partial"},
    {"OBX-11", "I", "en attente", "pending"},
    {"OBX-11", "X", "non obtenu", "not obtained"},
    {"OBX-11", "N", "non recherché", "not sought"},
    {"AL1-2", "MC", "contre-indication", "contraindication"},
    {"IAM-2", "MC", "contre-indication", "contraindication"},
    {"IAM-9", "AD", "effet indésirable", "adverse reaction"},
    {"IAM-9", "AL", "allergie", "allergy"},
    {"IAM-9", "CT", "contre-indication", "contraindication"},
    {"IAM-9", "IN", "intolérance", "intolerance"},
    {"IAM-17", "C", "confirmée", "confirmed"},
    {"IAM-17", "U", "non confirmée", "unconfirmed"},
    {"IAM-17", "P", "en cours de vérification", "being checked"},
    {"IAM-17", "S", "suspectée", "suspected"},
    {"IAM-17", "D", "douteuse", "doubtful"},
    {"IAM-17", "I", "inactive", "inactive"},
    {"IAM-17", "E", "erronée", "erroneous"}};

// clang-format off
constexpr std::pair<std::string_view, std::string_view> words_of_items[] = {
    {"Oui", "Yes"}, {"Non", "No"}, {"non précisé", "not stated"}, {"retiré", "removed"},
    {"gauche", "left"}, {"droit", "right"}, {"bilatéral", "both sides"}, {"sans côté", "no side"},
    {"côté gauche", "left side"}, {"côté droit", "right side"}, {"des deux côtés", "both sides"},
    {"sévère", "severe"}, {"modérée", "moderate"}, {"légère", "mild"}, {"TDM", "CT"},
    {"IRM", "MRI"}, {"Côté", "Side"}, {"Région", "Region"}, {"Urgence", "Urgency"},
    {"Consigne", "Instruction"}, {"Antécédents", "History"}, {"Grossesse", "Pregnancy"},
    {"Créatinine", "Creatinine"}, {"DFG", "GFR"}, {"Clairance", "Clearance"}, {"Poids", "Weight"},
    {"Taille", "Height"}, {"Produit", "Product"}, {"Appareil", "Device"},
    {"Souhaité pour", "Wanted for"}, {"Mise en attente", "Hold"}, {"Téléphone", "Phone"},
    {"Demandeur", "Requester"}, {"Autre séjour", "Another stay"},
    {"Dossier patient", "Patient record"}, {"annulation", "cancellation"},
    {"urgence relevée", "urgency raised"}, {"Remplace la demande", "Replaces request"},
    {"allergène non précisé", "allergen not stated"},
    {"Information de l'établissement", "Hospital's information"},
    {"Examen selon un autre message", "Exam in another message"},
    {"Identité selon un autre message", "Identity in another message"},
    {"Identité selon le dernier mouvement", "Identity in the last movement"},
    {"Question selon un avis de l'hôpital", "Question in a notice"},
    {"Question (dossier du patient)", "Question (patient record)"},
};
// clang-format on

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
  return field_label(place_name(segment, field));
}

std::string_view field_label(std::string_view place) {
  for (const auto& [known, label, english] : labels_of_fields) {
    if (known == place) {
      return label;
    }
  }
  return {};
}

std::string_view segment_label(std::string_view segment) {
  for (const auto& [known, label, english] : labels_of_segments) {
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

std::string_view in_language(std::string_view words, Language language) {
  if (language == Language::french) return words;
  static const auto english = [] {
    std::map<std::string_view, std::string_view> all(std::begin(words_of_items),
                                                     std::end(words_of_items));
    for (const auto& row : labels_of_fields) all.emplace(row.words, row.english);
    for (const auto& row : labels_of_segments) all.emplace(row.words, row.english);
    for (const auto& row : codes_in_french) all.emplace(row.words, row.english);
    return all;
  }();
  const auto at = english.find(words);
  return at == english.end() ? words : at->second;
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
