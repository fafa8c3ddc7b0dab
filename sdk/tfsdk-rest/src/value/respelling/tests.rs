//! Pairs of a sent and a stored string, by their verdict.

use super::Resemblance;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

fn expect(verdict: Resemblance, pairs: &[(&str, &str)]) {
    for (sent, stored) in pairs {
        assert_eq!(Resemblance::of(sent, stored), verdict, "{sent} as {stored}");
    }
}

#[test]
fn case_outer_space_and_unambiguous_syntax_prove_equality() {
    expect(
        Resemblance::Equal,
        &[
            ("two  words", "two words"),
            ("a\r\nb", "a\nb"),
            (" Two Words\n", "two words"),
            ("Room 4A, 2FA", "room 4a, 2fa"),
            ("Room 5B", "room 5b"),
            ("4K TV at gate-5G", "4k tv at gate-5g"),
            ("HTTPS://Example.COM/a%2Fb", "https://example.com/a%2fb"),
            ("See PG://DB/Main", "see pg://db/Main"),
            ("CPU=500m", "cpu=500m"),
            ("#00000B", "#00000b"),
            ("3FA9B", "3fa9b"),
            ("AA:0B:CC", "aa:0b:cc"),
            ("90m", "1h30m0s"),
            (
                "MIIDAT",
                "-----BEGIN KEY-----\r\nMII\r\nDAT\r\n-----END KEY-----",
            ),
            ("1d", "PT24H"),
            ("0.5", "500m"),
            ("1000M", "1G"),
            ("example.com", "Example.com."),
            ("10 mail.example.com.", "10 mail.example.com"),
            ("9:30", "09:30:00"),
            ("10:30+01:00", "09:30:00Z"),
            ("2030-01-01 10:00", "2030-01-01T10:00:00"),
            ("2030-01-01T10:00Z", "2030-01-01T10:00:00Z"),
            ("PT90M", "01:30:00"),
            ("10", "10.00"),
            ("#FA0", "#ffaa00"),
            ("1GiB", "1024Mi"),
            ("10.0.0.1", "10.0.0.1/32"),
            ("10.0.0.1/32", "10.0.0.1"),
            ("2001:db8:0:0:0:0:0:1", "2001:db8::1"),
            ("https://example.com:443", "https://example.com/"),
            ("2030-01-01T01:00:00+01:00", "2030-01-01T00:00:00.000Z"),
            ("2030-01-01", "2030-01-01T00:00:00Z"),
            (r#"{"b": 1.0, "a": [2]}"#, r#"{"a":[2],"b":1}"#),
            ("ssh-ed25519 AAAAC3Nz ann@laptop\n", "ssh-ed25519 AAAAC3Nz"),
        ],
    );
}

#[test]
fn qualifiers_slugs_numbers_and_reordered_parts_are_similar() {
    expect(
        Resemblance::Similar,
        &[
            ("read", "read-write"),
            ("admin", "non-admin"),
            ("prod", "prod-2"),
            ("3.10", "3.1"),
            ("007", "7"),
            ("www", "www."),
            ("See example.com", "See example.com."),
            ("10:30", "10:30:15"),
            ("0 5 * * *", "5 0 * * *"),
            ("allow a\ndeny all", "deny all\nallow a"),
            ("My Shop", "my-shop"),
            ("My Big Site!", "my-big-site"),
            ("What's new in 2.0?", "Whats_new_in_2.0"),
            ("Café", "cafe"),
            ("Café", "Cafe"),
            ("Müller & Straße", "mueller-and-strasse"),
            ("Łódź #1", "lodz-1"),
            ("Привет, мир!", "привет-мир"),
            ("https://example.com/Docs", "https://example.com/docs"),
            ("https://example.com?key=A", "https://example.com?key=a"),
            ("see ftp://Ann@example.com", "see ftp://ann@example.com"),
            ("/srv/Data", "/srv/data"),
            ("/srv/my Data", "/srv/my data"),
            ("Reports/Q1", "reports/q1"),
            ("Reports/", "reports/"),
            ("./Main.tf", "./main.tf"),
            ("My reports/q1", "my reports/q1"),
            ("C:\\Data", "c:\\data"),
            (r#"{"role":"Admin"}"#, r#"{"role":"admin"}"#),
            ("ssh-rsa AAAAB3Nz", "ssh-rsa aaaab3nz"),
            ("plain", "****"),
            ("+1 (555) 010-9999", "+15550109999"),
            ("a=1, b=2", "a=1,b=2"),
            ("write read", "read write"),
            ("b: 1\na: 'x'", "a: x\nb: 1\n"),
            ("a & b", "a &amp; b"),
            ("/a b", "/a%20b"),
            ("YQ==", "YQ"),
            ("main", "refs/heads/main"),
            ("refs/heads/main", "main"),
            ("www", "www.example.com."),
            ("nginx", "docker.io/library/nginx:latest"),
            ("ann@example.com", "Ann <ann@example.com>"),
            ("#FFAA00", "ffaa00"),
            ("1d", "86400"),
            ("2030-01-01 10:00", "2030-01-01T10:00:00Z"),
            ("2030-01-01T00:00:00Z", "1893456000"),
            ("2030-01-01T00:00:00.5Z", "2030-01-01T00:00:00Z"),
        ],
    );
}

#[test]
fn fallbacks_truncations_and_other_units_are_different() {
    expect(
        Resemblance::Different,
        &[
            ("500m", "500M"),
            ("5B", "5b"),
            ("Limit 500M", "limit 500m"),
            ("Size: 512B", "size: 512b"),
            ("Disk 5GB", "disk 5gb"),
            ("My Big Site!", "my-big"),
            ("My Big Site!", "my-old-site"),
            ("日本", "utc"),
            ("1.5Gb", "1.5GB"),
            ("up to 10 Mbps", "up to 10 MBps"),
            ("1h30m", "1H30M"),
            ("Eruope/Rome", "UTC"),
            ("Eruope/Rome", "Europe/Oslo"),
            ("eu-west-9", "eu-west-1"),
            ("a long description", "a long"),
            ("a-long-name", "a-long"),
            ("abcdefgh", "abcde..."),
            ("read", "readonly"),
            ("read", "read,write"),
            ("public", "not public"),
            ("*.example.com", "example.com"),
            ("/tmp", "/tmp/*"),
            ("*/5 * * * *", "5 * * * *"),
            ("0.0.0.0", "0.0.0.0/0"),
            ("C++", "C"),
            ("-5", "5"),
            ("1.5", "15"),
            ("1", "1.5"),
            ("1.10.0", "11.0.0"),
            ("10.0.1.2", "10.0.2.1"),
            ("48h", "24h"),
            ("2030-01-01T10:00:00Z", "2030-01-01"),
            ("ssh-rsa AAAAB3 ann", "ssh-rsa AAAAB4 ann"),
            ("ssh-rsa AAAAB3 ann\nssh-rsa AAAAB4", "ssh-rsa AAAAB3"),
            ("MIIDAT", "-----BEGIN KEY-----\nMIIDAU\n-----END KEY-----"),
            ("latest", "1.2.3"),
            ("-", "_"),
            ("x", ""),
            ("", "x"),
        ],
    );
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(26), ..ProptestConfig::default() })]

    #[test]
    fn a_value_that_lost_its_last_letter_is_another(start in "[a-z /.-]{0,12}", odd: String, other: String) {
        let sent = format!("x{start}q");
        prop_assert_eq!(Resemblance::of(&sent, &sent[..sent.len() - 1]), Resemblance::Different);
        prop_assert_eq!(Resemblance::of(&odd, &odd), Resemblance::Equal);
        Resemblance::of(&odd, &other);
    }

    #[test]
    fn a_value_that_gained_a_word_is_never_equal(sent in "[a-z0-9]{1,8}", sign in "[-_./: ]", word in "[a-z]{1,6}") {
        for stored in [format!("{sent}{sign}{word}"), format!("{word}{sign}{sent}")] {
            prop_assert_ne!(Resemblance::of(&sent, &stored), Resemblance::Equal);
        }
    }
}
