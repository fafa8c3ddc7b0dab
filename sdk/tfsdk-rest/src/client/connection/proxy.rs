//! Chooses the proxy for a URL from the environment, as Go's HTTP client and so Terraform does. Pure.
//!
//! | Entry of `NO_PROXY` | Exempts |
//! | --- | --- |
//! | `*` | Every host |
//! | `example.com`, `example.com:8443` | That host and its subdomains, on any port or on that one |
//! | `.example.com`, `*.example.com` | Only the subdomains |
//! | `10.1.2.3`, `[fd00::1]:443`, `10.0.0.0/8` | Hosts that are written as such an address |

use crate::client::authentication::Environment;
use ipnet::IpNet;
use reqwest::Url;
use std::net::IpAddr;

#[derive(Clone, Debug)]
pub(crate) struct Proxy {
    /// It may have a password.
    pub url: Url,
    variable: String,
}

impl Proxy {
    /// `None` if `target` is reached directly. Go knows no `ALL_PROXY`, which therefore comes last.
    pub(crate) fn of(target: &Url, environment: Environment<'_>) -> Option<Self> {
        let own = format!("{}_PROXY", target.scheme().to_ascii_uppercase());
        let (variable, text) =
            read(&own, environment).or_else(|| read("ALL_PROXY", environment))?;
        let (_, exempt) = read("NO_PROXY", environment).unwrap_or_default();
        let host = target.host_str()?.trim_matches(['[', ']']);
        let port = target.port_or_known_default()?;
        let exempt = exempt.to_ascii_lowercase();
        if exempt
            .split(',')
            .any(|entry| exempts(entry.trim(), host, port))
        {
            return None;
        }
        let url = match text.contains("://") {
            true => Url::parse(&text),
            false => Url::parse(&format!("http://{text}")),
        };
        let mut url = url.ok().filter(Url::has_host)?;
        // Go lets a SOCKS 5 proxy resolve the host, for which reqwest has a scheme of its own.
        if url.scheme() == "socks5" {
            url.set_scheme("socks5h").ok()?;
        }
        Some(Self { url, variable })
    }

    /// The sentences for a failed connection, without the proxy's credentials.
    pub(crate) fn advice(&self) -> String {
        let Self { url, variable } = self;
        let port = url
            .port()
            .map_or_else(String::new, |port| format!(":{port}"));
        format!(
            "The request goes through the proxy {}://{}{port}, which {variable} names. Check that the proxy is running and \
             can reach the host, or add the host to NO_PROXY.",
            url.scheme(),
            url.host_str().unwrap_or_default()
        )
    }
}

/// The variable in upper case, or else in lower case, with its value. An empty one counts as unset.
fn read(name: &str, environment: Environment<'_>) -> Option<(String, String)> {
    let mut names = [name.to_owned(), name.to_ascii_lowercase()].into_iter();
    names.find_map(|name| {
        let value = environment(&name)?.trim().to_owned();
        (!value.is_empty()).then_some((name, value))
    })
}

fn exempts(entry: &str, host: &str, port: u16) -> bool {
    let address = host.parse::<IpAddr>().ok().map(|one| one.to_canonical());
    if entry == "*" {
        return true;
    }
    if let Ok(network) = entry.parse::<IpNet>() {
        return address.is_some_and(|address| network.contains(&address));
    }
    let (name, only_port) = match entry.rsplit_once(':') {
        Some((name, port)) if entry.parse::<IpAddr>().is_err() && !entry.ends_with(']') => {
            (name, port)
        }
        _ => (entry, ""),
    };
    if !only_port.is_empty() && only_port.parse() != Ok(port) {
        return false;
    }
    if address.is_some() {
        return name.trim_matches(['[', ']']).parse().ok() == address;
    }
    match name.strip_prefix("*.").or(name.strip_prefix('.')) {
        Some(domain) => host.ends_with(&format!(".{domain}")),
        None => !name.is_empty() && (host == name || host.ends_with(&format!(".{name}"))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn proxy(target: &str, variables: &[(&str, &str)]) -> Option<Proxy> {
        let environment = |name: &str| {
            let found = variables.iter().find(|(own, _)| *own == name);
            found.map(|(_, value)| (*value).to_owned())
        };
        Proxy::of(&Url::parse(target).unwrap(), &environment)
    }

    #[test]
    fn no_proxy_exempts_what_it_does_in_go() {
        for (target, exempt, is_direct) in [
            ("https://api.acme.example", "*", true),
            (
                "https://api.acme.example",
                "other.example, ACME.example",
                true,
            ),
            ("https://acme.example", "acme.example", true),
            ("https://notacme.example", "acme.example", false),
            ("https://api.acme.example", ".acme.example", true),
            ("https://api.acme.example", "*.acme.example", true),
            ("https://acme.example", ".acme.example", false),
            ("https://acme.example", "acme.example:443", true),
            ("https://acme.example:8443", "acme.example:443", false),
            ("https://acme.example", ",, :443", false),
            ("https://192.0.2.7:8443", "192.0.2.7:8443", true),
            ("https://192.0.2.7", "2.7", false),
            ("https://192.0.2.7", "192.0.2.0/24", true),
            ("https://[::ffff:192.0.2.7]", "192.0.2.0/24", true),
            ("https://192.0.3.7", "192.0.2.0/24", false),
            ("https://192.0.2.7", "192.0.2.7/33", false),
            ("https://[2001:db8::1]", "2001:db8::1", true),
            ("https://[2001:db8::1]", "[2001:db8::1]:443", true),
            ("https://[2001:db8::1]", "::/0", true),
            ("https://[2001:db8::1]", "0.0.0.0/0", false),
        ] {
            let found = proxy(
                target,
                &[("HTTPS_PROXY", "proxy.example"), ("NO_PROXY", exempt)],
            );
            assert_eq!(found.is_none(), is_direct, "{target} {exempt}");
        }
    }

    #[test]
    fn the_first_variable_with_a_value_decides() {
        let url = |variables: &[(&str, &str)]| {
            Some(proxy("https://acme.example", variables)?.url.to_string())
        };
        assert_eq!(url(&[("HTTP_PROXY", "a.example")]), None);
        let lower = [
            ("HTTPS_PROXY", ""),
            ("https_proxy", "a.example:3128"),
            ("ALL_PROXY", "b.example"),
        ];
        assert_eq!(url(&lower).as_deref(), Some("http://a.example:3128/"));
        let socks = "socks5h://b.example:1080";
        for given in [socks, "socks5://b.example:1080"] {
            assert_eq!(url(&[("all_proxy", given)]).as_deref(), Some(socks));
        }
        assert_eq!(
            url(&[("HTTPS_PROXY", socks), ("NO_PROXY", ""), ("no_proxy", "*")]),
            None
        );
    }

    #[test]
    fn the_advice_names_the_proxy_without_its_password() {
        let found = proxy(
            "http://acme.example",
            &[("http_proxy", "http://me:secret@a.example:3128")],
        );
        let advice = found.unwrap().advice();
        assert!(
            advice.contains("proxy http://a.example:3128, which http_proxy names"),
            "{advice}"
        );
    }

    proptest! {
        #[test]
        fn no_entry_does_harm(entry in "[0-9a-f:./*\\[\\]]{0,24}") {
            for host in ["acme.example", "192.0.2.7", "2001:db8::1"] {
                exempts(&entry, host, 443);
            }
        }
    }
}
