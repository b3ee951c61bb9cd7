//! Sliding-window counters. Capability: `counters`.
//!
//! Counters are private to the rule. They are stored in the slot of the item's author, which other authors share.

use crate::{abi, ffi, ErrorCode, Field};
use core::time::Duration;

/// Adds `delta` to the counter for `namespace` and the value of the field `key`, and returns its sum over the last
/// `window`, which is rounded up to whole seconds and can be up to 31 days.
pub fn add(namespace: u32, key: Field, delta: i32, window: Duration) -> Result<u64, ErrorCode> {
    ffi::check(unsafe { abi::host_counter_add(namespace as i32, key as i32, delta.into(), ffi::seconds(window)) })
}
