# Vigie's wire format: messages between clients and nodes, messages between nodes, and log entries.
# This file is the reference; messages/README.md is the guide.
#
# Conventions
#   - Each ZeroMQ message is one Cap'n Proto message in the standard stream framing: a ClientFrame from
#     a client, a NodeFrame to a client, or a PeerFrame between nodes. A log entry holds a Proposal.
#   - For every id, 0 means "none". `ms` means milliseconds. Unless marked as UTC, timestamps are in
#     federation time: milliseconds since about 1970, which never go backwards; 0 means "never".
#     The timestamps of an Event and its ExamCard are UTC, with all clock corrections applied. They can
#     go backwards after a correction, so order events by their index.
#   - Text is UTF-8. Data is carried unchanged, because a hospital's text may be in any character set.
#   - Size limits, in bytes: `name` 128, `details` 1,024, `sealed` 16,384, `report` 32,768. A field's
#     limit is `name` unless its comment gives another. A field over its limit gets `bad_value`, and a
#     frame over its limit `too_large`.
#   - The numbers of enumerants and union members are stable and never reused. An unknown enumerant is
#     read as the first one if that is `none` or `unknown`; otherwise the message gets `bad_value`.
#   - Fields and members are only ever added, at the end. A node that does not know a command replies
#     unknown_command with the request's number; it never drops a request silently.
#   - The patient's identity is only in `sealed`, which routing never reads. Routing uses the age class,
#     modality, region, urgency and a keyed hash of the patient's number.

@0xbd1f6a2c4e9053d7;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("vigie::schema");

enum Meaning {
  # How a number or bytes are shown to people, and so in JSON (nodes/board).
  none @0;
  exam @1;
  # As its exam number: "LYS-7K2Q".
  moment @2;
  # ISO-8601, UTC.
  words @3;
  # As text; the sender is expected to write UTF-8.
  person @4;
  site @5;
  establishment @6;
  # As their names in the directory.
  file @7;
  # As the decoded patient payload (`sealed`).
}
annotation means @0xe2b7c41d09f5a863 (field) :Meaning;

# ==================================================================================================
# Between a client and a node. Frames have at most 65,536 bytes and 10 levels of nesting. An
# administrator's frame that holds only an applyDirectory request may have 262,144 bytes; see also
# UploadPart.

struct ClientFrame {
  # A batch of messages from a client to a node, handled in order.

  messages @0 :List(ClientMessage);
  # 1 to 4,096 messages. If one cannot be decoded, the node handles none and sends a Complaint.
}

struct ClientMessage {
  body :union {
    none @0 :Void;
    # Keeps a zeroed message from being a request. Refused as malformed.

    hello @1 :Hello;
    # The first message on every connection.

    request :group {
      # A numbered command. Each time it is sent, the node replies with one NodeMessage.answer.

      session @2 :UInt64;
      # A random number that the client chooses once, before its first Attach.

      incarnation @3 :UInt32;
      # From the reply to the last Attach.

      request @4 :UInt64;
      # 1, 2, ... within each incarnation, without gaps. Attach itself is 0.

      seen @5 :UInt64;
      # The highest log index that the client has seen, in a reply or as a cursor. The node replies
      # only after it has applied that index.

      command @6 :Command;
    }

    renew @7 :Renew;
    subscribe @8 :Subscribe;
    query @9 :Query;
    uploadPart @10 :UploadPart;
  }
}

struct UploadPart {
  # For an administrator's key: a part of a ClientFrame that holds one
  # applyDirectory request and is too large to send whole. The node replies to each part with an
  # UploadAck, and handles the frame once it is complete.

  upload @0 :UInt64;
  # A random number that the client chooses once for each frame.

  size @1 :UInt32;
  # Of the whole frame: at most 6,291,456.

  offset @2 :UInt32;

  bytes @3 :Data;
  # At most 16,384. Send a part without bytes first, also after a reconnection: its UploadAck says
  # where to continue. For a frame that is already complete, such a part repeats the request.
}

struct Hello {
  # The CURVE key identifies the client. The node serves nothing else before its Welcome.

  federation @0 :Text;
  # The federation that the client expects; empty: any. A mismatch gets wrong_federation.

  versionMin @1 :UInt16;
  versionMax @2 :UInt16;
  # The protocol versions that the client supports. This file is version 1. The node picks the highest
  # common version, or complains with wrong_version.

  program @3 :Text;
  # Name and version, for the node's log.

  room @4 :UInt64;
  # 0: the shared room. Otherwise CentreNews.local.room: this connection then serves that local room.
  # Any other id gets the complaint wrong_state.
}

struct Renew {
  # Renews the lease on the session and everything that it holds. Send one every 5 s, or every sixth
  # of the last lease if that is shorter.

  session @0 :UInt64;
  incarnation @1 :UInt32;

  mark @2 :UInt64;
  # The client's clock at the time of sending, in any unit; echoed in RenewAck. Count the lease from
  # this time, never from the arrival of the acknowledgement.

  contactTimeoutMs @3 :Int64;
  # A reader is out of contact, and gets no offer, unless another renewal comes within this time.
  # 0: only when the connection closes. Nodes up to 0.2.0 ignore it.
}

struct Subscribe {
  # Starts a stream of event batches (Cover), or restarts it from another cursor.

  subscription @0 :UInt32;
  # Chosen by the client, and echoed in each Cover and Gap. Reusing a number replaces that
  # subscription.

  desk @1 :Desk;

  session @2 :UInt64;
  # For `reader` and `regulator`: the session whose events are wanted. For `all`: any non-zero value,
  # to receive an initial view.

  from @3 :UInt64;
  # The cursor: events with a log index above this are sent. 0: start now, with a full view (a Gap).

  person @4 :UInt32 $means(person);
  # As in a query.
}

enum Desk {
  none @0;
  # Ends the subscription with that number.
  all @1;
  # Every event. Hospital staff (requester, technologist, gateway) get only those of their own exams.
  # Not allowed for support or an agency.
  reader @2;
  # The offers and exams of the session's reader.
  regulator @3;
  # Exams that wait for regulation, information or images.
}

struct Query {
  # Reads the state that this node has applied. The reply is JSON, in one or more pieces.

  query @0 :UInt64;
  # Chosen by the client, and echoed.

  kind @1 :QueryKind;

  argument @2 :Text;
  # An exam number for `exam` and `why`, a filter for lists, or as described in QueryKind.

  seen @3 :UInt64;
  # As in a request.

  linearizable @4 :Bool;
  # Confirm the commit index with the leader first, so that the reply includes everything acknowledged
  # before.

  reason @5 :Text;
  # Why the caller opens an exam outside their own work; at most 200 bytes. It is written to the audit
  # trail, so it must not name the patient.

  person @6 :UInt32 $means(person);
  # With a concentrator key: the person for whom it asks. Ignored for other keys.

  isDownload @7 :Bool;
  # The caller makes a file of the reply, such as a PDF. The audit trail records a download.

  role @8 :Role;
  # If set, each exam in the reply has `checked`: the actions that the person has now in this role.
}

enum QueryKind {
  none @0;
  status @1;
  exams @2;
  exam @3;
  why @4;
  readers @5;
  directory @6;
  # Up to 32 KiB of the encoded `Directory` that this node has applied, from the byte offset in the
  # argument (decimal; empty: 0). The reply has version, bytes (total), content, offset and part
  # (Base64). If the version changes between parts, start again. not_found: there is no directory yet.
  # bad_value: the offset is beyond the end. messages/README.md describes the arguments
  # `unless=CONTENT` and `key=HEX`.
  roster @7;
  # The shifts that run now or within the next day, and which of their readers are logged in.
  incidents @8;
  # Current problems with deliveries, missing images and centres. Contains no clinical text.
  aggregates @9;
  # Statistics on the exams in the waiting room. The argument is an area's id, or empty for all.
  # Counts below 5 are hidden. A person whose only role is agency sees only their own area.
  kept @10;
  # The caller's reports that this node has stored until it has a quorum. With a concentrator key, the
  # argument is the person's id.
  search @11;
  # Open and closed exams that match the argument. From here on the argument is a JSON object of at most
  # 4,096 bytes.
  audit @12;
  # For an auditor: this node's audit trail.
  patient @13;
  # For an auditor: the exams of one patient or hospital.
  accounts @14;
  # For a board: the stored accounts.
  record @15;
  # For a board: writes a login event to this node's audit trail. Needs no quorum.
  studies @16;
  # The studies and AI results that have no exam. With {"gateway": true}: what a PACS gateway must
  # follow, without patient data.
  federation @17;
  # The centres, the waiting room by urgency, and which centre reads whose exams. No patient data.
  statistics @18;
  # Turnaround and volume over a period, within the caller's rights. No patient data.
  local @19;
  # The state of this centre's local room. With {"confirm": true}: confirms that the centre works
  # alone. Needs no quorum and no session.
  workload @20;
  # Arrival and reading times of past and open exams, without patient or reader identities.
  research @21;
  # For an auditor: the pseudonymised export.
  clock @22;
  # For an administrator: shows or corrects the federation's clock.
  fault @23;
  # Reports a fault that only the client can see. With {"slowed": true}: a board is slowing this key.
  # With {"hospital": ID, "order": NUMBER}: an internal error kept the client from sending that order,
  # which the regulators then see as refused. Needs no session. Nodes up to 0.2.0 reply unknown_command.
  reader @24;
  # The asking reader's state, in QueryReply.reader. Needs no session. Nodes up to 0.2.0 reply
  # unknown_command.
}

struct NodeFrame {
  # A batch of messages from a node to a client, in order.

  messages @0 :List(NodeMessage);
}

struct NodeMessage {
  body :union {
    none @0 :Void;
    welcome @1 :Welcome;
    answer @2 :ClientAnswer;
    renewAck @3 :RenewAck;
    cover @4 :Cover;
    gap @5 :Gap;
    reply @6 :QueryReply;
    complaint @7 :Complaint;
    news @8 :CentreNews;
    uploadAck @9 :UploadAck;
  }
  # A client skips a member that it does not know.
}

struct Welcome {
  # The reply to Hello: the identity of the node, and that of the client.

  federation @0 :Text;
  version @1 :UInt16;
  # The protocol version for this connection.
  level @2 :UInt16;
  # The feature level. A command that needs a higher one is refused.
  site @3 :UInt16 $means(site);
  siteName @4 :Text;
  instance @5 :Bits128;
  # Identifies the node's data directory; `boot` counts its starts. Both change after a
  # reinstallation.
  boot @6 :UInt32;
  mode @7 :NodeMode;
  applied @8 :UInt64;
  # The highest log index that this node has applied.
  key @9 :UInt32;
  person @10 :UInt32 $means(person);
  # The person to whom the client's key belongs.
  concentrator @11 :Bool;
  # This key may attach sessions of any person of its centre.
  centres @12 :List(CentreKeys);
  # The centres in the directory. The node sends another Welcome when their keys change.
  keyRole @13 :Role;
  # The only role in which the client's key can act; none: it is not limited.
  keyUntil @14 :Int64 $means(moment);
  # When the client's key ends: UTC, ms. 0: never, or not provided.
  nodeLevel @15 :UInt16;
  # The highest level that this node supports. Do not use a node below 12.
  room @16 :UInt64;
  # The room that this connection serves, as in Hello.
}

struct CentreKeys {
  # The public keys that a centre's node may use: two during a rotation.
  site @0 :Text;
  keys @1 :List(Data);
  # The newest is last.
}

enum NodeMode {
  starting @0;
  connected @1;
  island @2;
  # Reserved for a centre that works on its own without a quorum. No node reports it.
  quarantined @3;
  # The node may have lost acknowledged data. Use another centre.
  stopping @4;
  halted @5;
  # The node applies no more entries (apply_halted). It serves queries but no commands. Use another
  # centre.
}

struct ClientAnswer {
  session @0 :UInt64;
  incarnation @1 :UInt32;
  # As in the request.
  answer @2 :Answer;
}

struct Answer {
  code @0 :UInt16;
  # 0: success. Otherwise one of the error codes in messages/README.md.
  request @1 :UInt64;
  # Echoed.
  index @2 :UInt64;
  # The log index at which it was applied. For a duplicate, that of the first attempt.
  exam @3 :UInt64 $means(exam);
  # For Submit, the first exam. Otherwise the exam that the command concerned.
  epoch :group {
    # That exam's current epoch, where relevant.
    origin @4 :UInt64;
    index @5 :UInt64;
  }
  session @6 :UInt64;
  # For Attach: the session to use, which may be an older one of the same person and role.
  incarnation @7 :UInt32;
  # For Attach: the incarnation to use in all later requests.
  next @8 :UInt64;
  # For Attach and retry_from: the next expected request number.
  duplicate @9 :Bool;
  # The request was applied before; this is the first attempt's reply.
  text @10 :Text;
  # English text for the user, such as the referral centre and its phone number. At most `details`.
  exams @11 :List(UInt64) $means(exam);
  # For a Submit with several requests: all exams, in the order of the requests. At most 16.
  why @12 :UInt16;
  # The reason as a number, for translation (messages/README.md, Reasons). 0: none.
  about @13 :List(Text);
  # The values for the placeholders in the reason's text. At most 4.
}

