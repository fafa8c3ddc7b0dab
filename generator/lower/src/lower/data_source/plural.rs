//! Builds the plural data source, which lists all objects of a collection (`GET /pets`).

use super::{required_body, singular};
use crate::diagnostic::Sink;
use crate::infer::searches::Search;
use crate::infer::{self, Form, Proposal, reason};
use crate::lower::attribute::scope::Scope;
use crate::lower::attribute::tree::{self, AttributeTree};
use crate::lower::attribute::{construct, kind, noise};
use crate::lower::body::list_response;
use crate::lower::context::{Context, Subject};
use crate::lower::field::per_body::Shapes;
use crate::lower::field::secrets;
use crate::lower::identity::{parent_name, path_example};
use crate::lower::lifecycle::hooks;
use crate::lower::operation::{filters, pagination, request};
use crate::lower::overrides::rules::Owner;
use crate::lower::overrides::{renaming, secrets::keep_secret};
use crate::lower::resource::list_resource;
use crate::lower::schema::description;
use crate::lower::suspicion;
use crate::mapping::{Lookups, ResourceMapping};
use crate::model::{
    self, Attribute, AttributeMap, DataSource, Expressions, Kind, Lookup, PlanRule, Presence,
    Provider, Reason, Resource, Returned, Sent,
};
use crate::source::Position;
use crate::{naming, openapi};
use std::collections::BTreeMap;

/// Adds the data source of the proposal's list, or returns why there is none.
pub fn add(
    subject: Subject<'_>,
    provider: &mut Provider,
    resource: Option<&Resource>,
    sink: &mut Sink,
) -> Result<(), String> {
    let (context, proposal) = (subject.context, subject.proposal);
    let Some(index) = proposal.list else {
        return Ok(());
    };
    let (api, list) = (context.api, &context.api.operations[index]);
    let name = plural_name(subject)?;
    let type_name = format!("{}_{name}", provider.name);
    let own_list = subject.step(|entry| &entry.list);
    let listed = list_response::elements(api, list, own_list)
        .or_else(|| list_response::values(api, list, own_list));
    let Some((pointer, element)) = listed else {
        return add_as_object(context, index, name, provider, sink);
    };
    let (mut tree, omitted, completed) = elements(subject, &name, &element, resource, sink);
    let with_rules = subject.with_entry(completed.as_ref().or(subject.entry));
    tree::record_dropped(provider, &type_name, &omitted);
    tree::record_dropped(provider, &type_name, &tree.take_dropped());
    tree.prune(sink)?;
    let (mut read, mut arguments, reasons) = list_request(with_rules, list, pointer, sink)?;
    required_body::send(
        with_rules,
        (list, own_list),
        &mut read,
        &mut arguments,
        sink,
    );
    filters::add_stated(with_rules, &mut read, &mut arguments);
    if tree.attributes.is_empty() {
        return Err("the schema of its elements declares no properties".to_owned());
    }
    context
        .objects
        .pinned
        .free_list_name(&type_name, &mut read, &mut arguments);
    let list_attribute_name =
        list_attribute_name(plural_of(subject, &proposal.noun), &arguments)
            .ok_or("its parameters use every candidate name for the list attribute")?;
    let mut source = DataSource {
        description: description::of_summary(&list.summary),
        lookup: Lookup::Many(list_attribute_name),
        arguments,
        attributes: tree.attributes.into(),
        read,
        from_provider: BTreeMap::new(),
        search: None,
        hooks_of: hooks::of_data_source(&subject.type_name(provider), resource),
        soft_delete: None,
        jq: Expressions::new(),
        reasons,
    };
    context
        .rules
        .apply_to_arguments(&[&proposal.name, &name], with_rules.entry, &mut source);
    suspicion::hide_in_data_source(subject, &name, &mut source, resource);
    context.share(&mut source.attributes);
    provider.data_sources.entry(type_name).or_insert(source);
    Ok(())
}

