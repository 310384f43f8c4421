x-tags: [Events]
paths:
  /events:
    get:
      operationId: openEvents
      summary: A WebSocket that opens a session in one of your roles, and carries its events
      description: >-
        Each message from the board is an `EventMessage`. Send a `Heartbeat` at once, then every few seconds: after 12 seconds
        without one the board closes the socket. A reader is then out of contact, as they are 5 seconds after closing their last
        socket: they get no offers, keep their mode for an hour, and lose a held exam when its lease ends.
        A request that is no WebSocket upgrade gets 404. One key can have 64
        sockets, and after 64 at once can open two a second; beyond that the reply is 503 `busy`.
      parameters:
        - {name: role, required: true, description: One of your roles., schema: {$ref: Role}}
        - name: from
          description: The cursor to resume after. Without it the events begin with a `view`.
          schema: {$ref: LogIndex}
        - {name: state, description: A reader also gets `ReaderUpdate` messages., schema: {type: boolean}, example: true}
        - {name: post, description: "A reader's post, for a token. It applies to a new session.", schema: {type: string}, example: lyon-1}
        - {name: client, description: "Names this run of your program. Your sockets with another name get `lost`.", schema: {type: string}, example: a1}
        - name: takes
          description: >-
            For a socket that reconnects without a person's action. `own` does not take over a live session that the person has
            since used in another browser or with another key. `never` takes over none. Both join a session that this board has,
            and otherwise get `lost`.
          schema: {type: string, enum: [own, never]}
      x-client-messages: {$ref: Heartbeat}
      responses:
        101:
          description: The socket is open.
          content: {application/json: {schema: {$ref: EventMessage}}}
      x-errors: [404]
  /reader:
    get:
      operationId: getReaderState
      summary: Your whole state as a reader
      description: It opens no session.
      x-reply: {$ref: ReaderState}
    delete:
      operationId: goOffDuty
      summary: Takes you off duty as a reader, and frees your post
      description: >-
        Close your socket first. The reply is 409 while you have an accepted exam, one set aside, an unanswered command
        or another connection as a reader.
      x-reply: {$ref: CommandReply}
      x-errors: [409]
