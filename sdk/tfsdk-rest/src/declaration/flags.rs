//! The rare properties of an attribute, which share two bytes.

use super::Attribute;

/// The provider must not assume that the value follows an argument that it resembles.
const SURVIVES_RENAMES: u16 = 1;
/// Responses may lack the value although the API has stored it.
const MAYBE_RETURNED: u16 = 2;
/// The value identifies the object, although no path has it.
const IDENTIFIES: u16 = 4;
/// A similar value in the response to a write needs no warning.
const ACCEPTS_SIMILAR: u16 = 8;
const KEEPS_IMPORTED: u16 = 16;
const SENT_BACK: u16 = 32;
const KEPT_BY_OMISSION: u16 = 64;
const KEPT_BY_MASK: u16 = 128;
pub(super) const RESETS: u16 = 256;
const CLEARED_WHEN_REMOVED: u16 = 512;
const LOCK_VERSION: u16 = 1024;
const MAY_DEFAULT_TO_TRUE: u16 = 2048;
const NEVER_READ: u16 = 4096;
/// Whether users have chosen its write-only twin somewhere in this object. See `value::withheld`.
const HAS_TWIN: u16 = 8192;
const STARTS_NULL: u16 = 16384;
const KEEPS_UNCONFIGURED: u16 = 32768;

impl Attribute {
    /// States that a computed string stays when the object is renamed. Otherwise one that resembles the old name is
    /// unknown in the plan of a rename.
    pub const fn survives_renames(mut self) -> Self {
        self.flags |= SURVIVES_RENAMES;
        self
    }

    /// An imported value takes the place of the default of [`Self::resets_to`], so plans do not reset it.
    pub const fn keeps_imported(mut self) -> Self {
        self.flags |= KEEPS_IMPORTED;
        self
    }

    /// Only a removal resets it. A value that users have never configured stays, also if the default is known.
    pub const fn keeps_unconfigured(mut self) -> Self {
        self.flags |= KEEPS_UNCONFIGURED;
        self
    }

    /// The API's document does not say whether responses include it. Drift shows if they do, and otherwise the
    /// configured value is kept.
    pub const fn maybe_returned(mut self) -> Self {
        self.flags |= MAYBE_RETURNED;
        self
    }

    /// States that requests address the object by this value in their query or body. It is then checked like a
    /// path parameter, and must be a part of the import ID.
    pub const fn identifies(mut self) -> Self {
        self.flags |= IDENTIFIES;
        self
    }

    /// States that the API stores the value in a form of its own, such as with a suffix or as a slug. A write that
    /// returns a similar value then does not warn.
    pub const fn accepts_similar(mut self) -> Self {
        self.flags |= ACCEPTS_SIMILAR;
        self
    }

    /// States that updates take more than Terraform manages here, and must send it back as they read it: a computed
    /// value, or the other properties of a reference of which the attribute has only the key, or a list whose objects
    /// have requests of their own. A secret that a follow-up sets cannot be sent back, so it stops a full update.
    pub const fn sent_back(mut self) -> Self {
        self.flags |= SENT_BACK;
        self
    }

    /// States that the API keeps the secrets in this attribute when a request omits them.
    pub const fn kept_by_omission(mut self) -> Self {
        self.flags |= KEPT_BY_OMISSION;
        self
    }

    /// States that the API keeps the secrets in this attribute when a request has what reads show in their place.
    pub const fn kept_by_mask(mut self) -> Self {
        self.flags |= KEPT_BY_MASK;
        self
    }

    /// For an optional and computed secret: an update clears it if users remove it from the configuration. One that they
    /// never configured stays.
    pub const fn cleared_when_removed(mut self) -> Self {
        self.flags |= CLEARED_WHEN_REMOVED;
        self
    }

    /// States that the argument is the object's version for optimistic locking. While it is not configured, an update
    /// sends the one in the state.
    pub const fn lock_version(mut self) -> Self {
        self.flags |= LOCK_VERSION;
        self
    }

    /// States that the server's default of this boolean may be true. An imported value then stays while it is not
    /// configured, and a removal by null is never repeated with false.
    pub const fn may_default_to_true(mut self) -> Self {
        self.flags |= MAY_DEFAULT_TO_TRUE;
        self
    }

    /// States that a response may have another value here than a request takes, so that no update sends it back.
    pub const fn never_read(mut self) -> Self {
        self.flags |= NEVER_READ;
        self
    }

    /// For an optional and computed member of an element: while it is not configured, a new element has null for it in
    /// the plan and the state, whatever the server fills in.
    pub const fn starts_null(mut self) -> Self {
        self.flags |= STARTS_NULL;
        self
    }

    pub(crate) fn is_null_at_first(&self) -> bool {
        self.flags & STARTS_NULL != 0
    }

    pub(crate) fn is_cleared_when_removed(&self) -> bool {
        self.flags & CLEARED_WHEN_REMOVED != 0
    }

    pub(crate) fn is_lock_version(&self) -> bool {
        self.flags & LOCK_VERSION != 0
    }

    pub(crate) fn is_possibly_true_by_default(&self) -> bool {
        self.flags & MAY_DEFAULT_TO_TRUE != 0
    }

    pub(crate) fn is_never_read(&self) -> bool {
        self.flags & NEVER_READ != 0
    }

    pub(crate) fn is_kept_by_omission(&self) -> bool {
        self.flags & KEPT_BY_OMISSION != 0
    }

    pub(crate) fn is_kept_by_mask(&self) -> bool {
        self.flags & KEPT_BY_MASK != 0
    }

    /// Whether the server may derive the value from a name.
    pub(crate) fn may_follow_name(&self) -> bool {
        self.flags & SURVIVES_RENAMES == 0
    }

    pub(crate) fn may_be_similar(&self) -> bool {
        self.flags & ACCEPTS_SIMILAR != 0
    }

    pub(crate) fn is_key(&self) -> bool {
        self.flags & IDENTIFIES != 0
    }

    pub(crate) fn may_be_withheld(&self) -> bool {
        self.flags & MAYBE_RETURNED != 0
    }

    pub(crate) fn is_kept_after_import(&self) -> bool {
        self.flags & KEEPS_IMPORTED != 0
    }

    pub(crate) fn is_kept_unconfigured(&self) -> bool {
        self.flags & KEEPS_UNCONFIGURED != 0
    }

    pub(crate) fn is_sent_back(&self) -> bool {
        self.flags & SENT_BACK != 0
    }

    pub(crate) fn add_twin(&mut self) {
        self.flags |= HAS_TWIN;
    }

    pub(crate) fn has_twin(&self) -> bool {
        self.flags & HAS_TWIN != 0
    }
}
