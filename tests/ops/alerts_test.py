#!/usr/bin/python3
"""The files in ops/alerts: rules and samples load; each alert fires and stays silent in cases.yml, uses
metrics that nodes export and has a runbook section; clustered Alertmanagers make one call for each fault."""
import collections
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
import urllib.request
from typing import Any

import yaml  # type: ignore[import]

sys.dont_write_bytecode = True
from alert_scenarios import KINDS, scenario_cases  # noqa: E402
from headings import anchors  # noqa: E402
ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / folder) for folder in ('tests/drills', 'tests/chaos', 'ops')]
from alertmanagers import PEER_TIMEOUT, alertmanager_command, alertmanager_config, read_calls  # noqa: E402
from drill import missing, pages_of, seconds  # noqa: E402
from drills import NOT_HERE, SCENES  # noqa: E402
from federation import kill, launch, wait_until  # noqa: E402
from federation.ports import free_base  # noqa: E402

ALERTS = ROOT / 'ops/alerts'
EXPORTED = re.compile(r'"((?:vigie|process)_\w+)"')
NAMED = re.compile(r'\b(?:vigie|process)_\w+')
SUFFIX = re.compile(r'_(?:bucket|sum|count)$')
#: Causes that fire while their team has no page, and merged pages without a cause. No case may have any.
UNPAGED = ' or '.join([*(
    f'(ALERTS{{alertstate="firing",severity="detail",team=~"{team}|both"}} unless on () '
    f'(ALERTS{{alertstate="firing",severity="page",team=~"{team}|both"}} '
    'unless ALERTS{alertname="VigieNotWatched",cause=""}))'
    for team in ('oncall', 'clinical')),
    '(ALERTS{severity="page",cause!=""} unless on (cause) vigie:cause)'])


def load(name: str) -> Any:
    return yaml.safe_load((ALERTS / name).read_text(encoding='utf-8'))


