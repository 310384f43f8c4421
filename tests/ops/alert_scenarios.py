"""promtool cases for the alerts that read the nodes' problem list. alerts_test.py runs them beside cases.yml.
Each is what Pau's Prometheus scrapes from three centres, once a minute."""
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

SITES = ('lyon', 'nice', 'pau')
NICE = {'subject': 'nice', 'centre': 'nice', 'scope': 'nice'}
ABOUT_NICE = NICE | {'scope': 'federation'}
DAX = {'subject': 'ch-dax', 'phone': '05 58'}
#: By kind: its alert, its grace period in minutes, and a row's labels.
KINDS: dict[str, tuple[str, int, dict[str, str]]] = {
    'cut_off': ('CutOff', 1, ABOUT_NICE), 'node_down': ('CutOff', 1, ABOUT_NICE),
    'no_service': ('CutOff', 1, NICE), 'quarantined': ('Quarantined', 1, ABOUT_NICE),
    'local_room_frozen': ('Quarantined', 1, NICE), 'halted': ('Halted', 0, ABOUT_NICE),
    'awaits_confirmation': ('AwaitsConfirmation', 0, NICE), 'works_alone': ('WorksAlone', 0, NICE),
    'returning': ('ReturnStuck', 15, NICE), 'local_room_unusable': ('LocalRoomUnusable', 0, NICE),
    'disk_full': ('IntakeStopped', 0, NICE), 'audit_failing': ('AuditFailing', 1, NICE),
    'disk_stalled': ('DiskStalled', 1, ABOUT_NICE),
    'archive_damaged': ('ArchiveDamaged', 0, NICE), 'board_down': ('BoardDown', 1, NICE),
    'board_certificate_expired': ('BoardCertificateExpired', 0, NICE),
    'time_wrong': ('TimeWrong', 2, {}), 'time_unconfirmed': ('TimeWrong', 2, {}),
    'pacs_not_watched': ('PacsNotWatched', 1, {'subject': 'a'}),
    'pacs_silent': ('PacsSilent', 0, {'subject': 'a'}),
    'pacs_unknown_hospital': ('PacsUnknownHospital', 2, {'subject': 'a'}),
    'urgent_undelivered': ('UrgentReportUndelivered', 1, DAX | {'urgency': 'p0'}),
    'report_undelivered': ('ReportUndelivered', 11, DAX), 'feed_silent': ('FeedSilent', 2, DAX),
    'order_refused': ('OrderRefused', 5, DAX), 'side_unacknowledged': ('SideUnacknowledged', 2, DAX),
    'resend_needed': ('ResendNeeded', 0, DAX | {'centre': 'nice'}),
    'exam_waits': ('ExamWaits', 0, {'urgency': 'p0'}),
    'request_waits': ('RequestWaits', 0, {'urgency': 'p1'}),
    'hospital_waits': ('ScanWaits', 0, {'urgency': 'p0'}),
    'reading_waits': ('ReadingWaits', 0, {'urgency': 'p0'}),
    'call_waits': ('CallWaits', 0, {'urgency': 'p1'}), 'task_waits': ('TaskWaits', 0, {'urgency': 'p1'}),
    'critical_waits': ('CriticalWaits', 0, {'urgency': 'p2'}),
    'nobody_reads': ('NobodyReads', 1, {}), 'duty_lost': ('DutyLost', 0, {})}
TICKET_KINDS: dict[str, tuple[str, int, dict[str, str]]] = {
    'link_relayed': ('LinkRelayed', 2, ABOUT_NICE), 'clock_wrong': ('ClockWrong', 2, ABOUT_NICE),
    'retention_suspended': ('RetentionSuspended', 60, {}), 'calendars_end': ('CalendarsEnd', 60, {}),
    **{f'{disk}_disk_filling': ('DiskFilling', 10, NICE) for disk in ('backup', 'audit', 'board')},
    'disk_filling': ('DiskFilling', 10, NICE), 'disk_slow': ('DiskSlow', 10, NICE),
    'link_fails': ('LinkFails', 2, DAX | {'reason': 'tls_failed'}),
    'key_ends': ('KeyEnds', 0, {'reason': 'reader'}),
    'right_ends': ('RightEnds', 0, {}), 'agreement_ends': ('RightEnds', 0, {}),
    'roster_ends': ('RosterEnds', 0, {}),
    'board_certificate_ending': ('CertificateEnds', 0, NICE), 'gateway_down': ('PacsGatewayFails', 15, NICE),
    'records_damaged': ('DiskDamaged', 0, NICE), 'snapshot_unreadable': ('SnapshotUnreadable', 0, NICE),
    'peer_refused': ('RemovedCentreRuns', 5, {'subject': 'gone'})}
