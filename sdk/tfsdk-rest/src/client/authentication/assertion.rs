//! `private_key_jwt`: a JWT that proves the client's identity at the token endpoint (RFC 7523).

use crate::client::connection::private_key;
use crate::client::crypto::crypto_provider;
use crate::failure::Failure;
use crate::value::secrets::Secrets;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use der::Decode as _;
use der::asn1::{AnyRef, UintRef};
use rustls::SignatureScheme;
use rustls::sign::Signer;
use std::time::{SystemTime, UNIX_EPOCH};
use tfsdk::value::json::Json;

/// The `client_assertion_type` of a JWT.
pub(super) const TYPE: &str = "urn:ietf:params:oauth:client-assertion-type:jwt-bearer";

/// In seconds. Long enough for a slow clock, and within what servers accept.
const LIFETIME: u64 = 120;

/// Each with its name in JOSE, and for ECDSA the length of each half of a signature.
const ALGORITHMS: [(SignatureScheme, &str, Option<usize>); 4] = [
    (SignatureScheme::RSA_PKCS1_SHA256, "RS256", None),
    (SignatureScheme::ECDSA_NISTP256_SHA256, "ES256", Some(32)),
    (SignatureScheme::ECDSA_NISTP384_SHA384, "ES384", Some(48)),
    (SignatureScheme::ED25519, "EdDSA", None),
];

pub(super) struct ClientKey {
    client: String,
    signer: Box<dyn Signer>,
    half: Option<usize>,
    /// The encoded JOSE header.
    header: String,
}

impl ClientKey {
    /// `text` is the value of `attribute`: PEM or a path. The key is added to `secrets`.
    pub(super) fn new(
        (attribute, text): (&'static str, &str),
        client: &str,
        key_id: &str,
        secrets: &mut Secrets,
    ) -> Result<Self, Failure> {
        let der = private_key(attribute, text, secrets)?;
        let loader = crypto_provider().key_provider;
        let key = loader.load_private_key(der.clone_key()).ok();
        let chosen = ALGORITHMS.iter().find_map(|(scheme, name, half)| {
            Some((key.as_ref()?.choose_scheme(&[*scheme])?, *name, *half))
        });
        let Some((signer, algorithm, half)) = chosen else {
            return Err(Failure::of_attribute(
                attribute,
                format!(
                    "`{attribute}` is not a supported private key. Use RSA with 2048 to 4096 \
                     bits, P-256, P-384 or Ed25519."
                ),
            ));
        };
        let mut header = Json::object();
        header.insert("/alg", algorithm);
        header.insert("/typ", "JWT");
        if !key_id.is_empty() {
            header.insert("/kid", key_id);
        }
        Ok(Self {
            client: client.to_owned(),
            signer,
            half,
            header: URL_SAFE_NO_PAD.encode(header.to_string()),
        })
    }

    /// A new assertion. Servers accept each only once.
    pub(super) fn assertion(&self, audience: &str) -> Result<String, Failure> {
        let now = SystemTime::now().duration_since(UNIX_EPOCH);
        let now = now.unwrap_or_default().as_secs();
        let claims = format!(
            r#"{{"iss":{client},"sub":{client},"aud":{},"jti":"{}","iat":{now},"exp":{}}}"#,
            Json::from(audience),
            super::nonce()?,
            now + LIFETIME,
            client = Json::from(self.client.as_str()),
        );
        let message = format!("{}.{}", self.header, URL_SAFE_NO_PAD.encode(claims));
        let signature = self.signer.sign(message.as_bytes()).ok();
        let signature = match self.half {
            Some(half) => signature.and_then(|der| fixed_width(&der, half)),
            None => signature,
        };
        let signature = signature.ok_or_else(|| {
            Failure::new(
                "The provider could not sign the client assertion. Check the private key in the \
                 provider configuration.",
            )
        })?;
        Ok(format!("{message}.{}", URL_SAFE_NO_PAD.encode(signature)))
    }
}

/// TLS encodes the two integers of an ECDSA signature in DER; JOSE pads and joins them.
fn fixed_width(der: &[u8], half: usize) -> Option<Vec<u8>> {
    let integers: der::Result<_> = AnyRef::from_der(der).and_then(|sequence| {
        sequence.sequence(|reader| Ok([UintRef::decode(reader)?, UintRef::decode(reader)?]))
    });
    let mut joined = Vec::new();
    for integer in integers.ok()? {
        let bytes = integer.as_bytes();
        joined.resize(joined.len() + half.checked_sub(bytes.len())?, 0);
        joined.extend(bytes);
    }
    Some(joined)
}

#[cfg(test)]
mod tests {
    #[test]
    fn integers_lose_their_sign_byte_and_are_padded() {
        let der = [0x30, 8, 2, 3, 0, 0x80, 1, 2, 1, 7];
        assert_eq!(super::fixed_width(&der, 2), Some(vec![0x80, 1, 0, 7]));
        assert_eq!(super::fixed_width(&der, 1), None);
    }
}
