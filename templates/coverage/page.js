"use strict";
const coverage = JSON.parse(document.getElementById("coverage").textContent);
const [search, filter, content] = ["search", "filter", "content"].map(id => document.getElementById(id));
const STATUSES = ["used", "ignored", "unused"];

// Strings become text nodes, so nothing in a document is ever read as markup.
function element(selector, ...children) {
  const [tag, ...classes] = selector.split(".");
  const node = document.createElement(tag);
  node.classList.add(...classes);
  node.append(...children.flat(Infinity).filter(Boolean));
  return node;
}
const prose = text => text.split("`").map((part, index) => index % 2 ? element("code", part) : part);
const badge = word => element(`span.badge.${word}`, word);
const link = (href, ...children) => Object.assign(element("a", children), { href });
const matches = (...texts) => texts.join(" ").toLowerCase().includes(search.value.trim().toLowerCase());
const admits = (...words) => !filter.value || words.includes(filter.value);
const reason = ({ rule, because }) => element("p", element("code.faint", rule), " ", prose(because));
const doubt = one => [reason(one), (one.alternatives ?? []).map(line => element("p", "→ ", element("code", line)))];

// The body is built on first opening: a large provider has too many attributes to build at once.
function disclosure(summary, body, open) {
  const node = element("details", element("summary", summary));
  const fill = () => node.open && node.children.length === 1 && node.append(element("div", body()));
  node.open = Boolean(open);
  node.addEventListener("toggle", fill);
  fill();
  return node;
}

function bar(counts) {
  return element("span.bar", STATUSES.map(status => {
    const part = element(`span.${status}`);
    part.style.flexGrow = counts[status];
    return part;
  }));
}

function operationRow(operation) {
  const uses = operation.used_by.map(({ role, address }) =>
    element("div", `${role} of `, link(`#types/${address}`, element("code", address))));
  return element("div.row",
    element("div", element("code", element("b", operation.method), " ", operation.path), element("div.faint", operation.summary)),
    element("div", operation.status === "used" ? uses : [badge(operation.status), " ", prose(operation.reason)]));
}

function operations() {
  const shown = coverage.operations.filter(one =>
    admits(one.status) && matches(one.method, one.path, one.summary, one.tag, one.used_by.map(use => use.address)));
  return Object.entries(coverage.tags).map(([tag, counts]) => {
    const own = shown.filter(one => one.tag === tag);
    const share = `${counts.used} of ${counts.used + counts.ignored + counts.unused} used`;
    return own.length && disclosure(
      [element("b", tag), element("span.faint", share), bar(counts)], () => own.map(operationRow), shown.length <= 150);
  });
}

function attributeTree(schema, found) {
  return (coverage.schemas[schema] ?? []).map(one => disclosure(
    [
      element(search.value && matches(one.name) ? "mark" : "b", element("code", one.name)),
      element("code.faint", one.type), one.presence, one.marks.map(mark => element("span.badge.faint", mark)),
    ],
    () => [one.reasons.map(reason), attributeTree(one.schema, found)],
    search.value.length > 3 && found[one.schema]));
}

function types(selected) {
  // A schema comes after those nested in it.
  const found = [];
  for (const schema of coverage.schemas) found.push(schema.some(one => matches(one.name) || found[one.schema]));
  const shown = coverage.types.filter(one => admits(one.mode, one.confidence) && (matches(one.address) || found[one.schema]));
  return shown.map(type => disclosure(
    [element("b", element("code", type.address)), element("span.faint", type.mode.replace("_", " ")), type.confidence && badge(type.confidence)],
    () => [
      sheetOf(type.address) && element("div.steps", link(`#sheets/${type.address}`, "Its sheet"), sheetBadges(sheetOf(type.address))),
      type.doubts.length && [element("h2", "Questions"), type.doubts.map(doubt)],
      element("h2", "Attributes"), attributeTree(type.schema, found),
      element("h2", "Operations"),
      coverage.operations.filter(one => one.used_by.some(use => use.address === type.address)).map(operationRow),
      element("h2", "Decisions"), type.reasons.map(reason),
    ],
    type.address === selected || shown.length === 1));
}

const providerSheet = coverage.sheets?.find(sheet => sheet.kind === "provider");
const providerQuestions = providerSheet?.questions.filter(entry => !entry.resources.length) ?? [];
const findings = [
  ...providerQuestions.map(entry => ({ name: "provider", kind: "doubtful", body: () => question(entry) })),
  ...Object.entries(coverage.candidates).map(([name, one]) => ({
    name, kind: "not_generated",
    body: () => [one.doubts.map(doubt), element("p", prose(`\`gen review ${name}\` shows what it would do, and the line that generates it.`))],
  })),
  ...coverage.types.filter(one => one.doubts.length).map(one => ({ name: one.address, kind: "doubtful", body: () => one.doubts.map(doubt) })),
];
const review = () => findings.filter(one => admits(one.kind) && matches(one.name)).map(one =>
  disclosure([element("b", element("code", one.name)), element("span.badge.medium", one.kind.replace("_", " "))], one.body, true));

