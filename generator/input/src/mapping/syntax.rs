//! Migrates a mapping of an earlier `version` to today's syntax. No later code sees the number.
//!
//! | Before version | Line | Meant | Is read as |
//! | --- | --- | --- | --- |
//! | 4 | `unwrap: a.b` or `wrap: a.b` beside `undocumented` | One property | `/a.b` |
//! | 4 | `query: {fields: "{edges}"}` | This text, unless `edges` is an attribute | `\{edges}`, unless it is one |
//! | 6 | `names: {username: a.b}` or `fields: {a.b: c}` in a login | One property, unless the document has the path | `/a.b`, unless it has |
//! | 7 | `token: a.b` in a login of one `POST` | One property | `/a.b` |

use super::{LoginMapping, Mapping, OperationMapping};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::source::{Position, property_path};
use tfsdk_conventions::placeholder;
use tfsdk_conventions::suggestion::Suggestion;

/// The `version` of today's syntax. It rises only when a key changes its meaning, with a step in [`migrate`].
pub const VERSION: u8 = 7;

pub(super) fn migrate(mapping: &mut Mapping, version: u8, sink: &mut Sink) {
    if version < 4 {
        mapping.keep_braces(|_| true);
        visit_undocumented_paths(mapping, |path, position| {
            let written = path.clone();
            if make_one_step(path) {
                sink.push(one_step_warning(&written, position));
            }
        });
    }
    if version < 6 {
        for entry in mapping.provider.auth.values_mut() {
            entry.nests_only_documented = true;
        }
    }
    if version < 7 {
        mapping
            .provider
            .hooks
            .logins
            .values_mut()
            .for_each(keep_token_property);
    }
}

impl Mapping {
    /// Gives a line its earlier meaning if `is_in_lock` finds that in an existing provider's requests, as the pointer
    /// `/a.b` or the constant `{edges}`. A mapping need not state the version that it was written for.
    pub fn keep_locked_meanings(&mut self, is_in_lock: impl Fn(&str) -> bool) {
        self.keep_braces(&is_in_lock);
        visit_undocumented_paths(self, |path, _| {
            if path.contains(['.', '[']) && is_in_lock(&format!("/{path}")) {
                make_one_step(path);
            }
        });
    }

    /// Only lowering knows the attributes, so it finishes this step.
    fn keep_braces(&mut self, may_be_text: impl Fn(&str) -> bool) {
        let mark = |call: &mut OperationMapping| {
            let values = [&call.query, &call.headers, &call.cookies];
            let texts = values.into_iter().flat_map(|all| all.values());
            let names =
                texts.filter_map(|text| placeholder::address(text).filter(|_| may_be_text(text)));
            call.texts_in_braces.extend(names.map(str::to_owned));
        };
        self.visit_calls(mark);
    }
}

/// Visits each `wrap` and `unwrap` beside `undocumented`, with its position.
fn visit_undocumented_paths(mapping: &mut Mapping, mut visit: impl FnMut(&mut String, &Position)) {
    mapping.visit_calls(|call| {
        for (key, path) in [("wrap", &mut call.wrap), ("unwrap", &mut call.unwrap)] {
            if let Some(path) = path.as_mut().filter(|_| call.undocumented) {
                visit(path, &call.position.child(key));
            }
        }
    });
    let of_resources = mapping
        .resources
        .values_mut()
        .flat_map(|entry| &mut entry.envelope);
    for envelope in of_resources.chain(&mut mapping.defaults.envelope) {
        if envelope.undocumented {
            visit(&mut envelope.unwrap, &envelope.position);
        }
    }
}

/// Turns `a.b` into `/a.b`. Returns whether that changes its meaning.
fn make_one_step(path: &mut String) -> bool {
    let is_ambiguous = property_path::is_ambiguous(path) && !path.contains(['{', '*']);
    if is_ambiguous {
        path.insert(0, '/');
    }
    is_ambiguous
}

/// Such a line may also be new, and copied from the manual or from a suggestion.
fn one_step_warning(path: &str, position: &Position) -> Diagnostic {
    let line = Suggestion::at(position.pointer.parent().segments())
        .set(&position.pointer.last(), property_path::pointer(path));
    let message =
        format!("before version 4, `{path}` beside `undocumented` is the name of one property");
    let help = format!("for a path, write {line}; for one property, put a `/` before its name");
    Diagnostic::warning(Code::MappingValue, message)
        .at(position, "")
        .help(help)
}

fn keep_token_property(login: &mut LoginMapping) {
    let [step] = &mut login.steps[..] else { return };
    let call = &step.call.value;
    let is_plain = !login.is_extended && !call.starts_with("GET ") && !call.contains('{');
    if let Some(token) = step.outputs.get_mut("token")
        && is_plain
        && !token.value.from.starts_with("header:")
    {
        make_one_step(&mut token.value.from);
    }
}
