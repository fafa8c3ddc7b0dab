//! Lowers ephemeral resources: the operation that opens one (such as a token), those that renew and close it, and the
//! attribute with its expiry time.

use super::Response;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, id_names, reason};
use crate::lower::attribute::address;
use crate::lower::body::envelope;
use crate::lower::context::Context;
use crate::lower::invocation;
use crate::lower::operation::arguments::Parameters;
use crate::lower::operation::request;
use crate::lower::overrides::renaming;
use crate::lower::reference::lookup::{find, unmatched};
use crate::lower::schema::description;
use crate::mapping::{EphemeralMapping, Extent, OperationMapping, ResourceMapping};
use crate::model::{
    AttributeMap, Body, Ephemeral, Expires, Fact, Method, Operation, Presence, Provider, Reason,
};
use std::collections::BTreeMap;

/// Attribute names that hold an expiry time.
const EXPIRY_NAMES: [&str; 8] = [
    "expires_at",
    "expires_in",
    "expires",
    "expiry",
    "expiration",
    "expires_on",
    "expiration_time",
    "valid_until",
];

/// Adds the ephemeral resources that the mapping lists.
pub fn add(context: Context<'_>, provider: &mut Provider, used: &mut [bool], sink: &mut Sink) {
    if context.mapping.generate.ephemeral == Extent::None {
        return;
    }
    for (name, own) in &context.mapping.ephemeral {
        let calls = [Some(&own.open), own.renew.as_ref(), own.close.as_ref()];
        let mut unread = Sink::default();
        for call in calls.into_iter().flatten() {
            if let Some(index) = find(context.api, call, &mut unread) {
                used[index] = true;
            }
        }
        match lower(context, name, own, sink) {
            Ok(Some(mut ephemeral)) => {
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
                .at(&own.position, "requested here")
                .help(
                    "name another operation, correct this one with an overlay, or remove the entry",
                ),
            ),
        }
    }
}

pub fn lower(
    context: Context<'_>,
    name: &str,
    own: &EphemeralMapping,
    sink: &mut Sink,
) -> Result<Option<Ephemeral>, String> {
    let api = context.api;
    let Some(index) = find(api, &own.open, sink) else {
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
        (&own.open, Some(&own.about)),
        Response::Kept,
        sink,
    )?;
    let following = FollowUp {
        context,
        name,
        bound: &invocation.bound,
        about: &own.about,
    };
    let mut follow = |own: Option<&OperationMapping>| {
        own.and_then(|own| following.lower(own, &mut invocation.attributes, sink))
    };
    let (renew, close) = (follow(own.renew.as_ref()), follow(own.close.as_ref()));
    let mut reasons = vec![Fact::MappedEphemeral.because("the mapping lists it".to_owned())];
    reasons.extend(invocation.dropped);
    let expires = expires(own, &invocation.attributes, &mut reasons, sink);
    if own.renew.is_some() && expires.is_none() && own.expires.is_none() {
        let message = format!("`{name}` has no known expiry time, so it is never renewed");
        sink.push(
            Diagnostic::error(Code::MappingValue, message)
                .at(&own.position.child("renew"), "")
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
        reasons,
    }))
}

/// Lowers the renew and close requests of an opened resource.
struct FollowUp<'a> {
    context: Context<'a>,
    name: &'a str,
    /// Attributes by parameters of the opening call's path.
    bound: &'a BTreeMap<String, String>,
    about: &'a ResourceMapping,
}

