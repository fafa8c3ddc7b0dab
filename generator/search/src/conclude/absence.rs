//! Finds how a server shows that an object is gone, if not by 404: what its responses for two deleted test objects have
//! in common that the response to an invalid request lacks.

use crate::log::{Purpose, Response};
use crate::observe::{DeleteResult, TestObject};
use crate::tree::{self, Steps};
use serde_json::Value as Json;

/// A sign of a missing object, other than 404, 410 and a list that lacks it.
#[derive(Clone, Debug, PartialEq)]
pub enum Absence {
    /// This status, with a body that contains this value or text if the status alone is ambiguous.
    Response(u16, Option<Json>),
    /// A soft delete: the object has this value at this path, or any value if `None`.
    Mark(Steps, Option<Json>),
}

impl Absence {
    /// The same sign, for the object that a list element has at `wrapper`.
    pub(super) fn inside(mut self, wrapper: &[String]) -> Self {
        if let Self::Mark(place, _) = &mut self
            && place.starts_with(wrapper)
        {
            place.drain(..wrapper.len());
        }
        self
    }

    /// Derives the sign from the reads after the deletes of both test objects; `None` if there is no reliable one.
    pub(super) fn of(subjects: &[TestObject]) -> Option<Self> {
        let [first, second] = subjects else {
            return None;
        };
        match (first.deletion()?, second.deletion()?) {
            ((_, DeleteResult::Marked(one)), (_, DeleteResult::Marked(other))) => {
                soft_delete_marker(second, &one, &other)
            }
            ((one, _), (other, _)) if other.check.call.key.is_some() => {
                let invalid = second.record.all(Purpose::Invalid).next();
                let responses = [&one.check.response, &other.check.response];
                let existing = &second.readings().first()?.response.body;
                let is_argument = |steps: &Steps| is_argument(second, steps);
                if are_other_objects(responses.map(|one| &one.body), existing, is_argument) {
                    return None;
                }
                Self::between(responses, invalid.map(|one| &one.response), existing)
            }
            _ => None,
        }
    }

    /// Compares the responses for two deleted objects with those for an invalid request and an existing object.
    fn between(
        [one, other]: [&Response; 2],
        invalid: Option<&Response>,
        existing: &Json,
    ) -> Option<Self> {
        let status = other.status;
        let invalid = invalid
            .filter(|one| one.status == status)
            .map_or(&Json::Null, |one| &one.body);
        let body = match status {
            404 | 410 => return None,
            _ if one.status != status => return None,
            200..300
                if tree::leaves(&other.body)
                    .iter()
                    .all(|(_, one)| one.is_null()) =>
            {
                other.body.clone()
            }
            200..300 => absence_value(&one.body, &other.body, existing)?,
            _ => match common_error(&one.body, &other.body, invalid) {
                Some(body) => body,
                // Any request may get these, and the provider would forget objects that exist.
                None if matches!(status, 400 | 422 | 500..) || !invalid.is_null() => return None,
                None => return Some(Self::Response(status, None)),
            },
        };
        Some(Self::Response(status, Some(body)))
    }
}

fn is_argument(subject: &TestObject, steps: &Steps) -> bool {
    let name = tfsdk_conventions::fold(tree::name(steps));
    subject.family.create.body().any(|input| input.name == name)
}

/// Whether new objects have reused the ids of the deleted ones: each response has a different value for an argument.
/// Taking what they share for a sign of absence would make the provider forget objects that exist.
fn are_other_objects(
    [one, other]: [&Json; 2],
    existing: &Json,
    is_argument: impl Fn(&Steps) -> bool,
) -> bool {
    tree::leaves(existing).iter().any(|(steps, before)| {
        let now = tree::get(other, steps);
        is_argument(steps)
            && now.as_str().is_some_and(|text| !text.is_empty())
            && now != *before
            && now != tree::get(one, steps)
    })
}

/// A soft-delete marker: a change that both deletes made, in a property that is not an argument of the create.
fn soft_delete_marker(
    subject: &TestObject,
    one: &[(Steps, Json)],
    other: &[(Steps, Json)],
) -> Option<Absence> {
    let both = other
        .iter()
        .filter(|(steps, _)| !is_argument(subject, steps))
        .filter_map(|(steps, value)| {
            let (_, earlier) = one.iter().find(|(own, _)| own == steps)?;
            let is_word = value
                .as_str()
                .is_none_or(|text| !text.contains(|c: char| c.is_ascii_digit()));
            Some((
                steps,
                Some(value).filter(|value| {
                    *value == earlier && is_word && value.as_u64().is_none_or(|number| number < 2)
                }),
            ))
        });
    let (steps, value) = both.min_by_key(|(steps, value)| (value.is_none(), steps.len()))?;
    Some(Absence::Mark(steps.clone(), value.cloned()))
}

/// A value that both successful responses have, and the response for an existing object lacks.
fn absence_value(one: &Json, other: &Json, existing: &Json) -> Option<Json> {
    let mut all = tree::leaves(other);
    all.retain(|(steps, value)| {
        let is_own = !value.is_null() && *value != "" && tree::get(existing, steps) != *value;
        is_own && tree::get(one, steps) == *value && steps.len() <= 2
    });
    let is_prose = |value: &Json| value.as_str().is_some_and(|text| text.contains(' '));
    let (steps, value) = all.iter().min_by_key(|(_, value)| is_prose(value))?;
    Some(nested_at(steps, (*value).clone()))
}

