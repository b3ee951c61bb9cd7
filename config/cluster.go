package config

import (
	"fmt"
	"net"
	"os"
	"regexp"
	"strings"
)

// pemBegin is the prefix that distinguishes inline PEM data from a file name.
const pemBegin = "-----BEGIN"

var nodeName = regexp.MustCompile(`^[a-z][a-z0-9-]{0,31}$`)

// Clustered reports whether the node is configured to connect to other nodes.
func (c Config) Clustered() bool { return c.ClusterListen != "" }

// Advertised returns ClusterAdvertise, or ClusterListen if it is empty.
func (c Config) Advertised() string {
	if c.ClusterAdvertise != "" {
		return c.ClusterAdvertise
	}
	return c.ClusterListen
}

// ReadPEM returns the PEM data for a value of ClusterCA, ClusterCert or ClusterKey. The value is either the PEM data
// itself or the path of a file.
func ReadPEM(value string) ([]byte, error) {
	if strings.HasPrefix(strings.TrimSpace(value), pemBegin) {
		return []byte(value), nil
	}
	return os.ReadFile(value)
}

// validateCluster validates the node's name and the cluster settings.
func (c Config) validateCluster(fault func(format string, args ...any)) {
	if c.NodeID != "" && !nodeName.MatchString(c.NodeID) {
		fault("node.id: %q must start with a letter and have 1 to 32 characters from a-z, 0-9 and -", c.NodeID)
	}
	switch c.ClusterReplication {
	case 1, 3, 5:
	default:
		fault("cluster.replication: %d is not 1, 3 or 5", c.ClusterReplication)
	}

	if c.ClusterMoveRate < 1 || c.ClusterMoveRate > 10_000 {
		fault("cluster.move_rate: %d is not between 1 and 10000", c.ClusterMoveRate)
	}
	if !c.Clustered() {
		for _, s := range [...][2]string{{"advertise", c.ClusterAdvertise}, {"join", strings.Join(c.ClusterJoin, "")}, {"token", c.ClusterToken},
			{"ca", c.ClusterCA}, {"cert", c.ClusterCert}, {"key", c.ClusterKey}} {
			if s[1] != "" {
				fault("cluster.%s: requires cluster.listen", s[0])
			}
		}
		return
	}
	if c.NodeID == "" {
		fault("node.id: a cluster node needs a name, such as n1")
	}
	if err := hostPort(c.ClusterListen); err != nil {
		fault("cluster.listen: %v", err)
	}
	if err := hostPort(c.Advertised()); err != nil {
		fault("cluster.advertise: %v", err)
	} else if host, _, _ := net.SplitHostPort(c.Advertised()); host == "" || unspecified(host) {
		fault("cluster.advertise: other nodes cannot connect to %q; use this machine's address", c.Advertised())
	}

	for _, a := range c.ClusterJoin {
		if err := hostPort(a); err != nil {
			fault("cluster.join: %v", err)
		}
	}

	for _, s := range [...][2]string{{"ca", c.ClusterCA}, {"cert", c.ClusterCert}, {"key", c.ClusterKey}} {
		if s[1] == "" {
			fault("cluster.%s: required, because nodes authenticate with certificates; cluster init and cluster "+
				"add generate them", s[0])
		}
	}
}

func unspecified(host string) bool {
	ip := net.ParseIP(host)
	return ip != nil && ip.IsUnspecified()
}

func hostPort(address string) error {
	if _, port, err := net.SplitHostPort(address); err != nil || port == "" || port == "0" {
		return fmt.Errorf("%q is not host:port", address)
	}
	return nil
}
