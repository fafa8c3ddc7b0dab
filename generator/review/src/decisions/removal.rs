//! States what happens while an argument is unset, and when it is removed from the configuration.

use super::Managed;
use crate::spelling;

use gen_model::model::{Attribute, Change, Clear, Kind, Literal, Presence, Reset, Sent};
use tfsdk_conventions::secret;

const KEPT: &str = "unsetting it keeps the current value";

/// What a plan does with an argument that is no longer configured.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Removal {
    /// It is required, or has a default that takes its place.
    Impossible,
    Keeps,
    Replaces,
    Updates,
}

/// An argument with the objects around it.
struct Argument<'a> {
    managed: Managed<'a>,
    address: &'a str,
    attribute: &'a Attribute,
    outer: &'a [&'a Attribute],
}

/// `chain` ends with the argument.
pub fn details(managed: Managed<'_>, address: &str, chain: &[&Attribute]) -> Vec<String> {
    let Some((&attribute, outer)) = chain.split_last() else {
        return Vec::new();
    };
    if let Some(source) = managed.resource.from_provider.get(address) {
        return vec![format!("defaults to the provider's {source}")];
    }
    let argument = Argument {
        managed,
        address,
        attribute,
        outer,
    };
    let statements = [
        argument.while_unset(),
        argument.outcome(),
        argument.clearing(),
    ];
    statements.into_iter().flatten().collect()
}

/// The column `IF REMOVED` of the argument that ends `chain`.
pub fn cell(managed: Managed<'_>, address: &str, chain: &[&Attribute]) -> String {
    let Some((&attribute, outer)) = chain.split_last() else {
        return String::new();
    };
    let argument = Argument {
        managed,
        address,
        attribute,
        outer,
    };
    let has_default =
        attribute.default.is_some() || managed.resource.from_provider.contains_key(address);
    let cell = match argument.removal() {
        _ if !attribute.presence.is_argument() => "",
        _ if has_default => "default",
        Removal::Impossible => "",
        Removal::Keeps => "kept",
        Removal::Replaces => "replacement",
        Removal::Updates if !clears(managed, address, chain) => "",
        Removal::Updates if argument.is_computed() => "server default",
        Removal::Updates => "cleared",
    };
    cell.to_owned()
}

/// Whether unsetting the argument that ends `chain` makes an update clear or reset its value on the server.
pub fn clears(managed: Managed<'_>, address: &str, chain: &[&Attribute]) -> bool {
    let Some((&attribute, outer)) = chain.split_last() else {
        return false;
    };
    let argument = Argument {
        managed,
        address,
        attribute,
        outer,
    };
    argument.removal() == Removal::Updates
        && attribute.clear != Clear::Omit
        && !attribute.replaces_when.contains(&Change::Unset)
        && !managed.resource.from_provider.contains_key(address)
        && managed.can_update(address)
}

