//! Prints the code for a resource's hooks, which are hand-written functions that the runtime calls at points such as
//! `before_create`: their registration, a stub file, and typed keys for the attributes.

use super::expression::{call, string};
use super::layout::right_side;
use crate::model;
use crate::view::{HookView, KeyView, KeysView, ObjectsView, name};

/// The function of an attribute's hook: `validate_spec_port`.
pub fn function_name(point: &str, address: &str) -> String {
    format!("{point}_{}", address.replace('.', "_"))
}

/// Whether the resource has a `HOOKS`. Validators and plan modifiers are in its layout instead.
pub fn are_declared(resource: &model::Resource) -> bool {
    let point = |hook: &String| {
        hook.split_once('.')
            .is_some_and(|(point, _)| model::NESTED_HOOKS.contains(&point))
    };
    !resource.hooks.iter().all(point)
}

/// The hook points that apply to the whole resource, and not to one attribute.
fn resource_points(resource: &model::Resource) -> impl Iterator<Item = &str> {
    let places = resource.hooks.iter().map(String::as_str);
    places.filter(|place| !place.contains('.'))
}

/// The right side of `HOOKS`, if there are any. The compiler quotes the line of a function that is
/// missing or has another signature, so each line names the file to change.
pub fn hooks(module: &str, resource: &model::Resource) -> Option<String> {
    if !are_declared(resource) {
        return None;
    }
    let (path, hint) = (
        format!("crate::hooks::{module}"),
        format!(" // Define it in src/hooks/{module}.rs."),
    );
    let mut lines = Vec::new();
    for place in resource_points(resource) {
        lines.push((format!(".{place}({path}::{place})"), hint.as_str()));
    }
    for of in ["encode", "decode"] {
        let names = resource.hooked_attributes(of);
        if !names.is_empty() {
            lines.push((format!(".{of}(&["), ""));
            for name in names {
                lines.push((format!("    ({name:?}, {path}::{of}_{name}),"), &hint));
            }
            lines.push(("])".to_owned(), ""));
        }
    }
    lines.last_mut()?.0.push(';');
    let lines = lines
        .iter()
        .map(|(code, hint)| format!("\n    {code}{hint}"));
    Some(format!(" hooks(){}", String::from_iter(lines)))
}

impl HookView {
    /// The functions of this stub that `code` lacks, with the imports that they need. It goes by
    /// words alone, which is enough for a warning.
    pub fn missing_from(&self, code: &str) -> Option<String> {
        let present = words(code);
        let is_declared = |name: &str| present.windows(2).any(|pair| pair == ["fn", name]);
        let is_exported = |name: &str| {
            let mut exports = code
                .split("\npub use ")
                .skip(1)
                .filter_map(|rest| rest.split(';').next());
            exports.any(|export| export.contains('*') || words(export).contains(&name))
        };
        let missing = self.functions.iter().filter(|function| {
            matches!(words(function)[..], ["pub", "fn", name, ..] if !is_declared(name) && !is_exported(name))
        });
        let functions = Vec::from_iter(missing.cloned()).join("\n\n");
        let mut types = words(&self.types);
        types.retain(|name| words(&functions).contains(name) && !present.contains(name));
        let imports = types
            .iter()
            .map(|name| format!("use tfsdk_rest::hooks::{name};\n"));
        let text = format!("{}\n{functions}", String::from_iter(imports));
        (!functions.is_empty()).then(|| text.trim_start().to_owned())
    }
}

/// The identifiers and keywords outside of line comments.
fn words(code: &str) -> Vec<&str> {
    let lines = code.lines().filter_map(|line| line.split("//").next());
    let all = lines.flat_map(|line| line.split(|one: char| !one.is_alphanumeric() && one != '_'));
    all.filter(|word| !word.is_empty()).collect()
}

