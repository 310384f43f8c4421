x-tags: [Exams]
paths:
  /requests:
    post:
      operationId: requestExam
      x-body-bytes: 262144
      summary: Requests an exam
      description: >-
        The patient and the side are read by the same rules as in a hospital's HL7 order. A form that repeats the
        `id` or `order` of an exam is merged into it: new values win, old ones are shown beside them, and a key that is
        left out erases nothing. A form that names a different person gets 409 `other_patient`. If the exam cannot be
        read for the merge, the answer is 503 `busy` and nothing changes.
      parameters: [{$ref: role}]
      x-body: {$ref: ExamForm}
      x-reply: {$ref: CommandReply}
      x-errors: [409]
  /requests/{name}:
    post:
      operationId: addToRequest
      x-body-bytes: 262144
      summary: Adds to an open request, whether it came by form, phone or HL7
      description: >-
        Send only what is new. A question, history, allergy, implant or precaution is added to the earlier ones; any other
        value replaces the old one, which stays visible. Only the hospital's system can change the `patient` and
        `requester` of an HL7 order. `establishment`, `order`, `id`, `phoned`, `create_only` and `instead_of_ultrasound` have
        no effect.
      parameters: [{$ref: exam}, {$ref: role}]
      x-body: {$ref: ExamAddition}
      x-reply: {$ref: CommandReply}
      x-errors: [409]
  /stored-reports:
    get:
      operationId: listStoredReports
      summary: The reports that this centre has stored during a cut, and that you may read
      description: An unreviewed addendum or correction, or a text for an earlier revision of the request, is left out.
      parameters:
        - {name: exam, in: query, description: Only this exam. A reason counts only with it., schema: {type: string}}
        - {$ref: reason}
      x-reply: {$ref: StoredExams}
  /critical-results:
    get:
      operationId: listCriticalResults
      summary: The numbers of the exams with an unacknowledged critical result
      description: A locked login may ask, so that its screen can ring.
      parameters:
        - {name: of, in: query, description: Those in stored reports instead., schema: {type: string, enum: [stored]}}
        - {name: room, in: query, description: As in `GET /exams`., schema: {type: string, enum: [shared, local]}}
      x-reply: {$ref: CriticalResults}
      x-errors: [409]
  /due-alerts:
    get:
      operationId: listDueAlerts
      summary: The alerts of the waits that have reached your role
      description: They are those of `GET /exams?of=due`. A locked login may ask, so that its screen can ring.
      parameters:
        - {name: role, in: query, description: "One of your roles. Without it, the list is empty.", schema: {$ref: Role}}
      x-reply: {$ref: DueAlerts}
  /hospital-alerts:
    get:
      operationId: listHospitalAlerts
      summary: The state of your hospital's exams, without patient data
      description: A locked login may ask, so that its screen can ring.
      parameters:
        - {name: role, in: query, description: One of your roles., schema: {$ref: Role}}
      x-reply: {$ref: HospitalAlerts}
  /birth-date:
    post:
      operationId: readBirthDate
      summary: Reads a typed birth date
      description: As `POST /requests` reads `patient.birth_date`, so that a form can show the result first.
      x-body:
        required: [text]
        properties:
          text: {type: string, example: 3/4/59}
      x-reply: {$ref: BirthDate}
components:
  schemas:
    CriticalResults:
      required: [results]
      properties:
        results:
          type: array
          items:
            required: [exam]
            properties:
              exam: {$ref: ExamNumber}
              report: {type: string, description: The id of a stored report.}
    DueAlerts:
      required: [alerts]
      properties:
        alerts:
          type: array
          items:
            required: [exam, wait, stage, due_at, instruction, alert]
            properties:
              exam: {$ref: ExamNumber}
              wait: {type: string}
              stage: {$ref: WaitStage}
              due_at: {$ref: Timestamp}
              instruction: {type: integer, description: "For a call with instructions, the number of the newest; otherwise 0."}
              alert: {$ref: Alert}
    HospitalAlerts:
      required: [exams]
      properties:
        exams:
          type: array
          items:
            required: [exam, state, urgency, instruction]
            properties:
              exam: {$ref: ExamNumber}
              state: {$ref: ExamState}
              urgency: {$ref: Urgency}
              alert: {$ref: Alert}
              result_index: {$ref: LogIndex}
              parent: {type: string, description: As in an exam.}
              purpose: {type: string, description: As in an exam.}
              instruction: {type: integer, description: "The number of the newest that your role has to confirm, or 0."}
    BirthDate:
      required: [birth_date]
      properties:
        birth_date: {type: string, description: "As an order stores it: YYYYMMDD, a year, or the words that were typed."}
        years: {type: integer, description: The patient's age. Absent for words.}
    ExamForm:
      required: [modality]
      properties: &form
        establishment: {type: string, description: The hospital's name in the directory. Its own staff may omit it.}
        order: {type: string, description: "The hospital's order number, if there is one."}
        id: {type: string, description: "Without `order`: any text of yours, which makes a repeated request harmless."}
        patient:
          properties:
            name: {type: string}
            given: {type: string}
            birth_date:
              type: string
              description: >-
                `1959-04-03`, `3/4/1959`, `030459` or `19590403`; a year or an estimate in words is kept as typed. A date that does
                not exist, is in the future or is over 130 years ago is refused.
            sex: {type: string, example: F}
            number: {type: string, description: The hospital's patient number (IPP).}
        modality: {$ref: Modality}
        region: {$ref: Region}
        side: {$ref: Side}
        urgency: {$ref: Urgency}
        procedure: {type: string}
        question: {type: string, description: The clinical question.}
        history: {type: string}
        weight: {type: string}
        allergy: {type: string, description: "Highlighted on the screens, like the next three."}
        pregnancy: {type: string}
        implant: {type: string}
        precaution: {type: string}
        creatinine: {type: string}
        creatinine_unit: {type: string, description: The board never assumes a unit.}
        requester: {type: string, description: The prescriber.}
        phone: {type: string, description: The number to call back.}
        phoned: {type: boolean, description: The request came by phone.}
        instead_of_ultrasound: {type: boolean}
        create_only: {type: boolean, description: "Refuse (409) instead of updating the exam that has this `id` or `order`."}
    ExamAddition:
      properties: *form
