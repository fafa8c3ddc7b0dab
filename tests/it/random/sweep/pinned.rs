//! Combinations that only thousands of draws reach, written out so that every run has them.

use super::draw::{Draw, Field, Merge, Place, Shown, Type, Update};
use super::keys::{Feature, Key};
use super::steps::{Refusal, Step, transitions};
use {Feature::*, Key::*, Refusal::*, Shown::*, Step::*};

struct Pinned(Draw);

fn draw(update: Update, merge: Merge, place: Place, features: &[Feature]) -> Pinned {
    Pinned(Draw {
        update,
        merge,
        place,
        fields: Vec::new(),
        features: features.to_vec(),
        has_foreign: [true; 2],
        responds: true,
    })
}

impl Pinned {
    fn field(mut self, ty: Type, shown: Shown, keys: &[Key]) -> Self {
        self.0.fields.push(Field {
            name: ["flavour", "grain"][self.0.fields.len()],
            ty,
            is_nested: self.0.place != Place::Top,
            shown,
            keys: keys.to_vec(),
        });
        self
    }

    /// Moves the last field out of the holder.
    fn at_top(mut self) -> Self {
        self.0.fields.last_mut().unwrap().is_nested = false;
        self
    }

    #[track_caller]
    fn passes(self, steps: &[Step]) {
        assert!(self.0.is_valid(), "{}", self.0.summary());
        let steps = transitions(&self.0, &[true; 2], &[&[Create], steps].concat());
        assert_eq!(super::check(0, (self.0, steps), true).line(), None);
    }
}

#[test]
fn an_element_keeps_its_unconfigured_members() {
    draw(Update::Names, Merge::Top, Place::List, &[HolderThen])
        .field(Type::Integer, Omitted, &[ReadNever, DefaultServer])
        .passes(&[Remove, ChangeLabel, ChangeLabel]);
    draw(Update::Full, Merge::Top, Place::List, &[HolderUnique])
        .field(Type::Integer, Plain, &[Computed, ReadAlways])
        .passes(&[Remove, ChangeLabel]);
    draw(Update::JsonPatch, Merge::Deep, Place::List, &[HolderUnique])
        .field(Type::Text, Omitted, &[DefaultServer, SensitiveReadNever])
        .passes(&[Remove, ChangeLabel]);
    draw(Update::Put, Merge::Replace, Place::List, &[HolderListed])
        .field(Type::List, Plain, &[DefaultServer])
        .passes(&[Remove, Import]);
    draw(Update::Put, Merge::Replace, Place::Map, &[HolderListed])
        .field(Type::Boolean, Plain, &[To])
        .passes(&[Remove, Import]);
    draw(Update::MergePatch, Merge::Deep, Place::List, &[HolderThen])
        .field(Type::Boolean, Plain, &[From])
        .passes(&[Remove, ChangeLabel]);
}

#[test]
fn a_removal_is_completed_after_a_failed_request() {
    draw(Update::Full, Merge::Deep, Place::Map, &[])
        .field(Type::Map, Plain, &[])
        .passes(&[Import, ChangeNote, Fail(SecondWrite)]);
    draw(Update::Patch, Merge::Deep, Place::Variant, &[Rotation])
        .field(Type::Map, Plain, &[OwnListed])
        .passes(&[Fail(SecondWrite)]);
    draw(Update::Patch, Merge::Deep, Place::Object, &[])
        .field(Type::Map, Plain, &[OwnListed])
        .passes(&[Fail(FinalRead)]);
}

#[test]
fn a_change_can_be_taken_back_after_a_failed_wait() {
    draw(Update::MergePatch, Merge::Deep, Place::Object, &[Wait])
        .field(Type::Map, Omitted, &[ReadNever])
        .passes(&[Revert(FinalRead)]);
    draw(Update::Patch, Merge::Top, Place::Top, &[Wait])
        .field(Type::Map, Plain, &[OwnListed])
        .field(Type::Json, Plain, &[Subset])
        .passes(&[Revert(FinalRead)]);
    draw(Update::Patch, Merge::Top, Place::Top, &[Wait])
        .field(Type::Json, Plain, &[Subset])
        .passes(&[Revert(FinalRead)]);
    draw(Update::Patch, Merge::Top, Place::Top, &[Wait])
        .field(Type::Text, Omitted, &[SensitiveReadNever])
        .passes(&[Revert(FinalRead)]);
    draw(Update::Patch, Merge::Top, Place::Top, &[Wait])
        .field(Type::Text, Masked, &[Sensitive])
        .passes(&[Revert(FinalRead)]);
    draw(Update::Patch, Merge::Top, Place::Top, &[Wait])
        .field(Type::Text, Omitted, &[Version])
        .passes(&[Revert(FinalRead)]);
    draw(Update::Patch, Merge::Top, Place::Top, &[Wait])
        .field(Type::Text, Omitted, &[ConfiguredVersion])
        .passes(&[Revert(FinalRead)]);
}

