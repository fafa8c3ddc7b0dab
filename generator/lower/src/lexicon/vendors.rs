//! The words of a document's title and hosts, from which the provider's name and endpoint come.

/// Words of a title that describe the document or the kind of product.
pub const GENERIC_TITLE_WORDS: &str = "admin administration apache api apis application backend client definition \
    developer doc docs documentation engine extension http management official openapi oss platform proto public \
    reference rest restful server service spec specification swagger the web";

/// Words that join the parts of a title.
pub const TITLE_CONNECTIVES: &str = "a an and by for from in of on to with";

/// What APIs of any vendor are about.
pub const TOPICS: &str = "account accounts cloud cluster control core data endpoints gateway internal main online \
    partner private product resource rpc services system version";

/// The titles that frameworks give a document by default.
pub const DEFAULT_TITLES: [&str; 3] = ["fastapi", "ninjaapi", "myapi"];

/// Labels of a host that name no vendor.
pub const GENERIC_HOST_LABELS: &str = "api apis app cloud co com console dev example gateway host internal io local \
    localhost net org rest sandbox server staging test www";

/// Labels of a public suffix or of a sample host.
pub const PLACEHOLDER_HOST_LABELS: &str = "ac edu gov your yourdomain domain mycompany";

/// Domains that host the servers, mail or documents of others.
pub const HOSTING_DOMAINS: &str = "amazonaws apache apiary appspot azurewebsites cloudfront github gitlab gmail \
    googlegroups herokuapp netlify onrender readthedocs swagger swaggerhub vercel";

/// Labels that do not distinguish one server from another.
pub const PLAIN_HOST_LABELS: [&str; 3] = ["api", "rest", "www"];

/// Phrases before a prefix of all paths.
pub const PATH_PREFIX_PHRASES: [&str; 4] = [
    "prefixed with ",
    "prefixed by ",
    "base path is ",
    "are relative to ",
];

/// Words of a title that name a framework or call the API a sample.
pub const SAMPLE_TITLE_WORDS: &str = "app asp aspnet aspnetcore boilerplate boot crud demo django dotnet drf example \
    expressjs fastapi fastify flask framework laravel loopback my nestjs ninjaapi project rails sample \
    simple spring springboot springdoc starter swashbuckle template tutorial webapi webapp webapplication your";

/// Further labels of a sample host, and those of mail services.
pub const FOREIGN_HOST_LABELS: &str =
    "company email foxmail hotmail icloud mail mydomain outlook protonmail yahoo yourcompany";

/// Words in the description or a subdomain of a mock server.
pub const MOCK_WORDS: &str = "mock mocked mocking mocks mockserver";

/// Labels of the services that mock the APIs of others.
pub const MOCK_HOST_LABELS: &str =
    "apiary-mock beeceptor microcks mockapi mocklab virtserver wiremockapi";

/// Path segments at which a documentation service has its mocks.
pub const MOCK_SEGMENTS: &str = "_mock mocks";

/// Words in the description or a subdomain of a server for tests.
pub const TESTING_WORDS: &str =
    "demo dev development preprod qa sandbox stage staging test testing uat";

/// Words in the description of the production server.
pub const PRODUCTION_WORDS: &str = "live prod production";
