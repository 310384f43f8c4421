x-tags: [Login]
paths:
  /login:
    post:
      operationId: logIn
      summary: Logs in, and sets the cookie for all other requests
      description: With a second factor, the right password gives 401 `second_factor` and the cookie of a pending login.
      security: []
      x-body:
        required: [name, password]
        properties:
          name: {type: string}
          password: {type: string, format: password}
          code: {type: string, description: "The authenticator's code, to pass the second factor at once."}
          post: {type: string, description: "The workstation's name, for a reader at a centre that lists its posts."}
      responses:
        200:
          description: Success.
          headers:
            Set-Cookie: {description: Send its name and value back as `Cookie`., schema: {type: string}}
          content: {application/json: {schema: {allOf: [{$ref: Done}, {properties: {login: {$ref: LoginSecret}}}]}}}
  /renew:
    post:
      operationId: renewLogin
      summary: Begins a new login for your account, while the current one keeps working
      description: >-
        It sets no cookie. The reply, or the refusal `second_factor`, has the new secret in `login`. Send that as `X-Vigie-Login`
        with the second factor, and then with `POST renew/finish`.
      security: [cookie: []]
      x-body: &password
        x-optional: []
        properties:
          password: {type: string, format: password}
      x-reply:
        allOf: [{$ref: Done}, {required: [login], properties: {login: {$ref: LoginSecret}}}]
  /renew/finish:
    post:
      operationId: finishRenewal
      summary: Sets the cookie to the complete login that `X-Vigie-Login` names
      description: Open your sockets again, because they end with the earlier login.
      security: [cookie: []]
      x-reply:
        allOf: [{$ref: Done}, {properties: {login: {$ref: LoginSecret}, ticket: {$ref: Ticket}}}]
  /resume:
    post:
      operationId: resumeLogin
      summary: Continues a login from any board, without a password or second factor
      description: >-
        It also sets the cookie, except for another board's page. Repeat it with a newer ticket to pass on activity or an unlock
        at another board. 401 `log_in` has the cause in `why`; `bad_ticket` concerns only this board. 503: the board cannot tell
        yet.
      security: []
      x-body:
        x-optional: []
        properties:
          ticket: {$ref: Ticket}
      x-reply: {$ref: Resumed}
  /second-factor:
    post:
      operationId: passSecondFactor
      summary: Completes a pending login with the authenticator's code, or a recovery code
      security: [cookie: []]
      x-body: {$ref: OneTimeCode}
      x-reply: {$ref: Done}
  /oidc/begin:
    post:
      operationId: beginProviderLogin
      summary: For a pending login, returns the address of the OpenID Connect provider
      security: [cookie: []]
      x-reply:
        allOf: [{$ref: Done}, {required: [url], properties: {url: {type: string}}}]
      x-errors: [404]
  /oidc/finish:
    post:
      operationId: finishProviderLogin
      summary: Completes a pending login with the provider's response
      security: [cookie: []]
      x-body:
        required: [state]
        properties:
          code: {type: string, description: Absent if the user cancelled.}
          state: {type: string}
          iss: {type: string}
      x-reply: {$ref: Done}
      x-errors: [404]
  /enrol:
    post:
      operationId: enrol
      summary: Generates a key, which an administrator or an invitation confirms
      description: Repeating it returns the same key. A name that has an account gets 409 `known`.
      security: []
      x-body: {$ref: NewAccount}
      x-reply: {$ref: Enrolment}
      x-errors: [409]
  /reset:
    post:
      operationId: requestReset
      summary: Generates a key to replace an account whose password is lost
      security: []
      x-body: {$ref: NewAccount}
      x-reply: {$ref: Enrolment}
  /password:
    post:
      operationId: changePassword
      summary: Changes the password; the key, and so the drafts, stay
      security: [cookie: []]
      x-body:
        x-optional: []
        properties:
          password: {type: string, format: password}
          new_password: {type: string, format: password, minLength: 10}
      x-reply: {$ref: AccountChange}
  /totp:
    post:
      operationId: generateTotpSecret
      summary: Generates a secret for an authenticator
      security: [cookie: []]
      x-body:
        properties:
          password: {type: string, format: password, description: A pending login sends none.}
      x-reply: {$ref: TotpSecret}
  /totp/confirm:
    post:
      operationId: confirmTotpSecret
      summary: Makes that secret the second factor, in place of any earlier one
      security: [cookie: []]
      x-body: {$ref: OneTimeCode}
      x-reply: {$ref: RecoveryCodes}
      x-errors: [409]
  /recovery-codes:
    post:
      operationId: renewRecoveryCodes
      summary: Replaces the recovery codes of an account that has a second factor
      security: [cookie: []]
      x-body: *password
      x-reply: {$ref: RecoveryCodes}
      x-errors: [409]
  /lock:
    post:
      operationId: lock
      summary: Locks this login until the password is entered again
      security: [cookie: []]
      x-reply: {$ref: Done}
  /unlock:
    post:
      operationId: unlock
      summary: Unlocks this login
      security: [cookie: []]
      x-body: *password
      x-reply: {$ref: Done}
  /logout:
    post:
      operationId: logOut
      summary: Ends this login at every board, and clears the browser's cache
      security: [cookie: []]
      x-reply:
        allOf:
          - $ref: Done
          - properties:
              url: {type: string, description: Where the browser ends its session at the identity provider.}
