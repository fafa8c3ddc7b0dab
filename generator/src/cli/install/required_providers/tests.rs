//! Only the provider's own entry changes.

use super::*;
use proptest::prelude::*;

fn edited(text: &str) -> Result<Option<String>, String> {
    let address = Address::parse("acme/shop").map_err(|problem| problem.sentence)?;
    let entry = Entry {
        name: "shop",
        address: &address,
        constraint: "0.0.7".to_owned(),
    };
    let file = Requirements {
        path: "versions.tf".into(),
        text: text.to_owned(),
    };
    file.with(&entry, |_| false)
        .map_err(|problem| problem.sentence)
}

fn block(entries: &str) -> String {
    format!("terraform {{\n  required_providers {{\n{entries}  }}\n}}\n")
}

const OWN: &str = "    shop = {\n      source  = \"acme/shop\"\n      version = \"0.0.7\"\n    }\n";
const CLOCK: &str = "    clock = { source = \"team/clock\" } # pinned\n";

#[test]
fn an_entry_is_added_or_updated() {
    let one_line = |rest: &str| block(&format!("    shop = {{ source = \"acme/shop\"{rest} }}\n"));
    for (before, after) in [
        (String::new(), block(OWN)),
        ("# mine".to_owned(), format!("# mine\n\n{}", block(OWN))),
        ("terraform {}\n".to_owned(), block(OWN)),
        (block(CLOCK), block(&format!("{CLOCK}{OWN}"))),
        (block("    shop = \"1.0\"\n"), block(OWN)),
        (block(&OWN.replace("0.0.7", "0.0.2")), block(OWN)),
        (
            block(&OWN.replace("      version = \"0.0.7\"\n", "")),
            block(OWN),
        ),
        (
            block("    shop = { configuration_aliases = [shop.eu] }\n"),
            block(
                "    shop = { source = \"acme/shop\", version = \"0.0.7\", configuration_aliases = [shop.eu] }\n",
            ),
        ),
        (
            block(
                "    shop = {\n      version = \"1\"\n      configuration_aliases = [shop.eu]\n    }\n",
            ),
            block(
                "    shop = {\n      source = \"acme/shop\"\n      version = \"0.0.7\"\n      configuration_aliases = [shop.eu]\n    }\n",
            ),
        ),
        (one_line(""), one_line(", version = \"0.0.7\"")),
        (
            one_line(", version = /* a */ \">= 0.0.1\""),
            one_line(", version = /* a */ \"0.0.7\""),
        ),
    ] {
        assert_eq!(edited(&before), Ok(Some(after)), "{before}");
    }
}

#[test]
fn the_entry_of_another_provider_stays() {
    let other = block(&OWN.replace("acme/", "vendor/"));
    assert!(edited(&other).is_err_and(|text| text.contains("vendor/shop")));
}

proptest! {
    #[test]
    fn any_layout_keeps_its_comments_and_is_edited_once(
        inside in prop::sample::select(vec![
            "{}", "{ }", "{ clock = { source = \"team/clock\" } }", "{ # é\n}", "{\n\tclock = \"1\" // b\n\n}",
            "{\n shop = { \"source\" : \"ACME/shop\", # c\n configuration_aliases = [shop.a] }\n}",
            "{\n shop = {\n source = \"registry.terraform.io/acme/shop\"\n version = \"0.0.1\" # d\n }\n}",
        ]),
        before in prop::sample::select(vec!["", "\u{feff}", "/* ü */\n", "terraform { required_version = \"1\" }\n"]),
        is_windows: bool,
    ) {
        let text = format!("{before}terraform {{\nrequired_providers {inside}\n}} # end\n");
        let text = if is_windows { text.replace('\n', "\r\n") } else { text };
        let once = edited(&text).unwrap().unwrap();
        prop_assert_eq!(edited(&once), Ok(None));
        prop_assert!(once.contains("\"0.0.7\"") && once.matches("shop =").count() == 1);
        prop_assert_eq!(once.matches('\n').count() == once.matches("\r\n").count(), is_windows);
        for kept in ["\u{feff}", "# é", "// b", "# c", "# d", "/* ü */", "# end", "clock", "shop.a"] {
            prop_assert_eq!(once.contains(kept), text.contains(kept));
        }
    }
}
