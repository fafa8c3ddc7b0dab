//! The array in the response of a list operation.

use super::envelope;
use crate::infer::json_pointer;
use crate::infer::{self, responses};
use crate::lower::decided::{self, OperationKey};
use crate::lower::field::projection::EACH;
use crate::mapping::OperationMapping;
use crate::model::Pages;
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
    let is_named = decided::in_operation(entry, &[OperationKey::Call, OperationKey::List]);
    located(api, list, response, entry)
        .or_else(|| is_named.then(|| in_union(api, list, response, entry))?)
}

/// The array in a response that is a union, such as of all objects and a page of them: the variant that has the
/// mapping's `unwrap`. Otherwise it is a page if requests ask for pages, and the bare array if they do not.
fn in_union(
    api: &Api,
    list: &Operation,
    response: &Position,
    entry: Option<&OperationMapping>,
) -> Option<(String, Position)> {
    let variants = |place: &Position| match &api.schema(place).shape {
        Shape::Union(choice) => {
            let wholes = choice.wholes.iter().map(|one| one.position.clone());
            wholes
                .chain(choice.branches.iter().map(|one| one.position.clone()))
                .collect()
        }
        _ => vec![place.clone()],
    };
    let stated = entry
        .and_then(|entry| entry.unwrap.as_deref())
        .map(json_pointer::normalize);
    let pointer = stated
        .or_else(|| Some(infer::payload(api, response)?.0))
        .unwrap_or_default();
    let inner = variants(response)
        .into_iter()
        .filter_map(|one| json_pointer::schema_at(api, &one, &pointer));
    let lists = inner
        .flat_map(|one| variants(&one))
        .filter_map(|one| infer::elements_of_part(api, &one));
    let wants_array = !is_paged(api, list, entry);
    let (below, element) = lists.min_by_key(|(below, _)| below.is_empty() != wants_array)?;
    Some((pointer + &below, element))
}

fn is_paged(api: &Api, list: &Operation, entry: Option<&OperationMapping>) -> bool {
    let stated = entry.and_then(|entry| entry.pagination.as_ref()?.pages.as_ref());
    match stated {
        Some(pages) => *pages != Pages::OnePage,
        None => infer::paging(api, list).is_some() || infer::paging_by_pair(api, list).is_some(),
    }
}

fn located(
    api: &Api,
    list: &Operation,
    response: &Position,
    entry: Option<&OperationMapping>,
) -> Option<(String, Position)> {
    let (pointer, element) = match entry.and_then(|entry| entry.unwrap.as_ref()) {
        Some(_) => {
            let (pointer, inner) = envelope::response(api, response, &"".into(), entry);
            match infer::elements_of_part(api, &inner) {
                found
                    if inner != *response
                        && is_element(api, (&pointer, &inner), entry, found.is_some()) =>
                {
                    (pointer, inner)
                }
                found => found.map(|(below, element)| (pointer + &below, element))?,
            }
        }
        None => infer::elements(api, response)
            .or_else(|| responses::named_array(api, list, response))?,
    };
    Some((pointer, element))
}

/// Whether an `unwrap` such as `edges.*.node` ends at each element, and not at a page that `has_list`.
fn is_element(
    api: &Api,
    (pointer, schema): (&str, &Position),
    entry: Option<&OperationMapping>,
    has_list: bool,
) -> bool {
    let Some(entry) = entry.filter(|_| pointer.split('/').any(|step| step == EACH)) else {
        return false;
    };
    let object = infer::flat(api, schema);
    let is_own = |path: &String| {
        let steps = json_pointer::steps(path);
        steps
            .first()
            .is_some_and(|first| object.property(first).is_some())
    };
    let has_keys = match entry.same.is_empty() {
        true => object.property("id").is_some(),
        false => entry.same.keys().all(is_own),
    };
    is_list(entry) && !object.properties().is_empty() && (!has_list || has_keys)
}

/// Whether the mapping uses the operation as a list.
pub fn is_list(entry: &OperationMapping) -> bool {
    entry.list.is_some() || matches!(entry.position.pointer.last().as_str(), "list" | "find")
}
