//! A key means the same in an entry and in a rule, in every type that the attribute reaches.

use super::*;
use generator::declared;
use generator::model::{KeptBy, Kind};

const CALLS: &str = "post /specs colour Spec=colour
    post /trees label Tree=label,branch@Tree
    post /widgets name!,note,code,steps[],roles[],spec@Spec,tree@Tree Widget=id,name,note,made,steps[],roles[],spec@Spec,tree@Tree
    get /widgets?note&ticket - *Widget=id,name,note,made,steps[],roles[],spec@Spec,tree@Tree
    get /widgets/{id} - Widget=id,name,note,made,steps[],roles[],spec@Spec,tree@Tree
    patch /widgets/{id} name,note,code,steps[],roles[],spec@Spec,tree@Tree Widget=id,name,note,made,steps[],roles[],spec@Spec,tree@Tree
    delete /widgets/{id} - -";

/// An attribute that exists, with keys for it. Together they have every key.
const SAMPLES: &[(&str, &str)] = &[
    ("note", "rename: remark"),
    ("note", "sensitive: true"),
    ("note", "clear: omit"),
    ("note", "required: true"),
    ("name", "optional: true, computed: true"),
    ("note", "default: plain"),
    ("note", "ignore: true"),
    ("note", "replace: true"),
    ("note", "read: never"),
    ("note", "equal: case_insensitive"),
    ("note", "validate: {max_length: 9}"),
    ("note", "description: Any, example: any, deprecated: Gone"),
    ("note", "from: {as: uppercase}, to: {as: uppercase}"),
    ("note", "type: json"),
    ("note", "reference: widget.name"),
    ("made", "stable: true"),
    ("made", "volatile: true, inferred: undo"),
    ("code", "write_only: true, version: code_version"),
    ("code", "sensitive: true, kept_by: mask"),
    ("code", "as: {low: L, high: H}"),
    ("code", "const: fixed, hide: true"),
    ("steps", "order: ignore, own: listed"),
    ("roles", "order: ignore"),
    ("roles", "order: keep"),
    ("spec", "block: list, variants: nested"),
    ("tree", "max_depth: 2"),
];

/// The same for those that a pattern does not apply to.
const WITHOUT_WILDCARD: &[(&str, &str)] = &[
    ("note", "const: fixed, hide: true"),
    ("remark", "rename_from: note"),
    ("salt", "extra: true"),
    ("depth", "undocumented: true, type: number"),
];

fn declaration(mapping: &str) -> String {
    let (model, messages) = lowered(&document(CALLS), mapping);
    let model = model.unwrap_or_else(|| panic!("{mapping}{messages:?}"));
    format!("{:#?}", declared::provider(&model))
}

#[test]
fn a_rule_gives_the_same_provider_as_an_entry() {
    let exact = SAMPLES
        .iter()
        .chain(WITHOUT_WILDCARD)
        .map(|one| (one, "widget:NAME"));
    let patterns = SAMPLES.iter().map(|one| (one, "w*:NAME*"));
    let mut faults = Vec::new();
    for ((name, keys), selector) in exact.chain(patterns) {
        let by_entry = declaration(&mapping(7, &format!("attributes: {{{name}: {{{keys}}}}}")));
        let rule = format!(
            "rules: [{{match: '{}', {keys}}}]",
            selector.replace("NAME", name)
        );
        let by_rule = declaration(&(mapping(7, "at: /widgets") + &rule));
        if by_entry != by_rule {
            let mut pairs = by_entry.lines().zip(by_rule.lines());
            faults.push(format!(
                "{rule}: {:?}",
                pairs.find(|(one, other)| one != other)
            ));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn each_key_of_an_attribute_has_a_sample() {
    for key in generator::mapping::keys::ATTRIBUTE.keys() {
        let mut samples = SAMPLES.iter().chain(WITHOUT_WILDCARD);
        let written = format!(" {}: ", key.name);
        let has_sample = samples.any(|(_, keys)| format!(" {keys}").contains(&written));
        assert!(has_sample, "`{}` has no sample", key.name);
    }
}

#[test]
fn max_depth_without_a_recursion_is_an_error() {
    let entry = mapping(7, "attributes: {spec: {max_depth: 2}}");
    for stated in [&entry, "rules: [{match: 'widget:spec', max_depth: 2}]"] {
        assert!(lowered(&document(CALLS), stated).0.is_none(), "{stated}");
    }
    let (model, messages) = lowered(
        &document(CALLS),
        "rules: [{match: 'widget:*', max_depth: 2}]",
    );
    assert!(model.is_some(), "{messages:?}");
}

#[test]
fn a_lock_keeps_the_set_that_a_rule_with_order_used_to_leave() {
    let rule = "rules: [{match: '*:roles', order: ignore}]";
    let mut locked = regenerated(None, &document(CALLS), rule);
    let widget = locked.resources.get_mut("acme_widget").unwrap();
    let roles = widget.attributes.get_mut("roles").unwrap();
    assert_eq!(roles.kind, Kind::List(Box::new(Kind::String)));
    roles.kind = Kind::Set(Box::new(Kind::String));

    let model = regenerated(Some(&locked), &document(CALLS), rule);
    let roles = &model.resources["acme_widget"].attributes["roles"];
    assert_eq!(roles.kind, Kind::Set(Box::new(Kind::String)));
}

#[test]
fn kept_by_stays_beside_a_key_that_decides_the_requests_again() {
    let calls = "post /widgets name!,code Widget=id,name
        get /widgets/{id} - Widget=id,name
        put /widgets/{id} name! Widget=id,name
        delete /widgets/{id} - -";
    let entry = "attributes: {code: {sensitive: true, kept_by: omission, replace: false}}";
    let model = regenerated(None, &document(calls), &mapping(7, entry));
    let code = &model.resources["acme_widget"].attributes["code"];
    assert_eq!(code.handling.kept_by, Some(KeptBy::Omission));
}

#[test]
fn a_rule_hides_a_filter_that_is_no_attribute() {
    let rule = "rules: [{match: '*:tick*', sensitive: true}]";
    let model = regenerated(None, &document(CALLS), rule);
    let arguments = &model.data_sources["acme_widgets"].arguments;
    assert!(arguments["ticket"].sensitive && !arguments["note"].sensitive);
}

#[test]
fn a_body_that_lists_a_nested_attribute_is_an_error() {
    let calls = "post /specs colour Spec=colour
        post /widgets name!,spec@Spec Widget=id,name,spec@Spec
        get /widgets/{id} - Widget=id,name,spec@Spec
        delete /widgets/{id} - -";
    let entry = "create: {call: POST /widgets, body: [name, spec.colour]}";
    let (model, messages) = lowered(&document(calls), &mapping(7, entry));
    assert!(model.is_none());
    assert!(
        format!("{messages:?}").contains("only top-level attributes"),
        "{messages:?}"
    );
}
