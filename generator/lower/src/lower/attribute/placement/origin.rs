//! Finds the inferred field that each line edits, and gives the line whatever it does not state.

use super::line::{Line, Places, is_in_requests, is_in_responses};
use crate::infer;
use crate::lower::attribute::object;
use crate::lower::attribute::relocated::{Path, is_called};
use crate::lower::attribute::scope::Scope;
use crate::lower::field::Field;
use crate::lower::field::usage::Usage;
use crate::model::{Fact, Reason};
use crate::openapi::Api;

/// A field as inference gives it.
pub struct Origin {
    pub field: Field,
    pub name: Option<String>,
    pub places: Places,
    pub is_argument: bool,
    is_read: bool,
}

/// Gives each line its origin.
pub fn assign<'a>(api: &Api, scope: &Scope, origins: &'a [Origin], lines: &mut [Line<'a>]) {
    for index in 0..lines.len() {
        let line = &lines[index];
        let Some(origin) = find(origins, line) else {
            continue;
        };
        let is_local = scope.overrides.keeps_inferred.contains(&line.address)
            || line.listed(scope).is_some_and(|listed| listed.is_argument);
        let is_claimed = |other: &Line<'_>| other.name != line.name && origin.is_claimed_by(other);
        if lines.iter().any(is_claimed) || !edits(scope, line, origin, origins, is_local) {
            continue;
        }
        let line = &mut lines[index];
        line.origin = Some(origin);
        line.is_local = is_local || takes_other_argument(api, scope, line, origins);
    }
}

/// The one field that has the line's name, or else the argument that its `to` renames.
fn find<'a>(origins: &'a [Origin], line: &Line<'_>) -> Option<&'a Origin> {
    let has_name = |origin: &&Origin| origin.name.as_deref() == Some(line.name);
    match Vec::from_iter(origins.iter().filter(has_name))[..] {
        [only] => Some(only),
        [] => argument_at(origins, line.to.as_ref()?),
        _ => None,
    }
}

/// The field that requests have at `path`.
pub fn argument_at<'a>(origins: &'a [Origin], path: &Path) -> Option<&'a Origin> {
    origins
        .iter()
        .find(|origin| origin.is_argument && origin.places.sent == *path)
}

/// Whether the line edits `origin`. Otherwise its literal places describe the whole field.
fn edits(
    scope: &Scope,
    line: &Line<'_>,
    origin: &Origin,
    origins: &[Origin],
    is_local: bool,
) -> bool {
    let is_argument = origin.is_argument && !scope.overrides.computed.contains(&line.address);
    let needs_origin = is_local || origin.is_moved();
    match (&line.literal, &line.from) {
        (None, Some(picked)) => {
            // `editors: {from: editors}` takes the property as the document has it.
            let is_sent =
                |other: &Origin| other.is_argument && other.places.sent.starts_with(picked);
            let is_restated = is_local && origin.places.read == *picked;
            let is_listed = line
                .listed(scope)
                .is_some_and(|listed| listed.corrects_document);
            is_restated || is_listed || is_argument && !origins.iter().any(is_sent)
        }
        (Some(_), Some(from)) if origin.is_argument && !is_argument => {
            origin.places.read == *from && needs_origin
        }
        _ => needs_origin,
    }
}

/// Whether a literal place that the line does not use belongs to another argument, as JSON:API's own `type` does.
fn takes_other_argument(api: &Api, scope: &Scope, line: &Line<'_>, origins: &[Origin]) -> bool {
    let (Some(literal), Some(places)) = (&line.literal, line.places(api, scope)) else {
        return false;
    };
    [&literal.read, &literal.sent]
        .into_iter()
        .filter(|path| **path != places.read && **path != places.sent)
        .filter_map(|path| argument_at(origins, path))
        .any(|other| other.name.as_deref() != Some(line.name))
}

