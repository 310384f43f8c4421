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
        "ends it",
        "")
COMMAND(Submit, submit, nothing, (requester, technologist, gateway, assistant, regulator, node),
        "1 to 16 requests, all or none; `exams` lists their numbers",
        "demande")
COMMAND(Amend, amend, nothing, (requester, technologist, gateway, assistant, regulator, node),
        "the hospital changed its order; urgency may rise, never fall",
        "")
COMMAND(Cancel, cancel, nothing, (requester, regulator, duty_head, gateway, node),
        "before acquisition begins",
        "annulation")
COMMAND(Claim, claim, exam, (regulator, assistant),
        "takes an exam for regulation, for a few minutes",
        "prise")
COMMAND(ReleaseClaim, release_claim, nothing, (regulator, assistant),
        "gives it back",
        "remise à la file")
COMMAND(AskInfo, ask_info, nothing, (regulator, assistant),
        "waits for the requester",
        "question posée")
COMMAND(ProvideInfo, provide_info, nothing, (requester, technologist, assistant, gateway, node),
        "the answer",
        "réponse donnée")
COMMAND(Accept, accept, nothing, (regulator),
        "relevant: protocol and urgency",
        "acceptation")
COMMAND(Refuse, refuse, nothing, (regulator),
        "not relevant, or not here",
        "refus de la demande")
COMMAND(AcquisitionStarted, acquisition_started, nothing, (technologist, gateway, assistant, node),
        "the examination has begun",
        "début de l'examen")
COMMAND(ImagesProgress, images_progress, nothing, (technologist, gateway, node),
        "images received so far",
        "images reçues")
COMMAND(AcquisitionComplete, acquisition_complete, nothing, (technologist, gateway, regulator, node),
        "all images are there: it may be read",
        "images complètes")
COMMAND(SetReader, set_reader, nothing, (reader),
        "off, free, away, rest; accept by hand or at once",
        "changement d'état")
COMMAND(AcceptOffer, accept_offer, nothing, (reader),
        "takes the exam offered",
        "acceptation")
COMMAND(DeclineOffer, decline_offer, nothing, (reader),
        "another reader, please",
        "offre déclinée")
COMMAND(Release, release, nothing, (reader),
        "gives an exam back that he holds",
        "examen remis à la file")
COMMAND(Preliminary, preliminary, exam, (reader),
        "a preliminary text",
        "compte rendu préliminaire")
COMMAND(Sign, sign, nothing, (reader),
        "the validated report. Never lost, whatever the epoch",
        "signature")
COMMAND(SettleLate, settle_late, exam, (reader, duty_head),
        "adopts a late report of another, or leaves it beside",
        "compte rendu tardif réglé")
COMMAND(DeliveryResult, delivery_result, exam, (node),
        "what became of a delivery",
        "")
COMMAND(ExpireSession, expire_session, nothing, (node),
        "a session's lease ended",
        "")
COMMAND(SiteContact, site_contact, nothing, (node),
        "a centre was lost or is back",
        "")
COMMAND(Tick, tick, nothing, (node),
        "time has passed",
        "")
COMMAND(Checkpoint, checkpoint, nothing, (node),
        "all nodes agree up to here",
        "")
COMMAND(ClockCorrection, clock_correction, nothing, (node),
        "UTC against federation time",
        "")
COMMAND(SetLevel, set_level, nothing, (administrator, node),
        "allows what a newer version brings",
        "")
COMMAND(ApplyDirectory, apply_directory, nothing, (administrator, node),
        "replaces the directory; its version is the current one + 1",
        "")
COMMAND(ChangeSite, change_site, nothing, (administrator, node),
        "a site comes, rejoins, is to vote, or goes; the leader makes the members follow, one at a time",
        "")
COMMAND(ReviseProtocol, revise_protocol, exam_reason, (regulator),
        "another protocol before acquisition: a new version, to be acknowledged anew",
        "protocole révisé")
COMMAND(AckProtocol, ack_protocol, own_exam, (technologist, assistant, gateway, node),
        "the protocol was seen in that version",
        "protocole vu")
COMMAND(SetUrgency, set_urgency, own_exam_reason, (requester, technologist, gateway, node, regulator, duty_head),
        "another class, at once; a hospital only raises it, to p1 at most",
        "urgence changée")
COMMAND(Hold, hold, exam_reason, (regulator, duty_head, node),
        "pauses an exam; only the duty head once it is being read; a node, for the hospital, until acquisition",
        "mise en attente")
