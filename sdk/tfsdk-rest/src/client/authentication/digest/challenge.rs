//! A digest challenge, and the `Authorization` header that responds to it. No IO.

use http::HeaderMap;
use http::header::WWW_AUTHENTICATE;
use http_auth::{ChallengeParser, ChallengeRef};
use percent_encoding::{
    AsciiSet, NON_ALPHANUMERIC, percent_decode_str, percent_encode, utf8_percent_encode,
};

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
    /// Quoted strings may have any encoding (RFC 9110, 5.6.4), and are hashed and returned as they came.
    realm: Vec<u8>,
    nonce: Vec<u8>,
    opaque: Option<Vec<u8>>,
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
    /// A session key is made of the first one, which is therefore used throughout (RFC 7616, 3.4.2).
    client_nonce: Option<String>,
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
        let texts = Vec::from_iter(values.map(|value| ascii(value.as_bytes())));
        let parsed = texts
            .iter()
            .flat_map(|text| ChallengeParser::new(text).map_while(Result::ok));
        let supported = parsed.filter_map(|parsed| Self::new(&parsed));
        supported.min_by_key(|challenge| std::cmp::Reverse(challenge.hash))
    }

    fn new(parsed: &ChallengeRef<'_>) -> Option<Self> {
        if !parsed.scheme.eq_ignore_ascii_case("digest") {
            return None;
        }
        let bytes = |name| parameter(parsed, name);
        let get = |name| Some(String::from_utf8_lossy(&bytes(name)?).into_owned());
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
            realm: bytes("realm")?,
            nonce: bytes("nonce")?,
            opaque: bytes("opaque"),
            algorithm,
            hash,
            session: name.ends_with("-SESS"),
            qop,
            userhash: flag("userhash"),
            stale: flag("stale"),
            count: 0,
            client_nonce: None,
        })
    }

    /// The challenge for the next request: with the `nextnonce` of a response, if it has one.
    pub(super) fn continued(mut self, headers: &HeaderMap) -> Option<Self> {
        let next = headers.get("authentication-info").and_then(|info| {
            let text = format!("Digest {}", ascii(info.as_bytes()));
            parameter(&ChallengeParser::new(&text).next()?.ok()?, "nextnonce")
        });
        if let Some(next) = next.filter(|next| *next != self.nonce) {
            // Servers disagree on whether the session key changes with it. A new challenge suits them all.
            if self.session {
                return None;
            }
            (self.nonce, self.count) = (next, 0);
        }
        Some(self)
    }

    /// The value of `Authorization` for the next use of the nonce.
    pub(super) fn authorization(&mut self, message: &Message<'_>) -> Vec<u8> {
        self.count = self.count.wrapping_add(1);
        if self.session && self.client_nonce.is_none() {
            self.client_nonce = Some(message.client_nonce.to_owned());
        }
        let message = &Message {
            client_nonce: self.client_nonce.as_deref().unwrap_or(message.client_nonce),
            ..*message
        };
        let mut parameters = vec![
            self.username(message.username),
            quoted("realm", &self.realm),
            quoted("uri", message.target),
            quoted("nonce", &self.nonce),
            quoted("response", self.response(message)),
        ];
        let algorithm = (self.algorithm.iter()).map(|name| format!("algorithm={name}"));
        let qop = (self.qop).map(|qop| format!("qop={qop}, nc={:08x}", self.count));
        parameters.extend(algorithm.chain(qop).map(String::into_bytes));
        if self.qop.is_some() || self.session {
            parameters.push(quoted("cnonce", message.client_nonce));
        }
        parameters.extend(self.opaque.iter().map(|opaque| quoted("opaque", opaque)));
        [&b"Digest "[..], &parameters.join(&b", "[..])].concat()
    }

    fn hash(&self, parts: &[&dyn AsRef<[u8]>]) -> String {
        let parts = Vec::from_iter(parts.iter().map(|part| part.as_ref()));
        self.hash.hex(parts.join(&b':'))
    }

    fn response(&self, message: &Message<'_>) -> String {
        let (method, target) = (&message.method, &message.target);
        let client_nonce = &message.client_nonce;
        let mut secret = self.hash(&[&message.username, &self.realm, &message.password]);
        if self.session {
            secret = self.hash(&[&secret, &self.nonce, client_nonce]);
        }
        let request = match self.qop {
            Some("auth-int") => self.hash(&[method, target, &self.hash.hex(message.body)]),
            _ => self.hash(&[method, target]),
        };
        let (nonce, count) = (&self.nonce, format!("{:08x}", self.count));
        match self.qop {
            Some(qop) => self.hash(&[&secret, nonce, &count, client_nonce, &qop, &request]),
            None => self.hash(&[&secret, nonce, &request]),
        }
    }

    fn username(&self, name: &str) -> Vec<u8> {
        if self.userhash {
            let hashed = self.hash(&[&name, &self.realm]);
            return [quoted("username", hashed), b", userhash=true".to_vec()].concat();
        }
        match name.bytes().all(|byte| (b' '..=b'~').contains(&byte)) {
            true => quoted("username", name),
            false => {
                let encoded = utf8_percent_encode(name, NON_ALPHANUMERIC);
                format!("username*=UTF-8''{encoded}").into_bytes()
            }
        }
    }
}