fn nested_at(steps: &[String], value: Json) -> Json {
    let mut body = Json::Null;
    tree::put(&mut body, steps, value);
    body
}

/// An error code that both responses have, or else their longest common run of words.
fn common_error(one: &Json, other: &Json, invalid: &Json) -> Option<Json> {
    let texts = tree::leaves(other)
        .into_iter()
        .filter_map(|(steps, value)| {
            Some((tree::get(one, &steps).as_str()?, value.as_str()?, steps))
        });
    let texts = Vec::from_iter(texts);
    let is_own = |text: &str| !invalid.to_string().contains(text);
    // A single word, such as `error`, is a code only if it was seen to differ.
    let is_code = |text: &str| {
        let words = gen_model::naming::words(text).unwrap_or_default();
        !text.contains([' ', '/'])
            && words.len() > usize::from(invalid.is_null())
            && !is_general(&words)
    };
    let code = texts.iter().find(|(one, other, steps)| {
        one == other && is_code(one) && is_own(one) && !steps.is_empty()
    });
    let runs = texts.iter().map(|(one, other, _)| common_run(one, other));
    let run = runs
        .filter(|run| {
            run.contains(' ')
                && is_own(run)
                && !is_general(&gen_model::naming::words(run).unwrap_or_default())
        })
        .max_by_key(String::len);
    code.map(|(code, _, steps)| nested_at(steps, (*code).into()))
        .or(run.map(Json::from))
}

/// Whether the words only name a status that any request may get.
fn is_general(words: &[String]) -> bool {
    let all = [
        "bad",
        "request",
        "invalid",
        "argument",
        "internal",
        "server",
        "error",
        "exception",
        "unprocessable",
        "entity",
        "failed",
        "precondition",
    ];
    words.iter().all(|word| all.contains(&word.as_str()))
}

/// The longest run of words that two messages share.
fn common_run(one: &str, other: &str) -> String {
    let is_variable = |word: &&str| {
        !other.split(' ').any(|own| own == *word) || word.contains(|c: char| c.is_ascii_digit())
    };
    let words = Vec::from_iter(one.split(' '));
    let runs = words.split(is_variable).map(|run| run.join(" "));
    let longest = runs
        .filter(|run| other.contains(run))
        .max_by_key(String::len);
    longest
        .unwrap_or_default()
        .trim_end_matches(['.', ':'])
        .to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn absence(
        status: u16,
        error: impl Fn(&str) -> Json,
        invalid: Option<Json>,
    ) -> Option<Absence> {
        let response = |body| Response::new(status, Default::default(), body);
        let [one, other] = ["ash", "elm"].map(|key| response(error(key)));
        Absence::between(
            [&one, &other],
            invalid.map(response).as_ref(),
            &json!({"name": "oak"}),
        )
    }

    #[test]
    fn a_sign_is_what_two_missing_objects_share_and_an_invalid_request_lacks() {
        let sign = |body| Some(Absence::Response(400, Some(body)));
        let coded = |key: &str| json!({"kind": "client_fault", "why": "row_vanished", "text": key});
        let invalid = json!({"kind": "client_fault", "why": "key_lacking"});
        assert_eq!(
            absence(400, coded, Some(invalid)),
            sign(json!({"why": "row_vanished"}))
        );
        let worded = |key: &str| json!({"errors": [format!("Der Baum {key} ist hier unbekannt.")]});
        assert_eq!(
            absence(400, worded, None),
            sign(json!("ist hier unbekannt"))
        );
    }

    #[test]
    fn a_success_may_say_that_the_object_is_missing() {
        let coded = |_: &str| json!({"message": "no such row", "code": 1004, "data": null});
        assert_eq!(
            absence(200, coded, None),
            Some(Absence::Response(200, Some(json!({"code": 1004}))))
        );
    }

    #[test]
    fn objects_that_have_taken_the_ids_are_no_sign() {
        let are_others = |names: [&str; 2]| {
            let [one, other] = names.map(|name| json!({"name": name, "colour": "red"}));
            are_other_objects([&one, &other], &json!({"name": "oak"}), |_| true)
        };
        assert!(are_others(["ash", "elm"]));
        assert!(
            !are_others(["fir", "oak"]) && !are_others(["", ""]) && !are_others(["none", "none"])
        );
    }

    #[test]
    fn an_error_that_any_request_may_get_is_no_sign() {
        let same = json!({"message": "the request cannot be served"});
        assert_eq!(absence(400, |_| same.clone(), Some(same.clone())), None);
        assert_eq!(
            absence(500, |_| json!({"error": "Internal Server Error"}), None),
            None
        );
        assert_eq!(absence(400, |_| json!({"code": "BAD_REQUEST"}), None), None);
        assert_eq!(
            absence(412, |_| Json::Null, None),
            Some(Absence::Response(412, None))
        );
    }
}