struct RenewAck {
  # The leader's reply to Renew, relayed by the client's node.
  session @0 :UInt64;
  incarnation @1 :UInt32;
  mark @2 :UInt64;
  # Echoed.
  leaseMs @3 :Int64;
  # This long after the mark, the session's exams may be offered to others. The client should stop
  # relying on the lease at 9/10 of it.
  code @4 :UInt16;
  # 0, or superseded, no_session or no_leader, in which case nothing was renewed.
}

struct Cover {
  # An event batch: all of the subscription's events with a log index in (from, to]. Accept it only if
  # `from` equals the cursor, then set the cursor to `to`. A batch without events is a heartbeat. If
  # to == from and it has events, it is a first part, which the subscription's next Cover continues.
  subscription @0 :UInt32;
  from @1 :UInt64;
  to @2 :UInt64;
  events @3 :List(Event);
  # At most 4,096.
  reader @4 :ReaderState;
  # For a `reader` subscription: the state at `to`. Absent from a heartbeat and from a first part.
}

enum OffDuty {
  # Why a reader is away without having chosen it.
  none @0;
  missedOffer @1;
  setAway @2;
  # By the duty head or the site lead.
}

struct ReaderState {
  # A reader's whole state, which replaces the client's. Nodes up to 0.2.0 do not send it.
  asOf @0 :UInt64;
  at @1 :Int64 $means(moment);
  # Of the log entry `asOf`.
  session @2 :UInt64;
  person @3 :UInt32 $means(person);
  site @4 :UInt16 $means(site);
  # The reader's centre.
  mode @5 :ReaderMode;
  # Out of contact: the mode that the reader will have on return.
  accept @6 :AcceptMode;
  offDuty @7 :OffDuty;
  isInContact @8 :Bool;
  card @9 :ExamCard;
  # The offered or held exam, with its epoch, revision and unacknowledged changes.
  awaitsReview @10 :Bool;
  # A colleague must read the exam before its report can be final.
  setAside @11 :UInt64 $means(exam);
  # The exam that waits while the reader has a P0.
  leaseMs @12 :Int64;
  # The length that a renewal grants now.
  isSubmitted @13 :Bool;
  # The reader has signed the card's exam and is free: the next offer replaces the card.
}

struct Gap {
  # The events in (from, to] are no longer retained, or were not requested. `view` is the
  # subscription's full state at `to`, and replaces the client's. If to == from, this is a first part:
  # join the parts up to the Gap with to > from.
  subscription @0 :UInt32;
  from @1 :UInt64;
  to @2 :UInt64;
  view @3 :List(Event);
  # At most 4,096.
  mode @4 :ReaderMode;
  # For a `reader` subscription: the reader's mode, such as `away` after an offer expired.
  missedOffer @5 :Bool;
  # As in Event.
  reader @6 :ReaderState;
  # As in Cover.
}

struct QueryReply {
  query @0 :UInt64;
  code @1 :UInt16;
  asOf @2 :UInt64;
  # The log index of the state that was read.
  last @3 :Bool;
  # False: more pieces of the same reply follow; join their `json` in order.
  json @4 :Data;
  # UTF-8. Keys are English and stable; times are ISO-8601 UTC. A piece may end inside a character.
  reader @5 :ReaderState;
  # The reply to the query `reader`.
  why @6 :UInt16;
  # For a refusal, its reason as a number, as in Answer. 0: none.
  about @7 :List(Text);
  # The values for the placeholders in the reason's text. At most 4.
}

struct CentreNews {
  # Sent when this centre goes out of service or comes back, and after the Welcome while it is out of
  # service. Meanwhile no command commits, the data that it shows ages, and it stores signed reports
  # locally.
  hasLeader @0 :Bool;
  since @1 :Int64 $means(moment);
  # UTC, in milliseconds: the time as of which this node's data is current. 0 while it is in service.
  local @2 :LocalStatus;
  # Also sent when this changes. Absent: the centre has no local room.
}

enum LocalState {
  closed @0;
  awaiting @1;
  # The centre is cut off, and a person must confirm that it works alone.
  open @2;
  returning @3;
  # The local room takes nothing new, and hands its exams to the shared room.
}

struct LocalStatus {
  state @0 :LocalState;
  room @1 :UInt64;
  # The id of this opening, for Hello.
  since @2 :Int64 $means(moment);
  # UTC, ms: when this state began.
  sharedAsOf @3 :Int64 $means(moment);
  # UTC, ms: the time of this node's copy of the shared room.
}

struct UploadAck {
  upload @0 :UInt64;
  code @1 :UInt16;
  # 0, or why the request was not proposed. After `busy`, wait and send a part without bytes.
  received @2 :UInt32;
  # How many bytes the node holds, from the start of the frame.
}

struct Complaint {
  # Either a frame could not be decoded and none of it was handled, or the message that `what` names
  # was refused and the others were handled.
  code @0 :UInt16;
  what @1 :Text;
  # At most `details`.
}

# ==================================================================================================
# Commands: everything that can change the replicated state.

struct Command {
  # The union's numbers are the commands' numbers. They are stable in logs and on the wire.
  union {
    none @0 :UInt16;
    # No command. When a node relays a command that it does not know, this holds that command's
    # number.
    attach @1 :Attach;
    detach @2 :Detach;
    submit @3 :Submit;
    amend @4 :Amend;
    cancel @5 :Cancel;
    claim @6 :Claim;
    releaseClaim @7 :ReleaseClaim;
    askInfo @8 :AskInfo;
    provideInfo @9 :ProvideInfo;
    accept @10 :Accept;
    refuse @11 :Refuse;
    acquisitionStarted @12 :AcquisitionStarted;
    imagesProgress @13 :ImagesProgress;
    acquisitionComplete @14 :AcquisitionComplete;
    setReader @15 :SetReader;
    acceptOffer @16 :AcceptOffer;
    declineOffer @17 :DeclineOffer;
    release @18 :Release;
    preliminary @19 :ReportText;
    # A preliminary report, which is shown to the requester and may be replaced.
    sign @20 :ReportText;
    # The final report. It is always stored; with a stale epoch, as a late report.
    settleLate @21 :SettleLate;
    deliveryResult @22 :DeliveryResult;
    expireSession @23 :ExpireSession;
    siteContact @24 :SiteContact;
    tick @25 :Tick;
    checkpoint @26 :Checkpoint;
    clockCorrection @27 :ClockCorrection;
    setLevel @28 :SetLevel;
    applyDirectory @29 :Directory;
    # Replaces the directory. Its version must be the current one + 1.
    changeSite @30 :ChangeSite;
    reviseProtocol @31 :ReviseProtocol;
    ackProtocol @32 :AckProtocol;
    setUrgency @33 :SetUrgency;
    hold @34 :ExamReason;
    # Pauses an exam. Only the duty head can pause one that is being read, and its reader then loses
    # it.
    resume @35 :UInt64 $means(exam);
    # The exam to resume. Ends a hold or, if sent by its reader, a suspend.
    suspend @36 :Suspend;
    wantImages @37 :WantImages;
    takeOver @38 :ExamReason;
    # From the duty head: takes the exam from its reader, or withdraws its offer.
    direct @39 :Direct;
    pin @40 :Pin;
    answerCancel @41 :AnswerCancel;
    tellResult @42 :TellResult;
    reviseReport @43 :ReviseReport;
    ackCritical @44 :AckCritical;
    # From the hospital, or from the person who phoned it.
    closeTask @45 :CloseTask;
    linkOrder @46 :LinkOrder;
    askRead @47 :AskRead;
    takeDuty @48 :TakeDuty;
    offerDuty @49 :OfferDuty;
    handOver @50 :HandOver;
    addFinding @51 :AddFinding;
    setSite @52 :SetSite;
    setAway @53 :SetAway;
    setShift @54 :SetShift;
    bypass @55 :ExamReason;
    # From the duty head: sends the exam to the readers without a protocol.
    reopen @56 :Reopen;
    fileReport @57 :FileReport;
    readerContact @58 :ReaderContact;
    rotateKey @59 :RotateKey;
    ackChange @60 :AckChange;
    resendReport @61 :ResendReport;
    skipExamNumbers @62 :SkipExamNumbers;
    changeKey @63 :ChangeKey;
    moveSite @64 :MoveSite;
    witnessAudit @65 :WitnessAudit;
    forget @66 :Forget;
    storeAccount @67 :StoreAccount;
    postMessage @68 :PostMessage;
    readMessages @69 :ReadMessages;
    noteStudy @70 :NoteStudy;
    settleStudy @71 :SettleStudy;
    noteFinding @72 :NoteFinding;
    foundLocalRoom @73 :FoundLocalRoom;
    readHere @74 :ReadHere;
    moveExams @75 :MoveExams;
    importExams @76 :ImportExams;
    removeExams @77 :RemoveExams;
    noteRefusedMessage @78 :NoteRefusedMessage;
    publishRoster @79 :PublishRoster;
    setObjection @80 :SetObjection;
    batch @81 :Batch;
    remember @82 :Remember;
    noteRefusedOrder @83 :NoteRefusedOrder;
    clearRefusedOrders @84 :ClearRefusedOrders;
    retirePerson @85 :RetirePerson;
    confirmResend @86 :ConfirmResend;
    acceptInvitation @87 :AcceptInvitation;
    recordDose @88 :RecordDose;
    notifySender @89 :NotifySender;
    noteLinks @90 :NoteLinks;
    amendClosed @91 :AmendClosed;
    ackReport @92 :AckReport;
    ackInstructions @93 :AckInstructions;
    recordCall @94 :RecordCall;
    deferWait @95 :DeferWait;
    confirmReport @96 :ConfirmReport;
  }
}

struct Attach {
  # Opens a session, or takes it over from any centre. Older incarnations get `superseded`.
  session @0 :UInt64;
  incarnation @1 :UInt32;
  # 1, or the current one + 1.
  person @2 :UInt32 $means(person);
  # 0: the key's owner. Only a concentrator key can name another person.
  role @3 :Role;
  # The session has the rights of this role only, not of the person's other roles.
  site @4 :UInt16 $means(site);
  # The centre where the person works. With 0, a reader's comes from their post or the directory.
  post @5 :Text;
  # The post's name. If the centre lists its posts (Site.enrolled), a reader must name one of them.
  accept @6 :AcceptMode;
}

enum AcceptMode {
  manual @0;
  # The reader accepts each offer with AcceptOffer.
  automatic @1;
  # Every offer is accepted automatically.
}

struct Detach {
  # Ends the session, and releases the exams that it holds.
}

enum Impact {
  # How much a change of an order matters.
  unassessed @0;
  # The waiting room compares side, procedure, modality and region itself.
  quiet @1;
  inform @2;
  stop @3;
  # A regulator reviews the change, and the technologist or reader acknowledges it.
}

enum VitalCue {
  # Which part of an order names a vital protocol.
  none @0;
  question @1;
  # The request ranks directly after the vital ones.
  procedure @2;
  # The request ranks and alerts as a p0 does.
}

struct Assessment {
  # The entry node sets it; clients leave it out.
  impact @0 :Impact;
  concerns @1 :UInt16;
  # 1 side, 2 procedure, 4 modality, 8 region, 16 injection, 32 patient, 64 hazard, 128 cancellation,
  # 256 urgency, 512 question, 1024 status, 2048 contact, 4096 other, 8192 the message was set aside.
  changesFiling @2 :Bool;
  # The patient, or a number by which the hospital files the report, became known or changed.
  hasNewText @3 :Bool;
  # The order has clinical text that it did not have, whatever it says.
  newHazards @4 :UInt16;
  # What is new or worse: 1 allergy, 2 kidneys, 4 implant, 8 pregnancy, 16 a known precaution,
  # 32 any other danger, 64 a critical value of another analyte. With 0, a stop applies to every protocol.
  liftedHazards @5 :UInt16;
  # Likewise, what the order no longer has.
  setsVitalCue @6 :Bool;
  # `vitalCue` replaces the exam's.
  vitalCue @7 :VitalCue;
  questionSide @8 :Side;
  # From level 13 on: left or right, if the clinical question names only that one.
}

enum Likeness {
  none @0;
  similar @1;
  same @2;
}

struct Twin {
  # The entry node has compared a command's request or record at `position` with this exam.
  position @0 :UInt16;
  exam @1 :UInt64 $means(exam);
  likeness @2 :Likeness;
}

struct Submit {
  # The orders of one message, committed together or not at all. A repeated order key refers to the
  # same exam.
  requests @0 :List(ExamRequest);
  # 1 to 16.
  messageId @1 :Text;
  # MSH-10, or the client's own reference. Echoed, never compared.
  seen @2 :List(UInt64) $means(exam);
  # For each request, the exam that its order number referred to when the sender looked it up; 0:
  # none. If that has changed, possibly to another patient's exam, the reply is `stale`: look it up
  # again. Empty: the sender did no lookup.
  assessments @3 :List(Assessment);
  # One for each request, or none.
  asSent @4 :List(ExamRequest);
  # Set by the entry node: each request before the node completed it, or none.
  twins @5 :List(Twin);
  # Set by the entry node; at most 1,024.
}

