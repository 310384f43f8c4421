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
        purpose: {$ref: Purpose}
        tasks: {type: array, items: {$ref: Task}}
        flags: {type: array, items: {type: string, example: critical}}
        allows:
          type: array
          items: {type: string}
          description: The commands that you may send for the exam, as far as this reply shows.
        alert: {$ref: Alert}
        withheld: {$ref: Withheld}
    Report:
      type: object
      x-optional: [critical, text, is_utf8]
      properties:
        report: {type: string, description: Its id.}
        version: {type: integer, description: 0 if it is not a version of the exam's report.}
        kind: {$ref: ReportKind}
        author: {$ref: DirectoryName}
        site: {$ref: DirectoryName}
        at: {$ref: Timestamp}
        index: {$ref: LogIndex}
        critical: {type: string}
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
      x-optional: []
      properties:
        engine: {type: string}
        version: {type: string}
        finding: {type: string, description: Empty if there is none.}
        raised: {type: boolean, description: It raised the urgency.}
        at: {$ref: Timestamp}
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
