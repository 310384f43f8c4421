// Every command, in the order of its number, from 1 on. From these rows come the variant, names, who may
// send it, the room's dispatch, the codec's, the page messages/README.md, and what a French desk says of it
// when it is done. A new one goes to the end.
//
//   COMMAND(struct, name, what the room finds first, (roles), "does", "en français")
//
// What the room finds first: `exam`, the one that it names; `own_exam`, one of the sender's hospital where
// they are of one; with `_reason` also why. Whoever lacks it is refused before the command's own rule.
COMMAND(Attach, attach, nothing, (everyone),
        "opens or takes over a session",
        "")
COMMAND(Detach, detach, nothing, (everyone),
        "ends the session",
        "")
COMMAND(Submit, submit, nothing, (requester, technologist, gateway, assistant, regulator, node),
        "submits 1 to 16 orders, all or none; `exams` lists the exams",
        "demande")
COMMAND(Amend, amend, nothing, (requester, technologist, gateway, assistant, regulator, node),
        "changes an order; its urgency can rise but never fall",
        "")
COMMAND(Cancel, cancel, nothing, (requester, regulator, duty_head, gateway, node),
        "cancels an exam before acquisition begins",
        "annulation")
COMMAND(Claim, claim, exam, (regulator, assistant),
        "claims an exam for regulation, for a few minutes",
        "prise")
COMMAND(ReleaseClaim, release_claim, nothing, (regulator, assistant),
        "releases a claim",
        "remise à la file")
COMMAND(AskInfo, ask_info, nothing, (regulator, assistant),
        "asks the requester a question; the exam waits for the answer",
        "question posée")
COMMAND(ProvideInfo, provide_info, nothing, (requester, technologist, assistant, gateway, node),
        "answers a regulator's question",
        "réponse donnée")
COMMAND(Accept, accept, nothing, (regulator),
        "accepts a request, and sets its protocol and urgency",
        "acceptation")
COMMAND(Refuse, refuse, nothing, (regulator),
        "refuses a request",
        "refus de la demande")
COMMAND(AcquisitionStarted, acquisition_started, nothing, (technologist, gateway, assistant, node),
        "reports that acquisition has begun",
        "début de l'examen")
COMMAND(ImagesProgress, images_progress, nothing, (technologist, gateway, node),
        "reports the number of images received so far",
        "images reçues")
COMMAND(AcquisitionComplete, acquisition_complete, nothing, (technologist, gateway, regulator, node),
        "reports that all images have arrived, so the exam can be read",
        "images complètes")
COMMAND(SetReader, set_reader, nothing, (reader),
        "sets the reader's mode (off, free, away, rest), and whether offers are accepted automatically",
        "changement d'état")
COMMAND(AcceptOffer, accept_offer, nothing, (reader),
        "accepts an offered exam",
        "acceptation")
COMMAND(DeclineOffer, decline_offer, nothing, (reader),
        "declines an offered exam",
        "offre déclinée")
COMMAND(Release, release, nothing, (reader),
        "returns the reader's exam to the waiting room",
        "examen remis à la file")
COMMAND(Preliminary, preliminary, exam, (reader),
        "issues a preliminary report",
        "compte rendu préliminaire")
COMMAND(Sign, sign, nothing, (reader),
        "signs the final report, which is stored even if the epoch is stale",
        "signature")
COMMAND(SettleLate, settle_late, exam, (reader, duty_head),
        "adopts another reader's late report, or keeps the current one",
        "compte rendu tardif réglé")
COMMAND(DeliveryResult, delivery_result, exam, (node),
        "records the outcome of a delivery",
        "")
COMMAND(ExpireSession, expire_session, nothing, (node),
        "ends a session whose lease has expired",
        "")
COMMAND(SiteContact, site_contact, nothing, (node),
        "records that a centre became unreachable or reachable",
        "")
COMMAND(Tick, tick, nothing, (node),
        "advances time, so that due deadlines fire",
        "")
