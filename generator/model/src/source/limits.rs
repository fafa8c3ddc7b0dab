//! Limits of one input file, chosen so that parsing fits into 2 GB of memory.

pub use tfsdk_conventions::text::BYTES;

/// Scalars, lists and objects, with aliases expanded.
pub const VALUES: usize = 5_000_000;
/// Objects and lists inside each other in YAML. The JSON parser has a limit of its own, which is one less.
pub const DEPTH: usize = 128;
/// The bytes that are parsed again for the respellings of one YAML text.
pub const READ_AGAIN: usize = 128 << 20;

/// A limit that a file exceeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    Values,
    Depth,
    AliasBytes,
}

impl Limit {
    /// The limit behind an error of the JSON parser, which exposes it only as text.
    pub fn of_error(error: &str) -> Option<Self> {
        let signs = [
            ("recursion limit exceeded", Self::Depth),
            (Self::Values.problem(), Self::Values),
        ];
        signs
            .into_iter()
            .find_map(|(sign, limit)| error.contains(sign).then_some(limit))
    }

    /// Continues "this YAML" or "this JSON".
    pub fn problem(self) -> &'static str {
        match self {
            Self::Values => "has more than 5,000,000 values",
            Self::Depth => "nests too deep: more than 125 objects and lists are inside each other",
            Self::AliasBytes => {
                "expands too far: its aliases are far larger than the file when resolved (the limit is \
                 4 MB plus 24 times the file, and at most 512 MB)"
            }
        }
    }

    pub fn help(self) -> &'static str {
        match self {
            Self::Values => "remove its examples or the paths that the provider does not need",
            Self::Depth => "name inner schemas under `components`, and refer to them",
            Self::AliasBytes => "write the repeated parts out, or use `$ref`",
        }
    }
}

/// How many bytes a text of `length` may expand to.
pub fn expanded_bytes(length: usize) -> usize {
    length
        .saturating_mul(24)
        .saturating_add(4 << 20)
        .min(512 << 20)
}
