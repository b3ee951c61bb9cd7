package peer

import (
	"crypto/x509"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"time"
)

const scheme = "ticketing"

func clusterURI(cluster string) *url.URL { return &url.URL{Scheme: scheme, Host: cluster} }

func nodeURI(cluster, node string) *url.URL {
	return &url.URL{Scheme: scheme, Host: cluster, Path: "/" + node}
}

// identity returns the cluster and node that a certificate names. node is empty for an authority.
func identity(cert *x509.Certificate) (cluster, node string, err error) {
	if len(cert.URIs) != 1 || cert.URIs[0].Scheme != scheme {
		return "", "", errors.New("the certificate does not identify a cluster")
	}
	u := cert.URIs[0]
	cluster = u.Host
	node = strings.TrimPrefix(u.Path, "/")
	if !validCluster(cluster) || (node != "" && !validNode(node)) || u.String() != uri(cluster, node).String() {
		return "", "", errors.New("the certificate does not identify a cluster node")
	}
	return cluster, node, nil
}

func uri(cluster, node string) *url.URL {
	if node == "" {
		return clusterURI(cluster)
	}
	return nodeURI(cluster, node)
}

// validNode reports whether s is a valid node name: ^[a-z][a-z0-9-]{0,31}$.
func validNode(s string) bool {
	if len(s) < 1 || len(s) > 32 || s[0] < 'a' || s[0] > 'z' {
		return false
	}
	for i := range len(s) {
		if c := s[i]; (c < 'a' || c > 'z') && (c < '0' || c > '9') && c != '-' {
			return false
		}
	}
	return true
}

func badNode(node string) error {
	return fmt.Errorf("invalid node name %q: use up to 32 lowercase letters, digits and \"-\", starting with a letter", node)
}

func validCluster(s string) bool {
	if len(s) < 1 || len(s) > 64 {
		return false
	}
	for i := range len(s) {
		if c := s[i]; (c < 'a' || c > 'z') && (c < 'A' || c > 'Z') && (c < '0' || c > '9') && c != '-' && c != '_' {
			return false
		}
	}
	return true
}

// verifyNode checks a node's certificate and returns the node's name. Its errors are refusals.
func verifyNode(cert *x509.Certificate, roots *x509.CertPool, cluster string, usage x509.ExtKeyUsage,
	now time.Time) (string, error) {
	_, err := cert.Verify(x509.VerifyOptions{Roots: roots, CurrentTime: now, KeyUsages: []x509.ExtKeyUsage{usage}})
	if err != nil {
		return "", explainVerify(err, cert, now)
	}
	of, node, err := identity(cert)
	switch {
	case err != nil:
		return "", refusef("identity", "%w", err)
	case of != cluster:
		return "", refusef("other cluster", "the certificate belongs to another cluster (%s)", of)
	case node == "":
		return "", refusef("identity", "the certificate is a CA certificate, not a node certificate")
	}
	return node, nil
}

// explainVerify converts a verification error to a refusal with a readable reason.
func explainVerify(err error, cert *x509.Certificate, now time.Time) error {
	who := ""
	if _, node, e := identity(cert); e == nil && node != "" {
		who = " of node " + node
	}
	var unknown x509.UnknownAuthorityError
	switch {
	case errors.As(err, &unknown):
		return refusef("authority", "the certificate%s was not issued by this cluster's CA", who)
	case now.After(cert.NotAfter):
		return refusef("expired", "the certificate%s expired on %s", who, day(cert.NotAfter))
	case now.Before(cert.NotBefore):
		return refusef("not yet valid", "the certificate%s is not valid until %s; check the clocks", who,
			cert.NotBefore.UTC().Format(time.RFC3339))
	default:
		return refusef("certificate", "the certificate%s is not valid: %w", who, err)
	}
}

func day(t time.Time) string { return t.UTC().Format(time.DateOnly) }
