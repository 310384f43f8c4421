"""A test's certificate authority, which browsers and this process can trust."""
import os
import subprocess
from contextlib import AbstractContextManager
from unittest import mock

NEW_CERTIFICATE = ("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
                   "-noenc")


def run(*words: str) -> None:
    subprocess.run(words, check=True, capture_output=True)


class Authority:
    def __init__(self, folder: str):
        self.certificate, self.key = f"{folder}/ca.pem", f"{folder}/ca.key"
        run(*NEW_CERTIFICATE, "-subj", "/CN=CA", "-addext", "keyUsage=keyCertSign", "-days", "90",
            "-out", self.certificate, "-keyout", self.key)

    def trusted(self) -> AbstractContextManager[object]:
        """Within the block, this process and the programs that it starts trust the authority."""
        return mock.patch.dict(os.environ, SSL_CERT_FILE=self.certificate)

    def issue(self, name: str, address: str, certificate: str, key: str, days: int = 90) -> None:
        """Writes the files `certificate` and `key`, which may be the same."""
        run(*NEW_CERTIFICATE, "-subj", f"/CN={name}", "-CA", self.certificate, "-CAkey", self.key,
            "-addext", f"subjectAltName=DNS:{name},IP:{address}", "-addext", "basicConstraints=CA:FALSE",
            "-days", str(days), "-out", certificate, "-keyout", key)

    def make_browser_store(self, folder: str) -> str:
        os.makedirs(folder, exist_ok=True)
        run("certutil", "-d", "sql:" + folder, "-N", "--empty-password")
        run("certutil", "-d", "sql:" + folder, "-A", "-n", "test", "-t", "C,,", "-i", self.certificate)
        return folder
