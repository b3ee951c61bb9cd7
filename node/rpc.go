package node

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// Operation codes of the RPCs between nodes, other than requests to shards. They are part of the wire format: never
// renumber or reuse one.
const (
	callPoll = iota + 1
	callLog
	_ // retired: returned the ends of logs
	callAck
	callReport
	callJoin
	callChange
	callPrepare
	callStatus
	callSetMember
	callFreeze
	callReached
	callPing
	callUsage
	callLogs
	callReachOut
	callAwaitAudit
	callCancel
	callEffects
)

type nothing struct{}

// call makes an RPC to a node, which may be this one.
func call[R, Q any](ctx context.Context, n *Node, node string, op byte, q Q) (r R, err error) {
	b, err := n.sys.Call(ctx, node, op, wire.Marshal(q))
	if err != nil {
		return r, err
	}
	return r, wire.Unmarshal(b, &r)
}

// answer registers the handler of an RPC.
func answer[Q, R any](n *Node, op byte, fn func(ctx context.Context, from string, q Q) (R, error)) {
	n.sys.HandleCall(op, func(ctx context.Context, from string, request []byte) ([]byte, error) {
		var q Q
		if err := wire.Unmarshal(request, &q); err != nil {
			return nil, &domain.Error{Kind: domain.Unavailable, Msg: "This node cannot parse the call. The nodes may be " +
				"running different versions.", Err: err}
		}
		r, err := fn(ctx, from, q)
		if err != nil {
			return nil, err
		}
		return wire.Marshal(r), nil
	})
}
