// What Vigie itself says in an order: REMARK(name, item code, French, English[, stored French]).
// Each {} is a quoted item. A remark without a code is a part of another one.
// Rows are stored by number, so append. Stored payloads have the French: to reword a
// remark, move its French to the last column. parse_sentence() takes the first row that fits.
REMARK(none, "", "", "")
REMARK(quote, "", "{}", "{}")
REMARK(list, "", " ; ", "; ")  // this and the next: separators of any number of items
REMARK(series, "", ", ", ", ")
REMARK(change, "changed", "{} → {}", "{} → {}")
REMARK(outdated, "outdated", "{} (message antérieur, non appliqué)", "{} (older message, not applied)")
REMARK(range, "", "norme {}", "normal range {}")
REMARK(deadline, "wanted", "avant {}", "at the latest {}")
REMARK(pregnant, "pregnancy", "enceinte", "pregnant", "enceinte (PV1-15 B6)")
REMARK(document, "document", "{} ({}, {} octets), non consultable ici : le demander à l'hôpital",
       "{} ({}, {} bytes), cannot be opened here: ask the hospital for it",
       "{} ({}, {} octets), joint à la demande : le demander à l'hôpital")
REMARK(cut, "cut", "texte de la demande trop long, coupé : demander la suite à l'hôpital",
       "the request's text is too long and was cut: ask the hospital for the rest")
REMARK(side_by_code, "side", "{} (selon le code de l'examen)", "{} (by the exam's code)")
REMARK(side_by_wording, "side", "{} (selon le libellé de l'examen)", "{} (by the exam's wording)")
REMARK(side_remaining, "side", "côté {} seul : l'hôpital a annulé l'autre", "{} side only: the hospital cancelled the other")
REMARK(side_dispute, "precaution", "Côté à vérifier : demandé {}, mais {} selon un avis de l'hôpital",
       "Check the side: {} was ordered, but a notice from the hospital says {}")
REMARK(side_conflict, "precaution", "Côté à vérifier : {}", "Check the side: {}")
REMARK(side_in_text, "", "Côté à vérifier : demandé {}, mais « {} »", "Check the side: {} was ordered, but “{}”")
REMARK(claim_of_field, "", "{} selon la demande", "{} by the request", "{} selon {}")
REMARK(claim_of_answer, "", "{} selon le questionnaire", "{} by the questionnaire", "{} selon {}")
REMARK(claim_of_wording, "", "{} selon le libellé", "{} by the wording", "{} selon le libellé {}")
REMARK(claim_of_code, "", "{} selon le code de l'examen", "{} by the exam's code")
REMARK(unclear_wording, "", "libellé ambigu « {} »", "ambiguous wording “{}”", "libellé ambigu « {} » ({})")
REMARK(second_patient, "precaution", "le message nomme un second patient, vérifier l'identité",
       "the message names a second patient, check the identity")
REMARK(held, "hold", "demande mise en attente par l'hôpital", "the hospital has put the request on hold")
REMARK(released, "hold", "mise en attente levée par l'hôpital", "the hospital has lifted the hold")
REMARK(not_done, "status", "examen non réalisé, selon l'hôpital", "the hospital says that the exam was not done")
REMARK(reported, "status", "examen déjà interprété, selon l'hôpital", "the hospital says that the exam is already reported")
REMARK(died, "stay", "patient décédé, selon l'hôpital", "the hospital says that the patient has died")
REMARK(transferred, "stay", "patient transféré dans un autre établissement", "patient transferred to another hospital")
REMARK(discharged, "stay", "patient sorti de l'hôpital", "patient discharged")
REMARK(on_leave, "stay", "patient absent de l'hôpital (permission ou transfert provisoire)",
       "patient away from the hospital (leave or temporary transfer)")
REMARK(cancelled, "cancelled", "annulé par l'hôpital", "cancelled by the hospital")
REMARK(begun_early, "begun", "examen commencé avant la régulation", "exam started before regulation")
REMARK(done_early, "begun", "examen réalisé avant la régulation", "exam done before regulation")
REMARK(hazards_moved, "identity", "risques repris de l'ancienne identité : à vérifier",
       "hazards taken from the former identity: check them")
REMARK(hazards_by_near_number, "identity",
       "doublon possible : risques repris d'un patient de mêmes nom, prénom et date de naissance, sous un autre IPP",
       "possible duplicate record: hazards taken from a patient of the same name and birth date, with another number",
       "IPP à vérifier : risques repris d'un patient de mêmes nom, prénom et date de naissance, sous un IPP voisin")