struct Amend {
  # The hospital changed its order (HL7 XO). Urgency may rise, never fall.
  request @0 :ExamRequest;
  messageId @1 :Text;
  identity @2 :Bool;
  # True if the identity comes from the patient's record (HL7 ADT). Otherwise the exam cannot move to
  # another patient, and an attempt gets `other_patient`.
  seen @3 :UInt64;
  # The low half of the hash of the exam's `sealed` into which this change was merged; 0: none. If
  # `sealed` has changed since, the reply is `stale`: look it up again.
  assessment @4 :Assessment;
}

struct Cancel {
  exam @0 :ExamRef;
  reason @1 :Text;
}

struct Claim {
  # A regulator claims the exam for regulation, for a few minutes.
  exam @0 :UInt64 $means(exam);
}

struct ReleaseClaim {
  exam @0 :UInt64 $means(exam);
}

struct AskInfo {
  # The exam waits until the requester has answered.
  exam @0 :UInt64 $means(exam);
  question @1 :Data $means(words);
  # At most `details`. After 8 answers, further questions get limit_reached.
}

struct ProvideInfo {
  exam @0 :ExamRef;
  text @1 :Data $means(words);
  # Clinical text, opaque to nodes: 1 to 1,024 bytes. Stored with the exam, and included in ExamCard.
}

struct Accept {
  # The exam is justified, and is to be acquired with this protocol.
  exam @0 :UInt64 $means(exam);
  relevance @1 :Text;
  # A code.
  protocol @2 :Text;
  # The code of a protocol in the directory.
  urgency @3 :Urgency;
  modality @4 :Modality;
  # Sets the modality if the request has none; otherwise `unknown`.
  region @5 :Region;
  instructions @6 :Text;
  # Free text for the technologist; at most `details`.
  revision @7 :UInt32;
  # The exam's `revision` as the user saw it. If the order has changed since, the
  # reply is `stale`. 0: from level 13 on, the revision at the claim or at the last review; the reason is
  # then `revision_needed`.
  checklist @8 :Checklist;
}

enum CheckAnswer {
  # `yes`: the patient has the hazard.
  unasked @0;
  no @1;
  yes @2;
  unknown @3;
}

struct Checklist {
  # What the regulator knows when giving a protocol. No answer is required.
  allergy @0 :CheckAnswer;
  renal @1 :CheckAnswer;
  implant @2 :CheckAnswer;
  pregnancy @3 :CheckAnswer;
}

struct Refuse {
  exam @0 :UInt64 $means(exam);
  reason @1 :Text;
  calledBack @2 :Bool;
  # The requester has been informed by phone.
}

struct AcquisitionStarted {
  exam @0 :ExamRef;
}

struct ImagesProgress {
  exam @0 :ExamRef;
  received @1 :UInt32;
  expected @2 :UInt32;
  # 0: unknown.
}

struct AcquisitionComplete {
  # All images are available to readers.
  exam @0 :ExamRef;
  accessions @1 :List(Text);
  # At most 16.
  studies @2 :List(Text);
  # StudyInstanceUIDs, at most 16.
  images @3 :UInt32;
  partial @4 :Bool;
  # A regulator released the exam before all images arrived.
  dose @5 :Text;
  # The radiation dose with its unit, for the report; at most 256 bytes. It replaces an
  # earlier one, also after the exam has become READY.
}

struct SetReader {
  mode @0 :ReaderMode;
  accept @1 :AcceptMode;
}

enum ReaderMode {
  off @0;
  free @1;
  # Can be offered the next exam.
  away @2;
  # Briefly absent.
  rest @3;
  # Resting; can be called.
}

struct AcceptOffer {
  exam @0 :UInt64 $means(exam);
  epoch :group {
    # From the offer's event. Any other epoch gets `stale`.
    origin @1 :UInt64;
    index @2 :UInt64;
  }
}

struct DeclineOffer {
  exam @0 :UInt64 $means(exam);
  epoch :group {
    origin @1 :UInt64;
    index @2 :UInt64;
  }
  reason @3 :DeclineReason;
}

enum DeclineReason {
  none @0;
  images @1;
  skill @2;
  conflict @3;
  other @4;
}

struct Release {
  # The reader returns the exam to the waiting room.
  exam @0 :UInt64 $means(exam);
  epoch :group {
    origin @1 :UInt64;
    index @2 :UInt64;
  }
  reason @3 :Text;
}

struct ReportText {
  exam @0 :UInt64 $means(exam);
  epoch :group {
    # The epoch of the assignment that the author holds or held.
    origin @1 :UInt64;
    index @2 :UInt64;
  }
  report @3 :UInt64;
  # A random id that the client chooses once for each text, so that a repeated request stores one
  # report.
  text @4 :Data $means(words);
  # At most `report`.
  critical @5 :Text;
  # The code of a critical finding that the hospital must acknowledge.
  revision @6 :UInt32;
  # The exam's `revision` as the author saw it. 0: the one that they accepted or last acknowledged. If
  # the patient, side, procedure, modality, region or injection has changed since, the text is stored and
  # not sent. The reply is then `stale` with the reason `request_changed`, and the reader still has the exam.
  seen @7 :UInt64;
  # For `sign`: the exam's `result_index` when the author was shown its `opinions`.
  # An answer that they were not shown opens the task `unread_answer`.
  countersigns @8 :UInt64;
  # For `sign` of a review: the text becomes the reviewed exam's report, signed by the
  # reviewer. Give the review's `countersign.index` as it was shown. If the text under review has changed
  # since, the reply is `stale` with the reason `reviewed_text_changed`, and the reviewer still has the
  # review. 0: the text is only an answer to the author.
  confirmed @9 :UInt64;
  # The `confirmed` of this very text's read-back, once the author has confirmed its questions. Without
  # it, a text that names only the side opposite to the order is stored and not sent. The reply is then
  # `wrong_state` with the reason `side_unconfirmed`, and the reader still has the exam.
  queued @10 :Bool;
  # The text was signed while no centre could read it back. It is sent without `confirmed`, and its
  # question opens the task `unconfirmed_side`.
  sideOpen @11 :Bool;
  # Left false by clients: the entry node sets it.
}

struct ExamReason {
  exam @0 :UInt64 $means(exam);
  reason @1 :Text;
  # Required; stored with the exam.
}

struct ReviseProtocol {
  # From a regulator, before acquisition. Creates a new protocol version, which must be acknowledged.
  exam @0 :UInt64 $means(exam);
  protocol @1 :Text;
  # The code of a protocol in the directory.
  reason @2 :Text;
  instructions @3 :Text;
  # As in Accept. They replace those of the previous version.
  revision @4 :UInt32;
  # As in Accept.
  checklist @5 :Checklist;
  # Replaces the previous one, but an item that is not asked again keeps a `yes`.
}

struct AckReport {
  # The hospital has opened this version, which no feed has acknowledged.
  exam @0 :ExamRef;
  version @1 :UInt16;
}

struct AckInstructions {
  # The sender has seen the exam's instructions to their role.
  exam @0 :ExamRef;
  through @1 :UInt32;
  # The number of the newest instruction that was shown. 1: none, since numbers start at 2.
  # 0: from level 13 on, only the oldest pending one, unless another was pending when it was issued. If one
  # is left, the reply is `ok` with the reason `newer_item`.
  onlyOpened @2 :Bool;
  # They were displayed, and the person has confirmed nothing. This is not enough for a withdrawn
  # injection, or for a hold after the protocol.
}

struct RecordCall {
  # The sender has phoned the protocol and the pending instructions to the hospital.
  exam @0 :UInt64 $means(exam);
  to @1 :Text;
  # The function of the person who answered.
  through @2 :UInt32;
  # As in AckInstructions. A newer instruction stays pending.
}

struct DeferWait {
  # Postpones the escalation of a wait. A higher urgency ends the deferral.
  exam @0 :UInt64 $means(exam);
  wait @1 :Text;
  # A name from the exam's `waits`.
  minutes @2 :UInt32;
  # At most 30 for a p0 or a critical result, 60 for a p1, 240 for a p2 and 1440 for a p3.
  reason @3 :Text;
}

struct AckProtocol {
  # The technologist has seen the protocol.
  exam @0 :ExamRef;
  version @1 :UInt16;
  # 1 is the first.
}

struct SetUrgency {
  # A hospital can only raise the urgency, to p1 at most. A regulator or the duty head can set any.
  exam @0 :ExamRef;
  urgency @1 :Urgency;
  reason @2 :Text;
}

struct Suspend {
  # The reader sets a p2 or p3 aside for a p0. Only one exam can be set aside; it returns when the p0
  # is signed.
  exam @0 :UInt64 $means(exam);
  epoch :group {
    origin @1 :UInt64;
    index @2 :UInt64;
  }
}

struct WantImages {
  # More images are needed. The exam returns to acquisition, and is then reserved for its reader.
  exam @0 :UInt64 $means(exam);
  epoch :group {
    origin @1 :UInt64;
    index @2 :UInt64;
  }
  reason @3 :Text;
}

struct Direct {
  # From the duty head: assigns the exam to this reader, overriding the routing. A resting reader is
  # called.
  exam @0 :UInt64 $means(exam);
  reader @1 :UInt32 $means(person);
  reason @2 :Text;
}

struct Pin {
  # From the duty head: puts the exam ahead of all others except p0 exams, or undoes this.
  exam @0 :UInt64 $means(exam);
  on @1 :Bool;
  reason @2 :Text;
}

struct AnswerCancel {
  # Answers a hospital's request to cancel an exam whose acquisition has begun. From its reader, the
  # duty head, or a regulator if it has no reader.
  exam @0 :UInt64 $means(exam);
  granted @1 :Bool;
  reason @2 :Text;
}

struct TellResult {
  # Records that a result was communicated orally. It settles a critical result.
  exam @0 :UInt64 $means(exam);
  to @1 :Text;
  # The function of the person who was informed.
  text @2 :Text;
  # Without patient data. At most `details`.
  seen @3 :UInt64;
  # The exam's `result_index` as the caller saw it. A newer result still needs its
  # call, and the reply is then `ok` with the reason `newer_result`. 0: from level 13 on, the results
  # that existed when the task to phone them opened; a reader's call covers only their own marks.
}

struct AckCritical {
  # The hospital has taken note of a critical result. Earlier releases send an ExamRef, which has the
  # layout of this struct without `seen`.
  exam :group {
    id @0 :UInt64 $means(exam);
    key @1 :OrderKey;
    patient :group {
      high @2 :UInt64;
      low @3 :UInt64;
    }
  }
  seen @4 :UInt64;
  # As in TellResult: a newer critical mark needs an acknowledgement of its own.
}

struct ReviseReport {
  # An addendum, correction or withdrawal by the report's author; the duty head can also withdraw. It
  # becomes the report's next version, and is delivered like the first.
  exam @0 :UInt64 $means(exam);
  report @1 :UInt64;
  # A random id that the client chooses once, so that a repeated request creates one version.
  kind @2 :ReportKind;
  text @3 :Data $means(words);
  # At most `report`.
  critical @4 :Text;
  # The code of a critical finding that the hospital must acknowledge. Ignored for a
  # withdrawal.
  dropsCritical @5 :Bool;
  # A correction without `critical` keeps the report's mark unless this is set.
  revision @6 :UInt32;
  # As in ReportText; ignored for a withdrawal.
  seen @7 :UInt64;
  # As in ReportText.
  confirmed @8 :UInt64;
  # As in ReportText.
  queued @9 :Bool;
  # As in ReportText.
  sideOpen @10 :Bool;
  # Left false by clients: the entry node sets it.
}

struct ConfirmReport {
  # A report that was written for another patient, side or procedure still holds for the current order,
  # and is sent for it. An autonomous radiologist can confirm any change, and a regulator that of the
  # patient.
  exam @0 :UInt64 $means(exam);
  revision @1 :UInt32;
  # The exam's `revision` as it was shown. Required.
}

struct ResendReport {
  # By support, the duty head or an administrator: makes deliveries pending again, also
  # those of a closed exam.
  # Later versions follow the one that is sent again, so that the hospital receives the newest text last.
  exam @0 :UInt64 $means(exam);
  version @1 :UInt16;
  # 0: the deliveries that failed; if none failed, the newest version.
  reason @2 :Text;
  # Not empty; stored with the exam.
  record @3 :Data;
  # Left empty by clients, as in Reopen.
}

struct RecordDose {
  # Records the radiation dose, without completing the images.
  exam @0 :ExamRef;
  dose @1 :Text;
  # With its unit; 1 to 256 bytes. It replaces an earlier one.
}

struct AckChange {
  # The technologist or reader who has the exam has seen a change that came after the protocol.
  # The command repeats the values that were shown. It is refused as `stale` if the order has changed again.
  exam @0 :ExamRef;
  modality @1 :Modality;
  side @2 :Side;
  procedure @3 :Text;
  # As in ExamCard; at most `details`.
  revision @4 :UInt32;
  # As in Accept. 0: the revision after the oldest unacknowledged change, or that of the reader's offer.
}