const REVIEW_STATES = { reviewed: "reviewed", changed: "changed since its review", unreviewed: "not reviewed" };
const allSheets = coverage.sheets ?? [];
const sheetOf = address => allSheets.find(sheet => sheet.name === address);
const counted = (number, noun) => `${number} ${noun}${number === 1 ? "" : "s"}`;
const sheetBadges = sheet => [
  element(`span.badge.${sheet.state}`, REVIEW_STATES[sheet.state]),
  sheet.proven && element("span.badge.passed", "proven on a real server"),
  sheet.questions.length && element("span.badge.medium", counted(sheet.questions.length, "question")),
];

function table(headings, rows) {
  const heading = (scope, ...children) => Object.assign(element("th", children), { scope });
  const line = ([first, ...cells]) => element("tr", heading("row", first), cells.map(cell => element("td", cell)));
  return rows.length && element("table",
    element("thead", element("tr", headings.map(text => heading("col", text)))),
    element("tbody", rows.map(line)));
}

function quotation({ source, sentences }) {
  const SHOWN = 3;
  const rest = sentences.slice(SHOWN);
  return sentences.length && element("blockquote",
    source && element("span.faint", `${source}: `), prose(sentences.slice(0, SHOWN).join(" ")),
    rest.length && disclosure(element("span.faint", counted(rest.length, "more sentence")), () => prose(rest.join(" "))));
}

// As `heading` in the review's row.rs.
const HEADINGS = {
  find: "lookup", gone: "deleted", states: "status", import: "import ID", unread: "drift", unsent: "not sent",
  dropped: "omitted", shared: "overlap", scheme: "security", scope: "argument", other: "other types",
};

function decisionCells(row) {
  const isAttribute = row.label === "attribute";
  const target = row.label === "resource" && sheetOf(row.subject);
  return [
    isAttribute ? element("code", row.subject) : HEADINGS[row.label] ?? row.label,
    [
      element("div", target ? link(`#sheets/${target.name}`, row.text) : prose(row.text)),
      row.details.length && element("ul", row.details.map(detail => element("li", prose(detail)))),
    ],
    [row.title && element("blockquote", element("b", row.title)), row.quotes.map(quotation)],
  ];
}

function changeCells(change) {
  const isReworded = change.before !== change.now;
  const fieldValue = value => value === null || value === undefined ? "(default)" : JSON.stringify(value);
  const side = (key, sentences) => [
    element("div", prose(change[key] ?? "(absent)")),
    (change.fields ?? []).map(field => element("div", element("code.faint", `${field.field}: ${fieldValue(field[key])}`))),
    quotation({ sentences }),
  ];
  const causes = [
    change.schema && "The document gives it another type, requirement or value.",
    change.decision && !isReworded && !change.fields && "A member, or a value that is not printed, is decided otherwise.",
  ];
  return [
    change.row,
    side("before", change.removed_sentences),
    [side("now", change.added_sentences), causes.filter(Boolean).map(cause => element("p.faint", cause))],
  ];
}

const question = ({ id, message, repair, dismissal }) =>
  element("div.question", reason({ rule: id, because: message }), repair.map(line => labelled("Repair", line)), labelled("Dismiss", dismissal));

function sheetBody(sheet) {
  const decisions = (title, rows) => table([title, "The provider", "The document"], rows.map(decisionCells));
  return [
    table(["Changed", "As accepted", "Now"], sheet.changes.map(changeCells)),
    sheet.questions.map(question),
    decisions("Topic", sheet.rows.filter(row => row.label !== "attribute")),
    decisions("Attribute", sheet.rows.filter(row => row.label === "attribute")),
  ];
}

function sheets(selected) {
  const isFound = row => matches(row.subject, row.text, row.title, ...row.details, ...row.quotes.flatMap(quote => quote.sentences));
  const shown = allSheets.filter(sheet => admits(sheet.state, sheet.kind) && (matches(sheet.name) || sheet.rows.some(isFound)));
  return shown.map(sheet => disclosure(
    [element("b", element("code", sheet.name)), element("span.faint", sheet.kind.replace("_", " ")), sheetBadges(sheet)],
    () => sheetBody(sheet),
    sheet.name === selected || shown.length === 1));
}

function reviewTotal() {
  const count = state => allSheets.filter(sheet => sheet.state === state).length;
  const states = Object.entries(REVIEW_STATES).map(([state, text]) => element(`span.${state}`, element("b", `${count(state)}`), ` ${text}`));
  return element("p", element("span", "Sheets:"), states);
}

