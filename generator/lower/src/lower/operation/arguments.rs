//! Turns query, header and cookie parameters into attributes of a resource: those that an operation requires, and those
//! that the mapping lists under `parameters`.

use super::parameter_names::{Names, Owner};
use super::{conditional_headers, import_id, parameter, shared_parameters};
use crate::diagnostic::Sink;
use crate::infer;
use crate::lower::attribute::{extensions, undescribed};
use crate::lower::context::Subject;
use crate::lower::provider::optional_scopes;
use crate::lower::reference::lookup::unmatched;
use crate::mapping::{Mapping, Placed, ResourceMapping};
use crate::model::{
    Argument, Attribute, AttributeMap, Fact, Operation, Operations, PlanRule, Presence, Reason,
    Resource, Sent,
};
use crate::naming;
use crate::openapi::{self, Api, Location, Parameter, Shape};
use crate::source::Position;

/// The inputs for binding the parameters of one resource.
#[derive(Clone, Copy, Debug)]
pub struct Parameters<'a> {
    pub api: &'a Api,
    pub noun: &'a str,
    pub mapping: &'a Mapping,
    pub entry: Option<&'a ResourceMapping>,
}

impl<'a> Parameters<'a> {
    pub fn of(subject: Subject<'a>) -> Self {
        Self {
            api: subject.context.api,
            noun: &subject.proposal.noun,
            mapping: subject.context.mapping,
            entry: subject.entry,
        }
    }

    /// Binds each parameter that `operation` requires or the mapping lists, unless it already has a value.
    ///
    /// A parameter with only one allowed value, or with a default, becomes a constant instead.
    pub fn bind(
        &self,
        operation: &openapi::Operation,
        call: &mut Operation,
        attributes: &mut AttributeMap,
        names: &Names,
    ) {
        let in_path = call.path_parameters.clone();
        for parameter in &operation.parameters {
            let wanted = self.wants(parameter);
            let supplied = parameter::given(call, parameter).is_some();
            let Some(arguments) = parameter::arguments(call, parameter) else {
                continue;
            };
            if supplied || !self.is_needed(parameter) {
                continue;
            }
            if let Some(text) = parameter::constant(self.api, parameter).filter(|_| !wanted) {
                arguments.insert(parameter.name.clone(), Argument::Constant(text));
                continue;
            }
            if let Some(address) = shared_parameters::share(self, parameter, attributes) {
                arguments.insert(parameter.name.clone(), Argument::Attribute(address));
                continue;
            }
            let Some(name) = names.get(parameter, |wire| in_path.get(wire).cloned()) else {
                continue;
            };
            let (fact, because) = match parameter.required {
                true => (
                    Fact::RequiredParameter,
                    format!("`{}` requires it", operation.call()),
                ),
                false => (
                    Fact::MappedParameter,
                    "the mapping lists it under `parameters`".to_owned(),
                ),
            };
            let reason = fact.because(because);
            let presence = match parameter.required {
                true => Presence::Required,
                false => Presence::Optional,
            };
            let attribute = attributes
                .entry(name.clone())
                .and_modify(|known| require_for_parameter(known, presence, &reason))
                .or_insert_with(|| {
                    let reason = Some(reason.clone());
                    parameter::attribute(self.api, parameter, &name, presence, reason)
                });
            if let Some(source) = optional_scopes::source(&self.mapping.provider, parameter) {
                optional_scopes::make_argument(attribute, &source);
            }
            let argument = parameter::argument(parameter, &name, &attribute.kind);
            arguments.insert(parameter.name.clone(), argument);
        }
    }

    /// Sends no filter in each list of objects that the query of `list` requires. A filter could only hide the object
    /// that a read searches for, and no import ID can hold one.
    pub fn leave_filters_empty(&self, list: &openapi::Operation, call: &mut Operation) {
        let is_filter_list = |position: &Position| {
            let schema = self.api.schema(position);
            let element = schema
                .element()
                .map(|element| infer::flat(self.api, element));
            let has_objects =
                element.is_some_and(|element| matches!(element.shape, Shape::Object(_)));
            has_objects && schema.min_items.unwrap_or(0) == 0
        };
        for parameter in list.parameters_in(Location::Query) {
            if parameter.required
                && parameter.schema.as_ref().is_some_and(is_filter_list)
                && !self.wants(parameter)
            {
                let argument = call.query.entry(parameter.name.clone());
                argument.or_insert_with(|| Argument::Constant(String::new()));
            }
        }
    }

