//! Decides which keys of a rule fit an attribute. A pattern matches attributes of many types, so a key that would be an
//! error in an attribute's own entry is skipped here.

use super::Owner;
use crate::lower::attribute::relocated;
use crate::lower::overrides::canonical_form;
use crate::lower::overrides::constraints::{self};
use crate::lower::overrides::example;
use crate::lower::overrides::expression;
use crate::lower::overrides::keyed_map;
use crate::lower::overrides::retype::{self, Around};
use crate::lower::overrides::{value_table, wire_form};
use crate::mapping::keys::{AttributeKey, BlockKey, SettingsKey};
use crate::mapping::{AttributeMapping, Container, Order, Rule, Typed};
use crate::model::{
    Attribute, AttributeMap, Clear, Direction, Equality, Fact, Form, Kind, Presence, Sent,
};

/// The context of the attribute.
#[derive(Clone, Copy)]
pub struct Target<'a> {
    /// The top-level attributes of its type.
    pub root: &'a AttributeMap,
    pub owner: Owner,
    pub around: Around,
    /// Whether `rename`, `own` and `version` reach the passes that need them.
    pub is_followed: bool,
    /// Whether a `max_depth` has met a recursion in it.
    pub is_recursive: bool,
}

/// Whether the rule names one attribute of one type, as an entry does. It then has no others to skip.
pub fn is_exact(rule: &Rule) -> bool {
    !rule.selector.contains(['*', '{']) && rule.conditions.is_empty()
}

/// Whether its `type` converts one scalar into another.
pub fn converts_like_entry(rule: &Rule) -> bool {
    is_exact(rule) && matches!(rule.settings.of, Some(Typed::Text | Typed::Single(_)))
}

/// The keys of `rule` that fit. `outcome` is the attribute with its final type and presence; without
/// it, only keys that do not depend on them are returned.
pub fn keys<'r>(
    rule: &'r Rule,
    target: Target<'_>,
    attribute: &Attribute,
    outcome: Option<&Attribute>,
) -> Vec<&'r str> {
    let fit = Fit {
        rule,
        settings: &rule.settings,
        target,
        attribute,
        outcome,
    };
    let fits = |key: &&str| match SettingsKey::named(key) {
        Some(SettingsKey::Ignore) => true,
        _ if attribute.presence == Presence::Constant => false,
        Some(setting) => fit.setting(setting),
        None => AttributeKey::named(key).is_some_and(|key| fit.entry_key(key)),
    };
    let written = rule.settings.written.iter().map(|(key, _)| &**key);
    written.filter(fits).collect()
}

/// One rule at one attribute.
struct Fit<'a> {
    rule: &'a Rule,
    settings: &'a AttributeMapping,
    target: Target<'a>,
    attribute: &'a Attribute,
    outcome: Option<&'a Attribute>,
}

