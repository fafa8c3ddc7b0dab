//! Parses the mapping's `defaults` section: settings for all resources that do not override them.

use crate::mapping::keys::BlockKey;
use crate::mapping::read::Reader;
use crate::mapping::{EnvelopeMapping, LayoutMapping, Mapping, Placed, keys};
use crate::model::{Gone, LifeStep};
use crate::source::{Position, Tree};
use std::collections::BTreeMap;
use tfsdk_conventions::Safeguard;
use tfsdk_conventions::collections::IntoMap;

#[derive(Clone, Debug, Default)]
pub struct Defaults {
    /// In seconds.
    pub timeouts: BTreeMap<LifeStep, Placed<u64>>,
    /// The responses that mean that an object does not exist.
    pub gone: Vec<Gone>,
    pub server_defaults: ServerDefaults,
    pub envelope: Option<EnvelopeMapping>,
    pub collections: Collections,
    pub layout: LayoutMapping,
}

/// What arrays become: `order`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Collections {
    /// Those without `uniqueItems`.
    pub arrays: Collection,
    /// Those with it.
    pub unique: Collection,
}

impl Default for Collections {
    fn default() -> Self {
        Self {
            arrays: Collection::List,
            unique: Collection::Set,
        }
    }
}

/// What an array becomes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Collection {
    List,
    Set,
    /// A list that is compared without its order.
    Unordered,
}

/// Which optional attributes are also computed, because the server fills them in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ServerDefaults {
    /// Those that have a default in the document.
    Never,
    /// Also those in responses that are not nullable.
    #[default]
    OptionalInResponse,
    /// All that are in responses.
    AllOptional,
}

impl Reader<'_> {
    /// `{arrays: list, unique: set}`
    fn collections(&mut self, tree: &Tree, at: &Position) -> Collections {
        use keys::CollectionsKey as Key;
        let mut collections = Collections::default();
        for (key, value, place) in self.members::<Key>(tree, at) {
            let slot = match key {
                Key::Arrays => &mut collections.arrays,
                Key::Unique => &mut collections.unique,
            };
            let all = [Collection::List, Collection::Set, Collection::Unordered];
            let found = self.keyword(value, &place, ["list", "set", "ignore"], all);
            *slot = found.unwrap_or(*slot);
        }
        collections
    }

    /// `defaults: {timeouts: {create: 20m}, gone: [404], server_defaults: never}`
    pub(crate) fn safeguards(&mut self, tree: &Tree, at: &Position) -> BTreeMap<Safeguard, bool> {
        let stated = self.members::<keys::SafeguardsKey>(tree, at).into_iter();
        let flags = stated.filter_map(|(key, value, place)| {
            Some((Safeguard::named(key.name())?, self.flag(value, &place)))
        });
        flags.into_map()
    }

    pub(crate) fn defaults(&mut self, tree: &Tree, at: &Position, mapping: &mut Mapping) {
        use keys::DefaultsKey as Key;
        let defaults = &mut mapping.defaults;
        defaults.envelope = self.envelope(tree, at);
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::Timeouts => {
                    defaults.timeouts = self.timeouts(value, &place);
                    defaults.layout.timeouts_block = self.timeouts_block(value, &place);
                }
                Key::TakesOver => defaults.layout.takes_over = self.predecessor(value, &place),
                Key::Unwrap | Key::Undocumented => {}
                Key::Refresh => {
                    let refresh = self.refresh(value, &place).map(|one| one.value);
                    mapping.provider.hooks.default_refresh = refresh;
                }
                Key::DataSources => {
                    mapping.provider.hooks.default_lookups = self.default_lookups(value, &place)
                }
                Key::Wait => mapping.provider.hooks.default_waits = self.task_waits(value, &place),
                Key::Safeguards => {
                    mapping.provider.hooks.default_safeguards = self.safeguards(value, &place)
                }
                Key::Order => defaults.collections = self.collections(value, &place),
                Key::Gone => defaults.gone = self.gone(value, &place),
                Key::ServerDefaults => {
                    use ServerDefaults::{AllOptional, Never, OptionalInResponse};
                    let words = ["never", "optional_in_response", "all_optional"];
                    let all = [Never, OptionalInResponse, AllOptional];
                    let found = self.keyword(value, &place, words, all);
                    defaults.server_defaults = found.unwrap_or(defaults.server_defaults);
                }
            }
        }
    }
}
