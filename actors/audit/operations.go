package audit

// Operation codes select the handler of a request. Nodes of different releases exchange them during a rolling upgrade,
// so a code is never changed or reused. test/compat records the released codes.
const (
	opAppend = 1
	opSearch = 2
	opRead   = 3
)
