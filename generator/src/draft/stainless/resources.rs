//! Converts the methods of each resource in a `stainless.yml` to resources and data sources of the mapping.

use super::config::{Config, Method, Service, Value};
use super::notes::Notes;
use super::pagination;
use crate::draft::node::Node;
use crate::draft::{STEPS, operations};
use crate::model::{self, Resource};
use crate::openapi::{self, Operation};
use crate::report::Analysis;
use crate::source::Position;
use crate::source::quote::scalar;
use crate::{infer, naming};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::{IntoMap, OrderBy};

type Call<'a> = (&'a Method<'a>, &'a Operation);
type Steps<'a> = BTreeMap<&'static str, Call<'a>>;

/// The steps that Stainless has for each drafted resource.
pub type Stated = BTreeMap<String, Vec<&'static str>>;

struct Importer<'a> {
    analysis: &'a Analysis,
    root: &'a mut Node,
    notes: &'a mut Notes,
    schemes: Vec<Value<'a>>,
    used_schemes: BTreeSet<Position>,
    names: BTreeSet<&'a str>,
    stated: Stated,
    has_data_source: bool,
}

/// Adds the enabled resources and data sources to `root`, and returns each resource's steps; `None` if there are none.
pub fn import(
    root: &mut Node,
    config: &Config<'_>,
    analysis: &Analysis,
    notes: &mut Notes,
) -> Option<Stated> {
    let options = config.root.get("targets").get("terraform").get("options");
    let is_marked = |service: &Service<'_>| {
        let terraform = service.value.get("terraform");
        terraform.is_set().then(|| terraform.flag() != Some(false))
    };
    // A configuration for client libraries alone marks nothing.
    let takes_all = (options.get("infer_all_services").flag()).unwrap_or_else(|| {
        !config
            .services
            .iter()
            .any(|one| is_marked(one) == Some(true))
    });
    root.entry("generate")
        .raw("{resources: listed, data_sources: listed}");
    root.entry("resources");
    let mut importer = Importer {
        analysis,
        root,
        notes,
        schemes: config.root.get("pagination").elements(),
        used_schemes: BTreeSet::new(),
        names: BTreeSet::new(),
        stated: Stated::new(),
        has_data_source: false,
    };
    let mut disabled = Vec::new();
    for service in &config.services {
        match !service.is_skipped && is_marked(service).unwrap_or(takes_all) {
            true => importer.service(service),
            false if service.methods.is_empty() => {}
            false => disabled.push(format!("`{}`", service.name)),
        }
    }
    if !disabled.is_empty() {
        let note = format!(
            "Not enabled for Terraform in the Stainless configuration: {}.",
            disabled.join(", ")
        );
        importer.root.entry("generate").introduce(&note);
    }
    for scheme in &importer.schemes {
        if !importer.used_schemes.contains(&scheme.at) {
            let name = scheme.get("name").text().unwrap_or_default();
            let note = format!(
                "pagination scheme `{name}` is converted for no list; their `pagination` is inferred"
            );
            importer.notes.lose(scheme, note);
        }
    }
    (importer.has_data_source || !importer.stated.is_empty()).then_some(importer.stated)
}

