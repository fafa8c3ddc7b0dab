//! The resource under audit, with its documented operations and the schemas of their bodies.

use crate::fit::Role;
use crate::fit::body::{Body, is_sent, request_location};
use crate::fit::index::Index;
use crate::mapping::keys::BlockKey;
use crate::model::{self, Attribute, AttributeMap, Presence, Provider, Resource};
use crate::openapi::{Api, MediaType, Operation};
use crate::source::{Pointer, Position, Tree};
use std::cell::OnceCell;
use std::collections::{BTreeMap, HashSet};
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::collections::IntoMap;

/// What the audits of all resources share.
pub struct Audit<'a> {
    pub api: &'a Api,
    pub provider: &'a Provider,
    index: Index,
    /// By `METHOD /path`.
    pub operations: BTreeMap<String, &'a Operation>,
    /// How many operations have each optional parameter.
    pub optional_parameters: BTreeMap<&'a str, usize>,
    pub unused_updates: BTreeMap<&'a str, String>,
    /// Whether the document writes its samples as `default`, once a check has found that out.
    pub has_sample_defaults: OnceCell<bool>,
}

impl<'a> Audit<'a> {
    pub fn new(api: &'a Api, provider: &'a Provider) -> Self {
        let mut optional_parameters = BTreeMap::new();
        let parameters = api.operations.iter().flat_map(|one| &one.parameters);
        for parameter in parameters.filter(|one| !one.required) {
            *optional_parameters
                .entry(parameter.name.as_str())
                .or_default() += 1;
        }
        Self {
            api,
            provider,
            index: Index::new(api),
            operations: api
                .operations
                .iter()
                .map(|one| (one.call(), one))
                .into_map(),
            optional_parameters,
            unused_updates: provider.unused_updates(),
            has_sample_defaults: OnceCell::new(),
        }
    }
}

/// A request of the model, and its operation in the document.
#[derive(Clone, Copy)]
pub struct Step<'a> {
    pub role: Role,
    pub call: &'a model::Operation,
    pub documented: &'a Operation,
}

impl Step<'_> {
    /// Its key in a mapping entry.
    pub fn key(self) -> &'static str {
        self.role.key().name()
    }

    pub fn request(self, api: &Api) -> Body {
        Body::request(api, Some(self.documented), &self.call.wraps)
    }

    pub fn response(self, api: &Api) -> Body {
        Body::response(api, Some(self.documented), &self.call.unwraps)
    }
}

/// An attribute at any depth.
pub struct Member<'a> {
    pub address: String,
    pub name: &'a str,
    pub attribute: &'a Attribute,
    /// The attributes around it, the outermost first.
    pub outer: Vec<&'a Attribute>,
}

impl<'a> Member<'a> {
    pub fn chain(&self) -> impl Iterator<Item = &'a Attribute> {
        self.outer.iter().copied().chain([self.attribute])
    }

    /// Whether users can set it, and a body has it.
    pub fn is_sent_argument(&self) -> bool {
        self.attribute.presence != Presence::Constant && self.chain().all(is_sent)
    }

    /// Whether its address names one value, which it does not in the elements of a collection.
    pub fn is_single(&self) -> bool {
        (self.outer.iter()).all(|one| matches!(one.kind, model::Kind::Object(_)))
    }

    pub fn in_request(&self, api: &Api, root: &Body) -> Body {
        self.locate(api, root, request_location)
    }

    pub fn in_response(&self, api: &Api, root: &Body) -> Body {
        self.locate(api, root, |one| &one.wire)
    }

    fn locate(&self, api: &Api, root: &Body, place: fn(&Attribute) -> &str) -> Body {
        let at = |body: Body, one: &Attribute| match one.inline || one.whole {
            true => body,
            false => body.at(api, place(one)),
        };
        let outer = self.outer.iter();
        let object = outer.fold(root.clone(), |body, one| {
            at(body, one).inside(api, &one.kind)
        });
        at(object, self.attribute)
    }
}

pub struct Subject<'a> {
    pub audit: &'a Audit<'a>,
    pub api: &'a Api,
    pub type_name: &'a str,
    pub resource: &'a Resource,
    pub create: Step<'a>,
    /// The create, read, update and delete that the document has.
    pub steps: Vec<Step<'a>>,
    /// The object in the create's request, in its response, and in the read's response.
    pub sent: Body,
    pub created: Body,
    pub read: Body,
    /// An object that several attributes share appears once, where it is least deep.
    pub members: Vec<Member<'a>>,
}

