//! Translates a regular expression of jq (Oniguruma with Perl's syntax) for `fancy-regex`.
//!
//! | In jq | Untranslated, it would be |
//! | --- | --- |
//! | `[[:alpha:]]` has all scripts | ASCII only |
//! | `[`, `&&`, `--` and `~~` in a class are characters | Operations on sets |
//! | `$` also matches before a final newline | Only the end |
//! | `\h`, `\<` and `a{,2}` are literal | A hex digit, a boundary and a repetition |
//! | `\Q…\E`, `\cA`, `\012` and `(?=a)?` | Errors |
//!
//! `\u0041`, `\v`, a bare `\x`, `[^]`, `[]` and a reference to a missing or later group have their meaning of ECMA-262,
//! on which released mappings may rely.

#[derive(Clone, Copy)]
pub(super) struct Options {
    /// Whether `#` starts a comment.
    pub is_extended: bool,
    /// Whether the searched text ends in a newline. Otherwise `$` needs no look-ahead, and so no backtracking.
    pub has_final_newline: bool,
    /// Makes the matcher count the repetitions of `\w{1,255}`, for which an automaton would be too large.
    pub has_atomic_classes: bool,
}

const POSIX_CLASSES: [(&str, &str); 14] = [
    ("alnum", r"\p{Alphabetic}\d"),
    ("alpha", r"\p{Alphabetic}"),
    ("ascii", r"\x00-\x7F"),
    ("blank", r"\p{Zs}\t"),
    ("cntrl", r"\p{Cc}"),
    ("digit", r"\d"),
    ("graph", r"[^\s\p{Cc}\p{Cn}]"),
    ("lower", r"\p{Lowercase}"),
    ("print", r"[^\p{Cc}\p{Cn}]"),
    ("punct", r"\p{P}"),
    ("space", r"\s"),
    ("upper", r"\p{Uppercase}"),
    ("word", r"\w"),
    ("xdigit", "0-9A-Fa-f"),
];

/// What an escape, or one member of a class, stands for.
enum Item {
    Character(char),
    /// In the matcher's syntax.
    Class(String),
}

pub(super) struct Translation {
    pub text: String,
    /// For each group. The matcher knows only the last of several with one name.
    pub names: Vec<Option<String>>,
}

pub(super) fn translate(source: &str, options: Options) -> Result<Translation, String> {
    let read = |all_names| {
        let reader = Reader {
            rest: source,
            options,
            names: Vec::new(),
            all_names,
        };
        reader.pattern()
    };
    // What a reference means depends on the groups behind it.
    read(read(Vec::new())?.names)
}

struct Reader<'a> {
    rest: &'a str,
    options: Options,
    /// Of the groups so far, and of those in the whole pattern.
    names: Vec<Option<String>>,
    all_names: Vec<Option<String>>,
}

impl<'a> Reader<'a> {
    fn pattern(mut self) -> Result<Translation, String> {
        let (mut text, mut open_groups) = (String::new(), Vec::new());
        while let Some(first) = self.next() {
            let term = self.term(first)?;
            let mut start = text.len();
            match first {
                // A condition opens two groups, and a comment none.
                '(' if term == "(?(" => open_groups.extend([start, start]),
                '(' if !term.ends_with(')') => open_groups.push(start),
                ')' => start = open_groups.pop().unwrap_or(start),
                _ => {}
            }
            text += &term;
            if first != '(' && self.is_at_quantifier() {
                make_repeatable(&mut text, start);
            }
        }
        Ok(Translation {
            text,
            names: self.names,
        })
    }

    fn is_at_quantifier(&self) -> bool {
        let limits = self.rest.strip_prefix('{').unwrap_or_default();
        self.rest.starts_with(['?', '*', '+']) || limits.starts_with(char::is_numeric)
    }

    fn next(&mut self) -> Option<char> {
        let first = self.rest.chars().next()?;
        self.take(first.len_utf8());
        Some(first)
    }

