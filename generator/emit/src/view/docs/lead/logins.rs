//! Drops what the API's description says about logging in. It may offer methods that the provider lacks, such as a
//! browser's session, and the page has a section for those that it has.
//!
//! ```text
//! Acme manages hives. Log in with OAuth 2 or a session cookie.    ->    Acme manages hives.
//! ```

use super::super::markdown::{Block, print};

/// The starts of words, in lower case and with single spaces.
const PHRASES: &[&str] = &[
    "access token",
    "api key",
    "api token",
    "apikey",
    "authenticate ",
    "authenticated ",
    "authentication is ",
    "authentication method",
    "authorization header",
    "basic auth",
    "bearer",
    "log in ",
    "logging in ",
    "login ",
    "oauth",
    "session cookie",
    "sign in ",
    "token auth",
];

pub fn without_logins(blocks: Vec<Block>) -> Vec<Block> {
    let mut kept = Vec::new();
    let mut is_announced = false;
    for block in blocks {
        // A list or an example goes with the sentence that announces it.
        let is_continuation = std::mem::take(&mut is_announced);
        match block {
            Block::Paragraph(text) => {
                let mut sentences = sentences(&text);
                is_announced = sentences
                    .last()
                    .is_some_and(|last| is_about_login(last) && last.ends_with(':'));
                sentences.retain(|one| !is_about_login(one));
                kept.extend((!sentences.is_empty()).then(|| Block::Paragraph(sentences.join(" "))));
            }
            _ if is_continuation || is_about_login(&print(std::slice::from_ref(&block))) => {}
            _ => kept.push(block),
        }
    }
    kept
}

fn is_about_login(text: &str) -> bool {
    let words = text
        .split(|one: char| !one.is_alphanumeric())
        .filter(|word| !word.is_empty());
    let text = format!(" {} ", Vec::from_iter(words).join(" ").to_lowercase());
    PHRASES
        .iter()
        .any(|phrase| text.contains(&format!(" {phrase}")))
}

/// A full stop inside a link, code or emphasis ends no sentence, because each part must stay valid Markdown.
fn sentences(text: &str) -> Vec<&str> {
    let is_closed = |part: &str| {
        let count = |sign: &str| part.matches(sign).count();
        count("[") == count("]")
            && count("(") == count(")")
            && ["`", "**", "*"].iter().all(|sign| count(sign) % 2 == 0)
    };
    let (mut all, mut start) = (Vec::new(), 0);
    for (stop, _) in text.match_indices(". ") {
        let sentence = &text[start..=stop];
        if text[stop + 2..].starts_with(char::is_uppercase) && is_closed(sentence) {
            all.push(sentence);
            start = stop + 2;
        }
    }
    all.push(&text[start..]);
    all
}
