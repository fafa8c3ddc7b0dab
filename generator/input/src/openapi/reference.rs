//! Resolves `$ref`: within a file, to neighbouring files, and to URLs where that is allowed.
//!
//! A reference without a target is a warning, and only the referenced item is lost. A target that exists but cannot be
//! read or fetched is an error: a network failure must not change a provider.

pub(super) mod anchor;

use super::{Api, Dialect};
use crate::diagnostic::{Code, Diagnostic, Severity, Sink, surely};
use crate::source::{Destination, Pointer, Position, Sources, Tree, destination};

/// Nobody refers further than this on purpose.
const LONGEST_CHAIN: usize = 256;

/// The consequence of a dangling reference to a schema.
pub const ANY_VALUE: &str = "read as any JSON value";

/// Follows the `$ref` of the node at `position` by one step; `None` if it has none.
///
/// # Errors
/// The reference cannot be resolved.
pub fn step(
    api: &Api,
    position: &Position,
    node: &Tree,
) -> Option<Result<Position, Box<Diagnostic>>> {
    if let Some(reference) = node.get("$ref") {
        return Some(target(api, position, reference.as_str()?));
    }
    let reference = node.get("$dynamicRef")?.as_str()?;
    if is_overridden(api, position.file, reference) {
        let message = format!(
            "several schemas declare the `$dynamicAnchor` of `{reference}`, and dynamic scopes are not supported"
        );
        let warning = Diagnostic::warning(Code::Unread, message)
            .at_value(&position.child("$dynamicRef"), "referred to here")
            .help(
                "use an overlay to give each use of the generic schema a copy with a plain `$ref`",
            );
        return Some(Err(Box::new(warning)));
    }
    Some(target(api, position, reference))
}

/// Whether the target of a `$dynamicRef` in `file` depends on the schema that uses it.
fn is_overridden(api: &Api, file: usize, reference: &str) -> bool {
    let Some((_, name)) = reference.split_once('#') else {
        return false;
    };
    let declares = |file, number| api.anchor(file, &anchor::dynamic(name, number)).is_some();
    let mut others = api.documents.iter().filter(|other| **other != file);
    let is_in_other = declares(file, 1) && others.any(|other| declares(*other, 1));
    is_in_other || declares(file, 2)
}

/// The sections of `components` that do not hold schemas, with the words for messages.
const NON_SCHEMAS: [(&str, &str); 10] = [
    ("callbacks", "callbacks"),
    ("examples", "an example"),
    ("headers", "a header"),
    ("links", "a link"),
    ("mediaTypes", "a media type"),
    ("parameters", "a parameter"),
    ("pathItems", "a path"),
    ("requestBodies", "a request body"),
    ("responses", "a response"),
    ("securitySchemes", "a security scheme"),
];

/// Describes `target` for a message, if it is not a schema.
pub(super) fn no_schema(api: &Api, target: &Position) -> Option<&'static str> {
    let file = api.sources.file(target.file);
    match file.at(&target.pointer)? {
        Tree::Object(_) | Tree::Boolean(_) => {}
        Tree::Array(_) => return Some("a list"),
        _ => return Some("a scalar"),
    }
    let segments: Vec<String> = target.pointer.segments().collect();
    match segments.as_slice() {
        [] => file.tree.get("paths").map(|_| "the whole document"),
        [first, ..] if is_named_schema(&file.tree, first) => None,
        [components, part, _] if components == "components" => {
            let mut others = NON_SCHEMAS.iter();
            others.find(|(key, _)| key == part).map(|(_, words)| *words)
        }
        // A parameter of 2.0 is read as a schema.
        [responses, _] if responses == "responses" => Some("a response"),
        [paths, _] if paths == "paths" => Some("a path"),
        [paths, _, _] if paths == "paths" => Some("an operation"),
        [first] if ["components", "definitions", "info", "paths"].contains(&first.as_str()) => {
            Some("a section of the document")
        }
        _ => None,
    }
}

/// Whether a file of schemas has one of this name, such as `definitions` or `info`.
fn is_named_schema(file: &Tree, name: &str) -> bool {
    let is_document = file.get("openapi").or(file.get("swagger")).is_some();
    // In a section, each member is an object, and `properties` would be a schema.
    let is_keyword = |(key, value): &(std::sync::Arc<str>, Tree)| match &**key {
        "type" | "$ref" | "allOf" | "oneOf" | "anyOf" | "enum" => value.members().is_empty(),
        "properties" => value
            .members()
            .iter()
            .all(|(_, one)| one.as_str().is_none()),
        _ => false,
    };
    !is_document
        && file
            .get(name)
            .is_some_and(|one| one.members().iter().any(is_keyword))
}

