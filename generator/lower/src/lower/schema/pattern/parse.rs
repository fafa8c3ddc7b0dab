//! Parses a regular expression into a position (Glushkov) automaton for the backtracking analysis: each position
//! matches one character, and has a list of the positions that may follow it.

use std::iter::Peekable;
use std::str::Chars;

/// The deepest group nesting that is analysed.
const DEEPEST: usize = 60;

/// A character set: a bit for each ASCII character, and one flag for all others.
#[derive(Clone, Copy, Debug)]
pub struct Set {
    ascii: u128,
    others: bool,
}

impl Set {
    const NONE: Self = Self {
        ascii: 0,
        others: false,
    };
    pub const ALL: Self = Self {
        ascii: u128::MAX,
        others: true,
    };

    fn one(character: char) -> Self {
        Self::range(character, character)
    }

    fn range(first: char, last: char) -> Self {
        let mut set = Self::NONE;
        for code in u32::from(first)..=u32::from(last).min(127) {
            set.ascii |= 1 << code;
        }
        set.others = !last.is_ascii();
        set
    }

    fn or(self, other: Self) -> Self {
        Self {
            ascii: self.ascii | other.ascii,
            others: self.others || other.others,
        }
    }

    /// The complement. Non-ASCII characters are not distinguished.
    fn not(self) -> Self {
        Self {
            ascii: !self.ascii,
            others: true,
        }
    }

    pub fn ascii(&self) -> u128 {
        self.ascii
    }

    /// Whether it contains every character.
    pub fn is_all(&self) -> bool {
        self.ascii == u128::MAX && self.others
    }

    pub fn intersects(&self, other: &Self) -> bool {
        self.ascii & other.ascii != 0 || self.others && other.others
    }
}

/// The automaton of a pattern, or of one look-around in it.
#[derive(Debug, Default)]
pub struct Automaton {
    pub sets: Vec<Set>,
    pub follow: Vec<Vec<usize>>,
    /// The positions that may match the first character, and the last one.
    pub first: Vec<usize>,
    pub last: Vec<usize>,
    /// Transitions that arise in two ways, as in two loops that repeat at one position.
    pub doubled: Vec<(usize, usize)>,
    /// Whether a loop is in a loop.
    pub nested: bool,
}

/// A subexpression: its first and last positions.
#[derive(Clone, Debug, Default)]
struct Part {
    first: Vec<usize>,
    last: Vec<usize>,
    /// Whether it may match the empty string.
    empty: bool,
    loops: bool,
}

/// The automata of the pattern and its look-arounds. `None` if it nests too deeply.
pub fn read(pattern: &str) -> Option<Vec<Automaton>> {
    let mut reader = Reader {
        rest: pattern.chars().peekable(),
        automaton: Automaton::default(),
        others: Vec::new(),
    };
    let whole = reader.choice(0)?;
    let mut automata = reader.others;
    automata.push(Automaton {
        first: whole.first,
        last: whole.last,
        ..reader.automaton
    });
    Some(automata)
}

struct Reader<'a> {
    rest: Peekable<Chars<'a>>,
    automaton: Automaton,
    others: Vec<Automaton>,
}

