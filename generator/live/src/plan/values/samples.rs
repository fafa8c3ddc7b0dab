//! Replaces sample values that may address an existing object or another host with values that are unique to the live
//! test's run. Most are built from the *marker*, the random text that identifies one test object.

use super::{Format, Sampler, choices, fits, has_form, in_days, is_deadline, meaning};
use crate::body;
use crate::marks;
use crate::plan::names::{self, random_letters};
use crate::plan::{is_argument, is_harmless};
use gen_model::model::{Attribute, AttributeMap, Form, Kind, Literal, Validator};
use serde_json::{Value as Json, json};
use std::net::IpAddr;
use tfsdk_conventions::id;

/// Ids from here on fit 32 bits, and no server has assigned them.
const UNUSED_IDS: u64 = 2_000_000_000;

impl Sampler<'_> {
    /// Replaces the samples in `config`. The caller merges the overrides `given` into it afterwards.
    pub(super) fn make_unique(&self, attributes: &AttributeMap, config: &mut Json, given: &Json) {
        for (name, value) in config.as_object_mut().into_iter().flatten() {
            match attributes.get(name).map(|one| (one, &one.kind)) {
                Some((_, Kind::Object(members))) if given[name].is_object() => {
                    self.make_unique(members, value, &given[name])
                }
                Some((attribute, kind)) => self.make_value_unique(name, attribute, kind, value),
                None => {}
            }
        }
    }

    pub(super) fn make_value_unique(
        &self,
        name: &str,
        attribute: &Attribute,
        kind: &Kind,
        value: &mut Json,
    ) {
        match (kind, value) {
            (_, Json::Null) => {}
            (Kind::Object(members), value) => {
                self.make_unique(members, value, &Json::Null);
                self.name_target(members, value);
                if !matches!(attribute.kind, Kind::Object(_)) && body::is_empty(value) {
                    self.fill_element(members, value);
                }
            }
            (Kind::List(element) | Kind::Set(element), Json::Array(all)) => {
                let count = all.len();
                for (index, one) in all.iter_mut().enumerate() {
                    let prefix = if count == 1 {
                        String::new()
                    } else {
                        format!("{index}_")
                    };
                    self.make_value_unique(&(prefix + name), attribute, element, one);
                }
                // All addresses of one object are equal.
                all.dedup_by(|one, other| one == other && one.is_string());
            }
            (Kind::Map(element), Json::Object(all)) => {
                for (key, one) in all {
                    let name = if one.is_number() { name } else { key };
                    self.make_value_unique(name, attribute, element, one);
                }
            }
            _ if choices(attribute).is_some() => {}
            (Kind::Json, Json::String(text)) => {
                let mut parsed = serde_json::from_str(text).unwrap_or_default();
                self.make_json_unique(name, attribute, &mut parsed);
                *text = parsed.to_string();
            }
            (Kind::Dynamic, value) => self.make_json_unique(name, attribute, value),
            (_, Json::Number(number)) => {
                if let Some(own) = self.number(name, attribute) {
                    *number = own.into();
                }
            }
            (_, Json::String(text)) => {
                if let Some(own) = self.replacement(name, attribute, text) {
                    *text = own;
                }
            }
            _ => {}
        }
    }

    /// Gives an empty object that may be a reference a name or an id that nothing has.
    fn name_target(&self, members: &AttributeMap, object: &mut Json) {
        let key = id::KEYS.iter().find_map(|name| {
            let member = members.get(*name).filter(|one| is_argument(one))?;
            Some((*name, member))
        });
        if let Some((name, member)) = key.filter(|_| body::is_empty(object)) {
            body::set(object, name, self.sample(name, member).unwrap_or_default());
        }
    }

    /// Sets one harmless member of an element that requires none.
    fn fill_element(&self, members: &AttributeMap, element: &mut Json) {
        let mut plain = members.iter().filter(|(name, one)| {
            is_argument(one)
                && is_harmless(name)
                && one.kind == Kind::String
                && !one.sensitive
                && !one.validators.iter().any(Validator::is_relation)
        });
        if let Some((name, value)) =
            plain.find_map(|(name, one)| Some((name, self.sample(name, one)?)))
        {
            body::set(element, name, value);
        }
    }

    fn make_json_unique(&self, name: &str, attribute: &Attribute, value: &mut Json) {
        if value.is_null() || value.to_string().contains("://") {
            *value = json!({});
        }
        let may_refer = meaning::json_may_refer(name, attribute);
        match value {
            Json::Object(all) if all.is_empty() && may_refer => {
                *value = json!({"name": self.marker})
            }
            _ => self.replace_ids(name, may_refer, value),
        }
    }

    /// Replaces the ids in a JSON example, and its names if all of it may be a reference.
    fn replace_ids(&self, name: &str, may_refer: bool, value: &mut Json) {
        let plain = Attribute::default();
        let snake_case = gen_model::naming::attribute(name).unwrap_or_default();
        let is_key = meaning::is_id(&snake_case, &plain)
            || self
                .test_plan
                .named_collection(&snake_case, &plain)
                .is_some()
            || may_refer && (id::is_name(name) || meaning::number_may_refer(&snake_case, &plain));
        match value {
            Json::Array(all) => all
                .iter_mut()
                .for_each(|one| self.replace_ids(name, may_refer, one)),
            Json::Object(all) => all
                .iter_mut()
                .for_each(|(key, one)| self.replace_ids(key, may_refer, one)),
            Json::Number(_) if is_key => *value = UNUSED_IDS.into(),
            Json::String(text) if is_key || text == "example" => *value = self.marker.into(),
            _ => {}
        }
    }

    /// A replacement for a number that may be an id or a key; `None` if the sample can stay.
    fn number(&self, name: &str, attribute: &Attribute) -> Option<u64> {
        let is_own = self.test_plan.resource.import.iter().any(|one| one == name);
        let range = match () {
            () if attribute.default.is_some() => return None,
            () if meaning::is_id(name, attribute) => (UNUSED_IDS, 100_000_000),
            () if meaning::is_numeric_key(name) && name.contains("port") => (20_000, 10_000),
            () if meaning::is_numeric_key(name) => (2_000, 2_000),
            () if is_own || meaning::number_may_refer(name, attribute) => (UNUSED_IDS, 100_000_000),
            () => return None,
        };
        let highest = attribute.validators.iter().find_map(|check| match check {
            Validator::AtMost(limit) | Validator::LessThan(limit) => limit.parse::<u64>().ok(),
            _ => None,
        });
        let upper_half = highest.map(|limit| (limit / 2, (limit / 2).max(1)));
        let numbers = [range].into_iter().chain(upper_half);
        let mut numbers =
            numbers.map(|(start, count)| start + marks::number(self.marker, name, count));
        numbers.find(|number| {
            let value = Literal::Number(number.to_string());
            attribute
                .validators
                .iter()
                .all(|check| check.refuses(&value).is_none())
        })
    }

    /// A replacement for a string that may be a URL, an address, a password or a name; `None` if the sample can stay.
    fn replacement(&self, name: &str, attribute: &Attribute, sample: &str) -> Option<String> {
        if let Some(text) = self.formatted(name, attribute, sample) {
            return Some(text);
        }
        if let Some(address) = self.address(name, attribute, sample) {
            return Some(address);
        }
        let (marker, own) = (self.marker, body::normalised(name));
        let ends = |words: &[&str]| {
            words
                .iter()
                .any(|word| own.trim_end_matches('s').ends_with(word))
        };
        let options = match () {
            () if sample.contains("://") || ends(&["url", "uri", "endpoint", "website"]) => {
                vec![
                    format!("{}/{marker}", self.sink),
                    format!("https://{marker}.invalid/"),
                ]
            }
            () if sample.contains('@') && !sample.starts_with('@') || ends(&["email", "mail"]) => {
                vec![format!("{marker}@example.com")]
            }
            () if own.contains("password") || attribute.sensitive && sample == "example" => {
                let passwords = [format!("Aa1!{}", random_letters(20)), random_letters(24)];
                return passwords.into_iter().find(|text| fits(attribute, text));
            }
            () if ends(&["host", "hostname", "server", "addre", "domain"])
                || has_form(attribute, Form::DnsName) =>
            {
                vec![format!(
                    "{marker}.invalid{}",
                    if sample.ends_with('.') { "." } else { "" }
                )]
            }
            // Servers reject periods that are over or empty, and cut long ones short.
            () if has_form(attribute, Form::Timestamp) && is_deadline(name) => {
                return Some(in_days(7));
            }
            () if has_form(attribute, Form::Timestamp) => {
                let is_start = own.contains("start") || own.contains("begin");
                return is_start.then(|| in_days(1));
            }
            () if !meaning::text_may_identify(name, attribute, sample) => return None,
            () if sample.parse::<u64>().is_ok() => {
                vec![(UNUSED_IDS + marks::number(marker, name, 100_000_000)).to_string()]
            }
            // A path or an ARN keeps its shape.
            () if sample.contains(['/', ':']) => names::with_marker_inserted(marker, sample),
            () => vec![format!(
                "{marker}{}",
                own.chars().take(6).collect::<String>()
            )],
        };
        let mut options = options
            .into_iter()
            .chain(names::with_marker_inserted(marker, sample));
        let marked = options.find(|text| fits(attribute, text));
        Some(marked.unwrap_or_else(|| names::scrambled(attribute, sample, marker)))
    }

    /// A value in the format that the server has asked for, or an address where the document has no sample.
    fn formatted(&self, name: &str, attribute: &Attribute, sample: &str) -> Option<String> {
        let format = match self.adjustments.formats.get(name) {
            Some(format) => *format,
            None if sample.starts_with("example") => {
                Format::of(name, attribute).filter(|format| format.is_address())?
            }
            None => return None,
        };
        Some(format.sample(self.marker, name)).filter(|text| fits(attribute, text))
    }

    /// A UUID or a network address that is derived from the marker.
    fn address(&self, name: &str, attribute: &Attribute, sample: &str) -> Option<String> {
        let (marker, has_lengths) = (self.marker, |separator, lengths: &[usize]| {
            sample
                .split(separator)
                .map(str::len)
                .eq(lengths.iter().copied())
        });
        let (host, prefix) = sample.split_once('/').unwrap_or((sample, ""));

        let last = name.rsplit('_').next().unwrap_or(name);
        Some(match (host.parse(), prefix) {
            _ if has_form(attribute, Form::Uuid) || has_lengths('-', &[8, 4, 4, 4, 12]) => {
                marks::uuid(marker, name)
            }
            _ if has_lengths(':', &[2; 6]) => marks::mac_address(marker, name),
            _ if last.ends_with("mask") => return None,
            (Ok(IpAddr::V4(_)), "") => marks::ipv4(marker, name),
            (Ok(IpAddr::V4(_)), "32") => marks::ipv4(marker, name) + "/32",
            (Ok(IpAddr::V4(_)), _) => marks::ipv4_network(marker),
            (Ok(IpAddr::V6(_)), "") => marks::ipv6(marker, name),
            (Ok(IpAddr::V6(_)), "128") => marks::ipv6(marker, name) + "/128",
            (Ok(IpAddr::V6(_)), _) => marks::ipv6_network(marker),

            _ => return None,
        })
    }
}