enum ReportKind {
  none @0;
  preliminary @1;
  final @2;
  late @3;
  addendum @4;
  correction @5;
  withdrawal @6;
}

enum TaskKind {
  # Something that a person must do about an exam.
  none @0;
  callTechnologist @1;
  # A protocol or an instruction has not reached the hospital. See RecordCall.
  findPatient @2;
  # No images have arrived.
  callReader @3;
  # The reader's lease expired on a p0 or p1.
  criticalResult @4;
  # The hospital must acknowledge a critical result.
  undelivered @5;
  # A message has not reached the hospital. Closing the task ends the retries of a refused one.
  callHospital @6;
  # Give the result by phone, because the report has not been delivered.
  imagesAfterReport @7;
  # The author must review images that arrived after the report.
  newReport @8;
  # The only report was withdrawn.
  handOver @9;
  # The hospital's on-call period has ended, and the exam is unread.
  identity @10;
  # Another patient's exam has the same order number. Decide whether it is the same patient
  # (LinkOrder.same).
  reviewChange @11;
  # The order changed after the protocol, or a message was set aside.
  ackChange @12;
  # The report's author has not acknowledged such a change.
  urgencyAsked @13;
  # The hospital asks for a higher urgency than it may set.
  phoneHospital @14;
  # A p0 or p1 waits for images, and the centre through which its hospital sends is lost.
  settleLate @15;
  # A late report stands beside one that another reader signed, or its exam is closed.
  studyIdentity @16;
  # A study has the exam's number but not clearly its patient. Link or dismiss it (SettleStudy).
  studyOffered @17;
  # A study of the exam's patient has none of its numbers, another date or modality, or another exam.
  # Link it, or close the task.
  studyGone @18;
  # The PACS no longer has a study that is linked to the exam.
  unreadMessage @19;
  # A message on a reported exam has been unread for 30 minutes.
  phonePreliminary @20;
  # A report that was signed in a local room went out as preliminary. Phone the hospital.
  reviewLocal @21;
  # A reader regulated or steered the exam in a local room.
  localConflict @22;
  # A local room and the shared room disagree about the exam. Its notes say on what.
  refusedMessage @23;
  # An HL7 message was acknowledged locally, and refused after the return.
  orderAwaited @24;
  # A phoned exam is reported, and still has no written order.
  phonedBefore @25;
  # This may be the order of a phoned exam that is already reported.
  staleExam @26;
  # Nothing has happened to the exam for a week.
  imagesStalled @27;
  # The images have stopped without completing the exam, or a reader has declined them.
  unapprovedScan @28;
  # The hospital reports a scan without a protocol, on hold or past a change, or an impossible dose.
  unsentRevision @29;
  # A supervised reader's addendum or correction waits for its review, or to be sent again after it.
  wrongChart @30;
  # A withdrawal has not reached a chart that the exam has left: phone the hospital.
  aiResult @31;
  # An AI result may be this exam's, or the author of its report has not seen it.
  unreadAnswer @32;
  # A colleague's review or opinion on a signed exam has not been read.
  unconfirmedSide @33;
  # A queued or forwarded text names only the side opposite to the order's.
}

struct CloseTask {
  exam @0 :UInt64 $means(exam);
  task @1 :TaskKind;
  reason @2 :Text;
  # How it was done.
  revision @3 :UInt32;
  # As in Accept, for reviewChange, ackChange and `samePatient`. 0: the revision when the task opened.
  samePatient @4 :Bool;
  # For the task `identity`: the exam takes the identity that its warning names.
  # Otherwise it keeps its patient.
  seen @5 :UInt64;
  # For `unread_answer`: the exam's `result_index` as it was shown. A newer answer keeps its task.
  # 0: from level 13 on, the answers that existed when the task opened.
  # For `critical_result`, and from level 13 on for `call_hospital` and `phone_preliminary`: as in TellResult.
  # For a task that has a `newest_item`: at least that value, or the command is refused with `task_has_new_item`.
  # Closing `call_technologist` is a RecordCall without `through`.
}

struct LinkOrder {
  # Links an order to an exam that was requested by phone. Later messages about the order then apply
  # to this exam. If the order has become an exam of its own, that exam is merged into this one unless
  # it already has a protocol.
  exam @0 :UInt64 $means(exam);
  key @1 :OrderKey;
  same @2 :UInt64 $means(exam);
  # Instead of `key`: the exam `same` is the same request for the same patient. Its patient and any
  # details that `exam` lacks are copied to `exam`, and `same` is cancelled.
  sealed @3 :Data $means(file);
  # The patient payloads of both exams, merged by the entry node.
  assessment @4 :Assessment;
  record @5 :Data;
  # Of a closed exam, as in Reopen.
}

enum Purpose {
  # The reason for an additional reading.
  none @0;
  opinion @1;
  # A colleague's opinion, while the exam is being read.
  recourse @2;
  # A subspecialist's opinion.
  secondOpinion @3;
  # A second opinion on a reported exam.
  supervision @4;
  # Supervision of a reader who is not autonomous.
  region @5;
  # One body region; the first reader composes the report.
  replacement @6;
  # After a withdrawal: its report becomes the parent's next version. AskRead cannot ask for it.
}

struct AskRead {
  # Requests an additional reading by another reader. It becomes a child exam of this one.
  exam @0 :UInt64 $means(exam);
  purpose @1 :Purpose;
  skill @2 :Skill;
  region @3 :Region;
  reader @4 :UInt32 $means(person);
  # The requested reader; 0: chosen by the routing.
  mandatory @5 :Bool;
  # The parent exam cannot be signed until this reading is done.
  question @6 :Text;
  # Refused with `bad_value` if it is empty or left out. Without patient data. At most `details`;
}

struct TakeDuty {
  # Takes the federation's single duty. A duty head can take it if it is vacant or was offered to
  # them, and the deputy can if its holder is unreachable. The holder sends this to name another
  # deputy.
  number @0 :UInt32;
  # The duty's number as the sender knows it. Any other number gets `stale`.
  deputy @1 :UInt32 $means(person);
  # 0: none.
  seen @2 :List(UInt64) $means(exam);
  # The open exams that the sender has reviewed; at most 1,000. To take an offered duty, this must
  # include the exams that were open at the time of the offer.
}

struct OfferDuty {
  number @0 :UInt32;
  to @1 :UInt32 $means(person);
  # 0: withdraws the offer.
}

struct HandOver {
  # Decides on an exam that is unread at the end of its hospital's on-call period.
  exam @0 :ExamRef;
  kept @1 :Bool;
  # True: it is still read here. False: the hospital's day service takes it, and it is CANCELLED here.
  reason @2 :Text;
}

struct AddFinding {
  # The result of an AI engine that the directory lists. It can raise the urgency, but never lowers
  # it.
  exam @0 :ExamRef;
  engine @1 :Text;
  version @2 :Text;
  finding @3 :Text;
  # A code; empty: no finding.
  record @4 :Data;
  # Left empty by clients, as in Reopen.
}

struct SetSite {
  # From the centre's site lead or the duty head: sets its capacity.
  site @0 :UInt16 $means(site);
  closedPosts @1 :UInt16;
  degraded @2 :Bool;
  # The routing chooses its readers last.
  reason @3 :Text;
}

struct SetShift {
  # Replaces the shift `before`, which must match the roster, with `after`. Without `before` a shift
  # is added; without `after` one is removed.
  before @0 :Shift;
  after @1 :Shift;
  # A shift with person 0 is absent. At least one must be present.
  reason @2 :Text;
}

struct Reopen {
  # From the duty head: returns a closed exam to VALIDATED, so that its report can be amended.
  exam @0 :UInt64 $means(exam);
  reason @1 :Text;
  # Required; stored with the exam.
  record @2 :Data;
  # Clients leave this empty; the node adds the exam's archived record. At most 229,376 bytes.
}

struct FileReport {
  # From an entry node: forwards a report that it stored while there was no leader. The report is
  # always kept, at least as a late report, whatever has happened to the exam.
  author @0 :UInt32 $means(person);
  written @1 :Int64 $means(moment);
  # Federation time, as the entry node counted it.
  report @2 :Command;
  # `sign`, `preliminary` or `reviseReport`, as it was sent.
  revision @3 :UInt16;
  # The length of the directory's `former` when the report was written.
  images @4 :UInt32;
  # How many images the exam had then, in the entry node's copy; 0: not known.
}

struct SetAway {
  # The reader gets no offers until they set themselves free.
  reader @0 :UInt32 $means(person);
  reason @1 :Text;
}

struct SettleLate {
  # The reader's decision on another reader's late report.
  exam @0 :UInt64 $means(exam);
  report @1 :UInt64;
  adopt @2 :Bool;
  # True: it becomes the exam's report. False: it is only stored.
}

struct DeliveryResult {
  # From a node: the outcome of a message's delivery.
  exam @0 :UInt64 $means(exam);
  version @1 :UInt16;
  # 1 is the first signed text.
  recipient @2 :UInt8;
  # Position in the establishment's recipients.
  outcome @3 :DeliveryOutcome;
  detail @4 :Text;
  # At most `details`.
  asOf @5 :UInt64;
  # The log index of the record that was sent; 0: not checked.
}

enum DeliveryOutcome {
  none @0;
  acked @1;
  failed @2;
  rejected @3;
  # After an acknowledgement.
  unwanted @4;
  # The feed takes no preliminary reports.
  unanswered @5;
  # Like the next two, the message stays pending.
  refused @6;
  refusedAfterCommit @7;
}

struct NotifySender {
  # From a node: sends this feed the exam's ending, or the notice that it was not cancelled.
  exam @0 :UInt64 $means(exam);
  feed @1 :Text;
}

struct NoteLinks {
  # From a node: replaces these records of its centre's feeds; at most 256.
  links @0 :List(LinkRecord);
  isStopping @1 :Bool;
  # The node is about to stop, as its operator has asked.
}

struct LinkRecord {
  feed @0 :Text;
  hospitals @1 :List(UInt32);
  # Empty: the centre no longer has the feed.
  takesProtocols @2 :Bool;
  inbound @3 :LinkDirection;
  outbound @4 :LinkDirection;
}

struct LinkDirection {
  # See messages/types/protocol/link.hpp.
  messageAt @0 :Int64;
  certificateEnds @1 :Int64;
  fault @2 :UInt8;
  failingSince @3 :Int64;
  isDown @4 :Bool;
}

struct AmendClosed {
  # From a node: reopens a closed exam to follow a merge or move of its patient.
  exam @0 :UInt64 $means(exam);
  change @1 :Amend;
  record @2 :Data;
  # As in Reopen.
  archivedAt @3 :UInt64;
}

struct ExpireSession {
  # From the leader. Has no effect if the session has a newer incarnation.
  session @0 :UInt64;
  incarnation @1 :UInt32;
}

struct SiteContact {
  # From the leader: a centre has become unreachable, or reachable again.
  site @0 :UInt16 $means(site);
  boot @1 :UInt32;
  reachable @2 :Bool;
}

struct ReaderContact {
  # From an entry node: a reader's connection was lost or restored. On a loss, a pending offer goes to
  # another reader.
  session @0 :UInt64;
  incarnation @1 :UInt32;
  reachable @2 :Bool;
}

struct RotateKey {
  # Adds a new key beside an old one, for the same person or centre and with the same
  # expiry date.
  key @0 :UInt32;
  # The old key's id, as in Welcome.key and the directory; 0: this connection's key.
  next @1 :Data;
  # The new public key, 32 bytes. Absent: revokes a centre's old key, provided that it has another.
  until @2 :Int64 $means(moment);
  # When a person's old key expires: UTC, milliseconds since 1970, in whole minutes.
}

struct ChangeKey {
  # By an administrator: confirms, dates or revokes one person's key. If anything
  # changes, the directory's version grows by one. Refused if it would leave no administrator with a
  # key that stays valid.
  key @0 :Data;
  # The public key, 32 bytes. A new key gets the next free id; a known key gets the new dates.
  person @1 :UInt32 $means(person);
  setsFrom @2 :Bool;
  # False: `from` is ignored, and a known key keeps its start date.
  from @3 :Int64 $means(moment);
  until @4 :Int64 $means(moment);
  # UTC, ms, in whole minutes; `until` is exclusive; 0: no limit.
  concentrator @5 :Bool;
  revoke @6 :Bool;
  # Revokes the key permanently. The other fields are then ignored.
  role @7 :Role;
  # Limits a new key to this role of its person. A known key keeps its limit.
}

struct MoveSite {
  # By an administrator: changes the address at which the other nodes reach a centre.
  site @0 :Text;
  # Its name.
  address @1 :Text;
  # "host:port", or "[address]:port" for IPv6.
}

struct WitnessAudit {
  # By a node: the head of its audit trail. Changes no state.
  site @0 :UInt16 $means(site);
  sequence @1 :UInt64;
  hash @2 :Data;
  # BLAKE2b, 32 bytes.
  trail @3 :UInt64;
  # The trail's random id. A node that lost its files starts a new trail.
}

