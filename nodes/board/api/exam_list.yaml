paths:
  /exams:
    get:
      operationId: listExams
      tags: [Exams]
      summary: The exams in the waiting room
      description: >-
        Without `sort`, and among equal values, exams that are open or have a task come first, ordered by urgency,
        deadline and arrival. **A node returns at most 1,000 exams**, and keeps the most urgent open ones. `sort` and
        `page` then apply to those only.
      parameters:
        - name: of
          in: query
          description: >-
            `open`, `late`, `tasks`, `mine` (news about your reports), `messages` (with an unread message for your role),
            `left` (exams that you lost), a state, an
            urgency, a hospital, or an exam or order number. Default: all.
          schema: {type: string}
        - name: sort
          in: query
          description: A key of the rows, or `-KEY` for descending order. Rows without a value come last.
          schema: {type: string}
        - {name: page, in: query, description: From 1., schema: {type: integer}}
        - {name: size, in: query, description: "Rows per page. Default: all.", schema: {type: integer}}
        - name: room
          in: query
          description: While the centre works alone the default is its local room, and during the return both rooms.
          schema: {type: string, enum: [shared, local]}
        - $ref: role
      x-errors: [409]
      x-reply: {$ref: ExamList}