impl<'a> Importer<'a> {
    fn service(&mut self, service: &'a Service<'a>) {
        let (name, terraform) = (service.name.as_str(), service.value.get("terraform"));
        let calls = self.calls(service);
        let mut steps = named_steps(&calls);
        let inferred = self.inferred(&steps, &calls);
        for (step, known) in inferred.into_iter().flat_map(operations) {
            let mut unnamed = calls.iter().filter(|(method, _)| role(method).is_none());
            if let Some(call) = unnamed.find(|(_, operation)| self.is_same(known, operation)) {
                steps.entry(step).or_insert(*call);
            }
        }
        if let Some(update) = steps.get("update").copied()
            && (update.1.method == openapi::Method::Put || terraform.is_set())
        {
            steps.entry("create").or_insert(update);
        }
        let is_on = |key| terraform.get(key).flag() != Some(false);
        let is_resource = is_on("resource") && steps.contains_key("create");
        if !is_resource {
            steps.retain(|step, _| is_on("data_source") && ["read", "list"].contains(step));
            if terraform.get("resource").flag() == Some(true) {
                self.notes.lose(
                    &service.value,
                    format!("resource `{name}` has no create method"),
                );
            }
        }
        if !steps.is_empty() && !self.names.insert(name) {
            let note = format!("the name `{name}` is duplicated; set `terraform.name`");
            return self.notes.lose(&service.value, note);
        }
        self.report_unused(service, &calls, &steps);
        let mut carried = vec!["methods", "only", "skip", "subresources", "terraform"];
        if is_resource {
            self.resource(service, &steps, inferred);
            carried.extend(["deprecated", "description"]);
        } else {
            for (step, call) in &steps {
                let plural = naming::plural(name);
                let key = match *step {
                    "read" => name.to_owned(),
                    _ if plural == name => format!("{name}_list"),
                    _ => plural,
                };
                let settings = self.settings(step, *call);
                write_call(
                    self.root.entry("data_sources").entry(&key),
                    call.1,
                    &settings,
                    true,
                );
                self.has_data_source = true;
            }
        }
        self.notes.others(&service.value, &carried);
        self.notes
            .others(&terraform, &["data_source", "name", "resource"]);
    }

