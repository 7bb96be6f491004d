// All nodes in JavaScript share the built-in objects of one worker or process. This freezes them, so that nodes can pass no
// values through them. That cannot be undone, so only the recorder of a check does it.

/** The globals that code can still use afterwards. */
const STANDARD = new Set(
  `AggregateError Array ArrayBuffer Atomics BigInt BigInt64Array BigUint64Array Boolean DOMException DataView Date Error
  EvalError Float16Array Float32Array Float64Array Function Infinity Int16Array Int32Array Int8Array Intl Iterator JSON
  Map Math NaN Number Object Promise Proxy RangeError ReferenceError Reflect RegExp Set SharedArrayBuffer String
  SuppressedError Symbol SyntaxError TextDecoder TextEncoder TypeError URIError Uint16Array Uint32Array Uint8Array
  Uint8ClampedArray WeakMap WeakSet atob btoa decodeURI decodeURIComponent encodeURI encodeURIComponent escape eval
  isFinite isNaN parseFloat parseInt structuredClone undefined unescape`.split(/\s+/),
);
/** What browsers have and Node 26 lacks. No check has these, so the page and the grader agree. */
const NOT_IN_NODE = `Intl.Locale.prototype.variants Intl.v8BreakIterator Iterator.prototype.includes
  Iterator.prototype.join Iterator.zip Iterator.zipKeyed Math.sumPrecise`.split(/\s+/);
const FUNCTION_KINDS = [function () {}, function* () {}, async function () {}, async function* () {}];
/** Such as `Array.prototype.last =`. */
const ADDITION =
  /\b(?:Array|JSON|Map|Number|Object|Set|String)(?:\.prototype)?\.\w+(?=\s*(?:\?\?|\|\|)?=(?!=))/g;
const NO_EVAL = "a check runs no code from a string";

/** The constructor `Function`, which still works after the freeze. */
export const RealFunction = Function;

/** The additions that nodes can make, or null before the freeze. @type {string[] | null} */
let prepared = null;
/** The values that the running node has added, by their full names. @type {Map<string, unknown> | null} */
let added = null;

export const areFrozen = () => prepared !== null;

/** Shows one node's additions, or none. @param {typeof added} values */
export const useAdditions = (values) => void (added = values);

/**
 * Freezes the built-in objects. Each node gets its own value of each property that the code plainly adds to them.
 * Returns false if an earlier freeze has left no place for such a property.
 * @param {string} code
 */
export function freezeBuiltIns(code) {
  const additions = code.match(ADDITION) ?? [];
  if (prepared) return additions.every((name) => prepared?.includes(name));
  prepared = additions;
  for (const name of NOT_IN_NODE) Reflect.deleteProperty(...placeOf(name));
  // It leads to the prototypes of `Temporal`, which are not frozen.
  Reflect.deleteProperty(Date.prototype, "toTemporalInstant");
  additions.forEach(prepareAddition);
  disableEval();
  // Properties such as `RegExp.$1` hold the last match of any node.
  for (const name of Object.getOwnPropertyNames(RegExp))
    if (Object.getOwnPropertyDescriptor(RegExp, name)?.get) Reflect.deleteProperty(RegExp, name);
  const named = [...STANDARD].map((name) => {
    const value = Reflect.get(globalThis, name);
    Object.defineProperty(globalThis, name, { value, writable: false, configurable: false });
    return value;
  });
  const errors = named.filter((value) => value?.prototype instanceof Error);
  const inherited = [Object, Function, Error, ...errors].flatMap(({ prototype }) =>
    allowOverrides(prototype),
  );
  freezeAll([...named, ...inherited, ...unnamedKinds()]);
  return true;
}

/** The host's globals that some code mentions. After the freeze, each node gets variables in their place. @param {string} code */
export function hostGlobalsIn(code) {
  const unescaped = code.replaceAll(/\\u(?:([\da-f]{4})|\{([\da-f]+)\})/gi, (_, short, long) =>
    String.fromCharCode(parseInt(short ?? long, 16)),
  );
  const words = new Set(unescaped.match(/[a-z_$][\w$]*/gi));
  return [...words].filter((word) => word in globalThis && !STANDARD.has(word));
}

/** @param {string} fullName @returns {[owner: object, name: string]} */
function placeOf(fullName) {
  const path = fullName.split(".");
  const name = /** @type {string} */ (path.pop());
  return [path.reduce((object, part) => Reflect.get(object, part), globalThis), name];
}

/** @param {string} fullName */
function prepareAddition(fullName) {
  const [owner, name] = placeOf(fullName);
  if (name in owner) return;
  Object.defineProperty(owner, name, {
    get: () => added?.get(fullName),
    set(value) {
      if (this === owner) added?.set(fullName, value);
      else defineOwn(this, name, value);
    },
  });
}

/** Code from a string would run outside the node's scope, and reach the global object. */
function disableEval() {
  const refusing = () =>
    function () {
      throw new EvalError(NO_EVAL);
    };
  for (const prototype of FUNCTION_KINDS.map(Object.getPrototypeOf))
    Object.defineProperty(prototype, "constructor", { value: Object.assign(refusing(), { prototype }) });
  Object.assign(globalThis, { Function: RealFunction.prototype.constructor, eval: refusing() });
}

/**
 * A frozen prototype would refuse `error.name = …` and `counts["constructor"] = …`. Setters allow them again.
 * Returns the values that are now behind getters.
 * @param {object} prototype
 */
function allowOverrides(prototype) {
  const properties = Object.entries(Object.getOwnPropertyDescriptors(prototype));
  return properties.map(([name, { value, writable }]) => {
    if (writable)
      Object.defineProperty(prototype, name, {
        get: () => value,
        set(own) {
          defineOwn(this, name, own);
        },
      });
    return value;
  });
}

/** @param {object} object @param {string} name @param {unknown} value */
const defineOwn = (object, name, value) =>
  Object.defineProperty(object, name, { value, writable: true, enumerable: true, configurable: true });

/** Objects whose prototypes no global leads to. Older engines lack some of them. */
function unnamedKinds() {
  const segments = Intl.Segmenter ? new Intl.Segmenter().segment("") : [];
  const iterators = [[], "", new Map(), new Set(), segments].map((each) => each[Symbol.iterator]());
  const wrapped = Reflect.get(globalThis, "Iterator")?.from({ next() {} });
  return [...FUNCTION_KINDS, ...iterators, segments, "".matchAll(/./g), wrapped, wrapped?.drop(0)];
}

/** @param {unknown[]} roots */
function freezeAll(roots) {
  const found = new Set(roots);
  for (const object of found) {
    if (!object || (typeof object !== "object" && typeof object !== "function")) continue;
    found.add(Object.getPrototypeOf(Object.freeze(object)));
    for (const key of Reflect.ownKeys(object)) {
      const { value, get, set } = Object.getOwnPropertyDescriptor(object, key) ?? {};
      found.add(value).add(get).add(set);
    }
  }
}
