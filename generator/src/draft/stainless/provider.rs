//! Converts the provider settings of a `stainless.yml` to the mapping: name, server, credentials and HTTP settings.

use super::config::Value;
use super::notes::Notes;
use crate::draft::annotations::number;
use crate::draft::node::Node;
use crate::naming;
use crate::openapi::{Api, Mechanism, SecurityScheme};
use crate::report::Analysis;
use crate::source::Tree;

pub fn name(config: &Value<'_>) -> Option<String> {
    let stated = config.get("targets").get("terraform").get("provider_name");
    let name = stated
        .text()
        .or(config.get("organization").get("name").text())?;
    let name = match naming::is_provider_name(name) {
        true => name.to_owned(),
        false => naming::provider(name),
    };
    naming::is_provider_name(&name).then_some(name)
}

pub fn import(root: &mut Node, config: &Value<'_>, analysis: &Analysis, notes: &mut Notes) {
    notes.others(
        config,
        &[
            "client_settings",
            "environments",
            "openapi",
            "organization",
            "pagination",
            "resources",
            "security",
            "security_schemes",
            "settings",
            "targets",
        ],
    );
    notes.others(&config.get("openapi"), &[]);
    for (key, _) in config.get("organization").members() {
        if key != "name" {
            notes.sdk_only(&format!("organization.{key}"));
        }
    }
    let provider = root.entry("provider");
    target(
        provider,
        &config.get("targets"),
        &analysis.model.name,
        notes,
    );
    for (index, (name, url)) in config.get("environments").members().iter().enumerate() {
        match url.text().filter(|_| index == 0) {
            Some(url) => provider.entry("server").entry("url").text(url),
            None => notes.lose(
                url,
                format!("environment `{name}`: users set `endpoint` instead"),
            ),
        }
    }
    let client = config.get("client_settings");
    for (name, option) in client.get("opts").members() {
        client_option(provider, name, &option, &analysis.api, notes);
    }
    http(provider, &client, notes);
    let settings = config.get("settings");
    let mut carried = Vec::new();
    if let [Tree::String(field)] = settings.get("unwrap_response_fields").tree.elements() {
        root.entry("defaults").entry("unwrap").text(field);
        carried.push("unwrap_response_fields");
    }
    notes.others(&settings, &carried);
}

fn target(provider: &mut Node, targets: &Value<'_>, name: &str, notes: &mut Notes) {
    for (key, _) in targets.members() {
        if key != "terraform" {
            notes.sdk_only(&format!("targets.{key}"));
        }
    }
    let target = targets.get("terraform");
    notes.others(&target, &["options", "production_repo", "provider_name"]);
    notes.others(&target.get("options"), &["infer_all_services"]);
    let stated = target.get("provider_name");
    if let Some(old) = stated.text().filter(|old| *old != name) {
        notes.lose(
            &stated,
            format!("the provider is named `{name}`, not `{old}`"),
        );
    }
    provider.entry("name").text(name);
    // The registry's namespace is the owner of the repository.
    let registry = provider.entry("registry");
    match target
        .get("production_repo")
        .text()
        .and_then(|repository| repository.split_once('/'))
    {
        Some((owner, _)) => registry.text(&format!("{}/{name}", owner.to_lowercase())),
        None => registry.suggested().text(&format!("your-namespace/{name}")),
    }
}

/// Why an entry of `auth` for `scheme` would send the credential as a bearer token instead.
fn obstacle(api: &Api, scheme: &str) -> Option<&'static str> {
    match api.security_schemes.get(scheme) {
        None => Some("is not defined"),
        _ if api.mechanism(scheme) == Some(Mechanism::Digest) => None,
        Some(SecurityScheme::Certificate | SecurityScheme::Other(_)) => Some("cannot be converted"),
        Some(_) => None,
    }
}

fn client_option(
    provider: &mut Node,
    name: &str,
    option: &Value<'_>,
    api: &Api,
    notes: &mut Notes,
) {
    let (auth, variable) = (option.get("auth"), option.get("read_env").text());
    let mut carried = vec!["type", "read_env"];
    if let Some(scheme) = auth.get("security_scheme").text() {
        if let Some(obstacle) = obstacle(api, scheme) {
            let note = format!(
                "client option `{name}`: security scheme `{scheme}` {obstacle}; see `provider.auth` in the mapping reference"
            );
            return notes.lose(option, note);
        }
        // The options of one scheme, such as a user name and a password, share an entry.
        let role = auth.get("role").text().filter(|role| *role != "value");
        let key = role.map_or(name, |_| scheme);
        let entry = provider
            .entry("auth")
            .entry(&naming::attribute(key).unwrap_or_else(|_| key.to_owned()));
        entry.entry("scheme").text(scheme);
        match (role, variable) {
            (Some(role), Some(variable)) => entry.entry("env").entry(role).text(variable),
            (None, Some(variable)) => entry.entry("env").text(variable),
            (_, None) => {}
        }
        if let Some(role) = role.filter(|role| *role != name) {
            notes.lose(option, format!("client option `{name}` is named `{role}`"));
        }
        notes.others(&auth, &["role", "security_scheme"]);
        carried.push("auth");
    } else if let Some(parameter) = option.get("send_as_path_param").text() {
        let entry = provider.entry("parameters").entry(parameter);
        match variable {
            Some(variable) => entry.text(variable),
            None => entry.raw("{}"),
        }
        carried.push("send_as_path_param");
    } else if let Some(name) = option.get("server_variable").text() {
        let entry = provider.entry("server").entry("variables").entry(name);
        for (key, value) in [("default", option.get("default").text()), ("env", variable)] {
            if let Some(value) = value {
                entry.entry(key).text(value);
            }
        }
        carried.extend(["server_variable", "default"]);
    } else {
        let advice =
            "see `provider.extra_headers` and `provider.arguments` in the mapping reference";
        return notes.lose(option, format!("client option `{name}`: {advice}"));
    }
    notes.others(option, &carried);
}

fn http(provider: &mut Node, client: &Value<'_>, notes: &mut Notes) {
    let mut carried = vec!["opts", "default_headers"];
    for (name, value) in client.get("default_headers").members() {
        match value.tree {
            Tree::String(text) | Tree::Number(text) => {
                provider.entry("headers").entry(name).text(text)
            }
            _ => notes.lose(&value, format!("header `{name}` is not a string")),
        }
    }
    let timeout = client.get("default_timeout").tree;
    if let Some(timeout) = duration(timeout.get("value").unwrap_or(timeout)) {
        provider.entry("http").entry("timeout").text(&timeout);
        carried.push("default_timeout");
    }
    let retries = client.get("default_retries");
    if let Some(max) = number(retries.get("max_retries").tree) {
        provider
            .entry("http")
            .entry("retry")
            .entry("max")
            .raw(&max.to_string());
        notes.others(&retries, &["max_retries"]);
        carried.push("default_retries");
    }
    notes.others(client, &carried);
}

/// Converts milliseconds, or ISO 8601 such as `PT1M30S`, to a duration of the mapping.
fn duration(stated: &Tree) -> Option<String> {
    match number(stated) {
        Some(milliseconds) if milliseconds % 1000 == 0 => Some(format!("{}s", milliseconds / 1000)),
        Some(milliseconds) => Some(format!("{milliseconds}ms")),
        None => Some(stated.as_str()?.strip_prefix("PT")?.to_ascii_lowercase()),
    }
}
