x-tags: [Service]
paths:
  /capacity:
    get:
      operationId: getCapacity
      summary: The readers needed in each hour, and the understaffed nights
      description: >-
        Replays the federation's measured load through the routing rules. For duty heads, assistants, site leads and
        administrators. A study takes some seconds: while `state` is `computing`, send the same request again. The
        board keeps a result for 30 minutes, or until the directory or the roster changes.
      parameters:
        - name: weeks
          description: How many weeks of history to use.
          schema: {type: integer, minimum: 1, maximum: 13, default: 4}
          example: 2
        - name: zone
          description: The IANA time zone of days and hours. By default the first calendar's, or else Europe/Paris.
          schema: {type: string, maxLength: 64}
          example: Europe/Paris
        - name: from
          description: The first day to simulate, as 2027-01-31 or 31/01/2027, at most 300 days ahead. By default today.
          schema: {type: string, maxLength: 40}
        - name: days
          description: How many days to simulate. By default up to the roster's last night, at most 31, or 7 without a roster.
          schema: {type: integer, minimum: 1, maximum: 62}
          example: 7
        - name: tolerance
          description: The percentage of each urgency's exams that may be late for lack of a reader.
          schema: {type: integer, minimum: 1, maximum: 40, default: 10}
          example: 5
        - name: growth
          description: What if the volume changes by this percentage.
          schema: {type: integer, minimum: -90, maximum: 200}
          example: 20
        - name: join
          description: What if a hospital with this many exams a day joins.
          schema: {type: integer, minimum: 0, maximum: 2000}
          example: 30
        - name: join_like
          description: What if a hospital with the load of this one joins; its name, code or FINESS number.
          schema: {type: string, maxLength: 200}
          example: ch-gap
        - name: close
          description: What if this centre closes and its shifts are lost; its name or code.
          schema: {type: string, maxLength: 200}
          example: lyon
      x-reply:
        x-optional: [study]
        properties:
          state: {type: string, enum: [computing, ready]}
          study: {$ref: CapacityStudy}
  /capacity/forecast:
    get:
      operationId: getCapacityForecast
      summary: The next hour, with and without one more reader
      description: From the present queue and readers, and four weeks of history. For the same roles.
      x-reply: {$ref: CapacityForecast}