    /// Binds the parameters of the create, read, update and delete, and adds the read's to the import ID.
    pub fn bind_all(
        &self,
        calls: [Option<&openapi::Operation>; 4],
        resource: &mut Resource,
        sink: &mut Sink,
    ) {
        let (operations, attributes) = (&mut resource.operations, &mut resource.attributes);
        let used: Vec<_> = calls.into_iter().flatten().collect();
        let names = self.names(&used, attributes, sink);
        for (operation, call) in calls.into_iter().zip(operations.steps_mut()) {
            if let Some((operation, call)) = operation.zip(call) {
                if !call.among.is_empty() {
                    self.leave_filters_empty(operation, call);
                }
                self.bind(operation, call, attributes, &names);
            }
        }
        settle(operations, attributes);
        import_id::complete(&mut resource.import, operations, attributes);
    }

    /// Whether the parameter needs a value that neither the runtime nor the provider block supplies.
    fn is_needed(&self, parameter: &Parameter) -> bool {
        let needed = parameter.required || self.wants(parameter);
        let filled = conditional_headers::fills(parameter) && !self.wants(parameter);
        needed && !filled && !self.is_fixed(parameter) && !parameter::is_ours(self.api, parameter)
    }

    /// The names of the attributes that these calls need for their parameters.
    pub fn names(
        &self,
        used: &[&openapi::Operation],
        attributes: &AttributeMap,
        sink: &mut Sink,
    ) -> Names {
        let all = used.iter().flat_map(|operation| &operation.parameters);
        let faulty = |parameter| parameter::faulty_default(self.api, parameter);
        all.clone()
            .filter_map(faulty)
            .for_each(|fault| sink.push(fault));
        let needed = all.filter(|parameter| {
            let constant = || parameter::constant(self.api, parameter).is_some();
            parameter.location != Location::Path
                && self.is_needed(parameter)
                && (self.wants(parameter) || !constant())
                && !self.is_needless_scope(parameter, used, attributes)
                && shared_parameters::find(self, parameter, attributes).is_none()
        });
        let named = needed.filter_map(|parameter| {
            let stated = extensions::parameter(self.api, &parameter.position);
            let called = stated.as_deref().unwrap_or(self.spelling(parameter, used));
            let Ok(root) = naming::root_property(called, self.noun) else {
                sink.push(undescribed::parameter(parameter)?);
                return None;
            };
            Some((parameter, root.name))
        });
        let around = (self.api, used, self.noun);
        Names::of(Owner::Resource, around, named.collect(), attributes, sink)
    }