    /// The methods that are not skipped, with their operations in the document.
    fn calls(&mut self, service: &'a Service<'a>) -> Vec<Call<'a>> {
        let mut calls = Vec::new();
        for method in &service.methods {
            let is_off = method.value.get("terraform").flag() == Some(false);
            let is_skipped = is_off || method.value.is_skipped() || role(method) == Some("skip");
            let Some((verb, path)) = method.endpoint.as_ref().filter(|_| !is_skipped) else {
                self.notes.sdk_only(&format!(
                    "{}.{}",
                    service.value.at.pointer.last(),
                    method.name
                ));
                continue;
            };
            let mut all = self
                .analysis
                .api
                .operations
                .iter()
                .filter(|one| one.method.as_str().eq_ignore_ascii_case(verb));
            let exact = all.clone().find(|one| one.path == *path);
            match exact.or_else(|| all.find(|one| infer::key(&one.path) == infer::key(path))) {
                Some(operation) => calls.push((method, operation)),
                None => self.notes.lose(
                    &method.value,
                    format!("`{verb} {path}` is not in the document"),
                ),
            }
        }
        calls
    }

    fn is_same(&self, inferred_call: &model::Operation, operation: &Operation) -> bool {
        self.analysis
            .documented(inferred_call)
            .is_some_and(|found| std::ptr::eq(found, operation))
    }

    /// The inferred resource with the same create.
    fn inferred(&self, steps: &Steps<'a>, calls: &[Call<'a>]) -> Option<&'a Resource> {
        let is_create = |resource: &Resource, call: &Call<'_>| {
            self.is_same(&resource.operations.create, call.1)
        };
        let mut resources = self.analysis.model.resources.values();
        resources.find(|resource| match steps.get("create") {
            Some(call) => is_create(resource, call),
            None => calls.iter().any(|call| is_create(resource, call)),
        })
    }

    fn report_unused(&mut self, service: &Service<'_>, calls: &[Call<'_>], steps: &Steps<'_>) {
        for (method, operation) in calls {
            if !steps.values().any(|(used, _)| used.name == method.name) {
                let note = format!(
                    "method `{}` of `{}` (`{}`) is used by no resource or data source; see `actions` and `then` in the mapping reference",
                    method.name,
                    service.name,
                    operation.call()
                );
                self.notes.lose(&method.value, note);
            }
        }
    }

    /// Writes the resource's entry, with only the operations that differ from the inferred ones.
    fn resource(&mut self, service: &Service<'_>, steps: &Steps<'a>, inferred: Option<&Resource>) {
        let mut entry = Node::default();
        if let Some(resource) = inferred {
            entry.entry("at").text(&resource.at);
        }
        let found: BTreeMap<_, _> = inferred.into_iter().flat_map(operations).into_map();
        for step in STEPS {
            let Some(call) = steps.get(step) else {
                continue;
            };
            let settings = self.settings(step, *call);
            if !settings.is_empty()
                || !found
                    .get(step)
                    .is_some_and(|known| self.is_same(known, call.1))
            {
                write_call(entry.entry(step), call.1, &settings, false);
            }
        }
        self.id(&mut entry, steps);
        if service.value.get("terraform").get("data_source").flag() == Some(false) {
            entry.entry("data_sources").raw("false");
        }
        for key in ["description", "deprecated"] {
            let value = service.value.get(key);
            let by_target = || {
                value
                    .get("terraform")
                    .text()
                    .or(value.get("default").text())
            };
            match value.text().or_else(by_target) {
                Some(text) => entry.entry(key).text(text),
                None if value.is_set() => self
                    .notes
                    .lose(&value, format!("`{key}` has no text for Terraform")),
                None => {}
            }
        }
        self.root.entry("resources").adopt(&service.name, entry);
        self.stated
            .insert(service.name.clone(), steps.keys().copied().collect());
    }

    fn id(&mut self, entry: &mut Node, steps: &Steps<'_>) {
        let item = ["read", "update", "delete"]
            .iter()
            .find_map(|step| steps.get(step));
        let path = item.map(|(_, operation)| operation.path.trim_end_matches('/'));
        let last = path
            .filter(|path| path.ends_with('}'))
            .and_then(|path| infer::parameters(path).pop());
        let mut id = None;
        for (method, _) in steps.values() {
            let terraform = method.value.get("terraform");
            let (parameter, property) =
                (terraform.get("id_path_param"), terraform.get("id_property"));
            if parameter.is_set() && parameter.text() != last.as_deref() {
                let note = "`id_path_param` does not end the object's path; see `import` and `derived` in the mapping reference";
                self.notes.lose(&parameter, note.to_owned());
            } else if let Some(name) = property.text() {
                let name = naming::property(name).unwrap_or_else(|_| name.to_owned());
                if last.is_none() || *id.get_or_insert_with(|| name.clone()) != name {
                    let note = format!(
                        "`id_property: {name}` does not fill the object's path; see `derived` in the mapping reference"
                    );
                    self.notes.lose(&property, note);
                }
            }
        }
        if let Some(id) = id {
            entry.entry("id").text(&id);
        }
    }

    /// Keys of the mapping's `call`, with finished YAML.
    fn settings(
        &mut self,
        step: &str,
        (method, operation): Call<'_>,
    ) -> Vec<(&'static str, String)> {
        let (value, mut settings) = (&method.value, Vec::new());
        let terraform = value.get("terraform");
        self.notes.others(
            value,
            &[
                "endpoint",
                "only",
                "paginated",
                "skip",
                "terraform",
                "type",
                "unwrap_response",
            ],
        );
        self.notes.others(
            &terraform,
            &["id_path_param", "id_property", "method", "update_behavior"],
        );
        let behavior = terraform.get("update_behavior");
        match (step, behavior.text()) {
            ("update", Some("put")) => settings.push(("body", "full".to_owned())),
            ("update", Some("json_merge_patch")) => settings.push(("body", "changed".to_owned())),
            ("create", _) | (_, None) => {}
            _ => self.notes.key(&behavior),
        }
        let unwrap = value.get("unwrap_response");
        match (unwrap.text(), unwrap.flag()) {
            (Some(property), _) if step != "delete" => settings.push(("unwrap", scalar(property))),
            (_, Some(false)) if !["delete", "list"].contains(&step) => {
                settings.push(("unwrap", scalar("")))
            }
            _ => {}
        }
        if step == "list" {
            let paging = self.pagination(&value.get("paginated"), operation);
            settings.extend(paging.map(|yaml| ("pagination", yaml)));
        }
        settings
    }

    fn pagination(&mut self, paginated: &Value<'_>, operation: &Operation) -> Option<String> {
        if paginated.flag() == Some(false) {
            return Some("none".to_owned());
        }
        let scheme = self.schemes.iter().find(|scheme| match paginated.text() {
            Some(name) => scheme.get("name").text() == Some(name),
            None => pagination::fits(scheme, &self.analysis.api, operation),
        });
        let Some((scheme, yaml)) = scheme.and_then(|one| Some((one, pagination::convert(one)?)))
        else {
            if paginated.is_set() {
                let note =
                    "`paginated` matches no scheme that can be converted; `pagination` is inferred";
                self.notes.lose(paginated, note.to_owned());
            }
            return None;
        };
        self.used_schemes.insert(scheme.at.clone());
        Some(yaml)
    }
}

