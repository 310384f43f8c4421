x-tags: [Service]
paths:
  /service-report:
    get:
      operationId: getServiceReport
      summary: A hospital's monthly service report, ready to be laid out
      description: >-
        Volume, turnaround against targets, critical results and incidents of the exams received in one of the
        hospital's local months. For those who may see that hospital's statistics.
      parameters: &report
        - {$ref: report_hospital}
        - {$ref: report_month}
        - {$ref: report_language}
      x-reply: {$ref: ServiceReport}
  /service-report.xlsx:
    get:
      operationId: getServiceReportWorkbook
      summary: The same report as a workbook
      parameters: *report
      responses:
        "200":
          description: One worksheet.
          headers:
            Content-Disposition:
              description: A file name with the hospital and the month.
              schema: {type: string, example: 'attachment; filename="rapport-ch-gap-2027-01.xlsx"'}
          content:
            application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
              schema: {type: string, format: binary}

components:
  parameters:
    report_hospital:
      name: hospital
      required: true
      description: Its name in the directory.
      schema: {type: string, maxLength: 200}
      example: ch-gap
    report_month:
      name: month
      description: The default is the last month that has ended at the hospital.
      schema: {type: string, pattern: '^\d{4}-\d{2}$'}
      example: "2026-03"
    report_language:
      name: language
      description: Of the report's texts.
      schema: {type: string, enum: [fr, en], default: fr}
      example: en
