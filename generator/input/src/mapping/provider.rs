//! Parses the mapping's `provider` section. The submodules parse its keys and the other provider-wide sections.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which documents describe the API? | `specs` |
//! | How does the provider reach the API? | `server`, `auth`, `login`, `connection` |
//! | Which values does the provider block supply? | `parameters`, `default_values` |
//! | What is generated, and with which defaults? | `generate`, `defaults` |
//! | Which other code runs in or beside the provider? | `hooks`, `custom`, `beside` |
//! | Which reports are raised or dismissed? | `lint`, `declined` |

pub(super) mod auth;
pub(super) mod beside;
mod connection;
pub(super) mod custom;
pub(super) mod declined;
mod default_values;
pub(super) mod defaults;
mod generate;
pub(super) mod hooks;
pub(super) mod lint;
pub(super) mod login;
pub(super) mod parameters;
mod server;
pub(super) mod specs;

use super::read::Reader;
use super::read::contradiction::Section;
use super::{Mapping, keys};
use crate::source::{Position, Tree};

impl Reader<'_> {
    pub(super) fn provider(&mut self, tree: &Tree, at: &Position, mapping: &mut Mapping) {
        use keys::ProviderKey as Key;
        self.contradictions(Section::Provider, tree, at);
        if !tree.get("auth").is_some_and(auth::may_name_arguments) {
            self.needs(&["arguments"], "hooks", tree, at);
        }
        let provider = &mut mapping.provider;
        provider.position = at.clone();
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::Name => provider.name = self.text(value, &place),
                Key::Specs => provider.specs = self.specs(value, &place),
                Key::Overlays => {
                    mapping
                        .overlays
                        .extend(self.strings(value, &place, "the path of a file"))
                }
                Key::Registry => provider.registry = self.source_address(value, &place),
                Key::Endpoint => provider.endpoint = self.endpoint(value, &place),
                Key::Server => self.server(value, &place, provider),
                Key::Parameters => self.common_parameters(value, &place, provider),
                Key::Auth => self.auth(value, &place, provider),
                Key::RequireCredentials => provider.requires_credentials = self.flag(value, &place),
                Key::Hooks => provider.hooks.before_request = self.provider_hooks(value, &place),
                Key::HookPoints => provider.hooks.points = self.hook_points(value, &place),
                Key::BehavesAs => provider.hooks.behaves_as = self.behaves_as(value, &place),
                Key::Arguments => provider.hooks.arguments = self.hook_arguments(value, &place),
                Key::DefaultValues => self.default_values(value, &place, &mut provider.hooks),
                Key::Beside => provider.hooks.beside = Some(self.beside(value, &place)),
                Key::Tls => self.tls(value, &place, &mut provider.connection),
                Key::Http => self.http(value, &place, &mut provider.connection),
                Key::ExtraHeaders => {
                    provider.connection.extra_headers = self.flag(value, &place);
                }
                Key::Headers => provider.headers = self.headers_of_provider(value, &place),
            }
        }
        if let Some(name) = &provider.name
            && !crate::naming::is_provider_name(name)
// Existing mappings may have underscores.
&& !crate::naming::is_legal(name)
        {
            let place = at.child("name");
            self.reject(
                &place,
                &Tree::String(name.as_str().into()),
                crate::naming::PROVIDER_NAME,
            );
        }
    }
}
