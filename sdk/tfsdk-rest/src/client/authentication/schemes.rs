//! Chooses the security schemes that authenticate a request, among the alternatives of its operation.

use super::Secrecy;
use super::given::{self, Given, Place};
use super::hook::Hook;
use super::oidc::{self, Identity};
use super::parameters::{Need, Parameter, parameters};
use super::placeholders::Placeholders;
use super::{Credentials, Environment, TokenSource, fixed, login, unsent};
use crate::client::servers::Servers;
use crate::declaration::OidcFlow;
use crate::declaration::{Authentication, Flow, Provider, Signing};
use crate::failure::{Failure, Warning};
use crate::value::secrets::Secrets;
use std::sync::Arc;
use tfsdk::{Diagnostics, Value};

/// The provider's security schemes with their configured credentials.
#[derive(Clone, Debug, Default)]
pub(crate) struct Authenticator {
    schemes: Vec<Scheme>,
    /// The default security requirement: alternatives, each a list of scheme names.
    signing: Vec<Vec<&'static str>>,
    pub hook: Hook,
}

#[derive(Clone, Debug)]
struct Scheme {
    declared: &'static Authentication,
    parameters: Vec<Parameter>,
    status: Status,
    /// Where each configured value comes from, for messages.
    origins: Vec<String>,
    place: Place,
    /// The required arguments that are not set.
    missing: Vec<Parameter>,
    /// The arguments for an identity token, for messages; empty if the scheme takes none.
    oidc: String,
    /// The error if its identity token is empty, which counts only without any other credential.
    empty_identity: Option<Failure>,
}

#[derive(Clone, Debug)]
enum Status {
    Fixed(Credentials),
    Fetched(Arc<TokenSource>),
    Missing,
    /// A value is unknown, or cannot be sent.
    Failed(Failure),
}

/// The credentials chosen for one request.
#[derive(Clone, Debug, Default)]
pub(crate) struct Choice {
    pub fixed: Credentials,
    pub tokens: Vec<Arc<TokenSource>>,
    /// Where the values come from.
    pub origins: Vec<String>,
    /// The arguments that the operation's own security requirement needs, if they are not set; else empty.
    pub lacking: String,
}

impl Choice {
    /// The names of the query parameters that contain credentials.
    pub(crate) fn parameters(&self) -> Vec<String> {
        let fixed = self.fixed.query.iter().map(|(name, _)| name.clone());
        let tokens = self.tokens.iter().flat_map(|source| source.query_names());
        fixed.chain(tokens.map(str::to_owned)).collect()
    }
}

impl Authenticator {
    /// Reads the credentials from the provider block and the environment.
    pub(crate) fn new(
        declaration: &'static Provider,
        config: &Value,
        environment: Environment<'_>,
    ) -> Self {
        let servers = Servers {
            declaration,
            config,
            environment,
        };
        let all = declaration.authentication;
        let schemes = all.iter().map(|declared| Scheme::new(declared, servers));
        let signing = match declaration.signing {
            [] => all.iter().map(|scheme| vec![scheme.name()]).collect(),
            signing => signing.iter().map(|names| names.to_vec()).collect(),
        };
        Self {
            schemes: schemes.collect(),
            signing,
            hook: Hook::new(declaration, config, environment),
        }
    }

    /// The values to mask in messages.
    pub(crate) fn secrets(&self) -> Secrets {
        let mut secrets = self.hook.secrets.clone();
        for scheme in &self.schemes {
            match &scheme.status {
                Status::Fixed(credentials) => secrets.extend(&credentials.secrets),
                Status::Fetched(source) => secrets.extend(source.secrets()),
                Status::Missing | Status::Failed(_) => {}
            }
        }
        secrets
    }

    /// Whether a scheme or the hook has what it needs to authenticate.
    pub(crate) fn has_credentials(&self) -> bool {
        let mut schemes = self.schemes.iter();
        schemes.any(|scheme| !matches!(scheme.status, Status::Missing))
            || self.hook.may_authenticate()
    }

