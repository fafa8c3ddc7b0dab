//! Lists the values that a write would warn of as *similar*: stored in another spelling that may or may not mean the
//! same. For tools that send requests themselves, such as the live test.

use crate::client::observe::{Codec, Similarity};
use crate::convergence::observations::{address, chain, is_masked};
use crate::convergence::{Difference, compare_first};
use crate::declaration::{Attribute, Equality, Form, Kind};
use crate::hooks::Known;
use crate::value::equality::json_text;
use crate::value::{View, equal, untyped};
use crate::wire::response::decode;
use tfsdk::value::json::Json;
use tfsdk::{Step, Value};

impl Codec {
    /// The values of `object` that are only similar to those of `config`. `object` is JSON without its envelope, read
    /// after a write that replaced the configuration `prior`, which is `None` for a create.
    pub fn similarities(self, prior: Option<&str>, config: &str, object: &str) -> Vec<Similarity> {
        let (Ok(config), Ok(object)) = (self.values(config), Json::parse(object)) else {
            return Vec::new();
        };
        let prior = prior.and_then(|prior| self.values(prior).ok());
        let known = Known::nothing().config(&config).plan(&config);
        let stored = decode(self.0.attributes, &self.after_hooks(object, known), "").value;
        let compared = compare_first(
            self.0.attributes,
            [&config, &config, &prior.unwrap_or_default(), &stored],
        );
        let all = compared.similar.iter();
        all.filter_map(|one| self.similarity(one)).collect()
    }

    fn similarity(self, difference: &Difference) -> Option<Similarity> {
        let attribute = chain(self.0, &difference.path).pop()?;
        let values = <[Value; 2]>::from(difference.values.clone().unwrap_or_default());
        Some(Similarity {
            attribute: address(self.0, &difference.path),
            mapping: accepting_entry(attribute, difference).to_owned(),
            values: values.map(|one| untyped::json(&one).unwrap_or_default().to_string()),
        })
    }
}

/// The narrowest mapping entry that would accept the similar value. Providers do not suggest it: only a tool that has
/// tried several values can tell whether it hides a real difference.
fn accepting_entry(attribute: &Attribute, difference: &Difference) -> &'static str {
    const SIMILAR: &str = "{equal: similar}";
    const FORMATS: [(Equality, &str); 5] = [
        (Equality::CaseInsensitive, "{equal: case_insensitive}"),
        (Equality::Form(Form::Decimal), "{equal: decimal}"),
        (Equality::Form(Form::DnsName), "{equal: dns_name}"),
        (Equality::Form(Form::Duration), "{equal: duration}"),
        (Equality::Form(Form::Quantity), "{equal: quantity}"),
    ];
    let Some((sent, stored)) = &difference.values else {
        return SIMILAR;
    };
    let kind = &attribute.kind;
    let accepts = |equality, stored| equal(kind, equality, sent, stored, View::Returned);
    let is_plain = matches!(kind, Kind::String) && attribute.sameness() == Equality::Exact;
    let is_document = is_plain && sent.as_str().and_then(json_text::parse_document).is_some()
        || matches!(kind, Kind::Json | Kind::Dynamic);
    let sent_part = json_text::stated_part(kind, sent, stored).filter(|_| is_document);
    // `order: ignore` would replace any other declared equality.
    let has_order = matches!(kind, Kind::List(_))
        && matches!(
            attribute.sameness(),
            Equality::Exact | Equality::MatchedBy(_)
        )
        && matches!(difference.path.steps().last(), Some(Step::Attribute(_)));
    let is_subset = sent_part
        .as_ref()
        .is_some_and(|part| accepts(Equality::Json, part));
    let fits = |(one, _): &&(Equality, &str)| is_plain && accepts(*one, stored);
    match FORMATS.iter().find(fits) {
        _ if attribute.is_argument() && is_masked([sent, stored]) => "{sensitive: true}",
        _ if is_subset => "{equal: subset}",
        Some((_, entry)) => entry,
        None if has_order && accepts(Equality::Unordered, stored) => "{order: ignore}",
        None => SIMILAR,
    }
}
