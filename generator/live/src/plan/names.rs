//! Generates unique object names for the live test that pass the attribute's validators. Each contains a *marker*, the
//! random text by which the test recognises its own object.

use super::validators::{choices, fits};
use super::{Reference, arguments, is_in_create_path, own_parameter};
use crate::marks;
use gen_model::model::{Attribute, Kind, Presence, Resource, Sent, Validator};
use std::collections::BTreeMap;
use std::hash::{BuildHasher, RandomState};
use tfsdk_conventions::id;

/// No word appears among them by chance.
const CONSONANTS: &[u8] = b"bcdfghjkmnpqrstvwxz";

/// The length of the run's token, which keeps names short enough for most APIs.
pub const TOKEN_LENGTH: usize = 6;

/// The spellings of a name, tried in turn while the server rejects it.
pub const STYLES: [&str; 7] = [
    "tf-acc-{}",
    "tfacc{}",
    "tf-acc-{}.example.com.",
    "tf-acc-{}.example.com",
    "TF_ACC_{}",
    "/tf-acc-{}",
    "tf-acc-{}@example.com",
];

pub fn random_letters(count: usize) -> String {
    let letter =
        |index| CONSONANTS[RandomState::new().hash_one(index) as usize % CONSONANTS.len()] as char;
    (0..count).map(letter).collect()
}

/// A number that fits a byte of an address, and differs between 251 consecutive markers.
pub fn number(marker: &str) -> usize {
    let counter = marker.bytes().skip(TOKEN_LENGTH);
    1 + counter.fold(0, |sum, letter| (sum * 26 + usize::from(letter)) % 251)
}

/// The marker in an object's second name.
pub fn renamed(marker: &str) -> String {
    format!("{marker}r")
}

/// The attribute that names an object, without excluding references.
pub fn name_attribute(resource: &Resource) -> Option<String> {
    attribute(resource, &BTreeMap::new())
}

/// The attribute that names an object: its own path parameter, or else one with a usual name such as `name`.
pub fn attribute(resource: &Resource, references: &BTreeMap<String, Reference>) -> Option<String> {
    let own = own_parameter(resource);
    let mut all = arguments(&resource.attributes, 1);
    all.retain(|(path, one)| {
        let is_parent = is_in_create_path(resource, path) && Some(path.as_str()) != own;
        let has_format = one
            .validators
            .iter()
            .any(|check| matches!(check, Validator::Form(_)));
        one.kind == Kind::String
            && !one.sensitive
            && one.sent != Sent::OnUpdate
            && choices(one).is_none()
            && !has_format
            && !is_parent
            && !super::is_optional_scope(resource, path)
            && !references.contains_key(crate::body::root(path))
            && !references.contains_key(path)
    });
    let rank = |(path, one): &(String, &Attribute)| {
        let is_required = one.presence == Presence::Required && !path.contains('.');
        let is_assigned = !is_required && (path.ends_with("id") || path == "key");
        let count = id::marked().count();
        match id::marked().position(|name| name == path) {
            _ if is_assigned => None,
            _ if Some(path.as_str()) == own => Some(0),
            Some(index) => Some(1 + index + if is_required { 0 } else { count }),
            None => (is_required && (path.ends_with("_name") || resource.import.contains(path)))
                .then_some(count),
        }
    };
    all.into_iter()
        .filter_map(|one| Some((rank(&one)?, one.0)))
        .min()
        .map(|(_, path)| path)
}

/// A valid name with `marker`: in the first fitting style from index `style` on, or else inserted into `sample`.
pub fn unique(attribute: &Attribute, marker: &str, style: usize, sample: &str) -> Option<String> {
    let styled = STYLES
        .iter()
        .cycle()
        .skip(style)
        .take(STYLES.len())
        .map(|style| {
            let name = style.replace("{}", marker);
            if style.starts_with("TF") {
                name.to_uppercase()
            } else {
                name
            }
        });
    let plain = [marker.to_owned(), marker.to_uppercase()];
    let mut names = styled
        .chain(plain)
        .chain(with_marker_inserted(marker, sample));
    names.find(|name| fits(attribute, name))
}

/// Variants of `sample` with `marker` in place of one of its words, or after it; the last word first.
pub fn with_marker_inserted(marker: &str, sample: &str) -> Vec<String> {
    let words = sample.split(|c: char| !c.is_alphanumeric());
    let words = words.filter(|word| !word.is_empty()).rev();
    let with = |marker: String| {
        let places = words
            .clone()
            .filter_map(|word| Some((word, sample.rsplit_once(word)?)));
        places.flat_map(move |(word, (before, after))| {
            [
                format!("{before}{marker}{after}"),
                format!("{before}{word}{marker}{after}"),
            ]
        })
    };
    [marker.to_owned(), marker.to_uppercase()]
        .into_iter()
        .flat_map(with)
        .collect()
}

/// `sample` with other letters and digits wherever the validators allow, for values too strict for a marker. The marker
/// chooses them, so that two objects differ, and no result depends on chance.
pub fn scrambled(attribute: &Attribute, sample: &str, marker: &str) -> String {
    const ATTEMPTS: usize = 8;
    let mut text: Vec<char> = sample.chars().collect();
    for position in 0..text.len() {
        let original = text[position];
        let alphabet: &[u8] = match original {
            'a'..='z' | 'A'..='Z' => CONSONANTS,
            '0'..='9' => b"123456789",
            _ => continue,
        };
        let mut candidates = (0..ATTEMPTS).map(|attempt| {
            let subject = format!("{} {position} {attempt}", attribute.wire);
            let chosen = char::from(alphabet[marks::index(marker, &subject, alphabet.len())]);
            if original.is_ascii_uppercase() {
                chosen.to_ascii_uppercase()
            } else {
                chosen
            }
        });
        let valid = candidates.find(|candidate| {
            text[position] = *candidate;
            fits(attribute, &text.iter().collect::<String>())
        });
        text[position] = valid.unwrap_or(original);
    }
    text.into_iter().collect()
}
