//! Fills the Handlebars templates with the views of the model, and passes each file of the crate to a `Destination`.
//! The templates are compiled into the binary, so `gen` works anywhere.
//!
//! | Question | Modules |
//! | --- | --- |
//! | How is a template filled? | `templates` |
//! | How are the code and the page of each type rendered? | `types`, `workers` |
//! | Which tests does a crate get? | `lifecycle`, `hook_tests` |
//! | What does a crate need to be published? | `publishing`, `page_size` |
//! | Which hand-written files does it include? | `handwritten`, `shared_modules` |
//! | Which files of a crate without a record are generated? | `unrecorded` |
//! | How are the pages of `gen report` and of a live test printed? | `report`, `coverage` |

mod coverage;
mod handwritten;
mod hook_tests;
mod lifecycle;
mod page_size;
mod publishing;
pub mod report;
mod shared_modules;
mod templates;
mod types;
mod unrecorded;
mod workers;

pub use coverage::coverage_page;
pub use page_size::PageSizes;
pub use publishing::{REGISTRY_MANIFEST, UpgradeView, upgrade_guide};
pub use unrecorded::paths_of_model;

use crate::files::{Destination, Handwritten, Problem};
use crate::model::Provider;
use crate::source;
use crate::view::{self, BesideView, Crate, PageView, ProviderView, Sdk};
use handwritten::Inclusion;
use serde::Serialize;
use std::sync::LazyLock;
use templates::Templates;

macro_rules! template {
    ($name:literal) => {
        (
            $name,
            include_str!(concat!("../templates/provider/", $name, ".hbs")),
        )
    };
}
/// Names and texts of the templates.
const TEMPLATES: &[(&str, &str)] = &[
    template!("Cargo.toml"),
    template!("README.md"),
    template!("gitattributes"),
    template!("gitignore"),
    template!("model.yaml"),
    template!("tests/cases.yaml"),
    template!("tests/checks.yaml"),
    template!("tests/hooks.rs"),
    template!("tests/lifecycle.rs"),
    template!("scripts/beside.txt"),
    template!("src/beside.rs"),
    template!("src/main.rs"),
    template!("src/provider.rs"),
    template!("src/resources/mod.rs"),
    template!("src/resources/resource.rs"),
    template!("src/custom/mod.rs"),
    template!("src/custom/resource.rs"),
    template!("src/custom/data_source.rs"),
    template!("src/custom/function.rs"),
    template!("src/hooks/before_request.rs"),
    template!("src/hooks/mod.rs"),
    template!("src/hooks/stub.rs"),
    template!("src/keys/mod.rs"),
    template!("src/keys/keys.rs"),
    template!("src/objects/mod.rs"),
    template!("src/objects/object.rs"),
    template!("src/data_sources/mod.rs"),
    template!("src/data_sources/data_source.rs"),
    template!("src/actions/mod.rs"),
    template!("src/actions/action.rs"),
    template!("src/ephemeral_resources/mod.rs"),
    template!("src/ephemeral_resources/ephemeral_resource.rs"),
    template!("docs/index.md"),
    template!("docs/authentication.md"),
    template!("docs/resource-behavior.md"),
    template!("docs/custom.md"),
    template!("docs/page.md"),
    template!("docs/upgrade.md"),
    template!("examples/example.tf"),
];

/// Prints all files of the crate, and returns warnings about the hand-written ones.
///
/// # Errors
/// An error of the destination, or a template that does not fit its view.
pub fn render(
    model: &Provider,
    sdk: &Sdk,
    handwritten: &Handwritten,
    destination: &mut impl Destination,
) -> Result<Vec<Problem>, Problem> {
    let mut printer = Printer {
        destination,
        inclusion: Inclusion::new(handwritten),
        docs: model.docs,
    };
    std::thread::scope(|scope| {
        let recorded = workers::spawn(scope, || model_text(model))?;
        let tests = workers::spawn(scope, || model.tests.then(|| lifecycle::files(model)))?;
        let views = Crate::new(model, sdk);
        // Hand-written examples are included before the pages that show them.
        printer.print_examples(&views)?;
        printer.print_provider(model, &views)?;
        printer.print_publishing(model)?;
        printer.print_stubs(model, &views)?;
        printer.print_hook_tests(model, &views, handwritten)?;
        printer.put("model.yaml".to_owned(), workers::join(recorded)?)?;
        printer.print_types(model, &views)?;
        printer.print_invocations(&views)?;
        let mut tests = workers::join(tests).transpose()?.into_iter().flatten();
        tests.try_for_each(|(path, text)| printer.put(path, text))
    })?;
    Ok(printer.inclusion.finish())
}

fn page_path(folder: &str, page: &PageView) -> String {
    format!("docs/{folder}/{}.md", page.file)
}

/// Once a process: `--watch` renders many times.
static COMPILED: LazyLock<Result<Templates, Problem>> =
    LazyLock::new(|| Templates::compile(TEMPLATES));

fn text<View: Serialize>(template: &str, view: &View) -> Result<String, Problem> {
    let templates = COMPILED.as_ref().map_err(Problem::clone)?;
    templates.fill(template, view)
}

/// Renders `model.yaml`. The template has only the header: a template would copy the large body four times.
fn model_text(model: &Provider) -> Result<String, Problem> {
    let mut text = text("model.yaml", &())?;
    // Room that stays untouched costs no memory, whereas growing would hold two copies.
    text.reserve(32 << 20);
    source::write_yaml(model, &mut text).map_err(|error| Problem::bug(&error))?;
    text.push('\n');
    Ok(text)
}