    fn take(&mut self, length: usize) -> &'a str {
        let (taken, rest) = self.rest.split_at(length);
        self.rest = rest;
        taken
    }

    fn eat(&mut self, prefix: &str) -> bool {
        let rest = self.rest.strip_prefix(prefix);
        self.rest = rest.unwrap_or(self.rest);
        rest.is_some()
    }

    /// Takes the text before `end` and skips that, or takes all.
    fn until(&mut self, end: &str) -> &'a str {
        let (taken, rest) = self.rest.split_once(end).unwrap_or((self.rest, ""));
        self.rest = rest;
        taken
    }

    fn term(&mut self, first: char) -> Result<String, String> {
        Ok(match first {
            '\\' => self.escape_outside_class()?,
            '[' => self.class()?,
            '{' if self.is_at_count() => count(self.until("}")),
            '{' | '}' | ']' => literal(first),
            '.' => self.atom("."),
            '$' if self.options.has_final_newline => r"(?:$|(?=\n\z))".to_owned(),
            '#' if self.options.is_extended => format!("#{}\n", self.until("\n")),
            '(' => self.start_of_group()?,
            other => other.to_string(),
        })
    }

    fn start_of_group(&mut self) -> Result<String, String> {
        if self.eat("?#") {
            return Ok(format!("(?#{})", self.until(")")));
        }
        if let Some(kind) = ["?<=", "?<!", "?(", "*"].iter().find(|kind| self.eat(kind)) {
            return Ok(format!("({kind}"));
        }
        for (open, close) in [("?<", ">"), ("?'", "'")] {
            if self.eat(open) {
                let name = self.until(close);
                self.names.push(Some(name.to_owned()));
                return Ok(format!("(?<{name}>"));
            }
        }
        if self.eat("?") {
            return Ok(format!("(?{}", self.inline_flags()?));
        }
        self.names.push(None);
        Ok("(".to_owned())
    }

    fn atom(&self, class: &str) -> String {
        if self.options.has_atomic_classes {
            return format!("(?>{class})");
        }
        class.to_owned()
    }

    /// Whether `2}`, `2,}` or `2,5}` follows.
    fn is_at_count(&self) -> bool {
        let is_digit = |sign: char| sign.is_ascii_digit();
        let after_least = self.rest.trim_start_matches(is_digit);
        let most = after_least.strip_prefix(',').unwrap_or(after_least);
        self.rest.starts_with(is_digit) && most.trim_start_matches(is_digit).starts_with('}')
    }

    /// The `i-x` of `(?i-x)`; empty for another kind of group.
    fn inline_flags(&mut self) -> Result<&'a str, String> {
        let after = self.rest.trim_start_matches(['i', 'm', 's', 'x', '-']);
        if after.starts_with(char::is_alphabetic) {
            return Err("the flags after `(?` are `i`, `m`, `s` and `x`".to_owned());
        }
        let flags = self.take(self.rest.len() - after.len());
        if let Some((before, _)) = flags.split_once('x') {
            self.options.is_extended = !before.contains('-');
        }
        Ok(flags)
    }

    fn escape_outside_class(&mut self) -> Result<String, String> {
        if let Some(meaning) = self.unmatched_reference() {
            return Ok(meaning);
        }
        let is_kept = |letter| "AzbBGKNOR".contains(letter);
        let has_groups = !self.all_names.is_empty();
        let is_reference = ["k<", "k'", "g<", "g'"]
            .iter()
            .any(|start| self.rest.starts_with(start))
            && (has_groups || self.rest[2..].starts_with('0'));
        if is_reference || self.is_at_group_number() || self.rest.starts_with(is_kept) {
            return Ok(format!(r"\{}", self.take(1)));
        }
        if self.eat("Z") {
            return Ok(r"(?=\n?\z)".to_owned());
        }
        if self.eat("Q") {
            return Ok(self.until(r"\E").chars().map(literal).collect());
        }
        Ok(match self.escape()? {
            Item::Character(character) => literal(character),
            Item::Class(class) => self.atom(&class),
        })
    }

    fn is_at_group_number(&self) -> bool {
        let digits = &self.rest[..self.digits(10, usize::MAX)];
        let exists = |number: usize| number <= self.all_names.len();
        !digits.starts_with('0') && digits.parse().is_ok_and(exists)
    }

    /// A reference by name to a later group matches the empty string.
    fn unmatched_reference(&mut self) -> Option<String> {
        let (name, rest) = self.rest.strip_prefix("k<")?.split_once('>')?;
        let name = Some(name.to_owned());
        if self.names.contains(&name) || !self.all_names.contains(&name) {
            return None;
        }
        self.rest = rest;
        Some("(?:)".to_owned())
    }

    fn escape(&mut self) -> Result<Item, String> {
        if self.digits(8, 1) == 1 {
            return self.code_point(8, 3);
        }
        let letter = self.next().ok_or("it ends with a backslash")?;
        Ok(Item::Character(match letter {
            'd' | 'D' | 's' | 'S' | 'w' | 'W' => return Ok(Item::Class(format!(r"\{letter}"))),
            'p' | 'P' => return self.property(letter == 'P'),
            'x' | 'u' if self.eat("{") => return character(self.until("}"), 16),
            'o' if self.eat("{") => return character(self.until("}"), 8),
            'x' if self.digits(16, 1) == 1 => return self.code_point(16, 2),
            'u' if self.digits(16, 4) == 4 => self.utf16(),
            'X' | 'y' | 'Y' => return Err(format!(r"`\{letter}` is not supported")),
            'c' if self.rest.starts_with(|next: char| next.is_ascii()) => {
                char::from(self.take(1).as_bytes()[0] & 0x1f)
            }
            'a' => '\x07',
            'b' => '\x08',
            'e' => '\x1b',
            'f' => '\x0c',
            'n' => '\n',
            'r' => '\r',
            't' => '\t',
            'v' => '\x0b',
            other => other,
        }))
    }

    /// How many digits follow, up to `most`.
    fn digits(&self, radix: u32, most: usize) -> usize {
        let next = self.rest.chars().take(most);
        next.take_while(|sign| sign.is_digit(radix)).count()
    }

    fn code_point(&mut self, radix: u32, most_digits: usize) -> Result<Item, String> {
        character(self.take(self.digits(radix, most_digits)), radix)
    }

    /// The digits of `\u0041` or of a surrogate pair. No text has a lone surrogate, so its unassigned neighbour stands for it.
    fn utf16(&mut self) -> char {
        let unit = |text: &str| u16::from_str_radix(text.get(..4)?, 16).ok();
        let first = unit(self.take(4));
        let second = self.rest.strip_prefix(r"\u").and_then(unit);
        let decoded = char::decode_utf16(first.into_iter().chain(second)).next();
        let character = decoded.and_then(Result::ok).unwrap_or('\u{D7FF}');
        if character.len_utf16() == 2 {
            self.take(r"\uDC00".len());
        }
        character
    }

    fn property(&mut self, is_negated: bool) -> Result<Item, String> {
        if !self.eat("{") || !self.rest.contains('}') {
            return Err(r"a Unicode property needs braces, as in `\p{L}`".to_owned());
        }
        let is_negated = is_negated != self.eat("^");
        let name = self.until("}");
        let letter = if is_negated { 'P' } else { 'p' };
        let posix = posix_class(&name.to_ascii_lowercase(), is_negated);
        Ok(posix.unwrap_or_else(|| Item::Class(format!(r"\{letter}{{{name}}}"))))
    }

    /// The rest of a class, after its `[`.
    fn class(&mut self) -> Result<String, String> {
        let is_negated = self.eat("^");
        let is_empty = (self.rest.strip_prefix(']')).is_some_and(|after| !after.contains(']'));
        if is_empty {
            self.take(1);
            return Ok(if is_negated { r"[\s\S]" } else { r"[^\s\S]" }.to_owned());
        }
        let mut members = self.member_or_range()?;
        while !self.eat("]") {
            members += &self.member_or_range()?;
        }
        Ok(self.atom(&bracketed(&members, is_negated)))
    }

    fn member_or_range(&mut self) -> Result<String, String> {
        let first = match self.member()? {
            Item::Class(class) => return Ok(class),
            Item::Character(first) => first,
        };
        if self.rest.starts_with("-]") || !self.eat("-") {
            return Ok(range(first, first));
        }
        Ok(match self.member()? {
            Item::Character(last) => range(first, last),
            Item::Class(class) => range(first, first) + &range('-', '-') + &class,
        })
    }

    fn member(&mut self) -> Result<Item, String> {
        if let Some((inner, _)) = self
            .rest
            .strip_prefix("[:")
            .and_then(|rest| rest.split_once(']'))
            && let Some(name) = inner.strip_suffix(':')
        {
            self.until("]");
            let class = posix_class(name.trim_start_matches('^'), name.starts_with('^'));
            return class.ok_or_else(|| format!("there is no class `[:{name}:]`"));
        }
        match self.next().ok_or("a `[` is not closed")? {
            '\\' => self.escape(),
            other => Ok(Item::Character(other)),
        }
    }
}

