"""LemonLDAP::NG: OIDC relying party, SAML service provider, CAS application, menu category, menu application. Flags come back as 0 and 1."""
import json
import pathlib

from judge import Object, Server, client

OIDC, SAML, CAS, CATEGORIES = "/providers/oidc/rp", "/providers/saml/sp", "/providers/cas/app", "/menu/cat"


def server(env, mode):
    url = env["BASE_URL"]
    api, planted = client(url + "/api/v1", {}), []

    def get(path):
        status, body = api("GET", path)
        assert status in (200, 404), (status, body)
        return body if status == 200 else None

    def make(path, **body):
        assert api("POST", path, body)[0] in (201, 409)

    def census():
        found = {path: sorted(get(path + "/findByConfKey?pattern=*"), key=lambda o: o["confKey"]) for path in (OIDC, SAML, CAS, CATEGORIES)}
        return found, [sorted(get("/menu/app/" + each["confKey"]), key=lambda o: o["confKey"]) for each in found[CATEGORIES]]

    make(OIDC, confKey="resident", clientId="resident", redirectUris=["https://resident.invalid/"])
    make(SAML, confKey="resident", metadata='<EntityDescriptor entityID="urn:resident"/>')
    make(CAS, confKey="resident", options={"service": ["https://resident.invalid/"]})

    def at(kind, path, import_id="wiki", **steps):
        path += "/wiki"
        drift = steps.pop("drift")
        return Object("llng_" + kind, lambda: get(path), lambda _: (planted.clear(), api("DELETE", path)), lambda _: import_id, drift=lambda _: api("PATCH", path, drift), **steps)

    def free(name, value):
        return f"{name} = jsonencode({json.dumps(value)})\n"

    def oidc(uri, pkce, label, **exported):
        hcl = f'conf_key = "wiki"\nclient_id = "wiki"\nredirect_uris = ["{uri}"]\n' + free("exported_vars", exported)
        hcl += f'options = {{\nclient_secret = "s3cr3t-1"\nrequire_pkce = {json.dumps(pkce)}\n' + (f'display_name = "{label}"\n' if label else "") + "}"
        return hcl, lambda o: (o["redirectUris"], o["exportedVars"], o["options"]["clientSecret"], bool(int(o["options"]["requirePKCE"])), o["options"].get("displayName") or None) == ([uri], exported, "s3cr3t-1", pkce, label)

    def saml(entity, once, rule, **macros):
        metadata = f'<EntityDescriptor entityID="{entity}"/>'
        hcl = f'conf_key = "wiki"\nmetadata = {json.dumps(metadata)}\n' + free("macros", macros) + f"options = {{\none_time_use = {json.dumps(once)}\n" + (f'rule = "{rule}"\n' if rule else "") + "}"
        return hcl, lambda o: (o["metadata"], o["macros"], bool(int(o["options"].get("oneTimeUse", 0))), o["options"].get("rule") or None) == (metadata, macros, once, rule)

    def cas(service, attribute, **exported):
        hcl = 'conf_key = "wiki"\n' + free("exported_vars", exported) + "options = {\n" + free("service", [service]) + (f'user_attribute = "{attribute}"\n' if attribute else "") + "}"
        return hcl, lambda o: (o["options"]["service"], o["exportedVars"], o["options"].get("userAttribute") or None) == ([service], exported, attribute)

    def keeps_its_application():
        """Someone else puts an application into the new category; no update of the category may remove it."""
        if not planted:
            planted.append(make("/menu/app/wiki", confKey="inside", options={"name": "Inside"}))
        return get("/menu/app/wiki/inside") is not None

    def category(name, order):
        return f'conf_key = "wiki"\ncatname = "{name}"\norder = {order}', lambda o: (o["catname"], o.get("order")) == (name, order) and keeps_its_application()

    def application(name, order, description):
        hcl = f'cat = "parent"\nconf_key = "wiki"\norder = {order}\noptions = {{\nname = "{name}"\nuri = "https://wiki.invalid/"\n' + (f'description = "{description}"\n' if description else "") + "}"
        return hcl, lambda o: (o["order"], o["options"]["name"], o["options"]["uri"], o["options"].get("description") or None) == (order, name, "https://wiki.invalid/", description)

    def objects():
        make(CATEGORIES, confKey="parent", catname="Parent")
        a, b = "https://a.invalid/", "https://b.invalid/"
        return {
            "oidc_rp": at(
                "provider_oidc_rp", OIDC, create=oidc(a, True, "Wiki", email="mail", name="cn"), update=oidc(b, False, "Docs", email="mail"), remove=oidc(b, False, None, email="mail"),
                drift={"exportedVars": {"email": "uid"}},
            ),
            "saml_sp": at(
                "provider_saml_sp", SAML, create=saml("urn:a", True, "1", one="1", two="2"), update=saml("urn:b", False, "0", one="1"), remove=saml("urn:b", False, None, one="1"),
                drift={"macros": {"one": "9"}},
            ),
            "cas_app": at("ca_app", CAS, create=cas(a, "uid", mail="mail", cn="cn"), update=cas(b, "mail", mail="mail"), remove=cas(b, None, mail="mail"), drift={"options": {"service": [a]}}),
            "menu_category": at("menu_cat", CATEGORIES, create=category("Wiki", 5), update=category("Docs", 6), drift={"catname": "Eve"}),
            "menu_application": at(
                "menu_app", "/menu/app/parent", "parent/wiki", create=application("Wiki", 1, "Pages"), update=application("Docs", 2, "Texts"), remove=application("Docs", 2, None), drift={"order": 9}
            ),
        }

    return Server(url, pathlib.Path(env["DOCUMENT"]).read_bytes, {"LLNG_ENDPOINT": url}, objects, census=census)