struct Forget {
  # Erases closed exams on every node, all or none. It cannot be undone.
  through @0 :UInt64;
  # From a node: every exam that was closed up to this log index.
  keepDays @1 :UInt32;
  # From a node: the directory's keepClosed, from which it computed `through`.
  exams @2 :List(UInt64) $means(exam);
  # From an auditor; at most 1,024.
  hospital @3 :UInt32 $means(establishment);
  # From an auditor: all exams of this hospital.
  asOf @4 :UInt64;
  # The log index at which the auditor listed the exams. stale: one was closed again since. 0: no check.
  reason @5 :Text;
  unmatched @6 :List(Bits128);
  # From an auditor: the keys of studies and AI results that have no exam; at most 1,024.
  memos @7 :List(MemoKey);
  # From an auditor; at most 1,024.
  listedUnder @8 :UInt32 $means(establishment);
  # Set by the entry node: the hospital under which its `patient` query has listed all of `exams`.
}

struct StoreAccount {
  # By a board: stores a person's account. The answer's index is its new revision.
  key @0 :Data;
  # The person's public key, 32 bytes.
  revision @1 :UInt64;
  # The revision that this replaces; 0: there is no account yet. stale: it is another.
  blob @2 :Data;
  # Opaque; 1 to 2,048 bytes.
}

struct PostMessage {
  # Everybody who may see the exam's clinical data can read the message.
  exam @0 :UInt64 $means(exam);
  message @1 :UInt64;
  # A random id that the client chooses once for each message, so that a repeated request stores one.
  to @2 :Role;
  # The role that is alerted: requester, technologist, regulator, reader or dutyHead.
  text @3 :Text;
  # 1 to 1,024 bytes. An exam holds at most 64 messages.
}

struct ReadMessages {
  # Marks the exam's messages to the sender's role as read.
  exam @0 :UInt64 $means(exam);
  through @1 :UInt64;
  # The id of the newest message that was shown. 0: from level 13 on, only the oldest unread one, unless
  # another was unread when it came. If one is left, the reply is `ok` with the reason `newer_item`.
}

enum StudyState {
  none @0;
  growing @1;
  quiet @2;
  # It has images, and their count has not changed for the gateway's quiet time.
  gone @3;
  prior @4;
  # An earlier study of the patient of NoteStudy.exam.
}

struct NoteStudy {
  # By a PACS gateway: the state of one study. The waiting room matches it to an exam
  # by hospital, by accession number or UID, and by patient. It may be repeated.
  establishment @0 :UInt32 $means(establishment);
  study @1 :Text;
  # StudyInstanceUID.
  accession @2 :Text;
  sealed @3 :Data $means(file);
  # The study's patient, as in ExamRequest; at most 2,048 bytes.
  second @4 :Data $means(file);
  # Likewise, if the PACS has this UID under a second patient.
  patient :group {
    # As ExamRequest.patientKey.
    high @5 :UInt64;
    low @6 :UInt64;
  }
  state @7 :StudyState;
  images @8 :UInt32;
  # Without localizers, structured reports and the like.
  modality @9 :Modality;
  date @10 :Text;
  # YYYYMMDD or YYYYMMDDHHMMSS.
  description @11 :Text;
  seen @12 :UInt64;
  # The highest log index that the gateway knew before it asked the PACS. If the study's record is
  # newer, only progress is accepted, and anything else gets `stale`.
  exam @13 :UInt64 $means(exam);
  # Only for a prior.
}

enum StudyAction {
  none @0;
  link @1;
  unlink @2;
  dismiss @3;
}

struct SettleStudy {
  # A regulator's decision on a study. No gateway overrides it.
  exam @0 :UInt64 $means(exam);
  # The exam to link to or unlink from. Optional for dismiss.
  establishment @1 :UInt32 $means(establishment);
  # Read only without `exam`.
  study @2 :Text;
  # StudyInstanceUID.
  action @3 :StudyAction;
  reason @4 :Text;
  # Required.
}

enum Verdict {
  none @0;
  positive @1;
  negative @2;
  doubt @3;
  unknown @4;
  # A value that the engine's feed cannot translate. It never means "nothing found".
}

struct NoteFinding {
  # One result of an AI engine, matched as a study is. A result without an exam is kept
  # for 24 hours. `positive` and `doubt` raise the urgency as AddFinding does.
  establishment @0 :UInt32 $means(establishment);
  accession @1 :Text;
  study @2 :Text;
  # At least one of the two.
  sealed @3 :Data $means(file);
  # The patient, as in NoteStudy.
  engine @4 :Text;
  version @5 :Text;
  finding @6 :Text;
  # The code of what the engine looked for. Required for `positive` and `doubt`.
  verdict @7 :Verdict;
  value @8 :Text;
  # The engine's own words.
  record @9 :Data;
  # Left empty by clients, as in Reopen.
}

struct FoundLocalRoom {
  # From a node: makes an empty room its local room. Sent again
  # with the same `room`, it only replaces an older directory.
  room @0 :UInt64;
  # The id of this opening: its time, in UTC milliseconds.
  directory @1 :Directory;
  patientSecret @2 :Bits128;
  utcOffsetMs @3 :Int64;
  # As in the shared room.
  lastSequence @4 :UInt64;
  # The exam numbers of the room start above it.
  level @5 :UInt16;
  # That of the shared room.
}

struct ReadHere {
  # To a local room: copies an exam of the shared room, or takes a moved local exam back. The answer's
  # `exam` is the local exam. Its report goes out as preliminary.
  exam @0 :UInt64 $means(exam);
  reason @1 :Text;
  # Required from a person; stored with the exam.
  record @2 :Data;
  # Clients leave this empty; the node adds the exam from its copy of the shared room.
}

struct MoveExams {
  # From a node, to its local room: these exams are no longer offered or delivered there.
  exams @0 :List(UInt64) $means(exam);
  # At most 1,024.
}

struct ImportExams {
  # From a node, to the shared room. A record that is not newer than one already imported is ignored.
  records @0 :List(Data);
  # At most 1,024. Each is a moved exam with its child exams (ops/docs/format-history.md).
  twins @1 :List(Twin);
  # At most 1,024.
}

struct RemovedExam {
  exam @0 :UInt64 $means(exam);
  hash @1 :Bits128;
  # Of the export that was imported.
}

struct RemoveExams {
  # From a node, to its local room: removes the exams that have not changed since their import.
  exams @0 :List(RemovedExam);
  reports @1 :List(UInt64);
  # Reports without an exam that the shared room has received. At most 1,024 of each.
}

struct NoteRefusedMessage {
  # From a node: an HL7 message was acknowledged while its centre worked alone, and refused afterwards.
  exam @0 :UInt64 $means(exam);
  text @1 :Text;
  # Without patient data; at most `details`.
}

struct PublishRoster {
  # From the duty head or a site lead: applies an imported roster, whole or not at all.
  version @0 :UInt32;
  # Of the directory from which it was computed. Any other gets `stale`.
  removed @1 :List(UInt16);
  # Ascending positions in that directory's roster.
  added @2 :List(Shift);
  # At most 2,000.
}

struct SetObjection {
  # From an auditor: records or withdraws a patient's objection to research use.
  patient @0 :Bits128;
  objects @1 :Bool;
  reason @2 :Text;
  # Required: the reference of the patient's request.
  listedUnder @3 :UInt32 $means(establishment);
  # Set by the entry node, as in Forget.
}

struct Batch {
  # From a node: the commands of one HL7 message, applied all or none.
  steps @0 :List(BatchStep);
  lookups @1 :List(BatchLookup);
  # What the node looked up in its own copy of the waiting room to plan the steps.
  found @2 :Bits128;
  # A checksum of the results. If the same lookups now give another, the answer is `stale`.
  memos @3 :List(SeenMemo);
  # The memos that the node read. If one has changed, the answer is `stale` too.
}

struct BatchStep {
  # One command of a batch. If it is refused, the steps before it are undone.
  command @0 :Command;
  # submit, amend, cancel, hold, resume, acquisitionStarted or acquisitionComplete.
  optional @1 :Bool;
  # The batch goes on after any refusal of this step.
  allowsProgress @2 :Bool;
  # The batch goes on after `wrong_state` and `acquisition_begun`.
}

enum MemoKind {
  none @0;
  patient @1;
  alias @2;
  merge @3;
  cancellation @4;
  phonedExam @5;
  refusedOrder @6;
  closedExam @7;
  unlinkedStudies @8;
  health @9;
  lostHistory @10;
}

struct MemoKey {
  hospital @0 :UInt32 $means(establishment);
  kind @1 :MemoKind;
  subject @2 :Bits128;
  # A hash of the patient's or the order's number.
}

struct SeenMemo {
  key @0 :MemoKey;
  revision @1 :UInt64;
  # The log index at which the memo was written; 0: the node found none.
}

struct Remember {
  # From a node: stores or replaces a memo. Without payloads and text, erases it.
  key @0 :MemoKey;
  payloads @1 :List(Data);
  # At most 8, each at most `sealed`.
  text @2 :Text;
  # Without patient data; at most `details`.
}

struct NoteRefusedOrder {
  # From a node: its listener has refused an HL7 order.
  hospital @0 :UInt32 $means(establishment);
  subject @1 :UInt64;
  content @2 :UInt64;
  # Hashes that identify the order and the message.
  feed @3 :Text;
  control @4 :Text;
  # MSH-10.
  order @5 :Text;
  reason @6 :Text;
  # At most `details`.
}

struct AcceptInvitation {
  # Exchanges an open invitation for the key of its holder's new account.
  invitation @0 :Data;
  # The secret of the invitation link, 32 bytes.
  key @1 :Data;
  # The account's public key, 32 bytes.
}

struct ConfirmResend {
  # Records that a hospital has resent what a lost centre may have held.
  hospital @0 :UInt32 $means(establishment);
  through @1 :UInt64;
  # Requests after this log index stay.
}

struct RetirePerson {
  # A person leaves. Their roles, keys, sessions and shifts end.
  person @0 :UInt32 $means(person);
}

struct ClearRefusedOrders {
  # A hospital's refused orders have been dealt with.
  hospital @0 :UInt32 $means(establishment);
  subject @1 :UInt64;
  # 0: any.
  through @2 :UInt64;
  # Refusals after this log index stay. Required of a person from level 13 on.
}

struct BatchLookup {
  # Finds one exam, or the open exams of a patient.
  exam @0 :ExamRef;
  patient @1 :Bits128;
  allPatients @2 :Bool;
  # Finds the exams of all patients that have the order number.
  payloadHas @3 :Data;
  # Finds the exams of renumbered patients whose payload contains these bytes.
}

struct Tick {
  # From the leader: fires the deadlines that are due.
  newLeader @0 :Bool;
  # The first of the leader's term. The deadlines of pending offers restart.
}

struct Checkpoint {
  # From the leader: the state digest at an earlier index. A node whose digest differs stops serving.
  index @0 :UInt64;
  digest @1 :Bits128;
}

struct ClockCorrection {
  # From the leader: changes the offset between UTC and federation time, by at most one second.
  offsetChangeMs @0 :Int64;
  since @1 :Int64;
  # The federation time from which the new offset applies. It lifts the bound.
  offsetBeforeMs @2 :Int64;
  # With `since`: the command is refused unless this is the current offset.
}

struct SkipExamNumbers {
  # Written by `vigie recover`. Every centre's next exam gets a higher sequence number, so
  # that no number from the lost entries is issued again. At most 2^35.
  through @0 :UInt64;
}

struct SetLevel {
  # From an administrator or a node: raises the feature level, once every voter supports it.
  level @0 :UInt16;
}

enum SiteChange {
  none @0;
  add @1;
  rejoin @2;
  # The centre lost its data, and is readmitted as a learner.
  promote @3;
  # The centre becomes a voter once its log has caught up and its archive is complete and verified.
  remove @4;
}

struct ChangeSite {
  # From an administrator. The directory's version grows by one.
  what @0 :SiteChange;
  site @1 :Site;
  # Identified by its name. For add: all fields except membership and generation; id 0 picks the next
  # free id. For rejoin: the key and address, if they have changed.
}

struct Proposal {
  # A command and its origin. A command's log entry is 16 bytes {federation time ms :Int64, reserved 0
  # :UInt64}, both little-endian, followed by one Proposal. The entry node encodes it once, and it is
  # never changed.
  key @0 :UInt32;
  # The id of the sender's key, as resolved by the entry node. apply() checks it again.
  door @1 :UInt16;
  # The entry node: the one that received the command, and replies to it.
  correlation @2 :UInt64;
  # The entry node's number for this proposal.
  session @3 :UInt64;
  # 0: from a node or a feed. Such a command is idempotent through its own key.
  incarnation @4 :UInt32;
  request @5 :UInt64;
  contentHash @6 :UInt64;
  # XXH3 (64 bits, seed 0) of the command's canonical Cap'n Proto form. The same request number with
  # another hash gets `request_reused`.
  command @7 :Command;
  followUp @8 :Batch;
  # What the entry node adds to a client's order.
  nodeKey @9 :UInt32;
  # The id of that node's key.
}

