//! The provider block's arguments for authentication and for the `before_request` hook.

use super::{Hidden, optional_text};
use crate::client::authentication::{
    Parameter, Secrecy, Shape, hook_parameters, oidc_parameters, parameters,
};
use crate::declaration::{Authentication, Provider, Source};
use tfsdk::Type;
use tfsdk::schema::{Attribute, AttributeKind};

type Named = (&'static str, Attribute);

/// Schemes may share an argument, so a name can appear more than once.
pub(super) fn attributes(declaration: &Provider) -> Vec<Named> {
    let mut all = Vec::new();
    for scheme in declaration.authentication {
        all.extend(parameters(scheme, declaration).into_iter().map(credential));
        if let Some((sources, _)) = scheme.oidc() {
            all.extend(oidc_parameters(sources).map(credential));
        }
        let Authentication::Granted(grant) = scheme else {
            continue;
        };
        if let Some(source) = grant.address {
            let what = "The URL of the token endpoint.";
            all.push(url(source, what, grant.default_address));
        }
        if let Some((source, default)) = grant.discovery {
            let what = "The URL of the OpenID Connect issuer or its discovery document.";
            all.push(url(source, what, default));
        }
    }
    all.extend(hook_parameters(declaration).map(credential));
    all
}

fn credential(parameter: Parameter) -> Named {
    let hidden = match parameter.secrecy {
        Secrecy::Secret => Hidden::Yes,
        Secrecy::Open => Hidden::No,
    };
    let (name, mut attribute) = described(parameter.source, parameter.what, hidden);
    if parameter.shape == Shape::Words {
        attribute.kind = AttributeKind::Type(Type::list(Type::String));
    }
    (name, attribute)
}

fn url(source: Source, what: &str, default: &str) -> Named {
    let text = match default {
        "" => what.to_owned(),
        default => format!("{what} `{default}` by default."),
    };
    described(source, &text, Hidden::No)
}

fn described((name, variable): Source, what: &str, hidden: Hidden) -> Named {
    let text = format!("{what} May be set by the environment variable `{variable}`.");
    (name, optional_text(text.trim_start().to_owned(), hidden))
}
