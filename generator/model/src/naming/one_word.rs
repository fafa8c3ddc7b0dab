//! Keeps names with inner capitals together when splitting words: `OAuth` is `oauth`, not `o_auth`.

/// Protocols, systems and products, in ASCII.
const SPELLINGS: &[&str] = &[
    "ClickHouse",
    "DynamoDB",
    "ETag",
    "GitHub",
    "GitLab",
    "GraphQL",
    "InfluxDB",
    "JavaScript",
    "MariaDB",
    "MongoDB",
    "MySQL",
    "NoSQL",
    "OAuth",
    "OpenAPI",
    "OpenID",
    "PostgreSQL",
    "eTag",
    "iOS",
    "iSCSI",
    "macOS",
    "vCPU",
    "vCPUs",
    "vLAN",
    "vNIC",
];
const LONGEST: usize = "ClickHouse".len();

/// Whether the character at `index` is inside such a name, so that no new word begins there.
pub fn is_inside(characters: &[u8], index: usize) -> bool {
    let starts = (0..index).rev();
    let starts = starts.take_while(|start| characters[*start].is_ascii_alphabetic());
    let mut starts = starts.take(LONGEST).filter(|at| begins(characters, *at));
    starts.any(|start| {
        let mut spellings = SPELLINGS.iter();
        spellings.any(|one| start + one.len() > index && is_first(&characters[start..], one))
    })
}

/// Whether `characters` begin with `spelling` and it ends there.
fn is_first(characters: &[u8], spelling: &str) -> bool {
    let rest = characters.strip_prefix(spelling.as_bytes());
    rest.is_some_and(|rest| !rest.first().is_some_and(u8::is_ascii_lowercase))
}

/// Whether a name can begin at `start`: the `eTag` of `dateTag` is none, nor is the `ETag` of
/// `CREATETag`.
fn begins(characters: &[u8], start: usize) -> bool {
    let Some(before) = start.checked_sub(1).map(|index| characters[index]) else {
        return true;
    };
    match characters[start].is_ascii_lowercase() {
        true => !before.is_ascii_alphabetic(),
        false => !before.is_ascii_uppercase(),
    }
}

#[test]
fn each_spelling_is_one_word() {
    for spelling in SPELLINGS {
        let is_whole = |index| is_inside(spelling.as_bytes(), index);
        assert!((1..spelling.len()).all(is_whole), "{spelling}");
    }
}
