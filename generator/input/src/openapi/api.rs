//! `Api`, the loaded OpenAPI documents as the rest of the generator sees them: operations, servers, security schemes,
//! and schemas that are converted on demand. A schema is identified by its `Position`, a file and a JSON pointer.

use super::operation::media_type;
use super::reference::anchor;
use super::reference::anchor::Anchors;
use super::schema::cache::{Keep, Recent};
use super::schema::composition::inheritance::{Extended, SubtypeIndex};
use super::schema::keyword::unchecked;
use super::schema::keyword::unchecked::Unchecked;
use super::{Additional, Dialect, Families, Object, Schema, SecurityScheme, Server, Shape, schema};
use crate::diagnostic::{Diagnostic, Sink};
use crate::model::Style;
use crate::source::{Pointer, Position, Sources, Tree};
use foldhash::HashMap;
use std::cell::{Cell, OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

/// The HTTP methods of operations that a provider can use.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Method {
    Get,
    Post,
    Put,
    Patch,
    Delete,
}

impl Method {
    /// As HTTP writes it.
    pub fn as_str(self) -> &'static str {
        match self {
            Method::Get => "GET",
            Method::Post => "POST",
            Method::Put => "PUT",
            Method::Patch => "PATCH",
            Method::Delete => "DELETE",
        }
    }
}

/// Vendor extensions, `x-…`, by name.
pub type Extensions = BTreeMap<String, Tree>;

#[derive(Debug)]
pub struct Api {
    pub sources: Sources,
    /// The document that names the API; of several, the first.
    pub file: usize,
    /// All documents.
    pub documents: Vec<usize>,
    pub dialect: Dialect,
    pub title: String,
    pub description: String,
    /// The servers of the first document that has any.
    pub servers: Vec<Server>,
    pub security_schemes: BTreeMap<String, SecurityScheme>,
    /// The position of each security scheme.
    pub scheme_places: BTreeMap<String, Position>,
    /// The origin of each scheme whose document has another host than the first.
    pub scheme_origins: BTreeMap<String, String>,
    /// The default security requirements; `None` if the document has none.
    pub security: Option<Vec<Vec<String>>>,
    /// Sorted by path and method.
    pub operations: Vec<Operation>,
    /// Maps a path in which the mapping has replaced a parameter by a constant to the document's original path.
    pub narrowed: BTreeMap<String, String>,
    /// How many operations at the end of `operations` have a `narrowed` path. No further types are inferred from them.
    pub withheld: usize,
    /// The `HEAD`, `OPTIONS` and `TRACE` operations, such as `HEAD /beds`.
    pub bodiless: Vec<String>,
    /// The envelope that the mapping specifies for all responses.
    pub envelope: Option<Envelope>,
    /// Vendor extensions that are understood.
    pub(super) families: Families,
    schemas: RefCell<Recent>,
    /// The combinations of schemas, by a synthetic position that no document has.
    joined: RefCell<HashMap<Position, Joined>>,
    /// The `$anchor`s of each file, collected on first use.
    anchors: RefCell<HashMap<usize, Rc<Anchors>>>,
    pub(super) work: Work,
    /// The schema keywords that the provider does not validate.
    pub(super) unchecked: RefCell<Unchecked>,
    /// Which schemas extend which, computed on first use.
    pub(super) subtypes: OnceCell<SubtypeIndex>,
    pub(super) extended: RefCell<BTreeMap<Position, Rc<Extended>>>,
    /// The schemas assumed for responses of the mapping's operations that the document does not describe.
    pub(super) assumed: RefCell<BTreeMap<Position, Position>>,
    /// The number of files that were loaded before any `$ref` was followed.
    given_files: usize,
    /// Diagnostics from converting schemas on demand.
    pub(super) found: RefCell<Vec<Diagnostic>>,
}

/// The wrapper around the object in all responses, such as `/data`.
#[derive(Clone, Debug)]
pub enum Envelope {
    /// A JSON pointer, for the responses whose schemas have it.
    Documented(String),
    /// A JSON pointer that the schemas omit: they describe only the object inside.
    Undocumented(String),
}

