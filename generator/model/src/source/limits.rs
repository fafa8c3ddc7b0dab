//! Limits of one input file, chosen so that parsing fits into 2 GB of memory.

pub use tfsdk_conventions::text::{BYTES, excess_yaml_bracket};

/// Scalars, lists and objects, with aliases expanded.
pub const VALUES: usize = 5_000_000;
/// `serde_yaml` buffers up to four events of about 130 bytes for each entry before it yields any.
const YAML_ENTRIES: usize = 2_000_000;

/// A limit that a file exceeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    Values,
    Depth,
    AliasBytes,
    AliasCount,
    YamlEntries,
    YamlBrackets,
}

impl Limit {
    /// The limit behind a parser's error. The parsers expose their own limits only as text.
    pub fn of_error(error: &str) -> Option<Self> {
        let signs = [
            ("recursion limit exceeded", Self::Depth),
            ("repetition limit exceeded", Self::AliasCount),
            (Self::Values.problem(), Self::Values),
            (Self::AliasBytes.problem(), Self::AliasBytes),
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
            Self::AliasCount => {
                "expands too far: its aliases are resolved more than 100 times per node"
            }
            Self::YamlEntries => "has more than 2,000,000 entries that must be parsed in one piece",
            Self::YamlBrackets => "has brackets that nest too deep: more than 5,000 are open",
        }
    }

    pub fn help(self) -> &'static str {
        match self {
            Self::Values => "remove its examples or the paths that the provider does not need",
            Self::Depth => "name inner schemas under `components`, and refer to them",
            Self::AliasBytes | Self::AliasCount => "write the repeated parts out, or use `$ref`",
            Self::YamlEntries => "remove long lists of examples, or convert the file to JSON",
            Self::YamlBrackets => "close the brackets, or write the lists in block style",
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

/// The offset of the first entry beyond the limit. Punctuation in strings counts too, because this
/// runs before the parser.
pub fn excess_yaml_entry(text: &str) -> Option<usize> {
    if text.len() <= YAML_ENTRIES {
        return None;
    }
    let pairs = text.as_bytes().windows(2).enumerate();
    let mut entries = pairs.filter(|(_, pair)| {
        matches!(
            pair,
            [b',' | b'[' | b'{', _] | [b':' | b'-' | b'?', ..=b' ']
        )
    });
    entries.nth(YAML_ENTRIES).map(|(offset, _)| offset)
}
