//! Capitalises acronyms for the generated documentation: `ssh` becomes `SSH`.

/// Acronyms that have a vowel or a lower-case letter. Those without a vowel are recognised by rule.
const ACRONYMS: &str = "ACL ACME AI API ASN AWS CA CIDR CORS CPU DCIM DNSSEC GPU IAM ID IdP IKE IP IPAM IPsec IPv4 IPv6 ISO \
    JSON LAN LDAP MAC MFA mTLS NAT OAuth OAuth2 OIDC OS OTP RBAC SAML SCIM SLA SLO SSO TOTP UDP UI URI URL UUID VLAN WAF WAN";

/// `SSH` for `ssh`, and `URLs` for `urls`. `None` for an ordinary word.
pub fn acronym(word: &str) -> Option<String> {
    let listed = |word: &str| {
        ACRONYMS
            .split(' ')
            .find(|one| one.eq_ignore_ascii_case(word))
    };
    let is_unpronounceable = (2..=5).contains(&word.len())
        && word
            .bytes()
            .all(|one| one.is_ascii_alphanumeric() && !b"aeiouy".contains(&one))
        && word
            .strip_prefix('v')
            .is_none_or(|version| version.parse::<u16>().is_err());
    let plural = || Some(format!("{}s", listed(word.strip_suffix('s')?)?));
    (listed(word).map(str::to_owned))
        .or_else(plural)
        .or_else(|| is_unpronounceable.then(|| word.to_ascii_uppercase()))
}

#[test]
fn acronyms_are_capitals() {
    let words = ["ssh", "https", "s3", "urls", "oauth", "v2", "key"].map(acronym);
    let words = words.map(Option::unwrap_or_default);
    assert_eq!(words, ["SSH", "HTTPS", "S3", "URLs", "OAuth", "", ""]);
}