/// The matcher refuses to repeat a look-around or an empty group, but takes a sequence that has one. The term that may be
/// such begins at `start`.
fn make_repeatable(text: &mut String, start: usize) {
    let term = &text[start..];
    let is_group = term.starts_with("(?") && !term.starts_with("(?>") && !term.starts_with("(?(");
    if is_group || [r"\G", r"\K"].contains(&term) {
        *text = format!("{}(?:{term}x{{0}})", &text[..start]);
    }
}

/// The repetition with `limits` such as `2,5`. No text reaches an upper limit that the matcher cannot represent.
fn count(limits: &str) -> String {
    match limits.split_once(',') {
        Some((least, most)) if most.parse::<u32>().is_err() => format!("{{{least},}}"),
        _ => format!("{{{limits}}}"),
    }
}

fn character(digits: &str, radix: u32) -> Result<Item, String> {
    let code = u32::from_str_radix(digits, radix).ok();
    let character = code.and_then(char::from_u32).map(Item::Character);
    character.ok_or_else(|| format!("`{digits}` in an escape is not a code point"))
}

fn posix_class(name: &str, is_negated: bool) -> Option<Item> {
    let (_, members) = POSIX_CLASSES.iter().find(|(known, _)| *known == name)?;
    Some(Item::Class(bracketed(members, is_negated)))
}

fn bracketed(members: &str, is_negated: bool) -> String {
    format!("[{}{members}]", if is_negated { "^" } else { "" })
}

fn range(first: char, last: char) -> String {
    format!("{}-{}", literal(first), literal(last))
}

fn literal(character: char) -> String {
    format!(r"\x{{{:X}}}", u32::from(character))
}
