//! Derives Terraform names (attributes, types, the provider) from an API's names, with the English that this needs:
//! word splitting, plurals and verbs.

mod acronym;
mod noun;
mod one_word;
mod reserved;
mod rust;
mod verb;
mod words;

#[cfg(test)]
mod tests;

pub use acronym::acronym;
pub use noun::{plural, singular, singular_of_collection};
pub use reserved::is_reserved;
pub use rust::{identifier, package};
pub use tfsdk_conventions::fold;
pub use verb::Verb;
pub use verb::verbs;
pub use words::{transliterated, words};

/// A name that cannot be converted to a Terraform name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unnameable(pub String);

/// The attribute name for a wire name: `HTTPSOnly` → `https_only`, `24h` → `n24h`.
pub fn attribute(wire: &str) -> Result<String, Unnameable> {
    let is_word = |word: &[u8]| {
        !word.is_empty()
            && word
                .iter()
                .all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit())
    };
    let name = match wire.as_bytes().split(|byte| *byte == b'_').all(is_word) {
        true => wire.to_owned(),
        false => words(wire)
            .ok_or_else(|| Unnameable(wire.to_owned()))?
            .join("_"),
    };
    match name.chars().next() {
        None => Err(Unnameable(wire.to_owned())),
        Some(first) if first.is_ascii_digit() => Ok(format!("n{name}")),
        Some(_) => Ok(name),
    }
}

/// Like [`attribute`], for any script: `размер` → `razmer`.
///
/// Names with a fallback of their own (types, variants, credentials) use [`attribute`], because
/// released providers have the fallback.
pub fn property(wire: &str) -> Result<String, Unnameable> {
    attribute(wire).or_else(|error| attribute(&transliterated(wire)).map_err(|_| error))
}

/// Like [`root_attribute`], for any script.
pub fn root_property(wire: &str, noun: &str) -> Result<RootName, Unnameable> {
    root_attribute(wire, noun).or_else(|_| root_attribute(&property(wire)?, noun))
}

/// The name of a top-level attribute. A reserved name such as `count` gets the `noun` as a prefix.
pub fn root_attribute(wire: &str, noun: &str) -> Result<RootName, Unnameable> {
    let name = attribute(wire)?;
    if is_reserved(&name) {
        return Ok(RootName {
            reserved: Some(name.clone()),
            name: format!("{noun}_{name}"),
        });
    }
    Ok(RootName {
        name,
        reserved: None,
    })
}

/// A name at the root of a resource.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RootName {
    pub name: String,
    /// The reserved name that `name` replaces, if any.
    pub reserved: Option<String>,
}

/// Whether Terraform takes `name` as the name of an attribute or a type.
pub fn is_legal(name: &str) -> bool {
    let mut characters = name.chars();
    characters
        .next()
        .is_some_and(|first| first.is_ascii_lowercase() || first == '_')
        && characters.all(|character| {
            character.is_ascii_lowercase() || character.is_ascii_digit() || character == '_'
        })
}

/// Whether `name` is legal as a type name or as its prefix, where hyphens are allowed:
/// `big-widget_gear`.
pub fn is_type_name(name: &str) -> bool {
    let (provider, rest) = name.split_at(name.find('_').unwrap_or(name.len()));
    is_legal(name) || is_provider_name(provider) && (rest.is_empty() || is_legal(rest))
}

/// What [`is_provider_name`] accepts, for messages.
pub const PROVIDER_NAME: &str = "a name of lower-case letters, digits and single hyphens that begins \
    with a letter; write one such as `lamp-shop`";

/// Whether Terraform accepts `name` in a `provider` block and in a source address.
pub fn is_provider_name(name: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
    name.starts_with(|first: char| first.is_ascii_lowercase())
        && name
            .split('-')
            .all(|word| !word.is_empty() && word.bytes().all(is_allowed))
}

/// The environment variable for a name: `big-widget_token` → `BIG_WIDGET_TOKEN`.
pub fn environment_variable(name: &str) -> String {
    name.to_ascii_uppercase().replace('-', "_")
}

/// The source address of a provider whose mapping states none.
pub fn default_address(provider: &str) -> String {
    format!("acme/{provider}")
}

/// The longest name that is made of a title.
const LONGEST: usize = 40;

/// A provider's name from a document's title: `Kiosk API` → `kiosk`. Empty when nothing remains.
pub fn provider(title: &str) -> String {
    const NOISE: &[&str] = &[
        "api",
        "apis",
        "rest",
        "restful",
        "openapi",
        "swagger",
        "specification",
        "spec",
        "documentation",
        "public",
        "the",
        "official",
        "http",
        "server",
        "service",
        "v1",
        "v2",
        "v3",
        "v4",
    ];
    // `Netlify's API` is Netlify's.
    let whose = title.replace('\u{2019}', "'").replace("'s ", " ");
    let Some(words) = words(&whose) else {
        return String::new();
    };
    let kept: Vec<&String> = words
        .iter()
        .filter(|word| !NOISE.contains(&word.as_str()))
        .filter(|word| !word.chars().all(|character| character.is_ascii_digit()))
        .collect();
    // Terraform derives the provider from the text before the first underscore of a type name.
    let mut name: String = kept
        .iter()
        .take(2)
        .map(|word| word.as_str())
        .collect::<Vec<_>>()
        .join("");
    name.truncate(LONGEST);
    match name.chars().next() {
        Some(first) if first.is_ascii_alphabetic() => name,
        Some(_) => format!("n{name}"),
        None => String::new(),
    }
}
