//! A crate's provider and a mock of its API, for hand-written tests.

use crate::Suite;
use crate::test::Setup;
use serde_json::Value as Json;
use std::collections::BTreeMap;
use std::path::Path;
use tfsdk_testing::{Action, Core, Failure, Instance};
use tokio::runtime::{Builder, Runtime};

/// Starts a [`Sandbox`] for the type with this name, in a file of the crate's `tests` folder.
#[macro_export]
macro_rules! sandbox {
    ($type_name:expr) => {
        $crate::Sandbox::start(
            env!("CARGO_MANIFEST_DIR"),
            env!(concat!("CARGO_BIN_EXE_", env!("CARGO_PKG_NAME"))),
            $type_name,
        )
    };
}

/// Runs Terraform's commands on one resource instance, with the compiled provider and a mock of its own.
///
/// The methods block. An error is the text of the provider's diagnostics, or of the rule of Terraform that it broke.
pub struct Sandbox {
    /// Present until the sandbox is dropped.
    core: Option<Core>,
    setup: Setup,
    address: String,
    runtime: Runtime,
}

impl Sandbox {
    /// For the crate in `folder`, whose provider is `binary`. [`sandbox!`](crate::sandbox!) supplies both.
    ///
    /// # Panics
    /// The mock or the provider does not start.
    pub fn start(folder: &str, binary: &str, type_name: &str) -> Self {
        let suite = Suite::new(folder, binary);
        let (cases, _) = suite.for_mock();
        let case = cases.resources.get(type_name).cloned().unwrap_or_default();
        let runtime = Builder::new_current_thread().enable_all().build();
        let runtime = runtime.expect("a runtime");
        let document = suite.document().following(&[type_name]);
        let setup = runtime.block_on(Setup::start(cases, &case, &document));
        let setup = setup.expect("the mock starts");
        let start = Core::start_with(Path::new(binary), &[crate::WITHOUT_OLD_PROVIDER_ENV]);
        let mut core = runtime.block_on(start).expect("the provider starts");
        let configured = runtime.block_on(core.configure(setup.block.clone()));
        configured.expect("the provider accepts the block in tests/cases.yaml");
        Self {
            core: Some(core),
            setup,
            address: format!("{type_name}.test"),
            runtime,
        }
    }

    /// The first configuration of the generated test, with the overrides; `{}` for a hand-written type.
    pub fn example(&self) -> Json {
        self.setup.case.create.clone().into()
    }

    /// Validates, refreshes and plans.
    pub fn plan(&mut self, config: &Json) -> Result<Action, String> {
        self.run(async |core, address| Ok(core.plan(address, config.clone()).await?.action))
    }

    /// Plans and applies. Returns the attributes in the new state.
    pub fn apply(&mut self, config: &Json) -> Result<Json, String> {
        self.run(async |core, address| {
            core.apply(address, config.clone()).await?;
            Ok(attributes(core, address))
        })
    }

    /// Replaces the state by an import. Returns its attributes.
    pub fn import(&mut self, id: &str) -> Result<Json, String> {
        self.run(async |core, address| {
            core.set_state(address, None);
            core.import(address, id).await?;
            Ok(attributes(core, address))
        })
    }

    /// Destroys the object.
    pub fn destroy(&mut self) -> Result<(), String> {
        self.run(async |core, address| core.destroy(address).await)
    }

    /// The attributes of any data source.
    pub fn read_data_source(&mut self, type_name: &str, config: &Json) -> Result<Json, String> {
        self.run(async |core, _| core.read_data_source(type_name, config.clone()).await)
    }

    /// The result of any function.
    pub fn call(&mut self, function: &str, arguments: &[Json]) -> Result<Json, String> {
        let result = self.run(async |core, _| core.call(function, arguments).await)?;
        Ok(tfsdk_testing::changes::json(&result))
    }

    /// The objects of the mock, by path.
    pub fn objects(&self) -> BTreeMap<String, Json> {
        self.setup.mock.objects()
    }

    /// Stores an object in the mock, as another client would.
    pub fn put(&self, path: &str, object: Json) {
        self.setup.mock.put(path, object);
    }

    /// Removes an object from the mock.
    pub fn remove(&self, path: &str) {
        self.setup.mock.remove(path);
    }

    /// The mock's latest request with this method: an object with `path`, `query`, `headers` and `body`, or null.
    /// The names of headers are in lower case.
    pub fn last_request(&self, method: &str) -> Json {
        self.setup.mock.last_request(method)
    }

    fn run<T>(
        &mut self,
        command: impl AsyncFnOnce(&mut Core, &str) -> Result<T, Failure>,
    ) -> Result<T, String> {
        let core = self.core.as_mut().ok_or("the provider has stopped")?;
        let result = self.runtime.block_on(command(core, &self.address));
        result.map_err(|failure| failure.to_string())
    }
}

fn attributes(core: &Core, address: &str) -> Json {
    core.state(address).map(Instance::json).unwrap_or_default()
}

impl Drop for Sandbox {
    /// Lets the provider remove its socket.
    fn drop(&mut self) {
        if let Some(core) = self.core.take() {
            let _ = self.runtime.block_on(core.shut_down());
        }
    }
}
