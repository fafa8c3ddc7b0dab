//! Parses an attribute's `equal` key in the mapping, which says when two spellings of a value mean the same.

use super::AttributeMapping;
use crate::diagnostic::{Code, Diagnostic};
use crate::mapping::read::Reader;
use crate::mapping::{Placed, keys};
use crate::model::{Equality, Form};
use crate::source::{Position, Tree};
use tfsdk_jq::{Program, VARIABLES};

/// This value adds to the attribute's equality, and so is not an [`Equality`].
pub const SIMILAR: &str = "similar";

impl AttributeMapping {
    /// Whether it has `equal: similar`.
    pub fn accepts_similar(&self) -> bool {
        let mut written = self.written.iter();
        written.any(|(key, value)| **key == *"equal" && value.as_str() == Some(SIMILAR))
    }

    /// The expression of `equal: {jq: …}`.
    pub fn canonical_form(&self) -> Option<&str> {
        let (_, equal) = self.written.iter().find(|(key, _)| **key == *"equal")?;
        equal.get("jq")?.as_str()
    }
}

impl Reader<'_> {
    /// Whether `tree`, an attribute's `equal`, is meant as an expression, perhaps without its key `jq`.
    pub(crate) fn is_canonical_form(tree: &Tree) -> bool {
        match tree {
            Tree::Object(_) => true,
            Tree::String(text) => equality(text).is_none() && Program::compile(text).is_ok(),
            _ => false,
        }
    }

    /// Parses `equal: {jq: …}` of an attribute or a resource.
    pub(crate) fn canonical_form(&mut self, tree: &Tree, at: &Position) -> Option<Placed<String>> {
        let Some(jq) = tree.get("jq") else {
            let wanted = "an object with `jq` here; write an expression as `equal: {jq: 'EXPRESSION'}`, and a word such \
                          as `case_insensitive` under the attribute's name in `attributes`";
            self.reject(at, tree, wanted);
            return None;
        };
        self.check_keys(tree, at, &keys::CANONICAL_FORM);
        self.expression(jq, &at.child("jq"));
        let program = Program::compile(jq.as_str()?).ok()?;
        if let Some(variable) = VARIABLES.iter().find(|variable| program.names(variable)) {
            let problem =
                format!("invalid `equal`: it converts one value, and has no `{variable}`");
            let help = "use `.`; to look at several arguments, write `equal` for the resource, as in \
                        `equal: {jq: '{readers: (.readers + .writers | unique)}'}`";
            let error = Diagnostic::error(Code::MappingValue, problem);
            self.report(error.at_value(&at.child("jq"), "").help(help));
            return None;
        }
        Some(Placed {
            value: jq.as_str()?.to_owned(),
            position: at.clone(),
        })
    }
}

pub const EQUALITIES: &str = "`exact`, `similar`, `json`, `json_text`, `subset`, `case_insensitive`, `timestamp`, `date`, \
     `duration`, `uuid`, `ip`, `cidr`, `mac_address`, `base64`, `decimal`, `url`, `dns_name`, `quantity`, \
     `float32` or `float64`";

pub fn equality(word: &str) -> Option<Equality> {
    Some(match word {
        "exact" => Equality::Exact,
        "json" => Equality::Json,
        "json_text" => Equality::JsonText,
        "subset" => Equality::Subset,
        "case_insensitive" => Equality::CaseInsensitive,
        "timestamp" => Equality::Form(Form::Timestamp),
        "date" => Equality::Form(Form::Date),
        "duration" => Equality::Form(Form::Duration),
        "uuid" => Equality::Form(Form::Uuid),
        "ip" => Equality::Form(Form::Ip),
        "cidr" => Equality::Form(Form::Cidr),
        "mac_address" => Equality::Form(Form::MacAddress),
        "base64" => Equality::Form(Form::Base64),
        "decimal" => Equality::Form(Form::Decimal),
        "url" => Equality::Form(Form::Url),
        "dns_name" => Equality::Form(Form::DnsName),
        "quantity" => Equality::Form(Form::Quantity),
        "float32" => Equality::Form(Form::Float32),
        "float64" => Equality::Form(Form::Float64),
        _ => return None,
    })
}
