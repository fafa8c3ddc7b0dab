//! Builds a singular data source from a GET that belongs to no resource. Its attributes are the whole response.

use super::required_body;
use crate::diagnostic::Sink;
use crate::infer::{self, keywords};
use crate::lower::attribute::construct::{path_argument, unnamed};
use crate::lower::attribute::scope::Scope;
use crate::lower::attribute::tree::{self, AttributeTree};
use crate::lower::attribute::{kind, noise};
use crate::lower::body::{envelope, unsupported};
use crate::lower::context::{Context, Subject};
use crate::lower::field::per_body::Shapes;
use crate::lower::identity::{parent_name, path_example, standalone_name};
use crate::lower::operation::{filters, request};
use crate::lower::overrides::rules::Owner;
use crate::lower::schema::description;
use crate::lower::suspicion;
use crate::model::{
    self, Attribute, AttributeMap, DataSource, Expressions, Kind, Lookup, PlanRule, Presence,
    Provider, Returned, Sent,
};
use crate::naming;
use crate::openapi::{Api, Operation, Schema, Shape};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Adds the data source, or returns why there is none.
pub fn add(
    subject: Subject<'_>,
    read: usize,
    provider: &mut Provider,
    sink: &mut Sink,
) -> Result<(), String> {
    let (context, proposal, entry) = (subject.context, subject.proposal, subject.entry);
    let (api, read) = (context.api, &context.api.operations[read]);
    let (name, noun) = (&proposal.name, proposal.noun.as_str());
    let type_name = subject.type_name(provider);
    let response = read
        .success()
        .ok_or_else(|| unsupported::unreadable(read))?;
    let own_read = entry.and_then(|entry| entry.read.as_ref());
    envelope::report(api, read, own_read, sink);
    let (unwraps, response) = envelope::response(api, response, &noun.into(), own_read);
    let schema = infer::flat(api, &response);
    if !matches!(schema.shape, Shape::Object(_)) {
        return Err(format!(
            "it returns {}",
            unsupported::describe_non_object(&schema)
        ));
    }
    let shapes = Shapes::read_only(schema.clone());
    let scope = context.scope(vec![schema.position.clone()], noun, entry);
    let settings = context.rules.of(Owner::DataSource, &[name], &shapes, entry);
    let scope = settings.correct(&shapes, settings.reshape(&shapes, scope), None);
    let mut tree = AttributeTree::lower(api, &shapes, scope, name, sink);
    let named = settings.named(&tree.attributes);
    let omitted = noise::leave_out(&mut tree.attributes, &|address| named.contains(address));
    tree::record_dropped(provider, &type_name, &omitted);
    let completed = settings.completed(&tree.attributes);
    let with_rules = subject.with_entry(completed.as_ref().or(entry));
    settings.apply(&mut tree.attributes, sink);
    tree::record_dropped(provider, &type_name, &tree.take_dropped());
    tree.prune(sink)?;
    let variants = unsupported::non_object_variants(api, read, "returns", Some(&response));
    tree::record_dropped(provider, &type_name, &variants);
    let (mut attributes, scope) = (tree.attributes, tree.scope);
    let entries = attributes
        .is_empty()
        .then(|| entries(api, &schema, &scope))
        .flatten();
    if attributes.is_empty() && entries.is_none() {
        return Err("its response schema declares no properties".to_owned());
    }
    let (mut call, arguments) = read_request(with_rules, read, &mut attributes, sink)?;
    call.unwraps = unwraps;
    if let Some(entries) = entries {
        add_entries(entries, noun, &mut attributes)?;
    }
    let mut source = DataSource {
        description: description::first([
            &schema.description,
            &description::of_summary(&read.summary),
        ]),
        lookup: Lookup::One,
        arguments,
        attributes: attributes.into(),
        read: call,
        from_provider: BTreeMap::new(),
        search: None,
        hooks_of: String::new(),
        soft_delete: None,
        jq: Expressions::new(),
        reasons: proposal.reasons.clone(),
    };
    context
        .rules
        .apply_to_arguments(&[name], with_rules.entry, &mut source);
    suspicion::hide_in_data_source(subject, name, &mut source, None);
    context.share(&mut source.attributes);
    provider.data_sources.insert(type_name, source);
    Ok(())
}

/// The operation and the arguments for its parameters, which are added to `attributes` too.
fn read_request(
    subject: Subject<'_>,
    read: &Operation,
    attributes: &mut AttributeMap,
    sink: &mut Sink,
) -> Result<(model::Operation, AttributeMap), String> {
    let (context, proposal, entry) = (subject.context, subject.proposal, subject.entry);
    let Context { api, servers, .. } = context;
    let (noun, own_read) = (&proposal.noun, subject.step(|entry| &entry.read));
    let mut bound = BTreeMap::new();
    let mut arguments = AttributeMap::default();
    for parameter in infer::parameters(&read.path) {
        let Some((name, mut value)) = path_argument(read, &parameter, noun) else {
            return Err(unnamed(&parameter));
        };
        let is_parent = !read
            .path
            .trim_end_matches('/')
            .ends_with(&format!("{{{parameter}}}"));
        let short = parent_name::of(subject, &read.path, &parameter);
        let name = short
            .filter(|short| is_parent && !attributes.contains_key(short))
            .or_else(|| standalone_name::of_own_key(subject, &read.path, &parameter))
            .unwrap_or(name);
        path_example::fit_example(api, read, &parameter, &mut value);
        // A response property of the same name holds the same value.
        attributes
            .entry(name.clone())
            .or_insert_with(|| value.clone());
        arguments.insert(name.clone(), value);
        bound.insert(parameter, name);
    }
    let mut call = request::lower(api, servers, read, &bound, own_read);
    filters::add(context, read, noun, entry, &mut call, &mut arguments, sink);
    required_body::send(subject, (read, own_read), &mut call, &mut arguments, sink);
    filters::add_stated(subject, &mut call, &mut arguments);
    for (name, value) in &arguments {
        attributes
            .entry(name.clone())
            .or_insert_with(|| value.clone());
    }
    Ok((call, arguments))
}

fn add_entries(
    entries: Attribute,
    noun: &str,
    attributes: &mut AttributeMap,
) -> Result<(), String> {
    for argument in attributes.values_mut() {
        // The braces keep the argument from colliding with a key of the map.
        argument.wire = format!("{{{}}}", argument.wire);
    }
    let plural = naming::plural(noun);
    let names = [plural.as_str(), "entries", "all_entries"];
    let mut names = names.into_iter();
    let free = names.find(|name| !attributes.contains_key(*name));
    let free = free.ok_or("its parameters use every candidate name for the result attribute")?;
    let wire = free.to_owned();
    attributes.insert(free.to_owned(), Attribute { wire, ..entries });
    Ok(())
}

/// The map attribute for a response that has only `additionalProperties`.
fn entries(api: &Api, schema: &Rc<Schema>, scope: &Scope) -> Option<Attribute> {
    let value = Shapes::read_only(keywords::map_value(api, schema)?);
    let (element, _) = kind::lower(api, &value, scope, "entries");
    Some(Attribute {
        kind: Kind::Map(Box::new(element)),
        presence: Presence::Computed,
        plan: PlanRule::KeepsPriorValue,
        sent: Sent::Never,
        returned: Returned::Always,
        inline: true,
        description: "The entries of the response, by key.".to_owned(),
        reasons: vec![infer::reason(
            "kind.map",
            "the response is a map: it declares a schema for its values and no properties",
        )]
        .into(),
        ..Attribute::default()
    })
}
