//! Conversions between Rust values and the integers that host functions use.
//!
//! Calling a host function is sound if each pointer and length that it receives describes a live slice, and a mutable
//! one where the host writes. All callers get them from `input` and `fill`.

use crate::ErrorCode;
#[cfg(feature = "alloc")]
use alloc::{string::String, vec::Vec};
use core::{fmt, time::Duration};

impl fmt::Display for ErrorCode {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

#[cfg(feature = "std")]
impl std::error::Error for ErrorCode {}

/// Converts a negative result to its error.
pub fn check(result: impl Into<i64>) -> Result<u64, ErrorCode> {
    use ErrorCode::*;
    let result = result.into();
    u64::try_from(result).map_err(|_| {
        let known = [NotFound, Denied, LimitExceeded, InvalidArgument, TooLarge];
        known.into_iter().find(|&code| code as i64 == result).unwrap_or(Unavailable)
    })
}

/// Returns the pointer and length of bytes that the host reads.
pub fn input(bytes: &[u8]) -> (i32, i32) {
    (bytes.as_ptr() as i32, bytes.len() as i32)
}

/// Calls a host function that returns a value's length, and copies the value only if it fits.
pub fn fill(buffer: &mut [u8], call: impl FnOnce(i32, i32) -> i32) -> Result<&[u8], ErrorCode> {
    let len = check(call(buffer.as_mut_ptr() as i32, buffer.len() as i32))?;
    buffer.get(..len as usize).ok_or(ErrorCode::TooLarge)
}

/// Like `fill`, but allocates the buffer, and repeats the call if `capacity` was too small.
#[cfg(feature = "alloc")]
pub fn collect(capacity: usize, mut call: impl FnMut(i32, i32) -> i32) -> Result<Vec<u8>, ErrorCode> {
    let mut buffer = Vec::<u8>::with_capacity(capacity);
    loop {
        let len = check(call(buffer.as_mut_ptr() as i32, buffer.capacity() as i32))? as usize;
        if len <= buffer.capacity() {
            // SAFETY: the value fit, so the host has written `len` bytes.
            unsafe { buffer.set_len(len) };
            return Ok(buffer);
        }
        buffer.reserve_exact(len);
    }
}

/// Returns the longest prefix that is valid UTF-8. For text from the host, that is all of it.
pub fn text(bytes: &[u8]) -> &str {
    core::str::from_utf8(bytes).unwrap_or_else(|error| text(&bytes[..error.valid_up_to()]))
}

#[cfg(feature = "alloc")]
pub fn string(bytes: Vec<u8>) -> String {
    String::from_utf8(bytes).unwrap_or_else(|error| text(error.as_bytes()).into())
}

/// Returns at most `max` bytes of a string, without splitting a character.
pub fn truncate(s: &str, max: usize) -> &str {
    (0..=max.min(s.len())).rev().find_map(|end| s.get(..end)).unwrap_or_default()
}

/// Rounds up to whole seconds.
pub fn seconds(duration: Duration) -> i32 {
    let seconds = duration.as_secs().saturating_add(u64::from(duration.subsec_nanos() > 0));
    i32::try_from(seconds).unwrap_or(i32::MAX)
}
