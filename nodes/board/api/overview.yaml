x-tags: [Service]
paths:
  /federation:
    get:
      operationId: getFederation
      summary: The centres, the waiting room and the flows between centres
      description: >-
        As one node sees them. The reply has only counts, times and the names of centres, so a locked login may
        read it too. Its cost does not depend on how many exams wait; the pages ask once a second.
      x-reply: {$ref: FederationState}
  /problems:
    get:
      operationId: getProblems
      summary: What is wrong, whom to call and the next step
      description: The list of `vigie status`, in the request's language, for those who may ask for `incidents`.
      parameters:
        - name: alert
          description: Names of alerts, separated by commas.
          schema: {type: string, maxLength: 1000}
      x-reply: {$ref: ProblemList}
  /statistics:
    get:
      operationId: getStatistics
      summary: Turnaround, volume and flows of a period
      description: >-
        Counts the open and closed exams received on the days from `from` to `to`. A hospital gets its own exams.
        An agency gets its area, with counts from 1 to 4 replaced by null.
      parameters:
        - name: from
          required: true
          description: The first day.
          schema: {type: string, format: date}
          example: "2026-03-01"
        - name: to
          required: true
          description: The last day, included. A period has at most 366 days.
          schema: {type: string, format: date}
          example: "2026-03-31"
        - name: zone
          description: The IANA time zone of the days and hours.
          schema: {type: string, default: Europe/Paris, maxLength: 64}
        - name: hospital
          description: Count only this hospital, by its name in the directory. Not for an agency.
          schema: {type: string, maxLength: 200}
          example: ch-gap
      x-reply: {$ref: StatisticsReply}
