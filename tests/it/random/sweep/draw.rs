//! A drawn provider and its server.
//!
//! A widget has a `name`, a `note`, and one or two fields with the drawn keys. A field is at the top level, or beside a
//! `label` in the *holder*: an object, each element of a list, each entry of a map, or a variant.

use super::keys::{Feature, Group, Key};

/// SplitMix64, so that a seed means the same draw with any version of any dependency.
pub struct Dice(pub u64);

impl Dice {
    pub fn below(&mut self, limit: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % limit
    }

    pub fn chance(&mut self, percent: u64) -> bool {
        self.below(100) < percent
    }

    pub fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len() as u64) as usize]
    }

    pub fn weighted<T: Copy>(&mut self, all: &[(T, u64)]) -> T {
        let mut left = self.below(all.iter().map(|one| one.1).sum());
        for (one, weight) in all {
            match left.checked_sub(*weight) {
                Some(rest) => left = rest,
                None => return *one,
            }
        }
        unreachable!("the number is below the sum")
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Type {
    Text,
    Integer,
    Boolean,
    List,
    Set,
    Map,
    Json,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    Top,
    Object,
    List,
    Map,
    Variant,
}

/// What a read has in place of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shown {
    Plain,
    Omitted,
    Masked,
    Hashed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Update {
    Put,
    Patch,
    /// A `PATCH` with `body: full`.
    Full,
    /// A `PUT` with `body: changed`.
    Changed,
    MergePatch,
    JsonPatch,
    Echo,
    Names,
    /// A placeholder for each attribute.
    Template,
    /// A template with `"{*}"`.
    RestPut,
    RestPatch,
    Element,
    Missing,
    Skipped,
}

/// What an update does with the stored object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Merge {
    Replace,
    Top,
    Deep,
}

impl Update {
    const WEIGHTS: &[(Self, u64)] = &[
        (Self::Put, 14),
        (Self::Patch, 16),
        (Self::Full, 6),
        (Self::Changed, 4),
        (Self::MergePatch, 9),
        (Self::JsonPatch, 8),
        (Self::Echo, 11),
        (Self::Names, 5),
        (Self::Template, 5),
        (Self::RestPut, 4),
        (Self::RestPatch, 4),
        (Self::Element, 8),
        (Self::Missing, 5),
        (Self::Skipped, 1),
    ];

    /// The servers that do what the document and the mapping say.
    fn servers(self) -> &'static [Merge] {
        match self {
            Self::Put | Self::RestPut | Self::Missing | Self::Skipped => &[Merge::Replace],
            Self::Full | Self::Echo => &[Merge::Replace, Merge::Replace, Merge::Top, Merge::Deep],
            Self::Patch | Self::Changed | Self::RestPatch | Self::Names | Self::Template => {
                &[Merge::Top, Merge::Top, Merge::Deep]
            }
            Self::MergePatch | Self::JsonPatch => &[Merge::Deep],
            Self::Element => &[Merge::Replace, Merge::Top],
        }
    }

    pub fn exists(self) -> bool {
        !matches!(self, Self::Missing | Self::Skipped)
    }

    pub fn is_full(self) -> bool {
        matches!(self, Self::Put | Self::Full | Self::Echo | Self::RestPut)
    }

    pub fn method(self) -> &'static str {
        use Update::*;
        match self {
            Patch | Full | MergePatch | JsonPatch | RestPatch | Names | Template => "patch",
            Put | Changed | Echo | RestPut | Element | Missing | Skipped => "put",
        }
    }
}

#[derive(Clone, Debug)]
pub struct Field {
    pub name: &'static str,
    pub ty: Type,
    pub is_nested: bool,
    pub shown: Shown,
    pub keys: Vec<Key>,
}

impl Field {
    pub fn has(&self, key: Key) -> bool {
        self.keys.contains(&key)
    }

    pub fn has_any(&self, keys: &[Key]) -> bool {
        keys.iter().any(|key| self.has(*key))
    }

    pub fn key_of(&self, group: Group) -> Option<Key> {
        self.keys.iter().copied().find(|key| key.group() == group)
    }

