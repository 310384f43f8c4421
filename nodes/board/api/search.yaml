paths:
  /search:
    post:
      operationId: searchExams
      tags: [Exams]
      summary: Finds open and closed exams that meet all criteria, newest first
      x-body: {$ref: SearchCriteria}
      x-reply: {$ref: SearchResults}
      x-errors: [404, 409]
components:
  schemas:
    SearchCriteria:
      type: object
      properties:
        name: {type: string, description: "Words of the patient's names. Case, accents and punctuation are ignored."}
        patient_number: {type: string}
        birth_date: {type: string, example: "1959-04-03"}
        accession: {type: string}
        order: {type: string, description: The hospital's order number.}
        hospital: {type: string, description: "Its name, FINESS number or id."}
        reader: {$ref: DirectoryName}
        priors_of: {$ref: ExamNumber, description: The other exams of this open exam's patient.}
        from: {$ref: Timestamp, description: When the request was received.}
        until: {$ref: Timestamp, description: Excluded.}
        size: {type: integer, maximum: 200, default: 25}
        page: {type: string, description: "`next` of the previous page."}
        reason: {type: string, description: Why a reader searches beyond their own patients. It is recorded.}
    SearchRow:
      type: object
      x-optional: [withheld]
      properties:
        exam: {$ref: ExamNumber}
        id: {type: string}
        archived: {type: boolean}
        state: {$ref: ExamState}
        urgency: {$ref: Urgency}
        establishment: {$ref: DirectoryName}
        placer_order: {type: string}
        accession: {type: string}
        modality: {$ref: Modality}
        reader: {$ref: DirectoryName}
        received_at: {$ref: Timestamp}
        signed_at: {$ref: Timestamp}
        purpose: {$ref: Purpose}
        region: {$ref: Region}
        side: {$ref: Side}
        procedure: {type: string}
        patient: {$ref: Patient, nullable: true}
        withheld: {$ref: Withheld}
    SearchResults:
      type: object
      x-optional: []
      properties:
        as_of: {$ref: LogIndex}
        exams: {type: array, items: {$ref: SearchRow}}
        next: {type: string, description: The value of `page` for the next page; empty on the last.}
        restricted: {type: boolean, description: A stated reason could show more.}
        complete: {type: boolean, description: False while the centre builds its index.}
        indexed_percent: {type: integer}
