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
