// What each role may read. This is an allow-list: a role without a row sees nothing, and a query that no
// row names is refused. commands.inc says what each role may change.
//
//   ACCESS(role, exams, exams without need_to_know, follows, (queries))
//
// Exams:
//   none        no exam
//   tracking    where each exam is (numbers, state, times, deliveries), without patient or clinical data
//   observed    tracking; only of their hospital if the person has an `establishment`
//   hospital    everything of their hospital's exams; tracking if the person has no `establishment`
//   caseload    everything of the exams offered to, held by or signed by them, of those exams' parents and
//               children, and of those patients' other exams; any other exam with a stated reason
//   qualified   all, while the person has a qualification for the role; otherwise tracking
//   posted      all; only of their hospital if the person has an `establishment`
//   all         everything
//
// `follows`: may subscribe to the events of the whole waiting room, which are stripped by the same rule.
// `waiting_room` stands for status, exams, exam, why, readers, directory, roster, incidents, aggregates,
// kept, search, federation, local and fault.
//
// With the directory's `need_to_know`, a person has what any of their roles gives. Without it the third column
// counts, a `hospital` role without an `establishment` sees all, and of the roles above `auditor` only a
// person's first in this table counts, and the next after a `posted` one that is limited to a hospital.
// An auditor's `establishment` limits the queries audit, patient and research, whatever their other roles.
ACCESS(duty_head,     all,       all,      true,  (waiting_room, studies, statistics, workload))
ACCESS(assistant,     posted,    posted,   true,  (waiting_room, studies, workload))
ACCESS(regulator,     qualified, all,      true,  (waiting_room, studies))
ACCESS(reader,        caseload,  all,      true,  (waiting_room, QueryKind::reader))
ACCESS(site_lead,     tracking,  all,      true,  (waiting_room, statistics, workload))
ACCESS(administrator, tracking,  all,      true,  (waiting_room, studies, statistics, workload, QueryKind::clock))
ACCESS(observer,      observed,  all,      true,  (waiting_room, statistics))
ACCESS(node,          all,       all,      true,  (waiting_room, studies, statistics, workload))
ACCESS(agency,        none,      none,     false, (aggregates, statistics, local, fault))
ACCESS(support,       tracking,  tracking, false, (waiting_room))
ACCESS(requester,     hospital,  hospital, true,  (waiting_room, statistics))
ACCESS(technologist,  hospital,  hospital, true,  (waiting_room, studies, statistics))
ACCESS(gateway,       hospital,  hospital, true,  (waiting_room, studies))
ACCESS(auditor,       none,      none,     false, (status, directory, audit, patient, federation, local, research, fault))
ACCESS(board,         none,      none,     false, (status, directory, accounts, record, local, fault))
