//! Runs a resource's lifecycle test on a real server: gives its objects unique names, first creates the objects that it
//! refers to, and destroys them all afterwards.

use crate::driver::Harness;
use crate::lifecycle::{Lifecycle, Subject};
use crate::sweep::PREFIX;
use crate::{Case, Checks, Failure, OVERRIDES, Report, Test, UNIQUE, Values};
use serde_json::{Value as Json, json};
use std::error::Error;
use std::hash::{BuildHasher, RandomState};
use std::path::Path;
use tfsdk_cases::{Live, attribute};
use tfsdk_testing::{Core, Instance};

pub(crate) async fn run(
    test: Test<'_>,
    case: &Case,
    binary: &Path,
) -> Result<Report, Box<dyn Error>> {
    let urls = other_urls(test.checks)?;
    let mut objects = Vec::new();
    if let Err(reason) = add_with_dependencies(test, test.type_name, &[], &mut objects) {
        return Ok(Report::skipped(&reason));
    }
    let (Some((_, own)), parents) = (objects.pop(), objects) else {
        return Err("there is no such case".into());
    };
    let urls = urls.iter().map(|(name, url)| (*name, &**url));
    let environment = Vec::from_iter(urls.chain([crate::WITHOUT_OLD_PROVIDER_ENV]));
    let mut core = Core::start_with(binary, &environment).await?;
    core.configure(json!({})).await?;
    let mut driver = Harness {
        core,
        address: address(test.type_name),
    };
    let result = match create(&mut driver.core, &parents).await {
        Ok(()) => {
            let case = Case {
                create: resolved(&driver.core, own.create),
                update: resolved(&driver.core, own.update),
                ..case.clone()
            };
            let subject = Subject {
                case: &case,
                checks: test.checks.resources.get(test.type_name),
                mock: None,
            };
            Ok(Lifecycle::new(subject, &mut driver).run(test.limit).await)
        }
        Err(error) => Err(error),
    };
    let created = parents
        .iter()
        .map(|(name, _)| *name)
        .chain([test.type_name]);
    let remaining = destroy(&mut driver.core, created.rev()).await;
    let _ = driver.core.shut_down().await;
    match result {
        Ok(mut report) => {
            report.remaining = remaining;
            Ok(report)
        }
        Err(error) => Err([vec![error], remaining].concat().join("\n").into()),
    }
}

/// Points the provider's other, unset URL variables at the test endpoint, so that no request goes to a host named in
/// the OpenAPI document.
fn other_urls(checks: &Checks) -> Result<Vec<(&str, String)>, String> {
    let variable = |name: &str| std::env::var(name).ok().filter(|value| !value.is_empty());
    let endpoint = variable(&checks.endpoint).ok_or_else(|| {
        format!(
            "{} is not set; a test on a real server never uses the document's URL",
            checks.endpoint
        )
    })?;
    let origin = endpoint
        .splitn(4, '/')
        .take(3)
        .collect::<Vec<_>>()
        .join("/");
    let unset = checks
        .other_urls
        .iter()
        .filter(|(name, _)| variable(name).is_none());
    Ok(unset
        .map(|(name, path)| (name.as_str(), format!("{origin}{path}")))
        .collect())
}

fn address(type_name: &str) -> String {
    format!("{type_name}.test")
}

/// Appends the case of `type_name`, after those that it refers to. The error is why it cannot run.
fn add_with_dependencies<'a>(
    test: Test<'a>,
    type_name: &str,
    referrers: &[&str],
    objects: &mut Vec<(&'a str, Case)>,
) -> Result<(), String> {
    if objects.iter().any(|(name, _)| *name == type_name) {
        return Ok(());
    }
    if referrers.contains(&type_name) {
        return Err(format!("the references of `{type_name}` form a cycle"));
    }
    let (name, case) = (test.cases.resources.get_key_value(type_name))
        .ok_or_else(|| format!("the provider has no resource `{type_name}`"))?;
    if let Some(reason) = &case.skip {
        return Err(format!("it needs `{name}`, which is skipped: {reason}"));
    }
    let checks = test.checks.resources.get(name);
    let live = checks
        .and_then(|checks| checks.live.as_ref())
        .ok_or_else(|| {
            format!(
                "a test of `{name}` could change or leave objects on a real server; \
             `live: {{}}` in {OVERRIDES} allows it"
            )
        })?;
    let case = with_live_values(case, live);
    for value in case.create.values().chain(case.update.values()) {
        if let Some((parent, _)) = reference(value) {
            add_with_dependencies(test, parent, &[referrers, &[type_name]].concat(), objects)?;
        }
    }
    objects.push((name, case));
    Ok(())
}

