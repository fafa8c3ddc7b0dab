//! Defines [`Node`], the position of the comparison in an object: one expected value (plan or state) with the value that
//! the server has stored, its declaration, and its keys in the memory, which records how the server rewrote values before.
//!
//! ```text
//! path        rules[1].port
//! expected    80
//! stored      81
//! keys        old "/rules/0/port", new "/rules/1/port", if the write has moved this rule down
//! ```

use crate::convergence::memory::{NEW_ELEMENT, attribute_key, entry_key};
use crate::declaration::{Attribute, Equality, Kind, Presence, string};
use crate::value::{member, of_elements};
use std::sync::LazyLock;
use tfsdk::{AttributePath, Value};
use tfsdk_conventions::secret;

static ROOT: Attribute = string("");
pub(super) static UNKNOWN: LazyLock<Value> = LazyLock::new(Value::unknown);

/// One pair of values to compare, with its declaration and context.
#[derive(Clone)]
pub(super) struct Node<'a> {
    /// The attribute that the value is, or is an element of.
    pub attribute: &'static Attribute,
    pub kind: &'static Kind,
    pub equality: Equality,
    /// The plan that a write sent, or the state before a read. Unknown accepts any value.
    pub expected: &'a Value,
    /// What the server returned.
    pub stored: &'a Value,
    /// The configured value in a write. Null in a read.
    pub config: &'a Value,
    /// The value in the state before a write. Null in a read or a create.
    pub prior: &'a Value,
    /// Where the memory has the facts about this value. `None` if it has no key, as a computed attribute or an element
    /// of a list of scalars does not.
    pub keys: Option<Keys>,
    pub role: Role,
    pub within: Within,
    pub parent: Option<(&'a Node<'a>, Step<'a>)>,
}

/// Marks the nodes to which special rules apply.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Plain,
    /// An unconfigured object that the server chooses, so only the defaults of its members are learned.
    LeftToServer,
    /// An entry of a map whose key only one side has. The other side is null.
    OneSidedEntry,
    /// The stored objects of a list that pair with no expected one. `prior` has those that the write removed.
    ExtraElements,
}

/// The keys of a value in the old and the new memory. They differ if a list element has moved.
#[derive(Clone, Default)]
pub(super) struct Keys {
    pub old: String,
    pub new: String,
}

/// What a value inherits from the attributes and collections around it.
#[derive(Clone, Copy, Default)]
pub(super) struct Within {
    pub sensitive: bool,
    /// Sensitive, or under a map key that names a credential.
    pub secret: bool,
    pub create_only: bool,
    /// Responses may lack it although the API has stored it.
    pub withheld: bool,
    /// In a list, set or map.
    pub collection: bool,
    /// In a list or set.
    pub list: bool,
    /// Not in the requests of the write.
    pub omitted: bool,
    /// Inside a value that the mapping compares exactly, so that no rewrite is accepted.
    pub strict: bool,
    /// Part of a value for which the mapping accepts a similar one.
    pub accepts_similar: bool,
    /// In an argument that is a collection of collections, such as a list of lists of objects. Its schema is a plain
    /// type without nested attributes, so no member can be computed.
    pub plain_type: bool,
}

/// How a node is reached from its parent.
#[derive(Clone, Copy)]
pub(super) enum Step<'a> {
    Attribute,
    Key(&'a str),
    Index(usize),
}

impl<'a> Node<'a> {
    pub(super) fn root(expected: &'a Value, stored: &'a Value) -> Self {
        Self {
            attribute: &ROOT,
            kind: &ROOT.kind,
            equality: Equality::Exact,
            expected,
            stored,
            config: &Value::Null,
            prior: &Value::Null,
            keys: None,
            role: Role::Plain,
            within: Within::default(),
            parent: None,
        }
    }

    /// The same node with the root's memory keys, so that the comparison uses the memory.
    pub(super) fn with_memory_keys(mut self) -> Self {
        self.keys = Some(Keys::default());
        self
    }

