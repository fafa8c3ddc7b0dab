//! The mapping language as one table. The reader accepts exactly these keys; the JSON Schema and the
//! reference page are printed from them. Serde is not used: the reader keeps positions and collects
//! all errors.

use Value::{Either, List, Map, Object, Scalar, Text, Whole, Words};

/// The type of a key's value.
#[derive(Clone, Copy)]
pub enum Value {
    Any,
    Text,
    Flag,
    False,
    Number,
    /// An integer within inclusive bounds.
    Whole(u32, u32),
    /// A string, a number or a boolean.
    Scalar,
    Duration,
    /// Lower-case letters, digits and underscores.
    Name,
    ProviderName,
    /// An attribute in braces.
    Placeholder,
    Words(&'static [&'static str]),
    List(&'static Value),
    /// An object whose keys the user chooses.
    Map(&'static Value),
    Object(&'static Block),
    Either(&'static [Value]),
}

pub struct Key {
    pub name: &'static str,
    pub value: Value,
    pub description: &'static str,
}

/// An object with fixed keys.
pub struct Block {
    pub name: &'static str,
    pub description: &'static str,
    pub own: &'static [Key],
    /// Blocks whose keys it takes as well.
    pub bases: &'static [&'static Block],
    pub required: &'static [&'static str],
}

impl Block {
    /// Its own keys, then the inherited ones.
    pub fn keys(&self) -> impl Iterator<Item = &'static Key> {
        self.own
            .iter()
            .chain(self.bases.iter().flat_map(|base| base.own))
    }

    pub fn names(&self) -> Vec<&'static str> {
        self.keys().map(|key| key.name).collect()
    }

    /// Whether the key is one of its own, not an inherited one.
    pub fn owns(&self, name: &str) -> bool {
        self.own.iter().any(|key| key.name == name)
    }
}

macro_rules! blocks {
    ($group:ident => $($block:ident $(+ $base:ident)* $([$($required:literal),*])? : $about:literal {
        $($key:literal : $value:expr => $description:literal;)*
    })*) => {
        $(#[doc = $about]
        pub const $block: Block = Block {
            name: stringify!($block),
            description: $about,
            own: &[$(Key { name: $key, value: $value, description: $description },)*],
            bases: &[$(&$base),*],
            required: &[$($($required),*)?],
        };)*

        pub(super) const $group: &[&Block] = &[$(&$block),*];
    };
}

// Declared below the macro, which they use.
mod attribute;
mod operation;
mod provider;
mod resource;

pub use attribute::*;
pub use operation::*;
pub use provider::*;
pub use resource::*;

/// In the order of the reference page.
const GROUPS: [&[&Block]; 4] = [
    PROVIDER_BLOCKS,
    RESOURCE_BLOCKS,
    ATTRIBUTE_BLOCKS,
    OPERATION_BLOCKS,
];
const TOTAL: usize = GROUPS[0].len() + GROUPS[1].len() + GROUPS[2].len() + GROUPS[3].len();

/// All blocks, the file itself first.
pub const BLOCKS: &[&Block] = &{
    let mut all = [GROUPS[0][0]; TOTAL];
    let (mut group, mut done) = (0, 0);
    while group < GROUPS.len() {
        let mut index = 0;
        while index < GROUPS[group].len() {
            all[done + index] = GROUPS[group][index];
            index += 1;
        }
        done += index;
        group += 1;
    }
    all
};

/// The prefixes of the vendor extensions that `gen` can interpret.
pub const FAMILIES: &[&str] = &[
    "x-enum",
    "x-google",
    "x-kubernetes",
    "x-ms",
    "x-speakeasy",
    "x-terraform",
    "x-xgen",
];

const TEXTS: Value = List(&Text);
const CONSTANTS: Value = Map(&Scalar);
const COUNT: Value = Whole(0, u32::MAX);
const EXTENT: Value = Words(&["auto", "listed", "none"]);
const LEVEL: Value = Words(&["allow", "warn", "error"]);
const COLLECTION: Value = Words(&["list", "set", "ignore"]);
const OPERATION: Value = Either(&[Text, Object(&CALL)]);
const STATUS: Value = Either(&[Whole(200, 599), Object(&GONE)]);
const STATUSES: Value = Either(&[Object(&GONE), List(&STATUS)]);
const WAITS: Value = Either(&[Words(&["none"]), Object(&WAIT), List(&Object(&WAIT))]);
const ATTRIBUTES: Value = Map(&Object(&ATTRIBUTE));
const CHANGE: Value = Either(&[
    Words(&["shrinks", "grows", "set", "unset"]),
    Object(&TRANSITION),
]);
const SCALARS: Value = Either(&[Scalar, List(&Scalar)]);
