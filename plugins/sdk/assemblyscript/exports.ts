// The functions that the host calls, and replacements for the runtime's imports from "env" (see asconfig.json).

import * as abi from "./abi";
import { Level, log } from "./host";
import { Item } from "./item";
import { Json } from "./json";
import { Registered } from "./rule";

export function tk_buf(): u64 {
  // Allocating the buffer, instead of declaring it statically, keeps 64 KiB of zeros out of the module.
  return (u64(heap.alloc(abi.MAX_FRAME)) << 32) | u64(abi.MAX_FRAME);
}

export function tk_init(ptr: usize, length: usize): i32 {
  assert(Registered.evaluate != null, "no rule is registered: call register at the top level of the entry file");
  const configure = Registered.configure;
  if (!configure) return 0;
  const reason = configure(Json.parse(length ? String.UTF8.decodeUnsafe(ptr, length) : "{}"));
  if (reason === null) return 0;
  log(Level.Error, reason);
  return 1;
}

export function tk_eval(ptr: usize, _length: usize): u64 {
  const evaluate = Registered.evaluate!;
  return evaluate(new Item(ptr)).submit();
}

// The abort handler must not allocate, because it also runs when memory is exhausted.
const LINE_SIZE = 512;
const line = memory.data(LINE_SIZE);

/** Appends as much of a text as is sure to fit, and returns the new length of the line. */
function append(length: i32, text: string): i32 {
  let units = min(text.length, (LINE_SIZE - length) / 3);
  if (units > 0 && (text.charCodeAt(units - 1) & 0xfc00) == 0xd800) units--; // do not split a surrogate pair
  return length + i32(String.UTF8.encodeUnsafe(changetype<usize>(text), units, line + length));
}

/** Appends a colon and a number. */
function appendPosition(length: i32, position: u32): i32 {
  length = position < 10 ? append(length, ":") : appendPosition(length, position / 10);
  if (length < LINE_SIZE) store<u8>(line + length++, 0x30 + (position % 10));
  return length;
}

// @ts-expect-error: decorator
@global
function ticketingAbort(message: string | null = null, file: string | null = null, row: u32 = 0, col: u32 = 0): void {
  let length = 0;
  if (file !== null) length = append(appendPosition(appendPosition(append(0, file), row), col), ": ");
  length = append(length, message !== null ? message : "assertion failed");
  abi.host_log(Level.Error, i32(line), length);
  unreachable();
}

// @ts-expect-error: decorator
@global
function ticketingTrace(message: string, n: i32 = 0, a: f64 = 0, b: f64 = 0, c: f64 = 0, d: f64 = 0, e: f64 = 0): void {
  log(Level.Debug, n > 0 ? message + " " + [a, b, c, d, e].slice(0, n).join(", ") : message);
}

// @ts-expect-error: decorator
@global
function ticketingSeed(): f64 {
  throw new Error("Math.random() keeps state between items; use random() from ticketing-sdk");
}