# ==================================================================================================
# Exams.

enum Modality {
  unknown @0;
  ct @1;
  mr @2;
  cr @3;
  dx @4;
  us @5;
  xa @6;
  nm @7;
  pt @8;
  mg @9;
  other @10;
}

enum Region {
  unknown @0;
  head @1;
  neck @2;
  chest @3;
  abdomenPelvis @4;
  spine @5;
  limb @6;
  wholeBody @7;
}

enum Side {
  none @0;
  left @1;
  right @2;
  both @3;
}

enum AgeClass {
  unknown @0;
  adult @1;
  child @2;
  infant @3;
}

enum Urgency {
  p0 @0;
  # Vital.
  p1 @1;
  # Emergent.
  p2 @2;
  # Urgent.
  p3 @3;
  # The same day.
}

enum Skill {
  general @0;
  neuro @1;
  chest @2;
  body @3;
  msk @4;
  paediatric @5;
}

enum ExamState {
  none @0;
  requested @1;
  inRegulation @2;
  needsInfo @3;
  protocolled @4;
  acquiring @5;
  ready @6;
  offered @7;
  reading @8;
  preliminary @9;
  validated @10;
  delivered @11;
  closed @12;
  refused @13;
  cancelled @14;
  held @15;
  suspended @16;
}

struct ExamRef {
  # Names an exam by its id or, if the id is 0, by its hospital's order number.
  id @0 :UInt64 $means(exam);
  # Bits 44 and up: the entry node's site id. Lower bits: that node's sequence number. It is displayed
  # as an exam number such as `LYS-7K2Q`. Bit 43 is set if the exam was created in a local room.
  key @1 :OrderKey;
  patient :group {
    # When the exam is named by its order number: the patient to whom it must belong, as in
    # ExamRequest.patientKey. 0: any patient.
    high @2 :UInt64;
    low @3 :UInt64;
  }
}

struct OrderKey {
  # A hospital's identifier for an order. Equal keys refer to the same exam.
  legalEntity @0 :UInt32;
  authority @1 :Text;
  # Assigning authority of the placer number (ORC-2.2 to .4).
  number @2 :Text;
  # Placer order number (ORC-2.1).
}

struct ExamRequest {
  # An order for a reading.
  key @0 :OrderKey;
  establishment @1 :UInt32 $means(establishment);
  modality @2 :Modality;
  region @3 :Region;
  side @4 :Side;
  ageClass @5 :AgeClass;
  asked @6 :Urgency;
  # The urgency that the hospital requested. Only a regulator or a pathway rule can set p0.
  flags @7 :UInt32;
  # Bits, as in ExamCard.
  procedure @8 :Text;
  # code^text^scheme, verbatim; at most `details`.
  accessions @9 :List(Text);
  # At most 16.
  studies @10 :List(Text);
  # StudyInstanceUIDs, at most 16.
  patientKey :group {
    # A keyed hash of the legal entity and patient number (messages/README.md), to relate one
    # patient's exams. 0: unknown.
    high @11 :UInt64;
    low @12 :UInt64;
  }
  callbackPhone @13 :Text;
  sealed @14 :Data $means(file);
  # Identity and clinical text, opaque to nodes; at most `sealed`.
  protocol @15 :Text;
  # For an agreement without regulation: the protocol with which the exam was acquired.
  imagesComplete @16 :Bool;
  images @17 :UInt32;
  priors @18 :List(Text);
  # StudyInstanceUIDs of prior exams, for comparison; at most 16.
}

struct ExamCard {
  # The details of an exam that a reader or regulator needs, as of an event.
  exam @0 :UInt64 $means(exam);
  epoch :group {
    # Send this with every command about this assignment.
    origin @1 :UInt64;
    index @2 :UInt64;
  }
  state @3 :ExamState;
  urgency @4 :Urgency;
  modality @5 :Modality;
  region @6 :Region;
  ageClass @7 :AgeClass;
  flags @8 :UInt32;
  # 1 modality unknown, 2 provisional identity, 4 bad character set, 8 no agreement, 16 exceptional,
  # 32 partial images, 64 order number reused, 128 amended, 256 a late report is waiting, 512
  # undelivered, 1024 ordered STAT (alert as for p0), 2048 the requested urgency was not in HL7 table
  # 0485, 4096 requested by phone, 8192 pinned, 16384 unacknowledged critical result, 32768 the
  # hospital asks to cancel, 65536 the hospital is not authorised for this modality, 131072 the
  # agreement's quota is used up, 262144 the reader group is overloaded, 524288 ultrasound would have
  # been the first choice, 1048576 the duty head bypassed regulation, 2097152 announced by the
  # hospital without a request for a reading, 4194304 another patient's exam has the same order
  # number, 8388608 the hospital requested a higher urgency than it may set (p1 until a regulator
  # decides), 33554432 the order changed after the protocol and the change is not acknowledged
  # (AckChange), 134217728 it is or was in a local room, 268435456 its reports go out as preliminary,
  # 536870912 it is being moved to the shared room, 1073741824 a reader regulated or steered it,
  # 2147483648 two readers read it.
  establishment @9 :UInt32 $means(establishment);
  placerOrder @10 :Text;
  procedure @11 :Text;
  # At most `details`.
  protocol @12 :Text;
  studies @13 :List(Text);
  # At most 16.
  images @14 :UInt32;
  receivedAt @15 :Int64 $means(moment);
  readyAt @16 :Int64 $means(moment);
  deadline @17 :Int64 $means(moment);
  # When the report is due.
  offeredUntil @18 :Int64 $means(moment);
  # After this time, the offer goes to another reader.
  callbackPhone @19 :Text;
  sealed @20 :Data $means(file);
  # At most `sealed`.
  parent @21 :UInt64 $means(exam);
  # For an additional reading, the original exam; otherwise 0.
  purpose @22 :Purpose;
  priors @23 :List(Text);
  # As in ExamRequest.
  answers @24 :List(Data) $means(words);
  # The answers to regulators' questions, oldest first. Clinical text, opaque to nodes. At most 8.
  side @25 :Side;
  instructions @26 :Text;
  # The regulator's free text with the protocol; at most `details`.
  revision @27 :UInt32;
  # Starts at 1, and grows with each change that must be reviewed.
  unacked @28 :UInt16;
  # What the unacknowledged changes are about, as in Assessment.concerns.
  inProgress @29 :Bool;
  # The hospital has reported the start of the scan but not its end, so images may be missing. In
  # JSON, this is the flag `in_progress`.
  vitalCue @30 :VitalCue;
  # Until a regulator has set the urgency. In JSON, the flag `vital_question` or `vital_procedure`.
}

enum EventKind {
  # Unused numbers are reserved. An unknown kind reads as `none`: skip the event, but advance the
  # cursor.
  none @0;
  requestSubmitted @1;
  requestRepeated @2;
  requestAmended @3;
  requestRefusedByRule @4;
  examCancelled @5;
  regulationClaimed @6;
  regulationReleased @7;
  regulationOverdue @8;
  infoRequested @9;
  infoProvided @10;
  infoOverdue @11;
  protocolAssigned @12;
  examRefused @13;
  acquisitionStarted @14;
  imagesProgress @15;
  imagesMissing @16;
  imagesStalled @17;
  imagesAdded @18;
  examReady @19;
  examRelaxed @20;
  examWithoutReader @21;
  readOffered @22;
  readAccepted @23;
  readDeclined @24;
  offerExpired @25;
  offerWithdrawn @26;
  readReleased @27;
  leaseExpired @28;
  reportPreliminary @29;
  reportValidated @30;
  reportLate @31;
  lateSettled @32;
  deliveryOwed @33;
  deliveryAcked @34;
  deliveryFailed @35;
  examDelivered @36;
  examClosed @37;
  reserved38 @38;
  reserved39 @39;
  sessionAttached @40;
  sessionEnded @41;
  readerChanged @42;
  siteUnreachable @43;
  siteReachable @44;
  directoryApplied @45;
  levelSet @46;
  clockCorrected @47;
  protocolRevised @48;
  protocolAcked @49;
  urgencySet @50;
  examHeld @51;
  examResumed @52;
  readSuspended @53;
  imagesWanted @54;
  readTakenOver @55;
  examDirected @56;
  examPinned @57;
  cancelAsked @58;
  cancelRefused @59;
  resultTold @60;
  reportRevised @61;
  criticalAcked @62;
  taskOpened @63;
  taskClosed @64;
  taskOverdue @65;
  orderLinked @66;
  readAsked @67;
  childRead @68;
  reportOverdue @69;
  dutyTaken @70;
  dutyOffered @71;
  dutyLost @72;
  examHandedOver @73;
  aiReceived @74;
  siteSet @75;
  overflowOpened @76;
  overflowClosed @77;
  shiftSet @78;
  shiftMissed @79;
  examBypassed @80;
  examReopened @81;
  setAsideAsked @82;
  # To a busy reader: asks them to set their exam aside for the p0 in the card. They agree with
  # `suspend`.
  procedureChanged @83;
  # The order changed after the protocol. The text lists what changed: side, procedure, modality, region.
  changeAcked @84;
  resendAsked @85;
  messagePosted @86;
  # The text is the addressee's role.
  messageWaiting @87;
  # To a reader who is reading another exam, instead of messagePosted. It must not interrupt them.
  messagesRead @88;
  acquisitionReported @89;
  # HL7 reported the end of the acquisition, and the exam waits for its images in the PACS.
  studyLinked @90;
  studyUnlinked @91;
  studyGone @92;
  studyDismissed @93;
  priorFound @94;
  imagesUnrequested @95;
  # Without an exam: a study has matched no exam for two minutes. The text is the hospital's name.
  studiesChanged @96;
  # Without an exam: the reply to the query `studies` has changed. The text is the hospital's name.
  doseRecorded @97;
  examCopied @98;
  # In a local room: ReadHere.
  examMoved @99;
  examImported @100;
  examRemoved @101;
  # In a local room: the shared room has the exam now.
  readTwice @102;
  # To each reader of an exam that was read twice because a centre was cut off.
  messageRefused @103;
  orderUpdated @104;
  warningReceived @105;
  orderRefused @106;
  refusalsChanged @107;
  resendNeeded @108;
  resendConfirmed @109;
  reportHeld @110;
  reportOpened @111;
  textReceived @112;
  instructionsReceived @113;
  waitDeferred @114;
  reportReturned @115;
  criticalRaised @116;
  reportOutdated @117;
  reportConfirmed @118;
}

struct Event {
  # A result of applying a log entry. Every node derives the same events from the same entry.
  kind @0 :EventKind;
  urgency @1 :Urgency;
  state @2 :ExamState;
  # The exam's state after the event.
  index @3 :UInt64;
  # The log entry's index.
  at @4 :Int64 $means(moment);
  # Corrected UTC, as are the timestamps of the card.
  exam @5 :UInt64 $means(exam);
  session @6 :UInt64;
  # The session that the event concerns; 0: none in particular.
  by @7 :UInt32 $means(person);
  # The person who acted, or to whom the exam was assigned.
  site @8 :UInt16 $means(site);
  epoch :group {
    origin @9 :UInt64;
    index @10 :UInt64;
  }
  text @11 :Text;
  # A code or a number, never a patient's data; at most `details`.
  card @12 :ExamCard;
  # Present with offers, and with events that regulators display.
  mode @13 :ReaderMode;
  # For readerChanged and sessionAttached: the reader's mode after the event.
  missedOffer @14 :Bool;
  # With `mode`: the reader is away because an offer expired.
}

struct Bits128 {
  high @0 :UInt64;
  low @1 :UInt64;
}

# ==================================================================================================
# The directory: centres, hospitals, people, keys and agreements. Lists with ids are sorted by id.

enum Role {
  none @0;
  requester @1;
  technologist @2;
  regulator @3;
  assistant @4;
  reader @5;
  dutyHead @6;
  siteLead @7;
  support @8;
  observer @9;
  gateway @10;
  administrator @11;
  node @12;
  agency @13;
  # A regional health agency, which sees statistics for its area but no exams.
  auditor @14;
  # Reads the audit trail, and finds, exports and erases a patient's data.
  board @15;
  # A board's own key, which stores accounts and records logins.
}

struct Directory {
  version @0 :UInt32;
  federation @1 :Text;
  sites @2 :List(Site);
  # At most 64.
  groups @3 :List(ProviderGroup);
  # At most 1,024.
  agreements @4 :List(Agreement);
  # The first that matches wins. At most 1,024.
  establishments @5 :List(Establishment);
  people @6 :List(Person);
  keys @7 :List(Key);
  protocols @8 :List(Protocol);
  # At most 8,192 establishments and protocols, and 65,536 people and keys. A directory file has lower
  # limits (config/samples/federation-3/directory.toml).
  rules @9 :Rules;
  calendars @10 :List(Calendar);
  # At most 64.
  entities @11 :List(LegalEntity);
  # At most 8,192.
  areas @12 :List(Area);
  # At most 1,024.
  engines @13 :List(Engine);
  # At most 64.
  roster @14 :List(Shift);
  # At most 8,192.
  setsPrivacy @15 :Bool;
  # In applyDirectory. False: where a field of level 9, such as needToKnow, is not set, the
  # current value stays. So an older client, which cannot see them, does not switch them off.
  patientSecret @16 :Bits128;
  # Only in the log entry that founds a federation; ignored elsewhere, and never sent to a client.
  swaps @17 :List(RosterSwap);
  # What SetShift changed, the oldest first; at most 8,192. Ignored in applyDirectory.
  setsInjection @18 :Bool;
  # In applyDirectory. False: each protocol keeps its current `injection`.
  former @19 :List(PartyIdentity);
  # Replaced and removed identities, the oldest first. Ignored in applyDirectory.
  setsProcedureCodes @20 :Bool;
  # In applyDirectory. False: each protocol keeps its current `procedureCodes`.
}