components:
  schemas:
    Heartbeat:
      x-optional: [active]
      properties:
        op: {type: string, enum: [beat]}
        mark: {type: number, description: "Your own clock, in milliseconds."}
        active: {type: boolean, description: "The user has touched the screen, which delays the lock."}
    EventMessage:
      oneOf:
        - $ref: EventBatch
        - $ref: ReaderUpdate
        - $ref: HeartbeatReply
        - $ref: SessionOpened
        - $ref: CentreConnection
        - $ref: CentreService
        - $ref: SessionLost
        - $ref: LoggedOut
        - $ref: SocketSignal
    EventBatch:
      description: >-
        A `view` is the current state, and replaces all that is displayed. `events` follow their commit. A view has only
        the most urgent exams: 500 of each state for a regulator or an assistant, who is sent the others as they move up,
        and 10,000 for the other roles. `GET exams` counts all of them.
      x-optional: [mode, missed_offer, locked]
      properties:
        op: {type: string, enum: [view, events]}
        cursor: {$ref: LogIndex}
        events: {type: array, items: {$ref: Event}}
        mode: {$ref: ReaderMode}
        missed_offer: {type: boolean, description: "With `mode`: the reader is away because an offer expired."}
        locked: {type: boolean, description: "The login is locked: events keep their alerts, but no patient data or text."}
    ReaderUpdate:
      description: >-
        Sent as soon as the state is known, at each change, and after `unlocked`. It can repeat, and can come before or
        after the events and the command's reply that belong to the same change.
      x-optional: [locked]
      properties:
        op: {type: string, enum: [reader]}
        reader: {$ref: ReaderState}
        locked: {type: boolean, description: "The login is locked: the card has no patient data."}
    HeartbeatReply:
      x-optional: [holds_ms, ticket, ends_ms, locks_ms, lock_after_ms, is_used_elsewhere]
      properties:
        op: {type: string, enum: [beat]}
        mark: {type: number, nullable: true, description: Null if the heartbeat had none.}
        now: {$ref: Timestamp}
        locked: {type: boolean}
        ticket: {$ref: Ticket}
        ends_ms: {type: integer, description: The time until the login ends. Absent for a token.}
        locks_ms: {type: integer, description: The time until an idle login locks. Absent if it never does.}
        lock_after_ms: {type: integer, description: What activity resets `locks_ms` to.}
        is_used_elsewhere: {type: boolean, description: The person last worked in this role in another browser.}
        holds_ms: {type: integer, description: The exam that you hold goes to no other person before `mark + holds_ms`.}
    SessionOpened:
      x-optional: []
      properties:
        op: {type: string, enum: [attached]}
        site: {type: string, description: The centre that carries the session.}
    CentreConnection:
      description: The board's connection to a centre was lost or is back.
      x-optional: []
      properties:
        op: {type: string, enum: [centre]}
        site: {type: string}
        up: {type: boolean}
        text: {type: string}
    CentreService:
      description: Whether the centre is in service. Sent first, and at each change.
      x-optional: [local, is_silent]
      properties:
        op: {type: string, enum: [majority]}
        has_leader: {type: boolean}
        since: {type: integer, format: int64, nullable: true, description: "Since when it is not: Unix time in ms."}
        is_silent: {type: boolean, description: "The cut-off centre has stopped answering too, so it stores nothing."}
        local: {$ref: LocalMode}
    LocalMode:
      description: Present while a centre awaits a confirmation, works alone or returns. Times are Unix times in ms.
      x-optional: []
      properties:
        site: {type: string}
        state: {$ref: LocalState}
        is_active: {type: boolean, description: Your new work and your lists are the local room's.}
        since: {type: integer, format: int64, description: Of this state.}
        shared_as_of: {type: integer, format: int64, description: Of the centre's copy of the shared room.}
    SessionLost:
      description: The session ended, for example because another program took it over.
      x-optional: [text]
      properties:
        op: {type: string, enum: [lost]}
        code: {type: string}
        text: {type: string}
    LoggedOut:
      description: The login has ended, or is another person's. The socket closes.
      required: [op]
      properties:
        op: {type: string, enum: [logged_out]}
        why: {type: string}
        code: {type: string}
        text: {type: string}
    SocketSignal:
      description: >-
        `lease_over`: the exam that you hold may now be given to another person. `ask`: send a heartbeat now. `locked`:
        the login is locked. `unlocked`: a complete `view` follows.
      x-optional: []
      properties:
        op: {type: string, enum: [lease_over, ask, locked, unlocked]}
x-additions:
  Event:
    description: Something that happened in the waiting room. Empty keys are left out.
    required: [kind, said, urgency, at, mode]
    properties:
      said: {type: string, description: The kind's French label.}
      alert: {$ref: Alert}
  ReaderState:
    description: A reader's whole state, which replaces the previous one. Empty keys are left out.
    required: [as_of, mode, accept, is_in_contact]
    properties:
      at: {$ref: Timestamp, description: "When the board sent it. An offer has `card.offered_until` minus `at` left."}
  ExamCard:
    required: [exam, state, urgency, flags, images]
    properties:
      flags: {type: array, items: {type: string, example: critical}}
      alert: {$ref: Alert, description: "For a regulator: `alarm` if the request is P0, was asked as such, or names a vital procedure."}
      rank: {type: integer, description: "For a regulator: lower ranks are regulated first. 0 is vital, 1 possibly vital, and 2 to 4 are P1 to P3."}
      proposed_urgency: {$ref: Urgency, description: "For a regulator: the default with a protocol that is not vital."}
      name: {type: string, description: As in an exam.}
      name_english: {type: string, description: As in an exam.}
      unacked: {type: array, items: {type: string, example: hazard}, description: As in an exam.}
      order: {$ref: OrderView}
      cautions: {type: array, items: {$ref: Risk}, description: As in an exam.}
      protocols: {$ref: ProtocolAdvice, description: For a regulator.}
      withheld: {$ref: Withheld}
