//! Adds the scopes and the required parameters of a type to each of its requests whose operation takes them.
//!
//! `arguments` has given them their attributes, from the main operations. This is the one place that passes them on: to
//! finds, further reads, `then`, `members` and the polls of tasks, whether inference, the mapping or the lock made those.

use super::parameter::given;
use super::{conditional_headers, parameter};
use crate::infer;
use crate::lower::context::Context;
use crate::lower::provider::optional_scopes;
use crate::model::{
    Argument, AttributeMap, Fact, Operation, Poll, Presence, Provider, Reason, Resource, Sign, Wait,
};
use crate::naming;
use crate::openapi::{self, Location, Method, Parameter};
use std::collections::BTreeMap;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::status::TASK_NOUNS;

/// The values that one type has for parameters.
struct Sources<'a> {
    context: Context<'a>,
    attributes: &'a AttributeMap,
    from_provider: &'a BTreeMap<String, String>,
    /// The create, or the request of an action.
    first: &'a Operation,
    read: Option<&'a Operation>,
}

/// Completes the requests of `resource`.
pub fn complete(context: Context<'_>, resource: &mut Resource) {
    let operations = &mut resource.operations;
    let (create, read) = (operations.create.clone(), operations.read.clone());
    let sources = Sources {
        context,
        attributes: &resource.attributes,
        from_provider: &resource.from_provider,
        first: &create,
        read: read.as_ref(),
    };
    for call in operations.steps_mut().into_iter().flatten() {
        sources.complete(call, Sources::value);
    }
    for then in &mut operations.then {
        sources.complete(&mut then.call, Sources::value);
    }
    if let Some(find) = &mut resource.find {
        sources.complete(find, Sources::value_in_search);
    }
}

/// Records the parameters of the polls of all resources and actions.
pub fn add_polls(context: Context<'_>, provider: &mut Provider) {
    let tasks = Vec::from_iter(context.api.operations.iter().filter(|one| reads_task(one)));
    for resource in provider.resources.values_mut() {
        let operations = &resource.operations;
        let sources = Sources {
            context,
            attributes: &resource.attributes,
            from_provider: &resource.from_provider,
            first: &operations.create,
            read: operations.read.as_ref(),
        };
        let steps = Vec::from_iter(operations.steps().into_iter().flatten());
        let polls = sources.polls(&resource.waiting.waits, &steps, &tasks);
        explain(&polls, &mut resource.reasons);
        resource.polls = polls;
    }
    for action in provider.actions.values_mut() {
        let sources = Sources {
            context,
            attributes: &action.arguments,
            from_provider: &action.from_provider,
            first: &action.call,
            read: None,
        };
        let polls = sources.polls(&action.waits, &[&action.call], &tasks);
        explain(&polls, &mut action.reasons);
        action.polls = polls;
    }
}

fn explain(polls: &[Poll], reasons: &mut Vec<Reason>) {
    reasons.retain(|reason| !reason.is(Fact::Polled));
    for poll in polls {
        let because = format!(
            "a poll of `{}` sends the parameters that the document has for it",
            poll.path
        );
        reasons.push(Fact::Polled.because(because));
    }
}

fn has(poll: &Poll, argument: &Argument) -> bool {
    let mut arguments = poll.query.values().chain(poll.headers.values());
    arguments.any(|own| own == argument)
}

/// Whether it is an operation such as `GET /tasks/{id}`, to which a response may link.
fn reads_task(operation: &openapi::Operation) -> bool {
    let path = operation.path.trim_end_matches('/');
    let mut segments = path.trim_end_matches("/status").rsplit('/');
    let is_collection = |name: &str| TASK_NOUNS.contains(&name.trim_end_matches('s'));
    operation.method == Method::Get
        && segments.next().is_some_and(|item| item.starts_with('{'))
        && segments.next().is_some_and(is_collection)
}

