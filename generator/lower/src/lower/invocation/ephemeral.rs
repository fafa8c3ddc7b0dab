//! Lowers ephemeral resources: the operation that opens one (such as a token), those that renew and close it, and the
//! attribute with its expiry time.

use super::Response;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, id_names, reason};
use crate::lexicon::credentials;
use crate::lower::attribute::secret_examples;
use crate::lower::body::envelope;
use crate::lower::context::Context;
use crate::lower::identity::path_parameters::scalar;
use crate::lower::invocation;
use crate::lower::operation::arguments::Parameters;
use crate::lower::operation::request;
use crate::lower::operation::stated_error;
use crate::lower::overrides::renaming;
use crate::lower::reference::lookup::{find, unmatched};
use crate::lower::reference::stated_path;
use crate::lower::schema::description;
use crate::mapping::{EphemeralMapping, Extent, OperationMapping, ResourceMapping};
use crate::model::{
    AttributeMap, Body, Ephemeral, Expires, Expressions, Fact, Method, Operation, Presence,
    Provider, Reason, Slot,
};
use std::collections::BTreeMap;

/// Adds the ephemeral resources that the mapping lists.
pub fn add(context: Context<'_>, provider: &mut Provider, used: &mut [bool], sink: &mut Sink) {
    if context.mapping.generate.ephemeral == Extent::None {
        return;
    }
    for (name, entry) in &context.mapping.ephemeral {
        let calls = [
            Some(&entry.open),
            entry.renew.as_ref(),
            entry.close.as_ref(),
        ];
        let mut discarded = Sink::default();
        for call in calls.into_iter().flatten() {
            if let Some(index) = find(context.api, call, &mut discarded) {
                used[index] = true;
            }
        }
        match lower(context, name, entry, sink) {
            Ok(Some(mut ephemeral)) => {
                secret_examples::remove(&mut ephemeral.attributes);
                context.share(&mut ephemeral.attributes);
                let type_name = format!("{}_{name}", provider.name);
                provider.ephemeral.insert(type_name, ephemeral);
            }
            Ok(None) => {}
            Err(because) => sink.push(
                Diagnostic::error(
                    Code::ResourceIncomplete,
                    format!("`{name}` cannot be an ephemeral resource: {because}"),
                )
                .at(&entry.position, "requested here")
                .help(
                    "name another operation, correct this one with an overlay, or remove the entry",
                ),
            ),
        }
    }
}

/// Builds the ephemeral resource that the mapping's `entry` describes. `Ok(None)` means that its `open` operation does
/// not exist, which is reported to `sink`. `Err` says why the operation is unsuitable.
pub fn lower(
    context: Context<'_>,
    name: &str,
    entry: &EphemeralMapping,
    sink: &mut Sink,
) -> Result<Option<Ephemeral>, String> {
    let api = context.api;
    let Some(index) = find(api, &entry.open, sink) else {
        return Ok(None);
    };
    let open = &api.operations[index];
    if open.success().is_none() {
        return Err(format!(
            "the response of `{}` is not described",
            open.call()
        ));
    }
    let mut invocation = invocation::lower(
        context,
        (name, index),
        (&entry.open, Some(&entry.about)),
        Response::Kept,
        sink,
    )?;
    let follow_up = FollowUp {
        context,
        name,
        open: &open.path,
        bound: &invocation.bound,
        attribute_keys: &entry.about,
    };
    let mut follow = |entry: Option<&OperationMapping>| {
        entry.and_then(|entry| follow_up.lower(entry, &mut invocation.attributes, sink))
    };
    let (renew, close) = (follow(entry.renew.as_ref()), follow(entry.close.as_ref()));
    let mut reasons = vec![Fact::MappedEphemeral.because("the mapping lists it".to_owned())];
    reasons.extend(invocation.dropped);
    let mut jq = Expressions::new();
    for (step, request, call) in [
        ("open", Some(&entry.open), Some(&invocation.call)),
        ("renew", entry.renew.as_ref(), renew.as_ref()),
        ("close", entry.close.as_ref(), close.as_ref()),
    ] {
        if let Some((request, call)) = request.zip(call)
            && let Some(error) =
                stated_error::of_invocation(context, &entry.about, (step, request), call, sink)
        {
            error.add_to(&mut jq, &mut reasons);
        }
    }
    let expires = expires(entry, &invocation.attributes, &mut reasons, sink);
    if entry.renew.is_some() && expires.is_none() && entry.expires.is_none() {
        let message = format!("`{name}` has no known expiry time, so it is never renewed");
        sink.push(
            Diagnostic::error(Code::MappingValue, message)
                .at(&entry.position.child("renew"), "")
                .help("name the response attribute that holds it under `expires`"),
        );
    }
    Ok(Some(Ephemeral {
        description: description::first([&open.summary, &open.description]),
        deprecated: description::deprecation(open.deprecated),
        attributes: invocation.attributes.into(),
        open: invocation.call,
        from_provider: BTreeMap::new(),
        renew,
        close,
        expires,
        jq,
        reasons,
    }))
}

/// Lowers the renew and close requests of an opened resource.
struct FollowUp<'a> {
    context: Context<'a>,
    name: &'a str,
    /// The path of the open request.
    open: &'a str,
    /// The name of the attribute that fills each of its parameters.
    bound: &'a BTreeMap<String, String>,
    attribute_keys: &'a ResourceMapping,
}

