//! The implementation of `export_rule!`. Only [`Rule`] is public API.

use crate::{abi, ffi, log, logging, Item, Json, Level, Text, Verdict};
use core::cell::UnsafeCell;

/// A rule with settings. Export it with [`export_rule!`](crate::export_rule!).
pub trait Rule: Sized {
    /// Creates the rule from its configuration, which the host has validated against the manifest's schema. An error
    /// rejects the configuration, and the operator sees its text. Only logging works here, no other host function.
    fn new(config: Json) -> Result<Self, Text>;

    /// Evaluates a post or comment. The verdict must not depend on earlier calls, except through counters and the
    /// key-value store, because decisions are replayed on fresh instances.
    fn evaluate(&self, item: &Item) -> Verdict;
}

/// The state of a plugin instance.
pub struct Instance<R>(UnsafeCell<Option<R>>);

// SAFETY: plugins have no threads, and the methods that touch the rule are unsafe.
unsafe impl<R> Sync for Instance<R> {}

/// The buffer in which the host passes the configuration and the frames.
static mut INPUT: [u8; abi::MAX_FRAME] = [0; abi::MAX_FRAME];

/// Implements `tk_buf`.
#[allow(unused_unsafe)] // Rust before 1.82 requires the block
pub fn buffer() -> u64 {
    let address = unsafe { core::ptr::addr_of_mut!(INPUT) } as usize;
    ((address as u64) << 32) | abi::MAX_FRAME as u64
}

impl<R: Rule> Instance<R> {
    pub const fn empty() -> Self {
        Instance(UnsafeCell::new(None))
    }

    /// Implements `tk_init`.
    ///
    /// # Safety
    ///
    /// Only the host may call this, with the address and the length of its input.
    pub unsafe fn init(&self, ptr: *const u8, len: usize) -> i32 {
        logging::log_panics();
        match R::new(Json::new(ffi::text(core::slice::from_raw_parts(ptr, len)))) {
            Ok(rule) => {
                *self.0.get() = Some(rule);
                0
            }
            Err(reason) => {
                log(Level::Error, reason.as_ref());
                1
            }
        }
    }

    /// Implements `tk_eval`.
    ///
    /// # Safety
    ///
    /// Only the host may call this, with the address and the length of its input.
    pub unsafe fn eval(&self, ptr: *const u8, len: usize) -> u64 {
        let rule = (*self.0.get()).as_ref().expect("the host calls tk_init first");
        rule.evaluate(&Item::new(core::slice::from_raw_parts(ptr, len))).submit()
    }
}

/// Exports the plugin's rule to the host. Use it once in a crate.
///
/// `export_rule!(MyRule)` exports a type that implements [`Rule`]. `export_rule!(fn evaluate)` exports a
/// `fn(&Item) -> Verdict`, for a rule without settings.
#[macro_export]
macro_rules! export_rule {
    (fn $function:path) => {
        const _: () = {
            struct FunctionRule;
            impl $crate::Rule for FunctionRule {
                fn new(_: $crate::Json) -> ::core::result::Result<Self, $crate::Text> {
                    Ok(FunctionRule)
                }
                fn evaluate(&self, item: &$crate::Item) -> $crate::Verdict {
                    $function(item)
                }
            }
            $crate::export_rule!(FunctionRule);
        };
    };
    ($rule:ty) => {
        const _: () = {
            static INSTANCE: $crate::export::Instance<$rule> = $crate::export::Instance::empty();
            #[no_mangle]
            extern "C" fn tk_buf() -> u64 {
                $crate::export::buffer()
            }
            #[no_mangle]
            unsafe extern "C" fn tk_init(ptr: *const u8, len: usize) -> i32 {
                INSTANCE.init(ptr, len)
            }
            #[no_mangle]
            unsafe extern "C" fn tk_eval(ptr: *const u8, len: usize) -> u64 {
                INSTANCE.eval(ptr, len)
            }
        };
    };
}
