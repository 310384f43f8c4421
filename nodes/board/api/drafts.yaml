x-tags: [Drafts]
paths:
  /exams/{name}/read-back:
    post:
      operationId: readBack
      x-body-bytes: 1048576
      tags: [Exams]
      summary: A report's text as the hospital will decode it, with warnings
      description: >-
        Show the reply's `text` to the radiologist, then sign the text as typed. RTF gets 400. The route works at a centre
        that is cut off and, while no node answers at all, for the last 32 exams that you opened.
      parameters: [{$ref: exam}, {$ref: reason}]
      x-body:
        x-optional: [kind, templates]
        properties:
          text: {type: string}
          kind:
            type: string
            description: With `correction` or `countersign`, the text is also compared with the one that it replaces.
          templates:
            type: array
            description: Up to 8 templates from which the text may have been begun.
            items: {type: string}
      x-reply: {$ref: ReadBack}
      x-errors: [409]
  /drafts:
    get:
      operationId: listDrafts
      summary: Your drafts, newest first
      parameters: [{$ref: draftKind}]
      x-reply: {$ref: DraftList}
  /drafts/{name}:
    get:
      operationId: getDraft
      summary: One draft and its revision
      parameters: [{$ref: draftName}, {$ref: draftKind}]
      x-reply: {$ref: Draft}
    put:
      operationId: putDraft
      x-body-bytes: 1048576
      summary: Stores the body as the draft, durably
      description: >-
        Any JSON object of up to 512 KiB. Without `revision` the write is unconditional, except that a numeric `version`
        in the content must increase.
      parameters: [{$ref: draftName}, {$ref: draftKind}, {$ref: draftRevision}]
      x-body: {type: object, additionalProperties: true}
      x-reply: {$ref: DraftChange}
      x-errors: [409]
    delete:
      operationId: deleteDraft
      summary: Deletes the draft
      parameters: [{$ref: draftName}, {$ref: draftKind}, {$ref: draftRevision}]
      x-reply: {$ref: DraftChange}
      x-errors: [409]
components:
  parameters:
    draftName:
      name: name
      in: path
      required: true
      description: An exam's number, or up to 128 bytes of your choice for a text that has no exam yet.
      schema: {type: string}
    draftKind:
      name: kind
      description: Up to 64 characters from `a-z0-9_.:-`. In a list, `all` selects every kind.
      schema: {type: string, default: report}
    draftRevision:
      name: revision
      description: >-
        The revision that you last saw; 0 for none. If another window has changed or deleted the draft since, the board
        changes nothing and answers 409 `stale` with the current `draft`. Repeating a success is no conflict.
      schema: {type: integer, format: int64}
  schemas:
    ReadBack:
      x-optional: [questions, critical, seen, images_changed]
      properties:
        text: {type: string}
        altered: {type: boolean, description: It differs from the text as typed.}
        warnings:
          type: array
          description: What the author should confirm. Ignore `critical_lost` if the new text stays critical.
          items:
            type: string
            enum: [opposite_side, sides_differ, normal_conclusion, empty_conclusion, unfilled_field, unread_message, critical_lost, cancel_asked,
                   colleague_answer, region_unread, replaces_report, in_progress]
        questions: {type: object, additionalProperties: {type: string}, description: Each warning in words.}
        confirmed:
          type: string
          description: >-
            A decimal number that stands for this very text and the order's side. Once the author has confirmed the questions,
            send it as `confirmed` in `sign`, `preliminary` or `revise_report`. A text with `opposite_side` is not sent without it.
        critical: {type: string, description: The critical finding of the text that a correction or a countersignature replaces.}
        images_changed: {type: string, description: "One more question, unless you know that the author has reloaded the images."}
        seen:
          type: integer
          format: int64
          description: Once the author has confirmed the questions, send it as `seen` in `sign` or `revise_report`.
        unfilled_fields:
          type: array
          description: "Template fields that are left in the text, such as `[taille]`; the first 20."
          items: {type: string}
    Draft:
      x-optional: []
      properties:
        exam: {type: string, description: The draft's name.}
        kind: {type: string}
        revision: {type: integer, format: int64, description: 0 if there is no draft.}
        content: {type: object, additionalProperties: true, nullable: true}
        kept_at: {$ref: Timestamp, nullable: true}
    DraftList:
      x-optional: []
      properties:
        drafts: {type: array, items: {$ref: Draft}}
    DraftChange:
      allOf:
        - $ref: Done
        - x-optional: [kept_at]
          properties:
            revision: {type: integer, format: int64}
            kept_at: {$ref: Timestamp}
x-additions:
  Refusal:
    properties:
      draft: {$ref: Draft, description: "With `stale`, for a draft: the one that is stored."}
