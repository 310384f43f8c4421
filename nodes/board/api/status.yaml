x-tags: [Service]
paths:
  /status:
    get:
      operationId: getStatus
      summary: The centres, the waiting room by urgency, and the duty head
      parameters:
        - name: room
          description: "`local`: the counts of the local room of a centre that works alone."
          schema: {type: string, enum: [shared, local]}
      x-errors: [409]
      x-reply: {$ref: Status}
  /figures:
    get:
      operationId: getFigures
      summary: Counts and delays of an area's exams that are in the waiting room
      parameters:
        - {name: of, description: "An area's name or id. Default: all.", schema: {type: string}}
      x-reply: {$ref: Figures}
      x-errors: [404]
