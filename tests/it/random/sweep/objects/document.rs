//! The document and the mapping of a draw.

use super::draw::{Address, Draw, Feature, LIMIT, Limit, Update};
use serde_json::{Value as Json, json};

const POOLS: &str = "/clusters/{id}/pools";

fn text() -> Json {
    json!({"type": "string"})
}

fn object(required: &[&str], properties: &Json) -> Json {
    json!({"type": "object", "required": required, "properties": properties})
}

fn content(schema: &Json) -> Json {
    json!({"description": "Done", "content": {"application/json": {"schema": schema}}})
}

fn operation(path: &str, request: Option<Json>, response: Option<Json>) -> Json {
    let names = path
        .split('{')
        .skip(1)
        .filter_map(|rest| rest.split('}').next());
    let parameter = |name| json!({"name": name, "in": "path", "required": true, "schema": text()});
    let response = response.map_or(json!({"description": "Done"}), |one| content(&one));
    let mut operation = json!({"parameters": Json::from_iter(names.map(parameter)), "responses": {"200": response}});
    if let Some(request) = request {
        operation["requestBody"] = content(&request);
    }
    operation
}

impl Draw {
    /// The method and the path of the update, and those of the removal.
    fn calls(&self) -> [(&'static str, String); 2] {
        let method = if self.update == Update::Put {
            "put"
        } else {
            "patch"
        };
        let path = match self.address {
            Address::IdInPath => format!("{POOLS}/{{poolId}}"),
            Address::NameInPath => format!("{POOLS}/{{poolName}}"),
            Address::OwnUrl => "/pools/{id}".to_owned(),
            Address::Query | Address::Body => POOLS.to_owned(),
        };
        let remove = match self.address {
            Address::Body => ("post", format!("{POOLS}/remove")),
            _ => ("delete", path.clone()),
        };
        [(method, path), remove]
    }

    fn wrapped(&self, pool: Json) -> Json {
        match self.has(Feature::Wrapped) {
            true => object(&["pool"], &json!({"pool": pool})),
            false => pool,
        }
    }

    fn values(&self) -> Json {
        let mut values = json!({"size": {"type": "integer"}, "note": text()});
        if self.has(Feature::Secrets) {
            values["password"] = json!({"type": "string", "format": "password"});
        }
        values
    }

    fn new_pool(&self) -> Json {
        let mut properties = self.values();
        (properties["name"], properties["zone"]) = (text(), text());
        object(&["name", "size", "zone"], &properties)
    }

    fn list_of(&self, pool: &Json) -> Json {
        let mut list = json!({"type": "array", "items": pool});
        if self.limit == Limit::Documented {
            list["maxItems"] = json!(LIMIT);
        }
        list
    }

    fn cluster_paths(&self, pool: &Json) -> Json {
        let named = object(&["name"], &json!({"name": text()}));
        let (mut new, mut cluster) = (named.clone(), named.clone());
        cluster["properties"]["id"] = json!({"type": "string", "readOnly": true});
        if self.has(Feature::InCreate) {
            new["properties"]["pools"] = self.list_of(&self.new_pool());
        }
        if !self.has(Feature::Listed) {
            cluster["properties"]["pools"] = self.list_of(pool);
        }
        let item = "/clusters/{id}";
        json!({
            "/clusters": {"post": operation("", Some(new), Some(cluster.clone()))},
            item: {
                "get": operation(item, None, Some(cluster.clone())),
                "patch": operation(item, Some(named), Some(cluster)),
                "delete": operation(item, None, None),
            },
        })
    }

    pub fn document(&self) -> Json {
        let properties = json!({"id": text(), "name": text(), "size": {"type": "integer"}, "zone": text(), "note": text()});
        let pool = object(&[], &properties);
        let mut added = pool.clone();
        if self.has(Feature::Secrets) {
            added["properties"]["token"] = text();
        }
        let mut paths = self.cluster_paths(&pool);
        let bodies = [self.new_pool(), added].map(|one| Some(self.wrapped(one)));
        let [request, response] = bodies;
        paths[POOLS]["post"] = operation(POOLS, request, response);
        if self.has(Feature::Listed) {
            let page = object(&[], &json!({"items": self.list_of(&pool)}));
            paths[POOLS]["get"] = operation(POOLS, None, Some(page));
        }
        let required: &[&str] = if self.update == Update::Put {
            &["size"]
        } else {
            &[]
        };
        let change = self.wrapped(object(required, &self.values()));
        let [update, remove] = self.calls();
        let update = (self.update != Update::None).then_some((update, Some(change)));
        for ((method, path), mut body) in update.into_iter().chain([(remove, None)]) {
            if self.address == Address::Body {
                let body = body.get_or_insert_with(|| object(&[], &json!({})));
                body["properties"]["poolId"] = text();
                body["required"]
                    .as_array_mut()
                    .unwrap()
                    .push(json!("poolId"));
            }
            let mut call = operation(&path, body, None);
            if self.address == Address::Query {
                let id =
                    json!({"name": "poolId", "in": "query", "required": true, "schema": text()});
                call["parameters"].as_array_mut().unwrap().push(id);
            }
            paths[path][method] = call;
        }
        json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": paths})
    }

    pub fn mapping(&self) -> Json {
        let [update, remove] = self
            .calls()
            .map(|(method, path)| format!("{} {path}", method.to_uppercase()));
        let mut pools = json!({"key": "name", "add": format!("POST {POOLS}"), "remove": remove});
        match (self.update, self.address) {
            (Update::None, Address::NameInPath) => pools["id"] = json!("name"),
            (Update::None, _) => pools["id"] = json!("id"),
            _ => pools["update"] = json!(update),
        }
        if self.has(Feature::Listed) {
            pools["list"] = json!(format!("GET {POOLS}"));
        }
        let mut attributes = json!({});
        if self.has(Feature::Shared) {
            attributes["pools"] = json!({"own": "listed"});
        }
        if self.has(Feature::Map) {
            attributes["pools"]["type"] = json!("map");
            attributes["pools"]["order"] = json!({"key": "name"});
        }
        // The `maxItems` of a list operation limits a page, and not the collection.
        let limits_page = self.limit == Limit::Documented && self.has(Feature::Listed);
        if self.limit == Limit::InMapping || limits_page && !self.has(Feature::InCreate) {
            attributes["pools"]["validate"] = json!({"max_items": LIMIT});
        }
        if self.has(Feature::NewIds) {
            attributes["pools.id"] = json!({"volatile": true});
        }
        let cluster = json!({"members": {"pools": pools}, "attributes": attributes});
        json!({"version": self.version, "provider": {"name": "acme"}, "resources": {"cluster": cluster}})
    }
}
