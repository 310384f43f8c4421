paths:
  /capacity:
    get:
      operationId: getCapacity
      tags: [Service]
      summary: The readers needed in each hour, and the understaffed nights
      description: >-
        Replays the federation's measured load through the routing rules. For duty heads, assistants, site leads and
        administrators. A study takes some seconds: while `state` is `computing`, send the same request again. The
        board keeps a result for 30 minutes, or until the directory or the roster changes.
      parameters:
        - name: weeks
          in: query
          description: How many weeks of history to use.
          schema: {type: integer, minimum: 1, maximum: 13, default: 4}
          example: 2
        - name: zone
          in: query
          description: The IANA time zone of days and hours. By default the first calendar's, or else Europe/Paris.
          schema: {type: string, maxLength: 64}
          example: Europe/Paris
        - name: from
          in: query
          description: The first day to simulate, as 2027-01-31 or 31/01/2027, at most 300 days ahead. By default today.
          schema: {type: string, maxLength: 40}
        - name: days
          in: query
          description: How many days to simulate. By default up to the roster's last night, at most 31, or 7 without a roster.
          schema: {type: integer, minimum: 1, maximum: 62}
          example: 7
        - name: tolerance
          in: query
          description: The percentage of each urgency's exams that may be late for lack of a reader.
          schema: {type: integer, minimum: 1, maximum: 40, default: 10}
          example: 5
        - name: growth
          in: query
          description: What if the volume changes by this percentage.
          schema: {type: integer, minimum: -90, maximum: 200}
          example: 20
        - name: join
          in: query
          description: What if a hospital with this many exams a day joins.
          schema: {type: integer, minimum: 0, maximum: 2000}
          example: 30
        - name: join_like
          in: query
          description: What if a hospital with the load of this one joins; its name, code or FINESS number.
          schema: {type: string, maxLength: 200}
          example: ch-gap
        - name: close
          in: query
          description: What if this centre closes and its shifts are lost; its name or code.
          schema: {type: string, maxLength: 200}
          example: lyon
      x-reply:
        type: object
        x-optional: [study]
        properties:
          state: {type: string, enum: [computing, ready]}
          study: {$ref: CapacityStudy}
  /capacity/forecast:
    get:
      operationId: getCapacityForecast
      tags: [Service]
      summary: The next hour, with and without one more reader
      description: From the present queue and readers, and four weeks of history. For the same roles.
      x-reply: {$ref: CapacityForecast}

