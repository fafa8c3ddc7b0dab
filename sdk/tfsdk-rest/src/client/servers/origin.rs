//! Detects that the provider's configuration points to another host than the document's, as for a self-hosted API. The
//! default URLs of token endpoints and other servers must not be used then, because they would receive the credentials.

use super::Servers;
use crate::client::endpoint::Endpoint;
use crate::declaration::Variable;
use crate::failure::Failure;
use tfsdk_conventions::Template;

/// The part of a URL that a server variable is in.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Scheme,
    /// Before a domain that the document fixes, as in `{tenant}.acme.example`.
    Subdomain,
    Host,
    Port,
    Path,
}

impl Part {
    fn between(before: &str, after: &str) -> Self {
        let authority = before.split_once("://").map_or(before, |(_, rest)| rest);
        let domain = after.split(['/', ':']).next().unwrap_or_default();
        let domain = domain.rsplit('}').next().unwrap_or_default();
        match () {
            () if after.starts_with("://") => Self::Scheme,
            () if authority.contains('/') => Self::Path,
            () if authority.ends_with(':') => Self::Port,
            () if domain.matches('.').count() > 1 => Self::Subdomain,
            // As in `https://acme.example{base_path}`.
            () if authority.contains('.') && !authority.ends_with(['.', '-']) => Self::Path,
            () => Self::Host,
        }
    }
}

/// One occurrence of a server variable in a URL template.
struct Use {
    variable: &'static Variable,
    part: Part,
    is_set: bool,
    /// Whether it is set to another value than its default.
    is_changed: bool,
}

impl Use {
    /// Whether the variable is in `part` and accepts any value. An enum lists only the vendor's own servers.
    fn is_free(&self, part: Part) -> bool {
        self.part == part && self.variable.values.is_empty()
    }
}

impl Servers<'_> {
    fn uses(&self, template: &str) -> Result<Vec<Use>, Failure> {
        let (mut all, mut before, mut rest) = (Vec::new(), String::new(), template);
        while let Some((literal, name, after)) = Template::new(rest).split_first() {
            before.push_str(literal);
            let mut declared = self.declaration.variables.iter();
            if let Some(variable) = declared.find(|one| one.attribute == name) {
                let given = self.given(variable.attribute, variable.environment)?;
                all.push(Use {
                    variable,
                    part: Part::between(&before, after),
                    is_set: given.is_some(),
                    is_changed: given.is_some_and(|(text, _)| Some(&*text) != variable.default),
                });
            }
            before.push('x');
            rest = after;
        }
        Ok(all)
    }

    /// The variable that points `template` to a server that the document does not name.
    fn moving_variable(&self, template: &str) -> Result<Option<Use>, Failure> {
        let moves =
            |one: &Use| one.is_changed && (one.is_free(Part::Host) || one.is_free(Part::Port));
        Ok(self.uses(template)?.into_iter().find(moves))
    }

    /// The provider argument that points the API to another host, unless `default`, the URL of another server, moves
    /// with it. A user who runs the API elsewhere does not want credentials sent to the public host.
    pub(super) fn overriding_argument(
        &self,
        default: &str,
    ) -> Result<Option<&'static str>, Failure> {
        let declared = self.declaration.endpoint;
        if self.given("endpoint", declared.environment)?.is_some() {
            return Ok(Some("endpoint"));
        }
        let Some(moved) = self.moving_variable(declared.default)? else {
            return Ok(None);
        };
        let follows = |one: Use| one.part == Part::Host || one.part == moved.part;
        let follows = self.moving_variable(default)?.is_some_and(follows);
        Ok((!follows).then_some(moved.variable.attribute))
    }

    /// Fails if the user changed the scheme or port but left the host variable at its non-local default: the change is
    /// meant for the user's own server. `endpoint` is `template` with its variables filled in.
    pub(super) fn expect_host(&self, template: &str, endpoint: &Endpoint) -> Result<(), Failure> {
        let all = self.uses(template)?;
        let mut hosts = all.iter().filter(|one| one.is_free(Part::Host));
        let changed = all
            .iter()
            .find(|one| one.is_changed && matches!(one.part, Part::Scheme | Part::Port));
        let no_host = !endpoint.is_local() && !hosts.clone().any(|one| one.is_set);
        match (changed, hosts.next()) {
            (Some(changed), Some(Use { variable, .. })) if no_host => Err(Failure::of_attribute(
                variable.attribute,
                format!(
                    "The provider's `{}` is set, so the default host does not apply. Set `{}` in \
                     the provider block, or the environment variable {}.",
                    changed.variable.attribute, variable.attribute, variable.environment
                ),
            )),
            _ => Ok(()),
        }
    }
}
