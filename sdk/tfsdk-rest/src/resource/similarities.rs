//! The warnings about similar values that a write would give, for tools that send requests of their own.

use crate::client::observe::{Codec, Similarity};
use crate::convergence::remedies::Case;
use crate::convergence::{Carried, Difference, Leniency, Memory, compare_write};
use crate::failure::Remedy;
use crate::value::secrets::Secrets;
use crate::value::untyped;
use crate::wire::response::decode;
use tfsdk::Value;
use tfsdk::value::json::Json;

impl Codec {
    /// The values of `object` that are only similar to those of `config`. `object` is JSON without its envelope, read
    /// after a write that replaced the configuration `prior`, which is `None` for a create.
    pub fn similarities(self, prior: Option<&str>, config: &str, object: &str) -> Vec<Similarity> {
        let (Ok(config), Ok(object)) = (self.values(config), Json::parse(object)) else {
            return Vec::new();
        };
        let prior = prior.and_then(|prior| self.values(prior).ok());
        let stored = decode(self.0.attributes, &object, "").value;
        let compared = compare_write(
            self.0.attributes,
            &Memory::default(),
            [&config, &config, &prior.unwrap_or_default(), &stored],
            &Carried::Everything,
            Leniency::Usual,
        );
        let all = compared.similar.iter();
        all.filter_map(|one| self.similarity(one)).collect()
    }

    fn similarity(self, difference: &Difference) -> Option<Similarity> {
        let case = Case {
            resource: self.0,
            secrets: &Secrets::default(),
            path: &difference.path,
            config: None,
            prior: None,
            plan: None,
            response: None,
        };
        let Remedy::Attribute(attribute, setting) = case.of_difference(difference, false).pop()?
        else {
            return None;
        };
        let values = <[Value; 2]>::from(difference.values.clone().unwrap_or_default());
        Some(Similarity {
            attribute,
            mapping: setting.entry().to_string(),
            values: values.map(|one| untyped::json(&one).unwrap_or_default().to_string()),
        })
    }
}
