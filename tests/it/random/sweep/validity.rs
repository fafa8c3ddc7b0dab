//! The draws that `gen` accepts, and whose document and mapping are true of their server.

use super::draw::{Draw, Field, Merge, Place, Shown, Type, Update};
use super::keys::{Feature, Group, Key};

impl Draw {
    pub fn is_valid(&self) -> bool {
        let names = Vec::from_iter(self.fields.iter().map(|field| field.has(Key::Members)));
        names != [true, true]
            && (self.place == Place::Top || self.fields_in(true).count() > 0)
            && self.features.iter().all(|one| self.allows(*one))
            && self.fields.iter().all(|field| {
                let is_alone = |key: &Key| {
                    let rivals = field.keys.iter().filter(|one| one.group() == key.group());
                    rivals.count() == 1
                };
                self.is_honest(field)
                    && (field.keys.iter()).all(|key| is_alone(key) && self.fits(field, *key))
            })
    }

    fn allows(&self, feature: Feature) -> bool {
        use Update::*;
        let is_own = self.update != Element;
        let is_object = is_own && self.update.exists() && self.update != JsonPatch;
        let is_stated = matches!(self.update, Template | RestPut | RestPatch);
        match feature {
            Feature::Mask => matches!(self.update, Patch | Full) && self.merge == Merge::Top,
            Feature::Wrap => is_object && !is_stated,
            Feature::Parameters | Feature::Etag => is_own && self.update.exists(),
            // Both set `etag`.
            Feature::EtagField if self.has(Feature::Etag) => false,
            Feature::EtagField => is_object && !matches!(self.update, Template | Names),
            Feature::Unwrap | Feature::Rotation | Feature::Wait => is_own,
            Feature::Ignore => true,
            Feature::Scope => is_object && !matches!(self.update, Template | Names),
            Feature::OneChange => {
                matches!(self.update, Patch | Changed | MergePatch) && !self.has(Feature::EtagField)
            }
            Feature::Exclusive => is_object && !matches!(self.update, Template | Names),
            // A read without documented properties is taken to return all arguments that no other read has.
            Feature::FurtherRead
                if self
                    .fields
                    .iter()
                    .any(|one| one.has(Key::ReadAlways) && one.has(Key::Then)) =>
            {
                self.fields
                    .iter()
                    .filter(|one| !one.keys.is_empty())
                    .count()
                    == 1
                    && self.endpoints().len() == 1
                    && !self.has(Feature::Rotation)
            }
            Feature::FurtherRead => !self.endpoints().is_empty(),
            Feature::HolderThen => is_own && self.place != Place::Top,
            // The elements of a list in a `then` have no inferred key.
            Feature::HolderListed if self.place == Place::List && self.has(Feature::HolderThen) => {
                self.has(Feature::HolderOrder)
            }
            Feature::HolderListed => self.has_elements() && self.update.exists() && is_own,
            Feature::HolderOrder => self.place == Place::List,
            Feature::HolderMap => self.has(Feature::HolderOrder) && !self.has(Feature::Block),
            // A set has no key or prior element, is no list block, and cannot hold a write-only value.
            Feature::HolderUnique => {
                let others = [Feature::HolderOrder, Feature::HolderListed, Feature::Block];
                self.place == Place::List
                    && !others.iter().any(|one| self.has(*one))
                    && !self.fields_in(true).any(Field::is_write_only)
                    && !self
                        .fields_in(true)
                        .any(|one| one.has(Key::ReplaceWhenUnset))
            }
            Feature::Block => matches!(self.place, Place::Object | Place::List),
            Feature::Flat => self.place == Place::Variant,
        }
    }

    /// Whether the document and the mapping tell the provider enough about the server.
    fn is_honest(&self, field: &Field) -> bool {
        let can_be_shown = match field.shown {
            Shown::Masked | Shown::Hashed => field.ty == Type::Text,
            _ if field.is_secret() => matches!(field.ty, Type::Text | Type::List | Type::Map),
            _ => true,
        };
        // No read shows that a server has merged a hidden value, so the document or the mapping must say so.
        let is_merged = !self.is_apart(field)
            && match self.merge {
                Merge::Replace => false,
                Merge::Top => !field.is_nested,
                Merge::Deep => !field.is_nested || self.place != Place::List,
            };
        let is_standard = matches!(self.update, Update::MergePatch | Update::JsonPatch);
        let is_whole = self.update.is_full() || self.update == Update::Template && field.is_nested;
        let omits =
            is_whole && !field.is_write_only() && !field.has_any(&[Key::SendNull, Key::SendEmpty]);
        let keeps_keys = self.merge == Merge::Deep
            && matches!(field.ty, Type::Map | Type::Json)
            && (!is_standard || field.is_write_only());
        let shows_presence =
            field.shown == Shown::Masked && field.has_any(&[Key::Sensitive, Key::Password]);
        let merges_unseen =
            field.is_hidden() && !shows_presence && is_merged && (omits || keeps_keys);
        can_be_shown && !merges_unseen
    }