impl Api {
    pub(super) fn new(sources: Sources, file: usize, dialect: Dialect) -> Self {
        let source = sources.file(file);
        let text = |name: &str| {
            source
                .tree
                .get("info")
                .and_then(|info| info.get(name))
                .and_then(Tree::as_str)
                .unwrap_or_default()
                .to_owned()
        };
        Self {
            title: text("title"),
            description: text("description"),
            given_files: sources.count(),
            sources,
            file,
            documents: vec![file],
            dialect,
            servers: Vec::new(),
            security_schemes: BTreeMap::new(),
            scheme_places: BTreeMap::new(),
            scheme_origins: BTreeMap::new(),
            security: super::document::security::requirements(&source.tree),
            operations: Vec::new(),
            bodiless: Vec::new(),
            envelope: None,
            families: Families::new(),
            schemas: RefCell::default(),
            joined: RefCell::default(),
            anchors: RefCell::default(),
            work: Work::default(),
            unchecked: RefCell::default(),
            subtypes: OnceCell::new(),
            extended: RefCell::default(),
            assumed: RefCell::default(),
            narrowed: BTreeMap::new(),
            withheld: 0,
            found: RefCell::default(),
        }
    }

    pub fn into_sources(self) -> Sources {
        self.sources
    }

    /// The schema at `position`, references followed and `allOf` merged.
    pub fn schema(&self, position: &Position) -> Rc<Schema> {
        if let Some(schema) = self.cached(position) {
            return schema;
        }
        self.work.steps.set(0);
        let cuts = self.work.cuts.get();
        let schema = schema::read_uncached(self, position, &mut Vec::new());
        let keep = match self.work.cuts.get() == cuts {
            true => Keep::Lately,
            false => Keep::Always,
        };
        self.remember(position, schema, keep)
    }

    pub(super) fn cached(&self, position: &Position) -> Option<Rc<Schema>> {
        self.schemas.borrow_mut().get(position)
    }

    pub(super) fn remember(&self, position: &Position, schema: Schema, keep: Keep) -> Rc<Schema> {
        let schema = Rc::new(schema);
        let mut schemas = self.schemas.borrow_mut();
        schemas.insert(position.clone(), Rc::clone(&schema), keep);
        schema
    }

    /// Finds the schema with the `$anchor` `name` in a file.
    pub(super) fn anchor(&self, file: usize, name: &str) -> Option<Pointer> {
        self.anchors_of(file).get(name).cloned()
    }

    pub(super) fn has_anchors(&self, file: usize) -> bool {
        !self.anchors_of(file).is_empty()
    }

    fn anchors_of(&self, file: usize) -> Rc<Anchors> {
        let mut anchors = self.anchors.borrow_mut();
        let found = anchors
            .entry(file)
            .or_insert_with(|| Rc::new(anchor::all(&self.sources.file(file))));
        Rc::clone(found)
    }

    /// A synthetic position for the combination of `first` and `second`.
    pub(super) fn join(&self, kind: JoinKind, first: &Position, second: &Position) -> Position {
        let both = vec![first.clone(), second.clone()];
        self.join_all(kind, both).unwrap_or_else(|| first.clone())
    }

    /// A synthetic position for the combination of `places`; `None` if there are none.
    pub(super) fn join_all(&self, kind: JoinKind, places: Vec<Position>) -> Option<Position> {
        if let [only] = &places[..] {
            return Some(only.clone());
        }
        let mut seen = BTreeSet::new();
        let mut parts = Vec::new();
        for place in places {
            let inside = match self.parts(&place) {
                Some(joined) if joined.kind == kind => joined.parts.to_vec(),
                _ => vec![place],
            };
            parts.extend(inside.into_iter().filter(|part| seen.insert(part.clone())));
        }
        let (start, rest) = parts.split_first()?;
        if rest.is_empty() {
            return Some(start.clone());
        }
        let mut name = format!("{kind:?} {}", rest.len());
        // Hash a long list: copying the whole names would take longer than reading the schemas.
        match rest.len() > 8 {
            true => {
                let mut hasher = DefaultHasher::new();
                parts.hash(&mut hasher);
                name.push_str(&format!(" {:016x}", hasher.finish()));
            }
            false => {
                for part in rest {
                    name.push_str(&format!(" {}#{}", part.file, part.pointer));
                }
            }
        }
        let place = start.child(&name);
        let mut joined = self.joined.borrow_mut();
        let parts = parts.into();
        joined.insert(place.clone(), Joined { kind, parts });
        Some(place)
    }

