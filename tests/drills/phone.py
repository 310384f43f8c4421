"""Whom Alertmanager calls: python3 phone.py PORT FILE. A line of FILE for each alert that a call tells of."""
import json
import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer


class Phone(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        call = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        with open(sys.argv[2], "a", encoding="utf-8") as file:
            for alert in call["alerts"]:
                file.write(json.dumps({"at": time.time(), "who": self.path.strip("/"),
                                       "status": alert["status"], **alert["labels"]}) + "\n")
        self.send_response(200)
        self.end_headers()

    def log_message(self, format: str, *args: object) -> None:
        pass


if __name__ == "__main__":
    HTTPServer(("127.0.0.1", int(sys.argv[1])), Phone).serve_forever()
