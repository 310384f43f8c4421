x-tags: [Service]
paths:
  /readers:
    get:
      operationId: listReaders
      summary: The readers who are connected
      parameters:
        - {name: of, description: "A person's id: that person's sessions, in any role.", schema: {type: integer}}
      x-reply: {$ref: ReaderList}
  /roster:
    get:
      operationId: getRoster
      summary: The shifts that run now or begin within the next days
      parameters:
        - {name: of, description: The number of days., schema: {type: integer, default: 1}}
      x-reply: {$ref: Roster}
  /incidents:
    get:
      operationId: getIncidents
      summary: Current faults; not for hospitals
      x-reply: {$ref: Incidents}
  /kept:
    get:
      operationId: listKeptReports
      summary: Your reports that a centre stores locally while there is no leader
      x-reply: {$ref: KeptReports}
