//! Looks up words in the constant, space-separated word lists that several passes have.

pub fn is_in(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|one| one == word)
}
