"""A mock webhook: python3 phone.py PORT FILE [ADDRESS]. It appends a line to FILE for each alert of a call,
and answers 404 for the path /NAME while FILE.refuse-NAME exists."""
import json
import os
import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer


class Phone(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        call = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        who = self.path.strip("/")
        if os.path.exists(f"{sys.argv[2]}.refuse-{who}"):
            return self.send_error(404)
        with open(sys.argv[2], "a", encoding="utf-8") as file:
            for alert in call["alerts"]:
                file.write(json.dumps({"at": time.time(), "who": who, "from": self.client_address[0],
                                       "status": alert["status"], **alert["labels"],
                                       **alert["annotations"]}) + "\n")
        self.send_response(200)
        self.end_headers()

    def log_message(self, format: str, *args: object) -> None:
        pass


if __name__ == "__main__":
    HTTPServer(("".join(sys.argv[3:]) or "127.0.0.1", int(sys.argv[1])), Phone).serve_forever()
