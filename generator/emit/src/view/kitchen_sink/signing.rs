//! One of every way to sign in, and all of a connection.

use crate::model::*;
use crate::model::{Oidc, OidcFlow};

pub fn connection(text: &str) -> Connection {
    let source = |attribute: &str| {
        Some(Source {
            attribute: attribute.to_owned(),
            environment: text.to_owned(),
        })
    };
    Connection {
        authority: source("authority"),
        certificate: source("certificate"),
        certificate_key: source("certificate_key"),
        insecure: source("insecure"),
        extra_headers: source("headers"),
        retry_codes: vec![429],
        retries: Some(5),
        timeout: Some(30),
        rate_limit: Some((5_000, 3_600)),
        concurrency: Some(4),
    }
}

pub fn granted(flow: Flow, text: &str) -> Authentication {
    let source = |attribute: &str| Source {
        attribute: attribute.to_owned(),
        environment: text.to_owned(),
    };
    Authentication::Granted(Box::new(Grant {
        flow,
        first: source("first"),
        second: Some(source("second")),
        client: Some(Client {
            id: source("id"),
            secret: source("secret"),
        }),
        address: Some(source("address")),
        default_address: text.to_owned(),
        scopes: vec![text.to_owned()],
        fields: [(text.to_owned(), text.to_owned())].into(),
        client_in_body: true,
        names: Some(Names {
            username: text.to_owned(),
            password: text.to_owned(),
        }),
        form: true,
        token: Some(text.to_owned()),
        placement: Some(Placement {
            location: KeyLocation::Header,
            name: text.to_owned(),
            prefix: text.to_owned(),
        }),
    }))
}

pub fn extensions(text: &str) -> Extensions {
    let source = |attribute: &str| Source {
        attribute: attribute.to_owned(),
        environment: text.to_owned(),
    };
    let (mut digest, mut oauth) = (SchemeExtension::default(), SchemeExtension::default());
    digest.digest = true;
    oauth.basic_login = true;
    oauth.login_body = Some(text.to_owned());
    oauth.login = Some(login(text));
    oauth.private_key_jwt = Some(source("key_id"));
    oauth.oidc = Some(Oidc::new(
        ["oidc_token", "oidc_token_file"].map(source),
        OidcFlow::TokenExchange,
    ));
    oauth.discovery = Some(Discovery {
        url: source("discovery_url"),
        default: text.to_owned(),
    });
    let argument = HookArgument {
        environment: text.to_owned(),
        sensitive: false,
        description: text.to_owned(),
    };
    Extensions {
        schemes: [("username".to_owned(), digest), ("first".to_owned(), oauth)].into(),
        literal_braces: [text.to_owned()].into(),
        safeguards: ["*", "a"]
            .map(|name| (name.to_owned(), vec!["absence".to_owned()]))
            .into(),
        require_credentials: true,
        before_request: true,
        arguments: [("region".to_owned(), argument)].into(),
        default_values: [(
            "map".to_owned(),
            vec!["sink_pet".to_owned(), "sink_b".to_owned()],
        )]
        .into(),
        cascades: [("sink_pet".to_owned(), cascades(text))].into(),
        ..Extensions::default()
    }
}

fn cascades(text: &str) -> Cascades {
    let child = Cascade {
        resource: "sink_b".to_owned(),
        attribute: "string".to_owned(),
        parent_attribute: "string".to_owned(),
        scope: [("integer".to_owned(), text.to_owned())].into(),
        stated: true,
    };
    Cascades {
        forced_by: "force_destroy".to_owned(),
        children: vec![child],
        ..Cascades::default()
    }
}

fn login(text: &str) -> crate::model::Login {
    use crate::model::{Gone, Login, LoginOutput, LoginRequest, Method};
    let output = LoginOutput {
        from: text.to_owned(),
        pattern: text.to_owned(),
        url_encoded: true,
    };
    let request = LoginRequest {
        method: Method::Put,
        path: text.to_owned(),
        from_host: true,
        parameters: [("header:X-Key".to_owned(), text.to_owned())].into(),
        body: text.to_owned(),
        form: true,
        outputs: [("session".to_owned(), output)].into(),
    };
    Login {
        needs: vec!["region".to_owned()],
        sends: request.parameters.clone(),
        cookies: vec![text.to_owned()],
        expires: text.to_owned(),
        expired: vec![Gone {
            status: 200,
            body: text.to_owned(),
        }],
        logout: Some(request.clone()),
        steps: vec![request],
    }
}
