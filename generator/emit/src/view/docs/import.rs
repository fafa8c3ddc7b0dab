//! Computes the "Import" section of a resource's registry page: and the files with its `import` blocks.

use super::attribute::Owner;
use super::prose::plain;
use super::schema;
use crate::model::Provider;
use crate::model::{Attribute, Kind, Resource, import_names};
use crate::view::examples::hcl::{self, quoted};
use crate::view::{IdentityView, ImportView};
use tfsdk_conventions::Template;

struct Part<'a> {
    name: String,
    attribute: &'a Attribute,
    required: bool,
}

/// `None` if the resource cannot be imported.
pub fn import(owner: &Owner<'_>, resource: &Resource) -> Option<ImportView> {
    let mut import = examples(owner.docs.provider, owner.type_name, resource)?;
    for (identity, parts) in import.identities.iter_mut().zip(parts(resource)) {
        identity.schema = identity_schema(owner, &parts);
    }

    Some(import)
}

/// A comment about the import by the data source's lookups, or else by a name.
fn lookup(provider: &Provider, type_name: &str, resource: &Resource) -> Option<String> {
    let read = resource.operations.read.as_ref()?;
    let source = provider
        .data_sources
        .get(type_name)
        .filter(|one| one.read.path == read.path);
    let search = source.and_then(|one| one.search.as_ref());
    let own = resource
        .operations
        .list
        .as_ref()
        .or((!read.among.is_empty()).then_some(read));
    let list = own.or(search.map(|one| &one.list))?;
    // Some released lists name their parent like the object's own key.
    if list
        .path_parameters
        .values()
        .any(|one| resource.key() == Some(one))
    {
        return None;
    }
    let keys = resource
        .attributes
        .iter()
        .filter(|(name, one)| match search {
            Some(search) => search.by.contains(name),
            None => {
                *name == "name"
                    && one.kind == Kind::String
                    && one.is_readable()
                    && !one.sensitive
                    && !resource.import.contains(name)
            }
        });
    let terms = keys.map(|(name, one)| match one.kind {
        Kind::Map(_) => format!("{name}.<key>:<value>"),
        _ => format!("{name}:<{name}>"),
    });
    let terms = terms.reduce(|all, one| format!("{all},{one}"))?;
    let parents = Template::new(&list.path)
        .parameters()
        .filter_map(|one| list.path_parameters.get(one.trim_end_matches('+')));
    let id = plain(&(String::from_iter(parents.map(|name| format!("<{name}>/"))) + &terms));
    Some(format!(
        "# Or by one or more values that only this object has: \"{id}\""
    ))
}

/// Like [`import`], without the identity's schema.
pub fn examples(provider: &Provider, type_name: &str, resource: &Resource) -> Option<ImportView> {
    let formats = resource.import_formats().into_iter();
    let ids = Vec::from_iter(formats.map(|id| plain(&id.replace('{', "<").replace('}', ">"))));
    let (format, others) = ids.split_first()?;
    let id = resource
        .import_example()
        .map_or_else(|| format.clone(), plain);
    let mut commands = Vec::new();
    if id != *format && format.matches('<').count() > 1 {
        commands.push(format!("# The ID is \"{format}\""));
    }
    commands.push(format!("terraform import {type_name}.example \"{id}\""));
    commands.extend(others.iter().map(|other| format!("# Or \"{other}\"")));
    commands.extend(lookup(provider, type_name, resource));
    Some(ImportView {
        by_id: block(type_name, ("id", quoted(&id))),
        identities: Vec::from_iter(parts(resource).map(|parts| identity(type_name, &parts))),
        commands,
    })
}

fn block(type_name: &str, argument: (&str, String)) -> String {
    hcl::block(
        "import",
        &hcl::assignments([("to", format!("{type_name}.example")), argument]),
    )
}

fn identity(type_name: &str, parts: &[Part]) -> IdentityView {
    let values = parts.iter().map(|part| {
        let value = match part.attribute.kind {
            Kind::Integer | Kind::Number => "123".to_owned(),
            Kind::Boolean => "true".to_owned(),
            _ => quoted(&format!("<{}>", part.name)),
        };
        (&part.name, value)
    });
    IdentityView {
        example: block(type_name, ("identity", hcl::object(values))),
        schema: String::new(),
    }
}

fn identity_schema(owner: &Owner<'_>, parts: &[Part]) -> String {
    let groups = [("Required", true), ("Optional", false)]
        .into_iter()
        .filter_map(|(title, required)| {
            let group = parts.iter().filter(|part| part.required == required);
            let items: Vec<_> = group
                .map(|part| schema::brief(owner, &part.name, part.attribute))
                .collect();
            (!items.is_empty()).then(|| format!("#### {title}\n\n{}", items.join("\n")))
        });
    Vec::from_iter(groups).join("\n\n")
}

/// The identity as the runtime derives it; `tests/it/publishing/pages.rs` compares the two.
fn parts(resource: &Resource) -> Option<Vec<Part<'_>>> {
    let formats = resource.import_formats();
    // A locked import ID may name an attribute twice.
    let in_id = import_names(formats.first()?)
        .unwrap_or_else(|_| resource.import.iter().map(String::as_str).collect());
    let mut parts = Vec::<Part>::new();
    for (path, name) in resource.identity_names() {
        let mut steps = path.split('.');
        let outermost = resource.attributes.get(steps.next()?)?;
        let attribute = steps.try_fold(outermost, |outer, step| outer.kind.object()?.get(step))?;
        if !attribute.kind.is_scalar() || attribute.sensitive || attribute.write_only {
            return None;
        }
        parts.push(Part {
            name,
            attribute,
            required: in_id.contains(&path) && !resource.from_provider.contains_key(path),
        });
    }
    (!parts.is_empty()).then_some(parts)
}
