//! The draws of the main sweep that suit an episode.

use crate::random::sweep::draw::{Dice, Draw, Field, Place, Shown, Update};
use crate::random::sweep::excuses::excuses;
use crate::random::sweep::keys::{Feature, Group, Key};
use crate::random::sweep::steps::{Step, transitions};
use crate::random::sweep::whole::Episode;

/// The keys that change neither the document nor an attribute's name or type.
const OF_THE_MAPPING: [Key; 18] = [
    Key::Sensitive,
    Key::ReadNever,
    Key::SensitiveReadNever,
    Key::WriteOnly,
    Key::Version,
    Key::ConfiguredVersion,
    Key::OwnListed,
    Key::Subset,
    Key::OrderIgnore,
    Key::Exact,
    Key::SendNull,
    Key::SendEmpty,
    Key::Omit,
    Key::Reset,
    Key::DefaultServer,
    Key::Optional,
    Key::Computed,
    Key::Replace,
];

/// Whether the episode can happen to the draw, whose first field is the subject.
fn suits(episode: Episode, draw: &Draw) -> bool {
    let subject = &draw.fields[0];
    let is_fixed = |one: &Field| draw.is_create_only(one) || one.has(Key::ReplaceWhenUnset);
    let is_plain = subject.key_of(Group::Visibility).is_none();
    // The provider block would have to follow the note.
    !draw.has(Feature::Scope)
        && !subject.is_const()
        && match episode {
            Episode::Replaced => draw.update != Update::Element,
            Episode::Remapped => true,
            _ if !draw.update.exists() => false,
            Episode::Unfinished if draw.update == Update::Element => false,
            Episode::Ignored => true,
            _ if draw.fields.iter().any(is_fixed) => false,
            Episode::Contested => !subject.is_hidden() && !subject.is_write_only(),
            Episode::Omitted => is_plain && !subject.has_any(&[Key::Required, Key::Members]),
            _ => true,
        }
}

/// A draw in which an undisturbed apply has no reason to warn.
pub fn draw_for(episode: Episode, dice: &mut Dice) -> Draw {
    let steps = [Step::Create, Step::Change(0), Step::ChangeLabel];
    // Few draws have these, and most faults do.
    let wanted = dice.pick::<fn(&Draw) -> bool>(match episode {
        Episode::Ignored => &[|_| true, |draw| draw.fields[0].is_hidden()],
        Episode::Remapped => &[
            |_| true,
            |draw| draw.fields[0].is_hidden(),
            |draw| draw.fields[0].is_hidden() && draw.is_create_only(&draw.fields[0]),
        ],
        Episode::Doubtful | Episode::Unfinished => &[
            |_| true,
            |draw| draw.fields[0].is_hidden(),
            |draw| draw.fields[0].has_any(&[Key::Members, Key::OwnListed, Key::Subset]),
        ],
        Episode::Contested => &[
            |_| true,
            |draw| draw.place == Place::Top && !draw.update.is_full(),
        ],
        _ => &[|_| true],
    });
    loop {
        let draw = Draw::new(dice);
        if !wanted(&draw) {
            continue;
        }
        let all = transitions(&draw, &[true; 2], &steps);
        if suits(episode, &draw) && all.iter().all(|one| excuses(&draw, one).is_empty()) {
            return draw;
        }
    }
}

/// The draw with one mapping key more or less, if there is such a one.
pub fn earlier_draw(draw: &Draw, dice: &mut Dice) -> Draw {
    for _ in 0..100 {
        let mut earlier = draw.clone();
        let subject = &mut earlier.fields[0];
        let key = dice.pick(&OF_THE_MAPPING);
        let mut rivals = subject.keys.iter().filter(|one| one.group() == key.group());
        if !rivals.all(|one| OF_THE_MAPPING.contains(one)) {
            continue;
        }
        let had_key = subject.has(key);
        subject.keys.retain(|one| one.group() != key.group());
        if !had_key {
            subject.keys.push(key);
        }
        // An earlier mapping may have been wrong about the server, so it is checked against its own claim.
        let claims_hidden =
            subject.is_write_only() || subject.has_any(&[Key::ReadNever, Key::SensitiveReadNever]);
        subject.shown = if claims_hidden {
            Shown::Omitted
        } else {
            Shown::Plain
        };
        // A hash for an ordinary value rightly fails the create, so that mapping leaves no state to begin with.
        let cannot_create =
            draw.fields[0].shown == Shown::Hashed && subject.key_of(Group::Visibility).is_none();
        let is_wanted = had_key || dice.chance(15);
        if is_wanted && !cannot_create && earlier.is_valid() {
            return earlier;
        }
    }
    draw.clone()
}
