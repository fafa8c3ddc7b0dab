//! Suggests a form under `fixtures` for a reference whose target must have another value than the test gives that type.
//!
//! ```text
//! escort_shelf_id: {description: Must be a roof shelf}   and a shelf's `kind` is one of wall, roof
//! fixtures: [{name: roof_shelf, of: shelf, create: {kind: roof}}]
//! ```

use crate::body;
use crate::plan::{TestPlan, arguments, choices};
use gen_model::model::{Attribute, Kind, Literal};
use serde_json::Value as Json;

/// One value of the target's arguments.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Form {
    /// Without the provider's prefix.
    target: String,
    argument: String,
    member: String,
}

impl Form {
    /// The member of one of the target's enumerations that the reference's name or description has, unless the target is
    /// created with it anyway. A text that has several members of one enumeration chooses none.
    pub fn of_reference(
        (path, reference): (&str, &Attribute),
        target: &TestPlan,
        short_name: &str,
    ) -> Option<Self> {
        let name = path.replace(['_', '.'], " ");
        let mut words = body::words(&format!("{name} {}", reference.description).into());
        words.retain(|word| short_name.split('_').all(|own| own != word));
        let is_named =
            |member: &&String| is_identifier(member) && words.contains(&body::normalised(member));
        let mut all = arguments(&target.resource.attributes, 0).into_iter();
        all.find_map(|(argument, attribute)| {
            let named = Vec::from_iter(choices(attribute)?.iter().filter(is_named));
            let [member] = named[..] else { return None };
            let is_usual = usual_value(target, &argument, attribute) == member.as_str();
            (attribute.kind == Kind::String && !is_usual).then(|| Self {
                target: short_name.to_owned(),
                argument,
                member: member.clone(),
            })
        })
    }

    pub fn name(&self) -> String {
        let member = self.member.to_lowercase().replace('-', "_");
        format!("{member}_{}", self.target)
    }

    /// Its entry under `fixtures`.
    pub fn entry(&self) -> String {
        let (name, member) = (self.name(), Json::from(self.member.as_str()));
        format!(
            "{{name: {name}, of: {}, create: {{{}: {member}}}}}",
            self.target, self.argument
        )
    }
}

/// Whether the member can be part of a form's name, and is too long to be in a text by chance.
fn is_identifier(member: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || c == '_' || c == '-';
    member.len() > 2 && member.starts_with(char::is_alphabetic) && member.chars().all(is_plain)
}

/// The value that the argument has in the test's objects.
fn usual_value(target: &TestPlan, argument: &str, attribute: &Attribute) -> Json {
    let config = target.with_sampler(|sampler| sampler.configuration());
    match (&config.unwrap_or_default()[argument], &attribute.default) {
        (Json::Null, Some(Literal::String(default))) => default.as_str().into(),
        (configured, _) => configured.clone(),
    }
}
