//! Lists the objects of a resource type in each of its parents for `gen import`, and gives each a Terraform address.

use super::route::{self, Routes};
use super::{Adoption, Managed, Names, Severity, one_line, reason};
use crate::lower::{credential, secret_text};
use crate::model::{Literal, Resource, Validator};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::address::Address;
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::id;
use tfsdk_testing::{Core, Listed, Objects, Value};

const TOO_LONG: &str = "so this type and its children are not imported; raise `--limit`, or correct \
    `pagination` in the mapping";

const NO_LIST: &str = "it has no list operation that `gen` can use; if the API has one, name it under the resource's `list` \
    in the mapping";

/// Values of attributes that locate an object or a list.
pub type Keys = BTreeMap<String, String>;

/// One object on the server.
#[derive(Clone)]
pub struct Found {
    pub address: Address,
    pub name: String,
    pub keys: Keys,
    /// The import ID. `None` if a part contains the separator, so that only the identity names the object.
    pub id: Option<String>,
    pub identity: Value,
    /// Whether a given state has it.
    pub is_managed: bool,
    /// Its values as the list has them, if a condition may need them.
    pub listed: Option<Value>,
}

/// One parent in which to list.
#[derive(Clone, Default)]
struct Scope {
    keys: Keys,
    /// The parent's Terraform name, which is the prefix of its children's names.
    parent: String,
}

/// The objects found so far, by type.
pub struct Inventory {
    found: BTreeMap<String, Vec<Found>>,
    /// The `--set` options without which a type could not be listed.
    needed: BTreeMap<String, Vec<String>>,
    /// The types of which a list has failed.
    incomplete: BTreeSet<String>,
    limit: u32,
}

impl Inventory {
    pub fn new(limit: u32) -> Self {
        Self {
            found: BTreeMap::new(),
            needed: BTreeMap::new(),
            incomplete: BTreeSet::new(),
            limit,
        }
    }

    /// Forgets the objects with these `names`, so that their children are not listed.
    pub fn exclude(&mut self, type_name: &str, names: &BTreeSet<String>) {
        if let Some(found) = self.found.get_mut(type_name) {
            found.retain(|one| !names.contains(&one.name));
        }
    }

