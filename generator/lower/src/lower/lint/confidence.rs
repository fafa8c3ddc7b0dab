//! Collects the *doubts* about a resource: guesses of inference that the mapping has not confirmed. Each has a
//! confidence level, and mapping lines that would settle it.

use super::{reasons, unused_delete};
use crate::infer::{self, Form, Proposal, line, responses};
use crate::lexicon::ids;
use crate::lower::context::Context;
use crate::lower::decided::{self, EntryKey};
use crate::lower::identity::missing_id;
use crate::lower::reference::lookup;
use crate::mapping::ResourceMapping;
use crate::model::{
    Attribute, Confidence, Doubt, Fact, Kind, Presence, Resource, Returned, Sent, Topic,
};
use crate::naming::fold;
use crate::openapi::{Location, Method};
use tfsdk_conventions::id;

/// The resource's doubts, except those that its mapping entry settles.
pub fn doubts(
    context: Context<'_>,
    proposal: &Proposal,
    type_entry: Option<&ResourceMapping>,
    resource: &Resource,
) -> Vec<Doubt> {
    if resource.element.is_some() {
        return Vec::new();
    }
    let mut doubts = proposal.doubts.clone();
    doubts.extend(of_read(context, proposal, resource));
    doubts.extend(of_parameters(context, proposal, resource));
    doubts.extend(of_update(context, proposal));
    doubts.extend(of_identity(context, proposal, resource));
    doubts.extend(of_unknown_id(context, proposal, resource));
    for reason in &resource.reasons {
        let (rule, because, line) = match () {
            () if reason.is(Fact::NoDelete) => (
                "delete.none",
                "no operation deletes it",
                "on_destroy: forget",
            ),
            () if reason.is(Fact::WaitUndecided) => (
                Fact::WaitUndecided.rule(),
                "the create returns 202, and nothing shows when it has finished",
                "wait: none",
            ),
            _ => continue,
        };
        let delete = (reason.is(Fact::NoDelete))
            .then(|| unused_delete::entry(context, proposal, resource))
            .flatten();
        let lines = delete.map(|entry| format!("delete: {entry}")).into_iter();
        doubts.push(medium(
            rule,
            because.to_owned(),
            lines.chain([line.to_owned()]).collect(),
        ));
    }
    if let Some(type_entry) = type_entry {
        doubts.retain(|doubt| !is_settled(doubt, type_entry));
        for doubt in &mut doubts {
            doubt.confidence = doubt.confidence.max(Confidence::Medium);
        }
    }
    doubts
}

/// Whether the entry has the key that the doubt is about.
fn is_settled(doubt: &Doubt, entry: &ResourceMapping) -> bool {
    const SETTLING: [(Topic, &[EntryKey]); 6] = [
        (Topic::CREATE, &[EntryKey::Create]),
        (Topic::PARAMETERS, &[EntryKey::Parameters]),
        (Topic::READ, &[EntryKey::Read]),
        (Topic::UPDATE, &[EntryKey::Update, EntryKey::SkippedUpdate]),
        (Topic::DELETE, &[EntryKey::SkippedDelete]),
        (Topic::IDENTITY, &[EntryKey::Id, EntryKey::Find]),
    ];
    SETTLING
        .iter()
        .any(|(topic, keys)| topic.has_rule(&doubt.rule) && decided::in_entry(Some(entry), keys))
}

fn medium(rule: &str, because: String, alternatives: Vec<String>) -> Doubt {
    Doubt {
        rule: rule.to_owned(),
        because,
        confidence: Confidence::Medium,
        alternatives,
    }
}

fn of_read(context: Context<'_>, proposal: &Proposal, resource: &Resource) -> Option<Doubt> {
    let operations = &context.api.operations;
    if resource.operations.read.is_none() {
        let because = "no operation reads it, so drift goes unnoticed".to_owned();
        return Some(medium("read.nothing", because, Vec::new()));
    }
    let Some(read) = proposal.read.map(|read| &operations[read]) else {
        let list = operations[proposal.list?].call();
        let because = format!("it counts as deleted whenever `{list}` does not show it");
        return Some(medium(
            "read.list",
            because,
            vec![format!("read: {{list: {list:?}}}")],
        ));
    };
    let call = read.call();
    let mut lines = vec![line("read", &call)];
    if responses::assumed(context.api, &operations[proposal.create?], read).is_some() {
        lines.push("read: {unwrap: data, undocumented: true}".to_owned());
        let because = format!("`{call}` has no response schema, so that of the create is assumed");
        return Some(medium("read.assumed", because, lines));
    }
    let mut sent = resource
        .attributes
        .values()
        .filter(|one| one.sent != Sent::Never)
        .peekable();
    let is_blind = sent.peek().is_some() && sent.all(|one| one.returned == Returned::Never);
    let because = format!("`{call}` returns none of the arguments, so drift goes unnoticed");
    if is_blind {
        return Some(medium("read.unrelated", because, lines));
    }
    let unread = mostly_unread(resource)?;
    let because = format!(
        "`{call}` does not return most arguments, so drift in `{}` goes unnoticed",
        unread.join("`, `")
    );
    Some(medium("read.partial", because, lines))
}

