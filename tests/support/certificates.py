"""Self-signed certificates for servers and clients on loopback."""
import subprocess


def generate_certificate(key, cert, days=1):
    """A certificate for 127.0.0.1 that signs itself. @param days 0: it has ended."""
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
                    "-noenc", "-days", "1", "-subj", "/CN=essai", "-addext", "subjectAltName=IP:127.0.0.1",
                    "-keyout", key, "-out", cert + ".new"], check=True, capture_output=True)
    subprocess.run(["openssl", "x509", "-in", cert + ".new", "-signkey", key, "-days", str(days),
                    "-out", cert], check=True, capture_output=True)
