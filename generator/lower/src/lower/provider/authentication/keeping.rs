//! Keeps the credential arguments that earlier rules gave a released provider, so that its provider blocks stay valid.
//!
//! | The lock has | Today's rules | Under the lock |
//! | --- | --- | --- |
//! | `username` for a scheme that only the login requires, and `login_username` | Drop the first, and rename the second | Both stay |
//! | `client_id` for the document's flow, and `oauth_client_id` for the mapping's | The same | Both stay |
//! | `username` and `password` for a login that sends neither | Drop them | They stay, unused |

use super::Way;
use crate::model::{Authentication, Provider, Source};
use std::collections::BTreeSet;

/// The departures from today's rules. The default has none.
#[derive(Default)]
pub struct Keeping {
    /// Whether every security scheme gets its arguments, also one that a login or an entry makes needless.
    pub has_all_schemes: bool,
    /// The locked arguments that today's rules lack.
    lost: Vec<Source>,
}

impl Keeping {
    /// `build` gives the methods under some departures.
    pub fn choose(locked: Option<&Provider>, build: impl Fn(&Self) -> Vec<Way>) -> Self {
        let mut lost = locked.map(kept_credentials).unwrap_or_default();
        if lost.is_empty() {
            return Self::default();
        }
        let usual = build(&Self::default());
        lost.retain(|source| !has_argument(&usual, &source.attribute));
        let with_all_schemes = build(&Self {
            has_all_schemes: true,
            lost: Vec::new(),
        });
        let is_regained = |source: &Source| has_argument(&with_all_schemes, &source.attribute);
        Self {
            has_all_schemes: lost.iter().any(is_regained),
            lost,
        }
    }

    /// Lets a login accept the `username` and `password` that every login once had.
    pub fn add_unused_inputs(&self, ways: &mut [Way]) {
        let mut unused = self.lost.clone();
        unused.retain(|source| {
            let role = source.attribute.rsplit('_').next();
            matches!(role, Some("username" | "password")) && !has_argument(ways, &source.attribute)
        });
        if let Some(login) = ways.iter_mut().find(|way| way.extension.login.is_some()) {
            login.inputs.extend(unused);
        }
    }

    /// The lost arguments that `ways` have again.
    pub fn kept_in(&self, ways: &[Way]) -> BTreeSet<String> {
        let names = self.lost.iter().map(|source| source.attribute.clone());
        names.filter(|name| has_argument(ways, name)).collect()
    }
}

/// The top-level properties in the bodies of the `locked` logins. Up to 0.1.6, `user.name` was one of them, and no path.
pub fn login_properties(locked: &Provider) -> BTreeSet<String> {
    let mut properties = BTreeSet::new();
    for scheme in &locked.authentication {
        if let Authentication::Granted(grant) = scheme {
            let names = grant
                .names
                .iter()
                .flat_map(|names| [&names.username, &names.password]);
            properties.extend(names.chain(grant.fields.keys()).cloned());
        }
    }
    let logins = locked
        .extensions
        .schemes
        .values()
        .flat_map(|scheme| &scheme.login);
    for step in logins.flat_map(|login| &login.steps) {
        if let Ok(serde_json::Value::Object(members)) = serde_json::from_str(&step.body) {
            properties.extend(members.keys().cloned());
        }
    }
    properties
}

fn kept_credentials(locked: &Provider) -> Vec<Source> {
    let mut settings = locked.settings();
    settings.retain(|setting| {
        matches!(setting.section, "authentication" | "extensions")
            && locked.extensions.kept_settings.contains(setting.name)
    });
    let sources = settings.iter().map(|setting| Source {
        attribute: setting.name.to_owned(),
        environment: setting.environment.to_owned(),
    });
    sources.collect()
}

fn has_argument(ways: &[Way], name: &str) -> bool {
    ways.iter().any(|way| {
        way.authentication.attributes().contains(&name)
            || way.inputs.iter().any(|input| input.attribute == name)
    })
}