impl Reader<'_> {
    fn consume(&mut self, wanted: char) -> bool {
        self.rest.next_if_eq(&wanted).is_some()
    }

    /// Alternatives up to the end of the group.
    fn choice(&mut self, depth: usize) -> Option<Part> {
        if depth > DEEPEST {
            return None;
        }
        let mut whole = self.sequence(depth)?;
        while self.consume('|') {
            let other = self.sequence(depth)?;
            whole.first.extend(other.first);
            whole.last.extend(other.last);
            whole.empty |= other.empty;
            whole.loops |= other.loops;
        }
        Some(whole)
    }

    fn sequence(&mut self, depth: usize) -> Option<Part> {
        let mut whole = Part {
            empty: true,
            ..Part::default()
        };
        while self.rest.peek().is_some_and(|next| !"|)".contains(*next)) {
            let part = self.atom(depth)?;
            let part = self.repeated(part);
            self.link(&whole.last, &part.first);
            if whole.empty {
                whole.first.extend(&part.first);
            }
            match part.empty {
                true => whole.last.extend(&part.last),
                false => whole.last = part.last,
            }
            whole.empty &= part.empty;
            whole.loops |= part.loops;
        }
        Some(whole)
    }

    fn link(&mut self, from: &[usize], to: &[usize]) {
        for one in from {
            for other in to {
                match self.automaton.follow[*one].contains(other) {
                    true => self.automaton.doubled.push((*one, *other)),
                    false => self.automaton.follow[*one].push(*other),
                }
            }
        }
    }

    fn position(&mut self, set: Set) -> Part {
        self.automaton.sets.push(set);
        self.automaton.follow.push(Vec::new());
        let own = vec![self.automaton.sets.len() - 1];
        Part {
            first: own.clone(),
            last: own,
            ..Part::default()
        }
    }

    fn atom(&mut self, depth: usize) -> Option<Part> {
        let nothing = Part {
            empty: true,
            ..Part::default()
        };
        Some(match self.rest.next()? {
            '^' | '$' => nothing,
            '.' => self.position(Set::ALL),
            '[' => {
                let set = self.class();
                self.position(set)
            }
            '(' => {
                let is_lookaround = self.group();
                let outside = is_lookaround.then(|| std::mem::take(&mut self.automaton));
                let part = self.choice(depth + 1)?;
                self.consume(')');
                match outside {
                    Some(outside) => {
                        let inside = std::mem::replace(&mut self.automaton, outside);
                        self.others.push(inside);
                        nothing
                    }
                    None => part,
                }
            }
            '\\' => match self.rest.next()? {
                'b' | 'B' => nothing,
                // A backreference is treated as empty.
                'k' => {
                    self.skip('<', '>');
                    nothing
                }
                '1'..='9' => nothing,
                escaped => {
                    let set = self.escape(escaped);
                    self.position(set)
                }
            },
            other => self.position(Set::one(other)),
        })
    }

    /// Consumes a group's prefix. Returns whether the group is a look-around.
    fn group(&mut self) -> bool {
        if !self.consume('?') {
            return false;
        }
        match self.rest.next() {
            Some('=' | '!') => true,
            Some('<') => match self.rest.peek() {
                Some('=' | '!') => {
                    self.rest.next();
                    true
                }
                _ => {
                    self.until('>');
                    false
                }
            },
            _ => false,
        }
    }

    fn until(&mut self, end: char) {
        while self.rest.next().is_some_and(|next| next != end) {}
    }

    fn skip(&mut self, begin: char, end: char) -> bool {
        let found = self.consume(begin);
        if found {
            self.until(end);
        }
        found
    }

    fn class(&mut self) -> Set {
        let inverted = self.consume('^');
        let mut set = Set::NONE;
        let mut before: Option<char> = None;
        while let Some(next) = self.rest.next() {
            let own = match next {
                ']' => break,
                '-' if before.is_some() && self.rest.peek().is_some_and(|next| *next != ']') => {
                    let first = before.take().unwrap_or('-');
                    let last = self.rest.next().unwrap_or('-');
                    let last = match last {
                        '\\' => self.rest.next().unwrap_or('\\'),
                        other => other,
                    };
                    set = set.or(Set::range(first, last.max(first)));
                    continue;
                }
                '\\' => {
                    let escaped = self.rest.next().unwrap_or('\\');
                    before = (!escaped.is_ascii_alphanumeric()).then_some(escaped);
                    self.escape(escaped)
                }
                other => {
                    before = Some(other);
                    Set::one(other)
                }
            };
            set = set.or(own);
        }
        match inverted {
            true => set.not(),
            false => set,
        }
    }

    fn escape(&mut self, escaped: char) -> Set {
        let digits = Set::range('0', '9');
        let letters = Set::range('a', 'z').or(Set::range('A', 'Z'));
        let words = digits.or(letters).or(Set::one('_'));
        let spaces = Set::range('\t', '\r').or(Set::one(' '));
        match escaped {
            'd' => digits,
            'D' => digits.not(),
            'w' => words,
            'W' => words.not(),
            's' => Set {
                others: true,
                ..spaces
            },
            'S' => spaces.not(),
            // Which letters a property has is not looked up.
            'p' | 'P' => {
                self.skip('{', '}');
                Set {
                    others: true,
                    ..letters
                }
            }
            'n' => Set::one('\n'),
            't' => Set::one('\t'),
            'r' => Set::one('\r'),
            'f' | 'v' => spaces,
            'u' if self.rest.peek() == Some(&'{') => {
                self.skip('{', '}');
                Set::ALL
            }
            'x' => self.code(2),
            'u' => self.code(4),
            'c' => {
                self.rest.next();
                Set::range('\0', '\u{1f}')
            }
            other => Set::one(other),
        }
    }

    fn code(&mut self, length: usize) -> Set {
        let mut code = String::new();
        while code.len() < length
            && let Some(digit) = self.rest.next_if(char::is_ascii_hexdigit)
        {
            code.push(digit);
        }
        let code = u32::from_str_radix(&code, 16).ok();
        code.and_then(char::from_u32).map_or(Set::ALL, Set::one)
    }

    /// Applies the quantifier that follows `part`, if any.
    fn repeated(&mut self, mut part: Part) -> Part {
        let (least, most) = match self.rest.peek() {
            Some('{') => match self.count() {
                Some(count) => count,
                None => return part,
            },
            Some(sign @ ('*' | '+' | '?')) => {
                let often = (u32::from(*sign == '+'), (*sign == '?').then_some(1));
                self.rest.next();
                often
            }
            _ => return part,
        };
        self.consume('?');
        // A few optional repetitions are harmless. A fixed count is unambiguous, unless the part may be empty.
        let few = match (part.loops, part.empty) {
            (true, true) => 1,
            (true, false) => 3,
            (false, true) => 12,
            (false, false) => 1,
        };
        let skipped = part.empty && most.is_some_and(|most| most > few);
        if skipped {
            self.automaton
                .doubled
                .extend(part.first.first().map(|one| (*one, *one)));
        }
        let again = most.is_none_or(|most| most > few && most != least);
        part.empty |= least == 0;
        if again {
            self.automaton.nested |= part.loops;
            part.loops = true;
            let (last, first) = (part.last.clone(), part.first.clone());
            self.link(&last, &first);
        }
        part
    }

    /// Parses `{2}`, `{2,}` or `{2,5}`; `None` for a literal brace.
    fn count(&mut self) -> Option<(u32, Option<u32>)> {
        let mut ahead = self.rest.clone();
        ahead.next();
        let text: String = ahead.by_ref().take_while(|next| *next != '}').collect();
        let (least, most) = match text.split_once(',') {
            Some((least, "")) => (least.parse().ok()?, None),
            Some((least, most)) => (least.parse().ok()?, Some(most.parse().unwrap_or(u32::MAX))),
            None => {
                let exact = text.parse().ok()?;
                (exact, Some(exact))
            }
        };
        self.rest = ahead;
        Some((least, most))
    }
}
