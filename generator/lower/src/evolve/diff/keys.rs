//! Spells a difference between two models with the keys and values of the mapping. A field that no key decides, such
//! as the media type of a request, keeps its name.

use serde_json::Value;

/// The key for the path of a difference. Its fields are those of a resource, an attribute, or another type.
pub(super) fn mapping_key(path: &[&str]) -> String {
    let (start, rest): (Vec<&str>, &[&str]) = match *path {
        ["authentication", name, ref rest @ ..]
        | ["extensions", "schemes", name, ref rest @ ..] => (
            ["auth", name].into_iter().chain(of_scheme(rest)).collect(),
            &[],
        ),
        ["authentication" | "signing", ..] | ["extensions", "schemes"] => (vec!["auth"], &[]),
        ["connection", field, ..] => (vec![of_connection(field)], &[]),
        ["extensions", "before_request"] => (vec!["hooks", "before_request"], &[]),
        ["extensions", ref rest @ ..] => (rest.to_vec(), &[]),
        ["versions", name] => (vec!["attributes", name, "version"], &[]),
        ["owns_listed", name] => (vec!["attributes", name, "own"], &[]),
        ["from_provider", name] => (vec!["parameters", name], &[]),
        ["constant", name] => (vec!["attributes", name, "const"], &[]),
        ["operations", "then", _, "call", ref rest @ ..] => (vec!["then"], rest),
        ["operations" | "waiting", ref rest @ ..] if !rest.is_empty() => (Vec::new(), rest),
        _ => (Vec::new(), path),
    };
    let mut keys = start;
    let mut fields = rest.iter().filter(|field| field.parse::<usize>().is_err());
    while let Some(field) = fields.next() {
        keys.push(of_field(field));
        // The API's own name follows.
        if matches!(*field, "query" | "headers" | "cookies" | "among") {
            keys.extend(fields.next());
            break;
        }
    }
    keys.join(".")
}

/// The mapping's spelling of a field's value. Null stands for the value that a field has without its key.
pub(super) fn mapping_value(path: &[&str], value: &Value) -> Value {
    match (path.last().copied(), value.as_str()) {
        (Some("clear"), Some("by_body")) | (Some("plan"), Some("as_configured")) => Value::Null,
        (Some("clear"), Some("null")) => "send_null".into(),
        (Some("clear"), Some("empty")) => "send_empty".into(),
        (Some("plan"), Some("keeps_prior_value")) => false.into(),
        (Some("plan"), Some("changes_on_update")) => true.into(),
        (Some("if_match"), Some("known")) => "auto".into(),
        (Some("if_match"), Some("needed")) => "required".into(),
        (Some("gone"), _) if let Some(responses) = value.as_array() => {
            responses.iter().map(gone_response).collect()
        }
        _ => value.clone(),
    }
}

/// A status alone, or with the body that it must have.
fn gone_response(response: &Value) -> Value {
    let Some(body) = response["body"].as_str() else {
        return response["status"].clone();
    };
    let body: Value = serde_json::from_str(body).unwrap_or_else(|_| body.into());
    serde_json::json!({"status": response["status"], "body": body})
}

fn of_field(field: &str) -> &str {
    match field {
        "among" => "where",
        "changes_with" => "volatile.with",
        "entries" => "list",
        "equality" => "equal",
        "from_provider" => "parameters",
        "hooks_of" => "hooks",
        "if_match" => "etag",
        "kind" => "type",
        "limit" => "timeout",
        "paging" => "pagination",
        "plan" => "volatile",
        "returned" => "read",
        "sent_at" => "to",
        "signing" | "anonymous" => "auth",
        "tells" => "tell",
        "told" => "id",
        "unwraps" => "unwrap",
        "waiting" | "waits" | "ignores_status" => "wait",
        "wire" => "from",
        "wraps" => "wrap",
        other => other,
    }
}

fn of_scheme<'p>(path: &[&'p str]) -> Option<&'p str> {
    Some(match *path {
        [] => return None,
        [.., last] if last.ends_with("environment") => "env",
        [.., "prefix"] => "prefix",
        ["scheme" | "location" | "name" | "placement", ..] => "to",
        ["address" | "default_address", ..] => "token_url",
        ["discovery", ..] => "discovery_url",
        ["client_in_body"] => "client_in",
        ["oidc" | "private_key_jwt", ..] => "flow",
        ["first" | "second" | "client" | "form" | "attribute", ..] => return None,
        [field, ..] => field,
    })
}

fn of_connection(field: &str) -> &str {
    match field {
        "authority" | "certificate" | "certificate_key" | "insecure" => "tls",
        "retry_codes" => "http.retry.codes",
        "retries" => "http.retry.max",
        "timeout" => "http.timeout",
        "rate_limit" => "http.rate_limit",
        "concurrency" => "http.concurrency",
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use super::mapping_key;

    #[test]
    fn fields_are_named_by_their_keys() {
        for (path, key) in [
            ("authentication.token.prefix", "auth.token.prefix"),
            ("authentication.oauth.first.environment", "auth.oauth.env"),
            ("connection.retries", "http.retry.max"),
            ("extensions.before_request", "hooks.before_request"),
            ("operations.then.0.call.wraps", "then.wrap"),
            ("operations.read.query.limit.constant", "read.query.limit"),
            ("waiting.waits.1.every", "wait.every"),
        ] {
            assert_eq!(mapping_key(&Vec::from_iter(path.split('.'))), key);
        }
    }
}
