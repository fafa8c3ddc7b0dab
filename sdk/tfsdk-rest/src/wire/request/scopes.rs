//! Adds parameters to a request that no declared operation describes in full: a poll of a task, or a probe.

use super::{Request, Source, arguments, path};
use crate::declaration::{Argument, Operation};
use crate::failure::Failure;

type Parameter = (&'static str, Argument);

/// The parameters of one type that say where its objects are.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Scopes {
    /// The attributes that have a default in the provider.
    pub from_provider: &'static [(&'static str, &'static str)],
    /// The create and the read. A header that both have belongs in every request, and no URL can supply it.
    pub create_and_read: Option<[&'static Operation; 2]>,
    /// The documented reads of tasks.
    pub polls: &'static [Operation],
}

impl Scopes {
    /// Gives `request`, which follows from `origin`, the parameters of its documented operation, or else the scopes of
    /// `origin`. A parameter that its URL has stays as it is.
    pub(crate) fn add_to(
        &self,
        request: &mut Request,
        origin: &Operation,
        source: Source<'_>,
    ) -> Result<(), Failure> {
        let documented = self.polls.iter().find(|poll| is_at(poll, &request.path));
        let (mut wanted_query, mut wanted_headers) = {
            let operation = documented.unwrap_or(origin);
            (operation.query.to_vec(), operation.headers.to_vec())
        };
        if documented.is_none() {
            wanted_query.retain(|parameter| self.has_default(parameter));
            wanted_headers.retain(|header| self.has_default(header) || self.is_shared(header));
        }
        let mut query = arguments::query(&wanted_query, source)?;
        query.retain(|(name, _)| request.query.iter().all(|(own, _)| own != name));
        request.query.extend(query);
        let mut headers = arguments::headers(&wanted_headers, &[], source)?;
        headers.retain(|(name, _)| request.headers.iter().all(|(own, _)| own != name));
        request.headers.extend(headers);
        Ok(())
    }

    fn has_default(&self, (_, argument): &Parameter) -> bool {
        let mut defaulted = self.from_provider.iter();
        defaulted.any(|(attribute, _)| argument.source() == Some(attribute))
    }

    fn is_shared(&self, header: &Parameter) -> bool {
        let is_same = |(name, argument): &Parameter| {
            name.eq_ignore_ascii_case(header.0) && *argument == header.1
        };
        let is_in_both = |both: [&Operation; 2]| {
            both.iter()
                .all(|operation| operation.headers.iter().any(is_same))
        };
        self.create_and_read.is_some_and(is_in_both) && !header.0.eq_ignore_ascii_case("accept")
    }
}

/// Whether `url_path`, which may start with the endpoint's base path, is that of `operation`.
fn is_at(operation: &Operation, url_path: &str) -> bool {
    let template = Vec::from_iter(path::segments(operation.path));
    let segments = Vec::from_iter(path::segments(url_path));
    let mut pairs = template.iter().rev().zip(segments.iter().rev());
    template.len() <= segments.len()
        && pairs.all(|(wanted, segment)| wanted == segment || wanted.contains('{'))
}
