//! The names, descriptions and examples of secrets, beyond the names in `tfsdk_conventions::secret`.

use super::{first_sentence, has_phrase, sentences};
use tfsdk_conventions::is_listed;

/// The prefixes that issuers document for their tokens, unless a word of `KEY_WORDS` already gives them away.
pub const ISSUERS: &str = "ghp_ gho_ ghu_ ghs_ ghr_ glpat- gldt- glrt- glptt- glft- glcbt- glsa_ glc_ xoxb- xoxp- xoxa- xoxr- \
    xoxs- xoxe. xapp- AIza ya29. GOCSPX- SG. npm_ pypi- rubygems_ hf_ r8_ gsk_ xai- pplx- hvs. hvb. hvr. dop_v1_ doo_v1_ \
    dor_v1_ shpat_ shpss_ shpca_ shppa_ sq0atp- sq0csp- rk_live_ rk_test_ whsec_ ATATT ATCTT dapi dp.pt. dp.st. dp.sa. \
    tskey- sntrys_ sntryu_ sbp_ nfp_ pul- PMAK- NRAK- NRII- figd_ ntn_ xkeysib- fo1_ pscale_tkn_ pscale_pw_ squ_ sqp_ \
    sqa_ dt0c01. AGE-SECRET-KEY-";

/// The prefixes of AWS access keys, which 16 capitals and digits follow.
pub const AWS_KEYS: [&str; 2] = ["AKIA", "ASIA"];

/// Words in a prefix that call the rest a credential. `atlasv1` is in the tokens of HCP Terraform.
pub const KEY_WORDS: [&str; 7] = ["sk", "pat", "api", "key", "token", "secret", "atlasv1"];

/// Last words of keys that only describe a secret, as in `password_file`.
pub const ABOUT_A_SECRET: &str =
    "arn count enabled endpoint file id length limit name path policy ref ttl type uri url version";

/// Phrases for a property that a request lacks.
pub const OMITTED: [&str; 19] = [
    "absent",
    "leave blank",
    "leave empty",
    "leave it blank",
    "leave it empty",
    "leave it out",
    "leave out",
    "left blank",
    "left empty",
    "left out",
    "not given",
    "not included",
    "not present",
    "not provided",
    "not sent",
    "not set",
    "not specified",
    "not supplied",
    "omit",
];

/// Phrases for a value that stays.
pub const KEPT: [&str; 15] = [
    "is kept",
    "are kept",
    "be kept",
    "keep existing",
    "keep current",
    "keep it",
    "keep the",
    "keeps the",
    "not be changed",
    "not be modified",
    "not be updated",
    "not changed",
    "preserve",
    "retain",
    "unchanged",
];

/// Phrases that contradict [`KEPT`].
pub const NOT_KEPT: [&str; 16] = [
    "cannot",
    "clear",
    "delete",
    "don't",
    "erase",
    "generat",
    "never",
    "not be kept",
    "not be preserved",
    "not be retained",
    "not keep",
    "not omit",
    "not preserve",
    "not retain",
    "remove",
    "reset",
];

/// Last words in the name of a secret.
const LAST_WORDS: &str = "apikey apisecret apitoken authtoken cvc cvc2 cvv cvv2 kubeconfig passcode privkey \
    secretkey ssn";

/// Endings of several words in the name of a secret.
const ENDINGS: &[&str] = &[
    "access_code",
    "card_number",
    "card_security_code",
    "card_verification_code",
    "community_string",
    "connection_string",
    "key_private",
    "keystore_encoded",
    "p12",
    "p12_cert",
    "pfx_blob",
    "pkcs12",
    "recovery_codes",
    "snmp_community",
    "social_security_number",
    "token_plaintext",
];

/// Words before `key` in the name of a secret.
const NAMED_KEYS: &str = "auth authentication cipher decryption encryption hmac license master preshared priv shared \
    signing stream";

/// Words before "key" in the description of a secret.
const DESCRIBED_KEYS: &str = "api encryption pre-shared private sdk secret shared";

/// Words before "token" in the description of a secret.
const DESCRIBED_TOKENS: &str = "access api auth authentication bearer refresh secret session";

/// Words before a `pass` that is no password.
const OTHER_PASSES: &str = "boarding by day first last multi proxy season second single two";

/// Words for a reference to a secret, or a fact about it.
const REFERENCES: &str = "arn at by cel date expr expression field file fingerprint hint id identifier ids label \
    method mode name names path policy prefix ref reference sid status time type username uuid version";

/// Phrases for a value that is no secret.
const DENIALS: &[&str] = &[
    "not secret",
    "not a secret",
    "non-secret",
    "not sensitive",
    "last 4",
    "last four",
];

/// The description of a secret contains one of these.
const HINTS: &[&str] = &["pass", "secret", "key", "token", "sensitive"];

/// Phrases that ask to keep a value secret.
const WARNINGS: &[&str] = &[
    "be considered sensitive",
    "keep it secret",
    "keep this secret",
    "kept secret",
    "like a password",
    "value is sensitive",
];