/// The case with the values for a real server, and a unique prefix in its names.
fn with_live_values(case: &Case, live: &Live) -> Case {
    let unique_marker = unique_marker();
    let mut case = case.clone();
    case.create.extend(live.values.clone());
    case.create.retain(|_, value| !value.is_null());
    case.update
        .retain(|name, _| !live.values.contains_key(name));
    let mut create = Json::from(case.create);
    let mut update = Json::from(case.update);
    for path in &live.names {
        let is_renamed = *attribute(&update, path) != *attribute(&create, path);
        for (values, suffix) in [
            (&mut create, ""),
            (&mut update, if is_renamed { "-2" } else { "" }),
        ] {
            if let Some(Json::String(name)) = attribute_mut(values, path) {
                *name = prefixed(name, suffix);
            }
        }
    }
    [case.create, case.update] = [create, update].map(|mut values| {
        replace(&mut values, UNIQUE, &unique_marker);
        values.as_object().cloned().unwrap_or_default()
    });
    case
}

/// The test prefix and five random characters. Few APIs limit a name to less.
fn unique_marker() -> String {
    let random = RandomState::new();
    let letters =
        (0..5).filter_map(|index| char::from_digit(random.hash_one(index) as u32 % 36, 36));
    PREFIX.chars().chain(letters).collect()
}

/// A plain word is replaced, which keeps the name short. A host name or an e-mail address keeps its format.
fn prefixed(name: &str, suffix: &str) -> String {
    let is_plain = |letter: char| letter.is_alphanumeric() || "-_ ".contains(letter);
    match name {
        _ if name.contains('{') => name.to_owned(),
        _ if name.chars().all(is_plain) => format!("{UNIQUE}{suffix}"),
        _ => format!("{UNIQUE}-{name}"),
    }
}

fn attribute_mut<'a>(object: &'a mut Json, path: &str) -> Option<&'a mut Json> {
    path.split('.').try_fold(object, |value, name| match value {
        Json::Array(block) => block.first_mut()?.get_mut(name),
        _ => value.get_mut(name),
    })
}

/// Replaces `placeholder` in every string of `value`.
pub(crate) fn replace(value: &mut Json, placeholder: &str, with: &str) {
    match value {
        Json::String(text) => *text = text.replace(placeholder, with),
        Json::Array(all) => all
            .iter_mut()
            .for_each(|one| replace(one, placeholder, with)),
        Json::Object(all) => all
            .values_mut()
            .for_each(|one| replace(one, placeholder, with)),
        _ => {}
    }
}

/// The type name and the attribute of `{acme_team.id}`.
fn reference(value: &Json) -> Option<(&str, &str)> {
    let inner = value.as_str()?.strip_prefix('{')?.strip_suffix('}')?;
    let is_path = inner
        .chars()
        .all(|one| one.is_ascii_alphanumeric() || "_.".contains(one));
    inner.split_once('.').filter(|_| is_path)
}

fn resolved(core: &Core, mut values: Values) -> Values {
    for value in values.values_mut() {
        if let Some((parent, path)) = reference(value) {
            let state = core.state(&address(parent)).map(Instance::json);
            *value = attribute(&state.unwrap_or_default(), path).clone();
        }
    }
    values
}

async fn create(core: &mut Core, parents: &[(&str, Case)]) -> Result<(), String> {
    for (name, case) in parents {
        let config = resolved(core, case.create.clone());
        if let Err(failure) = core.apply(&address(name), config.into()).await {
            let detail = Failure::from(failure).detail;
            return Err(format!(
                "cannot create the `{name}` that it needs: {detail}"
            ));
        }
    }
    Ok(())
}

/// Destroys the objects that are in the state, and describes those that remain.
async fn destroy(core: &mut Core, type_names: impl Iterator<Item = &str>) -> Vec<String> {
    let mut remaining = Vec::new();
    for name in type_names {
        if core.state(&address(name)).is_some()
            && let Err(failure) = core.destroy(&address(name)).await
        {
            let detail = Failure::from(failure).detail;
            remaining.push(format!("a `{name}` remains on the server: {detail}"));
        }
    }
    remaining
}
