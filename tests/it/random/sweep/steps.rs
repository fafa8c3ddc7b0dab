//! The steps of a draw, each with the configuration that it applies.

use super::draw::{Dice, Draw, Field, Place};
use super::excuses::{Excuse, excuses};
use super::keys::{Feature, Group, Key};

/// How many draws in a thousand keep the steps that may warn.
const MAY_WARN: u64 = 33;

/// The request that fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    FirstWrite,
    SecondWrite,
    FinalRead,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Create,
    /// Changes or sets the field with this index.
    Change(usize),
    Remove,
    ChangeNote,
    ChangeLabel,
    /// Removes the first element of the holder, so that the second moves.
    DropElement,
    /// Puts it back.
    AddElement,
    SwapElements,
    RemoveHolder,
    /// Chooses the variant that has none of the fields.
    SwitchVariant,
    /// Undoes either.
    RestoreHolder,
    Rotate,
    Import,
    /// Changes everything in an apply of which one request fails, and applies again.
    Fail(Refusal),
    /// Like `Fail`, and then applies the configuration from before.
    Revert(Refusal),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Holder {
    #[default]
    Configured,
    Removed,
    Switched,
}

/// A configuration, as the generation of each value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Settings {
    pub note: usize,
    pub label: usize,
    pub rotation: usize,
    pub generations: [usize; 2],
    pub is_set: [bool; 2],
    pub has_first: bool,
    pub is_swapped: bool,
    pub holder: Holder,
    pub is_imported: bool,
    /// The fields that the configuration has lacked since an import.
    pub is_abandoned: [bool; 2],
    pub run: usize,
}

impl Settings {
    pub fn configured(&self, index: usize) -> Option<usize> {
        self.is_set[index].then_some(self.generations[index])
    }

    fn change(&mut self, draw: &Draw, index: usize) {
        let field = &draw.fields[index];
        self.generations[index] += 1;
        self.is_abandoned[index] = false;
        self.is_set[index] = !field.is_const();
        // Such a value makes no plan by itself.
        self.note += usize::from(field.has(Key::WriteOnly));
    }

