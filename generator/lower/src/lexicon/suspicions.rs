//! The words of values that may be secrets.

use super::{last_word, secrets};
use tfsdk_conventions::{is_listed, secret};

/// Last words that are as often a setting or a reference as a secret.
const DOUBTFUL_SECRETS: &str =
    "authorization cookie credential credentials otp pass pin seed tokens secrets url uri bearer";

/// Last words that only name an encoding.
const ENCODINGS: &str = "b64 base64 bytes content contents data der hex json pem value";

/// Formats that hold a private key, or that are a credential.
const FORMATS: &str = "jwt keystore keytab mnemonic pfx pkcs8";

/// Formats that may hold a public key too.
const KEYS: &str = "jwk jwks key keypair keys";

/// Words before such a key that make it a secret.
const SECRET_KINDS: &str = "admin aes ca decryption encryption hmac master priv private recovery root secret \
    signing ssl symmetric tls unseal wrapping";

/// Phrases for key material.
pub const KEY_PHRASES: &[&str] = &[
    "is a credential",
    "is the credential",
    "encoded private key",
    "private key in pem",
];

/// What holds free values.
const HOLDERS: &str = "credential env environment envvar file header secret var variable";

/// Last words of such a value.
pub const VALUES: &str = "content contents data value";

/// Words before a `key` that names or sorts something, or that is public.
pub const OTHER_KEYS: &str = "attribute cache display event field foreign group idempotency label lookup \
    metric object parent partition primary pub public raw routing search site sort ssh tag";

/// Words before a URL that is mostly given with its credentials.
pub const CONNECTIONS: &str =
    "amqp connection database db jdbc mongo postgres presigned redis sas slack trigger webhook";

/// Words before a `code` with which its holder joins or logs in.
pub const ADMITTING_CODES: &str = "activation auth authorization backup bootstrap claim enrollment enrolment \
    invitation invite join joining login mfa otp pairing provisioning recovery registration reset setup signup totp \
    unlock verification";

/// Words before a URL that has such a code.
pub const ADMITTING_URLS: &str = "activation claim enrollment enrolment invitation invite join magic mfa otp otpauth \
    pairing provisioning reset signed totp";

/// Endings of the name of a file of credentials, before its encoding.
pub const CREDENTIAL_FILES: &[&str] = &[
    "auth",
    "credential",
    "credentials",
    "docker_config",
    "key_file",
    "keyfile",
    "kubeconfig",
    "service_account",
];

/// Words in the name of a type whose keys are public, or only names.
pub const PUBLIC_KEYS: &str = "deploy dkim dns dnssec gpg host pgp translation";

/// Signs in a description that a free-form object holds credentials.
pub const CREDENTIALS: &[&str] = &["credential", "password", "secret", "sensitive"];

pub fn names_secret(name: &str, description: &str) -> bool {
    let last = name.rsplit('_').next().unwrap_or_default();
    let is_doubtful = is_listed(last, DOUBTFUL_SECRETS);
    secrets::is_named(name, description)
        || !is_doubtful && secret::is_suspected(name) && !secrets::is_denied(name, description)
}

pub fn without_encoding(name: &str) -> &str {
    match name.rsplit_once('_') {
        Some((stem, last)) if is_listed(last, ENCODINGS) => without_encoding(stem),
        _ => name,
    }
}

pub fn is_key_name(name: &str) -> bool {
    match Vec::from_iter(name.split('_'))[..] {
        [.., "key", "material"] | [.., "seed" | "recovery", "phrase"] => true,
        [.., kind, last] if is_listed(last, KEYS) => {
            is_listed(kind, SECRET_KINDS) || name.starts_with("private_")
        }
        [.., last] => is_listed(last, FORMATS),
        [] => false,
    }
}

pub fn names_holder(name: &str) -> bool {
    let last = last_word(name);
    is_listed(last.trim_end_matches('s'), HOLDERS)
}