    /// Lists the objects of one type in each parent, and keeps them for listing its children. Failed requests are noted
    /// in `adoption`. The error is why the type cannot be listed at all.
    pub async fn list(
        &mut self,
        core: &mut Core,
        (routes, managed): (&Routes<'_>, &Managed),
        (type_name, objects): (&str, Objects),
        adoption: &mut Adoption,
    ) -> Result<Vec<Found>, String> {
        let resource = &routes.model.resources[type_name];
        if let Some(why) = why_unlistable(core, type_name, resource) {
            return Err(why.to_owned());
        }
        if let Some(id) = resource.import.iter().find(|id| is_suspect(resource, id)) {
            let line = super::sensitivity(routes.model, type_name, id, false);
            return Err(format!(
                "its ID looks like a secret; if it is none, add {line} to the mapping"
            ));
        }
        let mut keys = route::unlisted_keys(resource);
        keys.retain(|name| !routes.given.contains_key(name));
        if !keys.is_empty() {
            let options = keys.join("=VALUE --set ");
            return Err(format!(
                "{NO_LIST}, or name its objects with `--set {options}=VALUE`"
            ));
        }
        let earlier_notes = adoption.notes.len();
        // Sorted by identity, so that names do not depend on the order of responses.
        let mut all = BTreeMap::new();
        for scope in self.scopes(routes, type_name)? {
            let mut listed = Vec::new();
            if resource.operations.list.is_none() {
                listed.push(singleton(&scope));
            } else {
                let config = json!(scope.keys);
                match core
                    .list_into(
                        type_name,
                        config,
                        objects,
                        i64::from(self.limit) + 1,
                        &mut listed,
                    )
                    .await
                {
                    Ok(warnings) if warnings.is_empty() => {}
                    Ok(warnings) => adoption.note(Severity::Failed, type_name, one_line(&warnings)),
                    Err(failure) => adoption.note(Severity::Failed, type_name, reason(&failure)),
                }
            }
            // The list may be endless, and each object costs further requests.
            if listed.len() > self.limit as usize {
                let reason = format!("a list has more than {} objects, {TOO_LONG}", self.limit);
                adoption.note(Severity::Failed, type_name, reason);
                all.clear();
                break;
            }
            for element in listed {
                all.entry(element.identity.clone())
                    .or_insert((element, scope.clone()));
            }
        }
        if adoption.notes.len() > earlier_notes {
            self.incomplete.insert(type_name.to_owned());
        }
        let mut found = Self::named(managed, type_name, resource, all);
        let has_credential = |found: &mut Found| {
            !found.is_managed && found.keys.values().any(|key| credential::is_in(key))
        };
        let withheld = found.extract_if(.., has_credential).count();
        if withheld > 0 {
            let reason = format!(
                "the ID of {withheld} of its objects looks like a credential, which no file may have; use `terraform import`"
            );
            adoption.note(Severity::Skipped, type_name, reason);
        }
        self.found.insert(type_name.to_owned(), found.clone());
        Ok(found)
    }

    /// Gives an address to each of the `listed` objects, which stand with their parent under their identity.
    fn named(
        managed: &Managed,
        type_name: &str,
        resource: &Resource,
        listed: BTreeMap<Value, (Listed, Scope)>,
    ) -> Vec<Found> {
        let mut names = Names::besides(managed.names(type_name));
        // These get no block: their names only begin those of their children.
        let mut of_managed = Names::default();
        let name = |(identity, (element, Scope { mut keys, parent })): (Value, (Listed, Scope))| {
            keys.extend(identity_keys(resource, &identity));
            let mut base = object_name(resource, &keys, element.display_name);
            if secret_text::is_in(&base) {
                base.clear();
            }
            let is_managed = managed.has(type_name, &keys);
            let names = if is_managed {
                &mut of_managed
            } else {
                &mut names
            };
            let name = names.unique(&format!("{parent} {base}"));
            Found {
                address: Address::managed(type_name, &name),
                name,
                id: import_id(resource, &keys),
                keys,
                identity,
                is_managed,
                listed: element.object,
            }
        };
        listed.into_iter().map(name).collect()
    }

    /// The parents in which to list the type: those found earlier, combined with the values of `--set`. If values are
    /// missing, records the needed options in `self.needed` and fails.
    fn scopes(&mut self, routes: &Routes<'_>, type_name: &str) -> Result<Vec<Scope>, String> {
        let resource = &routes.model.resources[type_name];
        let (mut unfilled, mut scopes) = (route::scope(resource), vec![Scope::default()]);
        let mut missing = Vec::new();
        let is_listable = |name| self.found.contains_key(name) || self.needed.contains_key(name);
        if let Some(parent) = routes
            .ancestors(type_name)
            .into_iter()
            .find(|one| is_listable(one.type_name))
        {
            // Ask only for the parent's missing options: its list then supplies the rest of its path.
            missing.extend(
                self.needed
                    .get(parent.type_name)
                    .into_iter()
                    .flatten()
                    .cloned(),
            );
            let parents = self
                .found
                .get(parent.type_name)
                .map_or(&[][..], Vec::as_slice);
            unfilled.drain(..parent.attributes.len());
            let inside = |one: &Found| {
                let keys = parent.attributes.iter().filter_map(|(name, key)| {
                    Some(((*name).to_owned(), one.keys.get(*key)?.clone()))
                });
                Scope {
                    keys: keys.into_map(),
                    parent: one.name.clone(),
                }
            };
            let is_wanted = |(name, value): (&String, &String)| {
                routes
                    .given
                    .get(name.as_str())
                    .is_none_or(|values| values.contains(&value.as_str()))
            };
            scopes = parents
                .iter()
                .map(inside)
                .filter(|scope| scope.keys.iter().all(is_wanted))
                .collect();
            if scopes.is_empty() && self.incomplete.contains(parent.type_name) {
                return Err(format!(
                    "its parent `{}` could not be listed",
                    parent.type_name
                ));
            }
        }
        if scopes.is_empty() && missing.is_empty() {
            return Ok(scopes);
        }
        for name in unfilled {
            let values = given(routes, resource, name);
            if values.is_empty() {
                missing.push(format!("--set {name}=VALUE"));
            }
            let each = |scope: Scope| {
                values.iter().map(move |value| {
                    let mut scope = scope.clone();
                    scope.keys.insert(name.to_owned(), value.clone());
                    scope
                })
            };
            scopes = scopes.into_iter().flat_map(each).collect();
        }
        if missing.is_empty() {
            return Ok(scopes);
        }
        let reason = format!("it needs `{}`", missing.join(" "));
        self.needed.insert(type_name.to_owned(), missing);
        Err(reason)
    }
}

/// The values of a parent from `--set`, the provider's environment variable or the schema.
fn given(routes: &Routes<'_>, resource: &Resource, name: &str) -> Vec<String> {
    if let Some(values) = routes.given.get(name) {
        return values.iter().map(ToString::to_string).collect();
    }
    let setting = resource
        .from_provider
        .get(name)
        .and_then(|source| routes.model.parameters.get(source));
    let value = setting.and_then(|setting| std::env::var(&setting.environment).ok());
    value
        .map(|value| vec![value])
        .or_else(|| declared(resource, name))
        .unwrap_or_default()
}

/// All allowed values of an attribute, or else its default.
fn declared(resource: &Resource, name: &str) -> Option<Vec<String>> {
    let attribute = resource.attributes.get(name)?;
    let allowed = attribute
        .validators
        .iter()
        .find_map(|validator| match validator {
            Validator::OneOf(values) => Some(values.clone()),
            _ => None,
        });
    allowed.or(match &attribute.default {
        Some(Literal::String(value) | Literal::Number(value)) => Some(vec![value.clone()]),
        _ => None,
    })
}

fn why_unlistable(core: &Core, type_name: &str, resource: &Resource) -> Option<&'static str> {
    if !resource.hooks.is_empty() {
        Some("it has hooks, which only the compiled provider can run")
    } else if resource.operations.read.is_none() {
        Some("it has no read operation")
    } else if route::request(resource).is_none() {
        Some(NO_LIST)
    } else if resource.operations.list.is_some() && resource.queryable_list().is_none() {
        Some(
            "its parent is a nested attribute, so it cannot be listed; write `import` blocks for it",
        )
    } else if !resource.import.is_empty() && !core.schemas().identities.contains_key(type_name) {
        Some("its ID is a secret or not a scalar")
    } else {
        None
    }
}

