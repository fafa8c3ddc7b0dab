//! Limits a run to the operations that its dry run prints.
//!
//! If the list has `PATCH /pets/{id}`, then `PATCH /pets/7` may be sent, and `PUT /pets/7` is refused. Reads are free,
//! except that the test itself sends none that the mapping lists under `ignore`.

use super::Server;
use super::route::{bind, may_start_with, method};
use crate::plan::{Listed, Permitted};
use tfsdk_conventions::Template;
use tfsdk_rest::observe::HttpRequest;

impl Listed {
    fn template(&self) -> &str {
        self.path.split('?').next().unwrap_or_default()
    }

    fn matches(&self, request: &HttpRequest, path: &str) -> bool {
        method(self.method) == request.method
            && may_start_with(path, &self.path)
            && bind(self.template().trim_matches('/'), path.trim_matches('/')).is_some()
    }
}

impl Server {
    /// Sets the list. `--cleanup` has none, and sends the requests of its journal.
    pub(crate) fn permit_only(&self, permitted: Permitted) {
        self.run.permitted.get_or_init(|| permitted);
    }

    /// # Errors
    /// The list lacks this write.
    pub(super) fn expect_listed(&self, request: &HttpRequest) -> Result<(), String> {
        match self.run.permitted.get() {
            Some(all) if !self.is_among(request, &all.listed) => {
                Err("it is not among the operations that `--dry-run` lists".to_owned())
            }
            _ => Ok(()),
        }
    }

    pub(super) fn is_ignored(&self, request: &HttpRequest) -> bool {
        self.run.permitted.get().is_some_and(|all| {
            self.is_among(request, &all.ignored) && !self.is_among(request, &all.listed)
        })
    }

    /// Whether a request that fits the path `template` is for an operation with a more concrete path, as `/pets/all` is for
    /// `/pets/{id}`. Its `all` is then no id, whatever the response shows.
    pub(super) fn is_for_concrete_path(&self, request: &HttpRequest, template: &str) -> bool {
        let count = |path: &str| Template::new(path).parameters().count();
        let mut listed = self
            .run
            .permitted
            .get()
            .into_iter()
            .flat_map(|all| &all.listed);
        listed.any(|one| {
            count(one.template()) < count(template) && one.matches(request, &request.path)
        })
    }

    fn is_among(&self, request: &HttpRequest, operations: &[Listed]) -> bool {
        let path = match request.is_from_host {
            true => self.relative(&request.path),
            false => request.path.clone(),
        };
        operations.iter().any(|one| one.matches(request, &path))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::{Config, RngSeed};

    proptest! {
        #![proptest_config(Config { rng_seed: RngSeed::Fixed(1), cases: 5000, failure_persistence: None, ..Config::default() })]

        #[test]
        fn the_quick_comparison_rules_out_no_path_that_matches(
            template in r"(/|a|:|%3A|%3a|\{id\}){0,4}",
            path in r"(/|a|:|%3A|%3a|\{){0,4}",
        ) {
            let matches = bind(template.trim_matches('/'), path.trim_matches('/')).is_some();
            prop_assert!(!matches || may_start_with(&path, &template));
        }
    }

    #[test]
    fn another_collection_is_ruled_out() {
        assert!(may_start_with("/pets/7/toys", "/pets/{id}"));
        assert!(!may_start_with("/pens/7", "/pets/{id}"));
    }
}
