//! Parses `provider.hooks` in the mapping, and `provider.arguments`, which the hand-written hook reads.

use crate::mapping::keys;
use crate::mapping::read::Reader;
use crate::model::{BEFORE_REQUEST, BehavesAs, HookPoints};
use crate::source::{Position, Tree};
use std::collections::BTreeMap;

/// The provider's hook. It also holds settings of other structs, which are public and cannot gain fields. Read
/// those through the methods of `Mapping` and `ProviderMapping`.
#[derive(Clone, Debug, Default)]
pub struct HooksMapping {
    pub before_request: bool,
    pub arguments: BTreeMap<String, ArgumentMapping>,
    /// `provider.hook_points`
    pub points: Option<HookPoints>,
    /// `provider.behaves_as`
    pub behaves_as: Option<BehavesAs>,
    /// `defaults.safeguards`
    pub default_safeguards: BTreeMap<tfsdk_conventions::Safeguard, bool>,
    /// `provider.default_values`
    pub default_values: Vec<crate::mapping::Placed<String>>,
    /// The `lists` flag of each of those, by address.
    pub defaults_in_lists: BTreeMap<String, bool>,
    /// `declined`, by type name.
    pub declined: BTreeMap<String, crate::mapping::Placed<Vec<String>>>,
    /// The findings under `declined`, by type name or `*`.
    pub dismissed: BTreeMap<String, Vec<crate::mapping::Dismissal>>,
    /// `provider.beside`
    pub beside: Option<super::beside::BesideMapping>,
    /// The `to` key of each entry of `provider.auth`.
    pub(crate) carriers: BTreeMap<String, super::auth::Carrier>,
    /// The `flow` of each entry of `provider.auth` that takes an identity token.
    pub(crate) oidc_flows: BTreeMap<String, crate::model::OidcFlow>,
    /// Each login in `provider.auth`.
    pub logins: BTreeMap<String, super::login::LoginMapping>,
    /// The `in` key of each entry of `provider.parameters`.
    pub(crate) parameter_places: BTreeMap<String, Vec<super::parameters::ParameterPlace>>,
    /// The entries of `provider.parameters` that inference has added.
    pub(crate) inferred_scopes: Vec<String>,
    /// `defaults.data_sources.one.by`
    pub(crate) default_lookups: Vec<crate::mapping::Placed<String>>,
    /// `defaults.wait`
    pub(crate) default_waits: Vec<crate::mapping::Placed<crate::model::Wait>>,
    /// `defaults.refresh`
    pub(crate) default_refresh: Option<crate::mapping::Refresh>,
}

#[derive(Clone, Debug, Default)]
pub struct ArgumentMapping {
    pub environment: Option<String>,
    pub sensitive: Option<bool>,
    pub description: String,
}

impl Reader<'_> {
    /// Whether the list names `before_request`, the only hook of a provider.
    pub(super) fn provider_hooks(&mut self, tree: &Tree, at: &Position) -> bool {
        let wanted = "`before_request`; other hooks belong to a resource";
        let hooks = self.strings(tree, at, "the name of a hook");
        for hook in hooks.iter().filter(|hook| hook.value != BEFORE_REQUEST) {
            let name = Tree::String(hook.value.as_str().into());
            self.reject(&hook.position, &name, wanted);
        }
        !hooks.is_empty()
    }

    pub(super) fn hook_points(&mut self, tree: &Tree, at: &Position) -> Option<HookPoints> {
        self.keyword(
            tree,
            at,
            ["basic", "all"],
            [HookPoints::Basic, HookPoints::All],
        )
    }

    pub(super) fn behaves_as(&mut self, tree: &Tree, at: &Position) -> Option<BehavesAs> {
        let releases = [BehavesAs::Release015, BehavesAs::Release016];
        self.keyword(tree, at, ["0.1.5", "0.1.6"], releases)
    }

    /// `arguments: {secret_key: {env: ACME_SECRET}, region: {sensitive: false}}`
    pub(super) fn hook_arguments(
        &mut self,
        tree: &Tree,
        at: &Position,
    ) -> BTreeMap<String, ArgumentMapping> {
        use keys::ArgumentKey as Key;
        let mut arguments = BTreeMap::new();
        let wanted = "an object with an entry for each argument";
        for (name, value) in self.entries_of(tree, at, wanted) {
            let at = at.child(name);
            if !crate::naming::is_legal(name) {
                let wanted = "a name of lower-case letters, digits and underscores";
                self.reject(&at, &Tree::String(name.clone()), wanted);
            }
            let mut argument = ArgumentMapping::default();
            for (key, value, place) in self.members::<Key>(value, &at) {
                match key {
                    Key::Env => argument.environment = self.environment(value, &place),
                    Key::Sensitive => argument.sensitive = Some(self.flag(value, &place)),
                    Key::Description => {
                        argument.description = self.text(value, &place).unwrap_or_default()
                    }
                }
            }
            arguments.insert(name.to_string(), argument);
        }
        arguments
    }
}
