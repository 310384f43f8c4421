"""A mock mail server with STARTTLS and a login: python3 mail_server.py ADDRESS PORT FOLDER.
FOLDER has the files mail.pem, mail.key and mail.password. Messages are appended to its file `mails`."""
import base64
import email.policy
import json
import socketserver
import ssl
import subprocess
import sys
from pathlib import Path


def make_certificate(stem: Path, address: str, days: int = 90) -> None:
    """STEM.pem and STEM.key, self-signed. With 0 days it has expired."""
    request = subprocess.run(
        ["openssl", "req", "-new", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc",
         "-subj", "/CN=test", "-addext", f"subjectAltName=IP:{address}", "-keyout", f"{stem}.key"],
        capture_output=True, check=True).stdout
    subprocess.run(["openssl", "x509", "-req", "-key", f"{stem}.key", "-copy_extensions", "copy", "-days",
                    str(days), "-out", f"{stem}.pem"], input=request, capture_output=True, check=True)


class MailServer(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, address: str, port: int, folder: Path):
        super().__init__((address, port), Session)
        self.folder, self.tls = folder, ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.tls.load_cert_chain(folder / "mail.pem", folder / "mail.key")


class Session(socketserver.StreamRequestHandler):
    server: MailServer

    def exchange(self, reply: str) -> bytes:
        self.request.sendall(reply.encode() + b"\r\n")
        return self.rfile.readline().strip()

    def handle(self) -> None:
        self.exchange("220 mock")
        self.exchange("250-mock\r\n250 STARTTLS")
        self.request.sendall(b"220 go ahead\r\n")
        with self.server.tls.wrap_socket(self.request, server_side=True) as self.request:
            self.setup()
            self.rfile.readline()
            login = base64.b64decode(self.exchange("250-mock\r\n250 AUTH PLAIN").split()[-1])
            if login.split(b"\0")[-1] == (self.server.folder / "mail.password").read_bytes():
                self.receive()
            else:
                self.exchange("535 wrong password")

    def receive(self) -> None:
        self.exchange("235 ok")
        self.exchange("250 sender ok")
        self.exchange("250 recipient ok")
        data = self.exchange("354 go ahead") + b"\r\n"
        while (line := self.rfile.readline()) not in (b".\r\n", b""):
            data += line
        message = email.message_from_bytes(data, policy=email.policy.default)
        text = "".join(part.get_payload(decode=True).decode() for part in message.get_payload())
        with open(self.server.folder / "mails", "a", encoding="utf-8") as file:
            file.write(json.dumps({"to": message["To"], "subject": message["Subject"], "text": text}) + "\n")
        self.exchange("250 queued")
        self.exchange("221 bye")


if __name__ == "__main__":
    MailServer(sys.argv[1], int(sys.argv[2]), Path(sys.argv[3])).serve_forever()