    /// Of the spellings that an optional header has in the `used` operations, the one that names the provider's default.
    fn spelling<'p>(&self, parameter: &'p Parameter, used: &[&'p openapi::Operation]) -> &'p str {
        if parameter.location != Location::Header || parameter.required {
            return &parameter.name;
        }
        let place = crate::mapping::ParameterPlace::Header;
        let default = self.mapping.provider.default_for(&parameter.name, place);
        let mut all = used.iter().flat_map(|operation| &operation.parameters);
        let found = all.find(|other| {
            parameter::is_named(parameter, &other.name)
                && naming::attribute(&other.name).ok() == default
        });
        &found.unwrap_or(parameter).name
    }

    /// Whether the mapping wants an attribute for it.
    pub fn wants(&self, parameter: &Parameter) -> bool {
        let of_entry = self.entry.map(|entry| &entry.parameters);
        let lists = of_entry.into_iter().chain([&self.mapping.parameters]);
        lists.flatten().any(|entry| is_named(entry, parameter)) || self.has_default(parameter)
    }

    /// Whether the provider block has a default for it.
    pub fn has_default(&self, parameter: &Parameter) -> bool {
        let place = optional_scopes::place(parameter);
        place.is_some_and(|place| {
            self.mapping
                .provider
                .default_for(&parameter.name, place)
                .is_some()
        })
    }

    /// Whether it is an inferred scope that the resource already has in a path or as its key, as a team has `teamId`.
    fn is_needless_scope(
        &self,
        parameter: &Parameter,
        used: &[&openapi::Operation],
        attributes: &AttributeMap,
    ) -> bool {
        let Some(name) = optional_scopes::source(&self.mapping.provider, parameter) else {
            return false;
        };
        let mut in_paths = used
            .iter()
            .flat_map(|one| one.parameters_in(Location::Path));
        let is_in_path = in_paths.any(|one| naming::fold(&one.name) == naming::fold(&name));
        let is_key = attributes
            .get(&name)
            .is_some_and(|one| one.is(Fact::FillsId) || one.is(Fact::FillsParent));
        !parameter.required && (is_in_path || is_key)
    }

    /// Whether the provider sends it with every call.
    fn is_fixed(&self, parameter: &Parameter) -> bool {
        let mut headers = self.mapping.provider.headers.keys();
        parameter.location == Location::Header
            && headers.any(|name| name.eq_ignore_ascii_case(&parameter.name))
    }

    /// Reports entries under the resource's `parameters` that match no parameter of its operations.
    pub fn report(&self, used: &[&openapi::Operation], sink: &mut Sink) {
        let entries = self.entry.map_or(&[][..], |entry| &entry.parameters);
        let subject = "the operations of this resource have no";
        report_unmatched(entries, used, subject, sink);
    }
}

/// Reports entries under the top-level `parameters` that match no parameter.
pub fn report(api: &Api, mapping: &Mapping, sink: &mut Sink) {
    let all = Vec::from_iter(&api.operations);
    report_unmatched(&mapping.parameters, &all, "no operation has a", sink);
}

fn report_unmatched(
    entries: &[Placed<String>],
    used: &[&openapi::Operation],
    subject: &str,
    sink: &mut Sink,
) {
    let all = || {
        let parameters = used.iter().flat_map(|operation| &operation.parameters);
        parameters.filter(|parameter| parameter.location != Location::Path)
    };
    for entry in entries {
        if !all().any(|parameter| is_named(entry, parameter)) {
            let message = format!(
                "{subject} query, header or cookie parameter `{}`",
                entry.value
            );
            let known = all().map(|parameter| parameter.name.clone()).collect();
            unmatched(sink, &entry.position, message, &entry.value, known);
        }
    }
}

fn is_named(entry: &Placed<String>, parameter: &Parameter) -> bool {
    parameter.location != Location::Path && parameter::is_named(parameter, &entry.value)
}

fn is_parameter(attribute: &Attribute) -> bool {
    let first = attribute.reasons.first();
    let facts = [
        Fact::RequiredParameter,
        Fact::MappedParameter,
        Fact::OptionalScope,
    ];
    first.is_some_and(|one| facts.iter().any(|fact| one.is(*fact)))
}

/// Makes an existing attribute required if the parameter that it fills is.
fn require_for_parameter(known: &mut Attribute, presence: Presence, reason: &Reason) {
    let is_only_parameter = is_parameter(known);
    let is_optional = known.presence != Presence::Required;
    if !is_optional || presence != Presence::Required {
        return;
    }
    if known.presence == Presence::Computed {
        // No request body has it.
        known.sent = Sent::Never;
        known.replaces = true;
    }
    known.presence = Presence::Required;
    known.plan = PlanRule::AsConfigured;
    known.default = None;
    match is_only_parameter {
        true => known.reasons = vec![reason.clone()].into(),
        false => known.reasons.push(reason.clone()),
    }
}

/// Decides what a change of a parameter does. One that the read needs may locate the object, and a query parameter that
/// only the create takes cannot be changed: both replace it. A header or cookie of the create describes the request
/// instead. All others are sent with the next request that takes them.
pub fn settle(operations: &Operations, attributes: &mut AttributeMap) {
    let takes = |call: &Operation, name: &str| {
        let mut supplied = call.arguments().filter_map(Argument::attribute);
        supplied.any(|supplied| supplied == name)
    };
    shared_parameters::settle(operations, attributes);
    for (name, attribute) in attributes {
        if !is_parameter(attribute) {
            continue;
        }
        let reads = operations
            .read
            .as_ref()
            .is_some_and(|read| takes(read, name));
        let is_read = reads && attribute.presence == Presence::Required;
        let updates = |update: &Operation| takes(update, name);
        let is_changed = operations.update.as_ref().is_some_and(updates);
        let mut in_query = operations
            .create
            .query
            .values()
            .filter_map(Argument::attribute);
        attribute.replaces = is_read || in_query.any(|supplied| supplied == name) && !is_changed;
    }
}
