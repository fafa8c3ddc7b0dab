//! The mapping language as one table. The reader accepts exactly these keys; the JSON Schema and the
//! reference page are printed from them. Serde is not used: the reader keeps positions and collects
//! all errors.
//!
//! A row has a key's variant, its name, its [`Trait`]s, its type and its description:
//!
//! ```text
//! Skip = "skip" [Appended, Unchecked]: List(&Words(&["update", "delete"])) => "Operations that …";
//! ```
//!
//! Each block is also an enum, such as [`ResourceKey`]. The reader matches it without a wildcard, so a new key does not
//! compile until it is parsed.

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

impl Value {
    /// The keys that it has if it is written as an object.
    pub fn block(&self) -> Option<&'static Block> {
        match self {
            Object(block) => Some(block),
            Either(all) => all.iter().find_map(Self::block),
            _ => None,
        }
    }

    /// The type of its entries if it is written as a map.
    fn entry(&self) -> Option<&'static Self> {
        match self {
            Map(entry) => Some(entry),
            Either(all) => all.iter().find_map(Self::entry),
            _ => None,
        }
    }
}

/// What code other than the reader must know about a key.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Trait {
    /// A string in place of the block is this key's value: `read: GET /x` means `read: {call: GET /x}`.
    Short,
    /// The elements of its lists are independent, so `gen set` adds to them.
    Appended,
    /// Its object only makes sense whole, so `gen set` replaces it.
    Replaced,
    /// Each of its elements or entries has keys of its own, which are checked for an effect one by one.
    Group,
    /// It is not checked for an effect: it acts outside the lowering of its type, or pins a name against changes in the
    /// document.
    Unchecked,
    /// It only makes sense for a value that requests have.
    OfArguments,
    /// It decides where, whether or as which type an attribute is read.
    Reads,
    /// It decides how an argument is cleared, so the live test proposes no other key that does.
    Clears,
    /// It decides something that the lock would otherwise keep. The lock stores its digest, so that an edit applies.
    OverrulesLock,
    /// It does not apply to the data sources of a resource.
    OfWrites,
}

pub struct Key {
    pub name: &'static str,
    pub traits: &'static [Trait],
    pub value: Value,
    pub description: &'static str,
}

impl Key {
    pub fn is(&self, wanted: Trait) -> bool {
        self.traits.contains(&wanted)
    }

    pub fn is_operation(&self) -> bool {
        self.value.block().is_some_and(|one| one.name == CALL.name)
    }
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

    pub fn key(&self, name: &str) -> Option<&'static Key> {
        self.keys().find(|key| key.name == name)
    }

    /// Whether it has a key `name` with the trait.
    pub fn has(&self, name: &str, wanted: Trait) -> bool {
        self.key(name).is_some_and(|key| key.is(wanted))
    }

    pub fn names(&self) -> Vec<&'static str> {
        self.keys().map(|key| key.name).collect()
    }

    /// Whether the key is one of its own, not an inherited one.
    pub fn owns(&self, name: &str) -> bool {
        self.own.iter().any(|key| key.name == name)
    }
}

/// The enum of a block's own keys.
pub trait BlockKey: Copy {
    const BLOCK: &'static Block;

    fn name(self) -> &'static str;

    fn named(name: &str) -> Option<Self>;
}

/// The last key on a path from the root of a mapping, and the type at its end. Both are those of `attributes` for
/// `resources.pet.attributes`. With `.colour` after it, the key is the same, and the type is that of one entry.
pub fn at(path: &[String]) -> Option<(&'static Key, &'static Value)> {
    let (section, steps) = path.split_first()?;
    let mut key = MAPPING.key(section)?;
    let mut value = &key.value;
    for step in steps {
        if let Some(block) = value.block() {
            key = block.key(step)?;
            value = &key.value;
        } else {
            value = value.entry()?;
        }
    }
    Some((key, value))
}

macro_rules! blocks {
    ($group:ident => $(
        $block:ident as $keys:ident $(+ $base:ident)* $([$($required:literal),*])? : $about:literal {
            $($variant:ident = $key:literal $([$($trait:ident),*])? : $value:expr => $description:literal;)*
        }
    )*) => {
        $(#[doc = $about]
        pub const $block: Block = Block {
            name: stringify!($block),
            description: $about,
            own: &[$(Key {
                name: $key,
                traits: &[$($(super::Trait::$trait),*)?],
                value: $value,
                description: $description,
            },)*],
            bases: &[$(&$base),*],
            required: &[$($($required),*)?],
        };

        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $keys {
            $($variant,)*
        }

        impl super::BlockKey for $keys {
            const BLOCK: &'static Block = &$block;

            fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $key,)*
                }
            }

            fn named(name: &str) -> Option<Self> {
                match name {
                    $($key => Some(Self::$variant),)*
                    _ => None,
                }
            }
        })*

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
