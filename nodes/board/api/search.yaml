x-tags: [Exams]
paths:
  /search:
    post:
      operationId: searchExams
      summary: Finds open and closed exams that meet all criteria
      x-body: {$ref: SearchCriteria}
      x-reply: {$ref: SearchResults}
      x-errors: [404, 409]
  /reason:
    post:
      operationId: checkReason
      summary: Answers 400 if the nodes would not take this text as a reason for access
      x-body: {x-optional: [], properties: {reason: {type: string, example: AVC}}}
      x-reply: {properties: {}}
components:
  schemas:
    SearchCriteria:
      properties:
        text:
          type: string
          description: >-
            Words of the patient's names, a birth date, or a patient, accession, order or exam number. Every word must
            match.
        name: {type: string, description: "Words of the patient's names. Case, accents and punctuation are ignored."}
        patient_number: {type: string}
        birth_date: {type: string, example: "1959-04-03", description: "Also `3/4/1959`, `03041959`, `3 avril 1959` or a year."}
        accession: {type: string}
        order: {type: string, description: The hospital's order number.}
        hospital: {type: string, description: "Its name, FINESS number or id."}
        reader: {$ref: DirectoryName}
        modality: {type: string, example: "CT,MR", description: "One or more, separated by commas."}
        urgency: {type: string, example: "p0,p1", description: "One or more, separated by commas."}
        state: {type: string, example: "READY,OFFERED", description: "One or more, separated by commas."}
        status: {type: string, enum: [open, finished], description: "`finished`: signed, refused or cancelled."}
        mine: {type: boolean, description: "You requested, regulated, performed or read it."}
        priors_of: {$ref: ExamNumber, description: The other exams of this open exam's patient.}
        from: {$ref: Timestamp, description: When the request was received.}
        until: {$ref: Timestamp, description: Excluded.}
        sort:
          type: string
          default: -received_at
          description: >-
            `received_at`, `patient`, `birth_date`, `patient_number`, `modality`, `procedure`, `urgency`, `state`,
            `hospital`, `reader`, `turnaround` or `accession`; `-` before it for descending order. It orders the whole
            result, and rows without a value come last. `patient`, `birth_date`, `patient_number` and `procedure` list
            only the exams whose patient you may see.
        count: {type: boolean, description: Adds `total` to the reply. Ask for it with the first page.}
        offset: {type: integer, minimum: 0, maximum: 10000, description: "Rows to skip, instead of `page`."}
        size: {type: integer, maximum: 200, default: 25}
        page: {type: string, description: "`next` of the previous page."}
        reason: {type: string, description: Why a reader searches beyond their own patients. It is recorded.}
