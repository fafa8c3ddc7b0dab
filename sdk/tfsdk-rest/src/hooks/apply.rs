//! Runs the hand-written hooks of a resource or data source on its requests, responses and plans. No IO.

use super::site::Site;
use super::{BeforeCall, Json, Known, Outcome, Outgoing, Planning};
use crate::declaration::{Attribute, Body, DataSource, Hooks, Operation, Resource};
use crate::failure::Failure;
use crate::value::pointer;
use crate::wire::request::{Request, kind};
use tfsdk::Diagnostics;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};

/// The resource or data source that has the hooks.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Owner {
    Resource(&'static Resource),
    DataSource(&'static DataSource),
}

/// A request hook, with its name in the mapping.
type Named = (&'static str, Option<BeforeCall>);

impl Owner {
    pub(crate) fn hooks(self) -> Option<&'static Hooks> {
        match self {
            Self::Resource(resource) => resource.hooks,
            Self::DataSource(source) => source.hooks,
        }
    }

    fn site(self, point: &'static str) -> Site {
        match self {
            Self::Resource(resource) => Site::of_resource(resource.type_name, point),
            Self::DataSource(source) => Site {
                is_data_source: true,
                ..Site::of_resource(source.type_name, point)
            },
        }
    }

    /// The attributes of the objects in its responses.
    fn attributes(self) -> &'static [Attribute] {
        match self {
            Self::Resource(resource) => resource.attributes,
            Self::DataSource(source) => source.attributes,
        }
    }

    /// The hook before `operation`, and whether the body has attributes to encode.
    fn before(self, hooks: &Hooks, operation: &Operation) -> Option<(Named, Encoded)> {
        let is = |own: &Operation| std::ptr::eq(own, operation);
        let is_one = |own: &Option<Operation>| own.as_ref().is_some_and(is);
        let list = ("before_list", hooks.before_list);
        let read = ("before_read", hooks.before_read);
        let plain = |named: Named| Some((named, Encoded::No));
        match self {
            Self::Resource(resource) => {
                let binding = resource.binding;
                let written = |named: Named| Some((named, Encoded::Yes));
                match () {
                    () if is_one(&binding.create) => {
                        written(("before_create", hooks.before_create))
                    }
                    () if is_one(&binding.update) => {
                        written(("before_update", hooks.before_update))
                    }
                    () if binding.then.iter().any(|then| is(&then.operation)) => {
                        written(("before_then", hooks.before_then))
                    }
                    () if is_one(&binding.delete) => plain(("before_delete", hooks.before_delete)),
                    () if is_one(&binding.read) => plain(read),
                    () if is_one(&binding.list) || binding.find.is_some_and(is) => plain(list),
                    () => None,
                }
            }
            Self::DataSource(source) => match (source.lookup, source.search) {
                (_, Some(search)) if is(&search.list) => plain(list),
                (crate::declaration::Lookup::Many(_), _) if is(&source.read) => plain(list),
                _ if is(&source.read) => plain(read),
                _ => None,
            },
        }
    }
}

/// Whether values in a body are encoded.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Encoded {
    Yes,
    No,
}

/// Runs the `encode` and `before_*` hooks on a request.
pub(crate) fn request(
    owner: Owner,
    attributes: &[Attribute],
    operation: &Operation,
    known: Known<'_>,
    request: &mut Request,
) -> Result<(), Failure> {
    let Some(hooks) = owner.hooks() else {
        return Ok(());
    };
    let Some(((name, hook), encoded)) = owner.before(hooks, operation) else {
        return Ok(());
    };
    let encoded =
        encoded == Encoded::Yes && !matches!(crate::wire::request::kind(operation), Body::Fixed(_));
    let encode = if encoded { hooks.encode } else { &[] };
    if hook.is_none() && encode.is_empty() {
        return Ok(());
    }
    let body = request.body.as_ref();
    let mut body = body.and_then(|bytes| Json::parse_bytes(bytes).ok());
    if body.is_none() && request.body.is_some() && !encode.is_empty() {
        return Err(Failure::new(
            "The provider's `encode` hooks require a JSON body, but this request's body is not \
             JSON. Report this to the provider's maintainer.",
        ));
    }
    if let Some(body) = &mut body {
        for (name, hook) in encode {
            for value in values_in_body(attributes, name, operation, body) {
                run(owner.site("encode").at(name), || hook(value))?;
            }
        }
    }
    let mut outgoing = Outgoing::new(operation, body);
    if let Some(hook) = hook {
        run(owner.site(name), || hook(&mut outgoing, known))?;
    }
    outgoing.apply(request)
}