impl Fit<'_> {
    fn entry_key(&self, key: AttributeKey) -> bool {
        use AttributeKey as Key;
        let (attribute, target, owner) = (self.attribute, self.target, self.target.owner);
        let is_tracked = target.is_followed && target.around == Around::Object;
        match key {
            Key::Inferred => true,
            Key::Extra => false,
            // It changes no attribute, so `references` applies it after the lock.
            Key::Reference => false,
            Key::From => self.converts(Direction::FromResponse) && self.has_properties(),
            Key::To => self.converts(Direction::ToRequest) && self.has_properties(),
            Key::As if is_exact(self.rule) => wire_form::fits(attribute),
            Key::As => value_table::suits(attribute, self.settings),
            Key::RenameFrom => self.has_properties(),
            Key::Variants => attribute.kind.object().is_some() && owner != Owner::Call,
            Key::MaxDepth => target.is_recursive,
            Key::Rename => target.is_followed || owner == Owner::DataSource,
            Key::Version => is_tracked && self.outcome.is_some_and(|one| one.write_only),
            Key::Block => target.is_followed && can_be_block(attribute, self.settings.block),
            Key::Own => {
                is_tracked && self.is_input() && self.outcome.is_some_and(has_distinct_elements)
            }
            Key::KeptBy => owner == Owner::Resource && self.is_input(),
            Key::Undocumented => attribute.is(Fact::MappedSchema),
        }
    }

    fn setting(&self, key: SettingsKey) -> bool {
        use SettingsKey as Key;
        let (settings, owner) = (self.settings, self.target.owner);
        let is_resource = owner == Owner::Resource;
        let is_free = self.is_input() && !self.is_path();
        let is_like_entry =
            is_resource && is_exact(self.rule) && (self.is_input() || settings.presence.is_some());
        let in_plans = |fits: fn(&AttributeMapping, &Attribute) -> bool| {
            is_resource && self.outcome.is_some_and(|one| fits(settings, one))
        };
        match key {
            Key::Ignore | Key::Sensitive | Key::Description | Key::Deprecated => true,
            Key::Required | Key::Optional | Key::Computed | Key::Replace if is_like_entry => true,
            Key::Required | Key::Optional => is_free,
            Key::Computed if settings.presence == Some(Presence::Computed) => {
                is_resource && !self.is_path()
            }
            Key::Const | Key::Hide if owner == Owner::DataSource => {
                is_exact(self.rule) && settings.hide
            }
            Key::Computed | Key::Default | Key::Const | Key::Hide => is_resource && is_free,
            Key::WriteOnly => owner == Owner::DataSource || is_resource && is_free,
            Key::Read => owner != Owner::Call,
            Key::Type => self.takes_type(),
            Key::Example => {
                let is_valid = |one: &Attribute| example::stated(settings, one).is_ok();
                self.is_input() && self.outcome.is_some_and(is_valid)
            }
            Key::Validate => {
                let fits =
                    |one: &Attribute| constraints::misfit(one, &settings.validators).is_none();
                self.is_input() && self.outcome.is_some_and(fits)
            }
            Key::Order if keyed_map::is_requested(self.attribute, settings) => self.can_be_map(),
            Key::Order => in_plans(takes_order),
            Key::Volatile if !is_exact(self.rule) && !self.has_followed_arguments() => false,
            Key::Stable | Key::Volatile => in_plans(|_, one| is_set_by_server(one)),
            Key::Replace => in_plans(takes_replace),
            Key::Clear => in_plans(takes_clear),
            Key::Equal if is_exact(self.rule) && settings.canonical_form().is_some() => is_resource,
            Key::Equal => in_plans(takes_equality),
        }
    }

    /// Whether the type has each argument under `volatile.with`.
    fn has_followed_arguments(&self) -> bool {
        self.settings.changes_with.iter().all(|address| {
            let argument = self.target.root.find(address);
            argument.is_some_and(|argument| argument.presence.is_argument())
        })
    }

    fn is_input(&self) -> bool {
        self.target.owner != Owner::DataSource && self.attribute.presence != Presence::Computed
    }

    fn is_path(&self) -> bool {
        self.attribute.presence == Presence::Required && self.attribute.sent == Sent::Never
    }

    fn has_form(&self) -> bool {
        self.settings.has_wire_form()
    }

    /// Whether the properties exist that `from` and `to` name.
    fn has_properties(&self) -> bool {
        relocated::unresolved_key(self.settings, Some(self.attribute)).is_none()
    }

    /// Whether the wire form or the expression for `direction` fits, if there is one.
    fn converts(&self, direction: Direction) -> bool {
        let (settings, attribute) = (self.settings, self.attribute);
        let has_expression = settings.expression(direction).is_some();
        let needs_input =
            matches!(direction, Direction::ToRequest) && (self.has_form() || has_expression);
        let misfits = [
            needs_input && !self.is_input(),
            self.has_form() && !wire_form::fits(attribute),
            settings.has_expression() && self.target.owner == Owner::Call,
            has_expression && expression::misfit(attribute, settings, direction).is_some(),
        ];
        !misfits.contains(&true)
    }

    fn can_be_map(&self) -> bool {
        self.target.owner != Owner::Call && keyed_map::fits(self.attribute, self.settings)
    }

    fn takes_type(&self) -> bool {
        let (settings, attribute) = (self.settings, self.attribute);
        let is_call = self.target.owner == Owner::Call;
        match settings.of {
            _ if is_call && settings.has_expression() => false,
            _ if keyed_map::is_requested(attribute, settings) => self.can_be_map(),
            _ if settings.reference_key().is_some() => attribute.is(Fact::MappedReference),
            _ if !is_call && converts_like_entry(self.rule) && attribute.kind.is_scalar() => true,
            None => attribute.is(Fact::MappedSchema),
            Some(of) => {
                is_set_of_list(settings, attribute)
                    || self.has_form() && wire_form::convert(&mut attribute.clone(), settings)
                    || retype::fits(attribute, of)
            }
        }
    }
}