COMMAND(Checkpoint, checkpoint, nothing, (node),
        "carries the leader's state digest for the other nodes to compare",
        "")
COMMAND(ClockCorrection, clock_correction, nothing, (node),
        "adjusts the offset between federation time and UTC",
        "")
COMMAND(SetLevel, set_level, nothing, (administrator, node),
        "raises the feature level",
        "")
COMMAND(ApplyDirectory, apply_directory, nothing, (administrator, node),
        "replaces the directory; the new version must be the current one + 1",
        "")
COMMAND(ChangeSite, change_site, nothing, (administrator, node),
        "adds, readmits, promotes or removes a centre; the leader then changes the membership one step at a time",
        "")
COMMAND(ReviseProtocol, revise_protocol, exam_reason, (regulator),
        "changes the protocol before acquisition, or while more images are awaited; the new version must be acknowledged",
        "protocole révisé")
COMMAND(AckProtocol, ack_protocol, own_exam, (technologist, assistant, gateway, node),
        "acknowledges a version of the protocol",
        "protocole vu")
COMMAND(SetUrgency, set_urgency, own_exam_reason, (requester, technologist, gateway, node, regulator, duty_head),
        "changes the urgency; a hospital can only raise it, to p1 at most",
        "urgence changée")
COMMAND(Hold, hold, exam_reason, (regulator, duty_head, node),
        "pauses an exam; once reading has begun only the duty head can, and a node can for the hospital until acquisition",
        "mise en attente")
COMMAND(Resume, resume, exam, (regulator, duty_head, reader, node),
        "ends a pause; a reader resumes the exam that they set aside, and a node one that the hospital paused",
        "reprise")
COMMAND(Suspend, suspend, nothing, (reader),
        "sets a p2 or p3 aside for a p0; it returns when the p0 is signed",
        "mise de côté")
COMMAND(WantImages, want_images, nothing, (reader),
        "asks for more images; the exam returns to acquisition and is reserved for this reader",
        "images demandées")
COMMAND(TakeOver, take_over, exam_reason, (duty_head),
        "takes an exam from its reader, or withdraws its offer",
        "retrait au lecteur")
COMMAND(Direct, direct, exam_reason, (duty_head),
        "assigns an exam to a named reader, overriding the routing",
        "examen confié")
COMMAND(Pin, pin, exam_reason, (duty_head),
        "puts an exam ahead of all others except p0 exams, or undoes this",
        "")
COMMAND(AnswerCancel, answer_cancel, exam_reason, (regulator, reader, duty_head),
        "grants or refuses a cancellation after acquisition began; a regulator can only while the exam has no reader",
        "")
COMMAND(TellResult, tell_result, exam, (reader, regulator, duty_head),
        "records that a result was communicated orally, which settles a critical result; a reader can only for their own exam",
        "résultat dit de vive voix, noté")
COMMAND(ReviseReport, revise_report, exam, (reader, duty_head),
        "adds an addendum, correction or withdrawal as the report's next version; the duty head can only withdraw",
        "")
COMMAND(AckCritical, ack_critical, own_exam, (requester, technologist, gateway, node, assistant, regulator),
        "records that the hospital has acknowledged a critical result",
        "résultat critique accusé")
COMMAND(CloseTask, close_task, exam_reason, (assistant, regulator, support, reader, duty_head),
        "closes a task that belongs to the sender's role, with a note",
        "tâche faite")
COMMAND(LinkOrder, link_order, exam, (assistant, regulator),
        "links an order to an exam that was requested by phone",
        "ordre relié")
COMMAND(AskRead, ask_read, exam, (reader, regulator, duty_head, requester),
        "requests an additional reading as a child exam; a requester can ask for a second opinion",
        "lecture demandée")
COMMAND(TakeDuty, take_duty, nothing, (duty_head),
        "takes the duty if it is vacant, offered to the sender or its holder is unreachable; or names a deputy",
        "garde prise")
