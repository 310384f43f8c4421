#!/usr/bin/python3
"""What wakes people (ops/alerts) is sound: rules and samples load, each alert fires and keeps silent in
cases.yml, looks at what nodes export, and leads to a section of the pages; a lost centre makes no more calls
than it must."""
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.request
from typing import Any

import yaml  # type: ignore[import]

sys.dont_write_bytecode = True
from pages_test import ROOT, anchors  # noqa: E402
sys.path[:0] = [str(ROOT / folder) for folder in ('tests/drills', 'tests/chaos', 'ops')]
from drill import missing  # noqa: E402
from drills import NOT_HERE, SCENES  # noqa: E402

ALERTS = ROOT / 'ops/alerts'
EXPORTED = re.compile(r'"((?:vigie|process)_\w+)"')
NAMED = re.compile(r'\b(?:vigie|process)_\w+')
SUFFIX = re.compile(r'_(?:bucket|sum|count)$')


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
        run('promtool', 'test', 'rules', 'cases.yml')

    def test_each_fires_in_one_case_and_is_silent_in_another(self) -> None:
        seen = {True: set(), False: set()}  # type: dict[bool, set[str]]
        for case in load('cases.yml')['tests']:
            for asked in case['promql_expr_test']:
                named = re.search(r'alertname="(\w+)"', asked['expr'])
                if named:
                    seen[bool(asked['exp_samples'])].add(named[1])
        names = {alert['alert'] for alert in self.alerts} - {'VigieWatchdog'}  # it is never silent
        self.assertGreater(len(names), 20)
        self.assertEqual(seen, {True: names, False: names})

    def test_each_looks_at_what_nodes_export(self) -> None:
        exported = {name for file in ('ops/telemetry/node_metrics.cpp', 'ops/exporter/prometheus_metrics.cpp')
                    for name in EXPORTED.findall((ROOT / file).read_text(encoding='utf-8'))}
        looked = [rule['expr'] for rule in self.rules] + self.shown
        named = {SUFFIX.sub('', name) for text in looked for name in NAMED.findall(text)}
        self.assertGreater(len(named), 25)
        self.assertEqual(named - exported, set())
        recorded = {rule['record'] for rule in self.rules if 'record' in rule}
        self.assertEqual({name for text in looked for name in re.findall(r'\bvigie:[\w:]+', text)}, recorded)

    def test_each_says_whom_it_wakes_and_where_to_read_on(self) -> None:
        for alert in self.alerts:
            page, _, anchor = alert['annotations']['runbook'].partition('#')
            with self.subTest(alert['alert']):
                self.assertIn(anchor, anchors(ROOT / page))
                self.assertTrue(alert['annotations']['summary'])
                if alert['alert'] != 'VigieWatchdog':
                    self.assertIn(alert['labels']['severity'], ('page', 'ticket'))
                    self.assertIn(alert['labels']['team'], ('oncall', 'clinical'))

    def test_each_is_drilled_as_its_page_says(self) -> None:
        drilled = [drill for scene in SCENES for drill in scene.drills()]
        self.assertEqual({drill.alert for drill in drilled} | set(NOT_HERE),
                         {alert['alert'] for alert in self.alerts})
        for drill in drilled:
            with self.subTest(drill.name):
                self.assertEqual(missing(drill), [])
                there = [str(rule['expr']) + f" {rule.get('for')} " for rule in self.rules
                         if drill.alert == rule.get('alert')]
                for text in drill.shorter:
                    self.assertTrue(any(text in rule for rule in there), f'{text} stands not in its rule')

    def test_staffing_rings_at_the_duty_heads(self) -> None:
        def goes_to(*labels: str) -> str:
            told = run('amtool', 'config', 'routes', 'test', '--config.file=alertmanager.yml', *labels)
            return told.split()[-1]  # after a warning
        self.assertEqual(goes_to('severity=page', 'team=clinical'), 'duty-head-phone')
        self.assertEqual(goes_to('severity=page', 'team=oncall'), 'oncall-phone')
        self.assertEqual(goes_to('severity=ticket', 'team=clinical'), 'clinical-mail')
        self.assertEqual(goes_to('severity=ticket', 'team=oncall'), 'oncall-mail')


class LostCentre(unittest.TestCase):
    """A real Alertmanager with the sample's inhibitions; its receivers send nothing."""

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory(prefix='vigie-alerts-')
        self.addCleanup(folder.cleanup)
        config = load('alertmanager.yml')
        del config['global']
        config['receivers'] = [{'name': receiver['name']} for receiver in config['receivers']]
        config['inhibit_rules'].append({'source_matchers': ['alertname = Heard'],
                                        'target_matchers': ['alertname = Last']})
        path = pathlib.Path(folder.name)
        (path / 'alertmanager.yml').write_text(yaml.safe_dump(config), encoding='utf-8')
        with open(path / 'log', 'wb') as log:
            ran = subprocess.Popen(
                ['prometheus-alertmanager', f'--config.file={path}/alertmanager.yml',
                 f'--storage.path={path}/data', '--web.listen-address=127.0.0.1:0',
                 '--cluster.listen-address='], stdout=log, stderr=log)
        self.addCleanup(ran.wait)
        self.addCleanup(ran.kill)
        listens = self.until(lambda: re.search(r'address=(127\.0\.0\.1:[1-9]\d*)',
                                               (path / 'log').read_text(encoding='utf-8')))
        self.url = f'http://{listens[1]}/api/v2/alerts'

    def until(self, check: Any) -> Any:
        end = time.monotonic() + 20
        while not (value := check()):
            self.assertLess(time.monotonic(), end)
            time.sleep(0.05)
        return value

    def called(self) -> list[str]:
        with urllib.request.urlopen(self.url, timeout=5) as answer:
            return sorted(alert['labels']['alertname'] + ' ' + alert['labels'].get('site', '')
                          for alert in json.load(answer) if not alert['status']['inhibitedBy'])

    def calls(self, *alerts: dict[str, str]) -> list[str]:
        """Whoever is still called about when all of these fire."""
        # What inhibits is worked out behind the answer, one alert after the other: once the last is
        # inhibited, so is all that was before it.
        markers = [{'alertname': name, 'team': 'test'} for name in ('Last', 'Heard')]
        body = json.dumps([{'labels': {'severity': 'page', 'team': 'oncall', **alert}}
                           for alert in (*alerts, *markers)])
        urllib.request.urlopen(urllib.request.Request(
            self.url, body.encode(), {'Content-Type': 'application/json'}), timeout=5).close()
        self.until(lambda: 'Heard ' in (there := self.called()) and 'Last ' not in there)
        return [name for name in self.called() if name != 'Heard ']

    def test_is_one_call_from_the_others(self) -> None:
        self.assertEqual(self.calls({'alertname': 'VigieNodeDown', 'site': 'lyon'},
                                    {'alertname': 'VigieNodeRestarts', 'site': 'lyon'},
                                    {'alertname': 'VigieIntakeStopped', 'site': 'bordeaux'}),
                         ['VigieIntakeStopped bordeaux', 'VigieNodeDown lyon'])

    def test_is_one_call_from_itself(self) -> None:
        self.assertEqual(self.calls({'alertname': 'VigieNoLeader'},
                                    {'alertname': 'VigieNodeDown', 'site': 'bordeaux'},
                                    {'alertname': 'VigieNodeDown', 'site': 'marseille'},
                                    {'alertname': 'VigieReportUndelivered'},
                                    {'alertname': 'VigieExamWaits', 'team': 'clinical'}),
                         ['VigieExamWaits ', 'VigieNoLeader '])


if __name__ == '__main__':
    unittest.main()
