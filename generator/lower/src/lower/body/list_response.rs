//! The array in the response of a list operation.

use super::envelope;
use crate::infer::{self, responses};
use crate::mapping::OperationMapping;
use crate::openapi::{Api, Operation, Shape};
use crate::source::Position;

/// The pointer to the array in the response, and the schema of its elements, if these are objects.
pub fn elements(
    api: &Api,
    list: &Operation,
    entry: Option<&OperationMapping>,
) -> Option<(String, Position)> {
    array(api, list, entry)
        .filter(|(_, element)| matches!(infer::flat(api, element).shape, Shape::Object(_)))
}

/// Like [`elements`], for an array of scalars.
pub fn values(
    api: &Api,
    list: &Operation,
    entry: Option<&OperationMapping>,
) -> Option<(String, Position)> {
    array(api, list, entry)
        .filter(|(_, element)| infer::is_single(&infer::flat(api, element).shape))
}

fn array(
    api: &Api,
    list: &Operation,
    entry: Option<&OperationMapping>,
) -> Option<(String, Position)> {
    if let Some((pointer, array)) = super::assumed::response(api, entry) {
        return Some((pointer, infer::elements_of_part(api, &array)?.1));
    }
    let response = list.success()?;
    let (pointer, element) = match entry.and_then(|entry| entry.unwrap.as_ref()) {
        Some(_) => {
            let (pointer, inner) = envelope::response(api, response, &"".into(), entry);
            let (below, element) = infer::elements_of_part(api, &inner)?;
            (pointer + &below, element)
        }
        None => infer::elements(api, response)
            .or_else(|| responses::named_array(api, list, response))?,
    };
    Some((pointer, element))
}