    pub fn has_configured_version(&self) -> bool {
        self.has_any(&[Key::ConfiguredVersion, Key::Ephemeral])
    }

    pub fn is_versioned(&self) -> bool {
        self.has(Key::Version) || self.has_configured_version()
    }

    pub fn is_write_only(&self) -> bool {
        self.has(Key::WriteOnly) || self.is_versioned()
    }

    pub fn is_secret(&self) -> bool {
        self.is_write_only()
            || self.has_any(&[Key::Password, Key::Sensitive, Key::SensitiveReadNever])
    }

    pub fn is_hidden(&self) -> bool {
        self.shown != Shown::Plain
    }

    /// Whether its `Key::Type` is a table of names. Not by the dice, so that existing seeds keep their draws.
    pub fn is_named(&self) -> bool {
        let has_own_name = self.key_of(Group::Wire).is_none() && !self.has(Key::Rename);
        self.ty == Type::Integer && self.has(Key::Type) && has_own_name
    }

    pub fn is_const(&self) -> bool {
        self.has_any(&[Key::Const, Key::HiddenConst])
    }

    /// Its name in requests, under which the server stores it.
    pub fn sent_as(&self) -> String {
        format!("{}{}", self.name, if self.has(Key::To) { "In" } else { "" })
    }

    pub fn read_as(&self) -> String {
        let suffix = if self.has(Key::From) { "Out" } else { "" };
        format!("{}{suffix}", self.name)
    }

    pub fn attribute(&self) -> String {
        let prefix = if self.has(Key::Rename) { "our_" } else { "" };
        format!("{prefix}{}", self.name)
    }

    pub fn version(&self) -> String {
        format!("{}_version", self.name)
    }

    fn new(dice: &mut Dice, index: usize, keys: Vec<Key>, place: Place) -> Self {
        use {Shown::*, Type::*};
        let visibility = keys.iter().find(|key| key.group() == Group::Visibility);
        let shown = dice.pick(match visibility {
            None | Some(Key::ReadAlways) => &[Plain],
            Some(Key::ReadNever) => &[Omitted],
            Some(Key::Sensitive) => &[Plain, Masked],
            Some(Key::Password) => &[Omitted, Omitted, Masked],
            Some(_) => &[Omitted, Omitted, Masked, Hashed],
        });
        let names = match visibility {
            Some(Key::Password) => ["password", "passphrase"],
            _ => ["flavour", "grain"],
        };
        Self {
            name: names[index],
            ty: dice.pick(&[Text, Text, Integer, Boolean, List, Set, Map, Json]),
            is_nested: place != Place::Top && dice.chance(if index == 0 { 90 } else { 60 }),
            shown,
            keys,
        }
    }
}

#[derive(Clone, Debug)]
pub struct Draw {
    pub update: Update,
    pub merge: Merge,
    pub place: Place,
    /// The first is the subject of the steps.
    pub fields: Vec<Field>,
    pub features: Vec<Feature>,
    /// Whether another client adds undocumented properties at the top level, and in the holder.
    pub has_foreign: [bool; 2],
    /// Whether the main update responds with the object.
    pub responds: bool,
}

impl Draw {
    /// Keeps the keys while it looks for a valid rest, so that those which fit few draws are not rare.
    pub fn new(dice: &mut Dice) -> Self {
        loop {
            let (mut keys, mut features) = (Vec::new(), Vec::new());
            for index in 0..super::number("KEYS", 2) + dice.below(2) {
                if index == 0 || dice.chance(55) {
                    keys.push(dice.weighted(Key::WEIGHTS));
                } else {
                    features.push(dice.weighted(Feature::WEIGHTS));
                }
            }
            features.dedup();
            let mut tries = (0..60).map(|_| Self::with(dice, &keys, &features));
            if let Some(draw) = tries.find(Self::is_valid) {
                return draw;
            }
        }
    }

