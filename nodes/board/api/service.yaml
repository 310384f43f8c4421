paths:
  /readers:
    get:
      operationId: listReaders
      tags: [Service]
      summary: The readers who are connected
      parameters:
        - {name: of, in: query, description: "A person's id: that person's sessions, in any role.", schema: {type: integer}}
      x-reply: {$ref: ReaderList}
  /roster:
    get:
      operationId: getRoster
      tags: [Service]
      summary: The shifts that run now or begin within the next days
      parameters:
        - {name: of, in: query, description: The number of days., schema: {type: integer, default: 1}}
      x-reply: {$ref: Roster}
  /incidents:
    get:
      operationId: getIncidents
      tags: [Service]
      summary: Current faults; not for hospitals
      x-reply: {$ref: Incidents}
  /kept:
    get:
      operationId: listKeptReports
      tags: [Service]
      summary: Your reports that a centre stores locally while there is no leader
      x-reply: {$ref: KeptReports}
components:
  schemas:
    ReaderRow:
      type: object
      x-optional: []
      properties:
        reader: {$ref: DirectoryName}
        role: {$ref: Role}
        site: {type: string, description: The centre of the reader's post.}
        door: {type: string, description: The centre that carries the session.}
        state: {type: string, description: "`off`, `free`, `away`, `rest`, or the state of the reader's exam."}
        exam: {$ref: ExamNumber}
        units: {type: integer, description: Minutes of work in this shift.}
    ReaderList:
      type: object
      x-optional: []
      properties:
        as_of: {$ref: LogIndex}
        now: {$ref: Timestamp}
        readers: {type: array, items: {$ref: ReaderRow}}
    ShiftRow:
      type: object
      x-optional: []
      properties:
        reader: {$ref: DirectoryName}
        reader_id: {type: integer}
        site: {$ref: DirectoryName}
        site_id: {type: integer}
        from: {$ref: Timestamp}
        until: {$ref: Timestamp}
        from_ms: {type: integer, format: int64}
        until_ms: {type: integer, format: int64}
        state: {type: string, enum: [present, absent, to come]}
    Roster:
      type: object
      x-optional: []
      properties:
        as_of: {$ref: LogIndex}
        now: {$ref: Timestamp}
        binds: {type: boolean, description: "A reader is on the roster now, so other readers get no offers."}
        understaffed:
          type: array
          items:
            type: object
            x-optional: []
            properties: {agreement: {type: string}, readers_min: {type: integer}, readers: {type: integer}}
        shifts: {type: array, items: {$ref: ShiftRow}}
    DeliveryIncident:
      allOf:
        - $ref: Delivery
        - required: [exam, establishment]
          properties:
            exam: {$ref: ExamNumber}
            establishment: {$ref: DirectoryName}
            urgency: {$ref: Urgency}
            reason: {type: string, enum: [no_acknowledgement, centre_out_of_service, failed]}
            phone: {type: string, description: The hospital's.}
    WaitingExam:
      type: object
      x-optional: [urgency]
      properties:
        exam: {$ref: ExamNumber}
        establishment: {$ref: DirectoryName}
        urgency: {$ref: Urgency}
        state: {$ref: ExamState}
        since: {$ref: Timestamp}
    Incidents:
      type: object
      x-optional: [moved]
      properties:
        moved:
          type: array
          description: Only in a local room. Unsigned exams whose transfer to the shared room has not ended.
          items:
            type: object
            x-optional: []
            properties:
              exam: {$ref: ExamNumber}
              establishment: {$ref: DirectoryName}
              urgency: {$ref: Urgency}
              since: {$ref: Timestamp}
              phone: {type: string}
        as_of: {$ref: LogIndex}
        now: {$ref: Timestamp}
        complete: {type: boolean, description: "False if a list was cut at 1,000."}
        late: {type: array, items: {$ref: WaitingExam}, description: Overdue exams.}
        images: {type: array, items: {$ref: WaitingExam}, description: Exams whose images are not arriving.}
        deliveries: {type: array, items: {$ref: DeliveryIncident}, description: "Undelivered reports, most urgent first."}
        parked:
          type: array
          description: Unsettled reports that were forwarded after their exam had left the waiting room.
          items:
            type: object
            x-optional: []
            properties: {exam: {$ref: ExamNumber}, report: {type: string}, author: {$ref: DirectoryName}, at: {$ref: Timestamp}}
        kept:
          type: array
          description: Reports on the answering centre's disk until it is back in service.
          items:
            type: object
            x-optional: [phone]
            properties:
              exam: {$ref: ExamNumber}
              author: {$ref: DirectoryName}
              urgency: {type: string}
              establishment: {$ref: DirectoryName}
              since: {$ref: Timestamp}
              phone: {type: string}
        tasks:
          type: array
          description: Support's tasks, and those that result from an outage.
          items:
            type: object
            required: [exam, task, due_at, overdue]
            properties:
              exam: {$ref: ExamNumber}
              establishment: {$ref: DirectoryName}
              urgency: {$ref: Urgency}
              phone: {type: string}
              task: {$ref: TaskKind}
              due_at: {$ref: Timestamp}
              overdue: {type: boolean}
        centres:
          type: array
          description: Centres in trouble.
          items:
            type: object
            x-optional: [in_service]
            properties:
              site: {type: string}
              in_service: {type: boolean}
              reachable: {type: boolean, description: The same.}
              draining: {type: boolean}
              closed_posts: {type: integer}
              degraded: {type: boolean}
