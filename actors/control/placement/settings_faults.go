package placement

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
)

// rollingChangePatience is how long after a node's restart the shared settings may differ, because the other nodes are
// probably about to be restarted with the same change.
const rollingChangePatience = 30 * time.Minute

// settingsFaults describes the images that are not in the bucket yet.
func (pl *planner) settingsFaults(nodes []domain.NodeStatus, heard map[string]ReceivedReport) []string {
	_, moving := pl.localImages(nodes, heard)
	return moving
}

// settingsWarnings describes what only a change of settings can resolve: images without a bucket, and shared settings
// that differ. During a rolling change, the differences are notices instead.
func (pl *planner) settingsWarnings(nodes []domain.NodeStatus,
	heard map[string]ReceivedReport) (warnings, notices []string) {
	stranded, _ := pl.localImages(nodes, heard)
	reports := pl.settingsReports(nodes, heard)
	if isRollingChange(reports) {
		return stranded, describeDifferences(reports)
	}
	return append(stranded, describeDifferences(reports)...), nil
}

// localImages describes the nodes with images in their data directories. A node that has stopped since its last report
// is included, because removing it would lose them.
func (pl *planner) localImages(nodes []domain.NodeStatus, heard map[string]ReceivedReport) (stranded, moving []string) {
	for i := range nodes {
		n := &nodes[i]
		r := heard[n.Node].Report
		if !r.Settings.LocalImages || r.Incarnation != pl.member[n.Node].Incarnation || n.State == domain.MemberRemoved {
			continue
		}

		problem := fmt.Sprintf("Node %s has the only copy of some images, which other nodes cannot read. ", n.Node)
		switch {
		case r.Settings.Shared.Of("s3.bucket") == "":
			stranded = append(stranded, problem+"Give every node the s3 settings and restart it, so that the images "+
				"move to the bucket.")
		case n.Alive:
			moving = append(moving, problem+"It is moving them to the bucket. If this lasts, check its log.")
		default:
			moving = append(moving, problem+"Start it, so that it can finish moving them to the bucket.")
		}
	}
	return stranded, moving
}

// settingsReports returns the reports of the live members whose release reports its settings.
func (pl *planner) settingsReports(nodes []domain.NodeStatus, heard map[string]ReceivedReport) (all []ReceivedReport) {
	for i := range nodes {
		if r := pl.alive[nodes[i].Node]; r != nil && r.Settings.Known {
			all = append(all, heard[r.Node])
		}
	}
	return all
}

// isRollingChange reports whether the latest start of any node was a recent restart. A node that joins with other
// settings is no part of a rolling change.
func isRollingChange(reports []ReceivedReport) bool {
	if len(reports) == 0 {
		return false
	}

	latest := slices.MaxFunc(reports, func(a, b ReceivedReport) int { // by the leader's clock
		return a.At.Add(-uptime(&a.Report)).Compare(b.At.Add(-uptime(&b.Report)))
	})
	return !latest.Report.Settings.Joined && uptime(&latest.Report) < rollingChangePatience
}

// uptime is positive even if the node's clock was set back, which would otherwise hide a difference for that long.
func uptime(r *domain.NodeReport) time.Duration { return r.Clock.Sub(r.StartedAt).Abs() }

// describeDifferences returns one message for all settings that divide the nodes in the same way. It does not guess
// which value is right, and reveals nothing about a value except whether it is the default.
func describeDifferences(reports []ReceivedReport) (messages []string) {
	var keys []string
	for i := range reports {
		keys = append(keys, reports[0].Report.Settings.Shared.Differences(reports[i].Report.Settings.Shared)...)
	}
	slices.Sort(keys)

	var divisions []string
	keysOf := map[string][]string{}
	for _, key := range slices.Compact(keys) {
		division := describeDivision(reports, key)
		if keysOf[division] == nil {
			divisions = append(divisions, division)
		}
		keysOf[division] = append(keysOf[division], key)
	}

	for _, division := range divisions {
		messages = append(messages, fmt.Sprintf("Nodes differ in %s: %s. Give all nodes the same settings, and "+
			"restart those that you change.", strings.Join(keysOf[division], ", "), division))
	}
	return messages
}

// describeDivision groups the nodes by their value of a setting, as in "set on n1; not set on n2, n3".
func describeDivision(reports []ReceivedReport, key string) string {
	var hashes []string
	nodesWith := map[string][]string{}
	for i := range reports {
		r := &reports[i].Report
		hash := r.Settings.Shared.Of(key)
		if hash != "" && nodesWith[hash] == nil {
			hashes = append(hashes, hash)
		}
		nodesWith[hash] = append(nodesWith[hash], r.Node)
	}

	var groups []string
	for i, hash := range hashes {
		label := "another value on "
		if len(hashes) == 1 {
			label = "set on "
		} else if i == 0 {
			label = "one value on "
		}
		groups = append(groups, label+strings.Join(nodesWith[hash], ", "))
	}
	if unset := nodesWith[""]; unset != nil {
		groups = append(groups, "not set on "+strings.Join(unset, ", "))
	}
	return strings.Join(groups, "; ")
}
