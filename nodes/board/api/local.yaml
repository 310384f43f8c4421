paths:
  /local:
    get:
      operationId: getLocalRoom
      tags: [Service]
      summary: Whether the centre works alone, and who may confirm that
      x-reply: {$ref: LocalRoom}
  /local/confirm:
    post:
      operationId: confirmLocalRoom
      tags: [Service]
      summary: Lets a centre that is cut off work alone
      description: >-
        For the centre's site lead or a duty head, and for a reader if neither is connected to the centre or answers.
        It is recorded in the audit trail. Once the centre works alone, repeating it changes nothing.
      x-reply: {$ref: LocalRoom}
      x-errors: [409]
components:
  schemas:
    LocalState:
      type: string
      description: "`awaiting`: the centre is cut off, and a person must confirm. `open`: it works alone."
      enum: [closed, awaiting, open, returning]
    LocalRoom:
      type: object
      required: [state]
      properties:
        now: {$ref: Timestamp}
        state: {$ref: LocalState}
        since: {$ref: Timestamp, description: Of this state.}
        shared_as_of: {$ref: Timestamp, description: The time of the centre's copy of the shared room.}
        exams: {type: integer, description: The number of exams in the local room.}
        stored_messages: {type: integer, description: HL7 messages that wait for the shared room.}
        stored:
          type: array
          description: The shared exams that have changed at this centre since the cut. Their rows do not show it yet.
          items:
            type: object
            x-optional: []
            properties:
              exam: {$ref: ExamNumber}
              changes: {type: array, items: {type: string, enum: [cancel, side, order, patient, copied, signed]}}
        confirmed_by: {$ref: DirectoryName}
        unavailable: {type: string, description: Why the centre cannot work alone; empty if it can.}
        may_confirm: {type: boolean, description: Whether you may.}
        confirmers: {type: array, items: {type: string}, description: The site leads and duty heads connected here.}
