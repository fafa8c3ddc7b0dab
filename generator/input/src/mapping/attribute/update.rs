//! Parses the mapping keys that control what a request sends: `body`, `clear` and `hide`.

use crate::mapping::AttributeMapping;
use crate::mapping::read::Reader;
use crate::model::{Body, Clear};
use crate::source::{Position, Tree};
use tfsdk_conventions::placeholder::{self, OTHERS};

impl Reader<'_> {
    /// A keyword, a list of attribute names, or a template.
    pub(crate) fn body(&mut self, tree: &Tree, at: &Position) -> Option<Body> {
        match (tree, tree.as_str()) {
            (_, Some("full")) => Some(Body::Full),
            (_, Some("changed")) => Some(Body::Changed),
            (_, Some("json_patch")) => Some(Body::JsonPatch),
            (_, Some("echo")) => Some(Body::Echo),
            (_, Some("none")) => Some(Body::None),
            _ if is_template(tree) => Some(Body::Fixed(tree.to_json())),
            (Tree::Array(elements), _) if !elements.is_empty() => {
                let names = tree
                    .elements_at(at)
                    .filter_map(|(one, at)| self.text(one, &at));
                Some(Body::Only(names.collect()))
            }
            _ => {
                let wanted = "`full`, `changed`, `json_patch`, `echo`, `none`, a list of \
                              attributes, or a template such as `{name: \"{name}\"}` or `\"{settings}\"`";
                self.reject(at, tree, wanted);
                None
            }
        }
    }

    pub(crate) fn clear(&mut self, tree: &Tree, at: &Position) -> Option<Clear> {
        let all = [Clear::Null, Clear::Empty, Clear::Omit, Clear::ByBody];
        self.keyword(tree, at, ["send_null", "send_empty", "omit", "reset"], all)
    }

    /// Reports `hide` without `const`.
    pub(crate) fn check_hide(&mut self, attribute: &mut AttributeMapping, tree: &Tree) {
        if attribute.hide && attribute.constant.is_none() {
            let place = attribute.position.child("hide");
            let wanted =
                "used with `const`; add `const`, or leave the attribute out with `ignore: true`";
            let value = tree.get("hide").unwrap_or(&Tree::Null);
            self.reject(&place, value, wanted);
            attribute.hide = false;
        }
    }
}

/// A list of plain strings names attributes instead.
fn is_template(tree: &Tree) -> bool {
    match tree {
        Tree::Array(elements) => elements.iter().any(is_template),
        Tree::String(text) => **text == *OTHERS || placeholder::address(text).is_some(),
        other => matches!(other, Tree::Object(_)),
    }
}