PAGES = 'ALERTS{severity="page",alertstate="firing",alertname!~"VigieNoLeader|VigieNodeDown"}'


class Scenario:
    """`away` gives the minutes in which a centre does not answer, `unserved` those without service."""

    def __init__(self, name: str, minutes: int, away: dict[str, range] | None = None,
                 unserved: dict[str, range] | None = None):
        self.case: dict[str, Any] = {'name': name, 'interval': '1m', 'input_series': [],
                                     'promql_expr_test': [], 'alert_rule_test': []}
        self.minutes, self.away = range(minutes + 1), away or {}
        for site in SITES:
            up = [int(minute not in self.away.get(site, ())) for minute in self.minutes]
            serves = [int(minute not in (unserved or {}).get(site, ())) for minute in self.minutes]
            self.add('up', up, job='vigie', site=site, instance=site)
            self.add('up', up, job='vigie-board', site=site, instance=site)
            self.export(site, 'vigie_board_ready', serves, job='vigie-board', instance=site)
            self.export(site, 'vigie_in_service', serves)
            self.export(site, 'vigie_raft_role', [1] * len(up), role='follower')
            self.export(site, 'vigie_raft_voters', [len(SITES)] * len(up))
            self.export(site, 'vigie_raft_applied_index', [10 - SITES.index(site)] * len(up))
            self.export(site, 'vigie_problems_known', serves, scope='federation')
            for scope in SITES:
                self.export(site, 'vigie_problems_known', [int(scope == site)] * len(up), scope=scope)

    def add(self, metric: str, values: list[Any], **labels: str) -> None:
        selector = ','.join(f'{key}="{value}"' for key, value in labels.items())
        self.case['input_series'].append({'series': f'{metric}{{{selector}}}',
                                          'values': ' '.join(map(str, values))})

    def export(self, site: str, metric: str, values: list[Any], **labels: str) -> None:
        self.add(metric, ['stale' if minute in self.away.get(site, ()) else value
                          for minute, value in enumerate(values)], site=site, **labels)

    def lists(self, kind: str, during: range, site: str = 'nice', **labels: str) -> 'Scenario':
        ages = [60 * (minute - during.start) if minute in during else 'stale' for minute in self.minutes]
        self.export(site, 'vigie_problem', ages, kind=kind,
                    **{'scope': 'federation', **(KINDS | TICKET_KINDS)[kind][2], **labels})
        return self

    def counts(self, minute: int, expression: str, count: int) -> 'Scenario':
        self.case['promql_expr_test'].append({'expr': f'count({expression})', 'eval_time': f'{minute}m',
                                              'exp_samples': [{'value': count}] if count else []})
        return self

    def fires(self, minute: int, alert: str, count: int = 1) -> 'Scenario':
        return self.counts(minute, f'ALERTS{{alertname="Vigie{alert}",alertstate="firing"}}', count)

    def has_paged(self, count: int) -> 'Scenario':
        return self.counts(self.minutes[-1], f'count_over_time({PAGES}[1d])', count)

    def expect_page(self, alert: str, summary: str, link: str, second_link: str = '',
                    **labels: str) -> 'Scenario':
        self.case['alert_rule_test'].append({
            'alertname': alert, 'eval_time': f'{self.minutes[-1]}m', 'exp_alerts': [{
                'exp_labels': {'severity': 'page', **labels},
                'exp_annotations': {'summary': summary, 'link': f'https://{link}', 'second_link': second_link,
                                    'runbook': f'ops/docs/runbook-alerts.md#{alert.lower()}'}}]})
        return self


