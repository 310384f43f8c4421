paths:
  /status:
    get:
      operationId: getStatus
      tags: [Service]
      summary: The centres, the waiting room by urgency, and the duty head
      parameters:
        - name: room
          in: query
          description: "`local`: the counts of the local room of a centre that works alone."
          schema: {type: string, enum: [shared, local]}
      x-errors: [409]
      x-reply: {$ref: Status}
  /figures:
    get:
      operationId: getFigures
      tags: [Service]
      summary: Counts and delays of an area's exams that are in the waiting room
      parameters:
        - {name: of, in: query, description: "An area's name or id. Default: all.", schema: {type: string}}
      x-reply: {$ref: Figures}
      x-errors: [404]
components:
  schemas:
    HospitalTrying:
      type: object
      description: A hospital whose orders the answering centre could not accept.
      x-optional: []
      properties:
        establishment: {$ref: DirectoryName}
        feed: {type: string}
        attempts: {type: integer}
        first_ms: {type: integer, description: The age of the first attempt.}
        last_ms: {type: integer, description: The age of the last.}
    Duty:
      type: object
      x-optional: []
      properties:
        number: {type: integer, description: For `take_duty` and `offer_duty`.}
        head: {$ref: DirectoryName}
        head_id: {type: integer}
        deputy: {$ref: DirectoryName}
        offered_to: {$ref: DirectoryName}
        offered_to_id: {type: integer}
        since: {$ref: Timestamp}
        lost_since: {$ref: Timestamp, description: While the duty head is unreachable.}
    CentreStatus:
      type: object
      x-optional: [via, halted_hash, erased_index]
      properties:
        site: {type: string}
        id: {type: integer}
        in_service: {type: boolean, description: Its own proposals commit.}
        service_problem:
          type: string
          enum: ["", no_leader, not_committing, unreachable, not_founded, quarantined, halted]
        via: {type: string, description: The centre that relays between it and the leader.}
        mode: {type: string, enum: [CONNECTED, CUT_OFF, STARTING, UNREACHABLE, HALTED, QUARANTINED]}
        quarantine: {type: string, description: The reason.}
        halted_at: {$ref: LogIndex}
        halted_hash: {type: string}
        raft: {type: string, enum: [leader, follower, candidate, pre_candidate, unknown]}
        leader: {$ref: DirectoryName}
        term: {type: integer, format: int64}
        voter: {type: boolean}
        member: {type: string, enum: [voter, learner, none]}
        wanted: {$ref: Membership}
        commit_index: {$ref: LogIndex}
        applied_index: {$ref: LogIndex}
        lag: {type: integer, format: int64, description: Log entries that it is behind the answering node.}
        digest: {type: string}
        last_contact_ms: {type: integer, format: int64}
        clock_ahead_ms: {type: integer, format: int64}
        readers: {type: integer, description: Readers who are connected through it.}
        waiting: {$ref: CountsByUrgency, description: "Exams that wait for a reader, in the whole federation."}
        oldest_wait_ms: {$ref: CountsByUrgency}
        oldest_request_ms: {$ref: CountsByUrgency, description: The longest wait for a regulator.}
        local_unreplicated: {type: integer}
        undelivered: {type: integer}
        oldest_undelivered_ms: {type: integer, format: int64}
        erased_index: {$ref: LogIndex}
        archive_complete: {type: boolean}
        intake_stopped: {type: boolean, description: Its disk is full.}
        disk_slow: {type: boolean}
        closed_posts: {type: integer}
        degraded: {type: boolean}
        version: {type: string}
        level: {type: integer}
    Status:
      type: object
      x-optional: [erasure_index, local_room]
      properties:
        as_of: {$ref: LogIndex}
        now: {$ref: Timestamp}
        served_by: {type: string, description: The centre that answered.}
        in_service: {type: boolean, description: "If false, the rest may be outdated."}
        has_leader: {type: boolean}
        hospitals_trying: {type: array, items: {$ref: HospitalTrying}}
        erasure_index: {$ref: LogIndex}
        members_wait: {type: string, description: The membership change that waits for more running voters.}
        calendars_days: {type: integer, description: Days that all calendars still cover; -1 if there are none.}
        keys_ending:
          type: array
          description: People whose last key expires within 14 days.
          items:
            type: object
            x-optional: []
            properties: {id: {type: integer}, person: {$ref: DirectoryName}, until_ms: {type: integer, format: int64}}
        overflowing: {type: array, items: {type: string}, description: Groups whose overflow is open.}
        local_room: {$ref: LocalRoom}
        duty: {$ref: Duty}
        sites: {type: array, items: {$ref: CentreStatus}}
