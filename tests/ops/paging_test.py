#!/usr/bin/python3
"""The inventory's destinations and the test page, with the real Alertmanager and mock services."""
import json
import os
import sys
import tempfile
import threading
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from unittest import mock

import yaml  # type: ignore[import]

sys.dont_write_bytecode = True
ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / 'tests/drills'), str(ROOT / 'ops')]
from alertmanagers import ALERTS, read_calls  # noqa: E402
from federation import kill, launch, wait_until  # noqa: E402
from federation.ports import free_base  # noqa: E402
from installer import monitoring, test_page, watch_prometheus  # noqa: E402
from installer.destinations import read_alerts  # noqa: E402
from installer.inventory import Centre, Inventory  # noqa: E402
from installer.system import Failure  # noqa: E402
from mail_server import MailServer, make_certificate  # noqa: E402

LINK = 'https://board.invalid/#federation?alert=VigieTestPage'


class Services(BaseHTTPRequestHandler):
    """Answers a call of /NNN/... with that status, and a query as Prometheus would for the best board."""
    server: Any

    def do_POST(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers['Content-Length'])))
        self.server.calls.append((self.path[5:], body | {'login': self.headers['Authorization']}))
        self.send_response(int(self.path[1:4]))
        self.end_headers()
        self.wfile.write(b'ok')  # as Slack does

    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'{"data": {"result": [{"metric": {"instance": "board.invalid"}}]}}')

    def log_message(self, format: str, *args: object) -> None:
        pass


