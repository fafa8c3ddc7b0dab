//! A list is complete or an error, for random combinations of server behaviour.

use super::tests::{all, page};
use crate::declaration::{
    Attribute, Binding, Operation, Resource, cursor, get, offset, page_number, string,
};
use crate::mock::{Answer, Call, Front, Mock, answer, assert_silent};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

const LIST: Operation = get("/x").unwraps("/items");
static FROM_ONE: Operation = LIST.pages(&page_number("page", 1).size("size", 5));
static FROM_ZERO: Operation = LIST.pages(&page_number("page", 0).size("size", 5));
static UNSIZED: Operation = LIST.pages(&page_number("page", 1));
static OFFSET: Operation = LIST.pages(&offset("skip").size("size", 5));

/// The response to a page that does not exist.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Outside {
    Empty,
    Status(u16),
    Nearest,
    First,
}

#[derive(Clone, Copy, Debug)]
struct Server {
    count: u32,
    cap: u32,
    first: u32,
    outside: Outside,
    metadata: &'static str,
}

impl Server {
    fn respond(self, call: &Call) -> Answer {
        let parameter = |name| {
            call.line
                .split_once(name)
                .map(|(_, value)| value.parse::<u32>().unwrap())
        };
        let index = parameter("page=")
            .unwrap_or(self.first)
            .checked_sub(self.first);
        let start = parameter("skip=").or(index.map(|index| index * self.cap));
        let pages = self.count.div_ceil(self.cap).max(1);
        let start = match (start, self.outside) {
            (Some(start), _) if start < self.count.max(1) => start,
            (_, Outside::Status(status)) => return answer(status, ""),
            (_, Outside::Empty) => self.count,
            (Some(_), Outside::Nearest) => (pages - 1) * self.cap,
            _ => 0,
        };
        let end = self.count.min(start + self.cap);
        let ids: Vec<_> = (start..end).collect();
        let with = |name: &str, value: &dyn std::fmt::Display| {
            page(&ids, &format!(r#", "meta": {{"{name}": {value}}}"#))
        };
        match self.metadata {
            name @ "total" => with(name, &self.count),
            name @ "count" => with(name, &ids.len()),
            name @ "total_pages" => with(name, &pages),
            name @ "last_page" => with(name, &(pages + self.first - 1)),
            name @ "has_more" => with(name, &(end < self.count)),
            name @ "x-total-count" => page(&ids, "").header(name, self.count.to_string()),
            name @ "link" if end < self.count => page(&ids, "").header(name, "<?more>; rel=next"),
            _ => page(&ids, ""),
        }
    }

    /// Whether a server that withholds objects, or has no such list, could respond in the same way.
    fn is_ambiguous(self) -> bool {
        match self.outside {
            Outside::Status(400) | Outside::First => true,
            Outside::Status(404 | 416) => (self.count, self.first) == (0, 0),
            Outside::Nearest => self.count == 5 && self.cap == 5,
            _ => false,
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn every_object_is_listed_once_and_in_order(
        style in 0..4_usize,
        (count, cap, first) in (0..12_u32, 1..=5_u32, 0..2_u32),
        outside in prop_oneof![
            select(&[Outside::Empty, Outside::Nearest, Outside::First][..]),
            select(&[204, 400, 404, 416][..]).prop_map(Outside::Status),
        ],
        metadata in select(&["", "total", "count", "total_pages", "last_page", "has_more", "x-total-count", "link"][..]),
    ) {
        let server = Server { count, cap, first, outside, metadata };
        let operation = [&FROM_ONE, &FROM_ZERO, &UNSIZED, &OFFSET][style];
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        let mock = runtime.block_on(Mock::start(move |call| server.respond(call)));
        let expected: Vec<_> = (0..count).map(|id| id.to_string()).collect();
        match runtime.block_on(all(operation, &mock)) {
            Ok(found) => prop_assert_eq!(found, (expected.join(","), String::new()), "{:?}", mock.lines()),
            Err(error) => prop_assert!(server.is_ambiguous(), "{error} {:?}", mock.lines()),
        }
        prop_assert!(mock.lines().len() <= count.div_ceil(cap) as usize + 3);
    }
}

#[tokio::test]
async fn a_list_that_ends_before_its_metadata_does_is_an_error() {
    static UNDECLARED: Operation = LIST;
    for metadata in [
        r#", "total": 9"#,
        r#", "total_pages": 4"#,
        r#", "has_more": true"#,
    ] {
        for operation in [&FROM_ONE, &UNDECLARED] {
            let mock = Mock::start(move |call| match call.line.contains("page=2") {
                false => page(&[1, 2], metadata),
                true => answer(404, ""),
            })
            .await;
            let error = all(operation, &mock).await.unwrap_err();
            assert!(
                error.contains("more objects than the provider read"),
                "{error}"
            );
        }
    }
}

#[tokio::test]
async fn a_repeated_page_is_recognised_although_its_objects_change() {
    let mock = Mock::start(|call| {
        answer(
            200,
            format!(r#"{{"items": [{{"id": 1, "via": "{}"}}]}}"#, call.line),
        )
    })
    .await;
    assert_eq!(all(&FROM_ONE, &mock).await.unwrap().0, "1");
}

#[tokio::test]
async fn an_empty_page_with_the_same_cursor_ends_the_list() {
    static CURSOR: Operation = LIST.pages(&cursor("after", "/next"));
    let mock = Mock::start(|call| {
        page(
            if call.line.contains("after") {
                &[]
            } else {
                &[1]
            },
            r#", "next": "a""#,
        )
    })
    .await;
    assert_eq!(all(&CURSOR, &mock).await.unwrap().0, "1");
}

#[tokio::test]
async fn a_refresh_probes_only_until_it_has_found_its_object() {
    static ID: &[Attribute] = &[string("id").required()];
    static BINDING: Binding = Binding::new().read(
        LIST.pages(&page_number("page", 1).size("size", 5))
            .among(&[("/id", "id")]),
    );
    static LISTED: Resource = Resource::new("kiosk_cup", ID, &BINDING);
    let server = Server {
        count: 5,
        cap: 2,
        first: 0,
        outside: Outside::Empty,
        metadata: "",
    };
    for (id, requests) in [("2", 1), ("0", 3), ("4", 3)] {
        let mock = Mock::start(move |call| server.respond(call)).await;
        let front = Front::new(&LISTED, &mock).await;
        let prior = front.object(&[("id", id.into())]);
        let read = front.read(&prior).await;
        assert_silent(&read.diagnostics);
        assert_eq!((read.state, mock.lines().len()), (Some(prior), requests));
    }
}
