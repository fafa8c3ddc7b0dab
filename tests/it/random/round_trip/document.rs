//! The OpenAPI document of a draw.

use super::draw::{Draw, Mark, Object, Type, Union, Update};
use serde_json::{Map, Value as Json, json};

/// A document with one resource at `/widgets`, whose bodies are those of the create, the update and the read.
pub fn of_bodies([create, changed, read]: [Json; 3], update: Update, schemas: Json) -> Json {
    let body = |media_type: &str, schema: &Json| json!({"description": "", "content": {media_type: {"schema": schema}}});
    let (method, request) = match update {
        Update::Put => ("put", body("application/json", &changed)),
        Update::Patch => ("patch", body("application/json", &changed)),
        Update::MergePatch => ("patch", body("application/merge-patch+json", &changed)),
        Update::JsonPatch => {
            let command =
                json!({"op": {"type": "string"}, "path": {"type": "string"}, "value": {}});
            let commands =
                json!({"type": "array", "items": {"type": "object", "properties": command}});
            ("patch", body("application/json-patch+json", &commands))
        }
    };
    let found = body("application/json", &read);
    json!({
        "openapi": "3.0.3",
        "info": {"title": "Acme", "version": "1"},
        "paths": {
            "/widgets": {
                "post": {"requestBody": body("application/json", &create), "responses": {"201": found}},
            },
            "/widgets/{id}": {
                "parameters": [{"name": "id", "in": "path", "required": true, "schema": {"type": "string"}}],
                "get": {"responses": {"200": found}},
                method: {"requestBody": request, "responses": {"200": found}},
                "delete": {"responses": {"204": {"description": ""}}},
            },
        },
        "components": {"schemas": schemas},
    })
}

pub fn document(draw: &Draw) -> Json {
    let mut schemas = Map::new();
    let suffixes = match draw.has_separate_bodies {
        true => ["", "Update", "Response"],
        false => [""; 3],
    };
    let bodies = suffixes.map(|suffix| {
        let mut body = Body {
            suffix,
            has_sets: draw.has_sets,
            schemas: &mut schemas,
        };
        body.root(&draw.root)
    });
    of_bodies(bodies, draw.update, schemas.into())
}

/// Writes the schemas of one body.
struct Body<'a> {
    suffix: &'static str,
    has_sets: bool,
    schemas: &'a mut Map<String, Json>,
}

impl Body<'_> {
    /// A union has the `id` and the `name` either beside its variants or in each of them.
    fn root(&mut self, root: &Object) -> Json {
        let common = json!({
            "properties": {"id": {"type": "string", "readOnly": true}, "name": {"type": "string"}},
            "required": ["name"],
        });
        match &root.union {
            Some(union) if root.properties.is_empty() => self.union(union, &common),
            _ => self.object(root, common),
        }
    }

    fn schema(&mut self, ty: &Type) -> Json {
        match ty {
            Type::Text => json!({"type": "string"}),
            Type::Integer => json!({"type": "integer"}),
            Type::Boolean => json!({"type": "boolean"}),
            Type::List(element) => {
                json!({"type": "array", "items": self.schema(element), "uniqueItems": self.has_sets})
            }
            Type::Map(element) => {
                json!({"type": "object", "additionalProperties": self.schema(element)})
            }
            Type::Object(object) => self.object(object, no_properties()),
        }
    }

    /// The schema of `object`, which also has the properties of `own`.
    fn object(&mut self, object: &Object, mut own: Json) -> Json {
        own["type"] = json!("object");
        for property in &object.properties {
            let schema = self.schema(&property.ty);
            add(&mut own, &property.name, schema, property.is_required);
        }
        let has_properties = own["properties"] != json!({});
        if own["required"] == json!([]) {
            own.as_object_mut().unwrap().remove("required");
        }
        let mut schema = match &object.union {
            None => own,
            Some(union) => {
                let mut variants = self.union(union, &no_properties());
                if has_properties && union.is_extension {
                    variants = json!({"allOf": [own, variants]});
                } else if has_properties {
                    let own = own.as_object_mut().unwrap();
                    variants.as_object_mut().unwrap().append(own);
                }
                variants
            }
        };
        let name = object.word[..1].to_uppercase() + &object.word[1..] + self.suffix;
        if !object.is_component {
            schema["title"] = json!(name);
            return schema;
        }
        self.schemas.insert(name.clone(), schema);
        json!({"$ref": format!("#/components/schemas/{name}")})
    }

    fn union(&mut self, union: &Union, common: &Json) -> Json {
        let (mut branches, mut mapping) = (Vec::new(), Map::new());
        for variant in &union.variants {
            let mut own = common.clone();
            if union.mark.is_tag() {
                let tag = json!({"type": "string", "enum": [variant.word]});
                let is_required = union.mark != Mark::OptionalConstant;
                add(&mut own, union.tag, tag, is_required);
            }
            let branch = self.object(variant, own);
            mapping.insert(variant.word.clone(), branch["$ref"].clone());
            branches.push(branch);
        }
        if union.is_grouped {
            let group = Vec::from_iter(branches.drain(..2));
            branches.insert(0, json!({union.keyword: group}));
        }
        branches.extend(union.whole.iter().map(|whole| self.schema(whole)));
        if !self.suffix.is_empty() {
            branches.reverse();
        }
        let mut schema = json!({union.keyword: branches});
        if union.mark == Mark::Discriminator {
            schema["discriminator"] = json!({"propertyName": union.tag, "mapping": mapping});
        }
        schema
    }
}

fn no_properties() -> Json {
    json!({"properties": {}, "required": []})
}

fn add(object: &mut Json, name: &str, schema: Json, is_required: bool) {
    object["properties"][name] = schema;
    if is_required {
        object["required"].as_array_mut().unwrap().push(json!(name));
    }
}
