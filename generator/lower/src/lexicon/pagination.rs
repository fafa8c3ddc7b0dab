//! The parameters and response properties of paginated lists. Names are folded (lower case, no separators), best first.

/// Parameters for a cursor.
pub const CURSORS: &[&str] = &[
    "cursor",
    "pagecursor",
    "nextcursor",
    "pagetoken",
    "nextpagetoken",
    "nexttoken",
    "paginationtoken",
    "continuationtoken",
    "continue",
    "marker",
    "pageafter",
    "after",
    "startingafter",
    "next",
    "bookmark",
];

/// Parameters for the number of a page.
pub const PAGE_NUMBERS: &[&str] = &[
    "page",
    "pagenumber",
    "pagenum",
    "pageno",
    "pageindex",
    "currentpage",
];

/// Parameters for the position of the first element.
pub const OFFSETS: &[&str] = &[
    "offset",
    "pageoffset",
    "skip",
    "startat",
    "start",
    "startindex",
];

/// Parameters for the size of a page.
pub const PAGE_SIZES: &[&str] = &[
    "limit",
    "perpage",
    "pagesize",
    "pagelimit",
    "maxresults",
    "maxitems",
    "itemsperpage",
    "resultsperpage",
    "maxpagesize",
    "size",
    "count",
    "top",
];

/// Parameters for paging backwards.
pub const BACKWARDS: &[&str] = &["before", "pagebefore", "endingbefore", "previous"];

/// Names so common that they count only beside another pagination parameter.
pub const AMBIGUOUS: &[&str] = &["size", "top", "count", "start", "next", "skip", "marker"];

/// Parameters for the page's position, each with its possible size parameters. They are too vague to count alone.
pub const PAIRS: &[(&str, &[&str])] = &[
    ("first", &["max"]),
    ("firstresult", &["maxresults"]),
    ("skip", &["take", "top", "count"]),
    ("start", &["count", "rows", "size"]),
    ("from", &["size"]),
    ("offset", PAGE_SIZES),
    ("page", PAGE_SIZES),
    ("p", &["ps"]),
];

/// Properties by which a request selects a page of objects.
pub const SEARCH_PROPERTIES: [&str; 14] = [
    "cursor",
    "filter",
    "filters",
    "limit",
    "offset",
    "orderby",
    "page",
    "pagenumber",
    "pagesize",
    "pagetoken",
    "perpage",
    "query",
    "sort",
    "sortby",
];

/// Response properties with the next cursor.
pub const NEXT_CURSORS: &[&str] = &[
    "nextcursor",
    "nextpagetoken",
    "nextpagecursor",
    "nexttoken",
    "continuationtoken",
    "continue",
    "nextmarker",
    "endcursor",
    "next",
    "cursor",
    "after",
    "nextpage",
    "nextoffset",
];

/// Response properties with the next page's URL.
pub const NEXT_URLS: &[&str] = &[
    "next",
    "nexturl",
    "nextlink",
    "odatanextlink",
    "nextpageurl",
    "nextpageuri",
    "nexturi",
    "nextpage",
];

/// Response properties that are true before the last page.
pub const MORE_FLAGS: &[&str] = &["hasmore", "hasnext", "hasnextpage", "istruncated", "more"];

/// Response properties with the number of all elements.
pub const TOTALS: &[&str] = &[
    "total",
    "totalcount",
    "totalitems",
    "totalresults",
    "totalelements",
    "totalrecords",
    "totalentries",
];

/// Response objects that may contain the pagination properties.
pub const HOLDERS: &[&str] = &[
    "meta",
    "metadata",
    "links",
    "paging",
    "pagination",
    "page",
    "pages",
    "pageinfo",
    "responsemetadata",
    "cursors",
    "cursor",
];
