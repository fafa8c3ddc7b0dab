"""Issues the access token `verified` for DATA/valid.jwt, and none for DATA/expired.jwt.

Authlib's server judges client assertions and JWT grants (RFC 7523). It has no token exchange (RFC 8693), so such a request
must equal the one that google-auth's client builds.
"""

import pathlib
import sys
import time
import types
import urllib.parse

import flask
from authlib.integrations.flask_oauth2 import AuthorizationServer
from authlib.oauth2 import rfc6749, rfc7523
from google.auth import external_account
from google.oauth2 import sts
from joserfc import jwk, jwt

PORT, DATA = sys.argv[1:]
KEY = jwk.ECKey.generate_key()


class Client(rfc6749.ClientMixin):
    def get_client_id(self):
        return "pipeline"

    def get_jwks(self):
        return jwk.KeySet([KEY])

    def get_allowed_scope(self, scope):
        return scope or ""

    def check_endpoint_auth_method(self, method, _endpoint):
        return method == "client_assertion_jwt"

    def check_grant_type(self, _grant_type):
        return True


class Assertion(rfc7523.JWTBearerClientAssertion):
    def get_audiences(self):
        return ["api"]


class Credentials(rfc6749.ClientCredentialsGrant):
    TOKEN_ENDPOINT_AUTH_METHODS = ["client_assertion_jwt"]


class Bearer(rfc7523.JWTBearerGrant):
    def get_audiences(self):
        return ["api"]

    def resolve_issuer_client(self, _issuer):
        return Client()

    def authenticate_user(self, subject):
        return subject

    def has_granted_permission(self, _client, _user):
        return True


def reference_exchange():
    sent = []

    def record(body, **_):
        sent.extend(urllib.parse.parse_qsl(body.decode()))
        return types.SimpleNamespace(status=200, data=b"{}")

    subject = pathlib.Path(DATA, "valid.jwt").read_text()
    sts.Client(flask.request.url).exchange_token(
        record, external_account._STS_GRANT_TYPE, subject, "urn:ietf:params:oauth:token-type:jwt", audience="api", scopes=["a", "b"]
    )
    return sorted(sent)


app = flask.Flask(__name__)
app.config["OAUTH2_ACCESS_TOKEN_GENERATOR"] = lambda *_, **__: "verified"
server = AuthorizationServer(app, query_client=lambda _: Client(), save_token=lambda *_: None)
server.register_client_auth_method("client_assertion_jwt", Assertion(validate_jti=False))
server.register_grant(Credentials)
server.register_grant(Bearer)
app.get("/")(lambda: "ready")


@app.post("/token")
def token():
    if "subject_token" not in flask.request.form:
        return server.create_token_response()
    if sorted(flask.request.form.items(multi=True)) != reference_exchange():
        return {"error": "invalid_request"}, 400
    return {"access_token": "verified", "token_type": "Bearer"}


for name, lifetime in {"valid": 3600, "expired": -3600}.items():
    claims = {"iss": "pipeline", "sub": "pipeline", "aud": "api", "exp": int(time.time()) + lifetime}
    pathlib.Path(DATA, f"{name}.jwt").write_text(jwt.encode({"alg": "ES256"}, claims, KEY))
app.run("127.0.0.1", int(PORT))
