x-tags: [Exams]
paths:
  /exams/{name}/report.pdf:
    get:
      operationId: getReportPdf
      summary: Returns one version of an open or closed exam's report as a PDF
      description: >-
        It needs the right to see the exam's patient data, and the audit trail records the access. A version that was
        replaced or withdrawn says so on every page. 404 `not_found`: the exam has no such report. 500 `pdf_failed`:
        rendering failed, and the board's log has the cause.
      parameters:
        - {$ref: exam}
        - name: version
          description: 0 is the preliminary report. The default is the newest version, else the preliminary report.
          schema: {type: integer, minimum: 0, example: 1}
        - {$ref: reason}
      responses:
        "200":
          description: The report, on A4 pages with embedded fonts.
          headers:
            Content-Disposition:
              description: A file name with the exam number and the version.
              schema: {type: string, example: 'inline; filename="compte-rendu-LYS-7K2Q-v1.pdf"'}
          content:
            application/pdf:
              schema: {type: string, format: binary}
      x-errors: [404, 409]