const STEPS = ["create", "plan", "update", "remove", "rename", "reference", "import", "drift", "data_source", "list", "destroy", "disappears"];
const FAULTS = { document: "fault of the document", values: "needs other values", server: "refused by the server", parent: "fault of a parent", gen: "limit of gen" };
const problems = result => STEPS.flatMap(step => (result.steps[step]?.failed ?? []).map(one => ({ step, ...one })));
const verdict = result => result.verdict;
const labelled = (label, text) => text && element("p", element("span.faint", `${label} `), element("code", text));
const entry = (label, one) => labelled(label, one.evidence ? `${one.line}  # ${one.evidence}` : one.line);

function stepBadge(step, result) {
  const state = result === "passed" ? "passed" : result?.failed ? "failed" : "skipped";
  const title = result?.not_applicable ?? (result ? state : "not reached");
  return Object.assign(element(`span.badge.${state}`, { passed: "✓ ", failed: "✗ ", skipped: "– " }[state], step.replace("_", " ")), { title });
}

function liveResult([name, result]) {
  const problem = one => [
    element("h2", `${one.step.replace("_", " ")}: ${FAULTS[one.fault]}`), element("p", prose(one.detail)),
    labelled("Request", one.request), labelled("Response", one.response),
    one.suggestion.map(line => entry("Mapping", line)), labelled("Override", one.override),
  ];
  const notes = [result.skipped, ...result.notes, ...Object.entries(result.unverified).map(([name, why]) => `\`${name}\` was not verified: ${why}`)];
  return disclosure([element("b", element("code", name)), badge(verdict(result))], () => [
    !result.skipped && element("div.steps", STEPS.map(step => stepBadge(step, result.steps[step]))),
    problems(result).map(problem), notes.filter(Boolean).map(note => element("p.faint", prose(note))),
  ], true);
}

function live() {
  const { url, passed, incomplete, failed, skipped, stopped, fixes, leftovers, resources } = coverage.live;
  const order = result => ["failed", "incomplete", "passed", "skipped"].indexOf(verdict(result));
  const shown = Object.entries(resources).filter(([name, result]) => admits(verdict(result)) && matches(name));
  return [
    element("p", `${passed} passed, ${incomplete} incomplete, ${failed} failed and ${skipped} skipped at `, element("code", url)),
    stopped && element("p.failed", "Stopped: ", prose(stopped)),
    leftovers.length && disclosure(element("b.failed", "Left on the server"), () => leftovers.map(one => labelled(one.type_name, `${one.path}: ${one.reason}`)), true),
    fixes.length && disclosure(element("b", "Added to the mapping"), () => fixes.map(one => entry("+", one)), true),
    ...shown.sort(([, a], [, b]) => order(a) - order(b)).map(liveResult),
  ];
}

const views = [
  ...coverage.live ? [{ name: "live", title: `Live test ${Object.keys(coverage.live.resources).length}`, filters: ["passed", "incomplete", "failed", "skipped"], rows: live }] : [],
  { name: "operations", title: `Operations ${coverage.operations.length}`, filters: STATUSES, rows: operations },
  { name: "types", title: `Types ${coverage.types.length}`, filters: ["resource", "data_source", "action", "ephemeral_resource", "high", "medium", "low"], rows: types },
  ...coverage.sheets ? [{ name: "sheets", title: `Sheets ${coverage.sheets.length}`, filters: [...Object.keys(REVIEW_STATES), ...new Set(allSheets.map(sheet => sheet.kind))], rows: sheets }] : [],
  { name: "review", title: `Questions ${findings.length}`, filters: ["not_generated", "doubtful"], rows: review },
];

function navigate() {
  const [name, selected] = location.hash.slice(1).split("/");
  const view = views.find(one => one.name === name) ?? views[0];
  document.getElementById("views").replaceChildren(...views.map(one =>
    Object.assign(link(`#${one.name}`, one.title), { ariaCurrent: one === view ? "page" : null })));
  filter.replaceChildren(new Option("all", ""), ...view.filters.map(word => new Option(word.replace("_", " "), word)));
  if (selected) search.value = "";
  const draw = () => {
    const rows = view.rows(selected).filter(Boolean);
    content.replaceChildren(...rows.length ? rows : [element("p.faint", "Nothing here.")]);
  };
  search.oninput = filter.onchange = draw;
  draw();
  if (selected) content.querySelector("details[open]")?.scrollIntoView();
}

document.getElementById("total").append(
  bar(coverage.total),
  element("p", element("span", "Operations:"), STATUSES.map(status => element(`span.${status}`, element("b", `${coverage.total[status]}`), ` ${status}`))));
if (allSheets.length) document.getElementById("total").append(reviewTotal());
addEventListener("hashchange", navigate);
navigate();
