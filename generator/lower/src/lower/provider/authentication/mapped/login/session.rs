//! Decides what each request of a session has: the templates under `send`, the token, and the cookies.
//!
//! | Output | Is sent |
//! | --- | --- |
//! | `token: data.key` | As `to` says, and by default as a bearer token, unless `send` has it or that header |
//! | `token: "cookie:sid"`, `session: "cookie:sid"` | As that cookie, unless `to` names another place |
//! | Any other | Where `send` or a later step names it |

use super::super::Entry;
use super::inputs::{named, placeholders};
use super::report;
use super::request::Call;
use crate::diagnostic::Sink;
use crate::lower::provider::authentication::scheme::location_name;
use crate::mapping::LoginMapping;
use crate::model::{Grant, KeyLocation, Login};

const TOKEN: &str = "token";

impl Entry<'_> {
    pub(super) fn add_session(&self, stated: &LoginMapping, grant: &Grant, login: &mut Login) {
        let (place, template) = self.token_template(stated, grant);
        let outputs = Vec::from_iter(login.steps.iter().flat_map(|step| &step.outputs));
        login.sends.clone_from(&stated.sends);
        for (name, output) in outputs {
            let is_moved = name == TOKEN && stated.has_to && place != output.from;
            match output.cookie() {
                Some(cookie) if !is_moved => login.cookies.push(cookie.to_owned()),
                _ if name == TOKEN && (stated.has_to || !is_placed(stated, &place)) => {
                    login.sends.insert(place.clone(), template.clone());
                }
                _ => {}
            }
        }
        login.cookies.sort();
        login.cookies.dedup();
    }

    /// Where the token is sent, and in which text.
    fn token_template(&self, stated: &LoginMapping, grant: &Grant) -> (String, String) {
        // Without `to` and `scheme`, the grant's placement may be that of another output.
        let is_own = stated.has_to || self.stated.scheme.is_some();
        let (location, name, prefix) = match &grant.placement {
            Some(to) if is_own => (to.location, &*to.name, &*to.prefix),
            _ => (
                KeyLocation::Header,
                "Authorization",
                self.stated.prefix.as_deref().unwrap_or("Bearer "),
            ),
        };
        let prefix = if location == KeyLocation::Header {
            prefix
        } else {
            ""
        };
        (
            format!("{}:{name}", location_name(location)),
            format!("{prefix}{{{TOKEN}}}"),
        )
    }

    /// Reports the outputs that nothing sends, and those that cannot be a value.
    pub(super) fn check_outputs(&self, calls: &[Call<'_>], login: &Login, sink: &mut Sink) {
        for (index, call) in calls.iter().enumerate() {
            let later = login.requests().skip(index + 1).flat_map(named);
            let sent = login.sends.values().flat_map(|text| placeholders(text));
            let used = Vec::from_iter(later.chain(sent));
            for (name, output) in &call.stated.outputs {
                let (cookie, position) = (output.value.cookie(), &output.position);
                if cookie.is_none() && !used.contains(name) {
                    let help = format!(
                        "write `{{{name}}}` under `send`, in the header, cookie or query parameter that takes it"
                    );
                    report(
                        position,
                        &format!("no request sends the output `{name}`"),
                        &help,
                        sink,
                    );
                }
                if cookie == Some("*") && used.contains(name) {
                    report(
                        position,
                        "`cookie:*` is not one value",
                        "name the cookie, or its start as in `cookie:csrf*`, or let all go back as they are",
                        sink,
                    );
                }
            }
        }
        let has_token = login
            .steps
            .iter()
            .any(|step| step.outputs.contains_key(TOKEN));
        let has_to = self
            .mapping
            .provider
            .hooks
            .logins
            .get(self.key)
            .is_some_and(|one| one.has_to);
        if !has_token && (has_to || self.stated.prefix.is_some()) {
            let message = "`to` and `prefix` apply to `token`, which the login lacks";
            report(
                &self.stated.position,
                message,
                "add `token`, or place the other outputs under `send`",
                sink,
            );
        }
    }
}

/// Whether `send` has the token, or something else in its `place`.
fn is_placed(stated: &LoginMapping, place: &str) -> bool {
    stated.sends.iter().any(|(own, template)| {
        let own = if own == "basic" {
            "header:Authorization"
        } else {
            own
        };
        own.eq_ignore_ascii_case(place) || placeholders(template).any(|name| name == TOKEN)
    })
}
