// Everything that an exam can wait for. ops/reference.py prints this table in ops/docs/waits.md.
//
//   WAIT(name, owner, schedule, problem, "remedies", "what the exam waits for")
//
// `schedule` is a function of wait_schedules.hpp. `problem` is the kind under which a P0 or P1 pages
// (messages/workflow/problem_kinds.inc), or `none`. The remedies are actions. The names are stable:
// deferrals store them, and metrics show them.

// The next step. An unfinished exam has exactly one of these.
WAIT(order, requester, until_closing, none, "resume", "The order of an exam that was only announced")
WAIT(regulator, regulator, unclaimed, request_waits, "claim", "A regulator to claim the request")
WAIT(protocol, regulator, claimed, request_waits, "accept release_claim hold", "The decision on a claimed request")
WAIT(answer, requester, question, hospital_waits, "provide_info claim cancel", "The answer to a question")
WAIT(scan, technologist, scanning, hospital_waits, "acquisition_started acquisition_complete cancel", "The start of the scan")
WAIT(images, technologist, scanning, hospital_waits, "acquisition_complete acquisition_partial ask_cancel cancel", "The end of the scan")
WAIT(more_images, technologist, scanning, hospital_waits, "acquisition_complete revise_protocol bypass", "The further images that a reader needs")
WAIT(hold, regulator, on_hold, task_waits, "resume cancel", "The end of a hold")
WAIT(transfer, duty_head, unclaimed, exam_waits, "read_here", "Its transfer from a local room")
WAIT(reader, duty_head, queued, exam_waits, "direct pin", "A reader to accept it")
WAIT(report, reader, reading, reading_waits, "sign resume take_over", "A first result, written or phoned")
WAIT(final_report, reader, finishing, reading_waits, "sign take_over", "The signature, after a first result")
WAIT(colleague, duty_head, finishing, reading_waits, "take_over", "The review or the region that a signed text needs")
WAIT(delivery, requester, delivering, call_waits, "tell_result resend_report", "The hospital to acknowledge or open the report")
WAIT(filing, support, until_closing, none, "resend_report", "The feed to accept a result that is known, or is being phoned")
WAIT(revision, reader, until_closing, none, "revise_report", "A new version of a reopened report")

// Beside that step.
WAIT(instruction, technologist, by_deadline, call_waits, "record_call ack_instructions", "The hospital to receive an instruction")
WAIT(message, regulator, by_deadline, none, "read_messages post_message", "Its addressee in the service to read a message")
WAIT(cancellation, regulator, by_deadline, none, "grant_cancel refuse_cancel", "The answer to a request to cancel")
WAIT(late_report, duty_head, task, task_waits, "adopt_late keep_late", "A decision on a late report")

// Tasks. Their owners are in messages/types/tasks.inc.
#define TASK_WAIT(name, problem, remedies, what) WAIT(name, none, task, problem, remedies, what)
TASK_WAIT(call_technologist, call_waits, "record_call close_task", "A call with the protocol or the instructions")
TASK_WAIT(find_patient, none, "close_task", "A call about a scan that has not begun")
TASK_WAIT(call_reader, none, "close_task", "A call to a reader who lost the exam")
TASK_WAIT(critical_result, critical_waits, "tell_result ack_critical close_task", "The doctor to learn of a critical result")
TASK_WAIT(undelivered, none, "resend_report close_task", "The repair of a feed")
TASK_WAIT(call_hospital, call_waits, "tell_result", "A call with a result, a correction or a withdrawal")
TASK_WAIT(images_after_report, task_waits, "revise_report close_task", "The author to look at late or removed images")
TASK_WAIT(new_report, reading_waits, "revise_report close_task", "The replacement of a withdrawn report")
TASK_WAIT(hand_over, none, "keep give close_task", "A decision at the end of the hospital's on-call period")
TASK_WAIT(identity, task_waits, "same_patient join_exams other_patient", "A check of the patient's identity")
TASK_WAIT(review_change, task_waits, "revise_protocol close_task", "The review of a changed order")
TASK_WAIT(ack_change, task_waits, "confirm_report revise_report ack_change close_task", "The author to check the report against a change")
TASK_WAIT(urgency_asked, request_waits, "set_urgency close_task", "The answer to a request for P0")
TASK_WAIT(phone_hospital, call_waits, "close_task", "A call to a hospital whose centre is lost")
TASK_WAIT(settle_late, task_waits, "keep_late close_task", "The comparison of two reports")
TASK_WAIT(study_identity, task_waits, "link_study close_task", "A check of a study's patient")
TASK_WAIT(study_offered, task_waits, "link_study close_task", "A decision on a study that may be the exam's")
TASK_WAIT(study_gone, task_waits, "close_task", "A call about deleted images")
TASK_WAIT(unread_message, task_waits, "read_messages close_task", "A message after the report to be read")
TASK_WAIT(phone_preliminary, call_waits, "tell_result", "A call with a local room's result")
TASK_WAIT(review_local, none, "close_task", "The review of a reader's regulation in a local room")
TASK_WAIT(local_conflict, task_waits, "close_task", "A decision between two rooms")
TASK_WAIT(refused_message, task_waits, "close_task", "A call about an HL7 message that was not applied")
TASK_WAIT(order_awaited, none, "link_order close_task", "The written order of a phoned exam")
TASK_WAIT(phoned_before, none, "join_exams close_task", "A check for a duplicate")
TASK_WAIT(stale_exam, none, "cancel close_task", "A decision on an exam that has been idle for a week")
TASK_WAIT(images_stalled, hospital_waits, "acquisition_complete close_task", "A call about incomplete images")
TASK_WAIT(unapproved_scan, task_waits, "close_task", "A call about a scan that was not approved")
TASK_WAIT(unsent_revision, reading_waits, "revise_report close_task", "A held text to be reviewed and sent")
TASK_WAIT(wrong_chart, call_waits, "close_task", "A call to remove a report from another chart, or one that is recalled")
TASK_WAIT(ai_result, task_waits, "close_task", "A check of an AI result")
TASK_WAIT(unread_answer, none, "revise_report close_task", "A colleague's review or opinion to be read")
TASK_WAIT(unconfirmed_side, task_waits, "revise_report close_task", "The author to check a side that contradicts the order")
#undef TASK_WAIT
