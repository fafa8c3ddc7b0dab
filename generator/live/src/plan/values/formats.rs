//! Makes samples in the formats that a document leaves to an argument's name or description, or to the server's error.

use crate::marks;
use gen_model::model::Attribute;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Format {
    Mac,
    Network,
    Ipv4,
    Ipv6,
    Email,
    Url,
    Colour,
    TimeZone,
    Language,
    Cron,
    Phone,
    Time,
}

/// The words that name each format. Of two in one text, the earlier here applies.
const WORDS: [(&str, Format); 13] = [
    ("mac macaddress macaddr hwaddr", Format::Mac),
    ("cidr", Format::Network),
    ("ipv4 ip4", Format::Ipv4),
    ("ipv6 ip6", Format::Ipv6),
    ("ip ipaddress ipaddr", Format::Ipv4),
    ("email", Format::Email),
    ("url uri", Format::Url),
    ("color colour", Format::Colour),
    ("timezone tz", Format::TimeZone),
    ("language locale", Format::Language),
    ("cron crontab", Format::Cron),
    ("phone", Format::Phone),
    ("datetime timestamp rfc3339 expiry expiration", Format::Time),
];

impl Format {
    pub fn mentioned_in(text: &str) -> Option<Self> {
        let text = text
            .to_lowercase()
            .replace('_', " ")
            .replace("time zone", "timezone");
        let words = Vec::from_iter(text.split(|c: char| !c.is_alphanumeric()));
        let (_, format) = WORDS
            .iter()
            .find(|(names, _)| names.split(' ').any(|name| words.contains(&name)))?;
        Some(*format)
    }

    /// The format that the end of the argument's name suggests. For an address, all of it and the description count.
    pub fn of(path: &str, attribute: &Attribute) -> Option<Self> {
        let name = path.rsplit('.').next()?.replace("time_zone", "timezone");
        let last = gen_model::naming::singular(name.rsplit('_').next()?);
        if !["address", "addr", "gateway"].contains(&last.as_str()) {
            return Self::mentioned_in(&last);
        }
        let is_bound = ["start_", "end_", "first_", "last_"]
            .iter()
            .any(|start| name.starts_with(start));
        let described =
            Self::mentioned_in(&attribute.description).filter(|format| format.is_address());
        Self::mentioned_in(&name)
            .or(described)
            .or(is_bound.then_some(Self::Ipv4))
    }

    /// Whether its samples are network addresses, which are unique to a marker.
    pub fn is_address(self) -> bool {
        matches!(self, Self::Mac | Self::Network | Self::Ipv4 | Self::Ipv6)
    }

    /// Whether its samples are settings, which identify nothing.
    pub fn is_setting(self) -> bool {
        matches!(
            self,
            Self::Colour | Self::TimeZone | Self::Language | Self::Cron | Self::Phone | Self::Time
        )
    }

    /// Two markers that differ by one in their last letter get different samples.
    pub fn sample(self, marker: &str, attribute: &str) -> String {
        let index = usize::from(marker.bytes().last().unwrap_or_default() % 2);
        match self {
            Self::Mac => marks::mac_address(marker, attribute),
            Self::Network => marks::ipv4_network(marker),
            Self::Ipv4 => marks::ipv4(marker, attribute),
            Self::Ipv6 => marks::ipv6(marker, attribute),
            Self::Email => format!("{marker}@example.com"),
            Self::Url => format!("https://{marker}.invalid/"),
            Self::Colour => ["#112233", "#445566"][index].to_owned(),
            Self::TimeZone => ["Europe/Paris", "Asia/Tokyo"][index].to_owned(),
            Self::Language => ["de", "fr"][index].to_owned(),
            Self::Time => super::in_days([8, 9][index]),
            // Once in four years, so that nothing runs during the test.
            Self::Cron => format!("{index} 0 29 2 *"),
            // These numbers are reserved for fiction.
            Self::Phone => format!("+1202555010{index}"),
        }
    }
}
