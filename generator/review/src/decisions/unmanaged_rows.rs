//! The rows of a data source, an action or an ephemeral resource.

use super::{
    About, Decided, Definition, Unmanaged, attribute_text, attributes, gone, lifecycle, request,
    validators,
};
use crate::digest;
use crate::row::{AttributeCells, Cells, Detail, Label, Row, Weight};
use crate::spelling::words;
use gen_model::model::{
    Action, Attribute, AttributeMap, DataSource, Ephemeral, Expires, Lookup, Pages, Presence,
};
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, HashMap, VecDeque};
use tfsdk_conventions::control::{EXISTS, IGNORE_NOT_FOUND};
use tfsdk_conventions::secret;

pub fn rows(unmanaged: Unmanaged<'_>, detail: Detail) -> Vec<Decided<'_>> {
    let (mut rows, top, from_provider) = match unmanaged.definition {
        Definition::DataSource(source) => (
            of_data_source(source),
            data_source_members(source),
            &source.from_provider,
        ),
        Definition::Action(action) => (
            of_action(action),
            Member::top(&action.arguments, false),
            &action.from_provider,
        ),
        Definition::Ephemeral(resource) => (
            of_ephemeral(resource),
            Member::top(&resource.attributes, false),
            &resource.from_provider,
        ),
    };
    rows.extend(attribute_rows(top, from_provider, detail));
    rows
}

fn of_data_source(source: &DataSource) -> Vec<Decided<'_>> {
    let mut read = request::row(Label::Read, "", &source.read, json!(source.lookup));
    if let Lookup::Many(list) = &source.lookup {
        read.row.add_details(missing_pagination(source));
        read.row.add_details([format!(
            "returns the list {list}, whose elements have the computed attributes below"
        )]);
    }
    read.row.add_details(missing_object(source));
    let mut rows = vec![read];
    if let Some(search) = &source.search {
        let mut find = request::row(Label::Find, "", &search.list, json!(search.by));
        find.row.add_details([format!(
            "used if {} is set instead of the id",
            words(&search.by)
        )]);
        rows.push(find);
    }
    if let Some(mark) = &source.soft_delete {
        let text = format!("an object is not found if {}", gone::mark(mark));
        rows.push(
            Row::new(Label::Gone, "", &text)
                .deciding(json!(mark))
                .into(),
        );
    }
    if !source.hooks_of.is_empty() {
        let text = format!(
            "the hand-written hooks of {} may change any behaviour shown here",
            source.hooks_of
        );
        rows.push(setting("hooks", &text, json!(source.hooks_of)));
    }
    rows.extend(source.expressions().into_iter().map(lifecycle::expression));
    rows
}

pub fn missing_pagination(source: &DataSource) -> Option<String> {
    match source.read.paging.as_ref().map(|paging| &paging.pages) {
        None => Some("sends one request, as no pagination is known".to_owned()),
        Some(Pages::OnePage) => Some("reads only the first page".to_owned()),
        Some(_) => None,
    }
}

/// The runtime adds these two attributes to a data source of one object, unless the API has one of their names.
fn missing_object(source: &DataSource) -> Option<String> {
    let [argument, result] = [IGNORE_NOT_FOUND.name, EXISTS.name];
    let is_taken = |name: &str| {
        let own = source.attributes.get(name);
        own.is_some_and(|one| one.presence != Presence::Constant)
            || source.arguments.contains_key(name)
    };
    (source.lookup == Lookup::One && !is_taken(argument) && !is_taken(result)).then(|| {
        format!("a missing object is an error, or with {argument} = true gives {result} = false")
    })
}

fn of_action(action: &Action) -> Vec<Decided<'_>> {
    let mut invoke = request::row(Label::Invoke, "", &action.call, json!(action.tells));
    if action.waits.is_empty() {
        invoke
            .row
            .add_details(["does not wait for the work to finish".to_owned()]);
    }
    if !action.tells.is_empty() {
        invoke.row.add_details([format!(
            "prints {} in Terraform's output",
            words(&action.tells)
        )]);
    }
    let mut rows = vec![invoke];
    for wait in &action.waits {
        let mut decided = lifecycle::wait(wait);
        // The steps of a lifecycle mean nothing here.
        decided.row.subject.clear();
        decided.row.text = format!("polls {}", lifecycle::polled(wait));
        rows.push(decided);
    }
    if let Some(seconds) = action.limit {
        rows.push(setting(
            "timeouts",
            &format!("timeout: {seconds} s"),
            json!(seconds),
        ));
    }
    rows.extend(action.expressions().into_iter().map(lifecycle::expression));
    rows
}

fn of_ephemeral(resource: &Ephemeral) -> Vec<Decided<'_>> {
    let mut open = request::row(Label::Open, "", &resource.open, json!(resource.expires));
    open.row
        .add_details(["sent in each plan and each apply".to_owned()]);
    open.row
        .add_details(resource.expires.as_ref().map(|expires| match expires {
            Expires::At(name) => format!("expires at {{{name}}}"),
            Expires::In(name) => format!("expires after {{{name}}} seconds"),
        }));
    let mut rows = vec![open];
    let later = [
        (Label::Renew, &resource.renew, "none: it is not renewed"),
        (
            Label::Close,
            &resource.close,
            "sends nothing: whatever was opened stays on the server",
        ),
    ];
    for (label, call, absent) in later {
        rows.push(match call {
            Some(call) => request::row(label, "", call, Json::Null),
            None => Row::new(label, "", absent).deciding(Json::Null).into(),
        });
    }
    rows.extend(
        resource
            .expressions()
            .into_iter()
            .map(lifecycle::expression),
    );
    rows
}

