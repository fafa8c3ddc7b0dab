//! The words in a task that a write returns.

/// What a task calls the object that it works on.
pub const TARGETS: &str = "entity object reference resource result subject target";

/// Objects in a task that are not its target.
pub const BYSTANDERS: &str = "account actor author createdby creator error initiator organisation organization owner \
    parent project region requester tenant user workspace zone";

/// Last words of a property with the target's URL.
pub const LINKS: [&str; 5] = ["href", "link", "location", "uri", "url"];

/// Names of its state.
pub const STATES: &str = "phase state status";

/// Folded names of the text that explains a failure, the likeliest first.
pub const MESSAGES: [&str; 5] = ["errormessage", "error", "message", "reason", "detail"];