impl FollowUp<'_> {
    /// The parent in the open request that only has the same name as `parameter` of `path`: the role of
    /// `POST /roles/{id}/leases`, for `DELETE /leases/{id}`.
    fn other_parent(&self, path: &str, parameter: &str) -> Option<Slot> {
        let find = |path: &str| {
            Slot::all(path)
                .into_iter()
                .find(|slot| slot.name == parameter)
        };
        let (opened, own) = (find(self.open)?, find(path)?);
        let is_parent = opened.follows_plural && !self.open.ends_with(&format!("{{{parameter}}}"));
        (is_parent && own.follows_plural && !own.may_be(&opened)).then_some(opened)
    }

    fn parent_as_id(&self, parent: &Slot, call: &str) -> Diagnostic {
        let parameter = format!("{{{}}}", parent.name);
        let message = format!(
            "`{parameter}` of `{call}` would get the id of the `{}` in `{}`, and so address another object",
            parent.noun, self.open
        );
        let written = format!("{{{}}}", parent.namesake().unwrap_or_default());
        Diagnostic::error(Code::MappingUnmatched, message).help(format!(
            "write the path of `open` as `{}`, or the attribute that has the id in place of `{parameter}` here; \
             with a lock, then regenerate with `--update {}`",
self.open.replace(&parameter, &written),
self.name
        ))
    }

    /// Builds one request, and adds attributes for its other parameters. A path parameter takes the same attribute as
    /// in the open request if it means the same object, or else one named like an id: `DELETE /tokens/{token_id}` takes `id`.
    fn lower(
        &self,
        entry: &OperationMapping,
        attributes: &mut AttributeMap,
        sink: &mut Sink,
    ) -> Option<Operation> {
        let Context { api, servers, .. } = self.context;
        let call = &api.operations[find(api, entry, sink)?];
        envelope::report(api, call, Some(entry), sink);
        let noun = infer::fixed_segments(&call.path).first().copied();
        let noun = crate::naming::singular(noun.unwrap_or(self.name));
        let (stated, mut bound) = (stated_path::bound(Some(entry), call), BTreeMap::new());
        for parameter in infer::parameters(&call.path) {
            let parent = self.other_parent(&call.path, &parameter);
            let in_open = self.bound.get(&parameter);
            let same = stated
                .get(&parameter)
                .or(in_open.filter(|_| parent.is_none()))
                .cloned();
            let name = same.or_else(|| {
                let mut all = id_names::candidates(&parameter, self.name);
                all.extend(id_names::candidates(&parameter, &noun));
                all.iter()
                    .map(|name| renaming::followed(name, self.attribute_keys))
                    .find(|name| scalar(attributes, name) && Some(name) != in_open)
            });
            let Some(name) = name else {
                if let Some(parent) = parent {
                    sink.push(
                        self.parent_as_id(&parent, &call.call())
                            .at(&entry.position, ""),
                    );
                    return None;
                }
                let message = format!(
                    "no attribute of `{}` supplies `{{{parameter}}}` of `{}`",
                    self.name,
                    call.call()
                );
                let known = attributes.keys().cloned().collect();
                unmatched(sink, &entry.position, message, &parameter, known);
                continue;
            };
            bound.insert(parameter, name);
        }
        let (wrap, sent) = envelope::request(api, call, &self.name.into(), Some(entry));
        let mut lowered = request::lower(api, servers, call, &bound, Some(entry));
        request::wrap(&mut lowered, wrap);
        if entry.body.is_none() {
            // Send only the properties that this request declares, so that a password is not sent again.
            let sent = sent.map(|schema| infer::flat(api, &schema));
            let body_attributes: Vec<String> = attributes
                .iter()
                .filter(|(_, one)| {
                    let sent = sent.as_ref();
                    sent.is_some_and(|schema| schema.property(&one.request_property()).is_some())
                })
                .map(|(name, _)| name.clone())
                .collect();
            let is_bodiless_method = [Method::Get, Method::Delete].contains(&lowered.method);
            lowered.body = match body_attributes.is_empty() {
                true if is_bodiless_method => Body::ByMethod,
                true => Body::None,
                false => Body::Only(body_attributes),
            };
        }
        if entry.unwrap.is_none()
            && let Some(response) = call.success()
        {
            lowered.unwraps = envelope::response(api, response, &self.name.into(), Some(entry)).0;
        }
        let parameters = Parameters {
            api,
            noun: self.name,
            mapping: self.context.mapping,
            entry: None,
        };
        let names = parameters.names(&[call], attributes, sink);
        parameters.bind(call, &mut lowered, attributes, &names);
        renaming::follow_call(&mut lowered, self.attribute_keys);
        Some(lowered)
    }
}

/// The attribute with the expiry time: the mapping's `expires`, or one with an unambiguous name.
fn expires(
    entry: &EphemeralMapping,
    attributes: &AttributeMap,
    reasons: &mut Vec<Reason>,
    sink: &mut Sink,
) -> Option<Expires> {
    let found = match &entry.expires {
        Some(mapped_name) => {
            if !scalar(attributes, &mapped_name.value) {
                let message = format!("there is no scalar attribute `{}`", mapped_name.value);
                let known = attributes.keys().filter(|name| scalar(attributes, name));
                let known = known.cloned().collect();
                unmatched(
                    sink,
                    &mapped_name.position,
                    message,
                    &mapped_name.value,
                    known,
                );
                return None;
            }
            mapped_name.value.clone()
        }
        None => {
            let is_returned = |name: &&&str| {
                scalar(attributes, name) && attributes[**name].presence == Presence::Computed
            };
            let name = credentials::EXPIRY_NAMES.iter().find(is_returned)?;
            reasons.push(reason(
                "expires.name",
                format!("`{name}` in the response is named like an expiry time"),
            ));
            (*name).to_owned()
        }
    };
    let duration_words = credentials::DURATION_WORDS;
    Some(
        match duration_words.iter().any(|word| found.contains(word)) {
            true => Expires::In(found),
            false => Expires::At(found),
        },
    )
}
