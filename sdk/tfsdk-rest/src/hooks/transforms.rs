//! The hooks and expressions of one type, which `requests` and `responses` run at the same points.
//!
//! | Point | Expression | Hook |
//! | --- | --- | --- |
//! | The whole response | `OPERATION.from` | |
//! | The object in it | `from` | `after_read` |
//! | An attribute in it | `attributes.NAME.from` | `decode.NAME` |
//! | An attribute in a request | `attributes.NAME.to` | `encode.NAME` |
//! | The object in it | `to` | |
//! | The whole request | `OPERATION.to` | `before_OPERATION` |
//!
//! Where a point has both, the hook is the one nearer to the API.

use super::error_checks::is_check;
use super::expression::{Expression, PLAN, PRIOR, Variables};
use super::{BeforeCall, Convert, Known};
use crate::declaration::{self, Attribute, DataSource, Hooks, Operation, Resource};
use crate::value::places;
use tfsdk::Value;

/// The resource or data source that has the hooks.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Owner {
    Resource(&'static Resource),
    DataSource(&'static DataSource),
}

pub(crate) use declaration::Expressions;

/// What an operation is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Create,
    Read,
    Update,
    Delete,
    List,
    Find,
    /// By its index among the binding's.
    Then(usize),
}

impl Role {
    /// The start of the keys of its expressions.
    pub(super) fn key(self) -> String {
        let step = match self {
            Self::Create => "create",
            Self::Read => "read",
            Self::Update => "update",
            Self::Delete => "delete",
            Self::List => "list",
            Self::Find => "find",
            Self::Then(index) => return format!("then.{index}"),
        };
        step.to_owned()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Direction {
    From,
    To,
}

impl Direction {
    fn key(self) -> &'static str {
        match self {
            Self::From => "from",
            Self::To => "to",
        }
    }
}

impl Owner {
    pub(crate) fn expressions(self) -> Expressions {
        match self {
            Self::Resource(resource) => resource.binding.expressions,
            Self::DataSource(source) => source.expressions,
        }
    }

    pub(super) fn role(self, operation: &Operation) -> Option<Role> {
        let is = |own: &Operation| std::ptr::eq(own, operation);
        match self {
            Self::Resource(Resource { binding, .. }) => {
                let steps = [
                    (Role::Create, binding.create.as_ref()),
                    (Role::Update, binding.update.as_ref()),
                    (Role::Delete, binding.delete.as_ref()),
                    (Role::Read, binding.read.as_ref()),
                    (Role::List, binding.list.as_ref()),
                    (Role::Find, binding.find),
                ];
                let step = steps.into_iter().find(|(_, own)| own.is_some_and(is));
                let then = || binding.then.iter().position(|then| is(then.operation()));
                step.map(|(role, _)| role)
                    .or_else(|| then().map(Role::Then))
            }
            Self::DataSource(source) => match (source.lookup, source.search) {
                (_, Some(search)) if is(&search.list) => Some(Role::List),
                (declaration::Lookup::Many(_), _) => is(&source.read).then_some(Role::List),
                (declaration::Lookup::One, _) => is(&source.read).then_some(Role::Read),
            },
        }
    }
}

static NO_HOOKS: Hooks = declaration::hooks();

/// The hooks and expressions of a type, with the values of one RPC.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Transforms<'a> {
    pub(super) owner: Owner,
    pub(super) hooks: &'static Hooks,
    expressions: Expressions,
    pub(super) known: Known<'a>,
    /// Whether the responses are those of further reads, which are not the object.
    pub(super) is_for_parts: bool,
    /// Whether an attribute of a response is omitted if its conversion fails.
    pub(super) is_lenient: bool,
    runs_before_hooks: bool,
}

impl<'a> Transforms<'a> {
    /// `None` if the type has neither hooks nor expressions.
    pub(crate) fn new(owner: Owner, expressions: Expressions, known: Known<'a>) -> Option<Self> {
        let hooks = match owner {
            Owner::Resource(resource) => resource.hooks,
            Owner::DataSource(source) => source.hooks,
        };
        let converts = expressions.iter().any(|(key, _)| !is_check(key));
        (hooks.is_some() || converts).then_some(Self {
            owner,
            hooks: hooks.unwrap_or(&NO_HOOKS),
            expressions,
            known,
            is_for_parts: false,
            is_lenient: false,
            runs_before_hooks: true,
        })
    }