pub fn plural_name(subject: Subject<'_>) -> Result<String, String> {
    let (proposal, entry) = (subject.proposal, subject.entry);
    if entry.is_some_and(|entry| matches!(entry.data_sources.many, Lookups::None)) {
        return Err("the mapping disables the plural data source".to_owned());
    }
    if proposal.form != Form::Item {
        return Err(format!("`{}` is a singleton", proposal.name));
    }
    Ok(match plural_of(subject, &proposal.name) {
        _ if entry.is_some_and(|entry| entry.is_data_source) => proposal.name.clone(),
        same if is_search(subject) => same,
        // An uncountable noun: the singular and plural data sources must not share a name.
        same if same == proposal.name => format!("{same}_list"),
        plural => plural,
    })
}

/// The plural of the subject's name or noun.
fn plural_of(subject: Subject<'_>, name: &str) -> String {
    infer::plural(subject.context.api, subject.proposal, name)
}

/// Whether the list searches another collection, as `/pets/findByTags` does, and so has no singular.
pub fn is_search(subject: Subject<'_>) -> bool {
    Search::of(subject.context.api, subject.proposal).is_some()
}

/// Adds the data source of a collection whose response has no array.
fn add_as_object(
    context: Context<'_>,
    list: usize,
    name: String,
    provider: &mut Provider,
    sink: &mut Sink,
) -> Result<(), String> {
    let response = context.api.operations[list].success();
    if response.is_some_and(|response| infer::elements(context.api, response).is_some()) {
        return Err("it lists neither objects nor scalars".to_owned());
    }
    let because = "its response is not a list, so it is read as one object";
    let proposal = &Proposal {
        noun: name.clone(),
        name,
        reasons: vec![reason("data_source.answer", because)],
        ..Proposal::default()
    };
    let subject = Subject {
        context,
        proposal,
        entry: None,
    };
    if provider
        .data_sources
        .contains_key(&subject.type_name(provider))
    {
        return Err(format!("data source `{}` already exists", proposal.name));
    }
    singular::add(subject, list, provider, sink)
}

/// The attributes of one element, with the overrides of its resource, why some are omitted, and the entry with
/// what rules add for the arguments.
fn elements(
    subject: Subject<'_>,
    name: &str,
    element: &Position,
    resource: Option<&Resource>,
    sink: &mut Sink,
) -> (AttributeTree, Vec<Reason>, Option<ResourceMapping>) {
    let (context, proposal, entry) = (subject.context, subject.proposal, subject.entry);
    let schema = infer::flat(context.api, element);
    let shapes = Shapes::read_only(schema.clone());
    // Elements are nested in the list, where Terraform reserves no names.
    let scope = context.scope(vec![schema.position.clone(); 2], &proposal.noun, entry);
    let settings = context
        .rules
        .of(Owner::DataSource, &[&proposal.name, name], &shapes, entry);
    let scope = settings.reshape(&shapes, scope);
    let mut scope = settings.correct(&shapes, scope, resource.map(|one| &*one.attributes));
    if let Some(resource) = resource {
        super::listed::follow(subject, resource, &mut scope);
    }
    let AttributeTree {
        mut attributes,
        scope,
    } = match infer::is_single(&schema.shape) {
        true => {
            let (kind, _) = kind::lower(context.api, &shapes, &Scope::default(), "value");
            let attributes = value(kind, &proposal.noun, &schema);
            AttributeTree { attributes, scope }
        }
        false => AttributeTree::lower(context.api, &shapes, scope, &proposal.name, sink),
    };
    // The resource's entries call the reserved name `provider` by its prefixed name, such as `bed_provider`. Inside a
    // list it is not reserved, so it has that alias only while the entries are applied.
    let aliases = attributes
        .keys()
        .filter(|_| resource.is_some())
        .filter_map(|name| {
            let alias = naming::root_attribute(name, &proposal.noun).ok()?.name;
            (!attributes.contains_key(&alias)).then(|| (name.clone(), alias))
        });
    let aliases: Vec<_> = aliases.collect();
    for (name, alias) in &aliases {
        rename(&mut attributes, name, alias);
    }
    let named = settings.named(&attributes);
    let omitted = noise::leave_out(&mut attributes, &|address| named.contains(address));
    let completed = settings.completed(&attributes);
    settings.apply(&mut attributes, sink);
    if let Some(resource) = resource {
        keep_secret(&mut attributes, &resource.attributes);
    }
    for (name, alias) in &aliases {
        rename(&mut attributes, alias, name);
    }
    (AttributeTree { attributes, scope }, omitted, completed)
}