/// Runs the `after_read` and `decode` hooks on the object in a response.
pub(crate) fn response(owner: Owner, known: Known<'_>, object: &mut Json) -> Result<(), Failure> {
    let (Some(hooks), attributes) = (owner.hooks(), owner.attributes()) else {
        return Ok(());
    };
    if let Some(hook) = hooks.after_read {
        run(owner.site("after_read"), || hook(object, known))?;
    }
    for (name, hook) in hooks.decode {
        let place = place_of(attributes, name);
        if let Some(value) = place.and_then(|place| object.pointer_mut(&place)) {
            run(owner.site("decode").at(name), || hook(value))?;
        }
    }
    Ok(())
}

/// Runs the `plan` hook.
pub(crate) fn planned(
    resource: &Resource,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) -> Result<(), Failure> {
    let Some(hook) = resource.hooks.and_then(|hooks| hooks.plan) else {
        return Ok(());
    };
    let site = Site::of_resource(resource.type_name, "plan");
    run(site, || hook(&mut Planning::new(request, response)))
}

/// Runs the `after_delete` hook.
pub(crate) fn deleted(resource: &Resource, known: Known<'_>, diagnostics: &mut Diagnostics) {
    let hook = resource.hooks.and_then(|hooks| hooks.after_delete);
    let site = Site::of_resource(resource.type_name, "after_delete");
    if let Some(Err(why)) = hook.map(|hook| site.run(|| hook(known))) {
        diagnostics.warning(
            "Object deleted, but cleanup failed",
            format!(
                "The provider's hook `after_delete` failed: {why}\n\nThe object itself is \
                 deleted. Check the API for anything that it left behind."
            ),
        );
    }
}

fn place_of(attributes: &[Attribute], name: &str) -> Option<String> {
    let attribute = attributes.iter().find(|one| one.name == name)?;
    let (wire, _) = pointer::split_wire_form(attribute.wire.in_response());
    Some(match pointer::split_projection(wire) {
        (_, "") => pointer::of_attribute(attribute),
        (array, _) => array.to_owned(),
    })
}

/// The values of the attribute `name` in `body`; several if it is a JSON Patch.
fn values_in_body<'j>(
    attributes: &[Attribute],
    name: &str,
    operation: &Operation,
    body: &'j mut Json,
) -> Vec<&'j mut Json> {
    let attribute = attributes.iter().find(|one| one.name == name);
    let Some(place) = attribute.map(pointer::in_request) else {
        return Vec::new();
    };
    let around = pointer::of(operation.wraps);
    if kind(operation) != Body::JsonPatch {
        let value = body.pointer_mut(&format!("{around}{place}"));
        return value.into_iter().collect();
    }
    let Some(Json::Array(commands)) = body.pointer_mut(&around) else {
        return Vec::new();
    };
    let of_it = commands
        .iter_mut()
        .filter(|one| one.get("path").and_then(Json::as_str) == Some(place.as_str()));
    of_it
        .filter_map(|command| command.pointer_mut("/value"))
        .collect()
}

fn run(site: Site, hook: impl FnOnce() -> Outcome) -> Result<(), Failure> {
    site.run(hook).map_err(|why| {
        let place = match site.attribute {
            "" => site.point.to_owned(),
            name => format!("{}.{name}", site.point),
        };
        Failure::new(format!("The provider's hook `{place}` failed: {why}")).or_advise(
            "If the configuration is not the cause, report this to the provider's maintainer.",
        )
    })
}
