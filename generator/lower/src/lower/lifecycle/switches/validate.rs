//! Reports the `sets` and `requires` that the finished attributes cannot follow, each at its place in the mapping.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, json_pointer, keywords};
use crate::lower::attribute::address;
use crate::lower::context::Subject;
use crate::lower::decided::{self, Aspect};
use crate::lower::lifecycle::soft_delete;
use crate::lower::overrides::{renaming, value_names};
use crate::lower::reference::lookup::unmatched;
use crate::mapping::{Placed, ResourceMapping};
use crate::model::{Attribute, Kind, Resource, Sent, Switched, Then};
use crate::openapi::{Api, Schema};
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// A problem and its fix.
type Fault = (String, String);

/// One value of `sets` or `requires`.
struct Statement<'a> {
    resource: &'a Resource,
    address: String,
    attribute: &'a Attribute,
    value: &'a Placed<Switched>,
}

/// `object` is the read's schema.
pub fn report(subject: Subject<'_>, object: &Schema, resource: &Resource, sink: &mut Sink) {
    let Some(entry) = subject.entry else {
        return;
    };
    for (stated, then) in entry.then.iter().zip(&resource.operations.then) {
        let Some(switch) = entry.switch_of(stated) else {
            continue;
        };
        let effects = switch.sets.iter().map(|pair| (pair, Some(then)));
        let requirements = switch.requires.iter().flatten().map(|pair| (pair, None));
        for ((path, value), setter) in effects.chain(requirements) {
            // The check of the model reports an ignored attribute.
            let Some(statement) = Statement::of(entry, resource, path, value) else {
                continue;
            };
            match statement
                .of_other_type()
                .or_else(|| statement.impossible_effect(setter?))
            {
                Some((message, help)) => {
                    let error = Diagnostic::error(Code::MappingValue, message);
                    sink.push(error.at(&value.position, "").help(help));
                }
                None if entry.parts.expressions.is_empty() && !stated.operation.undocumented => {
                    statement.report_unlisted(subject.context.api, object, sink);
                }
                None => {}
            }
        }
    }
}

impl<'a> Statement<'a> {
    fn of(
        entry: &ResourceMapping,
        resource: &'a Resource,
        path: &str,
        value: &'a Placed<Switched>,
    ) -> Option<Self> {
        let address = address::resolve(&resource.attributes, &renaming::followed(path, entry))?;
        Some(Self {
            resource,
            attribute: resource.attributes.find(&address)?,
            address,
            value,
        })
    }

    fn of_other_type(&self) -> Option<Fault> {
        let text = self.value.value.constant()?;
        let is_name =
            value_names::documented(self.attribute).is_some_and(|names| names.has_name(text));
        let (fits, help) = match self.attribute.kind {
            Kind::Integer | Kind::Number if is_name => return None,
            Kind::String | Kind::Scalar(_) => return None,
            Kind::Boolean => (text.parse::<bool>().is_ok(), "write `true` or `false`"),
            Kind::Integer => (text.parse::<i128>().is_ok(), "write an integer"),
            Kind::Number => (text.parse().is_ok_and(f64::is_finite), "write a number"),
            _ => (
                false,
                "name a string, a number or a boolean, such as a member of it",
            ),
        };
        (!fits).then(|| {
            (
                format!("`{}` cannot have the value `{text}`", self.address),
                help.to_owned(),
            )
        })
    }

    fn impossible_effect(&self, then: &Then) -> Option<Fault> {
        let (address, attribute, call) = (&self.address, self.attribute, then.call.call());
        if self.resource.import.contains(address) {
            return Some((
                format!("`{address}` identifies the object, so `sets` cannot switch it"),
                format!(
                    "remove `sets`; a request that renames sends `\"{{{address}.new-value}}\"`"
                ),
            ));
        }
        if then.when.is_of_deletion() {
            return None;
        }
        if attribute.write_only || !attribute.presence.is_argument() {
            return Some((
                format!("`sets` needs `{address}` as an argument in the state"),
                "remove its `computed`, `hide` or `write_only`, or remove `sets`".to_owned(),
            ));
        }
        let with_placeholder = |key: &str, name: &str| {
            let value = Value::object([(name, Value::from(format!("{{{address}}}")))]);
            Suggestion::at::<&str>([]).set(key, value)
        };
        match &self.value.value {
            Switched::Configured if !self.is_sent_by(then) => Some((
                format!("`{call}` does not send `{address}`"),
                format!(
                    "say where the request has it, as in {}",
                    with_placeholder("body", "PROPERTY")
                ),
            )),
            Switched::Null if !self.can_be_set() => Some((
                format!("`{call}` removes `{address}`, but no request under `then` sets it"),
                format!(
                    "add an entry for the operation that does, with {}",
                    with_placeholder("sets", address)
                ),
            )),
            Switched::To(text) if self.means_deleted(text) => Some((
                format!("an object whose `{address}` is `{text}` counts as deleted"),
                "state `soft_delete` without that value, or as `none`".to_owned(),
            )),
            _ => None,
        }
    }

    fn is_sent_by(&self, then: &Then) -> bool {
        then.call.inputs().any(|input| {
            address::is_within(input, &self.address) || address::is_within(&self.address, input)
        })
    }

    fn can_be_set(&self) -> bool {
        let is_create_only =
            self.attribute.sent == Sent::OnCreate && !self.attribute.handling.sent_back;
        let mut switches = self.resource.switches_at(&self.address).into_iter();
        is_create_only || switches.any(|(_, effect)| effect != Switched::Null)
    }

    fn means_deleted(&self, text: &str) -> bool {
        let place = soft_delete::pointer(&self.resource.attributes, &self.address);
        self.resource.soft_delete.as_ref().is_some_and(|mark| {
            let is_marked = mark.values.iter().any(|value| value == text)
                || mark.values.is_empty() && text == "true";
            is_marked && place.as_ref() == Some(&mark.field)
        })
    }

    /// Reports a constant that the `enum` of the read lacks, unless the mapping converts or lists the values itself.
    fn report_unlisted(&self, api: &Api, object: &Schema, sink: &mut Sink) {
        let is_respelled = decided::on_attribute(self.attribute, Aspect::Values);
        let listed = self.listed_values(api, object).unwrap_or_default();
        let listed = value_names::with_accepted_names(Some(self.attribute), listed);
        if let Some(text) = self.value.value.constant()
            && !is_respelled
            && !listed.is_empty()
            && listed.iter().all(|value| value != text)
        {
            let message = format!(
                "the document does not allow the value `{text}` for `{}`",
                self.address
            );
            unmatched(sink, &self.value.position, message, text, listed);
        }
    }

    fn listed_values(&self, api: &Api, object: &Schema) -> Option<Vec<String>> {
        let steps = json_pointer::steps(&soft_delete::pointer(
            &self.resource.attributes,
            &self.address,
        )?);
        let (first, rest) = steps.split_first()?;
        let mut schema = object.property(first)?.schema.clone();
        for step in rest {
            schema = infer::flat(api, &schema).property(step)?.schema.clone();
        }
        Some(keywords::enum_values(api, &schema))
    }
}
