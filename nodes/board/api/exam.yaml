x-tags: [Exams]
paths:
  /exams/{name}:
    get:
      operationId: getExam
      summary: The full record of one open or closed exam
      parameters: [{$ref: exam}, {$ref: role}, {$ref: reason}]
      x-reply: {$ref: Exam}
      x-errors: [409]
  /exams/{name}/details:
    get:
      operationId: getReadingDetails
      summary: All that the reader's page shows of an exam, for a reading client
      description: For a further reading, `original` is the parent exam, if you may see it.
      parameters: [{$ref: exam}, {$ref: role}, {$ref: reason}]
      x-reply: {$ref: ReadingDetails}
      x-errors: [409]
  /exams:
    get:
      operationId: listExams
      summary: The exams in the waiting room
      description: >-
        Without `sort`, and among equal values, exams that are open or have a task come first, ordered by urgency,
        deadline and arrival. **A node returns at most 1,000 exams**, and keeps the most urgent open ones. `sort` and
        `page` then apply to those only.
      parameters:
        - name: of
          description: >-
            `open`, `late`, `due` (with a wait that has reached your `role`), `tasks`,
            `mine` (news about your reports), `messages` (with an unread message for your role),
            `left` (exams that you lost), `idle` (for over a week), a state, an
            urgency, a hospital, or an exam or order number. Default: all.
          schema: {type: string}
        - name: sort
          description: A key of the rows, or `-KEY` for descending order. Rows without a value come last.
          schema: {type: string}
        - {name: page, description: From 1., schema: {type: integer}}
        - {name: size, description: "Rows per page. Default: all.", schema: {type: integer}}
        - name: room
          description: While the centre works alone the default is its local room, and during the return both rooms.
          schema: {type: string, enum: [shared, local]}
        - $ref: role
      x-errors: [409]
      x-reply: {$ref: ExamList}
  /why/{name}:
    get:
      operationId: explainRouting
      summary: Why an exam was routed as it was
      parameters: [{$ref: exam}, {$ref: reason}]
      x-reply: {$ref: Why}
      x-errors: [409]
  /studies:
    get:
      operationId: listStudies
      summary: Studies and AI results in a PACS that belong to no exam yet
      description: >-
        For regulators, assistants, the duty head and technologists; an administrator gets it without patients. The command
        `settle_study` links or dismisses a study.
      parameters:
        - name: establishment
          description: "A hospital's name. Default: all that you may see."
          schema: {type: string, example: ch-gap}
      x-reply: {$ref: StudyList}
      x-errors: [404, 409]
components:
  schemas:
    ReadingDetails:
      x-optional: [original]
      properties:
        exam: {$ref: Exam}
        original: {$ref: Exam}
        summary: {type: string, description: "Both as plain text, with English labels. Show it, and do not parse it."}
    Patient:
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
      description: The patient and the clinical information. Empty keys are left out. Commands do not take it.
      properties:
        patient: {$ref: Patient}
        requester:
          properties: {name: {type: string}, given: {type: string}, rpps: {type: string}}
        callback_phone: {type: string}
        procedure: {type: string}
        exam_time: {type: string}
        context:
          type: array
          description: Clinical information. **Show every item, also one whose code you do not know.**
          items:
            x-optional: []
            properties: {code: {type: string, example: allergy}, text: {type: string}}
        documents:
          type: array
          items:
            x-optional: []
            properties: {label: {type: string}, type: {type: string}, size_bytes: {type: integer}}
        cut: {type: boolean, description: "Some information did not fit: ask the hospital."}