impl Sources<'_> {
    fn complete(&self, call: &mut Operation, value: fn(&Self, &Parameter) -> Option<Argument>) {
        let Some(operation) = self.context.calls.of(self.context.api, call) else {
            return;
        };
        for parameter in &operation.parameters {
            let is_given = given(call, parameter).is_some()
                || call.pages_by(&parameter.name)
                || call.path.contains(&format!("{}=", parameter.name));
            if !is_given
                && let Some(argument) = value(self, parameter)
                && let Some(arguments) = parameter::arguments(call, parameter)
            {
                arguments.insert(parameter.name.clone(), argument);
            }
        }
    }

    /// The value of a scope or a required parameter, unless the runtime or the provider block sends it.
    fn value(&self, parameter: &Parameter) -> Option<Argument> {
        let Context { api, mapping, .. } = self.context;
        let mut fixed = mapping.provider.headers.keys();
        let is_filled = parameter.location == Location::Path
            || parameter::is_ours(api, parameter)
            || conditional_headers::fills(parameter)
            || parameter.location == Location::Header
                && fixed.any(|name| name.eq_ignore_ascii_case(&parameter.name));
        if is_filled {
            return None;
        }
        self.provider_default(parameter)
            .or_else(|| self.required(parameter))
    }

    /// A search for a new object also looks where the read does.
    fn value_in_search(&self, parameter: &Parameter) -> Option<Argument> {
        self.value(parameter).or_else(|| {
            let read = self.read?;
            let argument = given(read, parameter)?;
            let name = argument.attribute()?;
            let is_key = read.among.values().any(|key| key == name);
            let is_known = self.attributes.find(name)?.presence != Presence::Computed;
            (is_known && !is_key).then(|| argument.clone())
        })
    }

    fn provider_default(&self, parameter: &Parameter) -> Option<Argument> {
        let place = optional_scopes::place(parameter)?;
        let source = self
            .context
            .mapping
            .provider
            .default_for(&parameter.name, place)?;
        let (name, _) = self.from_provider.iter().find(|(_, own)| **own == source)?;
        Some(Argument::Attribute(name.clone()))
    }

    fn required(&self, parameter: &Parameter) -> Option<Argument> {
        if !parameter.required {
            return None;
        }
        let mut calls = self.read.into_iter().chain([self.first]);
        let namesake = || {
            let name = naming::attribute(&parameter.name).ok()?;
            let attribute = self.attributes.get(&name)?;
            let is_plain = attribute.kind.is_scalar() && !attribute.is_known_secret();
            (is_plain && attribute.presence == Presence::Required)
                .then_some(Argument::Attribute(name))
        };
        let sent = calls.find_map(|call| given(call, parameter)).cloned();
        sent.or_else(|| parameter::constant(self.context.api, parameter).map(Argument::Constant))
            .or_else(namesake)
    }

    /// The polls that the runtime cannot derive. For any other URL, it repeats the scopes of the write.
    fn polls(
        &self,
        waits: &[Wait],
        writes: &[&Operation],
        tasks: &[&openapi::Operation],
    ) -> Vec<Poll> {
        let Context { api, calls, .. } = self.context;
        let declared = waits.iter().filter_map(|wait| match &wait.sign {
            Sign::Path(path) => calls.at(Method::Get, &infer::key(path)),
            _ => None,
        });
        let mut polls = Vec::from_iter(declared.map(|index| self.poll(&api.operations[index])));
        let has_scopes = self.scopes().next().is_some();
        polls.retain(|poll| has_scopes || !poll.query.is_empty() || !poll.headers.is_empty());
        let mut documented = writes.iter().filter_map(|call| calls.of(api, call));
        let gets_links = waits
            .iter()
            .any(|wait| matches!(wait.sign, Sign::Header(_) | Sign::Answer(_)))
            || documented.any(|operation| infer::wording::has_status(operation, "202"));
        // A link has the version of the API.
        let is_owner = |name: &String| !infer::server_words::is_version(name);
        let scopes = Vec::from_iter(
            self.scopes()
                .filter(|scope| scope.attribute().is_some_and(is_owner)),
        );
        if gets_links && !scopes.is_empty() {
            let differs = |poll: &Poll| {
                scopes
                    .iter()
                    .any(|scope| has(poll, scope) != self.is_repeated(scope))
            };
            polls.extend(tasks.iter().map(|task| self.poll(task)).filter(differs));
        }
        polls.order_by(|left, right| left.path.cmp(&right.path));
        polls.dedup();
        polls
    }

    fn poll(&self, operation: &openapi::Operation) -> Poll {
        let mut poll = Poll::default();
        poll.path.clone_from(&operation.path);
        for parameter in &operation.parameters {
            let arguments = match parameter.location {
                Location::Query => &mut poll.query,
                Location::Header => &mut poll.headers,
                Location::Path | Location::Cookie => continue,
            };
            let value = self.value(parameter).or_else(|| self.shared(parameter));
            arguments.extend(value.map(|value| (parameter.name.clone(), value)));
        }
        poll
    }

    /// The value that the create and the read both have for `parameter`.
    fn shared(&self, parameter: &Parameter) -> Option<Argument> {
        let argument = given(self.first, parameter)?;
        (given(self.read?, parameter) == Some(argument)).then(|| argument.clone())
    }

    /// Whether the runtime repeats this one of the scopes in a poll of an undeclared operation.
    fn is_repeated(&self, scope: &Argument) -> bool {
        let name = scope.attribute();
        name.is_some_and(|name| self.from_provider.contains_key(name))
            || self.first.headers.values().any(|header| header == scope)
    }

    /// The values of the write that have a default in the provider, or that the read has too.
    fn scopes(&self) -> impl Iterator<Item = &Argument> {
        self.first.arguments().filter(|argument| {
            let mut of_read = self.read.into_iter().flat_map(Operation::arguments);
            let name = argument.attribute();
            name.is_some_and(|name| self.from_provider.contains_key(name))
                || of_read.any(|other| other == *argument)
        })
    }
}
