// Every kind of task, in the order of its stable number: TASK(name, the role that owns it).
// Each needs a row in actors/core/views/waits.inc.
TASK(none, assistant)
TASK(call_technologist, assistant)  // a protocol or an instruction has not reached the hospital (T6, T51, T57)
TASK(find_patient, assistant)       // no image came (T9)
TASK(call_reader, assistant)        // his lease ended on a P0 or P1 (T14)
TASK(critical_result, assistant)    // to be acknowledged by the hospital
TASK(undelivered, support)          // a message does not reach the hospital (T17, T51)
TASK(call_hospital, regulator)      // tell the result on the phone: it does not arrive (T17)
TASK(images_after_report, reader)   // the author looks at what came late (T30)
TASK(new_report, duty_head)         // the only report was withdrawn (T27)
TASK(hand_over, duty_head)          // its hospital's guard is over and it is unread: kept or given (O17)
TASK(identity, regulator)           // its number is another patient's too: the same one, or another?
TASK(review_change, regulator)      // the order changed after the protocol, or a message was set aside
TASK(ack_change, reader)            // the report's author has not acknowledged such a change
TASK(urgency_asked, regulator)      // the hospital asks for a higher urgency than it may set
TASK(phone_hospital, regulator)     // a P0 or P1 waits for images, and its hospital's centre is lost
TASK(settle_late, duty_head)        // a late report stands beside one that another reader signed
TASK(study_identity, regulator)     // a study has the exam's number, but not clearly its patient
TASK(study_offered, regulator)      // a study of its patient may be its own: link it?
TASK(study_gone, regulator)         // the PACS no longer has a linked study
TASK(unread_message, regulator)     // a message on a reported exam has not been read
TASK(phone_preliminary, reader)     // a report signed in a local room went out as preliminary: phone it
TASK(review_local, duty_head)       // a reader regulated or steered the exam in a local room
TASK(local_conflict, duty_head)     // a local room and the shared room disagree; the notes say on what
TASK(refused_message, duty_head)    // an HL7 message applied only in part, or was refused after a cut
TASK(order_awaited, regulator)      // a phoned exam is reported, and still has no written order
TASK(phoned_before, regulator)      // this may be the order of a phoned exam that is already reported
TASK(stale_exam, regulator)         // nothing has happened to it for a week: finish it or end it
TASK(images_stalled, regulator)     // its images have stopped without completing it, or were declined (T10)
TASK(unapproved_scan, regulator)    // the hospital reports a scan that was not to be done so (T47)
TASK(unsent_revision, reader)       // a supervised reader's addendum or correction has not been sent (R13)
TASK(wrong_chart, regulator)        // a withdrawal has not reached a former patient's chart: phone (T52)
TASK(ai_result, regulator)          // an AI result may be this exam's, or its report's author has not seen it (A4)
TASK(unread_answer, reader)         // a colleague's review or opinion on a signed exam has not been read (T62)
TASK(unconfirmed_side, reader)      // a text that names only the other side went out without its read-back (T77)
