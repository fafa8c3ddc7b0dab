//! Lowering: builds the Terraform model from the OpenAPI document, the mapping and the *proposals* of [`crate::infer`]
//! (groups of operations that may form a resource). Each applied rule is recorded as a *reason*, which `gen explain`
//! prints; a decision that later code reads is a `Fact`. No later stage decides by OpenAPI.
//!
//! `cargo test --workspace --test lowering` checks a changed rule against all cases.
//!
//! Each folder uses only those listed before it, which `tests/it/layers.rs` checks. `resource::phases` has the
//! order in which they run, and `generator/lower/rules.md` leads from a line of `gen review` to its rule.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Has the mapping decided this, so that a rule stands back? | `decided` |
//! | Which lines work only without the conventions? | `needed_undos` |
//! | Which names and shapes does the previous model pin (`Pinned`)? | `previous` |
//! | Which validators, formats and values does one schema have? | `schema` |
//! | Which operation or response property does the mapping name? | `reference` |
//! | Where is a field in each body, and in which shape? | `field` |
//! | Which variants does a `oneOf` or `anyOf` have? | `union` |
//! | Which type, presence and comparison does an attribute have? | `attribute` |
//! | What do the mapping's `attributes` and `rules` change? | `overrides` |
//! | Which media type, envelope or list does a body have? | `body` |
//! | What is in the provider block? | `provider` |
//! | Which inputs do all passes share, and how is a lowering tried? | `context` |
//! | Which proposals are generated? | `selection` |
//! | Which parameters and pagination does a request have? | `operation` |
//! | Which attributes are the id and the parents? | `identity` |
//! | How is an object updated, waited for and deleted? | `lifecycle` |
//! | Which reasons, doubts and unused operations are reported? | `lint` |
//! | Which values of a finished type may be secrets? | `suspicion` |
//! | How is a resource, an association or an element built? | `resource` |
//! | How is a singular or plural data source built? | `data_source` |
//! | How is an action or an ephemeral resource built? | `invocation` |
//! | What does the lock keep where inference now differs? | `locked` |
//! | Which attribute holds the key of which resource? | `references` |
//! | To which types does a delete cascade? | `cascades` |
//! | What do only the registry pages need? | `pages` |
//! | How do these make up the provider? | `assembly` |
//!
//! These mechanisms lie deeper, or span folders:
//!
//! | Mechanism | Home |
//! | --- | --- |
//! | `from`, `to` and `undocumented`, which edit the inferred field | `attribute/placement/` |
//! | Trial lowerings, and what each isolates | `context/trial.rs`. The review tries lines on a finished model with `lower_amended` |
//! | Which attribute fills a path parameter | `identity/origins.rs`, after the mapping's placeholder and the lock. `check/origin.rs` rejects a key in another object's place |
//! | Guesses from names that change requests | `resource/guesses.rs`. The runtime reads only the attribute's flags |
//! | The safeguards of each type | `provider/safeguards.rs` |
//! | A login's steps, inputs and outputs | `provider/authentication/mapped/login/`, which turns every short form into templates |
//! | The attributes of parameters | `operation/arguments.rs` |
//! | The names of an enum's values | `attribute/documented_names.rs` reads the document's, `overrides/value_names.rs` applies a table, and `locked/value_names.rs` asks the lock |
//! | What a page says beside a description, and which descriptions it omits | `attribute/page_facts.rs`, `schema/shared_descriptions.rs`. `pages/categories.rs` keeps the lock's categories |
//! | Which members of a new element a plan leaves out | `resource/null_members.rs`, after the lock, which keeps it |
//! | Objects that have a delete and are still no resource | `assembly/candidates/`, which offers an entry that it has lowered on trial |
//! | Write-only twins, and the rules between arguments | `assembly/`, last |

mod assembly;
pub(crate) mod attribute;
mod body;
pub(crate) mod cascades;
mod context;
mod data_source;
pub(crate) mod decided;
mod field;
mod identity;
mod invocation;
mod lifecycle;
pub(crate) mod lint;
mod locked;
mod needed_undos;
mod operation;
mod overrides;
pub(crate) mod pages;
mod previous;
mod provider;
mod reference;
pub(crate) mod references;
mod resource;
mod schema;
mod selection;
mod suspicion;
mod union;

use self::assembly::custom;
use self::attribute::cache::Objects;
use self::context::Context;
use self::context::skip_reasons::SkipReasons;
use self::context::undeleted::WithoutDelete;
use self::operation::arguments;
use self::overrides::rules;
use self::provider::server::Servers;
use self::provider::{authentication, block, connection, default_values, path_defaults};
use self::reference::operation_index::{self, Calls};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::Mapping;
use crate::model::{Argument, Known, Operation, Provider};
use crate::naming;
use crate::openapi::Api;
use crate::source::Position;
use std::rc::Rc;

