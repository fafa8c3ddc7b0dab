//! Resources of small documents against APIs that are as awkward as real ones: which fault of other
//! generators each test is about, `tests/cases/README.md` tells.

mod answers;
mod applies;
mod associations;
mod calls;
mod changes;
mod choices;
mod conventions;
mod deletions;
mod drafts;
mod element_deletes;
mod endings;
mod envelopes;
mod evidence;
mod further_objects;
mod harm;
mod identity;
mod in_place;
mod lookups;
mod parts;
mod rules;
mod several_requests;
mod standards;
mod statements;
mod subsets;
mod unknown;
pub(crate) mod widgets;

use crate::generation::cases;
use fake_api::{FakeApi, Store};
use generator::declared;
use serde_json::{Map, Value as Json};
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Core, Failure, Message};

/// A folder of `tests/cases/` as a provider, and its API.
struct Bench {
    api: FakeApi,
    core: Core,
}

async fn bench(case: &str, api: FakeApi) -> Result<Bench, Failure> {
    let model = cases::model(&cases::folder(case));
    let service = tfsdk::serve::service(RestProvider::new(declared::provider(&model)));
    let mut core = Core::direct(service).await?;
    core.configure(serde_json::json!({"endpoint": api.url}))
        .await?;
    Ok(Bench { api, core })
}

/// A store that applies `edit` to each object that it writes.
fn storing(edit: fn(&mut Map<String, Json>)) -> Store {
    Store::default().on_write(move |_, object| edit(object.as_object_mut().expect("an object")))
}

fn keeping(edit: fn(&mut Map<String, Json>)) -> FakeApi {
    FakeApi::start(storing(edit), Store::respond)
}

impl Bench {
    /// Plans and applies; what was warned of.
    async fn apply(&mut self, address: &str, config: &Json) -> Result<Vec<Message>, Failure> {
        let plan = self.core.plan(address, config.clone()).await?;
        self.core.apply_plan(&plan, config.clone()).await
    }

    /// Plans nothing, also after a refresh.
    async fn settled(&mut self, address: &str, config: &Json) -> Result<(), Failure> {
        self.core
            .plan(address, config.clone())
            .await?
            .expect_empty();
        self.core.refresh(address).await?;
        self.core
            .plan(address, config.clone())
            .await?
            .expect_empty();
        Ok(())
    }

    fn state(&self, address: &str) -> Json {
        self.core.state(address).expect("a stored object").json()
    }

    /// The bodies of the calls that begin so.
    fn bodies(&self, line: &str) -> Vec<Json> {
        let calls = self.api.requests().into_iter();
        let calls = calls.filter(|call| call.line.starts_with(line));
        calls.map(|call| call.decoded()).collect()
    }
}
