x-tags: [Drafts]
paths:
  /phrases:
    get:
      operationId: getPhrases
      summary: Your personal phrases and report templates
      x-reply: {$ref: StoredPhrases}
    put:
      operationId: putPhrases
      x-body-bytes: 1048576
      summary: Replaces your phrases and templates, durably
      description: >-
        For readers. The board stores up to 500 KiB, encrypted with your key, and never deletes them.
        Every board has them. They must contain no patient data, because erasure does not reach them.
      parameters:
        - name: revision
          required: true
          description: The revision that you last read. If it is no longer the newest, the answer is 409 `stale`.
          schema: {type: integer, format: int64, example: 0}
      x-body: {$ref: Phrases}
      x-reply: {$ref: StoredPhrases}
      x-errors: [409]
components:
  schemas:
    Phrase:
      x-optional: []
      properties:
        abbreviation: {type: string, description: "Unique, without spaces, up to 32 bytes."}
        text: {type: string, description: "Up to 4,096 bytes."}
    PersonalTemplate:
      x-optional: [protocol]
      properties:
        name: {type: string, description: "Unique, up to 128 bytes."}
        protocol: {type: string, description: "The protocol's code, in any version. Empty: all exams."}
        text: {type: string, description: Up to 32 KiB.}
    Phrases:
      x-optional: []
      properties:
        phrases: {type: array, description: You can save up to 500., items: {$ref: Phrase}}
        templates: {type: array, description: You can save up to 100., items: {$ref: PersonalTemplate}}
    StoredPhrases:
      allOf:
        - $ref: Phrases
        - x-optional: []
          properties:
            revision: {type: integer, format: int64, description: 0 if nothing is stored.}
