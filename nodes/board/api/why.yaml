paths:
  /why/{name}:
    get:
      operationId: explainRouting
      tags: [Exams]
      summary: Why an exam was routed as it was
      parameters: [{$ref: exam}, {$ref: reason}]
      x-reply: {$ref: Why}
      x-errors: [409]
components:
  schemas:
    ReadersByFilter:
      type: object
      description: Readers' names, by the first filter that excludes them.
      additionalProperties: {type: array, items: {type: string}}
    RoutingCandidate:
      type: object
      description: An eligible reader's score and its terms. The lowest total wins.
      x-optional: []
      properties:
        reader: {$ref: DirectoryName}
        site: {$ref: DirectoryName}
        total: {type: integer}
        idle: {type: integer}
        skill: {type: integer}
        territory: {type: integer}
        continuity: {type: integer}
        fairness: {type: integer}
        fatigue: {type: integer}
        balance: {type: integer}
    RoutingDecision:
      type: object
      x-optional: []
      properties:
        index: {$ref: LogIndex}
        reader: {$ref: DirectoryName}
        directory_version: {type: integer}
        relax_step: {type: integer, description: "0 to 2: how far eligibility was widened."}
        trigger: {type: string, description: In English.}
        by_reader: {type: boolean, description: A reader who became free triggered it.}
        waiting: {type: integer, description: The number of exams that were waiting.}
        removed: {type: object, additionalProperties: {type: integer}, description: Readers excluded by each filter.}
        readers: {$ref: ReadersByFilter}
        candidates: {type: array, items: {$ref: RoutingCandidate}}
    Why:
      type: object
      x-optional: [archived, withheld, since, reason, directed, waits]
      properties:
        now: {$ref: Timestamp}
        exam: {$ref: ExamNumber}
        state: {$ref: ExamState}
        urgency: {$ref: Urgency}
        origin_site: {$ref: DirectoryName}
        reading_site: {$ref: DirectoryName}
        reader: {$ref: DirectoryName}
        agreement: {type: string}
        directory_version: {type: integer}
        text: {type: string, description: The explanation as an English sentence.}
        decisions: {type: array, items: {$ref: RoutingDecision}}
        archived: {type: boolean}
        withheld: {$ref: Withheld}
        since: {$ref: Timestamp, description: "If it neither has nor awaits a reader: when it entered its state."}
        reason: {type: string}
        directed:
          type: object
          description: Only if the duty head assigned it.
          x-optional: []
          properties: {by: {$ref: DirectoryName}, reason: {type: string}}
        waits:
          type: object
          description: Only while it waits for a reader.
          x-optional: []
          properties:
            since: {$ref: Timestamp}
            relax_step: {type: integer}
            reserved_for: {$ref: DirectoryName}
            readers: {$ref: ReadersByFilter}
