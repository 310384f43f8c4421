x-tags: [Administration]
paths:
  /keys:
    get:
      operationId: listKeys
      summary: People's keys, and the enrolments that wait for confirmation; for administrators
      x-reply: {$ref: KeyList}
  /keys/confirm:
    post:
      operationId: confirmKey
      summary: Gives a person a key, or a known key a new expiry date; for administrators
      description: >-
        **Anybody who can reach a board can enrol under any name.** Confirming the key gives them that person's access,
        so first verify that the key is the person's. Repeating it is harmless.
      x-body:
        required: [public, person_id]
        properties:
          public: {type: string, minLength: 40, maxLength: 40}
          person_id: {type: integer}
          until: {$ref: Timestamp, description: "When the key expires. Default: in a year."}
          replaces:
            type: array
            maxItems: 16
            items: {type: integer}
            description: "The ids of the person's keys to revoke afterwards, as for a reset."
      x-reply: {$ref: CommandReply}
      x-errors: [404, 409]
  /keys/reset-second-factor:
    post:
      operationId: resetSecondFactor
      summary: Removes an account's second factor, recovery codes and lock, and ends its logins; for administrators
      description: "**The password alone then sets up a new factor.** The key, drafts and phrases stay."
      x-body: &key_id
        x-optional: []
        properties:
          id: {type: integer}
      x-reply: {$ref: AccountChange}
  /keys/invite:
    post:
      operationId: invitePerson
      summary: Creates an invitation link, which works once within 72 hours; for administrators
      description: With `roles`, or a radiologist's `rpps` and `centre`, it adds the person to the directory first.
      x-body:
        x-optional: [rpps, centre, modalities, regulator_until, roles, hospital, area]
        properties:
          person: {type: string, description: "A whole name, or an id."}
          rpps: {type: string}
          centre: {type: string}
          modalities: {type: string, description: "Default: `CT,MR,CR,DX`."}
          regulator_until: {type: string, description: The date on which their qualification as a regulator ends.}
          roles: {type: string, description: "Such as `requester` or `reader,duty_head`."}
          hospital: {type: string, description: Limits the person to it. A requester or a technologist needs one.}
          area: {type: string, description: For the role `agency`.}
      x-reply: {$ref: Invitation}
      x-errors: [409]
  /keys/revoke:
    post:
      operationId: revokeKey
      summary: Revokes a key permanently, and ends its logins at every board; for administrators
      x-body: *key_id
      x-reply: {$ref: CommandReply}
      x-errors: [404, 409]
  /expiries:
    get:
      operationId: listExpiries
      summary: What ends soon or has ended; users who do not run the service get only their own rows
      parameters:
        - {name: within, description: Days to look ahead., schema: {type: integer, minimum: 0, maximum: 3660, default: 60}, example: 90}
      x-reply: {$ref: ExpiryList}
  /expiries/extend:
    post:
      operationId: extendExpiries
      summary: Gives many expiries a later end, all or none; for administrators
      x-body:
        x-optional: [until]
        properties:
          ids: {type: array, items: {type: string}}
          until: {type: string, description: "A timestamp; by default in a year. All but keys end at the midnight UTC before it."}
      x-reply: {$ref: CommandReply}
      x-errors: [409]
  /feeds:
    get:
      operationId: listFeeds
      summary: The feeds through which hospitals receive reports, and the undelivered reports; not for hospitals
      description: The command `resend_report` sends a report again.
      x-reply: {$ref: FeedList}
  /audit:
    post:
      operationId: queryAudit
      summary: The audit records of all centres that meet the criteria, by default oldest first; for auditors
      description: >-
        Each centre records the query. **The list is incomplete if `missing` is not empty.** A search that takes more than
        15 seconds returns what it has found, perhaps nothing, and continues with `next`.
      x-body: {$ref: AuditCriteria}
      x-reply: {$ref: AuditPage}
components:
  schemas:
    Invitation:
      x-optional: []
      properties:
        path: {type: string, description: Append it to any board's address. It contains the secret.}
        person: {type: string}
        until: {type: string, description: When the link expires.}
    KeyRow:
      x-optional: []
      properties:
        id: {type: integer}
        public: {type: string}
        person: {type: string}
        person_id: {type: integer}
        kind:
          type: string
          description: >-
            `account`: this board knows an account with this key. `token`: it is limited to one role. `concentrator`: it
            acts for the people of a centre. `invitation`: an invitation link. `file`: any other.
          enum: [account, token, concentrator, file, invitation]
        role: {$ref: Role, description: "The only role in which it acts; empty: all of its person's."}
        state:
          type: string
          description: "`pending`: not valid yet. `expiring`: valid for less than 14 days."
          enum: [valid, expiring, pending, expired, revoked]
        second_factor: {type: string, enum: [none, set, locked], description: "`locked`: after repeated wrong codes."}
        from: {$ref: Timestamp}
        until: {$ref: Timestamp}
    KeyCandidate:
      description: An enrolment or a reset that waits for an administrator.
      x-optional: []
      properties:
        public: {type: string}
        name: {type: string, description: As it was typed. Nothing proves it.}
        person_id: {type: integer, description: "The only person of that name in the directory; 0: none, or several."}
        same_name: {type: integer, description: "How many candidates have this name, including this one."}
        address: {type: string, description: The client's address; empty if it enrolled at another board.}
        enrolled_at: {$ref: Timestamp}
        lapses_at: {$ref: Timestamp}
    KeyList:
      x-optional: []
      properties:
        now: {$ref: Timestamp}
        own_key: {type: integer, description: The id of the key of this login.}
        candidates: {type: array, items: {$ref: KeyCandidate}}
        keys: {type: array, items: {$ref: KeyRow}}
    AuditKind:
      type: string
      enum: [read, command, attach, delivery, login, audit, witness, trail]
    AuditCriteria:
      properties:
        exam: {$ref: ExamNumber}
        order: {type: string, description: "A hospital's order number, instead of `exam`."}
        person_id: {type: integer}
        hospital: {type: string, description: "Its name. An auditor with an `establishment` gets only that one."}
        with_reason: {type: boolean, description: Only accesses with a stated reason.}
        kind: {$ref: AuditKind, description: "Default: all but `witness` and `trail`."}
        from: {$ref: Timestamp}
        until: {$ref: Timestamp, description: Excluded.}
        newest_first:
          type: boolean
          description: >-
            Starts with the newest records, and replies after a second if it has found any. With `order`, records that
            lack the order number come on the last pages.
        size: {type: integer, minimum: 1, maximum: 1000, default: 100}
        page: {type: string, description: "`next` of the previous reply, with the same criteria."}
    AuditPage:
      x-optional: [newest_first]
      properties:
        newest_first: {type: boolean, description: Absent unless it was asked for.}
        records: {type: array, items: {$ref: AuditRecord}}
        next: {type: string, description: The value of `page` for the next page; empty on the last.}
        missing:
          type: array
          description: The centres whose records are absent or incomplete.
          items:
            x-optional: []
            properties:
              centre: {type: string}
              why:
                type: string
                description: >-
                  `not_listed`: it is not in `board.toml`. `removed`: it has left the federation.
                  `order_too_broad`: the order number could not be resolved; search by exam number.
                enum: [unreachable, not_listed, removed, refused, unreadable, damaged, order_too_broad]
