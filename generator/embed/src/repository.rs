//! Checks the URL of the repository that a release is built from. It ends up in the executable and in users' crates.

/// The environment variable that `scripts/release/packages` sets for the build.
pub const VARIABLE: &str = "GEN_REPOSITORY";

/// Says what is wrong with `url`, without repeating it: it may contain a token.
pub fn check(url: &str) -> Result<(), &'static str> {
    let Some((scheme, rest)) = url.split_once("://") else {
        return Err("must be a URL such as https://git.example/acme/provider-gen");
    };
    if rest.contains(['?', '#']) {
        return Err("must have no query and no fragment");
    }
    let authority = rest.split('/').next().unwrap_or_default();
    match authority.rsplit_once('@') {
        None => Ok(()),
        // `ssh://git@HOST` names an account that all users share. Over HTTP, a user name alone may be a token.
        Some((user, _)) if scheme == "ssh" && !user.contains(':') => Ok(()),
        Some(_) => Err("must have no credentials"),
    }
}

#[cfg(test)]
mod tests {
    use super::check;

    #[test]
    fn a_url_that_may_carry_a_secret_is_refused() {
        for url in [
            "https://git.example/acme/gen",
            "ssh://git@git.example/acme/gen.git",
            "file:///srv/a@b/gen",
        ] {
            assert_eq!(check(url), Ok(()), "{url}");
        }
        for url in [
            "https://ann:secret@git.example/gen",
            "https://secret@git.example/gen",
            "ssh://git:secret@git.example/gen",
            "https://git.example/gen?token=secret",
            "https://git.example/gen#main",
            "git@git.example:acme/gen",
        ] {
            assert!(check(url).is_err(), "{url}");
        }
    }
}
