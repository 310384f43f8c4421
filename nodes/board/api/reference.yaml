x-tags: [Reference]
paths:
  /openapi.json:
    get:
      operationId: getOpenApi
      summary: This document
      security: []
      x-reply: {type: object}
  /me:
    get:
      operationId: getMe
      summary: The logged-in user and their roles
      x-reply: {$ref: Me}
  /seen:
    get:
      operationId: getSeen
      summary: What you have marked as seen in the last 7 days, at any board
      x-reply: {$ref: SeenMarks}
    post:
      operationId: markSeen
      summary: Adds up to 500 marks; beyond about 3,000, the oldest are dropped
      x-body: {$ref: SeenMarks}
      x-reply: {$ref: Done}
  /directory:
    get:
      operationId: getDirectory
      summary: Centres, hospitals, people and protocols, without keys and calendars
      description: >-
        RPPS numbers, privileges and qualifications are empty, except for administrators, duty heads, site leads, support
        and the federation's auditors.
      parameters:
        - name: of
          description: "`screens`: without agreements and shifts and, of the people, only readers and duty heads."
          schema: {type: string, enum: [screens]}
      x-reply: {$ref: Directory}
  /labels:
    get:
      operationId: getLabels
      summary: The French and English labels of states, tasks, regions, events and other names
      x-reply: {$ref: Labels}
  /key-expiry:
    get:
      operationId: getKeyExpiry
      summary: When your key or token expires
      x-reply: {$ref: KeyExpiry}
components:
  schemas:
    SeenMarks:
      x-optional: []
      properties:
        marks:
          type: array
          description: Hashes of your choice, each of 16 hexadecimal digits.
          items: {type: string, example: 5f1c09a7e2b4d863}
    KeyExpiry:
      x-optional: []
      properties:
        until: {$ref: Timestamp}
        warning: {type: string, description: For the user. Empty until the last 14 days.}
        expiries: {type: array, items: {$ref: Expiry}, description: "Your qualifications and privileges that end, and a duty head's roster."}
    Me:
      x-optional: [draft_key, ticket, boards]
      properties:
        name: {type: string}
        person: {type: string, description: The id in the directory.}
        roles: {type: array, items: {$ref: Role}}
        establishment: {$ref: DirectoryName}
        site: {type: string, description: The board's centre.}
        federation: {type: string}
        lock_after_ms: {type: integer, format: int64}
        draft_key:
          type: string
          description: Derived from your key. The pages encrypt with it what they hold while the board is unreachable.
        now: {$ref: Timestamp}
        ticket: {$ref: Ticket}
        boards:
          type: array
          description: The other boards, at which the ticket resumes this login.
          items:
            x-optional: []
            properties: {site: {type: string}, url: {type: string}}
        has_account: {type: boolean, description: False for a token or a demonstration link.}
        second_factor:
          x-optional: []
          properties: {required: {type: boolean}, totp: {type: boolean}, oidc: {type: boolean}}
        recovery:
          x-optional: []
          properties:
            codes_left: {type: integer}
            was_used: {type: boolean, description: This login began with a recovery code.}
        accounts:
          description: Whether this board shares its accounts with the other centres.
          x-optional: []
          properties:
            state: {type: string, enum: [replicated, no_key, key_refused, no_node]}
            text: {type: string}
    Label:
      x-optional: [emphasis]
      properties:
        fr: {type: string}
        en: {type: string}
        emphasis: {type: string, enum: [warning, safety], description: For what must stand out.}
    Labels:
      type: object
      description: By group, such as `state`, then by name.
      additionalProperties: {type: object, additionalProperties: {$ref: Label}}
x-additions:
  Directory: {required: [version, federation, sites, establishments, people, protocols]}
  Site: {required: [id, name, code, phone]}
  Establishment: {required: [id, name, phone]}
  Person:
    required: [id, name, roles]
    properties:
      role_names: {type: array, items: {$ref: Role}, description: Not with `of=screens`.}
  Protocol: {required: [code, name, modality, region, skill, vital, expected_minutes]}