def each_kind() -> Iterator[Scenario]:
    """It pages after its grace period. Then its only witness dies or Pau is cut off, and no page ends."""
    for kind, (alert, grace, labels) in KINDS.items():
        blind = range(grace + 2, grace + 6)
        cut = range(blind.start + (labels.get('scope') == 'nice'), blind.stop)
        one = Scenario(kind, blind.stop + 1, {'nice': blind, 'lyon': cut}, {'pau': cut})
        one.lists(kind, range(1, blind.stop)).fires(grace, alert, 0).fires(grace + 1, alert)
        for minute in blind:
            one.counts(minute, f'{PAGES} offset 1m unless {PAGES}', 0).counts(minute, f'group({PAGES})', 1)
        yield one.counts(blind.stop + 1, 'ALERTS{severity="page"}', 0)
    tickets = Scenario('tickets', 62)
    tickets.export('nice', 'vigie_peer_relayed', [1] * 63, peer='pau', via='lyon')
    for name, end in (('first', 5), ('later', 9), ('none', 0)):
        tickets.export('nice', 'vigie_certificate_expiry_timestamp_seconds', [end] * 63, feed='ris',
                       certificate=name)
    tickets.add('vigie_problem', ['_'] * 5 + [0, 'stale'], kind='certificate_ending', site='nice',
                **NICE | {'subject': 'ris'})
    tickets.fires(5, 'CertificateEnds', 2).counts(5, 'ALERTS{certificate="first"}', 1)
    for kind, (alert, grace, _) in TICKET_KINDS.items():
        tickets.lists(kind, range(1, 62)).lists(kind, range(1, 62), 'lyon')
        tickets.fires(grace, alert, 0).fires(grace + 1, alert).fires(62, alert, 0)
    yield tickets.has_paged(0)
    keys = Scenario('a key alerts under the roles that the node names', 2)
    for role in ('gateway', 'reader'):
        keys.lists('key_ends', range(3), reason=role, role='engineer')
        keys.counts(2, f'ALERTS{{role="{role}"}}', 1)
    yield keys.fires(2, 'KeyEnds', 2)


def witnesses() -> Iterator[Scenario]:
    always = range(99)
    yield (Scenario("only its own rows count from a cut-off node", 7, unserved={'nice': always})
           .lists('order_refused', always).lists('exam_waits', always).lists('urgent_undelivered', always)
           .lists('urgent_undelivered', always, scope='nice', subject='ch-gap')
           .counts(7, 'ALERTS{establishment="ch-gap"}', 1).has_paged(1))
    yield (Scenario('without service, the freshest node counts', 2, unserved=dict.fromkeys(SITES, always))
           .lists('exam_waits', always, 'lyon').lists('duty_lost', always).fires(2, 'ExamWaits').has_paged(1))
    yield (Scenario("a removal ends the page", 2).lists('disk_full', range(2), scope='gone', centre='gone')
           .fires(1, 'DiskUnwritable').fires(2, 'DiskUnwritable', 0))
    for name, up, pages in (('dead', 0, 1), ('removed', 'stale', 0), ('given another PACS', 1, 0)):
        one = Scenario(f'a gateway is {name}', 4)
        one.add('up', [1, 1] + [up] * 3, job='vigie-pacs', instance='gateway')
        one.add('vigie_pacs_worklist_age_seconds', [1, 1, 'stale'], pacs='a', instance='gateway')
        yield one.has_paged(pages)
    yield (Scenario('a board that is still dead after its node returns', 6, {'nice': range(2, 4)})
           .lists('board_down', always).counts(6, f'count_over_time({PAGES}[1d]) == 6', 1))


