//! Wraps a data source that returns a list as a map, as the resource of the same objects does.

use super::order::Order;
use super::{Maps, Node};
use crate::client::Client;
use crate::declaration::{self, Lookup};
use async_trait::async_trait;
use std::mem::take;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tfsdk::Diagnostics;
use tfsdk::data_source::{
    DataSource, DataSourceType, ReadDataSourceRequest, ReadDataSourceResponse,
    ValidateDataSourceRequest,
};
use tfsdk::schema::Schema;

/// Leaves a data source without such lists as it is.
pub(crate) struct DataSourceWithMapsType {
    inner: Box<dyn DataSourceType<Client>>,
    declaration: &'static declaration::DataSource,
    /// Built on first use, since a run needs few of the types.
    maps: OnceLock<Arc<Maps>>,
}

impl DataSourceWithMapsType {
    pub(crate) fn new(
        inner: Box<dyn DataSourceType<Client>>,
        declaration: &'static declaration::DataSource,
    ) -> Self {
        Self {
            inner,
            declaration,
            maps: OnceLock::new(),
        }
    }

    fn maps(&self) -> &Arc<Maps> {
        self.maps.get_or_init(|| Arc::new(maps(self.declaration)))
    }
}

fn maps(declaration: &'static declaration::DataSource) -> Maps {
    let mut maps = match declaration.lookup {
        Lookup::One => Maps::of(declaration.attributes),
        Lookup::Many(name) => {
            let single = declaration.single_value();
            let members = single.map_or(declaration.attributes, |value| value.kind.members());
            let list = Node {
                key: None,
                members,
                is_secret: false,
                inside: Maps::within(members, single.is_some_and(|value| value.sensitive)),
            };
            Maps(
                (!list.inside.is_empty())
                    .then_some((name, list))
                    .into_iter()
                    .collect(),
            )
        }
    };
    // An argument takes the place of a result of the same name.
    for argument in declaration.arguments {
        maps.0.remove(argument.name);
    }
    maps.0.extend(Maps::of(declaration.arguments).0);
    maps
}

impl DataSourceType<Client> for DataSourceWithMapsType {
    fn type_name(&self) -> &str {
        self.inner.type_name()
    }

    fn can_rebuild_schema(&self) -> bool {
        self.inner.can_rebuild_schema()
    }

    fn schema(&self) -> Schema {
        let mut schema = self.inner.schema();
        self.maps().present_block(&mut schema.block);
        schema
    }

    fn data_source(&self, data: Option<Arc<Client>>) -> Box<dyn DataSource> {
        let (inner, maps) = (self.inner.data_source(data), self.maps().clone());
        match maps.is_empty() {
            true => inner,
            false => Box::new(WithMaps { inner, maps }),
        }
    }
}

struct WithMaps {
    inner: Box<dyn DataSource>,
    maps: Arc<Maps>,
}

#[async_trait]
impl DataSource for WithMaps {
    async fn validate(&self, request: ValidateDataSourceRequest<'_>) -> Diagnostics {
        let config = &self.maps.declared(request.config, &Order::default());
        let declared = ValidateDataSourceRequest { config, ..request };
        let mut diagnostics = self.inner.validate(declared).await;
        self.maps.present_paths(&mut diagnostics, config);
        diagnostics
    }

    fn time_limit(&self) -> Option<Duration> {
        self.inner.time_limit()
    }

    async fn read(
        &self,
        request: ReadDataSourceRequest<'_>,
        response: &mut ReadDataSourceResponse,
    ) {
        let config = &self.maps.declared(request.config, &Order::default());
        response.state.clone_from(config);
        let declared = ReadDataSourceRequest { config, ..request };
        self.inner.read(declared, response).await;
        (self.maps).present_paths(&mut response.diagnostics, &response.state);
        let presented = self.maps.presented(take(&mut response.state));
        response.state = presented.finish(&mut response.diagnostics);
    }
}
