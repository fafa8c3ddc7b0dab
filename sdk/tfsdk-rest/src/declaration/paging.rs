//! The pagination styles of list operations.

/// How to request the next page. A parameter such as `body:/page/cursor` is sent at that JSON
/// pointer in the request body instead of in the query.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pages {
    /// The query parameter takes a cursor from the previous response.
    Cursor {
        /// The query parameter.
        parameter: &'static str,
        /// JSON pointer to the cursor, or a header such as `header:X-Next`.
        next: &'static str,
    },
    /// The query parameter takes a property of the previous page's last element.
    Last {
        /// The query parameter.
        parameter: &'static str,
        /// JSON pointer in the element.
        property: &'static str,
    },
    /// The query parameter takes the number of the page.
    Number {
        /// The query parameter.
        parameter: &'static str,
        /// The number of the first page.
        first: u64,
    },
    /// The query parameter takes the number of the page's first element.
    Offset {
        /// The query parameter.
        parameter: &'static str,
        /// The offset of the first element.
        first: u64,
    },
    /// The next URL is in a `Link` header with `rel="next"`.
    Link,
    /// The next URL is at this JSON pointer in the response.
    Url(&'static str),
    /// The first response has all elements. Any sign of further pages is ignored.
    Whole,
}

builder! {
    /// The pagination of a list operation.
    ///
    /// # Examples
    ///
    /// ```
    /// use tfsdk_rest::declaration::*;
    ///
    /// static LIST: Operation = get("/fridges")
    ///     .unwraps("/fridges")
    ///     .pages(&cursor("after", "/next_cursor").size("limit", 100));
    /// ```
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub struct Paging {
        /// How to request the next page.
        pub pages: Pages,
    }
    defaults {
        /// The page size parameter and its value.
        pub size: Option<(&'static str, u64)> = None,
        /// JSON pointer to a flag that is true while more pages remain; empty for none.
        pub more: &'static str = "" => more(_),
        /// JSON pointer to the number of elements on all pages; empty for none.
        pub total: &'static str = "" => total(_),
        /// The maximum number of elements to read; 0 for no limit.
        pub most: u64 = 0 => at_most(_),
    }
}

/// Cursor pagination. `next` is a JSON pointer to the cursor or a header such as `header:X-Next`,
/// and `parameter` sends it back.
pub const fn cursor(parameter: &'static str, next: &'static str) -> Paging {
    Paging::new(Pages::Cursor { parameter, next })
}

/// Keyset pagination. `parameter` takes the value at the JSON pointer `property` of the last
/// element.
pub const fn after_last(parameter: &'static str, property: &'static str) -> Paging {
    Paging::new(Pages::Last {
        parameter,
        property,
    })
}

/// Page number pagination, starting at `first`.
pub const fn page_number(parameter: &'static str, first: u64) -> Paging {
    Paging::new(Pages::Number { parameter, first })
}

/// Offset pagination, starting at 0.
pub const fn offset(parameter: &'static str) -> Paging {
    offset_from(parameter, 0)
}

/// Offset pagination, starting at `first`.
pub const fn offset_from(parameter: &'static str, first: u64) -> Paging {
    Paging::new(Pages::Offset { parameter, first })
}

/// Follows the `Link` header to the next page.
pub const fn link_header() -> Paging {
    Paging::new(Pages::Link)
}

/// Follows the URL at `pointer` in the response to the next page.
pub const fn next_url(pointer: &'static str) -> Paging {
    Paging::new(Pages::Url(pointer))
}

/// No pagination: one response has all elements.
pub const fn one_page() -> Paging {
    Paging::new(Pages::Whole)
}

impl Paging {
    /// Requests `length` elements per page with this query parameter.
    pub const fn size(mut self, parameter: &'static str, length: u64) -> Self {
        self.size = Some((parameter, length));
        self
    }
}
