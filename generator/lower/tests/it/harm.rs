//! The check of a finished model rejects a create that writes a whole collection, whichever pass has chosen it.

use gen_lower::check::{Origins, check};
use gen_model::diagnostic::Sink;
use gen_model::model::Provider;
use gen_model::source::from_yaml;

const ID: &str = "id: {wire: id, kind: string, presence: computed, plan: keeps_prior_value}";
const KEY: &str = "id: {wire: id, kind: string, presence: required, replaces: true}";

fn is_rejected(create: &str, attributes: &str) -> bool {
    let item = "path: '/drinks/{id}', path_parameters: {id: id}";
    let provider: Provider = from_yaml(&format!(
        "{{name: a, registry: a/a, version: '1', title: A, endpoint: {{default: '', environment: A}}, \
         resources: {{a_drink: {{attributes: {{{attributes}}}, import: [id], operations: {{create: {{{create}}}, \
         read: {{method: GET, {item}}}, update: {{method: PUT, {item}}}, delete: {{method: DELETE, {item}}}}}}}}}}}"
    ))
    .expect("a model");
    let (mapping, mut sink) = (Default::default(), Sink::default());
    let origins = Origins {
        mapping: &mapping,
        document: 0,
    };
    check(&provider, origins, &mut sink);
    sink.has_errors()
}

#[test]
fn a_create_must_not_write_the_whole_collection() {
    let list = |name| {
        format!(
            "{ID}, {name}: {{wire: {name}, kind: {{list: string}}, presence: optional, returned: never}}"
        )
    };
    for (create, attributes, is_harmful) in [
        ("method: PATCH, path: /drinks", ID, true),
        ("method: PATCH, path: /drinks", KEY, false),
        ("method: PUT, path: /drinks, wraps: /drinks/0", KEY, true),
        ("method: POST, path: /drinks, wraps: /drinks/0", KEY, false),
        (
            "method: PUT, path: '/drinks/{id}', path_parameters: {id: id}, wraps: /0",
            KEY,
            false,
        ),
        ("method: PUT, path: /drinks", &list("ids"), true),
        ("method: PUT, path: /drinks", &list("tag_ids"), false),
        ("method: PUT, path: /drinks", ID, false),
    ] {
        assert_eq!(
            is_rejected(create, attributes),
            is_harmful,
            "{create}; {attributes}"
        );
    }
}