impl Argument<'_> {
    fn is_computed(&self) -> bool {
        self.attribute.presence == Presence::OptionalComputed
    }

    fn removal(&self) -> Removal {
        let attribute = self.attribute;
        let is_optional = attribute.presence == Presence::Optional || self.is_computed();
        if !is_optional || attribute.default.is_some() {
            return Removal::Impossible;
        }
        if attribute.write_only {
            return self.removal_of_write_only();
        }
        let replaces = attribute.replaces || self.outer.iter().any(|object| object.replaces);
        let is_fixed_member = replaces && !self.outer.is_empty();
        let is_reset = attribute.is_removable() && !is_fixed_member;
        if self.is_computed() && !is_reset {
            Removal::Keeps
        } else if replaces {
            Removal::Replaces
        } else if self.is_only_created() {
            Removal::Keeps
        } else {
            Removal::Updates
        }
    }

    /// Only its version can show the removal, and only a stated `clear` sends it.
    fn removal_of_write_only(&self) -> Removal {
        let has_way = matches!(self.attribute.clear, Clear::Null | Clear::Empty);
        if self.is_versioned() && has_way && self.managed.can_update(self.address) {
            Removal::Updates
        } else {
            Removal::Keeps
        }
    }

    fn is_versioned(&self) -> bool {
        self.managed.resource.versions.contains_key(self.address)
    }

    fn is_only_created(&self) -> bool {
        let mut follow_ups = self.managed.follow_ups_with(self.address);
        self.attribute.sent == Sent::OnCreate
            && !self.managed.resource.is_switched(self.address)
            && !follow_ups.any(|then| then.when.is_after_update())
    }

    /// Inference expects no default of such an argument, although the server may have one.
    fn is_only_in_follow_up(&self) -> bool {
        let mut follow_ups = self.managed.follow_ups_with(self.address);
        self.attribute.sent == Sent::Never
            && !self.is_computed()
            && !self.managed.resource.is_switched(self.address)
            && follow_ups.any(|then| then.edited().is_none())
    }

    /// The provider sends a default of the mapping. That of the document it only expects, and the server's own wins.
    fn while_unset(&self) -> Option<String> {
        let attribute = self.attribute;
        let (introduction, value) = match (&attribute.default, attribute.effective_reset()) {
            (Some(constant), _) if attribute.presence == Presence::Constant => ("always", constant),
            (Some(default), _) => ("default", default),
            (None, _) if self.resets_to_empty_string() => return None,
            (None, Some(Reset::To(default))) => ("the API's default is", &**default),
            (None, _) => return None,
        };
        Some(format!("{introduction} {}", self.spelled(value)))
    }

    /// Inference chooses that for some strings, whatever the document says.
    fn resets_to_empty_string(&self) -> bool {
        let Some(Reset::To(value)) = self.attribute.effective_reset() else {
            return false;
        };
        matches!(&**value, Literal::String(text) if text.is_empty())
    }

    fn spelled(&self, value: &Literal) -> String {
        let name = self.address.rsplit('.').next().unwrap_or(self.address);
        let is_secret = self.attribute.sensitive || secret::is_likely(name);
        match value {
            Literal::String(_) | Literal::Json(_) if is_secret => "(hidden)".to_owned(),
            _ => spelling::literal(value),
        }
    }

    fn outcome(&self) -> Option<String> {
        if self.is_versioned() && self.removal() == Removal::Keeps {
            return Some("unsetting it leaves the value on the server".to_owned());
        }
        if !self.is_computed() {
            return None;
        }
        let attribute = self.attribute;
        let may_send_false =
            attribute.kind == Kind::Boolean && attribute.effective_clear() != Clear::Null;
        match (self.removal(), attribute.effective_reset()) {
            (Removal::Keeps, _) => Some(KEPT.to_owned()),
            (Removal::Impossible, _) => None,
            _ if attribute.is_cleared_secret() => {
                Some("unsetting it clears it, and one that was never set stays".to_owned())
            }
            (_, Some(Reset::To(_))) if !self.resets_to_empty_string() => None,
            (Removal::Updates, _) if may_send_false => {
                Some("unsetting it restores the server's default or sends false".to_owned())
            }
            _ => Some("unsetting it restores the server's default".to_owned()),
        }
    }

    /// `clear` applies only where an update follows the removal, and has no default or elements of others to send.
    fn clearing(&self) -> Option<String> {
        let attribute = self.attribute;
        let has_default = matches!(attribute.effective_reset(), Some(Reset::To(_)));
        let mut shared = self.managed.resource.owns_listed.iter();
        let keeps_others = shared.any(|name| name == self.address);
        let is_cleared = self.removal() == Removal::Updates && !has_default;
        let is_null_while_unset = attribute.presence == Presence::Optional
            && attribute.default.is_none()
            && !attribute.write_only;
        // A reader would take a cleared flag to be false.
        let is_plain_flag = attribute.kind == Kind::Boolean && !self.is_computed();
        let clear = if is_plain_flag {
            attribute.effective_clear()
        } else {
            attribute.clear
        };
        let text = match clear {
            _ if keeps_others => return None,
            Clear::AlwaysNull if is_null_while_unset => "null is sent while it is unset",
            _ if !is_cleared => return None,
            Clear::ByBody if self.is_only_in_follow_up() => {
                "unsetting it lets the server clear it or choose a default"
            }
            Clear::ByBody => return None,
            Clear::Empty if has_empty_value(&attribute.kind) => "unsetting it sends an empty value",
            Clear::Null | Clear::AlwaysNull | Clear::Empty => "unsetting it sends null",
            Clear::Omit => "unsetting it only omits it from requests",
        };
        Some(text.to_owned())
    }
}

fn has_empty_value(kind: &Kind) -> bool {
    !matches!(
        kind,
        Kind::Integer | Kind::Number | Kind::Boolean | Kind::Json | Kind::Dynamic
    )
}
