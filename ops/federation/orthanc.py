"""Debian's Orthanc as the PACS of a federation on this machine, reachable on loopback only."""
import glob
import json
import os
import subprocess
import sys
import urllib.request
from pathlib import Path
from typing import Any

from . import Federation, Trouble, wait_until

HERE = os.path.dirname(os.path.abspath(__file__))
PLUGINS = ("OrthancDicomWeb", "OrthancWebViewer", "ServeFolders")
NO_DELAY = "TCP_NODELAY=1"  # DCMTK otherwise waits 40 ms for each image


def confined(ports: list[int], *command: str) -> list[str]:
    """The command that runs a DICOM server so that it is reachable only at these ports of loopback."""
    return [sys.executable, "-I", os.path.join(HERE, "confine.py"), ",".join(map(str, ports)),
            "env", NO_DELAY, *command]


class Orthanc:
    """It runs as the process "orthanc" of `federation`. @param port HTTP; DICOM is the next one.
    @param is_confined False only for a caller that is in a private network namespace already."""

    def __init__(self, federation: Federation, port: int, is_confined: bool = True):
        self.federation, self.port = federation, port
        self.launcher = confined([port, port + 1]) if is_confined else ["env", NO_DELAY]
        self.url = f"http://127.0.0.1:{port}"
        self.dicomweb = self.url + "/dicom-web"
        self.cfind = {"address": f"127.0.0.1:{port + 1}", "called_ae": "PACS", "tls": False}
        self.viewer = self.url + "/vigie/open.html?study={study}"
        self.log = federation.log_file("orthanc")

    def start(self, *flags: str, **more: Any) -> None:
        folder = self.federation.path("orthanc")
        os.makedirs(folder, exist_ok=True)
        settings = Path(folder, "orthanc.json")
        settings.write_text(json.dumps({
            "Name": "Vigie demonstration", "StorageDirectory": folder, "IndexDirectory": folder,
            "HttpPort": self.port, "DicomPort": self.port + 1, "DicomAet": "PACS", "DefaultEncoding": "Utf8",
            "RemoteAccessAllowed": False, "AuthenticationEnabled": False, "ExecuteLuaEnabled": False,
            "RestApiWriteToFileSystemEnabled": False, "SyncStorageArea": False, "HttpThreadsCount": 16,
            "StableAge": 1,  # until then the viewer shows a spinner
            "DicomModalities": {"vigie": {"AET": "VIGIE", "Host": "127.0.0.1", "Port": 104, "AllowFind": True,
                                          "AllowStore": False, "AllowGet": False, "AllowMove": False}},
            "Plugins": [f"/usr/share/orthanc/plugins/lib{name}.so" for name in PLUGINS],
            "ServeFolders": {"/vigie": os.path.join(HERE, "viewer")}, **more}, indent=1), "utf-8")
        self.federation.run("orthanc", [*self.launcher, "/usr/sbin/Orthanc", *flags, str(settings)])
        wait_until("Orthanc to answer", self.answers, 240, self.log)

    def answers(self) -> bool:
        if self.federation.running["orthanc"].poll() is not None:
            last = Path(self.log).read_text("utf-8", "replace").strip().rpartition("\n")[2]
            raise Trouble(f"Orthanc has ended: {last}", self.log)
        try:
            return bool(self.ask("system"))
        except OSError:
            return False

    def ask(self, path: str, body: bytes | None = None, method: str | None = None) -> Any:
        """Orthanc's own REST API."""
        request = urllib.request.Request(f"{self.url}/{path}", body, method=method)
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as reply:
            return json.load(reply)

    def store(self, *folders: str) -> None:
        """Sends the folders' DICOM files with storescu, as a scanner would. @raise Trouble"""
        files = [file for folder in folders for file in sorted(glob.glob(glob.escape(folder) + "/*.dcm"))]
        sent = subprocess.run(["env", NO_DELAY, "storescu", "--required", "--aetitle", "SCANNER", "--call",
                               "PACS", "127.0.0.1", str(self.port + 1), *files],
                              capture_output=True, text=True, timeout=240, check=False)
        if sent.returncode != 0:
            raise Trouble(f"storescu failed: {sent.stderr.strip()}", self.log)

    def delete(self, study: str) -> None:
        for found in self.ask("tools/lookup", study.encode()):
            self.ask(f"studies/{found['ID']}", method="DELETE")
