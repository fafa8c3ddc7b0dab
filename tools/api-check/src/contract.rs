//! Extracts from rustdoc's JSON a public item's *contract*: the signatures and members that programs depend on.

use crate::crates::{Definition, Item, list, tagged, text};
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};

/// Rustdoc also lists auto traits that stable Rust cannot name.
const AUTO_TRAITS: [&str; 5] = ["Send", "Sync", "Unpin", "UnwindSafe", "RefUnwindSafe"];

/// The new definition of each old item that is still exported.
pub type Moves = BTreeMap<Definition, Definition>;

#[derive(Default)]
pub struct Contract {
    /// Signatures by description, such as "method `new`". None may change or disappear.
    pub provided: BTreeMap<String, BTreeSet<String>>,
    /// Members that a program must list in full, such as "variants". None may be added.
    pub exhaustive: BTreeMap<String, BTreeSet<String>>,
}

pub fn of(item: Item<'_>, moves: &Moves) -> Contract {
    let mut reader = Reader {
        item,
        moves,
        contract: Contract::default(),
    };
    reader.read();
    reader.contract
}

struct Reader<'a> {
    item: Item<'a>,
    moves: &'a Moves,
    contract: Contract,
}

impl<'a> Reader<'a> {
    fn read(&mut self) {
        let (item, (kind, inner)) = (self.item, self.item.inner());
        match kind {
            "struct" | "enum" | "trait" | "union" => {
                let header = json!([inner["generics"], inner["bounds"], inner["is_unsafe"]]);
                self.provide("declaration".to_owned(), &header);
            }
            "module" | "variant" | "macro" => {}
            _ => self.member("signature", item, &Json::Null),
        }
        match kind {
            "struct" => self.fields("", item),
            "enum" => self.variants(inner),
            "trait" => self.trait_items(inner),
            _ => {}
        }
        let impls = inner.get("impls").unwrap_or(&inner["implementations"]);
        item.children(impls).for_each(|one| self.impl_block(one));
    }

    fn variants(&mut self, inner: &'a Json) {
        let variants: Vec<_> = self.item.children(&inner["variants"]).collect();
        for variant in &variants {
            let name = format!("variant `{}`", variant.name());
            self.fields(&format!(" of {name}"), *variant);
            self.provide(name, &variant.inner().1["discriminant"]["value"]);
        }
        if !is_non_exhaustive(self.item) && inner["has_stripped_variants"] == false {
            self.close("variants".to_owned(), &variants);
        }
    }

    /// The fields of a struct or a variant; `suffix` names the variant.
    fn fields(&mut self, suffix: &str, owner: Item<'a>) {
        let (shape, content) = tagged(&owner.inner().1["kind"]);
        let ids = content.get("fields").unwrap_or(content);
        let fields: Vec<_> = owner.children(ids).collect();
        for field in &fields {
            self.provide(format!("field `{}`{suffix}", field.name()), field.inner().1);
        }
        let has_private = content["has_stripped_fields"] == true || fields.len() < list(ids).len();
        if !has_private && !is_non_exhaustive(owner) {
            self.provide(format!("literal syntax{suffix}"), &json!(shape));
            self.close(format!("fields{suffix}"), &fields);
        }
    }

    fn trait_items(&mut self, inner: &'a Json) {
        let mut required = Vec::new();
        for member in self.item.children(&inner["items"]) {
            self.member(&describe(member), member, &Json::Null);
            let has_default = match member.inner() {
                ("function", function) => function["has_body"] == true,
                ("assoc_const", constant) => !constant["value"].is_null(),
                (_, other) => !other["type"].is_null(),
            };
            if !has_default {
                required.push(member);
            }
        }
        self.close("required items".to_owned(), &required);
        if inner["is_dyn_compatible"] == true {
            self.provide("dyn compatibility".to_owned(), &Json::Null);
        }
    }

    fn impl_block(&mut self, block: Item<'a>) {
        let (_, inner) = block.inner();
        // A blanket implementation is compared as part of its trait.
        if !inner["blanket_impl"].is_null() || inner["is_negative"] == true {
            return;
        }
        let header = json!([inner["generics"], inner["trait"], inner["for"]]);
        let members = block.children(&inner["items"]);
        if inner["trait"].is_null() {
            return members.for_each(|member| self.member(&describe(member), member, &header));
        }
        let name = last_segment(text(&inner["trait"]["path"]));
        if inner["is_synthetic"] == true && !AUTO_TRAITS.contains(&name) {
            return;
        }
        let types = members.filter(|member| member.inner().0 == "assoc_type");
        let types: BTreeMap<_, _> = types.map(|one| (one.name(), one.inner().1)).collect();
        self.provide(format!("impl `{name}`"), &json!([header, types]));
    }

    /// A function, constant, static or type alias, inside the `impl` that has `header`.
    fn member(&mut self, description: &str, member: Item<'a>, header: &Json) {
        let signature = match member.inner() {
            ("function", function) => {
                let (sig, qualifiers) = (&function["sig"], &function["header"]);
                if qualifiers["is_const"] == true {
                    self.provide(format!("`const` of {description}"), &Json::Null);
                }
                let inputs = list(&sig["inputs"]).iter();
                json!([
                    Vec::from_iter(inputs.map(|input| (input[0] == "self", &input[1]))),
                    sig["output"],
                    function["generics"],
                    qualifiers["is_async"],
                    qualifiers["is_unsafe"],
                ])
            }
            (_, other) => json!(["type", "generics", "bounds", "helpers"].map(|key| &other[key])),
        };
        self.provide(description.to_owned(), &json!([header, signature]));
    }

    fn provide(&mut self, description: String, signature: &Json) {
        let signature = self.normalise(signature).to_string();
        let signatures = self.contract.provided.entry(description).or_default();
        signatures.insert(signature);
    }

    fn close(&mut self, description: String, members: &[Item<'_>]) {
        let names = members.iter().map(|member| member.name().to_owned());
        self.contract
            .exhaustive
            .insert(description, names.collect());
    }

    /// Replaces the id and spelling of each path with a name that is the same in both versions.
    fn normalise(&self, json: &Json) -> Json {
        match json {
            Json::Object(path) if path.contains_key("id") => {
                json!([self.type_name(json), self.normalise(&json["args"])])
            }
            Json::Object(members) => {
                let members = members.iter();
                Json::from_iter(members.map(|(key, value)| (key, self.normalise(value))))
            }
            Json::Array(all) => {
                // The generic parameter behind an `impl Trait` argument is named by its spelling.
                let written = all
                    .iter()
                    .filter(|one| one["kind"]["type"]["is_synthetic"] != true);
                written.map(|one| self.normalise(one)).collect()
            }
            scalar => scalar.clone(),
        }
    }

    fn type_name(&self, path: &Json) -> String {
        match self.item.definition(&path["id"]) {
            Some(found) if self.moves.contains_key(&found) => self.moves[&found].path.clone(),
            Some(found) if !self.item.is_local(&found) => found.path,
            // A type that had no public path may move freely.
            _ => last_segment(text(&path["path"])).to_owned(),
        }
    }
}

fn describe(member: Item<'_>) -> String {
    let kind = match member.inner().0 {
        "function" => "method",
        "assoc_const" => "constant",
        _ => "type",
    };
    format!("{kind} `{}`", member.name())
}

fn is_non_exhaustive(item: Item<'_>) -> bool {
    list(&item.json["attrs"]).contains(&json!("non_exhaustive"))
}

fn last_segment(path: &str) -> &str {
    path.rsplit("::").next().unwrap_or(path)
}
