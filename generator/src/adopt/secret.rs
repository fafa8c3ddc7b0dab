//! Recognises secrets that no schema marks: in maps, dynamic values and text.

use super::expression::decoded;
use crate::lower::is_secret_key;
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
        Value::List(all) | Value::Set(all) => all.iter().any(is_inside),
        Value::Map(all) | Value::Object(all) => all
            .iter()
            .any(|(key, one)| is_entry(value, key) || is_inside(one)),
        Value::Dynamic(inner) => is_inside(&inner.1),
        _ => false,
    }
}

pub fn is_in_text(text: &str) -> bool {
    text.contains("PRIVATE KEY-----") || has_login(text) || has_setting(text)
}

/// Also with one more word, as in `DB_PASSWORD_PROD`, unless that word only describes the secret.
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
    use super::is_in_text;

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
        ] {
            assert!(is_in_text(text), "{text}");
        }
        for text in [
            "token_url=x",
            "arn:a:secret:name",
            "https://h:8080/@ann",
            "password=&a=b",
        ] {
            assert!(!is_in_text(text), "{text}");
        }
    }
}
