//! The provider's `before_request` hook, and the values of its arguments.

use super::given::{self, Given};
use super::{Environment, Secrecy, hook_parameters};
use crate::declaration::{Provider, Source};
use crate::failure::Failure;
use crate::hooks::{Attempt, BeforeRequest};
use crate::value::secrets::Secrets;
use std::fmt;
use tfsdk::Value;

#[derive(Clone, Default)]
pub(crate) struct Hook {
    function: Option<BeforeRequest>,
    arguments: Vec<(Source, Option<Given>)>,
    /// Why an argument has no value yet.
    unknown: Option<Failure>,
    pub(super) secrets: Secrets,
}

impl fmt::Debug for Hook {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Hook")
    }
}

impl Hook {
    pub(super) fn new(provider: &Provider, config: &Value, environment: Environment<'_>) -> Self {
        let mut hook = Self {
            function: provider.before_request,
            ..Self::default()
        };
        for parameter in hook_parameters(provider) {
            let given = given::find(&parameter, config, environment).unwrap_or_else(|failure| {
                hook.unknown = Some(failure);
                None
            });
            if let Some(given) = &given
                && parameter.secrecy == Secrecy::Secret
            {
                hook.secrets.add(given.text());
            }
            hook.arguments.push((parameter.source, given));
        }
        hook
    }

    /// Whether any of its arguments is set.
    pub(super) fn has_arguments(&self) -> bool {
        self.arguments.iter().any(|(_, given)| given.is_some())
    }

    /// Whether there is a hook that has got an argument, or takes none.
    pub(super) fn may_authenticate(&self) -> bool {
        self.function.is_some()
            && (self.arguments.is_empty() || self.has_arguments() || self.unknown.is_some())
    }

    /// Runs the hook on `request`. `secrets` are masked in its error.
    pub(crate) fn apply(
        &self,
        request: &mut reqwest::Request,
        anonymous: bool,
        secrets: &Secrets,
    ) -> Result<(), Failure> {
        let Some(function) = self.function else {
            return Ok(());
        };
        if let Some(failure) = &self.unknown {
            return Err(failure.clone());
        }
        let arguments = self.arguments.iter();
        let arguments: Vec<_> = arguments
            .map(|(source, given)| (*source, given.as_ref().map(Given::text)))
            .collect();
        let mut attempt = Attempt {
            request,
            arguments: &arguments,
            anonymous,
        };
        function(&mut attempt).map_err(|text| {
            let mut secrets = secrets.clone();
            secrets.extend(&self.secrets);
            let text = secrets.shown(&text, 600);
            Failure::new(format!("The provider could not prepare it: {text}")).or_advise(
                "If this is about an argument of the provider block, correct that. Otherwise \
                 report it to the provider's maintainer.",
            )
        })
    }

    /// Where the arguments that are set come from.
    pub(crate) fn origins(&self) -> impl Iterator<Item = String> {
        let given = self.arguments.iter().flat_map(|(_, given)| given);
        given.map(|given| given.origin.clone())
    }
}
