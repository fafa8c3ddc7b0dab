//! Tests of overlays on a small document.

use super::*;
use proptest::prelude::*;
use std::path::Path;

const DOCUMENT: &str = "{info: {title: t, tags: [a]}, list: [{n: 1}, {n: 2}, {n: 3}], x: 5}";

fn applied(actions: &str) -> (String, Vec<&'static str>) {
    applied_as("1.0.0", actions)
}

/// `version` may be followed by further fields of the overlay.
fn applied_as(version: &str, actions: &str) -> (String, Vec<&'static str>) {
    let sources = Sources::default();
    let add = |name: &str, text: String| sources.add(Path::new(name), text).expect("valid");
    let document = add("api.yaml", DOCUMENT.to_owned());
    let overlay = add(
        "overlay.yaml",
        format!("overlay: {version}\nactions: [{actions}]"),
    );
    let mut sink = Sink::default();
    apply(&sources, &[document], &[overlay], &mut sink);
    let codes = sink.diagnostics().iter().map(|found| found.code.as_str());
    (sources.file(document).tree.to_json(), codes.collect())
}

#[test]
fn objects_merge_and_lists_grow() {
    let (json, codes) = applied(
        "{target: $.info, update: {title: u, tags: [b], more: {k: 1}}},
         {target: $.list, update: {n: 4}}, {target: '$.list[?@.n > 3]', update: {m: 18446744073709551616}}",
    );
    assert_eq!(
        json,
        r#"{"info":{"title":"u","tags":["a","b"],"more":{"k":1}},"list":[{"n":1},{"n":2},{"n":3},{"n":4,"m":18446744073709551616}],"x":5}"#
    );
    assert!(codes.is_empty());
}

