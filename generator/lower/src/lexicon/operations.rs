//! The words of ids, summaries and descriptions that show what an operation does, and to which object.

/// After these, a phrase no longer names the verb or its object.
pub const PREPOSITIONS: [&str; 9] = ["by", "for", "from", "if", "in", "of", "on", "to", "with"];

/// Words of a summary that end its object.
pub const OBJECT_ENDS: &str = "about across against and are as at based belonging by for from if in inside into is \
    matching of on or over per that to under using via when where which who with within without you";

/// Words between the verb and its object.
pub const DETERMINERS: &str = "a all an any available current existing given new one own paginated single specific specified the this your";

/// Words that say which aspect of the object is returned, as in "details of a key" and "key details".
pub const ASPECTS: &str = "detail details entity info information list object objects";

/// Verbs that are stripped from a summary, so that it describes the resource.
pub const SUMMARY_VERBS: [&str; 12] = [
    "add", "create", "describe", "fetch", "fetches", "find", "get", "read", "retrieve", "return",
    "show", "view",
];

/// Words of a summary that name no object.
pub const SUMMARY_FILLERS: &str =
    "a all an and by detail details id info it item items its new one or single the";

/// Words in the path of a create that name no object.
pub const CREATE_SEGMENTS: &str = "add create json new";

/// Words of an operation on several objects.
pub const BULK_WORDS: [&str; 5] = ["bulk", "batch", "several", "multiple", "many"];

/// The last words of inputs that hold a condition on objects.
pub const SELECTORS: &str = "all condition criteria filter match q query search selector where";

/// Signs that an update also changes properties that it does not send.
pub const REPLACING_STEMS: [&str; 4] = ["replac", "overwrit", "remov", "delet"];

/// The response properties that an action prints unless the mapping sets `tell`.
pub const PRINTED_BY_DEFAULT: [&str; 6] = ["message", "detail", "status", "state", "result", "id"];
