package hooks

// Operation codes select the handler of a request. Nodes of different releases exchange them during a rolling upgrade,
// so a code is never changed or reused. test/compat records the released codes.
const (
	opSet    = 1
	opRotate = 2
	opDelete = 3
	opTest   = 4
	opReplay = 5
	opList   = 6
	opEvents = 7
	opReport = 8

	opAnnounce = 9
	opSpooled  = 10

	opSpaceEvents = 11
	opEraseEvents = 12

	opChangeCredential = 13
)