COMMAND(Resume, resume, exam, (regulator, duty_head, reader, node),
        "ends a pause; a reader resumes the exam they set aside, a node the one that the hospital paused",
        "reprise")
COMMAND(Suspend, suspend, nothing, (reader),
        "sets a p2 or p3 aside for a p0; it returns when that is signed",
        "mise de côté")
COMMAND(WantImages, want_images, nothing, (reader),
        "back to acquisition, then kept for him",
        "images demandées")
COMMAND(TakeOver, take_over, exam_reason, (duty_head),
        "out of its reader's hand, or out of an offer",
        "retrait au lecteur")
COMMAND(Direct, direct, exam_reason, (duty_head),
        "to this reader, whatever the routing prefers",
        "examen confié")
COMMAND(Pin, pin, exam_reason, (duty_head),
        "before all but the p0s",
        "")
COMMAND(AnswerCancel, answer_cancel, exam_reason, (regulator, reader, duty_head),
        "grants or refuses a cancel of what has begun: its reader, a regulator where nobody reads it, the duty head",
        "")
COMMAND(TellResult, tell_result, exam, (reader, regulator, duty_head),
        "a result was told by word of mouth; a reader of what he read",
        "résultat dit de vive voix, noté")
COMMAND(ReviseReport, revise_report, exam, (reader, duty_head),
        "addendum, correction, withdrawal: the next version, by its author; the duty head only withdraws",
        "")
COMMAND(AckCritical, ack_critical, own_exam, (requester, technologist, gateway, node, assistant, regulator),
        "the hospital knows the critical result",
        "résultat critique accusé")
COMMAND(CloseTask, close_task, exam_reason, (assistant, regulator, support, reader, duty_head),
        "done, with a word on how, by whose task it is",
        "tâche faite")
COMMAND(LinkOrder, link_order, exam, (assistant, regulator),
        "the order of an exam that began on the phone",
        "ordre relié")
COMMAND(AskRead, ask_read, exam, (reader, regulator, duty_head, requester),
        "one more reading, as a child exam; for a requester a second opinion",
        "lecture demandée")
COMMAND(TakeDuty, take_duty, nothing, (duty_head),
        "the duty of the federation: free, offered to him, or lost for long; or its deputy named",
        "garde prise")
COMMAND(OfferDuty, offer_duty, nothing, (duty_head),
        "to another duty head, who takes it with every open exam seen",
        "garde proposée")
COMMAND(HandOver, hand_over, own_exam_reason, (requester, regulator, duty_head),
        "unread at the end of its hospital's guard: kept, or given; a requester gives it to his day service",
        "")
COMMAND(AddFinding, add_finding, nothing, (gateway, node),
        "the result of an AI engine of the directory",
        "")
COMMAND(SetSite, set_site, nothing, (site_lead, duty_head),
        "posts closed, centre degraded; a site lead his own centre",
        "centre")
COMMAND(SetAway, set_away, nothing, (site_lead, duty_head),
        "a reader is offered nothing until he says that he is free; a site lead at his own centre",
        "lecteur noté absent")
COMMAND(SetShift, set_shift, nothing, (site_lead, duty_head),
        "the roster as it stands becomes another: somebody called in, struck, replaced; a site lead for his own centre",
        "tableau changé")
COMMAND(Bypass, bypass, exam_reason, (duty_head),
        "to the readers at once, without a protocol",
        "passage sans protocole")
COMMAND(Reopen, reopen, nothing, (duty_head),
        "what was closed is validated once more, so that its report may be amended",
        "réouverture")
COMMAND(FileReport, file_report, nothing, (node),
        "a report that was `kept` at its reader's centre",
        "")
COMMAND(ReaderContact, reader_contact, nothing, (node),
        "a reader's connection was lost, or they are heard again",
        "")
COMMAND(RotateKey, rotate_key, nothing,
        (requester, technologist, regulator, assistant, reader, duty_head, site_lead, support, observer, gateway,
         administrator, agency),
        "another key beside the sender's own, or beside anybody's and a centre's for an administrator",
        "clé changée")
COMMAND(AckChange, ack_change, own_exam, (technologist, assistant, gateway, reader),
        "acknowledges a change of side, procedure or modality that came after the protocol",
        "modification vue")
COMMAND(ResendReport, resend_report, nothing, (support, duty_head),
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
