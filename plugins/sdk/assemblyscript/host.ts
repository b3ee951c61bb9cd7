import * as abi from "./abi";
import { Field } from "./abi";
import { address, capacity, copy, grow, output, outputText, utf8 } from "./ffi";

/** The severity of a log line. */
export enum Level {
  Debug,
  Info,
  Warn,
  Error,
}

/** Writes a line to the rule's log, which operators can read. */
export function log(level: Level, line: string): void {
  const bytes = utf8(line);
  abi.host_log(level, address(bytes), bytes.byteLength);
}

/** Returns the next number from a generator that is seeded with the item and the rule's name. Capability: rand. */
export function random(): u64 {
  return u64(abi.host_rand());
}

/** Returns the event time in Unix milliseconds, which is a plugin's only clock. Capability: time. */
export function now(): i64 {
  return abi.host_now_ms();
}

/** Sliding-window counters, stored in the slot of the item's author, which other authors share. */
export namespace counter {
  /**
   * Adds delta to the counter for a number of your choice and the value of the field key. Returns its sum over the
   * window of up to 31 days, or a negative ErrorCode. Capability: counters.
   */
  export function add(id: i32, key: Field, delta: i32, windowSeconds: i32): i64 {
    return abi.host_counter_add(id, key, delta, windowSeconds);
  }
}

/** Reads a value into the output buffer, and returns its length or an error code. */
function read(key: string): i32 {
  const bytes = utf8(key);
  let length: i32;
  do length = abi.host_kv_get(address(bytes), bytes.byteLength, output(), capacity());
  while (grow(length));
  return length;
}

/**
 * The rule's key-value store. Entries are stored in the slot of the item's author, which other authors share. To store
 * one value per author, include item.id(Field.Author) in the key. Capability: kv.
 */
export namespace kv {
  export function get(key: string): string | null {
    return outputText(read(key));
  }

  export function getBytes(key: string): ArrayBuffer | null {
    const length = read(key);
    return length < 0 ? null : copy(output(), length);
  }

  /** Stores up to 4 KiB, permanently if ttlSeconds is 0. Returns 0 or a negative ErrorCode. */
  export function put(key: string, value: string, ttlSeconds: i32 = 0): i32 {
    return putBytes(key, utf8(value), ttlSeconds);
  }

  export function putBytes(key: string, value: ArrayBuffer, ttlSeconds: i32 = 0): i32 {
    const bytes = utf8(key);
    return abi.host_kv_put(address(bytes), bytes.byteLength, address(value), value.byteLength, ttlSeconds);
  }

  /** Deletes a key. Returns 0 or a negative ErrorCode. */
  export function remove(key: string): i32 {
    const bytes = utf8(key);
    return abi.host_kv_put(address(bytes), bytes.byteLength, 0, 0, 0);
  }
}
