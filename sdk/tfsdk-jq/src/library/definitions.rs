//! The functions that are written in jq. Some replace one of `jaq-core` that differs from jq's.

pub(super) const DEFINITIONS: &str = r#"
def values: select(. != null);
def nulls: select(. == null);
def booleans: select(type == "boolean");
def numbers: select(type == "number");
def strings: select(type == "string");
def arrays: select(type == "array");
def objects: select(type == "object");
def iterables: select(type | . == "array" or . == "object");
def scalars: select(type | . != "array" and . != "object");

def abs: if . < 0 then -. else . end;

def add(f): [f] | _add;
def add: add(.[]);
def sort_by(f): _sort_by(map([f]));
def sort: _sort_by(.);
def group_by(f): _group_by(map([f]));
def unique_by(f): [group_by(f)[] | .[0]];
def unique: [_group_by(.)[] | .[0]];
def min_by(f): sort_by(f) | .[0];
def max_by(f): sort_by(f) | .[-1];
def min: sort | .[0];
def max: sort | .[-1];
def keys: keys_unsorted | sort;
def flatten($depth): [.[] | if type == "array" and $depth > 0 then flatten($depth - 1)[] else . end];
def flatten: flatten(1000);
def transpose: [range(map(length) | max // 0) as $index | map(.[$index])];
def in(whole): . as $key | whole | has($key);
def inside(whole): . as $part | whole | contains($part);
def index($part): indices($part) | .[0];
def rindex($part): indices($part) | .[-1];
def IN(source): . as $value | any(source; . == $value);
def IN(source; candidates): any(source; IN(candidates));
def INDEX(source; key): reduce source as $row ({}; .[$row | key | tostring] = $row);
def INDEX(key): INDEX(.[]; key);

def from_entries: [.[]] | _from_entries;
def with_entries(f): to_entries | map(f) | from_entries;
# Without `first`, `reduce` would keep every earlier value in case the update has a second result.
def delpaths($paths): reduce ($paths | unique | reverse[]) as $path (.;
  first(if first(getpath($path[:-1])) == null then . else getpath($path) |= empty end));
def del(f): delpaths([path(f)]);
def pick(f): . as $whole | reduce path(f) as $path (null; setpath($path; first($whole | getpath($path))));
def leaf_paths: paths(scalars);

def join($separator): [.[]] | _join($separator);
def split($separator): _string / ($separator | _string);
def ltrimstr($start): if type == "string" and startswith($start) then .[$start | length:] else . end;
def rtrimstr($ending): if type == "string" and endswith($ending) then .[:length - ($ending | length)] else . end;
def trim: ltrim | rtrim;
def @text: tostring;
def @json: tojson;
def todate: strftime("%Y-%m-%dT%H:%M:%SZ");
def todateiso8601: todate;
def fromdateiso8601: fromdate;

def match($pattern; $flags): _matches($pattern; $flags)[];
def match($pattern): match($pattern; null);
def test($pattern): test($pattern; null);
def capture($pattern; $flags): _cut($pattern; $flags)[1][];
def capture($pattern): capture($pattern; null);
def scan($pattern; $flags):
  match($pattern; "g" + $flags) | if .captures == [] then .string else [.captures[].string] end;
def scan($pattern): scan($pattern; null);
def split($pattern; $flags): _cut($pattern; "g" + $flags)[0];
def splits($pattern; $flags): split($pattern; $flags)[];
def splits($pattern): splits($pattern; null);
def sub($pattern; replacement; $flags):
  _cut($pattern; $flags) as [$gaps, $groups] | [$groups[] | [replacement]] | _splice($gaps)[];
def sub($pattern; replacement): sub($pattern; replacement; null);
def gsub($pattern; replacement; $flags): sub($pattern; replacement; "g" + $flags);
def gsub($pattern; replacement): sub($pattern; replacement; "g");
"#;
