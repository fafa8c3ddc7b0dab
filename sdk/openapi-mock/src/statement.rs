//! Checks what a mapping states about a resource against the document: the mock follows only what the schemas allow.

use crate::description::{Claim, Need, Resource, Role, State};
use crate::document::Index;
use crate::pointer;
use crate::route::{Route, Verb, split};
use serde::ser::{Serialize, SerializeStruct, Serializer};

/// Something that a mapping states about the server, and that the document does not show.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Statement {
    /// The mapping key, such as `wait`.
    pub key: String,
    /// What it states.
    pub text: String,
    /// The address of the attribute that it is about.
    pub attribute: Option<String>,
    /// Why the mock does not follow it.
    pub obstacle: Option<String>,
    /// Whether that obstacle keeps the mock from following the resource's other statements.
    pub blocks_others: bool,
}

impl Serialize for Statement {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut fields = serializer.serialize_struct("Statement", 4)?;
        fields.serialize_field("key", &self.key)?;
        fields.serialize_field("states", &self.text)?;
        fields.serialize_field("followed", &self.obstacle.is_none())?;
        fields.serialize_field("reason", &self.obstacle)?;
        fields.end()
    }
}

/// Why the mock cannot follow a claim.
struct Obstacle {
    reason: String,
    /// Whether the document allows some of the claim's states.
    is_partial: bool,
}

impl From<String> for Obstacle {
    fn from(reason: String) -> Self {
        Self {
            reason,
            is_partial: false,
        }
    }
}

pub fn of(document: &Index, resource: &Resource) -> Vec<Statement> {
    let check = |claim: &Claim| {
        let mut needs = claim.needs.iter();
        let obstacle = needs.find_map(|need| check(document, need).err());
        Statement {
            key: claim.key.clone(),
            text: claim.text.clone(),
            attribute: claim.attribute.clone(),
            blocks_others: claim.is_essential
                && obstacle.as_ref().is_some_and(|found| !found.is_partial),
            obstacle: obstacle.map(|found| found.reason),
        }
    };
    let mut statements = Vec::from_iter(resource.claims.iter().map(check));
    // The first claim is that the operations belong together.
    if let Some((first, reason)) = statements.first_mut().zip(foreign_step(document, resource)) {
        (first.obstacle, first.blocks_others) = (Some(reason), true);
    }
    statements
}

fn check(document: &Index, need: &Need) -> Result<(), Obstacle> {
    let route = |operation: &str| {
        let missing = || format!("the document lacks `{operation}`");
        document.operation(operation).ok_or_else(missing)
    };
    match need {
        Need::Property { operation, state } => check_property(document, route(operation)?, state),
        Need::Header { operation, name } => {
            match document.may_send(route(operation)?, name, true) {
                true => Ok(()),
                false => {
                    Err(format!("the response of `{operation}` has no header `{name}`").into())
                }
            }
        }
        Need::Task(state) => {
            let mut reads = document.routes.iter().filter(|one| one.method == "GET");
            let is_task = |read: &Route| {
                let is_described = !document.body(read.success(false).1).is_open();
                (is_described || document.polls(read))
                    && check_property(document, read, state).is_ok()
            };
            match reads.any(is_task) {
                true => Ok(()),
                false => Err(format!("no response has these states at `{}`", state.at).into()),
            }
        }
        Need::Impossible(reason) => Err(reason.clone().into()),
    }
}

fn check_property(document: &Index, route: &Route, state: &State) -> Result<(), Obstacle> {
    let body = document.body(route.success(route.verb != Verb::Get).1);
    let (operation, at) = (route.name(), &state.at);
    let schema = pointer::schema_at(&body, document.inside_envelope(at))
        .filter(|schema| !schema.flag("writeOnly"))
        .ok_or_else(|| format!("the response of `{operation}` has no `{at}`"))?;
    let is_excluded = |value: &&String| pointer::allowed(&schema, value).is_none();
    let excluded = Vec::from_iter(state.values.iter().filter(is_excluded));
    match excluded.first() {
        None => Ok(()),
        Some(value) => Err(Obstacle {
            reason: format!("in the response of `{operation}`, `{at}` cannot be `{value}`"),
            is_partial: excluded.len() < state.values.len(),
        }),
    }
}

/// Finds a step that the document gives to another collection, while the create's own items have such an operation.
fn foreign_step(document: &Index, resource: &Resource) -> Option<String> {
    let create = document.operation(&resource.steps.first()?.operation)?;
    let own_item = document.child(create)?;
    let mut steps = resource.steps.iter();
    steps.find_map(|step| {
        let route = document.operation(&step.operation)?;
        let other = document.route(Verb::Post, split(&route.shape).0)?;
        let is_foreign = matches!(step.role, Role::Read | Role::Delete)
            && route.is_item()
            && other.shape != create.shape
            && other.noun() != create.noun()
            && document.route(route.verb, &own_item.shape).is_some();
        is_foreign.then(|| format!("`{}` belongs to `{}`", route.name(), other.name()))
    })
}
