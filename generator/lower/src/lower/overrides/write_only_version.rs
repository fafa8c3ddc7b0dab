//! Adds the version attributes of write-only values (the mapping's `version`). Terraform does not store such a value,
//! so a change of its version triggers the update.

use super::renaming;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::mapping::ResourceMapping;
use crate::model::{Attribute, AttributeMap, Kind, PlanRule, Presence, Returned, Sent};
use std::collections::BTreeMap;

/// Adds the version attributes. Returns their addresses, by the address of each write-only attribute.
pub fn add(
    attributes: &mut AttributeMap,
    mapping: Option<&ResourceMapping>,
    sink: &mut Sink,
) -> BTreeMap<String, String> {
    let mut versions = BTreeMap::new();
    let Some(mapping) = mapping else {
        return versions;
    };
    for (address, entry) in &mapping.attributes {
        let Some(version) = &entry.version else {
            continue;
        };
        let steps: Vec<String> = renaming::followed(address, mapping)
            .split('.')
            .map(str::to_owned)
            .collect();
        match add_beside(attributes, &steps, version) {
            Ok(()) => {
                let around = &steps[..steps.len() - 1];
                let mut number = around.to_vec();
                number.push(version.clone());
                versions.insert(steps.join("."), number.join("."));
            }
            // An unknown address is reported elsewhere.
            Err(Refusal::Unknown) => {}
            Err(Refusal::Taken) => sink.push(
                Diagnostic::error(
                    Code::NameCollision,
                    format!("attribute `{version}` already exists beside `{address}`"),
                )
                .at(&entry.position.child("version"), "named here")
                .help("choose another name"),
            ),
            Err(Refusal::Unsupported(why, help)) => sink.push(
                Diagnostic::error(
                    Code::ModelInvariant,
                    format!("`{address}` cannot have a version: {why}"),
                )
                .at(&entry.position.child("version"), "requested here")
                .help(help),
            ),
        }
    }
    versions
}

enum Refusal {
    Unknown,
    Taken,
    Unsupported(&'static str, &'static str),
}

fn add_beside(
    attributes: &mut AttributeMap,
    steps: &[String],
    version: &str,
) -> Result<(), Refusal> {
    let (first, rest) = steps.split_first().ok_or(Refusal::Unknown)?;
    let attribute = attributes.get_mut(first).ok_or(Refusal::Unknown)?;
    if !rest.is_empty() {
        return match &mut attribute.kind {
            _ if attribute.write_only => Err(Refusal::Unsupported(
                "it is inside a write-only attribute",
                "set `version` on the outermost write-only attribute",
            )),
            Kind::Object(inner) => add_beside(inner, rest, version),
            _ => Err(Refusal::Unsupported(
                "it is inside a list, set or map, whose elements can change position",
                "set `write_only` and `version` on the whole list, set or map",
            )),
        };
    }
    if !attribute.write_only {
        return Err(Refusal::Unsupported(
            "it is stored in the state, so Terraform already detects its changes",
            "remove `version`, or set `write_only`",
        ));
    }
    let replaces = attribute.sent == Sent::OnCreate;
    if attributes.contains_key(version) {
        return Err(Refusal::Taken);
    }
    let number = Attribute {
        presence: Presence::OptionalComputed,
        plan: PlanRule::KeepsPriorValue,
        sent: Sent::Never,
        returned: Returned::Never,
        replaces,
        description: format!(
            "The version of `{first}`, which Terraform does not store. It increases automatically when \
             that value changes. If you set it, change it to send a new value."
        ),
        reasons: vec![infer::reason("mapping.version", "the mapping sets it")].into(),
        wire: version.to_owned(),
        kind: Kind::Integer,
        ..Attribute::default()
    };
    attributes.insert(version.to_owned(), number);
    Ok(())
}
