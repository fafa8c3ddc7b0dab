//! The usual names of the properties and headers that describe a paginated list. Each list is in order of precedence.
//!
//! ```text
//! {"items": […], "meta": {"next_cursor": "c2", "has_more": true, "total": 250}}
//!                 HOLDERS  POINTERS             MORE              TOTALS
//! ```

/// Properties by which APIs point to the next page.
pub(super) const POINTERS: &[&str] = &[
    "next",
    "next_cursor",
    "nextCursor",
    "next_page",
    "nextPage",
    "next_page_token",
    "nextPageToken",
    "next_url",
    "nextUrl",
    "next_link",
    "nextLink",
    "@odata.nextLink",
    "next_page_url",
    "nextPageUrl",
    "next_page_uri",
    "next_offset",
    "nextOffset",
    "next_marker",
    "nextMarker",
    "NextToken",
    "nextToken",
    "next_token",
    "continue",
    "continuation_token",
    "continuationToken",
];

/// Properties that are true when there is more.
pub(super) const MORE: &[&str] = &[
    "has_more",
    "hasMore",
    "has_next",
    "hasNext",
    "has_next_page",
    "hasNextPage",
    "is_truncated",
    "isTruncated",
    "IsTruncated",
];

/// Properties that say how many elements there are on all pages.
pub(super) const TOTALS: &[&str] = &[
    "total",
    "total_count",
    "totalCount",
    "total_items",
    "totalItems",
    "total_results",
    "totalResults",
    "total_elements",
    "totalElements",
    "total_records",
    "totalRecords",
    "total_entries",
    "totalEntries",
    "count",
];

/// Properties that hold the number of pages.
pub(super) const PAGE_COUNTS: &[&str] = &[
    "total_pages",
    "totalPages",
    "page_count",
    "pageCount",
    "num_pages",
    "pages",
];

/// Properties that hold the number of the last page.
pub(super) const LAST_PAGES: &[&str] = &["last_page", "lastPage"];

pub(super) const TOTAL_HEADERS: &[&str] = &[
    "x-total",
    "total-count",
    "x-wp-total",
    "x-pagination-total-count",
];

pub(super) const PAGE_COUNT_HEADERS: &[&str] = &[
    "x-total-pages",
    "x-wp-totalpages",
    "x-pagination-page-count",
];

/// Objects that hold these properties.
pub(super) const HOLDERS: &[&str] = &[
    "meta",
    "metadata",
    "links",
    "_links",
    "paging",
    "pagination",
    "page",
    "pages",
    "page_info",
    "pageInfo",
    "response_metadata",
    "cursors",
];