/// The stub file, with an empty function for each hook.
pub fn stub(module: &str, type_name: &str, resource: &model::Resource) -> HookView {
    let (mut types, mut functions) = (vec!["Outcome"], Vec::new());
    for place in resource_points(resource) {
        let (when, arguments, needs): (_, _, &[_]) = match place {
            "plan" => (
                "Checks or adjusts a plan. `planning.reject(KEY, WHY)` reports a wrong value.",
                &[("planning", "&mut Planning<'_>")][..],
                &["Planning"],
            ),
            "after_read" => (
                "Adjusts an object in a response before it is converted to attributes.",
                &[("object", "&mut Json"), ("known", "Known<'_>")],
                &["Json", "Known"],
            ),
            "after_delete" => (
                "After the object is deleted.",
                &[("known", "Known<'_>")],
                &["Known"],
            ),
            before => (
                match before {
                    "before_create" => "Before the create request.",
                    "before_update" => "Before the update request.",
                    "before_delete" => "Before the delete request.",
                    "before_read" => "Before the read request.",
                    "before_list" => "Before objects are listed.",
                    _ => "Before each `then` request.",
                },
                &[("call", "&mut Outgoing"), ("known", "Known<'_>")],
                &["Outgoing", "Known"],
            ),
        };
        types.extend(needs);
        functions.push(function(when, place, arguments));
    }
    for (of, side) in [("encode", "a request"), ("decode", "a response")] {
        for name in resource.hooked_attributes(of) {
            types.push("Json");
            let when = format!("Converts `{name}` in {side}.");
            let place = format!("{of}_{name}");
            functions.push(function(&when, &place, &[("value", "&mut Json")]));
        }
    }
    for address in resource.hooked_attributes("validate") {
        types.extend(["Object", "Value"]);
        let when = format!("Checks a configured value of `{address}`.");
        let arguments = [("value", "&Value"), ("config", "Object<'_>")];
        functions.push(function(
            &when,
            &function_name("validate", address),
            &arguments,
        ));
    }
    for address in resource.hooked_attributes("plan") {
        types.push("AttributePlan");
        let when = format!("Adjusts the plan of `{address}`.");
        let arguments = [("plan", "&mut AttributePlan<'_>")];
        functions.push(function(&when, &function_name("plan", address), &arguments));
    }
    types.sort_unstable();
    types.dedup();
    HookView {
        module: module.to_owned(),
        type_name: type_name.to_owned(),
        types: match types.as_slice() {
            [only] => (*only).to_owned(),
            several => format!("{{{}}}", several.join(", ")),
        },
        functions,
    }
}

fn function(when: &str, name: &str, arguments: &[(&str, &str)]) -> String {
    let given: Vec<_> = arguments
        .iter()
        .map(|(name, kind)| format!("{name}: {kind}"))
        .collect();
    let names: Vec<_> = arguments.iter().map(|(name, _)| *name).collect();
    let unused = match names.as_slice() {
        [only] => (*only).to_owned(),
        several => format!("({})", several.join(", ")),
    };
    let one_line = format!("pub fn {name}({}) -> Outcome {{", given.join(", "));
    let head = match one_line.len() <= 100 {
        true => one_line,
        false => format!(
            "pub fn {name}(\n    {},\n) -> Outcome {{",
            given.join(",\n    ")
        ),
    };
    format!("/// {when}\n{head}\n    let _ = {unused};\n    Ok(())\n}}")
}

/// The keys of the attributes of a resource.
pub fn keys(module: &str, type_name: &str, resource: &model::Resource) -> KeysView {
    let mut found = Vec::new();
    let root = Place::default();
    collect(&root, &resource.attributes, &mut found);
    let names = name::statics(found.iter().map(|(place, _)| place.path.as_str()));
    let keys = found.iter().map(|(place, kind)| {
        let name = names[place.path.as_str()].clone();
        let left = format!("pub const {name}: Key<{kind}> =");
        let path = place.path[place.from..].to_owned();
        KeyView {
            docs: (place.from > 0)
                .then(|| {
                    format!(
                        "Of an element of `{}`.",
                        place.path[..place.from - 1].to_owned()
                    )
                })
                .into_iter()
                .collect(),
            value: right_side(&left, &call("key", [string(&path)])),
            left,
        }
    });
    KeysView {
        module: module.to_owned(),
        type_name: type_name.to_owned(),
        keys: keys.collect(),
    }
}

/// An attribute's dotted path. Its key is relative to the innermost collection, and begins at the byte `from`.
#[derive(Clone, Debug, Default)]
struct Place {
    path: String,
    from: usize,
}

impl Place {
    fn child(&self, name: &str) -> Self {
        let path = match self.path.as_str() {
            "" => name.to_owned(),
            path => format!("{path}.{name}"),
        };
        Self { path, ..*self }
    }
}

fn collect(at: &Place, attributes: &model::AttributeMap, found: &mut Vec<(Place, String)>) {
    for (name, attribute) in attributes {
        if attribute.presence == model::Presence::Constant {
            continue;
        }
        let mut place = at.child(name);
        found.push((place.clone(), rust_type(&attribute.kind)));
        if let Some(object) = attribute.kind.object() {
            if !matches!(attribute.kind, model::Kind::Object(_)) {
                place.from = place.path.len() + 1;
            }
            collect(&place, object, found);
        }
    }
}

/// The Rust type of an attribute's value.
fn rust_type(kind: &model::Kind) -> String {
    use model::Kind;
    match kind {
        Kind::String | Kind::Scalar(_) | Kind::Json => "String".to_owned(),
        Kind::Integer | Kind::Number => "Number".to_owned(),
        Kind::Boolean => "bool".to_owned(),
        Kind::Dynamic => "Value".to_owned(),
        Kind::Object(_) => "Nested".to_owned(),
        Kind::List(element) => format!("Vec<{}>", rust_type(element)),
        Kind::Set(element) => format!("Set<{}>", rust_type(element)),
        Kind::Map(element) => format!("BTreeMap<String, {}>", rust_type(element)),
    }
}

/// The view of a `mod.rs`; empty without modules.
pub fn lists(modules: Vec<String>) -> Vec<ObjectsView> {
    let list = ObjectsView { modules };
    (!list.modules.is_empty())
        .then_some(list)
        .into_iter()
        .collect()
}