    fn fits(&self, field: &Field, key: Key) -> bool {
        use Type::*;
        let is_in_collection = field.is_nested && self.has_elements();
        let is_scalar = matches!(field.ty, Text | Integer | Boolean);
        let is_own = self.update != Update::Element;
        let is_plain = field.key_of(Group::Visibility).is_none();
        let is_updated = !self.is_create_only(field);
        let is_clearable = is_updated && !field.is_write_only();
        let is_main = self.update.exists() && !self.is_apart(field);
        match key {
            Key::Password => field.ty == Text && !field.has(Key::Undocumented),
            Key::Sensitive | Key::ReadNever | Key::SensitiveReadNever | Key::Rename => true,
            Key::ReadAlways => !field.has_any(&[Key::Undocumented, Key::From, Key::To]),
            // Without a version, only another change in the same request sends a new value.
            Key::WriteOnly => is_updated && is_main,
            Key::Version | Key::ConfiguredVersion => !is_in_collection,
            Key::Ephemeral => !is_in_collection && field.ty == Text,
            Key::OwnListed => {
                matches!(field.ty, List | Set | Map)
                    && !is_in_collection
                    && !field.is_hidden()
                    && is_updated
                    && is_own
            }
            Key::Subset => field.ty == Json && !field.is_hidden(),
            Key::OrderIgnore => field.ty == List && !field.is_hidden(),
            Key::Type => {
                matches!(field.ty, List | Integer) || field.ty == Json && !is_in_collection
            }
            Key::Exact => field.ty == Text && !field.is_hidden(),
            Key::SendNull | Key::DefaultNull => is_clearable,
            Key::SendEmpty if field.ty == Map => is_clearable && self.merge != Merge::Deep,
            Key::SendEmpty => is_clearable && matches!(field.ty, Text | List | Set),
            Key::Omit => {
                is_clearable
                    && is_main
                    && self.update != Update::Echo
                    && is_own
                    && self.merge == Merge::Replace
            }
            Key::Reset => is_clearable && !field.is_hidden(),
            // `gen` rejects a visible constant that neither an update nor a replacement could change.
            Key::Const if !self.update.exists() => false,
            Key::Default | Key::DocumentDefault | Key::Const | Key::HiddenConst => {
                let is_undescribed = key == Key::DocumentDefault && field.has(Key::Undocumented);
                let is_excluded = field.is_secret() || field.has(Key::Type) || is_undescribed;
                is_scalar
                    && !is_excluded
                    && (!field.is_const() || is_plain && field.key_of(Group::Route).is_none())
            }
            // One keeps the configured elements, and the other removes them.
            Key::DefaultServer | Key::Computed if field.has(Key::OwnListed) => false,
            Key::DefaultServer | Key::Computed | Key::Optional => !field.is_write_only(),
            Key::Required => true,

            // A value that is required, computed or has a default is never unset.
            Key::ReplaceWhenUnset if field.key_of(Group::Removal).is_some() => false,
            Key::Replace | Key::ReplaceWhenUnset => is_main && !field.is_write_only(),
            // A JSON Patch has no schema that could lack the property.
            Key::CreateOnly if self.update == Update::JsonPatch => false,
            Key::CreateOnly => {
                is_main && is_own && !is_in_collection && !field.has(Key::Undocumented)
            }
            Key::Then => is_own && !field.is_nested,
            Key::Members => {
                let others = [Group::Visibility, Group::Removal, Group::Wire, Group::Name];
                is_own
                    && !field.is_nested
                    && field.ty == Set
                    && others.iter().all(|group| field.key_of(*group).is_none())
            }
            Key::From | Key::To => is_own && !field.is_hidden(),
            Key::AsString => field.ty == Integer && !field.has(Key::Type),
            Key::Undocumented => field.ty != Json && !field.has(Key::Type) && !self.is_apart(field),
        }
    }
}
