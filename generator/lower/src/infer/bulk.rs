//! Requests that create several objects at once.

use super::{is_single, wording};
use crate::lexicon::operations;
use crate::naming;
use crate::openapi::{Api, Branch, Operation, Schema, Shape};
use crate::source::Position;

/// Whether the operation takes or returns several objects.
pub fn is_bulk(api: &Api, operation: &Operation) -> bool {
    let is_array = |schema: &Position| matches!(api.schema(schema).shape, Shape::Array(_));
    let request = gen_search::field::request(operation);
    let words = operations::BULK_WORDS;
    request.into_iter().chain(operation.success()).any(is_array)
        || takes_only_keys(api, operation)
        || wording::mentions(&wording::title(operation), &words)
}

/// Whether the request has nothing but one list of scalars: `{"usernames": ["a", "b"]}`.
fn takes_only_keys(api: &Api, operation: &Operation) -> bool {
    super::flat_request(api, operation).is_some_and(|request| match request.properties() {
        [only] => is_list_of_scalars(api, &api.schema(&only.schema)),
        _ => false,
    })
}

/// Whether the request body has exactly one property, which is a list.
pub fn takes_only_a_list(api: &Api, operation: &Operation) -> bool {
    super::flat_request(api, operation).is_some_and(|request| { matches!(request.properties(), [only] if matches!(api.schema(&only.schema).shape, Shape::Array(_)))
    })
}

fn is_list_of_scalars(api: &Api, schema: &Schema) -> bool {
    matches!(&schema.shape, Shape::Array(Some(element)) if is_single(&api.schema(element).shape))
}

/// For a `oneOf` request with a variant for one object (`name`) and one for several (`names`), returns the
/// single-object variant and the name of the other's list.
pub fn single_variant(api: &Api, request: &Position) -> Option<(Position, String)> {
    let schema = api.schema(request);
    let Shape::Union(choice) = &schema.shape else {
        return None;
    };
    let [first, second] = choice.branches.as_slice() else {
        return None;
    };
    let list_of = |one: &Branch, many: &Branch| {
        let (one, many) = (api.schema(&one.position), api.schema(&many.position));
        let mut lists = many.properties().iter().filter(|list| {
            one.property(&list.name).is_none()
                && matches!(api.schema(&list.schema).shape, Shape::Array(_))
        });
        let list = lists.find(|list| {
            let single = naming::singular(&list.name);
            one.property(&single).is_some() && many.property(&single).is_none()
        });
        list.map(|list| list.name.clone())
    };
    let mut pairs = [(first, second), (second, first)].into_iter();
    pairs.find_map(|(one, many)| Some((one.position.clone(), list_of(one, many)?)))
}