pub use self::assembly::candidates::{confirming_keys, confirming_line};
pub(crate) use self::assembly::import_lists::add as add_import_lists;
pub use self::assembly::vicinity::UNMATCHED;
pub(crate) use self::assembly::vicinity::Vicinity;
pub(crate) use self::assembly::{Part, Proposed, why_held_back};
pub use self::body::shared_envelope::default_envelope;
pub use self::field::secrets::{is_secret_key, is_unmarked_secret};
pub(crate) use self::locked::spelling::paths::restore as restore_path_parameters;
pub(crate) use self::locked::{Inferred, ModelFile, Previous};
pub use self::provider::authentication::fallback::is_undocumented as lacks_documented_credential;
pub use self::provider::name_origin::NameOrigin;
pub(crate) use self::provider::{credential_parameters, optional_scopes};
pub(crate) use self::reference::lookup::means;
pub use self::reference::operation_index::{method, spelled};
pub use self::schema::pattern::is_safe_pattern;
pub(crate) use self::selection::opt_in::entries as opt_in_data_sources;
pub use self::suspicion::{credential, secret_text};

/// Adds the operations that only the mapping has, and resolves the property paths of all types but resources, whose
/// operations are not known yet.
pub(crate) fn restate(api: &mut Api, mapping: &mut Mapping, provider: &str, sink: &mut Sink) {
    reference::stated_path::add_operations(api, mapping);
    selection::constants::settle(api, mapping, provider);
    body::restated::other_types(api, mapping, sink);
}

