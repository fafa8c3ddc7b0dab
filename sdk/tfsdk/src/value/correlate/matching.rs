//! Finds a maximum bipartite matching by augmenting paths: pairs as many templates (element patterns) as possible with
//! a candidate element that fits them.

/// Which candidates each template fits. Templates that fit the same ones share a class.
pub(super) struct Fits {
    /// The class of each template; `None` fits nothing.
    pub(super) classes: Vec<Option<usize>>,
    pub(super) candidates: Vec<Vec<usize>>,
}

impl Fits {
    pub(super) fn class(&mut self, candidates: Vec<usize>) -> usize {
        self.candidates.push(candidates);
        self.candidates.len() - 1
    }

    /// Extends `found` to a maximum matching. A matched template stays matched, possibly to another candidate. The
    /// result is deterministic.
    pub(super) fn complete(&self, found: &mut [Option<usize>], candidate_count: usize) {
        let mut owners = vec![None; candidate_count];
        for (template, place) in found.iter().enumerate() {
            if let Some(place) = place {
                owners[*place] = Some(template);
            }
        }
        loop {
            let mut search = Search {
                fits: self,
                next: vec![0; self.candidates.len()],
                seen: vec![false; candidate_count],
            };
            let mut progress = false;
            for template in 0..found.len() {
                if found[template].is_none() && search.place(template, found, &mut owners) {
                    progress = true;
                }
            }
            if !progress {
                return;
            }
        }
    }
}

/// One round of depth-first search, which visits each candidate at most once.
struct Search<'a> {
    fits: &'a Fits,
    next: Vec<usize>,
    seen: Vec<bool>,
}

impl Search<'_> {
    /// Searches for an augmenting path from `template`, and applies it.
    fn place(
        &mut self,
        template: usize,
        found: &mut [Option<usize>],
        owners: &mut [Option<usize>],
    ) -> bool {
        // Each entry is a template, and the candidate that it would take from the next entry's template.
        let mut path = Vec::new();
        let mut current = template;
        loop {
            match self.next_unseen(current) {
                Some(candidate) => match owners[candidate] {
                    Some(owner) => {
                        path.push((current, candidate));
                        current = owner;
                    }
                    None => {
                        path.push((current, candidate));
                        for (template, candidate) in path {
                            owners[candidate] = Some(template);
                            found[template] = Some(candidate);
                        }
                        return true;
                    }
                },
                None => match path.pop() {
                    Some((previous, _)) => current = previous,
                    None => return false,
                },
            }
        }
    }

    fn next_unseen(&mut self, template: usize) -> Option<usize> {
        let class = self.fits.classes[template]?;
        let candidates = &self.fits.candidates[class];
        while let Some(candidate) = candidates.get(self.next[class]) {
            self.next[class] += 1;
            if !self.seen[*candidate] {
                self.seen[*candidate] = true;
                return Some(*candidate);
            }
        }
        None
    }
}
