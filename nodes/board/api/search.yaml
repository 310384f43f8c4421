paths:
  /search:
    post:
      operationId: searchExams
      tags: [Exams]
      summary: Finds open and closed exams that meet all criteria
      x-body: {$ref: SearchCriteria}
      x-reply: {$ref: SearchResults}
      x-errors: [404, 409]
components:
  schemas:
    SearchCriteria:
      type: object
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
    SearchRow:
      type: object
      x-optional: [withheld, local]
      properties:
        exam: {$ref: ExamNumber}
        id: {type: string}
        archived: {type: boolean}
        state: {$ref: ExamState}
        urgency: {$ref: Urgency}
        establishment: {$ref: DirectoryName}
        establishment_name: {type: string, description: The hospital's real name.}
        placer_order: {type: string}
        accession: {type: string}
        modality: {$ref: Modality}
        reader: {$ref: DirectoryName}
        received_at: {$ref: Timestamp}
        signed_at: {$ref: Timestamp}
        turnaround_ms: {type: integer, format: int64, nullable: true, description: From the first image to the signature.}
        late: {type: boolean, description: "It was signed after its deadline, or is still open after it."}
        local: {type: string, enum: [preliminary, final], description: "Only in a local room: how its report is sent."}
        purpose: {$ref: Purpose}
        region: {$ref: Region}
        side: {$ref: Side}
        procedure: {type: string}
        patient: {$ref: Patient, nullable: true}
        withheld: {$ref: Withheld}
    SearchResults:
      type: object
      x-optional: [total]
      properties:
        as_of: {$ref: LogIndex}
        exams: {type: array, items: {$ref: SearchRow}}
        total: {type: integer, description: "With `count`, the number of exams that match."}
        more: {type: boolean, description: Rows follow this page.}
        next:
          type: string
          description: >-
            The value of `page` for the next page. Empty on the last, and beyond 10,000 rows in any order but the default.
        sees_patients: {type: boolean, description: False if your roles show no patient.}
        restricted: {type: boolean, description: A stated reason could show more.}
        complete: {type: boolean, description: False while the centre builds its index.}
        indexed_percent: {type: integer}