    pub(crate) fn known(self) -> Known<'a> {
        self.known
    }

    pub(crate) fn knowing<'b>(self, known: Known<'b>) -> Transforms<'b> {
        Transforms {
            owner: self.owner,
            hooks: self.hooks,
            expressions: self.expressions,
            known,
            is_for_parts: self.is_for_parts,
            is_lenient: self.is_lenient,
            runs_before_hooks: self.runs_before_hooks,
        }
    }

    /// The transforms of a refresh, which has no plan.
    pub(crate) fn as_in_refresh(self) -> Self {
        self.knowing(Known::nothing().prior(self.known.prior.value()))
    }

    /// Those of a read before an update. It is compared with the state, so a `from` must not show it in the plan's spelling.
    pub(crate) fn before_update(self) -> Self {
        let is_update = !self.known.prior.is_null() && !self.known.plan.is_null();
        if is_update && self.hooks.after_read.is_none() {
            self.as_in_refresh()
        } else {
            self
        }
    }

    pub(crate) fn without_hooks(mut self) -> Self {
        self.hooks = &NO_HOOKS;
        self
    }

    pub(crate) fn lenient(mut self) -> Self {
        self.is_lenient = true;
        self
    }

    pub(crate) fn for_parts(mut self) -> Self {
        self.is_for_parts = true;
        self.without_before_hooks()
    }

    pub(crate) fn without_before_hooks(mut self) -> Self {
        self.runs_before_hooks = false;
        self
    }

    /// Whether an expression for requests has `text` as a string of its own.
    pub(crate) fn has_literal(self, text: &str) -> bool {
        let literal = format!("\"{text}\"");
        let mut of_requests = self
            .all()
            .filter(|expression| expression.key.ends_with("to"));
        of_requests.any(|expression| expression.source.contains(&literal))
    }

    /// Whether an object is read in the same way whatever its state, so that one list can serve many refreshes.
    pub(crate) fn reads_alike(self) -> bool {
        let mut of_responses = self
            .all()
            .filter(|expression| expression.key.ends_with("from"));
        self.hooks.before_read.is_none()
            && self.hooks.before_list.is_none()
            && self.hooks.after_read.is_none()
            && !of_responses.any(|expression| expression.names(PRIOR) || expression.names(PLAN))
    }

    /// Whether a `from` may hide a part of the top-level attribute.
    pub(crate) fn may_hide_part_of(self, attribute: &Attribute) -> bool {
        let own = format!("attributes.{}.", attribute.name);
        let place = places::in_response(attribute);
        let property = place.rsplit('/').next().unwrap_or_default();
        let mut of_responses = self
            .all()
            .filter(|expression| expression.key.ends_with("from"));
        of_responses.any(|from| match from.key.starts_with("attributes.") {
            true => from.key.starts_with(&own),
            false => from.mentions(property),
        })
    }

    /// Whether the object may be anywhere in a response until it is transformed.
    pub(crate) fn may_unwrap(self) -> bool {
        self.hooks.after_read.is_some() || self.of_object(Direction::From).is_some()
    }

    /// Whether the API's JSON of the top-level attribute differs from the declared one.
    pub(crate) fn reshapes(self, name: &str) -> bool {
        let addresses = [Direction::From, Direction::To].map(|direction| self.addresses(direction));
        let mut addresses = addresses.iter().flatten();
        addresses.any(|address| address.split('.').next() == Some(name))
            || (self.all()).any(|expression| !expression.key.starts_with("attributes."))
    }

    /// The attributes of its objects.
    pub(super) fn attributes(self) -> &'static [Attribute] {
        match self.owner {
            Owner::Resource(resource) => resource.attributes,
            Owner::DataSource(source) => source.attributes,
        }
    }

    pub(super) fn variables(self) -> Variables<'a> {
        Variables {
            attributes: self.attributes(),
            known: self.known,
            arguments: &Value::Null,
            current: None,
        }
    }

    fn all(self) -> impl Iterator<Item = Expression> {
        let all = self.expressions.iter().filter(|(key, _)| !is_check(key));
        all.map(|(key, source)| Expression { key, source })
    }

    fn at(self, key: &str) -> Option<Expression> {
        self.all().find(|expression| expression.key == key)
    }

    pub(super) fn of_object(self, direction: Direction) -> Option<Expression> {
        self.at(direction.key())
    }

    /// Whether an expression takes the object with its further reads. An `after_read` hook before it gets only the main read.
    pub(crate) fn takes_further_reads(self) -> bool {
        self.of_object(Direction::From).is_some() && self.hooks.after_read.is_none()
    }

    /// Whether an expression with `$current` has `property` as a step of a path.
    pub(crate) fn may_take_from_current(self, property: &str) -> bool {
        let steps = [format!(".{property}"), format!("\"{property}\"")];
        self.expressions.iter().any(|(_, source)| {
            source.contains(super::expression::CURRENT)
                && steps.iter().any(|step| source.contains(step))
        })
    }

    pub(super) fn of_operation(self, role: Role, direction: Direction) -> Option<Expression> {
        self.at(&format!("{}.{}", role.key(), direction.key()))
    }

    pub(super) fn of_attribute(self, address: &str, direction: Direction) -> Option<Expression> {
        self.at(&format!("attributes.{address}.{}", direction.key()))
    }

    fn converters(self, direction: Direction) -> &'static [(&'static str, Convert)] {
        match direction {
            Direction::From => self.hooks.decode,
            Direction::To => self.hooks.encode,
        }
    }

    pub(super) fn converter(self, address: &str, direction: Direction) -> Option<Convert> {
        let mut all = self.converters(direction).iter();
        all.find_map(|(name, hook)| (*name == address).then_some(*hook))
    }

    pub(super) fn has_hook_at(self, address: &str) -> bool {
        let mut directions = [Direction::From, Direction::To].into_iter();
        directions.any(|direction| self.converter(address, direction).is_some())
    }

    /// The addresses of the converted attributes, outer ones first.
    pub(super) fn addresses(self, direction: Direction) -> Vec<&'static str> {
        let hooked = self.converters(direction).iter().map(|(name, _)| *name);
        let stated = self.all().filter_map(|expression| {
            let (address, key) = expression
                .key
                .strip_prefix("attributes.")?
                .rsplit_once('.')?;
            (key == direction.key()).then_some(address)
        });
        let mut addresses = Vec::from_iter(hooked.chain(stated));
        addresses.sort_unstable();
        addresses.dedup();
        addresses
    }

    /// The hook before an operation, with its name in the mapping.
    pub(super) fn before(self, role: Role) -> Option<(&'static str, BeforeCall)> {
        let (name, hook) = match role {
            Role::Create => ("before_create", self.hooks.before_create),
            Role::Read => ("before_read", self.hooks.before_read),
            Role::Update => ("before_update", self.hooks.before_update),
            Role::Delete => ("before_delete", self.hooks.before_delete),
            Role::List | Role::Find => ("before_list", self.hooks.before_list),
            Role::Then(_) => ("before_then", self.hooks.before_then),
        };
        self.runs_before_hooks.then_some((name, hook?))
    }
}
