//! Parses the keys of an `auth` entry that describe a login: its requests, their outputs, and what a session sends.
//!
//! ```text
//! steps:
//!   - {call: GET /login, outputs: {nonce: data.nonce}}
//!   - {call: POST /login, headers: {X-Nonce: "{nonce}"}, outputs: {session: "cookie:sid", csrf: data.csrf}}
//! send: {headers: {X-CSRF: "{csrf}"}}
//! ```
//!
//! An entry with `call` is its own only step.

use super::auth::{AuthMapping, Carrier};
use crate::mapping::read::{Reader, stated};
use crate::mapping::{Placed, keys};
use crate::model::{Gone, KeyLocation, LoginOutput};
use crate::source::{Position, Tree};
use std::collections::BTreeMap;

/// The keys of one request, beside its `call` and `body`.
const REQUEST_KEYS: [&str; 6] = ["headers", "query", "cookies", "basic", "form", "outputs"];
/// Those of a whole login.
const SESSION_KEYS: [&str; 5] = ["steps", "send", "expires", "expired", "logout"];

/// The output that the key `token` states.
const TOKEN: &str = "token";

/// A login as it is written.
#[derive(Clone, Debug, Default)]
pub struct LoginMapping {
    pub steps: Vec<LoginStep>,
    /// Templates by their place, as in the model.
    pub sends: BTreeMap<String, String>,
    pub expires: String,
    pub expired: Vec<Gone>,
    pub logout: Option<LoginStep>,
    /// Whether the entry says where its token is sent.
    pub has_to: bool,
    /// Whether it says more than where the credentials and the token are.
    pub is_extended: bool,
}

/// A request of a login as it is written.
#[derive(Clone, Debug)]
pub struct LoginStep {
    pub position: Position,
    pub call: Placed<String>,
    pub undocumented: bool,
    pub url: Option<String>,
    pub parameters: BTreeMap<String, String>,
    /// As JSON.
    pub body: Option<String>,
    pub is_form: Option<bool>,
    pub outputs: BTreeMap<String, Placed<LoginOutput>>,
}

pub(super) fn is_key(key: &str) -> bool {
    REQUEST_KEYS.contains(&key) || SESSION_KEYS.contains(&key)
}

