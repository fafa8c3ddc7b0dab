//! Recognises secrets that no schema marks, in maps, dynamic values and text, so that `gen import` does not write them.

use super::credential;
use super::expression::decoded;
use crate::lower::is_secret_key;
use tfsdk_conventions::secret::signs_url;
use tfsdk_testing::Value;

/// Whether the entry `key` of a free-form `object` is a secret.
pub fn is_entry(object: &Value, key: &str) -> bool {
    is_named(key, object.member(key)) || is_labelled(object, key)
}

/// Whether `key` is the value of a pair such as `{name = "DB_PASSWORD", value = "…"}`.
pub fn is_labelled(object: &Value, key: &str) -> bool {
    let names = |label| matches!(object.member(label), Value::String(name) if is_named(name, object.member(key)));
    key.eq_ignore_ascii_case("value") && ["name", "key", "Name", "Key"].into_iter().any(names)
}

/// Whether there is nothing to hide.
pub fn is_empty(value: &Value) -> bool {
    match value {
        Value::String(text) => text.is_empty(),
        value => value.children().is_empty(),
    }
}

fn is_named(key: &str, value: &Value) -> bool {
    match value {
        Value::Null | Value::Unknown(_) | Value::Bool(_) => false,
        Value::String(text) => !text.is_empty() && names_secret(key),
        // `max_tokens` is a count; `pin` and `pass` are not.
        Value::Number(_) => is_secret_key(key) && (!key.ends_with('s') || key.ends_with("ss")),
        Value::List(all) | Value::Set(all) => all.iter().any(|one| is_named(key, one)),
        Value::Map(all) | Value::Object(all) => all.values().any(|one| is_named(key, one)),
        Value::Dynamic(inner) => is_named(key, &inner.1),
    }
}

/// Whether there is a secret anywhere in a free-form value.
pub fn is_inside(value: &Value) -> bool {
    match value {
        Value::String(text) => match decoded(text) {
            Some(json) => is_inside(&json),
            None => is_in_text(text),
        },
        Value::List(all) | Value::Set(all) => {
            all.iter().any(is_inside) || (0..all.len()).any(|index| is_option_value(all, index))
        }
        Value::Map(all) | Value::Object(all) => all.iter().any(|(key, member)| {
            is_entry(value, key) || is_inside(member) || credential::is_in(key)
        }),
        Value::Dynamic(inner) => is_inside(&inner.1),
        _ => false,
    }
}

pub fn is_in_text(text: &str) -> bool {
    text.contains("PRIVATE KEY-----")
        || credential::is_in(text)
        || has_login(text)
        || has_key_in_url(text)
        || has_login_without_scheme(text)
        || has_setting(text)
        || has_option(text)
}

/// Whether the element at `index` of an argument list follows an option such as `--password`.
pub fn is_option_value(arguments: &[Value], index: usize) -> bool {
    let text = |index: usize| {
        let mut value = arguments.get(index)?;
        if let Value::Dynamic(inner) = value {
            value = &inner.1;
        }
        match value {
            Value::String(text) => Some(text.as_str()),
            _ => None,
        }
    };
    let pair = index.checked_sub(1).and_then(text).zip(text(index));
    pair.is_some_and(|(option, value)| takes_secret(option, value))
}

/// Whether a command line has an option such as `--password VALUE`.
fn has_option(text: &str) -> bool {
    let words = text.split_whitespace();
    words
        .clone()
        .zip(words.skip(1))
        .any(|(option, value)| takes_secret(option, value))
}

fn takes_secret(option: &str, value: &str) -> bool {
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
        !login.contains("://")
            && (is_oracle || is_database && login.contains(':') && !login.ends_with(':'))
    })
}

/// Whether the key names a secret, also with one more word (`DB_PASSWORD_PROD`) other than one like `ttl`.
fn names_secret(key: &str) -> bool {
    const ABOUT: &str = "arn count enabled endpoint file id length limit name path policy ref ttl type uri url version";
    is_secret_key(key)
        || key
            .rsplit_once(['_', '-', '.'])
            .is_some_and(|(start, last)| {
                is_secret_key(start)
                    && !ABOUT.split(' ').any(|word| word.eq_ignore_ascii_case(last))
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
    use super::{Value, is_in_text, is_option_value};

    #[test]
    fn only_the_value_of_a_secret_option_is_withheld() {
        let arguments = ["serve", "--port", "80", "--api-key", "x", "token", "y"];
        let arguments = arguments.map(|one| Value::String(one.into()));
        let withheld = (0..arguments.len()).filter(|index| is_option_value(&arguments, *index));
        assert_eq!(Vec::from_iter(withheld), [4]);
    }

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
            assert!(is_in_text(text), "{text}");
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
            assert!(!is_in_text(text), "{text}");
        }
    }
}