    /// The schemas that a position from `join` combines.
    pub(super) fn parts(&self, position: &Position) -> Option<Joined> {
        self.joined.borrow().get(position).cloned()
    }

    /// Whether a schema takes any object, whatever its members.
    pub fn takes_any_object(&self, schema: &Schema) -> bool {
        match &schema.shape {
            Shape::Object(object) if object.properties.is_empty() && object.choice.is_none() => {
                match &object.additional {
                    Additional::Forbidden => false,
                    // Java's `Map<String, Object>` has values of `type: object`.
                    Additional::Schema(value) => [Shape::Any, Shape::Object(Object::default())]
                        .contains(&self.schema(value).shape),
                    Additional::Any | Additional::Unstated => true,
                }
            }
            shape => *shape == Shape::Any,
        }
    }

    /// Where the `$ref`s at `position` lead; `None` if they cannot be resolved.
    pub fn resolved(&self, position: &Position) -> Option<Position> {
        super::reference::resolve(self, position).ok()
    }

    /// Whether `position` is a synthetic one that combines its schemas like `anyOf`.
    pub fn is_any_of(&self, position: &Position) -> bool {
        self.parts(position)
            .is_some_and(|joined| joined.kind == JoinKind::One)
    }

    /// Reports the problems found so far while converting schemas.
    pub fn report(&self, sink: &mut Sink) {
        for file in self.given_files..self.sources.count() {
            super::lint_syntax(&self.sources, file, sink);
        }
        for diagnostic in self.found.borrow_mut().drain(..) {
            sink.push(diagnostic);
        }
        unchecked::report_unchecked(&self.unchecked.take(), sink);
    }
}

#[derive(Clone, Debug)]
pub(super) struct Joined {
    pub kind: JoinKind,
    pub parts: Rc<[Position]>,
}

/// Whether combined schemas act as `allOf` or as `anyOf`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum JoinKind {
    /// All of them apply.
    All,
    /// A value has one of them.
    One,
}

/// Counters that bound the conversion of one schema.
#[derive(Debug, Default)]
pub(super) struct Work {
    /// Schemas read, members of `allOf`, `oneOf` and `anyOf` included.
    pub steps: Cell<usize>,
    /// How often a recursive or too deep schema was cut off. Schemas converted meanwhile must not be cached.
    pub cuts: Cell<usize>,
}

#[derive(Clone, Debug)]
pub struct Operation {
    pub id: Option<String>,
    pub method: Method,
    pub path: String,
    /// Includes those of the path item, unless the operation overrides them.
    pub parameters: Vec<Parameter>,
    pub request: Option<RequestBody>,
    pub responses: Vec<Response>,
    pub tags: Vec<String>,
    pub summary: String,
    pub description: String,
    pub deprecated: bool,
    pub position: Position,
    /// Its own servers, if they differ from the API's.
    pub servers: Vec<Server>,
    /// Whether it declares that it needs no authentication.
    pub anonymous: bool,
    /// The OAuth 2 scopes that it needs: scheme and scope.
    pub scopes: Vec<(String, String)>,
    /// Its own security requirements, if any.
    pub security: Option<Vec<Vec<String>>>,
}

impl Operation {
    /// `POST /pets`
    pub fn call(&self) -> String {
        format!("{} {}", self.method.as_str(), self.path)
    }