impl FollowUp<'_> {
    fn lower(
        &self,
        own: &OperationMapping,
        attributes: &mut AttributeMap,
        sink: &mut Sink,
    ) -> Option<Operation> {
        let Context {
            api,
            servers,
            mapping,
            ..
        } = self.context;
        let call = &api.operations[find(api, own, sink)?];
        envelope::report(api, call, Some(own), sink);
        let noun = infer::fixed_segments(&call.path).first().copied();
        let noun = crate::naming::singular(noun.unwrap_or(self.name));
        let mut bound = BTreeMap::new();
        for parameter in infer::parameters(&call.path) {
            let same = self.bound.get(&parameter).cloned();
            let name = same.or_else(|| {
                let mut all = id_names::candidates(&parameter, self.name);
                all.extend(id_names::candidates(&parameter, &noun));
                all.iter()
                    .map(|name| renaming::followed(name, self.about))
                    .find(|name| {
                        let attribute = attributes.get(name);
                        attribute.is_some_and(|attribute| address::is_id_kind(&attribute.kind))
                    })
            });
            let Some(name) = name else {
                let message = format!(
                    "no attribute of `{}` supplies `{{{parameter}}}` of `{}`",
                    self.name,
                    call.call()
                );
                let known = attributes.keys().cloned().collect();
                unmatched(sink, &own.position, message, &parameter, known);
                continue;
            };
            bound.insert(parameter, name);
        }
        let (wrap, sent) = envelope::request(api, call, &self.name.into(), Some(own));
        let mut lowered = request::lower(api, servers, call, &bound, Some(own));
        request::wrap(&mut lowered, wrap);
        if own.body.is_none() {
            // Send only the properties that this request declares, so that a password is not sent again.
            let sent = sent.map(|schema| infer::flat(api, &schema));
            let carried: Vec<String> = attributes
                .iter()
                .filter(|(_, one)| {
                    let sent = sent.as_ref();
                    sent.is_some_and(|schema| schema.property(&one.request_property()).is_some())
                })
                .map(|(name, _)| name.clone())
                .collect();
            let bare = [Method::Get, Method::Delete].contains(&lowered.method);
            lowered.body = match carried.is_empty() {
                true if bare => Body::ByMethod,
                true => Body::None,
                false => Body::Only(carried),
            };
        }
        if own.unwrap.is_none()
            && let Some(response) = call.success()
        {
            lowered.unwraps = envelope::response(api, response, &self.name.into(), Some(own)).0;
        }
        let parameters = Parameters {
            api,
            noun: self.name,
            mapping,
            own: None,
        };
        let names = parameters.names(&[call], attributes, sink);
        parameters.bind(call, &mut lowered, attributes, &names);
        renaming::follow_call(&mut lowered, self.about);
        Some(lowered)
    }
}

/// The attribute with the expiry time: the mapping's `expires`, or one with an unambiguous name.
fn expires(
    own: &EphemeralMapping,
    attributes: &AttributeMap,
    reasons: &mut Vec<Reason>,
    sink: &mut Sink,
) -> Option<Expires> {
    let found = match &own.expires {
        Some(stated) => {
            let single = |name: &str| {
                let attribute = attributes.get(name);
                attribute.is_some_and(|attribute| address::is_id_kind(&attribute.kind))
            };
            if !single(&stated.value) {
                let message = format!("there is no scalar attribute `{}`", stated.value);
                let known = attributes.keys().filter(|name| single(name));
                let known = known.cloned().collect();
                unmatched(sink, &stated.position, message, &stated.value, known);
                return None;
            }
            stated.value.clone()
        }
        None => {
            let is_returned = |name: &&&str| {
                let attribute = attributes.get(**name);
                attribute.is_some_and(|attribute| {
                    attribute.presence == Presence::Computed && address::is_id_kind(&attribute.kind)
                })
            };
            let name = EXPIRY_NAMES.iter().find(is_returned)?;
            reasons.push(reason(
                "expires.name",
                format!("`{name}` in the response is named like an expiry time"),
            ));
            (*name).to_owned()
        }
    };
    let lasting = [
        "_in",
        "ttl",
        "lifetime",
        "duration",
        "seconds",
        "max_age",
        "left",
        "valid_for",
    ];
    Some(match lasting.iter().any(|word| found.contains(word)) {
        true => Expires::In(found),
        false => Expires::At(found),
    })
}
