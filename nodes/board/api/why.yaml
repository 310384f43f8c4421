paths:
  /why/{name}:
    get:
      operationId: explainRouting
      tags: [Exams]
      summary: Why an exam was routed as it was
      parameters: [{$ref: exam}, {$ref: reason}]
      x-reply: {$ref: Why}
      x-errors: [409]
