//! Compares what a data source shows of the live test's object (the *subject*) with what the server has returned to it.
//!
//! The resource is the measure, because its own checks prove it: a value that it would find in the response must be in the
//! data source too.

use super::Lifecycle;
use crate::body::{self, covers};
use crate::draft::{Addition, edit};
use crate::fix::derive;
use crate::outcome::{Cause, Checked, Failure, Step};
use gen_model::model::{Attribute, AttributeMap, DataSource, Fact, Kind, Lookup, Presence};
use serde_json::Value as Json;

/// How a data source falls short in one attribute.
#[derive(Clone, Copy, PartialEq)]
enum Gap {
    /// The server returns the value, and the data source has lost or changed it.
    Lost,
    /// The server returns the value, and the data source's schema has no attribute for it.
    Undeclared,
    /// The data source has the attribute, and its response lacks the value that the object has.
    Unreturned,
}

/// Four views of one object, or of one of its values.
#[derive(Clone, Copy)]
struct Views<'j> {
    /// In the response: `{"mode": {"value": "shut"}}`.
    raw: &'j Json,
    /// What the resource would read from that: `{"mode": "shut"}`.
    decoded: &'j Json,
    /// In the resource's state.
    state: &'j Json,
    /// In the data source.
    shown: &'j Json,
}

impl Lifecycle<'_> {
    /// Compares the subject's element in `listed`, the result of a plural data source, with that in the latest responses.
    pub(super) fn expect_listed_values(
        &mut self,
        name: &str,
        source: &DataSource,
        listed: &Json,
    ) -> Checked {
        let (Lookup::Many(list), None) = (&source.lookup, source.single_value()) else {
            return Ok(());
        };
        let (traffic, envelope) = (
            self.context.server.traffic(),
            body::as_pointer(&source.read.unwraps),
        );
        let pages = traffic
            .iter()
            .filter_map(|page| page.body.pointer(&envelope));
        let raw = self.subject_among(pages.flat_map(body::elements).collect());
        let shown = self.subject_among(body::elements(&listed[list]));
        if let Some((shown, raw)) = shown.zip(raw) {
            return self.expect_values(name, source, shown, raw);
        }
        let remark = format!(
            "`data.{name}` was not compared with one test object, which its list did not identify"
        );
        if !self.outcome.remarks.contains(&remark) {
            self.outcome.remarks.push(remark);
        }
        Ok(())
    }

    /// The only element with the subject's id, or else the only one with its marker.
    fn subject_among<'j>(&self, mut elements: Vec<&'j Json>) -> Option<&'j Json> {
        elements.dedup();
        let state = self.state();
        let key = self.test_plan.resource.key();
        let has_id = |element: &Json| {
            key.is_some_and(|key| {
                gen_search::tree::is_same(body::get(element, key), body::get(&state, key))
            })
        };
        let is_marked = |element: &Json| body::is_marked(element, &self.subject.marker);
        only(&elements, has_id).or_else(|| only(&elements, is_marked))
    }

    /// Fails if `shown`, the data source's object, has lost a value of `raw`. Gaps of the API itself become notes.
    pub(super) fn expect_values(
        &mut self,
        name: &str,
        source: &DataSource,
        shown: &Json,
        raw: &Json,
    ) -> Checked {
        let mut lost = Vec::new();
        for (path, gap) in self.gaps(source, shown, raw) {
            let note = match (gap, self.accepted_gap(source, &path)) {
                (_, Some(reason)) => format!("accepted: `data.{name}` lacks `{path}`: {reason}"),
                (Gap::Undeclared, _) => format!(
                    "`data.{name}` has no attribute for `{path}`, which the server returns to it; {}",
                    self.remedy_for_undeclared(&path)
                ),
                (Gap::Unreturned, _) => format!(
                    "`{path}` is null in `data.{name}`, because the server does not return it there"
                ),
                (Gap::Lost, _) => {
                    lost.push(path);
                    continue;
                }
            };
            self.outcome.note(note);
        }
        let Some(first) = lost.first() else {
            return Ok(());
        };
        let message = format!(
            "`data.{name}` does not have the server's `{}`",
            lost.join("`, `")
        );
        Err(Failure::new(Cause::NotRead, message).of(first))
    }

    fn remedy_for_undeclared(&self, path: &str) -> String {
        let attribute = self.test_plan.resource.attributes.get(path);
        let Some(value) = attribute.and_then(|attribute| derive::declaration(path, attribute))
        else {
            return "add the property to the response's schema in one of the mapping's `overlays`"
                .to_owned();
        };
        let resource = self.fixture.analysis.short(&self.test_plan.type_name);
        let addition = Addition {
            keys: ["resources", resource, "attributes", path]
                .map(str::to_owned)
                .into(),
            value,
            evidence: String::new(),
        };
        format!("add to the mapping: {}", edit::line(&[addition]))
    }

    /// `read` is the whole response for a singular data source, and one element for a plural one.
    fn gaps(&self, source: &DataSource, shown: &Json, read: &Json) -> Vec<(String, Gap)> {
        let object = match source.lookup {
            Lookup::One => read.pointer(&self.test_plan.envelope()).unwrap_or(read),
            Lookup::Many(_) => read,
        };
        let mut gaps = self.gaps_at_known_places(source, shown, object);
        for name in self.lost_elsewhere(source, shown, read) {
            gaps.retain(|(path, _)| !body::is_within(path, &name));
            gaps.push((name, Gap::Lost));
        }
        gaps
    }

    /// The configured values that the data source lacks, and that `read` has under their name at any depth, as in an
    /// undocumented `{"result": {…}}`.
    fn lost_elsewhere(&self, source: &DataSource, shown: &Json, read: &Json) -> Vec<String> {
        let mut lost = Vec::new();
        for (name, value) in self.subject.config.as_object().into_iter().flatten() {
            let is_lacking = shown.get(name).is_some_and(|own| !has_value(own, value));
            let is_conclusive = match source.lookup {
                Lookup::One => !source.arguments.contains_key(name.as_str()),
                // A summary may lack `enabled`, and have that of its parent.
                Lookup::Many(_) => {
                    shown[name].is_null() && body::mentions(value, &self.subject.marker)
                }
            };
            if is_lacking && is_conclusive && covers(&self.stored(read, name), value) {
                lost.push(name.clone());
            }
        }
        lost
    }

    fn gaps_at_known_places(
        &self,
        source: &DataSource,
        shown: &Json,
        raw: &Json,
    ) -> Vec<(String, Gap)> {
        if !raw.is_object() {
            return Vec::new();
        }
        let decoded = &self.test_plan.decoded_after(&self.subject.config, raw);
        let state = &self.state();
        let object = Views {
            raw,
            decoded,
            state,
            shown,
        };
        let attributes = &self.test_plan.resource.attributes;
        let mut gaps = gaps_in(attributes, &source.attributes, object);
        // A hook or an expression may drop a value on purpose.
        if source.hooks_of.is_empty() && source.expressions().is_empty() {
            gaps.extend(lost_own_values(attributes, &source.attributes, object));
        }
        let is_singular = source.lookup == Lookup::One;
        gaps.retain(|(path, gap)| {
            let is_given =
                source.arguments.contains_key(path.as_str()) && (is_singular || *gap != Gap::Lost);
            // The resource's own checks report what its read lacks.
            let is_reported = is_singular && *gap == Gap::Unreturned;
            !is_given && !is_reported
        });
        gaps
    }

    /// The reason in a rule such as `{match: "pet:age", accept: {list: REASON}}`.
    fn accepted_gap(&self, source: &DataSource, path: &str) -> Option<String> {
        let step = match source.lookup {
            Lookup::One => Step::DataSource,
            Lookup::Many(_) => Step::List,
        };
        let mut paths = body::parents(path).chain([path]);
        paths.find_map(|own| {
            self.test_plan
                .rules
                .get(own)?
                .accept
                .get(&step.to_string())
                .cloned()
        })
    }
}