/// The arguments that are never read back, if they are the majority. Secrets do not count.
fn mostly_unread(resource: &Resource) -> Option<Vec<&str>> {
    let arguments = resource.attributes.iter().filter(|(_, one)| {
        one.presence.is_argument() && one.sent != Sent::Never && !one.sensitive && !one.write_only
    });
    let (unread, read): (Vec<_>, Vec<_>) =
        arguments.partition(|(_, one)| one.returned == Returned::Never);
    (unread.len() > read.len().max(1))
        .then(|| unread.iter().map(|(name, _)| name.as_str()).collect())
}

/// A doubt about a create without a body whose optional query parameters get no attributes, so that little can be set.
fn of_parameters(context: Context<'_>, proposal: &Proposal, resource: &Resource) -> Option<Doubt> {
    let create = Some(&context.api.operations[proposal.create?])
        .filter(|create| create.request.is_none())?;
    let unsent = create.parameters.iter().filter(|one| {
        one.location == Location::Query && !resource.operations.create.query.contains_key(&one.name)
    });
    let names: Vec<_> = unsent.map(|one| one.name.as_str()).collect();
    names.first()?;
    let because = format!(
        "`{}` has no body, and its optional parameters cannot be set",
        create.call()
    );
    Some(medium(
        "parameters.unused",
        because,
        vec![format!("parameters: {}", serde_json::json!(names))],
    ))
}

/// A doubt if the resource has no update, although there is a PUT or PATCH on the item or its create seems an upsert.
fn of_update(context: Context<'_>, proposal: &Proposal) -> Option<Doubt> {
    let Context { api, calls, .. } = context;
    let item = infer::key(infer::path(api, proposal));
    let unused = [Method::Patch, Method::Put]
        .into_iter()
        .filter_map(|method| calls.at(method, &item))
        .find(|index| proposal.update.is_none() && proposal.create != Some(*index));
    let is_upsert = |index: &usize| {
        let title = infer::wording::title(&api.operations[*index]);
        proposal.update.is_none()
            && infer::wording::mentions(&title, &["update", "upsert"])
            && infer::wording::creates(&api.operations[*index])
    };
    let unused = unused.or(proposal.create.filter(is_upsert))?;
    let mut ignored = context.mapping.ignore.iter();
    if ignored.any(|entry| lookup::means(&entry.value, &api.operations[unused])) {
        return None;
    }
    let call = api.operations[unused].call();
    let mut lines = vec!["skip: [update]".to_owned()];
    lines.extend(infer::takes_object(api, unused).then(|| line("update", &call)));
    let because = format!("every change replaces the object, although there is `{call}`");
    Some(medium(Fact::UpdateUnused.rule(), because, lines))
}

/// A doubt if the id's name has nothing in common with the path parameter that it fills.
fn of_identity(context: Context<'_>, proposal: &Proposal, resource: &Resource) -> Option<Doubt> {
    let (parameter, name) = reasons::bindings(context.api, proposal, resource).pop()?;
    let wire = fold(&resource.attributes.get(&name)?.wire);
    let wanted = fold(&parameter);
    let wants_id =
        wanted.ends_with("id") || wanted.ends_with("identifier") || wanted == fold(&proposal.noun);
    if proposal.form != Form::Item
        || wanted.contains(&wire)
        || wants_id && id::PRIMARY.contains(&wire.as_str())
    {
        return None;
    }
    let may_identify = |(other, one): &(&String, &Attribute)| {
        **other != name
            && matches!(one.kind, Kind::String | Kind::Integer)
            && one.returned == Returned::Always
            && !one.sensitive
            && ids::USUAL_KEYS.iter().any(|end| other.ends_with(end))
    };
    let others = resource
        .attributes
        .iter()
        .filter(may_identify)
        .map(|(other, _)| other);
    let lines = [&name]
        .into_iter()
        .chain(others.take(3))
        .map(|name| line("id", name));
    let because = format!("no property is named like `{{{parameter}}}`, so `{name}` fills it");
    Some(medium("identity.guess", because, lines.collect()))
}

/// Whether the create's body is an object without named properties.
pub fn is_free_form(Context { api, .. }: Context<'_>, proposal: &Proposal) -> bool {
    let body = proposal
        .create
        .and_then(|create| api.operations[create].body()?.schema.as_ref());
    body.is_some_and(|body| api.takes_any_object(&api.schema(body)))
}

/// A doubt if the object is free-form and nothing locates its id: each create would leave an unmanaged object behind.
fn of_unknown_id(context: Context<'_>, proposal: &Proposal, resource: &Resource) -> Option<Doubt> {
    let create = &context.api.operations[proposal.create?];
    let (parameter, name) = reasons::bindings(context.api, proposal, resource).pop()?;
    let id = resource.attributes.get(&name)?;
    let is_unknown = id.presence == Presence::Computed
        && id.wire == format!("{{{parameter}}}")
        && resource.operations.create.told.is_none()
        && resource.find.is_none()
        && !missing_id::has_location(create)
        && is_free_form(context, proposal);
    is_unknown.then(|| Doubt {
        rule: Fact::UnknownId.rule().to_owned(),
        because: format!(
            "the document does not say where the response to `{}` has `{{{parameter}}}`",
            create.call()
        ),
        confidence: Confidence::Low,
        alternatives: vec![
            line("id", &format!("/{parameter}")),
            line("id", &format!("/metadata/{parameter}")),
        ],
    })
}
