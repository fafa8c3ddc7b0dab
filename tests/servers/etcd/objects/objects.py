"""etcd: user, role, a role's permission, lease, key. Every operation is a POST, and no read repeats the name. Keys are base64."""
import base64
import pathlib

from judge import Object, Server, client


def b64(text):
    return base64.b64encode(text.encode()).decode()


def server(env, mode):
    url = env["BASE_URL"]
    name, password = env["LOGIN"].split(":")

    def login(name, password):
        return client(url, {})("POST", "/v3/auth/authenticate", {"name": name, "password": password})[1].get("token")

    api = client(url, {"Authorization": login(name, password)})

    def post(path, **body):
        status, answer = api("POST", "/v3/" + path, body)
        assert status == 200 or "not found" in str(answer) or "already exists" in str(answer), (path, status, answer)
        return answer if status == 200 else None

    def census():
        return post("auth/user/list")["users"], post("auth/role/list")["roles"], post("lease/leases").get("leases"), post("kv/range", key="AA==", range_end="AA==").get("kvs")

    post("auth/role/add", name="resident"), post("auth/user/add", name="resident", password="resident-1"), post("kv/put", key=b64("/resident"), value=b64("kept"))

    def user(password, *roles):
        hcl = f'name = "bob"\npassword = "{password}"\nroles = [' + ", ".join(f'"{role}"' for role in roles) + "]"
        return hcl, lambda o: set(o.get("roles", ())) == set(roles) and bool(login("bob", password))

    def permission(kind):
        return f'name = "readers"\nkey = "{b64("/app")}"\nperm_type = "{kind}"', lambda o: o.get("permType", "READ") == kind

    def key(value, lease=None):
        return f'key = "{b64("/app/mode")}"\nvalue = "{b64(value)}"\n' + (f"lease = {lease}" if lease else ""), lambda o: (o["value"], o.get("lease")) == (b64(value), lease and str(lease))

    def objects():
        post("auth/role/add", name="readers"), post("auth/role/add", name="writers"), post("lease/grant", ID=77, TTL=7200)
        return {
            "user": Object(
                "etcd_user", lambda: post("auth/user/get", name="bob"), lambda _: post("auth/user/delete", name="bob"), lambda _: "bob",
                create=user("pw-long-1", "readers"), update=user("pw-long-2", "writers"), drift=lambda _: post("auth/user/grant", user="bob", role="resident"), never_returned=("password",),
            ),
            "role": Object("etcd_role", lambda: post("auth/role/get", role="app"), lambda _: post("auth/role/delete", role="app"), lambda _: "app", create=('name = "app"', lambda o: True)),
            "permission": Object(
                "etcd_permission", lambda: next((each for each in post("auth/role/get", role="readers").get("perm", ()) if each["key"] == b64("/app")), None),
                lambda _: post("auth/role/revoke", role="readers", key=b64("/app")), lambda _: "readers/" + b64("/app"), create=permission("READ"), update=permission("READWRITE"),
                drift=lambda _: post("auth/role/grant", name="readers", perm={"key": b64("/app"), "permType": "READ"}),
            ),
            "lease": Object(
                "etcd_lease", lambda: (found := post("lease/timetolive", ID=4711)) and (found if found["TTL"] != "-1" else None), lambda _: post("lease/revoke", ID=4711), lambda _: "4711",
                create=("id = 4711\nttl = 3600", lambda o: o["grantedTTL"] == "3600"),
            ),
            "key": Object(
                "etcd_key", lambda: post("kv/range", key=b64("/app/mode")).get("kvs", [None])[0], lambda _: post("kv/deleterange", key=b64("/app/mode")), lambda o: o["key"],
                create=key("dark", 77), update=key("light", 77), remove=key("light"), drift=lambda _: post("kv/put", key=b64("/app/mode"), value=b64("eve")),
            ),
        }

    return Server(url, pathlib.Path(env["DOCUMENT"]).read_bytes, {"ETCD_ENDPOINT": url, "ETCD_USERNAME": name, "ETCD_PASSWORD": password}, objects, census=census)
