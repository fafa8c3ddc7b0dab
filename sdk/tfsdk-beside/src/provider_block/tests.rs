//! Tests of templates that are set in part.

use super::{Arguments, Derived, Members, ProviderBlock, Type, Value};

/// The details of the errors. `?` is an unknown value, and a name in upper case an environment variable.
fn errors(arguments: Arguments, values: &[(&str, &str)]) -> String {
    let derived = arguments
        .iter()
        .filter_map(|(name, _)| Derived::new(name, &Type::String, *name == "token", arguments));
    let block = ProviderBlock {
        added: Vec::new(),
        derived: derived.collect(),
    };
    let config = Members::from_iter(values.iter().map(|&(name, value)| match value {
        "?" => (name.into(), Value::Ext(0, vec![0])),
        _ => (name.into(), value.into()),
    }));
    let environment = |name: &str| {
        let found = values.iter().find(|(own, _)| *own == name);
        found.map(|(_, value)| (*value).to_owned())
    };
    let errors = block.check_incomplete(&config, &environment);
    errors.into_iter().map(|one| one.detail).collect()
}

const URL: Arguments = &[(
    "endpoint",
    &[
        "url",
        "{scheme}://{host}:{port}",
        "{scheme}://{host}",
        "{env:SCHEME}://{env:HOST}",
    ],
)];

#[test]
fn a_configured_part_is_never_ignored() {
    for (values, missing) in [
        (&[("host", "h")][..], "Set `scheme` too"),
        (&[("host", "h"), ("scheme", "")], "Set `scheme` too"),
        (&[("scheme", "http")], "Set `host` too"),
        (&[("port", "1")], "Set `scheme` and `host` too"),
        (&[("HOST", "h")], "Set the environment variable SCHEME too"),
        (
            &[("host", "h"), ("SCHEME", "http"), ("HOST", "other")],
            "Set `scheme` too",
        ),
    ] {
        let errors = errors(URL, values);
        assert!(errors.contains(missing), "{values:?}: {errors}");
    }
}

#[test]
fn a_whole_or_unknown_source_and_an_empty_block_are_no_errors() {
    for values in [
        &[][..],
        &[("host", ""), ("scheme", "")],
        &[("host", "h"), ("scheme", "http")],
        &[("host", "h"), ("url", "http://u")],
        &[("host", "?")],
        &[("SCHEME", "http"), ("HOST", "h")],
    ] {
        assert_eq!(errors(URL, values), "", "{values:?}");
    }
}

#[test]
fn other_urls_are_checked_unless_the_endpoint_has_their_part() {
    const ALL: Arguments = &[
        ("endpoint", &["{address}/v1"]),
        ("token_url", &["{address}/{realm}", "{login}/{realm}"]),
        ("token", &["{user}:{password}"]),
    ];
    assert!(errors(ALL, &[("login", "http://l")]).contains("Set `realm` too"));
    assert_eq!(errors(ALL, &[("address", "http://a"), ("user", "u")]), "");
}
