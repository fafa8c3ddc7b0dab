//! Numbers the versions that `gen install` writes.
//!
//! The patch number is a count of the installs that changed something, followed by six digits of the package's
//! checksum. So versions rise, stay below a crate's 0.1.0, and differ between two projects or branches that have the
//! same count. With an old provider (`--beside`) they begin with its major and minor version, which existing
//! constraints require.

use std::fmt;

/// The number of values that the checksum's digits can have.
const FINGERPRINTS: u64 = 1_000_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version(u32, u32, u64);

impl Version {
    /// The first version written by earlier releases of `gen`, which only counted. It has no state upgrades.
    pub const FIRST_COUNTED: Self = Self(0, 0, 1);

    pub fn parse(text: &str) -> Option<Self> {
        let mut numbers = text.split('.').map(str::parse::<u64>).map(Result::ok);
        let mut small = || u32::try_from(numbers.next()??).ok();
        let version = Self(small()?, small()?, numbers.next()??);
        (version.to_string() == text && version.2 < 1 << 62).then_some(version)
    }

    /// The highest version that a constraint such as `>= 0.0.3, < 0.1.0` requires at least.
    pub fn least_of(constraint: &str) -> Option<Self> {
        let parts = constraint.split(',').map(str::trim);
        let lower = parts.filter(|part| !part.starts_with(['<', '!']));
        lower
            .filter_map(|part| Self::parse(part.trim_start_matches(['>', '=', '~', ' '])))
            .max()
    }

    /// The successor, for a package with this checksum.
    pub fn next(self, checksum: u32) -> Self {
        let Self(major, minor, patch) = if self.is_of_install() {
            self
        } else {
            Self::default()
        };
        Self(
            major,
            minor,
            (patch / FINGERPRINTS + 1) * FINGERPRINTS + u64::from(checksum) % FINGERPRINTS,
        )
    }

    /// Like [`Self::next`], and above the version of an `old` provider.
    pub fn next_above(self, old: Option<Self>, checksum: u32) -> Self {
        match (self.next(checksum), old) {
            (next, Some(old)) if next <= old => {
                let count = (next.2 / FINGERPRINTS).max(old.2 / FINGERPRINTS + 1);
                Self(old.0, old.1, count * FINGERPRINTS + next.2 % FINGERPRINTS)
            }
            (next, _) => next,
        }
    }

    /// The version in a name such as `terraform-provider-acme_v2.7.0_x5`.
    pub fn of_executable(name: &str) -> Option<Self> {
        name.split('_')
            .find_map(|part| Self::parse(part.strip_prefix('v')?))
    }

    /// Whether `gen install` chose it, and not the author of a crate.
    pub fn is_of_install(self) -> bool {
        (self.0, self.1) == (0, 0) || self.2 >= FINGERPRINTS
    }

    /// Whether it is from an earlier release of `gen`, which only counted and kept no lock in the project.
    pub fn is_counted(self) -> bool {
        self.is_of_install() && self.2 < FINGERPRINTS
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}.{}", self.0, self.1, self.2)
    }
}

#[cfg(test)]
mod tests {
    use super::Version;
    use proptest::prelude::*;

    #[test]
    fn a_constraint_has_a_least_version() {
        for (constraint, least) in [
            ("0.0.3", Some("0.0.3")),
            (">= 0.0.3, < 0.1.0, != 0.0.9", Some("0.0.3")),
            ("~> 0.0.2000001", Some("0.0.2000001")),
            ("< 1.0.0", None),
            ("", None),
        ] {
            assert_eq!(
                Version::least_of(constraint),
                least.and_then(Version::parse)
            );
        }
    }

    proptest! {
        #[test]
        fn versions_rise_above_that_of_an_old_provider(old in (0..3_u32, 0..3_u32, 0..3_000_000_u64), checksums: [u32; 4]) {
            let (old, mut version) = (Version(old.0, old.1, old.2), Version::default());
            for checksum in checksums {
                let next = version.next_above(Some(old), checksum);
                prop_assert!(version < next && old < next && next.is_of_install());
                prop_assert_eq!((next.0, next.1), (old.0, old.1));
                version = next;
            }
        }

        #[test]
        fn versions_rise_and_stay_below_that_of_a_crate(first in 0..5_000_000_u64, checksums: [u32; 8]) {
            let mut version = Version(0, 0, first);
            for checksum in checksums {
                let next = version.next(checksum);
                prop_assert!(version < next && next < Version(0, 1, 0) && !next.is_counted());
                prop_assert_eq!(Version::parse(&next.to_string()), Some(next));
                version = next;
            }
        }
    }
}
