"""An OpenID Connect provider on loopback that issues the ID token that a test asks for, valid or not."""
import base64
import hashlib
import hmac
import http.server
import json
import secrets
import ssl
import threading
import time
import urllib.parse

from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import padding, rsa

from support.board.login_rig import CLIENT_ID, CLIENT_SECRET


def base64url(data):
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


class SigningKey:
    def __init__(self, kid, bits=2048):
        self.kid, self.key = kid, rsa.generate_private_key(65537, bits)

    def jwk(self):
        modulus = self.key.public_key().public_numbers().n.to_bytes(self.key.key_size // 8, "big")
        return {"kty": "RSA", "use": "sig", "kid": self.kid, "n": base64url(modulus), "e": "AQAB"}

    def sign(self, claims, **header):
        header = {"alg": "RS256", "kid": self.kid, **header}
        text = ".".join(base64url(json.dumps(part).encode()) for part in (header, claims)).encode()
        if header["alg"] == "none":
            signature = b""
        elif header["alg"] == "HS256":
            pem = self.key.public_key().public_bytes(serialization.Encoding.PEM,
                                                     serialization.PublicFormat.SubjectPublicKeyInfo)
            signature = hmac.digest(pem, text, "sha256")
        else:
            signature = self.key.sign(text, padding.PKCS1v15(), getattr(hashes, "SHA" + header["alg"][2:])())
        return f"{text.decode()}.{base64url(signature)}"


class Handler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def reply(self, status, body):
        data = (body if isinstance(body, str) else json.dumps(body)).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def do_GET(self):
        provider = self.server
        provider.asked.set()
        provider.may_answer.wait()
        if self.path == "/keys":
            return self.reply(200, {"keys": [key.jwk() for key in provider.keys]})
        if self.path == "/userinfo" and self.headers["Authorization"] == "Bearer access-token":
            return self.reply(200, provider.user_info)
        if self.path != provider.discovery_path:
            return self.reply(404, {})
        issuer = provider.issuer
        return self.reply(200, {"issuer": issuer, "authorization_endpoint": issuer + "/auth",
                                "token_endpoint": issuer + "/token", "jwks_uri": issuer + "/keys",
                                "token_endpoint_auth_methods_supported": ["client_secret_post"],
                                "userinfo_endpoint": issuer + "/userinfo",
                                "end_session_endpoint": issuer + "/logout",
                                "mtls_endpoint_aliases": {"token_endpoint": issuer + "/mtls/token",
                                                          "authorization_endpoint": issuer + "/mtls/none"},
                                **provider.discovery})

    def do_POST(self):
        form = dict(urllib.parse.parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        client = [form.get("client_id"), form.get("client_secret")]
        if "token_endpoint_auth_methods_supported" in self.server.discovery:
            basic = base64.b64decode(self.headers.get("Authorization", "").removeprefix("Basic ")).decode()
            client = [urllib.parse.unquote(part) for part in basic.split(":")]
        has_certificate = self.path == "/mtls/token" and self.connection.getpeercert()
        if client != [CLIENT_ID, None if has_certificate else CLIENT_SECRET]:
            return self.reply(401, {"error": "invalid_client"})
        query, token = self.server.codes.pop(form["code"], ({}, ""))
        challenge = base64url(hashlib.sha256(form["code_verifier"].encode()).digest())
        if (query.get("code_challenge"), query.get("redirect_uri")) != (challenge, form["redirect_uri"]):
            return self.reply(400, {"error": "invalid_grant"})
        return self.reply(200, {"id_token": token, "access_token": "access-token"})


class MockProvider(http.server.ThreadingHTTPServer):
    def __init__(self, key_file, certificate):
        super().__init__(("127.0.0.1", 0), Handler)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate, key_file)
        self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.issuer = f"https://127.0.0.1:{self.server_port}"
        self.keys, self.codes, self.user_info = [SigningKey("first")], {}, {}
        self.discovery_path, self.discovery = "/.well-known/openid-configuration", {}
        self.asked, self.may_answer = threading.Event(), threading.Event()
        self.may_answer.set()
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def handle_error(self, *_):
        """The board hangs up on a reply that is late or too long."""

    def end(self):
        self.may_answer.set()
        self.shutdown()
        self.server_close()

    def authorize(self, url, rpps, sign=None, **changes):
        """Stands for the user's visit to `url`. @return The parameters that the browser brings back."""
        query = dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(url).query))
        now = int(time.time())
        claims = {"iss": self.issuer, "sub": "someone", "aud": query["client_id"], "nonce": query["nonce"],
                  "acr": query.get("acr_values"), "iat": now, "auth_time": now, "exp": now + 300,
                  "SubjectNameID": "8" + rpps, **changes}
        claims = {name: value for name, value in claims.items() if value is not None}
        code = secrets.token_hex()
        self.codes[code] = query, (sign or self.keys[0].sign)(claims)
        return {"code": code, "state": query["state"], "iss": self.issuer}