components:
  schemas:
    Ticket:
      type: string
      description: For `POST resume`. Keep the newest, and protect it like the cookie. Absent for a token, or without `key_file`.
    LoginSecret:
      type: string
      description: >-
        Replaces the cookie for a page of one of `other_boards`. Send it as `X-Vigie-Login`, or offer the WebSocket subprotocols
        `vigie` and `login.SECRET`.
    Resumed:
      allOf:
        - $ref: Done
        - x-optional: []
          properties:
            login: {$ref: LoginSecret}
            locked: {type: boolean}
            site: {type: string, description: The board's centre.}
    OneTimeCode:
      x-optional: []
      properties:
        code: {type: string, example: "123456"}
    NewAccount:
      x-optional: [invitation]
      properties:
        invitation:
          type: string
          description: "The secret of an invitation link, which confirms the key at once. If it is not valid: 403 `bad_invitation`."
        name: {type: string, description: As in the directory.}
        password: {type: string, format: password, minLength: 10, description: "If it is easy to guess: 400 `weak_password`."}
    AccountChange:
      allOf:
        - $ref: Done
        - x-optional: []
          properties:
            replicated: {type: boolean, description: Whether the other boards can know of the change yet.}
    RecoveryCodes:
      allOf:
        - $ref: AccountChange
        - x-optional: []
          properties:
            recovery_codes: {type: array, items: {type: string}, description: Shown only now. Each works once; earlier ones no longer do.}
    Enrolment:
      allOf:
        - $ref: AccountChange
        - x-optional: []
          properties:
            public: {type: string, description: The new public key.}
            command: {type: string, description: The shell command with which an administrator confirms it.}
    TotpSecret:
      allOf:
        - $ref: Done
        - x-optional: []
          properties:
            secret: {type: string, description: Base32.}
            uri: {type: string, description: The same as an otpauth URI.}
            qr: {type: array, items: {type: string}, description: "The rows of the URI's QR code; `1` is a dark module."}
x-additions:
  Refusal:
    properties:
      login: {$ref: LoginSecret}
      public: {type: string, description: "With `unconfirmed`: the public key."}
      command: {type: string, description: "With `unconfirmed`: the command that confirms the key."}
      methods:
        type: array
        description: "With `second_factor`: what completes the login."
        items: {type: string, enum: [totp, oidc]}
      recovery: {type: boolean, description: "With `second_factor`: a recovery code completes the login too."}
      setup: {type: boolean, description: "With `second_factor`: the account has none yet, and may set one up."}
      provider: {type: string, description: "With `second_factor`: the OpenID Connect provider's name."}