    /// The node of a member of this object. `stored` is the stored object, reduced to its chosen variant.
    pub(super) fn member(&'a self, attribute: &'static Attribute, stored: &'a Value) -> Self {
        let is_nested_collection = attribute.kind.element().and_then(Kind::element).is_some();
        let has_plain_type = is_nested_collection && attribute.presence != Presence::Computed;
        let keys = match &self.keys {
            Some(keys) if attribute.is_argument() => {
                Some(keys.below(|key| attribute_key(key, attribute)))
            }
            _ => None,
        };
        let child = self.child(attribute.name, stored);
        // Without an expected value there is nothing to compare exactly, and the server may fill one in.
        let is_strict = attribute.is_strict() && !child.expected.is_null();
        Self {
            attribute,
            kind: &attribute.kind,
            equality: attribute.sameness(),
            keys,
            within: Within {
                sensitive: self.within.sensitive || attribute.sensitive,
                secret: self.within.secret || attribute.sensitive,
                create_only: self.within.create_only || attribute.replaces,
                withheld: self.within.withheld || attribute.may_be_withheld(),
                accepts_similar: self.within.accepts_similar || attribute.may_be_similar(),
                plain_type: self.within.plain_type || has_plain_type,
                strict: self.within.strict || is_strict,
                ..self.within
            },
            parent: Some((self, Step::Attribute)),
            ..child
        }
    }

    /// The node of an entry of this map.
    pub(super) fn entry(&'a self, name: &'a str) -> Self {
        let keys = self.keys.as_ref();
        let mut entry = Self {
            keys: keys.map(|keys| keys.below(|key| entry_key(key, name))),
            ..self.child(name, self.stored)
        };
        entry.within.secret |= keys.is_some() && secret::mentions_credential(name);
        entry.inside(self, Step::Key(name))
    }

    /// The node of an element of this list or set. It has no memory keys until `Counterparts::track` gives it some.
    pub(super) fn element(&'a self, index: usize, expected: &'a Value, stored: &'a Value) -> Self {
        let element = Self {
            within: Within {
                list: true,
                ..self.within
            },
            ..Self::root(expected, stored)
        };
        element.inside(self, Step::Index(index))
    }

    /// The same node with an unknown expected value, so that any stored value is accepted.
    pub(super) fn expecting_anything(&self) -> Self {
        Self {
            expected: &UNKNOWN,
            ..self.clone()
        }
    }

    /// The same node as if the server had returned `stored`, which the memory must not explain again.
    pub(super) fn with_stored(&self, stored: &'a Value) -> Self {
        Self {
            stored,
            keys: None,
            role: Role::Plain,
            ..*self
        }
    }

    pub(super) fn element_kind(&self) -> &'static Kind {
        self.kind.element().unwrap_or(self.kind)
    }

    /// The top-level attribute that the value is in.
    pub(super) fn outermost(&self) -> &'static Attribute {
        match self.parent {
            Some((parent, _)) if parent.parent.is_some() => parent.outermost(),
            _ => self.attribute,
        }
    }

    pub(super) fn path(&self) -> AttributePath {
        match self.parent {
            None => AttributePath::root(),
            Some((parent, Step::Attribute)) => parent.path().attribute(self.attribute.name),
            Some((parent, Step::Key(key))) => parent.path().key(key.to_owned()),
            Some((parent, Step::Index(index))) => parent.path().index(index as i64),
        }
    }

    /// A copy of this node with the values of the member or entry `name`. Every part of an unknown value is unknown.
    fn child(&self, name: &str, stored: &'a Value) -> Self {
        Self {
            expected: match self.expected {
                Value::Unknown(_) => self.expected,
                expected => member(expected, name),
            },
            stored: member(stored, name),
            config: member(self.config, name),
            prior: member(self.prior, name),
            keys: None,
            role: Role::Plain,
            ..*self
        }
    }

    /// Makes this node an element or an entry of `collection`.
    fn inside(mut self, collection: &'a Self, step: Step<'a>) -> Self {
        self.attribute = collection.attribute;
        self.kind = collection.element_kind();
        self.equality = of_elements(collection.equality);
        self.within.collection = true;
        self.parent = Some((collection, step));
        self
    }
}

impl Keys {
    /// The keys of a part of this value. `key` appends the part's name to a key.
    pub(super) fn below(&self, key: impl Fn(&str) -> String) -> Self {
        Self {
            old: key(&self.old),
            new: key(&self.new),
        }
    }

    /// The keys of the element at `position`, which the prior state has at `before`.
    pub(super) fn element(&self, position: usize, before: Option<usize>) -> Self {
        Self {
            old: before.map_or_else(|| NEW_ELEMENT.to_owned(), |at| format!("{}/{at}", self.old)),
            new: format!("{}/{position}", self.new),
        }
    }
}
