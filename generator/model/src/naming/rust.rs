//! Names in Rust and Cargo.

/// Letters, digits and underscores only; begins with a letter or underscore.
pub fn identifier(text: &str) -> String {
    let mut name: String = text
        .chars()
        .map(|letter| match letter {
            'a'..='z' | '0'..='9' | '_' => letter,
            'A'..='Z' => letter.to_ascii_lowercase(),
            _ => '_',
        })
        .collect();
    if !name.starts_with(|first: char| first.is_ascii_alphabetic() || first == '_') {
        name.insert(0, '_');
    }
    if name.bytes().all(|byte| byte == b'_') {
        name.push('x');
    }
    name
}

/// The name of the crate and its folder.
pub fn package(provider: &str) -> String {
    format!(
        "terraform-provider-{}",
        identifier(provider).replace('_', "-")
    )
}
