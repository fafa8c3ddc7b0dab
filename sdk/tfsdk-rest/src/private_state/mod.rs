//! What the provider keeps in Terraform's private state, as one typed record. An RPC loads it once and saves it once.
//!
//! The keys and their JSON are a stored format. An entry that cannot be read counts as absent, and the keys of other
//! providers are left alone.

mod findings;
mod underway;

pub(crate) use underway::{Recovery, Seen, Task, Underway};

use crate::convergence::Memory;
use crate::convergence::findings::Finding;
use crate::value::digest;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tfsdk::PrivateState;
use tfsdk::value::json::Json;
use tfsdk_conventions::collections::IntoMap;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Record {
    /// The provider had credentials, at the same times as `endpoint`.
    pub authenticated: bool,
    /// The outline of the configuration that was last applied.
    pub configured: Option<Json>,
    /// Terraform created the object, so null for an attribute that reads do not return means "not set". Creates are
    /// marked rather than imports, so that setting such an attribute never replaces an object of unknown origin.
    pub created: bool,
    /// The memory keys of the configured create-only values that stay on the server if they are removed.
    pub create_only: BTreeSet<String>,
    /// A digest of the base URL at which the object was last written, imported or found changed.
    pub endpoint: Option<String>,
    pub etag: Option<String>,
    /// The differences that remained after the last write.
    pub findings: Vec<Finding>,
    /// The response whose list has the object is not `{}` when that list is empty (see `exchange::blank_lists`).
    pub has_lasting_envelope: bool,
    /// The object was imported, so the state may lack its secrets. Set by the first update; `memory` has it until then.
    pub imported: bool,
    /// The type and id of each child that the server has created together with the object.
    pub initial_children: BTreeSet<String>,
    /// The delete was accepted, but a request after it has failed, so the object stays in the state.
    pub is_half_deleted: bool,
    /// The create has failed after its run had ended, so plans replace the object.
    pub is_half_made: bool,
    /// The top-level attributes with secrets that have survived a partial update which reset other omitted values.
    pub kept_if_omitted: BTreeSet<String>,
    /// The secrets that the object lacked after an earlier write.
    pub left_out: BTreeSet<String>,
    /// A digest of how the server received the login, at the same times as `endpoint`. Only for a session cookie.
    pub login: Option<String>,
    /// How the server has rewritten this object's values in earlier writes.
    pub memory: Arc<Memory>,
    /// The values that renew and close an ephemeral resource. Terraform never writes these to a file.
    pub open: Option<Json>,
    /// The order of the lists that Terraform sees as maps (see `resource::wrappers::keyed_maps`).
    pub order: Option<Json>,
    /// The outline of the configuration that an update was planned from. Only a plan has it, and no state.
    pub planned: Option<Json>,
    /// The addresses of the attributes with only a `to`, whose result a read has had (see `hooks::one_way`).
    pub read_as_sent: BTreeSet<String>,
    /// The argument that the state has as null until an update has got through its follow-ups.
    pub resend: Option<String>,
    /// Set by the import of a singleton: every attribute may be null, and an import must store something.
    pub singleton: bool,
    /// Digests of the values that write-only twins have last sent (see `resource::wrappers::twins`).
    pub twins: BTreeMap<String, String>,
    /// The addresses of the values that a request may have changed, although neither the state nor a read shows that.
    pub unconfirmed: BTreeSet<String>,
    /// The write whose outcome is not known yet.
    pub underway: Option<Underway>,
    /// The Unix time of the create in microseconds, until an update or a refresh that finds a change.
    pub unread_since: Option<u64>,
    /// The optional scopes without which the object was created or imported. The state has what responses say.
    pub unset_scopes: BTreeSet<String>,
    /// The write-only values that an earlier mapping may have sent without a version, until the next update.
    pub untracked: BTreeSet<String>,
    /// Digests of the write-only values that were last sent, by address.
    pub write_only: BTreeMap<String, String>,
}

