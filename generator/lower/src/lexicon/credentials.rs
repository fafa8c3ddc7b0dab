//! The names and phrases of credentials, of logins, and of the headers that resemble them.

/// The ends of the folded names of credentials.
pub const PARAMETER_ENDINGS: [&str; 9] = [
    "accesskey",
    "accesstoken",
    "apikey",
    "apisecret",
    "apitoken",
    "authkey",
    "authorization",
    "authtoken",
    "secretkey",
];

/// The ends of the names of headers that may hold a credential.
pub const SESSION_HEADER_ENDINGS: [&str; 5] = ["auth", "authentication", "key", "secret", "token"];

/// Words for the owner of such a credential.
pub const SESSION_HOLDERS: &[&str] = &[
    "account",
    "app",
    "auth",
    "server",
    "session",
    "subscription",
    "user",
];

/// Signs that a key prevents duplicates, and is no credential.
pub const IDEMPOTENCY_STEMS: &[&str] = &[
    "dedup",
    "duplicate",
    "idempoten",
    "repeatab",
    "replay",
    "retried",
    "retries",
    "retry",
];

/// Headers for an idempotency key.
pub const IDEMPOTENCY_HEADERS: [&str; 2] = ["idempotency-key", "x-idempotency-key"];

/// The user's property in a login request.
pub const USERNAMES: [&str; 8] = [
    "username",
    "user_name",
    "userName",
    "user",
    "login",
    "email",
    "name",
    "identifier",
];

/// The password's property in a login request.
pub const PASSWORDS: [&str; 4] = ["password", "passwd", "pass", "pwd"];

/// The token's property in the response to a login.
pub const TOKENS: [&str; 8] = [
    "access_token",
    "accessToken",
    "token",
    "auth_token",
    "authToken",
    "jwt",
    "id_token",
    "idToken",
];

/// Nouns for temporary credentials. Only a whole segment counts: `rotate_token` changes one that others use.
pub const SESSION_NOUNS: [&str; 7] = [
    "access_token",
    "auth_token",
    "credential",
    "lease",
    "session",
    "ticket",
    "token",
];

/// Response properties with the expiry of an ephemeral resource, best first.
pub const EXPIRY_NAMES: [&str; 8] = [
    "expires_at",
    "expires_in",
    "expires",
    "expiry",
    "expiration",
    "expires_on",
    "expiration_time",
    "valid_until",
];

/// Signs that an expiry is a duration, and not a time.
pub const DURATION_WORDS: [&str; 8] = [
    "_in",
    "ttl",
    "lifetime",
    "duration",
    "seconds",
    "max_age",
    "left",
    "valid_for",
];

/// Scopes of OpenID Connect that describe a user. Servers refuse them to a client that acts for itself.
pub const USER_SCOPES: [&str; 6] = [
    "openid",
    "profile",
    "email",
    "address",
    "phone",
    "offline_access",
];

/// Signs of a sentence that shows or describes a token.
pub const TOKEN_FORMAT_SIGNS: [&str; 9] = [
    "`",
    "<",
    "{",
    "format",
    "prefix",
    "followed by",
    "start with",
    "starts with",
    "begins with",
];

/// Signs of a sentence that shows the scheme before a token.
pub const TOKEN_SCHEMES: [&str; 4] = [" \"Token ", " 'Token ", ": Token ", ": Bearer "];

/// Values of `bearerFormat` that describe nothing.
pub const PLAIN_TOKEN_FORMATS: [&str; 4] = ["", "bearer", "token", "string"];

/// Words of a sentence that may contain a working credential.
pub const SAMPLE_WORDS: [&str; 5] = ["demo", "sample", "test", "testing", "password"];
