// Buffers for passing values to and from host functions.

let scratch = new ArrayBuffer(1024);

/** The address of the buffer that receives values from the host. Its contents last until the next host call. */
export function output(): i32 {
  return changetype<i32>(scratch);
}

export function capacity(): i32 {
  return scratch.byteLength;
}

/** Grows the output buffer if a value did not fit, and reports whether the host call must be repeated. */
export function grow(length: i32): bool {
  if (length <= scratch.byteLength) return false;
  scratch = new ArrayBuffer(length);
  return true;
}

/** Decodes the output buffer. Returns null if length is an error code. */
export function outputText(length: i32): string | null {
  return length < 0 ? null : String.UTF8.decodeUnsafe(output(), length);
}

/** Encodes a string as UTF-8, replacing unpaired surrogates. */
export function utf8(text: string): ArrayBuffer {
  return String.UTF8.encode(text, false, String.UTF8.ErrorMode.REPLACE);
}

/** Returns the address of a buffer. The caller must keep the buffer in a variable, so that it is not collected. */
export function address(buffer: ArrayBuffer): i32 {
  return changetype<i32>(buffer);
}

export function copy(ptr: usize, length: i32): ArrayBuffer {
  const buffer = new ArrayBuffer(length);
  memory.copy(changetype<usize>(buffer), ptr, length);
  return buffer;
}
