//! A digest challenge, and the `Authorization` header that responds to it. No IO.

use http::HeaderMap;
use http::header::WWW_AUTHENTICATE;
use http_auth::{ChallengeParser, ChallengeRef};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

/// From the weakest to the strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Hash {
    Md5,
    Sha256,
    Sha512_256,
}

impl Hash {
    fn hex(self, data: impl AsRef<[u8]>) -> String {
        let of_ring = |algorithm| ring::digest::digest(algorithm, data.as_ref());
        let bytes = match self {
            Self::Md5 => md5::compute(&data).to_vec(),
            Self::Sha256 => of_ring(&ring::digest::SHA256).as_ref().to_vec(),
            Self::Sha512_256 => of_ring(&ring::digest::SHA512_256).as_ref().to_vec(),
        };
        String::from_iter(bytes.iter().map(|byte| format!("{byte:02x}")))
    }
}

#[derive(Clone, Debug)]
pub(super) struct Challenge {
    realm: String,
    nonce: String,
    opaque: Option<String>,
    /// As the server spells it.
    algorithm: Option<String>,
    hash: Hash,
    session: bool,
    /// `None` for a server that follows RFC 2069.
    qop: Option<&'static str>,
    userhash: bool,
    pub stale: bool,
    /// How often the nonce was used.
    count: u32,
}

/// The inputs of a digest response.
pub(super) struct Message<'a> {
    pub username: &'a str,
    pub password: &'a str,
    pub method: &'a str,
    pub target: &'a str,
    pub body: &'a [u8],
    pub client_nonce: &'a str,
}

impl Challenge {
    /// The supported challenge with the strongest hash.
    pub(super) fn strongest(headers: &HeaderMap) -> Option<Self> {
        let values = headers.get_all(WWW_AUTHENTICATE).iter();
        let parsed = values
            .filter_map(|value| value.to_str().ok())
            .flat_map(|text| ChallengeParser::new(text).map_while(Result::ok));
        let supported = parsed.filter_map(|parsed| Self::new(&parsed));
        supported.min_by_key(|challenge| std::cmp::Reverse(challenge.hash))
    }

    fn new(parsed: &ChallengeRef<'_>) -> Option<Self> {
        if !parsed.scheme.eq_ignore_ascii_case("digest") {
            return None;
        }
        let get = |name| parameter(parsed, name);
        let flag = |name| get(name).is_some_and(|text| text.eq_ignore_ascii_case("true"));
        let algorithm = get("algorithm");
        let name = algorithm.as_deref().unwrap_or("MD5").to_ascii_uppercase();
        let hash = match name.strip_suffix("-SESS").unwrap_or(&name) {
            "MD5" => Hash::Md5,
            "SHA-256" => Hash::Sha256,
            "SHA-512-256" => Hash::Sha512_256,
            _ => return None,
        };
        let qop = match get("qop") {
            Some(offered) => Some(["auth", "auth-int"].into_iter().find(|own| {
                let mut offered = offered.split(',');
                offered.any(|one| one.trim().eq_ignore_ascii_case(own))
            })?),
            None => None,
        };
        Some(Self {
            realm: get("realm")?,
            nonce: get("nonce")?,
            opaque: get("opaque"),
            algorithm,
            hash,
            session: name.ends_with("-SESS"),
            qop,
            userhash: flag("userhash"),
            stale: flag("stale"),
            count: 0,
        })
    }

    /// The challenge for the next request: with the `nextnonce` of a response, if it has one.
    pub(super) fn continued(mut self, headers: &HeaderMap) -> Self {
        let info = headers.get("authentication-info");
        let info = info.and_then(|value| value.to_str().ok());
        let next = info.and_then(|info| {
            let text = format!("Digest {info}");
            parameter(&ChallengeParser::new(&text).next()?.ok()?, "nextnonce")
        });
        if let Some(next) = next.filter(|next| *next != self.nonce) {
            (self.nonce, self.count) = (next, 0);
        }
        self
    }

    /// The value of `Authorization` for the next use of the nonce.
    pub(super) fn authorization(&mut self, message: &Message<'_>) -> String {
        self.count = self.count.wrapping_add(1);
        let mut parameters = vec![
            self.username(message.username),
            quoted("realm", &self.realm),
            quoted("uri", message.target),
            quoted("nonce", &self.nonce),
            quoted("response", &self.response(message)),
        ];
        parameters.extend(
            self.algorithm
                .iter()
                .map(|name| format!("algorithm={name}")),
        );
        parameters.extend((self.qop).map(|qop| format!("qop={qop}, nc={:08x}", self.count)));
        if self.qop.is_some() || self.session {
            parameters.push(quoted("cnonce", message.client_nonce));
        }
        parameters.extend(self.opaque.iter().map(|opaque| quoted("opaque", opaque)));
        format!("Digest {}", parameters.join(", "))
    }

    fn response(&self, message: &Message<'_>) -> String {
        let hash = |parts: &[&str]| self.hash.hex(parts.join(":"));
        let mut secret = hash(&[message.username, &self.realm, message.password]);
        if self.session {
            secret = hash(&[&secret, &self.nonce, message.client_nonce]);
        }
        let request = match self.qop {
            Some("auth-int") => {
                hash(&[message.method, message.target, &self.hash.hex(message.body)])
            }
            _ => hash(&[message.method, message.target]),
        };
        let (nonce, count) = (&self.nonce, format!("{:08x}", self.count));
        match self.qop {
            Some(qop) => hash(&[&secret, nonce, &count, message.client_nonce, qop, &request]),
            None => hash(&[&secret, nonce, &request]),
        }
    }