COMMAND(OfferDuty, offer_duty, nothing, (duty_head),
        "offers the duty to another duty head, who must review every open exam",
        "garde proposée")
COMMAND(HandOver, hand_over, own_exam_reason, (requester, regulator, duty_head),
        "keeps an exam that is unread at the end of the on-call period, or passes it to the day service; a requester can only pass it on",
        "")
COMMAND(AddFinding, add_finding, nothing, (gateway, node),
        "records the result of an AI engine that the directory lists",
        "")
COMMAND(SetSite, set_site, nothing, (site_lead, duty_head),
        "closes posts or marks a centre as degraded; a site lead can only for their own centre",
        "centre")
COMMAND(SetAway, set_away, nothing, (site_lead, duty_head),
        "marks a reader as away until they set themselves free; a site lead can only at their own centre",
        "lecteur noté absent")
COMMAND(SetShift, set_shift, nothing, (site_lead, duty_head),
        "adds, removes or replaces a shift in the roster; a site lead can only for their own centre",
        "tableau changé")
COMMAND(Bypass, bypass, exam_reason, (duty_head),
        "sends an exam to the readers without a protocol",
        "passage sans protocole")
COMMAND(Reopen, reopen, nothing, (duty_head),
        "reopens a closed exam, so that its report can be amended",
        "réouverture")
COMMAND(FileReport, file_report, nothing, (node),
        "forwards a report that its reader's centre stored (`kept`)",
        "")
COMMAND(ReaderContact, reader_contact, nothing, (node),
        "records that a reader's connection was lost or restored",
        "")
COMMAND(RotateKey, rotate_key, nothing,
        (requester, technologist, regulator, assistant, reader, duty_head, site_lead, support, observer, gateway,
         administrator, agency, auditor, board),
        "adds a new key beside the sender's own; an administrator can for any person or centre",
        "clé changée")
COMMAND(AckChange, ack_change, own_exam, (technologist, assistant, gateway, reader),
        "acknowledges a change of side, procedure or modality that came after the protocol",
        "modification vue")
COMMAND(ResendReport, resend_report, nothing, (support, duty_head, administrator),
        "sends a report, or the notice of a refusal or cancellation, to the hospital again",
        "renvoi demandé")
COMMAND(SkipExamNumbers, skip_exam_numbers, nothing, (node),
        "written by `vigie recover`: no centre issues an exam number up to this one",
        "")
COMMAND(ChangeKey, change_key, nothing, (administrator),
        "confirms, dates or revokes one person's key",
        "")
COMMAND(MoveSite, move_site, nothing, (administrator),
        "changes the address at which the other nodes reach a centre",
        "")
COMMAND(WitnessAudit, witness_audit, nothing, (node),
        "carries the head of a node's audit trail, for the other nodes to record",
        "")
COMMAND(Forget, forget, nothing, (auditor, node),
        "erases closed exams: an auditor lists exams or a hospital, and a node applies the retention period",
        "")
COMMAND(StoreAccount, store_account, nothing, (board),
        "stores or replaces a person's board account",
        "")
COMMAND(PostMessage, post_message, exam, (requester, technologist, regulator, assistant, reader, duty_head),
        "adds a message to an exam, addressed to a role; a reader can only for their own exam",
        "message envoyé")
COMMAND(ReadMessages, read_messages, exam, (requester, technologist, regulator, assistant, reader, duty_head),
        "marks an exam's messages to the sender's role as read",
        "messages lus")
COMMAND(NoteStudy, note_study, nothing, (gateway),
        "reports a study in the PACS, which the waiting room matches to an exam",
        "")
COMMAND(SettleStudy, settle_study, nothing, (regulator, duty_head),
        "links a study to an exam, unlinks it or dismisses it",
        "décision sur les images enregistrée")
