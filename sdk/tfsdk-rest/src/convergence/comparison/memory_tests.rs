//! Tests of what a write learns and a read then accepts.

use super::*;
use crate::convergence::findings::Significance;
use crate::declaration::{Kind, list, object_of, set, string};
use crate::random;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use tfsdk::value::json::Json;

static RULE: Kind = object_of(&[string("name").required(), string("note").optional()]);
static SET: &[Attribute] = &[set("rules", &RULE).optional()];
static LIST: &[Attribute] = &[list("rules", &RULE).optional()];

fn rules(attributes: &[Attribute], all: &[(&str, Option<&str>)]) -> Value {
    let rule = |(name, note): &(&str, Option<&str>)| {
        Value::object([("name", (*name).into()), ("note", (*note).into())])
    };
    let all = crate::value::collection(&attributes[0].kind, all.iter().map(rule).collect());
    Value::object([("rules", all)])
}

fn write(attributes: &'static [Attribute], [config, prior, stored]: [&Value; 3]) -> Compared {
    let values = super::WriteValues {
        config,
        plan: config,
        prior,
        stored,
    };
    compare_write(attributes, &Memory::default(), values, &Carried::Everything)
}

#[test]
fn an_added_element_is_not_taken_for_one_that_is_returned_unchanged() {
    let config = rules(SET, &[("a", None)]);
    let stored = rules(SET, &[("a", Some("added")), ("a", None)]);
    let written = write(SET, [&config, &Value::Null, &stored]);
    assert_eq!(written.differences, []);
    assert_eq!(
        written.learned.encode().unwrap().to_string(),
        r#"{"/rules/-":{"added":true,"sent":null,"stored":[{"name":"a","note":"added"}]}}"#
    );
    assert_eq!(
        compare_read(SET, &written.learned, &config, &stored),
        stored
    );
}

#[test]
fn the_pairs_that_a_release_recorded_stay_valid() {
    let recorded = r#"{"/rules/-":{"sent":null,"stored":[{"name":"a","note":null}]},
        "/rules/0/note":{"sent":null,"stored":"added"}}"#;
    let memory = Memory::decode(Json::parse(recorded).unwrap());
    let state = rules(SET, &[("a", None)]);
    let stored = rules(SET, &[("a", Some("added")), ("a", None)]);
    assert_eq!(compare_read(SET, &memory, &state, &stored), state);
}

#[test]
fn an_ignored_order_is_one_difference_and_stays_a_diff() {
    let prior = rules(LIST, &[("a", None), ("b", None)]);
    let config = rules(LIST, &[("b", None), ("a", None)]);
    let written = write(LIST, [&config, &prior, &prior]);
    let paths: Vec<_> = written
        .differences
        .iter()
        .map(|one| one.path.to_string())
        .collect();
    assert_eq!(paths, ["rules"]);
    assert_eq!(compare_read(LIST, &written.learned, &config, &prior), prior);
}

#[test]
fn a_new_element_in_the_place_of_a_removed_one_shows_that_the_server_sorts() {
    let prior = rules(LIST, &[("b", None), ("c", None)]);
    let config = rules(LIST, &[("c", None), ("a", None)]);
    let stored = rules(LIST, &[("a", None), ("c", None)]);
    let written = write(LIST, [&config, &prior, &stored]);
    assert_eq!((written.differences.len(), written.similar.len()), (0, 1));
    let read = compare_read(LIST, &written.learned, &config, &stored);
    assert_eq!(read, config);
}

/// `config`, with the parts that `pick` chooses taken from `other`, or respelled.
fn stored(config: &Value, other: &Value, pick: &mut dyn FnMut() -> u8) -> Value {
    let mut each = |all: &[Value]| -> Vec<Value> {
        let others = crate::value::elements(other);
        let own = all.iter().enumerate();
        own.map(|(at, one)| stored(one, others.get(at).unwrap_or(one), pick))
            .collect()
    };
    match config {
        Value::List(all) => Value::list(each(all).into_iter().rev()),
        Value::Set(all) => Value::set(each(all)),
        Value::Object(all) => Value::object(all.iter().map(|(name, one)| {
            (
                name.clone(),
                stored(one, crate::value::member(other, name), pick),
            )
        })),
        _ => match (pick(), config.as_str()) {
            (0, _) => other.clone(),
            (1, Some(text)) => text.to_lowercase().into(),
            _ => config.clone(),
        },
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(25), ..ProptestConfig::default() })]

    #[test]
    fn after_a_write_without_differences_a_read_shows_no_drift(
        (attributes, config, other) in random::attributes()
            .prop_flat_map(|all| (Just(all), random::object(all), random::object(all))),
        picks in prop::collection::vec(0..4_u8, 1..20),
    ) {
        let mut picks = picks.into_iter().cycle();
        let stored = stored(&config, &other, &mut || picks.next().unwrap());
        let written = write(attributes, [&config, &Value::Null, &stored]);
        prop_assert_eq!(&written.value, &config);
        // Reads show the elements that the server has added, until a write has tried to remove them.
        let has_additions = attributes.iter().any(|attribute| written.learned.has_additions(attribute));
        let is_similar = written.similar.iter().any(|difference| {
            matches!(difference.significance, Significance::Contradiction | Significance::Unsendable)
        });
        if written.differences.is_empty() && !has_additions && !is_similar {
            let read = compare_read(attributes, &written.learned, &config, &stored);
            prop_assert_eq!(&read, &config, "with {:?}", written.learned.encode().map(|json| json.to_string()));
        }
    }
}
