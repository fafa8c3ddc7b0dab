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
      type.doubts.length && [element("h2", "Questions"), type.doubts.map(doubt)],
      element("h2", "Attributes"), attributeTree(type.schema, found),
      element("h2", "Operations"),
      coverage.operations.filter(one => one.used_by.some(use => use.address === type.address)).map(operationRow),
      element("h2", "Decisions"), type.reasons.map(reason),
    ],
    type.address === selected || shown.length === 1));
}

const findings = [
  ...Object.entries(coverage.candidates).map(([name, one]) => ({
    name, kind: "not_generated",
    body: () => [one.doubts.map(doubt), element("p", prose(`\`gen review ${name}\` shows what it would do, and the line that generates it.`))],
  })),
  ...coverage.types.filter(one => one.doubts.length).map(one => ({ name: one.address, kind: "doubtful", body: () => one.doubts.map(doubt) })),
];
const review = () => findings.filter(one => admits(one.kind) && matches(one.name)).map(one =>
  disclosure([element("b", element("code", one.name)), element("span.badge.medium", one.kind.replace("_", " "))], one.body, true));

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
addEventListener("hashchange", navigate);
navigate();
