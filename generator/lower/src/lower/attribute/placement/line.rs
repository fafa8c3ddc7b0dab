//! Resolves the property paths of one line against the document, and lowers the field at those paths.

use super::origin::Origin;
use crate::infer;
use crate::lower::attribute::corrections::undocumented::Undocumented;
use crate::lower::attribute::from_field;
use crate::lower::attribute::relocated::{self, Path, is_called};
use crate::lower::attribute::scope::Scope;
use crate::lower::attribute::tree_overrides::Listed;
use crate::lower::field::per_body::Shapes;
use crate::lower::field::{self, Field, Occurrence, projection, secrets};
use crate::model::{Attribute, Kind};
use crate::naming;
use crate::openapi::{Api, Schema};
use std::rc::Rc;
use tfsdk_conventions::collections::OrderBy;

/// Where responses and requests have a value.
#[derive(Clone, PartialEq)]
pub struct Places {
    pub read: Path,
    pub sent: Path,
}

#[derive(Default)]
pub struct Line<'a> {
    pub name: &'a str,
    pub address: String,
    /// The schemas that its paths are in.
    pub shapes: Shapes,
    /// The stated paths, if they can be resolved.
    pub from: Option<Path>,
    pub to: Option<Path>,
    pub undocumented: Option<&'a Undocumented>,
    /// Its places by the names of properties alone. `None` if it only names a field, or its paths cannot be resolved.
    pub literal: Option<Places>,
    /// The field that it edits.
    pub origin: Option<&'a Origin>,
    /// Whether the other fields are inferred with its origin among them.
    pub is_local: bool,
    /// Whether `from` is trusted although the document lacks it.
    is_assumed: bool,
}

/// Whether one of the requests has a property at `path`.
pub fn is_in_requests(api: &Api, shapes: &Shapes, path: &[String]) -> bool {
    let mut requests = shapes.create.iter().chain(&shapes.update);
    requests.any(|body| projection::in_body(api, body, path).is_some())
}

pub fn is_in_responses(api: &Api, shapes: &Shapes, path: &[String]) -> bool {
    let mut responses = shapes.read.iter().chain(&shapes.created);
    responses.any(|body| projection::in_body(api, body, path).is_some())
}