def waits() -> Iterator[Scenario]:
    always = range(99)
    kinds = [kind for kind in KINDS if kind.endswith('_waits')]
    each = Scenario('each cause of a wait is its own page, in each room', len(kinds))
    for minute, kind in enumerate(kinds, 1):
        each.lists(kind, range(minute, 99), urgency='p0').lists(kind, range(minute, 99), urgency='p0', **NICE)
        each.fires(minute, 'StaffNeeded', 2 * minute)
    yield each
    for side, away in (('the others', ()), ('its own Prometheus', ('lyon', 'nice'))):
        cut = Scenario(f'seen by {side}, a cut-off centre pages only for work in its local room', 2,
                       dict.fromkeys(away, always), {'pau': always})
        for kind in ('hospital_waits', 'reading_waits', 'call_waits', 'critical_waits', 'task_waits'):
            cut.lists(kind, always, 'pau').lists(kind, always, 'pau', centre='pau', scope='pau')
        yield cut.has_paged(5).counts(2, 'ALERTS{severity="page",team="clinical",site="pau"}', 5)
    yield (Scenario('a critical result pages while the service has stopped', 2, {'nice': always},
                    dict.fromkeys(SITES, always)).lists('critical_waits', always, 'lyon').has_paged(1))
    yield (Scenario("a local room's summary counts only without its node", 3, {'nice': range(2, 99)})
           .lists('exam_waits', always, 'lyon', **NICE).fires(1, 'ExamWaits', 0).fires(3, 'ExamWaits'))
    for alert, age, wait in (('ExamWaits', 'wait', 'reader'), ('RequestWaits', 'request', 'regulator')):
        one = Scenario(f'a deferral silences the ticket {alert}', 3)
        one.export('lyon', f'vigie_exam_oldest_{age}_seconds', [3000] * 4, urgency='p2')
        for room, counts in (('shared', ['_', 1, 0, 1]), ('local', ['_', 1, 1, 1])):  # first no metric
            one.export('lyon', 'vigie_waits_due', counts, room=room, wait=wait, urgency='p2')
        yield one.fires(0, alert).fires(1, alert).fires(2, alert, 0).fires(3, alert)
    for alert, kind in (('ExamsIdle', 'exams_idle'), ('TableFilling', 'table_filling')):
        one = Scenario(f'all centres raise one ticket {alert}', 4)
        for site in SITES:
            one.export(site, 'vigie_problem', [0, 0, 0, 'stale', 'stale'], kind=kind, scope='federation')
        yield one.fires(2, alert).fires(4, alert, 0).has_paged(0)
    yield (Scenario('a page for a local request names its centre', 1, {'lyon': always})
           .lists('request_waits', always, **NICE)
           .expect_page('VigieStaffNeeded', 'Call in staff for a p1 at nice. An urgent request is waiting '
                        'too long for a regulator (VigieRequestWaits).',
                        'pau/#federation?alert=VigieRequestWaits&subject=nice', team='clinical', site='nice',
                        urgency='p1', cause='VigieRequestWaits',
                        detail='An urgent request is waiting too long for a regulator'))


def merged_pages() -> Iterator[Scenario]:
    always = range(99)
    cut = Scenario('a long cut is one page for each role', 14, unserved={'nice': always})
    cut.export('nice', 'vigie_intake_unreplicated', [1] * 15)
    cut.export('nice', 'vigie_canary_total', [5] * 15, result='ok')
    yield (cut.lists('no_service', always).lists('awaits_confirmation', range(1, 2))
           .lists('works_alone', range(2, 99)).has_paged(2))
    disk = Scenario('a full disk is one page, also just after its repair', 20)
    disk.export('nice', 'vigie_canary_total', [5] * 19 + [6, 6], result='ok')
    yield disk.lists('disk_full', range(15)).lists('audit_failing', range(15)).has_paged(1)
    yield (Scenario("an urgent report stands for its own hospital's other reports", 12)
           .lists('urgent_undelivered', always).lists('report_undelivered', always)
           .lists('report_undelivered', always, subject='ch-gap')
           .lists('report_undelivered', always, subject='chu')
           .fires(12, 'HospitalLink', 2).has_paged(3))
    yield (Scenario('but it ends no page', 14).lists('report_undelivered', always)
           .lists('urgent_undelivered', range(12, 99))
           .expect_page('VigieHospitalLink',
                        'Check the HL7 link with ch-dax: 05 58. A signed report has waited ten '
                        'minutes (VigieReportUndelivered).',
                        'pau/#federation?alert=VigieReportUndelivered&subject=ch-dax',
                        team='oncall', establishment='ch-dax', phone='05 58', cause='VigieReportUndelivered',
                        detail='A signed report has waited ten minutes')
           .lists('disk_full', always).lists('board_down', always, centre='lyon', scope='lyon'))


