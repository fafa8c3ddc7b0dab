//! Infers where a login operation's request has the user name and password, and where its response has the token.

use super::json_pointer;
use crate::infer;
use crate::lexicon::credentials;
use crate::model::Names;
use crate::openapi::{Api, Operation, Schema, SecurityScheme};

/// The request's property names, if they are unambiguous and differ from `username` and `password`.
pub fn names(api: &Api, call: &Operation) -> Option<Names> {
    let body = infer::flat_request(api, call)?;
    let names = Names {
        username: unambiguous_property(&body, &credentials::USERNAMES)?,
        password: unambiguous_property(&body, &credentials::PASSWORDS)?,
    };
    let usual =
        names.username == credentials::USERNAMES[0] && names.password == credentials::PASSWORDS[0];
    (!usual).then_some(names)
}

/// Whether the operation asks for HTTP basic authentication, and its body for no credentials.
pub(crate) fn takes_basic(api: &Api, call: &Operation) -> bool {
    let requirements = call.security.as_ref().or(api.security.as_ref());
    let mut schemes = requirements.into_iter().flatten().flatten();
    let has_credentials = infer::flat_request(api, call).is_some_and(|body| {
        let mut names = credentials::PASSWORDS.iter();
        names.any(|name| body.property(name).is_some())
    });
    !has_credentials
        && schemes.any(|name| api.security_schemes.get(name) == Some(&SecurityScheme::Basic))
}

/// The pointer to the token in the response, unless it is OAuth 2's `access_token`.
pub fn token(api: &Api, call: &Operation) -> Option<String> {
    let answer = infer::flat(api, call.success()?);
    let name = unambiguous_property(&answer, &credentials::TOKENS)?;
    (name != credentials::TOKENS[0]).then(|| json_pointer::normalize(&name))
}

/// The first of `names` if the schema has it, or else the only one of them that it has.
fn unambiguous_property(schema: &Schema, names: &[&str]) -> Option<String> {
    let mut found = names.iter().filter(|name| schema.property(name).is_some());
    let name = found.next()?;
    (*name == names[0] || found.next().is_none()).then(|| (*name).to_owned())
}
