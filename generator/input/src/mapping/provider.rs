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
mod declined;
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
        self.contradictions(Section::Provider, tree, at);
        if !tree.get("auth").is_some_and(auth::may_name_arguments) {
            self.needs(&["arguments"], "hooks", tree, at);
        }
        let provider = &mut mapping.provider;
        provider.position = at.clone();
        for (key, value, place) in self.members(tree, at, &keys::PROVIDER) {
            match key {
                "name" => provider.name = self.text(value, &place),
                "specs" => provider.specs = self.specs(value, &place),
                "overlays" => {
                    mapping
                        .overlays
                        .extend(self.strings(value, &place, "the path of a file"))
                }
                "registry" => provider.registry = self.source_address(value, &place),
                "endpoint" => provider.endpoint = self.endpoint(value, &place),
                "server" => self.server(value, &place, provider),
                "parameters" => self.common_parameters(value, &place, provider),
                "auth" => self.auth(value, &place, provider),
                "hooks" => provider.hooks.before_request = self.provider_hooks(value, &place),
                "hook_points" => provider.hooks.points = self.hook_points(value, &place),
                "behaves_as" => provider.hooks.behaves_as = self.behaves_as(value, &place),
                "arguments" => provider.hooks.arguments = self.hook_arguments(value, &place),
                "default_values" => self.default_values(value, &place, &mut provider.hooks),
                "beside" => provider.hooks.beside = Some(self.beside(value, &place)),
                "tls" => self.tls(value, &place, &mut provider.connection),
                "http" => self.http(value, &place, &mut provider.connection),
                "extra_headers" => {
                    provider.connection.extra_headers = self.flag(value, &place);
                }
                _ => provider.headers = self.headers_of_provider(value, &place),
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
