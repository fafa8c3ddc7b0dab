//! Compares the attributes of two models while ignoring descriptions, examples and reasons. Those change no plan, and
//! are not read from the previous model. It also ignores their handling, aliases and conversions, which the lock does not keep.

use crate::model::{Attribute, AttributeMap, Kind};

pub fn attributes(old: &AttributeMap, new: &AttributeMap) -> bool {
    let mut pairs = old.iter().zip(new);
    old.len() == new.len() && pairs.all(|(old, new)| old.0 == new.0 && attribute(old.1, new.1))
}

pub fn kinds(old: &Kind, new: &Kind) -> bool {
    match (old, new) {
        (Kind::Object(old), Kind::Object(new)) => attributes(old, new),
        (Kind::List(old), Kind::List(new))
        | (Kind::Set(old), Kind::Set(new))
        | (Kind::Map(old), Kind::Map(new)) => kinds(old, new),
        _ => old == new,
    }
}

pub fn attribute(old: &Attribute, new: &Attribute) -> bool {
    macro_rules! equal {
        ($($field:ident)*) => {{
            let Attribute { $($field,)* kind, description: _, example: _, handling: _, alias_of: _, conversions: _, reasons: _ } = old;
            $(*$field == new.$field &&)* kinds(kind, &new.kind)
        }};
    }
    equal! {
        wire sent_at presence plan changes_with replaces replaces_when sent returned sensitive write_only
        inline whole clear reset equality as_map default validators deprecated
    }
}
