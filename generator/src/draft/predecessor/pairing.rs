//! Matches the attributes of one object in an old provider's schema to those inferred from the document, by names,
//! types and descriptions. `gen init --from schema.json` drafts the mapping from the pairs.

use super::shape::{self, Shape};
use super::words::{self, Likeness, Name};
use crate::model::{Attribute, AttributeMap, Kind, Presence};
use crate::provider_schema::{self, Member, Members};
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::id;

/// How deep inside other objects a flattened attribute is looked for.
const FLATTENED_DEPTH: usize = 2;

#[derive(Clone, Debug)]
pub struct Pair<'a> {
    pub name: &'a str,
    pub old: &'a Member,
    /// The names that lead from this object to `new`; several if the old provider flattened it.
    pub path: Vec<&'a str>,
    /// The API's names for the same steps.
    pub wires: Vec<&'a str>,
    pub new: &'a Attribute,
    pub shape: Shape,
    /// Why a person should check it.
    pub doubt: Option<&'static str>,
}

/// One object in both schemas: the pairs so far, and the attributes that are still unpaired.
pub struct Pairing<'a> {
    pub pairs: Vec<Pair<'a>>,
    pub old: Vec<(&'a str, &'a Member)>,
    pub new: Vec<(&'a str, &'a Attribute)>,
    noun: String,
    is_sdkv2: bool,
}

/// An attribute of this object or of one inside it.
struct Target<'a> {
    path: Vec<&'a str>,
    wires: Vec<&'a str>,
    attribute: &'a Attribute,
}

impl<'a> Target<'a> {
    fn direct(&(name, attribute): &(&'a str, &'a Attribute)) -> Self {
        Self {
            path: vec![name],
            wires: vec![&attribute.wire],
            attribute,
        }
    }

    /// Adds the nested attributes that the mapping's `from` can reach.
    fn collect_inner(&self, all: &mut Vec<Self>) {
        let is_plain = |one: &Attribute| {
            !PropertyPath::new(&one.wire).is_pointer()
                && one.sent_at.is_empty()
                && !one.inline
                && !one.whole
        };
        let Kind::Object(members) = &self.attribute.kind else {
            return;
        };
        for (name, attribute) in members
            .iter()
            .filter(|(_, one)| is_plain(self.attribute) && is_plain(one))
        {
            let inner = Self {
                path: [&self.path[..], &[name]].concat(),
                wires: [&self.wires[..], &[&attribute.wire]].concat(),
                attribute,
            };
            if self.path.len() < FLATTENED_DEPTH {
                inner.collect_inner(all);
            }
            all.push(inner);
        }
    }
}

impl<'a> Pairing<'a> {
    /// Pairs attributes with the same or a similar name. `noun` is the object's name.
    pub fn by_name(
        old: impl Iterator<Item = (&'a String, &'a Member)>,
        new: &'a AttributeMap,
        noun: &str,
        is_sdkv2: bool,
    ) -> Self {
        let mut pairing = Self {
            pairs: Vec::new(),
            old: old.map(|(name, one)| (name.as_str(), one)).collect(),
            new: new.iter().map(|(name, one)| (name.as_str(), one)).collect(),
            noun: words::words(noun).pop().unwrap_or_default(),
            is_sdkv2,
        };
        let targets: Vec<_> = pairing.new.iter().map(Target::direct).collect();
        let [old_names, new_names] = [
            Vec::from_iter(
                pairing
                    .old
                    .iter()
                    .map(|(name, _)| Name::new(name, &pairing.noun)),
            ),
            Vec::from_iter(
                pairing
                    .new
                    .iter()
                    .map(|(name, _)| Name::new(name, &pairing.noun)),
            ),
        ];
        pairing.assign(&targets, |(at, old), (to, target)| {
            let (points, doubt) = match old_names[at].likeness(&new_names[to])? {
                Likeness::Same => (100, None),
                Likeness::Spelling => (85, None),
                Likeness::Affix => (60, Some("their names are only similar")),
            };
            Some((
                points + role_points(old, target.attribute, points == 100)?,
                doubt,
            ))
        });
        pairing
    }

    /// Pairs old members with attributes inside objects that have no counterpart themselves.
    pub fn add_flattened(&mut self, siblings: &AttributeMap) {
        let mut targets = Vec::new();
        self.new
            .iter()
            .for_each(|one| Target::direct(one).collect_inner(&mut targets));
        let names: Vec<_> = self
            .old
            .iter()
            .map(|(name, _)| (*name, words::key(name)))
            .collect();
        let keys = targets
            .iter()
            .map(|one| [one.path.join("_"), one.path[one.path.len() - 1].to_owned()]);
        let keys: Vec<_> = keys
            .map(|names| names.map(|name| words::key(&name)))
            .collect();
        self.assign(&targets, |(at, old), (to, target)| {
            let ((name, key), [joined, last]) = (&names[at], &keys[to]);
            let is_unique = || keys.iter().filter(|[_, other]| other == last).count() == 1;
            // A read-only nested object describes another object of the API, so its attributes are not this one's.
            let is_writable = target.attribute.presence != Presence::Computed;
            let (points, doubt) = match () {
                // The mapping entry of this name would also apply to the document's attribute.
                () if siblings.contains_key(*name) => return None,
                () if key == joined => (90, None),
                () if key == last && is_unique() && is_writable => {
                    (60, Some("the document has it inside an object"))
                }
                () => return None,
            };
            Some((points + role_points(old, target.attribute, false)?, doubt))
        });
    }

