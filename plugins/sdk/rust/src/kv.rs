//! The rule's key-value store. Capability: `kv`.
//!
//! Entries are stored in the slot of the item's author, which other authors share. To store one value per author,
//! include `Field::Author` in the key.

use crate::{abi, ffi, ErrorCode};
use core::time::Duration;

/// Returns the value of a key.
#[cfg(feature = "alloc")]
pub fn get(key: impl AsRef<[u8]>) -> Option<alloc::vec::Vec<u8>> {
    let (key, key_len) = ffi::input(key.as_ref());
    ffi::collect(256, |ptr, cap| unsafe { abi::host_kv_get(key, key_len, ptr, cap) }).ok()
}

/// Copies the value of a key into a buffer.
pub fn get_into(key: impl AsRef<[u8]>, buffer: &mut [u8]) -> Result<&[u8], ErrorCode> {
    let (key, key_len) = ffi::input(key.as_ref());
    ffi::fill(buffer, |ptr, cap| unsafe { abi::host_kv_get(key, key_len, ptr, cap) })
}

/// Stores up to 4 KiB under a key. The entry expires after `ttl`, rounded up to at least a second, or never.
pub fn put(key: impl AsRef<[u8]>, value: impl AsRef<[u8]>, ttl: Option<Duration>) -> Result<(), ErrorCode> {
    let ((key, key_len), (value, len)) = (ffi::input(key.as_ref()), ffi::input(value.as_ref()));
    let ttl = ttl.map_or(0, |ttl| ffi::seconds(ttl).max(1));
    ffi::check(unsafe { abi::host_kv_put(key, key_len, value, len, ttl) }).map(drop)
}

/// Deletes a key.
pub fn delete(key: impl AsRef<[u8]>) -> Result<(), ErrorCode> {
    let (key, key_len) = ffi::input(key.as_ref());
    ffi::check(unsafe { abi::host_kv_put(key, key_len, 0, 0, 0) }).map(drop)
}