fn only<'j>(elements: &[&'j Json], is_wanted: impl Fn(&Json) -> bool) -> Option<&'j Json> {
    let mut wanted = elements
        .iter()
        .copied()
        .filter(|element| is_wanted(element));
    match (wanted.next(), wanted.next()) {
        (first, None) => first,
        _ => None,
    }
}

/// The gaps in the data source's attributes `declared`, by the paths of the resource's `attributes`.
fn gaps_in(
    attributes: &AttributeMap,
    declared: &AttributeMap,
    object: Views,
) -> Vec<(String, Gap)> {
    let mut gaps = Vec::new();
    for (name, attribute) in attributes {
        let is_unset = body::is_blank(&object.state[name]) && !object.state[name].is_boolean();
        if is_unset || !attribute.is_readable() {
            continue;
        }
        let counterpart = counterpart(name, attribute, declared, object.shown);
        let value = Views {
            raw: raw_value(object.raw, attribute),
            decoded: &object.decoded[name],
            state: &object.state[name],
            shown: counterpart.map_or(&Json::Null, |(shown, _)| shown),
        };
        let own_members = counterpart.and_then(|(_, own)| own.kind.object());
        if let Some((members, own_members)) = attribute.kind.object().zip(own_members)
            && let Some(inner) = single_object(&attribute.kind, value)
        {
            let inner = gaps_in(members, own_members, inner).into_iter();
            gaps.extend(inner.map(|(path, gap)| (format!("{name}.{path}"), gap)));
        } else if let Some(gap) = gap(attribute, counterpart.is_some(), value) {
            gaps.push((name.clone(), gap));
        }
    }
    gaps
}

