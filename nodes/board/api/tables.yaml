x-tags: [Administration]
paths:
  /imports/preview:
    post:
      operationId: previewImport
      x-body-bytes: 1048576
      summary: Reads spreadsheets, and returns all errors or all changes; it changes nothing
      description: >-
        An administrator imports into the directory or the roster, a duty head into the roster, and a site lead into their own
        centre's roster. Errors in the files are part of a reply with status 200. The request may have 1 MiB.
      x-body: {$ref: ImportRequest}
      x-reply: {$ref: ImportPreview}
  /imports/apply:
    post:
      operationId: applyImport
      x-body-bytes: 1048576
      summary: Applies all changes of a preview, or none
      description: >-
        Send the preview's request again, with its `version`. 409: the directory or the roster has changed since, and nothing
        was imported; make a new preview. 400: the files have errors, or the preview has `removals_to_confirm` and the
        request lacks `allow_removals`.
      x-body:
        allOf:
          - {$ref: ImportRequest}
          - x-optional: []
            properties:
              version: {type: integer}
      x-reply: {$ref: CommandReply}
      x-errors: [409]
  /exports/{name}:
    get:
      operationId: getExport
      summary: Returns people, hospitals or shifts as a spreadsheet, or the user's own shifts as iCalendar
      description: >-
        For the roles that may read the directory. Only an administrator gets the files with people, which is recorded.
        Importing an exported spreadsheet changes nothing.
      parameters:
        - name: name
          in: path
          required: true
          schema:
            type: string
            enum: [directory.xlsx, people.csv, hospitals.csv, roster.xlsx, roster.csv, my-shifts.ics]
        - name: language
          description: Of headings and values. The default is the request's language.
          schema: {type: string, enum: [fr, en], example: fr}
      responses:
        "200":
          description: The file, as an attachment.
          content:
            application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
              schema: {type: string, format: binary}
            text/csv:
              schema: {type: string, format: binary}
            text/calendar:
              schema: {type: string, format: binary}
      x-errors: [404]
components:
  schemas:
    ImportRequest:
      x-optional: [only_add, discard_swaps, from, to, all_centres, rename, sites, blocks, allow_removals]
      properties:
        into: {type: string, enum: [directory, roster]}
        files:
          type: array
          minItems: 1
          maxItems: 8
          items: {$ref: ImportFile}
        only_add: {type: boolean, description: Remove no shift.}
        discard_swaps: {type: boolean, description: Let the files override the changes made with `set_shift`.}
        from:
          type: string
          format: date
          description: >-
            With `to`, the days whose shifts are replaced. By default those that the files state; else their own days, or
            the whole month that they correct.
        to: {type: string, format: date, description: Included.}
        all_centres: {type: boolean, description: Also replace the shifts of centres that have no row in the files.}
        sites:
          type: array
          items: {type: string}
          description: >-
            The centres whose shifts are replaced. If there is one, rows without a centre are at it. By default those that
            the files state, or else those of their rows.
        blocks:
          type: array
          items: {type: string}
          description: The sheets or blocks to import, by their `id` in a preview.
        allow_removals: {type: boolean, description: Consent to the preview's `removals_to_confirm`.}
        rename: {type: boolean, description: Let a known RPPS or FINESS number get a wholly different name.}
    ImportFile:
      x-optional: []
      properties:
        name: {type: string, description: For messages. The content decides between CSV and XLSX.}
        content: {type: string, format: byte}
