//! The Rust SDK for ticketing's moderation plugins.
//!
//! A plugin is a `cdylib` for `wasm32-unknown-unknown` that exports one rule with [`export_rule!`]:
//!
//! ```
//! use ticketing_sdk::{export_rule, Field, Item, Verdict};
//!
//! fn evaluate(item: &Item) -> Verdict {
//!     match item.find(0, Field::Text) {
//!         Some(_) => Verdict::hold("A moderator will review this.").label("listed"),
//!         None => Verdict::none(),
//!     }
//! }
//!
//! export_rule!(fn evaluate);
//! ```
//!
//! A rule that has settings implements [`Rule`]. Panics are written to the rule's log, so every manifest must declare
//! the capability `log`. Functions that need another capability say so.
//!
//! With `default-features = false` the crate is `no_std` and never allocates. Each function that returns a `String` or
//! a `Vec` has a counterpart, ending in `_into`, that fills a buffer.
//!
//! The crate also compiles for your own machine, so `cargo test` can run the parts of a plugin that do not call the
//! host. Golden tests (`ticketing plugin test`) run the whole plugin.

#![no_std]

#[cfg(feature = "alloc")]
extern crate alloc;
#[cfg(feature = "std")]
extern crate std;

/// Declares the host functions. In native builds, they are stubs that panic.
macro_rules! imports {
    ($module:literal; $($import:literal fn $name:ident($($arg:ident: $type:ty),*) $(-> $result:ty)?;)*) => {
        #[cfg(target_arch = "wasm32")]
        #[link(wasm_import_module = $module)]
        extern "C" {
            $(#[link_name = $import] pub fn $name($($arg: $type),*) $(-> $result)?;)*
        }
        $(
            #[cfg(not(target_arch = "wasm32"))]
            pub unsafe fn $name($(_: $type),*) $(-> $result)? {
                panic!(concat!("the host function ", $import, " is only available in WebAssembly"))
            }
        )*
    };
}

mod abi;
mod ffi;
#[cfg(feature = "alloc")]
mod image;
mod item;
mod json;
mod logging;
mod search;
mod verdict;

pub mod counter;
#[doc(hidden)]
pub mod export;
pub mod kv;
pub mod moderation;

pub use abi::{Action, ErrorCode, Field, Form, Kind};
pub use export::Rule;
#[cfg(feature = "alloc")]
pub use image::{Image, ImageMatch};
pub use item::Item;
pub use json::Json;
pub use logging::{log, log_fmt, Level};
pub use search::Match;
pub use verdict::{Text, Verdict};

/// Returns the next number from a generator that is seeded with the item and the rule's name. Capability: `rand`.
pub fn random() -> u64 {
    unsafe { abi::host_rand() as u64 }
}

/// Returns the event time in Unix milliseconds, which is a plugin's only clock. Capability: `time`.
pub fn now_ms() -> i64 {
    unsafe { abi::host_now_ms() }
}
