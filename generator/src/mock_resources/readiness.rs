//! Finds the states of an object that end a wait for an attribute which the resource's `from` expression computes.
//!
//! The mock runs no expression. So each of the expression's strings is tried at each computed property that it names,
//! until it gives a value that ends the wait:
//!
//! ```text
//! from     .ready = first(.conditions[] | select(.type == "Ready") | .status)
//! wait     ready becomes True
//! states   /conditions/0/type is Ready, /conditions/0/status is True
//! ```

use super::places;
use crate::model::{AttributeMap, Kind, Presence, Resource};
use openapi_mock::description::State;
use serde_json::{Value, json};
use tfsdk_jq::Program;

const MOST_TRIALS: usize = 1000;

/// A property, and the values to try there.
type Choice = (String, Vec<Value>);

/// The states from which the expression makes `awaited`; that itself if none are needed or found.
pub fn states(resource: &Resource, awaited: State) -> Vec<State> {
    search(resource, &awaited).unwrap_or_else(|| vec![awaited])
}

fn search(resource: &Resource, awaited: &State) -> Option<Vec<State>> {
    let source = resource.expressions().remove("from")?;
    let program = Program::compile(&source).ok()?;
    let ends_wait = |values: &[(&str, &Value)]| {
        let mut object = json!({});
        for (at, value) in values {
            set(&mut object, at, value);
        }
        let output = program.run(object.to_string(), ["null"; 3].map(str::to_owned));
        let output = output
            .ok()
            .and_then(|one| serde_json::from_str::<Value>(&one.json).ok());
        let found = output.and_then(|object| object.pointer(&awaited.at).map(text));
        found.is_some_and(|found| awaited.values.contains(&found))
    };
    if ends_wait(&[(&awaited.at, &json!(awaited.values.first()?))]) {
        return None;
    }
    let literals = source.split('"').skip(1).step_by(2);
    let strings = awaited.values.iter().map(String::as_str).chain(literals);
    let strings = Vec::from_iter(strings.map(Value::from));
    let mut choices = named_properties(&resource.attributes, "", &source, &strings);
    choices.retain(|(at, _)| *at != awaited.at);
    let trials = (0..MOST_TRIALS).map_while(|number| combination(&choices, number));
    let found = trials.into_iter().find(|values| ends_wait(values))?;
    let state = |(at, value): (&str, &Value)| State {
        at: at.to_owned(),
        values: vec![text(value)],
    };
    Some(found.into_iter().map(state).collect())
}

/// The computed strings and booleans below `outer` whose names `source` has. A list has one element.
fn named_properties(
    attributes: &AttributeMap,
    outer: &str,
    source: &str,
    strings: &[Value],
) -> Vec<Choice> {
    let is_named = |name: &str| {
        let mut words = source.split(|sign: char| !sign.is_alphanumeric() && sign != '_');
        words.any(|word| word == name)
    };
    let mut choices = Vec::new();
    for attribute in attributes.values() {
        let own = places::read(attribute);
        if own.is_empty() || !own.split('/').skip(1).all(is_named) {
            continue;
        }
        let (at, is_computed) = (
            outer.to_owned() + &own,
            attribute.presence == Presence::Computed,
        );
        match (&attribute.kind, attribute.kind.object()) {
            (Kind::String, _) if is_computed => choices.push((at, strings.to_vec())),
            (Kind::Boolean, _) if is_computed => {
                choices.push((at, vec![json!(true), json!(false)]))
            }
            (Kind::Object(members), _) => {
                choices.extend(named_properties(members, &at, source, strings))
            }
            (Kind::List(_) | Kind::Set(_), Some(members)) => {
                choices.extend(named_properties(members, &(at + "/0"), source, strings));
            }
            _ => {}
        }
    }
    choices
}

/// One value for each property, as the digits of `number`; `None` after the last combination.
fn combination(choices: &[Choice], mut number: usize) -> Option<Vec<(&str, &Value)>> {
    let mut chosen = Vec::new();
    for (at, values) in choices {
        chosen.push((at.as_str(), &values[number % values.len()]));
        number /= values.len();
    }
    (number == 0).then_some(chosen)
}

fn set(object: &mut Value, pointer: &str, value: &Value) {
    let mut place = object;
    for step in pointer.split('/').skip(1) {
        if step == "0" && place.get(0).is_none() {
            *place = json!([null]);
        } else if step != "0" && !place.is_object() {
            *place = json!({});
        }
        place = if step == "0" {
            &mut place[0]
        } else {
            &mut place[step]
        };
    }
    *place = value.clone();
}

fn text(value: &Value) -> String {
    value.as_str().map_or(value.to_string(), str::to_owned)
}