    /// The schema of the first successful JSON response.
    pub fn success(&self) -> Option<&Position> {
        self.answer().and_then(|content| content.schema.as_ref())
    }

    /// The media type of the first successful JSON response.
    pub fn answer(&self) -> Option<&MediaType> {
        self.responses
            .iter()
            .filter(|response| response.status.starts_with('2'))
            .find_map(|response| media_type::for_response(&response.content))
    }

    /// The media type and schema of the request body that is sent.
    pub fn body(&self) -> Option<&MediaType> {
        self.request
            .as_ref()
            .and_then(|request| media_type::for_request(&request.content))
    }

    /// The response that is a single text or binary value, if none is JSON.
    pub fn whole_answer(&self) -> Option<&MediaType> {
        if self.answer().is_some() {
            return None;
        }
        let succeeded = self.responses.iter().filter(|r| r.status.starts_with('2'));
        succeeded
            .flat_map(|response| &response.content)
            .find(|media| media.whole.is_some())
    }

    /// An unsupported media type of its request or response, if there is no alternative.
    pub fn unsupported(&self) -> Option<&str> {
        let request = self.request.iter().map(|request| &request.content);
        let sent = request.filter(|content| {
            media_type::for_request(content).is_none() && media_type::commands(content).is_none()
        });
        let answers = self.responses.iter().filter(|r| r.status.starts_with('2'));
        let answers = answers.map(|response| &response.content);
        let answered = answers.filter(|content| {
            media_type::for_response(content).is_none()
                && content.iter().all(|media| media.whole.is_none())
        });
        let mut all = sent.chain(answered).flatten();
        all.next().map(|media| media.name.as_str())
    }

    /// A JSON Patch, when nothing else can be sent.
    pub fn commands(&self) -> Option<&MediaType> {
        match (self.body(), &self.request) {
            (None, Some(request)) => media_type::commands(&request.content),
            _ => None,
        }
    }

    /// The first parameter of this name, in any location.
    pub fn parameter(&self, name: &str) -> Option<&Parameter> {
        self.parameters.iter().find(|one| one.name == name)
    }

    pub fn parameter_in(&self, location: Location, name: &str) -> Option<&Parameter> {
        self.parameters_in(location).find(|one| one.name == name)
    }

    pub fn parameters_in(&self, location: Location) -> impl Iterator<Item = &Parameter> {
        let all = self.parameters.iter();
        all.filter(move |one| one.location == location)
    }
}

/// Where a parameter is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Location {
    Path,
    Query,
    Header,
    Cookie,
}

#[derive(Clone, Debug)]
pub struct Parameter {
    pub name: String,
    pub location: Location,
    pub required: bool,
    pub schema: Option<Position>,
    pub description: String,
    pub position: Position,
    /// The serialisation style, unless each value is sent as one plain string.
    pub style: Option<Style>,
    /// The serialisation of a path parameter.
    pub written: Written,
}

/// How a path parameter is serialised.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Written {
    #[default]
    Plain,
    /// `.value`
    Label,
    /// `;name=value`
    Matrix,
    /// The value may be several segments.
    Slashes,
}

#[derive(Clone, Debug)]
pub struct RequestBody {
    pub required: bool,
    pub content: Vec<MediaType>,
}

/// One entry of a body's `content`.
#[derive(Clone, Debug)]
pub struct MediaType {
    pub name: String,
    pub schema: Option<Position>,
    /// Whether a form body names nested fields with brackets: `style: deepObject`.
    pub brackets: bool,
    /// The media types that parts of a form have, where the document says so.
    pub types: BTreeMap<String, String>,
    /// The position of an example that is given beside the schema.
    pub example: Option<Position>,
    /// Set if the body is a single text or binary value.
    pub whole: Option<Encoding>,
}

/// How Terraform holds a body that is a single value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Encoding {
    Text,
    Base64,
}

/// A successful response.
#[derive(Clone, Debug)]
pub struct Response {
    /// `201`, `2XX` or `default`.
    pub status: String,
    pub content: Vec<MediaType>,
    pub headers: Vec<String>,
}