impl<'a> Subject<'a> {
    /// `None` for an element, whose bodies are those of its parent, and for a create that the document lacks.
    pub fn new(
        audit: &'a Audit<'a>,
        type_name: &'a str,
        resource: &'a Resource,
        depth: usize,
    ) -> Option<Self> {
        if resource.element.is_some() {
            return None;
        }
        let api = audit.api;
        let roles = [Role::Create, Role::Read, Role::Update, Role::Delete];
        let steps = roles.into_iter().zip(resource.operations.steps());
        let steps = Vec::from_iter(steps.filter_map(|(role, call)| {
            let call = call?;
            let documented = audit.index.operation(api, call)?;
            Some(Step {
                role,
                call,
                documented,
            })
        }));
        let step = |role| steps.iter().copied().find(|one| one.role == role);
        let create = step(Role::Create)?;
        let read = step(Role::Read).map(|read| read.response(api));
        Some(Self {
            audit,
            api,
            type_name,
            resource,
            create,
            sent: create.request(api),
            created: create.response(api),
            read: read.unwrap_or_default(),
            members: members(&resource.attributes, depth),
            steps,
        })
    }

    pub fn step(&self, role: Role) -> Option<Step<'a>> {
        self.steps.iter().copied().find(|one| one.role == role)
    }

    pub fn member(&self, address: &str) -> Option<&Member<'a>> {
        self.members.iter().find(|one| one.address == address)
    }

    /// Where the document has the first schema of `body`, or else the create.
    pub fn position(&self, body: &Body) -> Position {
        match body.schemas.first() {
            Some(schema) => self.position_of(&schema.position),
            None => self.create.documented.position.clone(),
        }
    }

    /// The first example of a body, beside its schema or in it.
    pub fn example(&self, media: &MediaType) -> Option<(Tree, Position)> {
        if let Some(position) = &media.example {
            let file = self.api.sources.file(position.file);
            let example = file
                .at(&position.pointer)
                .filter(|one| one.get("$ref").is_none())?;
            return Some((example.clone(), position.clone()));
        }
        let schema = self.api.schema(media.schema.as_ref()?);
        let example = schema
            .example
            .clone()
            .filter(|one| one.get("$ref").is_none())?;
        Some((example, self.position_of(&schema.position)))
    }

    /// The examples of an operation's responses, also of those without a schema.
    pub fn response_examples(&self, operation: &Operation) -> Vec<(Tree, Position)> {
        let mut all = Vec::new();
        for response in &operation.responses {
            let content = operation
                .position
                .child("responses")
                .child(&response.status)
                .child("content");
            for media in &response.content {
                let position = content.child(&media.name);
                let node = self.api.sources.file(position.file);
                let bare = node.at(&position.pointer).and_then(|node| {
                    let named = || node.get("examples")?.members().first()?.1.get("value");
                    node.get("example").or_else(named)
                });
                all.extend(
                    self.example(media)
                        .or_else(|| Some((bare?.clone(), position))),
                );
            }
        }
        all
    }

    /// The attribute of the resource's key.
    pub fn id(&self) -> Option<&Member<'a>> {
        self.member(self.resource.key()?)
    }

    pub fn is_id(&self, address: &str) -> bool {
        self.id().is_some_and(|id| id.address == address)
    }

    /// The top-level attributes that users can set, and that a body has.
    pub fn arguments(&self) -> impl Iterator<Item = &Member<'a>> {
        let all = self.members.iter().take_while(|one| one.outer.is_empty());
        all.filter(|one| one.is_sent_argument())
    }

    /// A combination of schemas has a position that no file has.
    fn position_of(&self, schema: &Position) -> Position {
        match self.api.sources.file(schema.file).at(&schema.pointer) {
            Some(_) => schema.clone(),
            None => self.create.documented.position.clone(),
        }
    }
}

/// A property name or a JSON pointer, as a pointer.
pub fn pointer(place: &str) -> Pointer {
    Pointer::parse(&PropertyPath::new(place).to_pointer())
}

/// Level by level, and each shared object once: fully expanded, large documents have millions of attributes.
fn members(attributes: &AttributeMap, depth: usize) -> Vec<Member<'_>> {
    let mut all = Vec::from_iter(attributes.iter().map(|(name, attribute)| Member {
        address: name.clone(),
        name,
        attribute,
        outer: Vec::new(),
    }));
    let mut seen = HashSet::new();
    let mut next = 0;
    while let Some(parent) = all.get(next) {
        next += 1;
        let Some(object) = parent.attribute.kind.object() else {
            continue;
        };
        if parent.outer.len() + 1 >= depth || !seen.insert(object.identity()) {
            continue;
        }
        let inner = Vec::from_iter(object.iter().map(|(name, attribute)| Member {
            address: format!("{}.{name}", parent.address),
            name,
            attribute,
            outer: parent.chain().collect(),
        }));
        all.extend(inner);
    }
    all
}
