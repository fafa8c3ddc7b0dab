//! Names of secrets. Each of [`is_certain`], [`is_likely`], [`is_suspected`] and [`is_masked`] is a subset of the next.
//! Schemas depend on the named lists, except `CREDENTIALS`.

mod description;

pub use description::is_described;

use crate::{fold, is_listed};

/// Names, or last words of names, that always hold a secret.
const CERTAIN: &str = "pre_shared_key psk pwd secret_access_key token secret_key credentials \
    password passwd secret private_key privatekey api_key access_token client_secret passphrase";

/// Names, or last words of names, that often hold one.
const LIKELY: &str = "access_key account_key apikey auth_key auth_string authorization \
    basic_auth bearer connection_string connection_uri connection_url cookie credential dsn \
    encryption_key integration_key kubeconfig license_key master_key otp pass passcode passwords \
    pin recovery_codes recovery_key routing_key seed secrets signing_key shared_key tokens \
    webhook_url";

/// Like `LIKELY`, for suspicions and masks only.
const SUSPECTED: &str = "authentication_key hmac_key wep_key wifi_key wpa_key wpa2_key wpa3_key";

/// Parts of folded names.
const CREDENTIALS: &str = "apikey accesskey authorization cookie credential passphrase passwd \
    password privatekey secret signature token";

/// Words that may follow the name of a secret, as in `private_key_pem`.
const QUALIFIERS: &str = "base confirm confirmation hash json pem repeat value";

/// Resources that represent a secret.
const OWNERS: &str = "access_key api_key apikey auth_key credential license_key password secret \
    secret_version token";

/// The attributes in which they hold it.
const CONTENTS: &str = "content data encrypted_value payload plaintext secret_data secret_string \
    string_data value";

/// Whether an attribute of this snake-case name is sensitive.
pub fn is_certain(name: &str) -> bool {
    ends_with(name, CERTAIN)
}

/// Whether an attribute of this snake-case name is or may be a secret.
pub fn is_likely(name: &str) -> bool {
    is_certain(name) || ends_with(name, LIKELY)
}

/// Whether `gen` asks about an attribute of this snake-case name: it is [likely](is_likely) a secret however its words
/// are divided (`preshared_key`, `wpapsk`), in the plural, or before a word for its encoding (`psk_hex`).
pub fn is_suspected(name: &str) -> bool {
    let (whole, name) = (name, stem(name));
    let bare = match name.rsplit_once('_') {
        Some((start, "hex" | "key" | "plain" | "plaintext" | "raw" | "string" | "text")) => start,
        _ => name,
    };
    let spells = |name: &str, lists: &[&str]| {
        let folded = fold(name);
        let mut words = lists.iter().flat_map(|list| list.split(' '));
        words.any(|word| {
            let mut backwards = folded.bytes().rev();
            // A short word also ends unrelated ones, as in `bypass` and `spin`.
            let may_be_glued = word.len() > 5 || word == "psk";
            let is_whole = || endings(name).any(|end| letters(end).eq(letters(word)));
            letters(word).rev().all(|one| backwards.next() == Some(one))
                && (may_be_glued || is_whole())
        })
    };
    let singular = name.strip_suffix('s').unwrap_or(name);
    is_likely(whole)
        || spells(name, &[CERTAIN, LIKELY, SUSPECTED])
        || singular != name && spells(singular, &[CERTAIN])
        || bare != name && spells(bare, &[CERTAIN])
}

/// Whether a resource or object of this snake-case name represents a secret.
pub fn is_owner(name: &str) -> bool {
    ends_with(name, OWNERS)
}

/// Whether such a resource holds the secret in an attribute of this name.
pub fn is_content(name: &str) -> bool {
    is_listed(name, CONTENTS)
}

/// Whether a property, header or query parameter of this name, in any spelling, is masked in logs and reports.
pub fn is_masked(name: &str) -> bool {
    let name = snake_case(name);
    mentions_credential(&name) || is_suspected(&name)
}

/// Whether the value of an attribute is masked although it is not sensitive. This includes every likely secret that
/// `gen` hides, whatever the API calls the property.
pub fn is_masked_attribute(name: &str, description: &str) -> bool {
    is_masked(name) || is_described(name, description)
}

/// The subset of [`is_masked`] with a word such as `password` anywhere in the name. Servers rarely return such values.
pub fn mentions_credential(name: &str) -> bool {
    mentions(&fold(name), CREDENTIALS)
}

/// Whether a server may have generated a secret of this snake-case name, which it shows only once.
pub fn may_be_generated(name: &str) -> bool {
    let noun = name.rsplit('_').next().unwrap_or_default();
    is_listed(noun, "key token secret password credentials codes")
}

/// Whether a parameter of this name is masked in the URLs of diagnostics, where a false alarm costs nothing.
pub fn is_conceivable(name: &str) -> bool {
    is_masked(name) || is_hinted_at(name) || mentions(&fold(name), "auth cred sig")
}

