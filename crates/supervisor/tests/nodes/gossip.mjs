import { randomUUID } from "node:crypto";
import process from "node:process";
import { createInterface } from "node:readline";

/** @type {string[]} */
const known = [];

/** @param {number} count */
const below = (count) => Math.floor(Math.random() * count);

/** @param {string} value */
function learn(value) {
  if (known.includes(value)) return;
  known.push(value);
  console.log(`got ${value}`);
}

console.log(`ready ${process.pid} ${randomUUID()} ${Math.random()}`);
createInterface({ input: process.stdin }).on("line", (line) => setTimeout(learn, below(20), line));
setInterval(() => {
  console.error(`${Date.now()} ${performance.now()}`);
  if (known.length > 0) console.log(`tell ${below(1000)} ${known[below(known.length)]}`);
}, 100);
