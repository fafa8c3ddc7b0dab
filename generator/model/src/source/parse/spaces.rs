//! Repairs Unicode spaces in YAML that was pasted from a web page or a chat.
//!
//! YAML treats them as letters, so a key that is indented with them silently moves to another object. They are replaced
//! between tokens and kept inside strings.

/// Whether a character looks like a space, or like nothing, and is not whitespace in YAML or JSON.
pub fn is_unusual(character: char) -> bool {
    is_zero_width(character)
        || matches!(
            character,
            '\u{a0}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{205f}' | '\u{3000}'
        )
}

fn is_zero_width(character: char) -> bool {
    matches!(
        character,
        '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{2060}' | '\u{feff}'
    )
}

fn is_space(character: char) -> bool {
    character.is_ascii_whitespace() || is_unusual(character)
}

/// The text with ordinary spaces between its tokens, if that is another text.
pub fn normalised(text: &str) -> Option<String> {
    if !has_unusual(text) {
        return None;
    }
    let mut scanner = Scanner::default();
    scanner.output.reserve(text.len());
    text.split_inclusive('\n')
        .for_each(|line| scanner.line(line));
    (scanner.output != text).then_some(scanner.output)
}

/// Runs on every file, so blocks of ASCII are skipped without decoding.
fn has_unusual(mut text: &str) -> bool {
    while !text.is_empty() {
        let (block, rest) = text.split_at(text.floor_char_boundary(512));
        if !block.is_ascii() && block.contains(is_unusual) {
            return true;
        }
        text = rest;
    }
    false
}

/// Knows just enough YAML to distinguish strings from what is between them.
#[derive(Default)]
struct Scanner {
    output: String,
    /// The column of the latest key or `-`.
    parent: usize,
    /// Whether that line was indented with unusual spaces.
    is_pasted: bool,
    /// Whether lines deeper than `parent` continue a block scalar or a plain scalar.
    in_scalar: bool,
    quote: Option<u8>,
    brackets: usize,
}

impl Scanner {
    fn line(&mut self, line: &str) {
        let rest = line.trim_start_matches(is_space);
        let indent = &line[..line.len() - rest.len()];
        let is_deeper = indent.chars().filter(|c| !is_zero_width(*c)).count() > self.parent;
        self.in_scalar &= is_deeper || rest.is_empty();
        let continues = self.in_scalar || self.quote.is_some();
        if !continues {
            self.is_pasted = !indent.is_ascii();
        }
        let start = self.output.len();
        let is_indented = indent.bytes().take_while(|byte| *byte == b' ').count() > self.parent;
        match continues && is_indented && !self.is_pasted {
            true => self.output.push_str(indent),
            false => self.spaces(indent),
        }
        match self.in_scalar {
            true => self.output.push_str(rest),
            false => self.tokens(rest, start),
        }
    }

    fn spaces(&mut self, spaces: &str) {
        if spaces.is_ascii() {
            return self.output.push_str(spaces);
        }
        let visible = spaces.chars().filter(|c| !is_zero_width(*c));
        self.output
            .extend(visible.map(|c| if c.is_ascii() { c } else { ' ' }));
    }

    fn tokens(&mut self, mut rest: &str, line_start: usize) {
        let mut key_column = self.output.len() - line_start;
        let mut in_value = false;
        while let Some(first) = rest.bytes().next() {
            let column = self.output.len() - line_start;
            let stands_alone = rest.chars().nth(1).is_none_or(is_space);
            let mut length = 1;
            let mut is_entry = false;
            match first {
                _ if self.quote.is_some() => length = self.quoted(rest, 0),
                b'"' | b'\'' => {
                    self.quote = Some(first);
                    length = self.quoted(rest, 1);
                }
                b'#' => length = rest.len(),
                b'&' | b'*' | b'!' => {
                    length = rest
                        .find(|c| is_space(c) || ",]}".contains(c))
                        .unwrap_or(rest.len())
                }
                b'[' | b'{' => (self.brackets, in_value) = (self.brackets + 1, false),
                b']' | b'}' if self.brackets > 0 => self.brackets -= 1,
                b',' | b':' if self.brackets > 0 => in_value = first == b':',
                b':' if stands_alone && !in_value => {
                    (self.parent, self.in_scalar, in_value) = (key_column, false, true)
                }
                b'-' | b'?' if stands_alone && !in_value => {
                    (self.parent, is_entry) = (column, true)
                }
                b'-' if column == 0 && rest.starts_with("---") => length = 3,
                _ => {
                    length = self.plain(rest, in_value);
                    self.in_scalar = self.brackets == 0;
                }
            }
            let (token, after) = rest.split_at(length);
            self.output.push_str(token);
            rest = after.trim_start_matches(is_space);
            self.spaces(&after[..after.len() - rest.len()]);
            if is_entry {
                key_column = self.output.len() - line_start;
            }
        }
    }

    /// The length up to the closing quote, or of the whole line.
    fn quoted(&mut self, text: &str, mut offset: usize) -> usize {
        while let Some(&byte) = text.as_bytes().get(offset) {
            offset += 1 + usize::from(byte == b'\\' && self.quote == Some(b'"'));
            if self.quote.take_if(|quote| *quote == byte).is_some() {
                return offset;
            }
        }
        text.len()
    }

    /// The length of a plain scalar. Prose keeps all its spaces; a single word loses those after it.
    fn plain(&self, text: &str, in_value: bool) -> usize {
        let (mut word_end, mut is_prose) = (None, false);
        let mut end = text.len();
        for (offset, character) in text.char_indices().skip(1) {
            let separates = |c: char| c.is_ascii_whitespace() || is_unusual(c) && !is_prose;
            let ends = match character {
                ':' => !in_value && text[offset + 1..].chars().next().is_none_or(separates),
                '#' => {
                    text[..offset].ends_with(' ')
                        || text[..offset].ends_with(separates)
                            && text[offset + 1..].starts_with(is_space)
                }
                ',' | '[' | ']' | '{' | '}' => self.brackets > 0,
                _ => false,
            };
            if ends {
                end = offset;
                break;
            }
            match is_space(character) {
                true => word_end = word_end.or(Some(offset)),
                false => is_prose = word_end.is_some(),
            }
        }
        word_end.filter(|_| !is_prose).unwrap_or(end)
    }
}