impl<'a> Line<'a> {
    /// The lines of the attributes `names`. Those with `undocumented` take their properties first.
    pub fn all(api: &Api, shapes: &Shapes, scope: &'a Scope, names: &[&'a str]) -> Vec<Self> {
        let mut lines = Vec::from_iter(names.iter().map(|name| {
            let address = format!("{}{name}", scope.address);
            Self {
                name,
                undocumented: scope.overrides.corrections.undocumented.get(&address),
                address,
                ..Self::default()
            }
        }));
        lines.order_by_key(|line| line.undocumented.is_none());
        let mut left = shapes.clone();
        for line in &mut lines {
            if line.undocumented.is_some() {
                line.shapes = shapes.clone();
                line.resolve_undocumented(scope);
                left = line.without_literal(api, &left);
            } else {
                line.shapes = left.clone();
                line.resolve_documented(api, scope);
            }
        }
        lines
    }

    pub fn listed<'s>(&self, scope: &'s Scope) -> Option<&'s Listed> {
        scope.overrides.listed.get(&self.address)
    }

    /// The properties that have the attribute's name, in any spelling.
    fn namesakes(&self) -> Vec<Path> {
        let properties = self.shapes.all().flat_map(|body| body.properties());
        properties
            .filter(|property| is_called(&property.name, self.name))
            .map(|property| vec![property.name.clone()])
            .collect()
    }

    /// The possible meanings of its `from` and its `to`.
    fn interpretations(&self, scope: &Scope) -> [Vec<Path>; 2] {
        let stated = scope.overrides.places.get(&self.address);
        let (from, to) = stated.cloned().unwrap_or_default();
        [from, to].map(|text| relocated::interpretations(text.as_deref(), scope))
    }

    /// Any path is valid. The default is the attribute's name, in the API's spelling if known.
    fn resolve_undocumented(&mut self, scope: &Scope) {
        let is_property = |path: &&Path| {
            self.shapes
                .all()
                .any(|body| body.property(&path[0]).is_some())
        };
        let [from, to] = self.interpretations(scope).map(|mut paths| {
            let whole = paths.first().filter(is_property).cloned();
            whole.or_else(|| paths.pop().filter(|path| !path.is_empty()))
        });
        let mut stated = from.iter().chain(&to);
        let respelled =
            stated.find(|path| matches!(&path[..], [only] if is_called(only, self.name)));
        let spelled = self.namesakes().first().or(respelled).cloned();
        let usual = spelled.unwrap_or_else(|| vec![self.name.to_owned()]);
        self.literal = Some(Places {
            read: from.clone().unwrap_or_else(|| usual.clone()),
            sent: to.clone().unwrap_or(usual),
        });
        (self.from, self.to) = (from, to);
    }

    fn resolve_documented(&mut self, api: &Api, scope: &Scope) {
        let shapes = &self.shapes;
        let in_requests = |paths: &[Path]| {
            paths
                .iter()
                .find(|path| is_in_requests(api, shapes, path))
                .cloned()
        };
        let in_responses = |paths: &[Path]| {
            paths
                .iter()
                .find(|path| is_in_responses(api, shapes, path))
                .cloned()
        };
        let [from, to] = self.interpretations(scope);
        let is_plausible = |path| !relocated::is_misspelled(api, shapes, path, self.name);
        let is_trusted = scope.overrides.is_open || from.get(1).is_some_and(is_plausible);
        let is_observed = scope.is_always_read(self.name);

        let mut read = in_responses(&from);
        if read.is_none() && to.is_empty() {
            read = in_requests(&from);
        }
        let is_unknown = read.is_none() && (is_trusted || is_observed);
        if is_unknown {
            read = from.get(1).cloned();
        }
        let sent = in_requests(&to);

        // A `from` with a single name only picks that property and moves nothing, unless requests have the attribute
        // under its own name.
        let mut usual = self.namesakes();
        let keeps_argument = in_requests(&from).is_none() && in_requests(&usual).is_some();
        let only_picks = to.is_empty() && !keeps_argument && read.as_ref() == from.first();
        if !only_picks && let Some(stated) = read.as_ref().or(sent.as_ref()) {
            usual.push(stated.clone());
            self.literal = Some(Places {
                read: read
                    .clone()
                    .or(in_responses(&usual))
                    .unwrap_or(stated.clone()),
                sent: sent
                    .clone()
                    .or(in_requests(&usual))
                    .unwrap_or(stated.clone()),
            });
        }
        self.is_assumed = is_unknown && is_trusted;
        (self.from, self.to) = (read, sent);
    }

    /// `shapes` without the properties at its literal places.
    pub fn without_literal(&self, api: &Api, shapes: &Shapes) -> Shapes {
        let Some(Places { read, sent }) = &self.literal else {
            return shapes.clone();
        };
        let mut read = &read[..];
        if self.undocumented.is_none() {
            // The document may have a scalar where the API has an object around the value.
            let mut outer = (1..read.len()).map(|length| &read[..length]);
            read = outer
                .find(|path| self.returns_scalar(api, path))
                .unwrap_or(read);
        }
        shapes.by_direction(
            |body| Some(relocated::without(api, body, self.name, sent, read)),
            |body| Some(relocated::without(api, body, self.name, read, sent)),
        )
    }

    fn returns_scalar(&self, api: &Api, path: &[String]) -> bool {
        let responses = self.shapes.read.iter().chain(&self.shapes.created);
        responses
            .filter_map(|body| projection::in_body(api, body, path))
            .any(|found| infer::is_single(&api.schema(&found.schema).shape))
    }

    /// Where its attribute is read and sent. `None` if it has no field of its own.
    pub fn places(&self, api: &Api, scope: &Scope) -> Option<Places> {
        if let Some(origin) = self.origin {
            return origin.places_with(api, scope, self);
        }
        let mut places = self.literal.clone()?;
        if let Some(listed) = self.listed(scope)
            && self.from.is_none()
            && self.namesakes().is_empty()
        {
            places.read.clone_from(&listed.read);
        }
        Some(places)
    }

    /// Whether its origin decides more than the names of properties would.
    fn follows_inference(&self, scope: &Scope, places: &Places) -> bool {
        let is_corrected = self.literal.as_ref() != Some(places) && self.listed(scope).is_none();
        let keeps_inferred = scope.overrides.keeps_inferred.contains(&self.address);
        self.origin
            .is_some_and(|origin| is_corrected || keeps_inferred && origin.is_moved())
    }

    fn field(&self, api: &Api, scope: &Scope, places: &Places) -> Field {
        let mut field = Field::at(api, &self.shapes, &places.read, &places.sent);
        if let Some(origin) = self.origin {
            origin.complete(&mut field, places);
            origin.explain(&mut field, places, self.follows_inference(scope, places));
        }
        let optional = |occurrence: &Occurrence| Occurrence {
            required: false,
            ..occurrence.clone()
        };
        if self.is_assumed {
            field.bodies.read = field.bodies.request().map(optional);
        }
        if field.bodies.read.is_none()
            && self
                .listed(scope)
                .is_some_and(|listed| listed.corrects_document)
            && let Some(origin) = self.origin
        {
            field.bodies.read = origin.field.bodies.read.as_ref().map(optional);
        }
        if let Some(undocumented) = self.undocumented {
            let keeps_read = self.origin.is_some_and(Origin::is_read_argument);
            let read = field.bodies.read.clone();
            undocumented.complete(api, &mut field, &self.shapes, scope);
            if keeps_read && read.is_some() {
                field.bodies.read = read;
            }
        }
        field
    }

    /// Whether some body has a value for its attribute.
    pub fn has_field(&self, api: &Api, scope: &Scope) -> bool {
        let field = self
            .places(api, scope)
            .map(|places| self.field(api, scope, &places));
        field.is_some_and(|field| field.bodies.all().next().is_some())
    }

    pub fn lower(&self, api: &Api, scope: &Scope) -> Option<Attribute> {
        let places = self.places(api, scope)?;
        let field = self.field(api, scope, &places);
        let parent = if self.follows_inference(scope, &places) {
            self.shapes.clone()
        } else {
            // The object's example and `additionalProperties` do not describe a field at another location.
            field.bodies.by_direction(|_| Some(Rc::default()), |_| None)
        };
        let mut attribute = from_field::lower(api, &field, &parent, scope, self.name)?;
        attribute.sensitive |= self.moves_secret(api, &places);
        relocated::record(&mut attribute, [self.from.as_ref(), self.to.as_ref()]);
        Some(attribute)
    }

    /// A secret stays sensitive when it is renamed, or moved out of a write-only object.
    fn moves_secret(&self, api: &Api, places: &Places) -> bool {
        let is_unmoved = self.origin.is_some_and(|origin| origin.places == *places);
        if is_unmoved && self.is_local {
            return false;
        }
        let Places { read, sent } = self.literal.as_ref().unwrap_or(places);
        let mut names = read
            .iter()
            .chain(sent)
            .filter_map(|step| naming::attribute(step).ok());
        names.any(|name| secrets::is_certain(&name, &Schema::default(), &Kind::String))
            || field::is_below(api, &self.shapes.create, sent, |schema| schema.write_only)
    }
}
