# The document's head, and what the other fragments share.
openapi: 3.0.3
info:
  title: Vigie
  version: "0"  # the board sets its release
  description: |
    The API of a guard centre's web board. Any board of a federation serves the same waiting room.

    Exams are named by their number (`LYS-7K2Q`), and people and places by their name in the directory. Texts for
    users are in French, or in English with `Accept-Language: en`. Later releases may add keys and enumerators to
    replies; a client must tolerate them.

    A field of a request that looks like a misspelling of a known one is refused, with its name in `field`. Other
    unknown fields and query parameters are ignored, and listed in the reply's `request_warnings` and in the header
    `X-Vigie-Ignored`.
  license:
    name: No licence has been chosen yet
    url: file:///usr/share/doc/vigie/copyright
servers:
  - {url: /, description: The board that serves this document.}
security:
  - token: []
  - cookie: []
tags:
  - {name: Login, description: "Logins, passwords and second factors. These routes refuse a token."}
  - {name: Exams, description: "Requesting, listing, finding and reading exams and their reports."}
  - {name: Commands, description: "Changes to the waiting room. `x-roles` lists the roles that may send each."}
  - {name: Events, description: Changes as they happen.}
  - {name: Drafts, description: "A user's own texts, stored on one board."}
  - {name: Service, description: "The centres, the roster, faults and statistics."}
  - {name: Reference, description: "The user, the directory, labels and this document."}
  - {name: Administration, description: "Keys, hospital feeds and the audit trail."}