    /// The logins whose credentials are configured.
    pub(crate) fn logins(&self) -> impl Iterator<Item = &Arc<TokenSource>> {
        self.schemes.iter().filter_map(|one| match &one.status {
            Status::Fetched(source) if source.grant().flow == Flow::Login => Some(source),
            _ => None,
        })
    }

    /// Chooses the credentials for the operation's security requirement `required`, or else for the default one.
    ///
    /// # Errors
    /// The credentials are incomplete or unknown, or cannot be sent.
    pub(crate) fn choose(&self, required: Signing) -> Result<Choice, Failure> {
        let required: Vec<Vec<&'static str>> =
            required.iter().map(|names| names.to_vec()).collect();
        if let Some(choice) = self.best(&required)? {
            return Ok(choice);
        }
        let lacking = self.describe_alternatives(&required);
        match self.best(&self.signing)? {
            Some(choice) => Ok(Choice { lacking, ..choice }),
            None => match self.empty_failure().or_else(|| self.incomplete_failure()) {
                Some(failure) => Err(failure),
                None => Ok(Choice {
                    lacking,
                    ..Choice::default()
                }),
            },
        }
    }

    /// Like `choose`, for a request to another host, which never gets the default credentials in place of its own.
    pub(crate) fn choose_elsewhere(&self, required: Signing) -> Result<Choice, Failure> {
        let choice = self.choose(required)?;
        Ok(match choice.lacking.is_empty() {
            true => choice,
            false => Choice {
                lacking: choice.lacking,
                ..Choice::default()
            },
        })
    }

    /// The error in the default credentials, if one is known before any request.
    pub(crate) fn fault(&self) -> Option<Failure> {
        match self.choose(&[]) {
            Err(failure) => Some(failure),
            Ok(choice) => choice.tokens.iter().find_map(|source| source.fault()),
        }
    }

    /// Reports credentials that no request would send, unless usable ones are set too. In the environment, they may
    /// be meant for another tool, so that is only a warning.
    pub(crate) fn unsent(
        &self,
        provider: &Provider,
        warnings: &mut Diagnostics,
    ) -> Option<Failure> {
        let is_sent = |name: &&str| unsent::is_ever_sent(provider, name);
        let all = self.schemes.iter();
        let mut given = all.filter(|one| !matches!(one.status, Status::Missing));
        let first = given.clone().min_by_key(|one| one.place)?;
        if given.any(|one| is_sent(&one.declared.name())) {
            return None;
        }
        let mut usable = self.signing.clone();
        usable.retain(|names| names.iter().all(is_sent));
        let advice = match self.describe_alternatives(&usable).as_str() {
            "" => "Remove it; if the API needs it, report this to the provider's maintainer".into(),
            options => format!("Set {options} instead"),
        };
        let text = "no request of this provider sends it, so the API would get no credentials";
        let (name, variable) = first.parameters.first()?.source;
        let message = |name| format!("`{name}` is set, but {text}. {advice}.");
        if first.place != Place::Block {
            Warning::ProviderSetting.report(
                "A credential is not used",
                message(variable),
                warnings,
            );
        }
        (first.place == Place::Block).then(|| Failure::of_attribute(name, message(name)))
    }

    /// Describes the arguments that can be set to authenticate; empty if the API needs none.
    pub(crate) fn describe_options(&self) -> String {
        self.describe_alternatives(&self.signing)
    }

    fn members(&self, names: &[&str]) -> Vec<&Scheme> {
        let known = names.iter().filter_map(|name| {
            let mut schemes = self.schemes.iter();
            schemes.find(|scheme| scheme.declared.name() == *name)
        });
        known.collect()
    }

