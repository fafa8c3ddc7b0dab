//! Assembles the views of a whole provider crate from the model, for `render`.

use super::docs::index::{self, IndexSections};
use super::docs::{Documentation, example_files, listed, page};
use super::rust::attribute::AttributePrinter;
use super::rust::calls::binding::Unused;
use super::rust::expression::{atom, reference, slice};
use super::rust::layout::right_side;
use super::rust::literal;
use super::rust::{action, custom, data_source, ephemeral, hooks, resource, settings};
use super::{
    ActionView, CustomStubView, DataSourceView, EphemeralView, ExampleView, HookView, KeysView,
    ListView, ObjectsView, PageView, ProviderView, ResourceView,
};
use super::{Sdk, SharedView};
use super::{manifest, name};
use crate::model;
use std::collections::BTreeMap;

/// Computes the view of each file on demand: all together would take several times the model's memory.
pub struct Crate<'a> {
    model: &'a model::Provider,
    sdk: &'a Sdk,
    printer: AttributePrinter<'a>,
    docs: Documentation<'a>,
    /// The update operations that the provider does not call, by resource type.
    unused_updates: BTreeMap<&'a str, String>,
    deactivations: BTreeMap<&'a str, String>,
    resources: Names<'a>,
    data_sources: Names<'a>,
    actions: Names<'a>,
    ephemeral: Names<'a>,
}

/// The module and page names, by type name without the provider's prefix.
struct Names<'a> {
    modules: BTreeMap<&'a str, String>,
    pages: BTreeMap<&'a str, String>,
}

impl<'a> Names<'a> {
    fn new(provider: &str, types: impl Iterator<Item = &'a String> + Clone) -> Self {
        let short = types.map(|name| name::without_prefix(provider, name));
        Self {
            modules: name::modules(short.clone()),
            pages: name::files(short),
        }
    }
}

impl<'a> Crate<'a> {
    pub fn new(model: &'a model::Provider, sdk: &'a Sdk) -> Self {
        Self {
            model,
            sdk,
            printer: AttributePrinter::new(model),
            docs: Documentation::new(model),
            unused_updates: model.unused_updates(),
            deactivations: model.deactivations(),
            resources: Names::new(&model.name, model.resources.keys()),
            data_sources: Names::new(&model.name, model.data_sources.keys()),
            actions: Names::new(&model.name, model.actions.keys()),
            ephemeral: Names::new(&model.name, model.ephemeral.keys()),
        }
    }