impl Record {
    pub(crate) fn load(private: &PrivateState) -> Self {
        let json = |key| Json::parse_bytes(private.get_key(key).ok()??).ok();
        let string = |key| Some(json(key)?.as_str()?.to_owned());
        let strings = |key| {
            let all = json(key).unwrap_or_default();
            let all = all.as_array().unwrap_or_default().iter();
            all.filter_map(Json::scalar_text).collect()
        };
        Self {
            authenticated: json("authenticated").is_some(),
            configured: json("configured"),
            create_only: strings("create_only"),
            kept_if_omitted: strings("kept_if_omitted"),
            initial_children: strings("initial_children"),
            left_out: strings("left_out"),
            read_as_sent: strings("read_as_sent"),
            unconfirmed: strings("unconfirmed"),
            unset_scopes: strings("unset_scopes"),
            untracked: strings("untracked"),
            created: json("created").is_some(),
            endpoint: string("endpoint"),
            login: string("login"),
            etag: string("etag"),
            findings: json("findings").map(findings::decode).unwrap_or_default(),
            has_lasting_envelope: json("lasting_envelope").is_some(),
            imported: json("imported").is_some(),
            is_half_deleted: json("half_deleted").is_some(),
            is_half_made: json("half_made").is_some(),
            memory: Arc::new(json("observed").map(Memory::decode).unwrap_or_default()),
            open: json("open"),
            order: json("order"),
            planned: json("planned"),
            resend: string("resend"),
            singleton: json("singleton").is_some(),
            underway: json("underway").and_then(Underway::decode),
            unread_since: string("unread_since").and_then(|time| time.parse().ok()),
            twins: json("twins").map(digests).unwrap_or_default(),
            write_only: json("write_only").map(digests).unwrap_or_default(),
        }
    }

    /// Writes the entries that differ from those that were `loaded`.
    pub(crate) fn save(&self, loaded: &Self, private: &mut PrivateState) {
        // `None` removes the key. Released versions clear `etag` and `underway` with null instead, so that stays.
        let mut set = |key, json: Option<Json>| {
            let text = json.map(|json| json.to_string()).unwrap_or_default();
            // The key is not reserved, and the text is JSON.
            let _ = private.set_key(key, text.as_bytes());
        };
        let string = |text: &str| Json::from(text);
        for (key, flag, before) in [
            ("authenticated", self.authenticated, loaded.authenticated),
            ("created", self.created, loaded.created),
            ("half_deleted", self.is_half_deleted, loaded.is_half_deleted),
            ("half_made", self.is_half_made, loaded.is_half_made),
            ("imported", self.imported, loaded.imported),
            (
                "lasting_envelope",
                self.has_lasting_envelope,
                loaded.has_lasting_envelope,
            ),
            ("singleton", self.singleton, loaded.singleton),
        ] {
            if flag != before {
                set(key, flag.then_some(Json::Bool(true)));
            }
        }
        for (key, all, before) in [
            ("create_only", &self.create_only, &loaded.create_only),
            (
                "kept_if_omitted",
                &self.kept_if_omitted,
                &loaded.kept_if_omitted,
            ),
            (
                "initial_children",
                &self.initial_children,
                &loaded.initial_children,
            ),
            ("left_out", &self.left_out, &loaded.left_out),
            ("read_as_sent", &self.read_as_sent, &loaded.read_as_sent),
            ("unset_scopes", &self.unset_scopes, &loaded.unset_scopes),
            ("untracked", &self.untracked, &loaded.untracked),
            ("unconfirmed", &self.unconfirmed, &loaded.unconfirmed),
        ] {
            if all != before {
                let texts = all.iter().map(|one| string(one));
                set(key, (!all.is_empty()).then(|| texts.collect()));
            }
        }
        if self.endpoint != loaded.endpoint {
            set("endpoint", self.endpoint.as_deref().map(string));
        }
        if self.login != loaded.login {
            set("login", self.login.as_deref().map(string));
        }
        if self.resend != loaded.resend {
            set("resend", self.resend.as_deref().map(string));
        }
        if self.etag != loaded.etag {
            let etag = self.etag.as_deref().map_or(Json::Null, string);
            set("etag", Some(etag));
        }
        if self.findings != loaded.findings {
            set("findings", findings::encode(&self.findings));
        }
        if self.memory != loaded.memory {
            set("observed", self.memory.encode());
        }
        if self.open != loaded.open {
            set("open", self.open.clone());
        }
        if self.order != loaded.order {
            set("order", self.order.clone());
        }
        if self.configured != loaded.configured {
            set("configured", self.configured.clone());
        }
        if self.planned != loaded.planned {
            set("planned", self.planned.clone());
        }
        if self.unread_since != loaded.unread_since {
            let time = self.unread_since.map(|time| time.to_string());
            set("unread_since", time.map(Json::String));
        }
        if self.underway != loaded.underway {
            let underway = self.underway.as_ref().map_or(Json::Null, Underway::encode);
            set("underway", Some(underway));
        }
        if self.twins != loaded.twins {
            let all = self.twins.iter();
            let digests = all.map(|(name, digest)| (name.as_str(), string(digest)));
            set("twins", (!self.twins.is_empty()).then(|| digests.collect()));
        }
        if self.write_only != loaded.write_only {
            let all = self.write_only.iter();
            let digests = all.map(|(name, digest)| (name.as_str(), string(digest)));
            set("write_only", Some(digests.collect()));
        }
    }