    pub fn after(mut self, draw: &Draw, step: Step) -> Self {
        self.run += 1;
        match step {
            Step::Create | Step::Revert(_) => {}
            Step::Change(index) => self.change(draw, index),
            Step::Remove => self.is_set[0] = false,
            Step::ChangeNote => self.note += 1,
            Step::ChangeLabel => self.label += 1,
            Step::DropElement => self.has_first = false,
            Step::AddElement => self.has_first = true,
            Step::SwapElements => self.is_swapped = true,
            Step::RemoveHolder => self.holder = Holder::Removed,
            Step::SwitchVariant => self.holder = Holder::Switched,
            Step::RestoreHolder => self.holder = Holder::Configured,
            Step::Rotate => self.rotation += 1,
            Step::Import => {
                (self.is_imported, self.is_abandoned) = (true, self.is_set.map(|is_set| !is_set))
            }
            Step::Fail(_) => {
                if self.is_set[0] {
                    self.change(draw, 0);
                }
                self.note += 1;
                self.label += usize::from(draw.place != Place::Top);
                self.rotation += usize::from(draw.has(Feature::Rotation));
            }
        }
        self
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Transition {
    pub step: Step,
    pub before: Settings,
    pub after: Settings,
}

impl Transition {
    /// The step whose apply has a refused request, if there is one.
    pub fn failing(&self, draw: &Draw) -> Option<Self> {
        let (Step::Fail(refusal) | Step::Revert(refusal)) = self.step else {
            return None;
        };
        let step = Step::Fail(refusal);
        Some(Self {
            step,
            before: self.before,
            after: self.before.after(draw, step),
        })
    }

    pub fn changes(&self, index: usize) -> bool {
        self.before.configured(index) != self.after.configured(index)
    }
}

fn steps(dice: &mut Dice, draw: &Draw) -> Vec<Step> {
    let subject = &draw.fields[0];
    let sibling = |dice: &mut Dice| match draw.place != Place::Top && dice.chance(60) {
        true => Step::ChangeLabel,
        false => Step::ChangeNote,
    };
    let has_several_writes = draw.has(Feature::Rotation)
        || !draw.update.exists()
        || draw.fields.iter().any(|field| draw.is_apart(field));
    let refusal = match dice.below(4) {
        0 => Refusal::FinalRead,
        1 | 2 if has_several_writes => Refusal::SecondWrite,
        _ => Refusal::FirstWrite,
    };
    let mut removal = vec![Step::Remove, sibling(dice), Step::Change(0)];
    if dice.chance(60) {
        removal.remove(1);
    }
    let mut import = vec![Step::Import, sibling(dice)];
    if dice.chance(20) && !subject.has(Key::Required) {
        import.insert(0, Step::Remove);
    }
    let can_be_removed = !subject.is_const() && !subject.has(Key::Required);
    let mut elements = vec![Step::DropElement, Step::AddElement];
    elements.truncate(1 + dice.below(2) as usize);
    let is_fixed = |field: &Field| draw.is_create_only(field) || field.has(Key::ReplaceWhenUnset);
    let is_holder_free = draw.place != Place::Top && !draw.fields_in(true).any(is_fixed);
    let is_in_all_variants = draw.has(Feature::Flat)
        && draw.fields_in(true).any(|one| {
            one.is_const()
                || one.has(Key::Required)
                || one.has(Key::Undocumented)
                    && (one.is_secret() || one.key_of(Group::Removal).is_some())
        });
    let groups = [
        (vec![Step::Change(0)], !subject.is_const(), 70),
        (vec![Step::Change(1)], draw.fields.len() > 1, 50),
        (vec![Step::ChangeNote], true, 50),
        (vec![Step::ChangeLabel], draw.place != Place::Top, 60),
        (elements, draw.has_elements(), 35),
        (
            vec![Step::SwapElements],
            is_holder_free && draw.place == Place::List,
            25,
        ),
        (
            vec![Step::RemoveHolder, Step::RestoreHolder],
            is_holder_free,
            20,
        ),
        (
            vec![Step::SwitchVariant, Step::RestoreHolder],
            is_holder_free && draw.place == Place::Variant && !is_in_all_variants,
            40,
        ),
        (vec![Step::Rotate], draw.has(Feature::Rotation), 90),
        (removal, can_be_removed, 80),
        (import, true, 45),
        (vec![Step::Fail(refusal)], true, 45),
        (
            vec![Step::Revert(refusal)],
            draw.update.exists() && !draw.fields.iter().any(is_fixed),
            20,
        ),
    ];
    let mut chosen = Vec::new();
    for (group, is_possible, percent) in groups {
        if is_possible && dice.chance(percent) {
            chosen.insert(dice.below(chosen.len() as u64 + 1) as usize, group);
        }
    }
    Vec::from_iter([Step::Create].into_iter().chain(chosen.concat()))
}

/// `is_set` says which fields the first configuration has.
pub fn transitions(draw: &Draw, is_set: &[bool], steps: &[Step]) -> Vec<Transition> {
    let mut settings = Settings {
        has_first: true,
        ..Settings::default()
    };
    for index in (0..draw.fields.len()).filter(|index| is_set[*index]) {
        settings.change(draw, index);
    }
    let next = |step: &Step| {
        let (step, before) = (*step, settings);
        settings = before.after(draw, step);
        let after = settings;
        Transition {
            step,
            before,
            after,
        }
    };
    Vec::from_iter(steps.iter().map(next))
}

/// Most draws lose the steps that may warn or stop, because a stop ends its draw.
pub fn scenario(seed: u64) -> (Draw, Vec<Transition>) {
    let dice = &mut Dice(seed);
    let wanted = (dice.below(1000) < MAY_WARN).then(|| dice.weighted(Excuse::WEIGHTS));
    loop {
        let draw = Draw::new(dice);
        let is_set = |field: &Field| field.has(Key::Required) || dice.chance(88);
        let is_set = Vec::from_iter(draw.fields.iter().map(is_set));
        let all = steps(dice, &draw);
        let omissions: [&[Step]; 5] = [
            &[],
            &[Step::Remove],
            &[Step::Import],
            &[Step::Remove, Step::Import],
            &[Step::Remove, Step::Import, Step::ChangeLabel],
        ];
        for omitted in &omissions[..if wanted.is_some() { 1 } else { 5 }] {
            let steps = Vec::from_iter(all.iter().copied().filter(|one| !omitted.contains(one)));
            let transitions = transitions(&draw, &is_set, &steps);
            let mut found = transitions.iter().flat_map(|one| excuses(&draw, one));
            let is_wanted = match wanted {
                Some(wanted) => found.any(|one| one.0 == wanted),
                None => found.next().is_none(),
            };
            if is_wanted && steps.len() > 2 {
                return (draw, transitions);
            }
        }
    }
}
