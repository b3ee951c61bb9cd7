package health

import (
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/runtime/store"
)

// nodePrefix starts a sentence about a node. A single node goes without its name.
func nodePrefix(s *domain.ClusterStatus, n *domain.NodeStatus) string {
	if len(s.Nodes) == 1 {
		return ""
	}
	return "Node " + n.Node + ": "
}

func checkDisk(s *domain.ClusterStatus) result {
	r := passed(domain.CheckDisk, "No disk problem was found.")
	full := false
	for i := range s.Nodes {
		n := &s.Nodes[i]
		if !n.Alive || (n.DiskTotal == 0 && !n.DiskFull) {
			continue
		}

		r.addDetail("%s%s of %s are free", nodePrefix(s, n), size(n.DiskFree), size(n.DiskTotal))
		if n.DiskFull || n.DiskFree < store.LowSpace(n.DiskTotal) {
			r.subjects = append(r.subjects, n.Node)
		}
		if n.DiskFull { // announced again, because it is worse than low space
			r.subjects = append(r.subjects, n.Node+"/full")
			full = true
		}
	}

	const remedy = "Delete files that you do not need, such as old backups and logs, or enlarge the disk."
	switch {
	case full:
		r.fail("The disk is full, so new content is refused.", remedy, manual+"troubleshooting#disk-full")
	case len(r.subjects) > 0:
		r.fail("Disk space is running low.", remedy, manual+"troubleshooting#disk-full")
	}
	return r
}

func checkCertificates(s *domain.ClusterStatus) result {
	r := passed(domain.CheckCertificate, "No certificate is about to expire.")
	for i := range s.Nodes {
		if n := &s.Nodes[i]; n.CertificateError != "" {
			r.add(n.Node, "%s%s%s", nodePrefix(s, n), strings.ToUpper(n.CertificateError[:1]), n.CertificateError[1:])
		}
	}

	if len(r.subjects) > 0 {
		r.fail("A certificate is missing, or expires soon.", "Renew it. If that should happen "+
			"automatically, the log of the server or of the reverse proxy says why it fails.", manual+"tls")
	}
	return r
}

func checkProxy(s *domain.ClusterStatus) result {
	r := passed(domain.CheckProxy, "No request has come through a misconfigured proxy.")
	for i := range s.Nodes {
		if n := &s.Nodes[i]; n.ProxyError != "" {
			r.add(n.Node, "%s%s", nodePrefix(s, n), n.ProxyError)
		}
	}

	if len(r.subjects) > 0 {
		r.fail("A reverse proxy hides the visitors' addresses, so they all share one rate limit.", "List the proxy's "+
			"address in the setting proxies, make it send X-Forwarded-For, and restart the server.",
			manual+"reverse-proxy")
	}
	return r
}

func checkUpgrade(s *domain.ClusterStatus) result {
	r := passed(domain.CheckUpgrade, "No upgrade is waiting to be finished.")
	if s.Common > s.Format {
		r.add(strconv.Itoa(s.Common), "The data has format %d, and this release supports format %d", s.Format, s.Common)
		r.fail("An upgrade is not finished, so some new features are off.", "Run “ticketing cluster upgrade” "+
			"when you are sure that you will not go back to the previous release.", manual+"upgrades")
	}
	return r
}

func checkCluster(s *domain.ClusterStatus) result {
	r := passed(domain.CheckCluster, "All nodes and shards are working.")
	problems := s.Problems()
	for _, problem := range problems[:min(len(problems), maxDetails)] {
		r.addDetail("%s", problem)
	}

	if len(problems) > 0 {
		r.fail("The cluster has a problem.", "Open the Cluster page, or run “ticketing cluster status”.", "/cluster")
	}
	return r
}
