//! Answers whether a locked *constant* can become an argument. A constant is a value that requests always have, such as
//! `type: "card"`. It is not in the Terraform schema, and the attribute's `default` holds it.

use crate::model::{Attribute, Fact, Kind, Literal, Presence, Returned};

/// Whether it is a constant that `fit::mend` added in an earlier run, to select a variant.
pub fn is_added_tag(locked: &Attribute) -> bool {
    (locked.presence, locked.returned) == (Presence::Constant, Returned::Never)
        && locked.is(Fact::Kept)
}

/// Whether the value of the `constant` is a valid value of the `argument`.
pub fn accepts_constant(argument: &Attribute, constant: &Attribute) -> bool {
    let Some(value) = &constant.default else {
        return false;
    };
    let has_type = matches!(
        (value, &argument.kind),
        (Literal::String(_), Kind::String | Kind::Scalar(_))
            | (Literal::Number(_), Kind::Integer | Kind::Number)
            | (Literal::Boolean(_), Kind::Boolean)
    );
    has_type && passes_validators(argument, value)
}

pub fn passes_validators(attribute: &Attribute, value: &Literal) -> bool {
    let mut validators = attribute.validators.iter();
    validators.all(|validator| validator.refuses(value).is_none())
}
