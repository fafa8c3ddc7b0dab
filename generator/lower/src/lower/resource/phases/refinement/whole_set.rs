//! Finishes a resource that manages a [whole set](infer::whole_set): one request writes the ids of all members, and a
//! paginated list returns the members as objects.

use crate::diagnostic::Sink;
use crate::infer::{self, json_pointer, whole_set::Ids};
use crate::lower::context::Subject;
use crate::lower::decided::{self, EntryKey};
use crate::lower::operation::crud::Crud;
use crate::lower::operation::pagination;
use crate::model::{Fact, Kind, Literal, OnDestroy, PlanRule, Presence, Resource, Then, Topic};

/// Makes the ids a required set. The main read only shows that the set exists; a further read returns all pages.
pub fn settle(
    subject: Subject<'_>,
    crud: &Crud<'_>,
    ids: &Ids,
    resource: &mut Resource,
    sink: &mut Sink,
) {
    let mut attributes = resource.attributes.iter_mut();
    let found = attributes.find(|(_, one)| one.request_property() == ids.sent);
    let Some(((name, attribute), read)) = found.zip(resource.operations.read.as_ref()) else {
        return;
    };
    attribute.sent_at = json_pointer::of(&[&ids.sent]);
    attribute.wire = format!("{}/*{}", ids.list, json_pointer::of(&[&ids.key]));
    (attribute.presence, attribute.plan) = (Presence::Required, PlanRule::AsConfigured);
    (attribute.reset, attribute.default) = (None, None);
    if let Kind::List(element) = &attribute.kind {
        attribute.kind = Kind::Set(element.clone());
    }
    let because = format!("it has the `{}` of each listed object", ids.key);
    attribute.redecide(&[Topic::PRESENCE, Topic::REMOVAL]);
    attribute
        .reasons
        .push(infer::reason("field.whole_set", because));

    let mut call = read.clone();
    call.unwraps.clone_from(&ids.list);
    call.wraps = format!("{}/*", ids.list);
    let (api, entry) = (subject.context.api, subject.step(|entry| &entry.list));
    pagination::decide(api, crud.reading.call, entry, &mut call, sink);
    let listing = Then::further_read(call, vec![name.clone()]);
    resource.operations.then.push(listing);

    if !decided::in_entry(subject.entry, &[EntryKey::OnDestroy]) && crud.delete.is_none() {
        let name = crate::lower::overrides::renaming::renamed(subject.entry, name);
        let empty = (name.to_owned(), Literal::Json("[]".to_owned()));
        resource.on_destroy = OnDestroy::Reset([empty].into());
        resource.reasons.retain(|one| !one.is(Fact::NoDelete));
        let reason = infer::reason("destroy.empty", "destroying it empties the set");
        resource.reasons.push(reason);
    }
}
