//! Matches globs: `*` stands for any characters of a name or of one path segment, `**` for any number of segments.
//!
//! Not `globset`: here `{`, `[` and `?` are literals, `/a/**` matches `/a`, and the separator may be a dot.

/// Whether `name` matches `pattern`.
pub fn text(pattern: &str, name: &str) -> bool {
    let Some((first, rest)) = pattern.split_once('*') else {
        return pattern == name;
    };
    let Some(mut left) = name.strip_prefix(first) else {
        return false;
    };
    let Some((middle, last)) = rest.rsplit_once('*') else {
        return left.ends_with(rest);
    };
    for part in middle.split('*') {
        let Some(found) = left.find(part) else {
            return false;
        };
        left = &left[found + part.len()..];
    }
    left.ends_with(last)
}

/// Whether `path` matches `pattern`, segment by segment.
pub fn path(pattern: &str, path: &str) -> bool {
    segments(pattern, path, '/')
}

/// The patterns that `{a,b}` stands for. `None` if braces are unbalanced, nested, or give too many.
pub fn alternatives(pattern: &str) -> Option<Vec<String>> {
    const MOST: usize = 1024;
    let mut parts = pattern.split('{');
    let mut all = vec![parts.next()?.to_owned()];
    for part in parts {
        let (choices, rest) = part.split_once('}')?;
        let longer = all.iter().flat_map(|start| {
            choices
                .split(',')
                .map(move |one| format!("{start}{}{rest}", one.trim()))
        });
        all = longer.take(MOST + 1).collect();
    }
    (all.len() <= MOST && !all[0].contains('}')).then_some(all)
}

/// Like [`path`], with any separator.
pub fn segments(pattern: &str, path: &str, separator: char) -> bool {
    // Most patterns fail at their start.
    let start = pattern.split('*').next().unwrap_or_default();
    if !path.starts_with(start.trim_end_matches(separator)) {
        return false;
    }
    let segments: Vec<&str> = path.split(separator).collect();
    // `reached[n]`: whether the pattern so far matches the first `n` segments.
    let mut reached = vec![false; segments.len() + 1];
    reached[0] = true;
    for part in pattern.split(separator) {
        let mut next = vec![false; reached.len()];
        if part == "**" {
            let mut any = false;
            for (next, reached) in next.iter_mut().zip(&reached) {
                any |= *reached;
                *next = any;
            }
        } else {
            for (index, segment) in segments.iter().enumerate() {
                next[index + 1] = reached[index] && text(part, segment);
            }
        }
        reached = next;
    }
    reached.last() == Some(&true)
}

#[cfg(test)]
mod tests {
    use super::{path, text};

    #[test]
    fn names_and_paths_are_matched() {
        assert!(text("a*c*e", "abcde") && text("*", "x") && text("token", "token"));
        assert!(!text("a*b*a", "aba_") && !text("ab*ba", "aba") && !text("token", "tokens"));
        assert!(path("/a/**", "/a") && path("/a/**", "/a/b/c") && !path("/a/**", "/ab"));
        assert!(
            path("/a/**/z", "/a/z") && path("/a/**/z", "/a/b/{}/z") && !path("/a/**/z", "/a/b")
        );
        assert!(path("/*/b", "/{}/b") && path("/v*/b", "/v1/b") && !path("/*/b", "/a/c/b"));
    }
}