/// Gives each line the meaning of an earlier syntax that the `locked` requests show it to have.
pub(crate) fn keep_locked_meanings(mapping: &mut Mapping, locked: &Provider) {
    let has = |call: &Operation, text: &str| {
        let is_constant =
            |argument: &Argument| matches!(argument, Argument::Constant(own) if own == text);
        let starts_path = |path: &str| {
            path.strip_prefix(text)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        starts_path(&call.wraps) || starts_path(&call.unwraps) || call.arguments().any(is_constant)
    };
    mapping.keep_locked_meanings(|text| {
        operation_index::calls(locked).any(|(call, _)| has(call, text))
    });
}

/// Builds the provider model, and returns it with its distinct nested objects. The caller deduplicates those after
/// dropping the API, to save memory. `fallback` names the provider when neither the mapping nor the title does.
pub fn lower(api: &Api, mapping: &Mapping, fallback: &str, sink: &mut Sink) -> (Provider, Known) {
    lower_after(None, api, mapping, fallback, sink)
}

/// Like [`lower`], but keeps the decisions of the `previous` model.
pub fn lower_after(
    previous: Option<&Provider>,
    api: &Api,
    mapping: &Mapping,
    fallback: &str,
    sink: &mut Sink,
) -> (Provider, Known) {
    let previous = previous.map(|model| Previous {
        model,
        file: None,
        updates: &[],
        is_preview: false,
    });
    let (provider, known, _) = lower_part(None, previous, api, mapping, fallback, sink);
    (provider, known)
}

/// Runs all passes, for all types or `only` a part, and also returns the types as inferred without the `previous` model.
pub(crate) fn lower_part(
    only: Option<Part<'_>>,
    previous: Option<Previous<'_>>,
    api: &Api,
    mapping: &Mapping,
    fallback: &str,
    sink: &mut Sink,
) -> (Provider, Known, Inferred) {
    needed_undos::lower(mapping, sink, |mapping, sink| {
        run_passes(only, previous, api, mapping, fallback, sink)
    })
}

fn run_passes(
    only: Option<Part<'_>>,
    previous: Option<Previous<'_>>,
    api: &Api,
    mapping: &Mapping,
    fallback: &str,
    sink: &mut Sink,
) -> (Provider, Known, Inferred) {
    let name = name(api, mapping, fallback, sink);
    let locked_model = previous.map(|previous| previous.model);
    // Only an `--update` of all types also applies to the provider block.
    let kept = previous.filter(|previous| !previous.updates.iter().any(String::is_empty));
    let kept = kept.map(|previous| previous.model);
    let access = authentication::lower(api, mapping, &name, (locked_model, kept), sink);
    let connection = connection::lower(api, mapping, &name);
    block::report_variables(api, &mapping.provider, sink);
    let servers = Servers::new(api, mapping, &name, &access);
    let servers = servers.with_described_prefix(api);
    let servers = servers.beside(connection.iter().flat_map(|known| known.attributes()));
    let parameters = path_defaults::lower(api, &mapping.provider, &name, sink);
    let servers = servers.beside(parameters.keys().map(String::as_str));
    let servers = servers.keeping(api, kept, sink);
    let without_delete = WithoutDelete::default();
    let skip_reasons = SkipReasons::default();
    let calls = Calls::new(api);
    let rules = rules::Rules::new(api, mapping);
    let pinned = previous.map(|previous| previous::Pinned::new(api, previous.model));
    let locked = locked::Lock::new(api, previous);
    let objects = Rc::new(Objects::new(pinned.unwrap_or_default()));
    let context = Context {
        api,
        mapping,
        servers: &servers,
        without_delete: &without_delete,
        collection_deletes: &Default::default(),
        skip_reasons: &skip_reasons,
        calls: &calls,
        rules: &rules,
        objects: &objects,
        relatives: &Default::default(),
        is_pairing: false,
        audit: None,
    };
    arguments::report(api, mapping, sink);
    lint::paths::report(api, mapping, sink);
    let mut provider = Provider {
        connection,
        parameters,
        ..block::empty(api, mapping, name, &access, &servers)
    };
    let proposals = assembly::add_types(context, &locked, &mut provider, only, sink);
    provider::safeguards::decide((api, &calls), mapping, &mut provider);
    let is_alone = only.is_some_and(|part| part.names.is_some());
    let vicinity = only.and_then(|part| part.vicinity);
    let is_left_out = |name: &str| is_alone || vicinity.is_some_and(|near| near.has_left_out(name));
    references::record_statements(context, &mut provider, &is_left_out, sink);
    if is_alone {
        return (provider, objects.known.take(), locked.inferred.take());
    }
    access.add_scopes(api, &mut provider);
    let kept_settings = access.kept.iter().cloned().chain(servers.kept());
    provider.extensions.kept_settings = kept_settings.collect();
    (provider.variables, provider.servers) = servers.found();
    authentication::braces::decide(&mut provider, mapping, kept);
    custom::add(&mut provider, mapping, sink);
    default_values::add(&mut provider, &mapping.provider, locked_model, sink);
    access.add_oidc(&mapping.provider, &mut provider);
    authentication::fallback::add(api, mapping, &mut provider, locked_model);
    connection::add_authority(&mut provider, mapping, kept);
    block::report(&provider, &mapping.provider, sink);
    without_delete.report(&provider, sink);
    optional_scopes::add_import_formats(&mut provider, locked_model);
    provider.skipped.sort();
    provider.skipped.dedup();
    references::add(api, &mut provider);
    pages::add(api, kept, &mut provider);
    let updates = previous.map_or(&[][..], |previous| previous.updates);
    cascades::add(api, mapping, (locked_model, updates), &mut provider, sink);
    api.report(sink);
    if vicinity.is_none() && !sink.has_errors() {
        assembly::candidates::add(context, &proposals, &mut provider);
        // A fault in a schema that only a candidate would use is none of this provider.
        api.report(&mut Sink::default());
    }
    report(api, mapping, &rules, &provider, sink);
    if let Some(vicinity) = vicinity {
        vicinity.excuse_unmatched(mapping, sink);
    } else if let Some(previous) = previous {
        locked::api_changes::report(api, mapping, previous, &provider, sink);
        if !previous.is_preview && !sink.has_errors() {
            locked::spelling::other_keys::report(api, mapping, previous, &provider, sink);
        }
    }
    (provider, objects.known.take(), locked.inferred.take())
}

fn report(
    api: &Api,
    mapping: &Mapping,
    rules: &rules::Rules<'_>,
    provider: &Provider,
    sink: &mut Sink,
) {
    // After an error, the attributes that a rule targets may be missing.
    if !sink.has_errors() {
        rules.report(provider, sink);
        path_defaults::report_unused(provider, &mapping.provider, sink);
        data_source::report_unused_lookups(provider, mapping, sink);
        lint::example_arguments::report(mapping, provider, sink);
        lint::twins::report(api, mapping, provider, sink);
        lint::unidentified::report(api, mapping, provider, sink);
    }
    lint::report_deletes(provider, mapping, sink);
    lint::report(api, provider, mapping.lint, sink);
    let empty = provider.resources.is_empty() && provider.data_sources.is_empty();
    let empty = empty && provider.actions.is_empty() && provider.ephemeral.is_empty();
    let empty = empty && provider.custom.is_empty();
    // An earlier error already explains an empty provider.
    if empty && !sink.has_errors() {
        sink.push(assembly::refusal::error(api, mapping, provider));
    }
}

/// The provider's name: the mapping's, else of the title and the host, else of the document's file or folder.
pub fn name(api: &Api, mapping: &Mapping, fallback: &str, sink: &mut Sink) -> String {
    chosen_name(api, mapping, provider::name::of_product(api), fallback).unwrap_or_else(|| {
        let title = Position::root(api.file).child("info").child("title");
        sink.push(
            Diagnostic::error(
                Code::Unnamed,
                "no provider name can be derived from the title or the file name",
            )
            .at_value(&title, "the title")
            .help("pass `--name`, or set `name` under `provider` in the mapping"),
        );
        "provider".to_owned()
    })
}

/// The names that earlier releases gave this provider, the oldest first. Its lock may be in a folder of such a name.
pub(crate) fn former_names(
    api: &Api,
    mapping: &Mapping,
    fallback: &str,
) -> impl Iterator<Item = String> {
    let of_document = [
        naming::provider(&api.title),
        provider::name::conventional(api),
        provider::name::publishable(api),
    ];
    of_document
        .into_iter()
        .filter_map(move |name| chosen_name(api, mapping, name, fallback))
}

fn chosen_name(
    api: &Api,
    mapping: &Mapping,
    of_document: String,
    fallback: &str,
) -> Option<String> {
    let names = [
        mapping.provider.name.clone().unwrap_or(of_document),
        naming::provider(fallback),
        naming::provider(&naming::transliterated(&api.title)),
    ];
    names.into_iter().find(|name| !name.is_empty())
}
