//! The models of small documents can be generated. `gen-lower` compares them with their goldens.

#[path = "../../../generator/lower/tests/it/surface.rs"]
pub mod surface;

use crate::generation::cases;
use generator::model;
use generator::source::to_yaml;
use generator::view::Sdk;
use std::path::Path;

/// The model of a case, after generating its crate.
fn generated(case: &Path) -> model::Provider {
    let model = cases::model(case);
    if let Err(bug) = generator::generate(&model, &Sdk::Version("1".to_owned())) {
        panic!("{}: {bug}", case.display());
    }
    model
}

/// `count` schemas, each with a property for each of them.
fn circles(count: usize, order: impl Fn(usize) -> usize) -> String {
    let of = |schema: usize| format!("{{$ref: '#/components/schemas/S{schema}'}}");
    let body = format!("content: {{application/json: {{schema: {}}}}}", of(0));
    let mut text = format!(
        "openapi: 3.0.3\ninfo: {{title: Circles, version: '1'}}\npaths:\n  /nodes:\n    post:\n      \
         requestBody: {{{body}}}\n      responses: {{'201': {{description: Made., {body}}}}}\n  \
         /nodes/{{id}}:\n    get:\n      responses: {{'200': {{description: One., {body}}}}}\n\
         components:\n  schemas:\n"
    );
    for schema in (0..count).map(&order) {
        text += &format!("    S{schema}:\n      type: object\n      properties:\n");
        text += "        id: {type: string, readOnly: true}\n";
        for property in (0..count).map(&order) {
            text += &format!("        s{property}: {}\n", of(property));
        }
    }
    text
}

mod exhaustive {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn every_case_generates_a_crate() {
        for case in cases::lowered() {
            if let Err(bug) = generator::generate(&case.model, &Sdk::Version("1".to_owned())) {
                panic!("{:?}: {bug}", case.folder);
            }
        }
    }

    /// They would make a tree of a thousand million attributes.
    #[test]
    #[ignore = "slow: lowers the largest attribute trees"]
    fn schemas_that_all_contain_each_other_stay_small() {
        let printed = |text: String| {
            let folder = tempfile::tempdir().expect("a folder");
            std::fs::write(folder.path().join("openapi.yaml"), text).expect("written");
            to_yaml(&generated(folder.path())).expect("YAML")
        };
        let model = printed(circles(10, |index| index));
        assert!(model.len() < 2_000_000, "{} bytes", model.len());
        assert!(model.contains("the schema would have too many attributes"));
        let reversed = printed(circles(10, |index| 9 - index));
        assert!(model == reversed, "the order of keys decides what is cut");
        let small = printed(circles(4, |index| index));
        assert!(!small.contains("too many attributes"));
    }
}