impl Reader<'_> {
    /// The login in the `entry` that was read from `tree`. With `steps`, the entry's `call` becomes the last one's.
    pub(super) fn login(&mut self, tree: &Tree, entry: &mut AuthMapping) -> Option<LoginMapping> {
        let at = &entry.position.clone();
        let mut login = LoginMapping {
            steps: self.login_steps(tree, entry),
            has_to: tree.get("to").is_some(),
            is_extended: is_extended(tree),
            ..LoginMapping::default()
        };
        let last = login.steps.last_mut()?;
        entry.call = Some(last.call.clone());
        for (key, value) in tree.members() {
            let place = at.child(key);
            match key.as_ref() {
                TOKEN => self.add_output(last, TOKEN, value, place),
                "send" => {
                    self.check_keys(value, &place, &keys::LOGIN_SEND);
                    login.sends = self.login_parameters(value, &place);
                }
                "expires" => login.expires = self.text(value, &place).unwrap_or_default(),
                "expired" => {
                    login.expired = self.responses(value, &place, "the session has expired")
                }
                "logout" => login.logout = self.login_step(value, &place, (&keys::LOGOUT, entry)),
                _ => {}
            }
        }
        Some(login)
    }

    fn login_steps(&mut self, tree: &Tree, entry: &AuthMapping) -> Vec<LoginStep> {
        let at = &entry.position;
        let Some(steps) = tree.get("steps") else {
            for keys in [
                &["token", "names", "body", "undocumented"],
                &REQUEST_KEYS[..],
                &SESSION_KEYS,
            ] {
                self.needs(keys, "call", tree, at);
            }
            let only = entry.call.clone().map(|call| LoginStep {
                undocumented: entry.undocumented,
                url: entry.token_url.clone(),
                ..self.login_request(tree, at, call)
            });
            return Vec::from_iter(only);
        };
        let own = ["call", "token_url", "body"]
            .into_iter()
            .chain(REQUEST_KEYS);
        for key in own.filter(|key| tree.get(key).is_some()) {
            let because = format!("each step is a request of its own; move `{key}` into a step");
            self.contradiction(("steps", key), &because, at);
        }
        if steps.elements().is_empty() {
            self.reject(
                &at.child("steps"),
                steps,
                "a list of requests, each with a `call`",
            );
        }
        let steps = Vec::from_iter(steps.elements_at(&at.child("steps")));
        let steps = steps.into_iter();
        steps
            .filter_map(|(step, place)| self.login_step(step, &place, (&keys::LOGIN_STEP, entry)))
            .collect()
    }

    /// A request with the keys of `block`, or only its `call`.
    fn login_step(
        &mut self,
        tree: &Tree,
        at: &Position,
        (block, entry): (&keys::Block, &AuthMapping),
    ) -> Option<LoginStep> {
        use keys::LogoutKey as Key;
        let mut call = tree.as_str().and_then(|_| self.placed(tree, at.clone()));
        let (mut undocumented, mut url) = (entry.undocumented, None);
        if call.is_none() {
            self.check_keys(tree, at, block);
        }
        for (key, value, place) in stated::<Key>(tree, at) {
            match key {
                Key::Call => call = self.placed(value, place),
                Key::Undocumented => undocumented = self.flag(value, &place),
                Key::TokenUrl => url = self.token_url(value, &place),
                // Read with the request.
                Key::Body | Key::Form => {}
            }
        }
        let Some(call) = call else {
            self.reject(at, tree, "a request such as `{call: POST /sessions}`");
            return None;
        };
        let mut step = self.login_request(tree, at, call);
        (step.undocumented, step.url) = (undocumented, url);
        if let Some(token) = tree.get(TOKEN) {
            self.add_output(&mut step, TOKEN, token, at.child(TOKEN));
        }
        Some(step)
    }

    fn login_request(&mut self, tree: &Tree, at: &Position, call: Placed<String>) -> LoginStep {
        let mut step = LoginStep {
            position: at.clone(),
            call,
            undocumented: false,
            url: None,
            parameters: self.login_parameters(tree, at),
            body: tree
                .get("body")
                .map(|body| self.login_body(body, &at.child("body"))),
            is_form: tree
                .get("form")
                .map(|form| self.flag(form, &at.child("form"))),
            outputs: BTreeMap::new(),
        };
        let (outputs, at) = (
            tree.get("outputs").unwrap_or(&Tree::Null),
            at.child("outputs"),
        );
        for (name, output) in self.entries_of(outputs, &at, "a map from names to outputs") {
            self.add_output(&mut step, name, output, at.child(name));
        }
        step
    }

    fn login_body(&mut self, tree: &Tree, at: &Position) -> String {
        let is_valid = match tree {
            Tree::Object(_) | Tree::Array(_) => true,
            Tree::String(text) => !text.starts_with("{\""),
            _ => false,
        };
        if !is_valid {
            let wanted = "an object such as `{user: \"{username}\", password: \"{password}\"}`, or a string of XML or plain text";
            self.reject(at, tree, wanted);
        }
        tree.to_json()
    }

    fn login_parameters(&mut self, tree: &Tree, at: &Position) -> BTreeMap<String, String> {
        let mut all = BTreeMap::new();
        for (key, value) in tree.members() {
            let place = at.child(key);
            let (kind, templates) = match key.as_ref() {
                "headers" => ("header", self.headers(value, &place)),
                "cookies" => ("cookie", self.cookies(value, &place)),
                "query" => ("query", self.texts(value, &place)),
                "basic" => {
                    all.extend(
                        self.basic(value, &place)
                            .map(|pair| (key.to_string(), pair)),
                    );
                    continue;
                }
                _ => continue,
            };
            let templates = templates.into_iter();
            all.extend(templates.map(|(name, text)| (format!("{kind}:{name}"), text)));
        }
        all
    }

    fn basic(&mut self, tree: &Tree, at: &Position) -> Option<String> {
        let template = tree.as_str().filter(|text| text.contains(':'));
        if template.is_none() {
            let wanted = "two values with a colon between them, such as \"{username}:{password}\"";
            self.reject(at, tree, wanted);
        }
        template.map(str::to_owned)
    }

    fn add_output(&mut self, step: &mut LoginStep, name: &str, tree: &Tree, position: Position) {
        if !crate::naming::is_legal(name) || step.outputs.contains_key(name) {
            let wanted = "under a name of its own, of lower-case letters, digits and underscores";
            self.reject(&position, &Tree::String(name.into()), wanted);
        }
        let value = self.login_output(tree, &position);
        step.outputs
            .insert(name.to_owned(), Placed { value, position });
    }

    fn login_output(&mut self, tree: &Tree, at: &Position) -> LoginOutput {
        use keys::LoginOutputKey as Key;
        let mut output = LoginOutput::default();
        if let Some(from) = tree.as_str() {
            from.clone_into(&mut output.from);
            return output;
        }
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::From => output.from = self.text(value, &place).unwrap_or_default(),
                Key::Pattern => output.pattern = self.text(value, &place).unwrap_or_default(),
                Key::UrlEncoded => output.url_encoded = self.flag(value, &place),
            }
        }
        output
    }
}

fn is_extended(entry: &Tree) -> bool {
    entry
        .members()
        .iter()
        .any(|(key, value)| match key.as_ref() {
            TOKEN => value
                .as_str()
                .is_none_or(|from| from.starts_with("cookie:")),
            "body" => !matches!(value, Tree::Object(_)),
            "token_url" => true,
            key => is_key(key),
        })
}

impl LoginMapping {
    /// The cookies that are outputs.
    pub fn cookies(&self) -> impl Iterator<Item = &str> {
        let outputs = self.steps.iter().flat_map(|step| step.outputs.values());
        outputs.filter_map(|output| output.value.cookie())
    }

    /// Where a session is sent, apart from its token.
    pub fn carriers(&self) -> impl Iterator<Item = Carrier> {
        let named = |location, name: &str| Carrier::Named(location, name.to_owned());
        let sent = self
            .sends
            .keys()
            .map(move |place| match place.split_once(':') {
                Some(("header", name)) => named(KeyLocation::Header, name),
                Some(("query", name)) => named(KeyLocation::Query, name),
                Some((_, name)) => named(KeyLocation::Cookie, name),
                None => named(KeyLocation::Header, "Authorization"),
            });
        sent.chain(
            self.cookies()
                .map(move |name| named(KeyLocation::Cookie, name)),
        )
    }
}
