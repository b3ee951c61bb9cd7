package cluster

import "ticketing/gateway/edge"

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/cluster", Handler: g.GetCluster, Access: edge.Operator},
		{Method: "POST", Pattern: "/api/cluster/format", Handler: g.RaiseFormat, Access: edge.Operator,
			RecentAuth: true, Audit: "cluster.upgrade"},
		{Method: "POST", Pattern: "/api/cluster/replication", Handler: g.RaiseReplication, Access: edge.Operator,
			RecentAuth: true, Audit: "cluster.replication"},
		{Method: "POST", Pattern: "/api/cluster/verify", Handler: g.VerifyShard, Access: edge.Operator,
			Class: edge.Reads, Audit: edge.NotAudited},
		{Method: "GET", Pattern: "/api/cluster/letters", Handler: g.DeadLetters, Access: edge.Operator},
		{Method: "POST", Pattern: "/api/cluster/letters/{letter}/redeliver", Handler: g.Redeliver,
			Access: edge.Operator, RecentAuth: true, Audit: "dead_letter.redeliver"},
		{Method: "POST", Pattern: "/api/cluster/jobs/{job}/retry", Handler: g.RetryJob, Access: edge.Operator,
			Audit: "job.retry"},
		{Method: "POST", Pattern: "/api/cluster/nodes/{node}/drain", Handler: g.DrainNode, Access: edge.Operator,
			RecentAuth: true, Audit: "node.drain"},
		{Method: "POST", Pattern: "/api/cluster/nodes/{node}/undrain", Handler: g.UndrainNode, Access: edge.Operator,
			RecentAuth: true, Audit: "node.undrain"},
		{Method: "DELETE", Pattern: "/api/cluster/nodes/{node}", Handler: g.RemoveNode, Access: edge.Operator,
			RecentAuth: true, Audit: "node.remove"},
		{Method: "GET", Pattern: "/api/backup", Handler: g.Backup, Access: edge.Operator, RecentAuth: true,
			Audit: "backup.create", Timeout: BackupBegins},

		{Method: "POST", Pattern: "/admin/jobs/{job}/retry", Handler: g.RetryJobForm, Page: true, Access: edge.Operator,
			Audit: "job.retry"},
		{Method: "GET", Pattern: "/cluster", Handler: g.ClusterPage, Page: true, Access: edge.Operator},
		{Method: "GET", Pattern: "/cluster/{node}/{change}", Handler: g.MemberPage, Page: true, Access: edge.Operator},
		{Method: "POST", Pattern: "/cluster/{node}/{change}", Handler: g.MemberForm, Page: true, Access: edge.Operator,
			RecentAuth: true, Audit: "node.remove"},
	}
}
