//! Translates a regular expression of jq (Oniguruma with Perl's syntax) for `fancy-regex`.
//!
//! | In jq | Untranslated, it would be |
//! | --- | --- |
//! | `[[:alpha:]]` has all scripts | ASCII only |
//! | `[`, `&&`, `--` and `~~` in a class are characters | Operations on sets |
//! | `$` also matches before a final newline | Only the end |
//! | `\h`, `\<` and `a{,2}` are literal | A hex digit, a boundary and a repetition |
//! | `\Q…\E`, `\cA` and `\012` | Errors |
//!
//! `\u0041`, `\v`, `[^]` and `[]` have their meaning of ECMA-262, on which released mappings may rely.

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
    let mut reader = Reader {
        rest: source,
        options,
        names: Vec::new(),
    };
    let mut translated = String::new();
    while let Some(first) = reader.next() {
        translated += &reader.term(first)?;
    }
    Ok(Translation {
        text: translated,
        names: reader.names,
    })
}

struct Reader<'a> {
    rest: &'a str,
    options: Options,
    names: Vec<Option<String>>,
}

impl<'a> Reader<'a> {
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
            '{' if self.is_at_count() => format!("{{{}}}", self.until("}")),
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
        let is_kept = |letter| "AzbBGKNOR123456789".contains(letter);
        let is_reference = ["k<", "k'", "g<", "g'"]
            .iter()
            .any(|start| self.rest.starts_with(start));
        let is_octal = self.digits(8, 3) == 3;
        if is_reference || self.rest.starts_with(is_kept) && !is_octal {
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
            'x' => return self.code_point(16, 2),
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