/// Follows all references from `position`.
///
/// # Errors
/// A reference cannot be resolved, or the chain is a cycle or too long.
pub fn resolve(api: &Api, position: &Position) -> Result<Position, Box<Diagnostic>> {
    let mut here = position.clone();
    // An earlier step of the chain, which a cycle reaches again (Brent's algorithm).
    let mut mark = None;
    for count in 1..=LONGEST_CHAIN {
        let file = api.sources.file(here.file);
        let Some(node) = file.at(&here.pointer) else {
            return Ok(here);
        };
        match step(api, &here, node) {
            None => return Ok(here),
            Some(next) => here = next?,
        }
        if mark.as_ref() == Some(&here) {
            let message = "this `$ref` leads to a cycle of references";
            let help = "replace one `$ref` of the cycle with a definition";
            return Err(endless(position, message, help));
        }
        if count >= 8 && count.is_power_of_two() {
            mark = Some(here.clone());
        }
    }
    let message = format!("this `$ref` starts a chain of more than {LONGEST_CHAIN} references");
    let help = "refer to the final target directly";
    Err(endless(position, &message, help))
}

/// `position`, and each position that its references lead through.
pub fn steps(api: &Api, position: &Position) -> Vec<Position> {
    let mut steps = vec![position.clone()];
    while let Some(here) = steps.last()
        && steps.len() <= LONGEST_CHAIN
    {
        let file = api.sources.file(here.file);
        let node = file.at(&here.pointer);
        match node.and_then(|node| step(api, here, node)) {
            Some(Ok(next)) if !steps.contains(&next) => steps.push(next),
            _ => break,
        }
    }
    steps
}

/// Resolves a value of a discriminator's `mapping`: a schema name or a reference.
pub fn named(api: &Api, place: &Position, name: &str) -> Option<Position> {
    let file = api.sources.file(place.file);
    let kept = [&["components", "schemas"][..], &["definitions"]];
    let kept = kept.into_iter().find_map(|kept| {
        let kept = kept.iter().chain([&name]);
        let pointer = kept.fold(Pointer::root(), |pointer, segment| pointer.child(segment));
        file.at(&pointer).map(|_| pointer)
    });
    if let Some(pointer) = kept {
        return Some(Position {
            file: place.file,
            pointer,
        });
    }
    // A plain word is no file.
    let refers = name.contains(['#', '/', '.']);
    refers.then(|| target(api, place, name).ok()).flatten()
}

fn endless(position: &Position, message: &str, help: &str) -> Box<Diagnostic> {
    Box::new(
        Diagnostic::warning(Code::UnresolvedReference, message)
            .at_value(&position.child("$ref"), "starts here")
            .help(help),
    )
}

fn problem(position: &Position, code: Code, message: String, help: &str) -> Box<Diagnostic> {
    Box::new(
        Diagnostic::error(code, message)
            .at_value(&position.child("$ref"), "referred to here")
            .help(help),
    )
}

fn dangling(position: &Position, message: String, help: &str) -> Box<Diagnostic> {
    let mut warning = problem(position, Code::UnresolvedReference, message, help);
    warning.severity = Severity::Warning;
    warning
}

/// Labels the warning about a dangling reference with its consequence.
pub fn with_consequence(mut diagnostic: Diagnostic, consequence: &str) -> Diagnostic {
    if let (Severity::Warning, Some(label)) = (diagnostic.severity, diagnostic.labels.first_mut()) {
        consequence.clone_into(&mut label.text);
    }
    diagnostic
}

/// Like [`resolve`], and reports a failure with its consequence.
pub fn resolve_or_report(
    api: &Api,
    position: &Position,
    consequence: &str,
    sink: &mut Sink,
) -> Option<Position> {
    resolve(api, position)
        .map_err(|failure| sink.push(with_consequence(*failure, consequence)))
        .ok()
}

/// Finds the schema whose `$id`, or the document whose `$self`, is the URI `name`, which need not be its location.
fn find_by_uri(api: &Api, position: &Position, name: &str) -> Option<Position> {
    let find = |uri: &str| {
        let key = anchor::address(uri);
        let mut files = std::iter::once(position.file).chain(api.documents.iter().copied());
        files.find_map(|file| {
            let pointer = api.anchor(file, &key)?;
            Some(Position { file, pointer })
        })
    };
    if !std::iter::once(&position.file)
        .chain(&api.documents)
        .any(|file| api.has_anchors(*file))
    {
        return None;
    }
    let base = anchor::base_at(&api.sources.file(position.file), &position.pointer);
    let resolved = base.and_then(|base| base.join(name).ok());
    resolved
        .and_then(|uri| find(uri.as_str()))
        .or_else(|| find(name))
}

/// The target of `fragment` in the schema `resource`, which has an `$id`.
fn in_resource(api: &Api, resource: &Position, fragment: &str) -> Option<Position> {
    let file = api.sources.file(resource.file);
    let inner = Pointer::from_fragment(fragment);
    let pointer = if fragment.is_empty() || fragment.starts_with('/') {
        let segments = inner.segments();
        segments.fold(resource.pointer.clone(), |place, segment| {
            place.child(&segment)
        })
    } else {
        anchor::within(
            file.at(&resource.pointer)?,
            &resource.pointer,
            inner.as_str(),
        )?
    };
    file.at(&pointer)?;
    Some(Position {
        file: resource.file,
        pointer,
    })
}

