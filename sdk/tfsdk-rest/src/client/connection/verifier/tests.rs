//! Verification of certificates as OpenSSL issues them. Each is valid for 30 days.

use super::*;
use rustls::pki_types::pem::PemObject;
use std::time::Duration;

fn certificates() -> [CertificateDer<'static>; 4] {
    let all = CertificateDer::pem_slice_iter(include_bytes!("certificates.pem"));
    all.map(Result::unwrap)
        .collect::<Vec<_>>()
        .try_into()
        .unwrap()
}

/// The verdict on `presented`, so many `days` after it was issued.
fn verdict(trusted: &CertificateDer<'static>, presented: &[u8], name: &str, days: i64) -> String {
    let issued = x509::parse(trusted).unwrap().not_before.as_secs();
    let now = UnixTime::since_unix_epoch(Duration::from_secs(
        issued.saturating_add_signed(days * 86_400),
    ));
    let verifier = Verifier::trusting(std::slice::from_ref(trusted)).unwrap();
    match verifier.verify_server_cert(&presented.into(), &[], &name.try_into().unwrap(), &[], now) {
        Ok(_) => "accepted".to_owned(),
        Err(error) => format!(
            "{error}: {}",
            Rejection::of(&error.to_string()).map_or("", Rejection::cause)
        ),
    }
}

#[test]
fn a_configured_certificate_is_trusted_for_its_names_and_validity() {
    let [own, ..] = certificates();
    for (name, days, expected) in [
        ("127.0.0.1", 1, "accepted"),
        ("localhost", 1, "not valid for name"),
        ("127.0.0.1", 31, "expired"),
        ("127.0.0.1", -1, "not valid yet"),
    ] {
        let verdict = verdict(&own, &own, name, days);
        assert!(verdict.contains(expected), "{verdict}");
    }
}

#[test]
#[cfg(target_os = "linux")]
fn chains_are_verified_and_rejections_name_their_cause() {
    let [ca, leaf, v1, common_name] = certificates();
    let mut forged = leaf.to_vec();
    *forged.last_mut().unwrap() ^= 1;
    for (trusted, presented, expected) in [
        (&ca, &leaf[..], "accepted"),
        (&ca, &forged, "BadSignature"),
        (&ca, &v1, "X.509 v1"),
        (&v1, &v1, "X.509 v1"),
        (&common_name, &common_name, "common name is not used"),
        (&common_name, &ca, "self-signed"),
        (&common_name, &leaf, "issuer is not trusted"),
    ] {
        let verdict = verdict(trusted, presented, "127.0.0.1", 1);
        assert!(verdict.contains(expected), "{verdict}");
    }
}

#[test]
fn versions_are_recognised_and_truncated_certificates_are_errors() {
    assert_eq!(
        certificates().map(|one| is_v1(&one)),
        [false, false, true, false]
    );
    for certificate in certificates() {
        assert!((0..certificate.len()).all(|end| x509::parse(&certificate[..end]).is_err()));
    }
}

#[test]
fn a_rejection_by_the_operating_system_names_the_argument_if_there_is_one() {
    let code = std::io::Error::other("OS Error -2146762486");
    let other = rustls::OtherError(std::sync::Arc::new(code));
    let error = rustls::Error::from(rustls::CertificateError::Other(other));
    let rejection = Rejection::of(&error.to_string()).unwrap();
    let advice = |argument| rejection.advice(argument).unwrap();
    assert!(advice(Some("ca_certificate")).contains("set `ca_certificate`"));
    assert!(!advice(None).contains("set `") && advice(None).contains("SSL_CERT_FILE"));
    assert!(!rejection.cause().contains("Other"));
}
