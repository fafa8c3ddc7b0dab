//! An output that repeats a hidden argument is hidden too.

use super::*;

fn is_hidden(entries: &str, address: &str) -> bool {
    let mut document = document("crud /widgets name!,recipe Widget=id,name,recipe,info@Info");
    let text = json!({"type": "string"});
    document["components"]["schemas"]["Info"] =
        json!({"type": "object", "properties": {"recipe": text, "colour": text}});
    let mapping = mapping(7, &format!("attributes: {{{entries}}}"));
    let model = regenerated(None, &document, &mapping);
    let attributes = &model.resources["acme_widget"].attributes;
    attributes.find(address).expect(address).sensitive
}

#[test]
fn a_copy_follows_its_argument_unless_the_mapping_shows_it() {
    let hiding = "recipe: {sensitive: true}";
    assert!(is_hidden(hiding, "info.recipe"));
    assert!(!is_hidden(hiding, "info.colour"));
    assert!(!is_hidden("", "info.recipe"));
    let showing = format!("{hiding}, info.recipe: {{sensitive: false}}");
    assert!(!is_hidden(&showing, "info.recipe"));
}