/// Whether the attribute at `path`, such as `metadata.name`, may be a secret.
fn is_suspect(resource: &Resource, path: &str) -> bool {
    let name = path.rsplit('.').next().unwrap_or(path);
    let attribute = resource.attributes.find(path);
    attribute.is_some_and(|one| crate::lower::is_unmarked_secret(name, one))
}

/// A name for the object: its display name if that adds to the ids, otherwise the ids that are not the parents'.
fn object_name(resource: &Resource, keys: &Keys, label: String) -> String {
    let words = |text| str::split(text, |one: char| !one.is_ascii_alphanumeric());
    let known: Vec<_> = keys.values().map(String::as_str).flat_map(words).collect();
    let is_secret = id::DISPLAYED.iter().any(|name| is_suspect(resource, name));
    if !is_secret && words(label.as_str()).any(|word| !word.is_empty() && !known.contains(&word)) {
        return label;
    }
    let parents = route::scope(resource);
    let ids = resource
        .import
        .iter()
        .filter(|name| !parents.contains(&name.as_str()));
    ids.filter_map(|name| keys.get(name).cloned())
        .collect::<Vec<_>>()
        .join(" ")
}

fn singleton(scope: &Scope) -> Listed {
    let keys = scope
        .keys
        .iter()
        .map(|(name, value)| (name.clone(), Value::text(value)));
    Listed {
        identity: Value::Object(keys.into_map()),
        display_name: String::new(),
        object: None,
    }
}

/// An identity's keys by attribute path. It calls `metadata.name` just `name`, or `metadata_name` if that is taken.
fn identity_keys(resource: &Resource, identity: &Value) -> Keys {
    let value = |path: &String| {
        let joined = path.replace('.', "_");
        let names = [joined.as_str(), path.rsplit('.').next()?];
        let text = match names
            .iter()
            .map(|name| identity.member(name))
            .find(|one| !one.is_null())?
        {
            Value::String(text) => text.clone(),
            other => other.to_string(),
        };
        Some((path.clone(), text))
    };
    resource.identity().iter().filter_map(value).into_map()
}

fn import_id(resource: &Resource, keys: &Keys) -> Option<String> {
    let formats = resource.import_formats();
    let Some(format) = formats.first() else {
        // A singleton accepts any import ID.
        return Some("this".to_owned());
    };
    let template = Template::new(format);
    let mut id = template.prefix().to_owned();
    for (name, separator) in template.parameters().zip(template.literals().skip(1)) {
        id += keys
            .get(name)
            .filter(|value| separator.is_empty() || !value.contains(separator))?;
        id += separator;
    }
    Some(id)
}
