//! Extracts the format of a token or key from its scheme's description, for the provider's authentication page.

use super::Way;
use crate::lexicon::credentials;
use crate::lower::schema::description;
use crate::model::Authentication;
use crate::openapi::Api;

/// A longer description is a manual.
const LONGEST: usize = 400;

/// The format note; `None` if there is none, or the provider builds the value itself.
pub fn of(api: &Api, way: &Way) -> Option<String> {
    match &way.authentication {
        Authentication::ApiKey { prefix, .. } if prefix.is_empty() => {}
        Authentication::Bearer { .. } => {}
        _ => return None,
    }
    way.schemes.iter().find_map(|scheme| {
        let place = api.scheme_places.get(scheme)?;
        let file = api.sources.file(place.file);
        let node = file.at(&place.pointer)?;
        let text = |key| {
            node.get(key)
                .and_then(|one| one.as_str())
                .unwrap_or_default()
        };
        note(text("bearerFormat"), text("description"))
    })
}

fn note(format: &str, described: &str) -> Option<String> {
    let format = format.trim();
    let is_specific = !credentials::PLAIN_TOKEN_FORMATS.contains(&format.to_lowercase().as_str());
    let stated = is_specific.then(|| format!("Format: {format}."));
    let described = description::clean(described).replace("```", "`");
    let described = Vec::from_iter(described.split_whitespace()).join(" ");
    let sentences = described
        .split_inclusive(". ")
        .map(str::trim)
        .filter(|sentence| {
            let lower = sentence.to_lowercase();
            let has_scheme = credentials::TOKEN_SCHEMES
                .iter()
                .any(|one| sentence.contains(one));
            has_scheme
                || credentials::TOKEN_FORMAT_SIGNS
                    .iter()
                    .any(|sign| lower.contains(sign))
        });
    let mut length = 0;
    let kept = stated.as_deref().into_iter().chain(sentences);
    let kept = kept
        .filter(|one| !offers_credential(one))
        .map(without_credentials);
    let kept = Vec::from_iter(kept.take_while(|sentence| {
        length += sentence.len();
        length <= LONGEST
    }));
    (!kept.is_empty()).then(|| kept.join(" "))
}

/// "For this sample, use the key `special-key`."
fn offers_credential(sentence: &str) -> bool {
    let lower = sentence.to_lowercase();
    let mut words = lower.split(|one: char| !one.is_alphabetic());
    words.any(|word| credentials::SAMPLE_WORDS.contains(&word))
}

/// Masks words that look random, because an example may be a real key.
fn without_credentials(sentence: &str) -> String {
    let is_part = |one: char| one.is_ascii_alphanumeric() || "-_+".contains(one);
    let pieces = sentence.split_inclusive(|one| !is_part(one)).map(|piece| {
        let word = piece.trim_end_matches(|one| !is_part(one));
        let is_random = word.len() >= 8 && word.contains(|one: char| one.is_ascii_digit());
        match is_random || word.len() >= 24 {
            true => format!("...{}", &piece[word.len()..]),
            false => piece.to_owned(),
        }
    });
    pieces.collect()
}

#[cfg(test)]
mod tests {
    use super::note;

    #[test]
    fn only_the_format_is_kept() {
        let described = "Ask your admin. Send `Token <key>`, as in `Token 9944b09199c62bcf`.";
        let kept = "Send `Token <key>`, as in `Token ...`.";
        assert_eq!(note("", described).as_deref(), Some(kept));
        assert_eq!(note("JWT", "A token.").as_deref(), Some("Format: JWT."));
        assert_eq!(note("bearer", "For this demo, use `special-key`."), None);
    }
}
