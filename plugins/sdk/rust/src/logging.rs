use crate::{abi, ffi};
use core::fmt::{self, Write};

/// The severity of a log line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    Debug,
    Info,
    Warn,
    Error,
}

/// Writes a line to the rule's log, which operators can read. Native builds discard it.
pub fn log(level: Level, line: &str) {
    if cfg!(target_arch = "wasm32") {
        let (ptr, len) = ffi::input(line.as_bytes());
        unsafe { abi::host_log(level as i32, ptr, len) }
    }
}

/// Formats a log line without allocating, and truncates it to 1 KiB. See [`log!`](crate::log!).
pub fn log_fmt(level: Level, arguments: fmt::Arguments) {
    let mut line = Line { bytes: [0; 1024], len: 0 };
    let _ = line.write_fmt(arguments); // fails when the line is full
    log(level, ffi::text(&line.bytes[..line.len]));
}

/// Writes a formatted line to the rule's log: `log!(Info, "{count} links")`.
#[macro_export]
macro_rules! log {
    ($level:ident, $($format:tt)+) => {
        $crate::log_fmt($crate::Level::$level, format_args!($($format)+))
    };
}

struct Line {
    bytes: [u8; 1024],
    len: usize,
}

impl Write for Line {
    fn write_str(&mut self, s: &str) -> fmt::Result {
        for byte in s.bytes() {
            *self.bytes.get_mut(self.len).ok_or(fmt::Error)? = if byte == b'\n' { b' ' } else { byte };
            self.len += 1;
        }
        Ok(())
    }
}

/// Makes panics write their message and location to the log before they trap.
pub(crate) fn log_panics() {
    #[cfg(feature = "std")]
    std::panic::set_hook(alloc::boxed::Box::new(|info| log!(Error, "{info}")));
}

#[cfg(all(target_arch = "wasm32", not(feature = "std")))]
#[panic_handler]
fn panic(info: &core::panic::PanicInfo) -> ! {
    log!(Error, "{info}");
    core::arch::wasm32::unreachable()
}
