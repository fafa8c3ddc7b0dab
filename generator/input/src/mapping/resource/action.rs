//! Parses the mapping's `actions` and `ephemeral` sections.

use crate::mapping::read::{Reader, stated};
use crate::mapping::{OperationMapping, Placed, ResourceMapping, keys};
use crate::model::{LifeStep, Sign, Wait};
use crate::source::{Position, Tree};
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

/// One entry of `actions`: a call, or an object with `call` and more.
#[derive(Clone, Debug)]
pub struct ActionMapping {
    pub position: Position,
    pub operation: OperationMapping,
    /// Its `attributes` and the `error` of each request, in the form of a resource's entry.
    pub about: ResourceMapping,
    pub waits: Vec<Placed<Wait>>,
    /// In seconds.
    pub timeout: Option<u64>,
    /// The response properties to show to the user.
    pub tell: Option<Vec<Placed<String>>>,
}

/// One entry of `ephemeral`.
#[derive(Clone, Debug)]
pub struct EphemeralMapping {
    pub position: Position,
    pub open: OperationMapping,
    pub renew: Option<OperationMapping>,
    pub close: Option<OperationMapping>,
    /// Its `attributes` and the `error` of each request, in the form of a resource's entry.
    pub about: ResourceMapping,
    /// The attribute with the expiry time.
    pub expires: Option<Placed<String>>,
}

const NAME: &str = "a name of lower-case letters, digits and underscores";
const CALL: &str = "an operation such as `POST /drinks/{id}/stir`, or an object with `call`";

impl Reader<'_> {
    /// The entries of an object whose keys are names.
    pub(crate) fn entries<'t>(
        &mut self,
        tree: &'t Tree,
        at: &Position,
    ) -> Vec<(String, &'t Tree, Position)> {
        if !matches!(tree, Tree::Object(_) | Tree::Null) {
            self.reject(at, tree, "an object with an entry for each name");
        }
        let mut entries = Vec::new();
        for (name, value) in tree.members() {
            let place = at.child(name);
            match crate::naming::is_legal(name) {
                true => entries.push((name.to_string(), value, place)),
                false => self.reject(&place, value, NAME),
            }
        }
        entries
    }

    pub(crate) fn actions(
        &mut self,
        tree: &Tree,
        at: &Position,
    ) -> BTreeMap<String, ActionMapping> {
        let entries = self.entries(tree, at).into_iter();
        let actions = entries.filter_map(|(name, value, place)| {
            let action = self.action(value, &place)?;
            Some((name, action))
        });
        actions.into_map()
    }

    fn action(&mut self, tree: &Tree, at: &Position) -> Option<ActionMapping> {
        use keys::ActionKey as Key;
        let (mut waits, mut timeout, mut tell) = (Vec::new(), None, None);
        let mut about = ResourceMapping::at(at);
        for (key, value, place) in stated::<Key>(tree, at) {
            match key {
                Key::Wait => waits = self.waits(value, &place).unwrap_or_default(),
                Key::Attributes => self.attributes(value, &place, &mut about),
                Key::Timeout => timeout = self.seconds(value, &place),
                Key::Tell => {
                    tell = Some(self.strings(value, &place, "the path of a response property"))
                }
            }
        }
        for wait in &waits {
            let tracked = [LifeStep::Create, LifeStep::Update, LifeStep::Delete];
            let of_object = matches!(wait.value.sign, Sign::Attribute(_) | Sign::Gone);
            if of_object || wait.value.after != tracked {
                let wanted = "an object with `operation` and without `field` or `after`, \
                 because an action has no state; to poll an object, set `operation.url` to its \
                 path";
                self.reject(&wait.position, tree, wanted);
                return None;
            }
        }
        let operation = match tree {
            Tree::Object(_) => {
                self.check_keys(tree, at, &keys::ACTION);
                self.operation(&crate::mapping::read::shape::part(tree, &keys::CALL), at)
            }
            other => self.operation(other, at),
        };
        if operation.call.is_none() {
            self.reject(at, tree, CALL);
            return None;
        }
        about.collect_error(tree, at);
        Some(ActionMapping {
            position: at.clone(),
            operation,
            about,
            waits,
            timeout,
            tell,
        })
    }

    pub(crate) fn ephemeral(
        &mut self,
        tree: &Tree,
        at: &Position,
    ) -> BTreeMap<String, EphemeralMapping> {
        let entries = self.entries(tree, at).into_iter();
        let all = entries.filter_map(|(name, value, place)| {
            let one = self.one_ephemeral(value, &place)?;
            Some((name, one))
        });
        all.into_map()
    }

    fn ephemeral_call(
        &mut self,
        tree: &Tree,
        at: &Position,
        about: &mut ResourceMapping,
    ) -> Option<OperationMapping> {
        let operation = self.operation(tree, at);
        if operation.call.is_none() {
            self.reject(at, tree, CALL);
            return None;
        }
        about.collect_error(tree, at);
        Some(operation)
    }

    fn one_ephemeral(&mut self, tree: &Tree, at: &Position) -> Option<EphemeralMapping> {
        use keys::EphemeralKey as Key;
        let (mut open, mut renew, mut close, mut expires) = (None, None, None, None);
        let mut about = ResourceMapping::at(at);
        if tree.as_str().is_some() {
            open = Some(self.operation(tree, at));
        } else {
            for (key, value, place) in self.members::<Key>(tree, at) {
                match key {
                    Key::Attributes => self.attributes(value, &place, &mut about),
                    Key::Expires => expires = self.placed(value, place),
                    Key::Open => open = self.ephemeral_call(value, &place, &mut about),
                    Key::Renew => renew = self.ephemeral_call(value, &place, &mut about),
                    Key::Close => close = self.ephemeral_call(value, &place, &mut about),
                }
            }
        }
        let Some(open) = open else {
            self.reject(
                at,
                tree,
                "an object with `open`, the operation that obtains the \
             ephemeral resource",
            );
            return None;
        };
        Some(EphemeralMapping {
            position: at.clone(),
            open,
            renew,
            close,
            about,
            expires,
        })
    }
}