/// The view of `src/main.rs`. It wraps `ProviderView`, which is public and cannot gain fields.
#[derive(Serialize)]
struct Main<'a> {
    #[serde(flatten)]
    provider: &'a ProviderView,
    beside: &'a [BesideView],
    /// Has one element if the crate has hooks and tests.
    hook_tests: &'a [view::ObjectsView],
}

/// The view of `docs/index.md`. It wraps `IndexView` for the same reason.
#[derive(Serialize)]
struct Index<'a> {
    #[serde(flatten)]
    index: &'a view::IndexView,
    #[serde(flatten)]
    sections: view::IndexSections,
}

struct Printer<'a, To> {
    destination: &'a mut To,
    inclusion: Inclusion<'a>,
    /// Whether pages and examples are printed.
    docs: bool,
}

impl<To: Destination> Printer<'_, To> {
    fn print<View: Serialize>(
        &mut self,
        path: String,
        template: &str,
        view: &View,
    ) -> Result<(), Problem> {
        if path.starts_with("docs/") && !self.docs {
            return Ok(());
        }
        self.put(path, text(template, view)?)
    }

    fn put(&mut self, path: String, mut text: String) -> Result<(), Problem> {
        if path.starts_with("docs/") {
            text = self.inclusion.page(&path, text)?;
        } else if path == "README.md" {
            text = self.inclusion.readme(text);
        }
        self.destination.put(path, text)
    }

    fn print_examples(&mut self, views: &Crate<'_>) -> Result<(), Problem> {
        if self.docs {
            for mut example in views.examples() {
                self.inclusion.example(&mut example);
                self.print(example.path.clone(), "examples/example.tf", &example)?;
            }
        }
        Ok(())
    }

    /// The files of which a crate has at most one.
    fn print_provider(&mut self, model: &Provider, views: &Crate<'_>) -> Result<(), Problem> {
        let provider = views.provider();
        self.inclusion.index_example(&provider.index.example);
        self.print_once("Cargo.toml", [&provider.manifest])?;
        self.print(".gitattributes".to_owned(), "gitattributes", &provider)?;
        self.print(".gitignore".to_owned(), "gitignore", &provider)?;
        for path in [
            "README.md",
            "src/provider.rs",
            "src/resources/mod.rs",
            "src/data_sources/mod.rs",
        ] {
            self.print_once(path, [&provider])?;
        }
        let beside = &Vec::from_iter(model.extensions.beside.iter().map(view::beside));
        let main = Main {
            provider: &provider,
            beside,
            hook_tests: if model.tests {
                &provider.hook_lists
            } else {
                &[]
            },
        };
        self.print_once("src/main.rs", [main])?;
        self.print_once("src/beside.rs", beside)?;
        self.print_once("scripts/beside.txt", beside)?;
        let index = Index {
            index: &provider.index,
            sections: views.index_sections(),
        };
        self.print_once("docs/index.md", [index])?;
        self.print(
            "docs/guides/resource-behavior.md".to_owned(),
            "docs/resource-behavior.md",
            &provider,
        )?;
        self.print_once("src/objects/mod.rs", &provider.object_lists)?;
        self.print_once("src/actions/mod.rs", &provider.action_lists)?;
        self.print_once("src/ephemeral_resources/mod.rs", &provider.ephemeral_lists)?;
        self.print_once("src/custom/mod.rs", &provider.custom_lists)?;
        for list in &provider.hook_lists {
            let modules = self.inclusion.hook_modules(&list.modules);
            self.print_once("src/hooks/mod.rs", [&modules])?;
        }
        self.print_once("src/keys/mod.rs", &provider.key_lists)
    }

    /// Prints the template of the same name, if there is a view.
    fn print_once(
        &mut self,
        path: &str,
        views: impl IntoIterator<Item = impl Serialize>,
    ) -> Result<(), Problem> {
        let mut views = views.into_iter();
        views.try_for_each(|view| self.print(path.to_owned(), path, &view))
    }

    /// Hooks and custom types, which belong to the user once they are written.
    fn print_stubs(&mut self, model: &Provider, views: &Crate<'_>) -> Result<(), Problem> {
        if model.extensions.before_request {
            let path = "src/hooks/before_request.rs";
            self.inclusion.module(path);
            self.destination
                .put_once(path.to_owned(), text(path, &())?)?;
        }
        for stub in views.custom() {
            let text = text(&stub.template, &stub)?;
            self.inclusion.module(&stub.path);
            self.destination.put_once(stub.path, text)?;
        }
        for hook in views.hooks() {
            let path = format!("src/hooks/{}.rs", hook.module);
            self.inclusion.hooks(&path, &hook);
            self.destination
                .put_once(path, text("src/hooks/stub.rs", &hook)?)?;
        }
        for keys in views.keys() {
            self.print(
                format!("src/keys/{}.rs", keys.module),
                "src/keys/keys.rs",
                &keys,
            )?;
        }
        Ok(())
    }

    /// Actions and ephemeral resources.
    fn print_invocations(&mut self, views: &Crate<'_>) -> Result<(), Problem> {
        for action in views.actions() {
            let path = format!("src/actions/{}.rs", action.module);
            self.print(path, "src/actions/action.rs", &action)?;
            self.print(
                page_path("actions", &action.page),
                "docs/page.md",
                &action.page,
            )?;
        }
        for one in views.ephemeral() {
            let path = format!("src/ephemeral_resources/{}.rs", one.module);
            self.print(path, "src/ephemeral_resources/ephemeral_resource.rs", &one)?;
            self.print(
                page_path("ephemeral-resources", &one.page),
                "docs/page.md",
                &one.page,
            )?;
        }
        Ok(())
    }
}
