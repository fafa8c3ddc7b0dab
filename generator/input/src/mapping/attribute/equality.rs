//! Parses an attribute's `equal` key in the mapping, which says when two spellings of a value mean the same.

use super::AttributeMapping;
use crate::model::{Equality, Form};

/// This value adds to the attribute's equality, and so is not an [`Equality`].
pub const SIMILAR: &str = "similar";

impl AttributeMapping {
    /// Whether it has `equal: similar`.
    pub fn accepts_similar(&self) -> bool {
        let mut written = self.written.iter();
        written.any(|(key, value)| **key == *"equal" && value.as_str() == Some(SIMILAR))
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
