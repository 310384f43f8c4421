paths:
  /exams/{name}:
    get:
      operationId: getExam
      tags: [Exams]
      summary: The full record of one open or closed exam
      parameters: [{$ref: exam}, {$ref: role}, {$ref: reason}]
      x-reply: {$ref: Exam}
      x-errors: [409]
components:
  schemas:
    Patient:
      type: object
      description: Empty keys are left out.
      properties:
        birth_name: {type: string}
        usual_name: {type: string}
        given: {type: string}
        birth_date: {type: string}
        sex: {type: string}
        number: {type: string, description: The hospital's patient number (IPP).}
        former_numbers: {type: array, items: {type: string}}
        ins: {type: string, description: The national health identifier.}
        status: {type: string}
        validated: {type: boolean}
        visit: {type: string}
    PatientPayload:
      type: object
      description: The patient and the clinical information. Empty keys are left out. Commands do not take it.
      properties:
        patient: {$ref: Patient}
        requester:
          type: object
          properties: {name: {type: string}, given: {type: string}, rpps: {type: string}}
        callback_phone: {type: string}
        procedure: {type: string}
        exam_time: {type: string}
        context:
          type: array
          description: Clinical information. **Show every item, also one whose code you do not know.**
          items:
            type: object
            x-optional: []
            properties: {code: {type: string, example: allergy}, text: {type: string}}
        documents:
          type: array
          items:
            type: object
            x-optional: []
            properties: {label: {type: string}, type: {type: string}, size_bytes: {type: integer}}
        cut: {type: boolean, description: "Some information did not fit: ask the hospital."}
    ProtocolAdvice:
      type: object
      x-optional: []
      properties:
        suggested: {type: array, items: {type: string}, description: "Up to seven codes, best first."}
        fitting:
          type: array
          items: {type: string}
          description: All codes that match the request's modality and region. Any other needs confirmation.
    Task:
      type: object
      x-optional: [alert, may_close]
      properties:
        task: {$ref: TaskKind}
        owner: {$ref: Role}
        due_at: {$ref: Timestamp}
        overdue: {type: boolean}
        alert: {$ref: Alert}
        may_close: {type: boolean, description: With `role`.}
    ExamRow:
      type: object
      required: [exam, id, establishment, placer_order, accession, modality, urgency, asked_urgency, state, origin_site,
                 reading_site, reader, epoch, received_at, ready_at, deadline_at, wait_ms, parent, purpose, tasks, flags,
                 allows]
      properties:
        exam: {$ref: ExamNumber}
        id: {type: string}
        establishment: {$ref: DirectoryName}
        placer_order: {type: string, description: The hospital's order number.}
        order_authority: {type: string, description: The hospital system that assigned it.}
        accession: {type: string}
        modality: {$ref: Modality}
        region: {$ref: Region}
        side: {$ref: Side}
        procedure: {type: string, description: "`code^text^scheme`, as the hospital sent it."}
        urgency: {$ref: Urgency}
        asked_urgency: {$ref: Urgency}
        state: {$ref: ExamState}
        origin_site: {type: string, description: The centre that received the order.}
        reading_site: {type: string, description: The reader's centre.}
        reader: {$ref: DirectoryName}
        epoch: {$ref: Epoch}
        received_at: {$ref: Timestamp}
        ready_at: {$ref: Timestamp, description: When its images were complete.}
        deadline_at: {$ref: Timestamp, description: When its report is due.}
        wait_ms: {type: integer, format: int64, description: Time since `ready_at` while it waits for a reader.}
        parent: {$ref: ExamNumber, description: "For an additional reading, the original exam."}
        local_exam: {$ref: ExamNumber, description: "The number that it had in a local room, if that was another."}
        shared_exam: {$ref: ExamNumber, description: "In a local room, the shared exam of which it is a copy."}
        claimed_until: {$ref: Timestamp, description: "With the flag `claimed_locally`: it is not offered before then."}
        outdated_report: {type: boolean, description: "The newest report text misses a change of side, procedure or modality."}
        purpose: {$ref: Purpose}
        tasks: {type: array, items: {$ref: Task}}
        flags: {type: array, items: {type: string, example: critical}}
        allows:
          type: array
          items: {type: string}
          description: The commands that you may send for the exam, as far as this reply shows.
        unread_messages:
          type: object
          description: The number of unread messages by addressee. An addressee without any is left out.
          properties:
            requester: {type: integer}
            technologist: {type: integer}
            regulator: {type: integer}
            reader: {type: integer}
            duty_head: {type: integer}
        unread: {type: integer, description: "With `role`, the number of unread messages to that role."}
        alert: {$ref: Alert}
        withheld: {$ref: Withheld}
    Report:
      type: object
      x-optional: [critical, text, is_utf8, author_id, sent_as, replaced, standing, misses_change]
      properties:
        report: {type: string, description: Its id.}
        version: {type: integer, description: 0 if it is not a version of the exam's report.}
        kind: {$ref: ReportKind}
        author: {$ref: DirectoryName}
        author_id: {type: integer, description: The author's id in the directory.}
        site: {$ref: DirectoryName}
        at: {$ref: Timestamp}
        index: {$ref: LogIndex}
        critical: {type: string}
        misses_change: {type: boolean, description: "Its author did not know of a change of side, procedure or modality."}
        sent_as:
          type: string
          enum: [preliminary, final]
          description: How a local room sent it, if the hospital has nothing else of this text.
        replaced: {type: boolean, description: "With `sent_as`: it is late, and another report is current."}
        standing:
          type: string
          example: sent_preliminary
          description: The label (group `report`) to show in place of `kind`, because of a cut.
        settled: {type: boolean, description: A late report was adopted or set aside.}
        text: {type: string}
        is_utf8: {type: boolean}
    Note:
      type: object
      x-optional: []
      properties:
        at: {$ref: Timestamp}
        event: {$ref: EventKind}
        said: {type: string, description: The event's French label.}
        by: {$ref: DirectoryName}
        text: {type: string}
    Opinion:
      type: object
      x-optional: []
      properties:
        exam: {$ref: ExamNumber}
        purpose: {$ref: Purpose}
        state: {$ref: ExamState}
        question: {type: string}
        asked_by: {$ref: DirectoryName}
        reader: {$ref: DirectoryName}
        text: {type: string, description: Empty until it is signed.}
        at: {$ref: Timestamp}
    Finding:
      type: object
      description: The result of an AI engine.
      x-optional: [verdict, subject, value]
      properties:
        engine: {type: string}
        version: {type: string}
        finding: {type: string, description: Empty if it found nothing; `unrecognised` if its answer is unknown.}
        raised: {type: boolean, description: It raised the urgency.}
        at: {$ref: Timestamp}
        verdict:
          type: string
          enum: [positive, negative, doubt, unknown]
          description: "**Only `negative` means that nothing was found.**"
        subject: {type: string, description: The code of what the engine looked for.}
        value: {type: string, description: The engine's own words.}
    ExamMessage:
      type: object
      x-optional: []
      properties:
        message: {type: string, description: Its id.}
        from: {$ref: DirectoryName}
        role: {$ref: Role, description: The sender's.}
        to: {$ref: Role, description: The role that is alerted.}
        at: {$ref: Timestamp}
        text: {type: string}
        unread: {type: boolean, description: Its addressee has not read it yet.}
        read:
          type: array
          items:
            type: object
            x-optional: []
            properties: {by: {$ref: DirectoryName}, at: {$ref: Timestamp}}
    PriorStudy:
      type: object
      x-optional: []
      properties:
        study: {type: string, description: StudyInstanceUID.}
        modality: {$ref: Modality}
        date: {type: string, description: "YYYYMMDD or YYYYMMDDHHMMSS, by the scanner's clock; or empty."}
        description: {type: string}
    Study:
      allOf:
        - $ref: PriorStudy
        - required: [accession, images, state, images_at, patients]
          properties:
            accession: {type: string}
            images: {type: integer, description: Without localizers and structured reports.}
            state: {type: string, enum: [none, growing, quiet, gone]}
            images_at: {$ref: Timestamp, description: When the count last rose.}
            patients:
              type: array
              description: Its patient in the PACS; two if the PACS has its UID under two patients.
              items:
                type: object
                x-optional: []
                properties: {sealed: {$ref: PatientPayload}}
    LinkedStudy:
      allOf:
        - $ref: Study
        - required: [linked_by]
          properties:
            linked_by: {$ref: DirectoryName, description: Empty if its number and its patient matched.}
    UnmatchedStudy:
      allOf:
        - $ref: Study
        - required: [establishment, status, exam, key, since, alerted, dismissed_by, reason]
          properties:
            establishment: {$ref: DirectoryName}
            status:
              type: string
              enum: [unrequested, doubt, offered, dismissed, result]
              description: >-
                `doubt`: it has the number of `exam`, but not clearly its patient. `offered`: it may be that of
                `exam`. `result`: an AI result that waits for its exam.
            exam: {$ref: ExamNumber}
            key: {type: string}
            since: {$ref: Timestamp}
            alerted: {type: boolean, description: It has been without a request for two minutes.}
            dismissed_by: {$ref: DirectoryName}
            reason: {type: string, description: Of the dismissal.}
            result: {$ref: Finding}
            withheld: {$ref: Withheld}
    StudyList:
      type: object
      description: The studies and AI results that belong to no exam. Those that wait for a decision come first.
      x-optional: []
      properties:
        as_of: {$ref: LogIndex}
        now: {$ref: Timestamp}
        complete: {type: boolean, description: "False if there are more than 1,000."}
        studies: {type: array, items: {$ref: UnmatchedStudy}}
        results: {type: array, items: {$ref: UnmatchedStudy}}
    Delivery:
      type: object
      x-optional: []
      properties:
        recipient: {type: string, description: The feed's name.}
        version: {type: integer, description: 0 for the notice of a refusal or cancellation.}
        owner: {type: string, description: The delivering centre.}
        state: {type: string, enum: [pending, acked, failed]}
        since: {$ref: Timestamp}
        detail: {type: string, description: "The hospital's answer; only its code if you may not see the patient."}
    TimelineItem:
      type: object
      x-optional: []
      properties:
        index: {$ref: LogIndex}
        at: {$ref: Timestamp}
        event: {$ref: EventKind}
        said: {type: string, description: The event's French label.}
        by: {$ref: DirectoryName}
        site: {$ref: DirectoryName}
    Exam:
      allOf:
        - $ref: ExamRow
        - required: [now, agreement, generation, message_id, images, accessions, protocol_version, protocol_acked,
                     reserved_for, children, signed_at, delivered_at, reports, deliveries, timeline]
          properties:
            now: {$ref: Timestamp}
            archived: {type: boolean, description: "The exam is closed, and was read from the archive."}
            age_class: {$ref: AgeClass}
            sealed: {$ref: PatientPayload}
            answers: {type: array, items: {type: string}, description: The hospital's. The questions are in `notes`.}
            protocol: {type: string}
            protocol_version: {type: integer}
            protocol_acked: {type: integer, description: The latest version that the technologist acknowledged.}
            protocols: {$ref: ProtocolAdvice, description: With `role=regulator`.}
            agreement: {type: string}
            callback_phone: {type: string}
            reason: {type: string, description: "For a refusal, a cancellation or a question."}
            given_to: {type: string, description: The day service that took the exam over.}
            generation: {type: integer, description: How many times the order number has been used.}
            message_id: {type: string}
            images: {type: integer}
            studies: {type: array, items: {type: string}, description: StudyInstanceUIDs.}
            accessions: {type: array, items: {type: string}}
            priors: {type: array, items: {type: string}, description: StudyInstanceUIDs of prior exams.}
            linked_studies: {type: array, items: {$ref: LinkedStudy}}
            candidate_studies: {type: array, items: {$ref: UnmatchedStudy}, description: To link or to dismiss.}
            prior_studies: {type: array, items: {$ref: PriorStudy}, description: "Found in the PACS, newest first."}
            acquisition_reported_at: {$ref: Timestamp, description: "When HL7 said \"done\", if the PACS had to confirm."}
            first_image_at: {$ref: Timestamp}
            received_stamp: {type: string, description: "`received_at` in federation time. It never changes."}
            instructions: {type: string, description: The regulator's free text with the protocol.}
            dose: {type: string, description: The radiation dose with its unit.}
            messages: {type: array, items: {$ref: ExamMessage}, description: Oldest first.}
            critical: {type: string, description: The critical result.}
            reserved_for: {$ref: DirectoryName}
            children: {type: array, items: {$ref: ExamNumber}, description: Its additional readings.}
            opinions: {type: array, items: {$ref: Opinion}}
            notes: {type: array, items: {$ref: Note}}
            findings: {type: array, items: {$ref: Finding}}
            signed_at: {$ref: Timestamp}
            delivered_at: {$ref: Timestamp}
            reports: {type: array, items: {$ref: Report}}
            deliveries: {type: array, items: {$ref: Delivery}}
            timeline: {type: array, items: {$ref: TimelineItem}}
