//! States what happens while an argument is unset, and when it is removed from the configuration.

use super::Managed;
use crate::clause::{Clause, Clauses};
use crate::if_removed::IfRemoved;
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

/// An effect of a removal as a sentence, and as the cell that a brief sheet has in its place.
struct Effect(&'static str, IfRemoved);

impl Effect {
    fn clause(self) -> Clause {
        let Self(text, cell) = self;
        let brief = match cell {
            IfRemoved::False => "unsetting it sends false",
            _ => text,
        };
        Clause::reworded(text, brief).without_note()
    }
}

/// An argument with the objects around it.
struct Argument<'a> {
    managed: Managed<'a>,
    address: &'a str,
    attribute: &'a Attribute,
    outer: &'a [&'a Attribute],
}

/// `chain` ends with the argument.
pub fn details(managed: Managed<'_>, address: &str, chain: &[&Attribute]) -> Clauses {
    let mut details = Clauses::default();
    let Some((&attribute, outer)) = chain.split_last() else {
        return details;
    };
    if let Some(source) = managed.resource.from_provider.get(address) {
        details.push(format!("defaults to the provider's {source}"));
        return details;
    }
    let argument = Argument {
        managed,
        address,
        attribute,
        outer,
    };
    details.extend(argument.while_unset());
    let effects = argument.outcome().into_iter().chain(argument.clearing());
    details.extend(effects.map(Effect::clause));
    details
}

/// The column `IF REMOVED` of the argument that ends `chain`.
pub fn cell(managed: Managed<'_>, address: &str, chain: &[&Attribute]) -> Option<IfRemoved> {
    let (&attribute, outer) = chain.split_last()?;
    if !attribute.presence.is_argument() {
        return None;
    }
    if attribute.default.is_some() || managed.resource.from_provider.contains_key(address) {
        return Some(IfRemoved::Default);
    }
    let argument = Argument {
        managed,
        address,
        attribute,
        outer,
    };
    match argument.removal() {
        Removal::Impossible => None,
        Removal::Keeps => Some(IfRemoved::Kept),
        Removal::Replaces => Some(IfRemoved::Replacement),
        Removal::Updates => argument.cell_of_update(),
    }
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

    fn cell_of_update(&self) -> Option<IfRemoved> {
        if self.attribute.replaces_when.contains(&Change::Unset) {
            return Some(IfRemoved::Replacement);
        }
        if let Some(Effect(_, cell)) = self.clearing().or_else(|| self.outcome()) {
            return Some(cell);
        }
        if matches!(self.attribute.effective_reset(), Some(Reset::To(_))) {
            return Some(IfRemoved::Default);
        }
        let can_update = self.managed.can_update(self.address);
        can_update.then_some(IfRemoved::Cleared)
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
        let chain = [self.outer, &[self.attribute]].concat();
        super::shown_value(value, &chain, secret::is_likely(name))
    }

    fn outcome(&self) -> Option<Effect> {
        if self.is_versioned() && self.removal() == Removal::Keeps {
            return Some(Effect(
                "unsetting it leaves the value on the server",
                IfRemoved::Kept,
            ));
        }
        if !self.is_computed() {
            return None;
        }
        let attribute = self.attribute;
        let may_send_false =
            attribute.kind == Kind::Boolean && attribute.effective_clear() != Clear::Null;
        match (self.removal(), attribute.effective_reset()) {
            (Removal::Keeps, _) => Some(Effect(KEPT, IfRemoved::Kept)),
            (Removal::Impossible, _) => None,
            _ if attribute.is_cleared_secret() => Some(Effect(
                "unsetting it clears it, and one that was never set stays",
                IfRemoved::Cleared,
            )),
            (_, Some(Reset::To(_))) if !self.resets_to_empty_string() => None,
            (Removal::Updates, _) if may_send_false => Some(Effect(
                "unsetting it restores the server's default or sends false",
                IfRemoved::False,
            )),
            _ => Some(Effect(
                "unsetting it restores the server's default",
                IfRemoved::ServerDefault,
            )),
        }
    }

    /// `clear` applies only where an update follows the removal, and has no default or elements of others to send.
    fn clearing(&self) -> Option<Effect> {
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
        let effect = match clear {
            _ if keeps_others => return None,
            Clear::AlwaysNull if is_null_while_unset => {
                Effect("null is sent while it is unset", IfRemoved::SendsNull)
            }
            _ if !is_cleared => return None,
            Clear::ByBody if self.is_only_in_follow_up() => Effect(
                "unsetting it lets the server clear it or choose a default",
                IfRemoved::ClearedOrDefault,
            ),
            Clear::ByBody => return None,
            Clear::Empty if has_empty_value(&attribute.kind) => {
                Effect("unsetting it sends an empty value", IfRemoved::SendsEmpty)
            }
            Clear::Null | Clear::AlwaysNull | Clear::Empty => {
                Effect("unsetting it sends null", IfRemoved::SendsNull)
            }
            Clear::Omit => Effect(
                "unsetting it only omits it from requests",
                IfRemoved::Omitted,
            ),
        };
        Some(effect)
    }
}

fn has_empty_value(kind: &Kind) -> bool {
    !matches!(
        kind,
        Kind::Integer | Kind::Number | Kind::Boolean | Kind::Json | Kind::Dynamic
    )
}
