//! Lists the values that a write would report as *similar*: stored in another spelling that may or may not mean the
//! same. For tools that send requests themselves, such as the live test.
//!
//! Each comes with the narrowest mapping entry that would accept it:
//!
//! | Sent | Stored | Entry |
//! | --- | --- | --- |
//! | `"Web"` | `"web"` | `{equal: case_insensitive}` |
//! | `["b", "a"]` | `["a", "b"]` | `{order: ignore}` |
//! | `"secret"` | `"****"` | `{sensitive: true}` |

use crate::client::observe::{Codec, Similarity};
use crate::convergence::observations::{address, chain, is_masked};
use crate::convergence::{Difference, WriteValues, compare_first_write};
use crate::declaration::{Attribute, Equality, Form, Kind};
use crate::hooks::Known;
use crate::value::equality::json_text;
use crate::value::{View, equal, untyped};
use crate::wire::response::decode;
use tfsdk::value::json::Json;
use tfsdk::{Step, Value};

const SIMILAR: &str = "{equal: similar}";
const FORMATS: [(Equality, &str); 5] = [
    (Equality::CaseInsensitive, "{equal: case_insensitive}"),
    (Equality::Form(Form::Decimal), "{equal: decimal}"),
    (Equality::Form(Form::DnsName), "{equal: dns_name}"),
    (Equality::Form(Form::Duration), "{equal: duration}"),
    (Equality::Form(Form::Quantity), "{equal: quantity}"),
];

impl Codec {
    /// The values of `object` that are only similar to those of `config`. `object` is JSON without its envelope, read
    /// after a write that replaced the configuration `prior`, which is `None` for a create.
    pub fn similarities(self, prior: Option<&str>, config: &str, object: &str) -> Vec<Similarity> {
        let (Ok(config), Ok(object)) = (self.values(config), Json::parse(object)) else {
            return Vec::new();
        };
        let prior = prior.and_then(|prior| self.values(prior).ok());
        // The tool has no plan, so the configuration serves as one.
        let known = Known::nothing().config(&config).plan(&config);
        let declaration = self.0;
        let stored = decode(declaration.attributes, &self.after_hooks(object, known), "").value;
        let (plan, prior) = (&config, prior.unwrap_or_default());
        let values = WriteValues {
            config: &config,
            plan,
            prior: &prior,
            stored: &stored,
        };
        let compared = compare_first_write(declaration.attributes, values);
        let differences = compared.similar.iter();
        differences
            .filter_map(|difference| self.similarity(difference))
            .collect()
    }

    fn similarity(self, difference: &Difference) -> Option<Similarity> {
        let declaration = self.0;
        let attribute = chain(declaration, &difference.path).pop()?;
        let values = <[Value; 2]>::from(difference.values.clone().unwrap_or_default());
        Some(Similarity {
            attribute: address(declaration, &difference.path),
            mapping: accepting_entry(attribute, difference).to_owned(),
            values: values.map(|value| untyped::json(&value).unwrap_or_default().to_string()),
        })
    }
}

/// The narrowest mapping entry that would accept the similar value. Providers do not suggest it: only a tool that has
/// tried several values can tell whether it hides a real difference.
fn accepting_entry(attribute: &Attribute, difference: &Difference) -> &'static str {
    // The difference of a secret has no values to compare.
    let Some((sent, stored)) = &difference.values else {
        return SIMILAR;
    };
    if attribute.is_argument() && is_masked(sent, stored) {
        return "{sensitive: true}";
    }
    if is_subset(attribute, sent, stored) {
        return "{equal: subset}";
    }
    let is_equal_as = |equality| equal(&attribute.kind, equality, sent, stored, View::Returned);
    if is_plain_string(attribute)
        && let Some((_, entry)) = FORMATS.iter().find(|(equality, _)| is_equal_as(*equality))
    {
        return entry;
    }
    if can_ignore_order(attribute, difference) && is_equal_as(Equality::Unordered) {
        return "{order: ignore}";
    }
    SIMILAR
}

fn is_plain_string(attribute: &Attribute) -> bool {
    matches!(attribute.kind, Kind::String) && attribute.sameness() == Equality::Exact
}

/// Whether both are JSON documents, and the server has only added properties.
fn is_subset(attribute: &Attribute, sent: &Value, stored: &Value) -> bool {
    let kind = &attribute.kind;
    let is_document = match kind {
        Kind::Json | Kind::Dynamic => true,
        _ => {
            is_plain_string(attribute)
                && sent.as_str().and_then(json_text::parse_document).is_some()
        }
    };
    is_document
        && json_text::stated_part(kind, sent, stored)
            .is_some_and(|part| equal(kind, Equality::Json, sent, &part, View::Returned))
}

/// Whether `difference` is in a whole list without a declared equality, which `order: ignore` would replace.
fn can_ignore_order(attribute: &Attribute, difference: &Difference) -> bool {
    matches!(attribute.kind, Kind::List(_))
        && matches!(
            attribute.sameness(),
            Equality::Exact | Equality::MatchedBy(_)
        )
        && matches!(difference.path.steps().last(), Some(Step::Attribute(_)))
}