/// Whether a name or a format hints at a secret, so that its default stays out of a generated crate.
pub fn is_hinted_at(text: &str) -> bool {
    mentions(&text.to_lowercase(), "pass pwd secret token key credential")
}

/// Whether a query parameter of this name makes a URL a credential.
pub fn signs_url(name: &str) -> bool {
    is_listed(&fold(name), "auth code key sig signature xamzsignature")
}

fn mentions(text: &str, parts: &str) -> bool {
    parts.split(' ').any(|part| text.contains(part))
}

fn ends_with(name: &str, list: &str) -> bool {
    let name = stem(name);
    // No other word ends as `bindpassword` does.
    let glued = name.ends_with("password").then_some("password");
    // `contains` rejects most names faster.
    endings(name)
        .chain(glued)
        .any(|end| list.contains(end) && is_listed(end, list))
}

/// `password2` and `password_value` are `password`.
fn stem(name: &str) -> &str {
    let name = name.trim_end_matches(|last: char| last.is_ascii_digit() || last == '_');
    match name.rsplit_once('_') {
        Some((start, last)) if is_listed(last, QUALIFIERS) => start,
        _ => name,
    }
}

/// `a_b_c`, `b_c` and `c`.
fn endings(name: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(name), |end| Some(end.split_once('_')?.1))
}

fn letters(name: &str) -> impl DoubleEndedIterator<Item = u8> {
    name.bytes().filter(|byte| *byte != b'_')
}

/// Divides wherever the generator may: `SMTPPass` → `smtp_pass`.
fn snake_case(name: &str) -> String {
    let mut snake = String::with_capacity(name.len() + 4);
    let (mut characters, mut previous) = (name.chars().peekable(), ' ');
    while let Some(character) = characters.next() {
        let is_before_lowercase = characters.peek().is_some_and(char::is_ascii_lowercase);
        if character.is_ascii_uppercase() && (!previous.is_ascii_uppercase() || is_before_lowercase)
        {
            snake.push('_');
        }
        snake.push(match character.is_alphanumeric() {
            true => character.to_ascii_lowercase(),
            false => '_',
        });
        previous = character;
    }
    snake
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_words_decide() {
        assert!(
            ["db_password2", "bindpassword", "private_key_pem"]
                .into_iter()
                .all(is_certain)
        );
        assert!(is_likely("signing_key") && !is_certain("signing_key"));
        assert!(
            !["token_url", "bypass", "key", "spin"]
                .into_iter()
                .any(is_likely)
        );
        assert!(is_owner("secret_version") && !is_owner("secret_policy"));
    }

    #[test]
    fn a_secret_is_suspected_however_its_words_are_divided() {
        let names = "preshared_key presharedkey preshared_keys ipsec_presharedkey2 wpapsk psk_key psk_hex \
            psks pass_phrase wpa_passphrase sharedsecret wep_key";
        for name in names.split(' ') {
            assert!(is_suspected(name) && is_masked(name), "{name}");
        }
        for name in "bypass spin key public_key psk_id psk_mode pins keys".split(' ') {
            assert!(!is_suspected(name), "{name}");
        }
        assert!(!is_likely("presharedkey"));
    }

    #[test]
    fn every_likely_secret_is_masked_in_any_spelling() {
        let capital = |word: &str| word[..1].to_uppercase() + &word[1..];
        for word in CERTAIN.split(' ').chain(LIKELY.split(' ')) {
            for name in
                ["@", "db_@", "@2", "smtp_@_value", "@_base64"].map(|one| one.replace('@', word))
            {
                assert!(is_likely(&name), "{name}");
                let pascal: String = name.split('_').map(capital).collect();
                let acronym = pascal.replace("Smtp", "SMTP");
                let dotted = name.split('_').map(capital).collect::<Vec<_>>().join(". ");
                for spelled in [
                    name.to_uppercase(),
                    name.replace('_', "-"),
                    pascal,
                    acronym,
                    dotted,
                    name,
                ] {
                    assert!(is_masked(&spelled) && is_conceivable(&spelled), "{spelled}");
                }
            }
        }
        assert!(
            [
                "signingkey",
                "RECOVERY_CODEs",
                "X-Amz-Signature",
                "token_url"
            ]
            .into_iter()
            .all(is_masked)
        );
    }

    #[test]
    fn ordinary_names_are_shown() {
        for name in [
            "name",
            "key",
            "bypass",
            "SPIN",
            "pinned",
            "pass_rate",
            "publicKey",
            "",
        ] {
            assert!(!is_masked(name), "{name}");
        }
        assert!(is_masked_attribute("material", "The private key in PEM."));
        assert!(!is_masked_attribute("material", "The public key in PEM."));
    }
}
