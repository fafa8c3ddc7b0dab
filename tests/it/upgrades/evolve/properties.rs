//! Properties of import formats and of derived upgrades.

use super::{core, drinks, upgraded};
use generator::model::import_names;
use proptest::prelude::*;
use serde_json::{Value as Json, json};

fn run<T>(work: impl Future<Output = T>) -> T {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build();
    runtime.expect("a runtime").block_on(work)
}

/// One of six types, and `number` as a value of it.
fn shaped(shape: usize, number: i64) -> (Json, Json) {
    let (schema, value) = match shape % 2 {
        0 => (json!({"type": "integer"}), json!(number)),
        _ => (json!({"type": "string"}), json!(number.to_string())),
    };
    match shape / 2 {
        0 => (schema, value),
        kind => (
            json!({"type": "array", "uniqueItems": kind == 2, "items": schema}),
            json!([value]),
        ),
    }
}

/// An object as it is, in a list or in a map.
fn held(holder: usize, schema: Json, value: Json) -> (Json, Json) {
    match holder {
        0 => (schema, value),
        1 => (
            json!({"type": "array", "items": schema}),
            json!([value, value]),
        ),
        _ => (
            json!({"type": "object", "additionalProperties": schema}),
            json!({"a": value, "*": value}),
        ),
    }
}

proptest! {
    #[test]
    fn an_accepted_format_has_braces_only_around_its_names(format in r"(\{a\}|\{b\.c\}|[{}/:aé]){0,6}") {
        if let Ok(names) = import_names(&format) {
            let fill = |text: String, name| text.replacen(&format!("{{{name}}}"), "#", 1);
            let rest = names.iter().fold(format.clone(), fill);
            assert!(!rest.contains(['{', '}']) && !rest.contains("##"), "{format}");
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn an_import_id_gives_back_its_parts(
        (prefix, separator, suffix) in ("([a-z]{1,4}/)?", "[/:,|]{1,2}", "(;v1)?"),
        (size, id) in (any::<i64>(), "[a-zé0-9][a-zé0-9/:]{0,8}"),
    ) {
        let entry = format!("import: ['{{id}}', '{prefix}{{size}}{separator}{{id}}{suffix}']");
        let mut model = drinks(None, "size: {type: integer}", &entry);
        model.resources.values_mut().for_each(|drink| drink.operations.read = None);
        let state = run(async {
            let mut core = core(&model, "http://127.0.0.1:1").await;
            let text = format!("{prefix}{size}{separator}{id}{suffix}");
            core.import("bar_drink.a", &text).await.expect("imported");
            core.state("bar_drink.a").expect("a state").json()
        });
        prop_assert_eq!(state, json!({"id": id, "size": size}));
    }

    /// Over several generations, three nested properties change their types and trade their names.
    #[test]
    fn every_value_follows_its_property(
        holder in 0..3_usize,
        numbers in any::<[i64; 3]>(),
        generations in prop::collection::vec(
            (Just(["a", "b", "c", "d"]).prop_shuffle(), [0..6_usize, 0..6, 0..6]),
            2..5,
        ),
    ) {
        let (mut model, mut states) = (None, Vec::new());
        for (names, shapes) in generations {
            let (mut schema, mut state) = (json!({"type": "object"}), json!({}));
            let mut renames = json!({"cup": {"rename": names[3]}});
            for (index, wire) in ["x", "y", "z"].into_iter().enumerate() {
                let name = names[index];
                (schema["properties"][wire], state[name]) = shaped(shapes[index], numbers[index]);
                renames[format!("cup.{wire}")] = json!({"rename": name});
            }
            let (schema, state) = held(holder, schema, state);
            let entry = format!("attributes: {renames}");
            model = Some(drinks(model.as_ref(), &format!("cup: {schema}"), &entry));
            states.push(json!({"id": "1", names[3]: state}));
        }
        let found = run(upgraded(&model.expect("a generation"), &states[0]));
        prop_assert_eq!(found, Ok(states.pop().expect("a generation")));
    }
}