fn setting<'a>(subject: &str, text: &str, decision: Json) -> Decided<'a> {
    Row::new(Label::Settings, subject, text)
        .deciding(decision)
        .into()
}

/// An attribute at any depth.
struct Member<'a> {
    address: String,
    attribute: &'a Attribute,
    outer: Vec<&'a Attribute>,
    /// A data source's result is computed, even if it is shared with a resource that has it as an argument.
    is_result: bool,
}

impl<'a> Member<'a> {
    fn top(attributes: &'a AttributeMap, is_result: bool) -> Vec<Self> {
        let present = attributes.iter().filter(|(_, attribute)| {
            !is_result || attribute.is_readable() && attribute.presence != Presence::Constant
        });
        let members = present.map(|(name, attribute)| Self {
            address: name.clone(),
            attribute,
            outer: Vec::new(),
            is_result,
        });
        members.collect()
    }

    fn chain(&self) -> Vec<&'a Attribute> {
        [&self.outer[..], &[self.attribute]].concat()
    }

    fn is_computed(&self) -> bool {
        self.is_result || self.attribute.presence == Presence::Computed
    }

    fn row(&self, provider_default: Option<&String>) -> Row {
        let attribute = self.attribute;
        let text = if self.is_result {
            attribute_text::kind(&Attribute {
                presence: Presence::Computed,
                ..attribute.clone()
            })
        } else {
            attribute_text::kind(attribute)
        };
        let mut row = Row::new(Label::Attribute, &self.address, &text);
        row.cells = Cells::Attribute(AttributeCells {
            kind: attribute_text::type_of(attribute),
            presence: if self.is_result {
                Presence::Computed
            } else {
                attribute.presence
            },
            if_removed: None,
        });
        if !self.is_computed() {
            row.add_details(
                provider_default.map(|name| format!("defaults to the provider's {name}")),
            );
            row.add_details(self.default_value());
            row.add_clauses(validators::details(
                attribute,
                super::is_secret(&self.chain()),
            ));
            row.add_fine_print(validators::fine_print(attribute));
        }
        row.add_details(attribute_text::sensitivity(attribute));
        if self.is_computed() && row.details.is_empty() && attribute.kind.object().is_none() {
            row.weight = Weight::Name;
        }
        let own = digest::attribute(attribute, &mut |_| String::new());
        row.deciding(json!([own, attribute.sensitive, provider_default]))
    }

    fn default_value(&self) -> Option<String> {
        let default = self.attribute.default.as_ref()?;
        let has_secret_name = secret::is_masked(&self.address);
        let value = super::shown_value(default, &self.chain(), has_secret_name);
        Some(match self.attribute.presence {
            Presence::Constant => format!("always {value}"),
            _ => format!("default {value}"),
        })
    }
}

/// An argument takes the place of the result with its name, unless the results are in the elements of a list.
fn data_source_members(source: &DataSource) -> Vec<Member<'_>> {
    let mut results = Member::top(&source.attributes, true);
    if source.lookup == Lookup::One {
        results.retain(|result| !source.arguments.contains_key(result.address.as_str()));
    }
    let mut members = Member::top(&source.arguments, false);
    members.extend(results);
    members
}

/// The arguments come first. The members of an object that recurs get rows only where it is least deep.
fn attribute_rows<'a>(
    top: Vec<Member<'a>>,
    from_provider: &BTreeMap<String, String>,
    detail: Detail,
) -> Vec<Decided<'a>> {
    let mut waiting = VecDeque::from(top);
    let mut listed = HashMap::<usize, String>::new();
    let mut rows = Vec::new();
    while let Some(member) = waiting.pop_front() {
        let mut row = member.row(from_provider.get(&member.address));
        if let Some(object) = member
            .attribute
            .kind
            .object()
            .filter(|object| !object.is_empty())
        {
            let inner = Member::top(object, member.is_result).into_iter();
            if member.is_computed() && detail == Detail::Brief {
                let present = inner.map(|inner| (inner.address, inner.attribute.clone()));
                attributes::add_computed_members(&mut row, &AttributeMap::from_iter(present));
            } else if let Some(first) = listed.get(&object.identity()) {
                row.add_details([format!("same nested attributes as {first}")]);
            } else {
                listed.insert(object.identity(), member.address.clone());
                waiting.extend(inner.map(|inner| Member {
                    address: format!("{}.{}", member.address, inner.address),
                    outer: member.chain(),
                    ..inner
                }));
            }
        }
        let about = if member.is_computed() {
            About::Result(member.chain())
        } else {
            About::Attribute(member.chain())
        };
        rows.push((member.is_result, Decided { row, about }));
    }
    rows.sort_by_cached_key(|(is_result, decided)| (*is_result, decided.row.subject.clone()));
    rows.into_iter().map(|(_, decided)| decided).collect()
}
