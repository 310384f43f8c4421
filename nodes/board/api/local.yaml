x-tags: [Service]
paths:
  /local:
    get:
      operationId: getLocalRoom
      summary: Whether the centre works alone, and who may confirm that
      x-reply: {$ref: LocalRoom}
  /local/confirm:
    post:
      operationId: confirmLocalRoom
      summary: Lets a centre that is cut off work alone, at any time during the cut
      description: >-
        For the centre's site lead or a duty head, and for a reader if neither is connected to the centre or answers.
        It is recorded in the audit trail. Once the centre works alone, repeating it changes nothing.
      x-reply: {$ref: LocalRoom}
      x-errors: [409]
  /local/return:
    post:
      operationId: returnLocalRoom
      summary: Closes the local room as soon as it is empty, without waiting for a steady link
      description: For those who may confirm, once the centre is in service. It is recorded in the audit trail.
      x-reply: {$ref: LocalRoom}
      x-errors: [409]
components:
  schemas:
    LocalState:
      type: string
      description: "`awaiting`: the centre is cut off, and a person must confirm. `open`: it works alone."
      enum: [closed, awaiting, open, returning]
