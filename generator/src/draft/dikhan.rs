//! Converts the `x-terraform-*` annotations of dikhan's terraform-provider-openapi to a mapping, for `gen init --from
//! dikhan`. Those about attributes keep their effect through `extensions: [x-terraform]`.

use super::Draft;
use super::annotations::{self, Annotations, text};
use super::node::Node;
use crate::model::Resource;
use crate::openapi::{Api, Method};
use crate::report::Analysis;
use crate::source::Tree;
use crate::source::quote::list;
use crate::{infer, naming};

pub const FAMILY: &str = "x-terraform";

const EQUIVALENTS: &[(&str, &str)] = &[
    ("poll", "wait"),
    ("field-status", "wait"),
    ("timeout", "timeouts"),
    ("host", "overlays"),
    ("region", "provider.server"),
    ("bearer", "provider.auth"),
    ("refresh-token", "provider.auth"),
];

/// Adds the resources with their waits and timeouts to `draft`, and notes the annotations that have no effect.
pub fn import(draft: &mut Draft, analysis: &Analysis) {
    let mut annotations = Annotations::new(&analysis.api);
    regions(
        draft.root.entry("provider"),
        &analysis.api,
        &mut annotations,
    );
    let resources = draft.root.entry("resources");
    resources.introduce(
        "Named as terraform-provider-openapi names them, so that configurations keep their types.",
    );
    let mut taken = std::collections::BTreeSet::new();
    for (inferred, resource) in &analysis.model.resources {
        let name = name(&analysis.api, &resource.at).filter(|name| taken.insert(name.clone()));
        let entry = resources.entry(name.as_deref().unwrap_or(analysis.short(inferred)));
        entry.entry("at").text(&resource.at);
        waits(entry, analysis, resource, &mut annotations);
    }
    annotations.finish(draft, FAMILY, EQUIVALENTS);
}

/// The resource name that dikhan's provider gives a path: `/v1/cdns/{id}/v2/rules` is `cdns_v1_rules_v2`.
fn name(api: &Api, path: &str) -> Option<String> {
    let key = infer::key(path);
    let (mut words, mut above) = (Vec::new(), String::new());
    for part in key.split_terminator("/{}") {
        above += part;
        let mut creates = api
            .operations
            .iter()
            .filter(|one| one.method == Method::Post);
        let create = creates.find(|one| infer::key(&one.path) == above);
        let stated = create
            .and_then(|create| text(&api.stated(&create.position, "x-terraform-resource-name")?));
        let mut segments = part.rsplit('/');
        let collection = segments.next()?;
        words.push(naming::attribute(stated.as_deref().unwrap_or(collection)).ok()?);
        let is_version = |segment: &&str| {
            segment
                .strip_prefix('v')
                .is_some_and(|rest| rest.parse::<u32>().is_ok())
        };
        words.extend(segments.next().filter(is_version).map(str::to_owned));
        above += "/{}";
    }
    Some(words.join("_"))
}

fn regions(provider: &mut Node, api: &Api, annotations: &mut Annotations<'_>) -> Option<()> {
    let root = annotations.root();
    let url = api.servers.first().map_or("", |server| &server.url);
    let (scheme, rest) = url.split_once("://").unwrap_or(("https", url));
    let base = rest.find('/').map_or("", |start| &rest[start..]);
    let host = annotations.take(&root, "x-terraform-provider-multiregion-fqdn", text)?;
    let server = provider.entry("server");
    server
        .entry("url")
        .text(&format!("{scheme}://{}{base}", host.replace("${", "{")));
    let regions = annotations.take(&root, "x-terraform-provider-regions", text)?;
    server
        .entry("variables")
        .entry("region")
        .entry("default")
        .text(regions.split(',').next()?.trim());
    Some(())
}

fn waits(
    entry: &mut Node,
    analysis: &Analysis,
    resource: &Resource,
    annotations: &mut Annotations<'_>,
) {
    let mut waits = Vec::new();
    for (step, call) in super::operations(resource).filter(|(step, _)| *step != "list") {
        let Some(operation) = analysis.documented(call) else {
            continue;
        };
        if let Some(timeout) =
            annotations.take(&operation.position, "x-terraform-resource-timeout", text)
        {
            entry.entry("timeouts").entry(step).text(&timeout);
        }
        for response in &operation.responses {
            let at = operation
                .position
                .child("responses")
                .child(&response.status);
            if annotations.take(&at, "x-terraform-resource-poll-enabled", Tree::as_bool)
                != Some(true)
            {
                continue;
            }
            waits.push(
                match annotations.take(&at, "x-terraform-resource-poll-completed-statuses", text) {
                    Some(done) if step != "delete" => {
                        let field = status(analysis, resource, annotations);
                        format!(
                            "{{after: [{step}], field: {field}, done: {}}}",
                            list(done.split(',').map(str::trim))
                        )
                    }
                    _ => format!("{{after: [{step}]}}"),
                },
            );
        }
    }
    if !waits.is_empty() {
        entry.entry("wait").raw(&format!("[{}]", waits.join(", ")));
    }
}

/// The path of the status attribute: the annotated property, else `status`; recursively if that is an object.
fn status(analysis: &Analysis, resource: &Resource, annotations: &mut Annotations<'_>) -> String {
    let mut names = Vec::new();
    let mut level = annotations::object(analysis, resource).zip(Some(&resource.attributes));
    while let Some((schema, attributes)) = level.take() {
        let marked = schema.properties().iter().find(|property| {
            let places = [
                property.schema.clone(),
                analysis.api.schema(&property.schema).position.clone(),
            ];
            places.iter().any(|at| {
                annotations.take(at, "x-terraform-field-status", Tree::as_bool) == Some(true)
            })
        });
        if let Some(property) = marked.or(schema.property("status"))
            && let Some((name, attribute)) =
                attributes.iter().find(|(_, one)| one.wire == property.name)
        {
            names.push(name.as_str());
            level = Some(analysis.api.schema(&property.schema)).zip(attribute.kind.object());
        }
    }
    if names.is_empty() {
        "status".to_owned()
    } else {
        names.join(".")
    }
}