#[test]
fn what_is_removed_is_gone_whatever_its_place() {
    let (json, codes) = applied(
        "{target: '$.list[?@.n < 3]', remove: true}, {target: $.info.title, remove: true, update: {a: b}}",
    );
    assert_eq!(json, r#"{"info":{"tags":["a"]},"list":[{"n":3}],"x":5}"#);
    assert!(codes.is_empty());
}

#[test]
fn mistakes_are_told() {
    for (action, code) in [
        ("{target: $.nothing, remove: true}", "G110"),
        ("{target: '$.[', remove: true}", "G109"),
        ("{target: $.x, update: {a: 1}}", "G109"),
        ("{target: $.info, update: [1]}", "G109"),
        ("{target: $.info}", "G109"),
        ("{remove: true}", "G109"),
        (
            "{target: '$[?@[?@[?@[?@[?@[?@[?@[?@[?@]]]]]]]]]', remove: true}",
            "G109",
        ),
    ] {
        assert_eq!(applied(action).1, [code], "{action}");
    }
}

#[test]
fn lists_are_concatenated_and_scalars_replaced() {
    let (json, codes) = applied_as(
        "1.1.0",
        "{target: $.info.tags, update: [b, c]}, {target: '$.list[*].n', update: 0}, {target: $.x, update: null}",
    );
    assert_eq!(
        json,
        r#"{"info":{"title":"t","tags":["a","b","c"]},"list":[{"n":0},{"n":0},{"n":0}],"x":null}"#
    );
    assert!(codes.is_empty());
}

#[test]
fn a_copy_is_merged_like_an_update() {
    let (json, codes) = applied_as(
        "1.1.0",
        "{target: '$.list[0]', copy: $.info}, {target: $.info.tags, copy: $.x}, {target: $.x, copy: $.info.title},
         {target: '$.list[1,1]', remove: true}",
    );
    assert_eq!(
        json,
        r#"{"info":{"title":"t","tags":["a",5]},"list":[{"n":1,"title":"t","tags":["a"]},{"n":3}],"x":"t"}"#
    );
    assert!(codes.is_empty());
}

#[test]
fn an_action_is_reused_with_another_target() {
    let (json, codes) = applied_as(
        "1.2.0\ncomponents: {actions: {a/b: {fields: {update: 7}}}}",
        "{$ref: '#/components/actions/a~1b', target: $.x}, {$ref: '#/components/actions/a~1b', target: $.info.tags},
         {target: $.list, remove: true}",
    );
    assert_eq!(json, r#"{"info":{"title":"t","tags":["a",7]},"x":7}"#);
    assert!(codes.is_empty());
}

#[test]
fn mistakes_of_later_versions_are_reported() {
    for (action, code) in [
        ("{target: $.info, copy: $.nothing}", "G109"),
        ("{target: $.info, copy: '$.list[*]'}", "G109"),
        ("{target: $.info, copy: $.x}", "G109"),
        ("{target: $.info, copy: $.info, update: {}}", "G109"),
        ("{target: $.info, update: {tags: b}}", "G109"),
        ("{target: \"$['info','list']\", update: {}}", "G109"),
        ("{target: $.x, remove: 'true', update: 1}", "G109"),
        ("{target: $.x, $ref: '#/components/actions/none'}", "G109"),
        ("{target: $.x, update: 1, move: $.y}", "G111"),
    ] {
        assert_eq!(applied_as("1.2.0", action).1, [code], "{action}");
    }
    assert!(applied("{target: $.info, update: {tags: b}}").1.is_empty());
}

#[test]
fn copies_of_copies_end() {
    let doublings = ["{target: $.list, copy: $.list}"; 8].join(",");
    let actions = format!("{doublings}, {{target: '$.list[*]', copy: $}}");
    assert_eq!(applied_as("1.1.0", &actions).1, ["G109"]);
}

#[test]
fn extends_chooses_among_documents() {
    let sources = Sources::default();
    let add = |name: &str, text: &str| {
        sources
            .add(Path::new(name), text.to_owned())
            .expect("valid")
    };
    let documents = [add("api/a.yaml", "x: 1"), add("api/b.yaml", "x: 1")];
    let overlay = add(
        "fixes/b.yaml",
        "overlay: 1.1.0\nextends: ../api/b.yaml\nactions: [{target: $.x, update: 2}]",
    );
    apply(&sources, &documents, &[overlay], &mut Sink::default());
    let results = documents.map(|file| sources.file(file).tree.to_json());
    assert_eq!(results, [r#"{"x":1}"#, r#"{"x":2}"#]);
}

#[test]
fn nodes_of_an_overlay_have_its_places() {
    let sources = Sources::default();
    let add = |name: &str, text: &str| {
        let added = sources.add(Path::new(name), text.to_owned());
        added.expect("valid")
    };
    let document = add("api.yaml", DOCUMENT);
    let overlay = add(
        "overlay.yaml",
        "overlay: 1.0.0\nactions:\n- target: $.info\n  update: {more: {k: 1}}\n",
    );
    apply(&sources, &[document], &[overlay], &mut Sink::default());
    let at = |pointer: &str| {
        let position = Position {
            file: document,
            pointer: Pointer::parse(pointer),
        };
        sources.origin(&position)
    };
    assert_eq!(at("/info/more/k").file, overlay);
    assert_eq!(
        at("/info/more/k").pointer.as_str(),
        "/actions/0/update/more/k"
    );
    assert_eq!(at("/info/title").file, document);
    assert_eq!(at("/info/moreover").file, document);
}

#[test]
fn elements_behind_a_removed_one_have_their_own_places() {
    let sources = Sources::default();
    let add = |name: &str, text: &str| {
        let added = sources.add(Path::new(name), text.to_owned());
        added.expect("valid")
    };
    let document = add("api.yaml", DOCUMENT);
    let overlay = add(
        "overlay.yaml",
        "overlay: 1.0.0\nactions:\n- {target: $.list, update: {n: 4}}\n\
         - {target: '$.list[?@.n == 1]', remove: true}\n",
    );
    apply(&sources, &[document], &[overlay], &mut Sink::default());
    let at = |pointer: &str| {
        let position = Position {
            file: document,
            pointer: Pointer::parse(pointer),
        };
        let origin = sources.origin(&position);
        (origin.file, origin.pointer.to_string())
    };
    assert_eq!(at("/list/0/n"), (document, "/list/1/n".to_owned()));
    assert_eq!(at("/list/2/n"), (overlay, "/actions/0/update/n".to_owned()));
}

proptest! {
    #[test]
    fn no_copy_panics(target in "\\$(\\.\\.?(info|list|tags|x|\\*)){0,3}", source in "\\$(\\.(info|list|tags|x)){0,2}") {
        applied_as("1.1.0", &format!("{{target: '{target}', copy: '{source}'}}"));
    }

    #[test]
    fn no_target_panics(target in "\\$[.\\[\\]a-z0-9'@?*:<>&|()!=,-]{0,20}", remove: bool) {
        let what = if remove { "remove: true" } else { "update: {a: [1]}" };
        applied(&format!("{{target: \"{target}\", {what}}}"));
    }
}
