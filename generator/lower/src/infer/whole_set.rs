//! Recognises a resource that manages a whole set of links: one `PUT` of ids replaces the set, and a `GET` at the same
//! path lists it, as in `/repos/{id}/topics`.

use super::paths::Group;
use super::{Form, Proposal, bulk, takes_object, wording};
use crate::model::{Confidence, Doubt, Fact};
use crate::naming::{self, verbs};
use crate::openapi::{Api, Method, Operation, Shape};
use tfsdk_conventions::id;

/// Where the request and the response have the ids.
pub struct Ids {
    /// The only property of the request.
    pub sent: String,
    /// JSON Pointer to the list in the response.
    pub list: String,
    /// The property of its elements.
    pub key: String,
}

/// The singleton resource for the operations of one path, if its PUT replaces the set that its GET lists.
pub fn propose(api: &Api, group: &Group) -> Option<Proposal> {
    let (read, write) = (*group.get(&Method::Get)?, *group.get(&Method::Put)?);
    ids(api, &api.operations[write], &api.operations[read])?;
    // Where a POST creates the listed objects, a list of their ids sorts them or acts on them.
    let creates = |post: &usize| {
        takes_object(api, *post) && !bulk::takes_only_a_list(api, &api.operations[*post])
    };
    if group.get(&Method::Post).is_some_and(creates)
        || wording::mentions(
            &wording::title(&api.operations[write]),
            verbs::NOT_REPLACING,
        )
    {
        return None;
    }
    let call = api.operations[write].call();
    Some(Proposal {
        create: Some(write),
        read: Some(read),
        update: Some(write),
        form: Form::Singleton,
        reasons: vec![Fact::WholeSet.because(format!(
            "`{call}` takes the ids of all objects that the path lists"
        ))],
        doubts: vec![Doubt {
            rule: "create.whole_set".to_owned(),
            because: format!("`{call}` also removes the elements that others have added"),
            confidence: Confidence::Medium,
            alternatives: vec![super::line("create", &call)],
        }],
        ..Proposal::default()
    })
}

/// Locates the ids, if `write` takes only a list of ids or names and `read` lists objects with that property.
pub fn ids(api: &Api, write: &Operation, read: &Operation) -> Option<Ids> {
    let request = super::flat_request(api, write)?;
    let [only] = request.properties() else {
        return None;
    };
    let Shape::Array(Some(sent)) = &api.schema(&only.schema).shape else {
        return None;
    };
    let sent = api.schema(sent);
    let name = naming::singular(&naming::attribute(&only.name).ok()?);
    let key = match (name.rsplit('_').next()?, &sent.shape) {
        (key, Shape::String) if id::PLAIN.contains(&key) || id::is_name(key) => key,
        (_, Shape::Integer) => "id",
        _ => return None,
    };
    let (list, element) = super::elements(api, read.success()?)?;
    let element = super::flat(api, &element);
    let returned = api.schema(&element.property(key)?.schema);
    let is_number = |shape: &Shape| matches!(shape, Shape::Integer | Shape::Number);
    let agree =
        returned.shape == sent.shape || is_number(&returned.shape) && is_number(&sent.shape);
    agree.then(|| Ids {
        sent: only.name.clone(),
        list,
        key: key.to_owned(),
    })
}

/// Where an association and a whole set have the same `at`, moves the association's to its item path, so that a mapping
/// entry can select either.
pub fn separate(api: &Api, proposals: &mut [Proposal]) {
    let sets = proposals.iter().filter(|one| one.is(Fact::WholeSet));
    let taken: std::collections::BTreeSet<String> = sets.map(|one| super::key(&one.at)).collect();
    for proposal in proposals.iter_mut().filter(|one| one.form == Form::Item) {
        if taken.contains(&super::key(&proposal.at)) {
            proposal.at = super::path(api, proposal).to_owned();
        }
    }
}