COMMAND(NoteFinding, note_finding, nothing, (gateway, node),
        "reports an AI engine's result, which is matched as a study is and waits for its exam",
        "")
COMMAND(FoundLocalRoom, found_local_room, nothing, (node),
        "founds the local room of a centre that works alone, or updates its directory",
        "")
COMMAND(ReadHere, read_here, nothing, (requester, technologist, regulator, assistant, reader, duty_head, node),
        "copies an exam of the shared room into the local room, or takes a moved exam back",
        "examen repris dans la salle locale")
COMMAND(MoveExams, move_exams, nothing, (node),
        "marks exams of the local room as moved, before their import",
        "")
COMMAND(ImportExams, import_exams, nothing, (node),
        "imports exams of a local room into the shared room",
        "")
COMMAND(RemoveExams, remove_exams, nothing, (node),
        "removes imported exams from the local room",
        "")
COMMAND(NoteRefusedMessage, note_refused_message, exam, (node),
        "opens a task for an HL7 message that was acknowledged locally and refused after the return",
        "")
COMMAND(PublishRoster, publish_roster, nothing, (site_lead, duty_head),
        "removes and adds many shifts, all or none; a site lead can only for their own centre",
        "tableau publié")
COMMAND(SetObjection, set_objection, nothing, (auditor),
        "records or withdraws a patient's objection to research use",
        "")
COMMAND(Batch, batch, nothing, (node),
        "applies the commands of one HL7 message, all or none, if its lookups still find the same",
        "")
COMMAND(Remember, remember, nothing, (node),
        "stores, replaces or erases a memo, such as an allergy that arrived before its order",
        "")
COMMAND(NoteRefusedOrder, note_refused_order, nothing, (node),
        "records that an HL7 order was refused, for the regulators",
        "")
COMMAND(ClearRefusedOrders, clear_refused_orders, nothing, (regulator, assistant, duty_head, node),
        "marks a hospital's refused orders as dealt with",
        "refus traités")
COMMAND(RetirePerson, retire_person, nothing, (administrator),
        "ends the roles, keys, sessions and shifts of a person who leaves",
        "")
COMMAND(ConfirmResend, confirm_resend, nothing, (regulator, assistant, duty_head, support),
        "records that a hospital has resent what a lost centre may have held",
        "renvoi confirmé")
COMMAND(AcceptInvitation, accept_invitation, nothing, (board),
        "confirms the key of an invited person, and ends the invitation",
        "")
COMMAND(RecordDose, record_dose, own_exam, (technologist, gateway, regulator),
        "records the radiation dose, without completing the images",
        "dose enregistrée")
COMMAND(NotifySender, notify_sender, exam, (node),
        "queues the answer to a feed's cancellation or refused order",
        "")
COMMAND(NoteLinks, note_links, nothing, (node),
        "records the state of a centre's HL7 feeds",
        "")
COMMAND(AmendClosed, amend_closed, nothing, (node),
        "reopens a closed exam to follow a merge or move of its patient",
        "")
COMMAND(AckReport, ack_report, own_exam, (requester, technologist, gateway),
        "records that the hospital has opened a version of the report that no feed has acknowledged",
        "compte rendu ouvert")
COMMAND(AckInstructions, ack_instructions, own_exam, (requester, technologist),
        "records that the hospital has opened or acknowledged the instructions to the sender's role",
        "consignes vues")
COMMAND(RecordCall, record_call, exam, (assistant, regulator, reader, duty_head),
        "records that the pending instructions were phoned to the hospital; a reader can only for their own exam",
        "appel noté")
COMMAND(DeferWait, defer_wait, exam_reason, (assistant, regulator, reader, duty_head),
        "postpones the escalation of a wait for a bounded time; a reader can only for their own exam",
        "alerte reportée")
COMMAND(ConfirmReport, confirm_report, exam, (reader, regulator, duty_head),
        "confirms an outdated report for the changed order; a regulator can only for another chart",
        "compte rendu confirmé")