    pub(crate) fn needs_replacement(&self) -> bool {
        self.is_half_made || self.is_half_deleted
    }

    pub(crate) fn was_imported(&self) -> bool {
        self.imported || self.memory.is_imported()
    }

    /// Whether the object was imported and has not been read yet.
    pub(crate) fn is_being_imported(&self) -> bool {
        self.endpoint.is_none() && self.memory.is_imported()
    }

    /// Whether another provider wrote the state, and this one has never seen the object.
    pub(crate) fn is_foreign(&self) -> bool {
        self.endpoint.is_none() && !self.memory.is_imported()
    }
}

fn digests(json: Json) -> BTreeMap<String, String> {
    let all = json.as_object().into_iter().flatten();
    let valid = all.filter_map(|(name, digest)| {
        let digest = digest.as_str().filter(|text| digest::is_valid(text))?;
        Some((name.clone(), digest.to_owned()))
    });
    valid.into_map()
}

/// The record of the current RPC, which all its steps share.
#[derive(Clone, Debug, Default)]
pub(crate) struct Private(Arc<Mutex<Record>>);

impl Private {
    /// Locks the record, so a statement must not call this twice.
    pub(crate) fn get(&self) -> MutexGuard<'_, Record> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn etag(&self) -> Option<String> {
        self.get().etag.clone()
    }

    /// Loads the record from the `field` of an RPC's response, and saves it there when the result is dropped.
    pub(crate) fn open<'a, R>(
        &'a self,
        response: &'a mut R,
        field: fn(&mut R) -> &mut PrivateState,
    ) -> Open<'a, R> {
        let loaded = Record::load(field(response));
        self.get().clone_from(&loaded);
        Open {
            response,
            field,
            private: self,
            loaded,
        }
    }
}

/// Saves the record also if the RPC is cancelled or panics, because Terraform then still stores the response.
pub(crate) struct Open<'a, R> {
    pub response: &'a mut R,
    field: fn(&mut R) -> &mut PrivateState,
    private: &'a Private,
    loaded: Record,
}

impl<R> Drop for Open<'_, R> {
    fn drop(&mut self) {
        let state = (self.field)(self.response);
        self.private.get().save(&self.loaded, state);
    }
}

#[cfg(test)]
mod tests;
