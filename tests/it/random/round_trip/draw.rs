//! Draws the types of one resource. Property names come from a short list, so that variants often share them.

use crate::random::sweep::Dice;
use std::rc::Rc;

const NAMES: [&str; 4] = ["cargo", "route", "shade", "trim"];
const TAGS: [&str; 2] = ["kind", "mode"];
/// The most levels of objects, lists and maps below the resource.
const DEEPEST: u64 = 3;

#[derive(Clone, Debug)]
pub enum Type {
    Text,
    Integer,
    Boolean,
    List(Box<Type>),
    Map(Box<Type>),
    Object(Rc<Object>),
}

#[derive(Clone, Debug)]
pub struct Property {
    pub name: String,
    pub ty: Type,
    pub is_required: bool,
}

#[derive(Clone, Debug)]
pub struct Object {
    /// Unique in the draw: the name of its schema and, for a variant, its tag.
    pub word: String,
    pub is_component: bool,
    pub properties: Vec<Property>,
    pub union: Option<Union>,
}

#[derive(Clone, Debug)]
pub struct Union {
    pub keyword: &'static str,
    pub mark: Mark,
    /// The property that has the variant's word, if the mark is a tag.
    pub tag: &'static str,
    pub variants: Vec<Object>,
    /// A further variant that is no object.
    pub whole: Option<Type>,
    /// Whether the first two variants are in a union of their own.
    pub is_grouped: bool,
    /// Whether the properties around it are in another member of an `allOf`.
    pub is_extension: bool,
}

/// What distinguishes the variants of a union.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    Discriminator,
    Constant,
    /// A constant that clients may omit, beside a required property that only this variant has.
    OptionalConstant,
    RequiredName,
    /// A property that only this variant has. The document leaves it optional, but every value has it.
    OptionalName,
    /// The type of a property that all variants require.
    Type,
}

impl Mark {
    pub fn is_tag(self) -> bool {
        matches!(
            self,
            Self::Discriminator | Self::Constant | Self::OptionalConstant
        )
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Update {
    Put,
    /// A `PATCH` that replaces each top-level property that it has.
    Patch,
    MergePatch,
    JsonPatch,
}

#[derive(Debug)]
pub struct Draw {
    pub root: Rc<Object>,
    pub update: Update,
    /// Whether each body has its own schemas, with other names and another order of variants.
    pub has_separate_bodies: bool,
    /// Whether arrays have `uniqueItems`.
    pub has_sets: bool,
}

impl Draw {
    pub fn new(dice: &mut Dice) -> Self {
        let updates = [
            (Update::Put, 3),
            (Update::Patch, 1),
            (Update::MergePatch, 2),
            (Update::JsonPatch, 1),
        ];
        let (update, has_separate_bodies) = (dice.weighted(&updates), dice.chance(40));
        let has_sets = dice.chance(25);
        let mut types = Types {
            dice,
            words: 0,
            shared: Vec::new(),
        };
        Self {
            root: Rc::new(types.root()),
            update,
            has_separate_bodies,
            has_sets,
        }
    }
}

struct Types<'a> {
    dice: &'a mut Dice,
    words: usize,
    /// The named unions so far, to which further properties may refer.
    shared: Vec<Type>,
}

impl Types<'_> {
    fn root(&mut self) -> Object {
        let mut root = self.object(Vec::new());
        if self.dice.chance(50) {
            root.properties = self.properties(&[], 0, 15);
            let taken = names(&root.properties);
            root.union = Some(self.union(&taken, 0, 0));
        } else {
            let first = Property {
                name: "layout".to_owned(),
                ty: self.union_type(1),
                is_required: self.dice.chance(30),
            };
            root.properties = self.properties(&[], 0, 30);
            root.properties.push(first);
        }
        root
    }

    fn object(&mut self, properties: Vec<Property>) -> Object {
        const SYLLABLES: [&str; 8] = ["ba", "do", "fi", "gu", "ko", "lu", "mo", "vi"];
        self.words += 1;
        let digits = [self.words / 64, self.words / 8, self.words];
        Object {
            word: digits.map(|digit| SYLLABLES[digit % 8]).concat(),
            is_component: self.dice.chance(60),
            properties,
            union: None,
        }
    }

    /// Each name that is not `taken` becomes a property with a chance of `percent`.
    fn properties(&mut self, taken: &[String], depth: u64, percent: u64) -> Vec<Property> {
        let mut properties = Vec::new();
        for name in NAMES.map(str::to_owned) {
            if !taken.contains(&name) && self.dice.chance(percent) {
                properties.push(Property {
                    name,
                    ty: self.any_type(depth + 1),
                    is_required: self.dice.chance(35),
                });
            }
        }
        properties
    }