def run(*words: str) -> str:
    ran = subprocess.run(words, cwd=ALERTS, text=True, timeout=170, check=False,
                         stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    if ran.returncode:
        raise AssertionError(f'{" ".join(words)} ended with {ran.returncode}:\n{ran.stdout}')
    return ran.stdout


def expressions(panels: Any) -> list[str]:
    """Whatever stands at a key "expr", however deep."""
    if isinstance(panels, dict):
        return [text for key, value in panels.items()
                for text in ([value] if key == 'expr' else expressions(value))]
    return [text for item in panels for text in expressions(item)] if isinstance(panels, list) else []


class Alerts(unittest.TestCase):
    shown = [text for file in sorted((ALERTS / 'dashboards').glob('*.json'))
             for text in expressions(json.loads(file.read_text(encoding='utf-8')))]
    rules = [rule for group in load('rules.yml')['groups'] for rule in group['rules']]
    alerts = [rule for rule in rules if 'alert' in rule]
    causes = [alert for alert in alerts if alert['labels']['severity'] == 'detail']
    merged = {page for cause in causes for page in pages_of(cause['alert'])}

    def test_rules_and_samples_load(self) -> None:
        run('promtool', 'check', 'rules', 'rules.yml')
        run('promtool', 'check', 'config', 'prometheus.yml')
        run('amtool', 'check-config', 'alertmanager.yml')

    def test_dashboards_ask_what_prometheus_understands(self) -> None:
        self.assertGreater(len(self.shown), 30)
        rules = [{'record': f'panel:{i}', 'expr': text} for i, text in enumerate(self.shown)]
        with tempfile.NamedTemporaryFile('w', suffix='.yml') as file:
            yaml.safe_dump({'groups': [{'name': 'panels', 'rules': rules}]}, file)
            file.flush()
            run('promtool', 'check', 'rules', file.name)

    def test_the_cases_pass(self) -> None:
        """Cases that last for hours have samples five minutes apart, and are evaluated as rarely."""
        cases = load('cases.yml') | {'rule_files': [str(ALERTS / 'rules.yml')]}
        cases['tests'] += scenario_cases()
        for case in cases['tests']:
            for eval_time in {asked['eval_time'] for asked in case['promql_expr_test']}:
                case['promql_expr_test'].append({'expr': UNPAGED, 'eval_time': eval_time, 'exp_samples': []})
        for is_long, every in ((False, cases['evaluation_interval']), (True, '5m')):
            tests = [case for case in cases['tests'] if (case['interval'] == '5m') == is_long]
            with tempfile.NamedTemporaryFile('w', suffix='.yml') as file:
                yaml.safe_dump(cases | {'evaluation_interval': every, 'tests': tests}, file)
                file.flush()
                run('env', 'GOGC=800', 'promtool', 'test', 'rules', file.name)

    def test_an_urgent_report_pages_within_two_minutes_with_nine_centres(self) -> None:
        group, = [group for group in load('rules.yml')['groups']
                  if any(rule.get('alert') == 'VigieUrgentReportUndelivered' for rule in group['rules'])]
        names = [rule.get('alert') for rule in group['rules']]
        *earlier, alert = group['rules'][:names.index('VigieUrgentReportUndelivered') + 1]
        (record, limit), = re.findall(r'(vigie:\w+).* > (\d+)', alert['expr'])
        self.assertIn(record, [rule.get('record') for rule in earlier], 'it would wait for another group')
        route = load('alertmanager.yml')['route']
        self.assertIn('establishment', route['group_by'], 'a second hospital would wait for group_interval')
        waits = [*load('prometheus.yml')['global'].values(), alert.get('for', '0s'), *[PEER_TIMEOUT] * 8]
        for phone in (one for one in route['routes'] if one['receiver'].endswith('-phone')):
            self.assertLess(int(limit) + sum(map(seconds, [*waits, phone['group_wait']])), 120)
        listed_after, = re.findall(r'urgent_report_wait_max = (\d+)_s',
                                   (ROOT / 'actors/core/views/undelivered.hpp').read_text(encoding='utf-8'))
        self.assertLess(int(listed_after), int(limit))

    def test_the_engineer_has_ten_pages_and_each_cause_raises_one_in_the_same_evaluation(self) -> None:
        pages = [alert for alert in self.alerts if alert['labels']['severity'] == 'page']
        self.assertLessEqual(len(pages), 14)
        for link in ('link', 'second_link'):
            self.assertEqual(len({page['annotations'][link] for page in pages}), 1)
        self.assertLessEqual(sum(page['labels'].get('team') != 'clinical' for page in pages), 10)
        self.assertEqual([page for page in pages if page['alert'] in self.merged and 'for' in page], [])
        order = [rule.get('alert') or rule['record'] for rule in load('rules.yml')['groups'][0]['rules']]
        for name in (cause['alert'] for cause in self.causes):
            self.assertLess(order.index(name), order.index('vigie:cause'))
            self.assertLess(order.index('vigie:cause'), min(map(order.index, pages_of(name))))

    def test_each_fires_in_one_case_and_is_silent_in_another(self) -> None:
        seen = {True: set(), False: set()}  # type: dict[bool, set[str]]
        for case in load('cases.yml')['tests'] + scenario_cases():
            for asked in case['promql_expr_test']:
                named = re.search(r'alertname="(\w+)"', asked['expr'])
                if named:
                    seen[bool(asked['exp_samples'])].add(named[1])
        names = {alert['alert'] for alert in self.alerts} - self.merged
        self.assertGreater(len(names), 20)
        self.assertEqual((seen[True] - self.merged, seen[False] - self.merged), (names, names))

    def test_every_kind_that_the_nodes_list_as_a_page_has_a_rule(self) -> None:
        table = (ROOT / 'messages/workflow/problem_kinds.inc').read_text(encoding='utf-8')
        listed = dict(re.findall(r'(?m)^PROBLEM\((\w+), (\w+)', table.partition('PROBLEM(unrecognised')[0]))
        self.assertEqual({kind for kind in listed if listed[kind] == 'page'}, set(KINDS))
        for pattern in '|'.join(re.findall(r'problem\{kind=~?"(.+?)"', str(self.rules))).split('|'):
            self.assertTrue(any(re.fullmatch(pattern, kind) for kind in listed), pattern)

    def test_each_queries_metrics_that_nodes_export(self) -> None:
        exported = {name for file in ('ops/telemetry/node_metrics.hpp', 'ops/telemetry/node_metrics.cpp',
                                      'ops/exporter/prometheus_metrics.cpp', 'nodes/pacs/poller.cpp',
                                      'nodes/board/health.cpp', 'nodes/site/site.cpp')
                    for name in EXPORTED.findall((ROOT / file).read_text(encoding='utf-8'))}
        usages = [f"{rule['expr']} {rule.get('annotations')}" for rule in self.rules] + self.shown
        named = {SUFFIX.sub('', name) for text in usages for name in NAMED.findall(text)}
        self.assertGreater(len(named), 25)
        self.assertEqual(named - exported, set())
        recorded = {rule['record'] for rule in self.rules if 'record' in rule}
        usages += ['vigie:quarantined', 'vigie:local_wait_seconds:max',  # released, for operators' dashboards
                   'vigie:urgent_report_undelivered_seconds:max']
        self.assertEqual({name for text in usages for name in re.findall(r'\bvigie:[\w:]+', text)}, recorded)

    def test_each_says_whom_it_wakes_and_where_to_read_on(self) -> None:
        for alert in self.alerts:
            page, _, anchor = alert['annotations']['runbook'].partition('#')
            with self.subTest(alert['alert']):
                self.assertIn(anchor, anchors(ROOT / page))
                self.assertTrue(alert['annotations']['summary'])
                if alert['alert'] != 'VigieWatchdog':
                    self.assertIn(alert['labels']['severity'], ('page', 'detail', 'ticket'))
                    self.assertIn(alert['labels'].get('team', 'both'),
                                  ('oncall', 'clinical', 'both', '{{ or $labels.team "oncall" }}'))

    def test_each_is_drilled_as_its_page_says(self) -> None:
        drilled = [drill for scene in SCENES for drill in scene.drills()]
        self.assertEqual({drill.alert for drill in drilled} | set(NOT_HERE) | self.merged,
                         {alert['alert'] for alert in self.alerts})
        for drill in drilled:
            with self.subTest(drill.name):
                self.assertEqual(missing(drill), [])
                there = [str(rule['expr']) + f" {rule.get('for')} " for rule in self.rules
                         if drill.alert == rule.get('alert')]
                for text in drill.shorter:
                    self.assertTrue(any(text in rule for rule in there), f'{text} stands not in its rule')

    def test_staffing_alerts_the_duty_heads(self) -> None:
        def goes_to(*labels: str) -> str:
            routed = run('amtool', 'config', 'routes', 'test', '--config.file=alertmanager.yml', *labels)
            return routed.split()[-1]  # after a warning
        self.assertEqual(goes_to('severity=page', 'team=clinical'), 'duty-head-phone')
        self.assertEqual(goes_to('severity=page', 'team=both'), 'duty-head-phone,oncall-phone')
        self.assertEqual(goes_to('severity=page', 'team=oncall'), 'oncall-phone')
        self.assertEqual(goes_to('severity=page', 'team=both', 'cause=VigiePagingFails'),
                         'oncall-mail,clinical-mail,duty-head-phone,oncall-phone')
        self.assertEqual(goes_to('severity=detail', 'team=clinical'), 'nobody')
        self.assertEqual(goes_to('severity=ticket', 'team=clinical'), 'clinical-mail')
        self.assertEqual(goes_to('severity=ticket', 'team=oncall'), 'oncall-mail')


class Cluster(unittest.TestCase):
    """Three real Alertmanagers, clustered on loopback, with the sample's routes at 120 times its speed."""
    SITES = ('lyon', 'bordeaux', 'marseille')

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory(prefix='vigie-alerts-')
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        base = free_base(1)
        self.ports = {site: base + 1 + number for number, site in enumerate(self.SITES)}
        cluster = [base + 5 + number for number in range(len(self.SITES))]
        self.start('phone', [sys.executable, str(ROOT / 'tests/drills/phone.py'), str(base),
                             str(self.folder / 'calls')])
        for site, own in zip(self.SITES, cluster):
            config = alertmanager_config(site, base)
            for route in (config['route'], *config['route']['routes']):
                for key in set(route) & {'group_wait', 'group_interval', 'repeat_interval'}:
                    route[key] = f'{seconds(route[key]) * 1000 // 120}ms'
            (self.folder / site).mkdir()
            (self.folder / site / 'alertmanager.yml').write_text(yaml.safe_dump(config), encoding='utf-8')
            self.start(site, [*alertmanager_command(str(self.folder / site), self.ports[site], own, cluster,
                                                    peer_timeout='100ms'), '--cluster.gossip-interval=20ms'])
        for site in self.SITES:
            wait_until(f'{site} to join the cluster', lambda: self.members(site) == len(self.SITES), 30)
            self.fire(site, {'alertname': 'VigieWatchdog', 'severity': 'none', 'team': 'none'})

    def start(self, name: str, command: list[str]) -> None:
        self.addCleanup(kill, launch(command, str(self.folder / f'{name}.log')))

    def members(self, site: str) -> int:
        url = f'http://127.0.0.1:{self.ports[site]}/api/v2/status'
        try:
            with urllib.request.urlopen(url, timeout=5) as got:
                cluster = json.load(got)['cluster']
        except OSError:
            return 0
        return len(cluster['peers']) if cluster['status'] == 'ready' else 0

    def fire(self, site: str, *alerts: dict[str, str]) -> None:
        """As that centre's Prometheus would."""
        body = json.dumps([{'labels': {'severity': 'page', 'team': 'oncall', **alert}} for alert in alerts])
        urllib.request.urlopen(urllib.request.Request(
            f'http://127.0.0.1:{self.ports[site]}/api/v2/alerts', body.encode(),
            {'Content-Type': 'application/json'}), timeout=5).close()

    def calls(self) -> collections.Counter[str]:
        return collections.Counter(
            ' '.join(filter(None, map(row.get, ('who', 'alertname', 'site', 'establishment', 'cause'))))
            for row in read_calls(str(self.folder / 'calls')))

    def pages(self, *expected: str) -> dict[str, int]:
        """The calls to phones, once the expected ones have come and every centre's watchdog has then been
        called three more times. Each of those is a group_interval, in which a page could be repeated."""
        wait_until(f'the calls {expected}', lambda: set(expected) <= set(self.calls()), 30)
        before = self.calls()
        watchdogs = [f'watchdog-{site} VigieWatchdog' for site in self.SITES]
        wait_until("every centre's watchdog", lambda: all(
            (self.calls() - before)[one] >= 3 for one in watchdogs), 30)
        return {call: count for call, count in self.calls().items() if call not in watchdogs}

    def test_each_fault_is_one_call_and_each_watchdog_is_called(self) -> None:
        def down(site: str) -> dict[str, str]:
            return {'alertname': 'VigieNodeDown', 'site': site}

        def report(hospital: str) -> dict[str, str]:
            return {'alertname': 'VigieUrgentReportUndelivered', 'team': 'both', 'establishment': hospital}

        def both(call: str) -> list[str]:
            return [f'oncall-phone {call}', f'duty-head-phone {call}']

        # The link between two centres is cut, while the cluster holds through the third.
        self.fire('lyon', down('bordeaux'), report('ch-gap'))
        self.fire('bordeaux', down('lyon'), report('ch-dax'))
        expected = ['oncall-phone VigieNodeDown bordeaux', 'oncall-phone VigieNodeDown lyon',
                    *both('VigieUrgentReportUndelivered ch-gap'),
                    *both('VigieUrgentReportUndelivered ch-dax')]
        self.assertEqual(self.pages(*expected), dict.fromkeys(expected, 1))

        # What another centre has already sent, and what follows from a known fault, is not sent.
        self.fire('marseille', report('ch-gap'))
        self.fire('lyon', {'alertname': 'VigieNodeDamaged', 'site': 'bordeaux'})
        # A stopped service also reaches the duty head, and hides no clinical alert.
        self.fire('marseille', {'alertname': 'VigieNoLeader', 'team': 'both'})
        expected += both('VigieNoLeader')
        self.pages(*expected)
        self.fire('marseille', {'alertname': 'VigieNodeDamaged', 'site': 'lyon'}, report('ch-pau'),
                  {'alertname': 'VigieStaffNeeded', 'team': 'clinical'})
        expected += ['duty-head-phone VigieStaffNeeded', *both('VigieUrgentReportUndelivered ch-pau')]
        self.assertEqual(self.pages(*expected), dict.fromkeys(expected, 1))

        # Neither these faults nor another wait's page hides a wait, and the earlier page is not repeated.
        for cause in ('VigieReadingWaits', 'VigieCriticalWaits'):
            self.fire('marseille', down('lyon'), {'alertname': 'VigieStaffNeeded', 'team': 'clinical',
                                                  'site': 'lyon', 'urgency': 'p0', 'cause': cause})
            expected.append(f'duty-head-phone VigieStaffNeeded lyon {cause}')
            self.assertEqual(self.pages(*expected), dict.fromkeys(expected, 1))


if __name__ == '__main__':
    unittest.main()
