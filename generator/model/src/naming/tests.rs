//! Tests of the naming rules.

use super::*;
use proptest::prelude::*;

#[test]
fn attribute_names() {
    for (wire, expected) in [
        ("name", "name"),
        ("petId", "pet_id"),
        ("HTTPSOnly", "https_only"),
        ("IPv4Address", "ipv4_address"),
        ("subnetIPv6", "subnet_ipv6"),
        ("userIDs", "user_ids"),
        ("URLPath", "url_path"),
        ("foo-bar", "foo_bar"),
        ("fooBar-baz", "foo_bar_baz"),
        ("os.version", "os_version"),
        ("$schema", "schema"),
        ("@type", "type"),
        ("24h", "n24h"),
        ("größe", "groesse"),
        ("café", "cafe"),
        ("_links", "links"),
        ("https://x.example/ev", "https_x_example_ev"),
        ("sha256Sum", "sha256_sum"),
        ("OAuth2Client", "oauth2_client"),
        ("myOAuthClient", "my_oauth_client"),
        ("eTag", "etag"),
        ("dateTag", "date_tag"),
        ("CREATETag", "create_tag"),
        ("iOSVersion", "ios_version"),
        ("vCPUs", "vcpus"),
        ("hasGitHubApp", "has_github_app"),
        ("MySQLVersion", "mysql_version"),
        ("is_global", "is_global"),
        ("authTime", "auth_time"),
    ] {
        assert_eq!(attribute(wire).as_deref(), Ok(expected), "{wire}");
    }
}

#[test]
fn names_without_letters_need_a_mapping() {
    assert!(attribute("").is_err());
    assert!(attribute("***").is_err());
    assert!(attribute("名前").is_err());
    assert!(attribute("x名").is_err());
}

#[test]
fn reserved_names_step_aside_at_the_root() {
    for wire in [
        "count",
        "forEach",
        "provider",
        "lifecycle",
        "dependsOn",
        "connection",
        "provisioner",
    ] {
        let root = root_attribute(wire, "widget").expect("a name");
        assert!(root.name.starts_with("widget_"), "{wire}: {}", root.name);
        assert!(root.reserved.is_some());
    }
    let kept = root_attribute("package", "widget").expect("a name");
    assert_eq!((kept.name.as_str(), kept.reserved), ("package", None));
}

#[test]
fn one_and_many() {
    for (many, one) in [
        ("pets", "pet"),
        ("policies", "policy"),
        ("addresses", "address"),
        ("ssh_keys", "ssh_key"),
        ("indices", "index"),
        ("statuses", "status"),
        ("boxes", "box"),
        ("branches", "branch"),
        ("databases", "database"),
        ("releases", "release"),
        ("aliases", "alias"),
        ("people", "person"),
        ("processes", "process"),
        ("classes", "class"),
        ("types", "type"),
        ("caches", "cache"),
        ("keys", "key"),
        ("gateways", "gateway"),
        ("knowledge_bases", "knowledge_base"),
    ] {
        assert_eq!(singular(many), one);
        assert_eq!(plural(one), many);
    }
    for same in [
        "dns",
        "settings",
        "chassis",
        "kubernetes",
        "status",
        "access",
        "saas",
    ] {
        assert_eq!(singular(same), same);
    }
}

#[test]
fn provider_names() {
    for (title, expected) in [
        ("Kiosk", "kiosk"),
        ("Kiosk API", "kiosk"),
        ("The Kiosk REST API v2", "kiosk"),
        ("PowerDNS", "powerdns"),
        ("Prefect REST API", "prefect"),
        ("Netlify's API documentation", "netlify"),
        ("API", ""),
    ] {
        assert_eq!(provider(title), expected, "{title}");
    }
}

#[test]
fn properties_in_other_scripts_are_transliterated() {
    for (wire, expected) in [
        ("размер", "razmer"),
        ("размерДиска", "razmer_diska"),
        ("ШИРИНА", "shirina"),
        ("фильтр", "filtr"),
        ("用户ID", "yong_hu_id"),
        ("x名", "x_ming"),
        ("όνομα", "onoma"),
        ("サイズ", "saizu"),
        ("größe", "groesse"),
    ] {
        assert_eq!(property(wire).as_deref(), Ok(expected), "{wire}");
    }
    assert_eq!(property("***"), Err(Unnameable("***".to_owned())));
}

#[test]
fn provider_names_follow_terraforms_rule() {
    for name in ["a", "big-widget", "k8s-2"] {
        assert!(
            is_provider_name(name) && is_type_name(&format!("{name}_gear")),
            "{name}"
        );
    }
    for name in ["", "-a", "a-", "a--b", "1a", "Big", "a/b", "a_b-c"] {
        assert!(!is_provider_name(name) && !is_type_name(name), "{name}");
    }
    assert!(!is_provider_name("big_widget") && is_type_name("big_widget"));
    assert_eq!(environment_variable("big-widget_token"), "BIG_WIDGET_TOKEN");
}

proptest! {
    #[test]
    fn transliteration_only_adds_legal_names(wire in "\\PC{0,6}") {
        match attribute(&wire) {
            Ok(name) => prop_assert_eq!(property(&wire), Ok(name)),
            Err(_) => prop_assert!(property(&wire).iter().all(|name| is_legal(name))),
        }
    }

    #[test]
    fn every_name_is_legal(wire in "\\PC*") {
        if let Ok(name) = attribute(&wire) {
            prop_assert!(is_legal(&name), "{wire:?} became {name:?}");
        }
    }

    #[test]
    fn a_name_keeps_its_spelling(name in "[a-z][a-z0-9]{0,5}(_[a-z0-9]{1,5}){0,3}") {
        prop_assert_eq!(attribute(&name), Ok(name));
    }

    #[test]
    fn one_of_many_is_one(name in "[a-z]{1,12}") {
        let one = singular(&plural(&name));
        prop_assert!(is_legal(&one));
        prop_assert_eq!(singular(&one), one);
    }
}

proptest::proptest! {
    #[test]
    fn logs_mask_every_spelling_of_a_likely_secret(
        wire in "([a-zA-Z2_.é -]{0,3}|OAuth|IPv4|IDs)(?i-u:pin|otp|seed|signing[_ -]?key|recovery_?codes)[_-]?((?i-u:value|pem)|Base64|2)?",
    ) {
        use tfsdk_conventions::secret::{is_likely, is_masked};
        let is_reported = super::attribute(&wire).is_ok_and(|name| is_likely(&name));
        proptest::prop_assert!(!is_reported || is_masked(&wire));
    }
}