/// Phrases for a value that contains a secret.
const CONTENTS: &[&str] = &[
    "contains the password",
    "includes the password",
    "including password",
    "including the password",
];

/// Words that end the subject of a description.
const SUBJECT_ENDS: &str = "about above after as at before below by can for from generated if in is must of on or \
    required sent shared should string that to used when whether which will with without";

/// What precedes the name of an argument in the name of its computed copy.
pub const COPY_PREFIXES: [&str; 6] = [
    "actual_",
    "current_",
    "decoded_",
    "effective_",
    "plain_",
    "raw_",
];

/// Whether the snake-case name is that of a secret, and the description does not deny it.
pub fn is_named(name: &str, description: &str) -> bool {
    let mut words = name.rsplit('_');
    let last = words.next().unwrap_or_default();
    let before = words.next().unwrap_or_default();
    let is_secret = match last {
        "key" => is_listed(before, NAMED_KEYS) || name.starts_with("private_"),
        "pass" | "pw" if description.is_empty() => !is_listed(before, OTHER_PASSES),
        "pass" | "pw" => has_phrase(description, &["passw", "passphrase"]),
        _ => is_listed(last, LAST_WORDS) || ENDINGS.iter().any(|end| name.ends_with(end)),
    };
    is_secret && !is_denied(name, description)
}

/// Whether the value is public, masked, or only refers to a secret.
pub fn is_denied(name: &str, description: &str) -> bool {
    let subject = subject(first_sentence(description));
    let is_open = |word: &str| is_listed(word, "public publishable masked");
    // A generated description such as "The privKey field" says nothing.
    let is_reference = |word: &String| word != "field" && is_listed(word, REFERENCES);
    name.split('_').any(is_open)
        || is_listed(name.rsplit('_').next().unwrap_or_default(), REFERENCES)
        || subject.iter().any(|word| is_open(word))
        || subject.last().is_some_and(is_reference)
        || has_phrase(description, DENIALS)
}

/// Whether the subject of the description, or of a sentence that begins with "this", is a secret.
pub fn is_described(name: &str, description: &str) -> bool {
    if !has_phrase(description, HINTS) {
        return false;
    }
    let mut all = sentences(description);
    let is_link = name.ends_with("url") || name.ends_with("uri");
    let is_subject = all.next().is_some_and(is_about_secret)
        || all.any(|one| one.starts_with("This ") && is_about_secret(one));
    let is_secret = match is_link {
        true => has_phrase(description, CONTENTS),
        false => is_subject,
    };
    (is_secret || has_phrase(description, WARNINGS)) && !is_denied(name, description)
}

/// Whether an example is a private key, or has a URI with a password.
pub fn is_shown_by(example: &str) -> bool {
    let is_private_key = example.starts_with("-----BEGIN")
        && example
            .lines()
            .next()
            .is_some_and(|line| line.contains(" PRI"));
    let has_password = |rest: &str| {
        let authority = rest.split(['/', ' ']).next().unwrap_or_default();
        let user = authority.rsplit_once('@').map(|(user, _)| user);
        user.is_some_and(|user| user.contains(':'))
    };
    is_private_key || example.split("://").skip(1).any(has_password)
}

/// Whether a member of a JSON Web Key is private (RFC 7518, section 6).
pub fn is_private_in_jwk(property: &str) -> bool {
    is_listed(property, "d p q dp dq qi oth k")
}

fn is_about_secret(sentence: &str) -> bool {
    const MOST_WORDS: usize = 6;
    let words = subject(sentence);
    // An article further on follows a verb: "Requires a bearer token".
    let has_verb = words
        .iter()
        .skip(1)
        .any(|word| is_listed(word, "a an the these this your"));
    let is_command = words.first().is_some_and(|first| {
        is_listed(
            first.trim_end_matches('s'),
            "allow change disable enable forgot require reset select show use validate",
        )
    });
    let is_secret = match &words[..] {
        [.., kind, last] if last == "key" => is_listed(kind, DESCRIBED_KEYS),
        [.., kind, last] if last == "token" => is_listed(kind, DESCRIBED_TOKENS),
        [.., last] => is_listed(last, "passcode passphrase password secret"),
        [] => false,
    };
    is_secret && !has_verb && !is_command && words.len() <= MOST_WORDS
}

/// The lower-case words of the noun phrase with which a sentence begins.
fn subject(sentence: &str) -> Vec<String> {
    let clause = sentence.split([',', ';', ':', '(']).next();
    let words = clause.unwrap_or_default().split_whitespace();
    let words = words.map(|word| word.trim_matches(|one: char| !one.is_alphanumeric()));
    let mut words = Vec::from_iter(words.map(str::to_lowercase));
    // In "the shared key" and "the generated password", those words are adjectives.
    let is_adjective = |index: usize| {
        let next = words.get(index + 1);
        words[index].ends_with("ed")
            && next.is_some_and(|next| is_listed(next, "key password secret"))
    };
    let end =
        (0..words.len()).find(|at| is_listed(&words[*at], SUBJECT_ENDS) && !is_adjective(*at));
    words.truncate(end.unwrap_or(words.len()));
    words
}