impl Origin {
    pub fn new(api: &Api, field: Field, scope: &Scope) -> Self {
        let usage = Usage::of(api, &field);
        Self {
            name: object::inferred_name(api, &field, scope),
            places: Places {
                read: field.response_path(),
                sent: field.request_path(),
            },
            is_argument: usage.shapes.request().is_some(),
            is_read: usage.read_back.detects_drift(),
            field,
        }
    }

    pub fn is_read_argument(&self) -> bool {
        self.is_argument && self.is_read
    }

    /// Whether a convention has lifted it out of an object, or paired two properties.
    pub fn is_moved(&self) -> bool {
        self.places.read.len() > 1 || self.places.read != self.places.sent
    }

    /// Whether the line of another attribute sends its property.
    fn is_claimed_by(&self, line: &Line<'_>) -> bool {
        let sent = line.literal.as_ref().map(|literal| &literal.sent);
        self.is_argument && sent.or(line.from.as_ref()) == Some(&self.places.sent)
    }

    /// Its places after the edit. `None` if the line states nothing that can be resolved.
    pub fn places_with(&self, api: &Api, scope: &Scope, line: &Line<'_>) -> Option<Places> {
        let mut places = match &line.literal {
            Some(literal) => literal.clone(),
            None => Places {
                read: line.from.clone()?,
                sent: line.from.clone()?,
            },
        };
        // A type or a conversion describes the whole property, of which inference may use only a part.
        let is_converted = scope.overrides.converted.contains(&line.address);
        let is_whole =
            |inferred: &Path, literal: &Path| is_converted && inferred.starts_with(literal);
        let Places { read, sent } = &self.places;
        if line.from.is_none() && !is_whole(read, &places.read) && self.fits_responses(api, line) {
            places.read.clone_from(read);
        }
        if line.to.is_none() && !is_whole(sent, &places.sent) && self.fits_requests(api, line) {
            places.sent.clone_from(sent);
        }
        Some(places)
    }

    /// Whether responses have it, or the object to which `undocumented` adds it.
    fn fits_responses(&self, api: &Api, line: &Line<'_>) -> bool {
        let object = object_around(&self.places.read, line);
        self.field.bodies.read.is_some()
            || object.is_some_and(|object| is_in_responses(api, &line.shapes, object))
    }

    fn fits_requests(&self, api: &Api, line: &Line<'_>) -> bool {
        let object = object_around(&self.places.sent, line);
        self.is_argument || object.is_some_and(|object| is_in_requests(api, &line.shapes, object))
    }

    /// Gives `field`, which is at `places`, what the conventions have decided about each direction that stays.
    pub fn complete(&self, field: &mut Field, places: &Places) {
        let (bodies, own) = (&mut field.bodies, &self.field.bodies);
        if places.read == self.places.read {
            bodies.read.clone_from(&own.read);
            bodies.created.clone_from(&own.created);
        }
        let keeps_write = places.sent == self.places.sent;
        if keeps_write || self.is_argument && bodies.request().is_none() {
            bodies.create.clone_from(&own.create);
            bodies.update.clone_from(&own.update);
        }
        if keeps_write && self.field.reference_path().is_some() {
            field.sent_at.clone_from(&self.field.sent_at);
        }
    }

    /// Gives `field` the reasons that still hold. `has_decided` if the line leaves a place to inference.
    pub fn explain(&self, field: &mut Field, places: &Places, has_decided: bool) {
        field.reasons.clone_from(&self.field.reasons);
        if has_decided && *places == self.places {
            return;
        }
        field.reasons.retain(concerns_requests);
        if has_decided {
            let because = "inference decides what `from` and `to` leave open";
            field.reasons.push(infer::reason("field.edited", because));
        }
    }
}

/// The path of the object that an undocumented attribute was lifted out of.
fn object_around<'p>(path: &'p Path, line: &Line<'_>) -> Option<&'p [String]> {
    line.undocumented?;
    let (property, object) = path.split_last()?;
    is_called(property, line.name).then_some(object)
}

fn concerns_requests(reason: &Reason) -> bool {
    [Fact::Repeated, Fact::Needed, Fact::Waived]
        .into_iter()
        .any(|fact| reason.is(fact))
}
