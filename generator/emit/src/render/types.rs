//! Renders in parallel the code and page of each shared object, resource, data source and list resource.

use super::{Printer, page_path, text, workers};
use crate::files::{Destination, Problem};
use crate::model::Provider;
use crate::view::{Crate, PageView};

#[derive(Clone, Copy)]
enum Job<'a> {
    Object(&'a str),
    Resource(&'a str),
    DataSource(&'a str),
    List(&'a str),
}

impl<To: Destination> Printer<'_, To> {
    pub(super) fn print_types(
        &mut self,
        model: &Provider,
        views: &Crate<'_>,
    ) -> Result<(), Problem> {
        let jobs: Vec<_> = (model.objects.keys().map(|name| Job::Object(name)))
            .chain(model.resources.keys().map(|name| Job::Resource(name)))
            .chain(model.data_sources.keys().map(|name| Job::DataSource(name)))
            .chain(
                model
                    .resources
                    .keys()
                    .filter(|_| model.docs)
                    .map(|name| Job::List(name)),
            )
            .collect();
        workers::in_order(
            &jobs,
            |job| files(views, *job, model.docs),
            |files| {
                files?
                    .into_iter()
                    .try_for_each(|(path, text)| self.put(path, text))
            },
        )
    }
}

/// Returns the path and text of each file of a job.
fn files(views: &Crate<'_>, job: Job<'_>, docs: bool) -> Result<Vec<(String, String)>, Problem> {
    let page = |folder: &str, page: &PageView| {
        docs.then(|| Ok((page_path(folder, page), text("docs/page.md", page)?)))
    };
    let (code, page) = match job {
        Job::Object(name) => {
            let view = views.object(name);
            let code = text("src/objects/object.rs", &view)?;
            (
                Some((format!("src/objects/{}.rs", view.module), code)),
                None,
            )
        }
        Job::Resource(name) => {
            let view = views.resource(name);
            let code = text("src/resources/resource.rs", &view)?;
            (
                Some((format!("src/resources/{}.rs", view.module), code)),
                page("resources", &view.page),
            )
        }
        Job::DataSource(name) => {
            let view = views.data_source(name);
            let code = text("src/data_sources/data_source.rs", &view)?;
            (
                Some((format!("src/data_sources/{}.rs", view.module), code)),
                page("data-sources", &view.page),
            )
        }
        Job::List(name) => (
            None,
            views
                .list(name)
                .and_then(|view| page("list-resources", &view)),
        ),
    };
    Ok(code.into_iter().chain(page.transpose()?).collect())
}