REMARK(hazards_by_name, "identity", "rapprochement sans IPP : risques repris d'un patient de mêmes nom, prénom et date de naissance",
       "matched without a patient number: hazards taken from a patient of the same name and birth date")
REMARK(hazards_by_number, "identity", "identité à vérifier : risques repris d'un patient de même numéro",
       "check the identity: hazards taken from a patient with the same number")
REMARK(cancel_for_other, "identity", "annulation demandée pour {} ; {} a le même numéro : {}",
       "cancellation requested for {}; {} has the same number: {}")
REMARK(shared_number, "identity", "ici {} ; {} a le même numéro : {}", "this is {}; {} has the same number: {}")
REMARK(doubtful_merge, "identity", "demandé sous le numéro {}, que l'hôpital a fusionné avec {} ({}) : est-ce le même patient ?",
       "ordered under number {}, which the hospital has merged into {} ({}): is it the same patient?")
REMARK(merged_number, "identity", "demandé sous le numéro {}, que l'hôpital a fusionné avec {} ({})",
       "ordered under number {}, which the hospital has merged into {} ({})")
REMARK(same_patient, "identity", "même patient que {}, dit l'hôpital ; {} en fait un seul examen",
       "the hospital says that this is the patient of {}; {} makes them one exam")
REMARK(misfiled, "identity", "le compte rendu est parti sous l'identité de {} (numéro {}) ; selon l'hôpital, cet examen est celui de {} : {}",
       "the report was sent for {} (number {}); the hospital says that this exam belongs to {}: {}")
REMARK(will_withdraw, "", "il sera retiré du premier dossier",
       "it will be withdrawn from the first chart")
REMARK(cannot_withdraw, "", "appeler l'hôpital pour faire corriger les deux dossiers, car un retrait du compte rendu n'atteint pas le premier",
       "phone the hospital to have both charts corrected, because a withdrawal does not reach the first")
REMARK(doubtful_patient, "identity", "selon l'hôpital, {} celui de {} (numéro {}) : vérifier de qui est cet examen",
       "the hospital says that {} that of {} (number {}): check whose exam this is")
REMARK(by_number, "", "ce numéro de patient est", "this patient number is")
REMARK(by_chart, "", "ce dossier est peut-être devenu", "this chart may have become")
REMARK(by_stay, "", "un séjour de ce patient est", "a stay of this patient is")
REMARK(cut_hazard, "unapplied", "demande trop longue, texte coupé : {}", "request too long, text cut: {}")
REMARK(long_change, "unapplied", "modification trop longue : appeler l'hôpital", "change too long: phone the hospital")
REMARK(refused, "unapplied", "message refusé : {}", "message refused: {}")
REMARK(closed_exam, "unapplied", "examen clos {} : {}", "closed exam {}: {}")
REMARK(no_archive, "", "archive indisponible, comparer ce message au compte rendu", "archive unavailable, compare this message with the report")
REMARK(ended_then_done, "", "annulé ou refusé, puis réalisé", "cancelled or refused, then done")
REMARK(ended_then_changed, "", "annulé ou refusé, puis modifié", "cancelled or refused, then changed")
REMARK(has_other_patient, "", "il a ce numéro de demande, mais un autre patient", "it has this order number, but another patient")
REMARK(early_cancel, "unapplied", "annulation reçue avant la demande : confirmer avec l'hôpital",
       "cancellation received before the request: confirm with the hospital")
REMARK(late_cancel, "unapplied", "annulation reçue après le compte rendu", "cancellation received after the report")
REMARK(number_of_other, "unapplied", "un message de l'hôpital donne ce numéro de demande à un autre patient",
       "a message from the hospital gives this order number to another patient")
REMARK(other_exam, "unapplied", "autre examen sous ce numéro de demande : {}", "another exam under this order number: {}")
REMARK(done_anyway, "unapplied", "examen réalisé alors que sa demande était annulée ou refusée",
       "exam done although its request was cancelled or refused")
REMARK(revived, "unapplied", "demande annulée, puis modifiée par un autre système de l'hôpital",
       "request cancelled, then changed by another of the hospital's systems")
REMARK(history_incomplete, "incomplete",
       "antécédents incomplets : demander à l'hôpital les allergies, les implants, une grossesse et la créatinine",
       "history incomplete: ask the hospital about allergies, implants, pregnancy and creatinine")
