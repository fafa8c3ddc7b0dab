//! Properties that would have one Terraform name: which one is kept, and what is said of it.
//!
//! This is a warning, because real documents have such pairs (GitHub's `+1` and `-1`).

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::json_pointer;
use crate::mapping::{AttributeMapping, ResourceMapping};
use crate::source::Position;
use tfsdk_conventions::suggestion::Suggestion;

/// A property and the place of its name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Claim {
    pub wire: String,
    pub position: Position,
}

/// Two properties of one object that would be the same attribute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Collision {
    /// The attribute by its full name: `recipe.step_count`.
    pub address: String,
    pub kept: Claim,
    pub left: Claim,
}

/// Warns of what was left out. `resource` is the entry of the mapping that can decide.
pub fn report(collisions: Vec<Collision>, resource: Option<&str>, sink: &mut Sink) {
    for Collision {
        address,
        kept,
        left,
    } in collisions
    {
        let help = match resource {
            Some(resource) => {
                let path = match left.wire.contains('.') && !left.wire.starts_with('/') {
                    true => json_pointer::of(&[&left.wire]),
                    false => left.wire.clone(),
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
                    kept.wire, left.wire
                ),
            )
            .at(&left.position, "this one is left out")
            .at(&kept.position, "this one is kept")
            .help(help),
        );
    }
}

/// Tells of an attribute that the mapping calls as the block in which a resource has its timeouts.
pub fn timeouts(resource: &str, own: Option<&ResourceMapping>, sink: &mut Sink) {
    const NAME: &str = "timeouts";
    let Some(own) = own else { return };
    let renamed = |entry: &&AttributeMapping| entry.rename.as_deref() == Some(NAME);
    let Some(entry) = own.attributes.values().find(renamed) else {
        return;
    };
    let message = format!(
        "`{resource}` already has an attribute `{NAME}`, which holds its operation timeouts"
    );
    let told = Diagnostic::error(Code::NameCollision, message)
        .at(&entry.position.child("rename"), "renamed here");
    let first = own.waiting.timeouts.values().next();
    let told = match first {
        Some(limit) => told.at(&limit.position, "conflicts with this"),
        None => told,
    };
    sink.push(told.help("choose another name"));
}
