//! Which object a path parameter stands for, judging by the paths alone. A parameter means one of another path only on
//! evidence, the strongest first:
//!
//! | Beside `/piers/{pier}/boats/{boatId}` | Means | Because of |
//! | --- | --- | --- |
//! | `/piers/{id}/boats` | `{pier}` | Its position, in the part that both paths share |
//! | `/wrecks/{boat_id}` | `{boatId}` | Its name |
//! | `/boats/{id}` | `{boatId}` | Its collection |
//! | `/tolls/{pierKey}` | `{pier}` | The object in its name |
//! | `/makers/{makerId}` | Neither | |

use crate::naming::{self, Verb, fold};
use tfsdk_conventions::{Template, id};

/// A path parameter in its context.
#[derive(Clone, Debug)]
pub struct Slot {
    pub name: String,
    /// The singular of the last fixed segment before it: `boat` for `/boats/{id}`.
    pub noun: String,
    /// Whether that segment is a plural, and so names a collection.
    pub follows_plural: bool,
    /// The path up to and including it, without the names of parameters.
    pub prefix: String,
}

impl Slot {
    /// The parameters of `path`, in order.
    pub fn all(path: &str) -> Vec<Self> {
        let (mut word, mut prefix, mut all) = (String::new(), String::new(), Vec::new());
        for segment in path.split('#').next().unwrap_or(path).split('/') {
            let template = Template::new(segment);
            if !template.has_parameters() {
                word = naming::attribute(segment).unwrap_or_default();
            }
            for (text, parameter) in template.parts() {
                prefix.push_str(text);
                let Some(parameter) = parameter else { continue };
                prefix.push_str("{}");
                let noun = naming::singular(&word);
                all.push(Self {
                    name: plain_name(parameter).to_owned(),
                    follows_plural: noun != word,
                    noun,
                    prefix: prefix.clone(),
                });
            }
            prefix.push('/');
        }
        all
    }

    /// For each of `slots`, the index of the one among `others` that it means. None is meant twice.
    pub fn align(slots: &[Self], others: &[Self]) -> Vec<Option<usize>> {
        let mut meant = vec![None; slots.len()];
        for is_same in [
            Self::has_place_of,
            Self::has_name_of,
            Self::has_noun_of,
            Self::has_object_of,
        ] {
            let in_place = (0..slots.len().min(others.len())).map(|at| (at, at));
            let anywhere =
                (0..slots.len()).flat_map(|at| (0..others.len()).map(move |to| (at, to)));
            for (at, to) in in_place.chain(anywhere) {
                let is_free = meant[at].is_none() && !meant.contains(&Some(to));
                if is_free && is_same(&slots[at], &others[to]) {
                    meant[at] = Some(to);
                }
            }
        }
        meant
    }

    /// Whether there is any evidence that it means `other`.
    pub fn may_be(&self, other: &Self) -> bool {
        !Self::align(std::slice::from_ref(self), std::slice::from_ref(other)).contains(&None)
    }

    /// Whether the name says more than `id` or `name` do.
    pub fn is_specific(&self) -> bool {
        !is_key_word(&fold(&self.name))
    }

    /// The name without the words for a key: `maker` for `makerId`, and nothing for `id`.
    pub fn owner(&self) -> String {
        let name = naming::attribute(&self.name).unwrap_or_default();
        let mut words = Vec::from_iter(name.split('_'));
        while words
            .pop_if(|last| is_key_word(last) || *last == "or")
            .is_some()
        {}
        words.join("_")
    }

    /// Whether the name says whose key it is, as in `/notify/{makerId}` and `/makers/{maker}`, but not `/makers/{serial}`.
    pub fn names_object(&self) -> bool {
        let owner = self.owner();
        let has_key_word = fold(&owner) != fold(&self.name);
        !owner.is_empty() && (has_key_word || is_same_kind(&owner, &self.noun))
    }

    /// Whether it is the key of a `noun`: by its name if that says so, or else by its name or its collection.
    pub fn is_about(&self, noun: &str) -> bool {
        is_same_kind(&self.owner(), noun) || !self.names_object() && is_same_kind(&self.noun, noun)
    }

    /// Whether only its collection is named after a `noun`, as `/boat-settings/{id}` is.
    pub fn mentions(&self, noun: &str) -> bool {
        !noun.is_empty() && !self.names_object() && fold(&self.noun).contains(&fold(noun))
    }

