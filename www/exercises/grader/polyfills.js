// Gives Node 20 the built-ins that the page's browser has, so that code which is done there passes here.
// runtime/built-ins.js takes the remaining ones from the page. core-js/stable would replace JSON's functions with slow ones.

import { createRequire } from "node:module";

const MODULES =
  `array.from-async array-buffer.detached array-buffer.transfer array-buffer.transfer-to-fixed-length
  data-view.get-float16 data-view.set-float16 error.is-error iterator.constructor iterator.concat iterator.drop
  iterator.every iterator.filter iterator.find iterator.flat-map iterator.for-each iterator.from iterator.includes
  iterator.join iterator.map iterator.reduce iterator.some iterator.take iterator.to-array iterator.zip
  iterator.zip-keyed map.get-or-insert map.get-or-insert-computed map.group-by math.f16round math.sum-precise
  object.group-by promise.try promise.with-resolvers regexp.escape set.difference.v2 set.intersection.v2
  set.is-disjoint-from.v2 set.is-subset-of.v2 set.is-superset-of.v2 set.symmetric-difference.v2 set.union.v2
  suppressed-error.constructor uint8-array.from-base64 uint8-array.from-hex uint8-array.set-from-base64
  uint8-array.set-from-hex uint8-array.to-base64 uint8-array.to-hex weak-map.get-or-insert
  weak-map.get-or-insert-computed`.split(/\s+/);

export function addBuiltIns() {
  const require = createRequire(import.meta.url);
  for (const name of MODULES) require(`core-js/modules/es.${name}.js`);
}
