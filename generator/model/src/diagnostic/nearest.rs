//! Finds the known name closest to a misspelt one, for "did you mean" suggestions.

/// The similarity that [`surely`] requires.
const MIN_SIMILARITY: f64 = 0.8;

/// The known name that is most like `value`, if any is close. Case counts least.
pub fn nearest<T: AsRef<str>>(known: impl IntoIterator<Item = T>, value: &str) -> Option<T> {
    let wanted = value.to_lowercase();
    let close = known
        .into_iter()
        .filter(|name| is_close(&name.as_ref().to_lowercase(), &wanted));
    best(close, value, strsim::normalized_damerau_levenshtein).map(|(_, name)| name)
}

/// Like [`nearest`], but only a very similar name counts.
pub fn surely<T: AsRef<str>>(known: impl IntoIterator<Item = T>, value: &str) -> Option<T> {
    let found = best(known, value, strsim::jaro_winkler);
    found.and_then(|(likeness, name)| (likeness > MIN_SIMILARITY).then_some(name))
}

/// One is a misspelling or an abbreviation of the other, or a part of it in whole words.
fn is_close(name: &str, value: &str) -> bool {
    let (short, long) = if name.len() < value.len() {
        (name, value)
    } else {
        (value, name)
    };
    let (part, whole) = (words(short), words(long));
    (short.len() >= 4 && long.starts_with(short))
        || (!part.is_empty() && whole.windows(part.len()).any(|run| run == part.as_slice()))
        || 3 * strsim::damerau_levenshtein(short, long) <= long.chars().count()
}

fn words(name: &str) -> Vec<&str> {
    let all = name.split(|c: char| !c.is_alphanumeric());
    all.filter(|word| !word.is_empty()).collect()
}

/// The most similar name, ignoring case. Ties go to the closer case, and then to the last.
fn best<T: AsRef<str>>(
    known: impl IntoIterator<Item = T>,
    value: &str,
    likeness: fn(&str, &str) -> f64,
) -> Option<(f64, T)> {
    let wanted = value.to_lowercase();
    let rated = known.into_iter().map(|name| {
        let like = likeness(&name.as_ref().to_lowercase(), &wanted);
        (like, likeness(name.as_ref(), value), name)
    });
    let order =
        |a: &(f64, f64, T), b: &(f64, f64, T)| a.0.total_cmp(&b.0).then(a.1.total_cmp(&b.1));
    rated.max_by(order).map(|(like, _, name)| (like, name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn case_counts_least() {
        let states = ["creating", "ready", "failed"];
        assert_eq!(nearest(states, "READY"), Some("ready"));
        assert_eq!(nearest(["READY", "ready"], "ready"), Some("ready"));
        assert_eq!(nearest(["READY", "ready"], "READy"), Some("READY"));
        assert_eq!(surely(["STRING", "number"], "string"), Some("STRING"));
        assert_eq!(surely(states, "x"), None);
        assert_eq!(nearest([""; 0], "x"), None);
    }

    #[test]
    fn only_a_close_name_is_suggested() {
        let known = ["id", "max_items", "name", "pattern", "size.length", "watts"];
        for (value, wanted) in [
            ("nmae", Some("name")),
            ("idd", Some("id")),
            ("wats", Some("watts")),
            ("maxItems", Some("max_items")),
            ("patt", Some("pattern")),
            ("length", Some("size.length")),
            ("custom", None),
            ("result", None),
            ("in", None),
            ("", None),
        ] {
            assert_eq!(nearest(known, value), wanted, "{value}");
        }
        assert_eq!(nearest(["POST /lamps"], "GET /rooms"), None);
    }
}
