//! Singulars and plurals of the English nouns in paths.

/// Irregular words and words whose ending misleads, as (singular, plural).
const IRREGULAR: &[(&str, &str)] = &[
    ("address", "addresses"),
    ("alias", "aliases"),
    ("analysis", "analyses"),
    ("base", "bases"),
    ("basis", "bases"),
    ("bus", "buses"),
    ("cache", "caches"),
    ("canvas", "canvases"),
    ("child", "children"),
    ("cookie", "cookies"),
    ("criterion", "criteria"),
    ("dependency", "dependencies"),
    ("gas", "gases"),
    ("index", "indices"),
    ("matrix", "matrices"),
    ("movie", "movies"),
    ("person", "people"),
    ("schema", "schemas"),
    ("status", "statuses"),
    ("vertex", "vertices"),
    ("virus", "viruses"),
    ("bonus", "bonuses"),
    ("menu", "menus"),
    ("quiz", "quizzes"),
    ("database", "databases"),
    ("release", "releases"),
    ("license", "licenses"),
    ("lease", "leases"),
    ("case", "cases"),
    ("response", "responses"),
    ("purchase", "purchases"),
    ("course", "courses"),
    ("expense", "expenses"),
    ("image", "images"),
    ("cause", "causes"),
    ("pause", "pauses"),
    ("phase", "phases"),
    ("use", "uses"),
    ("axis", "axes"),
    ("move", "moves"),
    ("curve", "curves"),
    ("leaf", "leaves"),
    ("shelf", "shelves"),
    ("archive", "archives"),
    ("drive", "drives"),
    ("reserve", "reserves"),
];

/// Words that have no separate plural.
const UNCOUNTABLE: &[&str] = &[
    "analytics",
    "aws",
    "chassis",
    "cors",
    "data",
    "dns",
    "faas",
    "gps",
    "https",
    "iaas",
    "ios",
    "js",
    "kerberos",
    "kubernetes",
    "metadata",
    "mtls",
    "news",
    "nfs",
    "ops",
    "os",
    "paas",
    "redis",
    "saas",
    "series",
    "settings",
    "sms",
    "tls",
    "windows",
];

/// The singular of the last word: `ssh_keys` → `ssh_key`.
pub fn singular(name: &str) -> String {
    last_word(name, singular_word)
}

/// Plurals that [`singular`] keeps, because they also name one thing or end like a singular.
const KEPT_PLURALS: &str =
    "amis apis cpus emojis gpus kpis ous settings skus slis uris vcpus wikis windows";

/// Corrects a `word` that [`singular`] returned for the name of a collection. `is_used` tells whether the
/// document has a word.
pub fn singular_of_collection(word: &str, is_used: impl Fn(&str) -> bool) -> String {
    let is_plural = |stem: &&str| {
        let may_be = stem.len() > 2 && !stem.ends_with('s') && !UNCOUNTABLE.contains(&word);
        tfsdk_conventions::is_listed(word, KEPT_PLURALS) || may_be && is_used(stem)
    };
    word.strip_suffix('s')
        .filter(is_plural)
        .unwrap_or(word)
        .to_owned()
}

/// The plural of the last word: `policy` → `policies`.
pub fn plural(name: &str) -> String {
    last_word(name, plural_word)
}

fn last_word(name: &str, change: fn(&str) -> String) -> String {
    match name.rsplit_once('_') {
        Some((head, last)) => [head, "_", &change(last)].concat(),
        None => change(name),
    }
}

/// The singular and the plural of an irregular word, which begin with the same letter.
fn irregular(word: &str) -> Option<(&'static str, &'static str)> {
    let initial = *word.as_bytes().first()?;
    for &(one, many) in IRREGULAR {
        if one.as_bytes()[0] == initial && (word == one || word == many) {
            return Some((one, many));
        }
    }
    None
}

fn singular_word(word: &str) -> String {
    if let Some((one, _)) = irregular(word) {
        return one.to_owned();
    }
    if !word.ends_with('s') || word.len() <= 2 || UNCOUNTABLE.contains(&word) {
        return word.to_owned();
    }
    if let Some(stem) = word.strip_suffix("ies").filter(|stem| stem.len() > 1) {
        return format!("{stem}y");
    }
    if let Some(stem) = word.strip_suffix("statuses") {
        return format!("{stem}status");
    }
    for ending in ["sses", "shes", "ches", "xes", "zzes"] {
        if let Some(stem) = word.strip_suffix(ending) {
            return format!("{stem}{}", &ending[..ending.len() - 2]);
        }
    }
    if word.ends_with("ss") || word.ends_with("us") || word.ends_with("is") {
        return word.to_owned();
    }
    word.strip_suffix('s').unwrap_or(word).to_owned()
}

fn plural_word(word: &str) -> String {
    if let Some((_, many)) = irregular(word) {
        return many.to_owned();
    }
    if UNCOUNTABLE.contains(&word) {
        return word.to_owned();
    }
    let before_last = word.chars().rev().nth(1);
    let vowel = before_last.is_some_and(|letter| "aeiou".contains(letter));
    if let Some(stem) = word.strip_suffix('y').filter(|_| !vowel) {
        return format!("{stem}ies");
    }
    let sibilants = ["s", "x", "z", "sh", "ch"];
    if sibilants.iter().any(|ending| word.ends_with(ending)) {
        if singular_word(word) != word {
            return word.to_owned();
        }
        return format!("{word}es");
    }
    format!("{word}s")
}