    fn short<'b>(&self, type_name: &'b str) -> &'b str {
        name::without_prefix(&self.model.name, type_name)
    }

    /// The view of the crate-level files.
    pub fn provider(&self) -> ProviderView {
        let model = self.model;
        let list = |left: &str, modules: Vec<&String>, name: &str| -> Vec<ListView> {
            let items = modules
                .iter()
                .map(|module| reference(atom(format!("{module}::{name}"))));
            let list = ListView {
                list: right_side(left, &slice(items.collect())),
                modules: sorted(&modules),
            };
            (!modules.is_empty()).then_some(list).into_iter().collect()
        };
        let resources = model.resources.keys();
        let sources = model.data_sources.keys();
        let hooked = Vec::from_iter(self.hooks().map(|hook| hook.module));
        let mut hook_modules = hooked.clone();
        if model.extensions.before_request {
            hook_modules.push(model::BEFORE_REQUEST.to_owned());
            hook_modules.sort();
        }
        ProviderView {
            serve: match model.extensions.beside {
                Some(_) => "serve_beside(&provider::PROVIDER, &beside::BESIDE)",
                None => "serve(&provider::PROVIDER)",
            }
            .to_owned(),
            package: name::package(&model.name),
            name: model.name.clone(),
            title: self.docs.vendor().to_owned(),
            manifest: manifest::manifest(model, self.sdk),
            declaration: right_side(
                "pub static PROVIDER: Provider =",
                &settings::declaration(model),
            ),
            endpoint: field(&model.endpoint.default),
            endpoint_environment: field(&model.endpoint.environment),
            resource_lists: list(
                "pub static RESOURCES: &[&Resource] =",
                resources
                    .map(|name| &self.resources.modules[self.short(name)])
                    .collect(),
                "RESOURCE",
            ),
            data_source_lists: list(
                "pub static DATA_SOURCES: &[&DataSource] =",
                sources
                    .map(|name| &self.data_sources.modules[self.short(name)])
                    .collect(),
                "DATA_SOURCE",
            ),
            action_lists: list(
                "pub static ACTIONS: &[&Action] =",
                self.modules(&self.actions, model.actions.keys()),
                "ACTION",
            ),
            ephemeral_lists: list(
                "pub static EPHEMERALS: &[&Ephemeral] =",
                self.modules(&self.ephemeral, model.ephemeral.keys()),
                "EPHEMERAL",
            ),
            object_lists: self.object_lists(),
            custom_lists: custom::list(model),
            hook_lists: hooks::lists(hook_modules),
            key_lists: hooks::lists(hooked),
            index: index::index(&self.docs),
        }
    }

    pub(crate) fn index_sections(&self) -> IndexSections {
        index::sections(&self.docs)
    }

    pub fn resources(&self) -> impl Iterator<Item = ResourceView> {
        self.model.resources.keys().map(|name| self.resource(name))
    }

    pub(crate) fn resource(&self, name: &str) -> ResourceView {
        let (short, names) = (self.short(name), &self.resources);
        let (module, file) = (&names.modules[short], &names.pages[short]);
        let resource = &self.model.resources[name];
        let mut page = page::resource(&self.docs, name, file);
        page.descriptions
            .extend(page::unused_update(resource, self.unused_updates.get(name)));
        let unused = Unused {
            updates: self.unused_updates.get(name).map(String::as_str),
            deactivation: self.deactivations.get(name).map(String::as_str),
        };
        resource::resource(name, module, page, (self.model, unused), &self.printer)
    }

    /// The pages of list resources.
    pub fn lists(&self) -> impl Iterator<Item = PageView> {
        self.model
            .resources
            .keys()
            .filter_map(|name| self.list(name))
    }

    pub(crate) fn list(&self, name: &str) -> Option<PageView> {
        let file = &self.resources.pages[self.short(name)];
        listed::listed(&self.docs, name, file)
    }

    pub fn data_sources(&self) -> impl Iterator<Item = DataSourceView> {
        self.model
            .data_sources
            .keys()
            .map(|name| self.data_source(name))
    }

    pub(crate) fn data_source(&self, name: &str) -> DataSourceView {
        let (short, names) = (self.short(name), &self.data_sources);
        let source = &self.model.data_sources[name];
        let page = page::data_source(&self.docs, name, &names.pages[short]);
        let owner = source.attributes.shared();
        let owner = owner.and_then(|owner| self.resources.modules.get(self.short(owner)));
        let hooked = self.resources.modules.get(self.short(&source.hooks_of));
        data_source::data_source(
            name,
            &names.modules[short],
            page,
            source,
            owner.map(String::as_str),
            hooked.map(String::as_str),
            &self.printer,
        )
    }

    fn modules<'n>(
        &self,
        names: &'n Names<'a>,
        types: impl Iterator<Item = &'a String>,
    ) -> Vec<&'n String> {
        types.map(|name| &names.modules[self.short(name)]).collect()
    }

    pub fn actions(&self) -> impl Iterator<Item = ActionView> {
        self.model.actions.iter().map(|(name, action)| {
            let short = self.short(name);
            let names = &self.actions;
            let page = page::action(&self.docs, name, &names.pages[short]);
            action::action(name, &names.modules[short], page, action, &self.printer)
        })
    }

    pub fn ephemeral(&self) -> impl Iterator<Item = EphemeralView> {
        self.model.ephemeral.iter().map(|(name, one)| {
            let short = self.short(name);
            let names = &self.ephemeral;
            let page = page::ephemeral(&self.docs, name, &names.pages[short]);
            ephemeral::ephemeral(name, &names.modules[short], page, one, &self.printer)
        })
    }

    /// The stubs of hand-written resources, data sources and functions.
    pub fn custom(&self) -> Vec<CustomStubView> {
        custom::stubs(self.model)
    }

    /// The stubs of hooks.
    pub fn hooks(&self) -> impl Iterator<Item = HookView> {
        let all = self.model.resources.iter();
        let hooked = all.filter(|(_, resource)| !resource.hooks.is_empty());
        hooked.map(|(name, resource)| {
            let module = &self.resources.modules[self.short(name)];
            hooks::stub(module, name, resource)
        })
    }

    /// The typed keys by which hooks access attributes.
    pub fn keys(&self) -> impl Iterator<Item = KeysView> {
        let all = self.model.resources.iter();
        let hooked = all.filter(|(_, resource)| !resource.hooks.is_empty());
        hooked.map(|(name, resource)| {
            let module = &self.resources.modules[self.short(name)];
            hooks::keys(module, name, resource)
        })
    }

    /// The nested objects that several types share.
    pub fn shared(&self) -> impl Iterator<Item = SharedView> {
        self.model.objects.keys().map(|name| self.object(name))
    }

    pub(crate) fn object(&self, name: &str) -> SharedView {
        let left = "pub static ATTRIBUTES: &[Attribute] =";
        let tree = self.printer.tree(left, "", &self.model.objects[name]);
        SharedView {
            module: self.printer.module(name).to_owned(),
            attributes: tree.attributes,
            objects: tree.objects,
        }
    }

    pub fn examples(&self) -> impl Iterator<Item = ExampleView> {
        example_files::files(&self.docs).into_iter()
    }

    fn object_lists(&self) -> Vec<ObjectsView> {
        let mut modules: Vec<String> = self
            .model
            .objects
            .keys()
            .map(|name| self.printer.module(name).to_owned())
            .collect();
        modules.sort();
        hooks::lists(modules)
    }
}

/// In rustfmt's order.
fn sorted(modules: &[&String]) -> Vec<String> {
    let mut modules: Vec<String> = modules.iter().map(|module| (*module).clone()).collect();
    modules.sort();
    modules
}

/// A literal in a field of a struct.
fn field(text: &str) -> String {
    literal::lines(text).join("\n        ")
}