/// The embedded schema with an `$id` to which a reference of only a `fragment` is relative. Many documents refer from
/// there to `#/components`, which is then the document's.
fn own_resource(api: &Api, position: &Position, fragment: &str) -> Option<Position> {
    if api.dialect != Dialect::V31 || fragment.starts_with("/components/") {
        return None;
    }
    let file = api.sources.file(position.file);
    let pointer = anchor::resource_around(&file, &position.pointer)?;
    let is_embedded = pointer != Pointer::root();
    is_embedded.then_some(Position {
        file: position.file,
        pointer,
    })
}

/// Loads the other file or URL that a reference names.
fn load_external(api: &Api, position: &Position, name: &str) -> Result<usize, Box<Diagnostic>> {
    let problem = |code, message, help: &str| problem(position, code, message, help);
    let base = api.sources.file(position.file);
    let read = match destination(&base, name) {
        Destination::FileUrl => {
            return Err(problem(
                Code::RemoteReference,
                format!("`{name}` is a `file:` URL, which is not supported"),
                "write a relative path, without `file:`",
            ));
        }
        Destination::Wrong(words) => {
            return Err(problem(
                Code::UnresolvedReference,
                format!("`$ref` is not a valid URL: {words}"),
                "correct it, or write a relative path",
            ));
        }
        Destination::Remote(url) => api.sources.fetch(&url, Some(position.file)),
        Destination::File(path) => {
            let roots = &api.documents;
            if !roots.iter().any(|root| api.sources.may_refer(*root, &path)) {
                return Err(problem(
                    Code::ReferenceOutside,
                    format!("`{name}` is outside the folder of the document"),
                    "put the file below that folder, or allow a folder above both with `--ref-root FOLDER`",
                ));
            }
            api.sources.read_file(&path)
        }
    };
    read.map_err(|error| match error.code {
        // This error already points into the invalid file.
        Code::Syntax => error,
        Code::RemoteReference => problem(
            Code::RemoteReference,
            error.message.clone(),
            error.help.as_deref().unwrap_or_default(),
        ),
        _ => match destination(&base, name) {
            Destination::File(path) if Sources::is_missing(&path) => dangling(
                position,
                error.message.clone(),
                "check the reference, or put the file there",
            ),
            _ => problem(
                Code::UnresolvedReference,
                error.message.clone(),
                error.help.as_deref().unwrap_or_default(),
            ),
        },
    })
}

fn target(api: &Api, position: &Position, reference: &str) -> Result<Position, Box<Diagnostic>> {
    let (document, fragment) = reference.split_once('#').unwrap_or((reference, ""));
    let (named, own) = match document {
        "" => (None, own_resource(api, position, fragment)),
        uri => (find_by_uri(api, position, uri), None),
    };
    let resource = named.as_ref().or(own.as_ref());
    if let Some(found) = resource.and_then(|resource| in_resource(api, resource, fragment)) {
        return Ok(found);
    }
    let file = match &named {
        Some(schema) => schema.file,
        None if document.is_empty() => position.file,
        None => load_external(api, position, document)?,
    };
    let mut pointer = Pointer::from_fragment(fragment);
    if let Some(schema) = named
        && (fragment.is_empty() || fragment.starts_with('/'))
    {
        let inside = pointer.segments();
        pointer = inside.fold(schema.pointer, |place, segment| place.child(&segment));
    }
    let found = api.sources.file(file);
    if !fragment.is_empty() && !fragment.starts_with('/') {
        match api.anchor(file, pointer.as_str()) {
            Some(place) => pointer = place,
            None => {
                return Err(dangling(
                    position,
                    format!("`{reference}` cannot be resolved"),
                    "write a JSON pointer that begins with `#/`, or give a schema this `$anchor`",
                ));
            }
        }
    }
    if found.at(&pointer).is_none() {
        return Err(dangling(
            position,
            format!("`{reference}` cannot be resolved"),
            &nearest(&found.tree, &pointer),
        ));
    }
    Ok(Position { file, pointer })
}

/// The help for an unresolved pointer.
fn nearest(tree: &Tree, pointer: &Pointer) -> String {
    let segments: Vec<String> = pointer.segments().collect();
    let Some((last, parents)) = segments.split_last() else {
        return "write the name of a schema after `#/components/schemas/`".to_owned();
    };
    let parent = parents
        .iter()
        .fold(Pointer::root(), |pointer, segment| pointer.child(segment));
    let siblings = tree.at(&parent).map(Tree::members).unwrap_or_default();
    surely(siblings.iter().map(|(name, _)| name), last).map_or_else(
        || format!("define `#{pointer}`, or correct the reference"),
        |name| format!("did you mean `#{}`?", parent.child(name)),
    )
}
