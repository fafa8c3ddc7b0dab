//! Guesses a minimal mapping entry (create, read and delete) from the document alone. The live test needs one to build
//! sample requests before it can search.

use super::Step;
use crate::call::{Call, Key, Origin};
use crate::document::{Family, Operation};
use crate::tree::{self, Steps};
use serde_json::{Value as Json, json};

/// Guesses a mapping entry for `family`, a create with its candidate reads and deletes. The key (id or name) is a path
/// parameter or argument of the create if one fits, and otherwise `id`. The read is a single-object read, or else a
/// list with `where`. `attribute` names the attribute for a path in the create request.
pub fn guess(family: &Family, attribute: &dyn Fn(&[String]) -> String) -> Option<Json> {
    let input = |operation: &Operation| {
        family
            .key_inputs(operation)
            .first()
            .map(|one| (*one).clone())
    };
    let delete = family.deletes.first()?;
    let source = family
        .source_of(delete, &input(delete)?)
        .filter(|one| !family.names_id(&one.name));
    let path_key = family
        .own_parameter()
        .map(|name| tree::steps(&[crate::PATH, name]));
    let operations = || family.reads.iter().chain([&family.create]);
    let lacks_id = operations().any(Operation::has_response)
        && !operations().any(|one| {
            tfsdk_conventions::id::OPAQUE
                .iter()
                .any(|id| one.returns(id).is_some())
        });
    let mut key_arguments = family
        .create
        .body()
        .filter(|one| lacks_id && one.steps.len() == 2 && family.may_name_key(&one.name));
    let source = path_key.or(source.or(key_arguments.next()).map(|one| one.steps.clone()));
    let name = source.as_deref().map_or_else(|| "id".to_owned(), attribute);
    let key = Key {
        value: Json::Null,
        name: name.clone(),
        origin: Origin::Shown,
    };
    let entry = |operation: &Operation, place: Option<Steps>| {
        let call = Call::new(
            family,
            operation,
            &Json::Null,
            place.map(|steps| (steps, key.clone())),
        );
        Step::without_response(family, call).request(attribute, &|key| key.name.clone(), None)
    };
    let single_read = family
        .reads
        .iter()
        .filter(|one| !family.may_list(one) || one.body().count() == 1)
        .find_map(|one| Some((one, input(one)?)));
    let list = || family.reads.iter().find(|one| family.may_list(one));
    let operation = single_read.as_ref().map(|(read, _)| *read).or_else(list)?;
    let mut read = entry(
        operation,
        single_read.as_ref().map(|(_, input)| input.steps.clone()),
    );
    let names = [name.as_str(), "name", "id"].map(tfsdk_conventions::fold);
    let returned_key = names.iter().find_map(|one| operation.returns(one));
    let mut envelope = returned_key.map_or(&[][..], |one| &one.parent()[1..]);
    if single_read.is_none() {
        envelope = envelope.split_last().map_or(envelope, |(_, list)| list);
        read["list"] = read.as_object_mut()?.remove("call")?;
        read["where"] = json!({returned_key.map_or(&*name, |one| tree::name(&one.steps)): &name});
    }
    if !envelope.is_empty() {
        read["unwrap"] = tree::spelled(envelope).into();
    }
    let delete = entry(delete, Some(input(delete)?.steps));
    let mut resource =
        json!({"create": {"call": family.create.call()}, "read": read, "delete": delete});
    if source.is_none() {
        // This gives the resource an id, whatever the document says about the responses.
        resource["id"] = "header:location".into();
    }
    Some(resource)
}
