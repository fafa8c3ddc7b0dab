//! Adapts an attribute's declared equality, such as case-insensitive or JSON, to the framework's semantic equality.

use crate::declaration::{Attribute, Equality, Kind};
use crate::value::{View, canonical_for, canonical_form, equal_for};
use std::sync::Arc;
use tfsdk::Value;
use tfsdk::schema::{self, AttributeKind};

/// `None` if values must be identical. Nested attributes each have their own equality. Members of a plain object type
/// cannot, so the enclosing attribute's covers them.
pub(super) fn of(
    attribute: &'static Attribute,
    kind: &AttributeKind,
) -> Option<Arc<dyn schema::Equality>> {
    // Terraform compares the objects of a nested list with the configuration by position, and accepts no other order,
    // not even the prior one. `convergence` reorders responses instead.
    let own = match attribute.sameness() {
        Equality::Exact | Equality::MatchedBy(_) => false,
        Equality::Unordered | Equality::KeyedBy(_) => matches!(kind, AttributeKind::Type(_)),
        Equality::Json
        | Equality::JsonText
        | Equality::Subset
        | Equality::CaseInsensitive
        | Equality::Form(_) => true,
    };
    let inner = matches!(kind, AttributeKind::Type(_)) && is_lenient(&attribute.kind);
    let has_form = canonical_form::is_of_scalar(attribute);
    (own || inner || has_form).then(|| Arc::new(Same(attribute)) as Arc<dyn schema::Equality>)
}

fn is_lenient(kind: &Kind) -> bool {
    match kind {
        Kind::Json | Kind::Dynamic | Kind::Scalar(_) => true,
        Kind::List(element) | Kind::Set(element) | Kind::Map(element) => is_lenient(element),
        Kind::Object(attributes) => attributes.iter().any(|attribute| {
            attribute.sameness() != Equality::Exact || is_lenient(&attribute.kind)
        }),
        Kind::String | Kind::Integer | Kind::Number | Kind::Boolean => false,
    }
}

#[derive(Debug)]
struct Same(&'static Attribute);

impl schema::Equality for Same {
    fn equal(&self, left: &Value, right: &Value) -> bool {
        equal_for(self.0, left, right, View::Whole)
    }

    fn canonical(&self, value: &Value) -> Option<Value> {
        Some(canonical_for(self.0, value, View::Whole))
    }
}