fn can_be_block(attribute: &Attribute, nesting: Option<crate::model::Nesting>) -> bool {
    match &attribute.kind {
        Kind::List(element) | Kind::Set(element) => {
            matches!(**element, Kind::Object(_)) && nesting != Some(crate::model::Nesting::Single)
        }
        kind => matches!(kind, Kind::Object(_)),
    }
}

fn has_distinct_elements(attribute: &Attribute) -> bool {
    let is_keyed = matches!(
        attribute.equality,
        Equality::KeyedBy(_) | Equality::MatchedBy(_)
    );
    match &attribute.kind {
        Kind::List(element) | Kind::Set(element) => element.object().is_none() || is_keyed,
        kind => matches!(kind, Kind::Map(_)),
    }
}

/// Whether `type` leaves the attributes of the elements as they are.
pub fn keeps_elements(rule: &AttributeMapping) -> bool {
    matches!(rule.of, Some(Typed::Many(_, None)))
}

fn is_set_of_list(entry: &AttributeMapping, attribute: &Attribute) -> bool {
    entry.of == Some(Typed::Many(Container::Set, None)) && matches!(attribute.kind, Kind::List(_))
}

/// Terraform's sets cannot have computed members, so a rule's `type: set` makes such a list unordered.
pub fn relax_set(entry: &mut AttributeMapping, attribute: &Attribute) {
    let is_set = entry.typed_by_rule && is_set_of_list(entry, attribute);
    if is_set
        && entry
            .of
            .take_if(|of| !retype::fits(attribute, *of))
            .is_some()
    {
        entry.order.get_or_insert(match &attribute.equality {
            Equality::KeyedBy(key) | Equality::MatchedBy(key) => Order::Key(key.clone()),
            _ => Order::Ignored,
        });
        let because = "its elements have computed values, so `type: set` gives an unordered list";
        entry.reasons.push(Fact::ComputedMembers.because(because));
    }
}

fn is_set_by_server(attribute: &Attribute) -> bool {
    matches!(
        attribute.presence,
        Presence::Computed | Presence::OptionalComputed
    ) || attribute.reset == Some(crate::model::Reset::Empty)
}

fn takes_replace(rule: &AttributeMapping, attribute: &Attribute) -> bool {
    let is_updated = matches!(attribute.sent, Sent::Always | Sent::OnUpdate);
    attribute.presence != Presence::Computed && (rule.replace == Some(true) || is_updated)
}

fn takes_clear(rule: &AttributeMapping, attribute: &Attribute) -> bool {
    let has_empty = !matches!(
        attribute.kind,
        Kind::Integer | Kind::Number | Kind::Boolean | Kind::Json | Kind::Dynamic
    );
    matches!(
        attribute.presence,
        Presence::Optional | Presence::OptionalComputed
    ) && (has_empty || rule.clear != Some(Clear::Empty))
}

pub fn takes_order(rule: &AttributeMapping, attribute: &Attribute) -> bool {
    let kind = &attribute.kind;
    matches!(kind, Kind::List(_) | Kind::Set(_))
        && match &rule.order {
            Some(Order::Key(key)) => kind.object().is_some_and(|all| all.contains_key(key)),
            _ => true,
        }
}

fn takes_equality(rule: &AttributeMapping, attribute: &Attribute) -> bool {
    if let Some(jq) = rule.canonical_form() {
        return canonical_form::fits(jq, attribute);
    }
    match (&rule.equality, attribute.kind.innermost()) {
        (Some(Equality::Exact), _) => true,
        (Some(Equality::Json), kind) => kind.is_text(),
        (Some(Equality::JsonText | Equality::Subset), Kind::Json | Kind::Dynamic) => true,
        (Some(Equality::Form(Form::Float32 | Form::Float64)), kind) => *kind == Kind::Number,
        (Some(Equality::Form(Form::Quantity)), Kind::Scalar(_)) => true,
        (_, kind) => *kind == Kind::String,
    }
}
