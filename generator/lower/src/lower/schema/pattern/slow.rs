//! Estimates the polynomial degree of a regular expression's backtracking time. The degree grows by one for each loop
//! that can hand over to a later loop anywhere in a text that both match, as in `a*a*`.

use super::parse::{Automaton, Set};
use std::collections::HashSet;

/// The longest string that a cubic pattern is matched against: 10^9 steps take a few seconds.
pub const LONGEST: u64 = 1_000;
/// The lowest degree that counts as slow.
pub const SLOW_DEGREE: usize = 3;
/// The most pairs and triples of positions to examine.
const MAX_STEPS: usize = 60_000;

/// The degree: matching may take the text's length to this power.
pub fn power(automaton: &Automaton, pattern: &str) -> usize {
    // As in the exponential check, a very large pattern is accepted.
    if automaton.sets.len().pow(2) > MAX_STEPS {
        return 1;
    }
    let mut automaton = Loops::of(automaton, pattern);
    let count = automaton.sets.len();
    let loops: Vec<usize> = (0..count).filter(|one| automaton.is_loop(*one)).collect();
    let mut powers = vec![None; count];
    loops
        .iter()
        .map(|one| automaton.power_from(*one, &loops, &mut powers))
        .max()
        .unwrap_or(1)
}

/// The automaton, with the positions that are reachable from each.
struct Loops {
    sets: Vec<Set>,
    follow: Vec<Vec<usize>>,
    later: Vec<Vec<bool>>,
    /// Positions at which the match succeeds, whatever follows.
    ends: Vec<usize>,
    steps_left: usize,
}

impl Loops {
    fn of(automaton: &Automaton, pattern: &str) -> Self {
        let (mut sets, mut follow) = (automaton.sets.clone(), automaton.follow.clone());
        // An unanchored pattern is tried at each offset.
        if !pattern.starts_with('^') {
            let start = sets.len();
            sets.push(Set::ALL);
            follow.push(automaton.first.iter().copied().chain([start]).collect());
        }
        let later = (0..follow.len()).map(|one| super::reached(&follow, one));
        let checks_what_follows = pattern.contains('$') || pattern.contains("(?");
        let ends = automaton.last.iter().copied();
        let ends = ends.filter(|one| !checks_what_follows || sets[*one].is_all());
        Self {
            later: later.collect(),
            ends: ends.collect(),
            sets,
            follow,
            steps_left: MAX_STEPS,
        }
    }

    fn is_loop(&self, one: usize) -> bool {
        self.later[one][one] && !self.ends.contains(&one)
    }

    fn power_from(&mut self, one: usize, loops: &[usize], powers: &mut [Option<usize>]) -> usize {
        if let Some(known) = powers[one] {
            return known;
        }
        let mut most = 1;
        for other in loops {
            let is_later_loop = self.later[one][*other] && !self.later[*other][one];
            if is_later_loop && self.hands_over(one, *other) {
                most = most.max(1 + self.power_from(*other, loops, powers));
            }
        }
        powers[one] = Some(most);
        most
    }

    /// Whether some text leads from `one` back to itself, from `one` to `other`, and from `other` back to itself. The
    /// second loop may then begin at each repetition of that text.
    fn hands_over(&mut self, one: usize, other: usize) -> bool {
        let (start, end) = ((one, one, other), (one, other, other));
        let mut seen = HashSet::from([start]);
        let mut open = vec![start];
        while let Some((a, b, c)) = open.pop() {
            for first in self.follow[a].iter().filter(|next| self.later[**next][one]) {
                for third in self.follow[c]
                    .iter()
                    .filter(|next| self.later[**next][other])
                {
                    // Only ASCII counts: `\s` and `\S` would seem to overlap beyond it.
                    let both = self.sets[*first].ascii() & self.sets[*third].ascii();
                    for second in &self.follow[b] {
                        let next = (*first, *second, *third);
                        let leads_on = *second == other || self.later[*second][other];
                        if !leads_on || both & self.sets[*second].ascii() == 0 || !seen.insert(next)
                        {
                            continue;
                        }
                        if next == end {
                            return true;
                        }
                        // When the budget is spent, assume the worst.
                        let Some(steps_left) = self.steps_left.checked_sub(1) else {
                            return true;
                        };
                        self.steps_left = steps_left;
                        open.push(next);
                    }
                }
            }
        }
        false
    }
}
