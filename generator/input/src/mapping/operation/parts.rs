//! Parses the mapping for parts of an object that have operations of their own: further reads, whose responses are
//! merged into the object, and `members`, sets with one request for each added or removed element.

use crate::mapping::read::{Reader, shape};
use crate::mapping::{OperationMapping, Placed, ResourceMapping, keys};
use crate::model::Body;
use crate::naming;
use crate::source::{Position, Tree};
use std::collections::BTreeMap;
use tfsdk_conventions::Safeguard;

/// The entries of `read` after the first, `members` and `refresh`.
#[derive(Clone, Debug, Default)]
pub struct PartsMapping {
    pub reads: Vec<FurtherRead>,
    /// By attribute name.
    pub members: BTreeMap<String, MembersMapping>,
    pub refresh: Option<Placed<crate::mapping::Refresh>>,
    pub exact_writes: Option<bool>,
    pub safeguards: BTreeMap<Safeguard, bool>,
    /// The jq expressions of the entry and of its operations, each at its key `from` or `to`.
    pub expressions: Vec<Placed<String>>,
    /// The expression of the entry's `equal`, at that key.
    pub equal: Option<Placed<String>>,
    /// The property that each `error` names, at the position of its expression.
    pub error_fields: Vec<Placed<String>>,
    /// The `sets` and `requires` of the entries of `then`.
    pub switches: Vec<super::switch::SwitchMapping>,
}

#[derive(Clone, Debug)]
pub struct FurtherRead {
    pub operation: OperationMapping,
    /// The property that holds the whole response.
    pub into: Option<String>,
}

#[derive(Clone, Debug)]
pub struct MembersMapping {
    pub position: Position,
    /// Absent where the main read returns the members.
    pub list: Option<OperationMapping>,
    /// The property that identifies an element.
    pub key: Option<Placed<String>>,
    pub add: OperationMapping,
    pub remove: OperationMapping,
    /// The operation that changes one object.
    pub update: Option<OperationMapping>,
    /// The property by which `update` and `remove` address an object.
    pub id: Option<Placed<String>>,
}

impl Reader<'_> {
    /// One operation, or a list of the main read and further ones.
    pub(crate) fn reads(&mut self, tree: &Tree, at: &Position, resource: &mut ResourceMapping) {
        let Some((main, further)) = tree.elements().split_first() else {
            resource.read = Some(self.operation(tree, at));
            return;
        };
        resource.read = Some(self.operation(main, &at.child("0")));
        for (index, element) in further.iter().enumerate() {
            let place = at.child(&(index + 1).to_string());
            resource
                .parts
                .reads
                .extend(self.further_read(element, &place));
        }
    }

    fn further_read(&mut self, tree: &Tree, at: &Position) -> Option<FurtherRead> {
        let operation = match tree {
            Tree::Object(_) => {
                self.check_keys(tree, at, &keys::FURTHER_READ);
                self.explicit_operation(&shape::part(tree, &keys::CALL), at)
            }
            other => self.explicit_operation(other, at),
        };
        let into = tree.get("into");
        let into = into.and_then(|name| self.text(name, &at.child("into")));
        Some(FurtherRead {
            operation: operation?,
            into,
        })
    }

    pub(crate) fn member_sets(
        &mut self,
        tree: &Tree,
        at: &Position,
    ) -> BTreeMap<String, MembersMapping> {
        let mut sets = BTreeMap::new();
        for (name, value) in self.entries_of(tree, at, "an object with an entry for each set") {
            let place = at.child(name);
            if !naming::is_legal(name) {
                let wanted = "named like an attribute, in `snake_case`";
                self.reject(&place, &Tree::String(name.clone()), wanted);
            } else if let Some(set) = self.member_set(value, &place) {
                sets.insert(name.to_string(), set);
            }
        }
        sets
    }

    fn member_set(&mut self, tree: &Tree, at: &Position) -> Option<MembersMapping> {
        use keys::MembersKey as Key;
        let (mut list, mut key, mut add, mut remove) = (None, None, None, None);
        let (mut update, mut id) = (None, None);
        for (name, value, position) in self.members::<Key>(tree, at) {
            match name {
                Key::List => list = self.explicit_operation(value, &position),
                Key::Add => add = self.member_write(value, &position),
                Key::Remove => remove = self.member_write(value, &position),
                Key::Update => update = self.member_update(value, &position),
                Key::Id => id = self.placed(value, position),
                Key::Key => key = self.placed(value, position),
            }
        }
        if matches!(tree, Tree::Object(_)) && tree.get("add").and(tree.get("remove")).is_none() {
            self.reject(at, tree, "an object with `add` and `remove`");
        }
        Some(MembersMapping {
            position: at.clone(),
            list,
            key,
            add: add?,
            remove: remove?,
            update,
            id,
        })
    }

    /// The `add` or `remove` operation.
    fn member_write(&mut self, tree: &Tree, at: &Position) -> Option<OperationMapping> {
        let operation = self.explicit_operation(tree, at)?;
        if !matches!(operation.body, None | Some(Body::Fixed(_) | Body::None)) {
            let found = tree.get("body").unwrap_or(&Tree::Null);
            self.reject(&at.child("body"), found, "the body as an object, or `none`");
            return None;
        }
        Some(operation)
    }

    fn member_update(&mut self, tree: &Tree, at: &Position) -> Option<OperationMapping> {
        let operation = self.explicit_operation(tree, at)?;
        if matches!(operation.body, Some(Body::Echo | Body::Only(_))) {
            let found = tree.get("body").unwrap_or(&Tree::Null);
            let wanted = "the body as an object, `full`, `changed`, `json_patch` or `none`";
            self.reject(&at.child("body"), found, wanted);
            return None;
        }
        Some(operation)
    }

    /// An operation that is never inferred, and so must have a `call`.
    fn explicit_operation(&mut self, tree: &Tree, at: &Position) -> Option<OperationMapping> {
        let operation = self.operation(tree, at);
        if operation.call.is_none() && matches!(tree, Tree::Object(_)) {
            self.reject(at, tree, "an object with a `call`");
        }
        operation.call.is_some().then_some(operation)
    }
}
