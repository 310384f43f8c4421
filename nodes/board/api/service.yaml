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
