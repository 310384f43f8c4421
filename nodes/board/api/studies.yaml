paths:
  /studies:
    get:
      operationId: listStudies
      tags: [Exams]
      summary: Studies and AI results in a PACS that belong to no exam yet
      description: >-
        For regulators, assistants, the duty head and technologists; an administrator gets it without patients. The command
        `settle_study` links or dismisses a study.
      parameters:
        - name: establishment
          in: query
          description: "A hospital's name. Default: all that you may see."
          schema: {type: string, example: ch-gap}
      x-reply: {$ref: StudyList}
      x-errors: [404, 409]
