//! Validates a resource's import formats, resource identity, state upgrades and former names.

use super::findings::{Fault, Findings, fault};
use crate::diagnostic::nearest;
use crate::model::{LAST_VERSION, Presence, Resource, import_names};
use crate::naming;

pub(super) fn check(name: &str, resource: &Resource, findings: &mut Findings) {
    super::layout::check(name, resource, findings);
    let state = &resource.state;
    for format in &state.import_formats {
        let names = import_names(format).map_err(fault);
        if let Err((why, fix)) = names.and_then(|names| identifies(&names, resource)) {
            let fix = fix.map(|fix| format!("; {fix}")).unwrap_or_default();
            let what = format!("`{format}` cannot be an import format: {why}{fix}");
            findings.add(name, "import", &what);
        }
    }
    if let Err((why, fix)) = identity(resource) {
        let what = format!("its resource identity is invalid: {why}");
        findings.add_with_fix(name, "identity", &what, fix.as_deref());
    }
    if !(0..=LAST_VERSION).contains(&resource.schema_version) {
        findings.add(
            name,
            "schema_version",
            &format!("the schema version must be between 0 and {LAST_VERSION}"),
        );
    }
    let mut before = 0;
    for upgrade in &state.upgrades {
        if upgrade.version <= before || upgrade.version > resource.schema_version {
            findings.add(
                name,
                "upgrades",
                "upgrades must ascend from 1 to `schema_version`",
            );
        }
        before = upgrade.version;
        if let Some(step) = upgrade.steps().find(|step| !step.is_well_formed()) {
            let what = format!(
                "the step for `{}` needs attribute paths, and cannot move a value out of a map",
                step.source()
            );
            findings.add(name, "upgrades", &what);
        }
    }
    for former in &state.moved_from {
        if former == name || !naming::is_type_name(former) {
            findings.add(
                name,
                "moved_from",
                &format!("`{former}` cannot be its former name"),
            );
        }
    }
}

fn identity(resource: &Resource) -> Result<(), Fault> {
    let names: Vec<&str> = resource.state.identity.iter().map(String::as_str).collect();
    for (index, name) in names.iter().enumerate() {
        match resource.attributes.find_single(name) {
            _ if names[..index].contains(name) => {
                return Err(fault(format!("it names `{name}` twice")));
            }
            Some(one) if one.sensitive => return Err(fault(format!("`{name}` is sensitive"))),
            Some(one) if one.presence == Presence::Optional => {
                return Err(fault(format!("`{name}` may be null")));
            }
            _ => {}
        }
    }
    if names.is_empty() {
        Ok(())
    } else {
        identifies(&names, resource)
    }
}

/// Checks that these attributes are enough to read the object.
fn identifies(names: &[&str], resource: &Resource) -> Result<(), Fault> {
    for name in names {
        let Some(one) = resource.attributes.find_single(name) else {
            let near = nearest(resource.attributes.keys(), name);
            let fix = near.map(|near| format!("did you mean `{near}`?"));
            return Err((format!("there is no attribute `{name}`"), fix));
        };
        if !one.kind.is_scalar() || one.write_only || one.presence == Presence::Constant {
            return Err(fault(format!(
                "`{name}` is not a scalar stored in the state"
            )));
        }
    }
    let is_known = |name: &str| names.contains(&name) || resource.from_provider.contains_key(name);
    match resource.import.iter().find(|name| !is_known(name)) {
        Some(name) => Err(fault(format!("reading the object needs `{name}`"))),
        None => Ok(()),
    }
}