def links() -> Iterator[Scenario]:
    always = range(99)
    yield (Scenario('the link avoids the subject, and an expired certificate', 1).lists('disk_full', always)
           .lists('board_certificate_expired', always, centre='lyon', scope='lyon')
           .expect_page('VigieDiskUnwritable',
                        'Repair the disk at nice, and check VigieAuditFailing before any restart. '
                        'It is full and new requests are refused (VigieIntakeStopped).',
                        'pau/#federation?alert=VigieIntakeStopped&subject=nice', team='oncall', site='nice'))
    cut = range(1, 99)
    yield (Scenario('a cut-off centre links to another', 2, {'lyon': cut, 'nice': cut}, {'pau': cut})
           .lists('board_down', always)
           .expect_page('VigieNoLeader',
                        'No service at pau. Hospitals must phone, unless their centre works alone. No '
                        'answer from lyon, nice: phone to ask whether the service continues there.',
                        'lyon/#federation?alert=&subject=', 'https://pau/#federation', team='both'))
    later = range(3, 99)
    yield (Scenario('a survivor links to its own board', 5, {'lyon': cut, 'nice': later}, {'pau': later})
           .expect_page('VigieNoLeader',
                        'No service at pau. Hospitals must phone, unless their centre works alone. No '
                        'answer from lyon, nice: phone to ask whether the service continues there.',
                        'pau/#federation?alert=&subject=', 'https://pau/#federation', team='both'))
    yield (Scenario("clinical pages have the phone number", 2, unserved={'lyon': always, 'pau': always})
           .lists('side_unacknowledged', always).lists('urgent_undelivered', always)
           .expect_page('VigiePhoneHospital', 'Phone ch-dax: 05 58. A report may name the wrong side '
                        '(VigieSideUnacknowledged).',
                        'nice/#federation?alert=VigieSideUnacknowledged&subject=ch-dax',
                        team='clinical', establishment='ch-dax', phone='05 58',
                        cause='VigieSideUnacknowledged', detail='A report may name the wrong side')
           .expect_page('VigieUrgentReportUndelivered',
                        'ch-dax has not received a p0 report that was signed 2m 0s ago. '
                        'Phone the result now: 05 58.', 'nice/#federation?alert=&subject=ch-dax',
                        team='both', establishment='ch-dax', phone='05 58', urgency='p0'))


def failed_notifications() -> Scenario:
    one = Scenario('failed notifications page, and stop the watchdog', 11)
    one.add('alertmanager_notifications_failed_total', [0, 0, 1, 2] + [3] * 8, integration='slack')
    for minute, is_failing in ((1, 0), (2, 1), (5, 1), (11, 0)):
        one.fires(minute, 'PagingFails', is_failing).fires(minute, 'Watchdog', 1 - is_failing)
        one.counts(minute, 'ALERTS{severity="page",team="both",integration="slack"}', is_failing)
    return one


def dashboard() -> Scenario:
    file = Path(__file__).resolve().parents[2] / 'ops/alerts/dashboards/federation.json'
    problems, healthy, *_ = (panel['targets'][0]['expr'] for panel in json.loads(file.read_bytes())['panels'])
    return (Scenario('the dashboard lists a full disk and its page, and the centre is red', 1)
            .lists('disk_full', range(1, 2)).counts(0, problems, 0).counts(1, problems, 2)
            .counts(0, f'{healthy} == 1', 3).counts(1, f'{healthy} == 0 and on (site) up{{site="nice"}}', 1))


def scenario_cases() -> list[dict[str, Any]]:
    return [one.case for one in (*each_kind(), *witnesses(), *waits(), *merged_pages(), *links(),
                                 dashboard(), failed_notifications())]
