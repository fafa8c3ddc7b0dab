//! Finds the writes that differ with `exact_writes`.

use super::{Attribute, Body, Kind, Method, Operation, Resource, Then, ThenRole};

impl Resource {
    /// What can go wrong without `exact_writes`; `None` if that key changes nothing.
    pub fn risk_of_inexact_writes(&self) -> Option<String> {
        let mut requests = self.operations.then.iter();
        let of_follow_up = requests.find_map(|then| match then.role {
            ThenRole::FollowUp | ThenRole::Member => self.risk_of_follow_up(then),
            ThenRole::Switch(_) | ThenRole::Read(_) => None,
        });
        let of_update = || self.risk_of_update(self.operations.update.as_ref()?);
        of_follow_up
            .or_else(of_update)
            .or_else(|| self.risk_of_import())
    }

    fn risk_of_follow_up(&self, then: &Then) -> Option<String> {
        let (call, carried) = (then.call.call(), then.carried());
        if then.when.is_of_deletion() {
            return Some(format!(
                "a destroy ignores an error that `{call}` reports with a 200 or a 404"
            ));
        }
        let is_member = |address: &&str| {
            let outer = address
                .split_once('.')
                .and_then(|(outer, _)| self.attributes.get(outer));
            outer.is_some_and(|outer| matches!(outer.kind, Kind::Object(_)))
        };
        if let Some(address) = carried.iter().copied().find(is_member) {
            return Some(format!(
                "`{call}` sends `{address}` also if only its siblings change"
            ));
        }
        let is_read_there = self.operations.then.iter().any(|read| {
            read.is_read()
                && read.call.wraps.is_empty()
                && literals(&read.call.path).eq(literals(&then.call.path))
        });
        if then.call.method == Method::Put && is_read_there && !carried.is_empty() {
            return Some(format!(
                "`{call}` resets the settings for which its body has no attribute"
            ));
        }
        // A request for one value is sent only when that changes.
        if carried.len() < 2 {
            return None;
        }
        self.risk_of_patch(&then.call)
            .or_else(|| self.risk_of_secret(&then.call, &carried))
    }

    fn risk_of_update(&self, update: &Operation) -> Option<String> {
        let is_json_patch =
            update.body == Body::JsonPatch || update.media_type.contains("json-patch");
        let has_parts = |attribute: &Attribute| {
            matches!(attribute.kind, Kind::Map(_) | Kind::Object(_))
                && attribute.presence != super::Presence::Computed
        };
        if is_json_patch
            && let Some((name, _)) = self
                .attributes
                .iter()
                .find(|(_, attribute)| has_parts(attribute))
        {
            return Some(format!(
                "`{}` replaces all of `{name}` to change one of its parts",
                update.call()
            ));
        }
        let secrets = Vec::from_iter(self.versions.keys().map(String::as_str));
        self.risk_of_patch(update)
            .or_else(|| self.risk_of_secret(update, &secrets))
    }

    fn risk_of_patch(&self, operation: &Operation) -> Option<String> {
        let stated = match &operation.body {
            Body::Only(names) => names.len(),
            Body::Fixed(template) => super::mentioned(template)
                .iter()
                .filter(|name| self.attributes.contains_key(**name))
                .count(),
            _ => 0,
        };
        (operation.method == Method::Patch && stated > 1).then(|| {
            format!(
                "`{}` also sends unchanged values, and so undoes the changes of others",
                operation.call()
            )
        })
    }

    fn risk_of_secret(&self, operation: &Operation, carried: &[&str]) -> Option<String> {
        let is_whole = match operation.body {
            Body::Full | Body::Echo => true,
            Body::Changed | Body::JsonPatch | Body::None => false,
            _ => operation.method != Method::Patch,
        };
        let secret = carried
            .iter()
            .find(|address| self.versions.contains_key(**address))?;
        is_whole.then(|| {
            format!(
                "`{}` sends `{secret}` also while its version stays",
                operation.call()
            )
        })
    }

    fn risk_of_import(&self) -> Option<String> {
        let address = self.owns_listed.iter().find(|address| {
            let mut attributes = Some(&self.attributes);
            address.split('.').any(|name| {
                let attribute = attributes.and_then(|all| all.get(name));
                attributes = attribute.and_then(|attribute| attribute.kind.object());
                attribute.is_some_and(|attribute| attribute.replaces)
            })
        })?;
        Some(format!(
            "an import leaves `{address}` null, so a later replacement gets the server's default"
        ))
    }
}

/// The segments of a path that are no parameters.
fn literals(path: &str) -> impl Iterator<Item = Option<&str>> {
    let segments = path.trim_end_matches('/').split('/');
    segments.map(|segment| (!segment.contains('{')).then_some(segment))
}
