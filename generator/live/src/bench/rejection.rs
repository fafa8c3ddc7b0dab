//! What the server's error says about a rejected create.

use super::{Bench, Instance};
use crate::body::{self, normalised};
use crate::plan::{Recipe, STYLES, arguments};
use crate::table::Response;
use crate::table::blame::named_arguments;
use gen_model::model::{Attribute, Kind, Presence, Sent};
use serde_json::Value as Json;

/// What was changed for the next create.
#[derive(Clone, Debug, PartialEq)]
pub enum Lesson {
    /// The error names this optional argument, which is now configured.
    Missing(String),
    /// The error lists the allowed values of an argument.
    Allowed,
    /// Another spelling of the name, or fewer values.
    Guess,
}

impl Lesson {
    pub fn is_stated(&self) -> bool {
        *self != Self::Guess
    }
}

impl Bench<'_> {
    /// Changes the resource's values according to the error; `None` if nothing is left to try.
    pub fn adjust(
        &self,
        recipe: &Recipe,
        instance: &Instance,
        rejected: &Response,
    ) -> Option<Lesson> {
        if !matches!(rejected.status, 400 | 404 | 422 | 500) {
            return None;
        }
        let mut adjustments = self.context.adjustments(&recipe.type_name);
        let mut named = named_arguments(recipe, &rejected.body);
        let blames_marker = body::mentions(&rejected.body, &instance.marker);
        let blames_name = blames_marker
            || named
                .iter()
                .any(|(path, _)| Some(*path) == recipe.name.as_ref());
        named.retain(|(path, one)| one.sent != Sent::OnUpdate && !recipe.is_overridden(path));
        let nested = nested_arguments(recipe, &rejected.body);
        let missing = named
            .iter()
            .copied()
            .chain(nested.iter().map(|(path, one)| (path, *one)))
            .find(|(path, one)| {
                (one.presence != Presence::Required || path.contains('.'))
                    && body::get(&instance.config, path).is_null()
                    && !adjustments.added.contains(path)
                    && (!blames_marker || says_required(&rejected.body))
            });
        let invalid = named.iter().find_map(|(path, one)| {
            let is_made_up = instance.config[path.as_str()].is_string()
                && one.kind == Kind::String
                && Some(*path) != recipe.name.as_ref()
                && !recipe.is_reference(path)
                && !path.ends_with("id")
                && !adjustments.values.contains_key(*path);
            Some((*path, allowed_value(&rejected.body).filter(|_| is_made_up)?))
        });
        let has_own_name = recipe
            .name
            .as_ref()
            .is_some_and(|name| !recipe.is_overridden(name));
        let may_unmark = !has_own_name && !adjustments.is_unmarked;
        let lesson = match (missing, invalid) {
            (Some((path, _)), _) => {
                adjustments.added.push(path.clone());
                Lesson::Missing(path.clone())
            }
            (_, Some((path, value))) => {
                adjustments.values.insert(path.clone(), value.into());
                Lesson::Allowed
            }
            _ if rejected.status == 404 => return None,
            _ if may_unmark && adjustments.is_bare => {
                adjustments.is_unmarked = true;
                Lesson::Guess
            }
            _ if blames_name && has_own_name && adjustments.style + 1 < STYLES.len() => {
                adjustments.style += 1;
                Lesson::Guess
            }
            _ if !adjustments.is_bare && !adjustments.needs_texts => {
                (adjustments.needs_texts, adjustments.style) = (true, 0);
                Lesson::Guess
            }
            _ if !adjustments.is_bare => {
                (adjustments.is_bare, adjustments.style) = (true, 0);
                Lesson::Guess
            }
            _ => return None,
        };
        self.context.adjust(&recipe.type_name, adjustments);
        Some(lesson)
    }
}

/// The value that an error asks for in place of the made-up string at `path`.
pub fn asked_for(recipe: &Recipe, path: &str, error: &Json) -> Option<Json> {
    let mut named = named_arguments(recipe, error).into_iter();
    named.find(|(name, one)| *name == path && one.kind == Kind::String)?;
    allowed_value(error)
        .filter(|_| !recipe.is_overridden(path))
        .map(Json::from)
}

/// The members of object arguments that an error names as missing.
fn nested_arguments<'r>(recipe: &'r Recipe, error: &Json) -> Vec<(String, &'r Attribute)> {
    let words = body::words(&body::texts(error).into());
    let mut all = arguments(&recipe.resource.attributes, 1);
    all.retain(|(path, one)| {
        let name = normalised(&one.request_path().pop().unwrap_or_default());
        path.contains('.')
            && says_required(error)
            && words.contains(&name)
            && !recipe.is_overridden(path)
    });
    all
}

fn says_required(error: &Json) -> bool {
    body::words(error)
        .iter()
        .any(|word| word.ends_with("required") || word == "missing")
}

/// Whether the error demands a property outright, and not as one of several or on a condition.
pub fn is_demanded(error: &Json) -> bool {
    let is_condition = |word: &String| {
        ["if", "when", "unless", "or", "either", "one", "for", "with"].contains(&word.as_str())
    };
    let text = error.to_string().replace("for required field", "required");
    says_required(error) && !body::words(&text.into()).iter().any(is_condition)
}

/// The first of the values that an error lists as allowed, or a document if it asks for JSON.
fn allowed_value(error: &Json) -> Option<String> {
    const LISTS: [&str; 5] = [
        "one of",
        "valid values",
        "allowed values",
        "supported values",
        "choices",
    ];
    body::texts(error).into_iter().find_map(|text| {
        if body::words(&text.into()).iter().any(|word| word == "json") {
            return Some("{}".to_owned());
        }
        let after = |cue: &&str| Some(&text[text.to_ascii_lowercase().find(cue)? + cue.len()..]);
        let listed = LISTS.iter().find_map(after);
        let rest =
            listed.or_else(|| ["should be", "must be", "expected"].iter().find_map(after))?;
        let quoted = rest
            .split(['\'', '"', '`'])
            .skip(1)
            .step_by(2)
            .find(|one| !one.is_empty());
        let mut words = rest.split(|c: char| c.is_whitespace() || ",:[](){}|".contains(c));
        let plain = words.find(|word| !["", "are", "the", "following", "values"].contains(word));
        Some(
            quoted
                .or(plain.filter(|_| listed.is_some()))?
                .trim_end_matches('.')
                .to_owned(),
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn allowed_values_are_read_from_common_errors() {
        for (error, value) in [
            (
                json!({"kind": ["Must be one of: fast, slow."]}),
                Some("fast"),
            ),
            (
                json!({"detail": [{"msg": "Input should be 'fast' or 'slow'"}]}),
                Some("fast"),
            ),
            (
                json!("unknown variant `x`, expected one of `fast`, `slow`"),
                Some("fast"),
            ),
            (
                json!({"message": "invalid kind; valid values are [fast slow]"}),
                Some("fast"),
            ),
            (json!({"layout": ["Invalid JSON"]}), Some("{}")),
            (json!({"message": "kind must be a string"}), None),
        ] {
            assert_eq!(allowed_value(&error).as_deref(), value, "{error}");
        }
    }

    #[test]
    fn a_conditional_requirement_is_no_demand() {
        assert!(is_demanded(&json!({"shelf": ["This field is required."]})));
        assert!(is_demanded(
            &json!({"shelf": ["Missing data for required field."]})
        ));
        assert!(!is_demanded(&json!("either shelf or box is required")));
        assert!(!is_demanded(&json!("port is required when type is tcp")));
        assert!(!is_demanded(&json!("shelf is invalid")));
    }
}