    /// Whether a verb precedes it, as in `/boats/create/{id}`.
    pub fn follows_verb(&self) -> bool {
        !self.follows_plural && Verb::of(&self.noun).is_some()
    }

    /// Whether its name leaves no doubt that it means `other`. Beside `/boats/{boatId}`, that holds for `/wrecks/{boatId}`,
    /// `/boats/{id}` and `/boats/{boatKey}`, but not for `/boats/{location}`.
    pub fn is_named_as(&self, other: &Self) -> bool {
        let is_key = !self.is_specific() || fold(&self.name).contains(&fold(&other.noun));
        self.has_name_of(other) || is_key && self.has_noun_of(other)
    }

    /// The attribute that is named like it: `pier_id` for `/piers/{pierId}` and for `/piers/{id}`.
    pub fn namesake(&self) -> Option<String> {
        match self.is_specific() {
            true => naming::attribute(&self.name).ok(),
            false if self.noun.is_empty() => None,
            false => naming::attribute(&format!("{}_{}", self.noun, self.name)).ok(),
        }
    }

    fn has_place_of(&self, other: &Self) -> bool {
        self.prefix == other.prefix
    }

    fn has_name_of(&self, other: &Self) -> bool {
        self.is_specific() && fold(&self.name) == fold(&other.name)
    }

    fn has_noun_of(&self, other: &Self) -> bool {
        !self.noun.is_empty() && fold(&self.noun) == fold(&other.noun)
    }

    fn has_object_of(&self, other: &Self) -> bool {
        self.is_about(&other.noun) || self.is_about(&other.owner())
    }
}

/// `path` for `{path+}` and `{path:.*}`.
fn plain_name(written: &str) -> &str {
    let name = written.split(':').next().unwrap_or(written).trim();
    match name.trim_start_matches('*').trim_end_matches(['*', '+']) {
        "" => written,
        plain => plain,
    }
}

fn is_key_word(word: &str) -> bool {
    id::KEYS.contains(&word) || id::OPAQUE.contains(&word)
}

/// Whether two nouns end in the same word, which one may abbreviate: `dns_zone` and `zone`, or `org` and `organization`.
fn is_same_kind(one: &str, other: &str) -> bool {
    /// Fewer further letters make another word, as in `car` and `card`.
    const ABBREVIATED: usize = 5;
    let head = |noun: &str| naming::singular(noun.rsplit('_').next().unwrap_or_default());
    let starts = |long: &str, short: &str| {
        long.strip_prefix(short).is_some_and(|rest| {
            rest.is_empty() || is_key_word(rest) || short.len() > 2 && rest.len() >= ABBREVIATED
        })
    };
    let (first, second) = (head(one), head(other));
    if first.is_empty() || second.is_empty() {
        return false;
    }
    fold(one) == fold(other) || starts(&first, &second) || starts(&second, &first)
}

#[cfg(test)]
mod tests {
    use super::Slot;

    fn meant(path: &str, other: &str) -> String {
        let (slots, others) = (Slot::all(path), Slot::all(other));
        let all = Slot::align(&slots, &others).into_iter();
        Vec::from_iter(all.map(|to| to.map_or("-", |to| others[to].name.as_str()))).join(" ")
    }

    #[test]
    fn a_parameter_means_another_only_on_evidence() {
        for (path, wanted) in [
            ("/piers/{id}/boats", "pierId"),
            ("/piers/{a}/boats/{b}:launch", "pierId boatId"),
            ("/boats/{id}", "boatId"),
            ("/wrecks/{boat_id}/raise", "boatId"),
            ("/boats/{pierId}", "pierId"),
            ("/boats/{b}/piers/{p}", "boatId pierId"),
            ("/launch/{boatKey}", "boatId"),
            ("/makers/{makerId}/notify", "-"),
            ("/makers/{id}/boats/{serial}", "- boatId"),
            ("/boat-types/{boatTypeId}", "-"),
        ] {
            assert_eq!(
                meant(path, "/piers/{pierId}/boats/{boatId}"),
                wanted,
                "{path}"
            );
        }
    }

    #[test]
    fn an_abbreviation_is_the_same_object_and_a_longer_word_is_not() {
        assert_eq!(meant("/organizations/{id}/tags", "/orgs/{org}"), "org");
        assert_eq!(meant("/cards/{cardId}", "/cars/{id}"), "-");
    }
}