/// The parser takes only ASCII. [`parameter`] restores the other bytes.
fn ascii(header: &[u8]) -> String {
    const PERCENT: &AsciiSet = &AsciiSet::EMPTY.add(b'%');
    percent_encode(header, PERCENT).to_string()
}

fn parameter(parsed: &ChallengeRef<'_>, name: &str) -> Option<Vec<u8>> {
    let mut parameters = parsed.params.iter();
    let (_, value) = parameters.find(|(own, _)| own.eq_ignore_ascii_case(name))?;
    Some(percent_decode_str(&value.to_unescaped()).collect())
}

fn quoted(name: &str, value: impl AsRef<[u8]>) -> Vec<u8> {
    let mut text = format!("{name}=\"").into_bytes();
    for byte in value.as_ref() {
        text.extend(matches!(byte, b'\\' | b'"').then_some(b'\\'));
        text.push(*byte);
    }
    text.push(b'"');
    text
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

    fn next(challenge: &mut Challenge, message: &Message<'_>) -> String {
        String::from_utf8(challenge.authorization(message)).unwrap()
    }

    fn strongest(values: &[String]) -> Option<Challenge> {
        let values = values
            .iter()
            .filter_map(|text| text.as_bytes().try_into().ok());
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
            let authorization = next(&mut challenge, &EXAMPLE);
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
        next(&mut challenge, &EXAMPLE);
        let mut headers = HeaderMap::new();
        challenge = challenge.continued(&headers).unwrap();
        assert!(next(&mut challenge, &EXAMPLE).contains("nc=00000002"));
        let info = "qop=auth, nextnonce=\"n2\"".parse().unwrap();
        headers.insert("authentication-info", info);
        let authorization = next(&mut challenge.continued(&headers).unwrap(), &EXAMPLE);
        assert!(authorization.contains("nonce=\"n2\"") && authorization.contains("nc=00000001"));
    }

    #[test]
    fn a_session_keeps_its_first_client_nonce_and_ends_with_its_nonce() {
        let mut challenge =
            strongest(&[format!("Digest {REST}, qop=auth, algorithm=MD5-sess")]).unwrap();
        next(&mut challenge, &EXAMPLE);
        let same = next(&mut challenge.clone(), &EXAMPLE);
        let other = Message {
            client_nonce: "other",
            ..EXAMPLE
        };
        assert_eq!(next(&mut challenge, &other), same);
        let mut headers = HeaderMap::new();
        headers.insert("authentication-info", "nextnonce=\"n2\"".parse().unwrap());
        assert!(challenge.continued(&headers).is_none());
    }

    /// The responses were computed with Python's `hashlib`.
    #[test]
    fn a_realm_is_hashed_in_the_encoding_of_the_server() {
        for (realm, response) in [
            ("Gerät".as_bytes(), "76f813b5c4edbeedf05826bc7af1841a"),
            (b"Ger\xe4t", "b17086af782217e726394542b89bcebe"),
        ] {
            let value = [&b"Digest nonce=n, "[..], &quoted("realm", realm)].concat();
            let headers = HeaderMap::from_iter([(WWW_AUTHENTICATE, value.try_into().unwrap())]);
            let authorization = Challenge::strongest(&headers)
                .unwrap()
                .authorization(&EXAMPLE);
            assert!(ascii(&authorization).contains(response));
        }
    }

    proptest! {
        #[test]
        fn no_text_can_add_a_parameter(realm in "[ -~äß€]{0,20}", username in ".{1,12}") {
            let text = format!("Digest {}, nonce=n, qop=auth", String::from_utf8(quoted("realm", &realm)).unwrap());
            let message = Message { username: &username, ..EXAMPLE };
            let authorization = ascii(&strongest(&[text]).unwrap().authorization(&message));
            let parsed = http_auth::parse_challenges(&authorization).unwrap();
            prop_assert_eq!(parsed[0].params.len(), 8);
            prop_assert_eq!(parameter(&parsed[0], "realm"), Some(realm.into_bytes()));
        }
    }
}