    /// The first alternative whose arguments are all set. The provider block takes precedence over the environment.
    fn best(&self, signing: &[Vec<&'static str>]) -> Result<Option<Choice>, Failure> {
        let mut best: Option<(Place, Vec<&Scheme>)> = None;
        for names in signing {
            let members = self.members(names);
            let is_complete = members.len() == names.len()
                && !members
                    .iter()
                    .any(|scheme| matches!(scheme.status, Status::Missing));
            let Some(place) = members.iter().map(|scheme| scheme.place).min() else {
                continue;
            };
            if is_complete && best.as_ref().is_none_or(|(before, _)| place < *before) {
                best = Some((place, members));
            }
        }
        let Some((_, members)) = best else {
            return Ok(None);
        };
        let mut choice = Choice::default();
        for scheme in members {
            match &scheme.status {
                Status::Fixed(credentials) => choice.fixed.extend(credentials),
                Status::Fetched(source) => choice.tokens.push(source.clone()),
                Status::Failed(failure) => return Err(failure.clone()),
                Status::Missing => {}
            }
            choice.origins.extend(scheme.origins.iter().cloned());
        }
        Ok(Some(choice))
    }

    /// The error for an empty identity token, unless another scheme or the hook has credentials.
    fn empty_failure(&self) -> Option<Failure> {
        let mut schemes = self.schemes.iter();
        let has_other = schemes.any(|one| !matches!(one.status, Status::Missing));
        if has_other || self.hook.has_arguments() {
            return None;
        }
        self.schemes
            .iter()
            .find_map(|one| one.empty_identity.clone())
    }

    /// The error for an alternative whose arguments are only partly set.
    fn incomplete_failure(&self) -> Option<Failure> {
        let incomplete: Vec<Vec<Parameter>> = self
            .signing
            .iter()
            .filter_map(|names| {
                let members = self.members(names);
                let missing = members.iter().flat_map(|scheme| scheme.missing.clone());
                let begun = members.iter().any(|scheme| !scheme.origins.is_empty());
                begun.then(|| missing.collect())
            })
            .collect();
        let blamed = incomplete.first()?.first()?.source.0;
        let options = incomplete.iter().map(|missing| {
            let named = missing.iter().map(|parameter| {
                let (attribute, variable) = parameter.source;
                format!("`{attribute}` as well, or the environment variable {variable}")
            });
            named.collect::<Vec<_>>().join(", and ")
        });
        let options = options.collect::<Vec<_>>().join("; or set ");
        let mut begun = self.schemes.iter().filter(|one| !one.origins.is_empty());
        let oidc = begun
            .find(|one| !one.oidc.is_empty())
            .map_or_else(String::new, |one| {
                format!(" To use an identity token instead, set {}.", one.oidc)
            });
        Some(Failure::of_attribute(
            blamed,
            format!("The credentials are incomplete. Set {options}.{oidc}"),
        ))
    }

    /// `` `token` in the provider block (or the environment variable ACME_TOKEN) ``
    fn describe_alternatives(&self, signing: &[Vec<&'static str>]) -> String {
        let options = signing.iter().filter_map(|names| {
            let members = self.members(names).into_iter();
            let needed = members.flat_map(|scheme| &scheme.parameters);
            let (attributes, variables): (Vec<_>, Vec<_>) = needed
                .filter(|parameter| parameter.need == Need::Needed)
                .map(|parameter| (format!("`{}`", parameter.source.0), parameter.source.1))
                .unzip();
            let plural = if variables.len() > 1 { "s" } else { "" };
            (!variables.is_empty()).then(|| {
                format!(
                    "{} in the provider block (or the environment variable{plural} {})",
                    attributes.join(" and "),
                    variables.join(" and ")
                )
            })
        });
        options.collect::<Vec<_>>().join(", or ")
    }
}

impl Scheme {
    fn new(declared: &'static Authentication, servers: Servers<'_>) -> Self {
        let oidc = declared
            .oidc()
            .map(|([token, file], _)| format!("`{}` or `{}`", token.0, file.0));
        let mut scheme = Self {
            declared,
            parameters: parameters(declared, servers.declaration),
            status: Status::Missing,
            origins: Vec::new(),
            place: Place::Environment,
            missing: Vec::new(),
            oidc: oidc.unwrap_or_default(),
            empty_identity: oidc::empty_failure(declared, servers),
        };
        if let Err(failure) = scheme.configure(servers) {
            (scheme.status, scheme.place) = (Status::Failed(failure), Place::Block);
        }
        scheme
    }

    fn configure(&mut self, servers: Servers<'_>) -> Result<(), Failure> {
        let (config, environment) = (servers.config, servers.environment);
        let values = self
            .parameters
            .iter()
            .map(|one| given::find(one, config, environment));
        let mut values = values.collect::<Result<Vec<_>, _>>()?;
        let unset = self
            .parameters
            .iter()
            .zip(&values)
            .filter(|(one, given)| one.need == Need::Needed && given.is_none());
        self.missing = unset.map(|(one, _)| *one).collect();
        let identity = Identity::find(self.declared, servers)?;
        let identity = identity.filter(|one| self.yields_to(one, &mut values));
        for given in values
            .iter()
            .flatten()
            .chain(identity.iter().map(|one| &one.given))
        {
            self.origins.push(given.origin.clone());
            self.place = self.place.min(given.place);
        }
        // RFC 7617 allows an empty username or password, and APIs take a key as the other.
        let has_empty_part = matches!((self.declared, &self.missing[..]), (Authentication::Basic { .. }, [one]) if given::is_empty(one, config, environment));
        if has_empty_part {
            self.place = Place::LastResort;
        }
        if self.missing.is_empty() || has_empty_part || identity.is_some() {
            self.missing.clear();
            self.status = status(self.declared, (values, identity), &self.origins, servers);
        }
        Ok(())
    }

    /// Whether `identity` is used. A client has one proof (RFC 6749, section 2.3), so an assertion takes the secrets out of
    /// `values`, unless they are complete and take precedence.
    fn yields_to(&self, identity: &Identity, values: &mut [Option<Given>]) -> bool {
        if identity.flow != OidcFlow::ClientAssertion {
            return true;
        }
        let all = values.iter_mut().zip(&self.parameters);
        let secrets = Vec::from_iter(
            all.filter_map(|(given, one)| (one.secrecy == Secrecy::Secret).then_some(given)),
        );
        let mut places = secrets.iter().filter_map(|one| Some(one.as_ref()?.place));
        if self.missing.is_empty() && places.any(|place| place <= identity.given.place) {
            return false;
        }
        secrets.into_iter().for_each(|one| *one = None);
        true
    }
}

fn status(
    declared: &'static Authentication,
    (values, identity): (Vec<Option<Given>>, Option<Identity>),
    origins: &[String],
    servers: Servers<'_>,
) -> Status {
    let values: Vec<Vec<String>> = values
        .into_iter()
        .map(|given| given.map_or_else(Vec::new, |given| given.words))
        .collect();
    if let Authentication::Granted(grant) = declared {
        let mut placeholders = match Placeholders::of(grant, servers) {
            Ok(placeholders) => placeholders,
            Err(failure) => return Status::Failed(failure),
        };
        let filled = placeholders.grant(grant, servers.declaration.literal_braces);
        let is_login = grant.flow == Flow::Login;
        if let [username, password, ..] = &values[..]
            && is_login
            && login::has_user(grant)
        {
            placeholders.set("username", username.concat());
            placeholders.set("password", password.concat());
        }
        // Some APIs demand their own URL in `Referer` or `Origin`.
        if grant.login.is_some()
            && let Ok(endpoint) = servers.endpoint()
        {
            placeholders.set("endpoint", endpoint.origin());
        }
        let address = match grant.address {
            None if is_login => servers.login_address(grant.default_address),
            _ => servers.token_address(grant),
        };
        let mut source = TokenSource::new(filled, values, origins, address);
        source.mask(&Hook::new(servers.declaration, servers.config, servers.environment).secrets);
        if is_login {
            source.use_login(placeholders);
        }
        if let Some(identity) = identity {
            source.use_identity(identity);
        }
        if grant.key_id.is_some() {
            source.use_private_key();
        }
        return Status::Fetched(Arc::new(source));
    }
    let values: Vec<String> = values.iter().map(|words| words.concat()).collect();
    #[cfg(feature = "digest")]
    if let (Authentication::Basic { digest: true, .. }, [username, password]) = (declared, &*values)
    {
        return Status::Fixed(super::digest::credentials(username, password));
    }
    match fixed::apply(declared, &values) {
        Ok(credentials) => Status::Fixed(credentials),
        Err(failure) => Status::Failed(failure),
    }
}