enum PartyKind {
  person @0;
  hospital @1;
  centre @2;
}

struct PartyIdentity {
  # What a report says about a person, a hospital or a centre.
  kind @0 :PartyKind;
  id @1 :UInt32;
  name @2 :Text;
  number @3 :Text;
  # RPPS, FINESS, or a centre's code.
  displayName @4 :Text;
  phone @5 :Text;
  address @6 :Text;
  zone @7 :Text;
  feed @8 :Text;
  # A hospital's first recipient.
}

struct RosterSwap {
  before @0 :Shift;
  after @1 :Shift;
  # As in SetShift.
}

struct Shift {
  # A reader's on-call shift.
  person @0 :UInt32 $means(person);
  site @1 :UInt16 $means(site);
  # The centre where the reader is expected.
  from @2 :Int64 $means(moment);
  until @3 :Int64 $means(moment);
  # UTC, ms. `until` is exclusive, and at most 24 hours after `from`.
}

enum EntityKind {
  none @0;
  # Not specified.
  public @1;
  private @2;
  mutualist @3;
}

struct LegalEntity {
  # The body that is legally responsible for one or more establishments.
  id @0 :UInt32;
  name @1 :Text;
  kind @2 :EntityKind;
}

enum AreaKind {
  # From the smallest to the largest.
  none @0;
  ght @1;
  # A statutory hospital group (groupement hospitalier de territoire).
  territory @2;
  region @3;
}

struct Area {
  # A part of the country.
  id @0 :UInt16;
  name @1 :Text;
  kind @2 :AreaKind;
  within @3 :UInt16;
  # The larger area that contains it; 0: none.
}

struct Calendar {
  # An establishment's on-call hours: the rule, and its expansion into UTC time bands by the node that
  # proposed the directory.
  id @0 :UInt16;
  name @1 :Text;
  zone @2 :Text;
  # A name from the time zone database, such as "Europe/Paris".
  holidays @3 :List(Text);
  # "france", "MM-DD", "good-friday", "easter+N". At most 64.
  guardBegin @4 :Int64;
  guardEnd @5 :Int64;
  # Local time of day, ms.
  firstTurn @6 :Int64 $means(moment);
  # UTC, ms.
  turns @7 :List(UInt32);
  # When each band begins, in minutes after firstTurn; the first is 0. At most 8,192.
  bands @8 :List(UInt8);
  # One for each turn: 1 day, 2 evening, 3 deep night, 4 weekend daytime, 5 holiday daytime.
  until @9 :Int64 $means(moment);
  # UTC, ms: the end of the expansion.
}

struct Signature {
  by @0 :Text;
  # The signatory; empty: not signed.
  on @1 :Int64 $means(moment);
  # UTC, ms.
  document @2 :Text;
  # Hash of the text that was signed.
}

struct Site {
  # A guard centre, and the node that runs there.
  id @0 :UInt16;
  name @1 :Text;
  code @2 :Text;
  # Three letters that start its exam numbers.
  area @3 :UInt16;
  # The smallest area that contains it; 0: none.
  posts @4 :UInt16;
  # The number of reading workstations.
  phone @5 :Text;
  nodeKey @6 :Data;
  # CURVE public key, 32 bytes.
  draining @7 :Bool;
  # Its readers get no new offers.
  address @8 :Text;
  # "host:port" or "[address]:port", at which the other nodes reach it. Empty: as in their site files.
  membership @9 :Membership;
  generation @10 :UInt16;
  # Incremented each time the site is added or rejoins with a new data directory.
  priority @11 :Int16;
  # The leadership priority of a site that was added.
  enrolled @12 :List(Post);
  # The named posts, as many as `posts`; a reader must attach at a free one. Empty: posts are only
  # counted. At most 1,024.
  displayName @13 :Text;
  # Its name on screens and documents.
  worksAlone @14 :WorksAlone;
}

enum WorksAlone {
  # How a centre that is cut off opens its local room.
  confirm @0;
  automatic @1;
}

enum PostKind {
  centre @0;
  host @1;
  # At a hospital.
  home @2;
}

struct Post {
  # A reading workstation.
  name @0 :Text;
  kind @1 :PostKind;
}

enum Membership {
  # A site's intended role in replication. The leader changes the Raft membership to match, one step
  # at a time.
  founding @0;
  # As the site files specified when the federation was founded.
  learner @1;
  # Receives the log, but does not vote.
  voter @2;
  removed @3;
  # Stays listed, because ids are never reused.
}

struct ProviderGroup {
  # The readers who serve an agreement.
  id @0 :UInt16;
  name @1 :Text;
  sites @2 :List(UInt16);
  # All readers working at these centres. At most 64.
  establishments @3 :List(UInt32);
  # The radiologists of these hospitals (Person.institution), wherever they work. At most 8,192.
}

enum AgreementKind {
  none @0;
  # Not specified.
  host @1;
  # Another establishment reads.
  provider @2;
  # A provider reads.
  pool @3;
  # Establishments share their readers.
}

enum Regulation {
  required @0;
  # A regulator accepts first.
  after @1;
  # Offered at once, reviewed later.
  none @2;
  # No regulation: the exam arrives already acquired.
}

struct Agreement {
  name @0 :Text;
  establishments @1 :List(UInt32);
  # The hospitals covered; all if `entities` and `areas` are empty too. At most 8,192.
  modalities @2 :UInt16;
  # Bit n: modality number n.
  group @3 :UInt16;
  overflow @4 :UInt16;
  # The group that helps when waits grow; 0: none.
  regulation @5 :Regulation;
  bands @6 :UInt16;
  # Bit n: band number n of the establishment's calendar; 0: at any hour.
  from @7 :Int64 $means(moment);
  until @8 :Int64 $means(moment);
  # UTC, ms. `until` is exclusive; 0: no limit.
  requester @9 :Signature;
  provider @10 :Signature;
  # The agreement applies only with both signatures.
  entities @11 :List(UInt32);
  # Covers all establishments of these legal entities. At most 8,192.
  areas @12 :List(UInt16);
  # Covers all establishments in these areas. At most 1,024.
  kind @13 :AgreementKind;
  legalBasis @14 :Text;
  poolMin @15 :UInt16;
  # The minimum number of centres and hospitals in its group.
  after @16 :List(Text);
  # The names of overlapping agreements that take precedence. At most 1,024.
  quota @17 :UInt16;
  # The maximum number of exams per on-call period; 0: no limit.
  targets @18 :List(Int64);
  # The time from first image to report in ms, by urgency from p0. 0 or absent: as in Rules.
  readersMin @19 :UInt16;
  # The number of readers needed on the roster while it applies; 0: not specified.
}

struct Recourse {
  # A referral centre for ultrasound.
  name @0 :Text;
  phone @1 :Text;
  minutes @2 :UInt16;
  # Travel time, 1 to 45.
  paediatric @3 :Bool;
  # A paediatric centre.
}

struct Establishment {
  # A hospital.
  id @0 :UInt32;
  name @1 :Text;
  legalEntity @2 :UInt32;
  finess @3 :Text;
  area @4 :UInt16;
  # The smallest area that contains it; 0: none.
  doors @5 :List(UInt16);
  # The centres that deliver its reports, home centre first. At most 64.
  phone @6 :Text;
  recourses @7 :List(Recourse);
  # The nearest first. At most 16.
  authorised @8 :UInt16;
  # The modalities that it is authorised for. Bit n: modality number n; 0: not specified.
  recipients @9 :List(Text);
  # Names of feeds to which each report goes. At most 16.
  calendar @10 :UInt16;
  # 0: none.
  protocolAck @11 :Bool;
  # Its technologists must acknowledge protocols, or a task to phone them opens.
  viewer @12 :Text;
  # The URL of its image viewer; {accession} and {study} are filled in. At most `details`.
  wadoRoot @13 :Text;
  # The URL of its DICOMweb server. At most `details`.
  aeTitle @14 :Text;
  # The AE title of its archive, for retrieval by C-MOVE.
  displayName @15 :Text;
  # Its real name, for screens and documents.
  address @16 :Text;
  # Its postal address; at most 256 bytes.
  imagesFromPacs @17 :Bool;
  # A PACS gateway decides when its exams' images are complete. HL7 "done" does not.
}

struct Person {
  # A person or a system.
  id @0 :UInt32;
  name @1 :Text;
  rpps @2 :Text;
  roles @3 :UInt16;
  # Bit n: role number n.
  site @4 :UInt16 $means(site);
  # Home centre.
  establishment @5 :UInt32 $means(establishment);
  # For requesters and technologists: their hospital.
  privileges @6 :List(Privilege);
  # For readers. At most 16.
  skills @7 :UInt16;
  # For readers. Bit n: skill number n.
  institution @8 :UInt32;
  # A reader's home hospital.
  qualifications @9 :List(Qualification);
  # A regulator can claim requests only with a valid one. At most 16.
  area @10 :UInt16;
  # For an agency: its area.
  homeHours @11 :UInt16;
  # A reader's weekly hours at their institution; 0: not specified.
}

enum PrivilegeStatus {
  autonomous @0;
  supervised @1;
  # Gets offers; another reader reads each exam again.
  trainee @2;
  # Gets no offers.
}

struct Privilege {
  # What a reader may read; bit n stands for enumerant n. A single privilege must cover the whole
  # exam.
  modalities @0 :UInt16;
  regions @1 :UInt16;
  ages @2 :UInt16;
  # For regions and ages, 0 means all, including unknown.
  status @3 :PrivilegeStatus;
  until @4 :Int64 $means(moment);
  # UTC, ms; exclusive; 0: no limit.
}

struct Qualification {
  # Certifies that a person is trained for a role.
  role @0 :Role;
  from @1 :Int64 $means(moment);
  until @2 :Int64 $means(moment);
  # UTC, ms. `until` is exclusive; 0: no limit.
  by @3 :Text;
  # The person or body that certifies it.
}

struct Key {
  # A CURVE public key. Ids are never reused, and a revoked key stays listed.
  id @0 :UInt32;
  key @1 :Data;
  # 32 bytes.
  person @2 :UInt32 $means(person);
  # 0 for a node's key.
  node @3 :UInt16;
  # The node's site id; 0 for a person's key.
  concentrator @4 :Bool;
  revoked @5 :Bool;
  from @6 :Int64 $means(moment);
  until @7 :Int64 $means(moment);
  # The validity period: UTC, ms. `until` is exclusive; 0: no limit.
  role @8 :Role;
  # The only role in which a person's key can act. none: all roles of the person.
}

enum Injection {
  # Whether a contrast agent is injected.
  unknown @0;
  no @1;
  yes @2;
}

struct Protocol {
  code @0 :Text;
  # With its version: "AVC-TDM v3".
  name @1 :Text;
  modality @2 :Modality;
  region @3 :Region;
  skill @4 :Skill;
  expectedMinutes @5 :UInt16;
  vital @6 :Bool;
  # Pathway rule: its exams are p0.
  quiet @7 :Int64;
  # If no message reports completion, the images count as complete after this many ms without a new
  # one. 0: the modality's default.
  collegial @8 :Bool;
  # A second reader is invited when the reading starts.
  injection @9 :Injection;
  procedureCodes @10 :List(Text);
  # The CCAM or LOINC codes that it covers; at most 64.
}

struct Rules {
  # The service's timeouts and targets, in ms.
  offerTimeout @0 :Int64;
  offerTimeoutP0 @1 :Int64;
  claimLease @2 :Int64;
  relaxAny @3 :Int64;
  relaxOverflow @4 :Int64;
  targetP0 @5 :Int64;
  targetP1 @6 :Int64;
  targetP2 @7 :Int64;
  targetP3 @8 :Int64;
  infoReminder @9 :Int64;
  noImages @10 :Int64;
  imagesStalled @11 :Int64;
  deliveryOwnerTimeout @12 :Int64;
  closeAfter @13 :Int64;
  bundle @14 :Int64;
  agreementGrace @15 :Int64 = 900000;
  protocolAck @16 :Int64 = 180000;
  cancelAnswer @17 :Int64 = 120000;
  holdReminder @18 :Int64 = 1800000;
  reserve @19 :Int64 = 900000;
  preliminaryReminder @20 :Int64 = 1800000;
  criticalAck @21 :Int64 = 900000;
  undelivered @22 :Int64 = 300000;
  undeliveredCall @23 :Int64 = 600000;
  task @24 :Int64 = 600000;
  dutySuccession @25 :Int64 = 300000;
  overflowOpen @26 :Int64;
  overflowClose @27 :Int64;
  noShow @28 :Int64 = 300000;
  needToKnow @29 :Bool;
  # A person sees only the patients that their work requires.
  keepClosed @30 :UInt32;
  # Days until a closed exam is erased. 0: it is kept for ever.
  secondFactor @31 :Bool;
  # A login at a board needs a second factor.
}

