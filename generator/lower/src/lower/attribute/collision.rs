//! Reports properties of one object that map to the same Terraform name. One is kept and the other is dropped.
//!
//! This is a warning, because real documents have such pairs (GitHub's `+1` and `-1`).

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::json_pointer;
use crate::mapping::{AttributeMapping, ResourceMapping};
use crate::source::Position;
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::suggestion::Suggestion;

/// A property that claims an attribute name: its name in the API, and its source location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Claim {
    pub wire: String,
    pub position: Position,
}

/// Two properties of one object that would be the same attribute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Collision {
    /// The attribute's dotted address: `recipe.step_count`.
    pub address: String,
    pub kept: Claim,
    pub dropped: Claim,
}

/// Warns of each dropped property. `resource` is the mapping entry in which the user can choose the other one.
pub fn report(collisions: Vec<Collision>, resource: Option<&str>, sink: &mut Sink) {
    for Collision {
        address,
        kept,
        dropped,
    } in collisions
    {
        let help = match resource {
            Some(resource) => {
                let path = match dropped.wire.contains('.')
                    && !PropertyPath::new(&dropped.wire).is_pointer()
                {
                    true => json_pointer::of(&[&dropped.wire]),
                    false => dropped.wire.clone(),
                };
                let line = |address: &str| {
                    Suggestion::attribute(resource, address).set("from", path.as_str())
                };
                format!(
                    "to use the other property, write {} in the mapping; to keep both, write {}",
                    line(&address),
                    line(&format!("{address}_2"))
                )
            }
            None => "if you need the other property, remove the first with an overlay".to_owned(),
        };
        sink.push(
            Diagnostic::warning(
                Code::NameCollision,
                format!(
                    "the properties `{}` and `{}` would both be the attribute `{address}`",
                    kept.wire, dropped.wire
                ),
            )
            .at(&dropped.position, "this one is left out")
            .at(&kept.position, "this one is kept")
            .help(help),
        );
    }
}

/// Reports an attribute that the mapping renames to `timeouts`, the name of the resource's timeouts block.
pub fn timeouts(resource: &str, entry: Option<&ResourceMapping>, sink: &mut Sink) {
    const NAME: &str = "timeouts";
    let Some(entry) = entry else { return };
    let renamed = |attribute: &&AttributeMapping| attribute.rename.as_deref() == Some(NAME);
    let Some(attribute) = entry.attributes.values().find(renamed) else {
        return;
    };
    let message = format!(
        "`{resource}` already has an attribute `{NAME}`, which holds its operation timeouts"
    );
    let error = Diagnostic::error(Code::NameCollision, message)
        .at(&attribute.position.child("rename"), "renamed here");
    let first = entry.waiting.timeouts.values().next();
    let error = match first {
        Some(limit) => error.at(&limit.position, "conflicts with this"),
        None => error,
    };
    sink.push(error.help("choose another name"));
}
