//! Validates the operations of a model: every path parameter, query argument and body placeholder must refer to an
//! existing attribute of a suitable type.

use super::findings::{Findings, type_words};
use super::placeholder_path::{Unresolved, selected};
use crate::mapping::OperationMapping;
use crate::model::{Argument, AttributeMap, Body, Kind, Operation, set_of_element};
use tfsdk_conventions::Template;
use tfsdk_conventions::placeholder::{self, ElementEdit};

/// Adds to `findings` each reference of `operation` that does not resolve in `attributes`. `owner` is the type's name,
/// and `key` the mapping key of the operation, such as `create`.
pub(super) fn check(
    owner: &str,
    key: &str,
    operation: &Operation,
    attributes: &AttributeMap,
    findings: &mut Findings,
) {
    let call = operation.call();
    if !operation.path.starts_with('/') {
        findings.add(
            owner,
            key,
            &format!("the path of `{call}` does not start with `/`"),
        );
    }
    let Some(parameters) = parameters(&operation.path) else {
        findings.add(owner, key, &format!("the braces of `{call}` do not match"));
        return;
    };
    for parameter in &parameters {
        match operation.path_parameters.get(*parameter) {
            None => {
                let what = format!("no attribute supplies `{{{parameter}}}` of `{call}`");
                let line = call.replace(&format!("{{{parameter}}}"), "{ATTRIBUTE}");
                let fix = format!(
                    "to name one, write the operation as `{line}`; `extra: true` adds an argument"
                );
                let fix = findings.file.is_none().then_some(fix);
                findings.add_with_fix(owner, key, &what, fix.as_deref());
            }
            Some(name) => require_scalar((owner, key), &call, name, attributes, findings),
        }
    }
    for parameter in operation.path_parameters.keys() {
        if !parameters.contains(&parameter.as_str()) {
            findings.add(
                owner,
                key,
                &format!("`{call}` has no parameter `{parameter}`"),
            );
        }
    }
    for name in operation.arguments().filter_map(Argument::attribute) {
        require_attribute((owner, key), &call, name, attributes, findings);
    }
    for name in &operation.always {
        require_attribute((owner, key), &call, name, attributes, findings);
    }
    match &operation.body {
        Body::Only(names) => {
            for name in names {
                require_attribute((owner, key), &call, name, attributes, findings);
                require_top_level((owner, key), &call, name, findings);
            }
        }
        Body::Fixed(text) => {
            for name in
                placeholder::in_template(text).filter(|one| ElementEdit::parse(one).is_some())
            {
                require_attribute((owner, key), &call, name, attributes, findings);
            }
            for name in placeholder::in_template(text).filter(|name| set_of_element(name).is_none())
            {
                if let Err(why) = selected(name, attributes) {
                    let what = format!("the body of `{call}` refers to `{{{name}}}`, {why}");
                    findings.add_with_fix(owner, key, &what, why.fix().as_deref());
                }
            }
        }
        _ => {}
    }
    for name in operation.among.values() {
        require_scalar((owner, key), &call, name, attributes, findings);
    }
    let inner = attributes
        .values()
        .flat_map(|one| [&one.wire, &one.sent_at])
        .chain(operation.among.keys());
    let pointers = [&operation.wraps, &operation.unwraps]
        .into_iter()
        .chain(inner.filter(|_| key == "create"));
    for name in pointers.flat_map(|pointer| placeholder::in_pointer(pointer)) {
        if let Err(why) = selected(name, attributes) {
            let what = format!("a property path of `{call}` refers to `{{{name}}}`, {why}");
            findings.add(owner, key, &what);
        }
    }
    if let Some(whole) = &operation.content {
        require_scalar((owner, key), &call, whole.attribute(), attributes, findings);
    }
    let pointer = &operation.unwraps;
    if !pointer.is_empty() && !pointer.starts_with('/') {
        findings.add(
            owner,
            key,
            &format!("`{pointer}` of `{call}` is not a JSON pointer"),
        );
    }
}

/// The runtime sends the listed attributes whole, so it would never send a nested one.
fn require_top_level((owner, key): (&str, &str), call: &str, name: &str, findings: &mut Findings) {
    let Some((outer, _)) = name.split_once('.').filter(|_| findings.file.is_none()) else {
        return;
    };
    let lists_it = |entry: &OperationMapping| matches!(&entry.body, Some(Body::Only(names)) if names.iter().any(|one| one == name));
    if findings.mapping().calls().any(lists_it) {
        let what = format!(
            "the `body` of `{call}` lists `{name}`, but a list takes only top-level attributes"
        );
        let fix = format!("list `{outer}`, or write a template with `\"{{{name}}}\"`");
        findings.add_with_fix(owner, key, &what, Some(&fix));
    }
}

fn require_scalar(
    (owner, key): (&str, &str),
    call: &str,
    name: &str,
    attributes: &AttributeMap,
    findings: &mut Findings,
) {
    match require_attribute((owner, key), call, name, attributes, findings).as_ref() {
        None
        | Some(Kind::String | Kind::Scalar(_) | Kind::Integer | Kind::Number | Kind::Boolean) => {}
        Some(other) => findings.add(
            &format!("{owner}.{name}"),
            key,
            &format!(
                "`{call}` needs it as a scalar, but it is {}",
                type_words(other)
            ),
        ),
    }
}

/// The type of the attribute `name` that `call` needs. Reports an error if there is none.
pub(super) fn require_attribute(
    (owner, key): (&str, &str),
    call: &str,
    name: &str,
    attributes: &AttributeMap,
    findings: &mut Findings,
) -> Option<Kind> {
    if let Some((list, _, member)) = ElementEdit::parse(name) {
        let address = format!("{list}.{member}");
        let address = address.trim_end_matches('.');
        let found = attributes.find(address).map(|one| one.kind.clone());
        if found.is_none() {
            let what = format!("`{call}` needs this attribute, but it is ignored or missing");
            findings.add(&format!("{owner}.{address}"), "ignore", &what);
        }
        return found;
    }
    if let Some(set) = set_of_element(name).and_then(|set| attributes.get(set))
        && let Kind::Set(element) | Kind::List(element) = &set.kind
    {
        return Some(Kind::clone(element));
    }
    let found = selected(name, attributes);
    match &found {
        Ok(_) => {}
        Err(Unresolved::NoAttribute(_)) if !findings.is_misspelled(owner, name) => findings.add(
            &format!("{owner}.{name}"),
            "ignore",
            &format!("`{call}` needs this attribute, but it is ignored or missing"),
        ),
        Err(why) => {
            let what = format!("`{call}` refers to `{{{name}}}`, {why}");
            findings.add_with_fix(owner, key, &what, why.fix().as_deref());
        }
    }
    found.ok()
}

/// The parameters of a path; `None` if its braces do not match.
fn parameters(path: &str) -> Option<Vec<&str>> {
    let template = Template::new(path);
    // `{name+}` may span several segments.
    let names = template
        .parameters()
        .map(|name| name.strip_suffix('+').unwrap_or(name));
    template.is_well_formed().then(|| names.collect())
}
