package replica

// hooks let tests observe a replica and inject faults.
type hooks struct {
	point func(name string) // called at named points of snapshots and installs

	noFlush       bool // do not flush the state for a snapshot
	noSpool       bool // do not sync a received snapshot before publishing it
	noSync        bool // do not sync the log
	noCheck       bool // skip the consistency check in Open
	noPurge       bool // keep the log when a snapshot is installed
	noPlaceholder bool // return no placeholder for a snapshot's last entry
	noClamp       bool // do not clamp the commit index to the request's entries
}

func (h *hooks) at(name string) {
	if h.point != nil {
		h.point(name)
	}
}