struct Ceiling {
  # The highest urgency to which an engine's finding raises an exam.
  finding @0 :Text;
  urgency @1 :Urgency;
  # p1 or p2.
}

struct Engine {
  # An AI engine whose results are accepted.
  name @0 :Text;
  raisesPerHour @1 :UInt16;
  # Beyond this number, its findings are recorded but raise nothing.
  ceilings @2 :List(Ceiling);
  # At most 64. A finding that is not listed raises nothing.
}

# ==================================================================================================
# Between nodes. Frames of at most 1,048,576 bytes, 16 levels of nesting.

struct PeerFrame {
  # A batch from one node to another. Every frame has the header, so that a foreign, cloned or
  # reinstalled node is detected at once.
  federation @0 :UInt64;
  # XXH3 (64 bits, seed 0) of the federation's name, with its lower half xor the federation's
  # generation (0 when founded). A frame with another value is dropped and counted.
  instance :group {
    high @1 :UInt64;
    low @2 :UInt64;
  }
  boot @3 :UInt32;
  mode @4 :NodeMode;
  version @5 :UInt16;
  # The peer protocol's version. This file is version 1.
  level @6 :UInt16;
  # Highest level that the sender can apply.
  site @7 :UInt16;
  # Must be the site of the sender's CURVE key.
  run @15 :UInt64;
  # Chosen at random at each start, to tell two processes of one site apart.
  held @16 :UInt64;
  # The index of the last entry in the sender's journal when it started.
  generation @17 :UInt16;
  # The sender's membership generation according to its own log, incremented at each rejoin. 0: the
  # first, or unknown. A recipient that knows only an earlier one accepts only log replication from
  # it.
  heldTerm @18 :UInt64;
  # The term of the entry at `held`. A log of the same length may hold different entries.

  raft @8 :List(RaftMessage);
  proposals @9 :List(Data);
  # To the leader: Proposal messages, each 16 bytes shorter than the limit of LogEntry.payload.
  renewals @10 :List(Renewal);
  # To the leader.
  renewalAcks @11 :List(RenewalAck);
  # From the leader.
  status @12 :SiteStatus;
  # Sent once a second; otherwise absent.
  archiveWish @13 :ArchiveWish;
  # Absent: no request.
  archiveChunk @14 :ArchiveChunk;
  # The reply to an ArchiveWish; absent: none. Either may be lost, and the requester then asks again.
  reads @19 :List(UInt64);
  # To the leader: requests for its commit index (ReadIndex), numbered by the sender. A linearizable
  # query is answered once that index is applied.
  readStates @20 :List(ReadState);
  # From the leader.

  transport @21 :UInt8;
  # 1: the sender understands `flow`, `piece` and `relayed`. 0: it must be sent whole frames directly.
  flow @22 :Flow;
  piece @23 :Piece;
  relayed @24 :Relayed;
  proposalChecksums @25 :List(UInt32);
  # One for each of `proposals`, computed by the entry node. Empty: not provided.
}

struct Flow {
  # Flow control between the frame's sender and its final recipient.
  sent @0 :UInt64;
  # Bytes of bulk data that the sender's process has sent to the recipient, retransmissions included.
  seen @1 :UInt64;
  # The highest `sent` that the sender has received from the recipient.
  stamp @2 :UInt32;
  # The sender's clock in milliseconds, modulo 2^32.
  echo @3 :UInt32;
  # The last `stamp` that the sender has received, `heldMs` ago.
  heldMs @4 :UInt16;
  run @5 :UInt32;
  # The recipient's `run` (low 32 bits, lowest bit set) that `seen`, `echo` and `positions` refer to. 0: none.
  wantsReply @6 :Bool;
  # The recipient should send a Flow at once.
  wantsPositions @7 :Bool;
  # The sender has unconfirmed transfers.
  positions @8 :List(UInt64);
  # If wanted, for each lane the next byte that the sender expects: transfer * 2^32 + offset.
}

struct Piece {
  # Part of a transfer. A transfer is one encoded PeerFrame with an empty header.
  lane @0 :UInt8;
  # 0 proposals, 1 log and snapshot, 2 archive, 3 large proposals.
  transfer @1 :UInt32;
  # Consecutive within the lane.
  offset @2 :UInt32;
  size @3 :UInt32;
  # Of the whole transfer; at most 9,437,184.
  oldest @4 :UInt32;
  # The sender has confirmed or abandoned all earlier transfers.
  bytes @5 :Data;
  # At most 262,144.
}

struct Relayed {
  # A frame that travels through a third centre. Its recipient checks its header as if it had come directly.
  origin @0 :UInt16;
  destination @1 :UInt16;
  frame @2 :Data;
  # An encoded PeerFrame without `relayed`.
}

struct SiteService {
  site @0 :UInt16;
  problem @1 :UInt8;
  # As SiteStatus.serviceProblem.
  via @2 :UInt16;
  # The centre that relays between it and the leader. 0: none.
}

struct ReadState {
  number @0 :UInt64;
  # Echoed.
  index @1 :UInt64;
  # 0: the sender is no longer the leader; ask again.
}

struct ArchiveWish {
  # Requests closed exams, which snapshots do not contain: those closed at log indexes up to
  # `through`, from position (index, exam) on, ordered by (index, exam).
  through @0 :UInt64;
  index @1 :UInt64;
  exam @2 :UInt64;
  offset @3 :UInt32;
  # How many bytes of the exam at exactly that position the requester already has.
}

struct ArchiveChunk {
  wish @0 :ArchiveWish;
  # Echoed. A reply to another request is ignored.
  known @1 :Bool;
  # The sender has applied `through`. False: ask another node.
  complete @2 :Bool;
  # Nothing up to `through` follows these pieces.
  pieces @3 :List(ArchivePiece);
  # At most 262,144 bytes of exams and 1,024 pieces. Only the last may end before its exam does.
}

struct ArchivePiece {
  # The archived record of a closed exam, or a part of it.
  index @0 :UInt64;
  exam @1 :UInt64;
  size @2 :UInt32;
  # The size of the whole record; at most 2,097,152.
  bytes @3 :Data;
  # Starts at the request's offset in the first piece, and at 0 in the others.
}

struct Renewal {
  # A client's Renew, forwarded by its entry node.
  session @0 :UInt64;
  incarnation @1 :UInt32;
  mark @2 :UInt64;
  site @3 :UInt16;
  # The node to which the acknowledgement is sent.
}

struct RenewalAck {
  session @0 :UInt64;
  incarnation @1 :UInt32;
  mark @2 :UInt64;
  leaseMs @3 :Int64;
  code @4 :UInt16;
}

struct SiteStatus {
  # A node's own status, sent once a second. It never affects apply().
  sessions @0 :UInt32;
  # The live sessions at this node, and how many of them are readers.
  readers @1 :UInt32;
  applied @2 :UInt64;
  commit @3 :UInt64;
  # Log indexes.
  term @4 :UInt64;
  digest :group {
    high @5 :UInt64;
    low @6 :UInt64;
  }
  # The state digest at `applied`.
  leader @7 :Bool;
  unreplicated @8 :UInt32;
  # Commands that it has received from clients and not yet applied.
  undelivered @9 :UInt32;
  # Its pending deliveries.
  version @10 :Text;
  # Its program's version.
  archiveComplete @11 :Bool = true;
  # False while it fetches closed exams that it missed.
  intakeStopped @12 :Bool;
  # Its free disk space is below the reserve, so it refuses new orders with disk_full.
  kept @13 :UInt64;
  # The highest committed index on its disk. This never decreases.
  archiveChecked @14 :Bool;
  # Since it started, it has verified its archive against the state's rolling checksum.
  haltedAt @15 :UInt64;
  # If not 0: it applies nothing from this index on, because that entry crashed it three times.
  diskSlow @16 :Bool;
  # Its disk takes more than a second to sync, so it should not lead.
  keptTerm @17 :UInt64;
  # Term of the entry at `kept`.
  utcMs @18 :Int64;
  # Its machine's clock; 0: not provided.
  refusesYou @19 :Bool;
  # It ignores the recipient, because another node has claimed that site or the recipient has lost
  # acknowledged data.
  serviceProblem @20 :UInt8;
  # Only if the frame's `transport` is not 0. 0 in service, 1 no leader, 2 not committing, 3 unreachable,
  # 4 not founded, 5 quarantined, 6 halted, 7 disk stalled.
  via @21 :UInt16;
  # The centre that relays its frames to the leader. 0: none.
  hearsYou @22 :Bool;
  # It has recently received a frame directly from the recipient.
  reaches @23 :List(UInt16);
  # The centres to which it can relay frames.
  services @24 :List(SiteService);
  # From a leader that has committed an entry of its term: the state of every other centre.
  erased @25 :UInt64;
  # It has completed the erasures that were decided up to this log index.
  counted @26 :Int64;
  # Federation time, as it has counted it without a reboot; 0: unknown.
  local @27 :LocalSummary;
  slowedKeys @28 :List(UInt32);
  # At most 16 keys whose clients it has slowed in the last minute.
  slowedHospitals @29 :List(UInt32);
  # Likewise, at most 16 hospitals whose HL7 feeds it has slowed.
}

struct ListedExam {
  exam @0 :UInt64;
  hospital @1 :UInt32;
  urgency @2 :Urgency;
  state @3 :ExamState;
  since @4 :Int64;
}

struct LocalSummary {
  # A centre's local room, without patient data. Times are UTC, and each list has at most 16 exams.
  state @0 :LocalState;
  since @1 :Int64;
  frozen @2 :Bool;
  exams @3 :UInt32;
  waitingCount @4 :UInt32;
  storedMessages @5 :UInt32;
  waiting @6 :List(ListedExam);
  sideChanges @7 :List(ListedExam);
}

struct RaftMessage {
  # May be lost, repeated or reordered. The sender is the frame's site.
  to @0 :UInt16;
  term @1 :UInt64;
  body :union {
    none @2 :Void;
    voteRequest :group {
      pre @3 :Bool;
      # A pre-vote, which changes no state at the recipient.
      transfer @4 :Bool;
      # The leader asked for this election.
      lastIndex @5 :UInt64;
      lastTerm @6 :UInt64;
    }
    voteAnswer :group {
      pre @7 :Bool;
      granted @8 :Bool;
    }
    append :group {
      # Entries that follow (prevIndex, prevTerm); may be none.
      prevIndex @9 :UInt64;
      prevTerm @10 :UInt64;
      commit @11 :UInt64;
      entries @12 :List(LogEntry);
      synced @30 :UInt64;
      # The sender's own disk holds its log up to here.
    }
    appendAnswer :group {
      # If ok, the sender has synced everything up to `index`. Otherwise `index` was refused, and the
      # logs may still agree at (hintIndex, hintTerm).
      ok @13 :Bool;
      index @14 :UInt64;
      hintIndex @15 :UInt64;
      hintTerm @16 :UInt64;
      commit @31 :UInt64;
      # The sender's commit index. 0: it learns of commits only from `commit`, not from `synced`.
      damaged @33 :Bool;
      # Not ok: the entry at `index` did not match its checksum.
    }
    heartbeat :group {
      commit @17 :UInt64;
      round @18 :UInt64;
      # Quorum round, echoed.
      synced @32 :UInt64;
      # As in append.
    }
    heartbeatAnswer :group {
      round @19 :UInt64;
      holdsChunk @34 :Bool;
      # The sender has received a snapshot chunk and will answer it later.
    }
    snapshotChunk :group {
      index @20 :UInt64;
      # The snapshot replaces the log up to this index.
      lastTerm @21 :UInt64;
      # The term of the entry at `index`.
      chain :group {
        high @22 :UInt64;
        low @23 :UInt64;
      }
      size @24 :UInt64;
      # Bytes of the whole snapshot.
      number @25 :UInt32;
      # 0, 1, ...
      bytes @26 :Data;
      # At most 262,144.
      compressed @35 :Bool;
      # `bytes` is a zlib stream.
    }
    snapshotAnswer :group {
      # Asks for chunk `next` of the snapshot at `index`.
      index @27 :UInt64;
      next @28 :UInt32;
    }
    timeoutNow @29 :Void;
    # Leadership transfer: start an election at once.
  }
}

struct LogEntry {
  index @0 :UInt64;
  term @1 :UInt64;
  kind @2 :UInt8;
  # 0 a leader's first entry of its term, 1 a command, 2 a change of members.
  payload @3 :Data;
  # At most 8,388,608.
  checksum @4 :UInt32;
  # Over index, term, kind and payload, computed when the leader appended the entry. 0: not provided.
}