/// The stated step, else the one that the method's name and verb imply.
fn role<'a>(method: &Method<'a>) -> Option<&'a str> {
    let by_name = || match (method.name, method.endpoint.as_ref()?.0.as_str()) {
        ("create", "POST" | "PUT" | "PATCH") => Some("create"),
        ("retrieve" | "get" | "read", "GET") => Some("read"),
        ("update" | "edit", "POST" | "PUT" | "PATCH") => Some("update"),
        ("upsert", "POST" | "PUT" | "PATCH") => Some("upsert"),
        ("delete" | "del", "DELETE" | "POST") => Some("delete"),
        ("list", "GET") => Some("list"),
        _ => None,
    };
    stated_role(method).or_else(by_name)
}

fn stated_role<'a>(method: &Method<'a>) -> Option<&'a str> {
    method.value.get("terraform").get("method").text()
}

fn named_steps<'a>(calls: &[Call<'a>]) -> Steps<'a> {
    let mut calls = calls.to_vec();
    calls.order_by_key(|(method, _)| stated_role(method).is_none());
    let fills = |step, method: &Method<'_>| match role(method) {
        Some("upsert") => step == "create" || step == "update",
        role => role == Some(step),
    };
    let first = |step| Some((step, *calls.iter().find(|(method, _)| fills(step, method))?));
    STEPS.into_iter().filter_map(first).into_map()
}

/// Writes `operation` into `entry`: as one line, or under `call` if it has `settings` or may get `attributes`.
fn write_call(
    entry: &mut Node,
    operation: &Operation,
    settings: &[(&str, String)],
    may_get_attributes: bool,
) {
    if settings.is_empty() && !may_get_attributes {
        return entry.text(&operation.call());
    }
    entry.entry("call").text(&operation.call());
    for (key, yaml) in settings {
        entry.entry(key).raw(yaml);
    }
}

/// Keeps the provider from updating or deleting what Stainless's did not.
pub fn skip_unstated(root: &mut Node, stated: &Stated, analysis: &Analysis) {
    for (type_name, resource) in &analysis.model.resources {
        let name = analysis.short(type_name);
        let Some(steps) = stated.get(name) else {
            continue;
        };
        let read = resource.operations.read.as_ref();
        let read = read.filter(|_| !steps.contains(&"read"));
        if let Some(read) = read.and_then(|read| analysis.documented(read)) {
            let note = format!(
                "Stainless has no read method; `{}` is inferred.",
                read.call()
            );
            root.entry("resources").entry(name).remark(&note);
        }
        let inferred = operations(resource).map(|(step, _)| step);
        let skipped: Vec<_> = inferred
            .filter(|step| ["update", "delete"].contains(step) && !steps.contains(step))
            .collect();
        if !skipped.is_empty() {
            let skip = root.entry("resources").entry(name).entry("skip");
            skip.introduce("The API has these operations, but the Stainless resource does not.")
                .list(skipped);
        }
    }
}