/// The list operation with its pagination, the arguments for its parameters, and the reasons.
fn list_request(
    subject: Subject<'_>,
    list: &openapi::Operation,
    pointer: String,
    sink: &mut Sink,
) -> Result<(model::Operation, AttributeMap, Vec<Reason>), String> {
    let (context, proposal, entry) = (subject.context, subject.proposal, subject.entry);
    let Context { api, servers, .. } = context;
    let own_list = subject.step(|entry| &entry.list);
    let mut arguments = AttributeMap::default();
    let mut bound = BTreeMap::new();
    for parameter in infer::parameters(&list.path) {
        let Some((name, mut value)) = construct::path_argument(list, &parameter, &proposal.noun)
        else {
            return Err(construct::unnamed(&parameter));
        };
        let short = parent_name::of(subject, &list.path, &parameter);
        let name = short
            .filter(|short| !arguments.contains_key(short))
            .unwrap_or(name);
        path_example::fit_example(api, list, &parameter, &mut value);
        value.sensitive = filters::is_sensitive(entry, &name);
        let name = renaming::renamed(entry, &name).to_owned();
        arguments.insert(name.clone(), value);
        bound.insert(parameter, name);
    }
    let mut call = request::lower(api, servers, list, &bound, own_list);
    call.unwraps = pointer;
    list_resource::set_search_body(list, own_list, &mut call);
    let mut reasons = vec![reason("data_source.list", "the collection can be listed")];
    reasons.extend(pagination::decide(api, list, own_list, &mut call, sink));
    filters::add(
        context,
        list,
        &proposal.noun,
        entry,
        &mut call,
        &mut arguments,
        sink,
    );
    if let Some(Lookups::By(names)) = entry.map(|entry| &entry.data_sources.many) {
        filters::keep_named(
            &context.mapping.provider,
            names,
            list,
            &mut call,
            &mut arguments,
            sink,
        );
    }
    Ok((call, arguments, reasons))
}

/// The name of the list attribute: the plural noun, unless an argument has that name.
fn list_attribute_name(own: String, arguments: &AttributeMap) -> Option<String> {
    let all = format!("all_{own}");
    let names = [own, "items".to_owned(), "results".to_owned(), all];
    names.into_iter().find(|name| !arguments.contains_key(name))
}

fn rename(attributes: &mut AttributeMap, from: &str, to: &str) {
    if let Some(attribute) = attributes.remove(from) {
        attributes.insert(to.to_owned(), attribute);
    }
}

/// The `value` attribute of a list of scalars.
fn value(kind: Kind, noun: &str, schema: &openapi::Schema) -> AttributeMap {
    let is_secret = |name: &str| secrets::is_likely(name, schema, &kind);
    let value = Attribute {
        sensitive: schema.format == "password"
            || is_secret(noun)
            || is_secret(&naming::plural(noun)),
        kind,
        presence: Presence::Computed,
        plan: PlanRule::KeepsPriorValue,
        returned: Returned::Always,
        inline: true,
        whole: true,
        wire: "value".to_owned(),
        sent: Sent::Never,
        description: description::clean(&schema.description),
        ..Attribute::default()
    };
    [("value".to_owned(), value)].into_iter().collect()
}