    /// Pairs the remaining required attributes with old arguments on weaker evidence, since no configuration is valid
    /// without them. `id` is the attribute that names the object in its path.
    pub fn add_required(&mut self, id: Option<&str>) {
        let is_unpaired = |name: &str| !self.pairs.iter().any(|pair| pair.path[0] == name);
        let open = self
            .new
            .iter()
            .filter(|(name, one)| one.presence == Presence::Required && is_unpaired(name));
        let targets: Vec<_> = open.map(Target::direct).collect();
        let names: Vec<_> = self
            .old
            .iter()
            .map(|(name, _)| words::words(name))
            .collect();
        self.assign(&targets, |(at, old), (_, target)| {
            let (old_words, new_words) = (&names[at], words::words(target.path[0]));
            let is_generic = |word: &str| word == "id" || id::is_name(word);
            let mentions = |text: &str, name: &[String]| {
                let said = words::words(text);
                name.iter().all(|word| said.contains(word))
                    && !name.iter().all(|word| is_generic(word))
            };
            let shares_word = old_words.iter().any(|one| {
                !is_generic(one) && new_words.iter().any(|other| words::abbreviates(one, other))
            });
            let is_name =
                id == Some(target.path[0]) && old_words.last().is_some_and(|word| is_generic(word));
            let evidence = 30 * u32::from(shares_word)
                + 20 * u32::from(mentions(&target.attribute.description, old_words))
                + 10 * u32::from(mentions(&old.description, &new_words))
                + 10 * u32::from(is_name);
            let points =
                evidence + 15 * u32::from(old.presence == provider_schema::Presence::Required);
            let is_fit = old.is_argument()
                && old.sensitive == target.attribute.sensitive
                && evidence > 0
                && points >= 20;
            is_fit.then_some((points, Some("it is required, and no name agrees")))
        });
    }

    /// Returns the pairs that only their descriptions suggest. Their attributes stay unpaired.
    pub fn take_guesses(&mut self) -> Vec<Pair<'a>> {
        let (targets, known) = (
            Vec::from_iter(self.new.iter().map(Target::direct)),
            self.pairs.len(),
        );
        let new_words: Vec<_> = targets
            .iter()
            .map(|one| words::terms(&one.attribute.description))
            .collect();
        let old_words: Vec<_> = self
            .old
            .iter()
            .map(|(_, one)| words::terms(&one.description))
            .collect();
        let unpaired = (self.old.clone(), self.new.clone());
        self.assign(&targets, |(at, old), (to, target)| {
            let is_alike =
                old_words[at].len() >= 3 && words::overlap(&old_words[at], &new_words[to]) >= 0.5;
            is_alike.then_some((role_points(old, target.attribute, false)?, None))
        });
        (self.old, self.new) = unpaired;
        self.pairs.split_off(known)
    }

    /// Pairs the best-rated combinations of fitting types first. Descriptions break ties.
    fn assign(
        &mut self,
        targets: &[Target<'a>],
        rate: impl Fn((usize, &Member), (usize, &Target<'a>)) -> Option<(u32, Option<&'static str>)>,
    ) {
        let mut rated = Vec::new();
        for (at, &(name, old)) in self.old.iter().enumerate() {
            for (to, target) in targets.iter().enumerate() {
                let new = target.attribute;
                if let Some((points, doubt)) = rate((at, old), (to, target))
                    && let Some(shape) = shape::of(name, old, new, self.is_sdkv2)
                {
                    let alike = words::overlap(
                        &words::terms(&old.description),
                        &words::terms(&new.description),
                    );
                    let (path, wires) = (target.path.clone(), target.wires.clone());
                    let pair = Pair {
                        name,
                        old,
                        path,
                        wires,
                        new,
                        shape,
                        doubt,
                    };
                    rated.push((points + (alike * 9.0) as u32, pair));
                }
            }
        }
        self.take_best(rated);
    }

    fn take_best(&mut self, mut rated: Vec<(u32, Pair<'a>)>) {
        rated.order_by_key(|(points, _)| std::cmp::Reverse(*points));
        for (_, pair) in rated {
            let clashes = |other: &Pair<'_>| {
                other.name == pair.name
                    || other.path.starts_with(&pair.path)
                    || pair.path.starts_with(&other.path)
            };
            if !self.pairs.iter().any(clashes) {
                self.old.retain(|(name, _)| *name != pair.name);
                self.new.retain(|(name, _)| pair.path != [*name]);
                self.pairs.push(pair);
            }
        }
    }
}

/// Prefers an argument for an argument. `None` if the two cannot be the same attribute.
fn role_points(old: &Member, new: &Attribute, has_same_name: bool) -> Option<u32> {
    match (old.is_argument(), new.presence) {
        (_, Presence::Constant) | (true, Presence::Computed) => has_same_name.then_some(0),
        (false, Presence::Required) => None,
        (true, _) | (false, Presence::Computed) => Some(50),
        (false, _) => Some(0),
    }
}

/// The members of an old resource, without the `timeouts` that Terraform's libraries add.
pub fn without_timeouts(members: &Members) -> impl Iterator<Item = (&String, &Member)> {
    members.iter().filter(|(name, one)| !is_timeouts(name, one))
}

pub fn is_timeouts(name: &str, member: &Member) -> bool {
    let is_step =
        |step: &String| ["create", "read", "update", "delete", "default"].contains(&step.as_str());
    name == "timeouts"
        && member
            .ty
            .object()
            .is_some_and(|steps| steps.keys().all(is_step))
}