/// The value in `shown` and the data source's attribute of this name, or else those that hold its property.
fn counterpart<'d, 'j>(
    name: &str,
    attribute: &Attribute,
    declared: &'d AttributeMap,
    shown: &'j Json,
) -> Option<(&'j Json, &'d Attribute)> {
    match declared.get(name) {
        Some(namesake) => Some((&shown[name], namesake)),
        None => holder(&body::as_pointer(&attribute.wire), declared, shown),
    }
}

/// The innermost attribute that has the property at `pointer`: `setup.tier` for `/setup/tier`, and `tags` for `/tags/*/id`.
fn holder<'d, 'j>(
    pointer: &str,
    declared: &'d AttributeMap,
    shown: &'j Json,
) -> Option<(&'j Json, &'d Attribute)> {
    declared.iter().find_map(|(name, attribute)| {
        let start = body::as_pointer(&attribute.wire);
        let rest = pointer.strip_prefix(start.as_str())?;
        if !rest.is_empty() && !rest.starts_with('/') {
            return None;
        }
        let value = &shown[name];
        match &attribute.kind {
            Kind::Object(members) if !rest.is_empty() => holder(rest, members, value),
            _ => Some((value, attribute)),
        }
    })
}

/// The attribute's property in `object`; for `/tags/*/id` the whole of `tags`.
fn raw_value<'j>(object: &'j Json, attribute: &Attribute) -> &'j Json {
    if attribute.is_form() {
        return object;
    }
    let pointer = body::as_pointer(&attribute.wire);
    let start = pointer.split("/*").next().unwrap_or_default();
    object.pointer(start).unwrap_or(&Json::Null)
}

/// The views of an object, or of the only element of a list, whose members can be compared one by one.
fn single_object<'j>(kind: &Kind, value: Views<'j>) -> Option<Views<'j>> {
    let inner = |view: &'j Json| match (kind, view) {
        (Kind::Object(_), Json::Object(_)) => Some(view),
        (Kind::List(_) | Kind::Set(_), Json::Array(elements)) if elements.len() == 1 => {
            elements.first()
        }
        _ => None,
    };
    Some(Views {
        raw: inner(value.raw)?,
        decoded: inner(value.decoded)?,
        state: inner(value.state)?,
        shown: inner(value.shown)?,
    })
}

fn gap(attribute: &Attribute, is_declared: bool, value: Views) -> Option<Gap> {
    let is_computed = attribute.presence == Presence::Computed;
    if value.raw.is_null() {
        let is_expected =
            is_declared && !is_computed && !attribute.sensitive && !body::is_blank(value.state);
        return (is_expected && value.shown.is_null()).then_some(Gap::Unreturned);
    }
    if !is_declared {
        // The mapping's correction must reach the data source, unlike a property that its document leaves out.
        return Some(if attribute.is(Fact::MappedFrom) {
            Gap::Lost
        } else {
            Gap::Undeclared
        });
    }
    // A list may have a mask or a summary in place of the value, and a computed value may change between two reads.
    let is_comparable =
        !is_computed && !value.decoded.is_null() && covers(value.decoded, value.state);
    let is_lost = if is_comparable {
        !has_value(value.shown, value.decoded) && !has_value(value.shown, value.raw)
    } else {
        value.shown.is_null() && !body::is_blank(value.raw) && !attribute.sensitive
    };
    is_lost.then_some(Gap::Lost)
}

/// The attributes that only the data source has, and that are null although the response has a value.
fn lost_own_values(
    attributes: &AttributeMap,
    declared: &AttributeMap,
    object: Views,
) -> Vec<(String, Gap)> {
    let mut gaps = Vec::new();
    for (name, attribute) in declared {
        let is_plain = attribute.is_readable() && !attribute.is_form() && !attribute.sensitive;
        let is_lost =
            object.shown[name].is_null() && !body::is_blank(raw_value(object.raw, attribute));
        if is_plain && is_lost && !attributes.contains_key(name.as_str()) {
            gaps.push((name.clone(), Gap::Lost));
        }
    }
    gaps
}

/// A JSON attribute has a response's string in quotes.
fn has_value(shown: &Json, value: &Json) -> bool {
    let parsed = shown
        .as_str()
        .and_then(|text| serde_json::from_str::<Json>(text).ok());
    covers(shown, value) || parsed.is_some_and(|parsed| covers(&parsed, value))
}
