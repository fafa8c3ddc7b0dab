"""Forwards requests below /sigv4/, /hmac/ and /oidc/ to a backend if their credentials are valid.

/issuer is an OpenID Connect issuer for `private_key_jwt`. Its clients' keys are written to DATA/ALGORITHM.pem.
"""

import base64
import hmac
import http.client
import http.server
import json
import pathlib
import re
import sys
import time
import urllib.parse

import jwt
from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

PORT, DATA, BACKEND, SECRET = sys.argv[1:]
ISSUER = f"http://127.0.0.1:{PORT}/issuer"
KEYS = {
    "RS256": (rsa.generate_private_key(65537, 2048), PrivateFormat.TraditionalOpenSSL),
    "ES256": (ec.generate_private_key(ec.SECP256R1()), PrivateFormat.TraditionalOpenSSL),
    "ES384": (ec.generate_private_key(ec.SECP384R1()), PrivateFormat.PKCS8),
    "EdDSA": (ed25519.Ed25519PrivateKey.generate(), PrivateFormat.PKCS8),
}
used_assertions, known_keys = set(), set()


def sigv4(request, body):
    names, signature = re.search(r"SignedHeaders=(\S+), Signature=(\S+)", request.headers["Authorization"]).groups()
    headers = {name: request.headers[name] for name in names.split(";")}
    signed = AWSRequest(request.command, f"http://{headers['host']}{request.path}", headers, body)
    signed.context["timestamp"] = headers["x-amz-date"]
    signer = SigV4Auth(Credentials("key-id", SECRET), "execute-api", "eu-west-1")
    # Otherwise botocore leaves out some headers that a client is free to sign.
    signer.headers_to_sign = lambda signed: signed.headers
    expected = signer.signature(signer.string_to_sign(signed, signer.canonical_request(signed)), signed)
    return signature == expected and headers["x-amz-security-token"] == "session"


def shared_secret(request, body):
    timestamp = request.headers["X-Timestamp"]
    message = f"{timestamp}\n{request.command}\n{request.path}\n".encode() + body
    expected = base64.b64encode(hmac.digest(SECRET.encode(), message, "sha256")).decode()
    return request.headers["X-Signature"] == expected and abs(time.time() - int(timestamp)) < 300


def bearer(request, _body):
    return request.headers["Authorization"] == "Bearer issued"


def token(body):
    form = dict(urllib.parse.parse_qsl(body.decode()))
    assert form["client_assertion_type"] == "urn:ietf:params:oauth:client-assertion-type:jwt-bearer"
    assert form["grant_type"] == "client_credentials" and "client_secret" not in form
    name = jwt.get_unverified_header(form["client_assertion"])["kid"]
    claims = jwt.decode(
        form["client_assertion"], KEYS[name][0].public_key(), [name], audience=f"{ISSUER}/token",
        issuer=form["client_id"], subject=form["client_id"], options={"require": ["exp", "iat", "jti"]},
    )
    assert claims["jti"] not in used_assertions, "the assertion was used before"
    used_assertions.add(claims["jti"])
    # The first request with each key must be retried, with a new assertion.
    status = 200 if name in known_keys else 503
    known_keys.add(name)
    return status, json.dumps({"access_token": "issued"}).encode()


class Gateway(http.server.BaseHTTPRequestHandler):
    def route(self, body):
        if self.path == "/issuer/.well-known/openid-configuration":
            return 200, json.dumps({"issuer": ISSUER, "token_endpoint": f"{ISSUER}/token"}).encode()
        if self.path == "/issuer/token":
            return token(body)
        _, scheme, rest = self.path.split("/", 2)
        assert {"sigv4": sigv4, "hmac": shared_secret, "oidc": bearer}[scheme](self, body), "wrong signature"
        backend = http.client.HTTPConnection(urllib.parse.urlsplit(BACKEND).netloc)
        backend.request(self.command, f"/{rest}", body, {"Content-Type": "application/json"})
        response = backend.getresponse()
        return response.status, response.read()

    def respond(self):
        try:
            status, body = self.route(self.rfile.read(int(self.headers.get("Content-Length", 0))))
        except Exception as error:
            status, body = 401, json.dumps({"message": repr(error)}).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST = do_PATCH = do_DELETE = respond


for algorithm, (key, form) in KEYS.items():
    pathlib.Path(DATA, f"{algorithm}.pem").write_bytes(key.private_bytes(Encoding.PEM, form, NoEncryption()))
http.server.ThreadingHTTPServer(("127.0.0.1", int(PORT)), Gateway).serve_forever()
