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
    BirthDate:
      required: [birth_date]
      properties:
        birth_date: {type: string, description: "As an order stores it: YYYYMMDD, a year, or the words that were typed."}
        years: {type: integer, description: The patient's age. Absent for words.}
    ExamForm:
      required: [modality]
      properties:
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