#[test]
fn a_server_that_merges_loses_a_removed_value() {
    draw(Update::Patch, Merge::Deep, Place::Top, &[])
        .field(Type::Integer, Plain, &[Reset, ReadAlways, Then])
        .passes(&[Remove]);
    draw(Update::Template, Merge::Top, Place::Top, &[])
        .field(Type::List, Plain, &[To, ReplaceWhenUnset])
        .passes(&[Change(0), Remove]);
    for ty in [Type::Text, Type::Integer, Type::Json, Type::List] {
        draw(Update::Template, Merge::Top, Place::Top, &[])
            .field(ty, Plain, &[To])
            .passes(&[Remove]);
    }
    draw(Update::Names, Merge::Deep, Place::Object, &[])
        .field(Type::Text, Masked, &[Optional, Sensitive])
        .passes(&[Remove]);
    draw(Update::Changed, Merge::Deep, Place::Object, &[])
        .field(Type::Integer, Omitted, &[ReadNever])
        .passes(&[Remove]);
    draw(Update::Echo, Merge::Deep, Place::Map, &[])
        .field(Type::Json, Plain, &[Optional, Subset])
        .passes(&[Remove]);
    draw(Update::Full, Merge::Deep, Place::Top, &[])
        .field(Type::Json, Plain, &[Subset])
        .passes(&[Remove]);
}

#[test]
fn a_server_that_merges_loses_all_members_of_a_removed_object() {
    draw(Update::MergePatch, Merge::Deep, Place::Object, &[])
        .field(Type::Map, Plain, &[OwnListed])
        .field(Type::Text, Masked, &[Sensitive])
        .passes(&[RemoveHolder, RestoreHolder]);
    draw(Update::Names, Merge::Deep, Place::Object, &[])
        .field(Type::Json, Plain, &[Subset])
        .field(Type::Map, Plain, &[OwnListed])
        .passes(&[RemoveHolder]);
    draw(Update::MergePatch, Merge::Deep, Place::Object, &[])
        .field(Type::Text, Omitted, &[Version])
        .field(Type::Set, Plain, &[OwnListed])
        .passes(&[RemoveHolder]);
    draw(Update::Echo, Merge::Deep, Place::Object, &[])
        .field(Type::Text, Omitted, &[ConfiguredVersion])
        .field(Type::Integer, Plain, &[])
        .passes(&[RemoveHolder]);
    draw(Update::Echo, Merge::Top, Place::Object, &[])
        .field(Type::Json, Plain, &[Subset])
        .passes(&[RemoveHolder]);
    draw(Update::Full, Merge::Deep, Place::Object, &[])
        .field(Type::Json, Plain, &[Optional, Subset])
        .passes(&[RemoveHolder]);
    draw(Update::Full, Merge::Deep, Place::List, &[HolderUnique])
        .field(Type::Text, Hashed, &[SensitiveReadNever])
        .passes(&[RemoveHolder]);
    draw(Update::Patch, Merge::Deep, Place::Object, &[])
        .field(Type::List, Plain, &[OwnListed])
        .field(Type::Text, Plain, &[Computed])
        .passes(&[RemoveHolder]);
}

#[test]
fn a_subset_keeps_its_object_and_the_members_of_others() {
    draw(Update::Echo, Merge::Deep, Place::List, &[HolderUnique])
        .field(Type::Json, Plain, &[Subset, ReadAlways])
        .passes(&[ChangeLabel]);
    draw(Update::MergePatch, Merge::Deep, Place::Object, &[])
        .field(Type::Json, Plain, &[DefaultServer, Subset])
        .passes(&[Remove, Import, ChangeNote, Change(0)]);
    draw(Update::Patch, Merge::Top, Place::List, &[])
        .field(Type::Json, Plain, &[Subset, Replace])
        .passes(&[Import, ChangeLabel]);
    // The body leaves out the unchanged list, so no attempt reads the object for that.
    draw(Update::Names, Merge::Top, Place::Object, &[])
        .field(Type::Json, Plain, &[Subset])
        .field(Type::List, Plain, &[OwnListed])
        .at_top()
        .passes(&[ChangeLabel, Change(0)]);
}

