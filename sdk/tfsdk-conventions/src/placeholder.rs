//! Placeholders for attributes in requests and property paths.

/// In a body template, the object of all arguments that the template does not name.
pub const OTHERS: &str = "{*}";

/// In a body template, the key whose object is merged into the object that has it.
pub const SPREAD: &str = "...";

/// The dotted path in a placeholder such as `{spec.name}`. After an attribute's name, a step may also be an index, a
/// key of a map, or `*` for each element.
pub fn address(text: &str) -> Option<&str> {
    let inner = text.strip_prefix('{')?.strip_suffix('}')?;
    let mut steps = inner.split('.');
    let name = steps.next()?;
    let is_name = name.starts_with(|first: char| first.is_ascii_lowercase() || first == '_')
        && (name.bytes()).all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_'));
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-');
    let is_step = |step: &str| step == "*" || !step.is_empty() && step.bytes().all(is_plain);
    (is_name && steps.all(is_step)).then_some(inner)
}

/// The addresses of all placeholders in the JSON text of a body template, as keys or as values.
pub fn in_template(template: &str) -> impl Iterator<Item = &str> {
    template.split('"').filter_map(address)
}

/// The addresses of the segments of a JSON pointer that are placeholders.
pub fn in_pointer(pointer: &str) -> impl Iterator<Item = &str> {
    let steps = pointer
        .strip_prefix('/')
        .filter(|steps| steps.contains('{'));
    steps
        .into_iter()
        .flat_map(|steps| steps.split('/'))
        .filter_map(address)
}

/// Whether a body template has [`OTHERS`].
pub fn has_others(template: &str) -> bool {
    template.contains("\"{*}\"")
}
