# clang-diagnostic-* are the compiler's warnings. Two checks are off: one reports most functions with two integer
# parameters, and the other asks for memcpy_s and the rest of C11's Annex K, which our targets do not have.
Checks: >
  clang-diagnostic-*,
  clang-analyzer-*,
  bugprone-*,
  cert-*,
  misc-redundant-expression,
  performance-*,
  readability-misleading-indentation,
  -bugprone-easily-swappable-parameters,
  -clang-analyzer-security.insecureAPI.DeprecatedOrUnsafeBufferHandling
WarningsAsErrors: '*'