#[test]
fn a_variant_takes_its_members_with_it() {
    draw(Update::Patch, Merge::Deep, Place::Variant, &[Flat])
        .field(Type::Boolean, Plain, &[DocumentDefault])
        .passes(&[Remove, SwitchVariant, RestoreHolder]);
    draw(
        Update::Changed,
        Merge::Top,
        Place::Variant,
        &[HolderThen, Flat],
    )
    .field(Type::Set, Plain, &[OwnListed])
    .passes(&[RemoveHolder, RestoreHolder]);
    for collection in [Type::Set, Type::Map] {
        draw(Update::Put, Merge::Replace, Place::Variant, &[Flat])
            .field(collection, Plain, &[OwnListed])
            .passes(&[SwitchVariant, RestoreHolder]);
    }
    draw(Update::Patch, Merge::Top, Place::Variant, &[Wait, Flat])
        .field(Type::Text, Plain, &[Key::Default])
        .passes(&[SwitchVariant, ChangeNote, RestoreHolder]);
    draw(Update::Put, Merge::Replace, Place::Variant, &[Flat])
        .field(Type::Integer, Plain, &[Key::From, DocumentDefault])
        .passes(&[SwitchVariant]);
    draw(Update::Echo, Merge::Top, Place::Variant, &[Flat])
        .field(Type::Text, Masked, &[ConfiguredVersion])
        .passes(&[SwitchVariant]);
    draw(Update::Patch, Merge::Deep, Place::Variant, &[])
        .field(Type::Map, Plain, &[OwnListed])
        .passes(&[SwitchVariant, RestoreHolder, RemoveHolder]);
    draw(Update::Patch, Merge::Top, Place::Variant, &[Flat])
        .field(Type::Text, Hashed, &[ConfiguredVersion])
        .field(Type::Text, Masked, &[Sensitive])
        .passes(&[SwitchVariant, RestoreHolder]);
}

#[test]
fn a_repair_keeps_the_members_of_others() {
    draw(Update::Changed, Merge::Deep, Place::List, &[])
        .field(Type::Json, Plain, &[Reset])
        .at_top()
        .field(Type::Text, Plain, &[])
        .passes(&[Change(0), Change(0)]);
}

#[test]
fn an_imported_default_replaces_nothing() {
    draw(Update::Missing, Merge::Replace, Place::Object, &[])
        .field(Type::Boolean, Plain, &[DocumentDefault, ReadAlways])
        .passes(&[Remove, Import]);
    draw(Update::Put, Merge::Replace, Place::Top, &[])
        .field(
            Type::Integer,
            Plain,
            &[DocumentDefault, ReadAlways, Replace],
        )
        .passes(&[Remove, Import, ChangeNote]);
}

#[test]
fn a_hidden_value_neither_stays_nor_goes_without_a_warning() {
    draw(
        Update::Element,
        Merge::Replace,
        Place::List,
        &[HolderUnique],
    )
    .field(Type::Text, Omitted, &[Replace, Password])
    .passes(&[Remove]);
    draw(Update::Put, Merge::Replace, Place::Top, &[])
        .field(Type::Integer, Omitted, &[ReadNever, DefaultServer])
        .passes(&[Remove, Import, ChangeNote]);
}

#[test]
fn a_value_that_rightly_stays_causes_no_warning() {
    draw(Update::Patch, Merge::Top, Place::Top, &[])
        .field(Type::Text, Masked, &[DefaultServer, Password])
        .field(Type::Set, Plain, &[OwnListed])
        .passes(&[Remove, Import]);
    draw(Update::Full, Merge::Replace, Place::Object, &[])
        .field(Type::Integer, Plain, &[DocumentDefault])
        .field(Type::List, Plain, &[OwnListed])
        .passes(&[Remove, RemoveHolder]);
}

#[test]
fn a_secret_in_a_collection_that_was_set_again_does_not_go_without_a_warning() {
    for place in [Place::List, Place::Map] {
        draw(Update::Patch, Merge::Top, place, &[])
            .field(Type::Text, Omitted, &[WriteOnly])
            .passes(&[Remove, Import, ChangeLabel, Change(0), Remove, ChangeLabel]);
    }
}

#[test]
fn a_secret_that_an_earlier_request_sent_causes_no_warning() {
    for update in [Update::JsonPatch, Update::Patch] {
        for secret in [Type::List, Type::Text] {
            draw(update, Merge::Deep, Place::Top, &[])
                .field(secret, Omitted, &[WriteOnly])
                .field(Type::Set, Plain, &[Then, OwnListed])
                .passes(&[Change(1)]);
        }
    }
}
