//! Parses and compares path templates such as `/pets/{id}`, ignoring parameter names, final slashes and `#variant`.

use crate::openapi::catch_all;
use tfsdk_conventions::Template;
use tfsdk_conventions::id;

/// The path with its parameters blanked, so that `/a/{id}/` and `/a/{a_id}` have the same key.
pub fn key(path: &str) -> String {
    let mut key = String::with_capacity(path.len());
    for segment in without_fragment(path).trim_end_matches('/').split('/') {
        if is_parameter(segment) {
            key.push_str("{}");
        } else if let Some(verb) = custom_method(segment) {
            key.extend(["{}", verb]);
        } else {
            key.push_str(segment);
        }
        key.push('/');
    }
    key.pop();
    key
}

/// `:stir` for `{id}:stir`.
fn custom_method(segment: &str) -> Option<&str> {
    let [b'{', ..] = segment.as_bytes() else {
        return None;
    };
    let (_, verb) = segment.split_once('}')?;
    verb.starts_with([':', '.']).then_some(verb)
}

/// The parameters of a path, in order.
pub fn parameters(path: &str) -> Vec<String> {
    let template = Template::new(path.split('#').next().unwrap_or(path));
    let names = template.parameters().map(|written| catch_all(written).0);
    names.map(str::to_owned).collect()
}

/// The segments that are not parameters.
pub fn fixed_segments(path: &str) -> Vec<&str> {
    let path = path.split('#').next().unwrap_or(path);
    path.split('/')
        .filter(|segment| !segment.is_empty() && !segment.contains('{'))
        .collect()
}

/// The number of parameters in the common prefix of two paths.
pub fn shared_parameters(one: &str, other: &str) -> usize {
    let (one, other) = (key(one), key(other));
    let shared = one
        .split('/')
        .zip(other.split('/'))
        .take_while(|(a, b)| a == b);
    shared
        .map(|(segment, _)| Template::new(segment).parameters().count())
        .sum()
}

/// The path by which a mapping entry selects an item: `/pets` for `/pets/{id}`. `/records/{name}/{type}` stays as it
/// is, because `/records/{name}` could be another item.
pub fn selector(path: &str) -> &str {
    match path.trim_end_matches('/').rsplit_once('/') {
        Some((above, last)) if is_parameter(last) && !above.is_empty() && !above.ends_with('}') => {
            above
        }
        _ => path,
    }
}

pub fn without_fragment(path: &str) -> &str {
    path.split('#').next().unwrap_or(path)
}

pub fn fragment(path: &str) -> Option<&str> {
    path.split_once('#').map(|(_, fragment)| fragment)
}

/// The path without its fragment and without a suffix that selects the media type, as Rails and Django
/// REST framework have: `/pets/{id}.json`.
pub fn without_format(path: &str) -> &str {
    let path = without_fragment(path);
    let stem = path.strip_suffix(".json");
    stem.filter(|stem| !stem.ends_with('/')).unwrap_or(path)
}

/// The key of the collection, for a path that says which key it takes: `/groups/id/{id}`, `/groups/by-name/{name}`.
pub fn above_key_segment(path: &str) -> Option<String> {
    let mut segments = path.trim_end_matches('/').rsplitn(3, '/');
    let (last, segment, above) = (segments.next()?, segments.next()?, segments.next()?);
    let segment = crate::naming::fold(segment);
    let (is_marked, name) = match segment.strip_prefix("by") {
        Some(name) => (true, name),
        None => (false, segment.as_str()),
    };
    // In `/oidc/key/{name}`, keys are the objects.
    let is_key = id::IN_PATHS.contains(&name)
        && is_parameter(last)
        && (is_marked || name != "key" && crate::naming::fold(last).ends_with(name));
    (is_key && !above.is_empty() && !above.ends_with('}')).then(|| key(above))
}

fn is_parameter(segment: &str) -> bool {
    matches!(segment.as_bytes(), [b'{', .., b'}'])
}