components:
  schemas:
    CapacityRange:
      type: object
      description: The mean of the simulated outcomes, and the interval that holds 8 in 10 of them.
      x-optional: []
      properties:
        low: {type: number}
        mean: {type: number}
        high: {type: number}
    CapacityHistory:
      type: object
      x-optional: []
      properties:
        quality:
          type: string
          enum: [insufficient, limited, good]
          description: A study has no `plan` if it is insufficient, and a rough one if it is limited.
        complete: {type: boolean, description: "False while the node builds its search index: exams are missing."}
        days: {type: integer}
        exams: {type: integer}
        exams_by_urgency: {type: array, minItems: 4, maxItems: 4, items: {type: integer}, description: P0 to P3.}
        readings: {type: integer, description: Signed exams whose reading time is known.}
        days_wanted: {type: integer, description: "For the next better `quality`, like `readings_wanted`."}
        readings_wanted: {type: integer}
        turnaround_minutes: {type: number, description: "The measured mean, from first image to signature."}
        modalities:
          type: array
          description: Reading times, from the offer to the signature.
          items:
            type: object
            x-optional: []
            properties:
              modality: {type: string}
              readings: {type: integer}
              too_few: {type: boolean, description: The simulation uses the times of all modalities instead.}
              mean_minutes: {type: number}
              p10_minutes: {type: number}
              median_minutes: {type: number}
              p90_minutes: {type: number}
    CapacityStudy:
      type: object
      x-optional: [plan]
      properties:
        at: {type: string, format: date-time, description: The end of the history.}
        zone: {type: string}
        tolerance_percent: {type: integer}
        scenario:
          type: object
          description: The parameters of the same names; 0 or empty if absent.
          x-optional: []
          properties:
            growth: {type: integer}
            join: {type: integer}
            join_like: {type: string}
            close: {type: string}
        history: {$ref: CapacityHistory}
        plan: {$ref: CapacityPlan}
    CapacityPlan:
      type: object
      x-optional: []
      properties:
        from: {type: string, format: date, description: The first simulated day.}
        to: {type: string, format: date, description: The last one; its night is included.}
        staffing:
          type: string
          enum: [roster, history]
          description: "`history`: these days have no roster, so the usual number of readers works."
        roster_continues_to:
          type: string
          format: date
          nullable: true
          description: The roster's last night, if that is after `to`.
        runs: {type: integer, description: How many times the days were simulated.}
        exams_per_day: {type: number}
        reader_hours_per_week: {type: integer, description: The sum of `readers` in `hours`.}
        readers_peak: {type: integer}
        posts: {type: integer, description: Of the centres that are open.}
        targets_met: {type: boolean, description: False if even `hours` missed the tolerance in the simulation.}
        service: {$ref: CapacityService}
        urgencies:
          type: array
          items:
            type: object
            x-optional: []
            properties:
              urgency: {$ref: Urgency}
              target_minutes: {type: number, description: The default target. An agreement may set its own.}
              service: {$ref: CapacityService}
        nights: {type: array, items: {$ref: CapacityNight}}
        hours:
          type: array
          description: The 168 local hours of the week, from Monday 00:00.
          items: {$ref: CapacityHour}
    CapacityService:
      type: object
      description: What a set of exams can expect. Times and percentages are 0 if there are no exams.
      x-optional: []
      properties:
        exams: {$ref: CapacityRange}
        unread: {$ref: CapacityRange, description: Still waiting when the simulation ended.}
        wait_minutes: {$ref: CapacityRange, description: The mean wait for a reader.}
        turnaround_minutes: {$ref: CapacityRange, description: The mean from first image to signature.}
        on_time_percent: {$ref: CapacityRange}
        delayed_percent:
          $ref: CapacityRange
          description: "Late for lack of a reader: signed after the target, having waited more than a minute."
        reachable_percent: {type: number, description: Would be on time if no exam waited.}
    CapacityNight:
      type: object
      x-optional: []
      properties:
        date: {type: string, format: date, description: Of its evening.}
        verdict:
          type: string
          enum: [sufficient, borderline, understaffed, no_roster]
          description: "`no_roster`: no simulated night has a shift, so the figures are those of the usual readers."
        readers_min: {type: integer}
        readers_max: {type: integer}
        missing_reader_hours: {type: number, description: Against the readers needed in each hour.}
        shortest_hour: {type: integer, nullable: true, description: The local hour that lacks most readers.}
        worst_urgency: {type: string, nullable: true, description: "`p0` to `p3`; null if each has too few exams."}
        worst_delayed_percent: {$ref: CapacityRange, description: "`delayed_percent` of that urgency."}
        service: {$ref: CapacityService}
    CapacityHour:
      type: object
      x-optional: []
      properties:
        weekday: {type: integer, minimum: 1, maximum: 7, description: 1 is Monday.}
        hour: {type: integer, minimum: 0, maximum: 23}
        arrivals: {type: number, description: Exams that become ready.}
        readers: {type: integer, description: "Needed for all urgencies, if each may read every exam."}
        low: {type: integer, description: Needed at the lower bound of the arrivals' 80 % interval.}
        high: {type: integer}
        by_urgency:
          type: array
          description: Needed for the target of P0 alone, then of P1, P2 and P3. Null if the history has no such exam.
          minItems: 4
          maxItems: 4
          items: {type: integer, nullable: true}
        staffed: {type: number, nullable: true, description: The mean in the simulated days; null if none has this hour.}
    CapacityForecast:
      type: object
      x-optional: [next_hour]
      properties:
        at: {type: string, format: date-time}
        history: {$ref: CapacityHistory}
        readers: {type: integer, description: Who read or are free now.}
        waiting: {type: integer}
        omitted: {type: integer, description: Exams beyond the 500 most urgent. They count only as waiting.}
        call_in_minutes: {type: integer, description: Until the extra reader begins.}
        next_hour:
          type: object
          description: Absent with fewer than 30 readings in the history.
          x-optional: []
          properties:
            arrivals: {$ref: CapacityRange}
            as_staffed: {$ref: CapacityOutcome}
            with_extra_reader: {$ref: CapacityOutcome}
    CapacityOutcome:
      type: object
      description: Of the exams that wait now or arrive within the hour, at its end.
      x-optional: []
      properties:
        waiting: {$ref: CapacityRange}
        delayed: {$ref: CapacityRange, description: "Late for lack of a reader, or certain to be."}
        longest_wait_minutes: {$ref: CapacityRange}