    fn any_type(&mut self, depth: u64) -> Type {
        if depth >= DEEPEST || self.dice.chance(25 + 20 * depth) {
            return self.scalar();
        }
        match self.dice.below(10) {
            0..2 => Type::List(Box::new(self.element(depth))),
            2 => Type::Map(Box::new(self.element(depth))),
            3..5 => self.plain_type(depth),
            _ => self.union_type(depth),
        }
    }

    fn element(&mut self, depth: u64) -> Type {
        match self.dice.below(4) {
            0 => self.scalar(),
            1 => self.plain_type(depth + 1),
            _ => self.union_type(depth + 1),
        }
    }

    fn scalar(&mut self) -> Type {
        match self.dice.below(5) {
            0 => Type::Integer,
            1 => Type::Boolean,
            _ => Type::Text,
        }
    }

    /// An object without variants. It requires a string, since an empty object is the same as none.
    fn plain_type(&mut self, depth: u64) -> Type {
        let first = required(self.dice.pick(&NAMES), Type::Text);
        let mut properties = self.properties(std::slice::from_ref(&first.name), depth, 30);
        properties.push(first);
        Type::Object(Rc::new(self.object(properties)))
    }

    fn union_type(&mut self, depth: u64) -> Type {
        if !self.shared.is_empty() && self.dice.chance(25) {
            let index = self.dice.below(self.shared.len() as u64);
            return self.shared[index as usize].clone();
        }
        let properties = self.properties(&[], depth, 6);
        let mut union = self.union(&names(&properties), depth, 0);
        if properties.is_empty() && union.mark != Mark::Discriminator && self.dice.chance(20) {
            union.whole = Some(match self.dice.chance(70) {
                true => Type::Text,
                false => Type::List(Box::new(Type::Text)),
            });
        }
        let object = Rc::new(Object {
            union: Some(union),
            ..self.object(properties)
        });
        if object.is_component {
            self.shared.push(Type::Object(Rc::clone(&object)));
        }
        Type::Object(object)
    }

    /// A union in an object whose other properties are `taken`, and which is a variant of `level` other unions.
    fn union(&mut self, taken: &[String], depth: u64, level: usize) -> Union {
        let mark = self.dice.weighted(&[
            (Mark::Discriminator, 4),
            (Mark::Constant, 3),
            (Mark::OptionalConstant, 2),
            (Mark::RequiredName, 2),
            (Mark::OptionalName, 1),
            (Mark::Type, 1),
        ]);
        let count = if self.dice.chance(30) { 3 } else { 2 };
        let variants = (0..count).map(|index| self.variant((mark, index), taken, depth, level));
        Union {
            variants: variants.collect(),
            keyword: match mark == Mark::OptionalName || self.dice.chance(20) {
                true => "anyOf",
                false => "oneOf",
            },
            mark,
            tag: TAGS[level],
            whole: None,
            is_grouped: count > 2 && mark != Mark::Discriminator && self.dice.chance(40),
            is_extension: self.dice.chance(50),
        }
    }

    fn variant(
        &mut self,
        (mark, index): (Mark, usize),
        taken: &[String],
        depth: u64,
        level: usize,
    ) -> Object {
        let percent = if self.dice.chance(20) { 0 } else { 35 };
        let properties = self.properties(taken, depth, percent);
        let mut variant = self.object(properties);
        variant.is_component |= mark == Mark::Discriminator;
        let own = required(&format!("{}_size", variant.word), Type::Text);
        variant.properties.extend(match mark {
            Mark::Discriminator | Mark::Constant => None,
            Mark::OptionalConstant | Mark::RequiredName => Some(own),
            Mark::OptionalName => Some(Property {
                is_required: false,
                ..own
            }),
            Mark::Type => {
                let ty = match index {
                    0 => Type::Text,
                    1 => self.plain_type(DEEPEST),
                    _ => Type::List(Box::new(Type::Integer)),
                };
                Some(required(&format!("{}_target", TAGS[level]), ty))
            }
        });
        if level + 1 < TAGS.len() && depth < 2 && self.dice.chance(10) {
            let taken = [taken, &names(&variant.properties)].concat();
            variant.union = Some(self.union(&taken, depth + 1, level + 1));
        }
        variant
    }
}

fn required(name: &str, ty: Type) -> Property {
    Property {
        name: name.to_owned(),
        ty,
        is_required: true,
    }
}

fn names(properties: &[Property]) -> Vec<String> {
    Vec::from_iter(properties.iter().map(|property| property.name.clone()))
}
