//! Parses a resource's `then` key in the mapping: further requests after a create or update, or around a delete.

use crate::mapping::read::{Reader, shape};
use crate::mapping::{OperationMapping, PartsMapping, keys};
use crate::model::{Body, When};
use crate::source::{Position, Tree};

/// One entry of `then`.
#[derive(Clone, Debug)]
pub struct ThenMapping {
    pub when: When,
    pub operation: OperationMapping,
}

impl Reader<'_> {
    pub(crate) fn then(
        &mut self,
        tree: &Tree,
        at: &Position,
        parts: &mut PartsMapping,
    ) -> Vec<ThenMapping> {
        let mut calls = Vec::new();
        if tree.elements().is_empty() {
            self.reject(
                at,
                tree,
                "a list of requests such as `[{when: create, call: …}]`",
            );
        }
        for (element, place) in tree.elements_at(at) {
            let words = ["create", "update", "before_delete", "delete"];
            let all = [When::Create, When::Update, When::BeforeDelete, When::Delete];
            let when = match element.get("when") {
                None => Some(When::Either),
                Some(value) => self.keyword(value, &place.child("when"), words, all),
            };
            let Some(when) = when else { continue };
            let operation = match element {
                Tree::Object(_) => {
                    self.check_keys(element, &place, &keys::THEN);
                    self.operation(&shape::part(element, &keys::CALL), &place)
                }
                other => self.operation(other, &place),
            };
            if operation.call.is_none() {
                self.reject(&place, element, "an object with a `call`");
                continue;
            }
            let stated = matches!(
                operation.body,
                None | Some(Body::Only(_) | Body::Fixed(_) | Body::None)
            );
            if !stated {
                let found = element.get("body").unwrap_or(&Tree::Null);
                let wanted = "a list of attributes, the body as an object, or `none`";
                self.reject(&place.child("body"), found, wanted);
                continue;
            }
            parts.switches.extend(self.switch(element, &place, when));
            calls.push(ThenMapping { when, operation });
        }
        calls
    }
}
