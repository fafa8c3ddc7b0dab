//! Recognises a secret in a string by its form, for the values that `gen import` and the live test get from a server.
//!
//! `postgres://ann:x@db/shop`, `DB_PASSWORD=x` and a private key each have one, and so has a [`credential`].

use super::credential;
use crate::lexicon::secrets::ABOUT_A_SECRET;
use crate::lower::field::secrets::is_secret_key;
use tfsdk_conventions::secret::signs_url;

/// Whether `text` has a secret anywhere.
pub fn is_in(text: &str) -> bool {
    text.contains("PRIVATE KEY-----")
        || credential::is_in(text)
        || has_login(text)
        || has_key_in_url(text)
        || has_login_without_scheme(text)
        || has_setting(text)
        || has_option(text)
}

/// Whether a command line has an option such as `--password VALUE`.
fn has_option(text: &str) -> bool {
    let words = text.split_whitespace();
    words
        .clone()
        .zip(words.skip(1))
        .any(|(option, value)| takes_secret(option, value))
}

/// Whether `value` is the secret of a command line's `option`.
pub fn takes_secret(option: &str, value: &str) -> bool {
    let name = option.trim_start_matches('-');
    let is_login = matches!(name, "u" | "user" | "auth")
        && value
            .split_once(':')
            .is_some_and(|(user, _)| user.parse::<u32>().is_err());
    let is_secret = names_secret(name) || matches!(name, "requirepass" | "masterauth");
    name != option
        && !name.contains('=')
        && !value.is_empty()
        && !value.starts_with('-')
        && (is_secret || is_login)
}

/// A token in place of the user (`https://TOKEN@host`), or a key or signature in the query.
fn has_key_in_url(text: &str) -> bool {
    /// User names are shorter than this.
    const SHORTEST_TOKEN: usize = 16;
    let mut urls = text
        .split("://")
        .skip(1)
        .filter_map(|rest| rest.split_whitespace().next());
    urls.any(|url| {
        let user = url
            .split(['/', '?'])
            .next()
            .and_then(|authority| authority.split_once('@'));
        let query = url.split_once('?').map_or("", |(_, query)| query);
        let mut pairs = query.split('&').filter_map(|pair| pair.split_once('='));
        user.is_some_and(|(user, _)| user.len() >= SHORTEST_TOKEN)
            || pairs.any(|(name, value)| !value.is_empty() && signs_url(name))
    })
}

/// `user:password@tcp(host)/db` of Go's drivers and `jdbc:oracle:thin:user/password@host`.
fn has_login_without_scheme(text: &str) -> bool {
    let mut logins = text
        .split_whitespace()
        .filter_map(|word| word.rsplit_once('@'));
    logins.any(|(login, host)| {
        let is_database = ["tcp(", "unix(", "(", "/"]
            .iter()
            .any(|start| host.starts_with(start))
            || host.split_once(':').is_some_and(|(_, rest)| {
                let port = rest.split(['/', '?']).next().unwrap_or_default();
                port.parse::<u16>().is_ok()
            });
        let is_oracle = login.starts_with("jdbc:") && login.contains('/');
        let has_password = is_database && login.contains(':') && !login.ends_with(':');
        !login.contains("://") && (is_oracle || has_password)
    })
}

/// Whether the key names a secret, also with one more word (`DB_PASSWORD_PROD`) other than one like `ttl`.
pub fn names_secret(key: &str) -> bool {
    is_secret_key(key)
        || key
            .rsplit_once(['_', '-', '.'])
            .is_some_and(|(start, last)| {
                is_secret_key(start)
                    && !ABOUT_A_SECRET
                        .split(' ')
                        .any(|word| word.eq_ignore_ascii_case(last))
            })
}

/// `scheme://user:password@host`, where the password may hold an unescaped slash.
fn has_login(text: &str) -> bool {
    let addresses = text
        .split("://")
        .skip(1)
        .filter_map(|rest| rest.split([' ', '\n']).next());
    let mut logins = addresses.filter_map(|one| one.rsplit_once('@')?.0.split_once(':'));
    logins.any(|(user, rest)| {
        let is_port = rest
            .split_once(['/', '?'])
            .is_some_and(|(port, _)| port.parse::<u16>().is_ok());
        !user.contains(['/', '?']) && !is_port
    })
}

/// `password=…` or `password: …`, as in queries, connection strings, headers and configuration files.
fn has_setting(text: &str) -> bool {
    const PADDING: [char; 5] = [' ', '\t', '"', '\'', '\\'];
    text.match_indices(['=', ':']).any(|(at, sign)| {
        let (before, value) = (text[..at].trim_end_matches(PADDING), &text[at + 1..]);
        let mut words =
            before.rsplit(|one: char| !one.is_ascii_alphanumeric() && !"_-.".contains(one));
        // A bare colon separates the parts of an identifier such as an ARN.
        (sign == "=" || value.starts_with(PADDING))
            && value
                .trim_start_matches(PADDING)
                .starts_with(|one| !"&;,\n".contains(one))
            && words.next().is_some_and(names_secret)
    })
}

#[cfg(test)]
mod tests {
    use super::is_in;

    #[test]
    fn settings_and_logins_are_found_anywhere_in_text() {
        for text in [
            "DB_PASSWORD_PROD=x",
            "JAVA_OPTS=-Ddb.password=x",
            "users:\n  - password: x",
            "curl -H \"Authorization: Bearer x\"",
            "DB_PASSWORD= x",
            "{\"password\":\"x\",}",
            "postgres://u:pa/ss@h/db",
            "https://0123456789abcdef0123@errors.example/7",
            "https://files.example/a?sv=1&sig=x",
            "app:x@tcp(db:3306)/shop",
            "app:x@db:5432/shop",
            "jdbc:oracle:thin:app/x@db",
            "server --db-password x --verbose",
            "curl -u ann:x https://h",
        ] {
            assert!(is_in(text), "{text}");
        }
        for text in [
            "token_url=x",
            "arn:a:secret:name",
            "https://h:8080/@ann",
            "password=&a=b",
            "ssh://git@h/a.git",
            "mailto:ann@h.example",
            "image:1@sha256:0a1b",
            "server --password-file /run/x --token --verbose",
            "run -u 1000:1000",
        ] {
            assert!(!is_in(text), "{text}");
        }
    }
}