class Paging(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        make_certificate(self.folder / 'mail', '127.0.0.1')
        self.secret('mail.password', 'SECRET mot')
        self.web: Any = ThreadingHTTPServer(('127.0.0.1', 0), Services)
        self.web.calls = []
        web, mail = self.serve(self.web), self.serve(MailServer('127.0.0.1', 0, self.folder))
        self.url = f'http://{web}'
        self.smtp = {'smtp': mail, 'smtp_from': 'vigie@guard.invalid', 'smtp_user': 'vigie'}
        self.enterContext(mock.patch.dict(os.environ, SSL_CERT_FILE=str(self.folder / 'mail.pem')))
        self.enterContext(mock.patch.object(watch_prometheus, 'PROMETHEUS', web))
        self.enterContext(mock.patch.multiple(
            monitoring, SAMPLES=ALERTS, ALERTMANAGER_FILE=self.folder / 'alertmanager.yml',
            SMTP_PASSWORD=self.folder / 'smtp-password'))

    def serve(self, server: Any) -> str:
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return f'127.0.0.1:{server.server_address[1]}'

    def secret(self, name: str, text: str, mode: int = 0o600) -> str:
        (self.folder / name).write_text(text, 'utf-8')
        (self.folder / name).chmod(mode)
        return name

    def install(self, **alerts: object) -> str:
        centre = Centre('lyon', 'LYS', '127.0.0.1')
        inventory = Inventory('test', 'A', [centre], alerts=read_alerts(alerts, self.folder))
        text = yaml.safe_dump(monitoring.alertmanager(inventory, centre))
        monitoring.ALERTMANAGER_FILE.write_text(text, 'utf-8')
        return str(text)

    def services(self, status: int) -> list[object]:
        url = f'{self.url}/{status}'
        return [f'{url}/SECRET-hook',
                {'pagerduty_key_file': self.secret('pagerduty', 'SECRET-1\n'), 'url': f'{url}/enqueue'},
                {'opsgenie_key_file': self.secret('opsgenie', 'SECRET-2\r\n'), 'url': url},
                {'slack_url_file': self.secret('slack', f'{url}/SECRET-slack\n')}]

    def test_each_destination_gets_one_page_in_its_own_format(self) -> None:
        self.install(oncall=self.services(200), tickets='it@guard.invalid', **self.smtp,
                     smtp_password_file=self.secret('password', 'SECRET mot\n'),
                     watchdog=self.url + '/200/{centre}')
        report, is_accepted = test_page.send(None)
        self.assertTrue(is_accepted, report)
        self.assertEqual((report.count('accepted'), len(self.web.calls)), (6, 5))
        self.assertIn('accepted tickets, clinical_tickets: email it@guard.invalid\n', report)
        calls = dict(self.web.calls)
        pagerduty, opsgenie = calls['enqueue'], calls['v2/alerts']
        self.assertEqual((pagerduty['routing_key'], pagerduty['payload']['severity']),
                         ('SECRET-1', 'critical'))
        self.assertEqual((opsgenie['login'], opsgenie['priority']), ('GenieKey SECRET-2', 'P1'))
        mail, = read_calls(str(self.folder / 'mails'))
        for text in (pagerduty['payload']['summary'] + pagerduty['client_url'], opsgenie['description'],
                     calls['SECRET-slack']['attachments'][0]['text'], mail['text'],
                     str(calls['SECRET-hook']['commonAnnotations'])):
            self.assertIn('Test page from Vigie', text)
            self.assertIn(LINK, text)

    def test_each_failure_is_reported_without_its_secret(self) -> None:
        for status in (404, 503):  # Alertmanager retries only the second
            self.install(oncall=self.services(status), duty_head=self.url + '/200/works')
            report, is_accepted = test_page.send(None)
            self.assertFalse(is_accepted)
            self.assertRegex(report, rf'\A(FAILED   oncall: .*{status}.*\n){{4}}accepted duty_head: .*\n\Z')
            self.assertNotIn('SECRET', report)

    def test_a_password_file_on_the_centre_works_once_it_is_trimmed(self) -> None:
        self.secret('smtp-password', 'wrong\n')
        self.install(oncall='it@guard.invalid', **self.smtp)
        self.assertRegex(test_page.send(None)[0], 'FAILED .* 535 wrong password')
        self.secret('smtp-password', 'SECRET mot\n')
        with mock.patch('shutil.chown'):
            monitoring.trim_smtp_password()
        self.assertTrue(test_page.send(None)[1])

    def test_an_alertmanager_with_outdated_settings_is_a_fault(self) -> None:
        self.install()
        address = f'127.0.0.1:{free_base(1)}'
        self.enterContext(mock.patch.object(monitoring, 'ALERTMANAGER', address))
        self.addCleanup(kill, launch(
            ['prometheus-alertmanager', f'--config.file={monitoring.ALERTMANAGER_FILE}',
             f'--storage.path={self.folder}', f'--web.listen-address={address}', '--cluster.listen-address='],
            str(self.folder / 'log')))
        wait_until('Alertmanager', lambda: not monitoring.alertmanager_faults(), 60)
        self.install(oncall=self.url)
        self.assertIn('is not running with', monitoring.alertmanager_faults()[0])

    def test_only_a_new_destination_changes_the_checksum(self) -> None:
        text = self.install(oncall='it@guard.invalid', **self.smtp)
        same, reworded, moved = map(monitoring.destinations_checksum, (
            text, text.replace('Vigie: ', 'Alert: '), text.replace('it@', 'other@')))
        self.assertEqual(same, reworded)
        self.assertNotEqual(same, moved)

    def test_a_bad_setting_is_named_but_not_printed(self) -> None:
        key = self.secret('key', 'SECRET')
        for alerts, message in (
                ({'oncall': [self.url, 'SECRET']}, r'oncall\[2\]: allowed'),
                ({'oncall': 3}, 'oncall: allowed'),
                ({'oncall': 'https://hooks.slack.com/services/SECRET'}, 'slack_url_file'),
                ({'oncall': {'pagerduty': 'SECRET'}}, 'pagerduty_key_file'),
                ({'oncall': {'pagerduty_key_file': 'SECRET'}}, 'No such file'),
                ({'oncall': {'pagerduty_key_file': key, 'opsgenie_key_file': key}}, 'one of'),
                ({'oncall': {'pagerduty_key_file': self.secret('open', 'SECRET', 0o644)}}, 'chmod 600'),
                ({'oncall': {'opsgenie_key_file': self.secret('empty', '\n')}}, 'one line'),
                ({'oncall': {'slack_url_file': key}}, 'only the URL'), ({'pager': ''}, 'unknown key'),
                ({'tickets': ['it@guard.invalid']}, 'needs alerts.smtp'), ({'watchdog': self.url}, 'centre'),
                ({'smtp_password_file': key}, 'needs alerts.smtp_user')):
            with self.subTest(alerts):
                with self.assertRaisesRegex(Failure, message) as refused:
                    read_alerts(alerts, self.folder)
                self.assertNotIn('SECRET', str(refused.exception))


if __name__ == '__main__':
    unittest.main()