    fn with(dice: &mut Dice, keys: &[Key], features: &[Feature]) -> Self {
        use Place::*;
        let place = dice.pick(&[Top, Object, Object, List, List, Map, Variant]);
        let mut split = [Vec::new(), Vec::new()];
        for key in keys {
            split[usize::from(dice.chance(25))].push(*key);
        }
        let used = split.into_iter().enumerate();
        let used = used.filter(|(index, keys)| *index == 0 || !keys.is_empty());
        let fields = Vec::from_iter(used.map(|(index, keys)| Field::new(dice, index, keys, place)));
        let update = dice.weighted(Update::WEIGHTS);
        Self {
            update,
            merge: dice.pick(update.servers()),
            place,
            fields,
            features: features.to_vec(),
            has_foreign: [dice.chance(50), dice.chance(30)],
            responds: dice.chance(75),
        }
    }

    pub fn has(&self, feature: Feature) -> bool {
        self.features.contains(&feature)
    }

    pub fn holder(&self) -> Option<&'static str> {
        match self.place {
            Place::Top => None,
            Place::Object => Some("login"),
            Place::List => Some("accounts"),
            Place::Map => Some("slots"),
            Place::Variant => Some("source"),
        }
    }

    pub fn has_elements(&self) -> bool {
        matches!(self.place, Place::List | Place::Map)
    }

    /// Whether Terraform sees the holder as a map.
    pub fn has_map(&self) -> bool {
        self.place == Place::Map || self.has(Feature::HolderMap)
    }

    /// The same draw with its list as a map, if it has one that can be.
    pub fn with_list_as_map(mut self) -> Option<Self> {
        self.features.retain(|one| *one != Feature::HolderOrder);
        self.features
            .extend([Feature::HolderOrder, Feature::HolderMap]);
        Some(self).filter(Self::is_valid)
    }

    pub fn keeps_order(&self) -> bool {
        !self.has(Feature::HolderOrder) && !self.has(Feature::HolderUnique)
    }

    pub fn fields_in(&self, is_nested: bool) -> impl Iterator<Item = &Field> {
        (self.fields.iter()).filter(move |field| field.is_nested == is_nested)
    }

    /// Whether a `then` or `members` writes the field.
    pub fn is_apart(&self, field: &Field) -> bool {
        field.has_any(&[Key::Then, Key::Members])
            || field.is_nested && self.has(Feature::HolderThen)
    }

    pub fn is_create_only(&self, field: &Field) -> bool {
        field.has_any(&[Key::Replace, Key::CreateOnly])
            || !self.update.exists() && !self.is_apart(field)
    }

    /// The top-level properties that have a `PUT` of their own, each with its attribute's name before `rename`.
    pub fn endpoints(&self) -> Vec<(String, &'static str)> {
        let fields = self.fields.iter().filter(|field| field.has(Key::Then));
        let holder = self.holder().filter(|_| self.has(Feature::HolderThen));
        let fields = fields.map(|field| (field.sent_as(), field.name));
        Vec::from_iter(fields.chain(holder.map(|name| (name.to_owned(), name))))
    }

    /// The kind of update, the server, the place and the keys.
    pub fn summary(&self) -> String {
        let fields = self.fields.iter().map(|field| {
            let depth = if field.is_nested { "nested" } else { "top" };
            format!("{depth} {:?} {:?} {:?}", field.ty, field.shown, field.keys)
        });
        let fields = Vec::from_iter(fields).join(" + ");
        let (update, merge, place) = (self.update, self.merge, self.place);
        format!(
            "{update:?}/{merge:?} {place:?} {:?} {fields}",
            self.features
        )
    }

    /// The words by which failures are grouped.
    pub fn tags(&self) -> Vec<String> {
        let keys = self.fields.iter().flat_map(|field| &field.keys);
        let mut tags = Vec::from_iter(keys.map(|key| format!("{key:?}")));
        tags.extend(self.features.iter().map(|one| format!("{one:?}")));
        tags.push(format!("update={:?}", self.update));
        tags.push(format!("server={:?}", self.merge));
        tags.push(format!("place={:?}", self.place));
        tags.sort();
        tags.dedup();
        tags
    }
}