components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: For programs. An administrator creates it with `vigie token create`. It has one role and never locks.
    cookie:
      type: apiKey
      in: cookie
      name: vigie-7403
      description: For people. `POST login` sets it. Its name ends in the port on which the board listens. The header `X-Vigie-Login` can carry its value.
  parameters:
    as:
      name: as
      description: As the header `X-Vigie-Person`, for a WebSocket or a link.
      schema: {type: string}
    person:
      name: X-Vigie-Person
      in: header
      description: >-
        Your `person` from `me`. If the cookie is another person's, the board reads, stores and executes nothing, and
        answers 401 `other_person`.
      schema: {type: string}
    language:
      name: Accept-Language
      in: header
      description: "`en` for English texts. The default is French."
      schema: {type: string}
    exam:
      name: name
      in: path
      required: true
      description: An exam number, or the hospital's order number.
      schema: {type: string, example: LYS-7K2Q}
    role:
      name: role
      description: >-
        Which of your roles to act in. For a command the default is the first that may send it. For a query it limits
        `allows` to that role, and adds its actions and alerts.
      schema: {$ref: Role}
    reason:
      name: X-Vigie-Reason
      in: header
      description: >-
        Why you open an exam that is not yours, in words: at most 200 bytes of UTF-8, percent-encoded. The audit trail
        records it, so it must not name the patient.
      schema: {type: string}
  responses:
    Kept:
      description: "`kept`: there is no leader. Your report is on a centre's disk, and will be forwarded."
    BadRequest:
      description: The request is wrong, and repeating it cannot succeed. `field` may name the field at fault.
    NotLoggedIn:
      description: >-
        `log_in`: there is no valid login, and `why` may say what ended it (`key_revoked`, `credentials_changed`,
        `expired`, `logout`). `second_factor`: the login is pending. `bad_token`: the token is unknown, expired or revoked.
        `other_person`: the login is not that of the person named in the request.
    Forbidden:
      description: >-
        `unauthorised`: your roles do not allow it. `reason_required`: the exam is not yours; repeat the request with a
        reason. `foreign_origin`: a browser sent it from another origin. At login: `wrong_password`, `wrong_code`,
        `code_used`, `codes_locked`, `unconfirmed`, `key_revoked`.
    NotFound:
      description: "`not_found`: the thing that the request names does not exist."
    Conflict:
      description: The current state does not allow it, or the exam is unknown (`unknown_exam`) or `erased`.
    TooLarge:
      description: "`bad_request`: the body exceeds the operation's `x-body-bytes` (413), or the header 16 KiB (431)."
    Locked:
      description: "`locked`: the login needs its password again (`POST unlock`)."
    Failure:
      description: The board or a node cannot read or write its disk.
    Unavailable:
      description: >-
        Temporary. With `on_its_way`, a command has had no answer for 20 seconds, and may still be executed. With
        `busy`, too many requests are in progress, and this one was not executed: wait a second, and repeat it.
  schemas:
    ExamNumber: {type: string, description: Empty if there is none., example: LYS-7K2Q}
    ExamRef:
      description: An exam number, or the hospital's own identifier of the order.
      oneOf: [{$ref: ExamNumber}, {$ref: OrderKey}]
    ExamCommand:
      x-optional: []
      properties:
        exam: {$ref: ExamRef}
    DirectoryName: {type: string, description: "A name in the directory; empty: none. A request may give the id instead."}
    Timestamp:
      type: string
      description: ISO 8601. In a reply it is in UTC, and empty if there is no value.
      pattern: '^(\d{4}-\d\d-\d\dT.+)?$'
      example: "2026-11-23T20:14:07.123Z"
    LogIndex: {type: integer, format: int64, description: A position in the replicated log.}
    Epoch:
      description: Identifies one assignment of an exam. The board fills it in for the exam that you hold.
      properties:
        origin: {oneOf: [{type: string}, {type: integer, format: int64}]}
        index: {oneOf: [{type: string}, {type: integer, format: int64}]}
    Alert:
      type: string
      description: >-
        How strongly something alerts your role: `notice` is silent, `chime` is one sound, `ring` repeats until the user
        reacts, and `alarm` does so with the P0 sound.
      enum: [notice, chime, ring, alarm]
    CountsByUrgency:
      x-optional: []
      properties: {p0: {type: integer}, p1: {type: integer}, p2: {type: integer}, p3: {type: integer}}
    RequestWarnings:
      type: array
      description: The first 20 fields and query parameters of the request that the board ignored.
      items:
        x-optional: []
        properties:
          code: {type: string, enum: [unknown_field, unknown_parameter]}
          name: {type: string}
          text: {type: string}
    Done:
      x-optional: []
      properties:
        code: {type: string, enum: [ok]}
    CommandReply:
      required: [code, index, duplicate]
      properties:
        code: {type: string, enum: [ok]}
        index: {$ref: LogIndex}
        duplicate: {type: boolean, description: "The command was applied before, and this is its first reply."}
        exam: {$ref: ExamNumber}
        exams: {type: array, items: {$ref: ExamNumber}, description: "All exams, if several were submitted."}
        text: {type: string, description: Something that the user must read.}
        why: {type: string, description: The name of that text.}
        about: {type: array, items: {type: string}, description: The values in that text.}
    Refusal:
      required: [code, text]
      properties:
        code: {type: string, description: "Stable, for programs.", example: unknown_exam}
        text: {type: string, description: For the user.}
        why: {type: string, description: "The name of a more precise reason, if there is one."}
        about: {type: array, items: {type: string}, description: The values in that reason's text.}
        field: {type: string, description: The field of the request that is at fault., example: patient.birth_date}
        exam: {$ref: ExamNumber}
        exams: {type: array, items: {$ref: ExamNumber}}
        index: {$ref: LogIndex}
        duplicate: {type: boolean}
x-additions:
  EventKind: {enum: [AiResultReceived]}  # a timeline's name for AiReceived
  Modality: {enum: [OT], description: "A DICOM code. Rows have `OT` where events have `OTHER`; commands take both."}
  ReportText: {required: [text]}
  ReviseReport: {required: [kind, text]}
  Accept: {required: [protocol]}
  AskInfo: {required: [question]}
  ProvideInfo: {required: [text]}