    fn username(&self, name: &str) -> String {
        if self.userhash {
            let hashed = self.hash.hex(format!("{name}:{}", self.realm));
            return format!("{}, userhash=true", quoted("username", &hashed));
        }
        match name.bytes().all(|byte| (b' '..=b'~').contains(&byte)) {
            true => quoted("username", name),
            false => {
                let encoded = utf8_percent_encode(name, NON_ALPHANUMERIC);
                format!("username*=UTF-8''{encoded}")
            }
        }
    }
}

fn parameter(parsed: &ChallengeRef<'_>, name: &str) -> Option<String> {
    let mut parameters = parsed.params.iter();
    let (_, value) = parameters.find(|(own, _)| own.eq_ignore_ascii_case(name))?;
    Some(value.to_unescaped())
}

fn quoted(name: &str, value: &str) -> String {
    let escaped = value.replace('\\', "\\\\").replace('"', "\\\"");
    format!("{name}=\"{escaped}\"")
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// The values of RFC 7616, section 3.9.1.
    const EXAMPLE: Message<'_> = Message {
        username: "Mufasa",
        password: "Circle of Life",
        method: "GET",
        target: "/dir/index.html",
        body: b"{}",
        client_nonce: "f2/wE4q74E6zIJEtWaHKaf5wv/H5QzzpXusqGemxURZJ",
    };
    const REST: &str =
        r#"realm="http-auth@example.org", nonce="7ypf/xlj9XXwfDPEoM4URrv/xwf94BcCAzFZH4GiTo0v""#;

    fn strongest(values: &[String]) -> Option<Challenge> {
        let values = values.iter().filter_map(|text| text.parse().ok());
        Challenge::strongest(&values.map(|value| (WWW_AUTHENTICATE, value)).collect())
    }

    /// The first two responses are those of the RFC; the others were computed with Python's `hashlib`.
    #[test]
    fn responses_match_the_reference_values() {
        for (parameters, response) in [
            (
                "qop=\"auth, auth-int\", algorithm=MD5",
                "8ca523f5e9506fed4657c9700eebdbec",
            ),
            (
                "qop=auth, algorithm=SHA-256",
                "753927fa0e85d155564e2e272a28d1802ca10daf4496794697cf8db5856cb6c1",
            ),
            (
                "qop=auth, algorithm=SHA-512-256",
                "430d05014cecc49cab6fbe03176d41a1da86cbfe24a16580e22aaad928d960d0",
            ),
            (
                "qop=auth, algorithm=MD5-sess",
                "e783283f46242139c486a698fec7211d",
            ),
            ("qop=auth-int", "72fb4d17b6a00239274bdf1b291c31ec"),
            ("opaque=without-qop", "7b2cc3b30e75b4777ea31027084363fd"),
        ] {
            let mut challenge = strongest(&[format!("Digest {REST}, {parameters}")]).unwrap();
            let authorization = challenge.authorization(&EXAMPLE);
            assert!(
                authorization.contains(response),
                "{parameters}: {authorization}"
            );
        }
    }

    #[test]
    fn the_strongest_supported_challenge_is_answered() {
        let digest = |algorithm| format!("Digest {REST}, qop=auth, algorithm={algorithm}");
        let list = format!("Basic realm=\"a\", {}, {}", digest("MD5"), digest("SHA-3"));
        let hash = |values: &[String]| strongest(values).map(|challenge| challenge.hash);
        assert_eq!(hash(&[list.clone(), digest("sha-256")]), Some(Hash::Sha256));
        assert_eq!(hash(&[list]), Some(Hash::Md5));
        assert_eq!(hash(&[digest("SHA-3"), format!("Basic {REST}")]), None);
        assert_eq!(hash(&[format!("Digest {REST}, qop=other")]), None);
    }

    #[test]
    fn the_count_grows_until_the_server_sends_another_nonce() {
        let mut challenge = strongest(&[format!("Digest {REST}, qop=auth")]).unwrap();
        challenge.authorization(&EXAMPLE);
        let mut headers = HeaderMap::new();
        challenge = challenge.continued(&headers);
        assert!(challenge.authorization(&EXAMPLE).contains("nc=00000002"));
        let info = "qop=auth, nextnonce=\"n2\"".parse().unwrap();
        headers.insert("authentication-info", info);
        let authorization = challenge.continued(&headers).authorization(&EXAMPLE);
        assert!(authorization.contains("nonce=\"n2\"") && authorization.contains("nc=00000001"));
    }

    proptest! {
        #[test]
        fn no_text_can_add_a_parameter(realm in "[ -~]{0,20}", username in ".{1,12}") {
            let text = format!("Digest {}, nonce=n, qop=auth", quoted("realm", &realm));
            let message = Message { username: &username, ..EXAMPLE };
            let authorization = strongest(&[text]).unwrap().authorization(&message);
            let parsed = http_auth::parse_challenges(&authorization).unwrap();
            prop_assert_eq!(parsed[0].params.len(), 8);
            prop_assert_eq!(parameter(&parsed[0], "realm"), Some(realm));
        }
    }
}
