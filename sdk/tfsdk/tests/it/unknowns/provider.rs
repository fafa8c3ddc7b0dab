//! A provider with one resource type for each draw. It stores what is planned, and computes the rest from the plan alone.

use super::Draw;
use super::schemas::{PREFIX, STAMP};
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::{Arc, Mutex};
use tfsdk::provider::{ConfigureRequest, Provider};
use tfsdk::resource::{
    CreateRequest, CreateResponse, DeleteRequest, DeleteResponse, ModifyPlanRequest,
    ModifyPlanResponse, ReadRequest, ReadResponse, Resource, ResourceType, UpdateRequest,
    UpdateResponse, ValidateRequest,
};
use tfsdk::schema::{Schema, implied_type};
use tfsdk::{Diagnostics, Type, Value, async_trait};

#[derive(Clone)]
pub struct Lab(BTreeMap<u64, Thing>);

impl Lab {
    pub fn new(draws: &[Draw]) -> Self {
        let thing = |draw: &Draw| Thing {
            type_name: draw.type_name(),
            schema: Arc::new(draw.schema.clone()),
            validated: Arc::default(),
        };
        Self(draws.iter().map(|draw| (draw.seed, thing(draw))).collect())
    }

    /// The last configuration that Terraform has sent for `draw`.
    pub fn last_config(&self, draw: &Draw) -> Value {
        self.0[&draw.seed].validated.lock().unwrap().clone()
    }
}

#[async_trait]
impl Provider for Lab {
    type Data = ();

    fn type_name(&self) -> &str {
        "lab"
    }

    fn version(&self) -> &str {
        "1.0.0"
    }

    fn schema(&self) -> Schema {
        Schema::default()
    }

    async fn configure(&self, _: ConfigureRequest<'_>, _: &mut Diagnostics) -> Option<Arc<()>> {
        Some(Arc::new(()))
    }

    fn resource_types(&self) -> Vec<Box<dyn ResourceType<()>>> {
        let things = self.0.values();
        things.map(|thing| Box::new(thing.clone()) as _).collect()
    }
}

#[derive(Clone)]
struct Thing {
    type_name: String,
    schema: Arc<Schema>,
    validated: Arc<Mutex<Value>>,
}

impl Thing {
    fn stored(&self, plan: &Value) -> Value {
        let mut hasher = DefaultHasher::new();
        plan.hash(&mut hasher);
        let mut next_id = hasher.finish() % 1000 * 1000;
        computed(plan, &implied_type(&self.schema.block), &mut next_id)
    }
}

/// `plan` with a new value in place of each unknown one.
fn computed(plan: &Value, of: &Type, next_id: &mut u64) -> Value {
    let unknown = [Value::unknown()];
    let elements = plan.as_elements().unwrap_or(&unknown).iter();
    match (plan, of) {
        _ if plan.is_wholly_known() => plan.clone(),
        (_, Type::List(of)) => Value::list(elements.map(|plan| computed(plan, of, next_id))),
        (_, Type::Set(of)) => Value::set(elements.map(|plan| computed(plan, of, next_id))),
        (Value::Map(entries), Type::Map(of)) => {
            let entries = entries.iter();
            Value::map(entries.map(|(key, plan)| (key, computed(plan, of, next_id))))
        }
        (_, Type::Map(of)) => Value::map([("x", computed(plan, of, next_id))]),
        (_, Type::Object(members)) => Value::object(members.iter().map(|(name, of)| {
            let plan = plan.attribute(name).unwrap_or(&unknown[0]);
            (name.clone(), computed(plan, of, next_id))
        })),
        (_, Type::Number) => Value::from(7_i64),
        _ => {
            *next_id += 1;
            Value::string(format!("{PREFIX}{next_id}"))
        }
    }
}

impl ResourceType<()> for Thing {
    fn type_name(&self) -> &str {
        &self.type_name
    }

    fn schema(&self) -> Schema {
        Schema::clone(&self.schema)
    }

    fn resource(&self, _: Option<Arc<()>>) -> Box<dyn Resource> {
        Box::new(self.clone())
    }
}

#[async_trait]
impl Resource for Thing {
    async fn validate(&self, request: ValidateRequest<'_>) -> Diagnostics {
        self.validated.lock().unwrap().clone_from(request.config);
        Diagnostics::new()
    }

    async fn modify_plan(&self, _: ModifyPlanRequest<'_>, response: &mut ModifyPlanResponse) {
        let attributes = response.plan.as_object_mut();
        if let Some(stamp) = attributes.and_then(|attributes| attributes.get_mut(STAMP)) {
            *stamp = Value::from("planned");
        }
    }

    async fn create(&self, request: CreateRequest<'_>, response: &mut CreateResponse) {
        response.created(self.stored(request.plan));
    }

    async fn read(&self, _: ReadRequest<'_>, _: &mut ReadResponse) {}

    async fn update(&self, request: UpdateRequest<'_>, response: &mut UpdateResponse) {
        response.state = self.stored(request.plan);
    }

    async fn delete(&self, _: DeleteRequest<'_>, _: &mut DeleteResponse) {}
}
