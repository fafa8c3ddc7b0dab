//! A key means the same in an entry and in a rule, in every type that the attribute reaches.

use super::*;
use generator::declared;

const CALLS: &str = "post /widgets name!,note Widget=id,name,note
    get /widgets?note&ticket - *Widget=id,name,note
    get /widgets/{id} - Widget=id,name,note
    patch /widgets/{id} name,note Widget=id,name,note
    delete /widgets/{id} - -";

fn declaration(mapping: &str) -> String {
    let model = regenerated(None, &document(CALLS), mapping);
    format!("{:#?}", declared::provider(&model))
}

#[test]
fn a_rule_gives_the_same_provider_as_an_entry() {
    for (keys, selectors) in [
        ("sensitive: true", &["widget:note", "*:no*"][..]),
        ("rename: remark", &["widget:note", "*:no*"]),
        ("clear: omit", &["widget:note", "*:no*"]),
        ("const: fixed, hide: true", &["widget:note"]),
    ] {
        let by_entry = declaration(&mapping(7, &format!("attributes: {{note: {{{keys}}}}}")));
        for selector in selectors {
            let rule = format!("rules: [{{match: '{selector}', {keys}}}]");
            let by_rule = declaration(&(mapping(7, "at: /widgets") + &rule));
            let mut pairs = by_entry.lines().zip(by_rule.lines());
            assert_eq!(pairs.find(|(one, other)| one != other), None, "{rule}");
        }
    }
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
