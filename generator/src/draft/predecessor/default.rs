//! Finds the default of an old argument in its description, because the schema of a provider does not have it.

use crate::provider_schema::{Member, Type};
use crate::source::quote::flow;

const BEFORE_VALUE: [&str; 7] = [
    "defaults to",
    "default to",
    "default value is",
    "default value:",
    "default is",
    "defaults:",
    "default:",
];
const WITHOUT_VALUE: [&str; 7] = [
    "by default",
    "if omitted",
    "if unset",
    "if not set",
    "if not specified",
    "if not provided",
    "if unspecified",
];

#[derive(Debug, PartialEq, Eq)]
pub enum Described {
    Nothing,
    /// `false`, 0 or empty, which is the same as none.
    Zero,
    /// As YAML.
    Value(String),
    /// It has one, but the description does not spell it out.
    Unknown,
}

pub fn described(member: &Member) -> Described {
    let text = &crate::report::one_line(&member.description);
    let lower = text.to_ascii_lowercase();
    let starts = BEFORE_VALUE
        .iter()
        .filter_map(|phrase| Some(lower.find(phrase)? + phrase.len()));
    match starts.min() {
        Some(start) => value(&member.ty, text, text[start..].trim_start()),
        None if WITHOUT_VALUE.iter().any(|phrase| lower.contains(phrase)) => Described::Unknown,
        None => Described::Nothing,
    }
}

/// The value with which `rest` of the description `text` starts.
fn value(ty: &Type, text: &str, rest: &str) -> Described {
    let quoted = rest.chars().next().filter(|first| "`'\"".contains(*first));
    let (word, after) = match quoted {
        Some(mark) => rest[1..].split_once(mark).unwrap_or(("\n", "")),
        None => rest.split_once(char::is_whitespace).unwrap_or((rest, "")),
    };
    let bare = word.trim_end_matches(['.', ',', ';', ')']);
    // `30 days` and `the type` are not values.
    let is_whole = quoted.is_some() || bare != word || after.is_empty();
    let word = if quoted.is_some() {
        word.trim_matches('"')
    } else {
        bare
    };
    let is_number = word
        .trim_start_matches('-')
        .starts_with(|first: char| first.is_ascii_digit())
        && word.parse::<serde_json::Number>().is_ok();
    match (ty, word.to_ascii_lowercase().as_str()) {
        (Type::Bool, "false") | (Type::Number, "0") | (_, "" | "empty" | "[]" | "{}") => {
            Described::Zero
        }
        (Type::Bool, "true") => Described::Value("true".to_owned()),
        (Type::Number, _) if is_whole && is_number => Described::Value(word.to_owned()),
        // A bare word is a value only if the description also lists it as a choice.
        (Type::String, _)
            if is_whole
                && !word.contains(['\n', '<', '{'])
                && (quoted.is_some() || text.matches(word).count() > 1) =>
        {
            Described::Value(flow(word))
        }
        _ => Described::Unknown,
    }
}

#[cfg(test)]
mod tests {
    use super::{Described, described};
    use crate::provider_schema::{Member, Presence, Syntax, Type};
    use proptest::prelude::*;

    fn of(ty: Type, description: &str) -> Described {
        described(&Member {
            ty,
            syntax: Syntax::Plain,
            presence: Presence::Optional,
            max_items: 0,
            sensitive: false,
            write_only: false,
            description: description.to_owned(),
        })
    }

    #[test]
    fn only_a_whole_value_is_taken() {
        let value = |text: &str| Described::Value(text.to_owned());
        assert_eq!(of(Type::String, "Default\u{a0}is\n`TCP`."), value("TCP"));
        assert_eq!(
            of(Type::String, "Either warm or cold. Defaults to warm."),
            value("warm")
        );
        assert_eq!(of(Type::String, "Default: 'true'"), value("\"true\""));
        assert_eq!(of(Type::Number, "Defaults to 8."), value("8"));
        assert_eq!(of(Type::Bool, "Defaults to `false`."), Described::Zero);
        assert_eq!(of(Type::Number, "Defaults to 30 days."), Described::Unknown);
        assert_eq!(
            of(Type::String, "Defaults to the name."),
            Described::Unknown
        );
        assert_eq!(
            of(Type::Bool, "Omits the 'default' lamp."),
            Described::Nothing
        );
    }

    proptest! {
        #[test]
        fn any_description_gives_one_yaml_scalar(rest in "(?s).{0,12}|[`'\"][ -~]{0,8}", is_text: bool) {
            let ty = if is_text { Type::String } else { Type::Number };
            if let Described::Value(yaml) = of(ty, &format!("Defaults to {rest}")) {
                let read: serde_yaml::Value = serde_yaml::from_str(&format!("{{default: {yaml}}}")).expect("YAML");
                prop_assert_eq!(read["default"].is_string(), is_text);
            }
        }
    }
}
