//! The array in the response of a list operation.

use super::envelope;
use crate::infer::{self, responses};
use crate::mapping::OperationMapping;
use crate::openapi::{Api, Operation, Shape};
use crate::source::Position;

/// The list in an answer: where it is, and the schema of its elements, when these are objects.
pub fn elements(
    api: &Api,
    list: &Operation,
    own: Option<&OperationMapping>,
) -> Option<(String, Position)> {
    array(api, list, own)
        .filter(|(_, element)| matches!(infer::flat(api, element).shape, Shape::Object(_)))
}

/// The same when they are texts, numbers or booleans.
pub fn values(
    api: &Api,
    list: &Operation,
    own: Option<&OperationMapping>,
) -> Option<(String, Position)> {
    array(api, list, own).filter(|(_, element)| infer::is_single(&infer::flat(api, element).shape))
}

fn array(
    api: &Api,
    list: &Operation,
    own: Option<&OperationMapping>,
) -> Option<(String, Position)> {
    if let Some((pointer, array)) = super::assumed::response(api, own) {
        return Some((pointer, infer::elements_of_part(api, &array)?.1));
    }
    let answer = list.success()?;
    let (pointer, element) = match own.and_then(|own| own.unwrap.as_ref()) {
        Some(_) => {
            let (pointer, inner) = envelope::answer(api, answer, &"".into(), own);
            let (below, element) = infer::elements_of_part(api, &inner)?;
            (pointer + &below, element)
        }
        None => {
            infer::elements(api, answer).or_else(|| responses::named_array(api, list, answer))?
        }
    };
    Some((pointer, element))
}
