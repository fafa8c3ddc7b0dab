//! Finds the required arguments that the server does not need, by creates that omit them.

use super::Experiment;
use crate::body;
use crate::plan::{candidates, is_stated};
use crate::table::Response;
use crate::table::blame::named_arguments;
use gen_model::model::{Presence, Sent};
use serde_json::Value as Json;
use std::collections::VecDeque;

impl Experiment<'_> {
    /// Fills `self.table.needless`. Each create also omits those found so far, since a server may need one of several.
    pub(super) async fn omit_required(&mut self) {
        let mut groups = VecDeque::from([self.omissible()]);
        while let Some(group) = groups.pop_front() {
            if group.is_empty() {
                continue;
            }
            let omitted = self.table.needless.iter().chain(&group);
            let nulls = Vec::from_iter(omitted.map(|path| (path.clone(), Json::Null)));
            match self.create_another(&nulls).await {
                Ok(object) => {
                    let server = &self.context.server;
                    if let Some(create) = server.object(object.index).creation {
                        self.table.omission = server.show_exchange(&create);
                    }
                    self.discard(&object).await;
                    self.table.needless.extend(group);
                }
                Err(Some(rejected)) if rejected.status < 500 => {
                    groups.extend(self.still_omissible(group, &rejected))
                }
                // A server that fails on a missing value may leave an object each time.
                Err(_) => return,
            }
        }
    }

    /// References, secrets and the user's values stay, because they may confine what the object affects.
    fn omissible(&self) -> Vec<String> {
        let config = self.table.first_config();
        let marker = &self.subject.instance.marker;
        let mut paths = candidates(self.test_plan);
        paths.retain(|path| {
            let is_required =
                self.test_plan
                    .resource
                    .attributes
                    .get(path)
                    .is_some_and(|attribute| {
                        attribute.presence == Presence::Required
                            && attribute.sent != Sent::Never
                            && !attribute.sensitive
                            && !is_stated(attribute, &["required"])
                    });
            let mut keys = self
                .test_plan
                .name
                .iter()
                .chain(self.test_plan.references.keys());
            is_required
                && !config[path].is_null()
                && !keys.any(|key| body::is_within(key, path))
                && !self.test_plan.is_overridden(path)
                && !self.recorded.proven.contains_key(path)
        });
        let shown = self
            .requests
            .decoded(config, &self.subject.read, &self.table.token);
        let mut kept = config
            .as_object()
            .into_iter()
            .flatten()
            .filter(|(name, _)| !paths.contains(name));
        // The cleanup finds an object by the marker in its read.
        if !kept.any(|(name, _)| body::is_marked(&shown[name], marker)) {
            let Some(at) = paths
                .iter()
                .position(|path| body::is_marked(&shown[path], marker))
            else {
                return Vec::new();
            };
            paths.remove(at);
        }
        paths
    }

    /// The groups to try after `group` was rejected: all that the error does not name, or else each alone.
    fn still_omissible(&self, mut group: Vec<String>, rejected: &Response) -> Vec<Vec<String>> {
        let named = named_arguments(self.test_plan, &rejected.body);
        let count = group.len();
        group.retain(|path| named.iter().all(|(name, _)| *name != path));
        if count == 1 {
            Vec::new()
        } else if group.len() < count {
            vec![group]
        } else {
            group.into_iter().map(|path| vec![path]).collect()
        }
    }
}
