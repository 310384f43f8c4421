paths:
  /federation:
    get:
      operationId: getFederation
      tags: [Service]
      summary: The centres, the waiting room and the flows between centres
      description: >-
        As one node sees them. The reply has only counts, times and the names of centres, so a locked login may
        read it too. Its cost does not depend on how many exams wait; the pages ask once a second.
      x-reply: {$ref: FederationState}
  /statistics:
    get:
      operationId: getStatistics
      tags: [Service]
      summary: Turnaround, volume and flows of a period
      description: >-
        Counts the open and closed exams received on the days from `from` to `to`. A hospital gets its own exams.
        An agency gets its area, with counts from 1 to 4 replaced by null.
      parameters:
        - name: from
          in: query
          required: true
          description: The first day.
          schema: {type: string, format: date}
          example: "2026-03-01"
        - name: to
          in: query
          required: true
          description: The last day, included. A period has at most 366 days.
          schema: {type: string, format: date}
          example: "2026-03-31"
        - name: zone
          in: query
          description: The IANA time zone of the days and hours.
          schema: {type: string, default: Europe/Paris, maxLength: 64}
        - name: hospital
          in: query
          description: Count only this hospital, by its name in the directory. Not for an agency.
          schema: {type: string, maxLength: 200}
          example: ch-gap
      x-reply: {$ref: StatisticsReply}

components:
  schemas:
    FederationState:
      type: object
      x-optional: [local_room]
      properties:
        as_of: {$ref: LogIndex}
        at: {type: string, format: date-time, description: The federation's time.}
        home: {type: string, description: The centre of this board.}
        served_by: {type: string, description: The centre whose node replied.}
        local_room: {$ref: LocalRoom, description: Of `served_by`.}
        in_service:
          type: boolean
          description: False if `served_by` is cut off. Its counts, and what it says of other centres, are then outdated.
        recent_minutes: {type: integer, description: How far back `flows` and `latest` reach.}
        centres: {type: array, items: {$ref: FederationCentre}}
        waiting:
          type: array
          description: One row for each urgency, P0 first.
          items: {$ref: FederationWaiting}
        flows: {type: array, items: {$ref: FederationFlow}}
        latest:
          type: array
          description: Up to 12 readings that began or were signed, newest first.
          items: {$ref: FederationStep}
    FederationCentre:
      type: object
      x-optional: []
      properties:
        site: {type: string, description: Its name in the directory.}
        label: {type: string, description: Its name for people.}
        in_service: {type: boolean}
        service_problem:
          type: string
          description: Why it is out of service; empty if it is in service.
          enum: ["", no_leader, not_committing, unreachable, not_founded, quarantined, halted]
        is_leader: {type: boolean}
        degraded: {type: boolean, description: Its site lead has declared reduced capacity.}
        round_trip_ms:
          type: integer
          nullable: true
          description: >-
            The round trip of the idle link from `served_by`, measured on the nodes' own frames. Null for
            `served_by` itself, and for a centre that does not answer or is of a release that does not measure it.
        via: {type: string, description: The centre that relays the frames of `served_by`; empty if they go directly.}
        readers:
          type: object
          description: The readers who are logged in at its posts.
          x-optional: []
          properties:
            busy: {type: integer, description: An exam is offered to them or held by them.}
            free: {type: integer}
            paused: {type: integer, description: "Away, resting or not yet available."}
    FederationWaiting:
      type: object
      x-optional: []
      properties:
        urgency: {$ref: Urgency}
        in_regulation: {type: integer}
        awaiting_images: {type: integer}
        awaiting_reader: {type: integer}
        being_read: {type: integer}
        on_hold: {type: integer}
        oldest_wait_ms: {type: integer, description: The longest current wait for a reader; 0 if no exam waits.}
        target_ms: {type: integer, description: The default target from first image to report.}
    FederationFlow:
      type: object
      x-optional: []
      properties:
        origin: {type: string, description: The centre that received the orders.}
        reading: {type: string, description: The readers' centre.}
        being_read: {type: integer}
        urgency:
          type: string
          nullable: true
          description: Of the most urgent exam that is being read.
          enum: [p0, p1, p2, p3, null]
        signed: {type: integer, description: In the last `recent_minutes`.}
    FederationStep:
      type: object
      x-optional: []
      properties:
        at: {type: string, format: date-time}
        step: {type: string, enum: [started, signed]}
        origin: {type: string}
        reading: {type: string}
        urgency: {$ref: Urgency}
